/* step.c - lowers a simple Promela statement to the guard, channel operation and effects of an
 * edge. */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

#include <assert.h>
#include <string.h>

/* The result is valid until the next effect is added. */
static struct ir_effect *new_effect(struct promela_lower *l, struct lower_effects *list,
                                    enum ir_effect_kind kind, struct span span) {
  /* Most steps have one effect, and ARENA_PUSH would reserve room for several. */
  if (list->capacity == 0)
    *list = (struct lower_effects){.at = ARENA_NEW(l->arena, struct ir_effect), .capacity = 1};
  struct ir_effect *e = ARENA_PUSH(l->arena, list);
  e->kind = kind;
  e->span = span;
  return e;
}

static void assign(struct promela_lower *l, struct lower_effects *list, struct span span,
                   struct ir_expr *target, struct ir_expr *value) {
  assert(target->kind == IR_VARIABLE || target->kind == IR_ELEMENT); /* not folded */
  struct ir_effect *e = new_effect(l, list, IR_ASSIGN, span);
  e->target = target;
  e->value = value;
}

/* ---- run ---- */

/* Adds the effect that starts a process. `target`, unless NULL, receives its pid. */
static void run(struct promela_lower *l, struct lower_effects *list,
                const struct promela_expr *e, struct ir_expr *target) {
  struct ir_effect *effect = new_effect(l, list, IR_RUN, e->span);
  struct lower_exprs arguments = {NULL, 0, 0};
  lower_arguments(l, &e->arguments, &arguments);
  effect->target = target;
  effect->process = l->frame[e->proctype->index].process;
  effect->n_arguments = arguments.n;
  effect->argument = arguments.at;
  if (l->ir.uses_priority)
    effect->value =
        e->priority != NULL ? lower_expr(l, e->priority) : lower_constant(l, 1, e->span);
}

/* ---- assignments ---- */

/* In a process without variables, Spin treats the priority as padding and does not store it. */
static void note_priority(struct promela_lower *l, const struct promela_stmt *stmt) {
  for (uint32_t i = 0; i < l->model->proctypes.n; i++)
    if (l->frame[i].process != NULL && l->model->proctypes.at[i]->variables.n == 0) {
      promela_remark(l->model, l->diag, stmt->span,
                     "priorities are part of the state; Spin does not store that of a process "
                     "without variables, and may miss states",
                     NULL);
      return;
    }
}

/* Adds the effect that gives the process with pid `number` the priority `value`. */
static void set_priority(struct promela_lower *l, struct lower_effects *list,
                         const struct promela_stmt *stmt, struct ir_expr *number,
                         struct ir_expr *value) {
  struct ir_effect *e = new_effect(l, list, IR_SET_PRIORITY, stmt->span);
  struct ir_expr **argument = ARENA_ARRAY(l->arena, 1, struct ir_expr *);
  argument[0] = number;
  e->argument = argument;
  e->n_arguments = 1;
  e->value = value;
  note_priority(l, stmt);
}

/* Assigns a struct field by field. */
static void assign_struct(struct promela_lower *l, struct lower_effects *list,
                          const struct promela_stmt *stmt) {
  struct lower_exprs to = {NULL, 0, 0}, from = {NULL, 0, 0};
  struct promela_expr *target[1] = {stmt->target}, *value[1] = {stmt->a};
  lower_arguments(l, &(struct promela_exprs){target, 1, 1}, &to);
  lower_arguments(l, &(struct promela_exprs){value, 1, 1}, &from);
  for (uint32_t i = 0; i < to.n && i < from.n; i++)
    assign(l, list, stmt->span, to.at[i], from.at[i]);
}

/* `_ = value` has no effect, unless evaluating the value may be a model error. A print without
 * a format forces the evaluation. */
static void discard(struct promela_lower *l, struct lower_effects *list,
                    const struct promela_stmt *stmt) {
  struct lower_exprs value = {NULL, 0, 0};
  *ARENA_PUSH(l->arena, &value) = lower_expr(l, stmt->a);
  if (!ir_may_fail(value.at[0]) && !l->ir.forbids_overflow)
    return;
  struct ir_effect *e = new_effect(l, list, IR_PRINT, stmt->span);
  e->argument = value.at;
  e->n_arguments = 1;
}

static void assignment(struct promela_lower *l, struct lower_effects *list,
                       const struct promela_stmt *stmt) {
  const struct promela_expr *target = stmt->target;
  if (target->kind == PROMELA_PRIORITY)
    set_priority(l, list, stmt, lower_new(l, IR_SELF, target->span), lower_expr(l, stmt->a));
  else if (stmt->a->kind == PROMELA_RUN)
    run(l, list, stmt->a, target->kind == PROMELA_SCRATCH ? NULL : lower_target(l, target));
  else if (target->kind == PROMELA_SCRATCH)
    discard(l, list, stmt);
  else if (target->type.base == PROMELA_STRUCT)
    assign_struct(l, list, stmt);
  else
    assign(l, list, stmt->span, lower_target(l, target), lower_expr(l, stmt->a));
}

static void increment(struct promela_lower *l, struct lower_effects *list,
                      const struct promela_stmt *stmt) {
  enum ir_expr_kind kind = stmt->kind == PROMELA_DECREMENT ? IR_SUB : IR_ADD;
  if (stmt->target->kind == PROMELA_SCRATCH)
    return;
  struct ir_expr *value =
      lower_binary(l, kind, lower_expr(l, stmt->target), lower_constant(l, 1, stmt->span));
  if (stmt->target->kind == PROMELA_PRIORITY)
    set_priority(l, list, stmt, lower_new(l, IR_SELF, stmt->target->span), value);
  else
    assign(l, list, stmt->span, lower_target(l, stmt->target), value);
}

/* An assertion of more bytes keeps the names of its macros, if that halves its text. */
enum { LONG_ASSERTION = 80 };

static void assertion(struct promela_lower *l, struct lower_effects *list,
                      const struct promela_stmt *stmt) {
  if (l->ignores_assertions) {
    discard(l, list, stmt);
    return;
  }
  struct ir_effect *effect = new_effect(l, list, IR_ASSERT, stmt->span);
  effect->value = lower_expr(l, stmt->a);
  effect->text = stmt->text;
  if (strlen(stmt->text) > LONG_ASSERTION && effect->value->kind != IR_CONST) {
    const char *shown = ir_expr_shown(l->arena, &l->ir, effect->value, LONG_ASSERTION * 2);
    effect->shown =
        strlen(shown) < strlen(stmt->text) / 2 ? source_bare(l->arena, shown) : NULL;
  }
  effect->spin_text = lower_spin_text(l, stmt);
}

/* ---- declarations as steps ---- */

/* Whether the variable holds a channel created with the process. It must not be reset. */
static bool is_handle(const struct promela_lower *l, const struct ir_variable *v) {
  for (uint32_t i = 0; i < l->channels.n; i++)
    if (l->channels.at[i]->handle == v)
      return true;
  return false;
}

/* Resets the scalars of a struct to the initial values of their fields. */
static void declare_struct(struct promela_lower *l, struct lower_effects *list,
                           const struct lower_exprs *fields, struct span span) {
  for (uint32_t i = 0; i < fields->n; i++) {
    struct ir_expr *field = fields->at[i];
    uint32_t at = field->kind == IR_ELEMENT ? (uint32_t)field->a->value : 0;
    if (!is_handle(l, field->variable))
      assign(l, list, span, field, lower_constant(l, field->variable->initial[at], span));
  }
}

/* A declaration after the first statement is a step, which reinitialises every element of the
 * variable. */
static void declaration(struct promela_lower *l, struct lower_effects *list,
                        const struct promela_stmt *stmt) {
  assert(stmt->variables.n == 1); /* the flow has a step for each variable */
  const struct promela_variable *v = stmt->variables.at[0];
  struct lower_exprs targets = {NULL, 0, 0};
  lower_elements(l, lower_storage_of(l, v), v->span, &targets);
  if (v->type.base == PROMELA_STRUCT) {
    declare_struct(l, list, &targets, v->span);
    return;
  }
  if (v->initial != NULL && v->initial->kind == PROMELA_RUN) {
    run(l, list, v->initial, targets.at[0]);
    return;
  }
  for (uint32_t i = 0; i < targets.n; i++) {
    const struct promela_expr *given = v->initial;
    if (v->list.n > 0)
      given = v->list.at[i < v->list.n ? i : v->list.n - 1];
    assign(l, list, v->span, targets.at[i],
           given != NULL ? lower_expr(l, given) : lower_constant(l, 0, v->span));
  }
}

/* ---- statements ---- */

/* An expression as a statement becomes the guard; a NULL guard is always true. A `run` is an
 * effect instead. */
static void condition(struct promela_lower *l, struct lower_effects *list,
                      const struct promela_stmt *stmt, struct ir_edge *edge) {
  if (stmt->a->kind == PROMELA_RUN) {
    run(l, list, stmt->a, NULL);
    return;
  }
  edge->guard = lower_expr(l, stmt->a);
  if (edge->guard->kind == IR_CONST && edge->guard->value != 0)
    edge->guard = NULL;
}

/* `c?<…>` on a rendezvous channel is a model error. A poll as the guard raises it. */
static void guard_peek(struct promela_lower *l, struct ir_edge *edge) {
  const struct ir_operation *o = edge->operation;
  const struct ir_expr *is = o->keep ? lower_is_rendezvous(l, o->channel) : NULL;
  if (is == NULL || (is->kind == IR_CONST && is->value == 0))
    return;
  const bool is_fixed = ir_fixed_channel(&l->ir, o->channel) != 0;
  lower_record_revision(l, IR_REVISION_2, is_fixed); /* see ir_awaits_offer() */
  edge->guard = lower_poll_for(l, o, o->span);
}

static void receive(struct promela_lower *l, const struct promela_stmt *stmt,
                    struct ir_edge *edge) {
  struct ir_operation *o =
      lower_receive(l, stmt->span, stmt->a, &stmt->arguments, stmt->random, stmt->peek);
  o->is_placed = lower_unordered_size(l, stmt->a) > 0;
  o->position = l->position;
  edge->operation = o;
  lower_use(l, edge->operation->channel, IR_RECEIVES);
  guard_peek(l, edge);
}

static void lower_statement(struct promela_lower *l, const struct promela_stmt *stmt,
                            struct ir_edge *edge, struct lower_effects *list) {
  switch (stmt->kind) {
  case PROMELA_EXPR:
    condition(l, list, stmt, edge);
    break;
  case PROMELA_ASSIGN:
    assignment(l, list, stmt);
    break;
  case PROMELA_INCREMENT:
  case PROMELA_DECREMENT:
    increment(l, list, stmt);
    break;
  case PROMELA_ASSERT:
    assertion(l, list, stmt);
    break;
  case PROMELA_PRINTF:
  case PROMELA_PRINTM:
    lower_print(l, stmt, new_effect(l, list, IR_PRINT, stmt->span));
    break;
  case PROMELA_SEND:
    edge->operation = lower_send(l, stmt);
    break;
  case PROMELA_RECEIVE:
    receive(l, stmt, edge);
    break;
  case PROMELA_ELSE:
    edge->guard = lower_new(l, IR_ELSE, stmt->span);
    break;
  case PROMELA_DECLARE:
    declaration(l, list, stmt);
    break;
  case PROMELA_C_CODE:
    new_effect(l, list, IR_C_CODE, stmt->span)->fragment =
        lower_fragment(l, stmt->text, stmt->precondition, stmt->span, false);
    break;
  case PROMELA_SET_PRIORITY:
    set_priority(l, list, stmt, lower_expr(l, stmt->a), lower_expr(l, stmt->b));
    break;
  default:
    assert(false); /* jumps and compound statements are other kinds of node */
    break;
  }
}

static enum ts_mover_role role_of(const struct flow_node *node) {
  const struct promela_stmt *stmt = node->stmt;
  if (node->kind == FLOW_JOIN || node->kind == FLOW_EXIT || node->kind == FLOW_DSTEP ||
      stmt->is_implied)
    return TS_IMPLICIT;
  if (stmt->kind == PROMELA_BREAK && stmt->is_counting)
    return stmt->loop->kind == PROMELA_SELECT ? TS_STATEMENT : TS_IMPLICIT;
  return stmt->is_counting ? TS_BOOKKEEPING : TS_STATEMENT;
}

/* The outermost call of the inline named `fence`, or NULL. */
static const struct ts_call *fence_around(const struct promela_call *call) {
  const struct ts_call *fence = NULL;
  for (; call != NULL; call = call->outer)
    fence = strcmp(call->name, "fence") == 0 ? call->shown : fence;
  return fence;
}

/* The texts are copied, since the tree is freed before the model. The statements of one macro
 * call share their key. */
static void describe(struct promela_lower *l, const struct flow_node *node,
                     struct ir_edge *edge) {
  const struct promela_stmt *stmt = node->stmt;
  edge->span = stmt->span;
  edge->token = stmt->first_token;
  edge->role = (uint8_t)role_of(node);
  if (edge->role != TS_IMPLICIT && stmt->selected != NULL)
    edge->selected = lower_expr(l, stmt->selected);
  edge->n_entered = node->n_entered;
  edge->has_arguments = stmt->has_arguments;
  edge->is_generated = stmt->is_generated;
  edge->call = lower_shown_call(stmt->call);
  edge->fence = node->kind == FLOW_STEP ? fence_around(stmt->call) : NULL;
  edge->sequence = node->sequence;
  if (edge->role == TS_IMPLICIT)
    edge->shown = node->kind == FLOW_DSTEP ? "d_step"
                  : stmt->is_implied       ? "the process passes the label"
                                           : "the atomic sequence ends";
  else if (stmt->display.shown != NULL)
    edge->shown = arena_printf(l->arena, "%s", stmt->display.shown);
  else
    return;
  const char *key =
      stmt->display.key != NULL
          ? stmt->display.key
          : source_squeeze(l->model->tree, promela_key_span(stmt), PROMELA_TEXT_WIDTH);
  if (strcmp(key, edge->shown) == 0)
    return;
  if (l->last_key == NULL || strcmp(key, l->last_key) != 0)
    l->last_key = arena_printf(l->arena, "%s", key);
  edge->key = l->last_key;
}

/* The copies of a statement differ in their texts and keys by the values of its binders. */
static void add_values(struct promela_lower *l, const struct promela_stmt *stmt,
                       struct ir_edge *edge) {
  edge->written =
      edge->shown != NULL ? edge->shown : source_squeeze(l->arena, edge->span, IR_TEXT_WIDTH);
  edge->shown = arena_printf(l->arena, "%s (with %s)", edge->written, stmt->values);
  if (edge->key != NULL)
    edge->key = arena_printf(l->arena, "%s (with %s)", edge->key, stmt->values);
}

/* Only a FLOW_STEP has a statement to execute, and FLOW_END terminates the process. */
void lower_step(struct promela_lower *l, const struct flow_node *node, struct ir_edge *edge) {
  assert(!flow_is_choice(node) && node->kind != FLOW_UNLESS); /* these have no step */
  struct lower_effects list = {NULL, 0, 0};
  describe(l, node, edge);
  if (node->stmt->values != NULL && edge->role != TS_IMPLICIT)
    add_values(l, node->stmt, edge);
  if (node->kind == FLOW_END)
    edge->flags |= IR_ENDS;
  l->call = node->stmt->call;
  l->in_effect = node->stmt->kind != PROMELA_EXPR || node->stmt->a->kind == PROMELA_RUN;
  if (node->kind == FLOW_STEP)
    lower_statement(l, node->stmt, edge, &list);
  l->in_effect = false;
  if (node->kind == FLOW_STEP && node->stmt->where != NULL)
    edge->guard = lower_both(l, lower_expr(l, node->stmt->where), edge->guard);
  if (node->kind == FLOW_STEP && node->stmt->instances != NULL)
    edge->instances = lower_expr(l, node->stmt->instances);
  l->call = NULL;
  edge->effect = list.at;
  edge->n_effects = list.n;
}
