/* unreached_text.c - the two lists of statements that never ran, as text.
 *
 * One disabled guard can leave hundreds of statements unreached, in each call of an inline. So
 * the short form names only the first statement of each stretch, once for all calls, and fits
 * on a screen. The shortest form has a count, and the first few statements.
 */
#include "report/result/unreached.h"

#include "report/format/number.h"

#include <string.h>

enum {
  MAX_LINES = 11, /* lines of each list, with its headings */
  FEW_LINES = 3,  /* lines of each list in the shortest form */
  MAX_CALLS = 6   /* calls named on one line */
};

struct list {
  const struct ts_notes *notes;
  FILE *out;
  const char *heading;
  enum outcome_unreached form;
  const char *process; /* the process in the last heading, or NULL */
  uint32_t n_lines;
  uint32_t n_shown; /* statements; each call counts */
  /* The statement whose line is not printed yet, or NULL, and the lines of its calls. */
  const struct ts_statement *pending;
  uint32_t n_calls, n_call_lines, call_line[MAX_CALLS];
  bool has_more_call_lines;
};

/* True for an end that no statement leads to, as in a process that loops forever. */
static bool is_idle_end(const struct ts_notes *notes, const struct ts_statement *s) {
  for (uint32_t i = 0; s->is_end && i < notes->n_statements; i++)
    if (notes->statement[i].to == s->from && !notes->statement[i].is_end)
      return false;
  return s->is_end && !s->is_initial;
}

static void print_line(const struct ts_statement *s, const uint32_t *call_line, uint32_t n,
                       bool has_more, FILE *out) {
  fprintf(out, "  %s:%u  %s", s->position.file, s->position.line,
          s->is_end ? "the process ends" : s->text);
  if (s->call_site.file != NULL) {
    fprintf(out, "  (called at line%s", number_plural(n));
    for (uint32_t i = 0; i < n; i++)
      fprintf(out, "%s %u", i > 0 ? "," : "", call_line[i]);
    fputs(has_more ? ", ...)" : ")", out);
  }
  fputc('\n', out);
}

void unreached_print_statement(const struct ts_statement *s, FILE *out) {
  print_line(s, &s->call_site.line, 1, false, out);
}

static void print_pending(struct list *l) {
  const struct ts_statement *s = l->pending;
  l->pending = NULL;
  if (s == NULL)
    return;
  const bool is_few = l->form == OUTCOME_FEW_UNREACHED;
  const bool needs_heading =
      !is_few && (l->process == NULL || strcmp(l->process, s->process) != 0);
  l->n_lines += needs_heading ? 2 : 1;
  if (l->form != OUTCOME_ALL_UNREACHED && l->n_lines > (is_few ? FEW_LINES : MAX_LINES))
    return;
  if (needs_heading)
    fprintf(l->out, "%s%s in %s\n", l->process == NULL ? "\n" : "", l->heading, s->process);
  l->process = s->process;
  l->n_shown += l->n_calls;
  print_line(s, l->call_line, l->n_call_lines, l->has_more_call_lines, l->out);
}

static bool differ_only_in_call(const struct ts_statement *s, const struct ts_statement *t) {
  return s->call != t->call && s->position.line == t->position.line &&
         s->position.column == t->position.column &&
         strcmp(s->position.file, t->position.file) == 0 && strcmp(s->process, t->process) == 0;
}

/* The calls of one statement come one after the other, by line. */
static void add_statement(void *list, const struct ts_statement *s) {
  struct list *l = list;
  if (is_idle_end(l->notes, s))
    return;
  if (l->form == OUTCOME_ALL_UNREACHED || l->pending == NULL ||
      !differ_only_in_call(l->pending, s)) {
    print_pending(l);
    l->pending = s;
    l->n_calls = l->n_call_lines = 0;
    l->has_more_call_lines = false;
  }
  l->n_calls++;
  if (l->n_call_lines > 0 && l->call_line[l->n_call_lines - 1] == s->call_site.line)
    return;
  if (l->n_call_lines < MAX_CALLS)
    l->call_line[l->n_call_lines++] = s->call_site.line;
  else
    l->has_more_call_lines = true;
}

struct count {
  const struct ts_notes *notes;
  uint32_t n;
};

static void count_statement(void *count, const struct ts_statement *s) {
  struct count *c = count;
  if (!is_idle_end(c->notes, s))
    c->n++;
}

/* True if it printed anything. */
static bool print_list(const struct outcome *run, enum unreached_kind kind,
                       enum outcome_unreached form, FILE *out) {
  struct list l = {.notes = ts_notes(run->shape),
                   .out = out,
                   .heading = kind == UNREACHED ? "unreached" : "never possible",
                   .form = form};
  struct count all = {.notes = l.notes};
  unreached_each(run, kind, count_statement, &all);
  const bool lists_all =
      form == OUTCOME_ALL_UNREACHED || (form == OUTCOME_FEW_UNREACHED && all.n <= FEW_LINES);
  if (form == OUTCOME_FEW_UNREACHED && all.n > 0)
    fprintf(out, "%s %s %s%s\n", number_grouped(all.n).at,
            all.n == 1 ? "statement is" : "statements are", l.heading,
            all.n <= FEW_LINES ? "" : ", among them");
  unreached_each(run, kind == UNREACHED && !lists_all ? UNREACHED_FIRST : kind, add_statement,
                 &l);
  print_pending(&l);
  if (form != OUTCOME_FEW_UNREACHED && all.n > l.n_shown)
    fprintf(out, "%s%s more %s %s; --details lists all\n", l.process == NULL ? "\n" : "",
            number_grouped(all.n - l.n_shown).at,
            all.n - l.n_shown == 1 ? "statement is" : "statements are", l.heading);
  return all.n > 0;
}

bool outcome_print_unreached(const struct outcome *run, enum outcome_unreached form,
                             FILE *out) {
  run = unreached_source(run);
  if (!unreached_is_known(run))
    return false;
  const bool has_unreached = print_list(run, UNREACHED, form, out);
  const bool has_impossible = print_list(run, UNREACHED_NEVER_POSSIBLE, form, out);
  const char *gap = form == OUTCOME_FEW_UNREACHED ? "" : "\n";
  if (run->abstracted != NULL)
    fprintf(out,
            "%sunder abstraction, unreached statements and vacuous passes may go unnoticed\n",
            gap);
  else if (run->may_omit_unreached)
    fprintf(
        out,
        "%sunder symmetry, unreached statements may go unnoticed; --reduce none finds all\n",
        gap);
  return has_unreached || has_impossible || run->may_omit_unreached;
}
