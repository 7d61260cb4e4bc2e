/* stop.c - records the limit that ends a search.
 *
 * Every part that runs out of a resource calls this, so it is kept apart from limits.c, which
 * depends on those parts.
 */
#include "search/core.h"

void search_limit(struct search *s, enum search_limit limit) {
  if (s->result->limit == SEARCH_NO_LIMIT || limit == SEARCH_PROCESS_SLOTS)
    s->result->limit = limit;
  bool continues = limit == SEARCH_CYCLE && s->options->reduce.forced;
  if (limit != SEARCH_MAX_DEPTH && !continues)
    s->stop = true;
}
