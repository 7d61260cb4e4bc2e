/* proviso_check.h - checks whether a reduced set meets the proviso.
 *
 * The strategies choose a reduced set by the state alone, so they could postpone an event
 * around a cycle forever (the ignoring problem). So a set is accepted only if one of its
 * successors meets a proviso; if no set does, all events are fired.
 *   - Stack proviso, for depth-first search: the successor is not on the stack, and so
 *     finishes before this state, or it or a later stack entry was fully expanded.
 *   - Queue proviso, otherwise: the successor will be expanded later, as it is new or known to
 *     be open, or it is known to lead to a fully expanded state (queue_proviso.h).
 *
 * A partition cannot look successors up. It takes the first set, and returns for another if
 * their owners do not confirm it (parallel/waiting.c). A model whose only possible errors are
 * deadlocks needs no proviso. docs/internals/proofs-por.md has the proofs, which also cover
 * searches that delete states.
 *
 * Only choose.c includes this, so that its per-state code is one translation unit.
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_CHECK_H
#define CAIRN_SEARCH_REDUCE_PROVISO_CHECK_H

#include "search/nodes/search_tree.h"
#include "search/reduce/skip_set.h"

static bool looks_up(const struct worker *w) {
  return w->reducer.proviso_uses_store && !w->overrides.defers_proviso;
}

/* Lets the cache misses of look_up_rows() overlap with the choice of a set. */
static void prefetch_rows(const struct worker *w, const struct open *open, uint32_t from) {
  const struct rows *rows = open->into;
  if (looks_up(w))
    w->search->store_kind->prefetch(w->store, rows->hash + from, rows->batch.n - from);
}

/* Looks up the rows from `from` on that are not skipped, if the proviso needs the store's
 * answers. */
static void look_up_rows(struct worker *w, const struct open *open, uint32_t from,
                         const struct skip_set *skipped) {
  struct rows *rows = open->into;
  for (uint32_t i = from; i < rows->batch.n && rows->has_parents; i++)
    rows->parent[i] = tree_ref(w->search, open);
  for (uint32_t i = from, end; i < rows->batch.n && looks_up(w); i = end + 1) {
    for (end = i; end < rows->batch.n && !is_skipped(rows, from, end, skipped);)
      end++;
    if (end > i)
      w->search->store_kind->find(w->store, rows, i, end);
  }
}

/* The store's number of the first open state; all later ones are open too. STORE_NONE if states
 * are not numbered that way. */
static uint64_t first_open(const struct worker *w) {
  return w->reducer.proviso_uses_store && (w->order->traits & FRONTIER_NUMBERED)
             ? w->order->first_open(w->frontier)
             : STORE_NONE;
}

/* With a tree of open states, an open state lacks the store reference that is needed to mark
 * it. */
static bool uses_store_marks(const struct worker *w) {
  return w->search->store_has_marks && w->search->tree == NULL;
}

/* After an attempt to reduce a state, records what the proviso needs to know about it later. */
static void record_expansion(struct worker *w, const struct open *open, bool is_full) {
  if (w->reducer.proviso_uses_store) {
    const bool leads = is_full || w->reducer.meets_proviso;
    if (uses_store_marks(w))
      w->search->store_kind->set_bits(w->store, open->ref,
                                      leads ? PROVISO_MARKED : PROVISO_UNMARKED);
    else if (leads && first_open(w) != STORE_NONE)
      queue_proviso_add(&w->reducer.queue_proviso, open->number, w->search->budget);
  } else if (w->reducer.needs_proviso && !is_full &&
             !stack_proviso_add(&w->reducer.stack_proviso, open->depth, open->raw)) {
    search_limit(w->search, SEARCH_MEMORY);
  }
}

static enum queue_proviso_mark mark_of(const struct worker *w, uint64_t ref, uint64_t first) {
  if (first != STORE_NONE)
    return queue_proviso_mark(&w->reducer.queue_proviso, ref, first);
  if (!uses_store_marks(w))
    return PROVISO_UNMARKED;
  return (enum queue_proviso_mark)w->search->store_kind->bits(w->store, ref);
}

/* For a deferred proviso: true if a row that is not skipped has not been refused yet. */
static bool may_meet_proviso(const struct worker *w, const struct rows *rows, uint32_t from,
                             const struct skip_set *skipped) {
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (!is_skipped(rows, from, i, skipped) &&
        (w->reducer.refused & reducer_bit(rows->raw[i])) == 0)
      return true;
  return false;
}

/* True if a row that is not skipped meets the proviso. The rows must be hashed and looked up.
 * Under the queue proviso, also records in the reducer whether such a row is marked. */
static bool meets_proviso(struct worker *w, const struct open *open, uint32_t from,
                          const struct skip_set *skipped) {
  const struct rows *rows = open->into;
  uint64_t first = first_open(w);
  bool has_open = false;
  w->reducer.meets_proviso = false;
  if (!w->reducer.needs_proviso)
    return true;
  if (w->overrides.defers_proviso)
    return may_meet_proviso(w, rows, from, skipped);
  for (uint32_t i = from; i < rows->batch.n; i++) {
    if (is_skipped(rows, from, i, skipped))
      continue;
    if (!w->reducer.proviso_uses_store) {
      if (rows->raw[i] != open->raw &&
          !stack_proviso_has(&w->reducer.stack_proviso, open->depth, rows->raw[i]))
        return true;
      continue;
    }
    if (rows->answer[i] != STORE_NEW && first == STORE_NONE && rows->ref[i] == open->ref)
      continue; /* a self-loop; this state's mark is not set yet */
    const enum queue_proviso_mark mark =
        rows->answer[i] == STORE_NEW ? PROVISO_OPEN : mark_of(w, rows->ref[i], first);
    has_open |= mark == PROVISO_OPEN;
    w->reducer.meets_proviso |= mark == PROVISO_MARKED;
  }
  return has_open || w->reducer.meets_proviso;
}

#endif
