/* determinism.c - prints the check that a D_proctype never has a choice.
 *
 * In such a Promela process, a second executable edge (statement) at one location is a model
 * error. The check is part of the C text generated for the model.
 *
 * The generated variable `options` counts the executable edges of the current location,
 * including those whose events the caller skips.
 *
 * `e` is the generator's state, and `s` the edge being printed. s->is_deterministic is set
 * where a D_proctype has several edges at one location.
 */
#include "native/emit/dynamic/step.h"

/* The number under which the code reports this error for the edge. */
static uint32_t fault_of(struct emit *e, const struct emit_step *s) {
  return emit_fault(e, &s->edge->from, EMIT_FAULT, s->edge->span,
                    arena_printf(e->arena,
                                 "non-determinism in D_proctype %s: this statement and an "
                                 "earlier option are both executable",
                                 s->process->name));
}

/* Prints the check for an ordinary edge, at the point where it is known to be executable. */
void emit_sole_step(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  if (s->is_deterministic)
    emit_check(e, in, fault_of(e, s), "options++");
}

/* The check for a rendezvous send, which is executable only if it found a partner. */
void emit_sole_offer(struct emit *e, const struct emit_step *s) {
  if (s->is_deterministic)
    emit_line(e, "if (run->partner && options++) n = stop(run, n, %uu);", fault_of(e, s));
}
