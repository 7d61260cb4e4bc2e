/* restarts.h - a probe that begins again and again, each time with the next seed.
 *
 * Search n of the sequence is bounded by term n of the Luby sequence 1, 1, 2, 1, 1, 2, 4, ...,
 * which gives each length the same share of the sum. This file only chooses the order and the
 * bounds of each search; bounded.c runs them.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_RESTARTS_H
#define CAIRN_DRIVER_SCHEDULE_RESTARTS_H

#include "search/search.h"

struct restarts {
  uint64_t next;     /* the number n of the next search; 0: there are no restarts */
  uint64_t cost;     /* no search begins once all have had this cost */
  bool cuts_last;    /* the last search does not exceed `cost` */
  double end;        /* if not 0, this time ends the searches instead of `cost` */
  uint64_t overhead; /* the cost of opening the searches so far */
};

struct restarts_bounds {
  uint64_t states, cost;
};

/* The cost of opening one search of this model. */
uint64_t restarts_opening_cost(const struct ts_shape *);

/* In the following, `spent` is the cost of the searches so far, without their overhead. */

/* Counts the next search, sets its order, and returns its bounds. Its seed derives from `seed`,
 * which is the same for the whole sequence. */
struct restarts_bounds restarts_take(struct restarts *, const struct ts_shape *, uint64_t spent,
                                     uint64_t seed, struct search_options *);
/* True if there is time or cost left for another search. */
bool restarts_go_on(const struct restarts *, const struct ts_shape *, uint64_t spent);

#endif
