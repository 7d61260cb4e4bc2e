/* vacuous.c - reports why properties that were verified say less than they seem to. See
 * vacuous.h. */
#include "report/result/vacuous.h"

#include "report/format/style.h"
#include "report/trail/steps_label.h"

enum { MAX_LINES = 8 };

/* NULL for safety. */
static const struct outcome_claim *claim_of(const struct outcome *run,
                                            const struct outcome_finding *f) {
  return f->kind != OUTCOME_ASSERTION && f->property < run->n_claims &&
                 run->claim[f->property].name != NULL
             ? &run->claim[f->property]
             : NULL;
}

static void print_finding(const struct outcome_finding *f, FILE *out) {
  fputs(f->text, out);
  if (f->position.file != NULL)
    fprintf(out, " (%s:%u)", f->position.file, f->position.line);
}

void vacuous_print(const struct outcome *run, const char *head, bool color, FILE *out) {
  const struct outcome_vacuity *v = &run->vacuity;
  for (uint32_t i = 0; i < v->n && i <= MAX_LINES; i++) {
    const struct outcome_claim *claim = claim_of(run, &v->at[i]);
    fprintf(out, "%s%svacuous%s: ", head, style_on(color, v->fails ? STYLE_BAD : STYLE_WARN),
            style_off(color));
    if (i == MAX_LINES && v->n > MAX_LINES + 1) {
      fprintf(out, "%u more reasons; --json lists all\n", v->n - i);
      continue;
    }
    if (claim != NULL)
      fprintf(out, "%s: ", claim->description);
    print_finding(&v->at[i], out);
    fputc('\n', out);
  }
}

void vacuous_write(const struct outcome *run, struct json *json) {
  static const char *const kind[] = {"condition", "initial-state", "label", "assertion",
                                     "unmatched"};
  const struct outcome_vacuity *v = &run->vacuity;
  json_open_object(json, "vacuity", false);
  json_put_bool(json, "complete", v->is_complete);
  json_open_array(json, "findings", false);
  for (uint32_t i = 0; i < v->n; i++) {
    const struct outcome_finding *f = &v->at[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "kind", kind[f->kind]);
    json_put_string(json, "claim", claim_of(run, f) == NULL ? NULL : claim_of(run, f)->name);
    json_put_string(json, "message", f->text);
    steps_write_position(json, &f->position);
    json_close_object(json);
  }
  json_close_array(json);
  json_close_object(json);
}
