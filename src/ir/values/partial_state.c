/* partial_state.c - reads, changes and evaluates expressions in a state with unknown slots. See
 * partial_state.h. */
#include "ir/values/partial_state.h"

#include "ir/values/value_set.h"

#include "base/bits.h"

/* ---- slots ---- */

int32_t partial_value(const struct partial_state *w, uint32_t slot) {
  return (int32_t)ts_value(&w->shape->slot[slot], w->at);
}

static void write_slot(const struct partial_state *w, uint32_t slot, int32_t value) {
  const struct ts_slot *s = &w->shape->slot[slot];
  ts_write(w->at + s->offset, s->bytes, (uint32_t)value);
}

static void log_change(struct partial_state *w, uint32_t slot) {
  if (w->n_changes == PARTIAL_CHANGES) {
    w->overflowed = true;
    return;
  }
  w->change[w->n_changes++] =
      (struct partial_change){slot, partial_value(w, slot), bits_test(w->unknown, slot)};
}

bool partial_is_unknown(const struct partial_state *w, uint32_t slot) {
  return bits_test(w->unknown, slot);
}

void partial_set(struct partial_state *w, uint32_t slot, int32_t value) {
  log_change(w, slot);
  bits_clear(w->unknown, slot);
  write_slot(w, slot, value);
}

void partial_set_unknown(struct partial_state *w, uint32_t slot) {
  log_change(w, slot);
  bits_set(w->unknown, slot);
  write_slot(w, slot, 0);
}

void partial_rollback(struct partial_state *w, uint32_t mark) {
  while (w->n_changes > mark) {
    const struct partial_change *c = &w->change[--w->n_changes];
    write_slot(w, c->slot, c->value);
    if (c->was_unknown)
      bits_set(w->unknown, c->slot);
    else
      bits_clear(w->unknown, c->slot);
  }
}

/* ---- expressions ---- */

uint32_t partial_slot(const struct partial_state *w, const struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  if (e->kind == IR_VARIABLE)
    return v->first_slot;
  const struct ir_value index = partial_evaluate(w, e->a);
  return index.known && index.value >= 0 && (uint32_t)index.value < v->length
             ? v->first_slot + (uint32_t)index.value
             : TS_NONE;
}

/* Evaluates the operands that the slots determine. Anything else is unknown. */
static struct ir_value leaf(const void *context, const struct ir_expr *e) {
  const struct partial_state *w = context;
  uint32_t slot = TS_NONE;
  if (e->kind == IR_AT && !bits_test(w->unknown, e->process->location_slot))
    return value_known(partial_value(w, e->process->location_slot) == (int32_t)e->location);
  if (e->kind == IR_COUNT && e->channel->capacity == 0)
    return value_known(0);
  if (e->kind == IR_COUNT)
    slot = e->channel->count_slot;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    slot = partial_slot(w, e);
  return slot == TS_NONE || bits_test(w->unknown, slot) ? ir_unknown
                                                        : value_known(partial_value(w, slot));
}

struct ir_value partial_evaluate(const struct partial_state *w, const struct ir_expr *e) {
  return value_of(e, leaf, w);
}

/* An index comes before the element that it selects. */
uint32_t partial_find_unknown(const struct partial_state *w, const struct ir_expr *e) {
  if (e == NULL || e->kind == IR_CONST)
    return TS_NONE;
  if (e->kind == IR_AT || (e->kind == IR_COUNT && e->channel->capacity > 0)) {
    const uint32_t at = e->kind == IR_AT ? e->process->location_slot : e->channel->count_slot;
    return bits_test(w->unknown, at) ? at : TS_NONE;
  }
  const bool is_reference = e->kind == IR_VARIABLE || e->kind == IR_ELEMENT;
  uint32_t slot = partial_find_unknown(w, e->a);
  if (slot != TS_NONE)
    return slot;
  if (is_reference) {
    slot = e->variable->is_const ? TS_NONE : partial_slot(w, e);
    return slot != TS_NONE && bits_test(w->unknown, slot) ? slot : TS_NONE;
  }
  slot = partial_find_unknown(w, e->b);
  return slot != TS_NONE ? slot : partial_find_unknown(w, ir_third(e));
}

/* Inverts one operator at a time until an unknown slot remains, so undoing `x = x + 1` need not
 * try every old value of x. Fails if the variable has more bits than the equation determines.
 */
bool partial_solve(const struct partial_state *w, const struct ir_expr *e, uint32_t want,
                   uint32_t bits, uint32_t *slot, int32_t *value) {
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) {
    const struct ir_type *type = e->variable->type;
    if (e->variable->is_const || ir_type_bits(type) > bits)
      return false;
    *slot = partial_slot(w, e);
    *value = values_truncate_one((int32_t)want, type);
    return *slot != TS_NONE && bits_test(w->unknown, *slot);
  }
  const enum ir_expr_kind inverse = ir_operators[e->kind].inverse;
  if (inverse == IR_CONST)
    return false;
  const bool is_unary = ir_arity(e->kind) == 1;
  const struct ir_value a = is_unary ? ir_unknown : partial_evaluate(w, e->a);
  const struct ir_value b = is_unary ? value_known(0) : partial_evaluate(w, e->b);
  if (a.known == b.known)
    return false;
  int32_t rest = 0;
  if (a.known && !ir_operator_is(e->kind, IR_COMMUTATIVE))
    ir_fold(e->kind, a.value, (int32_t)want, &rest);
  else
    ir_fold(inverse, (int32_t)want, a.known ? a.value : b.value, &rest);
  return partial_solve(w, a.known ? e->b : e->a, (uint32_t)rest, bits, slot, value);
}
