/* expected.c - the expectations of an outcome, as text and as JSON. See expected.h. */
#include "report/result/expected.h"

#include "report/format/json.h"
#include "report/format/style.h"

static const char *subject_of(const struct outcome_expectation *e) {
  return e->name == NULL ? "the check" : e->name;
}

void expected_print_unmet(const struct outcome *run, const char *indent, bool color,
                          FILE *out) {
  for (uint32_t i = 0; i < run->expectations.n; i++) {
    const struct outcome_expectation *e = &run->expectations.at[i];
    if (e->is_met && e->instead != NULL)
      fprintf(out, "%snote: the violation is not of a claim, but: %s\n", indent, e->instead);
    if (e->is_met)
      continue;
    fprintf(out, "%s%sunexpected%s: %s ", indent, style_on(color, STYLE_BAD), style_off(color),
            subject_of(e));
    if (e->found == e->expected)
      fputs("was interrupted\n", out);
    else if (e->instead != NULL)
      fputs("stops at a model error, but should violate a property that it names\n", out);
    else
      fprintf(out, "is %s, but should be %s%s\n", outcome_verdict_name(e->found),
              outcome_verdict_name(e->expected),
              e->is_implied ? ", since no --expect names it" : "");
  }
}

void expected_print(const struct outcome *run, bool color, FILE *out) {
  expected_print_unmet(run, "", color, out);
  if (run->expectations.n == 0 || expected_verdict(run) != OUTCOME_VERIFIED)
    return;
  fprintf(out, "%sas expected%s", style_on(color, STYLE_GOOD), style_off(color));
  for (uint32_t i = 0; i < run->expectations.n && !run->expectations.at[i].is_implied; i++)
    fprintf(out, "%s %s is %s", i == 0 ? ":" : ",", subject_of(&run->expectations.at[i]),
            outcome_verdict_name(run->expectations.at[i].found));
  fputs(run->vacuity.fails && run->vacuity.n > 0 ? "; but a pass is vacuous\n" : "\n", out);
}

void expected_write(const struct outcome *run, struct json *json) {
  json_open_array(json, "expectations", run->expectations.n == 0);
  for (uint32_t i = 0; i < run->expectations.n; i++) {
    const struct outcome_expectation *e = &run->expectations.at[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "property", e->name);
    json_put_string(json, "expected", outcome_verdict_name(e->expected));
    json_put_string(json, "found", outcome_verdict_name(e->found));
    json_put_bool(json, "met", e->is_met);
    json_close_object(json);
  }
  json_close_array(json);
}
