/* first.c - the first search of --forget in-degree.
 *
 * It uses hash compaction, and leaves nothing in memory but the counters. It may therefore miss
 * a few states and their events; in_degree.c explains why that is safe. It has the order and
 * the reduction of the second search, so that both fire the same events, and like that one it
 * stops at the first error unless the user asks for more.
 */
#include "search/forget/first.h"

#include "search/forget/forget.h"
#include "search/frontier/frontier.h"

#define FIRST_STORE "compact"

/* The second search gets at least this much time, because 0 would mean no limit. */
static const double MIN_SECONDS = 0.001;

/* A resumed search needs none, because its checkpoint has the counters. */
bool first_is_needed(const struct search_options *options) {
  const struct forget_kind *kind = options->forget.kind;
  return kind != NULL && (kind->traits & FORGET_COUNTS) && options->checkpoint.resume == NULL;
}

/* The watch that counts each event when it arrives at its target. Unless `put`, the rows were
 * only looked up, and those not found will come again. */
static uint32_t answered(void *context, struct rows *rows, uint32_t from, uint32_t to,
                         bool put) {
  const struct counters *counters = context;
  for (uint32_t i = from; i < to; i++)
    if (put || rows->answer[i] == STORE_OLD)
      counters_increment(counters, rows->hash[i]);
  return to;
}

/* The options of a first search for these: hash compaction, no forgetting, checkpoints or
 * parent links, and half of the time limit. */
static struct search_options first_options(const struct search_options *options) {
  struct search_options first = *options;
  first.store = (struct search_store_options){.kind = store_by_name(FIRST_STORE),
                                              .hash_bits = options->store.hash_bits};
  first.forget = (struct search_forget_options){0};
  first.checkpoint = (struct search_checkpoint_options){0};
  first.watch = NULL;
  first.visit = NULL;
  first.parents = false;
  /* With checkpoints it gets all the time, since an unfinished first search cannot be
   * resumed. */
  if (options->checkpoint.write == NULL)
    first.limit.seconds /= 2;
  return first;
}

/* True if neither a limit nor an error ended the search. */
static bool first_is_complete(const struct search_options *options,
                              const struct search_result *result) {
  return result->limit == SEARCH_NO_LIMIT &&
         (result->error.kind == SEARCH_NO_ERROR || options->keep_going);
}

bool first_begin(struct first *first, const struct search_options *options,
                 struct budget *budget) {
  first->watch = (struct watch){.events = WATCH_ANSWERED | WATCH_LOOKED_UP,
                                .context = &first->counters,
                                .answered = answered};
  first->second = *options;
  first->second.forget.counters = &first->counters;
  first->options = first_options(options);
  first->options.watch = &first->watch;
  if (counters_open(&first->counters, options->forget.parameter, budget))
    return true;
  first->second.forget.counters = NULL; /* the second search then reports the lack of memory */
  return false;
}

/* True if the time limit or the user ended the first search. The second then writes no
 * checkpoints, because a run resumed with such counters would differ from an uninterrupted
 * one. */
static bool was_interrupted(const struct search_result *result) {
  return result->limit == SEARCH_TIME || result->limit == SEARCH_INTERRUPTED;
}

void first_done(struct first *first, const struct search_result *result) {
  const struct search_stats *stats = &result->stats;
  double *seconds = &first->second.limit.seconds;
  first->counters.cost =
      (struct counters_cost){.visited = stats->visited,
                             .events = stats->events,
                             .seconds = stats->seconds,
                             .is_complete = first_is_complete(&first->options, result)};
  if (was_interrupted(result))
    first->second.checkpoint = (struct search_checkpoint_options){0};
  if (*seconds > 0)
    *seconds =
        *seconds > stats->seconds + MIN_SECONDS ? *seconds - stats->seconds : MIN_SECONDS;
}

void first_end(struct first *first) {
  counters_close(&first->counters);
}
