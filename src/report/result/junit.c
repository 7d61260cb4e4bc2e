/* junit.c - an outcome as a JUnit XML report. See junit.h. */
#include "report/result/junit.h"

#include "report/format/outfile.h"
#include "report/format/xml.h"
#include "report/result/expected.h"

#include <stdlib.h>

struct test {
  const char *name, *message, *trail_file;
  enum outcome_verdict verdict;
  double seconds;
  uint32_t property; /* as in outcome_finding; TS_NONE: the test is not for one */
  const struct outcome_expectation *expectation; /* what the test stands for, or NULL */
};

/* A test for the verdict of the whole check answers for all properties. */
static bool concerns(const struct test *t, const struct outcome_finding *f) {
  return f->property == t->property || (t->expectation != NULL && t->property == TS_NONE);
}

static void write_attribute(const char *name, const char *value, FILE *out) {
  fprintf(out, " %s=\"", name);
  xml_put(out, value, UINT32_MAX);
  fputc('"', out);
}

static bool is_vacuous(const struct outcome *run, const struct test *t) {
  for (uint32_t i = 0; i < run->vacuity.n; i++)
    if (concerns(t, &run->vacuity.at[i]))
      return true;
  return false;
}

static bool fails(const struct outcome *run, const struct test *t) {
  return t->verdict == OUTCOME_VIOLATED || (run->vacuity.fails && is_vacuous(run, t));
}

/* Writes a line for each reason why the test's pass is vacuous. */
static void write_findings(const struct outcome *run, const struct test *t, FILE *out) {
  for (const struct outcome_finding *f = run->vacuity.at;
       is_vacuous(run, t) && f < run->vacuity.at + run->vacuity.n; f++) {
    if (!concerns(t, f))
      continue;
    fputs("\nvacuous: ", out);
    xml_put(out, f->text, UINT32_MAX);
    if (f->position.file != NULL) {
      fputs(" (", out);
      xml_put(out, f->position.file, UINT32_MAX);
      fprintf(out, ":%u)", f->position.line);
    }
  }
}

static void write_test(const struct outcome *run, const struct test *t, FILE *out) {
  const char *element = fails(run, t) ? "failure" : "error";
  fputs("    <testcase", out);
  write_attribute("classname", run->model, out);
  write_attribute("name", t->name, out);
  fprintf(out, " time=\"%.3f\">\n", t->seconds);
  if (t->verdict == OUTCOME_VERIFIED && fails(run, t)) {
    fputs("      <failure type=\"vacuous\" message=\"it holds only vacuously\">", out);
  } else if (t->verdict == OUTCOME_VERIFIED) {
    element = "system-out";
    fputs("      <system-out>", out);
  } else if (t->expectation != NULL) {
    fprintf(out, "      <%s type=\"unexpected\" message=\"%s, but should be %s\">", element,
            outcome_verdict_name(t->expectation->found),
            outcome_verdict_name(t->expectation->expected));
  } else {
    fprintf(out, "      <%s type=\"%s\"", element, outcome_verdict_name(t->verdict));
    write_attribute("message", t->message, out);
    fputc('>', out);
  }
  xml_put(out, t->message, UINT32_MAX);
  if (t->trail_file != NULL) {
    fputs("; see ", out);
    xml_put(out, t->trail_file, UINT32_MAX);
  }
  write_findings(run, t, out);
  fprintf(out, "</%s>\n    </testcase>\n", element);
}

/* True if an extra test must carry the overall verdict, because no other test shows it. */
static bool needs_overall(const struct outcome *run) {
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (run->claim[i].verdict == run->verdict)
      return false;
  for (uint32_t i = 0; i < run->n_answers; i++)
    if (run->verdict == OUTCOME_VERIFIED || run->answer[i].answer == NULL)
      return false;
  return true;
}

/* True if the tests are the expectations. The usual ones serve if the whole check is only
 * expected to be verified. */
static bool tests_expectations(const struct outcome *run) {
  const struct outcome_expectation *e = run->expectations.at;
  return run->expectations.n > 1 ||
         (run->expectations.n == 1 && (e->name != NULL || e->expected != OUTCOME_VERIFIED));
}

/* Test i: an expectation; or else a claim, a query, or, after those, the overall test. */
static struct test result_of(const struct outcome *run, uint32_t i, const char *sentence) {
  if (tests_expectations(run)) {
    const struct outcome_expectation *e = &run->expectations.at[i];
    return (struct test){e->name != NULL ? e->name : "verdict",
                         e->sentence != NULL ? e->sentence : sentence,
                         e->trail_file,
                         expected_result(e),
                         i == 0 ? run->totals.search_seconds : 0,
                         e->property,
                         e};
  }
  if (i < run->n_claims) {
    const struct outcome_claim *c = &run->claim[i];
    return (struct test){c->description, c->sentence, c->trail_file, c->verdict,
                         c->seconds,     i,           NULL};
  }
  if (i < run->n_claims + run->n_answers) {
    const struct outcome_answer *a = &run->answer[i - run->n_claims];
    return (struct test){a->id, a->answer != NULL ? a->answer : a->reason,
                         NULL,  a->answer != NULL ? OUTCOME_VERIFIED : OUTCOME_INCONCLUSIVE,
                         0,     TS_NONE,
                         NULL};
  }
  return (struct test){run->result == NULL ? "model" : OUTCOME_SAFETY_TITLE,
                       sentence,
                       run->trail_file,
                       run->verdict,
                       run->totals.search_seconds,
                       run->n_claims == 0 ? 0 : TS_NONE,
                       NULL};
}

/* A pass is an error if --fail-vacuous was cut short. */
static struct test test_of(const struct outcome *run, uint32_t i, const char *sentence) {
  struct test t = result_of(run, i, sentence);
  if (run->vacuity.is_cut && t.verdict == OUTCOME_VERIFIED && !fails(run, &t)) {
    t.verdict = OUTCOME_INCONCLUSIVE;
    t.message = OUTCOME_VACUITY_CUT;
    t.expectation = NULL;
  }
  return t;
}

/* Writes the first n tests. */
static void write_suite(const struct outcome *run, uint32_t n, const char *sentence,
                        FILE *out) {
  uint32_t failures = 0, errors = 0;
  for (uint32_t i = 0; i < n; i++) {
    const struct test test = test_of(run, i, "");
    if (fails(run, &test))
      failures++;
    if (test.verdict != OUTCOME_VIOLATED && test.verdict != OUTCOME_VERIFIED)
      errors++;
  }
  fputs("  <testsuite", out);
  write_attribute("name", run->model, out);
  fprintf(out, " tests=\"%u\" failures=\"%u\" errors=\"%u\" skipped=\"0\" time=\"%.3f\">\n", n,
          failures, errors, run->totals.seconds);
  for (uint32_t i = 0; i < n; i++) {
    const struct test test = test_of(run, i, sentence);
    write_test(run, &test, out);
  }
  fputs("  </testsuite>\n", out);
}

void junit_write_suite(const struct outcome *run, FILE *out) {
  const uint32_t n = tests_expectations(run)
                         ? run->expectations.n
                         : run->n_claims + run->n_answers + (needs_overall(run) ? 1 : 0);
  char *sentence = outcome_text(run, outcome_print_sentence);
  write_suite(run, n, sentence == NULL ? "" : sentence, out);
  free(sentence);
}

/* Opens the report with the prefix by which Cairn recognises a file that it may overwrite. */
void junit_begin(FILE *out) {
  fprintf(out, "%s>\n", outfile_junit.prefix[0]);
}

void junit_end(FILE *out) {
  fputs("</testsuites>\n", out);
}

void junit_write(const struct outcome *run, FILE *out) {
  junit_begin(out);
  junit_write_suite(run, out);
  junit_end(out);
}

void junit_write_claims(const struct outcome *run, FILE *out) {
  junit_begin(out);
  write_suite(run, run->n_claims, "", out);
  junit_end(out);
}
