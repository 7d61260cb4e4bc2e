/* explore.c - the main loop of most searches: expands every state once, in any order.
 *
 * This is the general state exploring algorithm of Evangelista and Kristensen ("Search-order
 * independent state caching", figure 1). Its inner step is split in two, firing events
 * and looking up their targets, so that lookups can be batched. The search order decides which
 * state is expanded next, and when its successors are looked up.
 *
 *   while rows are ready or states are open
 *     if rows are ready: look them up in the store, and pass the answers to the order
 *     else: fire the events of the next open state, and pass the rows to the order
 *
 * The first error ends the search. Breadth-first search first makes sure that no shorter
 * counterexample exists: it looks up the rows that were fired before the error, and checks the
 * rest of the level for a deadlock.
 *
 * This file and step.c are the hot path. Most of the time is spent waiting for the store's
 * cache misses, above all in depth-first search, where fewer lookups overlap. So only earlier
 * prefetching can gain much here.
 */
#include "search/engine.h"

#include "search/error/errors.h"
#include "search/migration/migration.h"
#include "search/polling.h"
#include "search/reduce/choose.h"
#include "search/reduce/covering.h"
#include "search/save.h"
#include "search/step.h"
#include "search/tree/tree.h"

/* Hides the store's memory latency before a range of rows is looked up. Guesses which row is
 * the first new one, fires that state early, and prefetches for its successors. If no row seems
 * new, prefetches for the rows that the order will submit soon. */
static void fire_ahead(struct worker *w, struct open_range *range) {
  uint64_t hash[FRONTIER_PREFETCH_MAX];
  struct open open;
  uint32_t i = step_guess(w, range);
  if (i < range->to) {
    w->order->likely(w->frontier, range, i, &open);
    step_ahead(w, &open);
  } else {
    uint32_t n = w->order->soon(w->frontier, hash);
    w->search->store_kind->prefetch(w->store, hash, n);
  }
}

/* True if the cycle proviso of partial order reduction will consult the store when the next
 * state is fired. That state cannot be fired ahead, because the store is not up to date yet. */
static bool proviso_needs_store(const struct worker *w) {
  return w->reducer.proviso_uses_store && w->reducer.cost_model.tries != 0;
}

/* Submits a range of rows to the store, and passes the answers to the order. False if the
 * search has stopped. */
static bool store_range(struct worker *w, struct open_range *range) {
  struct search *s = w->search;
  step_submit(w, range);
  if (__builtin_expect(s->result->migration_failed, 0))
    return false; /* states were lost, so the answers are invalid */
  w->settling = range;
  if (!w->order->settled(w->frontier, range))
    search_limit(s, SEARCH_MEMORY);
  w->settling = NULL;
  return !s->stop;
}

static void migrate_if_due(struct worker *w) {
  if (__builtin_expect(w->stats.stored >= w->search->migration.check_at, 0))
    search_migrate_if_due(w->search);
}

/* Fires the state of tentative set i again, and stores the successors. `batch` is the range
 * that held the set. False if the search has stopped.
 *
 * A state may have billions of events, so errors, limits and memory are attended to between its
 * batches. The search must not pause there, since it could not continue from this point. */
static bool replace_set(struct worker *w, const struct open_range *batch, uint32_t i,
                        bool is_in_full) {
  struct tentative *t = &w->reducer.tentative;
  struct refused_set set = {t->set[i].outcome, t->set[i].skipped, is_in_full ? UINT64_MAX : 1};
  struct open open = {.number = t->set[i].number,
                      .row = tentative_state(t, i),
                      .length = t->set[i].length,
                      .depth = batch->depth - 1,
                      .into = &t->again};
  rows_share_observers(&t->again, batch->rows);
  for (bool is_first = true; !w->search->stop; is_first = false) {
    const bool more = step_fire_again(w, &open, is_first ? &set : NULL);
    struct open_range all = {.rows = &t->again, .to = t->again.batch.n, .depth = batch->depth};
    if (w->search->stop || !store_range(w, &all))
      return false;
    if (!more || search_is_decided(w->search))
      return true;
    migrate_if_due(w);
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
  }
  return false;
}

/* Checks the queue proviso for the tentative sets of a batch. The rows of a set that fails are
 * all old, and others are stored in their place, so states keep the order of their parents. The
 * range is left with the rows after the last such set. False if the search has stopped.
 *
 * A migration voids the lookup, so the remaining states are then fully expanded. */
static bool confirm_sets(struct worker *w, struct open_range *range) {
  struct tentative *t = &w->reducer.tentative;
  const struct search_result *result = w->search->result;
  const uint32_t migrations = result->n_migrations;
  bool goes_on = true;
  assert(range->request == OPEN_PUT && range->from == 0);
  worker_look_up_tentative(w, range->rows);
  for (uint32_t i = 0; i < t->n && goes_on; i++) {
    if (result->n_migrations == migrations && worker_confirm_set(w, range->rows, &t->set[i]))
      continue;
    struct open_range before = *range;
    before.to = t->set[i].from;
    range->from = t->set[i].to;
    goes_on =
        store_range(w, &before) && replace_set(w, range, i, result->n_migrations != migrations);
  }
  t->n = 0;
  return goes_on;
}

/* Stores a range that the order has offered. Afterwards, if memory is short, the states may
 * migrate. */
static void submit(struct worker *w, struct open_range *range) {
  struct search *s = w->search;
  bool ahead = (w->order->traits & FRONTIER_AHEAD) && (s->store_kind->has & STORE_GUESSES) &&
               !proviso_needs_store(w) && s->requests == NULL;
  if (ahead && range->request == OPEN_FIRST && range->from < range->to)
    fire_ahead(w, range);
  if (w->reducer.covering != NULL && !search_defers(s))
    s->result->covered +=
        covering_apply(w->reducer.covering, s->hash, range->rows, w->reducer.uses_por);
  if (w->reducer.tentative.n > 0 && !confirm_sets(w, range))
    return;
  if (store_range(w, range))
    migrate_if_due(w);
}

/* Fires the events of an open state, as many as fit, and passes the rows to the order. A state
 * that was evicted from the store while open is closed without firing.
 *
 * The limit on visits exempts the root, and a noted state, whose visit is already counted. */
static void expand(struct worker *w, struct open *open) {
  struct rows *rows = open->into;
  if (__builtin_expect(tree_has_dropped(w->search, open), 0)) {
    if (!w->order->push(w->frontier, open, rows->batch.n, true))
      search_limit(w->search, SEARCH_MEMORY);
    return;
  }
  uint64_t max_visits = w->search->options->limit.visits;
  if (max_visits != 0 && w->stats.visited >= max_visits && open->number != STORE_NONE &&
      !open_is_noted(open)) {
    search_limit(w->search, SEARCH_MAX_VISITS);
    return;
  }
  uint32_t from = rows->batch.n;
  bool more = step_fire(w, open);
  if (w->order->traits & FRONTIER_GATHERS) /* the lookup comes later, so prefetch now */
    w->search->store_kind->prefetch(w->store, rows->hash + from, rows->batch.n - from);
  if (!w->order->push(w->frontier, open, from, !more))
    search_limit(w->search, SEARCH_MEMORY);
}

/* Does not wait for a full batch. A cycle search calls this before it examines the graph so
 * far. */
void engine_explore_flush(struct worker *w) {
  struct open_range range;
  while (!w->search->stop && w->order->ready(w->frontier, true, &range))
    submit(w, &range);
}

/* After the first error, in an order that promises a shortest counterexample: looks up the rows
 * fired before the error, then looks for a deadlock at a smaller depth. */
static void finish_first_error(struct worker *w) {
  struct search *s = w->search;
  const struct frontier_kind *order = w->order;
  struct open_range range;
  struct open open;
  if (!(order->traits & FRONTIER_SHORTEST))
    return;
  if (!s->stop && order->ready(w->frontier, true, &range))
    submit(w, &range);
  if (!s->options->deadlock_is_error)
    return;
  while (!s->stop && order->next(w->frontier, &open) && open.number != STORE_NONE &&
         open.depth < s->found.length) {
    if (!tree_has_dropped(s, &open))
      step_check_deadlock(w, &open);
    w->clock.work++;
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
    if (!order->push(w->frontier, &open, 0, true))
      return;
  }
}

/* Runs a migration that is due, or that a checkpoint has interrupted, once the search can be
 * saved. */
static void migrate_in_slices(struct worker *w) {
  struct search *s = w->search;
  while (search_is_migrating(s) && w->order->can_save(w->frontier)) {
    search_advance_migration(s);
    worker_checkpoint(w);
  }
  w->attention |= search_is_migrating(s);
}

/* Periodic work between two expansions: limits, the tree, the engine, pauses and checkpoints.
 *
 * Any part of the search can set w->attention to have this called before the next expansion. */
static void housekeeping(struct worker *w) {
  if (w->clock.work >= w->clock.next) {
    worker_check_limits(w);
    tree_poll(w);
  }
  if (w->attention) {
    w->attention = false;
    tree_attend(w);
    if (w->engine->attend != NULL)
      w->engine->attend(w);
  }
  migrate_in_slices(w);
  worker_pause(w);
  worker_checkpoint(w);
}

/* True if a store with STORE_DEFERS has candidates, or states that await their level. */
static bool awaits_level(const struct worker *w) {
  return search_defers(w->search) &&
         (search_pending(w->search) > 0 || w->stats.visited < w->found);
}

/* When no state is open, tree_resume() lets the sweep-line method supply its next class of
 * states. */
void engine_explore_run(struct worker *w) {
  struct search *s = w->search;
  struct open_range range;
  struct open open;
  w->attention = s->options->checkpoint.visits > 0;
  migrate_in_slices(w);
  while (!s->stop && !search_is_decided(s)) {
    if (w->order->ready(w->frontier, false, &range))
      submit(w, &range);
    else if (w->order->next(w->frontier, &open))
      expand(w, &open);
    else if (s->disk.has_lost_data)
      search_limit(s, SEARCH_MEMORY);
    else if (awaits_level(w))
      step_resolve(w, s->options->limit.states > 0 ? s->options->limit.states : UINT64_MAX);
    else if (!tree_resume(w))
      break;
    if (w->clock.work >= w->clock.next || w->clock.work >= w->clock.due || w->attention)
      housekeeping(w);
  }
  if (search_is_decided(s))
    finish_first_error(w);
}

const struct engine engine_explore = {.name = "explore",
                                      .summary = "every state once",
                                      .needs = ENGINE_ORDER,
                                      .run = engine_explore_run};
