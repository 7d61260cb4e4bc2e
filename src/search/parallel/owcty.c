/* owcty.c - finds accepting cycles in a parallel search.
 *
 * One Way Catch Them Young (Černá and Pelánek 2003), with accepting events instead of states.
 * Starting from the set of all states, two passes of several rounds each repeat until nothing
 * changes. One keeps only the states that are reachable, within the set, from the target of an
 * accepting arc in it. The other removes the states without a predecessor in the set.
 *
 * If the set does not become empty, one more pass gives each of its states a predecessor. That
 * is the source of an accepting arc for the states where the pass begins, and otherwise the
 * state from which it was first reached. Links of the second kind alone form no cycle, so
 * following the links backwards ends in an accepting cycle.
 */
#include "search/error/trail.h"
#include "search/fire.h"
#include "search/migration/migration.h"
#include "search/parallel/team.h"
#include "search/polling.h"
#include "search/reduce/choose.h"

#include "base/prefetch.h"

#include <string.h>

/* ---- a partition's share of a pass ---- */

/* A partition's share of the passes of OWCTY over the stored states.
 *
 * A state's number is its ref.
 *
 * No arcs are kept: a pass fires states again and sends the successors to their owners. It
 * fires all events, also under partial order reduction. The graph between the stored states
 * then has every arc of the reduced one and only real arcs, so it gives the same verdict.
 */

/* Each of these is a team_job. Those that begin a pass fill the queue, and sweep_round() drains
 * it. Unless noted, they leave its length in status.count. */

/* Begun by sweep_begin_reach(), sweep_begin_trim() and sweep_begin_link(). */
enum pass { REACH, TRIM, LINK };

/* For REACH and TRIM: the number of arcs from the set to a state, and of accepting ones among
 * them. The counters saturate, which can only keep too many states. For LINK: the
 * predecessor. */
union entry {
  struct {
    uint32_t arcs, accepting;
  };
  struct {
    uint32_t parent, nth;
  };
};

struct sweep {
  enum pass pass;
  uint64_t known; /* states that were expanded */
  /* bit sets: the set; reached in this pass; where passes start */
  uint64_t *inside, *seen, *start;
  union entry *entry;
  uint32_t *queue;
  uint16_t *sender; /* for LINK: the predecessor's partition */
  uint64_t head, tail;
  struct open open; /* the state that is being fired, if is_partial */
  bool is_partial;
  uint32_t nth;
  size_t bytes;
};

static size_t set_bytes(uint64_t states) {
  return (states / 64 + 1) * sizeof(uint64_t);
}

/* One block holds the struct, a buffer for the state that is being fired, the three bit sets,
 * and the arrays by state number. */
static struct sweep *allocate(struct partition *p) {
  const uint64_t n = p->at.taken;
  const size_t row = ts_stride(p->search.shape), set = set_bytes(n);
  const size_t bytes = sizeof(struct sweep) + row + 3 * set +
                       n * (sizeof(union entry) + sizeof(uint32_t) + sizeof(uint16_t));
  struct sweep *s =
      n < UINT32_MAX ? budget_map(p->budget, BUDGET_OTHER, bytes, bytes >= BUDGET_HUGE) : NULL;
  if (s == NULL)
    return NULL;
  s->known = n;
  s->bytes = bytes;
  s->open.row = (uint8_t *)(s + 1);
  s->open.into = &p->fired;
  s->inside = (uint64_t *)(void *)(s + 1) + row / 8;
  s->seen = s->inside + set / 8;
  s->start = s->seen + set / 8;
  s->entry = (union entry *)(void *)(s->start + set / 8);
  s->queue = (uint32_t *)(void *)(s->entry + n);
  s->sender = (uint16_t *)(void *)(s->queue + n);
  return s;
}

/* Starts with the set of all expanded states. status.count is 1 if memory ran out. If the
 * search is complete, migrating to a more compact store may free the memory. */
static void sweep_open(struct partition *p) {
  const struct status *sum = &p->team->sum;
  struct sweep *s = allocate(p);
  if (s == NULL && sum->found == sum->level_end && search_migrate(&p->search, NULL, 0, 0))
    s = allocate(p);
  p->sweep = s;
  p->status->count = s == NULL;
  for (uint64_t i = 0; s != NULL && i < s->known; i++) {
    bits_set(s->inside, i);
    if (bits_test(p->targets, i))
      bits_set(s->start, i);
  }
}

static void sweep_close(struct partition *p) {
  if (p->sweep != NULL)
    budget_unmap(p->budget, BUDGET_OTHER, p->sweep, p->sweep->bytes);
  p->sweep = NULL;
}

/* Queues the start states. For LINK, the entries are filled with UINT32_MAX, which means no
 * predecessor yet. */
static void begin_at_starts(struct partition *p, enum pass pass) {
  struct sweep *s = p->sweep;
  s->pass = pass;
  s->head = 0;
  s->tail = 0;
  memcpy(s->seen, s->start, set_bytes(s->known));
  for (uint64_t i = 0; i < s->known; i++)
    if (bits_test(s->start, i))
      s->queue[s->tail++] = (uint32_t)i;
  memset(s->entry, pass == LINK ? 0xFF : 0, s->known * sizeof *s->entry);
  p->status->count = s->tail;
}

/* Reduces the set to what is reached within it from the target of an accepting event. */
static void sweep_begin_reach(struct partition *p) {
  begin_at_starts(p, REACH);
}

/* When the set is stable: gives each state a predecessor in it, such that going backwards ends
 * in a cycle with an accepting event. */
static void sweep_begin_link(struct partition *p) {
  begin_at_starts(p, LINK);
}

/* After that: removes states without a predecessor in the set, until there are none. Shrinks
 * the set to what REACH has seen, and removes and queues the states without an arc from it. */
static void sweep_begin_trim(struct partition *p) {
  struct sweep *s = p->sweep;
  const uint64_t reached = s->tail;
  s->pass = TRIM;
  s->head = 0;
  s->tail = 0;
  memcpy(s->inside, s->seen, set_bytes(s->known));
  for (uint64_t k = 0; k < reached; k++)
    if (s->entry[s->queue[k]].arcs == 0) {
      bits_clear(s->inside, s->queue[k]);
      s->queue[s->tail++] = s->queue[k];
    }
  p->status->count = s->tail;
}

/* After that: status.count is the size of the set. The states with an accepting arc from the
 * set are where the next pass starts. */
static void sweep_measure(struct partition *p) {
  struct sweep *s = p->sweep;
  memset(s->start, 0, set_bytes(s->known));
  for (uint64_t i = 0; i < s->known; i++)
    if (bits_test(s->inside, i)) {
      p->status->count++;
      if (s->entry[i].accepting > 0)
        bits_set(s->start, i);
    }
}

/* Handles an arc from the set to state i. */
static void arrive(struct sweep *s, uint32_t i, const struct ts_edge *edge, uint64_t parent) {
  union entry *entry = &s->entry[i];
  const bool accepts = (edge->note & WIRE_ACCEPTING) != 0;
  if (s->pass == TRIM) {
    entry->accepting -= accepts && entry->accepting != UINT32_MAX ? 1 : 0;
    entry->arcs -= entry->arcs != UINT32_MAX ? 1 : 0;
    if (entry->arcs == 0) {
      bits_clear(s->inside, i);
      s->queue[s->tail++] = i;
    }
    return;
  }
  if (s->pass == REACH) {
    entry->accepting += accepts && entry->accepting != UINT32_MAX ? 1 : 0;
    entry->arcs += entry->arcs != UINT32_MAX ? 1 : 0;
  } else if (entry->parent == UINT32_MAX && (accepts || !bits_test(s->start, i))) {
    *entry = (union entry){.parent = (uint32_t)parent, .nth = edge->event.choice};
    s->sender[i] = (uint16_t)edge->event.action;
  }
  if (!bits_test(s->seen, i)) {
    bits_set(s->seen, i);
    s->queue[s->tail++] = i;
  }
}

/* Looks up the successors that have arrived, and handles the arcs to those in the set. */
static void take(struct partition *p) {
  struct sweep *s = p->sweep;
  struct rows *rows = &p->arrived;
  p->search.store_kind->find(p->worker.store, rows, 0, rows->batch.n);
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->ref[i] < s->known)
      prefetch_write(&s->entry[rows->ref[i]]);
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->ref[i] < s->known && bits_test(s->inside, rows->ref[i]))
      arrive(s, (uint32_t)rows->ref[i], &rows->batch.edge[i], rows->pred[i]);
}

/* Fires the next queued state, or continues it. As in round.c, the index of a successor is
 * scaled by `each` to leave space for the note of a reduced set, which is 0 here. */
static void fire_next(struct partition *p) {
  struct sweep *s = p->sweep;
  struct worker *w = &p->worker;
  struct rows *rows = &p->fired;
  struct open *open = &s->open;
  const struct ts *ts = p->search.ts;
  const uint32_t from = rows->batch.n, each = w->reducer.uses_por ? POR_NOTE_MAX + 1 : 1;
  if (!s->is_partial) {
    open->number = s->queue[s->head++];
    open->length = p->search.store_kind->get(w->store, open->number, (uint8_t *)(s + 1));
    open->cursor = (struct ts_event){0, 0};
    s->nth = 0;
    p->status->load++;
  }
  s->is_partial = worker_fire(w, open, &open->cursor, NULL);
  worker_keep_states(rows, from);
  worker_hash(w, open, from);
  for (uint32_t i = from; i < rows->batch.n; i++) {
    const uint64_t marks =
        ts_code(ts)->marks(ts, open->row, open->length, rows->batch.edge[i].event);
    rows->number[i] = wire_tag(open->number, each * s->nth++, marks & 1 ? WIRE_ACCEPTING : 0);
  }
  w->clock.work += rows->batch.n - from + 1;
}

/* One round of a pass: handles the arcs that have arrived, then fires queued states until a
 * message buffer is full. The count is not 0 while work is left. wire_end() takes a bound on
 * the parents' numbers, which have 32 bits here. */
static void sweep_round(struct partition *p) {
  const struct sweep *s = p->sweep;
  struct worker *w = &p->worker;
  const uint32_t batch_size = rows_batch_size(p->search.shape);
  wire_begin(p);
  wire_receive(p, NULL, take);
  wire_end_notes(p);
  while (wire_send(p) && (s->is_partial || s->head < s->tail) && !p->search.stop &&
         w->clock.ending == SEARCH_NO_LIMIT) {
    for (uint32_t i = 0; i < batch_size && p->fired.batch.n < batch_size &&
                         (s->is_partial || s->head < s->tail) && !p->search.stop;
         i++)
      fire_next(p);
    if (w->clock.work >= w->clock.next)
      worker_check_limits(w);
  }
  wire_end(p, UINT32_MAX);
  p->status->count = s->tail - s->head + (s->is_partial ? 1 : 0) + p->fired.batch.n;
}

/* The first state of the set in this partition, which must have one. */
static uint64_t sweep_first(const struct partition *p) {
  uint64_t i = 0;
  while (!bits_test(p->sweep->inside, i))
    i++;
  return i;
}

/* The predecessor of a state; its parent is STORE_NONE if there is none. Sets *again if this
 * state was queried before. LINK has left all of the set in `seen`, and each query removes
 * one. */
static struct parent_link sweep_link(struct partition *p, uint64_t number, bool *again) {
  struct sweep *s = p->sweep;
  const union entry entry = s->entry[number];
  *again = !bits_test(s->seen, number);
  bits_clear(s->seen, number);
  return (struct parent_link){entry.parent == UINT32_MAX ? STORE_NONE : entry.parent,
                              s->sender[number], entry.nth};
}

/* ---- the passes ---- */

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
 * before. Here a parent_link also names a state, by `partition` and its number in `parent`.
 * False if time ran out. */
static bool step_back(struct team *t, struct parent_link *state, bool *again) {
  struct partition *p = team_partition(t, state->partition);
  *again = false;
  if (p != NULL)
    *state = sweep_link(p, state->parent, again);
  else
    *state = (struct parent_link){0};
  return trace_share(t, state, again);
}

/* Collective: follows the links from a state of the set in this partition, to a state on a
 * cycle. False if time ran out. */
static bool find_cycle(struct team *t, uint32_t partition, struct parent_link *at) {
  const struct partition *p = team_partition(t, partition);
  uint64_t first = p == NULL ? 0 : sweep_first(p);
  transport_merge(&t->transport, &first, sizeof first);
  *at = (struct parent_link){first, partition, 0};
  for (bool again = false; at->parent != STORE_NONE && !again;) {
    struct parent_link before = *at;
    if (!step_back(t, &before, &again))
      return false;
    *at = again ? *at : before;
  }
  return true;
}

/* Collective: returns the length of the cycle, or 0 if time ran out. Unless `end` is NULL,
 * writes its events so that they end there. */
static uint64_t trace_cycle(struct team *t, struct parent_link start, struct ts_event *end) {
  struct parent_link at = start;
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
static uint64_t trace_lasso(struct team *t, struct parent_link start, struct team_route *path) {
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
  struct parent_link start;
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
