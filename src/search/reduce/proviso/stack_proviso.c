/* stack_proviso.c - the segments of reduced states on the stack. See stack_proviso.h. */
#include "search/reduce/proviso/stack_proviso.h"

#include "base/array.h"

enum { FIRST = 16 }; /* states of each segment that are searched linearly */

static uint64_t n_first_of(const struct streak *streak) {
  return streak->n < FIRST ? streak->n : FIRST;
}

void streaks_free(struct streaks *s) {
  struct budget *budget = s->rest.budget;
  if (budget == NULL)
    return;
  array_free(budget, BUDGET_OPEN, s->at, s->room * sizeof *s->at);
  array_free(budget, BUDGET_OPEN, s->first, s->first_room * sizeof *s->first);
  path_free(&s->rest);
  *s = (struct streaks){0};
}

void streaks_pop(struct streaks *s) {
  struct streak *last = &s->at[s->n - 1];
  if (last->n > FIRST)
    path_pop(&s->rest);
  else
    s->n_first--;
  s->n -= --last->n == 0;
  s->end = s->n == 0 ? 0 : s->at[s->n - 1].depth + s->at[s->n - 1].n;
}

/* True if a state at this depth directly follows the top segment. */
static bool goes_on(const struct streaks *s, uint64_t depth) {
  return s->n > 0 && s->end == depth;
}

bool streaks_have(const struct streaks *s, uint64_t depth, uint64_t raw) {
  if (!goes_on(s, depth))
    return false;
  const struct streak *last = &s->at[s->n - 1];
  for (uint64_t i = s->n_first - n_first_of(last); i < s->n_first; i++)
    if (s->first[i] == raw)
      return true;
  return last->n > FIRST && path_has_from(&s->rest, raw, s->rest.n - (last->n - FIRST));
}

/* Reserves one more segment and one more entry in `first`. False if the budget is exhausted. */
static bool make_room(struct streaks *s) {
  struct budget *budget = s->rest.budget;
  if (s->n == s->room) {
    struct streak *at = array_grow(budget, BUDGET_OPEN, s->at, &s->room, sizeof *at);
    if (at == NULL)
      return false;
    s->at = at;
  }
  if (s->n_first == s->first_room) {
    uint64_t *first = array_grow(budget, BUDGET_OPEN, s->first, &s->first_room, sizeof *first);
    if (first == NULL)
      return false;
    s->first = first;
  }
  return true;
}

bool streaks_add(struct streaks *s, uint64_t depth, uint64_t raw) {
  if (!make_room(s))
    return false;
  if (!goes_on(s, depth))
    s->at[s->n++] = (struct streak){depth, 0};
  struct streak *last = &s->at[s->n - 1];
  if (last->n < FIRST)
    s->first[s->n_first++] = raw;
  else if (!path_push(&s->rest, raw))
    return false;
  last->n++;
  s->end = depth + 1;
  return true;
}

bool streaks_pass(struct streaks *s, struct sink *sink) {
  const bool reads = sink_is_read(sink);
  uint64_t n = s->n, first = 0, rest = 0;
  sink_section(sink, "streaks");
  sink_pass(sink, &n, sizeof n);
  for (uint64_t i = 0; i < n && sink_is_fine(sink); i++) {
    struct streak streak = reads ? (struct streak){0, 0} : s->at[i];
    sink_pass(sink, &streak, sizeof streak);
    for (uint64_t k = 0; k < streak.n && sink_is_fine(sink); k++) {
      uint64_t raw = reads ? 0 : k < FIRST ? s->first[first++] : s->rest.at[rest++];
      sink_pass(sink, &raw, sizeof raw);
      if (reads && !streaks_add(s, streak.depth + k, raw))
        return false;
    }
  }
  return sink_is_fine(sink);
}
