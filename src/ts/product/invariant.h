/* invariant.h - claims that state an invariant, as `[] p` does, and the views of a system that
 * a search for several of them needs.
 *
 * Such a claim waits in its initial state while the system is *safe*, and otherwise heads for
 * an error. If all reachable states are safe, it accepts no run, so no product is needed.
 */
#ifndef CAIRN_TS_PRODUCT_INVARIANT_H
#define CAIRN_TS_PRODUCT_INVARIANT_H

#include "ts/claim.h"
#include "ts/ts.h"

#include "base/budget.h"

/* True if the claim has that form, and is stutter-invariant. */
bool invariant_has_form(const struct claim *);
/* Likewise, but false if a claim of the model changes the initial state. */
bool invariant_is(const struct ts_shape *model, const struct claim *);
/* True if such a claim has an edge for every letter, so that its product has all states of the
 * system unless it has an error. */
bool invariant_is_complete(const struct claim *);
static inline bool invariant_edge_waits(const struct claim *claim, const struct claim_edge *e) {
  return e->to == claim->initial && e->fault == 0 && e->marks == 0;
}
/* The index of an edge on which the claim waits in this state of the model, or TS_NONE if the
 * state is not safe: some other edge is enabled, none is, or an atom raises a model error.
 * For a property of steps, each event of a safe state must also satisfy the atom. */
uint32_t invariant_wait(const struct ts *model, const struct claim *, const uint8_t *state,
                        uint32_t length);
/* Likewise for a letter whose atoms are all defined. */
uint32_t invariant_wait_on(const struct claim *, uint64_t letter);
/* True if the state is safe for a property of steps. Unless `all` is NULL, it has the model's
 * successors of the state, not renamed, which saves generating them. */
bool invariant_allows(const struct ts *model, const struct claim *, const uint8_t *state,
                      uint32_t length, const struct ts_batch *all);

/* Wraps `system`, which is the model or a product of it, so that partial order reduction also
 * preserves the atoms of these claims. The system must have its facts (shape->control). */
struct ts *invariant_view_atoms(const struct ts *system, const struct ts_shape *model,
                                const struct claim *const *, uint32_t n, struct budget *);
/* Wraps a system so that its only initial state is this row, which must outlive the view. */
struct ts *invariant_view_from(const struct ts *system, const uint8_t *row, uint32_t length,
                               struct budget *);
/* Both return NULL if the budget is exhausted, which may be passed here too. */
void invariant_view_close(struct ts *);

#endif
