/* needs.h - which cells a process may still load, so that views.c can erase the old values of
 * all others. */
#ifndef CAIRN_IR_WEAK_NEEDS_H
#define CAIRN_IR_WEAK_NEEDS_H

#include "ir/weak/pass.h"

/* What a process, or one that it starts, may still do with a cell. */
enum need {
  NEEDS_NOTHING,
  NEEDS_NEWEST, /* load it in a locked step, which acquires the newest value */
  NEEDS_VIEW    /* load it from its view */
};

struct weak_needs {
  struct weak *weak;
  uint32_t n_cells;
  uint8_t **of;     /* by template: enum need, by location and cell */
  bool joins_ended; /* a process with a view reads _nr_pr */
};

struct weak_needs weak_find_needs(struct weak *);
/* By cell. */
uint8_t *weak_needs_at(const struct weak_needs *, const struct ir_process *, uint32_t location);
/* By location and cell: what the events that begin there load. */
const uint8_t *weak_next_loads(const struct weak_needs *, const struct weak_process *);

#endif
