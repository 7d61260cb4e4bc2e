/* scan.c - finds the globals that are assigned or used, and the labels of remote references.
 *
 * A channel variable that is never assigned is a constant, so operations on it name their
 * channel directly. A never claim may assign only globals that no process uses, and a hidden
 * global that a claim reads must stay in the state. A label that a remote reference names must
 * be a control location, even if it is on a goto.
 */
#include "lang/lang.h"
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/parser.h"
#include "lang/promela/promela.h"

#include <string.h>

static void scan_expr(struct promela_lower *l, const struct promela_expr *e);

/* Records all labels of that name in the proctype as remotely referenced. */
static void mark_remote_label(struct promela_lower *l, const struct promela_proctype *p,
                              const char *name, uint32_t length) {
  struct flow *f = &l->frame[p->index].flow;
  for (uint32_t i = 0; i < p->labels.n; i++)
    if (strlen(p->labels.at[i]->name) == length &&
        memcmp(p->labels.at[i]->name, name, length) == 0)
      *ARENA_PUSH(l->arena, &f->remote) = p->labels.at[i];
}

/* Command-line conditions are parsed only after the automata are built. Every name after an @
 * is therefore treated as a possible label of any process. */
static void scan_text(struct promela_lower *l, const char *text) {
  for (const char *at = strchr(text, '@'); at != NULL; at = strchr(at, '@')) {
    at += 1 + strspn(at + 1, " \t");
    const size_t length = strspn(at, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_"
                                     "0123456789");
    for (uint32_t i = 0; i < l->model->proctypes.n; i++)
      mark_remote_label(l, l->model->proctypes.at[i], at, (uint32_t)length);
  }
}

static void scan_command_line(struct promela_lower *l, const char *text) {
  const struct source *expanded =
      promela_expand(l->model, source_make(l->arena, "", text, (uint32_t)strlen(text)));
  scan_text(l, text);
  if (strstr(text, "c_expr") != NULL)
    lower_note_c_names(l, strstr(text, "c_expr"));
  if (expanded != NULL)
    scan_text(l, expanded->text);
  for (uint32_t i = 0; i < l->model->lets.n; i++) {
    const struct promela_tokens *body = &l->model->lets.at[i]->body;
    scan_text(l, promela_join(l->model->tree, body->at, body->n, false));
  }
}

static void scan_exprs(struct promela_lower *l, const struct promela_exprs *list) {
  for (uint32_t i = 0; i < list->n; i++)
    scan_expr(l, list->at[i]);
}

static void scan_expr(struct promela_lower *l, const struct promela_expr *e) {
  if (e == NULL || (e->shared != NULL && e->shared->scanned_by == l))
    return;
  if (e->shared != NULL)
    e->shared->scanned_by = l;
  if (l->in_initially)
    lower_check_initially_expr(l, e);
  if (e->kind == PROMELA_REMOTE_LABEL && e->label != NULL)
    mark_remote_label(l, e->proctype, e->label->name, (uint32_t)strlen(e->label->name));
  if (e->kind == PROMELA_VARIABLE && e->variable != NULL && e->variable->owner == NULL)
    (l->in_claim ? l->used_by_claim : l->used)[e->variable->index] = true;
  if (e->kind == PROMELA_C_EXPR) {
    lower_note_c(l, e->text, e->span);
    lower_note_c(l, e->precondition, e->span);
  }
  scan_expr(l, e->a);
  scan_expr(l, e->b);
  scan_expr(l, e->c);
  scan_exprs(l, &e->arguments);
}

static void mark_assigned(struct promela_variable *v) {
  if (v->is_assigned)
    return;
  v->is_assigned = true;
  for (uint32_t i = 0; v->type.structure != NULL && i < v->type.structure->fields.n; i++)
    mark_assigned(v->type.structure->fields.at[i]);
}

/* Marks the variable or field `e` as assigned, and the global of which it is a part. */
static void scan_target(struct promela_lower *l, const struct promela_expr *e) {
  if (e == NULL || e->variable == NULL)
    return;
  if (l->in_initially)
    lower_check_initially_target(l, e);
  mark_assigned(e->variable);
  while (e->kind == PROMELA_FIELD)
    e = e->b;
  if (e->variable->owner == NULL)
    l->assigned[e->variable->index] = true;
}

static void scan_sequence(struct promela_lower *l, const struct promela_sequence *s,
                          bool is_idle);

static void scan_stmt(struct promela_lower *l, const struct promela_stmt *s, bool is_idle) {
  if (l->in_initially)
    lower_check_initially_stmt(l, s);
  scan_target(l, s->target);
  scan_expr(l, s->where);
  for (uint32_t i = 0; s->kind == PROMELA_RECEIVE && i < s->arguments.n; i++)
    scan_target(l, s->arguments.at[i]);
  scan_expr(l, s->target);
  scan_expr(l, s->a);
  scan_expr(l, s->b);
  scan_exprs(l, &s->arguments);
  if (s->kind == PROMELA_C_CODE) {
    lower_note_c(l, s->text, s->span);
    lower_note_c(l, s->precondition, s->span);
  }
  for (uint32_t i = 0; s->kind == PROMELA_DECLARE && i < s->variables.n; i++)
    scan_expr(l, s->variables.at[i]->initial);
  for (uint32_t i = 0; i < s->options.n; i++)
    scan_sequence(l, s->options.at[i], is_idle);
  scan_sequence(l, s->body, is_idle);
  scan_sequence(l, s->escape, is_idle);
}

static void scan_sequence(struct promela_lower *l, const struct promela_sequence *s,
                          bool is_idle) {
  for (uint32_t i = 0; s != NULL && i < s->n; i++) {
    const struct promela_stmt *stmt = s->at[i];
    is_idle = is_idle && stmt->labels.n == 0;
    scan_stmt(l, stmt, is_idle);
    is_idle |= lower_mark_idle(stmt->a, is_idle) && stmt->kind == PROMELA_EXPR;
  }
}

void lower_scan(struct promela_lower *l, const struct language_options *options) {
  l->assigned = ARENA_ARRAY(l->arena, l->model->globals.n, bool);
  l->used_by_claim = ARENA_ARRAY(l->arena, l->model->globals.n, bool);
  l->is_in_c = ARENA_ARRAY(l->arena, l->model->globals.n, bool);
  l->used = ARENA_ARRAY(l->arena, l->model->globals.n, bool);
  lower_note_c_globals(l);
  l->in_initially = l->model->initially != NULL;
  if (l->in_initially)
    scan_sequence(l, &l->model->initially->body, false);
  l->in_initially = false;
  for (uint32_t i = 0; i < options->n_conditions; i++)
    scan_command_line(l, options->condition[i]);
  for (uint32_t i = 0; i < options->n_formulas; i++)
    scan_command_line(l, options->formula[i]);
  for (uint32_t i = 0; i < options->n_goals; i++)
    scan_command_line(l, options->goal[i]);
  for (uint32_t i = 0; i < options->n_values && options->listing == LANGUAGE_VALUES; i++)
    scan_command_line(l, options->value[i]);
  for (uint32_t i = 0; i < l->model->proctypes.n; i++) {
    const struct promela_proctype *p = l->model->proctypes.at[i];
    l->in_claim = l->frame[i].process == NULL;
    for (uint32_t k = 0; k < p->n_parameters; k++)
      mark_assigned(p->variables.at[k]);
    scan_sequence(l, &p->body, false);
    scan_expr(l, p->provided);
  }
  l->in_claim = true;
  for (uint32_t i = 0; i < l->model->formulas.n; i++) {
    scan_expr(l, l->model->formulas.at[i]->formula);
    lower_mark_idle(l->model->formulas.at[i]->formula, false);
  }
  l->in_claim = false;
  lower_note_c_hidden(l);
}
