/* nets.c - the walks, the solver and the answers of a net (nets/state.h), as activities. */
#include "driver/nets/answers.h"
#include "driver/nets/state.h"
#include "driver/schedule/activity.h"

enum { SOLVER_GROWTH = 3 }; /* the factor between its slices, since each starts afresh */

/* NULL unless they have begun. */
static struct shortcuts *of_subject(const struct activity_slice *slice) {
  struct shortcuts *s = slice->sched->nets->shortcuts;
  while (s != NULL && (int)s->subject != slice->argument)
    s = s->next;
  return s;
}

static struct shortcuts *shortcuts_of(const struct activity_slice *slice) {
  struct shortcuts *s = of_subject(slice);
  return s != NULL && s->task == slice->task ? s : NULL;
}

/* They open a task that its first search has left open. All formulas share theirs. */
static uint32_t shares(const struct activity_slice *slice) {
  const struct plan *plan = slice->sched->plan;
  const struct shortcuts *s = shortcuts_of(slice);
  if (slice->phase != ACTIVITY_BEFORE)
    return s != NULL && shortcuts_go_on(s, 0) ? activity_all_shares(slice->tasks) : 0;
  if (!(net_plan_shortcuts(plan, &plan->task[slice->task]) & (unsigned)slice->argument))
    return 0;
  if (slice->argument == SHORTCUTS_OF_FORMULAS)
    return of_subject(slice) == NULL &&
           (plan->config->nets.shortcuts &
            (OPTIONS_WALKS | OPTIONS_INVARIANTS | OPTIONS_EQUATION));
  return slice->argument == SHORTCUTS_OF_QUERIES ? plan->queries.known->n_open > 0
                                                 : !slice->tasks->at[slice->task].is_done;
}

static uint64_t run_walks(const struct activity_slice *slice) {
  if (slice->phase == ACTIVITY_BEFORE) {
    shortcuts_try_first(slice->sched->nets, slice->task,
                        (enum shortcuts_subject)slice->argument);
    return 0;
  }
  shortcuts_work(shortcuts_of(slice), SHORTCUTS_WALK, slice->cost);
  return slice->cost;
}

static uint64_t run_solver(const struct activity_slice *slice) {
  struct shortcuts *s = shortcuts_of(slice);
  if (s->is_solving || slice->cost < SOLVER_GROWTH * s->solver_cost)
    return 0;
  shortcuts_work(s, SHORTCUTS_START_SOLVER, slice->cost);
  return slice->cost;
}

static void join(const struct activity_slice *slice) {
  if (shortcuts_of(slice) != NULL)
    shortcuts_work(shortcuts_of(slice), SHORTCUTS_JOIN, 0);
}

static void update(struct scheduler *sched) {
  answers_update(sched->nets);
}

static void finish(struct scheduler *sched) {
  answers_finish(sched->nets, sched->costs->totals.events > 0, sched->sets->stats.sets.is_used);
}

const struct activity activity_walks = {.shares = shares, .run = run_walks};
const struct activity activity_solver = {.shares = shares, .run = run_solver, .join = join};
const struct activity activity_answers = {.update = update, .finish = finish};
