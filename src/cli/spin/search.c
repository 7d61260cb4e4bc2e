/* search.c - `cairn spin`: turns pan's flags for methods and limits into searches of the
 * driver.
 *
 * Usually there is one. There are more in these cases:
 *   - -swarm and -biterate make a *round* of runs for each size of the bit table.
 *   - pan leaves out the states beyond a depth (-m), which both bounds models with counters and
 *     cuts finite ones short. So a search first ignores that depth. If it gets deeper and too
 *     large, one with the bound follows.
 *   - A short search that has filled its bit table is repeated in other orders.
 *   - A store that cannot be combined with the other flags is replaced by the default one.
 * Embedded C that cannot start afresh gets one search, which takes up the bound as it goes.
 */
#include "cli/spin/verify.h"

#include "options/errors.h"

#include "base/clock.h"
#include "base/machine.h"
#include "base/source.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum {
  PAN_DEPTH = 10000, /* the depth limit without -m */
  /* The states that a search may store once it is deeper than -m. A small depth is meant as a
   * bound, and gets fewer. */
  MIN_ALLOWANCE = 1000000,
  ALLOWANCE_PER_LEVEL = 2000,
  MAX_ALLOWANCE = 20000000,
  /* The steps that it may go beyond that depth. A nearly linear run has few states for each, so
   * its allowance would last for millions. */
  EXTRA_DEPTH = 490000,
  /* Without -m, a script may count on pan's own bound to end an endless model. These states
   * take a second or two. */
  DEFAULT_ALLOWANCE = 2000000,
  LEAST_MEGABYTES = 4,  /* beside the program, which is larger than a -DMEMLIM that suits pan */
  SMALL_MEGABYTES = 64, /* a -DMEMLIM up to this replaces DEFAULT_ALLOWANCE */
  /* The steps of a deep search's trails, where a file counts as STEPS_PER_FILE more. */
  TRAIL_STEPS = 10000000,
  STEPS_PER_FILE = 1000,
  RETRY_FACTOR = 8, /* a depth-first search may also store that many times the bounded one */
  GOOD_HASH_FACTOR = 100,
  SHORT_SEARCH = 1000000, /* states */
  REPETITIONS = 2,
  SWARM_RUNS = 10,
  SWARM_TABLE_BITS = 18
};

struct round {
  struct spin *s;
  const struct spin_search *search;
  struct spin_log *log;
  double deadline; /* 0: none */
  uint64_t seed, runs, hashes, table_bytes;
  enum search_siblings siblings;
  uint64_t depth;
  /* Of the search that is under way: */
  bool is_bounded;
  bool merges;        /* statements, as its only reduction */
  uint64_t allowance; /* states beyond `depth`; 0: no limit */
  uint64_t reach;     /* the depth that it may get to with the allowance */
  atomic_bool has_given_up;
};

/* ---- the options of a search ---- */

static bool counts_errors(const struct spin *s) {
  return spin_has(s, SPIN_ALL_TRAILS) || spin_number(s, SPIN_ERRORS, 1) != 1;
}

static bool numbers_trails(const struct round *r) {
  return spin_has(r->s, SPIN_ALL_TRAILS) || r->search->writes_trails;
}

/* Partial order reduction can follow one process up to the bound, and so postpone the errors of
 * all others beyond it. */
static bool omits_por(const struct round *r) {
  return spin_has(r->s, SPIN_NO_REDUCE) || (r->is_bounded && counts_errors(r->s));
}

/* The user has switched off every optimisation of Spin's that changes the number of states. */
static bool is_unreduced(const struct spin *s) {
  return spin_has(s, SPIN_NO_REDUCE) && spin_has(s, SPIN_NO_DATAFLOW) &&
         spin_has(s, SPIN_NO_HIDING) && spin_has(s, SPIN_NO_MERGING);
}

static bool has_cycles(const struct round *r) {
  return r->search->acceptance || r->search->progress;
}

/* The order that the flags call for, or NULL if the plan may choose. Numbered trails come from
 * one depth-first search, so that they are the runs that pan finds. Breadth-first search would
 * fill a bit table before it gets deep, so -i does not ask for it there. */
static const char *order_of(const struct round *r) {
  const struct spin *s = r->s;
  const bool has_bits = spin_has_bit_store(s);
  if ((spin_has(s, SPIN_BFS) || (spin_has(s, SPIN_SHORTEST) && !has_bits)) && !has_cycles(r))
    return "bfs";
  return numbers_trails(r) || r->siblings != SEARCH_AS_FIRED || (has_bits && r->is_bounded)
             ? "dfs"
             : NULL;
}

static void add_limits(const struct round *r, struct spin_words *words) {
  struct spin *s = r->s;
  const unsigned long long errors = spin_number(s, SPIN_ERRORS, 1);
  const unsigned long long megabytes = spin_number(s, SPIN_MEGABYTES, 0);
  if (spin_has(s, SPIN_ALL_TRAILS))
    spin_add(s, words, "--all-trails");
  if (errors == 0)
    spin_add(s, words, "--keep-going");
  else if (counts_errors(s))
    spin_add(s, words, "--max-errors=%llu", errors);
  if (megabytes > 0 && megabytes < machine_free_memory("") >> 20)
    spin_add(s, words, "--memory=%lluM",
             MAX_OF(megabytes, (machine_own_memory() >> 20) + LEAST_MEGABYTES));
  if (r->deadline > 0)
    spin_add(s, words, "--time=%.0f", 1 + search_seconds_until(r->deadline));
  if (r->is_bounded)
    spin_add(s, words, "--max-depth=%llu", (unsigned long long)r->depth);
}

/* The symbolic engine knows no depth, and can ignore neither assertions nor cycles. The plan
 * itself does without it for a count of errors, an order or a store. */
static bool needs_explicit(const struct round *r) {
  const struct spin *s = r->s;
  return spin_has(s, SPIN_NO_REDUCE) || spin_has(s, SPIN_NO_ASSERTIONS) ||
         spin_has(s, SPIN_DEPTH_IS_ERROR) || r->search->ignores_cycles ||
         (r->allowance > 0 && r->depth < PAN_DEPTH);
}

/* Errors and trails are numbered by one thread, and only one can follow an order of
 * successors. */
static void add_methods(const struct round *r, struct spin_words *words) {
  struct spin *s = r->s;
  const bool is_sequential = numbers_trails(r) || spin_number(s, SPIN_ERRORS, 1) > 1 ||
                             r->siblings != SEARCH_AS_FIRED || r->is_bounded;
  if (!numbers_trails(r))
    spin_add(s, words, "--plan=auto");
  if (needs_explicit(r))
    spin_add(s, words, "--engine=explicit");
  if (is_unreduced(s))
    spin_add(s, words, "--reduce=none");
  else if (r->merges)
    spin_add(s, words, "--reduce=merge");
  else if (spin_has(s, SPIN_ALL_TRAILS) && !omits_por(r))
    spin_add(s, words, "--reduce=auto");
  if (order_of(r) != NULL)
    spin_add(s, words, "--order=%s", order_of(r));
  if (r->runs > 1 && spin_has_bit_store(s)) {
    spin_add(s, words, "--runs=%llu", (unsigned long long)r->runs);
    spin_add(s, words,
             counts_errors(s) || numbers_trails(r) ? "--threads=1" : "--threads=auto");
  } else if (spin_has(s, SPIN_CORES) && !is_sequential) {
    spin_add(s, words, "--threads=%s", s->set[SPIN_CORES]);
  }
  spin_add(s, words, "--seed=%llu", (unsigned long long)r->seed);
  if (spin_has_bit_store(s))
    spin_add(s, words, "--store=bitstate:%llu,%llu", (unsigned long long)r->hashes,
             (unsigned long long)r->table_bytes);
  else if (spin_has(s, SPIN_STORE))
    spin_add(s, words, "--store=%s", s->set[SPIN_STORE]);
}

static const char *trail_suffix(const struct spin *s) {
  return spin_has(s, SPIN_SUFFIX) ? s->set[SPIN_SUFFIX] : "trail";
}

/* What pan's trail files begin with. If -x protects a file, pan tries the name without the
 * model's extension. */
static const char *trail_stem(const struct round *r) {
  const struct spin *s = r->s;
  const char *model = source_base_name(s->model), *dot = strrchr(model, '.');
  const char *first = spin_has(s, SPIN_ALL_TRAILS) ? "1" : "";
  if (spin_has(s, SPIN_PUT_PID))
    return arena_printf(s->arena, "%s_%s_%ld%s", model,
                        spin_has(s, SPIN_PROGRAM) ? source_base_name(s->set[SPIN_PROGRAM])
                                                  : "pan",
                        (long)getpid(), *first != '\0' ? "_" : "");
  if (spin_has(s, SPIN_KEEP_TRAILS) && dot != NULL &&
      access(arena_printf(s->arena, "%s%s.%s", model, first, trail_suffix(s)), F_OK) == 0)
    return arena_text(s->arena, model, (size_t)(dot - model));
  return model;
}

/* ---- one search ---- */

static const struct outcome *outcome_of(const struct spin_result *result) {
  return driver_result(result->driver)->outcome;
}

/* The result of the search, or NULL if none has run. */
static const struct search_result *searched(const struct spin_result *result) {
  return result->driver == NULL || outcome_of(result)->verdict == OUTCOME_REJECTED
             ? NULL
             : outcome_of(result)->result;
}

static bool has_error(const struct spin_result *result) {
  return searched(result) != NULL && searched(result)->error.kind != SEARCH_NO_ERROR;
}

static bool is_only_search(const struct spin_result *result) {
  return driver_result(result->driver)->is_unique;
}

void spin_result_close(struct spin_result *result) {
  driver_close(result->driver);
  free(result->messages);
  *result = (struct spin_result){0};
}

/* The callback of struct search_deep_limit. The runs of a swarm call it concurrently. */
static bool is_affordable(void *round, uint64_t stored, uint64_t depth) {
  struct round *r = round;
  if (stored <= r->allowance && depth <= r->reach &&
      (!numbers_trails(r) || r->log->lines.n * (depth + STEPS_PER_FILE) <= TRAIL_STEPS))
    return true;
  r->has_given_up = true;
  return false;
}

static struct driver_mode mode_of(struct round *r) {
  return (struct driver_mode){
      .skips_cycles = !has_cycles(r),
      .omits_por = omits_por(r),
      .starts_with_por = spin_number(r->s, SPIN_ERRORS, 1) == 0,
      .ignores_assertions = spin_has(r->s, SPIN_NO_ASSERTIONS),
      .omits_assertions = spin_has(r->s, SPIN_NO_ASSERTIONS) && r->search->has_trace,
      .siblings = r->siblings,
      .deep = {r->depth, r->allowance > 0 ? is_affordable : NULL, r, false},
      .trail_stem = trail_stem(r),
      .trail_suffix = trail_suffix(r->s),
      .keeps_trails = spin_has(r->s, SPIN_KEEP_TRAILS),
      .context = r->log,
      .search_begins = spin_log_reset,
      .error_found = counts_errors(r->s) ? spin_log_error : NULL,
      .trail_written = spin_log_trail};
}

static struct spin_result run_driver(struct round *r) {
  struct spin *s = r->s;
  struct spin_result result = {.table_bytes = spin_has_bit_store(s) ? r->table_bytes : 0};
  struct spin_words words = spin_command(s, "check");
  for (uint32_t i = 0; i < r->search->property.n; i++)
    spin_add(s, &words, "%s", r->search->property.at[i]);
  add_limits(r, &words);
  add_methods(r, &words);
  struct options *o = spin_options(s, words, NULL);
  if (o == NULL)
    return result;
  struct spin_messages messages;
  spin_messages_hold(&messages, o);
  spin_log_reset(r->log);
  r->has_given_up = false;
  result.driver = driver_run(
      &(struct driver_request){.options = o,
                               .client.terminal = isatty(STDERR_FILENO) ? stderr : NULL,
                               .mode = mode_of(r)});
  result.messages = spin_messages_take(&messages);
  o->messages = stdout; /* for a trail that cannot be written */
  if (result.driver == NULL)
    fail_with(SPIN_FAILED, "out of memory");
  return result;
}

/* If the storage flag cannot be combined with the other flags, the search is repeated with the
 * exact default store. */
static struct spin_result search_once(struct round *r) {
  struct spin_result result = run_driver(r);
  if (result.driver == NULL || outcome_of(&result)->verdict != OUTCOME_REJECTED ||
      !spin_has(r->s, SPIN_STORE))
    return result;
  spin_result_close(&result);
  if (!spin_take_linked(r->s))
    return result;
  r->s->set[SPIN_STORE] = NULL;
  result = run_driver(r);
  if (searched(&result) != NULL)
    puts("note: the storage flag cannot be combined with this search, so the exact default "
         "store was used");
  return result;
}

/* ---- the depth limit ---- */

static bool is_depth_first(const struct round *r) {
  return order_of(r) != NULL ? strcmp(order_of(r), "dfs") == 0
                             : has_cycles(r) || spin_has_bit_store(r->s);
}

static uint64_t first_allowance(const struct round *r) {
  if (spin_has(r->s, SPIN_ANY_DEPTH))
    return 0;
  if (!spin_has(r->s, SPIN_DEPTH))
    return spin_number(r->s, SPIN_MEGABYTES, UINT64_MAX) <= SMALL_MEGABYTES ? 0
                                                                            : DEFAULT_ALLOWANCE;
  return MIN_OF(MIN_ALLOWANCE + ALLOWANCE_PER_LEVEL * MIN_OF(r->depth, MAX_ALLOWANCE),
                MAX_ALLOWANCE);
}

static bool has_full_table(const struct spin_result *result) {
  return result->table_bytes > 0 &&
         8 * result->table_bytes / GOOD_HASH_FACTOR < searched(result)->stats.stored;
}

/* True if a search without the bound may have missed errors within it: it did not end, or
 * deeper states have filled its bit table. */
static bool needs_bound(const struct round *r, const struct spin_result *result) {
  const struct search_result *found = searched(result);
  if (found == NULL || clock_stop_requested() || spin_has(r->s, SPIN_ANY_DEPTH) ||
      (has_error(result) && !counts_errors(r->s)))
    return false;
  if (r->has_given_up)
    return true;
  return found->stats.depth > r->depth && !has_error(result) &&
         (found->limit == SEARCH_MEMORY ||
          (found->limit == SEARCH_NO_LIMIT && has_full_table(result)));
}

/* Returns one of two results, and withdraws the other with its lines and files. Those of the
 * earlier one are in `aside`. */
static struct spin_result choose(struct round *r, bool takes_earlier,
                                 struct spin_result earlier, struct spin_log *aside,
                                 struct spin_result later) {
  spin_log_end_aside(r->log, aside, takes_earlier);
  spin_result_close(takes_earlier ? &later : &earlier);
  return takes_earlier ? earlier : later;
}

/* A depth-first search of a finite model is deep too. If the bounded search was large, the
 * whole model may not be much larger, so it gets a second try. The first has stored `tried`. */
static struct spin_result retry_unbounded(struct round *r, struct spin_result bounded,
                                          uint64_t tried) {
  struct spin_log aside;
  r->allowance = RETRY_FACTOR * searched(&bounded)->stats.stored;
  if (r->allowance < 2 * MIN_OF(first_allowance(r), r->reach) || r->allowance <= tried)
    return bounded;
  r->reach = UINT64_MAX;
  spin_log_set_aside(r->log, &aside);
  const struct spin_result whole = search_once(r);
  const bool is_better = has_error(&whole) || (searched(&whole) != NULL && !r->has_given_up &&
                                               searched(&whole)->limit == SEARCH_NO_LIMIT);
  return choose(r, !is_better, bounded, &aside, whole);
}

/* pan's depth counts merged statements as one step. The automatic plan merges them too, and a
 * search without that plan does if the model allows it. */
static struct spin_result search_bounded(struct round *r) {
  r->is_bounded = true;
  r->allowance = 0;
  r->merges = spin_has(r->s, SPIN_ALL_TRAILS) && !r->search->writes_trails;
  struct spin_result result = r->merges ? run_driver(r) : (struct spin_result){0};
  if (searched(&result) == NULL) {
    spin_result_close(&result);
    r->merges = false;
    result = search_once(r);
  }
  r->is_bounded = r->merges = false;
  result.is_too_deep =
      searched(&result) != NULL && searched(&result)->limit == SEARCH_MAX_DEPTH;
  return result;
}

/* A bounded search without an error replaces neither one with an error, nor one that has
 * filled its memory or table where the user gave no depth. */
static struct spin_result search_to_depth(struct round *r) {
  struct spin_log aside;
  r->allowance = first_allowance(r);
  r->reach = MIN_OF(r->depth, UINT64_MAX - EXTRA_DEPTH) + EXTRA_DEPTH;
  struct spin_result first = search_once(r);
  if (!needs_bound(r, &first))
    return first;
  if (is_only_search(&first)) {
    first.is_too_deep = searched(&first)->limit == SEARCH_MAX_DEPTH;
    return first;
  }
  const bool has_given_up = r->has_given_up;
  const bool may_retry = has_given_up && is_depth_first(r);
  const uint64_t tried = searched(&first)->stats.stored;
  spin_log_set_aside(r->log, &aside);
  struct spin_result result = search_bounded(r);
  result.first_limit = searched(&first)->limit;
  const bool keeps_first =
      !has_error(&result) &&
      (has_error(&first) || (!spin_has(r->s, SPIN_DEPTH) && !has_given_up));
  result = choose(r, keeps_first, first, &aside, result);
  return may_retry && result.is_too_deep && !has_error(&result) && !clock_stop_requested()
             ? retry_unbounded(r, result, tried)
             : result;
}

/* ---- rounds ---- */

/* The size of the bit table: that of -G or -M, or else 2^bits bits. */
static uint64_t table_bytes(const struct spin *s, uint64_t bits) {
  if (spin_number(s, SPIN_TABLE_GIGABYTES, 0) > 0)
    return MIN_OF(spin_number(s, SPIN_TABLE_GIGABYTES, 0), 1 << 20) << 30;
  if (spin_number(s, SPIN_TABLE_MEGABYTES, 0) > 0)
    return MIN_OF(spin_number(s, SPIN_TABLE_MEGABYTES, 0), 1 << 30) << 20;
  return (uint64_t)1 << (bits < 3 ? 0 : MIN_OF(bits - 3, 50));
}

/* Different values of -RS, -h and the flags for random orders give different seeds. */
static uint64_t seed_of(const struct spin *s) {
  const uint64_t seed = spin_number(s, SPIN_SEED, 0), hash = spin_number(s, SPIN_HASH_SEED, 0);
  return seed + (seed == 0 ? hash : hash << 32) + (spin_number(s, SPIN_RANDOM_ORDER, 0) << 44);
}

static enum search_siblings siblings_of(const struct spin *s) {
  if (spin_has(s, SPIN_RANDOM_ORDER))
    return SEARCH_SHUFFLED;
  return spin_has(s, SPIN_REVERSE_ORDER) ? SEARCH_REVERSED : SEARCH_AS_FIRED;
}

/* True if the search has found no error, and nothing but its table or depth has ended it. */
static bool may_go_on(const struct round *r, const struct spin_result *result) {
  return searched(result) != NULL && !has_error(result) && result->table_bytes > 0 &&
         (searched(result)->limit == SEARCH_NO_LIMIT || result->is_too_deep) &&
         !clock_stop_requested() && (r->deadline == 0 || clock_now() < r->deadline);
}

/* A full table has hidden states, and other orders and hash functions hide other ones. A
 * repetition is reported only if it finds an error. */
static struct spin_result search_round(struct round *r) {
  struct spin_result first = search_to_depth(r);
  if (!may_go_on(r, &first) || !has_full_table(&first) || !is_depth_first(r) ||
      is_only_search(&first) || r->search->writes_trails ||
      searched(&first)->stats.stored > SHORT_SEARCH)
    return first;
  bool goes_on = true;
  for (uint64_t i = 1; i <= REPETITIONS && goes_on; i++) {
    struct round other = *r;
    other.seed += i << 24;
    other.siblings =
        i == 1 && r->siblings == SEARCH_AS_FIRED ? SEARCH_REVERSED : SEARCH_SHUFFLED;
    struct spin_result again = search_to_depth(&other);
    if (has_error(&again)) {
      spin_result_close(&first);
      return again;
    }
    goes_on = may_go_on(r, &again);
    spin_result_close(&again);
  }
  return first;
}

/* -swarmN,M: N runs in all, M of them for each size of the table. Like the runs of one round
 * (driver/swarm.c), the rounds begin with the usual order and its reverse. Their tables are
 * usually full, which favours few bits per state. */
static struct spin_result search_swarm(struct round *r) {
  struct spin *s = r->s;
  const char *comma = strchr(s->set[SPIN_SWARM], ',');
  const uint64_t given = spin_number(s, SPIN_SWARM, 0), all = given > 0 ? given : SWARM_RUNS;
  const uint64_t each = comma == NULL ? 1 : MIN_OF(strtoull(comma + 1, NULL, 10), 1000);
  struct spin_result result;
  for (uint64_t done = 0, i = 0;; i++) {
    r->runs = MIN_OF(each > 0 ? each : 1, all - done);
    r->hashes = spin_number(s, SPIN_HASHES, 1);
    r->table_bytes = table_bytes(s, spin_number(s, SPIN_TABLE_BITS, SWARM_TABLE_BITS) + i);
    result = search_round(r);
    done += r->runs;
    if (done == all || !may_go_on(r, &result))
      return result;
    spin_result_close(&result);
    if (!spin_take_linked(s))
      return result;
    r->seed += r->runs;
    r->siblings =
        done == 1 && r->siblings == SEARCH_AS_FIRED ? SEARCH_REVERSED : SEARCH_SHUFFLED;
  }
}

/* Without flags, pan's table has 2^27 bits, of which it sets 3 for each state. */
struct spin_result spin_search(struct spin *s, const struct spin_search *search,
                               struct spin_log *log) {
  const uint64_t minutes = MIN_OF(spin_number(s, SPIN_MINUTES, 0), 1000000);
  const uint64_t depth = spin_number(s, SPIN_DEPTH, 0);
  struct round r = {.s = s,
                    .search = search,
                    .log = log,
                    .deadline = minutes > 0 ? clock_now() + 60.0 * (double)minutes : 0,
                    .seed = seed_of(s),
                    .runs = MIN_OF(spin_number(s, SPIN_RUNS, 1), 1000),
                    .hashes = spin_number(s, SPIN_HASHES, 3),
                    .table_bytes = table_bytes(s, spin_number(s, SPIN_TABLE_BITS, 27)),
                    .siblings = siblings_of(s),
                    .depth = depth > 0 ? depth : PAN_DEPTH};
  return spin_has(s, SPIN_SWARM) ? search_swarm(&r) : search_round(&r);
}
