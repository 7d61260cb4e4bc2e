/* shape.h - builds the shape and the control facts of a product. See product.h. */
#ifndef CAIRN_TS_PRODUCT_SHAPE_H
#define CAIRN_TS_PRODUCT_SHAPE_H

#include "ts/claim.h"
#include "ts/product/claim_sccs.h"
#include "ts/product/claim_steps.h"
#include "ts/ts.h"

#include "base/arena.h"

/* Bytes of the automaton's state, in front of the system's. */
#define PRODUCT_BYTES 8u

/* The maximum number of edges from one state of the automaton, at least 1. For a claim with
 * variables it is PRODUCT_PATHS. */
uint32_t product_max_edges(const struct claim *);

/* cycle_proviso.c: sets TS_STEP_CLOSES_CYCLE in enough steps to cut every cycle. `step` is a
 * writable copy of the control's steps, and `is_basic` is that of the claim. */
struct ts_control;
struct ts_step;
void product_cut_cycles(struct arena *, const struct ts_control *, struct ts_step *step,
                        bool is_basic);

/* `vars` may be NULL. The result is in the arena. It refers to the arguments, which must
 * outlive it. */
struct ts_shape *product_shape(struct arena *, const struct ts_shape *system,
                               const struct claim *, const struct product_vars *,
                               const struct claim_scc *);

#endif
