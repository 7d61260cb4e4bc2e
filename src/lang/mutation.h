/* mutation.h - small changes to a model's text, for `cairn mutate`.
 *
 * A *mutation* replaces one span of a file that the author wrote, and keeps all line numbers.
 * The model with that change is a *mutant*. A front end lists a mutation once for each *use* of
 * its span, of which a macro or an inline may have many.
 *
 * A *detector* is another change, which behaves like the mutant but raises a fault wherever
 * that differs from the model. For `x = e` removed, it is `assert(x == (e))`. If the model with
 * the detector is verified, the mutation has no effect.
 */
#ifndef CAIRN_LANG_MUTATION_H
#define CAIRN_LANG_MUTATION_H

#include "base/pair_map.h"
#include "ir/ir.h"

enum mutation_kind {
  MUTATION_REMOVE,   /* an assignment, a send, or the call of an inline or a macro */
  MUTATION_WEAKEN,   /* a guard becomes true */
  MUTATION_BOUNDARY, /* < and <= are exchanged, or > and >= */
  MUTATION_SPLIT,    /* a sequence is no longer atomic */
  MUTATION_SWAP,     /* two neighbouring statements */
  MUTATION_DROP,     /* an operand of && or || */
  MUTATION_KINDS
};

/* How a guard changes when it loses an operand. Negating the number reverses the direction.
 * MUTATION_EITHER also stands for an operand that is not tested by a guard. */
enum mutation_direction { MUTATION_STRONGER = -1, MUTATION_EITHER = 0, MUTATION_WEAKER = 1 };

struct mutation {
  enum mutation_kind kind;
  struct span span;
  const char *text;     /* replaces the span */
  const char *detector; /* replaces the span `detected`; NULL if there is no detector */
  struct span detected;
  struct span subject; /* the text that reports quote */
  struct span other; /* also quoted: the second statement of a swap, the operator of a drop, or
                        the whole sequence of a split */
  enum mutation_direction direction;
  /* The edges of this use, by ir_edge.token. In a swap, the second statement starts at
   * `middle`. */
  uint32_t first, middle, end;
  uint32_t atomic_first, atomic_end; /* the tokens of the atomic sequence around it; or 0 */
  uint32_t effect;                   /* 1 + the index of the only effect that changes; or 0 */
  bool is_deterministic;             /* the atomic sequence around it is a d_step */
  bool changes_control; /* control flow changes beyond its edges' guards and effects */
  bool is_property;     /* this use is part of a property, so the span must not change */
  bool is_incidental;   /* this use, as in an initialiser, is no reason to check the mutant */
  bool is_macro_call;
  struct mutation *next_use; /* set by mutation_select() */
};

struct mutations {
  struct mutation *at;
  uint32_t n, capacity;
  struct pair_map guards; /* (token, enum mutation_guard) */
};

enum mutation_guard {
  MUTATION_GUARD_CHECKS, /* it is part of a property */
  MUTATION_GUARD_PRINTS  /* it only chooses what is printed */
};

/* The mutation of the comparison operator in this span. */
struct mutation mutation_of_comparison(struct span);
/* The mutation that exchanges two spans of one file, and puts `separator` after each. */
struct mutation mutation_of_swap(struct arena *, struct span, struct span,
                                 const char *separator);
/* The mutation that deletes an operand and the && or || beside it, in `span`. `chain` has all
 * operands that the same operator joins, or no source. `weakened` is how the guard changes if
 * the chain becomes weaker. */
struct mutation mutation_of_drop(struct arena *, struct span span, struct span sign,
                                 struct span chain, bool is_and,
                                 enum mutation_direction weakened);
/* The text of a span, in the arena. */
const char *mutation_text(struct arena *, struct span);

/* Orders mutations as in the text. 0 for two uses of the same one. */
int mutation_compare(const struct mutation *, const struct mutation *);
/* Leaves one entry for each mutation of a file, in that order. It has `is_property` if any use
 * has, and `is_incidental` if it is not worth a check, like a swap of statements without a
 * shared variable. */
void mutation_select(struct mutations *, const struct ir_model *);

/* ---- mutation_impact.c ---- */

/* What static analysis shows about a mutation, from the most serious on. When in doubt, it is
 * the first. */
enum mutation_impact {
  MUTATION_MATTERS,
  MUTATION_UNREAD,      /* it changes only globals that nothing depends on */
  MUTATION_RESTRICTS,   /* processes wait longer, or forever, but do nothing new */
  MUTATION_BOOKKEEPING, /* it changes only data that properties read */
  MUTATION_PRINTS,      /* it changes only what is printed */
  MUTATION_NO_EFFECT
};

/* The model must not have been compiled. */
enum mutation_impact mutation_impact(const struct mutations *, const struct mutation *,
                                     const struct ir_model *);
/* Has the pair (token, 0) for each edge that accesses shared data. */
struct pair_map mutation_shared_tokens(const struct ir_model *);

#endif
