/* unfairness.c - see unfairness.h.
 *
 * Which steps must happen is a part of the design: a mark on the environment can make a broken
 * model pass. So the advice names what could be marked, and asks whether that is true.
 */
#include "report/trail/unfairness.h"

#include "base/ascii.h"

#include <string.h>

/* For a model that cannot state its fairness, or is checked with --fairness. */
static const char *advise_command(const struct cycle *cycle) {
  if (cycle->excluded_by == SEARCH_WEAK)
    return "this run is unfair: --fairness weak excludes it";
  if (cycle->excluded_by == SEARCH_STRONG)
    return "this run is weakly fair, but strongly unfair: --fairness strong excludes it";
  return "hint: fairness applies to processes, not to their options. If this choice is fair in "
         "reality, move the option to a process of its own, bound how often the others are "
         "taken, or make its fairness a premise of the formula.";
}

/* True for the first process of its type that the weakest fairness would make move. */
static bool is_first_starved(const struct cycle *cycle, const struct cycle_idler *idler) {
  for (const struct cycle_idler *i = cycle->idle; i <= idler && idler->enabled > 0; i++)
    if (i->enabled > 0 && !i->is_exempt &&
        (i->enabled == cycle->length || cycle->excluded_by == SEARCH_STRONG) &&
        strcmp(i->owner->type, idler->owner->type) == 0)
      return i == idler;
  return false;
}

/* The end of the sentence "write 'fair". */
static const char *place_of(const struct roster *types, struct arena *arena) {
  const char *first = types->range[0].first;
  return types->n != 1 ? "' before its proctype"
                       : arena_printf(arena, " %s%s'",
                                      strcmp(first, "init") == 0 ? "" : "proctype ", first);
}

static const char *advise_processes(const struct roster *types, bool is_strong,
                                    struct arena *arena) {
  return arena_printf(
      arena,
      "this run is unfair to %s. Does the real system guarantee that %s? If so, "
      "write '%sfair%s.",
      roster_text(types).at, types->n == 1 ? "it moves" : "one of them moves",
      is_strong ? "strongly " : "", place_of(types, arena));
}

/* For a model without marks, in which some process is starved. */
static const char *advise_first_mark(const struct cycle *cycle, struct arena *arena) {
  struct roster types = {0};
  for (uint32_t i = 0; i < cycle->n_idle; i++)
    if (is_first_starved(cycle, &cycle->idle[i]))
      roster_add(&types, ts_written_type(cycle->idle[i].owner));
  return arena_printf(arena, "%s --fairness %s would force every process.",
                      advise_processes(&types, cycle->excluded_by == SEARCH_STRONG, arena),
                      cycle_fairness_name(cycle->excluded_by));
}

static bool needs_strong(const struct cycle *cycle, const struct untaken_option *o) {
  return o->enabled < cycle->length;
}

/* Shortens a text of more than `width` bytes. It cuts after a token, and before any quote. */
static const char *whole_tokens(const char *text, size_t width, struct arena *arena) {
  if (strlen(text) <= width)
    return text;
  size_t n = MIN_OF(width - 1, strcspn(text, "\"'"));
  while (n > 0 && (text[n - 1] == ' ' || (text[n] != ' ' && ascii_is_name_part(text[n - 1]) ==
                                                                ascii_is_name_part(text[n]))))
    n--;
  return arena_printf(arena, "%.*s …", (int)n, text);
}

/* The sequence of an option, up to the end of the first line that has more than comments. */
static const char *first_line(const struct ts_choice *c, struct arena *arena) {
  enum { WIDTH = 48 };
  static const char blank[] = " \t\r\n\\"; /* a backslash continues a macro */
  const char *text = c->text.source->text, *line = "";
  const uint32_t begin = c->body + (uint32_t)strspn(text + c->body, blank);
  for (uint32_t end = begin; *line == '\0' && end < c->text.end;) {
    end += (uint32_t)strspn(text + end, blank);
    end = MIN_OF(c->text.end, end + (uint32_t)strcspn(text + end, "\r\n"));
    line = source_squeeze(
        arena, (struct span){c->text.source, begin, end - (text[end - 1] == '\\')}, SOURCE_MAX);
  }
  return whole_tokens(line, WIDTH, arena);
}

/* The beginning of the option, with the mark behind its binders. */
static const char *marked_line(const struct ts_choice *c, bool is_strong, struct arena *arena) {
  enum { BINDERS_WIDTH = 160 };
  const struct source *source = c->text.source;
  const char *left =
      source_squeeze(arena, (struct span){source, c->text.begin, c->mark}, BINDERS_WIDTH);
  const char *right =
      source_squeeze(arena, (struct span){source, c->mark_end, c->body}, BINDERS_WIDTH);
  return arena_printf(arena, "%s%s%s %sfair %s", left, *right == '\0' ? "" : " ", right,
                      is_strong || c->is_strong ? "strongly " : "", first_line(c, arena));
}

/* What can exclude the cycle, the best first. A mark on an option assumes less than one on a
 * process, and the others need more than a mark. */
enum remedy {
  MARK_OPTION,
  MARK_PROCESS,
  SPLIT_VALUES,
  SPLIT_MESSAGES,
  LEAVE_ATOMIC,
  ASSUME,
  NO_REMEDY
};

static enum remedy remedy_of(const struct untaken_option *o) {
  static const enum remedy of_kind[] = {[TS_CHOICE_OPTION] = MARK_OPTION,
                                        [TS_CHOICE_VALUE] = SPLIT_VALUES,
                                        [TS_CHOICE_MESSAGE] = SPLIT_MESSAGES,
                                        [TS_CHOICE_ATOMIC] = LEAVE_ATOMIC,
                                        [TS_CHOICE_OTHER] = ASSUME};
  const enum remedy own = o->choice == NULL ? NO_REMEDY : of_kind[o->choice->kind];
  if (o->is_replaced)
    return MAX_OF(own, ASSUME);
  return o->idle != NULL && !o->is_value && (o->is_alone || own != MARK_OPTION) ? MARK_PROCESS
                                                                                : own;
}

/* "line 4", or "line 4 of common.h" outside the model's own file. */
static const char *line_of(const struct ts_shape *shape, const struct untaken_option *o,
                           struct arena *arena) {
  struct ts_position at = o->position;
  if (remedy_of(o) == MARK_OPTION) {
    at.file = o->choice->text.source->shown;
    at.line = source_line(o->choice->text.source, o->choice->text.begin);
  }
  return at.file == NULL || strcmp(at.file, shape->name) == 0
             ? arena_printf(arena, "line %u", at.line)
             : arena_printf(arena, "line %u of %s", at.line, at.file);
}

#define GUARANTEE "hint: does the real system guarantee that "

static const char *advise_on(const struct ts_shape *shape, const struct cycle *cycle,
                             const struct untaken_option *o, struct arena *arena) {
  struct roster types = {0};
  const char *line = line_of(shape, o, arena);
  switch (remedy_of(o)) {
  case MARK_OPTION:
    return arena_printf(arena,
                        GUARANTEE "the option at %s is taken in the end? If so, write '%s'.",
                        line, marked_line(o->choice, needs_strong(cycle, o), arena));
  case MARK_PROCESS:
    roster_add(&types, ts_written_type(o->idle));
    return advise_processes(&types, needs_strong(cycle, o), arena);
  case SPLIT_VALUES:
    return arena_printf(
        arena, GUARANTEE "each value is chosen in the end? If so, replace the select by '%s'.",
        o->choice->family);
  case SPLIT_MESSAGES:
    return arena_printf(arena,
                        GUARANTEE "each message is received in the end? If so, %s needs an "
                                  "option for each: write ':: any (v : first .. last) strongly "
                                  "fair', and receive v in the field in which they differ.",
                        line);
  case LEAVE_ATOMIC:
    return arena_printf(arena,
                        GUARANTEE "the choice at %s is fair? If so, move it out of "
                                  "its atomic sequence, where no mark applies.",
                        line);
  case ASSUME:
    return arena_printf(arena,
                        "hint: no mark can force the choice at %s%s. If it is fair in "
                        "reality, make that a premise of the formula.",
                        line, o->is_replaced ? ", since its process ends" : "");
  default:
    return NULL;
  }
}

static const char *advise_untaken(const struct ts_shape *shape, const struct cycle *cycle,
                                  struct arena *arena) {
  const struct untaken_option *best = cycle->untaken.at;
  for (const struct untaken_option *o = best; o < cycle->untaken.at + cycle->untaken.n; o++)
    best = remedy_of(o) < remedy_of(best) ? o : best;
  return advise_on(shape, cycle, best, arena);
}

const char *unfairness_advise(const struct ts_shape *shape, const struct cycle *cycle,
                              enum search_fairness assumed, struct arena *arena) {
  const bool is_commanded = assumed == SEARCH_WEAK || assumed == SEARCH_STRONG;
  if (cycle->untaken.n == 0 && (cycle->excluded_by == SEARCH_UNFAIR || shape->fairness != NULL))
    return NULL;
  if (!ts_may_state_fairness(shape) || (is_commanded && cycle->untaken.n == 0))
    return advise_command(cycle);
  if (cycle->untaken.n == 0)
    return advise_first_mark(cycle, arena);
  const char *advice = advise_untaken(shape, cycle, arena);
  return advice != NULL && is_commanded
             ? arena_printf(arena, "%s Then mark the proctypes in place of --fairness.", advice)
             : advice;
}
