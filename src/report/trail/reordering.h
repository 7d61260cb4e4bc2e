/* reordering.h - follows the delayed stores of a counterexample under weak memory (ts/weak.h).
 */
#ifndef CAIRN_REPORT_TRAIL_REORDERING_H
#define CAIRN_REPORT_TRAIL_REORDERING_H

#include "search/search.h"
#include "ts/describe/explain.h"

#include "base/arena.h"

/* How likely a fence at a place is to exclude the counterexample. Each includes those before.
 */
enum reordering_rating {
  REORDERING_UNUSED,
  REORDERING_PASSED,    /* the run goes through the place */
  REORDERING_OVERTAKES, /* its process goes on from there while a store is delayed */
  REORDERING_MISSED,    /* a load then misses that store */
  REORDERING_ADJACENT   /* the place is right after that store */
};

struct reordering {
  /* Names the store that had not arrived, and the step that came too early; or NULL. */
  const char *sentence;
  bool is_direct;        /* the failed condition reads what that has affected */
  const uint8_t *rating; /* enum reordering_rating, by place of a fence; or NULL */
  /* Of the guesses that this reading is the first to doubt, the likeliest cause; or NULL. */
  const struct ts_guess *guess;
};

/* Replays the trail. The result lives in the arena, and is empty under sequential consistency.
 * `failing` has what the failed condition reads, or is NULL. */
struct reordering reordering_find(const struct ts *, const struct search_error *,
                                  const struct ts_reads *failing, struct budget *,
                                  struct arena *);

#endif
