/* guard_cache.h - which guards hold in the state looked at: each is worked out at most once.
 *
 * A guard is a list of terms (ts/control.h). Worked through term by term it takes as long as a
 * whole choice otherwise does, so before the search each becomes a few comparisons, each of
 * which says which one comes next: what `and` and `or` need not know is not looked at.
 *
 * What is asked about a state, of guards and of slots, can be listed: a choice that asks the
 * same and is told the same is the same choice (choice_cache.h).
 */
#ifndef CAIRN_SEARCH_REDUCE_POR_GUARD_CACHE_H
#define CAIRN_SEARCH_REDUCE_POR_GUARD_CACHE_H

#include "search/reduce/por/relations.h"

/* A slot beside a number or another slot; or a list of terms. */
struct seen_test {
  uint8_t relation; /* enum ts_term_kind; SEEN_TERMS: the terms */
  bool signs;       /* the slots are not single bytes from 0 on: they are read by `slot` */
  bool is_slot;     /* the other side is a slot */
  uint32_t slot;    /* the offset of the slot's byte, or with `signs` its number; */
  int32_t other;    /* and of the other one; of terms: how many, from `slot` on */
  uint32_t yes, no; /* the next test, SEEN_TRUE or SEEN_FALSE */
};

#define SEEN_TERMS 0xFF
#define SEEN_FALSE UINT32_MAX
#define SEEN_TRUE  (UINT32_MAX - 1)

/* A question about a state: a kind, and the number of a guard or a slot. */
enum seen_question {
  SEEN_GUARD,           /* whether the guard holds */
  SEEN_VALUE = 1 << 29, /* the value of the slot */
  SEEN_FILLED = 2 << 29 /* whether it is not 0 */
};
#define SEEN_NO_QUESTION UINT32_MAX

enum { SEEN_LISTED = 24 }; /* questions, at most */

struct seen {
  const struct ts_shape *shape;
  struct budget *budget;
  const uint8_t *row;     /* the state */
  uint32_t *looked;       /* by guard: `stamp` if it was looked at in this state, */
  bool *holds;            /* and what was found */
  uint32_t *first;        /* by guard: its first test */
  struct seen_test *test; /* of all guards */
  uint32_t n_tests, n_terms, n_guards;
  uint32_t stamp;
  bool lists;  /* what is asked: */
  bool is_cut; /* but there was no room for all */
  uint32_t n_listed, listed[SEEN_LISTED];
};

/* The slots of the shape are those of its control. False if the budget is exhausted; then it is
 * to be closed, too. */
bool seen_open(struct seen *, const struct ts_shape *, struct budget *);
void seen_close(struct seen *); /* not opened: nothing happens */

bool seen_look(const struct seen *, uint32_t guard);

/* From now on questions are listed. */
static inline void seen_list(struct seen *s) {
  s->lists = true;
  s->is_cut = false;
  s->n_listed = 0;
}

/* This is asked. Once listed, it need not be again. */
void seen_ask(struct seen *, uint32_t question);

/* What the answer is. */
uint32_t seen_answer(struct seen *, uint32_t question);

/* Whether a guard holds; where questions are listed this is to be asked by seen_holds(). */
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

/* The row (relations.h) for the elements that keys mean, as related_by(). */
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

/* Whether a step waits for a message where there is one, which is another one then. */
bool seen_is_filled(struct seen *, const struct related *, uint32_t step);

#endif
