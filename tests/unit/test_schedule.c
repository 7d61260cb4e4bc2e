/* test_schedule.c - the slices that the scheduler gives out.
 *
 * This file replaces the table of activities and all of the job that the scheduler calls. The
 * leader does 100 units of work, which cost 10 each, and stores 50 states. So its rounds come
 * at the work 0, 1, 3, 7, 15, 31 and 63, if a tiny first search has gone before.
 */
#include "driver/job/restart.h"
#include "driver/job/shared_results.h"
#include "driver/job/sharing.h"
#include "driver/plan/threads.h"
#include "driver/schedule/beside.h"
#include "driver/schedule/cores.h"
#include "driver/schedule/schedule.h"
#include "driver/schedule/waiting.h"
#include "driver/symbolic/session.h"

#include <stdarg.h>

#include <cmocka.h>

enum { HALF, HEAD, SAVER, GREEDY, ONCE, OVERTIME, CLOSING, ROWS };

static struct scene {
  uint32_t tasks, shares; /* open tasks; those that a slice of task 0 serves */
  uint64_t first, first_cost, plan_after, stop_at;
  double deadline;
  char slices[ROWS][80]; /* by row: their costs, with a "j" for each join */
  struct scheduler *sched;
  struct job_task *task;
} scene;

static uint32_t shares(const struct activity_slice *s) {
  return s->task == 0 ? scene.shares : 0;
}

static uint64_t run(const struct activity_slice *s) {
  const int row = s->argument;
  sprintf(strchr(scene.slices[row], 0), " %u", (unsigned)s->cost);
  return row == ONCE ? ACTIVITY_ENDED : row == SAVER ? 0 : row == GREEDY ? 130 : s->cost;
}

static void join(const struct activity_slice *s) {
  *strchr(scene.slices[s->argument], 0) = 'j';
}

static const struct activity fake = {shares, .run = run},
                             joined = {shares, .run = run, .join = join};
const struct activity_row activities[] = {
    {6, &fake, HALF, ACTIVITY_ROUND, .weight = 0.5},
    {5, &fake, HEAD, ACTIVITY_ROUND, .head = {.pace = 4, .cost = 400, .work = 8}},
    {4, &fake, SAVER, ACTIVITY_BEFORE | ACTIVITY_ROUND, .weight = 1},
    {3, &fake, GREEDY, ACTIVITY_ROUND, .weight = 1},
    {2, &fake, ONCE, ACTIVITY_ROUND | ACTIVITY_AFTER, .weight = 1},
    {1, &fake, OVERTIME, ACTIVITY_OVERTIME, .weight = 0},
    {0, &joined, CLOSING, ACTIVITY_AFTER, .weight = 2},
    {.activity = NULL}};

#pragma GCC diagnostic ignored "-Wunused-parameter"
#define STUB(declaration, result)                                                              \
  declaration {                                                                                \
    return result;                                                                             \
  }
STUB(uint64_t search_cost(const struct ts_shape *s, const struct search_stats *t,
                          uint64_t work),
     10 * work)
STUB(enum search_limit stop_reason(const struct job_stop *j), j->ended_by)
STUB(uint32_t tasks_count_open(const struct job_tasks *j), scene.tasks)
STUB(bool tasks_is_open(const struct job_tasks *j, uint32_t task), true)
STUB(bool plan_allows_nesting(const struct plan *j), true)
STUB(uint32_t tasks_helped_shares(const struct job_tasks *j, uint32_t task), 0)
STUB(uint64_t tasks_watch_memory(struct job_tasks *j), 10)
STUB(bool waiting_needs_leader(const struct job_tasks *j), true)
STUB(void shared_results_confirm(struct job *j), )
STUB(uint64_t sharing_choose(const struct job_tasks *j, uint32_t task, enum plan_stage s), 0)
STUB(bool restart_wants_threads(const struct job_tasks *j, const struct search_stats *s,
                                uint64_t w),
     false)
STUB(uint64_t job_shorten_postponed(struct job *j, uint64_t cost), 0)
STUB(uint32_t tasks_count_postponed(const struct job_tasks *j), 0)
STUB(void restart_clear_memory(struct job *j), )
STUB(void reporter_announce(struct reporter *j), )
STUB(void tasks_discard_all(struct job_tasks *j), )
STUB(void tasks_unwind(struct job_tasks *j, const struct attempt *a), )
STUB(void reporter_update(struct reporter *j), )
STUB(void tasks_activate(struct job_tasks *j, struct attempt *a), )
STUB(void tasks_deactivate(struct job_tasks *j, struct attempt *a), )
STUB(void tasks_drop(struct job_tasks *j, struct attempt *a), )
STUB(void job_connect(struct job *j, struct attempt *a), )
STUB(bool tasks_may_suspend(const struct job_tasks *j), true)
STUB(bool session_has_answers(const struct job_sets *j), false)
STUB(bool session_is_needed(const struct job_tasks *j), false)
STUB(bool waiting_includes(const struct job_tasks *j, uint32_t task), task > 0)
STUB(uint32_t waiting_count(const struct job_tasks *j, uint32_t first), 1)
STUB(uint64_t sharing_remaining(const struct job_tasks *j, uint32_t task, uint64_t riders), 0)
STUB(bool stages_may_probe(const struct plan *p, const struct plan_task *t), false)
STUB(bool stages_may_use_sets(const struct plan *p), false)
STUB(bool plan_needs_components(const struct plan *p, const struct plan_task *t), false)
STUB(size_t threads_stack_bytes(const struct loaded *l), 0)
STUB(void attempt_clear_result(struct attempt *a), )

void tasks_book(struct job_tasks *tasks, uint32_t task, enum job_account account,
                uint64_t earned, uint64_t spent) {
  struct job_effort *effort = &scene.task[task].effort;
  effort->earned[account] += earned;
  effort->spent[account] = spent == ACTIVITY_ENDED ? spent : effort->spent[account] + spent;
}

void tasks_set_effort(struct job_tasks *tasks, uint32_t task, const uint64_t *member,
                      uint64_t value) {
  *(uint64_t *)(uintptr_t)member = value;
}

bool job_run_begin(struct job *job, struct job_run *run) {
  static struct ts ts;
  static struct variant variant;
  static struct attempt leader = {
      .system.ts = &ts, .variant = &variant, .role = ATTEMPT_LEADING};
  leader.task = &scene.sched->plan->task[run->request.task];
  scene.sched->tasks->active = scene.sched->tasks->leader = run->attempt = &leader;
  return true;
}

void job_run_search(struct job_run *run) {
  const struct search_pause_options *pause = &run->request.pause;
  for (uint64_t work = 0, due = 0; work < 100; work++, scene.sched->costs->cost += 10) {
    if (work >= due)
      assert_true(
          pause->call(pause->context, &(struct search_stats){.stored = work / 2}, work, &due));
    if (work + 1 == scene.stop_at)
      scene.sched->stop->ended_by = SEARCH_INTERRUPTED;
  }
}

bool job_run_end(struct job *job, struct job_run *run) {
  scene.sched->tasks->active = scene.sched->tasks->leader = NULL;
  return true;
}

static void play(struct scene s) {
  struct budget *budget = budget_open(0);
  const struct config config = {
      .plan = {.first_states = s.plan_after, .chooses_methods = true}};
  struct loaded loaded = {.arena = arena_open(budget, BUDGET_MODEL)};
  static struct plan_task planned[5];
  struct plan plan = {.task = planned,
                      .config = &config,
                      .loaded = &loaded,
                      .n_tasks = s.tasks,
                      .threads.n = 1,
                      .is_automatic = true};
  struct job_task task[5] = {{.effort = {.first = s.first, .first_cost = s.first_cost}}};
  static struct checkpoint none;
  static const struct job_settings settings;
  struct job_stop stop = {.deadline = s.deadline};
  struct job_tasks tasks = {&plan, &stop, &settings, .at = task};
  struct job_costs costs = {0};
  struct reporter reporter = {0};
  struct job_sets sets = {0};
  struct scheduler sched = {.plan = &plan,
                            .checkpoint = &none,
                            .tasks = &tasks,
                            .stop = &stop,
                            .costs = &costs,
                            .reporter = &reporter,
                            .sets = &sets};
  scene = s;
  scene.sched = &sched;
  scene.task = task;
  schedule_search_first(&sched);
  schedule_lead(&sched, 0, 0);
  schedule_finish(&sched);
  schedule_test_vacuity(&sched);
  arena_close(loaded.arena);
  budget_close(budget);
}

#define assert_slices(row, costs) assert_string_equal(scene.slices[row], costs)

static void credits(void **state) {
  play((struct scene){1, 1, .first = 1});
  assert_slices(HALF, " 5 10 20 40 80 160");
  assert_slices(SAVER, " 0 10 30 70 150 310 630");
  assert_slices(GREEDY, " 10 180 370"); /* in debt, and then 20 is too small a slice */
  assert_slices(ONCE, " 10");
  assert_slices(CLOSING, " 2000j");
  play((struct scene){5, 2, .first = 1, .first_cost = 2});
  assert_slices(HALF, " 1 2 4 8 16 32 64");
}

static void head_starts(void **state) {
  play((struct scene){1, 1, .first = 1, .plan_after = 100});
  assert_slices(HEAD, " 40 80 160 120");
  play((struct scene){1, 1, .first = 1, .plan_after = 2}); /* the cost of 2 * 8 units of work */
  assert_slices(HEAD, " 40 80 40");
}

static void rounds(void **state) {
  play((struct scene){1, 1, .first = 160});
  assert_slices(SAVER, " 0 110 330 770");
  play((struct scene){1, 1, .plan_after = 20}); /* without a first search */
  assert_slices(SAVER, " 0 420 850");
  play((struct scene){1, 1, .first = 1, .stop_at = 5});
  assert_slices(SAVER, " 0 10 30");
  assert_slices(CLOSING, " 2000j");
}

/* One deadline has passed, and the other never comes, whatever the time is. */
static void overtime(void **state) {
  play((struct scene){2, 1, .deadline = 1e-9});
  assert_slices(OVERTIME, " 0");
  play((struct scene){2, 1, .deadline = 1e18});
  assert_slices(OVERTIME, "");
}

static void assert_cores(uint32_t all, uint32_t partitions, uint32_t racers,
                         const char *split) {
  const struct job_cores cores = cores_divide(all, partitions, racers);
  char text[40];
  sprintf(text, "%u %u %u", cores.leader, cores.racers, cores.spare);
  assert_string_equal(text, split);
}

/* As leader, racers and spare. */
static void cores(void **state) {
  assert_cores(1, 0, 6, "1 0 0");
  assert_cores(2, 2, 0, "2 0 0");
  assert_cores(2, 2, 6, "1 1 0");
  assert_cores(2, 0, 0, "1 0 1");
  assert_cores(16, 15, 6, "9 6 1");
  assert_cores(16, 8, 6, "4 6 6");
  assert_cores(16, 0, 6, "1 6 9");
  assert_cores(4, 8, 1, "3 1 0"); /* a checkpoint from a larger machine */
  for (uint32_t all = 1; all <= 64; all++)
    for (uint32_t partitions = 0; partitions <= all; partitions++)
      for (uint32_t racers = 0; racers <= all; racers++) {
        const struct job_cores c = cores_divide(all, partitions, racers);
        assert_int_equal(c.leader + c.racers + c.spare, all);
        assert_true(c.leader >= 1 && 2 * c.leader >= partitions && c.spare < all);
      }
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(credits), cmocka_unit_test(head_starts),
                                     cmocka_unit_test(rounds), cmocka_unit_test(overtime),
                                     cmocka_unit_test(cores)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
