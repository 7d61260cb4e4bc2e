/* questions.h - finds the states of a set that violate a property. Call these under
 * dd_run(). */
#ifndef CAIRN_SEARCH_SYMBOLIC_QUESTIONS_H
#define CAIRN_SEARCH_SYMBOLIC_QUESTIONS_H

#include "search/symbolic/learn.h"

#include "ts/claim.h"

struct questions {
  struct learner *learner;
  bool ignores_properties;
  struct ts_condition **condition; /* the properties, the atoms, the valid ends; as needed */
};

struct truth { /* two disjoint parts of a set */
  dd holds, undefined;
};

/* The states that are not inner ones. */
dd questions_stored(struct questions *, dd set);
/* Of a condition that is not temporal. */
struct truth questions_evaluate(struct questions *, const struct ts_condition *, dd set);
/* Evaluates the atoms of a claim in stored states. */
void questions_atoms(struct questions *, dd set, const struct claim *, struct truth *atom);
/* From these: the states in which an edge is enabled, and those in which the claim reads an
 * undefined atom in its state `at`. */
dd questions_enabling(struct diagrams *, dd set, const struct claim_edge *,
                      const struct truth *atom);
dd questions_undefined(struct diagrams *, const struct claim *, uint32_t at,
                       const struct truth *atom);

/* The states in which a property is false or a model error. */
dd questions_violating(struct questions *, dd set);
/* Those that are known to have a fault. `stuck` is as in struct saturation. */
dd questions_faulty(struct questions *, dd set, dd stuck);
/* The deadlocks of a learned set, whose timeouts are learned too. */
dd questions_deadlocks(struct questions *, dd set);
/* The states in which the claim of an invariant does not wait (ts/product/invariant.h). */
dd questions_unsafe(struct questions *, dd set, const struct claim *);

#endif
