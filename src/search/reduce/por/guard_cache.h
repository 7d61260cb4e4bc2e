/* guard_cache.h - evaluates guards in the current state, each at most once.
 *
 * Interpreting a guard's terms (ts/control.h) would take as long as all the rest of a choice.
 * So each guard is compiled before the search into a few comparisons, each of which names the
 * next. That also short-circuits `and` and `or`.
 *
 * The queries about a state's guards and slots can be logged. A choice that gets the same
 * answers to them has the same result, which choice_cache.h exploits.
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_GUARD_CACHE_H
#define CAIRN_SEARCH_REDUCE_POR_GUARD_CACHE_H

#include "search/reduce/por/relations.h"

/* Compares a slot with a constant or another slot, or interprets a list of terms. */
struct guard_test {
  uint8_t relation; /* enum ts_term_kind, or GUARD_TERMS */
  bool is_wide;     /* a slot is not an unsigned byte, so ts_value() is needed */
  bool is_slot;     /* the right operand is a slot */
  uint32_t slot;    /* its byte offset; its number if `is_wide`; for terms, the first one */
  int32_t other;    /* the constant, or a slot as above; for terms, their count */
  uint32_t yes, no; /* the next test, GUARD_TRUE or GUARD_FALSE */
};

#define GUARD_TERMS 0xFF
#define GUARD_FALSE UINT32_MAX
#define GUARD_TRUE  (UINT32_MAX - 1)

/* A query about a state is one of these, ORed with the number of a guard or slot. */
enum guard_query {
  GUARD_QUERY_HOLDS,            /* whether the guard holds */
  GUARD_QUERY_VALUE = 1 << 29,  /* the value of the slot */
  GUARD_QUERY_NONZERO = 2 << 29 /* whether the slot is nonzero */
};
#define GUARD_QUERY_NONE UINT32_MAX

enum { GUARD_LOG_MAX = 24 }; /* queries in the log */

struct guard_cache {
  const struct ts_shape *shape;
  struct budget *budget;
  const uint8_t *row;      /* the current state; the caller sets it, and a new `stamp` */
  uint32_t *evaluated;     /* by guard: `stamp` if it was evaluated in this state */
  bool *holds;             /* by guard: the result */
  uint32_t *first;         /* by guard: its first test */
  struct guard_test *test; /* the tests of all guards */
  uint32_t n_tests, n_terms, n_guards;
  uint32_t stamp;
  bool is_logging; /* queries are being logged */
  bool overflowed; /* the log overflowed */
  uint32_t n_logged, log[GUARD_LOG_MAX];
};

/* Compiles the guards. The shape's slots must be numbered as in its control. False if the
 * budget is exhausted; the cache must be closed even then. */
[[nodiscard]] bool guard_cache_open(struct guard_cache *, const struct ts_shape *,
                                    struct budget *);
void guard_cache_close(struct guard_cache *); /* accepts a zeroed cache */

/* Evaluates a guard, bypassing the cache. */
bool guard_cache_evaluate(const struct guard_cache *, uint32_t guard);

/* Clears the log and starts logging queries. */
static inline void guard_cache_start_log(struct guard_cache *s) {
  s->is_logging = true;
  s->overflowed = false;
  s->n_logged = 0;
}

/* Adds a query to the log, unless it is there already. */
void guard_cache_log(struct guard_cache *, uint32_t query);

/* Answers a query without logging it. */
uint32_t guard_cache_answer(struct guard_cache *, uint32_t query);

/* A guard's value, without logging the query. Choices must use guard_cache_holds(). */
static inline bool guard_cache_value(struct guard_cache *s, uint32_t guard) {
  if (s->evaluated[guard] != s->stamp) {
    s->evaluated[guard] = s->stamp;
    s->holds[guard] = guard_cache_evaluate(s, guard);
  }
  return s->holds[guard];
}

static inline bool guard_cache_holds(struct guard_cache *s, uint32_t guard) {
  if (s->is_logging)
    guard_cache_log(s, GUARD_QUERY_HOLDS | guard);
  return guard_cache_value(s, guard);
}

/* The matrix row (relations.h) for the elements that the keys select in this state, or the
 * general `row` if an index is out of range. */
uint32_t guard_cache_row(struct guard_cache *, const struct relations *,
                         const struct index_keys *, uint32_t row);

static inline uint32_t guard_cache_step_row(struct guard_cache *s, const struct relations *r,
                                            uint32_t step) {
  const struct index_keys *keys = &r->step_keys[step];
  return keys->n == 0 ? step : guard_cache_row(s, r, keys, step);
}
static inline uint32_t guard_cache_guard_row(struct guard_cache *s, const struct relations *r,
                                             uint32_t guard) {
  const struct index_keys *keys = &r->guard_keys[guard];
  return keys->n == 0 ? guard : guard_cache_row(s, r, keys, guard);
}

/* True if the step is a receive whose channel is not empty. If it is disabled, the first
 * message therefore does not match. */
bool guard_cache_has_message(struct guard_cache *, const struct relations *, uint32_t step);

#endif
