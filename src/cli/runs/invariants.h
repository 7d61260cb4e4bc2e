/* invariants.h - the invariants and formulas `[] p` that must hold along a run. */
#ifndef CAIRN_CLI_RUNS_INVARIANTS_H
#define CAIRN_CLI_RUNS_INVARIANTS_H

#include "driver/load/loader.h"

struct invariants {
  const char *const *text; /* from --invariant; the caller sets them before parsing */
  uint32_t n_texts;
  struct {
    uint32_t *at; /* indices into the shape's claims */
    uint32_t n, capacity;
  } claims;
  struct {
    const char **at; /* the names of the model's other claims and formulas */
    uint32_t n, capacity;
  } unchecked;
};

struct invariant_failure { /* it reads as `kind` followed by `text` */
  const char *kind;        /* NULL: there is none */
  const char *text;
};

/* Lists the claims that --claim and --ltl select in the compiled model. False after a message,
 * if one of them is no invariant. */
bool invariants_choose(struct invariants *, struct loaded *);
/* The first that a state of any variant of the model violates, or cannot evaluate. */
struct invariant_failure invariants_test(const struct invariants *, const struct ts *,
                                         const uint8_t *state, uint32_t length);

#endif
