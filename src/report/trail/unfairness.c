/* unfairness.c - see unfairness.h.
 *
 * Which steps must happen is a part of the design: a mark on the environment can make a broken
 * model pass. So the advice names what could be marked, and asks whether that is true.
 */
#include "report/trail/unfairness.h"

#include <string.h>

/* For a model that cannot state its fairness. */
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
      "write '%sfair%s, or mark the options that it must take.",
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

/* The lines of the first few options that need the same mark as `first`: "3 or 7". */
static const char *lines_like(const struct cycle *cycle, const struct untaken_option *first,
                              struct arena *arena) {
  enum { MAX_LINES = 3 };
  uint32_t line[MAX_LINES], n = 0;
  const char *text = "";
  for (const struct untaken_option *o = first;
       o < cycle->untaken.at + cycle->untaken.n && n < MAX_LINES; o++) {
    bool is_wanted = o->starved == NULL && !o->is_value &&
                     needs_strong(cycle, o) == needs_strong(cycle, first) &&
                     strcmp(o->position.file, first->position.file) == 0;
    for (uint32_t i = 0; i < n; i++)
      is_wanted &= line[i] != o->position.line;
    if (is_wanted) {
      text = arena_printf(arena, "%s%s%u", text, n == 0 ? "" : " or ", o->position.line);
      line[n++] = o->position.line;
    }
  }
  return text;
}

/* A mark on an option assumes less than one on a process, so options come first. */
static const char *advise_untaken(const struct cycle *cycle, struct arena *arena) {
  const struct untaken_option *o = cycle->untaken.at, *last = o + cycle->untaken.n - 1;
  struct roster types = {0};
  while (o->starved != NULL && o != last)
    o++;
  if (o->starved != NULL) {
    roster_add(&types, ts_written_type(cycle->untaken.at->starved));
    return advise_processes(&types, needs_strong(cycle, cycle->untaken.at), arena);
  }
  if (o->is_value)
    return "hint: does the real system guarantee that each value is chosen in the end? If so, "
           "replace the select by 'if :: any (v : first .. last) strongly fair x = v fi'.";
  return arena_printf(
      arena,
      "hint: does the real system guarantee that the option at line %s is taken "
      "in the end? If so, begin it with ':: %sfair'.",
      lines_like(cycle, o, arena), needs_strong(cycle, o) ? "strongly " : "");
}

const char *unfairness_advise(const struct ts_shape *shape, const struct cycle *cycle,
                              struct arena *arena) {
  if (cycle->untaken.n == 0 && (cycle->excluded_by == SEARCH_UNFAIR || shape->fairness != NULL))
    return NULL;
  return !ts_may_state_fairness(shape) ? advise_command(cycle)
         : cycle->untaken.n > 0        ? advise_untaken(cycle, arena)
                                       : advise_first_mark(cycle, arena);
}
