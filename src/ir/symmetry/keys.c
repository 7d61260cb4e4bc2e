/* keys.c - derives from a group which slots and values concern which members. See group.h.
 *
 * A *fact* is a base vertex that a state can have: a node, a value of a cell, a cell with
 * any value, or a state of the claim. The orbits of the pairs of a fact and a member are the
 * roles. So if a renaming takes one member to another, the first has the same key before it as
 * the second has after it.
 *
 * Most members have the same role in a fact, since it does not concern them, and that role is
 * left out.
 */
#include "ir/symmetry/group.h"

#include "base/adjacency.h"
#include "ts/symmetry_keys.h"

enum {
  MAX_WINDOW = 1024, /* values of one feature */
  MAX_TERMS = 256    /* values of one feature whose terms are tabulated */
};

struct keys {
  struct group *group;
  struct network *network;
  struct ts_group *out;
  struct arena *arena; /* the model's arena */
  uint32_t *fact;      /* by vertex: its index among those that move, or TS_NONE */
  uint32_t *parent;    /* union-find over fact * n_members + member */
  struct {
    struct ts_feature *at;
    uint32_t n, capacity;
  } feature;
  struct {
    struct ts_role *at;
    uint32_t n, capacity;
  } role;
};

/* ---- roles ---- */

/* One rotation generates the others. */
static uint32_t n_generators(const struct class *c) {
  return c->is_ring ? 1 : c->n - 1;
}

static uint32_t number_facts(struct keys *k) {
  const struct encoding *e = &k->group->encoding;
  uint32_t count = 0;
  k->fact = ARENA_ARRAY(k->network->arena, e->graph.n, uint32_t);
  terms_spend(&k->network->terms, (uint64_t)e->graph.n * k->out->n_members / 8);
  for (uint32_t v = 0; v < e->graph.n; v++) {
    bool moves = false;
    for (uint32_t i = 0; i < k->group->class.n && encoding_is_fact(e, v); i++)
      for (uint32_t j = 0; j < n_generators(&k->group->class.at[i]); j++)
        moves |= k->group->class.at[i].map[j][v] != v;
    k->fact[v] = moves ? count++ : TS_NONE;
  }
  return count;
}

/* Where generator j of a class takes a member. */
static uint32_t member_after(const struct ts_class *c, uint32_t j, uint32_t member) {
  if (member < c->first || member >= c->first + c->n)
    return member;
  const uint32_t i = member - c->first;
  return c->first + (c->is_ring ? (i + 1) % c->n : i == j ? j + 1 : i == j + 1 ? j : i);
}

static void unite_pairs(struct keys *k, const struct ts_class *c, uint32_t j,
                        const uint32_t *map) {
  const uint32_t n = k->out->n_members;
  for (uint32_t v = 0; v < k->group->encoding.graph.n; v++) {
    if (k->fact[v] == TS_NONE)
      continue;
    const bool moves = map[v] != v || c->is_ring;
    terms_spend(&k->network->terms, moves ? n / 2 : 1);
    for (uint32_t m = moves ? 0 : c->first + j; m < (moves ? n : c->first + j + 1); m++)
      group_unite(k->parent, k->fact[v] * n + m, k->fact[map[v]] * n + member_after(c, j, m));
  }
}

static void find_roles(struct keys *k) {
  const uint64_t pairs = (uint64_t)number_facts(k) * k->out->n_members;
  terms_spend(&k->network->terms, pairs);
  k->parent = ARENA_ARRAY(k->network->arena, pairs + 1, uint32_t);
  for (uint32_t i = 0; i < pairs; i++)
    k->parent[i] = i;
  for (uint32_t i = 0; i < k->group->class.n; i++)
    for (uint32_t j = 0; j < n_generators(&k->group->class.at[i]); j++)
      unite_pairs(k, &k->out->class[i], j, k->group->class.at[i].map[j]);
}

/* Appends the roles of one class in a fact. The most common one is left out, except
 * that in a ring one role stands for all. */
static void add_class_roles(struct keys *k, const struct ts_class *c, uint32_t first_pair) {
  uint32_t root[TS_MAX_MEMBERS], usual = TS_NONE, most = 0, least = TS_NONE;
  for (uint32_t i = 0; i < c->n; i++)
    root[i] = group_root(k->parent, first_pair + c->first + i);
  for (uint32_t i = 0; i < c->n && 2 * most <= c->n; i++) {
    uint32_t count = 0;
    terms_spend(&k->network->terms, 1 + c->n / 8);
    for (uint32_t j = 0; j < c->n; j++)
      if (root[j] == root[i])
        count++;
    if (count > most || (count == most && root[i] > usual)) {
      most = count;
      usual = root[i];
    }
    least = MIN_OF(root[i], least);
  }
  for (uint32_t i = 0; i < c->n && most < c->n; i++)
    if (c->is_ring ? root[i] == least : root[i] != usual)
      *ARENA_PUSH(k->arena, &k->role) =
          (struct ts_role){c->first + i, (uint32_t)graph_mix(root[i], 0)};
}

static void add_roles(struct keys *k, uint32_t vertex) {
  for (uint32_t i = 0; vertex != TS_NONE && k->fact[vertex] != TS_NONE && i < k->out->n_classes;
       i++)
    add_class_roles(k, &k->out->class[i], k->fact[vertex] * k->out->n_members);
}

/* ---- features ---- */

static void add_feature(struct keys *k, struct ts_feature f, uint32_t slot) {
  f.place = group_place(k->network, slot);
  if (f.first[0] == f.first[f.n == 0 ? 1 : f.n] || k->network->shape->slot[slot].bits == 0 ||
      k->feature.n == TS_MAX_FEATURES)
    return;
  const uint32_t n = f.n == 0 || f.n > MAX_TERMS ? MAX_TERMS : f.n;
  symmetry_tabulate(&f, k->role.at, ARENA_ARRAY(k->arena, n, uint32_t), n);
  *ARENA_PUSH(k->arena, &k->feature) = f;
}

static void add_location(struct keys *k, uint32_t process) {
  const struct actor *a = &k->network->actor[process];
  const uint32_t n = a->process->n_locations;
  uint32_t *first = ARENA_ARRAY(k->arena, n + (size_t)1, uint32_t);
  for (uint32_t l = 0; l < n; l++) {
    first[l] = k->role.n;
    add_roles(k, k->group->encoding.of_node[process][l]);
  }
  first[n] = k->role.n;
  add_feature(k, (struct ts_feature){.n = n, .first = first}, a->location);
}

/* The orbit of a fact that moves, as the least root of its pairs. */
static uint32_t orbit_of(struct keys *k, uint32_t vertex) {
  uint32_t least = TS_NONE;
  for (uint32_t m = 0; m < k->out->n_members; m++) {
    const uint32_t root = group_root(k->parent, k->fact[vertex] * k->out->n_members + m);
    least = MIN_OF(root, least);
  }
  return least;
}

/* A value of a cell that can be left out, since the absence of the others implies it; or
 * TS_NONE. It must be alone in its orbit, and the same orbit is chosen in all renamings of the
 * cell. That is usually the one of 0, which spares a key most of its terms. */
static uint32_t implied_value(struct keys *k, uint32_t cell) {
  const uint32_t first = k->group->encoding.of_cell[cell] + 1;
  const uint32_t n = k->network->terms.cell[cell].values.n;
  uint32_t *orbit = ARENA_ARRAY(k->network->arena, n + (size_t)1, uint32_t), best = TS_NONE;
  terms_spend(&k->network->terms, (uint64_t)n * (n + k->out->n_members) / 4);
  for (uint32_t i = 0; i < n; i++)
    orbit[i] = k->fact[first + i] == TS_NONE ? TS_NONE : orbit_of(k, first + i);
  for (uint32_t i = 0; i < n; i++) {
    uint32_t count = 0;
    for (uint32_t j = 0; j < n; j++)
      if (orbit[j] == orbit[i])
        count++;
    if (orbit[i] == TS_NONE)
      return TS_NONE;
    if (count == 1 && (best == TS_NONE || orbit[i] < orbit[best]))
      best = i;
  }
  return best;
}

/* The values and roles of a cell with a vertex. */
static struct ts_feature cell_feature(struct keys *k, uint32_t cell) {
  const struct value_list *list = &k->network->terms.cell[cell].values;
  const uint32_t vertex = k->group->encoding.of_cell[cell];
  uint32_t from = 0, end = list->is_any ? 0 : list->n;
  while (end - from > 1 && (int64_t)list->at[end - 1] - list->at[from] >= MAX_WINDOW)
    if (list->at[from] < -MAX_WINDOW / 2)
      from++;
    else
      end--;
  const uint32_t n = from == end ? 0 : (uint32_t)(list->at[end - 1] - list->at[from]) + 1;
  const uint32_t implied = n == 0 ? TS_NONE : implied_value(k, cell);
  uint32_t *first = ARENA_ARRAY(k->arena, n + (size_t)2, uint32_t);
  first[0] = k->role.n;
  if (n == 0) {
    add_roles(k, vertex);
    first[1] = k->role.n;
    return (struct ts_feature){.first = first};
  }
  for (uint32_t i = 0, next = from; i < n; i++) {
    if (list->at[next] == list->at[from] + (int32_t)i) {
      add_roles(k, next == implied ? TS_NONE : vertex + 1 + next);
      next++;
    }
    first[i + 1] = k->role.n;
  }
  return (struct ts_feature){.low = list->at[from], .n = n, .first = first};
}

static void add_variable(struct keys *k, uint32_t cell) {
  const struct network *n = k->network;
  struct ts_feature f = cell_feature(k, cell);
  f.known = group_known(n, cell);
  if (f.known != NULL)
    f.condition = group_place(n, n->actor[n->terms.cell[cell].owner].location);
  add_feature(k, f, cell);
}

static void add_messages(struct keys *k, const struct channel *c) {
  for (uint32_t field = 0; field < c->declared->n_fields; field++) {
    struct ts_feature f = cell_feature(k, c->first_field + field);
    const uint32_t first = k->feature.n;
    f.condition = group_place(k->network, c->count);
    f.is_unordered = c->declared->is_unordered;
    for (f.index = 0; f.index < c->declared->capacity; f.index++)
      add_feature(k, f, ir_channel_cell(c->declared, f.index, field).slot + c->shift);
    for (uint32_t i = first; i < k->feature.n; i++)
      k->feature.at[i].n_later = k->feature.n - 1 - i;
  }
}

static void add_claim_states(struct keys *k) {
  struct ts_parts *parts = &k->out->parts;
  const uint32_t n = parts->n - parts->first_state;
  uint32_t *first = ARENA_ARRAY(k->arena, n + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < n; i++) {
    first[i] = k->role.n;
    add_roles(k, k->group->encoding.of_part.at[parts->first_state + i]);
  }
  first[n] = k->role.n;
  parts->first_role = first;
}

/* A feature reads its own slot and that of its condition, which may have no bytes. */
static struct ts_place place_read(const struct keys *k, uint32_t i) {
  return i % 2 == 0 ? k->feature.at[i / 2].place : k->feature.at[i / 2].condition;
}

static void list_readers(const struct keys *k) {
  const uint32_t bytes = ts_stride(k->network->shape);
  uint32_t *start = ARENA_ARRAY(k->arena, bytes + (size_t)2, uint32_t), n = 0, end = 0;
  for (uint32_t i = 0; i < 2 * k->feature.n; i++) {
    const struct ts_place place = place_read(k, i);
    for (uint32_t b = 0; b < place.bytes; b++, n++)
      adjacency_count(start, place.offset + b);
    end = MAX_OF(end, place.offset + place.bytes);
  }
  adjacency_sum(start, bytes);
  uint32_t *item = ARENA_ARRAY(k->arena, n, uint32_t);
  for (uint32_t i = 0; i < 2 * k->feature.n; i++)
    for (uint32_t b = 0; b < place_read(k, i).bytes; b++)
      item[adjacency_place(start, place_read(k, i).offset + b)] = i / 2;
  k->out->readers = (struct ts_rows){start, item};
  k->out->read_bytes = (end + 7) / 8 * 8;
}

void group_keys(struct group *g, struct ts_group *out) {
  struct network *n = g->encoding.network;
  struct keys k = {.group = g, .network = n, .out = out, .arena = n->model->arena};
  find_roles(&k);
  for (uint32_t i = 0; i < n->n_actors; i++)
    add_location(&k, i);
  for (uint32_t cell = 0; cell < n->shape->n_slots; cell++)
    if (g->encoding.of_cell[cell] != TS_NONE)
      add_variable(&k, cell);
  for (uint32_t i = 0; i < n->n_channels; i++)
    if (g->encoding.of_channel[i] != TS_NONE && n->channel[i].count != TS_NONE)
      add_messages(&k, &n->channel[i]);
  add_claim_states(&k);
  out->n_features = k.feature.n;
  out->feature = k.feature.at;
  out->role = k.role.at;
  list_readers(&k);
  for (uint32_t i = 0; i < k.feature.n; i++) {
    const struct ts_feature *f = &k.feature.at[i];
    out->hash = graph_mix(out->hash, (uint64_t)f->place.offset << 32 | (uint32_t)f->low);
    out->hash = graph_mix(out->hash, (uint64_t)f->n << 1 | (f->known != NULL));
  }
  for (uint32_t i = 0; i < n->n_actors; i++)
    for (uint32_t l = 0; l < n->actor[i].process->n_locations; l++)
      out->hash = graph_mix(out->hash, n->actor[i].node[l].is_covered);
  for (uint32_t i = 0; i < k.role.n; i++)
    out->hash = graph_mix(out->hash, (uint64_t)k.role.at[i].member << 32 | k.role.at[i].weight);
}
