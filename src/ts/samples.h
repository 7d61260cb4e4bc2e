/* samples.h - the states of a reduced search that its audit tests (check/audit.h).
 *
 * States are chosen by novelty. A state is kept if it has the first, second, fourth... use of
 * an action, either in a reduced set or in a full expansion, or of a set of several actions. So
 * is one that first executes a statement. Rare steps are thus sampled as surely as common ones.
 * All of the first expansions are kept too, so that a small search is audited whole.
 */
#ifndef CAIRN_TS_SAMPLES_H
#define CAIRN_TS_SAMPLES_H

#include "ts/ts.h"

#include "base/budget.h"

struct samples;
struct sink;

/* A sample of rank r has use number 2^r of something. The last rank has nothing new. */
enum { SAMPLES_RANKS = 34 };

struct sample {
  uint32_t rank, length;
  uint32_t n_chosen;      /* events of the reduced set; 0: the state was fully expanded */
  const uint32_t *chosen; /* the actions of the reduced set */
  const uint8_t *state;   /* a whole row */
};

/* NULL if the budget is exhausted. Samples take only a small part of it. */
struct samples *samples_open(const struct ts_shape *, struct budget *);
/* Accepts NULL. The budget is theirs, or the whole of which that was a share. */
void samples_close(struct samples *, struct budget *);

/* Offers an expanded state, whose events are those of the batch from `from` on. */
void samples_offer(struct samples *, const uint8_t *state, uint32_t length,
                   const struct ts_batch *, uint32_t from, bool is_reduced);
/* Appends the samples of another part of the search. NULL stands for a part without any. */
void samples_merge(struct samples *, const struct samples *from);
/* Saves them, or loads them into new ones. False if the sink refused or memory ran out. */
[[nodiscard]] bool samples_serialize(struct samples *, struct sink *);

/* True if every expansion was kept. */
bool samples_are_all(const struct samples *);
/* Iterates, the latest first. *cursor begins as 0. False after the last. */
bool samples_next(const struct samples *, uint64_t *cursor, struct sample *);

#endif
