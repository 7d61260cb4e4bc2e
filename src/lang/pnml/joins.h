/* joins.h - plans the order in which the variables of a transition are bound.
 *
 * Bindings are found as in a database join, from the possible colours of the input places and
 * from the guard. A plan starts with one row of an input arc, matched with one colour, and
 * lists the remaining steps; each step uses the variables bound so far. There is one plan for
 * each row that the newest colour may match.
 */
#ifndef CAIRN_LANG_PNML_JOINS_H
#define CAIRN_LANG_PNML_JOINS_H

#include "lang/pnml/colours.h"
#include "lang/pnml/symmetric.h"

/* A row of an input arc that requires at least one token. */
struct joins_atom {
  uint32_t place;
  const struct symmetric_cell *cell;
};

enum joins_kind {
  JOINS_JOIN,   /* match `atom` with each colour that `index` finds */
  JOINS_CHECK,  /* continue only if `condition` holds */
  JOINS_ASSIGN, /* bind `variable` by an equation of the guard whose other side is known */
  JOINS_EACH    /* try all values of cell `variable` */
};

struct joins_step {
  enum joins_kind kind;
  uint32_t atom, index, variable;
  const struct symmetric_condition *condition;
  bool is_left; /* ASSIGN: the variable is on the left */
};

struct joins {
  uint32_t start; /* an atom; or JOINS_NO_ATOM */
  struct joins_step *at;
  uint32_t n, capacity;
};

#define JOINS_NO_ATOM 0xFFFFFFFFu

struct joins_transition {
  const struct symmetric_transition *transition;
  struct {
    struct joins_atom *at;
    uint32_t n, capacity;
  } atom;
  struct { /* the conjuncts of the guard */
    const struct symmetric_condition **at;
    uint32_t n, capacity;
  } conjunct;
};

/* Collects the atoms and conjuncts of a transition. */
void joins_open(struct joins_transition *, struct arena *, const struct symmetric_transition *);
/* Builds the plan that starts with atom `start` (or JOINS_NO_ATOM), and creates its indices. */
void joins_make(struct joins *, const struct joins_transition *, struct colours *,
                uint32_t start);

#endif
