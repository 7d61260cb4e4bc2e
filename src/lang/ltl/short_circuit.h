/* short_circuit.h - the atoms that the evaluation of a formula reads in a state.
 *
 * In a subformula without temporal operators, && || and -> read their right operand only if the
 * left one leaves the value open. Each maximal such subformula is evaluated in every letter.
 */
#ifndef CAIRN_LANG_LTL_SHORT_CIRCUIT_H
#define CAIRN_LANG_LTL_SHORT_CIRCUIT_H

#include "ir/ir.h"

/* Sets `guarded` and `reads` of a claim whose `formula` refers to its atoms. */
void short_circuit_prepare(struct claim *);

#endif
