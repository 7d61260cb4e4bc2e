/* shared.c - lowers the shared values of the syntax tree (parse/ast_expr.h) to those of the IR
 * (ir/types.h).
 *
 * The outermost quantifier or call of a `let` is their scope. A value is copied instead if it
 * has one use there, or so few nodes that evaluating it again is cheaper than looking it up.
 * Since evaluation has no effects, nothing else can tell the difference.
 */
#include "lang/promela/lower/lower.h"

enum { MAX_COPIED = 16 /* nodes, of which a shared operand is one */ };

struct lower_shared {
  const struct promela_lower *lower; /* the model and the scope that the rest describes */
  uint64_t scope;
  uint32_t n_uses, weight;
  struct ir_expr *first[2]; /* a use, once it is lowered: outside and inside an OLD */
};

struct lower_scope {
  uint64_t number;
  uint32_t n_values;
  lower_function *lower;
};

/* ---- which values are shared ---- */

static void count_uses(struct promela_lower *l, const struct promela_expr *e) {
  if (e == NULL)
    return;
  struct promela_shared *s = e->shared;
  if (s == NULL) {
    count_uses(l, e->a);
    count_uses(l, e->b);
    count_uses(l, e->c);
    for (uint32_t i = 0; i < e->arguments.n; i++)
      count_uses(l, e->arguments.at[i]);
    return;
  }
  if (s->lowered == NULL || s->lowered->lower != l || s->lowered->scope != l->scope->number) {
    s->lowered = ARENA_NEW(l->model->tree, struct lower_shared);
    *s->lowered = (struct lower_shared){.lower = l, .scope = l->scope->number};
    count_uses(l, s->value);
  }
  s->lowered->n_uses++;
}

static uint32_t weight_of(const struct promela_expr *);

static bool is_worth_sharing(const struct promela_shared *s) {
  if (s->lowered->weight == 0)
    s->lowered->weight = weight_of(s->value);
  return s->lowered->n_uses > 1 && s->lowered->weight > MAX_COPIED;
}

/* Its nodes, up to one more than MAX_COPIED. Embedded C may have effects. */
static uint32_t weight_of(const struct promela_expr *e) {
  if (e == NULL || e->kind == PROMELA_C_EXPR)
    return e == NULL                                          ? 0
           : e->shared != NULL && is_worth_sharing(e->shared) ? 1
                                                              : MAX_COPIED + 1;
  if (e->shared != NULL)
    return is_worth_sharing(e->shared) ? 1 : e->shared->lowered->weight;
  uint32_t weight = 1 + weight_of(e->a) + weight_of(e->b) + weight_of(e->c);
  for (uint32_t i = 0; i < e->arguments.n; i++)
    weight += weight_of(e->arguments.at[i]);
  return MIN_OF(weight, MAX_COPIED + 1);
}

/* A value may itself be a use of another. */
static const struct promela_shared *shared_value_of(const struct promela_expr *e) {
  const struct promela_shared *s = e->shared;
  while (s != NULL && !is_worth_sharing(s))
    s = s->value->shared;
  return s;
}

/* ---- their nodes ---- */

static uint64_t size_of(const struct ir_expr *e) {
  if (e == NULL || e->kind == IR_SHARED)
    return e == NULL ? 0 : e->shared->size;
  const struct ir_operation *o = ir_polled(e);
  uint64_t size = 1 + size_of(e->a) + size_of(e->b) + size_of(ir_third(e));
  for (uint32_t i = 0; o != NULL && i <= o->n_values; i++)
    size += size_of(i < o->n_values ? o->value[i] : o->channel);
  return size;
}

/* The first use of a value. A constant needs no sharing, and neither does another use. */
static struct ir_expr first_use(struct promela_lower *l, struct lower_scope *scope,
                                struct ir_expr *value) {
  if (value->kind == IR_CONST || (value->kind == IR_SHARED && !value->is_form))
    return *value;
  if (scope->n_values == IR_MAX_SHARED) {
    if (!l->has_failed) {
      diag_error(l->diag, value->span,
                 "this expression shares more than %d calls and arguments", IR_MAX_SHARED);
      diag_hint(l->diag, "compute a part of it in a variable");
    }
    l->has_failed = true;
    return (struct ir_expr){.kind = IR_CONST, .span = value->span};
  }
  const uint64_t size = size_of(value);
  struct ir_shared *shared = ARENA_NEW(l->arena, struct ir_shared);
  *shared = (struct ir_shared){scope->n_values++, (uint32_t)MIN_OF(size, UINT32_MAX),
                               ir_range(value)};
  return (struct ir_expr){.kind = IR_SHARED, .span = value->span, .shared = shared, .a = value};
}

static struct ir_expr *new_node(struct promela_lower *l, struct ir_expr e) {
  struct ir_expr *node = ARENA_NEW(l->arena, struct ir_expr);
  *node = e;
  node->is_form = false;
  return node;
}

static struct ir_expr *lower_use_of(struct promela_lower *l, const struct promela_expr *e) {
  const struct promela_shared *s = shared_value_of(e);
  struct ir_expr **first = &s->lowered->first[l->in_old];
  if (*first == NULL) {
    struct ir_form *const quantifier = l->quantifier;
    struct lower_scope *const scope = l->scope;
    l->quantifier = NULL;
    *first = new_node(l, first_use(l, scope, lower_sharing(l, s->value, scope->lower)));
    l->quantifier = quantifier;
  }
  struct ir_expr *use = new_node(l, **first);
  use->span = e->span;
  return use;
}

/* The forms of a use, without those of its value. */
static const struct promela_form *own_forms(struct arena *arena,
                                            const struct promela_form *form,
                                            const struct promela_form *of_value) {
  if (form == of_value || form == NULL)
    return NULL;
  struct promela_form *copy = ARENA_NEW(arena, struct promela_form);
  *copy =
      (struct promela_form){form->kind, form->text, own_forms(arena, form->inner, of_value)};
  return copy;
}

/* The root of a scope becomes a shared value too, and keeps its forms. */
static struct ir_expr *lower_scope(struct promela_lower *l, const struct promela_expr *e,
                                   lower_function *lower) {
  struct lower_scope scope = {.number = ++l->n_scopes, .lower = lower};
  l->scope = &scope;
  count_uses(l, e);
  struct ir_expr *x = lower_sharing(l, e, lower);
  if (scope.n_values > 0 && x->kind != IR_CONST && x->kind != IR_SHARED) {
    const struct ir_expr plain = *x;
    *x = first_use(l, &scope, new_node(l, plain));
    x->is_form = plain.is_form;
  }
  l->scope = NULL;
  return x;
}

struct ir_expr *lower_sharing(struct promela_lower *l, const struct promela_expr *e,
                              lower_function *lower) {
  if (l->scope == NULL && (e->form != NULL || e->shared != NULL))
    return lower_scope(l, e, lower);
  const struct promela_shared *s = shared_value_of(e);
  if (s == NULL)
    return lower_form(l, e, e->form, lower);
  return lower_form(l, e, own_forms(l->model->tree, e->form, s->value->form), lower_use_of);
}
