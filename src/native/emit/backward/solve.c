/* solve.c - emits C code for the unknowns of a predecessor: it solves for them where it can,
 * loops over those that something depends on, and counts the values of the rest. */
#include "native/emit/backward/predecessors.h"

#include "base/bits.h"

#include <stdio.h>
#include <string.h>

/* ---- expressions ---- */

/* An unknown that this reference may denote, or NULL. *certain is set if it definitely denotes
 * that one. */
static struct before_slot *hole_at(const struct before *b, const struct ir_expr *e,
                                   bool *certain) {
  const struct ir_variable *v = e->variable;
  struct before_slot *found = NULL;
  for (uint32_t i = 0; i < b->changed.n; i++) {
    struct before_slot *c = &b->changed.at[i];
    if (c->slot < v->first_slot || c->slot >= v->first_slot + v->length)
      continue;
    const enum before_relation relation = before_relate(c, e);
    if (relation == BEFORE_SAME) {
      *certain = c->is_hole;
      return c->is_hole ? c : NULL;
    }
    if (relation == BEFORE_UNKNOWN && c->is_hole && found == NULL)
      found = c;
  }
  *certain = false;
  return found;
}

struct before_slot *before_hole_in(const struct before *b, const struct ir_expr *e,
                                   bool *certain) {
  if (e == NULL || e->kind == IR_CONST)
    return NULL;
  struct before_slot *found = before_hole_in(b, e->a, certain);
  if (found != NULL)
    return found;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return e->variable->is_const ? NULL : hole_at(b, e, certain);
  if (e->kind == IR_AT || e->kind == IR_COUNT)
    return NULL;
  found = before_hole_in(b, e->b, certain);
  return found != NULL ? found : before_hole_in(b, ir_third(e), certain);
}

static struct before_slot *hole_in(const struct before *b, const struct ir_expr *e) {
  bool certain;
  return before_hole_in(b, e, &certain);
}

/* ---- enumeration ---- */

void before_set(struct before *b, struct before_slot *at, const char *value) {
  emit_line(b->e, "%s = %s;", before_cell(b, at).at, value);
  at->is_hole = false;
  at->loops = b->loops;
}

/* Listing has the same limit as the interpreter. */
static uint32_t most_turns(const struct before *b) {
  return b->lists ? UNDO_MOST_TRIED : BEFORE_TURNS;
}

void before_open(struct before *b) {
  b->e->depth++;
  if (b->loops++ == 0)
    b->looped = b->step;
  emit_line(b->e, "if (++turns > %u) return TS_NONE;", most_turns(b));
}

/* C code that counts the bits in a mask over the unknown's domain. */
static struct before_text count_of(struct before *b, const struct before_slot *at,
                                   const char *set) {
  struct before_text text;
  snprintf(text.at, sizeof text.at,
           before_space(b, at->slot)->n <= 6 ? "count_few[%s]" : "count(%s)", set);
  return text;
}

/* Loops over the bits of a mask. With `last`, the mask holds only values compatible with the
 * known slots. */
static void loop_bits(struct before *b, struct before_slot *at, bool last,
                      const struct values *values) {
  const uint32_t name = b->names++;
  char below[40];
  snprintf(below, sizeof below, "(m%u - 1) & ~m%u", name, name);
  if (last)
    before_cut(b, at, name);
  else
    emit_line(b->e, "uint64_t m%u = 0x%llxull;", name,
              (unsigned long long)before_bits(before_space(b, at->slot), values));
  emit_line(b->e, "for (; m%u; m%u &= m%u - 1) {", name, name, name);
  before_open(b);
  before_set(b, at, before_value(b, at->slot, count_of(b, at, below).at).at);
  at->checked = last;
}

/* Loops from the smallest value to the largest, with a 64-bit counter because that may be
 * INT32_MAX. */
static void loop_values(struct before *b, struct before_slot *at, const struct values *values) {
  const uint32_t name = b->names++;
  char value[24];
  snprintf(value, sizeof value, "(int32_t)x%u", name);
  if (values_count(values) > most_turns(b)) {
    emit_line(b->e, "return TS_NONE;");
    b->over = true;
    return;
  }
  emit_line(b->e, "for (int64_t x%u = %d; x%u <= %d; x%u++) {", name, (int)values->low, name,
            (int)values->high, name);
  before_open(b);
  const uint64_t width = (uint64_t)((int64_t)values->high - values->low) + 1;
  if (width != values_count(values))
    before_need(b, values, value, "");
  before_set(b, at, value);
}

/* The values that the unknown may have at the current step. The caller must reject all
 * others. */
static struct values bound(const struct before *b, struct before_slot *at) {
  const bool is_first = before_is_first(b, at);
  at->is_bounded = is_first && at->array == NULL;
  return before_values(b, at, !is_first);
}

/* Opens a loop over the values of the unknown. `last` means that all steps are undone. */
static void loop(struct before *b, struct before_slot *at, bool last) {
  const struct values values = bound(b, at);
  if (values_is_none(&values)) {
    before_reject(b, "1");
    b->over = true;
    return;
  }
  if (before_is_numbered(b, at)) {
    loop_bits(b, at, last, &values);
    return;
  }
  loop_values(b, at, &values);
  if (last && !b->over)
    before_check(b, at);
}

static uint64_t n_values(const struct before *b, const struct before_slot *at) {
  const struct values values = before_values(b, at, !before_is_first(b, at));
  return values_count(&values);
}

static struct before_slot *least_hole(const struct before *b, const struct ir_expr *e) {
  if (e->kind <= IR_CPL || e->kind >= IR_COND)
    return hole_in(b, e);
  struct before_slot *left = least_hole(b, e->a), *right = least_hole(b, e->b);
  return left == NULL || (right != NULL && n_values(b, right) < n_values(b, left)) ? right
                                                                                   : left;
}

void before_each_of_one(struct before *b, const struct ir_expr *e) {
  loop(b, least_hole(b, e), false);
}

void before_each(struct before *b, const struct ir_expr *e) {
  for (struct before_slot *at; !b->over && !b->fails && (at = hole_in(b, e)) != NULL;)
    loop(b, at, false);
}

/* ---- solving ---- */

/* The single unknown of the expression, if only invertible operations are applied to it and it
 * has at most `bits` bits. Otherwise NULL. */
static struct before_slot *solvable(const struct before *b, const struct ir_expr *e,
                                    uint32_t bits) {
  bool certain = false;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) {
    if (e->variable->is_const || ir_type_bits(e->variable->type) > bits ||
        (e->kind == IR_ELEMENT && hole_in(b, e->a) != NULL))
      return NULL;
    struct before_slot *at = hole_at(b, e, &certain);
    return certain ? at : NULL;
  }
  if (e->kind == IR_NEG || e->kind == IR_CPL)
    return solvable(b, e->a, bits);
  if (e->kind != IR_ADD && e->kind != IR_SUB && e->kind != IR_BXOR)
    return NULL;
  const bool left = hole_in(b, e->a) != NULL;
  if (hole_in(b, left ? e->b : e->a) != NULL)
    return NULL;
  return solvable(b, left ? e->a : e->b, bits);
}

/* Writes a C operand for the expression: a literal, or the name of a variable that holds its
 * value. */
static void operand(struct before *b, const struct ir_expr *e, char text[32]) {
  if (e->kind == IR_CONST && e->value >= 0)
    snprintf(text, 32, "%d", (int)e->value);
  else
    emit_spill_operand(b->e, &b->in, e, text, 32);
}

/* Emits the inverse operations. `want` names the expression's value on entry, and the unknown's
 * 32-bit value on return. */
static void unwind(struct before *b, const struct ir_expr *e, char want[32]) {
  char other[32];
  const uint32_t name = b->names++;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return;
  if (e->kind == IR_NEG || e->kind == IR_CPL) {
    emit_line(b->e, "const int32_t w%u = (int32_t)(%s(uint32_t)%s);", name,
              e->kind == IR_NEG ? "0u - " : "~", want);
    snprintf(want, 32, "w%u", name);
    unwind(b, e->a, want);
    return;
  }
  const bool left = hole_in(b, e->a) != NULL;
  operand(b, left ? e->b : e->a, other);
  if (e->kind == IR_SUB && !left)
    emit_line(b->e, "const int32_t w%u = (int32_t)((uint32_t)%s - (uint32_t)%s);", name, other,
              want);
  else
    emit_line(b->e, "const int32_t w%u = (int32_t)((uint32_t)%s %c (uint32_t)%s);", name, want,
              e->kind == IR_ADD   ? '-'
              : e->kind == IR_SUB ? '+'
                                  : '^',
              other);
  snprintf(want, 32, "w%u", name);
  unwind(b, left ? e->a : e->b, want);
}

struct before_text before_as(const char *value, const struct ir_type *type) {
  struct before_text text;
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

uint32_t before_solve(struct before *b, const struct ir_expr *e, const char *want,
                      uint32_t bits) {
  struct before_slot *at = solvable(b, e, bits);
  char value[32];
  if (at == NULL)
    return 0;
  const struct ir_expr *leaf = e;
  while (leaf->kind != IR_VARIABLE && leaf->kind != IR_ELEMENT)
    leaf = hole_in(b, leaf->a) != NULL ? leaf->a : leaf->b;
  snprintf(value, sizeof value, "%s", want);
  unwind(b, e, value);
  const struct ir_type *type = leaf->variable->type;
  const struct values values = bound(b, at);
  before_set(b, at, before_as(value, type).at);
  const struct values all = values_of_type(type);
  if (memcmp(&values, &all, sizeof all) != 0)
    before_need(b, &values, before_cell(b, at).at, "");
  return ir_type_bits(type);
}

void before_compare(struct before *b, const struct ir_expr *e, const struct ir_type *first,
                    const struct ir_type *second, const char *want) {
  char value[32];
  if (e->kind == IR_CONST) {
    before_reject(b, "%s != %d", want,
                  (int)values_cut_one(values_cut_one(e->value, first), second));
    return;
  }
  emit_spill_operand(b->e, &b->in, e, value, sizeof value);
  const struct before_text once = before_as(value, first);
  before_reject(b, "%s != %s", before_as(once.at, second).at, want);
}

/* ---- guards ---- */

static void add_parts(struct before *b, const struct ir_expr *e) {
  if (e == NULL)
    return;
  if (e->kind == IR_AND) {
    add_parts(b, e->a);
    add_parts(b, e->b);
  } else {
    *ARENA_PUSH(b->e->arena, &b->part) = (struct before_part){e, false};
  }
}

static bool solve_part(struct before *b, const struct ir_expr *e) {
  if (e->kind != IR_EQ || (hole_in(b, e->a) != NULL) == (hole_in(b, e->b) != NULL))
    return false;
  const bool left = hole_in(b, e->a) != NULL;
  if (solvable(b, left ? e->a : e->b, 32) == NULL)
    return false;
  char want[32];
  operand(b, left ? e->b : e->a, want);
  return before_solve(b, left ? e->a : e->b, want, 32) > 0;
}

void before_ask(struct before *b, const struct ir_expr *e) {
  if (e->kind == IR_AND) {
    before_ask(b, e->a);
    if (!b->over && !b->fails)
      before_ask(b, e->b);
    return;
  }
  if (hole_in(b, e) != NULL)
    solve_part(b, e);
  if (!b->over)
    before_each(b, e);
  if (b->over || b->fails)
    return;
  const size_t from = b->e->expr.length;
  emit_truth(b->e, &b->in, e, true);
  emit_statement(b->e, "if (!(", from, ")) continue;");
}

/* Solves and tests the conjuncts of the guards and checks the known slots, until nothing more
 * becomes known. */
static void settle(struct before *b) {
  for (bool more = true; more && !b->over;) {
    more = false;
    for (uint32_t i = 0; i < b->part.n && !b->over; i++) {
      struct before_part *part = &b->part.at[i];
      if (part->done)
        continue;
      more |= hole_in(b, part->expr) != NULL && solve_part(b, part->expr);
      if (b->over || hole_in(b, part->expr) != NULL)
        continue;
      const size_t from = b->e->expr.length;
      emit_truth(b->e, &b->in, part->expr, true);
      emit_statement(b->e, "if (!(", from, ")) continue;");
      part->done = true;
    }
    for (uint32_t i = 0; i < b->changed.n && !b->over; i++)
      if (!b->changed.at[i].is_hole && !b->changed.at[i].checked)
        before_check(b, &b->changed.at[i]);
  }
}

/* The next unknown to enumerate: one with few values that a guard depends on, or NULL. */
static struct before_slot *next_of_guards(const struct before *b) {
  struct before_slot *best = NULL;
  uint64_t least = UINT64_MAX;
  for (uint32_t i = 0; i < b->part.n; i++) {
    struct before_slot *at = b->part.at[i].done ? NULL : hole_in(b, b->part.at[i].expr);
    if (at == NULL)
      continue;
    const struct values values = before_values(b, at, false);
    if (values_count(&values) < least) {
      least = values_count(&values);
      best = at;
    }
  }
  return best;
}

/* ---- counting ---- */

/* A remaining unknown that constrains another or, with `any`, any remaining one. NULL if there
 * is none. */
static struct before_slot *next_hole(struct before *b, bool apart) {
  for (uint32_t i = 0; i < b->changed.n; i++) {
    bool is_next = apart;
    for (uint32_t k = 0; !is_next && k < b->changed.n && b->changed.at[i].is_hole; k++)
      is_next = k != i && b->changed.at[k].is_hole &&
                !before_is_apart(b, &b->changed.at[i], &b->changed.at[k]);
    if (is_next && b->changed.at[i].is_hole)
      return &b->changed.at[i];
  }
  return NULL;
}

/* Returns C code for the number of values of the unknown, and multiplies *max by an upper bound
 * on it. */
static struct before_text factor(struct before *b, struct before_slot *at, uint64_t *most) {
  const uint64_t n = n_values(b, at) > UINT16_MAX ? UINT16_MAX + 1 : n_values(b, at);
  struct before_text text;
  snprintf(text.at, sizeof text.at, "%u", (unsigned)n);
  *most *= n;
  if (before_is_numbered(b, at)) {
    char set[16];
    snprintf(set, sizeof set, "m%u", b->names);
    before_cut(b, at, b->names++);
    text = count_of(b, at, set);
  }
  at->is_hole = false;
  return text;
}

/* Emits code that adds the product of the sizes of the remaining unknowns to the count. */
static void multiply(struct before *b) {
  struct before_text ways;
  uint64_t most = 1;
  for (uint32_t i = 0; i < b->lost.n && most <= UINT16_MAX; i++)
    most *= values_count(bounds_ever(b->u->bounds, b->lost.at[i]));
  if (most > UINT16_MAX) {
    emit_line(b->e, "return TS_NONE;");
    return;
  }
  snprintf(ways.at, sizeof ways.at, "%u", (unsigned)most);
  for (struct before_slot *at; !b->fails && (at = next_hole(b, true)) != NULL;) {
    const struct before_text more = factor(b, at, &most);
    if (most <= UINT16_MAX && next_hole(b, true) == NULL) {
      emit_line(b->e, "n += %s * %s;", more.at, ways.at);
      return;
    }
    emit_line(b->e, "uint32_t ways%u = %s * (uint32_t)%s;", b->names, more.at, ways.at);
    snprintf(ways.at, sizeof ways.at, "ways%u", b->names++);
    if (most > UINT16_MAX)
      emit_line(b->e, "if (%s > %u) return TS_NONE;", ways.at, UINT16_MAX);
    most = most > UINT16_MAX ? UINT16_MAX : most;
  }
  emit_line(b->e, "n += %s;", ways.at);
}

/* Emits code that reports the row, once for each value of the lost message fields. */
static void hand_on(struct before *b) {
  for (uint32_t i = 0; i < b->lost.n && !b->over; i++) {
    struct before_slot field = {.slot = b->lost.at[i]};
    emit_mark_written(b->e, field.slot);
    loop_values(b, &field, bounds_ever(b->u->bounds, field.slot));
  }
  emit_line(b->e, "if (to->found(to->context, row, %u)) return TS_NONE;", b->first);
}

void before_begin(struct before *b) {
  struct before_slot *at;
  for (uint32_t i = 0; i < b->action->n_moves; i++)
    add_parts(b, b->action->move[i].edge->guard);
  settle(b);
  while (!b->over && !b->fails && (at = next_of_guards(b)) != NULL) {
    loop(b, at, true);
    if (!b->over)
      settle(b);
  }
  while (!b->over && !b->fails && (at = next_hole(b, b->lists)) != NULL)
    loop(b, at, true);
  if (b->over || b->fails)
    return;
  if (b->lists)
    hand_on(b);
  else
    multiply(b);
}
