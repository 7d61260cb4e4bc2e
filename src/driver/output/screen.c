/* screen.c - the end of a report on a terminal. See screen.h.
 *
 * The reader's questions give the order: did it pass (the *head*), why not (the *body*), and
 * what about each property, and what next (the *foot*). The foot is always whole, and the head
 * shortens only its answers. The body begins with what matters most, and gets the other lines.
 */
#include "driver/output/screen.h"

#include "base/capture.h"
#include "base/terminal.h"
#include "report/result/asked.h"
#include "report/result/cuts.h"
#include "report/result/expected.h"
#include "report/result/refined.h"
#include "report/result/vacuous.h"
#include "report/result/weak_memory.h"
#include "report/trail/why.h"

#include <stdlib.h>
#include <string.h>

/* The room for a cause below a row of a table, which indents it. */
enum { CAUSE_ROWS = 12, CAUSE_COLUMNS = 76 };

enum {
  MIN_BODY = 6,    /* lines, even if the head then leaves the screen */
  MIN_REMARKS = 2, /* the same without a counterexample, below shortened answers */
  RESUME_LINES = 3 /* of the note that follows the report, rerun_print_resume() */
};

struct screen {
  const struct outcome *run;
  const struct rerun *rerun;
  const struct steps *steps;
  uint32_t columns;
  bool color;
  enum asked_length answers;
};

static void print_head(const struct screen *s, FILE *out) {
  asked_print_with_verdict(s->run, s->answers, s->color, out);
}

static void print_cause(const struct screen *s, FILE *out) {
  struct steps steps = *s->steps;
  steps.out = out;
  steps.number_width = 0;
  why_print_cause(s->run->why, &steps);
  outcome_print_lasso_hint(s->run, 2, out);
}

static void print_body(const struct screen *s, FILE *out) {
  if (s->steps != NULL)
    print_cause(s, out);
  weak_memory_print_plain(s->run, out);
  vacuous_print(s->run, "", s->color, out);
  cuts_print(s->run, "", out);
  refined_print(s->run, out);
  if (s->run->audit.failure != NULL)
    audit_summary_print(&s->run->audit, out);
  const struct outcome searched = outcome_for_stats(s->run);
  outcome_print_advice(&searched, out);
  outcome_print_unreached(s->run, OUTCOME_FEW_UNREACHED, out);
}

/* A command that repeats the search would replace a checkpoint, or miss a piped model. A
 * question about weak memory has its own commands. */
static void print_foot(const struct screen *s, FILE *out) {
  const struct outcome *run = s->run;
  const struct rerun *r = s->rerun;
  const bool has_trail = s->steps != NULL && run->trail_file != NULL;
  const bool repeats = !has_trail && run->checkpoints.written == 0 && r->from_resume == NULL &&
                       !r->model_is_piped && !weak_memory_has_question(run);
  fputc('\n', out);
  outcome_print_overview(run, (struct outcome_overview){s->columns, s->color, !repeats}, out);
  outcome_print_witnesses(run, "", out);
  if (has_trail)
    fprintf(out, "this shows the run above again%s:\n%s\n",
            r->model_is_piped ? ", with the model on standard input" : "", r->trail_command);
  if (repeats)
    fprintf(out, "this shows more:\n%s--details\n", r->check_command);
  weak_memory_print_question(run, r->check_command, out);
  expected_print(run, s->color, out);
}

/* The text of a part, which the caller frees; NULL if memory has run out. */
static char *text_of(const struct screen *s, void (*print)(const struct screen *, FILE *)) {
  struct capture part;
  if (capture_open(&part))
    print(s, part.out);
  return capture_close(&part);
}

static uint32_t height_of(const struct screen *s,
                          void (*print)(const struct screen *, FILE *)) {
  char *text = text_of(s, print);
  const uint32_t height = text == NULL ? 0 : terminal_height(text, strlen(text), s->columns);
  free(text);
  return height;
}

/* Prints as many of the lines as take at most `rows` rows, with one that says what is missing.
 * A heading is left out together with its items. */
static void print_clipped(const struct screen *s, const char *text, uint32_t rows, FILE *out) {
  const size_t length = strlen(text);
  size_t n = length;
  if (terminal_height(text, length, s->columns) > rows) {
    n = 0;
    for (const char *end = strchr(text, '\n');
         end != NULL && terminal_height(text, (size_t)(end + 1 - text), s->columns) < rows;
         end = strchr(end + 1, '\n'))
      n = end > text && end[-1] == ':' ? n : (size_t)(end + 1 - text);
  }
  fwrite(text, 1, n, out);
  if (n < length)
    fputs("  … and more, which --details shows\n", out);
}

void screen_print_cause(const struct outcome *run, const struct steps *steps, FILE *out) {
  const struct screen s = {.run = run, .steps = steps, .columns = CAUSE_COLUMNS};
  char *text = text_of(&s, print_cause);
  if (text != NULL)
    print_clipped(&s, text, steps->is_unfolded ? UINT32_MAX : CAUSE_ROWS, out);
  free(text);
}

void screen_print(const struct loaded *l, const struct outcome *run, const struct rerun *rerun,
                  const struct steps *steps, FILE *out) {
  struct screen s = {run,         rerun, steps, terminal_columns(out), config_color(l->o, out),
                     ASKED_SCREEN};
  const uint32_t rows = terminal_rows(out), head = height_of(&s, print_head);
  const uint32_t foot = height_of(&s, print_foot) + 1 /* the prompt */ +
                        (rerun->from_write != NULL ? RESUME_LINES : 0);
  char *body = text_of(&s, print_body);
  const uint32_t wanted = body == NULL ? 0 : terminal_height(body, strlen(body), s.columns);
  if (head + MIN_OF(wanted, MIN_BODY) + foot > rows)
    s.answers = ASKED_BRIEF;
  const uint32_t taken = height_of(&s, print_head) + foot;
  const uint32_t least = steps == NULL && taken < head + foot ? MIN_REMARKS : MIN_BODY;
  print_head(&s, out);
  if (body != NULL)
    print_clipped(&s, body, rows > taken + least ? rows - taken : least, out);
  else
    print_body(&s, out);
  free(body);
  print_foot(&s, out);
}
