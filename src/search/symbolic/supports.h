/* supports.h - which cells of a model change, and the *support* of each transition: the cells
 * that it reads or writes. */
#ifndef CAIRN_SEARCH_SYMBOLIC_SUPPORTS_H
#define CAIRN_SEARCH_SYMBOLIC_SUPPORTS_H

#include "search/symbolic/view.h"

#include <stdatomic.h>

struct support {
  uint32_t *cell; /* ascending, without the control cell */
  uint32_t n, process;
  int64_t weight;
};

struct supports {
  const struct ts_stepper *stepper;
  const int32_t *initial; /* by cell */
  const bool *is_chosen;  /* by cell: another initial state has another value; or NULL */
  bool is_static;         /* the static sets serve instead of walks, whatever the stepper */
  /* NULL, or the model whose other initial states begin walks too, if it has a set of them. */
  const struct ts *ts;
  /* By cell: it may change. This is only a guess, which learning corrects (learn.h). */
  bool *is_variable;
  struct support *at;
  uint32_t n, capacity;
};

/* Fills all but the first five members, from the static sets and from random walks under the
 * view, which may be NULL. Returns the work of those, in the units of the diagrams. */
uint64_t supports_find(struct supports *, struct state_view *, const atomic_bool *stop,
                       struct arena *);
/* After a wrong guess: all cells that the static sets write may change. */
void supports_mark_written(struct supports *, struct arena *);

#endif
