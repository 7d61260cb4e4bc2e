/* hiding.c - see hiding.h. */
#include "search/symbolic/hiding.h"

#include "ts/describe/value.h"

#include "base/bits.h"
#include "base/hash_chain.h"
#include "base/pair_map.h"

#include <assert.h>

enum {
  WIDTH_PART = 4,    /* a further class needs this part of the values of the first */
  EXACT_RESTARTS = 2 /* a range that causes more is widened, however small it is */
};

static struct interval hull(struct interval a, struct interval b) {
  return (struct interval){MIN_OF(a.low, b.low), MAX_OF(a.high, b.high)};
}

static bool includes(struct interval a, struct interval b) {
  return a.low <= b.low && b.high <= a.high;
}

/* ---- what the paths find ---- */

void hiding_note_values(struct hiding *h, struct hidden_group *g, struct interval values) {
  h->is_stale |= !includes(g->range, values);
  g->found = hull(g->found, values);
}

void hiding_note_flow(struct hiding *h, struct hidden_group *g) {
  h->is_stale = true;
  g->joins = true;
}

/* A counter usually ends just below, at or just above the limit that it is compared with. */
static struct interval widened(const struct hidden_group *g) {
  struct interval r = g->found;
  if (r.high > g->range.high)
    r.high = r.high > g->limit + 1 ? g->type.high : MIN_OF(g->limit - 1, g->type.high);
  if (r.low < g->range.low)
    r.low = r.low >= 0 ? 0 : g->type.low;
  return hull(r, g->found);
}

bool hiding_update(struct hiding *h, bool restarts) {
  if (!h->is_stale)
    return false;
  for (struct hidden_group *g = h->group; g < h->group + h->n_groups; g++) {
    g->class = g->joins ? h->n_classes : g->class;
    g->joins = false;
    g->n_restarts += restarts && !includes(g->range, g->found) ? 1 : 0;
    if (g->n_restarts > EXACT_RESTARTS || g->found.high - g->found.low >= HIDING_MAX_VALUES)
      g->found = widened(g);
    g->range = g->found;
  }
  h->is_stale = false;
  return true;
}

/* ---- classes ---- */

bool hiding_add_class(struct hiding *h, const struct cell_usage *usage, uint32_t values) {
  struct hidden_group *widest = NULL;
  uint32_t most = MAX_OF(values, h->n_classes == 0 ? 0 : h->first_width / WIDTH_PART);
  for (uint32_t i = 0; i < h->stepper->shape->n_slots; i++) {
    struct hidden_group *g = h->of_cell[i];
    const uint32_t n = atomic_load_explicit(&usage[i].values, memory_order_relaxed);
    if (g != NULL && g->class == 0 && g->refused_as == 0 &&
        (n > most || (n == most && widest == NULL))) {
      widest = g;
      most = n;
    }
  }
  if (widest == NULL)
    return false;
  h->first_width = h->n_classes == 0 ? most : h->first_width;
  widest->class = ++h->n_classes;
  widest->is_seed = true;
  return true;
}

void hiding_drop_class(struct hiding *h) {
  assert(h->n_classes > 0);
  for (struct hidden_group *g = h->group; g < h->group + h->n_groups; g++) {
    if (g->refused_as > h->n_classes)
      g->refused_as = 0;
    if (g->class == h->n_classes) {
      g->refused_as = g->is_seed ? g->class : g->refused_as;
      g->class = 0;
      g->is_seed = false;
      g->range = g->initial;
      g->n_restarts = 0;
    }
    g->found = g->range;
    g->joins = false;
  }
  h->n_classes--;
  h->is_stale = false;
}

/* ---- the view ---- */

static bool apply(const struct state_view *view, int32_t *cells) {
  const struct hiding *h = (const struct hiding *)view;
  for (uint32_t i = 0; i < h->stepper->shape->n_slots; i++) {
    if (!hiding_hides(h, i))
      continue;
    if (!includes(h->of_cell[i]->range, (struct interval){cells[i], cells[i]}))
      return false;
    cells[i] = h->initial[i];
  }
  return true;
}

static void draw(const struct state_view *view, const uint8_t *row, int32_t *cells,
                 uint64_t *random) {
  const struct hiding *h = (const struct hiding *)view;
  for (uint32_t i = 0; i < h->stepper->shape->n_slots; i++)
    if (hiding_hides(h, i))
      cells[i] = view_has_cell(h->stepper->shape, row, i)
                     ? view_draw_value(h->of_cell[i]->range, random)
                     : 0;
}

/* ---- groups ---- */

/* "P[1]:c[0].2" becomes "P:c.2". */
static char *without_indices(struct arena *arena, const char *name) {
  char *text = arena_printf(arena, "%s", name), *to = text;
  for (uint32_t depth = 0; *name != '\0'; name++) {
    depth += *name == '[' ? 1 : 0;
    if (depth == 0)
      *to++ = *name;
    depth -= *name == ']' && depth > 0 ? 1 : 0;
  }
  *to = '\0';
  return text;
}

/* Any grouping is correct, so a collision of hashes does no harm. The types must agree. */
static struct hidden_group *group_of(struct hiding *h, const struct ts_variable *v,
                                     struct pair_map *known) {
  const struct interval type = view_type_range(&h->stepper->shape->slot[v->first_slot]);
  const uint64_t size = (uint64_t)(type.high - type.low) << 1 | (type.low < 0 ? 1 : 0);
  const int32_t first = h->initial[v->first_slot];
  uint64_t hash = 0;
  for (const char *c = without_indices(h->arena, v->name); *c != '\0'; c++)
    hash = hash_chain(hash, (uint8_t)*c);
  if (pair_map_find(known, hash, size) == PAIR_MAP_NONE) {
    pair_map_add(h->arena, known, hash, size, h->n_groups);
    h->group[h->n_groups++] =
        (struct hidden_group){.variable = v, .initial = {first, first}, .type = type};
  }
  return &h->group[pair_map_find(known, hash, size)];
}

struct hiding *hiding_open(const struct ts_stepper *stepper, const int32_t *initial,
                           struct arena *arena) {
  const struct ts_shape *shape = stepper->shape;
  struct hiding *h = ARENA_NEW(arena, struct hiding);
  struct pair_map known = {0};
  *h = (struct hiding){
      .view = {.apply = apply, .draw = draw},
      .stepper = stepper,
      .initial = initial,
      .arena = arena,
      .group = ARENA_ARRAY(arena, shape->n_variables + 1u, struct hidden_group),
      .of_cell = ARENA_ARRAY(arena, stepper_cells(stepper), struct hidden_group *)};
  for (const struct ts_variable *v = shape->variable; v < shape->variable + shape->n_variables;
       v++) {
    if (!view_is_data(shape, v))
      continue;
    struct hidden_group *g = group_of(h, v, &known);
    for (uint32_t i = v->first_slot; i < v->first_slot + v->n_slots; i++) {
      h->of_cell[i] = g;
      g->initial = hull(g->initial, (struct interval){initial[i], initial[i]});
      g->range = g->initial;
      g->found = g->initial;
    }
  }
  return h;
}

/* ---- names ---- */

static struct search_name name_of(const struct hiding *h, const struct ts_variable *v) {
  const char *exact = without_indices(h->arena, v->name);
  if (v->channel == 0)
    return (struct search_name){exact,
                                without_indices(h->arena, value_label(&v->scope, v->name).at)};
  const struct ts_channel *c = &ts_notes(h->stepper->shape)->channel[v->channel - 1];
  uint32_t field = 0;
  while (c->cells[field] != v->first_slot)
    field++;
  return (struct search_name){
      exact, arena_printf(h->arena, "field %u of %s", field + 1,
                          without_indices(h->arena, value_label(&c->scope, c->name).at))};
}

const struct search_abstracted *hiding_describe(const struct hiding *h) {
  struct search_abstracted *list =
      arena_alloc(h->arena, sizeof *list + h->n_groups * sizeof *list->name);
  for (const struct hidden_group *g = h->group; g < h->group + h->n_groups; g++)
    if (g->class != 0)
      list->name[list->n_hidden++] = name_of(h, g->variable);
  return list;
}
