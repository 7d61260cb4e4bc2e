/* core.h - hash-consed formulas in negation normal form.
 *
 * The operators are constants, literals, and, or, next, until and release; true U f is
 * "eventually" and false R f is "always". The operands of and and or are flattened, sorted and
 * free of duplicates. Equal formulas have the same address, and `id` numbers them, so passes
 * can keep data per formula in arrays.
 */
#ifndef CAIRN_LANG_LTL_CORE_H
#define CAIRN_LANG_LTL_CORE_H

#include "lang/ltl/syntax.h"

enum core_op {
  CORE_FALSE,
  CORE_TRUE,
  CORE_LITERAL, /* an atom, or its negation */
  CORE_AND,     /* n operands */
  CORE_OR,      /* n operands */
  CORE_NEXT,    /* one operand */
  CORE_UNTIL,   /* two operands */
  CORE_RELEASE  /* two operands: the second holds until and including when the first does */
};

/* Syntactic classes of formulas (Etessami and Holzmann 2000, section 3; Babiak and others 2012,
 * section 3.1). */
enum core_trait {
  CORE_EVENTUAL = 1,      /* if it holds later, it holds now */
  CORE_UNIVERSAL = 2,     /* if it holds now, it holds forever */
  CORE_PROPOSITIONAL = 4, /* depends only on the current letter */
  CORE_NEXT_FREE = 8
};
#define CORE_ALTERNATING (CORE_EVENTUAL | CORE_UNIVERSAL) /* true everywhere or nowhere */

struct core {
  enum core_op op;
  uint32_t id;
  uint32_t traits;
  uint32_t atom; /* a literal's atom */
  bool negated;
  uint32_t size; /* nodes if written as a tree; saturates at UINT32_MAX */
  uint32_t n;
  const struct core *const *operand;
};

struct core_set;

/* Makes an empty set. The set and its formulas live in the arena. */
struct core_set *core_open(struct arena *);
struct arena *core_arena(const struct core_set *);
uint32_t core_count(const struct core_set *); /* all ids are below this */

/* Constructors; core_pair() makes until or release, and core_many() makes and or or. They fold
 * constant operands and normalise the operand list, but do not simplify further. */
const struct core *core_constant(struct core_set *, bool value);
const struct core *core_next(struct core_set *, const struct core *);
const struct core *core_pair(struct core_set *, enum core_op, const struct core *a,
                             const struct core *b);
const struct core *core_many(struct core_set *, enum core_op, uint32_t n,
                             const struct core *const *operand);

const struct core *core_negation(struct core_set *, const struct core *);

/* Converts a syntax tree, or its negation, to negation normal form. */
const struct core *core_of(struct core_set *, const struct ltl_node *, bool negated);

static inline bool core_is_eventually(const struct core *f) {
  return f->op == CORE_UNTIL && f->operand[0]->op == CORE_TRUE;
}
static inline bool core_is_always(const struct core *f) {
  return f->op == CORE_RELEASE && f->operand[0]->op == CORE_FALSE;
}

#endif
