/* dependence.c - see dependence.h.
 *
 * Short walks try many orders of the first steps, and long ones reach high counts. Most walks
 * favour some actions throughout, since a counter that goes up and down at random stays low.
 * Every other long walk takes its favourites from an earlier one that ran much C code.
 */
#include "ts/check/dependence.h"

#include "ts/describe/inside.h"
#include "ts/memory.h"
#include "ts/paths.h"

#include "base/bits.h"
#include "base/clock.h"
#include "base/guard.h"
#include "base/machine.h"
#include "base/trial_files.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <xxhash.h>

/* Work counts calls of successors(). Only slow, sleeping or leaking C code meets the limits on
 * time and growth. */
static const double MAX_CPU_SECONDS = 2, MAX_REAL_SECONDS = 10;
enum {
  WORK_PER_LENGTH = 1 << 18,
  WORK_PER_WALK = 64,
  BYTES_PER_WORK = 4096, /* bytes of memory, which each step marks and rewinds */
  MAX_STEPS = 256,       /* the longest atomic sequence whose path is fired alone */
  BUSY_WALKS = 8,
  TRIAL_LENGTH = 128,   /* the length of the walks whose C statements are counted */
  MAX_GROWTH = 64 << 20 /* bounds the process's growth: a reset loses a walk's heap blocks */
};
static const uint32_t walk_lengths[] = {16, TRIAL_LENGTH, 2048, 8192, UINT32_MAX, UINT32_MAX};

struct walker {
  const struct dependence_task *task;
  const struct ts *ts;
  struct ts_memory *memory;
  uint8_t *state, *next;
  uint64_t *others;      /* a bitmap of the actions that are not being fired */
  uint32_t *last_choice; /* by action: the highest that has existed in any state */
  struct inside inside;
  uint32_t length;
  struct ts_edge edge; /* leads to `next` */
  uint64_t random;
  uint64_t favourites;       /* the seed of the actions' ranks in this walk */
  uint64_t bias;             /* the weight of those ranks against chance */
  uint64_t busy[BUSY_WALKS]; /* the favourites of the latest walks that ran much C code */
  uint32_t n_busy;
  double most_busy; /* C statements for each step */
  uint64_t work;
  double began, began_cpu;
  bool has_fired; /* `edge` is valid */
  bool is_stopped;
};

static bool must_stop(void *walker) {
  const struct walker *w = walker;
  const double seconds = clock_real() - w->began; /* far cheaper to read than the CPU time */
  return clock_stop_requested() || seconds > MAX_REAL_SECONDS ||
         (seconds > MAX_CPU_SECONDS && clock_thread_cpu() - w->began_cpu > MAX_CPU_SECONDS);
}

static int32_t tick(void *walker) {
  return must_stop(walker);
}

static bool is_over(const struct walker *w) {
  return w->is_stopped || w->memory->decides_steps;
}

/* Copying a large memory in each step would leave time for few steps. */
static void request(const struct walker *w, enum ts_memory_request what) {
  if (!w->memory->is_large)
    ts_memory_request(w->ts, what);
}

/* ---- one step ---- */

static struct ts_batch batch_of(struct walker *w, uint32_t capacity) {
  return (struct ts_batch){.edge = &w->edge,
                           .rows = w->next,
                           .stride = ts_stride(w->ts->shape),
                           .capacity = capacity,
                           .tick = tick,
                           .context = w};
}

/* Fires `n` events, 0 or 1, from the marked memory. True if the cursor is then at a further
 * one.
 */
static bool fire(struct walker *w, struct ts_event *cursor, uint32_t n) {
  struct ts_batch batch = batch_of(w, n);
  if (n > 0)
    request(w, TS_MEMORY_REWIND);
  w->memory->history = 0;
  const int32_t status = ts_code(w->ts)->successors(w->ts, w->state, w->length, cursor,
                                                    n > 0 ? w->others : NULL, &batch);
  w->work++;
  w->is_stopped |= status == TS_STOPPED;
  w->has_fired = batch.n > 0;
  return status == TS_MORE;
}

/* Evaluates all guards, and returns one of the enabled actions, or TS_NONE. An atomic sequence
 * runs even without a row for its successor, so its C statements are refused meanwhile. */
static uint32_t choose_action(struct walker *w) {
  uint32_t best = TS_NONE;
  uint64_t highest = 0;
  w->memory->refuses_statements = true;
  for (struct ts_event at = {0, 0}; at.action < w->ts->shape->n_actions && fire(w, &at, 0);
       at = (struct ts_event){at.action + 1, 0}) {
    uint64_t seed = w->favourites + at.action;
    const uint64_t score =
        (bits_next_random(&seed) >> 48) * w->bias + (bits_next_random(&w->random) >> 48);
    if (score >= highest) {
      highest = score;
      best = at.action;
    }
  }
  w->memory->refuses_statements = false;
  return best;
}

static uint64_t hash_successor(const struct walker *w) {
  return w->has_fired ? XXH3_64bits(w->next, w->edge.length) + w->edge.kind : 0;
}

/* Other paths of the atomic sequence have changed the memory too. Of those, this runs only the
 * first statement of each option, but before the path goes on. Where that changes the
 * successor, the event is fired in the ordinary way again. */
static void fire_path_alone(struct walker *w) {
  uint32_t step[MAX_STEPS];
  if (w->ts->memory == NULL || w->ts->stateful != NULL ||
      !inside_read(&w->inside, w->ts, w->state, w->length, w->edge.event) ||
      w->inside.n_steps > MAX_STEPS)
    return;
  for (uint32_t i = 0; i < w->inside.n_steps; i++)
    step[i] = inside_action(&w->inside, i);
  struct ts_batch batch = batch_of(w, 1);
  struct ts_event event = w->edge.event;
  const uint64_t ordinary = hash_successor(w);
  request(w, TS_MEMORY_REWIND);
  w->memory->history = 0;
  w->has_fired = paths_fire(w->ts, w->state, w->length, &(struct ts_paths){.action = step},
                            &(struct ts_path){.n = w->inside.n_steps}, true, &batch);
  if (hash_successor(w) != ordinary)
    fire(w, &event, 1);
}

/* Fires a random outcome of the action. Doing so again is harmless only if a rewind undoes it.
 */
static void fire_action(struct walker *w, uint32_t action) {
  const bool may_repeat =
      !w->memory->is_large && !w->memory->has_heap && w->memory->external == NULL;
  uint64_t seed = ~w->favourites + action;
  const bool is_favourite = bits_next_random(&w->random) % (w->bias + 1) > 0;
  const uint32_t choice = (uint32_t)(bits_next_random(is_favourite ? &seed : &w->random) %
                                     (w->last_choice[action] + UINT64_C(1)));
  bits_clear(w->others, action);
  const bool has_more = fire(w, &(struct ts_event){action, choice}, 1);
  if (!w->has_fired && may_repeat)
    fire(w, &(struct ts_event){action, 0}, 1);
  if (has_more && choice == w->last_choice[action])
    w->last_choice[action]++;
  if (w->has_fired && may_repeat && w->last_choice[action] > 0)
    fire_path_alone(w);
  bits_set(w->others, action);
}

/* Limits of Cairn are no errors of the model. */
static bool is_error(const struct walker *w, uint32_t fault) {
  return w->task->is_error_free && !w->ts->shape->fault[fault].is_limit;
}

/* Evaluates the invariants and the atoms of the claims, whose calls are compared too. */
static bool has_wrong_state(const struct walker *w) {
  const struct ts_shape *shape = w->ts->shape;
  const struct ts_code *code = ts_code(w->ts);
  uint32_t fault = TS_NONE;
  w->memory->history = 0;
  for (uint32_t i = 0; i < shape->n_atoms; i += 64)
    code->letter(w->ts, w->state, w->length, i, MIN_OF(64, shape->n_atoms - i), &fault);
  return code->violated(w->ts, w->state, w->length, 0, &fault) < shape->n_properties &&
         (fault == TS_NONE ? w->task->is_error_free : is_error(w, fault));
}

static bool is_stuck(const struct walker *w) {
  const struct ts_code *code = ts_code(w->ts);
  return w->task->is_deadlock_free &&
         (code->ends == NULL || !code->ends(w->ts, w->state, w->length));
}

/* False at the end of the run. */
static bool step(struct walker *w) {
  bool is_wrong = has_wrong_state(w);
  request(w, TS_MEMORY_MARK);
  w->work += w->memory->is_large ? 0 : w->memory->bytes / BYTES_PER_WORK;
  const uint32_t action = choose_action(w);
  if (action == TS_NONE)
    is_wrong = is_wrong || is_stuck(w);
  else
    fire_action(w, action);
  is_wrong |= w->has_fired && w->edge.kind != TS_FINE && is_error(w, w->edge.fault);
  w->is_stopped |= must_stop(w); /* a call that was cut short has any result */
  w->memory->decides_steps |= is_wrong && !w->is_stopped && w->memory->external == NULL;
  if (!w->has_fired || w->edge.kind == TS_MODEL_ERROR)
    return false;
  memcpy(w->state, w->next, ts_stride(w->ts->shape));
  w->length = w->edge.length;
  return true;
}

/* ---- walks ---- */

static void choose_favourites(struct walker *w, bool is_busy, bool is_uniform) {
  static const uint64_t biases[] = {0, 1, 4, 1024};
  w->favourites = bits_next_random(&w->random);
  if (is_busy && w->n_busy > 0)
    w->favourites = w->busy[w->favourites % MIN_OF(w->n_busy, BUSY_WALKS)];
  w->bias = is_uniform ? 0 : biases[w->favourites >> 62];
}

static void note_busy(struct walker *w, double statements_per_step) {
  if (w->bias == 0 || statements_per_step <= 0.75 * w->most_busy)
    return;
  if (0.75 * statements_per_step > w->most_busy)
    w->n_busy = 0;
  w->most_busy = MAX_OF(statements_per_step, w->most_busy);
  w->busy[w->n_busy++ % BUSY_WALKS] = w->favourites;
}

static void walk(struct walker *w, uint32_t max_length, uint64_t max_work) {
  const uint64_t before = w->memory->n_statements;
  uint32_t n = 0;
  w->work += WORK_PER_WALK;
  trial_files_begin();
  ts_memory_request(w->ts, TS_MEMORY_RESET);
  w->memory->request(w->memory, TS_MEMORY_RECORD);
  memset(w->state, 0, ts_stride(w->ts->shape));
  w->length = ts_code(w->ts)->initial(
      w->ts, (uint32_t)(w->favourites >> 16) % w->ts->shape->n_initial, w->state);
  while (n < max_length && w->work < max_work && !is_over(w) && step(w) &&
         !trial_files_have_failed())
    n++;
  if (w->memory->external != NULL && trial_files_have_failed())
    w->memory->external->allows_trials = false;
  trial_files_end();
  if (n == TRIAL_LENGTH)
    note_busy(w, (double)(w->memory->n_statements - before) / n);
  w->memory->request(w->memory, TS_MEMORY_NAME);
}

static void walk_all(struct walker *w) {
  const uint64_t max_memory = machine_own_memory() + MAX_GROWTH;
  const size_t n_lengths = COUNT_OF(walk_lengths);
  for (size_t i = 0; i < n_lengths; i++) {
    const uint64_t end = w->work + WORK_PER_LENGTH;
    for (uint32_t n = 1; w->work < end && !is_over(w); n++) {
      choose_favourites(w, walk_lengths[i] > TRIAL_LENGTH && n % 2 == 1, i + 1 == n_lengths);
      walk(w, walk_lengths[i], end);
      if ((n & (n - 1)) == 0)
        w->is_stopped |= machine_own_memory() > max_memory;
    }
  }
}

/* Points standard output and error at /dev/null, and saves their descriptors. */
static void mute(int saved[2]) {
  const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
  if (nowhere < 0)
    return;
  fflush(NULL);
  for (int i = 0; i < 2; i++)
    if ((saved[i] = fcntl(STDOUT_FILENO + i, F_DUPFD_CLOEXEC, 0)) >= 0)
      dup2(nowhere, STDOUT_FILENO + i);
  close(nowhere);
}

static void unmute(const int saved[2]) {
  for (int i = 0; i < 2; i++)
    if (saved[i] >= 0) {
      fflush(i == 0 ? stdout : stderr);
      dup2(saved[i], STDOUT_FILENO + i);
      close(saved[i]);
    }
}

static void run(struct walker *w) {
  struct ts_trail_requests *requests = w->memory->requests;
  const long next_trail = requests != NULL ? *requests->next : 0;
  const uint32_t n_requests = requests != NULL ? requests->n : 0;
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = must_stop, .context = w});
  int saved[2] = {-1, -1};
  if (w->task->mutes)
    mute(saved);
  w->memory->is_on_trial = true;
  walk_all(w);
  unmute(saved);
  guard_stop_by(outer);
  ts_memory_request(w->ts, TS_MEMORY_RESET);
  w->memory->is_on_trial = false;
  w->memory->history = 0;
  if (requests != NULL) { /* putrail() saves only runs of a search */
    *requests->next = next_trail;
    requests->n = n_requests;
  }
}

/* False if the budget is exhausted. */
static bool open_and_run(const struct dependence_task *task, struct budget *budget) {
  const size_t stride = ts_stride(task->ts->shape);
  const size_t n_actions = task->ts->shape->n_actions, words = n_actions / 64 + 1;
  const size_t bytes = 2 * stride + words * sizeof(uint64_t) + n_actions * sizeof(uint32_t);
  struct walker w = {.task = task,
                     .ts = task->ts,
                     .memory = ts_watched_memory(task->ts),
                     .state = budget_alloc(budget, BUDGET_OTHER, bytes),
                     .began = clock_real(),
                     .began_cpu = clock_thread_cpu()};
  if (w.state == NULL)
    return false;
  w.next = w.state + stride;
  w.others = memset(w.next + stride, 0xFF, words * sizeof(uint64_t));
  w.last_choice = (void *)(w.others + words);
  const bool is_open = inside_open(&w.inside, w.ts, budget);
  if (is_open) {
    run(&w);
    inside_close(&w.inside);
  }
  budget_free(budget, BUDGET_OTHER, w.state, bytes);
  return is_open;
}

/* A walk that meets a file which it cannot imitate makes this false. */
static bool allows_trials(const struct ts_memory *memory) {
  return memory->external == NULL || memory->external->allows_trials;
}

enum dependence dependence_test(const struct dependence_task *task, struct budget *budget) {
  struct ts_memory *memory = ts_watched_memory(task->ts);
  const uint32_t rigour = 1u + task->is_error_free + task->is_deadlock_free;
  if (!ts_watched_has_changed(task->ts) || task->ts->shape->n_initial == 0)
    return DEPENDENCE_UNSEEN;
  memory->request(memory, TS_MEMORY_NAME);
  if (allows_trials(memory) && !memory->decides_steps && memory->rigour < rigour) {
    if (!open_and_run(task, budget))
      return DEPENDENCE_NO_MEMORY;
    memory->rigour = rigour;
  }
  if (memory->decides_steps)
    return DEPENDENCE_FOUND;
  return memory->changes_after_setup && !allows_trials(memory) ? DEPENDENCE_UNTESTED
                                                               : DEPENDENCE_UNSEEN;
}
