/* supports.c - see supports.h.
 *
 * Static sets name a whole array for each index that is not constant, which would tie all its
 * elements together. So the supports of a program come from walks.
 */
#include "search/symbolic/supports.h"

#include "search/symbolic/sampler.h"

#include "base/bits.h"
#include "base/pair_map.h"
#include "base/system/sort.h"
#include "ts/sets.h"
#include "ts/starts.h"

#include <math.h>
#include <string.h>

enum {
  /* Walks end after this much work, about 0.1 s, or once the last three quarters of it have
   * found no new support. */
  MAX_WORK = 3000000,
  MIN_WORK = 100000,
  WEIGHT = 64 /* the weight of a step that has a single support */
};

struct finder {
  struct sampler sampler;
  struct supports *supports;
  struct arena *arena;
  bool *is_used; /* by cell: a step has left a value other than 0 */
  uint32_t *list;
  uint32_t *n_supports; /* by action */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } action_of; /* by support */
  struct pair_map known;
  uint64_t last_news; /* the sampler's work at the latest support */
};

static int ascending(const void *a, const void *b) {
  return (*(const uint32_t *)a > *(const uint32_t *)b) -
         (*(const uint32_t *)a < *(const uint32_t *)b);
}

/* Adds w->list, unless the action has a support with the same hash. */
static void add_support(struct finder *w, uint32_t process, uint32_t action, uint32_t n) {
  uint64_t hash = 0;
  for (uint32_t i = 0; i < n; i++)
    hash += bits_next_random(&(uint64_t){w->list[i]});
  if (n == 0 || pair_map_find(&w->known, action, hash) != PAIR_MAP_NONE)
    return;
  pair_map_add(w->arena, &w->known, action, hash, 0);
  uint32_t *cell = memcpy(ARENA_ARRAY(w->arena, n, uint32_t), w->list, n * sizeof *cell);
  sort_items(cell, n, sizeof *cell, ascending);
  *ARENA_PUSH(w->arena, w->supports) = (struct support){cell, n, process, 0};
  *ARENA_PUSH(w->arena, &w->action_of) = action;
  w->n_supports[action]++;
  w->last_news = w->sampler.work;
}

static void visit(struct sampler *sampler, enum stepper_end end) {
  struct finder *w = (struct finder *)sampler;
  const struct recorder *r = &sampler->recorder;
  uint32_t n = 0;
  for (uint32_t i = 0; i < r->n_touched && end == TS_PASSED; i++) {
    const uint32_t cell = r->touched[i];
    w->is_used[cell] |= sampler->cells[cell] != 0;
    w->supports->is_variable[cell] |= sampler->cells[cell] != w->supports->initial[cell];
    if (w->supports->is_variable[cell] && cell != stepper_control_cell(w->supports->stepper))
      w->list[n++] = cell;
  }
  if (sampler->action != TS_NONE)
    add_support(w, sampler->process, sampler->action, n);
}

static const int32_t *draw_start(const struct ts *ts, uint64_t seed, uint8_t *row,
                                 int32_t *cells) {
  const uint32_t which = (uint32_t)(bits_next_random(&seed) % ts->shape->n_initial);
  ts_code(ts)->initial(ts, which, memset(row, 0, ts_stride(ts->shape)));
  stepper_encode(ts->stepper, row, cells);
  return cells;
}

/* The set of initial states is small in its own order. A layer with several nodes depends on
 * the cells above, so it should stay near the previous one. */
static void add_start_order(struct finder *w) {
  const struct ts_shape *shape = w->supports->ts->shape;
  const uint32_t *slot = shape->start_slot, *first = shape->starts->first_node;
  for (uint32_t i = 1; slot != NULL && i < shape->starts->n_cells; i++) {
    if (first[i + 1] - first[i] == 1 || slot[i - 1] == TS_NONE || slot[i] == TS_NONE)
      continue;
    uint32_t *cell = ARENA_ARRAY(w->arena, 2, uint32_t);
    cell[0] = MIN_OF(slot[i - 1], slot[i]);
    cell[1] = MAX_OF(slot[i - 1], slot[i]);
    *ARENA_PUSH(w->arena, w->supports) = (struct support){cell, 2, 0, WEIGHT / 4};
  }
}

static void walk(struct finder *w, struct state_view *view, const atomic_bool *stop) {
  const struct supports *s = w->supports;
  struct sampler *sampler = &w->sampler;
  *sampler = (struct sampler){.follower = view_follower(view, s->stepper, w->arena),
                              .stop = stop,
                              .visit = visit,
                              .until = MAX_WORK};
  sampler_open(sampler, s->is_variable, w->arena);
  uint8_t *row = s->ts == NULL ? NULL : arena_alloc(w->arena, ts_stride(s->ts->shape) + 8u);
  int32_t *cells = ARENA_ARRAY(w->arena, stepper_cells(s->stepper), int32_t);
  for (uint32_t k = 0; sampler->work < MIN_WORK + 4 * w->last_news && sampler_goes_on(sampler);
       k++)
    sampler_walk(sampler, s->ts == NULL ? s->initial : draw_start(s->ts, k, row, cells),
                 sampler_length(k));
}

/* An action that reads a group of slots, as under priorities, says nothing about the order. */
static void take_static(struct finder *w) {
  const struct ts_shape *shape = w->supports->stepper->shape;
  uint32_t *listed_by = ARENA_ARRAY(w->arena, shape->n_slots + 1u, uint32_t);
  for (uint32_t action = 0; action < shape->n_actions; action++) {
    const uint32_t *item = shape->reads.item + shape->reads.start[action];
    const bool is_whole =
        shape->reads.start[action + 1] > shape->reads.start[action] && *item >= shape->n_slots;
    const struct ts_rows *rows = is_whole ? &shape->writes : &shape->reads;
    uint32_t n = 0;
    for (uint32_t i = rows->start[action]; i < rows->start[action + 1]; i++) {
      if (rows->item[i] >= shape->n_slots) /* a group, which suggests no order */
        continue;
      const uint32_t cell = stepper_flag(w->supports->stepper, rows->item[i]).cell;
      if (w->supports->is_variable[cell] && listed_by[cell] != action + 1)
        w->list[n++] = cell;
      listed_by[cell] = action + 1;
    }
    add_support(w, action, action, n);
  }
}

/* A hidden variable has no bits. Groups are shared by many actions, and are marked once. */
void supports_mark_written(struct supports *s, struct arena *arena) {
  const struct ts_shape *shape = s->stepper->shape;
  bool *is_named = ARENA_ARRAY(arena, shape->n_slots + (size_t)shape->n_groups + 1, bool);
  for (uint32_t i = 0; i < shape->writes.start[shape->n_actions]; i++)
    is_named[shape->writes.item[i]] = true;
  for (uint32_t g = 0; g < shape->n_groups; g++)
    for (uint32_t i = shape->group_start[g];
         is_named[shape->n_slots + g] && i < shape->group_start[g + 1]; i++)
      memset(is_named + shape->group[i].first, true, shape->group[i].n);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    s->is_variable[stepper_flag(s->stepper, i).cell] |= is_named[i] && shape->slot[i].bits > 0;
  s->is_variable[stepper_control_cell(s->stepper)] |= s->stepper->control != NULL;
}

/* Guesses that a process never exists if no walk has created it. */
static void omit_absent(const struct finder *w) {
  struct supports *s = w->supports;
  for (uint32_t p = 0; s->stepper->own != NULL && p < s->stepper->n_processes; p++) {
    const struct ts_range own = s->stepper->own[p];
    uint32_t c = own.first;
    while (c < own.first + own.n && !w->is_used[c] && s->initial[c] == 0)
      c++;
    if (c == own.first + own.n)
      memset(s->is_variable + own.first, false, own.n);
  }
  for (uint32_t k = 0; k < s->n; k++) {
    struct support *e = &s->at[k];
    uint32_t n = 0;
    for (uint32_t i = 0; i < e->n; i++)
      if (s->is_variable[e->cell[i]])
        e->cell[n++] = e->cell[i];
    e->n = n;
  }
}

uint64_t supports_find(struct supports *s, struct state_view *view, const atomic_bool *stop,
                       struct arena *arena) {
  const uint32_t n_cells = stepper_cells(s->stepper);
  struct finder w = {.supports = s,
                     .arena = arena,
                     .is_used = ARENA_ARRAY(arena, n_cells, bool),
                     .list = ARENA_ARRAY(arena, n_cells, uint32_t),
                     .n_supports =
                         ARENA_ARRAY(arena, s->stepper->shape->n_actions + 1u, uint32_t)};
  s->is_variable = ARENA_ARRAY(arena, n_cells, bool);
  if (s->is_chosen != NULL)
    memcpy(s->is_variable, s->is_chosen, n_cells);
  supports_mark_written(s, arena);
  if (s->is_static || s->stepper->is_static)
    take_static(&w);
  else
    walk(&w, view, stop);
  omit_absent(&w);
  for (uint32_t i = 0; i < w.action_of.n; i++)
    s->at[i].weight = (int64_t)ceil(WEIGHT / sqrt(w.n_supports[w.action_of.at[i]]));
  if (s->ts != NULL)
    add_start_order(&w);
  return w.sampler.work / SAMPLER_WORK_RATIO;
}
