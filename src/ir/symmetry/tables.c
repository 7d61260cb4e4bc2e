/* tables.c - turns automorphisms into moves of slots. See group.h.
 *
 * A cell without a vertex is a constant, or is accessed by no step behind the gate, and stays
 * in place. The exception is a tracked cell that is known everywhere but not always the same.
 */
#include "ir/symmetry/group.h"

#include "base/system/sort.h"

#include <assert.h>

/* Bounds the slots and parts in the renamings that swap distant members of a class. */
enum { MAX_SWAPPED = 1 << 15 };

/* One renaming under construction. */
struct table {
  struct encoding *encoding;
  const struct network *network;
  struct arena *arena; /* the model's arena */
  const uint32_t *map;
  struct {
    struct ts_copy *at;
    uint32_t n, capacity;
  } copy;
  struct {
    struct ts_move *at;
    uint32_t n, capacity;
  } move;
  struct {
    struct ts_bag *at;
    uint32_t n, capacity;
  } bag;
  uint64_t changed;
};

struct ts_place group_place(const struct network *n, uint32_t slot) {
  const struct ts_slot *s = &n->shape->slot[slot];
  return (struct ts_place){s->offset, s->bytes, s->is_signed};
}

const int64_t *group_known(const struct network *n, uint32_t cell) {
  const struct cell *c = &n->terms.cell[cell];
  const struct actor *a = c->owner == TS_NONE ? NULL : &n->actor[c->owner];
  int64_t *known = NULL;
  for (uint32_t l = 0; a != NULL && l < a->process->n_locations; l++) {
    if (!a->node[l].is_covered || !a->node[l].known[c->tracked].known)
      continue;
    if (known == NULL) {
      known = ARENA_ARRAY(n->model->arena, a->process->n_locations, int64_t);
      for (uint32_t k = 0; k < a->process->n_locations; k++)
        known[k] = TS_NOT_KNOWN;
    }
    known[l] = a->node[l].known[c->tracked].value;
  }
  return known;
}

/* ---- moves ---- */

static const struct vertex *image_of(const struct table *t, uint32_t vertex) {
  return &t->encoding->graph.vertex.at[t->map[vertex]];
}

/* Adds a move between two slots, as a copy if it changes no value. Slots without bits are
 * always zero. */
static void add_move(struct table *t, struct ts_move move, uint32_t from, uint32_t to) {
  const struct ts_shape *shape = t->network->shape;
  const uint32_t component = shape->variable[shape->slot[to].variable].component;
  const bool is_plain = move.n == 0 && move.known == NULL;
  if (shape->slot[to].bits == 0 || (is_plain && from == to))
    return;
  move.from = group_place(t->network, from);
  move.to = shape->slot[to].offset;
  t->changed |= UINT64_C(1) << MIN_OF(component, 63);
  if (is_plain)
    *ARENA_PUSH(t->arena, &t->copy) =
        (struct ts_copy){move.from.offset, move.to, move.from.bytes};
  else
    *ARENA_PUSH(t->arena, &t->move) = move;
}

/* A move that maps from[i] to to[i], and changes no other value. */
static struct ts_move mapping(struct table *t, const int32_t *from, const int32_t *to,
                              uint32_t n) {
  uint32_t first = 0;
  while (first < n && from[first] == to[first])
    first++;
  while (n > first && from[n - 1] == to[n - 1])
    n--;
  if (first == n)
    return (struct ts_move){0};
  const uint32_t size = (uint32_t)(from[n - 1] - from[first]) + 1;
  int32_t *map = ARENA_ARRAY(t->arena, size, int32_t);
  for (uint32_t i = 0; i < size; i++)
    map[i] = from[first] + (int32_t)i;
  for (uint32_t i = first; i < n; i++)
    map[from[i] - from[first]] = to[i];
  return (struct ts_move){.low = from[first], .n = size, .map = map};
}

static int32_t mapped(const struct ts_move *move, int32_t value) {
  const uint32_t index = (uint32_t)value - (uint32_t)move->low;
  return index < move->n ? move->map[index] : value;
}

/* How the values of a cell with a vertex change. */
static struct ts_move cell_mapping(struct table *t, uint32_t cell) {
  const struct cell *all = t->network->terms.cell;
  const struct value_list *list = &all[cell].values;
  const uint32_t n = list->is_any ? 0 : list->n;
  int32_t *to = ARENA_ARRAY(t->network->arena, n + (size_t)1, int32_t);
  for (uint32_t i = 0; i < n; i++) {
    const struct vertex *image = image_of(t, t->encoding->of_cell[cell] + 1 + i);
    to[i] = all[image->origin].values.at[image->part];
  }
  return mapping(t, list->at, to, n);
}

static uint32_t location_after(const struct table *t, uint32_t process, uint32_t location) {
  const uint32_t vertex = t->encoding->of_node[process][location];
  return vertex == TS_NONE ? location : image_of(t, vertex)->part;
}

static void move_location(struct table *t, uint32_t process) {
  const struct actor *a = &t->network->actor[process];
  const uint32_t n = a->process->n_locations;
  int32_t *to = ARENA_ARRAY(t->network->arena, n, int32_t);
  for (uint32_t l = 0; l < n; l++)
    to[l] = (int32_t)location_after(t, process, l);
  add_move(t, mapping(t, t->network->terms.cell[a->location].values.at, to, n), a->location,
           t->network->actor[t->map[process]].location);
}

/* True if the move gives cell `to` its known value wherever it has one. */
static bool keeps_known(const struct table *t, const struct ts_move *move, uint32_t from,
                        uint32_t to) {
  const struct cell *source = &t->network->terms.cell[from],
                    *target = &t->network->terms.cell[to];
  const struct actor *a = &t->network->actor[source->owner];
  const struct actor *b = &t->network->actor[target->owner];
  for (uint32_t l = 0; l < a->process->n_locations; l++) {
    if (!a->node[l].is_covered || !a->node[l].known[source->tracked].known)
      continue;
    const struct node *after = &b->node[location_after(t, source->owner, l)];
    if (mapped(move, a->node[l].known[source->tracked].value) !=
        after->known[target->tracked].value)
      return false;
  }
  return true;
}

static void set_known(const struct table *t, struct ts_move *move, uint32_t cell) {
  const struct network *n = t->network;
  move->known = group_known(n, cell);
  move->condition = group_place(n, n->actor[n->terms.cell[cell].owner].location);
}

/* True if a cell that is known everywhere can be left as it is. */
static bool may_stay(const struct table *t, uint32_t cell) {
  const struct cell *c = &t->network->terms.cell[cell];
  const struct actor *a = &t->network->actor[c->owner];
  const struct ir_value *first = NULL;
  if (t->map[c->owner] == c->owner)
    return keeps_known(t, &(struct ts_move){0}, cell, cell);
  for (uint32_t l = 0; l < a->process->n_locations; l++) {
    const struct ir_value *own = a->node[l].is_covered ? &a->node[l].known[c->tracked] : NULL;
    first = first == NULL ? own : first;
    if (own != NULL && own->value != first->value)
      return false;
  }
  return true;
}

static void move_variable(struct table *t, uint32_t cell) {
  const struct cell *c = &t->network->terms.cell[cell];
  const uint32_t vertex = t->encoding->of_cell[cell];
  if (c->channel != TS_NONE ||
      (vertex == TS_NONE && (c->owner == TS_NONE || may_stay(t, cell))))
    return;
  const uint32_t to = vertex == TS_NONE ? cell : image_of(t, vertex)->origin;
  struct ts_move move = {0};
  if (vertex != TS_NONE)
    move = cell_mapping(t, cell);
  if (c->owner != TS_NONE && (vertex == TS_NONE || !keeps_known(t, &move, cell, to)))
    set_known(t, &move, to);
  add_move(t, move, cell, to);
}

static void add_bag(struct table *t, const struct channel *c) {
  const uint32_t n = c->declared->n_fields;
  struct ts_place *field = ARENA_ARRAY(t->arena, n, struct ts_place);
  for (uint32_t f = 0; f < n; f++)
    field[f] = group_place(t->network, ir_channel_cell(c->declared, 0, f).slot + c->shift);
  *ARENA_PUSH(t->arena, &t->bag) = (struct ts_bag){group_place(t->network, c->count), n, field};
}

static void move_channel(struct table *t, uint32_t index) {
  const struct channel *a = &t->network->channel[index];
  if (t->encoding->of_channel[index] == TS_NONE || a->count == TS_NONE)
    return;
  const struct channel *b =
      &t->network->channel[image_of(t, t->encoding->of_channel[index])->origin];
  bool changes_values = false;
  add_move(t, (struct ts_move){0}, a->count, b->count);
  for (uint32_t f = 0; f < a->declared->n_fields; f++) {
    struct ts_move move = cell_mapping(t, a->first_field + f);
    changes_values |= move.n > 0;
    if (mapped(&move, 0) != 0)
      move.condition = group_place(t->network, a->count);
    for (move.index = 0; move.index < a->declared->capacity; move.index++)
      add_move(t, move, ir_channel_cell(a->declared, move.index, f).slot + a->shift,
               ir_channel_cell(b->declared, move.index, f).slot + b->shift);
  }
  if (changes_values && b->declared->is_unordered && b->declared->capacity > 1)
    add_bag(t, b);
}

static int compare_copies(const void *a, const void *b) {
  const struct ts_copy *x = a, *y = b;
  return (x->from > y->from) - (x->from < y->from);
}

/* Joins the copies of adjacent slots. */
static void join_copies(struct table *t) {
  uint32_t n = 0;
  if (t->copy.n > 1)
    sort_items(t->copy.at, t->copy.n, sizeof *t->copy.at, compare_copies);
  for (uint32_t i = 0; i < t->copy.n; i++) {
    const struct ts_copy next = t->copy.at[i];
    struct ts_copy *last = &t->copy.at[n == 0 ? 0 : n - 1];
    if (n > 0 && last->from + last->bytes == next.from && last->to + last->bytes == next.to)
      last->bytes += next.bytes;
    else
      t->copy.at[n++] = next;
  }
  t->copy.n = n;
}

/* The locations come first, since known values depend on them. */
static struct ts_renaming make_renaming(struct encoding *e, const uint32_t *map) {
  struct network *n = e->network;
  struct table t = {.encoding = e, .network = n, .arena = n->model->arena, .map = map};
  uint32_t *part = ARENA_ARRAY(t.arena, e->of_part.n, uint32_t);
  for (uint32_t i = 0; i < e->of_part.n; i++)
    part[i] = image_of(&t, e->of_part.at[i])->origin;
  for (uint32_t i = 0; i < n->n_actors; i++)
    move_location(&t, i);
  for (uint32_t cell = 0; cell < n->shape->n_slots; cell++)
    move_variable(&t, cell);
  for (uint32_t i = 0; i < n->n_channels; i++)
    move_channel(&t, i);
  join_copies(&t);
  return (struct ts_renaming){t.copy.n,  t.move.n, t.bag.n,   t.copy.at,
                              t.move.at, t.bag.at, t.changed, part};
}

/* The swap of members i and k + 1 is that of i and k, between two swaps of k and k + 1. NULL if
 * the tables would be too large. */
static const struct ts_renaming *make_swaps(struct encoding *e, const struct class *c,
                                            const struct ts_renaming *neighbours) {
  const struct network *n = e->network;
  const uint32_t count = symmetry_swap(0, c->n);
  if (c->is_ring || n->model->renamed != IR_RENAMES_ALL ||
      (uint64_t)count * (n->shape->n_slots + e->of_part.n) > MAX_SWAPPED)
    return NULL;
  struct ts_renaming *swap = ARENA_ARRAY(n->model->arena, count, struct ts_renaming);
  uint32_t *both = ARENA_ARRAY(n->arena, 2 * (size_t)e->graph.n, uint32_t);
  for (uint32_t i = 0; i + 1 < c->n; i++) {
    const uint32_t *before = c->map[i];
    swap[symmetry_swap(i, i + 1)] = neighbours[i];
    for (uint32_t k = i + 1; k + 1 < c->n; k++) {
      uint32_t *map = both + (size_t)(k % 2) * e->graph.n;
      for (uint32_t v = 0; v < e->graph.n; v++)
        map[v] = c->map[k][before[c->map[k][v]]];
      swap[symmetry_swap(i, k + 1)] = make_renaming(e, map);
      before = map;
    }
  }
  return swap;
}

/* ---- the group ---- */

static uint64_t hash_renaming(uint64_t hash, const struct ts_renaming *r) {
  for (uint32_t i = 0; i < r->n_copies; i++)
    hash = graph_mix(graph_mix(hash, r->copy[i].bytes),
                     (uint64_t)r->copy[i].from << 32 | r->copy[i].to);
  for (uint32_t i = 0; i < r->n_moves; i++) {
    hash = graph_mix(hash, (uint64_t)r->move[i].from.offset << 32 | r->move[i].to);
    hash =
        graph_mix(hash, (uint64_t)(uint32_t)r->move[i].low << 1 | (r->move[i].known != NULL));
    hash = graph_mix(hash, (uint64_t)r->move[i].condition.offset << 32 | r->move[i].index);
    for (uint32_t k = 0; k < r->move[i].n; k++)
      hash = graph_mix(hash, (uint32_t)r->move[i].map[k]);
  }
  return hash;
}

/* Only the creator has nodes that are not covered. */
static struct ts_replica make_replica(const struct network *n, const struct actor *a) {
  uint8_t *is_covered = ARENA_ARRAY(n->model->arena, a->process->n_locations, uint8_t);
  bool is_always = true;
  for (uint32_t l = 0; l < a->process->n_locations; l++) {
    is_covered[l] = a->node[l].is_covered;
    is_always &= a->node[l].is_covered == a->node[l].is_node;
  }
  return (struct ts_replica){
      .location = group_place(n, a->location),
      .location_slot = a->location,
      .component = n->shape->variable[n->shape->slot[a->location].variable].component,
      .is_covered = is_always ? NULL : is_covered};
}

/* True if the renaming reads and writes only so many bytes of the state. */
static bool stays_within(const struct ts_renaming *r, uint32_t bytes) {
  for (uint32_t i = 0; i < r->n_copies; i++)
    if (r->copy[i].from + r->copy[i].bytes > bytes || r->copy[i].to + r->copy[i].bytes > bytes)
      return false;
  for (uint32_t i = 0; i < r->n_moves; i++) {
    const struct ts_move *move = &r->move[i];
    if (move->from.offset + move->from.bytes > bytes || move->to + move->from.bytes > bytes ||
        move->condition.offset + move->condition.bytes > bytes)
      return false;
  }
  return true;
}

static void note_moved(const struct network *n, const struct ts_renaming *r,
                       struct ts_parts *p) {
  for (uint32_t i = 0; i < p->n; i++) {
    const bool moves = r->part[i] != i;
    if (i < p->first_condition)
      p->move_fair_process |= moves && !n->actor[i].process->is_exempt;
    else if (i < p->first_pair)
      p->move_condition |= moves;
    else if (i < p->first_state)
      p->move_pair |= moves;
    else
      p->move_state |= moves;
  }
}

/* Adds the members of the class to the group. */
static struct ts_class make_class(struct encoding *e, const struct class *c,
                                  struct ts_group *out, const char **name) {
  struct network *n = e->network;
  struct ts_renaming *renaming = ARENA_ARRAY(n->model->arena, c->n, struct ts_renaming);
  struct ts_class class = {
      .first = out->n_members, .n = c->n, .is_ring = c->is_ring, .renaming = renaming};
  families_name(e, c, &class, name + out->n_members);
  out->n_members += c->n;
  for (uint32_t k = 0; k + 1 < c->n; k++) {
    terms_spend(&n->terms, n->n_cells + (uint64_t)e->graph.n / 4);
    renaming[k] = make_renaming(e, c->map[k]);
    assert(stays_within(&renaming[k], n->shape->max_bytes));
    out->hash = hash_renaming(out->hash, &renaming[k]);
    note_moved(n, &renaming[k], &out->parts);
  }
  class.swap = make_swaps(e, c, renaming);
  if (class.swap != NULL)
    out->hash = graph_mix(out->hash, c->n);
  return class;
}

struct ts_group *group_tables(struct group *g) {
  assert(g->class.n > 0 && g->encoding.network->n_actors <= TS_MAX_MEMBERS);
  const struct network *n = g->encoding.network;
  const struct ir_model *m = n->model;
  struct ts_group *out = ARENA_NEW(m->arena, struct ts_group);
  struct ts_class *class = ARENA_ARRAY(m->arena, g->class.n, struct ts_class);
  struct ts_replica *process = ARENA_ARRAY(m->arena, n->n_actors, struct ts_replica);
  const char **name = ARENA_ARRAY(m->arena, TS_MAX_MEMBERS, const char *);
  *out = (struct ts_group){.n_classes = g->class.n,
                           .has_copies = true,
                           .class = class,
                           .name = name,
                           .parts = g->encoding.parts,
                           .n_processes = n->n_actors,
                           .process = process,
                           .hash = TS_SYMMETRY_VERSION};
  out->parts.n = g->encoding.of_part.n;
  if (m->has_instances && m->live_varies)
    out->live = group_place(n, m->live_slot);
  for (uint32_t i = 0; i < n->n_actors; i++)
    process[i] = make_replica(n, &n->actor[i]);
  for (uint32_t i = 0; i < g->class.n; i++)
    class[i] = make_class(&g->encoding, &g->class.at[i], out, name);
  return out;
}

/* Under fairness, each renaming fixes the processes that can be removed. If it also leaves
 * their frames alone, it still applies without them. But while processes are being started,
 * only their count shows that the setup is not over. */
uint32_t group_min_live(const struct network *n, const struct ts_group *g) {
  if (!network_is_fair(n) || n->creator != TS_NONE || n->first_removable == n->n_actors)
    return n->n_actors;
  const uint32_t kept_bytes = g->process[n->first_removable].location.offset;
  bool is_spared = true;
  for (const struct ts_class *c = g->class; c < g->class + g->n_classes; c++)
    for (uint32_t k = 0; k + 1 < c->n; k++)
      is_spared &= stays_within(&c->renaming[k], kept_bytes);
  for (uint32_t i = 0; i < g->n_features; i++)
    is_spared &=
        MAX_OF(g->feature[i].place.offset, g->feature[i].condition.offset) < kept_bytes;
  return is_spared ? n->first_removable : n->n_actors;
}
