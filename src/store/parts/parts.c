/* parts.c - builds, saves and loads the trees over the leaves of a state, which all workers
 * share. See parts.h.
 *
 * boundaries.c decides where states are cut. This file builds a balanced tree over each half or
 * component, and gives each position a table.
 *
 * Varying lengths need no special case: a packed state starts with its length, which is thus in
 * the first leaf, and leaves after its end are zero.
 */
#include "store/parts/parts.h"

#include "store/arrays/save.h"
#include "store/parts/boundaries.h"
#include "store/parts/tuples.h"

#include <assert.h>

/* ---- the trees ---- */

/* Builds the tree over leaves [from, to) and returns the position of its root. */
static uint32_t build(struct parts *p, uint32_t from, uint32_t to) {
  assert(from < to && to <= p->leaves);
  if (to - from == 1)
    return from;
  uint32_t middle = from + (to - from + 1) / 2;
  uint32_t left = build(p, from, middle), right = build(p, middle, to);
  p->position[p->positions] = (struct parts_position){.left = left, .right = right};
  return p->positions++;
}

/* Builds a tree over leaves [from, to) and makes its root a top. */
static void build_top(struct parts *p, uint32_t from, uint32_t to) {
  p->span[p->tops] = (struct parts_span){from, to, p->positions};
  p->top[p->tops++] = build(p, from, to);
}

static void build_components(struct parts *p, const struct boundaries *m) {
  for (uint32_t from = 0, to; from < p->leaves; from = to) {
    uint32_t end = boundaries_component_end(m, p->position[from].left);
    for (to = from + 1; to < p->leaves && p->position[to].left < end;)
      to++;
    build_top(p, from, to);
  }
}

static void build_trees(struct parts *p, const struct boundaries *m) {
  uint32_t at = 0;
  for (uint32_t i = 0; i < p->leaves; i++) {
    uint32_t end = boundaries_next(m, at);
    assert(end - at <= 64);
    p->position[i] = (struct parts_position){.left = at, .right = end - at};
    at = end;
  }
  p->positions = p->leaves;
  if (m->form != PARTS_PAIR || p->leaves == 1) {
    build_components(p, m);
    return;
  }
  uint32_t middle = 0;
  while (p->position[middle].left < m->middle)
    middle++;
  build_top(p, 0, middle);
  build_top(p, middle, p->leaves);
}

static bool allocate_block(struct parts *p) {
  size_t most = 2 * (size_t)p->leaves, leaves = p->leaves;
  p->size = most * (sizeof *p->position + sizeof *p->top) + leaves * sizeof *p->span;
  p->block = budget_alloc(p->budget, BUDGET_STORE, p->size);
  if (!p->block)
    return false;
  p->position = p->block;
  p->top = (uint32_t *)(p->position + most);
  p->span = (struct parts_span *)(p->top + most);
  return true;
}

static void init_tables(struct parts *p, uint64_t hash_mask) {
  for (uint32_t k = 0; k < p->positions; k++)
    nodes_init(&p->position[k].nodes, hash_mask);
}

/* `front` masks the bits of the first half, or is NULL if the bits keep their order. */
static bool open_cut(struct parts *p, const struct ts_shape *shape, const uint64_t *front) {
  size_t size = p->leaves * sizeof(uint32_t);
  uint32_t *end = budget_alloc(p->budget, BUDGET_OTHER, size);
  if (!end)
    return false;
  for (uint32_t k = 0; k < p->leaves; k++)
    end[k] = p->position[k].left + p->position[k].right;
  struct cut_plan plan = {.header = 8 * pack_header(p->pack),
                          .leaves = p->leaves,
                          .end = end,
                          .front = front,
                          .native = pack_is_native(p->pack)};
  bool opened = cut_open(&p->cut, shape, p->budget, &plan);
  budget_free(p->budget, BUDGET_OTHER, end, size);
  return opened;
}

static bool open_trees(struct parts *p, const struct store_config *config,
                       const struct boundaries *m) {
  uint32_t bits = config->hash_bits;
  p->bits = m->bits;
  p->leaves = boundaries_count(m);
  if (!allocate_block(p))
    return false;
  build_trees(p, m);
  assert(p->positions + p->tops == 2 * p->leaves);
  init_tables(p, bits > 0 && bits < 64 ? UINT64_MAX >> (64 - bits) : UINT64_MAX);
  return open_cut(p, config->shape, m->front);
}

bool parts_open(struct parts *p, const struct store_config *config, enum parts_form form) {
  struct boundaries boundaries = {0};
  *p = (struct parts){.budget = config->budget};
  p->pack = pack_open(config->shape, config->budget);
  bool opened = p->pack && boundaries_open(&boundaries, config, pack_header(p->pack), form) &&
                open_trees(p, config, &boundaries);
  boundaries_close(&boundaries, config->budget);
  if (!opened)
    parts_close(p);
  return opened;
}

void parts_close(struct parts *p) {
  for (uint32_t i = 0; i < p->positions; i++)
    nodes_free(&p->position[i].nodes, p->budget, BUDGET_STORE);
  cut_close(&p->cut);
  pack_close(p->pack);
  budget_free(p->budget, BUDGET_STORE, p->block, p->size);
  *p = (struct parts){0};
}

uint64_t parts_reserved(const struct parts *p) {
  uint64_t sum = p->size + p->cut.size + p->work_bytes;
  for (uint32_t k = 0; k < p->positions; k++)
    sum += nodes_reserved(&p->position[k].nodes);
  return sum;
}

uint64_t parts_used(const struct parts *p) {
  uint64_t sum = p->size + p->cut.size + p->work_bytes;
  for (uint32_t k = 0; k < p->positions; k++)
    sum += nodes_used(&p->position[k].nodes);
  return sum;
}

const char *parts_check(const struct parts *p) {
  const char *broken = NULL;
  for (uint32_t k = 0; !broken && k < p->positions; k++)
    broken = nodes_check(&p->position[k].nodes);
  return broken;
}

/* ---- saving and loading ---- */

static void nodes_save(const struct nodes *t, struct sink *sink) {
  sink_put_number(sink, t->n);
  sink_put_number(sink, t->n_free);
  sink_put_number(sink, t->free);
  sink_put_number(sink, t->id_bits);
  array_save(sink, t->key, t->capacity, t->n, sizeof *t->key);
  array_save(sink, t->slot, t->slots, t->slots, sizeof *t->slot);
  uint64_t words = t->dead_capacity / 64;
  array_save(sink, t->dead, words, words, sizeof *t->dead);
}

/* Loads an array all of whose items are in use. Their number is not known before, so
 * array_load() is asked for no items, and they are read afterwards. */
static bool load_whole(struct sink *sink, struct budget *budget, void **array, uint64_t *n,
                       uint32_t item) {
  return array_load(sink, budget, BUDGET_STORE, array, n, 0, item) &&
         (sink_take(sink, *array, *n * item), sink_is_ok(sink));
}

static bool nodes_load(struct nodes *t, struct budget *budget, struct sink *sink) {
  uint64_t words = 0;
  void *key = NULL, *slot = NULL, *dead = NULL;
  nodes_free(t, budget,
             BUDGET_STORE); /* a sample may have filled a table that was saved empty */
  t->n = sink_take_count(sink, SAVE_MAX_COUNT);
  t->n_free = sink_take_count(sink, t->n);
  t->free = (uint32_t)sink_take_number(sink);
  t->id_bits = (uint32_t)sink_take_count(sink, 32);
  bool ok = array_load(sink, budget, BUDGET_STORE, &key, &t->capacity, t->n, sizeof *t->key) &&
            load_whole(sink, budget, &slot, &t->slots, sizeof *t->slot) &&
            load_whole(sink, budget, &dead, &words, sizeof *t->dead);
  t->key = key;
  t->slot = slot;
  t->dead = dead;
  t->dead_capacity = words * 64;
  return ok;
}

/* Saves how states are cut, or checks when loading that it is the same. */
static void serialize_layout(const struct parts *p, struct sink *sink) {
  static const char other[] = "has states that are cut into other parts";
  sink_section(sink, "parts");
  sink_expect(sink, p->positions, other);
  for (uint32_t k = 0; k < p->positions; k++) {
    sink_expect(sink, p->position[k].left, other);
    sink_expect(sink, p->position[k].right, other);
  }
  for (uint32_t i = 0; i < p->cut.start[p->cut.words]; i++)
    sink_expect(sink, p->cut.piece[i].mask, other);
}

void parts_save(const struct parts *p, struct sink *sink) {
  serialize_layout(p, sink);
  for (uint32_t k = 0; k < p->positions; k++)
    nodes_save(&p->position[k].nodes, sink);
}

bool parts_load(struct parts *p, struct sink *sink) {
  serialize_layout(p, sink);
  for (uint32_t k = 0; k < p->positions; k++) {
    if (!nodes_load(&p->position[k].nodes, p->budget, sink))
      return false;
  }
  return sink_is_ok(sink);
}

void tuples_save(const struct tuples *t, struct sink *sink) {
  sink_section(sink, "tuples");
  sink_expect(sink, t->fields, "has tuples of another length");
  sink_put_number(sink, t->n);
  sink_put_number(sink, t->end);
  sink_put_number(sink, t->epochs);
  sink_put_number(sink, t->epoch_capacity);
  sink_put_number(sink, t->words);
  sink_put_number(sink, t->mask);
  sink_put(sink, &t->last, sizeof t->last);
  sink_put(sink, t->field, t->fields * sizeof *t->field);
  sink_put(sink, t->epoch, t->epochs * sizeof *t->epoch);
  sink_put(sink, t->width, (size_t)t->epochs * t->fields);
  array_save(sink, t->data, t->capacity, t->end, 1);
}

static bool load_epochs(struct tuples *t, struct sink *sink) {
  enum { MOST = 1 << 20 };
  uint32_t epochs = (uint32_t)sink_take_count(sink, MOST);
  uint32_t capacity = (uint32_t)sink_take_count(sink, MOST);
  t->words = (uint32_t)sink_take_count(sink, tuples_max_words(t));
  t->mask = sink_take_number(sink);
  sink_take(sink, &t->last, sizeof t->last);
  sink_take(sink, t->field, t->fields * sizeof *t->field);
  for (uint32_t k = 0; k < t->fields; k++)
    if (t->field[k].width > 32)
      sink_refuse(sink, "has numbers of more than 32 bits");
  if (epochs > capacity)
    sink_refuse(sink, "has more epochs than there is room for");
  if (!sink_is_ok(sink))
    return false;
  tuples_find_ones(t);
  if (capacity > 0) {
    t->epoch = budget_alloc(t->budget, BUDGET_STORE, capacity * sizeof *t->epoch);
    t->width =
        t->epoch ? budget_alloc(t->budget, BUDGET_STORE, (size_t)capacity * t->fields) : NULL;
    if (!t->width) {
      budget_free(t->budget, BUDGET_STORE, t->epoch, capacity * sizeof *t->epoch);
      t->epoch = NULL;
      return false;
    }
    t->epoch_capacity = capacity;
  }
  t->epochs = epochs;
  sink_take(sink, t->epoch, epochs * sizeof *t->epoch);
  sink_take(sink, t->width, (size_t)epochs * t->fields);
  return sink_is_ok(sink);
}

bool tuples_restore(struct tuples *t, struct sink *sink) {
  sink_section(sink, "tuples");
  sink_expect(sink, t->fields, "has tuples of another length");
  t->n = sink_take_count(sink, SAVE_MAX_COUNT);
  t->end = sink_take_count(sink, SAVE_MAX_COUNT);
  void *data = t->data;
  if (!load_epochs(t, sink))
    return false;
  bool ok = array_load(sink, t->budget, BUDGET_STORE, &data, &t->capacity, t->end, 1);
  t->data = data;
  return ok;
}
