/* round_robin.c - a probe for fair cycles. See round_robin.h.
 *
 * A process always prefers the same of its events, so a run soon repeats. Brent's algorithm
 * notices that: it compares each state with an earlier one, the tortoise, which moves on at
 * doubling distances.
 */
#include "search/cycles/round_robin.h"

#include "search/polling.h"

#include "base/bits.h"
#include "ts/events.h"

#include <string.h>

struct state {
  uint8_t *row;
  uint32_t length;
};

/* What the run has met since the tortoise. The masks are sets of goals (fairness.h). `enabled`
 * and `disabled` mean in some state. */
struct segment {
  uint64_t length, goals, enabled, disabled;
  struct premise_tally pairs;
};

/* The best event of a state so far; lower distances and ranks win. */
struct choice {
  struct ts_event event;
  uint64_t movers, rank;
  uint32_t distance; /* from the scheduled process to the next one that moves */
};

#define NO_CHOICE UINT32_MAX

struct probe {
  struct fair *fair;
  struct region *region;
  const struct ts *ts;
  uint64_t seed, fired;
  uint32_t scheduled,
      tortoise_scheduled; /* the scheduled process, as a goal bit; the same at the tortoise */
  struct state now, next, tortoise;
  uint8_t *spare; /* a row */
  struct segment segment;
};

/* The cyclic distance from bit p->scheduled up to the next bit of `movers`, the processes that
 * move in an event. FAIR_GOALS, the width of the set, if it is empty. */
static uint32_t distance_of(const struct probe *p, uint64_t movers) {
  const uint64_t rotated =
      movers >> p->scheduled | movers << ((FAIR_GOALS - p->scheduled) % FAIR_GOALS);
  return movers == 0 ? FAIR_GOALS : (uint32_t)__builtin_ctzll(rotated);
}

/* The tie-break among events at equal distance: their own order for seed 0, and otherwise a
 * pseudo-random one that the seed fixes. */
static uint64_t rank_of(const struct probe *p, struct ts_event event) {
  uint64_t key = (uint64_t)event.action << 32 | event.choice, seed = p->seed;
  if (seed == 0)
    return key;
  key ^= bits_next_random(&seed);
  return bits_next_random(&key);
}

/* Fires the next batch of events, and counts the work. False if no batch follows this one. */
static bool fire(struct probe *p, struct ts_events *events) {
  struct ts_batch *batch = events->batch;
  batch->tick = worker_tick;
  batch->context = p->region->worker;
  (void)ts_events_next_batch(events);
  p->fired += batch->n + 1;
  p->region->worker->clock.work += batch->n + 1;
  return events->status == TS_MORE;
}

/* False if the claim rejects the state. */
static bool has_successor(struct probe *p, struct state state) {
  struct ts_edge edge;
  struct ts_batch one = {
      .edge = &edge, .rows = p->spare, .stride = ts_stride(p->ts->shape), .capacity = 1};
  struct ts_events events = ts_events_of(p->ts, state.row, state.length, &one);
  (void)fire(p, &events);
  return one.n > 0;
}

/* Chooses the next event and writes its successor to p->next. Faults are left to the search. */
static struct choice choose(struct probe *p, uint64_t *enabled) {
  struct rows *rows = &p->region->rows;
  struct ts_batch batch = rows->batch;
  struct choice best = {.distance = NO_CHOICE};
  struct ts_events events = ts_events_of(p->ts, p->now.row, p->now.length, &batch);
  for (bool more = true; more;) {
    more = fire(p, &events);
    for (uint32_t i = 0; i < batch.n; i++) {
      const struct ts_edge *edge = &batch.edge[i];
      const struct state to = {rows_at(rows, i), edge->length};
      const struct fair_event e = fair_event(p->fair, p->now.row, p->now.length, edge->event);
      const struct choice c = {edge->event, e.taken, rank_of(p, edge->event),
                               distance_of(p, e.taken)};
      const bool wins =
          c.distance != best.distance ? c.distance < best.distance : c.rank < best.rank;
      *enabled |= e.enabled;
      if (wins && edge->kind == TS_FINE && has_successor(p, to)) {
        best = c;
        ts_copy(p->ts->shape, p->next.row, to.row, to.length);
        p->next.length = to.length;
      }
    }
  }
  return best;
}

/* False if the run ends here. */
static bool step(struct probe *p, struct region_path *path) {
  struct worker *w = p->region->worker;
  const struct state from = p->now;
  uint64_t enabled = 0;
  const struct choice c = choose(p, &enabled);
  if (w->clock.work >= w->clock.next)
    worker_check_limits(w);
  if (c.distance == NO_CHOICE || w->search->stop || !region_add(p->region, path, c.event))
    return false;
  p->segment.length++;
  p->segment.goals |= c.movers | ts_code(p->ts)->marks(p->ts, from.row, from.length, c.event);
  p->segment.enabled |= enabled;
  p->segment.disabled |= ~enabled;
  if (search_n_pairs(w->search) > 0)
    premises_read(p->ts, from.row, from.length, p->segment.pairs.triggered,
                  p->segment.pairs.met);
  if (c.movers != 0)
    p->scheduled = (p->scheduled + c.distance + 1) % FAIR_GOALS;
  p->now = p->next;
  p->next = from;
  return true;
}

/* True if the segment has all marks and meets the pairs, and each condition was taken or is
 * excused: a weak one by being disabled somewhere, a strong one by never being enabled. */
static bool is_fair(const struct probe *p) {
  const uint64_t excused =
      (fair_weak_goals(p->fair) & p->segment.disabled) | ~p->segment.enabled;
  const uint64_t marks = bits_lowest(p->ts->shape->n_marks);
  return (fair_goals(p->fair) & ~p->segment.goals & (marks | ~excused)) == 0 &&
         premises_are_met(&p->segment.pairs);
}

static void set_tortoise(struct probe *p) {
  memcpy(p->tortoise.row, p->now.row, p->now.length);
  p->tortoise.length = p->now.length;
  p->tortoise_scheduled = p->scheduled;
  p->segment = (struct segment){0};
}

/* Returns the length of the fair accepting cycle that the run closes, or 0. Back at the
 * tortoise with the same process scheduled, the run would only repeat itself. */
static uint64_t follow(struct probe *p, uint64_t events, struct region_path *path) {
  set_tortoise(p);
  for (uint64_t most = 2; p->fired < events && step(p, path);) {
    const bool is_back = p->now.length == p->tortoise.length &&
                         memcmp(p->now.row, p->tortoise.row, p->now.length) == 0;
    if (is_back && is_fair(p))
      return p->segment.length;
    if (is_back && p->scheduled == p->tortoise_scheduled)
      break;
    if (p->segment.length == most) {
      set_tortoise(p);
      most *= 2;
    }
  }
  return 0;
}

uint64_t round_robin_probe(struct fair *fair, struct region *r, uint64_t seed, uint64_t *events,
                           struct region_path *path) {
  struct search *s = r->worker->search;
  const size_t stride = ts_stride(s->shape);
  uint8_t *rows = budget_alloc(s->budget, BUDGET_OTHER, 4 * stride);
  if (rows == NULL) {
    *events = 0;
    return 0;
  }
  memset(rows, 0, 4 * stride);
  struct probe p = {.fair = fair,
                    .region = r,
                    .ts = s->ts,
                    .seed = seed,
                    .now.row = rows,
                    .next.row = rows + stride,
                    .tortoise.row = rows + 2 * stride,
                    .spare = rows + 3 * stride};
  p.now.length = s->store_kind->get(r->worker->store, r->ref(r->context, 0), rows);
  const uint64_t length = follow(&p, *events, path);
  *events -= MIN_OF(p.fired, *events);
  budget_free(s->budget, BUDGET_OTHER, rows, 4 * stride);
  return length;
}
