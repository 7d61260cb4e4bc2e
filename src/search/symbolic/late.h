/* late.h - answers a late question (task.h) from a complete space without errors. */
#ifndef CAIRN_SEARCH_SYMBOLIC_LATE_H
#define CAIRN_SEARCH_SYMBOLIC_LATE_H

#include "search/symbolic/space.h"

/* The answer's arrays are put into the arena. It lacks the path to a condition that fails, for
 * which space->failing is set. DD_CANCELLED: the sets cannot answer it, or the graph has a
 * complaint. */
enum dd_status late_answer(struct space *, const struct symbolic_question *, struct arena *,
                           struct symbolic_answer *);

#endif
