/* bound.c - the names that binders and the parameters of `let` bind.
 *
 * They are kept apart from variables, and are looked up first. A name is visible in the text of
 * its own call of an inline, and of the calls within that, but never in an argument from
 * outside. The body of a `let` sees only its own.
 */
#include "lang/promela/parse/parser.h"

#include <assert.h>

void promela_push_bound(struct promela_parser *p, struct promela_bound *bound) {
  bound->previous = p->bound;
  bound->shadowed = bound->name->bound;
  bound->let_depth = p->let_depth;
  p->bound = bound->name->bound = bound;
}

void promela_pop_bound(struct promela_parser *p) {
  struct promela_bound *bound = p->bound;
  assert(bound->name->bound == bound);
  bound->name->bound = bound->shadowed;
  p->bound = bound->previous;
}

struct promela_bound *promela_find_bound(struct promela_parser *p) {
  if (p->bound == NULL || !promela_at(p, PROMELA_T_NAME))
    return NULL;
  struct promela_bound *b = promela_intern(p, p->token.text, p->token.length)->bound;
  while (b != NULL && !promela_is_within(p->token.position.call, b->call))
    b = b->shadowed;
  return b != NULL && b->let_depth == p->let_depth ? b : NULL;
}

struct promela_expr *promela_with_form(struct promela_parser *p, struct promela_expr *e,
                                       enum ir_form_kind kind, const char *text) {
  struct promela_form *form = ARENA_NEW(p->tree, struct promela_form);
  *form = (struct promela_form){kind, text, e->form};
  e->form = form;
  e->is_unrolled = true;
  if (kind != IR_COPY)
    e->is_joint = e->is_bound = e->is_in_macro = false;
  return e;
}

/* A remote reference is resolved later, and so must its copy be. */
struct promela_expr *promela_copy_expr(struct promela_parser *p, const struct promela_expr *e) {
  struct promela_expr *copy = ARENA_NEW(p->tree, struct promela_expr);
  const bool is_remote = e->kind == PROMELA_REMOTE_LABEL || e->kind == PROMELA_REMOTE_VAR;
  *copy = *e;
  for (uint32_t i = p->fixups.n; is_remote && i-- > 0;)
    if (p->fixups.at[i].expr == e) {
      struct promela_fixup fixup = p->fixups.at[i];
      fixup.expr = copy;
      *ARENA_PUSH(p->arena, &p->fixups) = fixup;
      break;
    }
  return copy;
}

/* A variable may be used as more than a value, so its indices are shared too. */
struct promela_expr *promela_share(struct promela_parser *p, const struct promela_expr *e) {
  struct promela_expr *copy = promela_copy_expr(p, e);
  const bool is_path = e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD;
  if (promela_is_dry(p) || e->kind == PROMELA_CONST || promela_is_temporal(e) ||
      (e->shared != NULL && e->shared->value->form == e->form))
    return copy;
  if (is_path && e->shared == NULL) {
    copy->a = e->a == NULL ? NULL : promela_share(p, e->a);
    copy->b = e->b == NULL ? NULL : promela_share(p, e->b);
    copy->arguments = (struct promela_exprs){0};
    for (uint32_t i = 0; i < e->arguments.n; i++)
      *ARENA_PUSH(p->tree, &copy->arguments) = promela_share(p, e->arguments.at[i]);
  }
  if (is_path && (e->type.base == PROMELA_STRUCT || e->type.base == PROMELA_CHAN ||
                  (e->a == NULL && e->variable->is_array)))
    return copy;
  struct promela_expr *use = promela_copy_expr(p, copy);
  use->shared = ARENA_NEW(p->tree, struct promela_shared);
  *use->shared = (struct promela_shared){
      .value = copy, .size = promela_size(copy), .n_walks = &p->model->n_walks};
  return use;
}

void promela_begin_value(struct promela_parser *p) {
  if (p->n_open++ == 0)
    p->results = (struct promela_results){0};
}

void promela_end_value(struct promela_parser *p) {
  p->n_open--;
}

void promela_begin_dry(struct promela_parser *p) {
  if (p->n_dry++ > 0)
    return;
  p->had_no_remarks = p->model->no_remarks;
  p->had_no_suspects = p->model->no_suspects;
  p->model->no_remarks = p->model->no_suspects = true;
}

void promela_end_dry(struct promela_parser *p) {
  if (--p->n_dry > 0)
    return;
  p->model->no_remarks = p->had_no_remarks;
  p->model->no_suspects = p->had_no_suspects;
}

bool promela_begin_form(struct promela_parser *p) {
  const bool is_outermost = p->form.text == NULL;
  if (is_outermost)
    p->form = p->token;
  return is_outermost;
}

void promela_end_form(struct promela_parser *p, bool is_outermost) {
  if (is_outermost)
    p->form.text = NULL;
}

void promela_note_asserted(struct promela_model *m, struct span span, bool has_values) {
  const uint64_t offsets = (uint64_t)span.begin << 32 | span.end;
  uint32_t i = pair_map_find(&m->asserted.index, (uintptr_t)span.source, offsets);
  if (i == PAIR_MAP_NONE) {
    i = m->asserted.n;
    pair_map_add(m->tree, &m->asserted.index, (uintptr_t)span.source, offsets, i);
    *ARENA_PUSH(m->tree, &m->asserted) = (struct promela_asserted){span, false};
  }
  m->asserted.at[i].has_values |= has_values;
}
