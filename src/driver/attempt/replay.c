/* replay.c - translates a counterexample into the model without reductions. See replay.h.
 *
 * A search that resets dead variables or slices data finds the right steps, but shows values
 * that the model never had. So the model is recompiled, with statement merging alone, and the
 * trail is replayed in it.
 *
 * An event's choice counts the paths through an atomic sequence. The reductions change that
 * count, so each event is identified by its *path*, the list of its inner steps, and is
 * numbered anew. The full model may have too many paths before it for that. The trail then
 * keeps the paths (ts/paths.h), and is shown in a variant that joins paths, so that reports can
 * list the other events of its states.
 *
 * A cycle may not close at once in the full model, because dead variables can have other values
 * in its first iteration. They were last written from live ones, so they repeat from the second
 * iteration on, and unrolling the cycle once is enough.
 */
#include "driver/attempt/replay.h"

#include "base/array.h"
#include "base/clock.h"
#include "base/guard.h"
#include "ts/describe/inside.h"
#include "ts/events.h"
#include "ts/list.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include <string.h>

enum {
  UNDONE =
      REDUCE_DEAD | REDUCE_SLICE | REDUCE_JOIN | REDUCE_CALLS | REDUCE_SYMMETRY | REDUCE_STAY,
  /* The work allowed for numbering a trail's events, in ticks of 4,096 steps: this many, and
   * one for each STEPS_PER_TICK steps of its paths. */
  TICKS = 256,
  STEPS_PER_TICK = 512,
  MAX_SECONDS = 1,
  MAX_LISTED = 2048, /* events of one state on a cycle; reports take time quadratic in them */
  ROWS = 256,        /* the scratch rows of a pass */
  FEW_ROWS = 8,      /* replaces ROWS if a row has more than LARGE_ROW bytes */
  LARGE_ROW = 1024
};

/* One pass over a trail. */
struct pass {
  struct replay *r;
  const struct ts *ts, *model; /* the system, and the model in it */
  uint32_t scale;              /* a choice of the system is scale * the model's + the claim's */
  struct list list;            /* scratch rows; the last one holds the current state */
  uint8_t *state;
  uint32_t length;
  uint64_t ticks;  /* the ticks that are left */
  double deadline; /* ends the ticks early, since steps on a deep stack are slow */
};

static struct budget *budget_of(const struct replay *r) {
  return r->searched->loaded->budget;
}

bool replay_is_needed(const struct replay *r) {
  return r->searched->loaded->model != NULL && (r->searched->loaded->reductions & UNDONE);
}

/* From read_paths() until locate_paths() drops the paths, the model's choice in an event of
 * r->trail is no real choice: it is paths_choice(i) for path i, or 0 if the event has no path.
 * `scale` is as in struct pass. */
static bool has_path(struct ts_event event, uint32_t scale) {
  return event.choice >= scale;
}

static struct ts_path *path_of(const struct replay *r, struct ts_event event, uint32_t scale) {
  return &r->paths.at[event.choice / scale / 2];
}

/* The choice of the event with the model's part replaced, and the claim's kept. */
static uint64_t with_model_choice(struct ts_event event, uint64_t choice, uint32_t scale) {
  return choice * scale + event.choice % scale;
}

static int32_t spend_tick(void *context) {
  struct pass *p = context;
  if (p->ticks > 0)
    p->ticks--;
  clock_spend(CLOCK_TICK_NANOSECONDS);
  if (clock_stop_requested() || clock_now() > p->deadline)
    p->ticks = 0;
  return p->ticks == 0;
}

/* Begins at the trail's initial state. False if memory ran out. */
static bool open_pass(struct pass *p, struct replay *r, const struct ts *ts) {
  const struct claim *claim = ts->shape->product_of;
  *p = (struct pass){.r = r,
                     .ts = ts,
                     .model = claim == NULL ? ts : ts_product_model(ts),
                     .scale = claim == NULL ? 1 : product_max_edges(claim),
                     .ticks = TICKS + r->n_actions / STEPS_PER_TICK,
                     .deadline = clock_now() + MAX_SECONDS};
  const uint32_t rows = ts_stride(ts->shape) <= LARGE_ROW ? ROWS : FEW_ROWS;
  if (!list_open(&p->list, ts->shape, rows + 1, budget_of(r)))
    return false;
  p->state = p->list.batch.rows + rows * p->list.batch.stride;
  p->length = ts_code(ts)->initial(ts, r->trail.initial, p->state);
  return true;
}

static void move_to(struct pass *p, const struct ts_edge *edge, const uint8_t *row) {
  memcpy(p->state, row, p->list.batch.stride);
  p->length = edge->length;
}

static bool advance(struct pass *p, struct ts_event event) {
  struct ts_batch *batch = &p->list.batch;
  if (!ts_fire_traced(p->ts, p->state, p->length, event, batch->edge, batch->rows, NULL))
    return false;
  move_to(p, batch->edge, batch->rows);
  return true;
}

/* ---- the paths of the searched trail ---- */

/* Appends a path with the steps that `in` has read. False if memory ran out. */
static bool add_path(struct replay *r, const struct inside *in) {
  struct ts_paths *paths = &r->paths;
  if (paths->n == r->path_capacity) {
    struct ts_path *at =
        array_grow(budget_of(r), BUDGET_OTHER, paths->at, &r->path_capacity, sizeof *at);
    if (at == NULL)
      return false;
    paths->at = at;
  }
  paths->at[paths->n++] = (struct ts_path){r->n_actions, in->n_steps, 0};
  for (uint32_t i = 0; i < in->n_steps; i++) {
    if (r->n_actions == r->action_capacity) {
      uint32_t *action = array_grow(budget_of(r), BUDGET_OTHER, paths->action,
                                    &r->action_capacity, sizeof *action);
      if (action == NULL)
        return false;
      paths->action = action;
    }
    paths->action[r->n_actions++] = inside_action(in, i);
  }
  return true;
}

/* If the event has several steps, or is not the model's first choice, records its path and
 * makes the event refer to it. False if a capacity is exceeded: the 32 bits of a choice, or the
 * memory for the path. A later choice whose steps cannot be read counts as that too. */
static bool refer_to_path(struct pass *p, const struct inside *in, bool is_read,
                          struct ts_event *event) {
  const uint64_t reference = with_model_choice(*event, paths_choice(p->r->paths.n), p->scale);
  const bool is_first_choice = event->choice < p->scale;
  if (reference > UINT32_MAX)
    return false;
  if (!is_read)
    return is_first_choice;
  if (is_first_choice && in->n_steps <= 1)
    return true;
  if (!add_path(p->r, in))
    return false;
  event->choice = (uint32_t)reference;
  return true;
}

/* Copies the searched trail with references to its paths, and repeats its cycle if the copy is
 * longer. An action beyond the model's is the product's stutter step. */
static enum replay_status read_paths(struct pass *p, struct inside *in,
                                     const struct search_trail *found) {
  struct replay *r = p->r;
  for (uint32_t i = 0; i < r->trail.n_events; i++) {
    struct ts_event *event = &r->trail.event[i];
    *event = found->event[i < found->n_events ? i : i - found->n_cycle];
    const struct ts_event searched = *event;
    const bool is_of_model = searched.action < p->model->shape->n_actions;
    const bool is_read = is_of_model && inside_read(in, p->ts, p->state, p->length, searched);
    if (is_of_model && !refer_to_path(p, in, is_read, event))
      return REPLAY_NO_MEMORY;
    if (guard_ends_replay(i) || (!is_read && !advance(p, searched)))
      return REPLAY_BROKEN;
    if (is_read)
      move_to(p, &in->edge, in->row);
    r->last = is_read ? in->edge : *p->list.batch.edge;
    if (r->normalise != NULL && r->last.kind != TS_MODEL_ERROR)
      r->normalise(r->context, p->state);
  }
  return REPLAY_FINE;
}

/* Allocates the trail, with the cycle repeated if `unrolls`, and fills it. Only Promela has
 * events of several steps, and embedded C allows no reduction that renumbers them. */
static enum replay_status copy_trail(struct replay *r, const struct ts *ts,
                                     const struct search_trail *found, bool unrolls) {
  const struct ir_model *model = r->searched->loaded->model;
  budget_free(budget_of(r), BUDGET_OTHER, r->trail.event, r->trail_bytes);
  r->paths.n = r->n_actions = 0;
  r->trail = *found;
  r->trail.n_events += unrolls ? found->n_cycle : 0;
  r->trail_bytes = (r->trail.n_events + (size_t)1 + r->lift.n_removals) * sizeof *found->event;
  r->trail.event = budget_alloc(budget_of(r), BUDGET_OTHER, r->trail_bytes);
  if (r->trail.event == NULL) {
    r->trail_bytes = 0;
    return REPLAY_NO_MEMORY;
  }
  if (!model->has_instances || model->embedded != NULL) {
    for (uint32_t i = 0; i < r->trail.n_events; i++)
      r->trail.event[i] = found->event[i < found->n_events ? i : i - found->n_cycle];
    return REPLAY_FINE;
  }
  struct pass p;
  struct inside in = {0};
  const enum replay_status status = open_pass(&p, r, ts) && inside_open(&in, ts, budget_of(r))
                                        ? read_paths(&p, &in, found)
                                        : REPLAY_NO_MEMORY;
  inside_close(&in);
  list_free(&p.list);
  return status;
}

/* True if only merging has joined this step of a path to the next one. */
static bool is_joined_by_merging(const struct ts_shape *shape, const uint32_t *step) {
  const struct ts_mover *m = shape->action[step[0]].mover;
  return m->is_merged && m->owner == shape->action[step[1]].mover->owner;
}

/* Splits the events of the trail at those steps. Returns their new number, and writes them and
 * their paths unless `event` is NULL. Merging is undone only without a claim (replay.h). */
static uint32_t split_events(const struct replay *r, struct ts_event *event,
                             struct ts_paths *paths) {
  const struct ts_shape *shape = r->searched->loaded->ts->shape;
  const uint32_t *action = r->paths.action;
  const uint32_t scale = 1;
  uint32_t n = 0;
  for (const struct ts_event *e = r->trail.event; e < r->trail.event + r->trail.n_events; e++) {
    if (!has_path(*e, scale)) {
      if (event != NULL)
        event[n] = *e;
      n++;
      continue;
    }
    const struct ts_path *whole = path_of(r, *e, scale);
    for (uint32_t from = 0, k = 1; k <= whole->n; k++) {
      if (k < whole->n && !is_joined_by_merging(shape, action + whole->first + k - 1))
        continue;
      if (event != NULL) {
        event[n] =
            (struct ts_event){action[whole->first + from], (uint32_t)paths_choice(paths->n)};
        paths->at[paths->n++] = (struct ts_path){whole->first + from, k - from, 0};
      }
      n++;
      from = k;
    }
  }
  return n;
}

static enum replay_status unmerge(struct replay *r) {
  const uint32_t n = split_events(r, NULL, NULL);
  const size_t bytes = (n + (size_t)1) * sizeof *r->trail.event;
  if (n == r->trail.n_events)
    return REPLAY_FINE;
  struct ts_event *event = budget_alloc(budget_of(r), BUDGET_OTHER, bytes);
  struct ts_paths paths = {.action = r->paths.action};
  if (event != NULL)
    paths.at = array_resize(budget_of(r), BUDGET_OTHER, NULL, 0, n * sizeof *paths.at);
  if (paths.at == NULL) {
    budget_free(budget_of(r), BUDGET_OTHER, event, bytes);
    return REPLAY_NO_MEMORY;
  }
  split_events(r, event, &paths);
  budget_free(budget_of(r), BUDGET_OTHER, r->trail.event, r->trail_bytes);
  array_free(budget_of(r), BUDGET_OTHER, r->paths.at, r->path_capacity * sizeof *paths.at);
  r->trail.event = event;
  r->trail.n_events = n;
  r->path_capacity = n;
  r->trail_bytes = bytes;
  r->paths = paths;
  return REPLAY_FINE;
}

/* ---- their events in the full model ---- */

/* The scratch rows, except the one with the current state, and with the limit on work. */
static struct ts_batch limited_batch(struct pass *p) {
  struct ts_batch batch = p->list.batch;
  batch.capacity--;
  batch.tick = spend_tick;
  batch.context = p;
  return batch;
}

/* Finds the first event of the last action that raises the last fault. An endless d_step needs
 * that: with more data, it takes more steps before a state recurs, so its path differs. */
static bool find_fault(struct pass *p, const struct ts *model, const uint8_t *state,
                       uint32_t length, struct ts_path *path) {
  const struct ts_edge *last = &p->r->last;
  struct ts_batch batch = limited_batch(p);
  struct ts_events events = ts_events_of(model, state, length, &batch);
  events.cursor.action = last->event.action;
  while (events.cursor.action == last->event.action && ts_events_next_batch(&events))
    for (const struct ts_edge *e = batch.edge; e < batch.edge + batch.n; e++)
      if (e->event.action == last->event.action && e->kind == TS_MODEL_ERROR &&
          e->fault == last->fault) {
        path->choice = e->event.choice;
        return true;
      }
  return false;
}

/* Finds the choice of the event with this path in the current state. paths_fire() fires the
 * first such event from path->choice on. A model error and a successor may have the same steps,
 * and only the last event, whose original is r->last, can be a model error. */
static bool find_choice(struct pass *p, const struct ts *model, struct ts_path *path,
                        bool keeps_paths, bool is_last) {
  const bool fails = is_last && p->r->last.kind == TS_MODEL_ERROR;
  const uint8_t *state = p->ts == p->model ? p->state : ts_product_system(p->state);
  const uint32_t length = p->length - (uint32_t)(state - p->state);
  struct ts_batch batch = limited_batch(p);
  batch.tick = keeps_paths ? guard_tick_overdue : batch.tick;
  path->choice = 0;
  while (paths_fire(model, state, length, &p->r->paths, path, keeps_paths, &batch)) {
    path->choice = batch.edge->event.choice;
    if ((batch.edge->kind == TS_MODEL_ERROR) == fails &&
        (!fails || batch.edge->fault == p->r->last.fault))
      return true;
    path->choice++;
  }
  return fails && !keeps_paths && find_fault(p, model, state, length, path);
}

/* True if the current state has few enough events for a report to list them. */
static bool can_list(struct pass *p) {
  struct ts_batch batch = limited_batch(p);
  struct ts_events events = ts_events_of(p->ts, p->state, p->length, &batch);
  while (events.n_fired < MAX_LISTED && ts_events_next_batch(&events))
    continue;
  return events.status == TS_DONE;
}

/* Finds each path's choice: among the events with its steps if the trail `keeps_paths`, and
 * otherwise among all of its action. False if that is too much work, or the trail is no run.
 *
 * Reports list the events of the states on a cycle. If the search joined paths and the trail
 * does not keep them, those events may be too many, which also counts as too much work. */
static bool find_choices(struct pass *p, bool keeps_paths) {
  struct replay *r = p->r;
  const bool may_have_too_many =
      !keeps_paths && (r->searched->loaded->model->applied & REDUCE_JOIN);
  for (uint32_t i = 0; i < r->trail.n_events; i++) {
    struct ts_event event = r->trail.event[i];
    const bool is_on_cycle = i >= r->trail.n_events - r->trail.n_cycle;
    if (may_have_too_many && is_on_cycle && !can_list(p))
      return false;
    if (has_path(event, p->scale)) {
      struct ts_path *path = path_of(r, event, p->scale);
      if (!find_choice(p, r->variant->loaded->ts, path, keeps_paths,
                       i + 1 == r->trail.n_events))
        return false;
      if (!keeps_paths)
        event.choice = (uint32_t)with_model_choice(event, path->choice, p->scale);
    }
    if (guard_ends_replay(i) || !advance(p, event))
      return false;
  }
  return true;
}

/* The variant without reductions, other than merging and, if the trail keeps its paths,
 * joining. NULL if memory ran out. */
static struct variant *take_full(struct replay *r, bool keeps_paths) {
  struct variant **full = &r->full[keeps_paths ? 1 : 0];
  if (*full != NULL)
    return *full;
  struct variant_key key = r->searched->key;
  key.reductions = (key.reductions & ~(uint32_t)UNDONE) | (keeps_paths ? REDUCE_JOIN : 0u);
  key.reductions &= r->unmerges ? ~(uint32_t)REDUCE_MERGE : UINT32_MAX;
  key.control = 0;
  key.observed = key.observed ? LOADED_WHOLE : LOADED_UNOBSERVED;
  const bool ignored = r->variants->ignores_deadline;
  r->variants->ignores_deadline = true;
  *full = variants_take(r->variants, key);
  r->variants->ignores_deadline = ignored;
  if (*full != NULL && *full != &r->variants->first && *full != r->searched)
    variants_retire(r->variants, *full);
  return *full;
}

/* Opens the system in that variant. False if memory ran out. */
static bool open_full(struct replay *r, const struct claim *searched, bool keeps_paths) {
  struct variant *full = take_full(r, keeps_paths);
  if (full == NULL)
    return false;
  r->variant = full;
  const struct loaded *l = r->variant->loaded;
  system_close(&r->system);
  if (searched != NULL) {
    const struct claim *claim = &l->ts->shape->claim[r->claim];
    r->automaton = searched->is_generalised ? claim_generalised(claim) : *claim;
  }
  return system_open_paths(&r->system, l, searched == NULL ? NULL : &r->automaton,
                           keeps_paths ? &r->paths : NULL) == NULL;
}

/* Replaces each reference to a path by the choice that was found for it. */
static void drop_paths(struct replay *r, uint32_t scale) {
  for (struct ts_event *e = r->trail.event; e < r->trail.event + r->trail.n_events; e++)
    if (has_path(*e, scale))
      e->choice = (uint32_t)with_model_choice(*e, path_of(r, *e, scale)->choice, scale);
  r->paths.n = 0;
}

/* Finds the events of the paths in the full model. Unless `keeps_paths`, their choices replace
 * the references to paths in the trail, and the paths are dropped. */
static enum replay_status locate_paths(struct replay *r, const struct claim *searched,
                                       bool keeps_paths) {
  struct pass p;
  if (!open_full(r, searched, keeps_paths))
    return REPLAY_NO_MEMORY;
  if (r->paths.n == 0)
    return REPLAY_FINE;
  if (!open_pass(&p, r, r->system.base))
    return REPLAY_NO_MEMORY;
  const bool found = find_choices(&p, keeps_paths);
  if (found && !keeps_paths)
    drop_paths(r, p.scale);
  list_free(&p.list);
  return found ? REPLAY_FINE : REPLAY_BROKEN;
}

/* Whether the translated trail closes its cycle, or ends in the error that was found. A
 * numbered trail may pass other errors. */
static enum replay_status try_replay(struct replay *r) {
  if (r->trail.n_cycle > 0)
    return search_trail_cycles(r->system.base, &r->trail, budget_of(r)) ? REPLAY_FINE
                                                                        : REPLAY_BROKEN;
  if (r->found == NULL || r->found->kind == SEARCH_NO_ERROR)
    return REPLAY_FINE;
  struct search_result result = {.error = lift_error(&r->lift, r->found),
                                 .budget = budget_of(r)};
  result.error.trail = r->trail;
  if (search_adopt_trail(r->system.base, &(struct search_options){.keep_going = true}, &result))
    return REPLAY_FINE;
  return result.internal_error == NULL ? REPLAY_NO_MEMORY : REPLAY_BROKEN;
}

static enum replay_status translate(struct replay *r, const struct ts *ts,
                                    const struct search_trail *found, bool unrolls) {
  enum replay_status status = copy_trail(r, ts, found, unrolls);
  if (status == REPLAY_FINE && r->unmerges)
    status = unmerge(r);
  if (status != REPLAY_FINE)
    return status;
  lift_add_removals(&r->lift, &r->trail);
  status = locate_paths(r, ts->shape->product_of, false);
  if (status == REPLAY_BROKEN)
    status = locate_paths(r, ts->shape->product_of, true);
  return status == REPLAY_FINE ? try_replay(r) : status;
}

static enum replay_status translate_run(struct replay *r, const struct ts *ts,
                                        const struct search_trail *found) {
  const enum replay_status status = translate(r, ts, found, false);
  return status == REPLAY_BROKEN && found->n_cycle > 0 ? translate(r, ts, found, true) : status;
}

/* The translation, the trail file and the report pass over a trail about ten times, in code
 * that no search may have used for long. */
void replay_prepare(struct replay *r, uint32_t n_events) {
  enum { EVENTS_PER_SECOND = 300000 }; /* in all passes together */
  if (n_events < EVENTS_PER_SECOND)
    return;
  const struct variant *used[] = {r->searched,
                                  replay_is_needed(r) ? take_full(r, false) : NULL};
  for (uint32_t i = 0; i < 2; i++)
    if (used[i] != NULL && used[i]->loaded->native != NULL)
      native_expect_use(used[i]->loaded->native, (double)n_events / EVENTS_PER_SECOND);
}

/* Under symmetry reduction, the trail first becomes a run of the searched variant. */
enum replay_status replay_translate(struct replay *r, const struct ts *ts,
                                    const struct search_trail *found) {
  const struct ts *model = r->searched->loaded->ts;
  const struct claim *claim = ts->shape->product_of;
  const char *why = NULL;
  if (model->shape->symmetry == NULL ||
      (ts->shape->renamings == NULL && model->shape->symmetry->removals == NULL))
    return translate_run(r, ts, found);
  struct ts *product = claim == NULL ? NULL : ts_product_open(model, claim, budget_of(r), &why);
  r->lift = (struct lift){.budget = budget_of(r),
                          .ts = claim == NULL ? model : product,
                          .group = ts->shape->renamings,
                          .found = r->found};
  const enum lift_status lifted =
      r->lift.ts == NULL ? LIFT_NO_MEMORY : lift_trail(&r->lift, found);
  enum replay_status status = REPLAY_NO_MEMORY;
  if (lifted == LIFT_FINE)
    status = translate_run(r, r->lift.ts, &r->lift.trail);
  else if (lifted == LIFT_BROKEN)
    status = REPLAY_BROKEN;
  lift_close(&r->lift);
  ts_product_close(product);
  return status;
}

void replay_swap(struct replay *r, struct search_result *result) {
  const struct search_trail trail = r->trail;
  const size_t bytes = r->trail_bytes;
  const struct search_error held = result->error;
  result->error = r->error.kind != SEARCH_NO_ERROR ? r->error : lift_error(&r->lift, &held);
  r->error = held;
  r->trail = held.trail;
  r->trail_bytes = result->trail_bytes;
  result->error.trail = trail;
  result->trail_bytes = bytes;
}

void replay_hand_over(struct replay *from, struct replay *to) {
  for (uint32_t i = 0; i < 2; i++) {
    to->full[i] = from->full[i];
    from->full[i] = NULL;
  }
}

void replay_close(struct replay *r) {
  struct budget *budget = budget_of(r);
  system_close(&r->system);
  budget_free(budget, BUDGET_OTHER, r->trail.event, r->trail_bytes);
  if (r->paths.at != NULL)
    array_free(budget, BUDGET_OTHER, r->paths.at, r->path_capacity * sizeof *r->paths.at);
  if (r->paths.action != NULL)
    array_free(budget, BUDGET_OTHER, r->paths.action, r->action_capacity * sizeof(uint32_t));
  variants_release(r->variants, r->full[0]);
  variants_release(r->variants, r->full[1]);
}
