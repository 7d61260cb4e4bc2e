/* determinism.c - prints the check that a D_proctype never has a choice.
 *
 * A second executable edge at one location is a model error.
 *
 * The generated variable `options` counts the executable edges of the current location,
 * including those whose events the caller skips.
 */
#include "native/emit/dynamic/step.h"

void emit_sole_step(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  if (s->is_deterministic)
    emit_check(e, in, emit_number(e, &s->edge->from, IR_FAULT), "options++");
}

/* The check for a rendezvous send, which is executable only if it found a partner. */
void emit_sole_offer(struct emit *e, const struct emit_step *s) {
  if (s->is_deterministic)
    emit_line(e, "if (run->partner && options++) n = stop(run, n, %uu);",
              emit_number(e, &s->edge->from, IR_FAULT));
}
