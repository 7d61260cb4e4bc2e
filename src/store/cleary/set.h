/* set.h - the data structures of a Cleary set. See cleary.h and cleary.c. */
#ifndef CAIRN_STORE_CLEARY_SET_H
#define CAIRN_STORE_CLEARY_SET_H

#include "base/budget.h"

struct cleary_key {
  uint32_t order, a, b;
};

struct cleary_entry {
  struct cleary_key key;
  uint64_t extra; /* the opaque bits */
};

/* How entries are laid out in memory, which changes as the set grows. */
struct cleary_layout {
  uint64_t homes;      /* buckets that can be the home of an order */
  uint32_t slots;      /* per bucket */
  uint32_t width;      /* bits of a slot, without the opaque ones */
  uint32_t order_bits; /* low bits of the order that are stored */
  uint32_t a_bits, b_bits;
};

struct cleary {
  uint8_t *memory;
  struct cleary_layout layout;
  uint32_t total_bits; /* the width of `order` */
  uint32_t extra_bits;
  uint64_t entries; /* including the overflow list */
  /* The number of entries at which the table grows. */
  uint64_t grow_at;
  uint64_t lost;        /* entries dropped for lack of memory while growing */
  bool draining;        /* cleary_release() has been called */
  uint64_t released;    /* buckets at the end that cleary_release() has discarded */
  uint64_t freed_bytes; /* bytes of those that have been freed */
  uint64_t n_overflow, overflow_capacity;
  struct cleary_entry *overflow; /* entries that found no slot within reach */
  struct budget *budget;
  enum budget_purpose purpose;
};

#endif
