/* build.c - chooses between the compilers, and replaces the code. See build.h.
 *
 * Under `auto`, cached code is used at once. Otherwise the *first code* is libtcc's, or failing
 * that the interpreter, and a thread waits until searches have used that code long enough for
 * the system compiler to pay off, runs it, and publishes the result. Publishing is a release
 * store that pairs with the acquire load in ts_code(), so a thread that sees the pointer also
 * sees the code. The old code stays mapped until the end, since a worker may still be executing
 * it.
 *
 * The mutex protects `stats` and `cancel`, which the thread shares with its owner.
 */
#include "native/compile/build.h"

#include "native/compile/cache.h"
#include "native/compile/cc.h"
#include "native/compile/instant.h"
#include "native/compile/load.h"

#include "base/clock.h"
#include "base/machine.h"
#include "base/phase.h"
#include "base/system/system.h"
#include "base/thread.h"
#include "ts/stepper.h"

#include <time.h>

/* The thread needs little stack: it waits for the compiler, copies files and loads code. */
#define BUILD_STACK ((size_t)256 << 10)

/* The period at which the thread looks whether the first code is in use. */
static const double USE_POLL_SECONDS = 0.025;

/* A compiler's table of functions, with this file's additions. */
struct build_code {
  struct ts_code code; /* must be first */
  struct build *build;
  const struct ts_code *own; /* without the additions */
};

struct build {
  struct ts *ts;
  struct native_options options;
  struct budget *budget;
  struct text source;
  struct cc *compiler; /* NULL: none */
  struct cache *cache; /* NULL: none */
  struct cache_key key;
  struct instant_code tcc;
  struct load_code cc;
  const struct ts_code *backward; /* predecessor functions to add, or NULL */
  void (*choose)(const struct ts *, uint32_t which, uint8_t *row); /* as in build_parts */
  struct ts_code first;
  struct build_code with_first, with_cc;
  atomic_bool is_used;           /* the first code was called since the thread last looked */
  atomic_bool is_urgent;         /* the thread is not to wait for `is_used` */
  bool may_swap;                 /* the first code may be replaced in the background */
  struct reason note, late_note; /* texts for stats.remark: from opening, and from the thread */
  bool has_thread;
  pthread_t thread;
  pthread_mutex_t mutex;
  pthread_cond_t wake;
  bool cancel;
  struct native_stats stats;
};

static struct unit unit_of(const struct build *build) {
  return (struct unit){.text = build->source.at, .symbol = "cairn_code", .abi = TS_ABI};
}

/* ---- used in the foreground and in the background ---- */

/* Waits up to `seconds`; true after build_cancel(), a request to stop the run, or the end of
 * the time for preparing the model. */
static bool wait_or_cancel(void *context, double seconds) {
  struct build *build = context;
  const struct timespec until = thread_deadline(seconds);
  pthread_mutex_lock(&build->mutex);
  int woken = 0;
  while (!build->cancel && woken == 0)
    woken = pthread_cond_timedwait(&build->wake, &build->mutex, &until);
  bool cancel = build->cancel;
  pthread_mutex_unlock(&build->mutex);
  return cancel || clock_stop_requested() || phase_must_end();
}

/* Makes a sentence the remark for the user. The text must not change afterwards. */
static void publish_remark(struct build *build, const struct text *sentence) {
  pthread_mutex_lock(&build->mutex);
  if (sentence->length > 0 && !sentence->failed)
    build->stats.remark = sentence->at;
  pthread_mutex_unlock(&build->mutex);
}

/* Stands in for the first successors(), and notes the call. */
static int32_t note_use(const struct ts *ts, const uint8_t *state, uint32_t length,
                        struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  struct build *build = ((const struct build_code *)(const void *)ts_code(ts))->build;
  if (!atomic_load_explicit(&build->is_used, memory_order_relaxed))
    atomic_store_explicit(&build->is_used, true, memory_order_relaxed);
  return build->first.successors(ts, state, length, cursor, skip, out);
}

static uint32_t chosen_initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  const struct build_code *code = (const void *)ts_code(ts);
  if (which != NATIVE_INITIAL_FAULT)
    code->build->choose(ts, which, row);
  return code->own->initial(ts, which, row);
}

/* Sets ts->code to a copy of `code` in *with, plus the functions of native.c. */
static void set_code(struct build *build, const struct ts_code *code, struct build_code *with) {
  *with = (struct build_code){*code, build, code};
  if (build->choose != NULL)
    with->code.initial = chosen_initial;
  if (build->backward != NULL) {
    with->code.predecessors = build->backward->predecessors;
    with->code.n_predecessors = build->backward->n_predecessors;
    with->code.all_predecessors = build->backward->all_predecessors;
    with->code.n_sources = build->backward->n_sources;
    with->code.undo = build->backward->undo;
  }
  if (with == &build->with_first && build->compiler != NULL)
    with->code.successors = note_use;
  atomic_store_explicit(&build->ts->code, &with->code, memory_order_release);
}

static void publish_code(struct build *build, bool cached, double seconds) {
  pthread_mutex_lock(&build->mutex);
  build->stats.cc = seconds;
  build->stats.cc_from_cache = cached;
  build->stats.swapped = true;
  pthread_mutex_unlock(&build->mutex);
  set_code(build, build->cc.symbol, &build->with_cc);
}

/* Finds the compiler and the cache. False if there is no compiler. */
static bool prepare_cc(struct build *build, struct reason *why) {
  build->compiler = cc_find(build->budget, why);
  if (build->compiler == NULL)
    return false;
  build->cache = cache_open(build->options.cache, build->budget, &build->note.text);
  build->key = cache_key(build->source.at, cc_identity(build->compiler));
  return true;
}

/* Loads and publishes the cached code for this text. False if there is none that loads. */
static bool use_cached(struct build *build) {
  if (build->cache == NULL)
    return false;
  const struct unit unit = unit_of(build);
  double begin = clock_real();
  struct text object;
  struct reason ignored;
  text_init(&object, build->budget, BUDGET_CODE);
  reason_init(&ignored, build->budget);
  bool done = cache_get(build->cache, build->key, &object) &&
              load_object(&object, &unit, build->budget, &build->cc, &ignored);
  text_free(&object);
  reason_free(&ignored);
  if (done)
    publish_code(build, true, clock_real() - begin);
  return done;
}

/* Runs the system compiler, publishes its code and caches it. */
static bool use_cc(struct build *build, struct reason *why) {
  const struct unit unit = unit_of(build);
  double begin = clock_real();
  struct cc_limits limits = cc_limits_for(build->source.length);
  struct text object;
  text_init(&object, build->budget, BUDGET_CODE);
  bool done =
      cc_compile(build->compiler, &unit, &limits, wait_or_cancel, build, &object, why) &&
      load_object(&object, &unit, build->budget, &build->cc, why);
  if (done) {
    publish_code(build, false, clock_real() - begin);
    if (build->cache != NULL)
      cache_put(build->cache, build->key, &object, CACHE_MAX_BYTES);
  }
  text_free(&object);
  return done;
}

/* ---- in the background ---- */

/* The search needs memory more than speed, so the compiler runs only if twice its memory limit
 * is free. */
static bool has_spare_memory(const struct build *build) {
  uint64_t limit = budget_limit(build->budget), used = budget_used_all(build->budget);
  return used < limit && limit - used >= 2 * cc_limits_for(build->source.length).memory_bytes;
}

/* Waits until the first code has been in use for cc_delay seconds, and for half the time that
 * the compiler would take from the CPUs. A version of the model that no search uses for long is
 * thus never compiled. False if the wait was cancelled. */
static bool await_use(struct build *build) {
  const double cost = cc_seconds_for(build->source.length) / machine_cpus("");
  for (double used = 0; build->options.cc_delay > 0 &&
                        used < build->options.cc_delay + cost / 2 &&
                        !atomic_load(&build->is_urgent);) {
    if (wait_or_cancel(build, USE_POLL_SECONDS))
      return false;
    if (atomic_exchange_explicit(&build->is_used, false, memory_order_relaxed))
      used += USE_POLL_SECONDS * (build->stats.is_interpreted ? STEPPER_SLOWDOWN : 1);
  }
  while (!build->stats.is_interpreted && build->options.holds_cc != NULL &&
         atomic_load(build->options.holds_cc) && !atomic_load(&build->is_urgent))
    if (wait_or_cancel(build, USE_POLL_SECONDS))
      return false;
  return !wait_or_cancel(build, 0);
}

/* The background thread. Another version with the same text may have filled the cache. */
static void *compile_later(void *context) {
  struct build *build = context;
  if (!await_use(build) || use_cached(build))
    return NULL;
  struct reason why;
  reason_init(&why, build->budget);
  bool has_memory = has_spare_memory(build);
  if (!has_memory)
    reason_limit(&why,
                 "the system compiler was not started, to leave its memory to the search");
  if ((!has_memory || !use_cc(build, &why)) && !wait_or_cancel(build, 0)) {
    text_printf(&build->late_note.text, "%s; the search went on with %s", why.text.at,
                build->stats.is_interpreted ? "the interpreter" : "code compiled in memory");
    publish_remark(build, &build->late_note.text);
  }
  reason_free(&why);
  return NULL;
}

/* Failure is not an error: without the thread, the search is only slower. */
static void start_thread(struct build *build) {
  if (!budget_claim(build->budget, BUDGET_CODE, BUILD_STACK))
    return;
  build->has_thread =
      thread_start(&build->thread, BUILD_STACK, THREAD_NO_SIGNALS, compile_later, build);
  if (!build->has_thread)
    budget_return(build->budget, BUDGET_CODE, BUILD_STACK);
}

/* ---- opening ---- */

static bool has_source(const struct build *build, struct reason *why) {
  if (build->source.failed)
    reason_limit(why, "the memory budget has no room for the code of the model");
  return !build->source.failed;
}

static bool open_tcc(struct build *build, struct reason *why) {
  const struct unit unit = unit_of(build);
  double begin = clock_real();
  if (!has_source(build, why) || !instant_build(&unit, build->budget, &build->tcc, why))
    return false;
  build->stats.tcc = clock_real() - begin;
  build->first = *(const struct ts_code *)build->tcc.symbol;
  set_code(build, &build->first, &build->with_first);
  return true;
}

static bool open_cc(struct build *build, struct reason *why) {
  if (!has_source(build, why) || (build->compiler == NULL && !prepare_cc(build, why)))
    return false;
  publish_remark(build, &build->note.text);
  return use_cached(build) || use_cc(build, why);
}

static bool open_interpreter(struct build *build, const struct build_parts *parts,
                             struct reason *why) {
  if (parts->obstacle != NULL) {
    text_printf(&why->text, "the model needs a compiler, because %s", parts->obstacle);
    return false;
  }
  build->stats.is_interpreted = true;
  build->first = *parts->interpreter;
  set_code(build, &build->first, &build->with_first);
  return true;
}

/* Compiled code cannot take over interpreted predecessors, and the self-check would notice the
 * other masks of changed components. */
static bool may_replace_interpreter(const struct build *build) {
  return build->backward == NULL && !build->options.is_self_checked;
}

/* Called after libtcc has failed. */
static bool fall_back(struct build *build, const struct build_parts *parts,
                      struct reason *why) {
  if (phase_must_end())
    return false;
  if (parts->obstacle != NULL || !may_replace_interpreter(build)) {
    text_puts(&why->text, "; ");
    if (open_cc(build, why))
      return true;
  }
  text_puts(&why->text, "; ");
  return open_interpreter(build, parts, why);
}

static bool open_auto(struct build *build, const struct build_parts *parts,
                      struct reason *why) {
  const bool has_compiler = has_source(build, &build->note) && prepare_cc(build, &build->note);
  const bool is_open = (has_compiler && use_cached(build)) || open_tcc(build, why) ||
                       fall_back(build, parts, why);
  const bool is_interpreted = build->stats.is_interpreted;
  const bool is_final = is_interpreted && !may_replace_interpreter(build);
  const bool is_unexpected =
      is_interpreted && why->text.length > 0 && (is_final || why->is_defect);
  if (has_compiler && is_unexpected)
    text_printf(&build->note.text, "%s%sthe model was interpreted",
                build->note.text.length > 0 ? "; " : "", why->text.at);
  if (!has_compiler)
    text_puts(&build->note.text, is_interpreted
                                     ? "; the model was interpreted, which is much slower"
                                     : "; long searches run somewhat slower without one");
  publish_remark(build, &build->note.text);
  if (is_open && has_compiler && !build->stats.swapped && !is_final)
    start_thread(build);
  build->may_swap = build->has_thread;
  return is_open;
}

static bool open_compiler(struct build *build, const struct build_parts *parts,
                          struct reason *why) {
  const enum native_compiler compiler = build->options.compiler;
  if (compiler == NATIVE_NONE || SYSTEM_IS_BROWSER)
    return open_interpreter(build, parts, why);
  if (build->options.is_brief)
    return (compiler == NATIVE_CC && open_cc(build, why)) || open_tcc(build, why) ||
           fall_back(build, parts, why);
  if (compiler == NATIVE_CC)
    return open_cc(build, why);
  return compiler == NATIVE_TCC && instant_exists() ? open_tcc(build, why)
                                                    : open_auto(build, parts, why);
}

static void init_lock(struct build *build) {
  pthread_cond_init(&build->wake, NULL);
  pthread_mutex_init(&build->mutex, NULL);
}

struct build *build_open(struct ts *ts, struct text *source,
                         const struct native_options *options, const struct build_parts *parts,
                         struct budget *budget, struct reason *why) {
  struct build *build = budget_alloc(budget, BUDGET_CODE, sizeof *build);
  if (build == NULL) {
    text_free(source);
    reason_limit(why, "the memory budget is exhausted");
    return NULL;
  }
  *build = (struct build){.ts = ts,
                          .options = *options,
                          .budget = budget,
                          .source = *source,
                          .backward = parts->backward,
                          .choose = parts->choose};
  text_init(source, budget, BUDGET_CODE);
  build->cc = LOAD_NONE;
  reason_init(&build->note, budget);
  reason_init(&build->late_note, budget);
  init_lock(build);
  if (!open_compiler(build, parts, why)) {
    build_close(build);
    return NULL;
  }
  if (!build->has_thread)
    text_free(&build->source);
  return build;
}

void build_cancel(struct build *build) {
  if (!build->has_thread)
    return;
  pthread_mutex_lock(&build->mutex);
  build->cancel = true;
  pthread_cond_signal(&build->wake);
  pthread_mutex_unlock(&build->mutex);
  pthread_join(build->thread, NULL);
  budget_return(build->budget, BUDGET_CODE, BUILD_STACK);
  build->has_thread = false;
}

/* A cancelled thread is started again, unless it has left code or a complaint. */
void build_expect_use(struct build *build, double seconds) {
  if (!build->may_swap || seconds < 2 * cc_seconds_for(build->source.length))
    return;
  atomic_store(&build->is_urgent, true);
  if (!build->has_thread && !build->stats.swapped && build->late_note.text.length == 0) {
    build->cancel = false;
    start_thread(build);
  }
}

void build_close(struct build *build) {
  if (build == NULL)
    return;
  build_cancel(build);
  atomic_store_explicit(&build->ts->code, NULL, memory_order_release);
  instant_free(&build->tcc, build->budget);
  load_free(&build->cc, build->budget);
  cache_close(build->cache);
  cc_close(build->compiler);
  reason_free(&build->note);
  reason_free(&build->late_note);
  text_free(&build->source);
  pthread_cond_destroy(&build->wake);
  pthread_mutex_destroy(&build->mutex);
  budget_free(build->budget, BUDGET_CODE, build, sizeof *build);
}

void build_stats(const struct build *build, struct native_stats *stats) {
  /* Taking the lock changes nothing that a reader could see. */
  pthread_mutex_t *mutex = (pthread_mutex_t *)(uintptr_t)&build->mutex;
  pthread_mutex_lock(mutex);
  *stats = build->stats;
  pthread_mutex_unlock(mutex);
}
