/* owcty.c - finds accepting cycles in a parallel search.
 *
 * This file runs the algorithm of cycles/owcty.c in passes of several rounds each (sweep.h). If
 * the set does not become empty, one more pass gives each of its states a predecessor. That is
 * the source of an accepting arc for the states where the pass begins, and otherwise the state
 * from which it was first reached. Links of the second kind alone form no cycle, so following
 * the links backwards ends in an accepting cycle.
 */
#include "search/error/trail.h"
#include "search/parallel/sweep.h"

/* Runs `begin` in all partitions, and then rounds until no state is queued and no successor is
 * in transit. A scan of the states counts as one unit of work per 64. */
static void run_pass(struct team *t, team_job *begin) {
  team_each(t, begin, t->sum.stored / 64);
  while (t->sum.count + t->sum.rows > 0 && !t->stop) {
    transport_exchange(&t->transport);
    team_round(t, sweep_round, t->sum.count + t->sum.rows);
    team_save_if_due(t);
  }
}

/* Alternates reachability and elimination until the set is stable. Returns its size. It starts
 * as all expanded states, which sum.level_end counts. */
static uint64_t narrow(struct team *t) {
  uint64_t left = t->sum.level_end, before = UINT64_MAX;
  while (left > 0 && left < before && !t->stop) {
    run_pass(t, sweep_begin_reach);
    if (!t->stop)
      run_pass(t, sweep_begin_trim);
    team_each(t, sweep_measure, t->sum.stored / 64);
    before = left;
    left = t->sum.count;
  }
  return left;
}

/* Collective: replaces a state by its predecessor, and says whether the state was queried
 * before. Here a lineage_step also names a state, by `partition` and its number in `parent`.
 * False if time ran out. */
static bool step_back(struct team *t, struct lineage_step *state, bool *again) {
  struct partition *p = team_partition(t, state->partition);
  *again = false;
  if (p != NULL)
    *state = sweep_link(p, state->parent, again);
  else
    *state = (struct lineage_step){0};
  return trace_share(t, state, again);
}

/* Collective: follows the links from a state of the set in this partition, to a state on a
 * cycle. False if time ran out. */
static bool find_cycle(struct team *t, uint32_t partition, struct lineage_step *at) {
  const struct partition *p = team_partition(t, partition);
  uint64_t first = p == NULL ? 0 : sweep_first(p);
  transport_merge(&t->transport, &first, sizeof first);
  *at = (struct lineage_step){first, partition, 0};
  for (bool again = false; at->parent != STORE_NONE && !again;) {
    struct lineage_step before = *at;
    if (!step_back(t, &before, &again))
      return false;
    *at = again ? *at : before;
  }
  return true;
}

/* Collective: returns the length of the cycle, or 0 if time ran out. Unless `end` is NULL,
 * writes its events so that they end there. */
static uint64_t trace_cycle(struct team *t, struct lineage_step start, struct ts_event *end) {
  struct lineage_step at = start;
  uint64_t n = 0;
  do {
    bool again;
    if (!step_back(t, &at, &again))
      return 0;
    n++;
    if (end != NULL)
      *--end = (struct ts_event){TS_NONE, at.nth};
  } while (at.parent != start.parent || at.partition != start.partition);
  return n;
}

/* Collective: the path to a cycle and round it. Returns the cycle's length, or 0 if memory or
 * time ran out. */
static uint64_t trace_lasso(struct team *t, struct lineage_step start,
                            struct team_route *path) {
  const uint64_t n = trace_cycle(t, start, NULL);
  if (n == 0 || !trace_stem(t, start.partition, start.parent, n, path))
    return 0;
  path->n += n;
  return trace_cycle(t, start, path->event + path->n);
}

/* Records a cycle in the stable set. False if memory ran out, or if the set remained only
 * because a counter overflowed. The counterexample is built only if parent links are kept
 * (`parents`) and no other error was found (sum.error). If time runs out meanwhile, the
 * result has an internal error, and so is inconclusive. */
static bool note_cycle(struct team *t, uint32_t partition) {
  struct team_route path = {0};
  struct lineage_step start;
  uint64_t n = 0;
  run_pass(t, sweep_begin_link);
  if (t->stop)
    return true;
  const bool has_time = find_cycle(t, partition, &start);
  bool fine = !has_time || start.parent != STORE_NONE;
  if (has_time && fine && t->whole.options->parents && t->sum.error == 0) {
    n = trace_lasso(t, start, &path);
    fine = n > 0 || !transport_all(&t->transport, t->whole.result->internal_error == NULL);
  }
  if (fine) {
    const bool is_shown = n > 0 && t->transport.first == 0 && trace_follow(t, &path);
    worker_note_cycle(&t->worker, path.event, is_shown ? path.n : 0, n);
    t->cycles++;
  }
  trace_close(t, &path);
  return fine;
}

/* sum.count is first the number of partitions that could not allocate, and after narrow() the
 * size of the set. Nested depth-first search cannot be used here, because the partitions have
 * no common depth-first order. */
bool owcty_check(struct team *t) {
  team_each(t, sweep_open, t->sum.stored / 64);
  bool fine = t->sum.count == 0;
  t->is_sweeping = true;
  if (fine && narrow(t) > 0 && !t->stop) {
    uint32_t partition = 0;
    while (t->status[partition].count == 0)
      partition++;
    fine = note_cycle(t, partition);
  }
  t->is_sweeping = false;
  team_each(t, sweep_close, 0);
  return fine;
}
