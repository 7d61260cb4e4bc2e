/* beside.c - see beside.h.
 *
 * Each search has a view of the budget that is set apart while the entry exists. So neither its
 * decisions nor the leader's depend on how far the other has got. Memory is governed so:
 *
 * - No entry is added once memory is short (tasks_may_suspend()). The next planned pause then
 *   collects all, and frees the suspended searches.
 * - An entry has the part that hand_over() gives it. If that runs out, the slice is repeated in
 *   the pause, where the later ones of its row and task run too (slices.c).
 */
#include "driver/schedule/beside.h"

#include "driver/plan/threads.h"
#include "driver/schedule/cpu.h"

#include "base/clock.h"

#include <assert.h>

enum {
  ENTRIES_PER_CORE = 8, /* further searches run in the pause, so that few are open at once */
  /* A search may double, and take its part of this part of the budget in addition. */
  MEMORY_PART = 2
};

/* The plan chooses only methods whose state belongs to one search. Embedded C has its memory
 * only once, and the rest would write to files or to the answers about a net. */
bool beside_suits(const struct scheduler *sched, uint32_t number, enum job_account account) {
  const struct plan *plan = sched->plan;
  const struct plan_task *task = &plan->task[number];
  const struct ts *ts = plan->loaded->ts;
  return plan->threads.n > 1 && plan->is_automatic && stages_may_probe(plan, task) &&
         !ts->is_serial && ts->memory == NULL && !plan_needs_components(plan, task) &&
         plan->mode.error_found == NULL && tasks_may_suspend(sched->tasks) &&
         !sched->tasks->at[number].effort.outgrows_part[account] &&
         beside_count(sched->beside) < ENTRIES_PER_CORE * plan->threads.n;
}

/* ---- the search's own thread ---- */

static void search(struct beside *b) {
  const double began = clock_thread_cpu();
  const atomic_bool *const outer = clock_stop_by(&b->must_stop);
  bounded_run(&b->search);
  clock_stop_by(outer);
  b->seconds = clock_thread_cpu() - began;
}

static void *search_on_thread(void *entry) {
  struct beside *b = entry;
  search(b);
  thread_latch_set(&b->has_returned);
  return NULL;
}

/* ---- handing the attempt over, and back ---- */

/* Cuts every link from the attempt's search to the job. */
static void hand_over(struct job_tasks *tasks, struct beside *b) {
  struct attempt *a = b->search.run.attempt;
  const uint64_t part = budget_limit(tasks->plan->loaded->budget) / MEMORY_PART;
  assert(a->search.parallel.partitions == 0 && !a->search.trails.of_errors);
  tasks_deactivate(tasks, a);
  b->search.sched = NULL;
  a->search.progress = attempt_is_uninterrupted;
  a->search.found = NULL;
  a->search.stop_compiler = NULL;
  a->search.context = NULL;
  b->samples = a->observers.visitor.samples;
  a->observers.visitor.samples = NULL;
  budget_set_apart(a->view, 2 * a->bytes + part / tasks->plan->threads.n);
}

static void take_back(struct scheduler *sched, struct beside *b) {
  struct attempt *a = b->search.run.attempt;
  budget_rejoin(a->view);
  job_connect(sched->job, a);
  a->observers.visitor.samples = b->samples;
  b->search.sched = sched;
  tasks_activate(sched->tasks, a);
}

/* ---- the list ---- */

bool beside_add(struct scheduler *sched, const struct beside *entry) {
  struct budget *budget = sched->plan->loaded->budget;
  struct beside *b = budget_alloc(budget, BUDGET_OTHER, sizeof *b);
  if (b == NULL)
    return false;
  *b = *entry;
  b->has_returned = (struct thread_latch)THREAD_LATCH;
  if (!bounded_begin(sched, &b->search)) {
    budget_free(budget, BUDGET_OTHER, b, sizeof *b);
    return false;
  }
  hand_over(sched->tasks, b);
  b->state = BESIDE_QUEUED;
  struct beside **end = &sched->beside;
  while (*end != NULL)
    end = &(*end)->next;
  *end = b;
  return true;
}

/* Without the memory for a stack, or if the system refuses a thread, it searches here. */
static void start(struct scheduler *sched, struct beside *b) {
  assert(b->state == BESIDE_QUEUED);
  const struct attempt *a = b->search.run.attempt;
  const size_t stack = threads_stack_bytes(a->variant->loaded);
  b->started = cpu_path(&sched->cpu);
  b->stack_bytes = budget_claim(a->view, BUDGET_CODE, stack) ? stack : 0;
  b->state = BESIDE_RUNNING;
  if (b->stack_bytes > 0 &&
      thread_start(&b->thread, stack, THREAD_OWN_SIGNALS, search_on_thread, b))
    return;
  search(b);
  b->state = BESIDE_FINISHED;
}

bool beside_wait(struct beside *b, double seconds) {
  if (b->state == BESIDE_RUNNING && thread_latch_wait(&b->has_returned, seconds)) {
    pthread_join(b->thread, NULL);
    b->state = BESIDE_FINISHED;
  }
  return b->state == BESIDE_FINISHED;
}

uint32_t beside_start(struct scheduler *sched, uint32_t cores) {
  uint32_t running = 0;
  for (struct beside *b = sched->beside; b != NULL; b = b->next) {
    if (b->state == BESIDE_QUEUED && running < cores)
      start(sched, b);
    if (!beside_wait(b, 0) && b->state == BESIDE_RUNNING)
      running++;
  }
  return running;
}

void beside_stop_all(struct beside *list) {
  for (struct beside *b = list; b != NULL; b = b->next)
    atomic_store(&b->must_stop, true);
}

static void remove_entry(struct scheduler *sched, struct beside *b) {
  struct beside **link = &sched->beside;
  while (*link != b)
    link = &(*link)->next;
  *link = b->next;
  sched->cpu.account[b->row->account] += b->seconds;
  budget_return(b->search.run.attempt->view, BUDGET_CODE, b->stack_bytes);
  thread_latch_free(&b->has_returned);
  take_back(sched, b);
}

void beside_take(struct scheduler *sched, struct beside *b, struct beside *taken) {
  assert(b->state == BESIDE_FINISHED);
  remove_entry(sched, b);
  cpu_await(&sched->cpu, b->started + b->seconds);
  b->search.run.totals.search_seconds = 0; /* that time has been the leader's */
  *taken = *b;
  budget_free(sched->plan->loaded->budget, BUDGET_OTHER, b, sizeof *b);
}

void beside_cancel(struct scheduler *sched, struct beside *b) {
  atomic_store(&b->must_stop, true);
  if (b->state == BESIDE_RUNNING)
    pthread_join(b->thread, NULL);
  remove_entry(sched, b);
  tasks_drop(sched->tasks, b->search.run.attempt);
  budget_free(sched->plan->loaded->budget, BUDGET_OTHER, b, sizeof *b);
}

uint32_t beside_count(const struct beside *list) {
  uint32_t n = 0;
  for (const struct beside *b = list; b != NULL; b = b->next)
    n++;
  return n;
}

bool beside_uses_slot(const struct beside *list, struct attempt *const *slot) {
  for (const struct beside *b = list; b != NULL && slot != NULL; b = b->next)
    if (b->search.run.request.slot == slot)
      return true;
  return false;
}
