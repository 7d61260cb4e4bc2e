/* refined.c - see refined.h. */
#include "report/result/refined.h"

#include "report/format/json.h"
#include "report/trail/steps_label.h"

enum { MAX_NAMES = 8, MAX_DROPPED = 3 };

static void print_names(const char *const *name, uint32_t n, FILE *out) {
  for (uint32_t i = 0; i < MIN_OF(n, MAX_NAMES); i++)
    fprintf(out, "%s%s", i > 0 ? ", " : "", name[i]);
  if (n > MAX_NAMES)
    fprintf(out, " and %u more", n - MAX_NAMES);
}

void refined_print(const struct outcome *run, FILE *out) {
  const struct outcome_refinement *r = run->refinement;
  if (r == NULL)
    return;
  fprintf(out, "observed    %s%s%s%s", r->observes_lines ? "printed lines" : "",
          r->has_patterns ? " as far as the patterns leave them" : "",
          r->observes_lines && r->n_shown > 0 ? ", and " : "",
          r->n_shown > 0 ? "the values of " : "");
  print_names(r->shown, r->n_shown, out);
  if (r->n_hidden > 0)
    fputs("\nhidden      ", out);
  print_names(r->hidden, r->n_hidden, out);
  fputs(r->n_hidden > 0 ? ", which the specification does not show\n" : "\n", out);
  for (uint32_t i = 0; i < MIN_OF(r->n_dropped, MAX_DROPPED); i++)
    fprintf(out, "%s%s (%s:%u)\n", i == 0 ? "dropped     " : "            ",
            r->dropped[i]->text, r->dropped[i]->position.file, r->dropped[i]->position.line);
  if (r->n_dropped > MAX_DROPPED)
    fprintf(out, "            and %u more; --json lists all\n", r->n_dropped - MAX_DROPPED);
  fprintf(out, "ignored     the deadlocks, formulas and fairness of %s\n", r->specification);
}

void refined_write(const struct outcome *run, struct json *json) {
  const struct outcome_refinement *r = run->refinement;
  if (r == NULL) {
    json_put_null(json, "refinement");
    return;
  }
  json_open_object(json, "refinement", false);
  json_put_string(json, "specification", r->specification);
  json_put_bool(json, "lines", r->observes_lines);
  json_put_strings(json, "shown", r->shown, r->n_shown);
  json_put_strings(json, "hidden", r->hidden, r->n_hidden);
  json_open_array(json, "dropped", true);
  for (uint32_t i = 0; i < r->n_dropped; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "text", r->dropped[i]->text);
    steps_write_position(json, &r->dropped[i]->position);
    json_close_object(json);
  }
  json_close_array(json);
  json_close_object(json);
}
