/* deciding.c - descends through the connectives of a condition. See deciding.h. */
#include "ir/explain/deciding.h"

#include <string.h>

enum { MAX_SPLIT = 3 }; /* the most parts into which a macro is split without need */

struct descent {
  struct arena *arena;
  struct evaluation e; /* notes no reads */
  const struct ir_expr *root;
  bool splits;
  struct deciding parts;
};

bool deciding_is_connective(const struct ir_expr *x) {
  return (x->kind == IR_NOT || x->kind == IR_AND || x->kind == IR_OR || x->kind == IR_IMPLY) &&
         x->term == IR_NO_TERM && !ir_is_unchanged(x);
}

static bool is_known_as(const struct descent *d, const struct ir_expr *x, bool result) {
  const struct ir_value value = evaluate(&d->e, x);
  return value.known && (value.value != 0) == result;
}

static bool add_part(struct descent *d, struct deciding_part part) {
  *ARENA_PUSH(d->arena, &d->parts) = part;
  return true;
}

/* An operand that the arguments of a macro have made constant has no text but 0 or 1. */
static bool is_folded(struct deciding_part part) {
  return part.x->kind == IR_CONST && part.macro != NULL;
}

/* Returns true if no operand was left out. An operand of unknown value decides if both must, or
 * if the other one does not. */
static bool descend(struct descent *d, struct deciding_part part) {
  const struct ir_expr *x = part.x;
  if (x->macro != NULL && x != d->root) {
    struct deciding_macro *macro = ARENA_NEW(d->arena, struct deciding_macro);
    *macro = (struct deciding_macro){x->macro, part.macro};
    part.macro = macro;
  }
  if (!deciding_is_connective(x) || (x->is_form && x != d->root))
    return add_part(d, part);
  struct deciding_part a = {x->a, part.result, part.macro}, b = {x->b, part.result, part.macro};
  a.result ^= x->kind == IR_NOT || x->kind == IR_IMPLY;
  if (x->kind == IR_NOT)
    return descend(d, a);
  const bool both_must = (x->kind == IR_AND) == part.result;
  const bool has_a = both_must
                         ? !is_folded(a)
                         : is_known_as(d, a.x, a.result) || is_known_as(d, b.x, !b.result);
  const bool has_b = both_must
                         ? !is_folded(b)
                         : is_known_as(d, b.x, b.result) || is_known_as(d, a.x, !a.result);
  if (!has_a && !has_b)
    return add_part(d, part);
  const uint32_t first = d->parts.n;
  const bool is_a_whole = has_a && descend(d, a), is_b_whole = has_b && descend(d, b);
  if (!is_a_whole || !is_b_whole)
    return false;
  if (d->splits && (x->macro == NULL || d->parts.n - first <= MAX_SPLIT))
    return true;
  d->parts.n = first;
  return add_part(d, part);
}

struct deciding deciding_parts(struct arena *arena, const struct evaluation *e,
                               const struct ir_expr *x, bool result, bool splits) {
  struct descent d = {.arena = arena, .e = *e, .root = x, .splits = splits};
  d.e.reads = NULL;
  d.parts.is_whole = descend(&d, (struct deciding_part){x, result, NULL});
  return d.parts;
}

const char *deciding_place(struct arena *arena, const struct deciding_part *part,
                           const char *text) {
  const char *list = "";
  for (const struct deciding_macro *m = part->macro; m != NULL; m = m->outer)
    if (strcmp(m->call, text) != 0)
      list = arena_printf(arena, "%s%sin %s", list, *list == '\0' ? " (" : ", ", m->call);
  return *list == '\0' ? "" : arena_printf(arena, "%s)", list);
}
