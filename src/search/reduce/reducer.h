/* reducer.h - the state of the reductions that one worker applies. All zero: there is none. */
#ifndef CAIRN_SEARCH_REDUCE_REDUCER_H
#define CAIRN_SEARCH_REDUCE_REDUCER_H

#include "search/reduce/por/cost_model.h"
#include "search/reduce/proviso/queue_proviso.h"
#include "search/reduce/proviso/stack_proviso.h"
#include "search/reduce/reduce.h"

/* How a state was fired with a reduction that chooses. */
enum choose_how {
  CHOOSE_NOT,  /* it was not tried, for of late it brought too little */
  CHOOSE_ALL,  /* nothing could be left out */
  CHOOSE_REST, /* something could, but all that was chosen leads back: the rest was fired too */
  CHOOSE_LEFT  /* + the grade: some events were left out */
};

struct reducer {
  const struct reduction_kind *kind, *beside_kind;
  struct reduction *reduction; /* or NULL */
  struct reduction *beside;    /* applied to what partial order reduction leaves; or NULL */
  bool puts_in_order;          /* events are needed in another order than they are fired in */
  bool tells_fired;            /* a reduction has to be told what was fired */
  bool chooses;                /* partial order reduction is on; the rest is its state */
  bool may_ignore;             /* postponed events may matter, so a proviso is needed */
  bool chooses_same;           /* a state always gets the same reduced set, or all its events */
  bool asks_to_fire;           /* the proviso asks the store */
  bool leads_onward;           /* the last reduced set satisfies the queue proviso */
  /* In a partition: successors of this state that are known not to satisfy the proviso, as a
   * set of reducer_bit(). 0: the state is fired for the first time. */
  uint64_t refused;
  struct onward onward;   /* the queue proviso */
  struct streaks streaks; /* the stack proviso */
  const uint64_t *spared; /* worker_skip() of the state that is being expanded */
  uint32_t how;           /* enum choose_how, of the state that was expanded last */
  struct worth worth;     /* the cost model */
};

static inline uint64_t reducer_bit(uint64_t raw_hash) {
  return UINT64_C(1) << (raw_hash >> 58);
}

/* Whether the queue proviso distinguishes stored states by their enum onward_mark. */
bool reducer_uses_marks(const struct ts_shape *, const struct search_options *);
/* Opens the reductions that the options name. False if the budget is exhausted. */
bool reducer_open(struct reducer *, const struct ts_shape *, const struct search_options *,
                  struct budget *);
void reducer_close(struct reducer *, struct budget *);
/* Saves or loads all but the cost model. False if memory ran out or the sink refused. */
bool reducer_pass(struct reducer *, struct budget *, struct sink *);

#endif
