/* sort.c - a merge sort in place, which needs no memory and cannot fail. See sort.h. */
#include "base/system/sort.h"
#include "base/bits.h"

typedef int plain_order(const void *, const void *);

struct order {
  size_t size;
  int (*compare)(const void *, const void *, void *);
  void *context;
};

static void reverse(char *begin, char *end) {
  for (; end - begin > 1; begin++) {
    const char first = *begin;
    *begin = *--end;
    *end = first;
  }
}

/* Merges `left` sorted items with the `right` ones that follow. The first half of the result
 * has k of the left ones. A rotation brings that half together, and leaves two smaller merges.
 */
static void merge(const struct order *o, char *at, size_t left, size_t right) {
  const size_t size = o->size, half = (left + right) / 2;
  char *middle = at + left * size;
  if (left == 0 || right == 0 || o->compare(middle - size, middle, o->context) <= 0)
    return;
  size_t k = half > right ? half - right : 0;
  for (size_t most = MIN_OF(left, half); k < most;) {
    const size_t i = (k + most) / 2;
    if (o->compare(at + i * size, middle + (half - i - 1) * size, o->context) <= 0)
      k = i + 1;
    else
      most = i;
  }
  char *begin = at + k * size, *end = middle + (half - k) * size;
  reverse(begin, middle);
  reverse(middle, end);
  reverse(begin, end);
  merge(o, at, k, half - k);
  merge(o, at + half * size, left - k, right - (half - k));
}

void sort_with(void *at, size_t n, size_t size,
               int (*compare)(const void *, const void *, void *), void *context) {
  if (n < 2)
    return;
  sort_with(at, n / 2, size, compare, context);
  sort_with((char *)at + n / 2 * size, n - n / 2, size, compare, context);
  merge(&(struct order){size, compare, context}, at, n / 2, n - n / 2);
}

static int compare_plainly(const void *a, const void *b, void *compare) {
  return (*(plain_order **)compare)(a, b);
}

void sort_items(void *at, size_t n, size_t size, plain_order *compare) {
  sort_with(at, n, size, compare_plainly, &compare);
}
