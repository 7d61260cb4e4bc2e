/* strategy.h - replacement strategies: which candidates are evicted first.
 *
 * A strategy is a list of criteria joined by "+". The first that separates two states decides.
 * Each criterion evicts first:
 *
 *   in-degree           states reached by few events
 *   frequency           states seldom reached since they became candidates
 *   out-degree          states with few successors, which are cheap to expand again
 *   near                states near the initial ones
 *   entry               states that were opened early
 *   stratified/P[/O…]   states whose depth modulo P is none of the offsets O (default 0)
 *   share/N             states with a share below N; a state's share is 1 plus the shares of
 *                       those children whose share is below N
 *   age                 states that were closed early (the default for ties)
 *   random              any state
 *
 * A leading "-" reverses a criterion, and "far" means "-near".
 */
#ifndef CAIRN_SEARCH_FORGET_STRATEGY_H
#define CAIRN_SEARCH_FORGET_STRATEGY_H

#include "search/forget/candidates.h"

#include "store/store.h"

#include <stddef.h>

enum strategy_criterion {
  STRATEGY_IN_DEGREE,
  STRATEGY_FREQUENCY,
  STRATEGY_OUT_DEGREE,
  STRATEGY_NEAR,
  STRATEGY_ENTRY,
  STRATEGY_STRATIFIED,
  STRATEGY_SHARE
};

struct strategy_part {
  enum strategy_criterion criterion;
  bool reversed;
  uint32_t shift, bits; /* its field in the rank */
};

struct strategy {
  uint32_t n;
  struct strategy_part part[4];
  uint32_t share;    /* the N of share/N; 0 if shares are not used */
  uint32_t criteria; /* bit set of the criteria in use */
  uint32_t period;   /* the strata repeat after this many levels */
  uint64_t offsets;  /* bit o: keep states whose depth modulo period is o */
  enum candidates_pick pick;
  bool has_pick;         /* `pick` was given explicitly */
  uint32_t counter_bits; /* bits of the counter kept with each state, or 0 */
  bool from_closing;     /* the counter restarts when a state becomes a candidate */
};

/* The attributes of a state that leaves the tree. */
struct strategy_facts {
  uint64_t depth;
  uint32_t out_degree;
  uint32_t entry; /* strategy_quantize() of the visits before it was opened */
  uint32_t count;
  uint32_t share;
};

/* The strategy for an empty text: the best on average, used if the order has no better one. */
#define STRATEGY_DEFAULT "share/16+random"

/* Parses the text up to its end or a ",". On failure, returns false and sets *why to a
 * message. */
bool strategy_parse(struct strategy *, const char *text, const char **why);

/* A state's rank, below CANDIDATES_RANKS. The lowest is evicted first. */
uint32_t strategy_rank(const struct strategy *, const struct strategy_facts *);
/* Increments the saturating counter in a state's store bits. */
void strategy_count(const struct strategy *, const struct store_kind *, struct store_work *,
                    uint64_t ref);
/* The rank with its counter field replaced by `count`. */
uint32_t strategy_recount(const struct strategy *, uint32_t rank, uint32_t count);

/* Maps a number to 8 bits, on a roughly logarithmic scale. */
uint32_t strategy_quantize(uint64_t number);

#endif
