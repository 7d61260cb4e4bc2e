/* trials.c - after a search has run out of memory, estimates what other stores would need.
 *
 * A trial search repeats the search with another store, up to the same number of states. That
 * number is halved until it is at most about a million, and a trial that runs out of time is
 * extrapolated from its last measurement. All trials share a few seconds, which is little after
 * a search that filled the memory.
 */
#include "search/migration/curve.h"
#include "search/migration/estimate.h"

#include "base/clock.h"
#include "base/guard.h"

enum {
  TRIAL_MAX_STATES = 1 << 20, /* the most states that a trial search visits */
  TRIAL_MIN_STATES = 512      /* with fewer states there is no estimate */
};

static const double TRIAL_SECONDS = 3; /* of all trial searches together */

static bool should_continue(void *context, const struct search_stats *figures) {
  (void)context;
  (void)figures;
  return !clock_stop_requested();
}

/* Searches the model again with this store, and records in `curve` how its size grows. */
static void run_trial(search_function *search, const struct ts *ts,
                      const struct search_options *options, const struct store_kind *kind,
                      struct curve *curve, double seconds, struct budget *budget) {
  struct search_result found;
  struct search_options trial = {.order = options->order,
                                 .reduce = options->reduce,
                                 .limit.states = curve->states,
                                 .limit.seconds = seconds,
                                 .keep_going = true,
                                 .seed = options->seed,
                                 .progress = should_continue,
                                 .growth = curve};
  if (kind == options->store.kind)
    trial.store.rebuild = options->store.rebuild;
  trial.store.kind = kind;
  while (trial.limit.states > TRIAL_MAX_STATES)
    trial.limit.states /= 2;
  budget_trim(); /* release what the previous search freed */
  search(ts, &trial, budget, &found);
  search_result_free(&found);
}

/* The estimates must also fit into what is left of the search's time limit. */
static double trial_seconds(const struct search_options *options, double began) {
  const double left = began + options->limit.seconds - clock_now();
  return options->limit.seconds > 0 && left < TRIAL_SECONDS ? left : TRIAL_SECONDS;
}

static bool is_tried(const struct store_kind *kind) {
  return !kind->sized && !store_defers(kind);
}

/* SEARCH_TREE means that the states which --forget must keep did not fit; without a cache size,
 * memory was the limit. Such a search deletes states, so `reached` estimates how many distinct
 * ones it found. A `sized` store has a fixed size, and is not tried; nor is any compared with
 * one that uses the disk, or gives way to it. */
void search_try_stores(search_function *search, const struct ts *ts,
                       const struct search_options *options, double began,
                       struct search_result *result) {
  const struct search_stats *f = &result->stats;
  const bool out_of_memory = result->limit == SEARCH_MEMORY ||
                             (result->limit == SEARCH_TREE && options->forget.cache_size == 0);
  const uint64_t states = f->forgetting.is_used ? f->forgetting.reached : f->stored;
  const double end = clock_now() + trial_seconds(options, began);
  uint32_t left = 0;
  if (!out_of_memory || states < TRIAL_MIN_STATES || ts_external(ts) != NULL ||
      f->memory.is_sorted || search_yields_to_disk(options, result))
    return;
  for (uint32_t i = 0; store_kinds[i] != NULL; i++)
    left += is_tried(store_kinds[i]) ? 1 : 0;
  result->n_estimates = 0;
  for (uint32_t i = 0; store_kinds[i] != NULL && !guard_must_stop(); i++) {
    const double seconds = end - clock_now();
    struct curve curve;
    if (seconds <= 0) /* 0 would mean no limit */
      break;
    if (!is_tried(store_kinds[i]) || result->n_estimates == SEARCH_MAX_ESTIMATES)
      continue;
    curve_begin(&curve, store_kinds[i], states);
    run_trial(search, ts, options, store_kinds[i], &curve, seconds / left--, result->budget);
    if (curve_seen(&curve) > 0)
      search_add_estimate(result, store_kinds[i], &curve);
  }
}
