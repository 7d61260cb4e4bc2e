/* unfired.c - subtracts skipped events from the pseudo-root counters. See unfired.h.
 *
 * An event that is never fired would keep its target stored.
 *
 * A counter starts as the number of all events into its state. Which of them will be skipped is
 * known only when their source is expanded, so their targets are computed and looked up then,
 * but neither stored nor checked. An event is subtracted if its target is stored, or is among
 * the rows that the order has gathered for insertion. Any other event stays counted, which only
 * keeps a state longer.
 *
 * A state is expanded once, so each event is subtracted at most once, as fired or as skipped. A
 * counter is thus never below the number of events still to come, and no state is visited twice
 * (src/search/forget/PROOFS.md).
 *
 * Nothing here is saved, because no rows are gathered when a checkpoint is written.
 */
#include "search/tree/unfired.h"

#include "search/fire.h"
#include "search/reduce/apply.h"

#include "base/bits.h"
#include "ts/events.h"

enum { GATHERED = 256 }; /* the most gathered rows that are searched for a target */

struct unfired {
  struct rows rows;
  uint32_t deferred[GATHERED]; /* [gathered row]: skipped events to its state */
  uint32_t words;
  uint64_t fired[]; /* bit set of the actions that were not skipped */
};

static size_t size_of(uint32_t words) {
  return sizeof(struct unfired) + words * sizeof(uint64_t);
}

/* True if skipped events stay skipped. An order that fires a state again discards the
 * reduction's choice, and may then fire them. */
static bool is_final(const struct worker *w, const struct reduction_kind *kind) {
  return !(kind->traits & REDUCTION_CHOOSES) || !(w->order->traits & FRONTIER_REFIRES);
}

bool unfired_open(struct tree *tree) {
  const struct search *s = tree->worker->search;
  const struct reduction_kind *kind = s->options->reduce.kind;
  if (tree->unfired != NULL || !(tree->forget_kind->traits & FORGET_BACKWARD) || kind == NULL ||
      !is_final(tree->worker, kind))
    return true;
  const uint32_t words = BITS_WORDS(s->shape->n_actions);
  struct unfired *u = budget_alloc(s->budget, BUDGET_OTHER, size_of(words));
  tree->unfired = u;
  if (u == NULL)
    return false;
  u->words = words;
  return rows_open(&u->rows, s->shape, s->budget, rows_max_events(s->shape));
}

void unfired_close(struct tree *tree) {
  struct budget *budget = tree->worker->search->budget;
  struct unfired *u = tree->unfired;
  if (u == NULL)
    return;
  if (u->rows.bytes > 0)
    rows_close(&u->rows, budget);
  budget_free(budget, BUDGET_OTHER, u, size_of(u->words));
}

/* Sets u->fired for the state `open`, whose successors are the rows from `from` on; returns
 * false if no action was skipped. Partial order reduction marks the rows of a reduced set,
 * which is always fired in one batch. Other reductions, such as sleep sets, give the skipped
 * actions through worker_skip(), or NULL. */
static bool note_fired(struct unfired *u, const struct worker *w, const struct open *open,
                       uint32_t from) {
  const struct ts_batch *batch = &open->into->batch;
  if (w->reducer.uses_por && from < batch->n && open_edge_is_reduced(&batch->edge[from])) {
    memset(u->fired, 0, u->words * sizeof *u->fired);
    for (uint32_t i = from; i < batch->n; i++)
      bits_set(u->fired, batch->edge[i].event.action);
    return true;
  }
  const uint64_t *skip = worker_skip(w, open);
  uint64_t any = 0;
  for (uint32_t i = 0; skip != NULL && i < u->words; i++) {
    u->fired[i] = ~skip[i];
    any |= skip[i];
  }
  return any != 0;
}

/* The target in row i is not stored. If it is among the first n gathered rows, which will all
 * be inserted, the subtraction is deferred until then. */
static void defer_subtraction(struct unfired *u, uint32_t i, const struct rows *gathered,
                              uint32_t n) {
  const uint32_t length = u->rows.batch.edge[i].length;
  for (uint32_t k = 0; k < n && k < GATHERED; k++)
    if (gathered->hash[k] == u->rows.hash[i] && gathered->batch.edge[k].length == length &&
        memcmp(rows_at(gathered, k), rows_at(&u->rows, i), length) == 0) {
      u->deferred[k]++;
      return;
    }
}

/* Fires the skipped actions, by passing the fired ones as the set to skip. Does nothing if the
 * state was fired before (open_is_noted) or the method has fallen back to caching. */
void unfired_subtract(struct tree *tree, const struct open *open, uint32_t from) {
  const struct worker *w = tree->worker;
  const struct ts *ts = w->search->ts;
  struct unfired *u = tree->unfired;
  struct rows *rows = &u->rows;
  if (open_is_noted(open) || w->stats.forgetting.caches || !note_fired(u, w, open, from))
    return;
  rows->batch.tick = open->into->batch.tick;
  rows->batch.context = open->into->batch.context;
  struct ts_events events = ts_events_of(ts, open->row, open->length, &rows->batch);
  events.skip = u->fired;
  while (ts_events_next_batch(&events) && rows->batch.n > 0) {
    worker_find(w, rows, open->row, open->length);
    for (uint32_t i = 0; i < rows->batch.n; i++)
      if (rows->answer[i] == STORE_OLD)
        tree->forget_kind->answered(tree->forget, rows, i, i + 1);
      else
        defer_subtraction(u, i, open->into, from);
  }
}

void unfired_settle(struct tree *tree, const struct rows *rows, uint32_t from, uint32_t to) {
  struct unfired *u = tree->unfired;
  for (uint32_t i = from; i < to && i < GATHERED; i++)
    for (; u->deferred[i] > 0; u->deferred[i]--) {
      u->rows.answer[0] = STORE_OLD;
      u->rows.ref[0] = rows->ref[i];
      u->rows.hash[0] = rows->hash[i];
      tree->forget_kind->answered(tree->forget, &u->rows, 0, 1);
    }
}
