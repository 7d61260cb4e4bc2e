/* in_degree.c - deletes a state after its last incoming event, as counted by a first search.
 *
 * Miller and Katz, "Saving space by fully exploiting invisible transitions" (CAV 1996), as
 * described in section 5.3 of Parashkevov and Yantchev, "Space efficient reachability analysis
 * through use of pseudo-root states" (1997). A first search (first.c) counts the events into
 * each state in shared, hashed counters (counters.h). In the second search, each event
 * decrements its target's counter. At zero, no further event leads to any state of that
 * counter, so a closed state is deleted.
 *
 * If both searches fire the same events, every state is visited once. A state that shares a
 * counter stays until that reaches zero, or to the end if the last event went to another state.
 *
 * The searches may differ, because the first one omitted a state, hit a limit, or made other
 * reduction choices. No state is lost then:
 *   - If a count is too high, the counter never reaches zero, and its states stay.
 *   - If it is too low, a state may be deleted before its last event. That event finds the
 *     counter at zero and saturates it. The state is expanded again and then stays. So each
 *     state is deleted at most once and visited at most twice, and the search terminates.
 */
#include "search/forget/counters.h"
#include "search/forget/once.h"

#include "base/prefetch.h"

struct forget {
  struct once once;
  struct counters *counters; /* the first search's, or `own` in a resumed search */
  struct counters own;
  uint64_t uncounted; /* events that found their counter at zero */
};

/* The one bit that each state has in the store. */
enum { CLOSED = 1, BITS = 1 };

static void close_method(struct forget *f) {
  struct budget *budget = f->once.config.budget;
  counters_close(&f->own);
  once_end(&f->once);
  budget_free(budget, BUDGET_STORE, f, sizeof *f);
}

static struct forget *open_method(const struct forget_config *config) {
  struct forget *f = budget_alloc(config->budget, BUDGET_STORE, sizeof *f);
  if (f == NULL)
    return NULL;
  bool fine = once_begin(&f->once, config);
  f->counters = config->counters != NULL ? config->counters : &f->own;
  if (config->counters == NULL)
    fine = counters_open(&f->own, config->parameter, config->budget) && fine;
  if (fine)
    return f;
  close_method(f);
  return NULL;
}

/* Subtracts the event of row i from its target's counter, and deletes the target if it is
 * closed and that was the last event. */
static void arrive(struct forget *f, const struct rows *rows, uint32_t i) {
  uint64_t hash = rows->hash[i];
  bool counted = counters_decrement(f->counters, hash);
  f->uncounted += counted ? 0 : 1; /* even if stored: the saturated counter hides later ones */
  if (rows->answer[i] == STORE_OLD && counted && counters_is_zero(f->counters, hash) &&
      (once_bits(&f->once, rows->ref[i]) & CLOSED))
    once_forget(&f->once, rows->ref[i], hash);
}

static void answered(struct forget *f, const struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    if (rows->ref[i] != STORE_NONE)
      arrive(f, rows, i);
}

static void matched(struct forget *f, struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    if (rows->answer[i] == STORE_OLD) {
      arrive(f, rows, i);
      rows->ref[i] = STORE_NONE;
    }
}

static void closed(struct forget *f, uint64_t ref, const uint8_t *row, uint32_t length) {
  uint64_t hash = once_hash(&f->once, ref, row, length);
  if (counters_is_zero(f->counters, hash))
    once_forget(&f->once, ref, hash);
  else
    once_set_bits(&f->once, ref, CLOSED);
}

static void prefetch(const struct forget *f, const uint64_t *hash, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    prefetch_write(counters_of(f->counters, hash[i]));
}

static uint32_t bits(const struct ts_shape *, const struct search_options *) {
  return BITS;
}

static bool serialize(struct forget *f, struct sink *sink) {
  sink_pass(sink, &f->uncounted, sizeof f->uncounted);
  return counters_serialize(f->counters, sink);
}

static void report(const struct forget *f, struct search_stats *stats) {
  const struct counters_cost *cost = &f->counters->cost;
  stats->forgetting.uncounted = f->uncounted;
  struct search_first *first = &stats->first;
  first->is_used = true;
  first->is_complete = cost->is_complete;
  first->visited = cost->visited;
  first->events = cost->events;
  first->seconds = cost->seconds;
  first->bytes = counters_bytes(f->counters);
}

const struct forget_kind forget_in_degree = {
    .name = "in-degree",
    .summary = "count the transitions into each state in a first search, and then delete a "
               "state once all of them have been taken",
    .traits = FORGET_ONCE | FORGET_COUNTS,
    .argument = "BITS",
    .argument_help = "use 2^BITS one-byte counters",
    .least = COUNTERS_MIN_BITS,
    .most = COUNTERS_MAX_BITS,
    .bits = bits,
    .open = open_method,
    .close = close_method,
    .answered = answered,
    .met = matched,
    .closed = closed,
    .prefetch = prefetch,
    .serialize = serialize,
    .report = report,
};
