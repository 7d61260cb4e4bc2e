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
  return types->n > 1 ? "' before its proctype"
                      : arena_printf(arena, " %s%s'",
                                     strcmp(first, "init") == 0 ? "" : "proctype ", first);
}

static const char *advise_process(const struct ts_shape *shape, const struct cycle *cycle,
                                  struct arena *arena) {
  const char *strongly = cycle->excluded_by == SEARCH_STRONG ? "strongly " : "";
  struct roster types = {0};
  for (uint32_t i = 0; i < cycle->n_idle; i++)
    if (is_first_starved(cycle, &cycle->idle[i]))
      roster_add(&types, ts_written_type(cycle->idle[i].owner));
  const char *advice = arena_printf(
      arena,
      "this run is unfair to %s. Does the real system guarantee that %s? If so, write "
      "'%sfair%s, or mark some of its options.",
      roster_text(&types).at, types.n == 1 ? "it moves" : "one of them moves", strongly,
      place_of(&types, arena));
  return shape->fairness != NULL
             ? advice
             : arena_printf(arena, "%s --fairness %s would force every process.", advice,
                            cycle_fairness_name(cycle->excluded_by));
}

static const char *advise_option(const struct cycle *cycle, struct arena *arena) {
  const struct untaken_option *o = cycle->untaken.at;
  if (o->is_value)
    return "hint: does the real system guarantee that each value is chosen in the end? If so, "
           "replace the select by 'if :: any (v : first .. last) strongly fair x = v fi'.";
  return arena_printf(
      arena,
      "hint: does the real system guarantee that the option at line %u is taken "
      "in the end? If so, begin it with ':: %sfair'.",
      o->position.line, o->enabled < cycle->length ? "strongly " : "");
}

const char *unfairness_advise(const struct ts_shape *shape, const struct cycle *cycle,
                              struct arena *arena) {
  if (cycle->excluded_by == SEARCH_UNFAIR && cycle->untaken.n == 0)
    return NULL;
  return !ts_may_state_fairness(shape) ? advise_command(cycle)
         : cycle->untaken.n > 0        ? advise_option(cycle, arena)
                                       : advise_process(shape, cycle, arena);
}
