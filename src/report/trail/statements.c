/* statements.c - names the statements of a run. See statements.h. */
#include "report/trail/statements.h"

#include "report/trail/steps_label.h"

#include "base/array.h"
#include "base/guard.h"
#include "base/hash_table.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

const char *statements_name(struct arena *arena, const struct ts_shape *shape,
                            uint32_t action) {
  const struct ts_action *a = &shape->action[action];
  const char *name = a->n_movers == 0 ? ":" : "";
  for (uint32_t m = 0; m < a->n_movers; m++) {
    char text[600];
    steps_mover_text(shape, &a->mover[m], steps_stable_statement(shape, &a->mover[m]), text,
                     sizeof text);
    name = arena_printf(arena, "%s%s%s: %s", name, m > 0 ? " | " : "",
                        steps_mover(shape, &a->mover[m]),
                        a->mover[m].key != NULL ? a->mover[m].key : text);
  }
  return name;
}

static const char *process_of(const struct ts_shape *shape, uint32_t action) {
  const struct ts_action *a = &shape->action[action];
  return a->n_movers == 0 ? "" : steps_mover(shape, a->mover);
}

/* The table holds the first action of each process, under which `count` has its actions so
 * far. */
uint32_t *statements_ranks(struct arena *arena, const struct ts_shape *shape) {
  uint32_t *rank = ARENA_ARRAY(arena, shape->n_actions + 1u, uint32_t);
  uint32_t *count = ARENA_ARRAY(arena, shape->n_actions + 1u, uint32_t);
  struct hash_table table = {0};
  for (uint32_t a = 0; a < shape->n_actions; a++) {
    const char *process = process_of(shape, a);
    const uint64_t hash = XXH3_64bits(process, strlen(process));
    uint32_t first = a;
    for (struct hash_probe p = hash_table_probe(&table, hash); hash_table_next(&p);)
      if (strcmp(process_of(shape, p.number), process) == 0)
        first = p.number;
    if (first == a)
      hash_table_add(arena, &table, hash, a);
    rank[a] = count[first]++;
  }
  return rank;
}

static int by_action(const void *action, const void *entry) {
  const uint32_t a = *(const uint32_t *)action, b = ((const struct statement *)entry)->action;
  return (a > b) - (a < b);
}

const struct statement *statements_find(const struct statements *s, uint32_t action) {
  return s->n == 0 ? NULL : bsearch(&action, s->at, s->n, sizeof *s->at, by_action);
}

/* ---- listing ---- */

enum {
  ALWAYS_LISTED = 50000, /* steps, also within events, whatever the time */
  POLLED_STEPS = 500     /* between two looks at the limits */
};

struct listing {
  const struct ts *ts;
  struct arena *arena;
  struct inside inside;
  struct statements list;
  uint32_t n_steps;
  uint64_t capacity; /* the capacity of list.step, which is taken from the budget */
  uint32_t polled;   /* n_steps at the last look at the limits */
};

static void close_listing(void *context) {
  struct listing *l = context;
  inside_close(&l->inside);
  if (l->list.step != NULL)
    array_free(arena_budget(l->arena), BUDGET_OTHER, l->list.step,
               l->capacity * sizeof(uint32_t));
}

/* Allocates nothing in the arena, since a jump would leak the buffers of the replay. */
static bool list_event(struct listing *l, const struct search_walk *walk) {
  while (l->capacity < (uint64_t)l->n_steps + STEPS_INNER) {
    uint32_t *step = l->n_steps > INT32_MAX
                         ? NULL
                         : array_grow(arena_budget(l->arena), BUDGET_OTHER, l->list.step,
                                      &l->capacity, sizeof *step);
    if (step == NULL)
      return false;
    l->list.step = step;
  }
  uint32_t *step = l->list.step + l->n_steps;
  const uint32_t n_inner = steps_inner(l->ts, &l->inside, walk->before, walk->before_length,
                                       walk->edge->event, step);
  step[0] = walk->edge->event.action;
  l->n_steps += n_inner > 0 ? n_inner : 1;
  l->list.first[walk->n] = l->n_steps;
  return true;
}

static bool must_stop(struct listing *l) {
  if (l->n_steps < ALWAYS_LISTED || l->n_steps - l->polled < POLLED_STEPS)
    return false;
  l->polled = l->n_steps;
  return guard_must_stop();
}

/* False unless all events of the trail were listed. */
static bool list_events(struct listing *l, const struct search_trail *trail) {
  bool ok = true;
  struct search_walk walk;
  search_walk_open(&walk, l->ts, trail, arena_budget(l->arena));
  while (ok && search_walk_next(&walk))
    ok = walk.edge == NULL || (!must_stop(l) && list_event(l, &walk));
  return search_walk_close(&walk) && ok;
}

static struct statements list_all(const struct ts *ts, const struct search_trail *trail,
                                  struct arena *arena) {
  const struct ts_shape *shape = ts->shape;
  struct listing *l = ARENA_NEW(arena, struct listing);
  *l = (struct listing){.ts = ts, .arena = arena};
  l->list.first = ARENA_ARRAY(arena, trail->n_events + (size_t)1, uint32_t);
  arena_at_close(arena, close_listing, l);
  if (!inside_open(&l->inside, ts, arena_budget(arena)) || !list_events(l, trail))
    return (struct statements){0};
  const uint32_t *rank = statements_ranks(arena, shape);
  bool *is_used = ARENA_ARRAY(arena, shape->n_actions + 1u, bool);
  for (uint32_t i = 0; i < l->n_steps; i++)
    is_used[l->list.step[i]] = true;
  for (uint32_t a = 0; a < shape->n_actions; a++)
    if (is_used[a]) {
      const struct statement own = {a, rank[a], statements_name(arena, shape, a)};
      *ARENA_PUSH(arena, &l->list) = own;
    }
  return l->list;
}

struct statements statements_list(const struct ts *ts, const struct search_trail *trail,
                                  struct arena *arena) {
  jmp_buf out_of_memory;
  if (setjmp(out_of_memory) != 0) {
    arena_guard(arena, NULL);
    return (struct statements){0};
  }
  arena_guard(arena, &out_of_memory);
  const struct statements list = list_all(ts, trail, arena);
  arena_guard(arena, NULL);
  return list;
}
