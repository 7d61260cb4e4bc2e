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
struct seen_test {
  uint8_t relation; /* enum ts_term_kind, or GUARD_TERMS */
  bool signs;       /* a slot is not an unsigned byte, so ts_value() is needed */
  bool is_slot;     /* the right operand is a slot */
  uint32_t slot;    /* its byte offset; its number if `is_wide`; for terms, the first one */
  int32_t other;    /* the constant, or a slot as above; for terms, their count */
  uint32_t yes, no; /* the next test, GUARD_TRUE or GUARD_FALSE */
};

#define SEEN_TERMS 0xFF
#define SEEN_FALSE UINT32_MAX
#define SEEN_TRUE  (UINT32_MAX - 1)

/* A query about a state is one of these, ORed with the number of a guard or slot. */
enum seen_question {
  SEEN_GUARD,           /* whether the guard holds */
  SEEN_VALUE = 1 << 29, /* the value of the slot */
  SEEN_FILLED = 2 << 29 /* whether the slot is nonzero */
};
#define SEEN_NO_QUESTION UINT32_MAX

enum { SEEN_LISTED = 24 }; /* queries in the log */

struct seen {
  const struct ts_shape *shape;
  struct budget *budget;
  const uint8_t *row;     /* the current state; the caller sets it, and a new `stamp` */
  uint32_t *looked;       /* by guard: `stamp` if it was evaluated in this state */
  bool *holds;            /* by guard: the result */
  uint32_t *first;        /* by guard: its first test */
  struct seen_test *test; /* of all guards */
  uint32_t n_tests, n_terms, n_guards;
  uint32_t stamp;
  bool lists;  /* queries are being logged */
  bool is_cut; /* the log overflowed */
  uint32_t n_listed, listed[SEEN_LISTED];
};

/* Compiles the guards. The shape's slots must be numbered as in its control. False if the
 * budget is exhausted; the cache must be closed even then. */
bool seen_open(struct seen *, const struct ts_shape *, struct budget *);
void seen_close(struct seen *); /* accepts a zeroed cache */

/* Evaluates a guard, bypassing the cache. */
bool seen_look(const struct seen *, uint32_t guard);

/* Clears the log and starts logging queries. */
static inline void seen_list(struct seen *s) {
  s->lists = true;
  s->is_cut = false;
  s->n_listed = 0;
}

/* Adds a query to the log, unless it is there already. */
void seen_ask(struct seen *, uint32_t question);

/* Answers a query without logging it. */
uint32_t seen_answer(struct seen *, uint32_t question);

/* A guard's value, without logging the query. Choices must use guard_cache_holds(). */
static inline bool seen_knows(struct seen *s, uint32_t guard) {
  if (s->looked[guard] != s->stamp) {
    s->looked[guard] = s->stamp;
    s->holds[guard] = seen_look(s, guard);
  }
  return s->holds[guard];
}

static inline bool seen_holds(struct seen *s, uint32_t guard) {
  if (s->lists)
    seen_ask(s, SEEN_GUARD | guard);
  return seen_knows(s, guard);
}

/* The matrix row (relations.h) for the elements that the keys select in this state, or the
 * general `row` if an index is out of range. */
uint32_t seen_by(struct seen *, const struct related *, const struct related_keys *,
                 uint32_t row);

static inline uint32_t seen_step(struct seen *s, const struct related *r, uint32_t step) {
  const struct related_keys *keys = &r->step_keys[step];
  return keys->n == 0 ? step : seen_by(s, r, keys, step);
}
static inline uint32_t seen_guard(struct seen *s, const struct related *r, uint32_t guard) {
  const struct related_keys *keys = &r->guard_keys[guard];
  return keys->n == 0 ? guard : seen_by(s, r, keys, guard);
}

/* True if the step is a receive whose channel is not empty. If it is disabled, the first
 * message therefore does not match. */
bool seen_is_filled(struct seen *, const struct related *, uint32_t step);

#endif
