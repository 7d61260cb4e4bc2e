/* supports.c - see supports.h.
 *
 * Static sets name a whole array for each index that is not constant, which would tie all its
 * elements together. So the supports of a program come from walks.
 */
#include "search/symbolic/supports.h"

#include "base/bits.h"
#include "base/pair_map.h"
#include "base/system/sort.h"
#include "ts/recorder.h"
#include "ts/sets.h"

#include <math.h>
#include <string.h>

enum {
  /* Walks end after this much work, about 0.1 s, or once the last three quarters of it have
   * found no new support. */
  MAX_WORK = 3000000,
  MIN_WORK = 100000,
  PATH_WORK = 8,
  FIRST_LENGTH = 200, /* the length of the first walk; it doubles up to LENGTHS times */
  LENGTHS = 7,
  PATIENCE = 40, /* blocked paths per process, after which a walk tries `timeout`, then ends */
  WEIGHT = 64    /* the weight of a step that has a single support */
};

struct walker {
  struct recorder recorder;
  struct supports *supports;
  struct arena *arena;
  int32_t *cells;
  bool *is_used;   /* by cell: a step has left a value other than 0 */
  uint32_t action; /* the first of the path */
  uint32_t *list;
  uint32_t *n_supports; /* by action */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } action_of; /* by support */
  struct pair_map known;
  uint64_t random, work, last_news;
  jmp_buf out_of_work; /* one path may have billions of steps */
};

static int ascending(const void *a, const void *b) {
  return (*(const uint32_t *)a > *(const uint32_t *)b) -
         (*(const uint32_t *)a < *(const uint32_t *)b);
}

/* Adds w->list, unless the action has a support with the same hash. */
static void add_support(struct walker *w, uint32_t process, uint32_t n) {
  uint64_t hash = 0;
  for (uint32_t i = 0; i < n; i++)
    hash += bits_next_random(&(uint64_t){w->list[i]});
  if (n == 0 || pair_map_find(&w->known, w->action, hash) != PAIR_MAP_NONE)
    return;
  pair_map_add(w->arena, &w->known, w->action, hash, 0);
  uint32_t *cell = memcpy(ARENA_ARRAY(w->arena, n, uint32_t), w->list, n * sizeof *cell);
  sort_items(cell, n, sizeof *cell, ascending);
  *ARENA_PUSH(w->arena, w->supports) = (struct support){cell, n, process, 0};
  *ARENA_PUSH(w->arena, &w->action_of) = w->action;
  w->n_supports[w->action]++;
  w->last_news = w->work;
}

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  return (uint32_t)(bits_next_random(&((struct walker *)path)->random) % n);
}

static void execute(struct stepper_path *path, uint32_t action, uint32_t statement) {
  struct walker *w = (struct walker *)path;
  (void)statement;
  w->action = w->action == TS_NONE ? action : w->action;
  w->work++;
  if (w->work > 2 * (uint64_t)MAX_WORK)
    longjmp(w->out_of_work, 1);
}

static bool take_step(struct walker *w, bool timeout) {
  const struct ts_stepper *stepper = w->supports->stepper;
  struct recorder *r = &w->recorder;
  const uint32_t process = choose(&r->path, stepper->n_processes);
  uint32_t n = 0;
  recorder_clear(r);
  w->action = TS_NONE;
  const bool has_moved = stepper->follow(stepper, process, timeout, &r->path) == TS_PASSED;
  w->work += PATH_WORK + r->n_touched;
  for (uint32_t i = 0; i < r->n_touched && has_moved; i++) {
    const uint32_t cell = r->touched[i];
    w->cells[cell] = recorder_result(&r->access[cell], w->cells[cell]);
    w->is_used[cell] |= w->cells[cell] != 0;
    w->supports->is_variable[cell] |= w->cells[cell] != w->supports->initial[cell];
    if (w->supports->is_variable[cell] && cell != stepper_control_cell(stepper))
      w->list[n++] = cell;
  }
  if (w->action != TS_NONE)
    add_support(w, process, n);
  return has_moved;
}

static void walk(struct walker *w, const atomic_bool *stop) {
  const struct supports *s = w->supports;
  const uint64_t patience = (uint64_t)PATIENCE * s->stepper->n_processes;
  w->recorder = (struct recorder){.path = {.choose = choose, .execute = execute},
                                  .cells = w->cells,
                                  .is_variable = s->is_variable};
  recorder_open(&w->recorder, s->stepper, w->arena);
  for (uint32_t k = 0; w->work < MIN_WORK + 4 * w->last_news && w->work < MAX_WORK; k++) {
    memcpy(w->cells, s->initial, stepper_cells(s->stepper) * sizeof *w->cells);
    w->work += 1 + stepper_cells(s->stepper) / 16;
    for (uint64_t left = (uint64_t)FIRST_LENGTH << k % LENGTHS, idle = 0;
         left > 0 && idle < patience + patience / 2 && w->work < MAX_WORK;) {
      if (atomic_load_explicit(stop, memory_order_relaxed))
        return;
      const bool has_moved = take_step(w, idle >= patience);
      idle = has_moved ? 0 : idle + 1;
      left -= has_moved ? 1 : 0;
    }
  }
}

static void walk_within_work(struct walker *w, const atomic_bool *stop) {
  if (setjmp(w->out_of_work) == 0)
    walk(w, stop);
}

/* An action that reads a group of slots, as under priorities, says nothing about the order. */
static void take_static(struct walker *w) {
  const struct ts_shape *shape = w->supports->stepper->shape;
  uint32_t *listed_by = ARENA_ARRAY(w->arena, shape->n_slots + 1u, uint32_t);
  for (w->action = 0; w->action < shape->n_actions; w->action++) {
    const uint32_t *item = shape->reads.item + shape->reads.start[w->action];
    const bool is_whole = shape->reads.start[w->action + 1] > shape->reads.start[w->action] &&
                          *item >= shape->n_slots;
    const struct ts_rows *rows = is_whole ? &shape->writes : &shape->reads;
    uint32_t n = 0;
    for (uint32_t i = rows->start[w->action]; i < rows->start[w->action + 1]; i++) {
      const uint32_t cell = stepper_flag(w->supports->stepper, rows->item[i]).cell;
      if (w->supports->is_variable[cell] && listed_by[cell] != w->action + 1)
        w->list[n++] = cell;
      listed_by[cell] = w->action + 1;
    }
    add_support(w, w->action, n);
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
static void omit_absent(const struct walker *w) {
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

void supports_find(struct supports *s, const atomic_bool *stop, struct arena *arena) {
  const uint32_t n_cells = stepper_cells(s->stepper);
  struct walker w = {.supports = s,
                     .arena = arena,
                     .cells = ARENA_ARRAY(arena, n_cells, int32_t),
                     .is_used = ARENA_ARRAY(arena, n_cells, bool),
                     .list = ARENA_ARRAY(arena, n_cells, uint32_t),
                     .n_supports =
                         ARENA_ARRAY(arena, s->stepper->shape->n_actions + 1u, uint32_t)};
  s->is_variable = ARENA_ARRAY(arena, n_cells, bool);
  supports_mark_written(s, arena);
  if (s->stepper->is_static)
    take_static(&w);
  else
    walk_within_work(&w, stop);
  omit_absent(&w);
  for (uint32_t i = 0; i < w.action_of.n; i++)
    s->at[i].weight = (int64_t)ceil(WEIGHT / sqrt(w.n_supports[w.action_of.at[i]]));
}
