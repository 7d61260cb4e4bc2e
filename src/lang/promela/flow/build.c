/* build.c - builds the nodes of a control-flow automaton from statements. See flow.h.
 *
 * The nodes inside a compound statement are numbered before the statement's own, as a bottom-up
 * parser would number them. The order matters where escape sequences have escapes themselves.
 */
#include "lang/promela/flow/flow.h"
#include "lang/promela/lower/synthetic.h"
#include "lang/promela/parse/remark.h"

#include "ir/ir.h"

#include <assert.h>
#include <stddef.h>
#include <string.h>

static struct flow_sequence *build_sequence(struct flow *, const struct promela_sequence *);
static struct flow_node *build_parts(struct flow *, struct flow_sequence *,
                                     const struct promela_stmt *);
static void attach_escape(struct flow *, struct flow_sequence *to,
                          struct flow_sequence *escape);
static void add(struct flow *, struct flow_sequence *, struct flow_node *);

/* ---- escapes of inner nodes ---- */

/* Adds the escape to a node and its inner nodes. It does not enter a d_step, which cannot be
 * interrupted. Of an unless only the body (part 0) is visited; its escape is reached through
 * the body's nodes. */
static void attach_node(struct flow *f, struct flow_node *node, struct flow_sequence *escape) {
  for (uint32_t i = node->escapes.n; i-- > 0;)
    if (node->escapes.at[i] == escape)
      return;
  arena_poll(f->arena);
  /* An outer escape also applies inside the inner ones. */
  for (uint32_t i = node->escapes.n; i-- > 0;)
    attach_escape(f, node->escapes.at[i], escape);
  *ARENA_PUSH(f->arena, &node->escapes) = escape;
  uint32_t n = node->kind == FLOW_UNLESS ? 1 : node->kind == FLOW_DSTEP ? 0 : node->parts.n;
  for (uint32_t i = 0; i < n; i++)
    attach_escape(f, node->parts.at[i], escape);
}

/* Makes the escape apply to all nodes of the sequence, nested ones included. */
static void attach_escape(struct flow *f, struct flow_sequence *to,
                          struct flow_sequence *escape) {
  for (struct flow_node *node = to->first; node != NULL; node = node->next) {
    attach_node(f, node, escape);
    if (node == to->extent)
      break;
  }
}

/* ---- atomicity of inner nodes ---- */

/* Marks all nodes of the sequence as FLOW_ATOMIC and, if `dstep` is not NULL, as inside it. A
 * d_step nested in another becomes a plain GROUP. */
static void mark_atomic(struct flow_sequence *s, struct flow_node *dstep) {
  for (struct flow_node *node = s->first;; node = node->next) {
    node->status |= FLOW_ATOMIC;
    if (dstep != NULL)
      node->dstep = dstep;
    if (node->kind == FLOW_DSTEP && dstep != NULL)
      node->kind = FLOW_GROUP;
    for (uint32_t i = 0; node->kind != FLOW_DSTEP && i < node->parts.n; i++)
      mark_atomic(node->parts.at[i], dstep);
    if (node == s->last)
      break;
  }
}

/* Makes the last step of an atomic sequence release control. */
static void end_atomic(struct flow_sequence *s) {
  struct flow_node *last = s->last;
  if (last->kind == FLOW_GROUP) {
    end_atomic(last->parts.at[0]);
  } else {
    last->status &= ~(unsigned)FLOW_ATOMIC;
    last->status |= FLOW_LAST;
  }
}

/* ---- the steps of a select ---- */

/* Decides whether a Promela select statement is one step or a loop.
 *
 * By the language reference, a select over few values is one step. That is done here if both
 * bounds are constants. Spin goes by the text instead: the bounds must be literals, the
 * variable's name must have no underscore, and inside an inline it always makes a loop.
 *
 * The choice shapes the proctype's automaton, and so the number of states. Where Spin differs,
 * the user gets a remark, or Spin's behaviour with --spin (`as_spin`).
 */

/* Whether a SELECT is written so that Spin makes it one step, given few enough values. (Spin
 * rejects an array element or field as its target.) */
static bool is_plain_select(const struct promela_stmt *stmt) {
  const struct promela_expr *target = stmt->target;
  const bool is_name = target->kind == PROMELA_VARIABLE && target->a == NULL;
  return stmt->has_literal_bounds && !(is_name && strchr(target->variable->name, '_') != NULL);
}

/* The number of values that a SELECT chooses among in one step, or 0 if it needs a loop.
 * Reports a remark where Spin differs. */
static uint32_t select_values(struct flow *f, const struct promela_stmt *stmt) {
  const uint32_t n = promela_select_size(stmt);
  if (n == 0 || is_plain_select(stmt))
    return n;
  if (f->model->as_spin)
    return 0;
  promela_remark(
      f->model, f->diag, stmt->span,
      "this select is one step; Spin makes a loop of it, since it is not written with "
      "plain numbers and a name without '_', or is in an inline",
      "--spin does the same as Spin");
  return n;
}

/* ---- nodes ---- */

static struct flow_node *new_node(struct flow *f, enum flow_kind kind,
                                  const struct promela_stmt *stmt) {
  struct flow_node *node = ARENA_NEW(f->arena, struct flow_node);
  node->kind = kind;
  node->stmt = stmt;
  node->location = FLOW_UNREACHABLE;
  return node;
}

static void number(struct flow *f, struct flow_node *node) {
  assert(node->number == 0);
  *ARENA_PUSH(f->arena, &f->nodes) = node;
  node->number = f->nodes.n;
}

static void push_part(struct flow *f, struct flow_sequences *parts, struct flow_sequence *s) {
  *ARENA_PUSH(f->arena, parts) = s;
}

/* ---- labels ---- */

static unsigned label_flags(const struct promela_label *l) {
  return (l->is_end ? IR_VALID_END : 0u) | (l->is_accept ? IR_ACCEPTING : 0u) |
         (l->is_progress ? IR_PROGRESS : 0u);
}

/* Attaches labels to a node. The first one names it. */
static void set_labels(struct flow *f, const struct promela_label_list *list,
                       struct flow_node *node) {
  for (uint32_t i = 0; i < list->n; i++) {
    struct flow_label *l = ARENA_PUSH(f->arena, &f->labels);
    assert(list->at[i]->owner == f->proctype);
    l->label = list->at[i];
    list->at[i]->flow = f->labels.n;
    l->node = node;
    node->flags |= label_flags(list->at[i]);
    node->name = node->name == NULL ? list->at[i]->name : node->name;
  }
}

static void move_labels(struct flow *f, struct flow_node *from, struct flow_node *to) {
  for (uint32_t i = 0; i < f->labels.n; i++)
    if (f->labels.at[i].node == from)
      f->labels.at[i].node = to;
  to->flags = from->flags;
  to->name = from->name;
  from->flags = 0;
  from->name = NULL;
}

/* Whether a remote reference, P@label, names a label of the node. */
static bool is_remote(const struct flow *f, const struct flow_node *node) {
  for (uint32_t i = 0; i < f->remote.n; i++)
    if (flow_labelled(f, f->remote.at[i]) == node)
      return true;
  return false;
}

/* ---- sequences ---- */

/* Appends a node. A goto is normally no location, so if it has an end, accept or progress
 * label, or one that a remote reference names, a skip is inserted to carry the labels. */
static void append(struct flow *f, struct flow_sequence *s, struct flow_node *node) {
  assert(node->number != 0); /* later passes visit only numbered nodes */
  if (node->kind == FLOW_GOTO && (node->flags != 0 || is_remote(f, node))) {
    struct flow_node *skip = new_node(f, FLOW_STEP, synthetic_skip(f->arena, node->stmt));
    number(f, skip);
    move_labels(f, node, skip);
    append(f, s, skip);
  }
  if (s->first == NULL)
    s->first = node;
  else
    s->last->next = node;
  s->last = node;
}

/* Marks the nodes with which the body of an inline can begin. */
static void mark_entry(const struct flow_sequence *s) {
  struct flow_node *node = flow_start(s);
  node->n_entered++;
  for (uint32_t i = 0; i < node->parts.n; i++)
    mark_entry(node->parts.at[i]);
}

/* ---- atomic ---- */

static void mark_sequence(struct flow_node *group, uint32_t sequence) {
  group->sequence = sequence;
  for (uint32_t i = 0; i < group->parts.n; i++) {
    const struct flow_sequence *part = group->parts.at[i];
    for (struct flow_node *node = part->first; node != NULL;
         node = node == part->last ? NULL : node->next)
      mark_sequence(node, sequence);
  }
}

/* Builds an atomic sequence, d_step or plain block. In the first two, every step is marked as
 * keeping control (mark_atomic()), and then the last one as releasing it
 * (end_atomic()). */
static struct flow_node *build_group(struct flow *f, const struct promela_stmt *stmt) {
  enum flow_kind kind = stmt->kind == PROMELA_D_STEP ? FLOW_DSTEP : FLOW_GROUP;
  struct flow_node *node = new_node(f, kind, stmt);
  push_part(f, &node->parts, build_sequence(f, stmt->body));
  if (stmt->inlined != NULL)
    mark_entry(node->parts.at[0]);
  if (stmt->kind != PROMELA_BLOCK) {
    mark_atomic(node->parts.at[0], kind == FLOW_DSTEP ? node : NULL);
    end_atomic(node->parts.at[0]);
    mark_sequence(node, stmt->first_token + 1);
  }
  return node;
}

/* ---- unless ---- */

/* Braces around the whole body or escape of an unless form no block of their own. */
static const struct promela_sequence *inside_braces(const struct promela_sequence *s) {
  bool whole = s->n == 1 && s->at[0]->kind == PROMELA_BLOCK;
  return whole ? s->at[0]->body : s;
}

static bool is_atomic_with_label(const struct promela_sequence *s) {
  return s->n == 1 && s->at[0]->kind == PROMELA_ATOMIC && s->at[0]->labels.n > 0;
}

static bool is_single(const struct promela_sequence *s) {
  return s->n == 1 && s->at[0]->kind != PROMELA_BLOCK;
}

/* In `label: { … } unless …`, the label belongs to a block around the whole unless. */
static const struct promela_label_list *unless_labels(const struct promela_stmt *stmt) {
  const struct promela_stmt *first = stmt->body->at[0];
  bool block = first->kind == PROMELA_BLOCK || first->kind == PROMELA_ATOMIC;
  return stmt->labels.n == 0 && stmt->body->n == 1 && block ? &first->labels : &stmt->labels;
}

/* If the body and the escape are single statements, their inner nodes are built first. Their
 * own nodes are numbered afterwards, the escape's first. A labelled atomic is replaced by its
 * body, because add_unless() makes the GROUP for its labels. */
static struct flow_node *build_unless(struct flow *f, const struct promela_stmt *stmt) {
  struct flow_node *node = new_node(f, FLOW_UNLESS, stmt);
  const struct promela_sequence *given[2] = {stmt->body, stmt->escape};
  struct flow_sequence *made[2];
  struct flow_node *single[2] = {NULL, NULL};
  for (uint32_t i = 0; i < 2; i++) {
    made[i] = is_single(given[i]) ? ARENA_NEW(f->arena, struct flow_sequence)
                                  : build_sequence(f, inside_braces(given[i]));
    if (is_single(given[i]))
      single[i] = build_parts(f, made[i], given[i]->at[0]);
    if (single[i] != NULL && made[i]->first != NULL)
      promela_remark(
          f->model, f->diag, given[i]->at[0]->span,
          "the first assignment of this loop is part of the unless; Spin puts it in front",
          "put braces around the loop");
  }
  for (uint32_t i = 2; i-- > 0;) {
    if (single[i] != NULL && is_atomic_with_label(given[i]))
      made[i] = single[i]->parts.at[0];
    else if (single[i] != NULL)
      add(f, made[i], single[i]);
    made[i]->extent = made[i]->last;
    if (given[i]->at[0]->inlined != NULL)
      mark_entry(made[i]);
  }
  push_part(f, &node->parts, made[0]);
  push_part(f, &node->parts, made[1]);
  return node;
}

/* Appends an unless and the JOIN where its body and escape (parts 0 and 1) meet again. A
 * labelled one is first wrapped in a GROUP that carries the labels. */
static void add_unless(struct flow *f, struct flow_sequence *s, struct flow_node *node) {
  const struct promela_label_list *labels = unless_labels(node->stmt);
  if (labels->n > 0 && !node->is_wrapped) {
    struct flow_node *group = new_node(f, FLOW_GROUP, node->stmt);
    struct flow_sequence *inside = ARENA_NEW(f->arena, struct flow_sequence);
    node->is_wrapped = true;
    add_unless(f, inside, node);
    push_part(f, &group->parts, inside);
    inside->extent = inside->last;
    set_labels(f, labels, group);
    number(f, group);
    append(f, s, group);
    return;
  }
  number(f, node);
  struct flow_node *join = new_node(f, FLOW_JOIN, node->stmt);
  number(f, join);
  for (uint32_t i = 0; i < 2; i++)
    append(f, node->parts.at[i], join);
  attach_escape(f, node->parts.at[0], node->parts.at[1]);
  append(f, s, node);
  append(f, s, join);
}

/* ---- choices ---- */

/* As in Spin, drops a skip that follows another skip or a print, unless either has a label or
 * it ends the option. This is not applied to never claims. */
static void drop_skips(struct flow_sequence *s) {
  struct flow_node *before = NULL;
  uint32_t in_a_row = 0;
  for (struct flow_node *node = s->first; node != NULL; node = node->next) {
    enum promela_stmt_kind kind = node->stmt->kind;
    bool prints = node->kind == FLOW_STEP && (kind == PROMELA_PRINTF || kind == PROMELA_PRINTM);
    if ((prints || flow_is_constant(node, 1)) && node->name == NULL)
      in_a_row++;
    else
      in_a_row = 0;
    if (in_a_row > 1 && !prints && node != s->first && node != s->last)
      before->next = node->next;
    else
      before = node;
  }
}

static bool begins_with_else(const struct flow_sequence *s) {
  return s->first->kind == FLOW_STEP && s->first->stmt->kind == PROMELA_ELSE;
}

/* Moves the else option to the end, so that it is tried last. */
static void move_else(struct flow_node *node) {
  struct flow_sequences *parts = &node->parts;
  uint32_t kept = 0;
  struct flow_sequence *last = NULL;
  for (uint32_t i = 0; i < parts->n; i++) {
    if (last == NULL && begins_with_else(parts->at[i]))
      last = parts->at[i];
    else
      parts->at[kept++] = parts->at[i];
  }
  if (last != NULL)
    parts->at[kept] = last;
}

static struct flow_node *build_choice(struct flow *f, const struct promela_stmt *stmt) {
  struct flow_node *node = new_node(f, FLOW_CHOICE, stmt);
  node->is_loop = stmt->kind == PROMELA_DO;
  for (uint32_t i = 0; i < stmt->options.n; i++) {
    struct flow_sequence *option = build_sequence(f, stmt->options.at[i]);
    option->fairness = stmt->options.at[i]->fairness;
    option->choice = stmt->options.at[i]->choice;
    push_part(f, &node->parts, option);
  }
  for (uint32_t i = 0; i < node->parts.n && f->proctype->kind != PROMELA_NEVER; i++)
    drop_skips(node->parts.at[i]);
  return node;
}

/* Appends an if or do. All options end in one JOIN, which follows an if but precedes a do, and
 * so closes the loop. A do is followed by an EXIT, the target of its breaks. */
static void add_choice(struct flow *f, struct flow_sequence *s, struct flow_node *node) {
  number(f, node);
  struct flow_node *join = new_node(f, FLOW_JOIN, node->stmt), *after = join;
  number(f, join);
  move_else(node);
  for (uint32_t i = 0; i < node->parts.n; i++)
    append(f, node->parts.at[i], join);
  if (node->is_loop) {
    append(f, s, join);
    after = new_node(f, FLOW_EXIT, node->stmt);
    number(f, after);
    struct flow_exit *e = ARENA_PUSH(f->arena, &f->exits);
    e->loop = node->stmt;
    e->node = after;
  }
  append(f, s, node);
  append(f, s, after);
}

/* ---- for and select ---- */

static void add_statement(struct flow *f, struct flow_sequence *s,
                          const struct promela_stmt *stmt) {
  struct flow_node *node = build_parts(f, s, stmt);
  if (node != NULL)
    add(f, s, node);
}

/* Records the sequence's own last node as its `extent`; `last` moves on if a JOIN is
 * appended. */
static struct flow_sequence *finish_sequence(struct flow_sequence *s) {
  s->extent = s->last;
  return s;
}

/* Builds the option that leaves a loop: the guard `otherwise`, unless NULL, and a break. */
static struct flow_sequence *build_exit(struct flow *f, const struct promela_stmt *stmt,
                                        const struct promela_stmt *otherwise) {
  struct flow_sequence *s = ARENA_NEW(f->arena, struct flow_sequence);
  if (otherwise != NULL)
    add_statement(f, s, otherwise);
  add_statement(f, s, synthetic_break(f->arena, stmt));
  return finish_sequence(s);
}

/* Puts the labels of a for on its initial assignment. Spin puts them after it, as add() does
 * under --spin. */
static void set_loop_labels(struct flow *f, const struct promela_stmt *stmt,
                            struct flow_node *start) {
  if (f->model->as_spin)
    return;
  for (uint32_t i = 0; i < stmt->labels.n; i++)
    if (stmt->labels.at[i]->is_used || label_flags(stmt->labels.at[i]) != 0)
      promela_remark(f->model, f->diag, stmt->labels.at[i]->span,
                     "this label is in front of the whole loop, with its first assignment; a "
                     "goto in Spin jumps after that",
                     "--spin does the same as Spin");
  set_labels(f, &stmt->labels, start);
}

/* Appends the initial assignment to `s` and returns the node of `do :: condition -> body;
 * target++ :: else -> break od`. Over a channel, the body is preceded by a receive and a send,
 * which rotate its messages. The exit is the first option, except in a plain select: one that
 * is written so that Spin would make it one step if it had fewer values. */
static struct flow_node *build_for(struct flow *f, struct flow_sequence *s,
                                   const struct promela_stmt *stmt) {
  struct synthetic_for parts = synthetic_for(f->arena, f->proctype, stmt);
  if (stmt->kind == PROMELA_FOR_IN && stmt->a->kind == PROMELA_FIELD && parts.receive == NULL)
    promela_remark(
        f->model, f->diag, stmt->a->span,
        "this loop has the length of the field; Spin takes that of the variable around it",
        NULL);
  add_statement(f, s, parts.start);
  set_loop_labels(f, stmt, s->last);
  struct flow_sequence *iteration = ARENA_NEW(f->arena, struct flow_sequence);
  add_statement(f, iteration, parts.condition);
  if (parts.receive != NULL) {
    add_statement(f, iteration, parts.receive);
    add_statement(f, iteration, parts.resend);
  }
  for (uint32_t i = 0; stmt->body != NULL && i < stmt->body->n; i++)
    add_statement(f, iteration, stmt->body->at[i]);
  add_statement(f, iteration, parts.increment);
  struct flow_node *node = new_node(f, FLOW_CHOICE, stmt);
  node->is_loop = true;
  push_part(f, &node->parts, build_exit(f, stmt, parts.otherwise));
  node->parts.at[0]->choice = stmt->head->choice;
  push_part(f, &node->parts, finish_sequence(iteration));
  if (stmt->kind == PROMELA_SELECT && is_plain_select(stmt)) {
    struct flow_sequence *first = node->parts.at[0];
    node->parts.at[0] = node->parts.at[1];
    node->parts.at[1] = first;
  }
  return node;
}

/* A choice with one assignment for each of the n values from the lower bound, stmt->a, on. n is
 * 0 if the select cannot be one step, and it then becomes a counting loop. */
static struct flow_node *build_select(struct flow *f, struct flow_sequence *s,
                                      const struct promela_stmt *stmt) {
  const uint32_t n = select_values(f, stmt);
  if (n == 0)
    return build_for(f, s, stmt);
  struct flow_node *node = new_node(f, FLOW_CHOICE, stmt);
  for (int32_t i = 0; i < (int32_t)n; i++) {
    struct flow_sequence *option = ARENA_NEW(f->arena, struct flow_sequence);
    add_statement(f, option, synthetic_choice(f->arena, stmt, stmt->a->value + i));
    option->choice = stmt->head->choice;
    push_part(f, &node->parts, finish_sequence(option));
  }
  return node;
}

/* ---- declarations ---- */

bool flow_is_filled_once(const struct promela_proctype *p, const struct promela_variable *v) {
  return v->length > 1 && v->initial != NULL && v->initial->kind == PROMELA_CONST &&
         p->labels.n == 0;
}

/* Adds a step for each declared variable. The exceptions are initialised when the process
 * starts: declarations at the beginning of the proctype (not of an inner block), channels, and
 * arrays that are filled once. */
static void add_declarations(struct flow *f, struct flow_sequence *s,
                             const struct promela_stmt *stmt) {
  for (uint32_t i = 0; !stmt->at_start && i < stmt->variables.n; i++) {
    struct promela_variable *v = stmt->variables.at[i];
    if (s == &f->body && flow_is_filled_once(f->proctype, v))
      continue;
    if (v->channel != NULL || (f->fills_arrays_early && v->is_array && v->initial != NULL))
      continue;
    struct flow_node *node = new_node(f, FLOW_STEP, synthetic_declaration(f->arena, stmt, v));
    number(f, node);
    append(f, s, node);
  }
}

/* ---- statements ---- */

/* Builds the node of a statement and its inner nodes, without adding it to a sequence. Returns
 * NULL if the statement has no node, or if its nodes were appended to `s` directly. */
static struct flow_node *build_parts(struct flow *f, struct flow_sequence *s,
                                     const struct promela_stmt *stmt) {
  switch (stmt->kind) {
  case PROMELA_IF:
  case PROMELA_DO:
    return build_choice(f, stmt);
  case PROMELA_BLOCK:
    return stmt->body->n == 0 && stmt->labels.n == 0 ? NULL : build_group(f, stmt);
  case PROMELA_ATOMIC:
  case PROMELA_D_STEP:
    return build_group(f, stmt);
  case PROMELA_UNLESS:
    return build_unless(f, stmt);
  case PROMELA_FOR:
  case PROMELA_FOR_IN:
    return build_for(f, s, stmt);
  case PROMELA_SELECT:
    return build_select(f, s, stmt);
  case PROMELA_DECLARE:
    add_declarations(f, s, stmt);
    return NULL;
  case PROMELA_EXCLUSIVE:
    return NULL;
  case PROMELA_GOTO:
  case PROMELA_BREAK:
    return new_node(f, FLOW_GOTO, stmt);
  default:
    return new_node(f, FLOW_STEP, stmt);
  }
}

/* Labels and numbers a node from build_parts(), and appends it to the sequence. The loop made
 * for a for or select is not labelled here, except under --spin: set_loop_labels() has done
 * that. */
static void add(struct flow *f, struct flow_sequence *s, struct flow_node *node) {
  const struct promela_stmt *stmt = node->stmt;
  bool written_loop = node->kind != FLOW_CHOICE || !node->is_loop || stmt->kind == PROMELA_DO ||
                      f->model->as_spin;
  if (written_loop && node->kind != FLOW_UNLESS)
    set_labels(f, &stmt->labels, node);
  if (node->kind == FLOW_CHOICE) {
    add_choice(f, s, node);
  } else if (node->kind == FLOW_UNLESS) {
    add_unless(f, s, node);
  } else {
    number(f, node);
    append(f, s, node);
  }
}

/* Builds a nested sequence. One that yields no node gets a skip. */
static struct flow_sequence *build_sequence(struct flow *f,
                                            const struct promela_sequence *given) {
  struct flow_sequence *s = ARENA_NEW(f->arena, struct flow_sequence);
  for (uint32_t i = 0; i < given->n; i++)
    add_statement(f, s, given->at[i]);
  if (s->first == NULL)
    add_statement(f, s, synthetic_skip(f->arena, given->n > 0 ? given->at[0] : NULL));
  return finish_sequence(s);
}

/* Builds the nodes of the proctype's body, and an END node at its closing brace. */
void flow_build(struct flow *f) {
  assert(f->nodes.n == 0); /* labels keep their index in the flow, so it is built once */
  for (uint32_t i = 0; i < f->proctype->body.n; i++)
    add_statement(f, &f->body, f->proctype->body.at[i]);
  struct promela_stmt *brace = synthetic_skip(f->arena, NULL);
  brace->span = f->proctype->end;
  struct flow_node *end = new_node(f, FLOW_END, brace);
  end->flags = IR_VALID_END;
  number(f, end);
  append(f, &f->body, end);
  f->body.extent = end;
}
