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

struct link {
  struct lineage_step step;
  uint64_t again;
};

/* Collective: the predecessor of a state, and whether the state was queried before. Here a
 * lineage_step also names a state, by `partition` and its number in `parent`. */
static struct link link_of(struct team *t, struct lineage_step state) {
  struct partition *p = team_partition(t, state.partition);
  struct link link = {0};
  bool again = false;
  if (p != NULL)
    link.step = sweep_link(p, state.parent, &again);
  link.again = again;
  transport_merge(&t->transport, &link, sizeof link);
  return link;
}

/* Collective: follows the links from a state of the set in this partition, and returns a state
 * on a cycle. */
static struct lineage_step find_cycle(struct team *t, uint32_t partition) {
  const struct partition *p = team_partition(t, partition);
  uint64_t first = p == NULL ? 0 : sweep_first(p);
  transport_merge(&t->transport, &first, sizeof first);
  struct lineage_step at = {first, partition, 0};
  while (at.parent != STORE_NONE) {
    const struct link link = link_of(t, at);
    if (link.again)
      break;
    at = link.step;
  }
  return at;
}

/* Collective: returns the length of the cycle. Unless `end` is NULL, writes its events so that
 * they end there. */
static uint64_t trace_cycle(struct team *t, struct lineage_step start, struct ts_event *end) {
  struct lineage_step at = start;
  uint64_t n = 0;
  do {
    at = link_of(t, at).step;
    n++;
    if (end != NULL)
      *--end = (struct ts_event){TS_NONE, at.nth};
  } while (at.parent != start.parent || at.partition != start.partition);
  return n;
}

/* Records a cycle in the stable set. False if memory ran out, or if the set remained only
 * because a counter overflowed. The counterexample is built only if parent links are kept
 * (`parents`) and no other error was found (sum.error). */
static bool note_cycle(struct team *t, uint32_t partition) {
  struct team_route path = {0};
  uint64_t n = 0;
  run_pass(t, sweep_begin_link);
  if (t->stop)
    return true;
  const struct lineage_step start = find_cycle(t, partition);
  bool fine = start.parent != STORE_NONE;
  if (fine && t->whole.options->parents && t->sum.error == 0) {
    n = trace_cycle(t, start, NULL);
    fine = trace_stem(t, start.partition, start.parent, n, &path);
  }
  if (fine && n > 0) {
    path.n += n;
    trace_cycle(t, start, path.event + path.n);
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
