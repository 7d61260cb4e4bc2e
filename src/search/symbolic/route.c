/* route.c - see route.h. */
#include "search/symbolic/route.h"

#include "search/symbolic/sets.h"

#include "base/array.h"

#include <string.h>

static struct diagrams *diagrams_of(const struct route *p) {
  return p->learner->d;
}

/* Moves to a predecessor in `set`, which may begin below the top. */
static bool find_earlier(struct route *p, uint32_t level, dd set, dd relation) {
  struct diagrams *d = diagrams_of(p);
  if (!set_find_predecessor(d, level, set, relation, p->state, p->earlier, dd_stamp(d, 1)))
    return false;
  memcpy(p->state + level, p->earlier + level, (d->n_levels - level) * sizeof *p->state);
  return true;
}

/* ---- rings ---- */

/* The rings are followed by their stuck states, in turn. */
static void add_ring(struct route *p, dd ring) {
  p->ring = dd_reserve(diagrams_of(p), p->ring, &p->ring_capacity, p->n_rings + 2, sizeof(dd));
  p->ring[p->n_rings++] = ring;
  p->ring[p->n_rings++] = DD_EMPTY;
}

static void widen(void *route) {
  struct route *p = route;
  struct learner *l = p->learner;
  if (p->n_rings == 0)
    add_ring(p, p->seen = p->initial);
  while (l->d->work < p->until && p->ring[p->n_rings - 2] != DD_EMPTY) {
    dd *ring = &p->ring[p->n_rings - 2];
    learn_all(l, 0, ring[0]);
    const dd by_timeout = learn_timeouts(l, ring[0], &ring[1]);
    dd found = p->wanted(p->context, ring[0], ring[1]);
    if (found != DD_EMPTY) {
      uint64_t random = 0;
      set_draw(l->d, found, &random, p->state);
      p->is_found = true;
      return;
    }
    const dd moves = learned_moves(l);
    const dd next =
        set_minus(l->d, set_union(l->d, set_image(l->d, ring[0], moves), by_timeout), p->seen);
    p->seen = set_union(l->d, p->seen, next);
    p->moves = moves;
    add_ring(p, next);
    dd_commit(l->d);
  }
}

static void walk_back(void *route) {
  struct route *p = route;
  p->visit(p->context, p->state);
  for (uint64_t i = p->n_rings - 2; i > 0 && p->is_found; i -= 2) {
    p->is_found =
        find_earlier(p, 0, p->ring[i - 2], p->moves) ||
        find_earlier(p, 0, p->ring[i - 1], learned(p->learner, LEARNED_TIMEOUT_MOVES));
    if (p->is_found)
      p->visit(p->context, p->state);
  }
}

enum dd_status route_by_rings(struct route *p, uint64_t work, bool keeps_rings) {
  struct diagrams *d = diagrams_of(p);
  p->until = d->work + work;
  p->is_found = false;
  enum dd_status status = dd_run(d, widen, p);
  if (keeps_rings && status == DD_FINE && !p->is_found && p->ring[p->n_rings - 2] != DD_EMPTY)
    return status;
  if (p->is_found)
    status = dd_run(d, walk_back, p);
  else if (status == DD_NO_MEMORY || status == DD_TOO_WIDE)
    status = DD_FINE;
  p->n_rings = 0;
  p->seen = DD_EMPTY;
  p->moves = DD_EMPTY;
  return status;
}

/* ---- retracing ---- */

static void saturate_again(void *route) {
  struct route *p = route;
  saturation_continue(&p->again, p->until);
}

static void visit_state(void *route) {
  struct route *p = route;
  p->visit(p->context, p->state);
}

/* The state is among the new ones of a growth, and moves to one that it came from. */
static void undo_growth(void *route) {
  struct route *p = route;
  const struct growth *g = &p->again.log[p->position];
  p->is_found = find_earlier(p, g->source_level, g->source, g->relation);
  if (g->source_level > 0)
    p->state[g->source_level - 1] = g->source_value;
  if (p->is_found)
    p->visit(p->context, p->state);
}

/* The entry in [first, end) by which the state entered the frame of a level; `end` if none. */
static uint64_t find_growth(const struct route *p, uint32_t level, uint64_t first,
                            uint64_t end) {
  uint64_t found = end;
  for (uint64_t i = end; i-- > first;) {
    const struct growth *g = &p->again.log[i];
    if (g->value != p->state[level])
      continue;
    if (!set_contains_from(diagrams_of(p), level + 1, g->after, p->state))
      break;
    found = i;
    if (g->is_first)
      break;
  }
  return found;
}

static enum dd_status retrace_from(struct route *, uint32_t base, dd start);

/* Leads the state back to the start of a frame, whose log is the last. */
static enum dd_status unwind(struct route *p, uint32_t level) {
  const uint64_t first = saturation_log_start(&p->again, level);
  enum dd_status status = DD_FINE;
  for (bool is_done = false; !is_done && p->is_found && status == DD_FINE;) {
    const uint64_t i = find_growth(p, level, first, p->again.n_log);
    p->is_found = i < p->again.n_log;
    if (p->is_found)
      status = retrace_from(p, level + 1, p->again.log[i].before);
    is_done = !p->is_found || status != DD_FINE || p->again.log[i].source == DD_EMPTY;
    p->position = i;
    if (!is_done)
      status = dd_run(diagrams_of(p), undo_growth, p);
    p->again.n_log = i;
  }
  p->again.n_log = first;
  return status;
}

/* Leads the state, which is in the closure of `start`, back into that set. */
static enum dd_status retrace_from(struct route *p, uint32_t base, dd start) {
  struct saturation *again = &p->again;
  if (set_contains_from(diagrams_of(p), base, start, p->state))
    return DD_FINE;
  saturation_begin(again, base, start);
  enum dd_status status = dd_run(diagrams_of(p), saturate_again, p);
  const uint32_t depth = again->depth;
  p->is_found = again->has_goal;
  again->depth = 0;
  if (status == DD_FINE && diagrams_of(p)->work >= p->until)
    return DD_POSTPONED;
  for (uint32_t level = base + depth; level-- > base && p->is_found && status == DD_FINE;)
    status = unwind(p, level);
  return status;
}

enum dd_status route_retrace(struct route *p, uint64_t until) {
  p->until = until;
  p->is_found = true;
  enum dd_status status = dd_run(diagrams_of(p), visit_state, p);
  if (status == DD_FINE)
    status = retrace_from(p, 0, p->initial);
  p->is_found &= status != DD_POSTPONED;
  p->again.n_log = 0;
  p->again.stuck = DD_EMPTY;
  p->again.result = DD_EMPTY;
  return status;
}

/* ---- opening and closing ---- */

void route_open(struct route *p) {
  struct diagrams *d = diagrams_of(p);
  p->state = ARENA_ARRAY(d->arena, d->n_levels, int32_t);
  p->earlier = ARENA_ARRAY(d->arena, d->n_levels, int32_t);
  p->again.goal = p->state;
  saturation_open(&p->again, p->learner);
}

void route_roots(struct route *p) {
  struct diagrams *d = diagrams_of(p);
  dd_root(d, DD_SET, &p->initial);
  dd_root(d, DD_SET, &p->seen);
  dd_root(d, DD_RELATION, &p->moves);
  for (uint64_t i = 0; i < p->n_rings; i++)
    dd_root(d, DD_SET, &p->ring[i]);
  saturation_roots(&p->again);
}

void route_close(struct route *p) {
  array_free(diagrams_of(p)->budget, BUDGET_STORE, p->ring, p->ring_capacity * sizeof(dd));
  saturation_close(&p->again);
}
