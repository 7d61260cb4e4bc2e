/* stubborn.c - stubborn sets of steps, by closure over guards.
 *
 * Valmari, "Stubborn sets for reduced state space generation" (1989), in the form of Laarman,
 * Pater, van de Pol and Hansen, "Guard-based partial-order reduction" (STTT 18, 2016), section
 * 3. The closure starts from one enabled step. An enabled member adds all steps that do not
 * accord with it. A disabled member adds the steps that can establish one unmet condition: a
 * guard, or that its process is at the step's location. To get there, the process must both
 * leave its current location and enter that one, so either set of steps will do. The condition
 * that adds the fewest enabled steps is taken. Steps that are unreachable from the current
 * locations are ignored.
 *
 * The relations are precomputed (relations.h), so each member costs a few operations on
 * bitmaps. Several start steps are tried, and each new set must have fewer enabled steps than
 * the last. A closure that meets an earlier start step is abandoned, as it is unlikely to be
 * smaller. src/search/reduce/PROOFS.md has the proofs, which include rendezvous.
 */
#include "search/reduce/por/stubborn.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

enum {
  SETS = 4,         /* the most sets kept for one state */
  STARTS = 8,       /* the most start steps tried */
  ROW_COST = 5,     /* the cost of a row, in steps examined, apart from its words */
  ENABLED_COST = 64 /* adding an enabled step costs as much as this many disabled ones */
};

struct stubborn {
  const struct relations *relations;
  const struct ts_control *control;
  struct budget *budget;
  uint32_t words;
  /* Steps that no set may contain while they are enabled: timeouts, visible steps and those
   * that close a cycle. */
  uint64_t *forbidden;
  uint64_t *passive; /* receives of a rendezvous: they may fire without counting as enabled */
  uint64_t *untimed; /* all steps but the timeouts */
  /* For a step without guards: the only step that leads to its location. Otherwise TS_NONE. */
  uint32_t *sole_incoming;
  /* The current state: */
  struct stubborn_state state;
  uint64_t *reachable, *enabled;
  uint64_t *absent;      /* the reachable steps that the closure in progress lacks */
  uint64_t *stop;        /* a closure that meets one of these is abandoned */
  uint64_t *found;       /* the enabled steps of the SETS best sets */
  uint32_t *worklist;    /* the members: enabled ones from the front, others from the back */
  uint32_t disabled_end; /* the index of the disabled member that was added last */
  uint32_t *covered_by;  /* by process: the last closure to contain all its current steps */
  uint32_t closure;
  /* enabled steps in the closure, the state and the best set */
  uint32_t n_enabled, n_all, n_best;
  uint32_t n_found;
  uint64_t work;
};

/* ---- memory ---- */

/* The sets of steps in one allocation: forbidden, passive, untimed, reachable, enabled, absent,
 * stop, found. */
enum { ROWS = 7 + SETS };

static size_t rows_bytes(const struct stubborn *s) {
  return (size_t)ROWS * s->words * sizeof *s->absent;
}

static size_t by_step_bytes(const struct stubborn *s) {
  return (s->control->n_steps + (size_t)1) * sizeof *s->worklist;
}

static size_t covered_bytes(const struct stubborn *s) {
  return (s->control->n_processes + (size_t)1) * sizeof *s->covered_by;
}

void stubborn_close(struct stubborn *s) {
  if (s == NULL)
    return;
  budget_free(s->budget, BUDGET_OTHER, s->forbidden, rows_bytes(s));
  budget_free(s->budget, BUDGET_OTHER, s->worklist, by_step_bytes(s));
  budget_free(s->budget, BUDGET_OTHER, s->sole_incoming, by_step_bytes(s));
  budget_free(s->budget, BUDGET_OTHER, s->covered_by, covered_bytes(s));
  budget_free(s->budget, BUDGET_OTHER, s, sizeof *s);
}

static void find_forbidden(struct stubborn *s, const struct conflict *conflict) {
  const struct ts_control *c = s->control;
  for (uint32_t i = 0; i < c->n_steps; i++)
    if ((c->step[i].flags & TS_STEP_TIMEOUT) ||
        bits_test(conflict_set(conflict, conflict->enabled[i]), conflict->visible_bit))
      bits_set(s->forbidden, i);
  for (uint32_t i = 0; i < c->n_steps; i++) {
    if (c->step[i].flags & TS_STEP_PASSIVE)
      bits_set(s->passive, i);
    if (!(c->step[i].flags & TS_STEP_TIMEOUT))
      bits_set(s->untimed, i);
  }
}

/* The only step of a row, or TS_NONE. */
static uint32_t sole_member(const uint64_t *row, uint32_t words) {
  uint32_t n = 0, step = TS_NONE;
  for (uint32_t w = 0; w < words; w++)
    if (row[w] != 0) {
      n += bits_count(row[w]);
      step = 64 * w + (uint32_t)__builtin_ctzll(row[w]);
    }
  return n == 1 ? step : TS_NONE;
}

static void find_sole_incoming(struct stubborn *s) {
  const struct ts_control *c = s->control;
  const struct relations *r = s->relations;
  for (uint32_t i = 0; i < c->n_steps; i++)
    s->sole_incoming[i] =
        relations_first_guard(c, i) < relations_first_guard(c, i + 1)
            ? TS_NONE
            : sole_member(relations_row(r, &r->incoming, c->step[i].from), s->words);
}

struct stubborn *stubborn_open(const struct relations *relations,
                               const struct conflict *conflict, struct budget *budget) {
  struct stubborn *s = budget_alloc(budget, BUDGET_OTHER, sizeof *s);
  if (s == NULL)
    return NULL;
  s->relations = relations;
  s->control = relations->control;
  s->budget = budget;
  s->words = relations->words;
  s->forbidden = budget_alloc(budget, BUDGET_OTHER, rows_bytes(s));
  s->worklist = budget_alloc(budget, BUDGET_OTHER, by_step_bytes(s));
  s->sole_incoming = budget_alloc(budget, BUDGET_OTHER, by_step_bytes(s));
  s->covered_by = budget_alloc(budget, BUDGET_OTHER, covered_bytes(s));
  if (s->forbidden == NULL || s->worklist == NULL || s->sole_incoming == NULL ||
      s->covered_by == NULL) {
    stubborn_close(s);
    return NULL;
  }
  s->passive = s->forbidden + s->words;
  s->untimed = s->passive + s->words;
  s->reachable = s->untimed + s->words;
  s->enabled = s->reachable + s->words;
  s->absent = s->enabled + s->words;
  s->stop = s->absent + s->words;
  s->found = s->stop + s->words;
  if (s->words > 0) {
    find_forbidden(s, conflict);
    find_sole_incoming(s);
  }
  return s;
}

/* ---- the closure ---- */

static bool is_enabled(const struct stubborn *s, uint32_t step) {
  return s->state.enabled[step] == s->state.stamp;
}

static const uint64_t *row_of(const struct stubborn *s, const struct step_matrix *rows,
                              uint32_t i) {
  return relations_row(s->relations, rows, i);
}

/* Puts a new member on the worklist. */
static inline void add_one(struct stubborn *s, uint32_t step) {
  if (is_enabled(s, step))
    s->worklist[s->n_enabled++] = step;
  else
    s->worklist[--s->disabled_end] = step;
}

/* Adds the reachable steps of a row. False if the closure is to be abandoned. */
static bool add_row(struct stubborn *s, const uint64_t *row) {
  s->work += ROW_COST + s->words;
  for (uint32_t w = 0; w < s->words; w++) {
    uint64_t fresh = row[w] & s->absent[w];
    if (fresh == 0)
      continue;
    if (fresh & s->stop[w])
      return false;
    s->absent[w] ^= fresh;
    for (; fresh != 0; fresh &= fresh - 1)
      add_one(s, 64 * w + (uint32_t)__builtin_ctzll(fresh));
  }
  return s->n_enabled < s->n_best;
}

/* The cost of adding a row. Counting stops at `limit`. */
static uint32_t cost_of(struct stubborn *s, const uint64_t *row, uint32_t limit) {
  uint32_t cost = 0;
  s->work += ROW_COST + s->words;
  for (uint32_t w = 0; w < s->words && cost < limit; w++) {
    uint64_t fresh = row[w] & s->absent[w];
    if (fresh == 0)
      continue;
    cost += bits_count(fresh);
    for (uint64_t enabled = fresh & s->enabled[w]; enabled != 0 && cost < limit;
         enabled &= enabled - 1)
      cost += ENABLED_COST - 1;
  }
  return cost;
}

/* The cheapest necessary enabling set so far. */
struct choice {
  const uint64_t *row;
  uint32_t cost;
};

static void take_cheaper(struct stubborn *s, const uint64_t *row, struct choice *best) {
  uint32_t cost = cost_of(s, row, best->cost);
  if (cost < best->cost)
    *best = (struct choice){row, cost};
}

/* True if adding the steps out of location `at` costs less than `cost`. */
static inline bool leaves_cheaper(const struct stubborn *s, uint32_t at, uint32_t cost) {
  const struct ts_control *c = s->control;
  uint32_t sum = 0;
  for (uint32_t i = c->first_step[at]; i < c->first_step[at + 1] && sum < cost; i++)
    if (bits_test(s->absent, i))
      sum += is_enabled(s, i) ? ENABLED_COST : 1;
  return sum < cost;
}

/* Adds the steps out of the process's current location `at`. Fails as add_row() does. */
static bool add_leaving(struct stubborn *s, uint32_t at, uint32_t process) {
  const struct ts_control *c = s->control;
  s->covered_by[process] = s->closure;
  for (uint32_t i = c->first_step[at]; i < c->first_step[at + 1]; i++) {
    if (!bits_test(s->absent, i))
      continue;
    if (bits_test(s->stop, i))
      return false;
    bits_clear(s->absent, i);
    add_one(s, i);
  }
  return s->n_enabled < s->n_best;
}

/* The enablers of a guard omit the `run` that gives a process new locals and channels after it
 * has ended. Adds those steps, unless the process cannot move. Fails as add_row() does. */
static bool add_restarts(struct stubborn *s, uint32_t process) {
  const struct ts_control *c = s->control;
  return c->starts.start[c->n_steps] == 0 || s->covered_by[process] == s->closure ||
         add_row(s, row_of(s, &s->relations->restarts, process));
}

/* add_enabling() for a step without guards whose process is at another location, `at`, and
 * which only step `before` leads to. Most members of a closure are such links in a chain, and
 * need no operation on a whole row. The work is that of the rows, to which the cost model is
 * tuned. */
static bool add_sole_incoming(struct stubborn *s, uint32_t before, uint32_t at,
                              uint32_t process) {
  s->work += ROW_COST + s->words;
  if (!bits_test(s->absent, before))
    return true;
  if (leaves_cheaper(s, at, is_enabled(s, before) ? ENABLED_COST : 1))
    return add_leaving(s, at, process);
  s->work += ROW_COST + s->words;
  if (bits_test(s->stop, before))
    return false;
  bits_clear(s->absent, before);
  add_one(s, before);
  return s->n_enabled < s->n_best;
}

/* Adds the cheapest necessary enabling set of a disabled step. Fails as add_row() does. If no
 * unmet condition is known, all steps that may enable this one are added. For a receive whose
 * channel has a message, `mismatch_enablers` omits the sends, which cannot help. */
static bool add_enabling(struct stubborn *s, uint32_t step) {
  const struct ts_control *c = s->control;
  const struct ts_step *it = &c->step[step];
  uint32_t at = s->state.location[it->process];
  struct choice best = {NULL, UINT32_MAX};
  struct guard_cache *guards = s->state.guards;
  if (at != it->from) {
    if (at != TS_NONE && s->covered_by[it->process] == s->closure)
      return true;
    if (at != TS_NONE && s->sole_incoming[step] != TS_NONE)
      return add_sole_incoming(s, s->sole_incoming[step], at, it->process);
    take_cheaper(s, row_of(s, &s->relations->incoming, it->from), &best);
  }
  const uint64_t *const incoming = best.row;
  uint32_t end = at == TS_NONE ? 0 : relations_first_guard(c, step + 1);
  for (uint32_t g = relations_first_guard(c, step); g < end && best.cost > 0; g++)
    if (!guard_cache_holds(guards, g))
      take_cheaper(s,
                   row_of(s, &s->relations->guard_enablers,
                          guard_cache_guard_row(guards, s->relations, g)),
                   &best);
  if (best.cost > 0 && at != it->from && at != TS_NONE && leaves_cheaper(s, at, best.cost))
    return add_leaving(s, at, it->process);
  if ((incoming == NULL || best.row != incoming) && !add_restarts(s, it->process))
    return false;
  if (best.row != NULL)
    return best.cost == 0 || add_row(s, best.row);
  bool has_message = guard_cache_has_message(guards, s->relations, step);
  return add_row(
      s, row_of(s, has_message ? &s->relations->mismatch_enablers : &s->relations->enablers,
                step));
}

/* Adds the steps that a member requires. Fails as add_row() does. */
static bool add_step(struct stubborn *s, uint32_t step, bool enabled) {
  const struct ts_step *it = &s->control->step[step];
  bool is_receive = it->flags & TS_STEP_PASSIVE;
  s->work += ROW_COST;
  uint32_t row = enabled ? guard_cache_step_row(s->state.guards, s->relations, step) : step;
  if ((enabled || is_receive) && !add_row(s, row_of(s, &s->relations->conflicts, row)))
    return false;
  if (enabled) /* its row included the other steps of its location */
    s->covered_by[it->process] = s->closure;
  return (enabled && !is_receive) || add_enabling(s, step);
}

/* Computes the closure of a step. False if it is abandoned or no better than the best. Enabled
 * members are processed first, because they tend to add more enabled steps, so a bad closure
 * fails early. */
static bool close_from(struct stubborn *s, uint32_t step) {
  uint32_t enabled = 0, disabled = s->control->n_steps;
  memcpy(s->absent, s->reachable, s->words * sizeof *s->absent);
  bits_clear(s->absent, step);
  s->closure++;
  s->n_enabled = 0;
  s->disabled_end = disabled;
  add_one(s, step);
  while (enabled < s->n_enabled || disabled > s->disabled_end) {
    const bool takes_enabled = enabled < s->n_enabled;
    if (!add_step(s, s->worklist[takes_enabled ? enabled++ : --disabled], takes_enabled))
      return false;
  }
  return true;
}

/* ---- the best sets ---- */

/* Computes the reachable and the enabled steps of the state, and the steps that end a closure.
 * A timeout never counts as reachable; in a static model all other steps do. */
static void begin_state(struct stubborn *s) {
  const struct stubborn_state *state = &s->state;
  const struct ts_control *c = s->control;
  if (state->is_static)
    memcpy(s->reachable, s->untimed, s->words * sizeof *s->reachable);
  else
    memset(s->reachable, 0, s->words * sizeof *s->reachable);
  memset(s->enabled, 0, s->words * sizeof *s->enabled);
  s->n_all = 0;
  for (uint32_t i = 0; i < state->n_live; i++) {
    uint32_t at = state->location[state->live[i]];
    if (!state->is_static)
      bits_unite(s->words, s->reachable, row_of(s, &s->relations->reachable, at));
    for (uint32_t k = c->first_step[at]; k < c->first_step[at + 1]; k++)
      if (is_enabled(s, k)) {
        bits_set(s->enabled, k);
        s->n_all++;
      }
  }
  for (uint32_t w = 0; w < s->words; w++)
    s->stop[w] = s->forbidden[w] & (s->enabled[w] | s->passive[w]);
  s->work += state->n_live * (state->is_static ? 1 : s->words);
}

/* Puts the finished closure in front of the earlier, larger sets. */
static void keep_set(struct stubborn *s) {
  assert(s->n_enabled > 0 && s->n_enabled < s->n_best);
  size_t row = s->words;
  s->n_best = s->n_enabled;
  s->n_found += s->n_found < SETS ? 1 : 0;
  memmove(s->found + row, s->found, (s->n_found - 1) * row * sizeof *s->absent);
  for (uint32_t w = 0; w < row; w++)
    s->found[w] = s->enabled[w] & s->reachable[w] & ~s->absent[w];
}

uint32_t stubborn_find(struct stubborn *s, const struct stubborn_state *state, uint64_t *work) {
  const struct ts_control *c = s->control;
  s->n_found = 0;
  if (s->words == 0)
    return 0;
  s->state = *state;
  s->work = 0;
  begin_state(s);
  s->n_best = s->n_all;
  uint32_t starts_left = STARTS;
  for (uint32_t i = 0; i < state->n_live; i++) {
    uint32_t at = state->location[state->live[i]];
    for (uint32_t k = c->first_step[at]; k < c->first_step[at + 1]; k++) {
      if (starts_left == 0 || s->n_best == 1 || !is_enabled(s, k) || bits_test(s->stop, k))
        continue;
      starts_left--;
      if (close_from(s, k))
        keep_set(s);
      bits_set(s->stop, k);
    }
  }
  *work += s->work;
  return s->n_found;
}

void stubborn_keep(const struct stubborn *s, uint32_t which, uint64_t *skip) {
  assert(which < s->n_found);
  const uint64_t *found = s->found + which * (size_t)s->words;
  const struct relations *r = s->relations;
  for (uint32_t w = 0; w < s->words; w++)
    for (uint64_t rest = found[w]; rest != 0; rest &= rest - 1) {
      uint32_t i = 64 * w + (uint32_t)__builtin_ctzll(rest);
      /* These steps are never in a reduced set (ts/control.h). */
      assert(!(s->control->step[i].flags &
               (TS_STEP_GLOBAL | TS_STEP_ENABLES | TS_STEP_CLOSES_CYCLE)));
      for (uint32_t k = r->first_action[i]; k < r->first_action[i + 1]; k++)
        bits_clear(skip, r->action[k]);
    }
}
