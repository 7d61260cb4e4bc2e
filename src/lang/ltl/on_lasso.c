/* on_lasso.c - see on_lasso.h.
 *
 * A temporal operator is a fixed point of its value at the next position. Two backward passes
 * reach it: the first makes the value at the start of the cycle right, and the second all
 * others.
 */
#include "lang/ltl/on_lasso.h"

#include "base/bits.h"
#include "base/budget.h"

/* The value of an operator at a position, from those of its operands there. `later` is its own
 * value at the next position, or for X that of its operand. */
static bool value_of(enum ltl_op op, bool a, bool b, bool later) {
  switch (op) {
  case LTL_NOT:
    return !a;
  case LTL_NEXT:
    return later;
  case LTL_EVENTUALLY:
    return a || later;
  case LTL_ALWAYS:
    return a && later;
  case LTL_AND:
    return a && b;
  case LTL_OR:
    return a || b;
  case LTL_IMPLIES:
    return !a || b;
  case LTL_EQUIVALENT:
    return a == b;
  case LTL_UNTIL:
  case LTL_WEAK_UNTIL:
    return b || (a && later);
  default:
    return b && (a || later);
  }
}

/* Replaces the values of the first operand by those of the operator. */
static void apply(enum ltl_op op, const struct claim_lasso *lasso, bool *a, const bool *b) {
  bool later = op == LTL_ALWAYS || op == LTL_WEAK_UNTIL || op == LTL_RELEASE;
  for (uint32_t i = lasso->n; i-- > lasso->start;)
    later = op == LTL_NEXT ? a[i] : value_of(op, a[i], b[i], later);
  for (uint32_t i = lasso->n; i-- > 0;) {
    const bool operand = a[i];
    a[i] = value_of(op, operand, b[i], later);
    later = op == LTL_NEXT ? operand : a[i];
  }
}

bool ltl_on_lasso(const struct ltl_node *f, const struct claim_lasso *lasso,
                  struct budget *budget, bool *holds) {
  if (f->a == NULL) {
    for (uint32_t i = 0; i < lasso->n; i++)
      holds[i] = f->op == LTL_ATOM ? bits_test(lasso->letter + i * lasso->words, f->atom)
                                   : f->op == LTL_TRUE;
    return true;
  }
  if (!ltl_on_lasso(f->a, lasso, budget, holds))
    return false;
  if (f->b == NULL) {
    apply(f->op, lasso, holds, holds);
    return true;
  }
  bool *second = budget_alloc(budget, BUDGET_OTHER, lasso->n * sizeof *second);
  const bool fine = second != NULL && ltl_on_lasso(f->b, lasso, budget, second);
  if (fine)
    apply(f->op, lasso, holds, second);
  budget_free(budget, BUDGET_OTHER, second, lasso->n * sizeof *second);
  return fine;
}

/* ---- the copy that fails ---- */

struct blame {
  const struct claim_lasso *lasso;
  struct arena *arena;
  bool *holds; /* scratch */
};

/* The first position from `at` on, or with `is_now` that alone, where the formula has this
 * value. TS_NONE if there is none. */
static uint32_t find_value(const struct blame *b, const struct ltl_node *f, bool value,
                           uint32_t at, bool is_now) {
  if (!ltl_on_lasso(f, b->lasso, arena_budget(b->arena), b->holds))
    arena_fail(b->arena);
  for (uint32_t n = 0; n < (is_now ? 1 : b->lasso->n); n++) {
    if (b->holds[at] == value)
      return at;
    at = at + 1 < b->lasso->n ? at + 1 : b->lasso->start;
  }
  return TS_NONE;
}

static void list_atoms(struct arena *arena, const struct ltl_node *f, bool enters_copies,
                       struct claim_blame *blame) {
  if (f == NULL || (f->values != NULL && !enters_copies))
    return;
  if (f->op == LTL_ATOM)
    *ARENA_PUSH(arena, &blame->atoms) = f->text;
  list_atoms(arena, f->a, enters_copies, blame);
  list_atoms(arena, f->b, enters_copies, blame);
}

/* True if the constants in a formula show that it has this value on every run. */
static bool is_always(const struct ltl_node *f, bool value) {
  if (f->op == LTL_AND || f->op == LTL_OR)
    return (f->op == LTL_OR) == value ? is_always(f->a, value) || is_always(f->b, value)
                                      : is_always(f->a, value) && is_always(f->b, value);
  if (f->op == LTL_UNTIL || f->op == LTL_RELEASE)
    return is_always(f->b, value);
  if (f->a != NULL && f->b == NULL)
    return is_always(f->a, value != (f->op == LTL_NOT));
  return f->op == (value ? LTL_TRUE : LTL_FALSE);
}

/* Descends to the operand that alone gives the formula its value at this position, as long as
 * there is one, and collects the values of the copies on the way. */
struct claim_blame ltl_failing_values(const struct ltl_node *f, const struct claim_lasso *lasso,
                                      struct arena *arena) {
  const struct blame b = {lasso, arena, ARENA_ARRAY(arena, lasso->n, bool)};
  const struct ltl_node *copy = f;
  struct claim_blame blame = {0};
  bool value = false;
  for (uint32_t at = find_value(&b, f, value, 0, true); at != TS_NONE;) {
    if (f->values != NULL) {
      blame.values = blame.values == NULL
                         ? f->values
                         : arena_printf(arena, "%s, %s", blame.values, f->values);
      list_atoms(arena, copy->a, false, &blame);
      list_atoms(arena, copy->b, false, &blame);
      copy = f;
    }
    if (f->op == LTL_NOT) {
      value = !value;
      f = f->a;
    } else if (f->op == (value ? LTL_OR : LTL_AND)) {
      const bool prefers_b = is_always(f->b, value) && !is_always(f->a, value);
      f = !prefers_b && find_value(&b, f->a, value, at, true) != TS_NONE ? f->a : f->b;
    } else if (f->op == (value ? LTL_EVENTUALLY : LTL_ALWAYS)) {
      f = f->a;
      at = find_value(&b, f, value, at, false);
    } else if (f->op == LTL_IMPLIES && !value) {
      f = f->b;
    } else {
      break;
    }
  }
  list_atoms(arena, copy, true, &blame);
  return blame;
}
