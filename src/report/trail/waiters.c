/* waiters.c - blocked processes and what they wait for, as text and as JSON.
 *
 * A waiter is a process in a deadlock, or one that is blocked throughout a cycle. An option is
 * one of its `blocked` entries.
 */
#include "report/trail/waiters.h"

#include "report/format/style.h"
#include "report/trail/roster.h"
#include "ts/describe/value.h"

#include <stdlib.h>
#include <string.h>

/* ---- instances that wait alike ---- */

static bool is_same_text(const char *a, const char *b) {
  return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static bool is_same_place(const struct ts_position *a, const struct ts_position *b) {
  return a->line == b->line && a->column == b->column && is_same_text(a->file, b->file);
}

/* True if the number at `at` belongs to the instance: it is an index in the sentence, or the
 * process's own number. */
static bool is_own_number(const struct ts_waiter *w, const char *sentence, const char *at) {
  const unsigned long number = strtoul(at, NULL, 10);
  char index[32];
  snprintf(index, sizeof index, "[%lu]", number);
  return strstr(sentence, index) != NULL || (w->owner != NULL && number == w->owner->pid);
}

/* True if the sentences of option i differ only in numbers that belong to their instances. Any
 * other difference may be the cause of the error. */
static bool have_same_reason(const struct ts_waiter *a, const struct ts_waiter *b, uint32_t i) {
  static const char digits[] = "0123456789";
  const char *of_a = a->blocked[i].sentence, *of_b = b->blocked[i].sentence;
  if (!roster_are_alike(of_a, of_b))
    return false;
  for (const char *x = of_a, *y = of_b; (x = strpbrk(x, digits)) != NULL;
       x += strspn(x, digits), y += strspn(y, digits)) {
    y = strpbrk(y, digits);
    if (strtoul(x, NULL, 10) != strtoul(y, NULL, 10) &&
        !(is_own_number(a, of_a, x) && is_own_number(b, of_b, y)))
      return false;
  }
  return true;
}

/* True if they wait at the same statements for the same reasons.
 * Without owners, as in DVE, each instance has a text of its own. */
static bool wait_alike(const struct ts_waiter *a, const struct ts_waiter *b) {
  if (!waiters_is_stuck(a) || !waiters_is_stuck(b) ||
      !roster_are_alike(a->process, b->process) || !is_same_text(a->label, b->label) ||
      a->n_blocked != b->n_blocked ||
      (a->owner != NULL && !is_same_place(&a->position, &b->position)))
    return false;
  for (uint32_t i = 0; i < a->n_blocked; i++)
    if (!have_same_reason(a, b, i) ||
        !roster_are_alike(a->blocked[i].statement, b->blocked[i].statement) ||
        (a->owner != NULL && a->blocked[i].call != b->blocked[i].call))
      return false;
  return true;
}

static const struct ts_waiter *earliest_alike(const struct ts_waiters *all,
                                              const struct ts_waiter *w) {
  const struct ts_waiter *first = all->at;
  while (first < w && !wait_alike(first, w))
    first++;
  return first;
}

/* The first waiter of this one's group, which may be itself. Waiting alike is not transitive,
 * so a waiter that is only like a later member of a group stays alone. */
static const struct ts_waiter *first_alike(const struct ts_waiters *all,
                                           const struct ts_waiter *w) {
  const struct ts_waiter *first = earliest_alike(all, w);
  return earliest_alike(all, first) == first ? first : w;
}

static bool is_member(const struct ts_waiters *all, const struct ts_waiter *first,
                      const struct ts_waiter *w) {
  return w == first || (wait_alike(first, w) && first_alike(all, w) == first);
}

/* Waiters that are alike. */
struct group {
  const struct ts_waiter *first;
  struct roster names;
  bool differs; /* what is printed about the first holds for the others with other numbers */
};

static struct group group_of(const struct ts_waiters *all, const struct ts_waiter *first) {
  struct group g = {.first = first};
  for (const struct ts_waiter *w = first; w < all->at + all->n; w++) {
    if (!is_member(all, first, w))
      continue;
    roster_add(&g.names, w->process);
    g.differs |= !is_same_place(&first->position, &w->position);
    for (uint32_t i = 0; i < w->n_blocked; i++)
      g.differs |= strcmp(first->blocked[i].sentence, w->blocked[i].sentence) != 0;
  }
  return g;
}

/* ---- text ---- */

enum { MAX_NAMED = 2 }; /* statements that share the only sentence of a process */

/* True if one sentence can stand for both options. */
static bool share_sentence(const struct ts_waiter *w, const struct ts_blocked *a,
                           const struct ts_blocked *b) {
  return a == b ||
         (w->owner != NULL && *a->sentence != '\0' && strcmp(a->sentence, b->sentence) == 0 &&
          a->call == b->call && is_same_text(a->position.file, b->position.file));
}

/* The number of options that share the sentence of this one; 0 if an earlier one does. */
static uint32_t count_sharing(const struct ts_waiter *w, const struct ts_blocked *option) {
  uint32_t n = 0;
  for (const struct ts_blocked *b = w->blocked; b < w->blocked + w->n_blocked; b++) {
    if (share_sentence(w, option, b) && b < option)
      return 0;
    n += share_sentence(w, option, b) ? 1 : 0;
  }
  return n;
}

static bool shows_statement(const struct ts_waiter *w, const struct ts_blocked *option) {
  return *option->statement != '\0' && !option->is_guard && count_sharing(w, option) == 1;
}

/* "line 7: " or "lines 7, 9: ", with the file if that is not the one just named. */
static void print_lines(const struct ts_waiter *w, const struct ts_blocked *option,
                        const struct steps *steps) {
  const char *file = option->position.file;
  uint32_t last = option->position.line;
  bool has_several = false;
  if (file == NULL)
    return;
  for (const struct ts_blocked *b = option; b < w->blocked + w->n_blocked; b++)
    has_several |= share_sentence(w, option, b) && b->position.line != last;
  if (*w->process != '\0' && is_same_text(file, w->position.file))
    fprintf(steps->out, "line%s %u", has_several ? "s" : "", last);
  else
    fprintf(steps->out, "%s:%u", steps_file(steps, file), last);
  for (const struct ts_blocked *b = option; b < w->blocked + w->n_blocked; b++)
    if (share_sentence(w, option, b) && b->position.line != last) {
      last = b->position.line;
      fprintf(steps->out, ", %u", last);
    }
  fputs(": ", steps->out);
}

static void print_options(const struct ts_waiter *w, const struct steps *steps, int indent) {
  for (uint32_t i = 0; i < w->n_blocked; i++) {
    const struct ts_blocked *b = &w->blocked[i];
    if (count_sharing(w, b) == 0)
      continue;
    const bool has_statement = shows_statement(w, b);
    fprintf(steps->out, "%*s", indent, "");
    print_lines(w, b, steps);
    fprintf(steps->out, "%s%s%s%s\n", has_statement ? b->statement : "",
            !has_statement ? "" : " is blocked",
            has_statement && *b->sentence != '\0' ? ": " : "", b->sentence);
    steps_print_calls(b->call, indent + 2, steps->out);
  }
  if (w->n_more > 0)
    fprintf(steps->out, "%*sand %u more\n", indent, "", w->n_more);
}

/* "P[0] waits at m.pml:7 (idle)". Of a group that differs, it names only the first. */
static void print_head(const struct group *g, const struct steps *steps, int indent) {
  const struct ts_waiter *w = g->first;
  const bool is_plural = g->names.n > 1 && !g->differs;
  FILE *out = steps->out;
  fprintf(out, "%*s%s%s%s %s", indent, "", style_on(steps->color, STYLE_NAME),
          is_plural ? roster_text(&g->names).at : w->process, style_off(steps->color),
          w->has_ended ? VALUE_ENDED
          : is_plural  ? "wait"
                       : "waits");
  if (w->has_ended)
    return;
  if (w->position.file != NULL)
    fprintf(out, " at %s:%u", steps_file(steps, w->position.file), w->position.line);
  if (w->label != NULL || w->is_at_end)
    fprintf(out, " (%s%s%s)", w->label != NULL ? w->label : "",
            w->label != NULL && w->is_at_end ? ", " : "", w->is_at_end ? "a valid end" : "");
  if (w->is_in_atomic && !w->is_at_end)
    fputs(" in the middle of an atomic sequence", out);
}

/* A net has no process, and so only options. */
static void print_group(const struct ts_waiters *all, const struct group *g,
                        const struct steps *steps, int indent) {
  const struct ts_waiter *w = g->first;
  const struct ts_blocked *options = w->blocked;
  const bool has_one_sentence =
      w->n_blocked > 0 && w->n_more == 0 && count_sharing(w, options) == w->n_blocked;
  FILE *out = steps->out;
  if (*w->process == '\0') {
    print_options(w, steps, indent);
    return;
  }
  print_head(g, steps, indent);
  if (w->n_blocked == 0 && !w->has_ended)
    fputs(": no statement there can ever be executed", out);
  for (uint32_t i = 0;
       has_one_sentence && !w->has_ended && w->n_blocked <= MAX_NAMED && i < w->n_blocked; i++)
    if (*options[i].statement != '\0' && !options[i].is_guard)
      fprintf(out, " %s %s", i == 0 || options[i - 1].is_guard ? "for" : "or",
              options[i].statement);
  if (has_one_sentence && !w->has_ended && *options->sentence != '\0')
    fprintf(out, ": %s", options->sentence);
  fputc('\n', out);
  if (has_one_sentence)
    steps_print_calls(options->call, indent + 2, out);
  else
    print_options(w, steps, indent + 2);
  if (!g->differs)
    return;
  struct roster others = {0};
  for (const struct ts_waiter *other = w + 1; other < all->at + all->n; other++)
    if (is_member(all, w, other))
      roster_add(&others, other->process);
  fprintf(out, "%*slikewise %s%s%s, with other values\n", indent + 2, "",
          style_on(steps->color, STYLE_NAME), roster_text(&others).at, style_off(steps->color));
}

static void print_alone(const struct ts_waiters *all, const struct ts_waiter *w,
                        const struct steps *steps, int indent) {
  print_group(all, &(struct group){.first = w}, steps, indent);
}

enum waiters_rank waiters_rank(const struct ts_waiter *w) {
  if (!waiters_is_stuck(w))
    return WAITERS_IDLE;
  for (uint32_t i = 0; i < w->n_blocked; i++)
    if (w->blocked[i].is_mismatch)
      return WAITERS_UNEXPECTED_MESSAGE;
  return w->is_at_loop ? WAITERS_AT_LOOP_HEAD : WAITERS_MIDWAY;
}

void waiters_print_stuck(const struct ts_waiters *all, const struct steps *steps, int indent) {
  for (enum waiters_rank rank = 0; rank < WAITERS_IDLE; rank++)
    for (uint32_t i = 0; i < all->n; i++) {
      const struct ts_waiter *w = &all->at[i];
      if (waiters_rank(w) != rank)
        continue;
      if (steps->is_unfolded) {
        print_alone(all, w, steps, indent);
      } else if (first_alike(all, w) == w) {
        const struct group g = group_of(all, w);
        print_group(all, &g, steps, indent);
      }
    }
}

static bool has_waiter(const struct ts_waiters *all, const char *process) {
  for (uint32_t i = 0; i < all->n; i++) {
    const struct ts_waiter *w = &all->at[i];
    if (strcmp(w->process, process) == 0)
      return true;
  }
  return false;
}

/* The youngest process is removed first, and a later one may have taken its name. */
void waiters_print_idle(const struct ts_waiters *all, const struct waiters_removed *removed,
                        const struct steps *steps, int indent) {
  struct roster idle = {0}, ended = {0};
  for (uint32_t i = 0; i < all->n; i++) {
    const struct ts_waiter *w = &all->at[i];
    if (!waiters_is_stuck(w) && steps->is_unfolded)
      print_alone(all, w, steps, indent);
    else if (!waiters_is_stuck(w))
      roster_add(w->has_ended ? &ended : &idle, w->process);
  }
  for (uint32_t i = removed == NULL ? 0 : removed->n; i > 0; i--)
    if (!has_waiter(all, removed->at[i - 1]))
      roster_add(&ended, removed->at[i - 1]);
  if (idle.n + ended.n == 0)
    return;
  fprintf(steps->out, "%*s%s", indent, "", style_on(steps->color, STYLE_DIM));
  if (idle.n > 0)
    fprintf(steps->out, "%s wait%s at a valid end%s", roster_text(&idle).at,
            idle.n == 1 ? "s" : "", ended.n > 0 ? "; " : "");
  if (ended.n > 0)
    fprintf(steps->out, "%s %s", roster_text(&ended).at,
            ended.n == 1 ? VALUE_ENDED : "have ended");
  fprintf(steps->out, "%s\n", style_off(steps->color));
}

/* ---- JSON ---- */

static void write_position(struct json *json, const struct ts_position *position) {
  steps_write_position(json, position);
  if (position->file == NULL)
    json_put_null(json, "column");
  else
    json_put_unsigned(json, "column", position->column);
}

void waiters_write_json(const struct ts_waiters *waiters, struct json *json, const char *key) {
  json_open_array(json, key, false);
  for (uint32_t i = 0; i < waiters->n; i++) {
    const struct ts_waiter *w = &waiters->at[i];
    json_open_object(json, NULL, false);
    json_put_string(json, "process", *w->process == '\0' ? NULL : w->process);
    write_position(json, &w->position);
    json_put_string(json, "label", w->label);
    json_put_bool(json, "valid_end", w->is_at_end);
    json_put_bool(json, "ended", w->has_ended);
    json_put_unsigned(json, "rank", waiters_rank(w));
    json_put_string(json, "like",
                    first_alike(waiters, w) == w ? NULL : first_alike(waiters, w)->process);
    json_open_array(json, "waits", false);
    for (uint32_t k = 0; k < w->n_blocked; k++) {
      json_open_object(json, NULL, true);
      json_put_string(json, "statement", w->blocked[k].statement);
      write_position(json, &w->blocked[k].position);
      json_put_string(json, "because", w->blocked[k].sentence);
      steps_write_calls(json, w->blocked[k].call);
      json_close_object(json);
    }
    json_close_array(json);
    json_put_unsigned(json, "left_out", w->n_more);
    json_close_object(json);
  }
  json_close_array(json);
}
