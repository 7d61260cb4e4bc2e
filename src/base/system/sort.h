/* sort.h - sorting that keeps equal items in their order.
 *
 * qsort() does so in glibc but not on macOS, and the numbers of events must be the same
 * everywhere.
 */
#ifndef CAIRN_BASE_SYSTEM_SORT_H
#define CAIRN_BASE_SYSTEM_SORT_H

#include <stddef.h>

void sort_items(void *at, size_t n, size_t size, int (*compare)(const void *, const void *));
void sort_with(void *at, size_t n, size_t size,
               int (*compare)(const void *, const void *, void *context), void *context);

#endif
