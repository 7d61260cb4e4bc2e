/* symbolic.c - decides when the race (race.h) pauses, and tells the caller. See symbolic.h.
 *
 *   paused --start--> running --wait--> awaited --> held --> paused
 *
 * An awaited race is held at its next answer, and any at its limit of work or its end. It has
 * paused once its pool (thread_pool.h) has parked all steps. An inline race has no stack of its
 * own to pause on, so it first completes its step.
 */
#include "search/symbolic/symbolic.h"

#include "search/symbolic/economy.h"
#include "search/symbolic/race.h"
#include "search/symbolic/racer.h"
#include "search/symbolic/ranking.h"
#include "search/symbolic/saving.h"
#include "search/symbolic/sets.h"
#include "search/symbolic/thread_pool.h"

#include "base/clock.h"
#include "base/thread.h"

#include <time.h>

/* Operations nest three deep on a level. This leaves room for the sanitizers. */
enum { STACK_PER_LEVEL = 2048 };
enum {
  RESIDENT_WORK = 1 << 17
}; /* between two looks at the resident memory, which read a file */
/* If it has an answer and does not pause as soon as this, it does so before the next visit. */
static const double NEWS_SECONDS = 0.01;

struct symbolic {
  struct race race;
  struct thread_pool pool;
  /* The caller's. */
  size_t bytes;
  bool has_economized;
  int32_t *cells; /* for symbolic_contains(), which must not disturb a parked step */
  struct waiter {
    bool (*goes_on)(void *);
    void *context;
    double seconds, called;
  } waiter; /* what an inline engine calls within symbolic_wait() */
  /* Under the race's lock. */
  bool is_awaited;
  uint32_t n_seen;     /* count_news() at the last report */
  uint32_t n_measured; /* count_news() at the last look at the resident memory */
  uint64_t until;      /* the work at which it pauses */
  double clocked;      /* the time up to which the statistics have its seconds */
};

static void lock(struct symbolic *s) {
  pthread_mutex_lock(&s->race.lock);
}

static void unlock(struct symbolic *s) {
  pthread_mutex_unlock(&s->race.lock);
}

/* The answers, also a partial one. */
static uint32_t count_news(const struct symbolic *s) {
  return s->race.report.n_answered + (s->race.report.faultless != NULL ? 1 : 0);
}

static bool has_news(const struct symbolic *s) {
  return count_news(s) > s->n_seen;
}

static void stop_racers(struct symbolic *s, bool saves) {
  if (s->race.report.end != SYMBOLIC_RUNNING)
    return;
  if (saves)
    saving_request_all(&s->race);
  racers_end(&s->race, SYMBOLIC_STOPPED);
}

/* ---- on the racers' threads ---- */

static void call_waiter(struct symbolic *s) {
  struct waiter *w = &s->waiter;
  if (w->goes_on == NULL || clock_real() - w->called < w->seconds)
    return;
  unlock(s);
  const bool goes_on = w->goes_on(w->context);
  lock(s);
  if (!goes_on)
    stop_racers(s, true);
  w->called = clock_real();
  s->clocked = clock_now();
}

static void update_statistics(struct symbolic *s) {
  struct symbolic_report *r = &s->race.report;
  const uint64_t bytes = budget_used_all(s->race.budget);
  r->stats.sets.bytes = MAX_OF(bytes, r->stats.sets.bytes);
  clock_spend((r->work - r->stats.sets.work) * SYMBOLIC_WORK_COST);
  const double now = clock_now();
  r->stats.seconds += now - s->clocked;
  s->clocked = now;
  if (r->end != SYMBOLIC_RUNNING || count_news(s) != s->n_measured ||
      (r->work ^ r->stats.sets.work) >= RESIDENT_WORK)
    r->stats.memory.resident = budget_peak_resident();
  s->n_measured = count_news(s);
  r->stats.sets.work = r->work;
}

static bool goes_on(void *symbolic) {
  struct symbolic *s = symbolic;
  const struct symbolic_report *r = &s->race.report;
  update_statistics(s);
  call_waiter(s);
  return r->end == SYMBOLIC_RUNNING && r->work < s->until && !(s->is_awaited && has_news(s));
}

/* ---- on the caller's thread ---- */

void symbolic_start(struct symbolic *s, uint64_t work, bool is_awaited) {
  struct symbolic_report *r = &s->race.report;
  lock(s);
  s->until = work < UINT64_MAX - r->work ? r->work + work : UINT64_MAX;
  if (thread_pool_is_paused(&s->pool) && r->end == SYMBOLIC_RUNNING && !has_news(s)) {
    s->is_awaited = is_awaited;
    s->clocked = clock_now();
    if (!thread_pool_resume(&s->pool))
      r->end = SYMBOLIC_NO_MEMORY;
  }
  unlock(s);
}

/* True if it is not running, or no longer after at most these seconds. */
static bool wait_for(struct symbolic *s, double seconds) {
  lock(s);
  if (!s->is_awaited && (seconds > 0 || has_news(s))) {
    s->is_awaited = true;
    seconds = seconds > 0 ? seconds : NEWS_SECONDS;
  }
  const struct timespec end = thread_deadline(seconds);
  if (!thread_pool_is_paused(&s->pool) && seconds > 0)
    pthread_cond_timedwait(&s->pool.has_paused, &s->race.lock, &end);
  const bool has_paused = thread_pool_is_paused(&s->pool);
  s->n_seen = has_paused ? count_news(s) : s->n_seen;
  unlock(s);
  return has_paused;
}

static void work_inline(struct symbolic *s, struct waiter waiter) {
  lock(s);
  s->waiter = waiter;
  s->is_awaited = true;
  s->clocked = clock_now();
  thread_pool_work_inline(&s->pool);
  s->waiter.goes_on = NULL;
  unlock(s);
}

void symbolic_wait(struct symbolic *s, double seconds, bool (*may_go_on)(void *),
                   void *context) {
  if (s->race.options->is_inline)
    work_inline(s, (struct waiter){may_go_on, context, seconds, s->waiter.called});
  while (!wait_for(s, seconds))
    if (!may_go_on(context))
      symbolic_interrupt(s);
}

bool symbolic_has_paused(struct symbolic *s) {
  return wait_for(s, 0);
}

bool symbolic_has_answers(struct symbolic *s) {
  lock(s);
  const bool has_answers = has_news(s);
  unlock(s);
  return has_answers;
}

void symbolic_withdraw(struct symbolic *s, uint32_t question) {
  atomic_store(&s->race.is_withdrawn[question], true);
}

void symbolic_compete(struct symbolic *s, uint64_t work) {
  atomic_store(&s->race.rival_work, work);
}

static void stop(struct symbolic *s, bool saves) {
  lock(s);
  if (thread_pool_is_paused(&s->pool))
    s->clocked = clock_now();
  stop_racers(s, saves);
  thread_pool_close(&s->pool);
  unlock(s);
}

void symbolic_stop(struct symbolic *s) {
  stop(s, s->race.options->saves_always);
}

void symbolic_interrupt(struct symbolic *s) {
  stop(s, true);
}

/* Afterwards no step runs: an inline race shares this thread. Returns what release() needs. */
static bool hold(struct symbolic *s) {
  const bool was_running = !s->pool.is_held;
  if (!s->race.options->is_inline)
    thread_pool_hold(&s->pool);
  return was_running;
}

static void release(struct symbolic *s, bool was_running) {
  economy_update(&s->race, NULL);
  if (was_running && s->pool.is_held && s->race.report.end == SYMBOLIC_RUNNING)
    thread_pool_resume(&s->pool);
}

void symbolic_save(struct symbolic *s, void (*use)(void *context), void *context) {
  assert(s->race.options->saves);
  lock(s);
  const bool was_running = hold(s);
  saving_save_all(&s->race);
  use(context);
  release(s, was_running);
  unlock(s);
}

void symbolic_economize(struct symbolic *s) {
  if (s->has_economized || budget_has_plenty(s->race.budget, 0))
    return;
  s->has_economized = true;
  atomic_store(&s->race.is_frugal, true);
  lock(s);
  if (s->race.report.work > 0) /* before that it has no extras, and does not poll */
    release(s, hold(s));
  unlock(s);
}

struct search_stats symbolic_progress(struct symbolic *s) {
  lock(s);
  const struct search_stats stats = s->race.report.stats;
  unlock(s);
  return stats;
}

void symbolic_set_cores(struct symbolic *s, uint32_t cores) {
  struct race *r = &s->race;
  assert(cores >= 1);
  lock(s);
  r->cores = r->options->is_inline ? 1 : cores;
  r->most_cores = MAX_OF(r->cores, r->most_cores);
  thread_pool_reassign(&s->pool);
  unlock(s);
}

uint32_t symbolic_wanted_cores(struct symbolic *s) {
  lock(s);
  const uint32_t ready = ranking_count_ready(&s->race), most = s->pool.max_workers;
  unlock(s);
  return ready == 0 || most == 0 ? 1 : MIN_OF(ready, most);
}

struct symbolic_cpu symbolic_cpu(struct symbolic *s) {
  struct symbolic_cpu cpu = {0, 0};
  lock(s);
  for (const struct racer *x = s->race.racer; x < s->race.racer + RACERS; x++) {
    cpu.all += x->cpu;
    cpu.busiest = MAX_OF(x->cpu, cpu.busiest);
  }
  unlock(s);
  return cpu;
}

const struct budget *symbolic_budget(const struct symbolic *s) {
  return s->race.budget;
}

struct symbolic_report *symbolic_report(struct symbolic *s) {
  return &s->race.report;
}

bool symbolic_contains(struct symbolic *s, const uint8_t *row) {
  assert(s->race.report.reached != NULL);
  struct space *space = s->race.winner->space;
  struct oracle oracle = {.learner = &space->learner, .cells = s->cells};
  int32_t *state = s->cells + stepper_cells(space->learner.stepper);
  return oracle_read(&oracle, row, state) && set_contains(&space->d, space->reached, state);
}

struct symbolic *symbolic_open(const struct ts *ts, const struct symbolic_options *options,
                               struct budget *budget) {
  const size_t n = options->n_questions, cells = stepper_cells(ts->stepper);
  const size_t bytes = sizeof(struct symbolic) +
                       n * (sizeof(struct symbolic_answer) + sizeof(uint64_t) +
                            sizeof(uint32_t) + sizeof(atomic_bool) + sizeof(bool)) +
                       2 * cells * sizeof(int32_t);
  const size_t stack =
      THREAD_STACK_SMALL + options->stack_bytes + MIN_OF(cells, DD_MAX) * STACK_PER_LEVEL;
  struct symbolic *s = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (s == NULL)
    return NULL;
  *s = (struct symbolic){
      .race = {.ts = ts,
               .options = options,
               .whole = budget,
               .lock = PTHREAD_MUTEX_INITIALIZER},
      .pool = {.race = &s->race, .stack_bytes = stack, .goes_on = goes_on, .context = s},
      .bytes = bytes};
  struct race *r = &s->race;
  r->path_capacity = (uint64_t *)(s + 1);
  r->answer = (struct symbolic_answer *)(r->path_capacity + n);
  r->report.answer = r->answer;
  r->report.queue = (uint32_t *)(r->answer + n);
  s->cells = (int32_t *)(r->report.queue + n);
  r->is_withdrawn = (atomic_bool *)(s->cells + 2 * cells);
  r->is_proved = (bool *)(r->is_withdrawn + n);
  r->budget = budget_share(budget, options->max_bytes);
  race_open(r);
  if (r->budget != NULL && thread_pool_open(&s->pool))
    return s;
  budget_close(r->budget);
  budget_free(budget, BUDGET_OTHER, s, bytes);
  return NULL;
}

void symbolic_close(struct symbolic *s) {
  if (s == NULL)
    return;
  symbolic_stop(s);
  race_close(&s->race);
  budget_close(s->race.budget);
  budget_free(s->race.whole, BUDGET_OTHER, s, s->bytes);
}
