/* overview.c - the table at the end of a report on a terminal: a short line for each property,
 * one for those that were not checked, and one of statistics.
 *
 * The verdict stands above it, so a line leaves out what that says.
 */
#include "report/format/number.h"
#include "report/format/style.h"
#include "report/outcome.h"
#include "report/result/fairness.h"
#include "report/trail/cycle.h"
#include "ts/fairness.h"

#include "base/clean.h"
#include "base/utf8.h"

#include <string.h>

/* In columns. The lines below the properties are aligned only with titles up to MAX_LABEL. */
enum { MAX_TITLE = 34, MAX_LABEL = 20, TITLE_BYTES = 4 * MAX_TITLE + 8 };
/* What follows a verdict is cut to the line, but keeps at least MIN_DETAIL columns. */
enum { MIN_DETAIL = 28, DETAIL_BYTES = 1000 };
static const char not_checked[] = "not checked";

struct table {
  const struct outcome *run;
  struct outcome_overview how;
  FILE *out;
  int title_width, word_width;
  int label_width; /* applies to the lines below the properties */
};

struct title {
  char at[TITLE_BYTES];
};

/* The text after its first n characters. */
static const char *skip(const char *text, int n) {
  for (; *text != '\0' && (n > 0 || !utf8_begins(*text)); text++)
    n -= utf8_begins(*text) ? 1 : 0;
  return text;
}

/* Formulas often begin alike, so a long title loses its middle. */
static struct title title_of(const struct outcome *run, const struct outcome_claim *c) {
  const char *text = c->name != NULL           ? c->description
                     : run->components != NULL ? run->components
                                               : OUTCOME_SAFETY_TITLE;
  const int width = utf8_width(text);
  struct title title;
  if (width <= MAX_TITLE)
    snprintf(title.at, sizeof title.at, "%s", text);
  else
    snprintf(title.at, sizeof title.at, "%.*s…%s", (int)(skip(text, MAX_TITLE / 2) - text),
             text, skip(text, width - (MAX_TITLE / 2 - 1)));
  return title;
}

static const char *word_of(const struct outcome_claim *c) {
  return c->is_undecided ? "undecided" : outcome_verdict_name(c->verdict);
}

/* ---- what follows the verdict of a property ---- */

static bool is_vacuous(const struct outcome *run, const struct outcome_claim *c) {
  for (uint32_t i = 0; i < run->vacuity.n; i++) {
    const struct outcome_finding *f = &run->vacuity.at[i];
    if (f->kind == OUTCOME_ASSERTION
            ? c->name == NULL
            : f->property < run->n_claims && c == &run->claim[f->property])
      return true;
  }
  return false;
}

/* The caveats of a check that passes stand in its verdict. */
static void print_proof(const struct outcome *run, const struct outcome_claim *c, FILE *out) {
  const char *fairness = cycle_fairness_name(c->fairness);
  if (c->has_trail) {
    fprintf(out, "reached after %s step%s", number_grouped(c->length).at,
            number_plural(c->length));
    return;
  }
  if (run->verdict != OUTCOME_VERIFIED && c->caveats != NULL &&
      (*c->caveats != '\0' || *audit_summary_caveat(&run->audit) != '\0'))
    fputs("with caveats (see --details): ", out);
  if (is_vacuous(run, c))
    fprintf(out, "%svacuously%s: ", c->name == NULL ? "in part " : "",
            run->vacuity.fails ? ", so --fail-vacuous fails" : "");
  if (c->name == NULL)
    outcome_print_safety(run, out);
  else
    fputs("in every run", out);
  if (fairness != NULL)
    fprintf(out, " under %s fairness", fairness);
}

/* The trail's name is left out if it does not fit into `room` columns. */
static void print_violation(const struct outcome *run, const struct outcome_claim *c, int room,
                            FILE *out) {
  char text[100];
  if (c->error == SEARCH_NO_ERROR)
    snprintf(text, sizeof text, "it is not reachable");
  else if (c->stops)
    snprintf(text, sizeof text, "by a run that stops");
  else if (c->excluded_by != SEARCH_UNFAIR && ts_may_state_fairness(run->shape))
    snprintf(text, sizeof text, "by an %s run",
             c->fairness == SEARCH_STATED ? "infinite" : "unfair");
  else if (c->excluded_by != SEARCH_UNFAIR)
    snprintf(text, sizeof text, "by an unfair run (try --fairness %s)",
             cycle_fairness_name(c->excluded_by));
  else if (c->ends_in_deadlock)
    snprintf(text, sizeof text, "by a deadlock");
  else if (c->n_cycle > 0)
    snprintf(text, sizeof text, "by an infinite run");
  else
    snprintf(text, sizeof text, "%s%s",
             c->name != NULL                  ? ""
             : c->error == SEARCH_INVALID_END ? "deadlock"
                                              : search_error_name(c->error),
             c->name == NULL && c->has_trail ? " " : "");
  const size_t used = strlen(text);
  if (c->has_trail && c->n_cycle == 0)
    snprintf(text + used, sizeof text - used, "after %s step%s", number_grouped(c->length).at,
             number_plural(c->length));
  fputs(text, out);
  if (c->trail_file != NULL && (int)strlen(text) + 2 + utf8_width(c->trail_file) <= room)
    fprintf(out, ": %s", clean_name(c->trail_file).at);
}

static void print_open(const struct outcome_claim *c, FILE *out) {
  if (c->cannot_evaluate)
    fputs(c->is_shown ? "it cannot be evaluated: see above" : "it cannot be evaluated", out);
  else if (c->is_undecided)
    fprintf(out, "until the %s is fixed",
            c->error == SEARCH_ASSERTION ? "failed assertion" : "error of the model");
  else if (c->is_unsearched)
    fputs("not searched", out);
  else if (c->faultless != NULL)
    fputs("only deadlocks are undecided", out);
  else if (c->limit != SEARCH_NO_LIMIT && c->limit != SEARCH_STEP_LIMIT)
    fputs("no error so far", out);
  else if (c->is_shown)
    fputs("see above", out);
  else if (c->guess_option != NULL)
    fputs("the result rests on a guess", out);
  else if (c->is_bounded)
    fputs("no error within the bound on the buffers", out);
  else if (c->guarantee != SEARCH_EXACT && c->limit == SEARCH_NO_LIMIT && !c->has_trail)
    fputs("no error, but states may have been missed", out);
  else
    fputs(c->sentence, out);
}

/* The search for safety ends at its first error, which leaves its other parts open. */
static void print_detail(const struct outcome *run, const struct outcome_claim *c, int room,
                         FILE *out) {
  if (c->verdict == OUTCOME_VERIFIED)
    print_proof(run, c, out);
  else if (c->verdict != OUTCOME_VIOLATED)
    print_open(c, out);
  else if (!c->is_shown && (c->trail_file == NULL || c->trail_file != run->trail_file))
    print_violation(run, c, room, out);
  else if (c->name == NULL && !run->counted_all && run->components == NULL)
    fputs("see above; the search ended at this error", out);
  else
    fputs("see above", out);
}

/* ---- the table ---- */

static void print_row(const struct table *t, const struct outcome_claim *c) {
  const struct title title = title_of(t->run, c);
  const char *style = c->verdict == OUTCOME_VERIFIED   ? STYLE_GOOD
                      : c->verdict == OUTCOME_VIOLATED ? STYLE_BAD
                                                       : STYLE_WARN;
  fprintf(t->out, "%s%*s%s%-*s%s", title.at, t->title_width - utf8_width(title.at), "",
          style_on(t->how.color, style), t->word_width, word_of(c), style_off(t->how.color));
  const int left = (int)t->how.columns - t->title_width - t->word_width;
  const int room = MAX_OF(left, MIN_DETAIL);
  char detail[DETAIL_BYTES] = "";
  FILE *to = fmemopen(detail, sizeof detail - 1, "w");
  print_detail(t->run, c, room, to != NULL ? to : t->out);
  if (to != NULL)
    fclose(to);
  if (utf8_width(detail) > room)
    fprintf(t->out, "%.*s…\n", (int)(skip(detail, room - 1) - detail), detail);
  else
    fprintf(t->out, "%s\n", detail);
}

/* The verdict has the states of one search, unless it is a violation. */
static void print_statistics(const struct table *t) {
  const struct outcome_totals *all = &t->run->totals;
  fprintf(t->out, "%-*s", t->label_width, "statistics");
  if (all->searches > 1 || t->run->verdict == OUTCOME_VIOLATED)
    fprintf(t->out, "%s state%s%s, ", number_count(all->states).at, number_plural(all->states),
            all->searches > 1 ? " in all" : "");
  fprintf(t->out, "%s, %s%s\n", number_seconds(all->seconds).at,
          number_bytes(t->run->peak_resident).at,
          t->how.names_details ? " (more: --details)" : "");
}

/* Safety has no entry among the claims if it is the only property, or if the searches for
 * claims have decided it. False if it needs no such row. */
static bool find_safety(const struct outcome *run, struct outcome_claim *safety) {
  bool is_decided = run->n_claims == 0;
  *safety = (struct outcome_claim){.verdict = run->verdict,
                                   .limit = run->result->limit,
                                   .faultless = run->faultless,
                                   .is_shown = true};
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    if (c->name == NULL)
      return false;
    is_decided |= c->is_undecided
                      ? c->is_shown && !c->cannot_evaluate
                      : c->covers && !c->has_trail && run->verdict == OUTCOME_VERIFIED;
  }
  return is_decided;
}

static void widen(struct table *t, const struct outcome_claim *c) {
  const int title = utf8_width(title_of(t->run, c).at) + 2, word = (int)strlen(word_of(c)) + 2;
  t->title_width = MAX_OF(title, t->title_width);
  t->word_width = MAX_OF(word, t->word_width);
}

void outcome_print_overview(const struct outcome *run, struct outcome_overview how, FILE *out) {
  const int narrowest = (int)strlen(not_checked) + 2;
  struct table t = {.run = run, .how = how, .out = out, .title_width = narrowest};
  struct outcome_claim safety;
  const bool adds_safety = find_safety(run, &safety);
  if (adds_safety)
    widen(&t, &safety);
  for (uint32_t i = 0; i < run->n_claims; i++)
    widen(&t, &run->claim[i]);
  if (adds_safety)
    print_row(&t, &safety);
  for (uint32_t i = 0; i < run->n_claims; i++)
    print_row(&t, &run->claim[i]);
  char label[MAX_LABEL + 1];
  t.label_width = t.title_width <= MAX_LABEL ? t.title_width : narrowest;
  snprintf(label, sizeof label, "%-*s", t.label_width, "fairness");
  fairness_print(run, label, out);
  snprintf(label, sizeof label, "%-*s", t.label_width, not_checked);
  outcome_print_not_checked(run, label, true, out);
  print_statistics(&t);
}
