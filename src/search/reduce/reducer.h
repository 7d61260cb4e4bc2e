/* reducer.h - the state of the reductions that one worker applies. All zero: there is none. */
#ifndef CAIRN_SEARCH_REDUCE_REDUCER_H
#define CAIRN_SEARCH_REDUCE_REDUCER_H

#include "search/reduce/por/cost_model.h"
#include "search/reduce/proviso/queue_proviso.h"
#include "search/reduce/proviso/stack_proviso.h"
#include "search/reduce/reduce.h"

/* The outcome of partial order reduction in one state. */
enum choose_how {
  CHOOSE_NOT,  /* the cost model did not try it */
  CHOOSE_ALL,  /* no event could be skipped */
  CHOOSE_REST, /* the proviso refused every reduced set, so all events were fired */
  CHOOSE_LEFT  /* plus the strategy: some events were skipped */
};

struct reducer {
  const struct reduction_kind *kind, *beside_kind;
  struct reduction *reduction; /* or NULL */
  struct reduction *beside;    /* applied to what partial order reduction leaves; or NULL */
  bool puts_in_order;          /* events must be sorted by the rank of their actions */
  bool tells_fired;            /* a reduction needs to see the fired rows */
  bool chooses;                /* partial order reduction is on; the rest is its state */
  bool may_ignore;             /* postponed events may matter, so a proviso is needed */
  bool chooses_same;           /* a state always gets the same reduced set, or all its events */
  bool asks_to_fire;           /* the proviso looks successors up in the store */
  bool leads_onward;           /* the last reduced set satisfies the queue proviso */
  /* In a partition: successors of this state that are known not to satisfy the proviso, as a
   * set of reducer_bit(). 0: the state is fired for the first time. */
  uint64_t refused;
  struct onward onward;
  struct streaks streaks;
  const uint64_t *spared; /* worker_skip() of the state that is being expanded */
  uint32_t how;           /* enum por_outcome of the last expanded state */
  struct worth worth;
};

/* The bit that stands for a state in a one-word Bloom filter. */
static inline uint64_t reducer_bit(uint64_t raw_hash) {
  return UINT64_C(1) << (raw_hash >> 58);
}

/* Whether the queue proviso distinguishes stored states by their enum queue_proviso_mark. */
bool reducer_uses_marks(const struct ts_shape *, const struct search_options *);
/* Opens the reductions that the options name. False if the budget is exhausted. */
bool reducer_open(struct reducer *, const struct ts_shape *, const struct search_options *,
                  struct budget *);
void reducer_close(struct reducer *, struct budget *);
/* Saves or loads all but the cost model. False if memory ran out or the sink refused. */
bool reducer_pass(struct reducer *, struct budget *, struct sink *);

#endif
