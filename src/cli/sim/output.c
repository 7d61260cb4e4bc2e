/* output.c - writes a finished run of `cairn sim` as a table, a message sequence chart, a page
 * or JSON, by replaying its trail. */
#include "cli/common/json_head.h"
#include "cli/common/option_file.h"
#include "cli/sim/sim.h"
#include "cli/trail/display.h"

#include "report/trail/run_json.h"
#include "report/trail/sequence.h"
#include "report/trail/sequence_pen.h"
#include "report/trail/waiters.h"

/* ---- what can happen next ---- */

/* What can happen after an interactive run, as JSON: the enabled events, and why the other
 * statements block.
 *
 * The model explains every statement at a process's location as if it were blocked. Those with
 * which the process enters an enabled event are therefore removed.
 */

struct entries {
  struct ts_mover *at;
  uint32_t n, capacity;
};

/* Adds the first statement of each process that takes part in the event. */
static void add_entries(const struct sim *s, struct ts_event event, struct entries *list) {
  const struct ts_shape *shape = s->ts->shape;
  uint32_t action[STEPS_INNER];
  const uint32_t first = list->n;
  const uint32_t n = steps_inner(s->ts, s->steps.inside, sim_state(s, s->n - 1),
                                 s->entry[s->n - 1].length, event, action);
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = 0; k < shape->action[action[i]].n_movers; k++) {
      const struct ts_mover *m = &shape->action[action[i]].mover[k];
      uint32_t earlier = first;
      while (earlier < list->n && list->at[earlier].component != m->component)
        earlier++;
      if (earlier == list->n)
        *ARENA_PUSH(s->loaded.arena, list) = *m;
    }
}

static void write_event(const struct sim *s, const struct ts_edge *edge,
                        struct entries *enabled, struct json *json) {
  const struct ts_shape *shape = s->ts->shape;
  const struct steps_label_options how = {
      .inside = s->steps.inside, .length = s->entry[s->n - 1].length, .statements = false};
  const struct ts_position nowhere = {0};
  const uint32_t first = enabled->n;
  const bool fails = edge->kind != TS_FINE && edge->fault < shape->n_faults;
  char label[SIM_TEXT];
  add_entries(s, edge->event, enabled);
  steps_label(s->ts, &how, sim_state(s, s->n - 1), edge->event, label, sizeof label);
  json_open_object(json, NULL, true);
  json_put_string(json, "text", label);
  steps_write_position(json, first < enabled->n ? &enabled->at[first].position : &nowhere);
  json_put_string(json, "fault", fails ? shape->fault[edge->fault].message : NULL);
  json_put_bool(json, "successor", edge->kind != TS_MODEL_ERROR);
  json_close_object(json);
}

/* The statements of a macro share a position, so the texts are compared too. */
static bool is_among(const struct ts_shape *shape, const struct entries *list,
                     const char *process, const struct ts_blocked *b) {
  for (uint32_t i = 0; i < list->n; i++) {
    const struct ts_mover *m = &list->at[i];
    if (m->position.line == b->position.line && m->position.column == b->position.column &&
        strcmp(steps_mover(shape, m), process) == 0 &&
        (m->text == NULL || strcmp(m->text, b->statement) == 0))
      return true;
  }
  return false;
}

static void write_blocked(const struct sim *s, const struct entries *enabled,
                          struct json *json) {
  struct arena *arena = s->loaded.arena;
  struct ts_waiters all = {0};
  uint32_t n = 0;
  if (s->loaded.model != NULL) /* other languages explain only deadlocks */
    ts_explain_waiters(s->ts, sim_state(s, s->n - 1), arena, &all);
  struct ts_waiter *kept = ARENA_ARRAY(arena, all.n + 1, struct ts_waiter);
  for (uint32_t i = 0; i < all.n; i++) {
    const struct ts_waiter *w = &all.at[i];
    struct ts_blocked *blocked = ARENA_ARRAY(arena, w->n_blocked + 1, struct ts_blocked);
    kept[n] = *w;
    kept[n].blocked = blocked;
    kept[n].n_blocked = 0;
    for (uint32_t k = 0; k < w->n_blocked; k++)
      if (!is_among(s->ts->shape, enabled, w->process, &w->blocked[k]))
        blocked[kept[n].n_blocked++] = w->blocked[k];
    if (kept[n].n_blocked > 0 || w->n_blocked == 0 || w->n_more > 0)
      n++;
  }
  waiters_write_json(&(struct ts_waiters){.n = n, .at = kept}, json, "blocked");
}

/* Writes "next": the events that an interactive run has listed last, and the blocked
 * statements. The arena jumps to its guard if memory runs out. */
static void sim_write_next(const struct sim *s, struct json *json) {
  const struct ts_batch *batch = &s->events.expand.batch;
  struct entries enabled = {0};
  if (!s->is_interactive) {
    json_put_null(json, "next");
    return;
  }
  json_open_object(json, "next", false);
  json_open_array(json, "enabled", false);
  for (uint32_t i = 0; i < batch->n; i++)
    write_event(s, &batch->edge[i], &enabled, json);
  json_close_array(json);
  write_blocked(s, &enabled, json);
  json_close_object(json);
}

/* ---- the run ---- */

static void write_json(void *context, FILE *out) {
  const struct sim *s = context;
  static const char *const end[] = {
      [SIM_LIMIT] = "steps",       [SIM_VALID_END] = "end",
      [SIM_DEADLOCK] = "deadlock", [SIM_CLAIM_STUCK] = "claim-accepts-nothing",
      [SIM_STOPPED] = "stopped",   [SIM_MODEL_ERROR] = "model-error",
      [SIM_QUIT] = "quit"};
  const struct search_trail trail = sim_trail(s);
  struct json json;
  json_begin_with_head(&json, out, s->loaded.path);
  if (s->is_interactive)
    json_put_null(&json, "seed");
  else
    json_put_unsigned(&json, "seed", s->seed);
  json_put_string(&json, "end", end[s->end]);
  if (*s->error == '\0') {
    json_put_null(&json, "error");
  } else {
    json_open_object(&json, "error", true);
    json_put_unsigned(&json, "step", s->error_step);
    json_put_string(&json, "message", s->error);
    json_close_object(&json);
  }
  why_write_json(&s->why, &json);
  sim_write_next(s, &json);
  run_json_write(&json, "run", s->ts, &trail, RUN_JSON_WHOLE, s->loaded.budget);
  run_table_write_json(s->table, s->ts, &trail, s->loaded.budget, &json);
  json_close_object(&json);
  json_end(&json);
}

/* The table of a random run is followed by its first error and its end. */
static void print_random_table(struct sim *s) {
  sim_print_table(s);
  s->shows_steps = true;
  if (*s->error != '\0')
    printf("step %llu: %s\n", (unsigned long long)s->error_step, s->error);
  if (s->end == SIM_VALID_END || s->end == SIM_DEADLOCK || s->end == SIM_CLAIM_STUCK)
    sim_report_end(s);
}

static void draw(const struct sim *s, const struct sequence_pen *pen) {
  const struct search_trail trail = sim_trail(s);
  sequence_draw(s->ts, &trail, s->loaded.budget, s->loaded.arena, pen);
}

/* The chart's title is like "model.pml: a run with seed 5: assertion: x < 3 (model.pml:7)". */
static void write_svg(void *context, FILE *out) {
  const struct sim *s = context;
  char which[40] = "a run by hand";
  if (!s->is_interactive)
    snprintf(which, sizeof which, "a run with seed %llu", (unsigned long long)s->seed);
  const struct sequence_pen pen =
      sequence_svg(out, arena_printf(s->loaded.arena, "%s: %s%s%s", s->loaded.path, which,
                                     *s->error == '\0' ? "" : ": ", s->error));
  draw(s, &pen);
}

static bool hand_over(struct sim *s, bool (*show)(const struct display *)) {
  static const char *const end[] = {[SIM_LIMIT] = "the limit of --steps was reached",
                                    [SIM_VALID_END] = "the run ends properly",
                                    [SIM_DEADLOCK] = "deadlock: no event is enabled",
                                    [SIM_CLAIM_STUCK] =
                                        "the claim accepts no run that goes on from here",
                                    [SIM_STOPPED] = "the run has stopped",
                                    [SIM_MODEL_ERROR] = "the run cannot go on",
                                    [SIM_QUIT] = "the run was ended"};
  const struct search_error run = {.kind = s->end == SIM_DEADLOCK ? SEARCH_DEADLOCK
                                                                  : SEARCH_NO_ERROR,
                                   .trail = sim_trail(s)};
  const char *error = *s->error == '\0'
                          ? ""
                          : arena_printf(s->loaded.arena, "step %llu: %s; ",
                                         (unsigned long long)s->error_step, s->error);
  const char *seed = s->is_interactive ? ""
                                       : arena_printf(s->loaded.arena, " (--seed %llu)",
                                                      (unsigned long long)s->seed);
  return show(&(struct display){
      .loaded = &s->loaded,
      .ts = s->ts,
      .error = &run,
      .context = s->context,
      .has_error = s->has_error,
      .table = s->table,
      .ending = arena_printf(s->loaded.arena, "%s%s%s", error, end[s->end], seed)});
}

bool sim_show(struct sim *s) {
  const struct option_value *v = s->o->value;
  if (s->show != NULL)
    return hand_over(s, s->show);
  if (s->table != NULL)
    s->table->error_step = *s->error != '\0' ? s->error_step : 0;
  if (s->table != NULL && !s->is_interactive && !v[OPTION_HTML].given)
    print_random_table(s);
  if (v[OPTION_SEQUENCE].given) {
    const struct sequence_pen pen = sequence_text(stdout);
    draw(s, &pen);
  }
  return (!v[OPTION_SVG].given ||
          write_option_file(&s->loaded, OPTION_SVG, &outfile_chart, write_svg, s)) &&
         (!v[OPTION_JSON].given ||
          write_option_file(&s->loaded, OPTION_JSON, &outfile_json, write_json, s)) &&
         (!v[OPTION_HTML].given || hand_over(s, display_print));
}
