/* back.c - adds states with their backedges, and chooses the anchors. See back.h.
 *
 * A new state may become an anchor if it is at least `anchor_gap` events from the nearest state
 * kept in full. Once one state in `anchor_gap` is kept in full, four times that distance is
 * required, because in a branching state space most states can be at the same distance.
 *
 * Every path of backedges reaches an anchor or a state without a backedge, and these are never
 * dropped. So it need not lead to an initial state: after backedges_set(), backedges may form a
 * cycle through an anchor.
 */
#include "store/back/back.h"

#include "store/arrays/save.h"

#include <assert.h>

bool back_open(struct back *b, const struct ts_shape *shape, const struct ts *ts,
               struct budget *budget) {
  *b = (struct back){.ts = ts, .budget = budget, .window_first = UINT64_MAX};
  b->pack = pack_open_sparse(shape, budget);
  events_init(&b->events, budget);
  backedges_init(&b->edges, budget);
  if (b->pack == NULL)
    return false;
  vectors_init(&b->whole, b->pack, budget);
  vectors_init(&b->window, b->pack, budget);
  b->window.data.purpose = BUDGET_OPEN;
  b->window.offsets.purpose = BUDGET_OPEN;
  return true;
}

void back_close(struct back *b) {
  if (b->pack != NULL) {
    vectors_free(&b->whole);
    vectors_free(&b->window);
  }
  events_free(&b->events);
  backedges_free(&b->edges);
  pack_close(b->pack);
}

uint64_t back_distance(const struct back *b, uint64_t state, uint64_t max) {
  uint64_t distance = 0;
  for (; distance < max && !backedges_is_whole(&b->edges, state); distance++)
    state = backedges_get(&b->edges, state).parent;
  return distance;
}

/* ---- anchors ---- */

/* Whether the next state, with this parent, becomes an anchor. */
static bool is_anchor(const struct back *b, uint64_t parent) {
  enum { PERIOD = 4, FAR = 4 }; /* walking back is slow, so test only some states */
  uint64_t gap = b->anchor_gap;
  if (gap == 0 || b->edges.n % PERIOD != 0)
    return false;
  if (b->edges.whole >= b->edges.n / gap)
    gap *= FAR;
  return back_distance(b, parent, gap - 1) >= gap - 1;
}

/* ---- adding ---- */

bool back_reserve(struct back *b, struct back_origin origin, uint32_t bytes,
                  struct back_next *next) {
  *next = (struct back_next){.edge.parent = BACKEDGES_NONE, .whole = true};
  if (b->ts != NULL && origin.parent != BACKEDGES_NONE) {
    assert(origin.parent < b->edges.n);
    next->edge.parent = origin.parent;
    next->whole = is_anchor(b, origin.parent);
    if (!events_number(&b->events, origin.event, &next->edge.event))
      return false;
  }
  if (next->whole && vectors_reserve(&b->whole, bytes) == NULL)
    return false;
  if (b->window_first != UINT64_MAX && vectors_reserve(&b->window, bytes) == NULL)
    return false;
  return backedges_reserve(&b->edges, next->edge);
}

static void append(struct vectors *v, const uint8_t *packed, uint32_t bytes) {
  memcpy(v->at, packed, bytes);
  vectors_commit(v, bytes);
}

void back_add(struct back *b, const struct back_next *next, const uint8_t *packed,
              uint32_t bytes) {
  if (next->whole)
    append(&b->whole, packed, bytes);
  if (b->window_first != UINT64_MAX)
    append(&b->window, packed, bytes);
  backedges_add(&b->edges, next->edge, next->whole);
}

void back_shed(struct back *b, uint64_t first) {
  enum { BEFORE = 512 };
  if (b->window_first == UINT64_MAX) {
    b->window_first = b->edges.n;
    b->window_from = b->edges.n;
  }
  uint64_t before = BEFORE + b->edges.n / pack_bytes(b->pack); /* about a byte per state */
  first = first > before ? first - before : 0;
  if (first <= b->window_first)
    return;
  b->window_first = first;
  if (first < b->edges.n)
    vectors_release(&b->window, first - b->window_from);
}

/* ---- statistics, checks and checkpoints ---- */

uint64_t back_reserved(const struct back *b) {
  return vectors_reserved(&b->whole) + events_reserved(&b->events) +
         backedges_reserved(&b->edges) + b->work_bytes;
}

const char *back_check(const struct back *b) {
  if (b->whole.n != b->edges.whole)
    return "back: the whole states are not those that are marked";
  for (uint64_t i = 0; i < b->edges.n; i++) {
    struct backedge edge = backedges_get(&b->edges, i);
    if (edge.parent != BACKEDGES_NONE && edge.event >= b->events.n)
      return "back: a state was reached by an event that does not exist";
  }
  return backedges_check(&b->edges);
}

void back_save(const struct back *b, struct sink *sink) {
  sink_put_number(sink, b->anchor_gap);
  sink_put_number(sink, b->fired);
  sink_put_number(sink, b->window_from);
  sink_put_number(sink, b->window_first);
  events_save(&b->events, sink);
  backedges_save(&b->edges, sink);
  vectors_save(&b->whole, sink);
  vectors_save(&b->window, sink);
}

bool back_load(struct back *b, struct sink *sink) {
  b->anchor_gap = sink_take_number(sink);
  b->fired = sink_take_number(sink);
  b->window_from = sink_take_number(sink);
  b->window_first = sink_take_number(sink);
  return events_load(&b->events, sink) && backedges_load(&b->edges, sink) &&
         vectors_load(&b->whole, sink) && vectors_load(&b->window, sink);
}
