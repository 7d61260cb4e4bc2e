/* trails.h - shortens a counterexample. */
#ifndef CAIRN_SEARCH_SHORTEN_TRAILS_H
#define CAIRN_SEARCH_SHORTEN_TRAILS_H

#include "search/core.h"

/* shorten.c */

/* Shortens the trail. The store is not used, and may already be closed. */
void search_shorten_trail(struct search *);

/* slice.c */

/* Removes events that the error does not depend on from a trail. The scratch
 * must hold as many events. Returns the number that it has fired. */
uint64_t search_slice_trail(struct search *, struct ts_event *scratch, uint64_t max_fired);

#endif
