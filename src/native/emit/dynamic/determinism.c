/* determinism.c - prints the check that a D_proctype never has a choice.
 *
 * A second executable edge at one location is a model error.
 *
 * The generated variable `options` counts the executable edges of the current location,
 * including those whose events the caller skips.
 */
#include "native/emit/dynamic/step.h"

static uint32_t fault_of(struct emit *e, const struct emit_step *s) {
  return emit_fault(e, &s->edge->from, STEP_FAULT, s->edge->span,
                    arena_printf(e->arena,
                                 "non-determinism in D_proctype %s: this statement and an "
                                 "earlier option are both executable",
                                 s->process->name));
}

void emit_sole_step(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  if (s->is_deterministic)
    emit_check(e, in, fault_of(e, s), "options++");
}

/* The check for a rendezvous send, which is executable only if it found a partner. */
void emit_sole_offer(struct emit *e, const struct emit_step *s) {
  if (s->is_deterministic)
    emit_line(e, "if (run->partner && options++) n = stop(run, n, %uu);", fault_of(e, s));
}
