/* glibc_sort.c - the merge sort of glibc. See sort.h. */
#include "base/system/sort.h"

#include <stdlib.h>

void sort_items(void *at, size_t n, size_t size, int (*compare)(const void *, const void *)) {
  qsort(at, n, size, compare);
}

void sort_with(void *at, size_t n, size_t size,
               int (*compare)(const void *, const void *, void *), void *context) {
  qsort_r(at, n, size, compare, context);
}
