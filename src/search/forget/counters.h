/* counters.h - hashed counters of the incoming events of states.
 *
 * Miller and Katz, "Saving space by fully exploiting invisible transitions" (CAV 1996). A
 * state's hash selects one of 2^bits counters, which several states may share. A counter has
 * eight bits, and stays saturated once it reaches 255.
 *
 * If an event finds its counter at zero, the count was too low. The counter is then saturated,
 * so its states are never deleted again.
 */
#ifndef CAIRN_SEARCH_FORGET_COUNTERS_H
#define CAIRN_SEARCH_FORGET_COUNTERS_H

#include "base/budget.h"
#include "base/sink.h"

enum {
  COUNTERS_MIN_BITS = 8,
  COUNTERS_MAX_BITS = 36,
  COUNTERS_DEFAULT_BITS = 24,
  COUNTERS_SATURATED = 255
};

/* Statistics of the first search, which did the counting. */
struct counters_cost {
  uint64_t visited, events;
  double seconds;
  bool is_complete; /* it explored the whole state space */
};

struct counters {
  uint8_t *at;
  uint32_t bits;
  struct budget *budget;
  struct counters_cost cost;
};

/* Allocates 2^bits zeroed counters. If `bits` is 0, uses the default, limited to a sixteenth of
 * the budget. False if the budget is exhausted. */
[[nodiscard]] bool counters_open(struct counters *, uint32_t bits, struct budget *);
void counters_close(struct counters *);
static inline uint64_t counters_bytes(const struct counters *c) {
  return c->at == NULL ? 0 : UINT64_C(1) << c->bits;
}

/* The counter of a finished hash, which is mixed again because stores use its high bits. */
static inline uint8_t *counters_of(const struct counters *c, uint64_t hash) {
  return c->at + ((hash * UINT64_C(0x9E3779B97F4A7C15)) >> (64 - c->bits));
}

/* Counts an incoming event. */
static inline void counters_increment(const struct counters *c, uint64_t hash) {
  uint8_t *at = counters_of(c, hash);
  *at = (uint8_t)(*at + (*at < COUNTERS_SATURATED ? 1 : 0));
}

/* Subtracts an incoming event. If the counter was zero, saturates it and returns false. */
static inline bool counters_decrement(const struct counters *c, uint64_t hash) {
  uint8_t *at = counters_of(c, hash);
  if (*at == 0) {
    *at = COUNTERS_SATURATED;
    return false;
  }
  *at = (uint8_t)(*at - (*at < COUNTERS_SATURATED ? 1 : 0));
  return true;
}

static inline bool counters_is_zero(const struct counters *c, uint64_t hash) {
  return *counters_of(c, hash) == 0;
}

/* Saves the counters, or loads them into ones that were just opened. Loading restores the saved
 * size, even if the budget has changed. False if memory ran out or the file was refused. */
[[nodiscard]] bool counters_serialize(struct counters *, struct sink *);

#endif
