/* plan.c - what the automatic plan chose for the search that gave the verdict. See plan.h. */
#include "report/result/plan.h"

#include "report/format/number.h"
#include "report/result/symmetry.h"
#include "report/trail/steps_label.h"

#include <string.h>

const char *plan_stage_name(enum plan_stage stage, unsigned reductions) {
  return stage == PLAN_PROBE ? "probe" : reductions != 0 ? "reduced" : "plain";
}

static void print_obstacle(const struct plan_obstacle *o, FILE *out) {
  fprintf(out, "; no %s because of %s", ts_reductions_text(o->reductions, " or ").at, o->cause);
  if (o->claim != NULL)
    fprintf(out, " %s", o->claim);
  if (o->place.file != NULL)
    fprintf(out, " (%s:%u)", o->place.file, o->place.line);
}

void plan_report_print(const struct plan_report *p, FILE *out) {
  const char *order = p->is_symbolic                 ? "symbolic"
                      : strcmp(p->order, "bfs") == 0 ? "breadth-first"
                      : strcmp(p->order, "dfs") == 0 ? "depth-first"
                                                     : p->order;
  fprintf(out, "plan        %s %s %s", p->reductions != 0 ? "reduced" : "plain", order,
          p->stage == PLAN_PROBE ? "probe" : "search");
  if (p->reductions != 0)
    fprintf(out, " (%s)", ts_reductions_text(p->reductions, ", ").at);
  if (p->first_states > 0 && p->reductions != 0)
    fprintf(out, " after %s plain state%s", number_grouped(p->first_states).at,
            number_plural(p->first_states));
  if (p->probes > 0 && p->stage != PLAN_PROBE)
    fprintf(out, ", with %s probe%s", number_grouped(p->probes).at, number_plural(p->probes));
  if (p->slow_threads > 0)
    fprintf(out, "; one thread after poor progress on %u", p->slow_threads);
  if (p->n_shared > 0)
    fprintf(out, "; %u claim%s shared a search", p->n_shared, number_plural(p->n_shared));
  if (p->covered != NULL)
    fprintf(out, "; the symbolic engine covered %s states", p->covered);
  unsigned explained = 0;
  for (uint32_t i = 0; i < p->n_obstacles; i++) {
    print_obstacle(&p->obstacle[i], out);
    explained |= p->obstacle[i].reductions;
  }
  if (symmetry_is_applied(p->symmetry)) {
    fputs("; symmetric under ", out);
    symmetry_print(p->symmetry, out);
  } else if (p->symmetry != NULL && p->symmetry->has_copies && !(explained & REDUCE_SYMMETRY)) {
    fputs("; no symmetry because ", out);
    symmetry_print_obstacle(&p->symmetry->obstacle, out);
  }
  if (p->has_trail && !p->is_shortest &&
      (p->stage == PLAN_PROBE || p->reductions != 0 || p->is_symbolic))
    fputs("; the counterexample may not be the shortest", out);
  fputc('\n', out);
}

static void write_reductions(struct json *json, unsigned reductions) {
  json_open_array(json, "reductions", true);
  for (uint32_t i = 0; i < TS_REDUCTIONS; i++)
    if (reductions & ts_reduction_names[i].reduction)
      json_put_string(json, NULL, ts_reduction_names[i].name);
  json_close_array(json);
}

static void write_obstacle(struct json *json, const struct plan_obstacle *o) {
  char cause[400];
  snprintf(cause, sizeof cause, "%s%s%s", o->cause, o->claim == NULL ? "" : " ",
           o->claim == NULL ? "" : o->claim);
  json_open_object(json, NULL, true);
  write_reductions(json, o->reductions);
  json_put_string(json, "cause", cause);
  steps_write_position(json, &o->place);
  json_close_object(json);
}

void plan_report_write(const struct plan_report *p, struct json *json) {
  if (p == NULL) {
    json_put_null(json, "plan");
    return;
  }
  json_open_object(json, "plan", true);
  json_put_string(json, "stage", plan_stage_name(p->stage, p->reductions));
  json_put_string(json, "order", p->order);
  write_reductions(json, p->reductions);
  json_put_unsigned(json, "probes", p->probes);
  json_put_unsigned(json, "threads_given_up", p->slow_threads);
  if (p->covered != NULL)
    json_put_unsigned(json, "symbolic_states", p->n_covered);
  if (p->has_trail)
    json_put_bool(json, "shortest", p->is_shortest);
  else
    json_put_null(json, "shortest");
  json_open_array(json, "disabled", true);
  for (uint32_t i = 0; i < p->n_obstacles; i++)
    write_obstacle(json, &p->obstacle[i]);
  json_close_array(json);
  json_close_object(json);
}
