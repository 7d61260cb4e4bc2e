/* trial.c - counts the representatives of the first states of a model. See trial.h.
 *
 * The proof of a symmetry ignores the initial state. If that gives two similar processes
 * different roles for good, no two reachable states are renamings of each other, and the group
 * only costs time. A short breadth-first search of the unreduced states shows this. It ends as
 * soon as it has met enough renamings. A small group is not even tried if choosing a
 * representative costs more than the group can save.
 *
 * Data beside processes makes each representative much costlier, and an initial value often
 * lingers and keeps it from saving anything. So it is tried on the representatives under the
 * processes alone, and must save more.
 */
#include "driver/attempt/trial.h"

#include "base/bits.h"
#include "ts/list.h"
#include "ts/quotient.h"
#include "ts/representative.h"
#include "ts/survey.h"

#include <string.h>

enum {
  FEW_STATES = 1 << 10, /* a first sample, which needs little memory */
  MAX_STATES = 1 << 14,
  MAX_BYTES = 2 << 20, /* the most memory for the states of a sample */
  MIN_RENAMED = 128,   /* states to which renamings apply, before a sample counts */
  EVENTS_PER_STATE = 32,
  FEATURES_PER_EVENT = 96, /* reading this many for the keys costs as much as an event */
  MAX_TICKS = 64,
  ROWS = 16
};

struct trial {
  const struct ts_group *group;
  struct survey survey;
  struct survey_seen seen; /* the representatives */
  uint32_t renamed, representatives, ticks;
};

static void add_state(struct trial *t, const uint8_t *state, const struct ts_edge *edge) {
  const struct ts_batch *queue = t->survey.states;
  uint8_t *scratch = queue->rows + t->survey.limit * queue->stride;
  if (!survey_add(&t->survey, state, edge) || !symmetry_applies(t->group, state))
    return;
  memcpy(scratch, state, queue->stride);
  symmetry_represent(t->group, NULL, scratch, edge->length, NULL, NULL);
  t->renamed++;
  if (survey_mark(&t->seen, scratch, edge->length))
    t->representatives++;
}

/* True if the group saves a sixth of the states so far, or its data a third. It saves more in
 * deeper levels. */
static bool pays(const struct trial *t) {
  const uint32_t part = t->group->without_data != NULL ? 3 : 6;
  return t->renamed >= MIN_RENAMED && (part - 1) * t->renamed >= part * t->representatives;
}

static int32_t tick(void *context) {
  return ++((struct trial *)context)->ticks > MAX_TICKS;
}

/* True if the sample speaks against the group. One that holds all states or too few to which
 * renamings apply does not, since the group then costs next to nothing. */
static bool is_against(struct trial *t) {
  struct survey *s = &t->survey;
  const struct ts_batch *queue = s->states;
  uint64_t events = 0;
  uint8_t *row = memset(s->fired.rows, 0, queue->stride);
  add_state(t, row, &(struct ts_edge){.length = ts_code(s->ts)->initial(s->ts, 0, row)});
  s->fired.tick = tick;
  s->fired.context = t;
  for (uint32_t i = 0; i < queue->n && !pays(t); i++) {
    struct ts_events e =
        ts_events_of(s->ts, queue->rows + i * queue->stride, queue->edge[i].length, &s->fired);
    while (queue->n < s->limit && survey_next(&e))
      add_state(t, e.row, e.edge);
    events += e.n_fired;
    if (t->ticks > MAX_TICKS || queue->n == s->limit || events / EVENTS_PER_STATE > s->limit)
      return !pays(t) && 4 * t->renamed >= s->limit;
  }
  return false;
}

/* TS_UNTRIED if memory ran out. The queue has one more row, for scratch. */
static enum ts_worth sample(const struct ts *model, const struct ts_group *group, uint32_t size,
                            struct budget *budget) {
  const uint64_t n_slots = 2 * (uint64_t)size, bytes = 2 * n_slots * sizeof(uint64_t);
  struct list queue, fired;
  bool fine = list_open(&queue, model->shape, size + 1, budget);
  fine &= list_open(&fired, model->shape, ROWS, budget);
  struct hash *hash = hash_open(model->shape, 0, budget);
  uint64_t *slot = budget_alloc(budget, BUDGET_OTHER, bytes);
  enum ts_worth worth = TS_UNTRIED;
  if (fine && hash != NULL && slot != NULL) {
    struct trial t = {.group = group,
                      .survey = {model, &queue.batch, size, fired.batch, {hash, slot, n_slots}},
                      .seen = {hash, slot + n_slots, n_slots}};
    worth = is_against(&t) ? TS_USELESS : TS_USEFUL;
  }
  budget_free(budget, BUDGET_OTHER, slot, slot == NULL ? 0 : bytes);
  hash_close(hash);
  list_free(&queue);
  list_free(&fired);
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
  struct ts *quotient =
      group->without_data == NULL ? NULL : quotient_open(model, group->without_data, budget);
  const struct ts *sampled = group->without_data == NULL ? model : quotient;
  if (sampled != NULL)
    group->worth = sample(sampled, group, MIN_OF(size, FEW_STATES), budget);
  if (group->worth == TS_USELESS && size > FEW_STATES)
    group->worth = sample(sampled, group, size, budget);
  quotient_close(quotient);
  const bool is_tried = group->worth != TS_UNTRIED;
  group->worth = is_tried ? group->worth : TS_USEFUL;
  return is_tried;
}
