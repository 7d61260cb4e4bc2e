/* stop.c - records the limits that a search hits, and the one that ends it.
 *
 * Every part that runs out of a resource calls this, so it is kept apart from limits.c, which
 * depends on those parts.
 */
#include "search/core.h"

/* Keeps the first limit. A lack of process slots (more live processes than the state vector
 * holds) replaces any other, because it makes the result invalid. */
static void record(enum search_limit *recorded, enum search_limit limit) {
  if (*recorded == SEARCH_NO_LIMIT || limit == SEARCH_PROCESS_SLOTS)
    *recorded = limit;
}

/* Records that a limit, such as memory or time, makes the search incomplete, and stops it. Two
 * limits let it continue: the depth bound, and a cycle on which a reduction may lose states, if
 * the user forced that reduction. So result->limit is the first limit hit, and `ended_by` the
 * first that stopped the search. */
void search_limit(struct search *s, enum search_limit limit) {
  record(&s->result->limit, limit);
  if (limit == SEARCH_MAX_DEPTH || (limit == SEARCH_CYCLE && s->options->reduce.forced))
    return;
  record(&s->result->ended_by, limit);
  s->stop = true;
}
