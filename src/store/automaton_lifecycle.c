/* automaton_lifecycle.c - opens the automaton store, which fixes the order of the components,
 * and measures, saves and loads it. See automaton.c. */
#include "store/automaton_lifecycle.h"

/* A worker is followed by its `word` and `path`. */
static size_t worker_bytes(const struct store *s) {
  return sizeof(struct automaton_worker) +
         ((1 + AUTOMATON_DIGITS) * (size_t)s->length + 1) * sizeof(uint32_t);
}

void automaton_close(struct store *s) {
  if (!s)
    return;
  automaton_nodes_close(&s->nodes);
  budget_free(s->budget, BUDGET_STORE, s->block, s->size);
  if (s->parts.block)
    parts_close(&s->parts);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

/* Enters the component values of the sample states into the tables (`parts`), so that the size
 * of each component's table shows how much it varies. */
static bool number_sample(struct store *s, const struct ts_batch *sample) {
  struct parts_work parts;
  bool ok = parts_begin(&parts, &s->parts);
  if (!ok)
    return false;
  for (uint32_t from = 0, n; ok && from < sample->n; from += n) {
    n = sample->n - from < PARTS_BATCH ? sample->n - from : PARTS_BATCH;
    parts_cut(&parts, sample, from, n);
    ok = parts_number(&parts, n, true) == n;
  }
  parts_end(&parts);
  return true; /* if memory ran out, part of the sample will do */
}

/* The number of values seen for a component. */
static uint64_t values_of(const struct store *s, uint32_t top) {
  return s->parts.position[s->parts.top[top]].nodes.n;
}

/* Sorts the components by their number of values, descending and stably. The + 1 in column[d]
 * skips the entry for the row before the batch. */
static void choose_order(struct store *s) {
  for (uint32_t i = 0; i < s->length; i++) {
    uint32_t at = i;
    for (; at > 0 && values_of(s, s->order[at - 1]) < values_of(s, i); at--)
      s->order[at] = s->order[at - 1];
    s->order[at] = i;
  }
  for (uint32_t d = 0; d < s->length; d++)
    s->column[d] = s->parts.top[s->order[d]] * PARTS_COLUMN + 1;
}

static bool allocate_block(struct store *s) {
  size_t n = s->length;
  s->size = 2 * n * sizeof(uint32_t);
  s->block = budget_alloc(s->budget, BUDGET_STORE, s->size);
  if (!s->block)
    return false;
  s->order = s->block;
  s->column = s->order + n;
  return true;
}

struct store *automaton_open(const struct store_config *config) {
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  const bool is_bytes = (config->rebuild.variants & STORE_BYTES) != 0;
  uint32_t bits = config->hash_bits;
  if (!s)
    return NULL;
  s->budget = config->budget;
  if (!parts_open(&s->parts, config, is_bytes ? PARTS_BYTES : PARTS_COMPONENTS)) {
    automaton_close(s);
    return NULL;
  }
  s->length = s->parts.tops;
  if (!allocate_block(s) ||
      !automaton_nodes_open(&s->nodes, s->budget,
                            bits > 0 && bits < 32 ? (1u << bits) - 1 : UINT32_MAX)) {
    automaton_close(s);
    return NULL;
  }
  /* Without a sample, bytes keep their order, in which those of a component are adjacent. */
  if (config->sample && !is_bytes && !number_sample(s, config->sample)) {
    automaton_close(s);
    return NULL;
  }
  choose_order(s);
  return s;
}

struct store_work *automaton_begin(struct store *s) {
  struct automaton_worker *worker = budget_alloc(s->budget, BUDGET_STORE, worker_bytes(s));
  if (worker && !parts_begin(&worker->parts, &s->parts)) {
    budget_free(s->budget, BUDGET_STORE, worker, worker_bytes(s));
    worker = NULL;
  }
  if (!worker)
    return NULL;
  worker->base.store = s;
  worker->word = worker->block;
  worker->path = worker->word + s->length;
  s->work_bytes += worker_bytes(s);
  return &worker->base;
}

void automaton_end(struct store_work *work) {
  struct store *s = work->store;
  parts_end(&worker_of(work)->parts);
  s->work_bytes -= worker_bytes(s);
  budget_free(s->budget, BUDGET_STORE, work, worker_bytes(s));
}

void automaton_usage(const struct store *s, struct store_usage *usage) {
  uint64_t rest = sizeof *s + s->size + s->work_bytes;
  *usage = (struct store_usage){.states = s->states};
  usage->index_bytes = automaton_nodes_reserved(&s->nodes);
  usage->vector_bytes = parts_reserved(&s->parts);
  usage->reserved = usage->index_bytes + usage->vector_bytes + rest;
  usage->bytes = automaton_nodes_used(&s->nodes) + parts_used(&s->parts) + rest;
}

/* Saves the order of the components, or checks it when loading. It depends on the sample with
 * which the store was opened. */
static void serialize_order(const struct store *s, struct sink *sink) {
  for (uint32_t d = 0; d < s->length; d++)
    sink_expect(sink, s->order[d], "has the components of states in another order");
}

void automaton_save(const struct store *s, struct sink *sink) {
  sink_put_number(sink, s->states);
  sink_put_number(sink, s->root);
  serialize_order(s, sink);
  parts_save(&s->parts, sink);
  automaton_nodes_save(&s->nodes, sink);
}

bool automaton_load(struct store *s, struct sink *sink) {
  s->states = sink_take_number(sink);
  s->root = (uint32_t)sink_take_count(sink, UINT32_MAX);
  serialize_order(s, sink);
  return parts_load(&s->parts, sink) && automaton_nodes_load(&s->nodes, sink);
}
