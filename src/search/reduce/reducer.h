/* reducer.h - the state of the reductions that one worker applies. All zero: there is none. */
#ifndef CAIRN_SEARCH_REDUCE_REDUCER_H
#define CAIRN_SEARCH_REDUCE_REDUCER_H

#include "search/reduce/por/cost_model.h"
#include "search/reduce/proviso/queue_proviso.h"
#include "search/reduce/proviso/stack_proviso.h"
#include "search/reduce/proviso/tentative.h"
#include "search/reduce/reduce.h"

/* The outcome of partial order reduction in one state. */
enum por_outcome {
  POR_UNTRIED, /* the cost model did not try it */
  POR_FULL,    /* no event could be skipped */
  POR_REFUSED, /* the proviso refused every reduced set, so all events were fired */
  POR_REDUCED  /* plus the strategy: some events were skipped */
};

struct reducer {
  const struct reduction_kind *kind, *secondary_kind;
  struct reduction *reduction; /* may be NULL */
  struct reduction *secondary; /* applied to what partial order reduction leaves; or NULL */
  bool sorts_events;           /* events must be sorted by the rank of their actions */
  bool reports_fired;          /* a reduction needs to see the fired rows */
  bool uses_por;               /* partial order reduction is on; the rest is its state */
  bool needs_proviso;          /* postponed events may matter, so a proviso is needed */
  bool has_fixed_sets;         /* a state always gets the same reduced set, or all its events */
  bool is_fair;                /* only weakly fair cycles count */
  bool proviso_uses_store;     /* the proviso looks successors up in the store */
  bool meets_proviso;          /* the last reduced set satisfies the queue proviso */
  bool is_tentative;           /* the proviso of this state is checked with the batch */
  /* Successors of this state that are known not to satisfy the proviso, as a set of
   * reducer_bit(). 0: the state is fired for the first time. */
  uint64_t refused;
  struct queue_proviso queue_proviso;
  struct stack_proviso stack_proviso;
  struct tentative tentative;
  const uint64_t *skipped; /* worker_skip() of the state that is being expanded */
  uint32_t outcome;        /* enum por_outcome of the last expanded state */
  struct cost_model cost_model;
  struct covering *covering; /* covering.h; may be NULL */
};

/* The bit that stands for a state in a one-word Bloom filter. */
static inline uint64_t reducer_bit(uint64_t raw_hash) {
  return UINT64_C(1) << (raw_hash >> 58);
}

/* Whether the queue proviso distinguishes stored states by their enum queue_proviso_mark. */
bool reducer_uses_marks(const struct ts_shape *, const struct search_options *);
/* Opens the reductions that the options name. False if the budget is exhausted. */
[[nodiscard]] bool reducer_open(struct reducer *, const struct ts_shape *,
                                const struct search_options *, struct budget *);
void reducer_close(struct reducer *, struct budget *);
/* Saves or loads all but the cost model. False if memory ran out or the sink refused. */
[[nodiscard]] bool reducer_serialize(struct reducer *, struct budget *, struct sink *);

#endif
