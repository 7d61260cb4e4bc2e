/* tasks.c - the attempts that the tasks own, and which tasks are open. See tasks.h. */
#include "driver/job/tasks.h"

#include "driver/observe/queries.h"
#include "driver/plan/threads.h"

#include <assert.h>

static struct job_task *writable(struct job_tasks *tasks, uint32_t task) {
  assert(task < tasks->plan->n_tasks);
  return (struct job_task *)(uintptr_t)&tasks->at[task];
}

static struct attempt *kept(struct job_tasks *tasks, uint32_t task) {
  return (struct attempt *)(uintptr_t)writable(tasks, task)->attempt;
}

void tasks_init(struct job_tasks *tasks) {
  const struct plan *plan = tasks->plan;
  const struct loaded *l = plan->loaded;
  tasks->at = ARENA_ARRAY(l->arena, plan->n_tasks, struct job_task);
  for (uint32_t i = 0; i < plan->n_tasks; i++)
    writable(tasks, i)->partitions = threads_partitions(plan, &plan->task[i]);
  for (uint32_t i = 0; i < plan->n_tasks && plan->is_automatic; i++) {
    struct job_task *task = writable(tasks, i);
    task->reductions = stages_reductions(plan, &plan->task[i]);
    const struct search_options search = plan_methods(plan, &plan->task[i], 0);
    task->will_cover =
        task->reductions.kind == NULL && plan_covers(plan, &plan->task[i], &search);
  }
}

void tasks_activate(struct job_tasks *tasks, struct attempt *a) {
  assert(a != tasks->active);
  assert(a->role != ATTEMPT_LEADING || tasks->leader == NULL);
  a->beneath = tasks->active;
  tasks->active = a;
  if (a->role == ATTEMPT_LEADING)
    tasks->leader = a;
  for (uint32_t i = 0; a->joint != NULL && i < tasks->plan->n_tasks; i++) {
    const uint32_t claim = tasks->plan->task[i].claim;
    if (claim != TS_NONE && claim > a->task->claim &&
        claim - a->task->claim < a->joint->joint->n)
      writable(tasks, i)->joint_task = 1 + attempt_task(a);
  }
}

void tasks_deactivate(struct job_tasks *tasks, struct attempt *a) {
  if (tasks->active == a)
    tasks->active = a->beneath;
  if (tasks->leader == a)
    tasks->leader = NULL;
}

void tasks_drop(struct job_tasks *tasks, struct attempt *a) {
  if (a == NULL)
    return;
  tasks_deactivate(tasks, a);
  attempt_list_cuts(a, &tasks->cuts);
  attempt_close(a, tasks->variants);
  budget_free(tasks->plan->loaded->budget, BUDGET_OTHER, a, sizeof *a);
}

void tasks_unwind(struct job_tasks *tasks, const struct attempt *a) {
  while (tasks->active != a && tasks->active != NULL)
    tasks_drop(tasks, tasks->active);
  assert(tasks->active == a);
}

void tasks_keep(struct job_tasks *tasks, struct attempt *a, bool is_decisive) {
  struct job_task *t = writable(tasks, attempt_task(a));
  tasks_drop(tasks, tasks_take(tasks, attempt_task(a)));
  t->attempt = a;
  attempt_list_cuts(a, &tasks->cuts);
  if (!is_decisive)
    return;
  t->is_done = true;
  t->rank = tasks->n_done++;
  tasks->has_news |= a->outcome.verdict == OUTCOME_VIOLATED;
  if (tasks->violation == NULL && attempt_has_error(a))
    tasks->violation = a;
}

void tasks_replace(struct job_tasks *tasks, struct attempt *a) {
  struct attempt *old = kept(tasks, attempt_task(a));
  assert(tasks_of(tasks, a)->is_done && a->outcome.verdict == old->outcome.verdict);
  tasks_deactivate(tasks, a);
  writable(tasks, attempt_task(a))->attempt = a;
  if (tasks->violation == old)
    tasks->violation = a;
  tasks_drop(tasks, old);
}

struct attempt *tasks_take(struct job_tasks *tasks, uint32_t task) {
  assert(!tasks->at[task].is_done);
  struct attempt *a = kept(tasks, task);
  writable(tasks, task)->attempt = NULL;
  return a;
}

static void undo_completion(struct job_tasks *tasks, struct job_task *t) {
  assert(t->is_done && t->rank < tasks->n_done);
  assert(t->attempt != tasks->violation);
  t->is_done = false;
  t->effort.is_shared = false;
  tasks->n_done--;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (tasks->at[i].rank > t->rank)
      writable(tasks, i)->rank--;
}

void tasks_reopen(struct job_tasks *tasks, uint32_t task) {
  undo_completion(tasks, writable(tasks, task));
  tasks_drop(tasks, tasks_take(tasks, task));
}

void tasks_abandon(struct job_tasks *tasks, uint32_t task) {
  struct job_task *t = writable(tasks, task);
  if (t->is_done)
    undo_completion(tasks, t);
  if (t->attempt != NULL)
    kept(tasks, task)->result.limit = SEARCH_ABANDONED;
}

const struct attempt *tasks_take_news(struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    struct job_task *t = writable(tasks, i);
    if (t->is_done && !t->is_announced && t->attempt->outcome.verdict == OUTCOME_VIOLATED) {
      t->is_announced = true;
      return t->attempt;
    }
  }
  tasks->has_news = false;
  return NULL;
}

void tasks_suspend(struct job_tasks *tasks, struct attempt *a, struct attempt *const *slot) {
  struct job_task *t = writable(tasks, attempt_task(a));
  assert(slot >= t->suspended && slot < t->suspended + JOB_ACCOUNTS && *slot == NULL);
  tasks_deactivate(tasks, a);
  t->suspended[slot - t->suspended] = a;
  tasks->has_suspended = true;
}

struct attempt *tasks_resume(struct job_tasks *tasks, struct attempt *const *slot) {
  struct attempt *a = *slot;
  if (a != NULL) {
    struct job_task *t = writable(tasks, attempt_task(a));
    t->suspended[slot - t->suspended] = NULL;
  }
  return a;
}

void tasks_set_partitions(struct job_tasks *tasks, uint32_t task, uint32_t partitions) {
  writable(tasks, task)->partitions = partitions;
}

void tasks_set_failure(struct job_tasks *tasks, uint32_t task, const char *why) {
  writable(tasks, task)->failure = why;
  writable(tasks, task)->has_large_claim = false;
}

void tasks_blame_claim(struct job_tasks *tasks, uint32_t task) {
  writable(tasks, task)->has_large_claim = tasks->at[task].failure != NULL;
}

void tasks_set_witness(struct job_tasks *tasks, uint32_t task, struct sharing_witness *w) {
  struct job_task *t = writable(tasks, task);
  if (t->witness != NULL)
    tasks->n_witnesses--;
  if (w != NULL)
    tasks->n_witnesses++;
  witness_free(tasks->plan->loaded->budget, t->witness);
  t->witness = w;
}

void tasks_discard_stage(struct job_tasks *tasks, uint32_t task, enum plan_stage stage) {
  struct attempt *const *slot = tasks->at[task].suspended;
  for (uint32_t k = 0; k < JOB_ACCOUNTS; k++)
    if (slot[k] != NULL && slot[k]->stage == stage)
      tasks_drop(tasks, tasks_resume(tasks, &slot[k]));
}

void tasks_discard(struct job_tasks *tasks, uint32_t task) {
  for (enum plan_stage stage = PLAN_FIRST; stage <= PLAN_PROBE; stage++)
    tasks_discard_stage(tasks, task, stage);
}

void tasks_free(struct job_tasks *tasks) {
  tasks_unwind(tasks, NULL);
  for (uint32_t i = 0; tasks->at != NULL && i < tasks->plan->n_tasks; i++) {
    tasks_drop(tasks, kept(tasks, i));
    tasks_set_witness(tasks, i, NULL);
    tasks_discard(tasks, i);
  }
  assert(tasks->leader == NULL);
  assert(tasks->n_witnesses == 0);
}

/* ---- the effort ---- */

void tasks_set_effort(struct job_tasks *tasks, uint32_t task, const uint64_t *member,
                      uint64_t value) {
  struct job_effort *effort = &writable(tasks, task)->effort;
  const size_t offset = (uintptr_t)member - (uintptr_t)effort;
  assert(offset < sizeof *effort);
  *(uint64_t *)((char *)effort + offset) = value;
}

void tasks_restore(struct job_tasks *tasks, uint32_t task, const struct job_effort *effort) {
  writable(tasks, task)->effort = *effort;
}

void tasks_book(struct job_tasks *tasks, uint32_t task, enum job_account account,
                uint64_t earned, uint64_t spent) {
  struct job_effort *e = &writable(tasks, task)->effort;
  e->earned[account] += earned;
  e->spent[account] += MIN_OF(spent, UINT64_MAX - e->spent[account]);
}

/* ---- kept attempts ---- */

void tasks_doubt(struct job_tasks *tasks, uint32_t task, const char *why) {
  kept(tasks, task)->outcome.reason = why;
  outcome_judge(&kept(tasks, task)->outcome);
}

uint32_t tasks_count_postponed(const struct job_tasks *tasks) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (tasks->at[i].is_done && tasks->at[i].attempt->postponed.is_waiting)
      n++;
  return n;
}

void tasks_end_postponement(struct job_tasks *tasks, uint32_t task) {
  kept(tasks, task)->postponed.is_waiting = false;
}

void tasks_forget_error(struct job_tasks *tasks, uint32_t task) {
  kept(tasks, task)->result.error.kind = SEARCH_NO_ERROR;
  kept(tasks, task)->result.error.trail.initial = TS_NONE;
}

void tasks_close_product(struct job_tasks *tasks, uint32_t task) {
  struct attempt *a = kept(tasks, task);
  const struct loaded *l = a->variant->loaded;
  struct ts_shape *shape = ARENA_NEW(l->arena, struct ts_shape);
  *shape = *l->ts->shape;
  shape->product_of = a->outcome.shape->product_of;
  a->outcome.shape = shape;
  system_close(&a->system);
  (void)system_open(&a->system, l, NULL);
}

void tasks_finish(struct job_tasks *tasks) {
  tasks->is_finished = true;
}

void tasks_settle(struct job_tasks *tasks, uint32_t task, enum search_limit limit) {
  struct attempt *a = tasks_for_report(tasks, task);
  if (a->result.limit == SEARCH_ABANDONED)
    a->result.limit = a->result.ended_by = limit;
  if (!tasks->at[task].is_done)
    attempt_judge(a);
}

struct attempt *tasks_for_report(struct job_tasks *tasks, uint32_t task) {
  assert(tasks->is_finished);
  return kept(tasks, task);
}

/* ---- open tasks ---- */

/* True if the implied safety search is unnecessary. It cannot change a violation or an
 * inconclusive result, and adds nothing to a search that finds every safety error. It always
 * runs if there are invariants, facts to test with --check, or expectations that include it. */
static bool is_redundant(const struct job_tasks *tasks, uint32_t implied) {
  assert(implied == tasks->plan->n_tasks - 1);
  const struct plan *plan = tasks->plan;
  if (plan->n_invariants > 0 || plan->loaded->checked != 0 || plan->expects_safety)
    return false;
  for (uint32_t i = 0; i < implied; i++) {
    const struct job_task *task = &tasks->at[i];
    const struct attempt *a = task->attempt;
    if (plan->loaded->ts->shape->claim[plan->task[i].claim].question != NULL)
      continue;
    if (task->is_done ? a->result.limit != SEARCH_NO_LIMIT || !a->outcome.is_partial ||
                            (a->outcome.verdict == OUTCOME_VIOLATED && !a->search.keep_going)
                      : task->will_cover || tasks->stop->ended_by != SEARCH_NO_LIMIT)
      return true;
  }
  return false;
}

bool tasks_is_open(const struct job_tasks *tasks, uint32_t task) {
  assert(task < tasks->plan->n_tasks);
  if (plan_answers_queries(tasks->plan, &tasks->plan->task[task]))
    return !tasks->at[task].is_done && queries_need(tasks->plan, &tasks->plan->task[task],
                                                    tasks->at[task].effort.first > 0);
  return !tasks->at[task].is_done &&
         !(tasks->plan->task[task].is_implied && is_redundant(tasks, task));
}

bool tasks_is_pending(const struct job_tasks *tasks, uint32_t task) {
  return stop_lets_go_on(tasks->stop) && tasks_is_open(tasks, task) &&
         tasks->at[task].failure == NULL;
}

bool tasks_is_joined(const struct job_tasks *tasks, uint32_t task) {
  const uint32_t first = tasks->at[task].joint_task;
  return first != 0 && tasks_is_pending(tasks, first - 1) &&
         !tasks->at[first - 1].effort.is_alone;
}

/* The search for all queries, with the walks and proofs in its pauses, works for the tasks of
 * single queries too, and keeps three quarters of their time. */
uint32_t tasks_helped_shares(const struct job_tasks *tasks, uint32_t task) {
  const struct plan *plan = tasks->plan;
  uint32_t shares = 0;
  for (uint32_t i = 0; i < plan->n_tasks && plan_is_for_queries(plan, &plan->task[task]); i++)
    shares += plan->task[i].query != NULL && tasks_is_open(tasks, i) ? 3 : 0;
  return shares;
}

/* The open tasks are mostly the last ones. */
bool tasks_is_another_open(const struct job_tasks *tasks, uint32_t task) {
  for (uint32_t i = tasks->plan->n_tasks; i-- > 0;)
    if (i != task && !tasks->plan->task[i].is_implied && tasks_is_open(tasks, i))
      return true;
  return false;
}

uint32_t tasks_count_open(const struct job_tasks *tasks) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (tasks_is_open(tasks, i))
      n++;
  return n;
}

bool tasks_reduces(const struct job_tasks *tasks, uint32_t task) {
  const struct stages_reductions *r = &tasks->at[task].reductions;
  return !tasks->settings->is_unreduced && !tasks->at[task].effort.is_unreduced &&
         (r->of_model != 0 || r->kind != NULL);
}

/* ---- suspended searches ---- */

/* A search that runs in the pauses of another (schedule/schedule.h) keeps its memory between
 * them, so that it can continue. That memory is only borrowed. It is returned once a quarter of
 * the budget is in use, well before a search begins to economise, which it does at half. The
 * budget is examined at fixed amounts of work, so equal runs return it at the same point.
 *
 * The symbolic engine's memory counts only towards a second, higher limit. The engine grows
 * fastest on a long clock, where a suspended probe is the search most likely to answer.
 */

enum {
  SUSPEND_PART = 4,    /* the part of the budget in use at which suspended searches are freed */
  SUSPEND_EIGHTHS = 3, /* they are also freed at this use, with the symbolic engine's */
  WATCH_PART = 64,     /* the running search takes at most about this part between two checks */
  STATE_EXTRA = 64     /* bytes that a state takes beside its vector, at most */
};

bool tasks_may_suspend(const struct job_tasks *tasks) {
  const struct budget *budget = tasks->plan->loaded->budget;
  const uint64_t limit = budget_limit(budget), used = limit - budget_left_nominal(budget);
  const uint64_t of_sets = tasks->sets_budget != NULL ? budget_used_all(tasks->sets_budget) : 0;
  return !tasks->settings->suspends_none && used <= limit / 8 * SUSPEND_EIGHTHS &&
         used <= limit / SUSPEND_PART + of_sets;
}

uint64_t tasks_suspended_bytes(const struct job_tasks *tasks) {
  uint64_t bytes = 0;
  for (uint32_t i = 0; i < tasks->plan->n_tasks && tasks->has_suspended; i++)
    for (uint32_t k = 0; k < JOB_ACCOUNTS; k++)
      if (tasks->at[i].suspended[k] != NULL)
        bytes += sizeof(struct attempt) + tasks->at[i].suspended[k]->bytes;
  return bytes;
}

void tasks_discard_all(struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    tasks_discard(tasks, i);
    /* Short turns on a spare core get nowhere if they have to begin afresh. */
    TASKS_SET(tasks, i, outgrows_part[JOB_SPARE_TURNS], true);
  }
  assert(tasks_suspended_bytes(tasks) == 0);
}

/* The work of a parallel search is counted for each partition. */
uint64_t tasks_watch_memory(struct job_tasks *tasks) {
  assert(tasks->active != NULL);
  const struct attempt *a = tasks->active;
  const uint64_t partitions = a->search.parallel.partitions;
  const uint64_t bytes = ts_stride(a->system.ts->shape) + STATE_EXTRA;
  if (!tasks_may_suspend(tasks) && tasks_suspended_bytes(tasks) > 0) {
    tasks_discard_all(tasks);
    budget_trim();
  }
  return 1 + budget_limit(tasks->plan->loaded->budget) / WATCH_PART / bytes /
                 (partitions > 0 ? partitions : 1);
}
