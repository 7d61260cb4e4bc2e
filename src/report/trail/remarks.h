/* remarks.h - texts that a trail shows beside its steps: the lines of a log. */
#ifndef CAIRN_REPORT_TRAIL_REMARKS_H
#define CAIRN_REPORT_TRAIL_REMARKS_H

#include <stdint.h>

struct remark {
  uint32_t step; /* from 1 */
  const char *text;
};

struct remarks {
  struct remark *at; /* ascending by step */
  uint32_t n, capacity;
};

/* The index of the first remark about this step or a later one. */
static inline uint32_t remarks_from(const struct remarks *r, uint64_t step) {
  uint32_t low = 0, high = r->n;
  while (low < high) {
    const uint32_t middle = low + (high - low) / 2;
    if (r->at[middle].step < step)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

#endif
