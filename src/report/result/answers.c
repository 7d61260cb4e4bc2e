/* answers.c - prints the answers to queries about a Petri net. */
#include "report/format/number.h"
#include "report/outcome.h"

#include "base/clean.h"

#include <ctype.h>
#include <string.h>

void outcome_print_answer(const struct outcome_answer *a, FILE *out) {
  fprintf(out, "%s%s ", a->is_statistic ? "" : "FORMULA ", a->id);
  if (a->answer == NULL) {
    fputs("CANNOT_COMPUTE\n", out);
    return;
  }
  fprintf(out, "%s TECHNIQUES ", a->answer);
  for (const char *c = a->technique; *c != '\0'; c++)
    fputc(*c == '-' ? '_' : toupper((unsigned char)*c), out);
  fputc('\n', out);
}

void outcome_print_answers(const struct outcome *run, FILE *out) {
  for (uint32_t i = 0; i < run->n_answers; i++)
    if (!run->answer[i].is_printed)
      outcome_print_answer(&run->answer[i], out);
}

/* Consecutive queries with the same reason share a line. */
void outcome_print_answer_notes(const struct outcome *run, FILE *out) {
  const char *reason = NULL;
  for (uint32_t i = 0, n = 0; i <= run->n_answers; i++) {
    const char *next = i < run->n_answers ? run->answer[i].reason : "";
    if (next != NULL && reason != NULL && strcmp(next, reason) != 0) {
      fprintf(out, "unanswered  %s formula%s: %s\n", number_grouped(n).at, number_plural(n),
              reason);
      n = 0;
    }
    if (next != NULL)
      n++;
    reason = next != NULL ? next : reason;
  }
  for (uint32_t i = 0; i < run->n_answers; i++)
    if (run->answer[i].trail_file != NULL)
      fprintf(out, "witness     %s: %s\n", run->answer[i].id,
              clean_name(run->answer[i].trail_file).at);
}
