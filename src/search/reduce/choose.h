/* choose.h - fires a reduced set of events that meets the proviso. */
#ifndef CAIRN_SEARCH_REDUCE_CHOOSE_H
#define CAIRN_SEARCH_REDUCE_CHOOSE_H

#include "search/reduce/apply.h"

/* With partial order reduction, before the first event of a state is fired: whether the cost
 * model wants a reduction to be tried. If so, call worker_fire_reduced(). */
static inline bool worker_tries_por(struct worker *w, const struct open *open) {
  stack_proviso_unwind(&w->reducer.stack_proviso, open->depth);
  return w->reducer.cost_model.tries != 0;
}
/* Appends the successors of a reduced set of the state's events, or of all events if no set is
 * acceptable, and sets w->reducer.outcome. The rows are hashed unless one has a fault. Returns
 * true if not all fit; *cursor is then the next event. */
bool worker_fire_reduced(struct worker *, const struct open *, struct ts_event *cursor);
/* Counts an expansion with this enum por_outcome, in the statistics and the cost model. */
static inline void worker_count_choice(struct worker *w, uint32_t outcome, uint32_t events) {
  struct search_por_stats *choice = &w->stats.por;
  if (outcome == POR_UNTRIED)
    choice->untried++;
  else if (outcome >= POR_REDUCED)
    choice->reduced[outcome - POR_REDUCED]++;
  else if (outcome == POR_REFUSED)
    choice->refused++;
  cost_model_count(&w->reducer.cost_model, outcome < POR_REDUCED, events);
}
static inline void worker_check_choice(struct worker *w, const struct open *open,
                                       uint32_t from) {
  if (__builtin_expect(w->search->options->reduce.check != NULL, 0))
    worker_report_choice(w, open, from);
}
/* Looks up the successors of the sets in reducer.tentative. */
void worker_look_up_tentative(struct worker *, struct rows *);
/* After that, for each set in turn, and only until the states migrate: true if it meets the
 * queue proviso. */
bool worker_confirm_set(struct worker *, const struct rows *, const struct tentative_set *);

struct refused_set {
  uint32_t outcome;    /* enum por_outcome */
  uint64_t skipped;    /* the events that were counted as skipped */
  uint64_t successors; /* for reducer.refused; UINT64_MAX asks for all events */
};
/* Fires another reduced set, or all events, of a state whose set has failed the proviso. That
 * replaces the set in the statistics, and in `outcome` and `skipped`. Returns as
 * worker_fire_reduced() does, but the rows need not be hashed. */
bool worker_replace_set(struct worker *, const struct open *, struct ts_event *cursor,
                        struct refused_set *);
/* Reports the new states among the answered rows [from, to) to the cost model. */
void worker_note_reached(struct worker *, const struct rows *, uint32_t from, uint32_t to);
/* For the queue proviso in a partition. The first returns the mark of a stored state. The
 * second marks an expanded state as leading to a fully expanded one. */
enum queue_proviso_mark worker_mark_of(const struct worker *, uint64_t ref);
void worker_mark_leading(struct worker *, uint64_t number, uint64_t ref);
/* Recomputes the reduced set that an edge's nonzero note identifies, to replay a path. Returns
 * the actions that were skipped, valid until the next call. */
const uint64_t *worker_choose_again(struct worker *, const uint8_t *row, uint32_t length,
                                    uint32_t note);
/* Values of an edge's note. Each strategy offers at most POR_SETS_EACH reduced sets in a state.
 * Notes up to POR_NOTE_LAST_SET identify one of them, and come with OPEN_REDUCED.
 * POR_NOTE_SKIPPED means that only worker_skip() was left out. No note exceeds POR_NOTE_MAX.
 * The bits outside POR_NOTE_MASK and OPEN_REDUCED belong to the engine. */
enum {
  POR_SETS_EACH = 4,
  POR_NOTE_LAST_SET = POR_SETS_EACH * POR_STRATEGIES,
  POR_NOTE_SKIPPED,
  POR_NOTE_MAX = POR_NOTE_SKIPPED,
  POR_NOTE_MASK = 0x7F
};
/* Notes in rows [from, n) that they are all the successors except for worker_skip(). */
static inline void worker_note_skipped(const struct worker *w, struct ts_batch *batch,
                                       uint32_t from) {
  for (uint32_t i = from; w->reducer.uses_por && i < batch->n; i++)
    batch->edge[i].note = POR_NOTE_SKIPPED;
}

#endif
