/* options.h - what the user can choose about the pass for weak memory (weak.h). */
#ifndef CAIRN_IR_WEAK_OPTIONS_H
#define CAIRN_IR_WEAK_OPTIONS_H

#include "ts/weak.h"

struct weak_words {
  const char *const *at;
  uint32_t n;
};

struct weak_options {
  enum ts_memory_model model;
  uint32_t bound;       /* as in struct ts_weak; at least 1 */
  bool stops_when_full; /* a store beyond the bound raises a fault with `is_overflow` */
  struct weak_words role[TS_PRIVATE]; /* the variables that are given each other role */
  struct weak_words fence, no_fence;  /* names of places, or "all" */
};

#endif
