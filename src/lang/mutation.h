/* mutation.h - small changes to a model's text, for `cairn mutate`.
 *
 * A *mutation* replaces one span of a file that the author wrote, and keeps all line numbers.
 * The model with that change is a *mutant*. A front end lists a mutation once for each *use* of
 * its span, of which a macro or an inline may have many.
 */
#ifndef CAIRN_LANG_MUTATION_H
#define CAIRN_LANG_MUTATION_H

#include "base/pair_map.h"
#include "ir/ir.h"

enum mutation_kind {
  MUTATION_REMOVE,   /* an assignment, a send or the call of an inline */
  MUTATION_WEAKEN,   /* a guard becomes true */
  MUTATION_BOUNDARY, /* < and <= are exchanged, or > and >= */
  MUTATION_SPLIT,    /* a sequence is no longer atomic */
  MUTATION_SWAP,     /* two neighbouring statements */
  MUTATION_KINDS
};

struct mutation {
  enum mutation_kind kind;
  struct span span;
  const char *text; /* replaces the span */
  /* A replacement of `subject` that behaves like the mutant, but raises a fault wherever that
   * differs from the model; or NULL. */
  const char *detector;
  struct span subject; /* the text that reports quote */
  struct span other;   /* likewise, the second statement of a swap */
  /* The edges of this use, by ir_edge.token. In a swap, the second statement starts at
   * `middle`. */
  uint32_t first, middle, end;
  uint32_t atomic_first, atomic_end; /* likewise the atomic sequence around it; or 0 */
  uint32_t effect;                   /* 1 + the index of the only effect that changes; or 0 */
  bool is_deterministic;             /* that sequence is a d_step */
  bool changes_control; /* in a way that the guards and effects of its edges do not show */
  bool is_property;     /* this use is part of a property, so the span must not change */
  bool is_incidental;   /* this use changes only if another one does, as in an initialiser */
  struct mutation *next_use; /* after mutation_select() */
};

struct mutations {
  struct mutation *at;
  uint32_t n, capacity;
  struct pair_map checks; /* (token, 0) for each guard that is part of a property */
};

/* The mutation of the comparison operator in this span. */
struct mutation mutation_of_comparison(struct span);
/* The mutation that exchanges two spans of one file, and puts `separator` after each. */
struct mutation mutation_of_swap(struct arena *, struct span, struct span,
                                 const char *separator);
/* The text of a span, in the arena. */
const char *mutation_text(struct arena *, struct span);

/* Leaves one entry for each mutation, in the order of the text. It drops those that change a
 * property or the command line, and swaps of statements without a shared variable. */
void mutation_select(struct mutations *, const struct ir_model *);

/* ---- mutation_impact.c ---- */

/* What static analysis shows about a mutation, from the most serious on. When in doubt, it is
 * the first. */
enum mutation_impact {
  MUTATION_MATTERS,
  MUTATION_UNREAD,      /* it changes only globals that nothing depends on */
  MUTATION_RESTRICTS,   /* processes wait longer, or forever, but do nothing new */
  MUTATION_BOOKKEEPING, /* it changes only data that properties read */
  MUTATION_NO_EFFECT
};

/* The model must not have been compiled. */
enum mutation_impact mutation_impact(const struct mutations *, const struct mutation *,
                                     const struct ir_model *);
/* Has the pair (token, 0) for each edge that accesses shared data. */
struct pair_map mutation_shared_tokens(const struct ir_model *);

#endif
