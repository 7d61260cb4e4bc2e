/* acceptance.h - general acceptance conditions: any combination of Inf and Fin with and and or.
 * This includes Rabin, Streett and parity conditions.
 *
 * Marks are on edges. Inf(m) holds if a run passes mark m infinitely often, and Fin(m) if it
 * does not. A condition is kept in disjunctive normal form, as a list of alternatives. An
 * alternative accepts a run that passes all marks in `inf` infinitely often and all in `fin`
 * finitely often. The empty list accepts nothing.
 */
#ifndef CAIRN_LANG_LTL_ACCEPTANCE_H
#define CAIRN_LANG_LTL_ACCEPTANCE_H

#include "base/arena.h"

struct acceptance_alternative {
  uint64_t inf, fin;
};

struct acceptance {
  struct acceptance_alternative *at; /* none implies another */
  uint32_t n, capacity;
};

/* The maximum number of alternatives. A Streett condition with n pairs has 2^n. */
#define ACCEPTANCE_ALTERNATIVES 256u

/* The condition with a single alternative. {0, 0} accepts every run. */
struct acceptance acceptance_of(struct arena *, struct acceptance_alternative);

/* Set *a to "a or b" and to "a and b". They return false if there would be too many
 * alternatives. */
bool acceptance_or(struct arena *, struct acceptance *a, const struct acceptance *b);
bool acceptance_and(struct arena *, struct acceptance *a, const struct acceptance *b);

#define ACCEPTANCE_CLAUSES 64u

/* Alternatives with the same Fin marks, combined. Their Inf marks are in conjunctive normal
 * form: some mark of each clause must be passed infinitely often. Without clauses, only `fin`
 * restricts the run. */
struct acceptance_part {
  uint64_t fin;
  uint32_t n;
  uint64_t clause[ACCEPTANCE_CLAUSES];
};

struct acceptance_parts {
  struct acceptance_part *at; /* a part without Fin comes first, if there is one */
  uint32_t n, capacity;
};

/* Groups the alternatives into parts, greedily, while each part's clauses stay few. */
struct acceptance_parts acceptance_parts(struct arena *, const struct acceptance *);

#endif
