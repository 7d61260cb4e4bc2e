/* claim_steps.h - the steps of a claim that has its own variables. See claim.h and product.h.
 *
 * One step of such a claim is a *path* of edges through transient states.
 */
#ifndef CAIRN_TS_PRODUCT_CLAIM_STEPS_H
#define CAIRN_TS_PRODUCT_CLAIM_STEPS_H

#include "ts/claim.h"
#include "ts/ts.h"

#include "base/arena.h"

/* The maximum number of paths from one state, and the maximum bytes of variables. */
#define PRODUCT_PATHS     128u
#define PRODUCT_VAR_BYTES 256u

/* Where the variables of a claim lie in the system's state vector. */
struct product_vars {
  uint32_t n_parts, bytes;
  const struct ts_range *part; /* the variables as ranges of bytes */
  const struct ts_range *slot; /* the variables as ranges of slots, ascending */
  uint64_t changed; /* the variables' components, as in the system's ts_edge.changed */
};

/* Finds the variables that the claim's changes write, and allocates the result in the arena.
 * NULL if the claim has no variables. The caller must check that `bytes` is at most
 * PRODUCT_VAR_BYTES before it uses the functions below. */
const struct product_vars *product_vars(struct arena *, const struct ts_shape *system,
                                        const struct claim *);

/* The paths of one step. Each is summarised as an edge with its target, marks and fault, whose
 * `change` is 1 if variables may have changed. value[i] holds the variables after path i, for
 * product_vars_put(). */
struct product_paths {
  uint32_t n, fault; /* `fault` is an index in the product, or TS_NONE; with a fault, n is 0 */
  struct claim_edge at[PRODUCT_PATHS];
  uint8_t value[PRODUCT_PATHS][PRODUCT_VAR_BYTES];
};

/* Finds all paths from a state of the claim to the next state that is not transient. `work` is
 * a copy of the system's state, and is overwritten. */
void product_paths(const struct ts *system, const struct claim *, const struct product_vars *,
                   uint32_t state, uint8_t *work, uint32_t length, struct product_paths *);

/* Writes the variables that one path produced into a state of the system. */
void product_vars_put(const struct product_vars *, const uint8_t *value, uint8_t *state);

/* True if the letter enables the edge. */
static inline bool product_edge_enabled(const struct claim_edge *e, uint64_t letter) {
  for (uint32_t i = 0; i < e->n_cubes; i++)
    if ((letter & e->cube[i].positive) == e->cube[i].positive &&
        (letter & e->cube[i].negative) == 0)
      return true;
  return false;
}

/* The index among a state's edges of a loop that the letter enables and that has no fault, or
 * TS_NONE. */
static inline uint32_t product_loop(const struct claim *c, uint32_t state, uint64_t letter) {
  for (uint32_t i = c->first[state]; i < c->first[state + 1]; i++)
    if (c->edge[i].to == state && c->edge[i].fault == 0 &&
        product_edge_enabled(&c->edge[i], letter))
      return i - c->first[state];
  return TS_NONE;
}

#endif
