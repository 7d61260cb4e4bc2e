/* build.c - constructors for what the pass adds. See build.h. */
#include "ir/weak/build.h"

#include <assert.h>
#include <string.h>

/* ---- variables ---- */

const struct ir_type *weak_counter_type(struct weak *w, uint32_t max) {
  struct ir_type *type = ARENA_NEW(w->arena, struct ir_type);
  type->bits = 1;
  while (max >> type->bits != 0)
    type->bits++;
  type->name = arena_printf(w->arena, "unsigned:%u", (unsigned)type->bits);
  return type;
}

static struct ir_variable *add_variable(struct weak *w, struct ir_process *owner,
                                        struct ir_variable fields) {
  struct ir_variable *v = ARENA_NEW(w->arena, struct ir_variable);
  *v = fields;
  v->is_internal = true;
  v->is_unlisted = v->copy_of == NULL;
  v->initial = ARENA_ARRAY(w->arena, v->length, int32_t);
  ir_add_variable(w->model, v, owner);
  return v;
}

struct ir_variable *weak_new_counter(struct weak *w, struct ir_process *owner, const char *name,
                                     uint32_t max, uint32_t length) {
  return add_variable(w, owner,
                      (struct ir_variable){.name = name,
                                           .type = weak_counter_type(w, max),
                                           .length = length == 0 ? 1 : length,
                                           .is_array = length != 0});
}

struct ir_variable *weak_new_scratch(struct weak *w, struct ir_process *owner,
                                     const struct ir_variable *like) {
  return add_variable(
      w, owner, (struct ir_variable){.name = like->name, .type = like->type, .length = 1});
}

struct ir_variable *weak_new_copy(struct weak *w, struct ir_process *owner,
                                  const struct ir_variable *of, const char *suffix,
                                  const struct ir_type *type) {
  struct ir_variable copy = {.name = arena_printf(w->arena, "%s.%s", of->name, suffix),
                             .type = type != NULL ? type : of->type,
                             .length = of->length,
                             .is_array = of->is_array,
                             .extent = of->extent,
                             .copy_of = of};
  if (of->element != NULL)
    copy.element = arena_printf(w->arena, "%s.%s", of->element, suffix);
  return add_variable(w, owner, copy);
}

/* ---- expressions ---- */

struct ir_expr *weak_node(struct weak *w, struct ir_expr fields) {
  struct ir_expr *x = ARENA_NEW(w->arena, struct ir_expr);
  *x = fields;
  return x;
}

struct ir_expr *weak_number(struct weak *w, uint32_t value) {
  return weak_node(w, (struct ir_expr){.kind = IR_CONST, .value = (int32_t)value});
}

/* An index that is out of range is reported where the author has written it. */
struct ir_expr *weak_at(struct weak *w, struct ir_variable *v, struct ir_expr *index) {
  if (!v->is_array)
    return weak_node(w, (struct ir_expr){.kind = IR_VARIABLE, .variable = v});
  return weak_node(
      w, (struct ir_expr){.kind = IR_ELEMENT, .variable = v, .a = index, .span = index->span});
}

struct ir_expr *weak_element(struct weak *w, struct ir_variable *v, uint32_t index) {
  return weak_at(w, v, weak_number(w, index));
}

struct ir_expr *weak_binary(struct weak *w, enum ir_expr_kind kind, struct ir_expr *a,
                            struct ir_expr *b) {
  const bool are_constant = a->kind == IR_CONST && b->kind == IR_CONST;
  if (are_constant && kind == IR_ADD)
    return weak_number(w, (uint32_t)a->value + (uint32_t)b->value);
  if (are_constant && kind == IR_MUL)
    return weak_number(w, (uint32_t)a->value * (uint32_t)b->value);
  if (kind == IR_ADD && b->kind == IR_CONST && b->value == 0)
    return a;
  return weak_node(w, (struct ir_expr){.kind = kind, .a = a, .b = b});
}

struct ir_expr *weak_with(struct weak *w, enum ir_expr_kind kind, struct ir_expr *a,
                          uint32_t b) {
  return weak_binary(w, kind, a, weak_number(w, b));
}

struct ir_expr *weak_and(struct weak *w, struct ir_expr *a, struct ir_expr *b) {
  if (a == NULL || b == NULL)
    return a == NULL ? b : a;
  return weak_binary(w, IR_AND, a, b);
}

struct ir_expr *weak_if(struct weak *w, struct ir_expr *condition, struct ir_expr *a,
                        struct ir_expr *b) {
  if (condition == NULL)
    return a;
  return weak_node(w, (struct ir_expr){.kind = IR_COND, .a = condition, .b = a, .c = b});
}

struct ir_expr *weak_load_if(struct weak *w, struct ir_expr *condition, struct ir_expr *value,
                             struct ir_expr *reference) {
  assert(condition != NULL);
  struct ir_expr *load = weak_if(w, condition, value, reference);
  load->is_load = true;
  load->span = reference->span;
  return load;
}

struct ir_expr *weak_below(struct weak *w, struct ir_expr *count, uint32_t limit,
                           struct span span) {
  return weak_node(w, (struct ir_expr){.kind = IR_CHECKED,
                                       .is_capacity = true,
                                       .value = (int32_t)limit,
                                       .span = span,
                                       .a = count});
}

/* The pattern has "[]" for each index, and the last index varies fastest. */
const char *weak_cell_name(struct weak *w, uint32_t cell) {
  const struct ir_variable *v = w->cells.at[cell].variable;
  const char *name = "", *rest = v->element;
  uint32_t index = w->cells.at[cell].index, stride = v->length;
  if (!v->is_array)
    return v->name;
  for (const uint32_t *extent = v->extent; strstr(rest, "[]") != NULL; extent++) {
    const int length = (int)(strstr(rest, "[]") - rest);
    stride /= *extent;
    name = arena_printf(w->arena, "%s%.*s[%u]", name, length, rest, index / stride);
    index %= stride;
    rest += length + 2;
  }
  return arena_printf(w->arena, "%s%s", name, rest);
}

/* ---- edges ---- */

struct ir_edge weak_implicit_edge(uint32_t from, uint32_t to, const char *text) {
  return (struct ir_edge){
      .from = from, .to = to, .role = TS_IMPLICIT, .shown = text, .is_added = true};
}

void weak_keep(struct weak_builder *b, struct ir_effect effect) {
  *ARENA_PUSH(b->weak->arena, &b->effects) = effect;
}

void weak_assign(struct weak_builder *b, struct ir_expr *target, struct ir_expr *value) {
  weak_keep(b, (struct ir_effect){
                   .kind = IR_ASSIGN, .is_added = true, .target = target, .value = value});
}

void weak_update(struct weak_builder *b, const struct ir_expr *reference,
                 struct ir_expr *value) {
  weak_assign(b, weak_node(b->weak, *reference), value);
}

void weak_set(struct weak_builder *b, struct ir_expr *target, uint32_t value) {
  weak_assign(b, target, weak_number(b->weak, value));
}

void weak_mark(struct weak_builder *b, struct ir_mark mark) {
  mark.effect = b->effects.n;
  *ARENA_PUSH(b->weak->arena, &b->marks) = mark;
}

void weak_mark_load(struct weak_builder *b, struct ir_mark mark, bool is_in_guard) {
  mark.kind = TS_MARK_OLD_VALUE;
  mark.effect = is_in_guard ? TS_NONE : b->effects.n;
  *ARENA_PUSH(b->weak->arena, &b->marks) = mark;
}

void weak_finish(const struct weak_builder *b, struct weak_edges *list) {
  struct ir_edge *edge = &ARENA_PUSH(b->weak->arena, list)->edge;
  *edge = b->edge;
  edge->effect = b->effects.at;
  edge->n_effects = b->effects.n;
  edge->mark = b->marks.at;
  edge->n_marks = b->marks.n;
}
