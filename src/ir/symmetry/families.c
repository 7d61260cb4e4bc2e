/* families.c - proposes sets of interchangeable data, and names their members. See group.h.
 *
 * A *family* is a set of cells, of channels, or of values of one cell, that have the same
 * colour. It only stands for the data: the renaming that swaps two keys `key[0]` and `key[1]`
 * moves all that belongs to them. Small families are best, since a large one is often the
 * product of two, such as the cells of a matrix. Values come last, since the cell that has them
 * would be singled out, and so drop out of its own class.
 */
#include "ir/symmetry/group.h"

#include "base/system/sort.h"

/* Vertices with the same colour and `within` belong together. */
struct entry {
  uint64_t colour;
  uint32_t within, vertex;
};

struct entries {
  struct entry *at;
  uint32_t n, capacity;
};

static bool belong_together(const struct entry *a, const struct entry *b) {
  return a->colour == b->colour && a->within == b->within;
}

static int compare_entries(const void *x, const void *y) {
  const struct entry *a = x, *b = y;
  if (a->colour != b->colour)
    return a->colour < b->colour ? -1 : 1;
  if (a->within != b->within)
    return a->within < b->within ? -1 : 1;
  return (a->vertex > b->vertex) - (a->vertex < b->vertex);
}

static void sort_entries(struct encoding *e, struct entries *list) {
  terms_spend(&e->network->terms, e->graph.n / 4 + 8 * (uint64_t)list->n);
  if (list->n > 1)
    sort_items(list->at, list->n, sizeof *list->at, compare_entries);
}

static const struct step *step_of(const struct encoding *e, uint32_t vertex) {
  const struct vertex *v = &e->graph.vertex.at[vertex];
  return &e->network->actor[v->origin].step.at[v->part];
}

/* True of two steps between which a process chooses freely, or by the value of a binder. */
static bool are_alternatives(const struct encoding *e, uint32_t v, uint32_t w) {
  const uint32_t process = e->graph.vertex.at[v].origin;
  const struct actor *a = &e->network->actor[process];
  const struct step *x = step_of(e, v), *y = step_of(e, w);
  return v != w && process == e->graph.vertex.at[w].origin && x->from == y->from &&
         (x->guard == y->guard || network_are_copies(a->edge[x->edge], a->edge[y->edge]));
}

bool families_are_chosen(struct encoding *e, const struct colouring *colour) {
  struct entries list = {0};
  for (uint32_t v = 0; v < e->graph.n; v++)
    if (encoding_kind(e, v) == VERTEX_STEP)
      *ARENA_PUSH(e->network->arena, &list) = (struct entry){
          colour->of[v], e->of_node[e->graph.vertex.at[v].origin][step_of(e, v)->from], v};
  sort_entries(e, &list);
  for (uint32_t i = 1; i < list.n; i++)
    if (belong_together(&list.at[i - 1], &list.at[i]) &&
        are_alternatives(e, list.at[i - 1].vertex, list.at[i].vertex))
      return true;
  return false;
}

bool families_changes_choice(const struct encoding *e, const uint32_t *map) {
  for (uint32_t v = 0; v < e->graph.n; v++)
    if (encoding_kind(e, v) == VERTEX_STEP && are_alternatives(e, v, map[v]))
      return true;
  return false;
}

/* ---- the choice ---- */

static bool may_be_member(const struct encoding *e, uint32_t v, bool of_values) {
  const enum vertex_kind kind = encoding_kind(e, v);
  if (of_values)
    return kind == VERTEX_VALUE;
  return kind == VERTEX_CHANNEL ||
         (kind == VERTEX_CELL &&
          e->network->terms.cell[e->graph.vertex.at[v].origin].channel == TS_NONE);
}

static bool is_moved(const struct group *g, uint32_t vertex) {
  for (const struct class *c = g->class.at; c < g->class.at + g->class.n; c++)
    for (uint32_t k = 0; k + 1 < c->n; k++)
      if (c->map[k][vertex] != vertex)
        return true;
  return false;
}

/* The least is best. After the size come the names: data that belongs to no member of another
 * class, channels before cells, and the order of declaration. */
static uint64_t rank_of(const struct group *g, uint32_t vertex, uint32_t size) {
  return (uint64_t)size << 40 | (uint64_t)is_moved(g, vertex) << 39 |
         (uint64_t)encoding_kind(&g->encoding, vertex) << 32 |
         g->encoding.graph.vertex.at[vertex].origin;
}

/* Sorts the members as they are declared, which the order of their vertices need not be. */
static struct family in_order(const struct encoding *e, struct entry *entry, uint32_t n) {
  struct family family = {ARENA_ARRAY(e->network->arena, n, uint32_t), n};
  for (uint32_t i = 0; i < n; i++)
    entry[i].within = e->graph.vertex.at[entry[i].vertex].origin;
  sort_items(entry, n, sizeof *entry, compare_entries);
  for (uint32_t i = 0; i < n; i++)
    family.vertex[i] = entry[i].vertex;
  return family;
}

struct family families_next(struct group *g, const struct colouring *colour,
                            const bool *is_tried, bool of_values) {
  struct encoding *e = &g->encoding;
  struct entries list = {0};
  uint64_t least = UINT64_MAX;
  uint32_t best = 0, size = 0;
  for (uint32_t v = 0; v < e->graph.n; v++)
    if (may_be_member(e, v, of_values) && !is_tried[v])
      *ARENA_PUSH(e->network->arena, &list) = (struct entry){
          colour->of[v], encoding_kind(e, v) == VERTEX_VALUE ? e->graph.vertex.at[v].origin : 0,
          v};
  sort_entries(e, &list);
  for (uint32_t i = 0, end = 0; i < list.n; i = end) {
    while (end < list.n && belong_together(&list.at[i], &list.at[end]))
      end++;
    const uint64_t rank = end - i < 2 ? UINT64_MAX : rank_of(g, list.at[i].vertex, end - i);
    if (rank < least) {
      least = rank;
      best = i;
      size = end - i;
    }
  }
  if (size == 0)
    return (struct family){0};
  return in_order(e, list.at + best, size);
}

/* ---- names ---- */

static const struct ts_variable *variable_of(const struct network *n, uint32_t cell) {
  return &n->shape->variable[n->shape->slot[cell].variable];
}

static const char *cell_name(const struct network *n, uint32_t cell) {
  const uint32_t index = n->terms.cell[cell].channel;
  char name[200];
  if (index != TS_NONE)
    return arena_printf(n->model->arena, "field %u of %s",
                        cell - n->channel[index].first_field + 1,
                        n->channel[index].declared->name);
  ts_slot_name(n->shape, cell, name, sizeof name);
  return arena_printf(n->model->arena, "%s", name);
}

static const char *value_name(const struct network *n, uint32_t cell, uint32_t i) {
  const int32_t value = n->terms.cell[cell].values.at[i];
  const struct ts_variable *v = cell < n->shape->n_slots ? variable_of(n, cell) : NULL;
  if (v != NULL && value >= 0 && (uint32_t)value < v->n_values && v->values[value] != NULL)
    return v->values[value];
  return arena_printf(n->model->arena, "%d", (int)value);
}

static const char *member_name(const struct encoding *e, uint32_t vertex) {
  const struct network *n = e->network;
  const struct vertex *v = &e->graph.vertex.at[vertex];
  switch (encoding_kind(e, vertex)) {
  case VERTEX_PROCESS:
    return variable_of(n, n->actor[vertex].location)->name;
  case VERTEX_CHANNEL:
    return n->channel[v->origin].declared->name;
  case VERTEX_CELL:
    return cell_name(n, v->origin);
  default:
    return value_name(n, v->origin, v->part);
  }
}

void families_name(const struct encoding *e, const struct class *c, struct ts_class *out,
                   const char **name) {
  const enum vertex_kind kind = encoding_kind(e, c->member[0]);
  out->is_data = kind != VERTEX_PROCESS;
  if (kind == VERTEX_VALUE)
    out->values_of = cell_name(e->network, e->graph.vertex.at[c->member[0]].origin);
  for (uint32_t i = 0; i < c->n; i++)
    name[i] = member_name(e, c->member[i]);
}
