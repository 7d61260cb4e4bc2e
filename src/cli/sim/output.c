/* output.c - writes a finished run of `cairn sim` as a message sequence chart, a page or JSON,
 * by replaying its trail. */
#include "cli/sim/sim.h"

#include "cli/common/option_file.h"
#include "cli/trail/display.h"

#include "report/trail/run_json.h"
#include "report/trail/sequence.h"
#include "report/trail/sequence_pen.h"

static struct search_trail trail_of(const struct sim *s) {
  return (struct search_trail){
      .initial = s->initial, .n_events = (uint32_t)s->n_events, .event = s->event};
}

static void write_json(void *context, FILE *out) {
  const struct sim *s = context;
  static const char *const end[] = {[SIM_LIMIT] = "steps",
                                    [SIM_VALID_END] = "end",
                                    [SIM_DEADLOCK] = "deadlock",
                                    [SIM_CLAIM_STUCK] = "claim-accepts-nothing",
                                    [SIM_MODEL_ERROR] = "model-error",
                                    [SIM_QUIT] = "quit"};
  const struct search_trail trail = trail_of(s);
  struct json json;
  json_begin(&json, out);
  json_open_object(&json, NULL, false);
  json_put_unsigned(&json, "format", 1);
  json_put_string(&json, "cairn", CAIRN_VERSION);
  json_put_string(&json, "model", s->loaded.path);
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
  json_close_object(&json);
  json_end(&json);
}

static void draw(const struct sim *s, const struct sequence_pen *pen) {
  const struct search_trail trail = trail_of(s);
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
                                    [SIM_MODEL_ERROR] = "the run cannot go on",
                                    [SIM_QUIT] = "the run was ended"};
  const struct search_error run = {
      .kind = s->end == SIM_DEADLOCK ? SEARCH_DEADLOCK : SEARCH_NO_ERROR, .trail = trail_of(s)};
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
      .ending = arena_printf(s->loaded.arena, "%s%s%s", error, end[s->end], seed)});
}

bool sim_show(struct sim *s) {
  const struct option_value *v = s->o->value;
  jmp_buf on_exhausted;
  if (s->show != NULL)
    return hand_over(s, s->show);
  if (setjmp(on_exhausted) != 0)
    return loaded_exhausted(&s->loaded);
  arena_guard(s->loaded.arena, &on_exhausted);
  if (v[OPTION_SEQUENCE].given) {
    const struct sequence_pen pen = sequence_text(stdout);
    draw(s, &pen);
  }
  const bool ok = (!v[OPTION_SVG].given ||
                   write_option_file(&s->loaded, OPTION_SVG, &outfile_chart, write_svg, s)) &&
                  (!v[OPTION_JSON].given ||
                   write_option_file(&s->loaded, OPTION_JSON, &outfile_json, write_json, s)) &&
                  (!v[OPTION_HTML].given || hand_over(s, display_print));
  arena_guard(s->loaded.arena, NULL);
  return ok;
}
