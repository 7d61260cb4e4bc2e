/* sort.h - sorts keys in place, by radix. */
#ifndef CAIRN_STORE_RUNS_SORT_H
#define CAIRN_STORE_RUNS_SORT_H

#include "store/runs/keys.h"

struct sort_item {
  uint64_t word;     /* scratch */
  uint32_t at, size; /* its key's place, counted from `base` */
};

void sort_keys(struct sort_item *, size_t n, const uint8_t *base);

#endif
