/* unmerged.c - see unmerged.h. */
#include "driver/attempt/unmerged.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/guard.h"
#include "ts/describe/inside.h"
#include "ts/events.h"
#include "ts/list.h"
#include "ts/product/premises.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include <string.h>

enum { ALWAYS_COMPARED = 1000 };   /* events at the start of a trail, whatever the time */
enum { SUCCESSOR, CURRENT, ROWS }; /* states of the full model */

struct walk {
  const struct ts *ts, *full;
  const struct ts_shape *model; /* the shape of the model inside `ts` */
  struct inside inside;
  struct list rows;
  uint32_t prefix;    /* bytes before the model's state */
  uint32_t n_events;  /* the length of the trail */
  uint64_t *compared; /* a bit for each action of the model */
  double samples_from;
  bool samples; /* only samples are compared, after `samples_from` or a signal */
};

static uint8_t *row_of(const struct walk *w, uint32_t which) {
  return w->rows.batch.rows + which * w->rows.batch.stride;
}

/* Whether the last event of the full model has the fault. Merging renumbers the faults. */
static bool has_fault(const struct walk *w, const struct ts_edge *merged) {
  const struct ts_edge *edge = w->rows.batch.edge;
  if (edge->kind == TS_FINE)
    return false;
  const struct ts_fault *a = &w->full->shape->fault[edge->fault],
                        *b = &w->ts->shape->fault[merged->fault];
  return a->position.line == b->position.line && strcmp(a->message, b->message) == 0;
}

/* Fires the event of the full model with which the path begins, and cuts the path to that. */
static bool fire_first(struct walk *w, uint32_t length, const struct ts_paths *paths,
                       struct ts_path *path, const struct ts_edge *merged) {
  struct ts_guide guide = {paths->action + path->first, path->n, true, 0, TS_NONE};
  struct ts_batch *batch = &w->rows.batch;
  ts_fire_traced(w->full, row_of(w, CURRENT), length, (struct ts_event){guide.action[0], 0},
                 batch->edge, batch->rows, &(struct ts_trace){.guide = &guide});
  const bool fails = guide.taken == path->n && merged->kind == TS_MODEL_ERROR;
  path->n = guide.taken;
  while (path->n > 0 &&
         paths_fire(w->full, row_of(w, CURRENT), length, paths, path, true, batch)) {
    if (fails ? has_fault(w, merged) : batch->edge->kind != TS_MODEL_ERROR)
      return true;
    path->choice = batch->edge->event.choice + 1;
  }
  return false;
}

/* True if some event of the action has the model error. The steps of an endless d_step end
 * where its cycle was noticed, which differs between the two models, so they cannot guide it.
 */
static bool fails_unguided(struct walk *w, uint32_t length, uint32_t action,
                           const struct ts_edge *merged) {
  if (merged->kind != TS_MODEL_ERROR)
    return false;
  struct ts_batch one = w->rows.batch;
  one.capacity = 1;
  struct ts_events events = ts_events_of(w->full, row_of(w, CURRENT), length, &one);
  events.cursor.action = action;
  while (events.cursor.action == action && ts_events_next_batch(&events))
    if (one.n > 0 && one.edge->event.action == action && has_fault(w, merged))
      return true;
  return false;
}

static uint64_t letter_of(const struct walk *w, const uint8_t *state, uint32_t length) {
  const struct claim *c = w->ts->shape->product_of;
  uint32_t fault = TS_NONE;
  return c == NULL ? 0 : premises_hash_letters(w->full, c, state, length, &fault);
}

/* True if the steps lead to the same fault of the model, or else to the same state. */
static bool has_run(struct walk *w, const struct ts_paths *paths,
                    const struct search_walk *step) {
  const struct ts_edge *edge = w->rows.batch.edge, *merged = step->edge;
  const bool fails = merged->kind != TS_FINE && merged->fault < w->model->n_faults;
  uint32_t length = step->before_length - w->prefix;
  ts_copy(w->full->shape, row_of(w, CURRENT), step->before + w->prefix, length);
  for (struct ts_path path = {0}; path.first < w->inside.n_steps; path.first += path.n) {
    path = (struct ts_path){path.first, w->inside.n_steps - path.first, 0};
    if (!fire_first(w, length, paths, &path, merged))
      return fails_unguided(w, length, paths->action[path.first], merged);
    if (fails && has_fault(w, merged))
      return true;
    if (path.first > 0 && letter_of(w, row_of(w, CURRENT), length) !=
                              letter_of(w, row_of(w, SUCCESSOR), edge->length))
      return false;
    length = edge->length;
    memcpy(row_of(w, CURRENT), row_of(w, SUCCESSOR), w->rows.batch.stride);
  }
  return !fails && length + w->prefix == merged->length &&
         memcmp(row_of(w, CURRENT), step->state + w->prefix, length) == 0;
}

static enum replay_status compare(struct walk *w, const struct search_walk *step) {
  struct inside *in = &w->inside;
  if (!inside_read(in, w->ts, step->before, step->before_length, step->edge->event) ||
      in->n_steps < 2)
    return REPLAY_FINE;
  const size_t bytes = in->n_steps * sizeof(uint32_t);
  const struct ts_paths paths = {.action = budget_alloc(in->budget, BUDGET_OTHER, bytes)};
  if (paths.action == NULL)
    return REPLAY_NO_MEMORY;
  for (uint32_t i = 0; i < in->n_steps; i++)
    paths.action[i] = inside_action(in, i);
  const bool is_run = has_run(w, &paths, step);
  budget_free(in->budget, BUDGET_OTHER, paths.action, bytes);
  return is_run ? REPLAY_FINE : REPLAY_BROKEN;
}

/* Once time is short, the last event and the first one of each action stand for the rest. */
static bool is_due(struct walk *w, uint32_t n, uint32_t action) {
  const bool is_new = !bits_test(w->compared, action);
  bits_set(w->compared, action);
  if (is_new || n == w->n_events || n <= ALWAYS_COMPARED)
    return true;
  if (!w->samples)
    w->samples = w->samples_from > 0 ? clock_now() >= w->samples_from || clock_stop_requested()
                                     : guard_must_stop();
  return !w->samples;
}

/* The model does not move in a stutter step, or at a model error of the claim. */
static bool moves_model(const struct walk *w, const struct ts_edge *edge) {
  return edge != NULL && edge->event.action < w->model->n_actions &&
         (edge->kind != TS_MODEL_ERROR || edge->fault < w->model->n_faults);
}

static enum replay_status compare_all(struct walk *w, const struct search_trail *trail,
                                      struct budget *budget) {
  enum replay_status status = REPLAY_FINE;
  struct search_walk step;
  search_walk_open(&step, w->ts, trail, budget);
  while (status == REPLAY_FINE && search_walk_next(&step))
    if (moves_model(w, step.edge) && is_due(w, step.n, step.edge->event.action))
      status = compare(w, &step);
  return search_walk_close(&step) ? status : REPLAY_NO_MEMORY;
}

enum replay_status unmerged_replay(const struct replay *r, const struct ts *ts,
                                   const struct search_trail *trail) {
  const struct loaded *l = r->searched->loaded;
  if (l->model == NULL || l->model->n_merged == 0 || loaded_runs_c(l))
    return REPLAY_FINE;
  const bool ignored = r->variants->ignores_deadline;
  r->variants->ignores_deadline = true;
  struct variant *full =
      variants_take_brief(r->variants, 0, r->searched->key.layout_size,
                          r->searched->key.observed ? LOADED_WHOLE : LOADED_UNOBSERVED);
  r->variants->ignores_deadline = ignored;
  if (full == NULL)
    return REPLAY_NO_MEMORY;
  struct walk w = {.ts = ts,
                   .full = full->loaded->ts,
                   .model = (ts->shape->product_of == NULL ? ts : ts_product_model(ts))->shape,
                   .prefix = ts->shape->product_of == NULL ? 0 : PRODUCT_BYTES,
                   .n_events = trail->n_events,
                   .samples_from = r->samples_from};
  const size_t bytes = BITS_WORDS(w.model->n_actions + 1) * sizeof *w.compared;
  w.compared = budget_alloc(l->budget, BUDGET_OTHER, bytes);
  const bool is_open = w.compared != NULL && list_open(&w.rows, ts->shape, ROWS, l->budget) &&
                       inside_open(&w.inside, ts, l->budget);
  w.rows.batch.tick = guard_tick_overdue;
  const enum replay_status status =
      is_open ? compare_all(&w, trail, l->budget) : REPLAY_NO_MEMORY;
  inside_close(&w.inside);
  list_free(&w.rows);
  budget_free(l->budget, BUDGET_OTHER, w.compared, bytes);
  variants_release(r->variants, full);
  return status;
}
