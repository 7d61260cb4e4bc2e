/* control.c - looks up conflicts between accesses, and evaluates guards. See control.h.
 *
 * Guards are evaluated on a stack of 32-bit numbers that wrap around. The front end that builds
 * a guard ensures that TS_TERM_DEPTH entries suffice.
 */
#include "ts/control.h"

#include "ts/facts.h"

#include <assert.h>

unsigned ts_access_lookup(unsigned kinds, const unsigned table[TS_ACCESS_KINDS]) {
  unsigned all = 0;
  for (uint32_t kind = 0; kind < TS_ACCESS_KINDS; kind++)
    if (kinds >> kind & 1)
      all |= table[kind];
  return all;
}

static int32_t apply_binary(enum ts_term_kind kind, int32_t a, int32_t b) {
  switch (kind) {
  case TS_TERM_ADD:
    return (int32_t)((uint32_t)a + (uint32_t)b);
  case TS_TERM_SUB:
    return (int32_t)((uint32_t)a - (uint32_t)b);
  case TS_TERM_MUL:
    return (int32_t)((uint32_t)a * (uint32_t)b);
  case TS_TERM_AND:
    return a != 0 && b != 0;
  case TS_TERM_OR:
    return a != 0 || b != 0;
  default:
    return ts_relation_holds(kind, a, b);
  }
}

/* The kinds from TS_TERM_ADD on are binary; the last case below is negation. */
uint32_t ts_term_apply(const struct ts_term *term, int32_t stack[TS_TERM_DEPTH], uint32_t n) {
  if (term->kind >= TS_TERM_ADD) {
    assert(n >= 2);
    n--;
    stack[n - 1] = apply_binary((enum ts_term_kind)term->kind, stack[n - 1], stack[n]);
    return n;
  }
  if (term->kind == TS_TERM_CONST)
    stack[n++] = 0;
  assert(n > 0 && n <= TS_TERM_DEPTH);
  int32_t *top = &stack[n - 1];
  if (term->kind == TS_TERM_CONST)
    *top = term->value;
  else if (term->kind == TS_TERM_NOT)
    *top = *top == 0;
  else
    *top = (int32_t)(0 - (uint32_t)*top);
  return n;
}

bool ts_guard_holds(const struct ts_shape *shape, const struct ts_guard *guard,
                    const uint8_t *state) {
  const struct ts_term *term = shape->control->term + guard->first_term;
  int32_t stack[TS_TERM_DEPTH] = {0};
  uint32_t n = 0;
  for (uint32_t i = 0; i < guard->n_terms; i++, term++) {
    if (term->kind == TS_TERM_SLOT) {
      assert(n < TS_TERM_DEPTH);
      stack[n++] = (int32_t)ts_value(&shape->slot[term->value], state);
    } else if (term->kind == TS_TERM_ELEMENT) {
      int32_t *top = &stack[n - 1];
      if ((uint32_t)*top >= term->length)
        return true;
      *top = (int32_t)ts_value(&shape->slot[term->value + *top], state);
    } else {
      n = ts_term_apply(term, stack, n);
    }
  }
  return stack[0] != 0;
}

/* ---- priorities ---- */

static bool has_ended(const struct ts_control *c, uint32_t location) {
  return c->first_step[location + 1] == c->first_step[location] + 1 &&
         (c->step[c->first_step[location]].flags & TS_STEP_ENDS);
}

/* An ended process counts only if it may be removed while an older one can still move. */
bool ts_control_applies(const struct ts_shape *shape, const struct ts_control *c,
                        const uint8_t *state) {
  uint16_t moving = TS_NO_PRIORITY, removed = TS_NO_PRIORITY;
  for (uint32_t i = 0; i < c->n_processes; i++) {
    const struct ts_process *p = &c->process[i];
    const uint32_t at = facts_location(
        shape,
        &(struct ts_instance){p->location_slot, p->live_slot, p->number, p->tag_slot, p->tag},
        state);
    if (at == TS_NONE)
      continue;
    const uint16_t own = (uint16_t)ts_value(&shape->slot[p->priority_slot], state);
    if (own == TS_NO_PRIORITY)
      return false;
    if (!has_ended(c, p->first + at))
      moving = ts_priority_join(ts_priority_join(moving, own), p->priorities_ahead[at]);
    else if (moving != TS_NO_PRIORITY)
      removed = ts_priority_join(removed, own);
    removed = p->can_end ? removed : TS_NO_PRIORITY;
  }
  return ts_priority_join(moving, removed) != TS_SEVERAL_PRIORITIES;
}
