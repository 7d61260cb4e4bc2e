/* restarts.c - see restarts.h. */
#include "driver/schedule/restarts.h"

#include "driver/config/scale.h"

#include "base/bits.h"
#include "base/clock.h"

#include <assert.h>

enum {
  SHORT_STATES = 512, /* the states of the shortest search */
  STATE_COST = 10000, /* a search may have this cost for each state */
  /* Of opening a search, and what each action of the model adds. */
  OPENING_COST = 200000,
  ACTION_COST = 200,
  MIN_OPENING_COST = 2000, /* however tests scale it, since it takes that time all the same */
  SEED_STEP = 1 << 16      /* between two searches */
};

uint64_t restarts_opening_cost(const struct ts_shape *shape) {
  const uint64_t cost =
      scale_threshold(OPENING_COST + (uint64_t)ACTION_COST * shape->n_actions);
  return MAX_OF(cost, MIN_OPENING_COST);
}

static uint64_t luby(uint64_t n) {
  assert(n > 0);
  while (n & (n + 1))
    n -= (UINT64_MAX >> __builtin_clzll(n)) / 2;
  return n / 2 + 1;
}

/* Sets the order of the next restart, and returns its number of states.
 *
 * Among many independent components, a random run hardly ever returns to a state. One that
 * prefers newly enabled actions stays with a few components, and soon closes a cycle. So most
 * restarts of a search for cycles are of that kind. They get more states, since each wrong
 * guess of the claim takes one for every enabled event. */
static uint64_t choose_order(const struct restarts *r, struct search_options *search) {
  enum { GROUP = 4, RAREST_FACTOR = 2 };
  const uint64_t group = search->engine != NULL ? GROUP : 1;
  const uint64_t n = r->next - 1;
  const bool is_shuffled = n % group == group - 1;
  search->order.siblings = is_shuffled ? SEARCH_SHUFFLED : SEARCH_RAREST;
  return scale_threshold(SHORT_STATES) * luby(1 + n / group) *
         (is_shuffled ? 1 : RAREST_FACTOR);
}

/* What the next search may still spend, once it is open. */
static uint64_t cost_left(const struct restarts *r, const struct ts_shape *shape,
                          uint64_t spent) {
  const uint64_t all = spent + r->overhead + restarts_opening_cost(shape);
  return r->cost > all ? r->cost - all : 0;
}

struct restarts_bounds restarts_take(struct restarts *r, const struct ts_shape *shape,
                                     uint64_t spent, uint64_t seed,
                                     struct search_options *search) {
  const uint64_t states = choose_order(r, search);
  const uint64_t most = r->cuts_last ? cost_left(r, shape, spent) + 1 : UINT64_MAX;
  search->seed = seed + r->next++ * SEED_STEP;
  r->overhead += restarts_opening_cost(shape);
  return (struct restarts_bounds){states, MIN_OF(states * STATE_COST, most)};
}

bool restarts_go_on(const struct restarts *r, const struct ts_shape *shape, uint64_t spent) {
  return r->end > 0 ? clock_now() < r->end : cost_left(r, shape, spent) > 0;
}
