/* symbolic.c - runs the race (race.h) on its thread, or inline. See symbolic.h. */
#include "search/symbolic/symbolic.h"

#include "search/symbolic/race.h"
#include "search/symbolic/sets.h"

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

/* Of the thread. An awaited one pauses at its next answer, any at its limit of work or its end.
 *
 *   ABSENT --start--> RUNNING --wait--> AWAITED --> PAUSED --start--> RUNNING
 *
 * symbolic_stop() leads from each to ABSENT. An inline engine has no stack of its own to pause
 * on, so it first completes its race_step(). */
enum phase { ABSENT, PAUSED, RUNNING, AWAITED };

struct symbolic {
  struct race race;
  struct budget *whole;
  size_t stack_bytes, bytes;
  uint64_t peak_bytes;
  pthread_t thread;
  double resumed;
  int32_t *cells;       /* for symbolic_contains(), which must not disturb a paused step */
  pthread_mutex_t lock; /* of the rest */
  pthread_cond_t has_changed;
  enum phase phase;
  uint32_t n_queued, n_seen; /* answers, also a partial one; those that have been reported */
  uint64_t until;
  double cpu, cpu_read;
  struct search_stats progress;
  struct waiter {
    bool (*goes_on)(void *);
    void *context;
    double seconds, called;
  } waiter; /* of an inline engine */
};

static void call_waiter(struct symbolic *s) {
  struct waiter *w = &s->waiter;
  if (clock_real() - w->called < w->seconds)
    return;
  if (!w->goes_on(w->context))
    atomic_store(&s->race.stop, true);
  w->called = clock_real();
}

/* Publishes the progress, and blocks for as long as the engine is to pause. */
static void check_in(void *symbolic) {
  struct symbolic *s = symbolic;
  struct symbolic_report *r = &s->race.report;
  const uint64_t bytes = budget_used_all(s->race.budget);
  const uint32_t n_news = r->n_answered + (r->faultless != NULL);
  s->peak_bytes = bytes > s->peak_bytes ? bytes : s->peak_bytes;
  r->stats.sets.bytes = s->peak_bytes;
  clock_spend((r->work - s->progress.sets.work) * SYMBOLIC_WORK_COST);
  r->stats.seconds += clock_now() - s->resumed;
  if (r->end != SYMBOLIC_RUNNING || n_news != s->n_queued ||
      (r->work ^ r->stats.sets.work) >= RESIDENT_WORK)
    r->stats.memory.resident = budget_peak_resident();
  r->stats.sets.work = r->work;
  pthread_mutex_lock(&s->lock);
  const bool has_ended = r->end != SYMBOLIC_RUNNING;
  s->progress = r->stats;
  s->cpu += clock_thread_cpu() - s->cpu_read;
  s->n_queued = n_news;
  if (has_ended || r->work >= s->until || (s->n_queued > s->n_seen && s->phase == AWAITED)) {
    s->phase = PAUSED;
    pthread_cond_broadcast(&s->has_changed);
  }
  const bool is_inline = s->race.options->is_inline;
  while (s->phase == PAUSED && !is_inline && !has_ended && !atomic_load(&s->race.stop))
    pthread_cond_wait(&s->has_changed, &s->lock);
  pthread_mutex_unlock(&s->lock);
  if (is_inline)
    call_waiter(s);
  s->resumed = clock_now();
  s->cpu_read = clock_thread_cpu();
}

static void *run(void *symbolic) {
  struct symbolic *s = symbolic;
  s->resumed = clock_now();
  s->cpu_read = clock_thread_cpu();
  for (bool goes_on = true; goes_on;) {
    race_step(&s->race);
    goes_on = s->race.report.end == SYMBOLIC_RUNNING;
    check_in(s);
    goes_on &= !s->race.options->is_inline || s->phase != PAUSED;
  }
  return NULL;
}

static void set_limit(struct symbolic *s, uint64_t work) {
  pthread_mutex_lock(&s->lock);
  const uint64_t done = s->progress.sets.work;
  s->until = work < UINT64_MAX - done ? done + work : UINT64_MAX;
  pthread_mutex_unlock(&s->lock);
}

void symbolic_start(struct symbolic *s, uint64_t work, bool is_awaited) {
  struct symbolic_report *r = &s->race.report;
  set_limit(s, work);
  pthread_mutex_lock(&s->lock);
  if (s->phase <= PAUSED && r->end == SYMBOLIC_RUNNING && s->n_seen == s->n_queued) {
    if (s->phase == PAUSED || s->race.options->is_inline ||
        thread_start(&s->thread, s->stack_bytes, THREAD_NO_SIGNALS, run, s))
      s->phase = is_awaited ? AWAITED : RUNNING;
    else
      r->end = SYMBOLIC_NO_MEMORY;
    pthread_cond_broadcast(&s->has_changed);
  }
  pthread_mutex_unlock(&s->lock);
}

/* True if it is not running, or no longer after at most these seconds. */
static bool wait_for(struct symbolic *s, double seconds) {
  pthread_mutex_lock(&s->lock);
  if (s->phase == RUNNING && (seconds > 0 || s->n_queued > s->n_seen)) {
    s->phase = AWAITED;
    seconds = seconds > 0 ? seconds : NEWS_SECONDS;
  }
  const struct timespec end = thread_deadline(seconds);
  if (s->phase == AWAITED && seconds > 0)
    pthread_cond_timedwait(&s->has_changed, &s->lock, &end);
  const bool has_paused = s->phase <= PAUSED;
  s->n_seen = has_paused ? s->n_queued : s->n_seen;
  pthread_mutex_unlock(&s->lock);
  return has_paused;
}

void symbolic_wait(struct symbolic *s, double seconds, bool (*goes_on)(void *), void *context) {
  if (s->race.options->is_inline && s->phase > PAUSED) {
    s->waiter = (struct waiter){goes_on, context, seconds, s->waiter.called};
    s->phase = AWAITED;
    run(s);
    if (atomic_load(&s->race.stop))
      symbolic_stop(s);
  }
  while (!wait_for(s, seconds))
    if (!goes_on(context))
      symbolic_stop(s);
}

bool symbolic_has_paused(struct symbolic *s) {
  return wait_for(s, 0);
}

bool symbolic_has_answers(struct symbolic *s) {
  pthread_mutex_lock(&s->lock);
  const bool has_answers = s->n_queued > s->n_seen;
  pthread_mutex_unlock(&s->lock);
  return has_answers;
}

void symbolic_withdraw(struct symbolic *s, uint32_t question) {
  atomic_store(&s->race.is_withdrawn[question], true);
}

void symbolic_compete(struct symbolic *s, uint64_t work) {
  atomic_store(&s->race.rival_work, work);
}

void symbolic_stop(struct symbolic *s) {
  pthread_mutex_lock(&s->lock);
  const bool has_thread = s->phase != ABSENT && !s->race.options->is_inline;
  atomic_store(&s->race.stop, true);
  pthread_cond_broadcast(&s->has_changed);
  pthread_mutex_unlock(&s->lock);
  if (has_thread)
    pthread_join(s->thread, NULL);
  s->phase = ABSENT;
  if (s->race.report.end == SYMBOLIC_RUNNING)
    s->race.report.end = SYMBOLIC_STOPPED;
}

struct search_stats symbolic_progress(struct symbolic *s) {
  pthread_mutex_lock(&s->lock);
  const struct search_stats stats = s->progress;
  pthread_mutex_unlock(&s->lock);
  return stats;
}

void symbolic_set_cores(struct symbolic *s, uint32_t cores) {
  (void)s;
  (void)cores;
}

uint32_t symbolic_wanted_cores(struct symbolic *s) {
  (void)s;
  return 1;
}

struct symbolic_cpu symbolic_cpu(struct symbolic *s) {
  pthread_mutex_lock(&s->lock);
  const struct symbolic_cpu cpu = {s->cpu, s->cpu};
  pthread_mutex_unlock(&s->lock);
  return cpu;
}

struct symbolic_report *symbolic_report(struct symbolic *s) {
  return &s->race.report;
}

bool symbolic_contains(struct symbolic *s, const uint8_t *row) {
  struct space *space = s->race.best;
  struct oracle oracle = {.learner = &space->learner, .cells = s->cells};
  int32_t *state = s->cells + stepper_cells(space->learner.stepper);
  return oracle_read(&oracle, row, state) && set_contains(&space->d, space->reached, state);
}

/* The whole stack is charged to the budget, although only deep diagrams touch it. */
struct symbolic *symbolic_open(const struct ts *ts, const struct symbolic_options *options,
                               struct budget *budget) {
  const size_t n = options->n_questions, cells = stepper_cells(ts->stepper);
  const size_t bytes = sizeof(struct symbolic) +
                       n * (sizeof(struct symbolic_answer) + sizeof(uint64_t) +
                            sizeof(uint32_t) + sizeof(atomic_bool)) +
                       2 * cells * sizeof(int32_t);
  const size_t stack = THREAD_STACK_SMALL + options->stack_bytes +
                       (cells < DD_MAX ? cells : DD_MAX) * STACK_PER_LEVEL;
  struct symbolic *s = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (s == NULL)
    return NULL;
  *s = (struct symbolic){
      .race = {.ts = ts, .options = options, .check_in = check_in, .context = s},
      .whole = budget,
      .bytes = bytes,
      .lock = PTHREAD_MUTEX_INITIALIZER,
      .has_changed = PTHREAD_COND_INITIALIZER,
      .progress.sets.is_used = true};
  struct race *r = &s->race;
  r->path_capacity = (uint64_t *)(s + 1);
  r->report.answer = r->answer = (struct symbolic_answer *)(r->path_capacity + n);
  r->report.queue = (uint32_t *)(r->answer + n);
  s->cells = (int32_t *)(r->report.queue + n);
  r->is_withdrawn = (atomic_bool *)(s->cells + 2 * cells);
  r->budget = budget_share(budget, options->max_bytes);
  s->stack_bytes = r->budget != NULL && budget_claim(budget, BUDGET_OTHER, stack) ? stack : 0;
  r->arena = s->stack_bytes == 0 ? NULL : arena_open(r->budget, BUDGET_STORE);
  if (r->arena != NULL)
    return s;
  symbolic_close(s);
  return NULL;
}

void symbolic_close(struct symbolic *s) {
  if (s == NULL)
    return;
  symbolic_stop(s);
  if (s->race.arena != NULL) {
    race_close(&s->race);
    arena_close(s->race.arena);
  }
  if (s->race.budget != NULL)
    budget_close(s->race.budget);
  budget_return(s->whole, BUDGET_OTHER, s->stack_bytes);
  budget_free(s->whole, BUDGET_OTHER, s, s->bytes);
}
