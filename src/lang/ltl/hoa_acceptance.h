/* hoa_acceptance.h - acceptance conditions in the Hanoi omega-automata format. */
#ifndef CAIRN_LANG_LTL_HOA_ACCEPTANCE_H
#define CAIRN_LANG_LTL_HOA_ACCEPTANCE_H

#include "lang/ltl/acceptance.h"
#include "lang/ltl/hoa_token.h"

/* The condition is over marks: one for each set or complemented set that it names. */
struct hoa_acceptance {
  uint32_t n_sets;   /* as declared */
  uint32_t n_marks;  /* at most 64 */
  uint32_t set[64];  /* [mark]: its set */
  uint64_t inverted; /* the marks that stand for complemented sets */
  struct acceptance condition;
};

struct hoa_acceptance_reader {
  struct arena *arena;
  struct hoa_text *text; /* advanced by reading */
  struct hoa_acceptance *out;
  uint32_t depth;
};

/* Reads the number of sets and the condition. Returns false after reporting one error. */
bool hoa_acceptance_read(struct hoa_acceptance_reader *);

/* Returns the marks that refer to `set`, complemented or not. */
uint64_t hoa_acceptance_in(const struct hoa_acceptance *, uint32_t set);
/* The marks of an edge. `in` is the union of hoa_acceptance_in() over the edge's sets. */
static inline uint64_t hoa_acceptance_marks(const struct hoa_acceptance *a, uint64_t in) {
  return in ^ a->inverted;
}

#endif
