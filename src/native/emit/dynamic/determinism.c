/* determinism.c - prints the check that a D_proctype never has a choice, and the like for
 * a d_step.
 *
 * A second executable edge at one location is a model error in the first, and a cut in the
 * second.
 *
 * The generated variable `options` counts the executable edges of the current location,
 * including those whose events the caller skips.
 */
#include "native/emit/dynamic/step.h"

#include "native/emit/dynamic/loops.h"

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

/* Counts the option if it is executable. */
static void test_option(struct emit *e, const struct emit_context *in,
                        const struct ir_edge *edge, bool is_first) {
  const size_t from = e->expr.length;
  struct emit_chan_ref ref;
  char found[24];
  if (edge->guard != NULL) {
    emit_truth(e, in, edge->guard, true);
    emit_statement(e, "if (", from, ")");
  }
  emit_line(e, "{");
  if (edge->operation != NULL) {
    emit_constant_channel(e, edge->operation->channel, &ref);
    emit_executable(e, in, edge->operation, &ref, found);
    emit_statement(e, "if (", from, ")");
  }
  emit_line(e, is_first ? "  n_ready++;" : "if (n_ready++)");
  if (!is_first)
    emit_cut(e, in, edge, "0");
  emit_line(e, "}");
}

/* A model error only ends these tests. */
void emit_passed_options(struct emit *e, const struct emit_context *outer,
                         const struct ir_edge *const *edge, uint32_t n) {
  if (!e->numbering.faults.lists_truncations || !emit_may_overlap(edge, n))
    return;
  struct emit_context in = *outer;
  emit_escape(&in, 0, "(void)", "; break;");
  in.escape.omits_fault = true;
  emit_begin_event(e);
  e->temps = 0;
  emit_line(e, "do {");
  e->depth++;
  emit_line(e, "uint32_t n_ready __attribute__((unused)) = 0;");
  for (uint32_t i = 0, tested = 0; i < n; i++)
    if (ir_is_testable(e->kinds, edge[i]) && (in.registers == NULL || loops_can_test(edge[i])))
      test_option(e, &in, edge[i], tested++ == 0);
  e->depth--;
  emit_line(e, "} while (0);");
}
