/* product.h - the synchronous product of a transition system and a Büchi automaton, as a
 * decorator.
 *
 * A product state is the automaton's state followed by the system's. In each step the automaton
 * reads the system's current state, and the system moves. A run of the product that passes all
 * marks infinitely often is thus a run of the system that the automaton accepts. If the system
 * has no event, it stays in its state and the automaton keeps reading that. This *stutter step*
 * is an extra action, numbered last. Under stated fairness (ts/fairness.h), a run also stops by
 * this step. The product's state then records that, and has no other step from there on.
 *
 * The system's actions keep their numbers. Its slots and components move up by one, because
 * slot 0 and component 0 are the automaton's. An event's choice is c * E + k, where c is the
 * system's choice, k is the index of the automaton's edge among those of its state, and E is
 * product_max_edges().
 *
 * An event that violates a property of steps leads to the claim's error state, though its
 * choice names the edge that waits. If the property raises a model error, the event has that
 * fault.
 *
 * The automaton and its pairs read atoms of the system, which the product's ts_code.letter
 * evaluates too, under the same numbers. If one that they read cannot be evaluated, the
 * product state has a single event, which is a model error. The product has the system's
 * properties, followed by one more if the claim has error states. The claim's faults are
 * numbered after the system's.
 */
#ifndef CAIRN_TS_PRODUCT_PRODUCT_H
#define CAIRN_TS_PRODUCT_PRODUCT_H

#include "ts/claim.h"
#include "ts/representative.h"
#include "ts/ts.h"

#include "base/budget.h"

/* The maximum number of edges from one state of an automaton. */
#define PRODUCT_EDGES 1024u

/* The system and the automaton must outlive the product. After a failure, which returns NULL,
 * *why says why the automaton is too large, or is NULL if memory ran out. */
struct ts *ts_product_open(const struct ts *system, const struct claim *, struct budget *,
                           const char **why);
void ts_product_close(struct ts *);

/* The two parts of a product state: the automaton's state and the system's. */
uint32_t ts_product_state(const uint8_t *state);
const uint8_t *ts_product_system(const uint8_t *state);

/* True if the run has stopped, although the system could go on. */
bool ts_product_has_stopped(const uint8_t *state);
/* Lets it go on, so that the state shows which events the system has. */
void ts_product_undo_stop(uint8_t *state);

/* For the product of a quotient (ts/quotient.h) with this claim: replaces a state by its
 * representative, in which the claim's state is renamed too. Otherwise as symmetry_represent().
 */
uint64_t ts_product_represent(const struct ts_group *, const struct claim *,
                              const struct ts_origin *, uint8_t *state, uint32_t length,
                              uint8_t *who);
/* Does that for the successors of a state from row `first` on, as such a product does unless
 * the batch `keeps_names`. A stutter step renames nothing. Unless it is NULL, `who` gets the
 * renaming of each row, one after the other. */
void ts_product_rename(const struct ts_shape *product, const uint8_t *state, struct ts_batch *,
                       uint32_t first, uint8_t *who);
/* Renames only the claim's state, as symmetry_arrange() does the system's. */
void ts_product_arrange_claim(const struct ts_group *, const struct claim *, uint8_t *state,
                              const uint8_t *who);

/* The system of a product. */
const struct ts *ts_product_model(const struct ts *product);
/* True if the claim can enter an error state by reading the system's part of this state. */
bool ts_product_fails_next(const struct ts *product, const uint8_t *state, uint32_t length);
/* True if atom i of the claim holds in a product state. Sets *fault as ts_code.letter does. */
bool ts_product_atom(const struct ts *product, const uint8_t *state, uint32_t length,
                     uint32_t i, uint32_t *fault);

#endif
