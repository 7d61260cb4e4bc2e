/* loops.h - finds the loops within a step that can run without a test for a cycle.
 *
 * A *deterministic* loop lies in a d_step, or in an atomic sequence in which no state of the
 * loop has two successors. It either ends or repeats forever, so the test may wait until it has
 * run for long (sequence.inc).
 *
 * A *simple* loop is a part of a deterministic one whose steps only test and assign variables.
 * It becomes a C function (loop_code.h), together with the other such steps of its inline.
 */
#ifndef CAIRN_NATIVE_EMIT_DYNAMIC_LOOPS_H
#define CAIRN_NATIVE_EMIT_DYNAMIC_LOOPS_H

#include "native/emit/numbering.h"

/* Sets `is_deterministic` in the steps of a template, which are indexed like its edges. Their
 * other members must be set. */
void loops_mark_deterministic(const struct ir_model *, const struct ir_process *,
                              struct numbering_step *);

/* By edge: 0, or a number that it shares with the other edges of its function. Those of one
 * location are in at most one function. Functions are numbered from 1 to at most the number of
 * locations. */
const uint32_t *loops_find_simple(const struct ir_model *, const struct ir_process *,
                                  const struct numbering_step *);

/* True if the code of a simple loop can tell whether the edge is executable. */
bool loops_can_test(const struct ir_edge *);

#endif
