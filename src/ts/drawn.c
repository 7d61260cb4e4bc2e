/* drawn.c - events that take one random path through an atomic sequence. See drawn.h.
 *
 * The compiled model makes the random choices (struct ts_draw in abi.h). It needs a row for
 * each alternative of a step, so it fills a batch of this decorator, from which the events are
 * copied.
 *
 * The choice of a drawn event is first_choice + INPUTS * seed + input, where `input` is 0, or 1
 * plus a character.
 */
#include "ts/drawn.h"

#include "ts/forward.h"
#include "ts/list.h"

#include <string.h>

/* A product multiplies choices by up to 1,024, so they should stay below 2^22. */
enum { INPUTS = 257, SEEDS = 8192, FIRST_ROWS = 64 };

struct drawn {
  struct forward forward;
  struct drawn_config config;
  struct budget *budget;
  struct list list;
  uint32_t listed; /* the choice of the events that are listed; 0: the model's own */
  bool has_failed;
  struct ts_draw how; /* the parameters of the current call */
  size_t bytes;       /* the size of this block, which ends with the three arrays */
  uint64_t *others;   /* a bitmap of all actions */
  uint8_t *state;     /* a row for a state with its input */
  uint32_t *holder;   /* by action: the note of its last drawn edge */
};

static const uint8_t *with_input(struct drawn *d, const uint8_t *state, uint32_t length,
                                 uint32_t input) {
  const struct ts_shape *shape = d->forward.ts.shape;
  if (input == 0)
    return state;
  const struct ts_slot *count = &shape->slot[d->config.input->count];
  const struct ts_slot *cell = &shape->slot[d->config.input->cells[0]];
  ts_copy(shape, d->state, state, length);
  ts_write(d->state + count->offset, count->bytes, 1);
  ts_write(d->state + cell->offset, cell->bytes, input - 1);
  return d->state;
}

/* Fills d->list with the drawn events from `first` on. */
static void draw(struct drawn *d, const uint8_t *state, uint32_t length, struct ts_event first,
                 const uint64_t *skip, struct ts_trace *trace) {
  const struct ts *inner = d->forward.inner;
  const uint32_t code = first.choice - d->config.first_choice;
  d->how = (struct ts_draw){d->config.seed * SEEDS + code / INPUTS, d->config.max_steps};
  state = with_input(d, state, length, code % INPUTS);
  trace->draw = &d->how;
  while (!d->has_failed) {
    struct ts_event cursor = {first.action, 0};
    d->list.batch.n = 0;
    d->list.batch.trace = trace;
    if (ts_code(inner)->successors(inner, state, length, &cursor, skip, &d->list.batch) !=
        TS_MORE)
      break;
    d->has_failed = !list_grow(&d->list);
  }
  trace->draw = NULL;
}

/* Copies the first row of each action from d->list. Returns as successors() does. */
static int32_t hand_over(struct drawn *d, struct ts_event *cursor, struct ts_batch *out) {
  for (uint32_t i = 0; !d->has_failed && i < d->list.batch.n; i++) {
    struct ts_edge edge = d->list.batch.edge[i];
    if (edge.event.action < cursor->action)
      continue;
    cursor->action = edge.event.action;
    if (out->n == out->capacity)
      return TS_MORE;
    cursor->action++;
    d->holder[edge.event.action] = edge.note;
    if (out->trace != NULL)
      out->trace->last = edge.source;
    edge.event.choice = cursor->choice;
    edge.note = 0;
    edge.changed = ~UINT64_C(0);
    memcpy(out->rows + out->n * out->stride, list_row(&d->list, i),
           ts_stride(d->forward.ts.shape));
    out->edge[out->n++] = edge;
  }
  return TS_DONE;
}

/* Fires only the event at the cursor, so that the embedded C of others does not run. False if
 * it is not enabled. */
static bool fire_one(struct drawn *d, const uint8_t *state, uint32_t length,
                     struct ts_event *cursor, struct ts_batch *out) {
  const uint32_t action = cursor->action, before = out->n;
  d->others[action / 64] ^= UINT64_C(1) << action % 64;
  draw(d, state, length, *cursor, d->others, out->trace);
  d->others[action / 64] ^= UINT64_C(1) << action % 64;
  hand_over(d, cursor, out);
  return out->n > before;
}

static int32_t drawn_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  struct drawn *d = forward_of(ts);
  const struct ts *inner = d->forward.inner;
  struct ts_trace unrecorded = {0};
  if (cursor->choice < d->config.first_choice && d->listed == 0)
    return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
  if (cursor->choice < d->config.first_choice)
    cursor->choice = d->listed;
  if (out->trace != NULL && skip == NULL && out->n + 1 == out->capacity &&
      cursor->action < ts->shape->n_actions && fire_one(d, state, length, cursor, out))
    return TS_MORE;
  draw(d, state, length, *cursor, skip, out->trace != NULL ? out->trace : &unrecorded);
  return hand_over(d, cursor, out);
}

struct ts *drawn_open(const struct ts *inner, struct drawn_config config,
                      struct budget *budget) {
  const size_t words = inner->shape->n_actions / 64 + 1, stride = ts_stride(inner->shape);
  const size_t bytes = sizeof(struct drawn) + words * sizeof(uint64_t) + stride +
                       inner->shape->n_actions * sizeof(uint32_t);
  struct drawn *d = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (d == NULL)
    return NULL;
  forward_open(&d->forward, inner);
  d->forward.code.successors = drawn_successors;
  d->forward.ts.is_serial = true;
  d->config = config;
  d->budget = budget;
  d->bytes = bytes;
  d->others = memset(d + 1, 0xFF, words * sizeof(uint64_t));
  d->state = (uint8_t *)(d->others + words);
  d->holder = (void *)(d->state + stride);
  if (list_open(&d->list, inner->shape, FIRST_ROWS, budget))
    return &d->forward.ts;
  drawn_close(&d->forward.ts);
  return NULL;
}

void drawn_close(struct ts *ts) {
  struct drawn *d = ts == NULL ? NULL : forward_of(ts);
  if (d == NULL)
    return;
  list_free(&d->list);
  budget_free(d->budget, BUDGET_OTHER, d, d->bytes);
}

void drawn_limit(struct ts *ts, uint64_t max_steps) {
  struct drawn *d = forward_of(ts);
  if (max_steps < d->config.max_steps)
    d->config.max_steps = (uint32_t)max_steps;
}

void drawn_begin(struct ts *ts, uint64_t random, int character) {
  struct drawn *d = forward_of(ts);
  d->listed = d->config.first_choice + INPUTS * (uint32_t)(random % SEEDS) +
              (character < 0 ? 0 : 1 + (uint32_t)character % 256);
}

bool drawn_end(struct ts *ts) {
  struct drawn *d = forward_of(ts);
  d->listed = 0;
  return !d->has_failed;
}

uint32_t drawn_holder(const struct ts *ts, uint32_t action) {
  const struct drawn *d = forward_of(ts);
  return action < ts->shape->n_actions && d->holder[action] > 0 ? d->holder[action] - 1
                                                                : TS_NONE;
}
