/* runs.c - loads the model, and follows single runs. See runs.h. */
#include "cli/runs/runs.h"

#include "cli/common/option_file.h"
#include "driver/output/outputs.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/guard.h"
#include "report/result/junit.h"
#include "report/trail/steps_label.h"
#include "ts/events.h"

#include <string.h>

enum { ROWS = 64 }; /* of one batch */

/* Symmetry would rename the processes, but not what they print. */
enum {
  REDUCTIONS =
      REDUCE_POR | REDUCE_MERGE | REDUCE_DEAD | REDUCE_SLICE | REDUCE_JOIN | REDUCE_CALLS
};

static bool is_time_up(void *runs) {
  const struct runs *r = runs;
  const double deadline = r->exploration.deadline;
  return !r->is_replaying &&
         (clock_stop_requested() || (deadline > 0 && clock_now() >= deadline));
}

bool runs_must_stop(struct runs *r) {
  if (!is_time_up(r))
    return r->lacks_slots;
  r->limit = search_limit_text(clock_stop_requested() ? SEARCH_INTERRUPTED : SEARCH_TIME);
  return true;
}

const char *runs_why_jumped(struct runs *r) {
  return is_time_up(r) && runs_must_stop(r) ? r->limit : search_limit_text(SEARCH_MEMORY);
}

/* ---- views ---- */

static void close_view(struct runs_view *v) {
  if (v->events.budget != NULL)
    list_free(&v->events);
  if (v->inside.row != NULL)
    inside_close(&v->inside);
  *v = (struct runs_view){0};
}

void runs_begin(struct runs *r, struct runs_view *v, const struct ts *ts) {
  const uint32_t stride = ts_stride(ts->shape);
  if (v->ts == NULL || v->events.batch.stride != stride) {
    close_view(v);
    v->state = arena_alloc(r->loaded.arena, stride);
    v->endless = arena_alloc(r->loaded.arena, r->notes->n_statements);
    if (!list_open(&v->events, ts->shape, ROWS, r->loaded.budget) ||
        !inside_open(&v->inside, ts, r->loaded.budget))
      arena_fail(r->loaded.arena);
  }
  v->ts = ts;
  v->length = ts_code(ts)->initial(ts, 0, memset(v->state, 0, stride));
}

/* Events that exceed a limit of Cairn are left out. */
const struct ts_batch *runs_list(struct runs *r, struct runs_view *v, uint32_t most) {
  const struct ts_shape *shape = v->ts->shape;
  struct ts_batch *all = &v->events.batch;
  /* The batch puts its edges after those that are listed. Its rows are not kept. */
  struct ts_batch some = {
      .stride = all->stride, .capacity = ROWS, .tick = guard_tick, .effort = all->effort};
  struct ts_events events = ts_events_of(v->ts, v->state, v->length, &some);
  all->n = 0;
  v->is_cut = false;
  while (events.status == TS_MORE) {
    if (all->n + ROWS > all->capacity && !list_grow(&v->events))
      arena_fail(r->loaded.arena);
    some.edge = all->edge + all->n;
    some.rows = all->rows;
    (void)ts_events_next_batch(&events);
    for (const struct ts_edge *e = some.edge; e < some.edge + some.n; e++)
      if (e->kind == TS_MODEL_ERROR && e->fault + 1 == shape->no_slot_fault)
        r->lacks_slots = true;
      else if (e->kind != TS_MODEL_ERROR || !shape->fault[e->fault].is_limit)
        all->edge[all->n++] = *e;
    if (events.cursor.choice >= most) {
      v->is_cut = true;
      ts_events_skip_outcomes(&events);
    }
  }
  return all;
}

bool runs_fire_all(struct runs_view *v, uint8_t *reached) {
  const uint32_t n = ts_notes(v->ts->shape)->n_statements;
  struct ts_batch batch = v->events.batch;
  batch.reached = reached;
  batch.endless = memset(v->endless, 0, n);
  batch.tick = guard_tick;
  v->has_fault = false;
  struct ts_events events = ts_events_of(v->ts, v->state, v->length, &batch);
  while (ts_events_next_batch(&events)) {
    for (uint32_t i = 0; i < batch.n; i++)
      v->has_fault |= batch.edge[i].kind != TS_FINE;
    if (events.status == TS_MORE && events.n_fired > 0 && guard_must_stop())
      break;
  }
  return events.n_fired > 0 || ts_events_are_stopped(&events) ||
         memchr(v->endless, 1, n) != NULL;
}

const char *runs_output(struct runs *r, struct runs_view *v, struct ts_event event) {
  const char *text = inside_output(&v->inside, v->ts, v->state, v->length, event);
  if (text == NULL)
    arena_fail(r->loaded.arena);
  return text;
}

void runs_advance(struct runs_view *v) {
  if (v->inside.edge.kind == TS_MODEL_ERROR)
    return;
  v->length = v->inside.edge.length;
  ts_copy(v->ts->shape, v->state, v->inside.row, v->length);
}

void runs_fail_replay(struct runs *r) {
  loaded_fail(
      &r->loaded, EXIT_INCONCLUSIVE,
      "a run of the reduced model does not replay, which is a fault in Cairn: try --no-reduce");
  arena_fail(r->loaded.arena);
}

void runs_append(struct event_list *list, const struct search_trail *path,
                 struct arena *arena) {
  for (uint32_t i = 0; i < path->n_events; i++)
    *ARENA_PUSH(arena, list) = path->event[i];
}

/* ---- output ---- */

struct trailfile runs_trailfile(const struct runs *r, const struct event_list *run,
                                const struct ts_edge *last, const char *purpose) {
  const struct outcome outcome = {.shape = run->ts->shape, .paths = run->paths};
  const struct plan plan = {.invariant = r->invariants.text,
                            .n_invariants = r->invariants.n_texts};
  struct trailfile file = outputs_trail(&plan, &r->loaded, &r->rerun, &outcome);
  file.error.index = TS_NONE;
  if (last->kind != TS_FINE)
    file.error = (struct search_error){.kind = search_fault_error(outcome.shape, last),
                                       .index = last->fault,
                                       .in_last_event = true};
  file.error.trail = runs_trail(run);
  file.purpose = purpose;
  return file;
}

const char *runs_fault_text(const struct runs *r, const struct ts *ts,
                            const struct ts_edge *edge) {
  const struct ts_fault *f = &ts->shape->fault[edge->fault];
  const char *text =
      arena_printf(r->loaded.arena, "%s: %s", steps_fault_kind(f, edge), f->message);
  return f->position.file == NULL ? text
                                  : arena_printf(r->loaded.arena, "%s (%s:%u)", text,
                                                 f->position.file, f->position.line);
}

/* ---- the model ---- */

static void close_replay(struct runs *r) {
  if (r->replay.searched != NULL)
    replay_close(&r->replay);
  r->replay = (struct replay){.variants = &r->variants, .claim = TS_NONE, .unmerges = true};
}

bool runs_grow(struct runs *r) {
  if (!r->lacks_slots)
    return false;
  close_replay(r);
  r->lacks_slots = false;
  const uint32_t slots = native_more_slots(r->unreduced->loaded->model);
  struct variant *larger =
      variants_take(&r->variants, (struct variant_key){.layout_size = slots});
  if (larger != NULL) {
    r->exploration.layout_size = slots;
    r->unreduced = larger;
    r->model = larger->loaded->ts;
    return true;
  }
  loaded_fail(&r->loaded, r->variants.status, "%s", r->variants.why);
  arena_fail(r->loaded.arena);
}

/* An initialiser may be a model error. There is then no run. */
static bool can_start(struct runs *r) {
  struct ts_edge start = {.kind = TS_MODEL_ERROR, .fault = TS_NONE};
  if (r->model->shape->n_initial > 1)
    return loaded_fail(
        &r->loaded, EXIT_INVALID,
        "this command follows runs from one initial state, but the model has %u; "
        "move the choices from 'initially' into a process",
        r->model->shape->n_initial);
  runs_begin(r, &r->plain, r->model);
  ts_code(r->model)->violated(r->model, r->plain.state, r->plain.length, 0, &start.fault);
  return start.fault == TS_NONE ||
         loaded_fail(&r->loaded, EXIT_INVALID, "the model cannot start: %s",
                     runs_fault_text(r, r->model, &start));
}

static bool load(struct runs *r, bool reads_output) {
  struct loaded *l = &r->loaded;
  const char *command = options_command(r->o->command)->name;
  l->how.skips_claims = true;
  l->how.allow_c = true; /* it is refused below, before it can run */
  r->invariants.text = loaded_invariants(l, &r->invariants.n_texts);
  if (!loaded_parse(l, r->invariants.text, r->invariants.n_texts))
    return false;
  if (l->model == NULL || !l->model->has_instances || l->model->embedded != NULL)
    return loaded_fail(l, EXIT_INVALID, "%s: cairn %s needs a Promela model without embedded C",
                       l->path, command);
  l->how.allow_c = false;
  if (!loaded_compile(l, false))
    return false;
  r->model = l->ts;
  r->notes = ts_notes(l->ts->shape);
  if (reads_output && r->notes->n_prints == 0)
    return loaded_fail(l, EXIT_INVALID,
                       "%s prints nothing: add a printf for each line that the program logs",
                       l->path);
  if (!invariants_choose(&r->invariants, l))
    return false;
  variants_open(&r->variants, l);
  r->unreduced = &r->variants.first;
  struct exploration *x = &r->exploration;
  x->original = l;
  x->monitor = reads_output ? &r->lines.monitor : NULL;
  x->claim = r->invariants.claims.at;
  x->n_claims = r->invariants.claims.n;
  x->reductions = r->o->value[OPTION_NO_REDUCE].given ? 0 : REDUCTIONS;
  x->layout_size = r->unreduced->key.layout_size;
  close_replay(r);
  rerun_prepare(&r->rerun, l, &(struct checkpoint){0});
  return can_start(r) && lines_open(&r->lines, l) &&
         (!r->o->value[OPTION_JSON].given ||
          write_option_file(l, OPTION_JSON, &outfile_json, NULL, NULL));
}

static void write_failure(void *loaded, FILE *out) {
  const struct loaded *l = loaded;
  const struct outcome failure = {.model = l->path,
                                  .verdict = l->status == EXIT_INVALID ? OUTCOME_REJECTED
                                                                       : OUTCOME_INCONCLUSIVE,
                                  .reason = l->why};
  junit_write(&failure, out);
}

/* Replaces the JUnit report of an earlier run, which would look like a success. */
static void report_failure(struct loaded *l) {
  const struct target junit = {OPTION_JUNIT, l->o->value[OPTION_JUNIT].text, &outfile_junit,
                               false};
  l->is_silent = true;
  if (junit.path != NULL)
    (void)write_target(l, &junit, write_failure, l);
}

static int work_guarded(struct runs *r, bool reads_output, int (*work)(struct runs *)) {
  jmp_buf on_exhausted;
  arena_guard_fallback(r->loaded.arena, &on_exhausted);
  if (setjmp(on_exhausted) == 0)
    return load(r, reads_output) ? work(r) : r->loaded.status;
  if (r->loaded.status == 0)
    loaded_fail(&r->loaded, EXIT_INCONCLUSIVE, "%s", runs_why_jumped(r));
  return r->loaded.status;
}

int runs_main(const struct options *o, bool reads_output, int (*work)(struct runs *)) {
  const double seconds = o->value[OPTION_TIME].seconds;
  struct runs r = {.o = o, .exploration.deadline = seconds > 0 ? clock_now() + seconds : 0};
  clock_watch_signals();
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = is_time_up, .context = &r});
  const int status =
      loaded_start(&r.loaded, o) ? work_guarded(&r, reads_output, work) : r.loaded.status;
  guard_stop_by(outer);
  if (r.loaded.status != 0)
    report_failure(&r.loaded);
  close_view(&r.plain);
  close_view(&r.reduced);
  close_replay(&r);
  exploration_close(&r.exploration);
  variants_close(&r.variants);
  loaded_close(&r.loaded);
  return status;
}
