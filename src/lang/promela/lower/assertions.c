/* assertions.c - tells the assertions that are meant to be executed from those that mark an
 * error.
 *
 * A verdict is vacuous if one of the first kind is never executed. One of the second kind fails
 * whenever it is reached: assert(false), or an assertion behind its own negation, as in
 * `atomic { !safe -> assert(safe) }` and `if :: safe :: else -> assert(safe) fi`.
 */
#include "lang/claim_alphabet.h"
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/spin_text.h"

enum { MAX_DISTANCE = 8 }; /* print statements between the guard and the assertion */

/* True if b is evidently false where a has the value `holds`. */
static bool refutes(const struct ir_expr *a, bool holds, const struct ir_expr *b) {
  for (; a->kind == IR_NOT; a = a->a)
    holds = !holds;
  if (a->kind == (holds ? IR_AND : IR_OR) &&
      (refutes(a->a, holds, b) || refutes(a->b, holds, b)))
    return true;
  for (; b->kind == IR_NOT; b = b->a)
    holds = !holds;
  if (!holds)
    return claim_same_expr(a, b);
  return ir_is_comparison(b->kind) && ir_negated(b->kind) == a->kind &&
         claim_same_expr(a->a, b->a) && claim_same_expr(a->b, b->b);
}

/* The edges of a location are adjacent. */
static bool guard_refutes(const struct ir_edge *edge, uint32_t n, uint32_t i,
                          const struct ir_expr *condition) {
  const uint32_t from = edge[i].from;
  if (edge[i].guard->kind != IR_ELSE)
    return refutes(edge[i].guard, true, condition);
  while (i > 0 && edge[i - 1].from == from)
    i--;
  for (; i < n && edge[i].from == from; i++)
    if (edge[i].guard != NULL && refutes(edge[i].guard, false, condition))
      return true;
  return false;
}

static bool only_prints(const struct ir_edge *e) {
  return e->operation == NULL && (e->n_effects == 0 || e->effect[0].kind == IR_PRINT);
}

/* `into` has, by location, the only edge that leads there, or TS_NONE. */
static bool marks_error(const struct ir_edge *edge, uint32_t n, const uint32_t *into,
                        uint32_t i) {
  const struct ir_expr *condition = edge[i].effect[0].value;
  if (condition->kind == IR_CONST)
    return true;
  for (uint32_t steps = 0; steps < MAX_DISTANCE; steps++) {
    i = into[edge[i].from];
    if (i == TS_NONE || !only_prints(&edge[i]))
      return false;
    if (edge[i].guard != NULL && guard_refutes(edge, n, i, condition))
      return true;
  }
  return false;
}

const struct ts_spin_text *lower_spin_text(struct promela_lower *l,
                                           const struct promela_stmt *stmt) {
  if (!l->is_as_spin || stmt->kind != PROMELA_ASSERT)
    return NULL;
  struct ts_spin_text *text = ARENA_NEW(l->arena, struct ts_spin_text);
  text->verifier = promela_spin_text(l->arena, stmt->a, true);
  text->simulator = promela_spin_text(l->arena, stmt->a, false);
  return text;
}

void lower_mark_checks(struct promela_lower *l, struct ir_edge *edge, uint32_t n) {
  const uint32_t n_locations = l->process->n_locations;
  struct arena *scratch = arena_open_nested(l->arena);
  uint32_t *into = ARENA_ARRAY(scratch, n_locations, uint32_t);
  uint32_t *count = ARENA_ARRAY(scratch, n_locations, uint32_t);
  for (uint32_t i = 0; i < n; i++) {
    count[edge[i].to]++;
    into[edge[i].to] = i;
  }
  for (uint32_t i = 0; i < n_locations; i++)
    into[i] = count[i] == 1 ? into[i] : TS_NONE;
  for (uint32_t i = 0; i < n; i++)
    edge[i].is_check = edge[i].n_effects > 0 && edge[i].effect[0].kind == IR_ASSERT &&
                       !marks_error(edge, n, into, i);
  arena_close(scratch);
}
