/* solve.c - emits C code for the unknowns of a predecessor: it solves for them where it can,
 * loops over those that something depends on, and counts the values of the rest.
 *
 * After `x = x + 1` the old value can be solved for; after `x = 0` it may be any value that x
 * can have.
 */
#include "native/emit/backward/predecessors.h"

#include "base/bits.h"

#include <stdio.h>
#include <string.h>

/* ---- expressions ---- */

/* Like pred_unknown_in(), for a single reference. */
static struct pred_slot *unknown_at(const struct pred_gen *b, const struct ir_expr *e,
                                    bool *certain) {
  const struct ir_variable *v = e->variable;
  struct pred_slot *found = NULL;
  for (uint32_t i = 0; i < b->changed.n; i++) {
    struct pred_slot *c = &b->changed.at[i];
    if (c->slot < v->first_slot || c->slot >= v->first_slot + v->length)
      continue;
    const enum pred_relation relation = pred_relate(c, e);
    if (relation == PRED_SAME) {
      *certain = c->is_unknown;
      return c->is_unknown ? c : NULL;
    }
    if (relation == PRED_MAY_ALIAS && c->is_unknown && found == NULL)
      found = c;
  }
  *certain = false;
  return found;
}

struct pred_slot *pred_unknown_in(const struct pred_gen *b, const struct ir_expr *e,
                                  bool *certain) {
  if (e == NULL || e->kind == IR_CONST)
    return NULL;
  struct pred_slot *found = pred_unknown_in(b, e->a, certain);
  if (found != NULL)
    return found;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return e->variable->is_const ? NULL : unknown_at(b, e, certain);
  if (e->kind == IR_AT || e->kind == IR_COUNT)
    return NULL;
  found = pred_unknown_in(b, e->b, certain);
  return found != NULL ? found : pred_unknown_in(b, ir_third(e), certain);
}

static struct pred_slot *unknown_in(const struct pred_gen *b, const struct ir_expr *e) {
  bool certain;
  return pred_unknown_in(b, e, &certain);
}

/* ---- enumeration ---- */

void pred_set(struct pred_gen *b, struct pred_slot *at, const char *value) {
  emit_line(b->e, "%s = %s;", pred_cell(b, at).at, value);
  at->is_unknown = false;
  at->loops = b->loops;
}

/* The limit on iterations, in all loops together. Listing has the same one as the interpreter.
 */
static uint32_t max_iterations(const struct pred_gen *b) {
  return b->lists ? UNDO_MAX_TRIED : PRED_MAX_ITERATIONS;
}

void pred_open_loop(struct pred_gen *b) {
  b->e->depth++;
  if (b->loops++ == 0)
    b->first_loop_step = b->step;
  emit_line(b->e, "if (++tries > %u) return TS_NONE;", max_iterations(b));
}

/* C code that counts the bits in a mask over the unknown's domain. Masks of up to six bits are
 * looked up in a table. */
static struct pred_text count_of(struct pred_gen *b, const struct pred_slot *at,
                                 const char *set) {
  struct pred_text text;
  snprintf(text.at, sizeof text.at,
           pred_domain(b, at->slot)->n <= 6 ? "count_few[%s]" : "count(%s)", set);
  return text;
}

/* Loops over the bits of a mask. With `last`, the mask holds only values compatible with the
 * known slots. (m - 1) & ~m has the bits below the lowest one of m, so their count is the
 * number of the current value. */
static void loop_bits(struct pred_gen *b, struct pred_slot *at, bool last,
                      const struct values *values) {
  const uint32_t name = b->names++;
  char below[40];
  snprintf(below, sizeof below, "(m%u - 1) & ~m%u", name, name);
  if (last)
    pred_candidates(b, at, name);
  else
    emit_line(b->e, "uint64_t m%u = 0x%llxull;", name,
              (unsigned long long)pred_bits(pred_domain(b, at->slot), values));
  emit_line(b->e, "for (; m%u; m%u &= m%u - 1) {", name, name, name);
  pred_open_loop(b);
  pred_set(b, at, pred_value(b, at->slot, count_of(b, at, below).at).at);
  at->checked = last;
}

/* Loops from the smallest value to the largest, with a 64-bit counter because that may be
 * INT32_MAX. */
static void loop_values(struct pred_gen *b, struct pred_slot *at, const struct values *values) {
  const uint32_t name = b->names++;
  char value[24];
  snprintf(value, sizeof value, "(int32_t)x%u", name);
  if (values_count(values) > max_iterations(b)) {
    emit_line(b->e, "return TS_NONE;");
    b->unreachable = true;
    return;
  }
  emit_line(b->e, "for (int64_t x%u = %d; x%u <= %d; x%u++) {", name, (int)values->low, name,
            (int)values->high, name);
  pred_open_loop(b);
  const uint64_t width = (uint64_t)((int64_t)values->high - values->low) + 1;
  if (width != values_count(values))
    pred_require(b, values, value, "");
  pred_set(b, at, value);
}

/* The values that the unknown may have at the current step. The caller must reject all others.
 * If no earlier step stores to it (is_first), the bounds at the action's source locations
 * apply; otherwise it may have any value that its variable ever has. */
static struct values bound(const struct pred_gen *b, struct pred_slot *at) {
  const bool is_first = pred_is_first(b, at);
  at->is_bounded = is_first && at->array == NULL;
  return pred_values(b, at, !is_first);
}

/* Opens a loop over the values of the unknown. `last` means that all steps are undone. */
static void loop(struct pred_gen *b, struct pred_slot *at, bool last) {
  const struct values values = bound(b, at);
  if (values_is_empty(&values)) {
    pred_reject(b, "1");
    b->unreachable = true;
    return;
  }
  if (pred_is_numbered(b, at)) {
    loop_bits(b, at, last, &values);
    return;
  }
  loop_values(b, at, &values);
  if (last && !b->unreachable)
    pred_check(b, at);
}

static uint64_t n_values(const struct pred_gen *b, const struct pred_slot *at) {
  const struct values values = pred_values(b, at, !pred_is_first(b, at));
  return values_count(&values);
}

/* An unknown of the expression, or NULL. Under a binary operator, it prefers the one with fewer
 * values. */
static struct pred_slot *smallest_unknown(const struct pred_gen *b, const struct ir_expr *e) {
  if (ir_arity(e->kind) != 2)
    return unknown_in(b, e);
  struct pred_slot *left = smallest_unknown(b, e->a), *right = smallest_unknown(b, e->b);
  return left == NULL || (right != NULL && n_values(b, right) < n_values(b, left)) ? right
                                                                                   : left;
}

void pred_enumerate_one(struct pred_gen *b, const struct ir_expr *e) {
  loop(b, smallest_unknown(b, e), false);
}

void pred_enumerate(struct pred_gen *b, const struct ir_expr *e) {
  for (struct pred_slot *at;
       !b->unreachable && !b->unsupported && (at = unknown_in(b, e)) != NULL;)
    loop(b, at, false);
}

/* ---- solving ---- */

/* The single unknown of the expression, if only invertible operations are applied to it and it
 * has at most `bits` bits. Otherwise NULL. */
static struct pred_slot *solvable(const struct pred_gen *b, const struct ir_expr *e,
                                  uint32_t bits) {
  bool certain = false;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) {
    if (e->variable->is_const || ir_type_bits(e->variable->type) > bits ||
        (e->kind == IR_ELEMENT && unknown_in(b, e->a) != NULL))
      return NULL;
    struct pred_slot *at = unknown_at(b, e, &certain);
    return certain ? at : NULL;
  }
  if (ir_operators[e->kind].inverse == IR_CONST)
    return NULL;
  if (ir_arity(e->kind) == 1)
    return solvable(b, e->a, bits);
  const bool left = unknown_in(b, e->a) != NULL;
  if (unknown_in(b, left ? e->b : e->a) != NULL)
    return NULL;
  return solvable(b, left ? e->a : e->b, bits);
}

/* Writes a C operand for the expression: a literal, or the name of a variable that holds its
 * value in the candidate. */
static void operand(struct pred_gen *b, const struct ir_expr *e, char text[32]) {
  if (e->kind == IR_CONST && e->value >= 0)
    snprintf(text, 32, "%d", (int)e->value);
  else
    emit_spill_operand(b->e, &b->in, e, text, 32);
}

/* Emits the inverse operations. `want` names the expression's value on entry, and the unknown's
 * 32-bit value on return. */
static void unwind(struct pred_gen *b, const struct ir_expr *e, char want[32]) {
  char other[32];
  const uint32_t name = b->names++;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return;
  const enum ir_expr_kind inverse = ir_operators[e->kind].inverse;
  if (ir_arity(e->kind) == 1) {
    emit_line(b->e, "const int32_t w%u = (int32_t)(%s(uint32_t)%s);", name,
              inverse == IR_NEG ? "0u - " : ir_operators[inverse].spelling, want);
    snprintf(want, 32, "w%u", name);
    unwind(b, e->a, want);
    return;
  }
  const bool left = unknown_in(b, e->a) != NULL;
  operand(b, left ? e->b : e->a, other);
  const bool is_reapplied = !left && !ir_operator_is(e->kind, IR_COMMUTATIVE);
  emit_line(b->e, "const int32_t w%u = (int32_t)((uint32_t)%s %s (uint32_t)%s);", name,
            is_reapplied ? other : want,
            ir_operators[is_reapplied ? e->kind : inverse].spelling,
            is_reapplied ? want : other);
  snprintf(want, 32, "w%u", name);
  unwind(b, left ? e->a : e->b, want);
}

struct pred_text pred_cast(const char *value, const struct ir_type *type) {
  struct pred_text text;
  if (type == NULL || type->bits == 32)
    snprintf(text.at, sizeof text.at, "%.60s", value);
  else if (type->bits == 8 || type->bits == 16)
    snprintf(text.at, sizeof text.at, "(%sint%u_t)%.60s", type->is_signed ? "" : "u",
             type->bits, value);
  else if (!type->is_signed)
    snprintf(text.at, sizeof text.at, "(int32_t)((uint32_t)%.60s & %uu)", value,
             (1u << type->bits) - 1);
  else
    snprintf(text.at, sizeof text.at, "((int32_t)((uint32_t)%.60s << %u) >> %u)", value,
             32u - type->bits, 32u - type->bits);
  return text;
}

/* The unknown has at most `bits` bits, and the result is its width. */
uint32_t pred_solve(struct pred_gen *b, const struct ir_expr *e, const char *want,
                    uint32_t bits) {
  struct pred_slot *at = solvable(b, e, bits);
  char value[32];
  if (at == NULL)
    return 0;
  const struct ir_expr *leaf = e;
  while (leaf->kind != IR_VARIABLE && leaf->kind != IR_ELEMENT)
    leaf = unknown_in(b, leaf->a) != NULL ? leaf->a : leaf->b;
  snprintf(value, sizeof value, "%s", want);
  unwind(b, e, value);
  const struct ir_type *type = leaf->variable->type;
  const struct values values = bound(b, at);
  pred_set(b, at, pred_cast(value, type).at);
  const struct values all = values_of_type(type);
  if (memcmp(&values, &all, sizeof all) != 0)
    pred_require(b, &values, pred_cell(b, at).at, "");
  return ir_type_bits(type);
}

void pred_compare(struct pred_gen *b, const struct ir_expr *e, const struct ir_type *first,
                  const struct ir_type *second, const char *want) {
  char value[32];
  if (e->kind == IR_CONST) {
    pred_reject(b, "%s != %d", want,
                (int)values_truncate_one(values_truncate_one(e->value, first), second));
    return;
  }
  emit_spill_operand(b->e, &b->in, e, value, sizeof value);
  const struct pred_text once = pred_cast(value, first);
  pred_reject(b, "%s != %s", pred_cast(once.at, second).at, want);
}

/* ---- guards ---- */

static void add_conjuncts(struct pred_gen *b, const struct ir_expr *e) {
  if (e == NULL)
    return;
  if (e->kind == IR_AND) {
    add_conjuncts(b, e->a);
    add_conjuncts(b, e->b);
  } else {
    *ARENA_PUSH(b->e->arena, &b->conjunct) = (struct pred_conjunct){e, false};
  }
}

/* Solves an equation with an unknown on one side only. False if that is not possible. */
static bool solve_conjunct(struct pred_gen *b, const struct ir_expr *e) {
  if (e->kind != IR_EQ || (unknown_in(b, e->a) != NULL) == (unknown_in(b, e->b) != NULL))
    return false;
  const bool left = unknown_in(b, e->a) != NULL;
  if (solvable(b, left ? e->a : e->b, 32) == NULL)
    return false;
  char want[32];
  operand(b, left ? e->b : e->a, want);
  return pred_solve(b, left ? e->a : e->b, want, 32) > 0;
}

void pred_guard(struct pred_gen *b, const struct ir_expr *e) {
  if (e->kind == IR_AND) {
    pred_guard(b, e->a);
    if (!b->unreachable && !b->unsupported)
      pred_guard(b, e->b);
    return;
  }
  if (unknown_in(b, e) != NULL)
    solve_conjunct(b, e);
  if (!b->unreachable)
    pred_enumerate(b, e);
  if (b->unreachable || b->unsupported)
    return;
  const size_t from = b->e->expr.length;
  emit_truth(b->e, &b->in, e, true);
  emit_statement(b->e, "if (!(", from, ")) continue;");
}

/* Solves and tests the conjuncts of the guards and checks the known slots, until nothing more
 * becomes known. */
static void propagate(struct pred_gen *b) {
  for (bool more = true; more && !b->unreachable;) {
    more = false;
    for (uint32_t i = 0; i < b->conjunct.n && !b->unreachable; i++) {
      struct pred_conjunct *part = &b->conjunct.at[i];
      if (part->done)
        continue;
      more |= unknown_in(b, part->expr) != NULL && solve_conjunct(b, part->expr);
      if (b->unreachable || unknown_in(b, part->expr) != NULL)
        continue;
      const size_t from = b->e->expr.length;
      emit_truth(b->e, &b->in, part->expr, true);
      emit_statement(b->e, "if (!(", from, ")) continue;");
      part->done = true;
    }
    for (uint32_t i = 0; i < b->changed.n && !b->unreachable; i++)
      if (!b->changed.at[i].is_unknown && !b->changed.at[i].checked)
        pred_check(b, &b->changed.at[i]);
  }
}

/* The next unknown to enumerate: one with few values that a guard depends on, or NULL. */
static struct pred_slot *next_of_guards(const struct pred_gen *b) {
  struct pred_slot *best = NULL;
  uint64_t least = UINT64_MAX;
  for (uint32_t i = 0; i < b->conjunct.n; i++) {
    struct pred_slot *at =
        b->conjunct.at[i].done ? NULL : unknown_in(b, b->conjunct.at[i].expr);
    if (at == NULL)
      continue;
    const struct values values = pred_values(b, at, false);
    if (values_count(&values) < least) {
      least = values_count(&values);
      best = at;
    }
  }
  return best;
}

/* ---- counting ---- */

/* A remaining unknown that constrains another or, with `any`, any remaining one. NULL if there
 * is none. The numbers of values of two such unknowns cannot be multiplied, so one needs a
 * loop. */
static struct pred_slot *next_unknown(struct pred_gen *b, bool any) {
  for (uint32_t i = 0; i < b->changed.n; i++) {
    bool is_next = any;
    for (uint32_t k = 0; !is_next && k < b->changed.n && b->changed.at[i].is_unknown; k++)
      is_next = k != i && b->changed.at[k].is_unknown &&
                !pred_independent(b, &b->changed.at[i], &b->changed.at[k]);
    if (is_next && b->changed.at[i].is_unknown)
      return &b->changed.at[i];
  }
  return NULL;
}

/* Returns C code for the number of values of the unknown, and multiplies *max by an upper bound
 * on it. */
static struct pred_text factor(struct pred_gen *b, struct pred_slot *at, uint64_t *max) {
  const uint64_t n = n_values(b, at) > UINT16_MAX ? UINT16_MAX + 1 : n_values(b, at);
  struct pred_text text;
  snprintf(text.at, sizeof text.at, "%u", (unsigned)n);
  *max *= n;
  if (pred_is_numbered(b, at)) {
    char set[16];
    snprintf(set, sizeof set, "m%u", b->names);
    pred_candidates(b, at, b->names++);
    text = count_of(b, at, set);
  }
  at->is_unknown = false;
  return text;
}

/* Emits code that adds the product of the sizes of the remaining unknowns to the count. The
 * fields in b->lost are factors too. If the product exceeds UINT16_MAX, the code gives up with
 * TS_NONE. */
static void multiply(struct pred_gen *b) {
  struct pred_text product;
  uint64_t max = 1;
  for (uint32_t i = 0; i < b->lost.n && max <= UINT16_MAX; i++)
    max *= values_count(bounds_ever(b->u->bounds, b->lost.at[i]));
  if (max > UINT16_MAX) {
    emit_line(b->e, "return TS_NONE;");
    return;
  }
  snprintf(product.at, sizeof product.at, "%u", (unsigned)max);
  for (struct pred_slot *at; !b->unsupported && (at = next_unknown(b, true)) != NULL;) {
    const struct pred_text more = factor(b, at, &max);
    if (max <= UINT16_MAX && next_unknown(b, true) == NULL) {
      emit_line(b->e, "n += %s * %s;", more.at, product.at);
      return;
    }
    emit_line(b->e, "uint32_t ways%u = %s * (uint32_t)%s;", b->names, more.at, product.at);
    snprintf(product.at, sizeof product.at, "ways%u", b->names++);
    if (max > UINT16_MAX)
      emit_line(b->e, "if (%s > %u) return TS_NONE;", product.at, UINT16_MAX);
    max = MIN_OF(max, UINT16_MAX);
  }
  emit_line(b->e, "n += %s;", product.at);
}

/* Emits code that reports the row, once for each value of the lost message fields. The callback
 * to->found() also gets b->first, the action to fire from the row, and is nonzero to stop. */
static void report_rows(struct pred_gen *b) {
  for (uint32_t i = 0; i < b->lost.n && !b->unreachable; i++) {
    struct pred_slot field = {.slot = b->lost.at[i]};
    emit_mark_written(b->e, field.slot);
    loop_values(b, &field, bounds_ever(b->u->bounds, field.slot));
  }
  emit_line(b->e, "if (to->found(to->context, row, %u)) return TS_NONE;", b->first);
}

void pred_event_start(struct pred_gen *b) {
  struct pred_slot *at;
  for (uint32_t i = 0; i < b->action->n_moves; i++)
    add_conjuncts(b, b->action->move[i].edge->guard);
  propagate(b);
  while (!b->unreachable && !b->unsupported && (at = next_of_guards(b)) != NULL) {
    loop(b, at, true);
    if (!b->unreachable)
      propagate(b);
  }
  while (!b->unreachable && !b->unsupported && (at = next_unknown(b, b->lists)) != NULL)
    loop(b, at, true);
  if (b->unreachable || b->unsupported)
    return;
  if (b->lists)
    report_rows(b);
  else
    multiply(b);
}
