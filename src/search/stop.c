/* stop.c - records the limits that a search hits, and the one that ends it.
 *
 * Every part that runs out of a resource calls this, so it is kept apart from polling.c, which
 * depends on those parts.
 */
#include "search/core.h"

/* Keeps the first limit. A lack of process slots replaces any other, because it makes the
 * result invalid. */
static void record(enum search_limit *recorded, enum search_limit limit) {
  if (*recorded == SEARCH_NO_LIMIT || limit == SEARCH_PROCESS_SLOTS)
    *recorded = limit;
}

void search_limit(struct search *s, enum search_limit limit) {
  record(&s->result->limit, limit);
  if (limit == SEARCH_MAX_DEPTH || (limit == SEARCH_CYCLE && s->options->reduce.forced))
    return;
  record(&s->result->ended_by, limit);
  s->stop = true;
}
