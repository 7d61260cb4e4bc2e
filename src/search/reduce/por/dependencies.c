/* dependencies.c - bounds and exact sets of the locations that a process depends on. See
 * dependencies.h. */
#include "search/reduce/por/dependencies.h"

#include "base/bits.h"

#include <string.h>

#define MANY UINT32_MAX

/* ---- memory ---- */

static size_t set_bytes(const struct needs *n) {
  return (2 * (size_t)(NEEDS_KEPT + 1) + 3) * n->words * sizeof *n->set;
}

struct needs *needs_open(const struct conflict *conflict, struct seen *seen,
                         const uint32_t *enabled, struct budget *budget) {
  struct needs *n = budget_alloc(budget, BUDGET_OTHER, sizeof *n);
  if (n == NULL)
    return NULL;
  *n = (struct needs){.related = conflict->related,
                      .conflict = conflict,
                      .control = conflict->control,
                      .budget = budget,
                      .seen = seen,
                      .enabled = enabled,
                      .words = conflict->words};
  n->place = budget_alloc(budget, BUDGET_OTHER, (NEEDS_KEPT + 1) * sizeof *n->place);
  n->set = budget_alloc(budget, BUDGET_OTHER, set_bytes(n));
  if (n->place == NULL || n->set == NULL) {
    needs_close(n);
    return NULL;
  }
  n->all = n->set + 2 * (size_t)(NEEDS_KEPT + 1) * n->words;
  n->any = n->all + n->words;
  n->mind = n->any + n->words;
  for (uint32_t i = 0; i <= NEEDS_KEPT; i++)
    n->place[i].of.location = TS_NONE;
  return n;
}

void needs_close(struct needs *n) {
  if (n == NULL)
    return;
  budget_free(n->budget, BUDGET_OTHER, n->place, (NEEDS_KEPT + 1) * sizeof *n->place);
  budget_free(n->budget, BUDGET_OTHER, n->set, set_bytes(n));
  budget_free(n->budget, BUDGET_OTHER, n, sizeof *n);
}

/* ---- bounds ---- */

static bool is_enabled(const struct needs *n, uint32_t step) {
  return n->enabled[step] == n->seen->stamp;
}

/* Accounts for one of the sets that a step may need: n->any is their union, and n->all their
 * intersection. */
static void may_need(struct needs *n, uint32_t set) {
  const uint64_t *row = conflict_set(n->conflict, set);
  for (uint32_t w = 0; w < n->words; w++) {
    n->any[w] |= row[w];
    n->all[w] &= row[w];
  }
}

static void may_need_row(struct needs *n, const uint32_t *sets, uint32_t row,
                         const struct related_keys *keys) {
  may_need(n, sets[row]);
  for (uint32_t i = 0; i < related_elements(keys); i++)
    may_need(n, sets[keys->first + i]);
}

static void begin(struct needs *n) {
  memset(n->any, 0, n->words * sizeof *n->any);
  memset(n->all, 0xFF, n->words * sizeof *n->all);
}

/* Collects the sets that a step may need if it is enabled; one of them applies in each
 * state. */
static void for_enabled(struct needs *n, uint32_t step) {
  begin(n);
  if (is_enabled(n, step))
    may_need_row(n, n->conflict->enabled, step, &n->related->step_keys[step]);
  else
    may_need(n, n->conflict->enabled[step]);
}

/* Likewise, if it is disabled. */
static void for_disabled(struct needs *n, uint32_t step) {
  const struct conflict *c = n->conflict;
  begin(n);
  may_need(n, c->disabled[step]);
  if (c->disabled[step] == 0)
    return;
  if (n->related->channel[step] != TS_NONE)
    may_need(n, c->filled[step]);
  for (uint32_t g = related_first_guard(n->control, step);
       g < related_first_guard(n->control, step + 1); g++)
    may_need_row(n, c->waits, g, &n->related->guard_keys[g]);
}

/* In the first pass, where `upper` is NULL, adds n->all to `lower`. In the second, adds n->any
 * to `upper`. True if the step may need more than `lower`. */
static bool add(const struct needs *n, uint64_t *least, uint64_t *most) {
  uint64_t more = 0;
  for (uint32_t w = 0; w < n->words; w++) {
    if (most == NULL)
      least[w] |= n->all[w];
    else
      most[w] |= n->any[w];
    more |= n->any[w] & ~least[w];
  }
  return more != 0;
}

/* A rendezvous receive counts as both enabled and disabled. */
static void add_step(struct needs *n, uint32_t step, uint64_t *least, uint64_t *most,
                     bool *more) {
  bool part = n->control->step[step].flags & TS_STEP_PART;
  if (is_enabled(n, step) || part) {
    for_enabled(n, step);
    *more |= add(n, least, most);
  }
  if (!is_enabled(n, step) || part) {
    for_disabled(n, step);
    *more |= add(n, least, most);
  }
}

void needs_fill(struct needs *n, struct needs_of of, uint32_t place) {
  const uint32_t *first = n->control->first_step + of.location;
  uint64_t *least = n->set + 2 * (size_t)place * n->words, *most = least + n->words, open = 0;
  bool more = false;
  memset(least, 0, 2 * n->words * sizeof *least);
  for (uint32_t s = first[0]; s < first[1]; s++)
    add_step(n, s, least, NULL, &more);
  for (uint32_t s = first[0]; s < first[1]; s++) {
    more = false;
    add_step(n, s, least, most, &more);
    open |= (uint64_t)more << (s - first[0]) % NEEDS_MOST_STEPS;
  }
  n->place[place] =
      (struct needs_place){place == NEEDS_KEPT ? (struct needs_of){TS_NONE, 0} : of, open};
}

/* ---- exact sets ---- */

/* The number of processes at a location of the set; MANY if it has the visible bit. */
static uint32_t count_there(const struct needs *n, const uint64_t *set, const uint64_t *at) {
  uint32_t count = 0;
  if (bits_test(set, n->conflict->watch))
    return MANY;
  for (uint32_t w = 0; w < n->words; w++)
    count += bits_count(set[w] & at[w]);
  return count;
}

/* The locations from which a disabled step may be enabled. It takes the false guard that
 * involves the fewest processes. If no guard is false, it takes the set for all that the step
 * waits for. */
static const uint64_t *waits_for(struct needs *n, uint32_t step, const uint64_t *at,
                                 uint64_t *work) {
  const struct ts_control *c = n->control;
  const struct conflict *conflict = n->conflict;
  const uint64_t *best = NULL;
  uint32_t least = MANY;
  if (conflict->disabled[step] == 0)
    return conflict_set(conflict, 0);
  uint32_t end = related_first_guard(c, step + 1);
  for (uint32_t g = related_first_guard(c, step); g < end && least > 0; g++) {
    uint32_t row = seen_guard(n->seen, n->related, g);
    const uint64_t *set = conflict_set(conflict, conflict->waits[row]);
    uint32_t count = count_there(n, set, at);
    *work += 4;
    if (count >= least || seen_holds(n->seen, g))
      continue;
    best = set;
    least = count;
  }
  if (best != NULL)
    return best;
  bool filled = seen_is_filled(n->seen, n->related, step);
  return conflict_set(conflict, filled ? conflict->filled[step] : conflict->disabled[step]);
}

static void settle_step(struct needs *n, uint32_t step, const uint64_t *at, uint64_t *work) {
  bool enabled = is_enabled(n, step), part = n->control->step[step].flags & TS_STEP_PART;
  uint32_t row = enabled ? seen_step(n->seen, n->related, step) : step;
  *work += 2;
  if (enabled || part)
    bits_unite(n->words, n->mind, conflict_set(n->conflict, n->conflict->enabled[row]));
  if (!enabled || part)
    bits_unite(n->words, n->mind, waits_for(n, step, at, work));
}

const uint64_t *needs_settle(struct needs *n, struct needs_of of, uint64_t open,
                             const uint64_t *at, uint64_t *work) {
  const uint32_t *first = n->control->first_step + of.location;
  memset(n->mind, 0, n->words * sizeof *n->mind);
  if (first[1] - first[0] > NEEDS_MOST_STEPS)
    for (uint32_t s = first[0]; s < first[1]; s++)
      settle_step(n, s, at, work);
  else
    for (; open != 0; open &= open - 1)
      settle_step(n, first[0] + (uint32_t)__builtin_ctzll(open), at, work);
  return n->mind;
}
