/* trial.c - counts the representatives of the first states of a model. See trial.h.
 *
 * The proof of a symmetry ignores the initial state. If that gives two similar processes
 * different roles for good, no two reachable states are renamings of each other, and the group
 * only costs time. A short breadth-first search of the unreduced states shows this. It ends as
 * soon as it has met enough renamings, which usually takes a few hundred states. A small group
 * is not even tried if choosing a representative costs more than the group can save.
 */
#include "driver/trial.h"

#include "ts/list.h"

#include <string.h>
#include <xxhash.h>

enum {
  FEW_STATES = 1 << 10, /* a first sample, which needs little memory */
  MAX_STATES = 1 << 14,
  MAX_BYTES = 2 << 20, /* of the states in a sample */
  MIN_RENAMED = 128,   /* states to which renamings apply, before a sample counts */
  EVENTS_PER_STATE = 32,
  FEATURES_PER_EVENT = 96, /* reading this many for the keys costs as much as an event */
  MAX_TICKS = 64,
  ROWS = 16
};

struct trial {
  const struct ts *model;
  const struct ts_group *group;
  struct list queue, successors; /* the queue has one more row, for scratch */
  uint32_t *hash;                /* two tables of 2 * size: states, and representatives */
  uint32_t size, renamed, representatives, ticks;
};

/* False if a table has the state already, or one with the same hash. */
static bool insert(const struct trial *t, uint32_t *table, const uint8_t *state,
                   uint32_t length) {
  const uint64_t hash = XXH3_64bits(state, length);
  const uint32_t key = (uint32_t)(hash >> 32) | 1, mask = 2 * t->size - 1;
  uint32_t i = (uint32_t)hash & mask;
  while (table[i] != 0 && table[i] != key)
    i = (i + 1) & mask;
  const bool is_new = table[i] == 0;
  table[i] = key;
  return is_new;
}

static void add_state(struct trial *t, const uint8_t *state, uint32_t length) {
  struct ts_batch *queue = &t->queue.batch;
  uint8_t *scratch = queue->rows + t->size * queue->stride;
  if (queue->n == t->size || !insert(t, t->hash, state, length))
    return;
  memmove(queue->rows + queue->n * queue->stride, state, queue->stride);
  queue->edge[queue->n++].length = length;
  if (!symmetry_applies(t->group, state))
    return;
  memcpy(scratch, state, queue->stride);
  symmetry_represent(t->group, scratch, length, NULL);
  t->renamed++;
  t->representatives += insert(t, t->hash + 2 * (size_t)t->size, scratch, length);
}

/* True if the group saves a sixth of the states so far. It saves more in deeper levels. */
static bool pays(const struct trial *t) {
  return t->renamed >= MIN_RENAMED && 5 * t->renamed >= 6 * t->representatives;
}

static int32_t tick(void *context) {
  return ++((struct trial *)context)->ticks > MAX_TICKS;
}

/* True if the sample speaks against the group. One that holds all states or too few to which
 * renamings apply does not, since the group then costs next to nothing. */
static bool is_against(struct trial *t) {
  struct ts_batch *queue = &t->queue.batch, *batch = &t->successors.batch;
  const struct ts_code *code = ts_code(t->model);
  uint64_t events = 0;
  memset(batch->rows, 0, batch->stride);
  add_state(t, batch->rows, code->initial(t->model, 0, batch->rows));
  batch->tick = tick;
  batch->context = t;
  for (uint32_t i = 0; i < queue->n && !pays(t); i++) {
    struct ts_event cursor = {0, 0};
    for (int32_t status = 1; status == 1; events += batch->n) {
      batch->n = 0;
      status = code->successors(t->model, list_row(&t->queue, i), queue->edge[i].length,
                                &cursor, NULL, batch);
      if (status == 2 || queue->n == t->size || events > (uint64_t)t->size * EVENTS_PER_STATE)
        return !pays(t) && 4 * t->renamed >= t->size;
      for (uint32_t k = 0; k < batch->n; k++)
        if (batch->edge[k].kind != TS_MODEL_ERROR)
          add_state(t, list_row(&t->successors, k), batch->edge[k].length);
    }
  }
  return false;
}

/* TS_UNTRIED if memory ran out. */
static enum ts_worth sample(const struct ts *model, const struct ts_group *group, uint32_t size,
                            struct budget *budget) {
  const size_t bytes = 4 * (size_t)size * sizeof(uint32_t);
  struct trial t = {.model = model, .group = group, .size = size};
  bool fine = list_open(&t.queue, model->shape, size + 1, budget);
  fine &= list_open(&t.successors, model->shape, ROWS, budget);
  t.hash = budget_alloc(budget, BUDGET_OTHER, bytes);
  const enum ts_worth worth = !fine || t.hash == NULL ? TS_UNTRIED
                              : is_against(&t)        ? TS_USELESS
                                                      : TS_USEFUL;
  budget_free(budget, BUDGET_OTHER, t.hash, t.hash == NULL ? 0 : bytes);
  list_free(&t.queue);
  list_free(&t.successors);
  return worth;
}

bool trial_judge(const struct ts *model, struct ts_group *group, struct budget *budget) {
  uint32_t size = MAX_STATES;
  if (group->worth != TS_UNTRIED)
    return true;
  if (symmetry_order(group) < 1 + (double)group->n_features / FEATURES_PER_EVENT) {
    group->worth = TS_COSTLY;
    return true;
  }
  while ((uint64_t)size * ts_stride(model->shape) > MAX_BYTES)
    size /= 2;
  group->worth = sample(model, group, size < FEW_STATES ? size : FEW_STATES, budget);
  if (group->worth == TS_USELESS && size > FEW_STATES)
    group->worth = sample(model, group, size, budget);
  const bool is_tried = group->worth != TS_UNTRIED;
  group->worth = is_tried ? group->worth : TS_USEFUL;
  return is_tried;
}
