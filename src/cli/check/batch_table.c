/* batch_table.c - the table with a row for each model, size or listed check. */
#include "cli/check/batch_table.h"

#include "driver/load/loader.h"

#include "base/utf8.h"
#include "report/format/number.h"
#include "report/format/style.h"

#include <string.h>

static uint32_t count_vacuous(const struct batch *s) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n; i++)
    if (s->reply[i].head.is_vacuous)
      n++;
  return n;
}

static uint32_t count_failed(const struct batch *s) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n; i++)
    if (s->reply[i].head.status != 0)
      n++;
  return n;
}

static void print_row(const struct batch *s, uint32_t i, int width) {
  static const char *const style[] = {[OUTCOME_VERIFIED] = STYLE_GOOD,
                                      [OUTCOME_VIOLATED] = STYLE_BAD,
                                      [OUTCOME_INCONCLUSIVE] = STYLE_WARN,
                                      [OUTCOME_REJECTED] = STYLE_BAD};
  const struct child_head *head = &s->reply[i].head;
  const bool color = loaded_color(s->o, stdout), varies = s->sizes.n > 0;
  printf("%s%*s  ", s->reply[i].label, width - utf8_width(s->reply[i].label), "");
  if (batch_is_test(s))
    printf("%s%s%s  %-12s", style_on(color, head->status == 0 ? STYLE_GOOD : STYLE_BAD),
           head->status == 0 ? "passed" : "FAILED", style_off(color),
           outcome_verdict_name(head->verdict));
  else
    printf("%s%-12s%s", style_on(color, style[head->verdict]),
           outcome_verdict_name(head->verdict), style_off(color));
  if (head->searched)
    printf("  %13s  %9s",
           (varies && head->largest > head->stored ? number_count(head->largest) : head->states)
               .at,
           number_seconds(head->seconds).at);
  else
    printf("  %13s  %9s", "-", "-");
  if (varies)
    printf("  %10s%s", head->searched ? number_bytes(head->resident).at : "-",
           head->is_reduced ? "  reduced" : "");
  if (batch_is_test(s) && *s->reply[i].words != '\0')
    printf("  %s", s->reply[i].words);
  else if (!batch_is_test(s) && *s->reply[i].text[CHILD_UNMET] != '\0')
    fputs("  unexpected", stdout);
  puts(head->is_vacuous ? "  vacuous" : "");
}

/* Prints what stands under a row. What makes a pass vacuous is not repeated for each size. */
static void print_details(const struct batch *s, uint32_t i) {
  const struct child *reply = &s->reply[i];
  const char *remarks = reply->text[CHILD_REMARKS];
  const bool fails =
      batch_is_test(s) ? reply->head.status != 0 : reply->head.verdict != OUTCOME_VERIFIED;
  fputs(reply->text[CHILD_UNMET], stdout);
  if (fails && reply->text[CHILD_SENTENCE][0] != '\0')
    printf("    %s\n", reply->text[CHILD_SENTENCE]);
  if (fails && reply->command != NULL)
    printf("    %s\n", reply->command);
  if (fails && reply->text[CHILD_TRAIL_COMMAND][0] != '\0')
    printf("    %s\n", reply->text[CHILD_TRAIL_COMMAND]);
  fputs(reply->text[CHILD_WITNESSES], stdout);
  if (s->sizes.n == 0 || i == 0 || strcmp(remarks, reply[-1].text[CHILD_REMARKS]) != 0)
    fputs(remarks, stdout);
  for (const char *line = reply->text[CHILD_PROFILE];
       *line != '\0' && (fails || !batch_is_test(s));) {
    const int n = (int)strcspn(line, "\n");
    printf("    %.*s\n", n, line);
    line += n + (line[n] == '\n' ? 1 : 0);
  }
}

static void print_test_counts(const struct batch *s) {
  printf("\n%u check%s: %u passed", s->n_all, number_plural(s->n_all), s->n - count_failed(s));
  if (count_failed(s) > 0)
    printf(", %u failed", count_failed(s));
  if (s->n < s->n_all)
    printf(", %u not run", s->n_all - s->n);
  if (count_vacuous(s) > 0)
    printf("; %u with a vacuous pass", count_vacuous(s));
  if (s->n_unlisted > 0)
    printf("; %u model%s no check", s->n_unlisted, s->n_unlisted == 1 ? " lists" : "s list");
  putchar('\n');
}

static void print_counts(const struct batch *s) {
  static const enum outcome_verdict all[] = {OUTCOME_VERIFIED, OUTCOME_VIOLATED,
                                             OUTCOME_INCONCLUSIVE, OUTCOME_REJECTED};
  const char *mark = ": ";
  printf("\n%u %s%s", s->n_all, s->sizes.n > 0 ? "size" : "model", number_plural(s->n_all));
  for (uint32_t k = 0; k < sizeof all / sizeof *all; k++) {
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->n; i++)
      if (s->reply[i].head.verdict == all[k])
        n++;
    if (n > 0) {
      printf("%s%u %s", mark, n, outcome_verdict_name(all[k]));
      mark = ", ";
    }
  }
  if (s->n < s->n_all)
    printf("%s%u not checked", mark, s->n_all - s->n);
  if (count_vacuous(s) > 0)
    printf("; %u with a vacuous pass", count_vacuous(s));
  if (s->o->value[OPTION_EXPECT].given)
    printf("; %u as expected", s->n - count_failed(s));
  putchar('\n');
}

void batch_print_rows(struct batch *s) {
  const bool varies = s->sizes.n > 0, is_test = batch_is_test(s);
  if (s->width == 0) {
    s->width = 5;
    for (uint32_t i = 0; i < s->n_all; i++)
      if (utf8_width(s->reply[i].label) > s->width)
        s->width = utf8_width(s->reply[i].label);
    printf("%s%-*s  %s%-12s  %13s  %9s%s\n", s->o->value[OPTION_STATS].given ? "\n" : "",
           s->width,
           varies    ? "size"
           : is_test ? "check"
                     : "model",
           is_test ? "result  " : "", "verdict", "states", "time",
           varies    ? "      memory"
           : is_test ? "  options"
                     : "");
  }
  for (; s->n_printed < s->n; s->n_printed++) {
    print_row(s, s->n_printed, s->width);
    if (!s->o->value[OPTION_QUIET].given)
      print_details(s, s->n_printed);
  }
}

void batch_print_table(struct batch *s) {
  batch_print_rows(s);
  if (s->sizes.n > 0)
    sizes_print_estimate(&s->sizes, s->reply, s->n);
  (batch_is_test(s) ? print_test_counts : print_counts)(s);
}
