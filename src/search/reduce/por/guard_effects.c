/* guard_effects.c - evaluates a guard before and after a step. See guard_effects.h.
 *
 * If the guard reads one slot, only the values that the step may write are tried. If it reads
 * several and compares them only with constants, those constants and their neighbours represent
 * all values. A step may always leave a slot unchanged.
 */
#include "search/reduce/por/guard_effects.h"

enum { OPEN_WORK = 8 }; /* the cost of setting up a guard */
enum { MAX_RANGE = 64, MAX_TRIES = 1024, VALUES = 3 * EFFECTS_MAX_CONSTS + 3 };

/* ---- the slots and constants of a guard ---- */

enum operand_kind { OPERAND_SLOT, OPERAND_KNOWN, OPERAND_OTHER };

struct operand {
  enum operand_kind kind;
  int32_t value; /* if known */
};

static bool is_accessed(const struct guard_effects *a, uint32_t slot) {
  const struct ts_control *c = a->shape->control;
  if (slot >= c->n_slot_items)
    return false;
  for (uint32_t i = 0; i < a->guard->n_accesses; i++)
    if (c->guard_access[a->guard->first_access + i].item == slot)
      return true;
  return false;
}

/* Adds a slot. False if there are too many, or it is not among the guard's accesses, so that
 * its writers are unknown. */
static bool add_slot(struct guard_effects *a, uint32_t slot) {
  for (uint32_t i = 0; i < a->n; i++)
    if (a->slot[i] == slot)
      return true;
  if (a->n == EFFECTS_MAX_SLOTS || !is_accessed(a, slot))
    return false;
  a->slot[a->n++] = slot;
  return true;
}

static bool add_const(struct guard_effects *a, int32_t value) {
  for (uint32_t i = 0; i < a->n_consts; i++)
    if (a->constant[i] == value)
      return true;
  if (a->n_consts == EFFECTS_MAX_CONSTS)
    return false;
  a->constant[a->n_consts++] = value;
  return true;
}

static const int32_t *known_value(const struct guard_effects *a, uint32_t slot) {
  for (uint32_t i = 0; i < a->n_known; i++)
    if (a->known_slot[i] == slot)
      return &a->known_value[i];
  return NULL;
}

/* Makes the operand for a slot, and records the slot and its known value. False if it
 * cannot. */
static bool scan_slot(struct guard_effects *a, uint32_t slot, struct operand *operand) {
  const int32_t *value = known_value(a, slot);
  *operand = (struct operand){value == NULL ? OPERAND_SLOT : OPERAND_KNOWN, value ? *value : 0};
  return add_slot(a, slot) && (value == NULL || add_const(a, *value));
}

/* Applies a binary operator; the result replaces `left`. The guard stays "simple" if the
 * operator is `and` or `or` (the kinds from TS_TERM_AND on), or compares with a known value. If
 * that value was computed, it is a further constant of the guard. */
static bool scan_binary(struct guard_effects *a, enum ts_term_kind kind, struct operand *left,
                        const struct operand *right) {
  bool compares = kind >= TS_TERM_LT && kind <= TS_TERM_NE, joins = kind >= TS_TERM_AND;
  if (left->kind == OPERAND_KNOWN && right->kind == OPERAND_KNOWN && !joins && !compares) {
    int64_t x = left->value, y = right->value;
    left->value = (int32_t)(uint32_t)(kind == TS_TERM_ADD   ? x + y
                                      : kind == TS_TERM_SUB ? x - y
                                                            : x * y);
    return true;
  }
  a->is_simple &=
      joins || (compares && (left->kind == OPERAND_KNOWN || right->kind == OPERAND_KNOWN));
  const struct operand *known = left->kind == OPERAND_KNOWN ? left : right;
  if (compares && known->kind == OPERAND_KNOWN)
    a->is_simple &= add_const(a, known->value);
  left->kind = OPERAND_OTHER;
  return true;
}

/* Applies a term to the stack of *n operands. False if the guard cannot be analysed. */
static bool scan_term(struct guard_effects *a, const struct ts_term *term,
                      struct operand *stack, uint32_t *n) {
  struct operand *top = &stack[*n > 0 ? *n - 1 : 0];
  switch ((enum ts_term_kind)term->kind) {
  case TS_TERM_CONST:
    stack[(*n)++] = (struct operand){OPERAND_KNOWN, term->value};
    return add_const(a, term->value);
  case TS_TERM_SLOT:
    return scan_slot(a, (uint32_t)term->value, &stack[(*n)++]);
  case TS_TERM_ELEMENT:
    return top->kind == OPERAND_KNOWN && (uint32_t)top->value < term->length &&
           scan_slot(a, (uint32_t)term->value + (uint32_t)top->value, top);
  case TS_TERM_NOT:
    top->kind = OPERAND_OTHER;
    return true;
  case TS_TERM_NEG:
    a->is_simple = false;
    top->kind = OPERAND_OTHER;
    return true;
  default:
    --*n;
    return scan_binary(a, (enum ts_term_kind)term->kind, &stack[*n - 1], &stack[*n]);
  }
}

void guard_effects_open(struct guard_effects *a) {
  const struct ts_term *term = a->shape->control->term + a->guard->first_term;
  struct operand stack[TS_TERM_DEPTH] = {{OPERAND_KNOWN, 0}};
  uint32_t n = 0;
  *a->work += OPEN_WORK + 2 * (uint64_t)a->guard->n_terms;
  a->n = 0;
  a->n_consts = 0;
  a->is_simple = true;
  a->is_analysed = add_const(a, 0);
  for (uint32_t i = 0; i < a->guard->n_terms && a->is_analysed; i++)
    a->is_analysed = scan_term(a, &term[i], stack, &n);
}

/* ---- evaluation ---- */

/* The guard's truth value, given the values of its slots; -1 if an index selects some other
 * slot. An index out of range makes it true (ts/control.h). */
static int value_of(const struct guard_effects *a, const int32_t *value) {
  const struct ts_term *term = a->shape->control->term + a->guard->first_term;
  int32_t stack[TS_TERM_DEPTH] = {0};
  uint32_t n = 0;
  *a->work += 2 * (uint64_t)a->guard->n_terms;
  for (uint32_t i = 0; i < a->guard->n_terms; i++, term++) {
    if (term->kind != TS_TERM_SLOT && term->kind != TS_TERM_ELEMENT) {
      n = ts_term_apply(term, stack, n);
      continue;
    }
    bool element = term->kind == TS_TERM_ELEMENT;
    uint32_t slot = (uint32_t)term->value, k = 0;
    if (element && (uint32_t)stack[n - 1] >= term->length)
      return 1;
    slot += element ? (uint32_t)stack[n - 1] : 0;
    while (k < a->n && a->slot[k] != slot)
      k++;
    if (k == a->n)
      return -1;
    n -= element ? 1 : 0;
    stack[n++] = value[k];
  }
  return stack[0] != 0;
}

/* ---- steps ---- */

/* What a step may write to a slot: nothing, a value from a short range, or anything. */
enum write_kind { WRITES_NOTHING, WRITES_RANGE, WRITES_ANY };

/* For WRITES_RANGE, *access has the range. */
static enum write_kind write_kind_of(const struct guard_effects *a, uint32_t step,
                                     uint32_t slot, const struct ts_access **access) {
  const struct ts_control *c = a->shape->control;
  *access = c->access;
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++) {
    ++*a->work;
    *access = &c->access[i];
    if ((*access)->item != slot)
      continue;
    if (((*access)->kinds & ~(unsigned)TS_ACCESS_READS) == 0)
      return WRITES_NOTHING;
    bool writes = ((*access)->kinds & ~(unsigned)TS_ACCESS_READS) == TS_WRITE;
    return writes && (*access)->bounded && (int64_t)(*access)->high - (*access)->low < MAX_RANGE
               ? WRITES_RANGE
               : WRITES_ANY;
  }
  return WRITES_NOTHING;
}

/* True if the step is half of a rendezvous, whose partner may change further slots. */
static bool is_rendezvous(const struct ts_control *c, uint32_t step) {
  for (uint32_t i = c->first_access[step]; i < c->first_access[step + 1]; i++)
    if (c->access[i].kinds & (TS_RV_SEND | TS_RV_RECEIVE))
      return true;
  return false;
}

/* The values to try for a slot before and after the step. Leaving it unchanged is always tried
 * too. */
struct trial {
  int32_t before[VALUES], after[MAX_RANGE > VALUES ? MAX_RANGE : VALUES];
  uint32_t n_before, n_after;
};

static void add_value(int32_t *value, uint32_t *n, int32_t one) {
  for (uint32_t i = 0; i < *n; i++)
    if (value[i] == one)
      return;
  value[(*n)++] = one;
}

/* Adds each constant of the guard and its two neighbours. */
static void add_values(const struct guard_effects *a, int32_t *value, uint32_t *n) {
  for (uint32_t i = 0; i < a->n_consts; i++)
    for (int32_t by = -1; by <= 1; by++)
      add_value(value, n, (int32_t)((uint32_t)a->constant[i] + (uint32_t)by));
}

static void make_trial(const struct guard_effects *a, uint32_t slot, enum write_kind written,
                       const struct ts_access *access, struct trial *t) {
  const int32_t *known = known_value(a, slot);
  t->n_before = 0;
  t->n_after = 0;
  if (known != NULL)
    t->before[t->n_before++] = *known;
  else
    add_values(a, t->before, &t->n_before);
  if (written == WRITES_ANY)
    add_values(a, t->after, &t->n_after);
  for (int64_t v = access->low; written == WRITES_RANGE && v <= access->high; v++)
    t->after[t->n_after++] = (int32_t)v;
}

/* True if some combination of values for the slots from `k` on may change the guard to `to`. An
 * unknown value of -1 counts as either truth value. */
static bool try_from(const struct guard_effects *a, const struct trial *trial, uint32_t k,
                     int32_t *before, int32_t *after, bool to) {
  if (k == a->n) {
    int was = value_of(a, before), is = value_of(a, after);
    return is != !to && was != to;
  }
  for (uint32_t i = 0; i < trial[k].n_before; i++) {
    after[k] = trial[k].before[i];
    before[k] = after[k];
    if (try_from(a, trial, k + 1, before, after, to))
      return true;
    for (uint32_t j = 0; j < trial[k].n_after; j++) {
      after[k] = trial[k].after[j];
      if (try_from(a, trial, k + 1, before, after, to))
        return true;
    }
  }
  return false;
}

/* For a guard with one slot: true if some written value may give it the value `to`. */
static bool becomes(const struct guard_effects *a, const struct ts_access *access, bool to) {
  for (int64_t v = access->low; v <= access->high; v++) {
    int32_t value = (int32_t)v;
    if (value_of(a, &value) != !to)
      return true;
  }
  return false;
}

bool guard_effects_may_become(const struct guard_effects *a, uint32_t step, bool to) {
  const struct ts_control *c = a->shape->control;
  struct trial trial[EFFECTS_MAX_SLOTS];
  int32_t before[EFFECTS_MAX_SLOTS], after[EFFECTS_MAX_SLOTS];
  const struct ts_access *access = c->access;
  uint64_t tries = 1;
  if (!a->is_analysed || a->n == 0)
    return true;
  if (a->n == 1) {
    enum write_kind written = write_kind_of(a, step, a->slot[0], &access);
    return written == WRITES_ANY || (written == WRITES_RANGE && becomes(a, access, to));
  }
  *a->work += c->first_access[step + 1] - c->first_access[step];
  if (!a->is_simple || is_rendezvous(c, step))
    return true;
  for (uint32_t i = 0; i < a->n; i++) {
    enum write_kind written = write_kind_of(a, step, a->slot[i], &access);
    if (written != WRITES_NOTHING && known_value(a, a->slot[i]) != NULL)
      return true; /* the constants were computed from its old value */
    make_trial(a, a->slot[i], written, access, &trial[i]);
    tries *= (uint64_t)trial[i].n_before * (1 + trial[i].n_after);
  }
  return tries > MAX_TRIES || try_from(a, trial, 0, before, after, to);
}
