/* properties.c - the table that has a row for each property of a verification. */
#include "report/format/number.h"
#include "report/outcome.h"

#include "base/clean.h"
#include "base/utf8.h"

#include <string.h>

static const char *title_of(const struct outcome_claim *c) {
  return c->name == NULL ? OUTCOME_SAFETY_TITLE : c->description;
}

static int widest_property(const struct outcome *run) {
  int width = 0;
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const int own = utf8_width(title_of(&run->claim[i]));
    width = MAX_OF(own, width);
  }
  return width;
}

static const char *word_of(const struct outcome_claim *c) {
  return c->is_undecided ? "undecided" : outcome_verdict_name(c->verdict);
}

void outcome_print_properties(const struct outcome *run, FILE *out, bool color) {
  const int width = widest_property(run);
  size_t word = 0;
  for (uint32_t i = 0; i < run->n_claims; i++)
    word = MAX_OF(strlen(word_of(&run->claim[i])), word);
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    fprintf(out, "%s%*s  ", title_of(c), width - utf8_width(title_of(c)), "");
    if (c->is_undecided)
      fputs("undecided: ", out);
    else
      outcome_print_word(c->verdict, out, color);
    fprintf(out, "%*s%s%s", (int)(word - strlen(word_of(c))), "",
            c->is_undecided ? "its search ended at this error: " : "", c->sentence);
    fputs(outcome_claim_remark(run, c), out);
    if (c->verdict != OUTCOME_INCONCLUSIVE && c->error == SEARCH_NO_ERROR && !c->has_trail)
      fputs(audit_summary_caveat(&run->audit), out);
    if (c->is_implied && c->verdict == OUTCOME_VERIFIED)
      fputs("; deadlocks were not checked", out);
    if (c->trail_file != NULL)
      fprintf(out, "; see %s", clean_name(c->trail_file).at);
    fputc('\n', out);
  }
}

void outcome_print_totals(const struct outcome *run, FILE *out) {
  const struct outcome_totals *t = &run->totals;
  fprintf(out, "%-*s  %s state%s and %s event%s in %s search%s, %s\n", widest_property(run),
          "total", number_count(t->states).at, number_plural(t->states),
          number_grouped(t->events).at, number_plural(t->events),
          number_grouped(t->searches).at, t->searches == 1 ? "" : "es",
          number_seconds(t->seconds).at);
}

void outcome_print_witnesses(const struct outcome *run, const char *gap, FILE *out) {
  for (uint32_t i = 0, n = 0; i < run->n_claims; i++) {
    if (run->claim[i].witness_command == NULL)
      continue;
    if (n++ == 0)
      fprintf(out, "%sthis shows how to get there:\n", gap);
    fprintf(out, "%s\n", run->claim[i].witness_command);
  }
}
