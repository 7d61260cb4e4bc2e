/* pump.c - finds firing sequences that prove a place of a Petri net unbounded.
 *
 * If a sequence leads from a marking to a larger one, it can be fired again from there, and so
 * on forever (Karp and Miller). This requires that the extra tokens do not interfere: the
 * sequence must neither reset nor be inhibited by a place that grows, and growth must not
 * enable a transition of a higher priority. A breadth-first search compares each new marking
 * with its ancestors. It has its own table, because the main search need not keep ancestors.
 */
#include "net/pump.h"

#include "net/fire.h"

#include "base/array.h"
#include "base/clock.h"
#include "base/hash_table.h"

#include <string.h>
#include <xxhash.h>

struct node {
  uint32_t parent, action; /* TS_NONE: the initial marking */
  /* tokens in all counters: in this marking, and the minimum on its path */
  uint64_t tokens, min_tokens;
  uint8_t state[];
};

struct tree {
  const struct net_model *model;
  struct budget *budget;
  size_t size; /* the bytes of a node */
  uint8_t *nodes;
  uint64_t n, capacity;
  struct hash_table table; /* finds nodes by their state */
  uint64_t work;
};

uint32_t pump_growth(const struct net_model *m, const uint8_t *low, const uint8_t *high) {
  uint32_t grown = TS_NONE;
  for (uint32_t i = 0; i < m->net->n_places; i++) {
    const uint32_t before = net_tokens(m->layout, i, low),
                   after = net_tokens(m->layout, i, high);
    if (after < before)
      return TS_NONE;
    if (after > before && grown == TS_NONE)
      grown = i;
  }
  return grown;
}

/* ends[0] and ends[1] are the markings before and after the sequence to be repeated. */
static bool grows(const struct net_model *m, const uint8_t *const ends[2], uint32_t place) {
  return net_tokens(m->layout, place, ends[1]) > net_tokens(m->layout, place, ends[0]);
}

static bool has_growing_place(const struct net_model *m, const uint8_t *const ends[2],
                              const struct net_arcs *arcs, uint32_t t) {
  for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++)
    if (grows(m, ends, arcs->at[k].place))
      return true;
  return false;
}

/* Whether transition t is disabled in `state`, and stays so however much the places grow. */
static bool stays_disabled(const struct net_model *m, const uint8_t *const ends[2],
                           const uint8_t *state, uint32_t t) {
  const struct net_arcs *in = &m->net->in, *below = &m->net->inhibitor;
  for (uint32_t k = in->start[t]; k < in->start[t + 1]; k++)
    if (net_tokens(m->layout, in->at[k].place, state) < in->at[k].weight &&
        !grows(m, ends, in->at[k].place))
      return true;
  for (uint32_t k = below->start[t]; k < below->start[t + 1]; k++)
    if (net_tokens(m->layout, below->at[k].place, state) >= below->at[k].weight)
      return true;
  return false;
}

bool pump_repeats(const struct net_model *m, const uint8_t *const low_and_high[2],
                  const uint8_t *state, uint32_t action) {
  const struct net *net = m->net;
  const uint32_t t = m->fire->transition[action];
  for (uint32_t u = 0; net->has_priorities && u < net->n_transitions; u++)
    if (net->transition[u].priority > net->transition[t].priority &&
        !stays_disabled(m, low_and_high, state, u))
      return false;
  return !has_growing_place(m, low_and_high, &net->inhibitor, t) &&
         !has_growing_place(m, low_and_high, &net->reset, t);
}

/* ---- the search ---- */

static struct node *node_at(const struct tree *t, uint64_t i) {
  return (struct node *)(void *)(t->nodes + i * t->size);
}

/* Reserves memory for node n. False if memory ran out. */
static bool reserve_node(struct tree *t) {
  if (t->n == t->capacity) {
    uint8_t *more = array_grow(t->budget, BUDGET_OTHER, t->nodes, &t->capacity, t->size);
    if (more == NULL)
      return false;
    t->nodes = more;
  }
  return hash_table_reserve(t->budget, &t->table);
}

/* Adds node n, whose state is already written. False if that state was seen before. */
static bool add_node(struct tree *t, uint32_t parent, uint32_t action) {
  const struct net_layout *layout = t->model->layout;
  struct node *node = node_at(t, t->n);
  const uint64_t hash = XXH3_64bits(node->state, layout->bytes);
  t->work += 1 + layout->bytes / 64;
  for (struct hash_probe p = hash_table_probe(&t->table, hash); hash_table_next(&p);)
    if (memcmp(node_at(t, p.number)->state, node->state, layout->bytes) == 0)
      return false;
  hash_table_insert(&t->table, hash, (uint32_t)t->n++);
  t->work += layout->n_slots / 8;
  *node = (struct node){.parent = parent, .action = action};
  for (uint32_t i = 0; i < layout->n_slots; i++)
    if (!layout->slot[i].is_unit)
      node->tokens += net_tokens(layout, layout->slot[i].place[0], node->state);
  const uint64_t before = parent == TS_NONE ? UINT64_MAX : node_at(t, parent)->min_tokens;
  node->min_tokens = MIN_OF(before, node->tokens);
  return true;
}

/* True if every firing on the path from `low` to `high` can be repeated. */
static bool path_repeats(struct tree *t, const struct node *low, const struct node *high) {
  const uint8_t *const ends[2] = {low->state, high->state};
  for (const struct node *at = high; at != low; at = node_at(t, at->parent), t->work++)
    if (!pump_repeats(t->model, ends, node_at(t, at->parent)->state, at->action))
      return false;
  return true;
}

/* Compares the newest node with its ancestors, as long as one with fewer tokens remains. If it
 * ends a pump, sets `place` and `n_repeated` and returns true. */
static bool ends_pump(struct tree *t, struct pump *pump) {
  const struct node *high = node_at(t, t->n - 1), *low = high;
  for (pump->n_repeated = 1; low->parent != TS_NONE && low->min_tokens < high->tokens;
       pump->n_repeated++) {
    low = node_at(t, low->parent);
    t->work++;
    pump->place =
        low->tokens < high->tokens ? pump_growth(t->model, low->state, high->state) : TS_NONE;
    if (pump->place != TS_NONE && path_repeats(t, low, high))
      return true;
  }
  return false;
}

/* Stores the firings from the initial marking to the newest node. False if memory ran out. */
static bool write_path(const struct tree *t, struct pump *pump) {
  const struct node *const last = node_at(t, t->n - 1);
  uint32_t n = 0;
  for (const struct node *at = last; at->parent != TS_NONE; at = node_at(t, at->parent))
    n++;
  pump->n_events = n;
  pump->event = budget_alloc(t->budget, BUDGET_OTHER, pump_bytes(pump));
  for (const struct node *at = last; pump->event != NULL && n > 0; at = node_at(t, at->parent))
    pump->event[--n] = (struct ts_event){at->action, 0};
  return pump->event != NULL;
}

/* True if a successor of node i ends a pump. Successors are fired one at a time, straight into
 * the next free node; one that is not TS_FINE has overflowed a counter and is ignored. */
static bool expand(struct tree *t, uint32_t i, struct pump *pump) {
  struct ts_event cursor = {0, 0};
  for (int32_t more = TS_MORE; more != TS_DONE;) {
    if (!reserve_node(t)) {
      t->work = UINT64_MAX;
      return false;
    }
    struct ts_edge edge = {0};
    struct ts_batch batch = {.edge = &edge, .rows = node_at(t, t->n)->state, .capacity = 1};
    more = fire_successors(t->model->fire, node_at(t, i)->state, &cursor, NULL, &batch);
    if (batch.n > 0 && edge.kind == TS_FINE && add_node(t, i, edge.event.action) &&
        ends_pump(t, pump))
      return true;
  }
  return false;
}

bool pump_find(const struct net_model *m, uint64_t work, double deadline, struct pump *pump) {
  struct tree t = {.model = m,
                   .budget = arena_budget(m->net->arena),
                   .size = sizeof(struct node) + m->layout->bytes};
  bool found = false;
  if (reserve_node(&t)) {
    ts_code(&m->ts)->initial(&m->ts, 0, node_at(&t, 0)->state);
    add_node(&t, TS_NONE, TS_NONE);
  }
  for (uint32_t i = 0; i < t.n && t.work < work && !found; i++) {
    if (i % 256 == 255 && (clock_stop_requested() || (deadline > 0 && clock_now() >= deadline)))
      break;
    found = expand(&t, i, pump);
  }
  found = found && write_path(&t, pump);
  array_free(t.budget, BUDGET_OTHER, t.nodes, t.capacity * t.size);
  hash_table_free(t.budget, &t.table);
  return found;
}
