/* degeneralise.h - converts several acceptance marks to one, on edges or on states. */
#ifndef CAIRN_LANG_LTL_DEGENERALISE_H
#define CAIRN_LANG_LTL_DEGENERALISE_H

#include "lang/ltl/buchi.h"

/* Returns an equivalent automaton with exactly one mark, which is state-based if `on_states`.
 * The input should be clean (clean.h). `order` lists its n_marks marks in the order in which
 * they are awaited. */
struct buchi *degeneralise(const struct buchi *, const uint8_t *order, bool on_states);

#endif
