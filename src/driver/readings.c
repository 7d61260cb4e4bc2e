/* readings.c - combines the results of a check in two readings of its guesses. All readings
 * have the same tasks. See state.h. */
#include "driver/state.h"

#include "report/result/weak_memory.h"

#include <assert.h>
#include <string.h>

static bool has_searched(const struct driver *d) {
  return d != NULL && d->summary.shown != NULL;
}

/* NULL unless the task has an attempt that was judged. */
static const struct attempt *attempt_of(const struct driver *d, uint32_t task) {
  const struct attempt *a = has_searched(d) ? d->job.tasks.at[task].attempt : NULL;
  return a != NULL && a->outcome.result != NULL ? a : NULL;
}

static bool has_run(const struct attempt *a) {
  return a != NULL && a->result.error.kind != SEARCH_NO_ERROR &&
         !outcome_weak_memory(&a->outcome)->adds_runs;
}

/* The largest buffers with which the task has no error; UINT32_MAX: any. */
static uint32_t strength_of(const struct driver *d, uint32_t task) {
  const struct attempt *a = attempt_of(d, task);
  if (a == NULL)
    return 0;
  if (a->outcome.is_bounded)
    return outcome_weak_memory(&a->outcome)->bound;
  return outcome_gate(&a->outcome) == SEARCH_VERIFIED ? UINT32_MAX : 0;
}

/* The safety task that is added to a formula is left out if the formula's search covers it. */
static bool is_needless(const struct driver *d, uint32_t task) {
  return has_searched(d) && !d->job.tasks.at[task].is_done &&
         !tasks_is_open(&d->job.tasks, task);
}

static bool claims_more(const struct driver *d, const struct driver *other, uint32_t task) {
  return strength_of(d, task) > strength_of(other, task) && !is_needless(other, task);
}

static bool claims_more_of_any(const struct driver *d, const struct driver *other) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++)
    if (claims_more(d, other, i))
      return true;
  return false;
}

bool readings_have_work(const struct driver *d) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++)
    if (strength_of(d, i) > 0)
      return true;
  return false;
}

bool readings_has_run(const struct driver *d) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++)
    if (has_run(attempt_of(d, i)))
      return true;
  return false;
}

/* ---- errors that rest on a guess ---- */

static void blame_guesses(struct driver *d, const struct driver *) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++) {
    if (!has_run(attempt_of(d, i)) || attempt_of(d, i)->outcome.reason != NULL)
      continue;
    struct attempt *a = tasks_for_report(&d->job.tasks, i);
    const struct reordering found = reordering_find(a->system.base, &a->result.error, NULL,
                                                    d->loaded.budget, d->loaded.arena);
    weak_memory_blame(&a->outcome, found.guess, d->loaded.arena);
    outcome_judge(&a->outcome);
  }
}

void readings_blame_guesses(struct driver *d) {
  driver_revise(d, blame_guesses, NULL);
}

/* ---- proofs that another reading lacks ---- */

static const char *why_undecided(const struct driver *d, uint32_t task) {
  const struct attempt *a = attempt_of(d, task);
  const char *why = NULL;
  if (d == NULL)
    return LOADED_NO_MEMORY;
  if (!has_searched(d))
    why = diag_first_error(d->loaded.diag).text;
  if (why == NULL)
    why = a != NULL ? a->outcome.reason : d->outcome->reason;
  if (why != NULL)
    return why;
  if (d->job.stop.has_overflowed || (a != NULL && a->outcome.is_bounded))
    return search_limit_text(SEARCH_SMALL_BUFFERS);
  return a != NULL && a->result.limit != SEARCH_NO_LIMIT ? search_limit_text(a->result.limit)
                                                         : "its search is incomplete";
}

static void withdraw(struct driver *d, uint32_t task, const struct driver *other,
                     uint32_t cause) {
  struct arena *arena = d->loaded.arena;
  struct outcome *own = &tasks_for_report(&d->job.tasks, task)->outcome;
  const struct attempt *a = attempt_of(other, cause);
  if (a != NULL && a->outcome.guess_option != NULL) {
    own->guess_option = arena_printf(arena, "%s", a->outcome.guess_option);
    tasks_doubt(&d->job.tasks, task, arena_printf(arena, "%s", a->outcome.reason));
    return;
  }
  tasks_doubt(&d->job.tasks, task,
              arena_printf(arena,
                           "no error was found, but another reading of the guesses is "
                           "undecided (%s); %s",
                           why_undecided(other, cause),
                           weak_memory_advice(outcome_weak_memory(own), arena)));
}

/* A task that `d` could leave out and `other` has not proved, or TS_NONE. */
static uint32_t find_uncovered(const struct driver *d, const struct driver *other) {
  for (uint32_t i = 0; i < d->plan.n_tasks; i++)
    if (is_needless(d, i) && !is_needless(other, i) && strength_of(other, i) == 0)
      return i;
  return TS_NONE;
}

static void withdraw_proofs(struct driver *d, const struct driver *other) {
  const uint32_t uncovered = find_uncovered(d, other);
  for (uint32_t i = 0; i < d->plan.n_tasks; i++)
    if (claims_more(d, other, i))
      withdraw(d, i, other, i);
    else if (uncovered != TS_NONE && strength_of(d, i) > 0)
      withdraw(d, i, other, uncovered);
}

/* The later reading has the more telling report, unless the earlier one has a run to show. */
struct driver *readings_combine(struct driver *earlier, struct driver *tested) {
  assert(!has_searched(tested) || tested->plan.n_tasks == earlier->plan.n_tasks);
  if (!claims_more_of_any(earlier, tested) && find_uncovered(earlier, tested) == TS_NONE)
    return earlier;
  if (!has_searched(tested) || readings_has_run(earlier)) {
    driver_revise(earlier, withdraw_proofs, tested);
    return earlier;
  }
  if (claims_more_of_any(tested, earlier))
    driver_revise(tested, withdraw_proofs, earlier);
  return tested;
}
