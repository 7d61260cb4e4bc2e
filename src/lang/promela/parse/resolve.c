/* resolve.c - resolves Promela's forward references: gotos at the end of their proctype, and
 * run, P[i]@label and P[i]:x at the end of the model.
 *
 * A label belongs to its block and, inside an inline, to the call, so an inline with a label
 * may be called twice. A goto searches its own call first, starting with the enclosing blocks,
 * then the enclosing calls, then the whole proctype. A remote reference prefers what the
 * proctype itself declares to what its inlines do.
 */
#include "lang/promela/parse/locals.h"
#include "lang/promela/parse/parser.h"
#include "lang/promela/parse/remark.h"

#include <assert.h>
#include <string.h>

/* The last label of that name in this proctype and inline call, or NULL. */
static struct promela_label *last_label(const struct promela_name *name,
                                        const struct promela_proctype *owner,
                                        const struct promela_call *call) {
  for (uint32_t i = name->labels.n; i-- > 0;) {
    struct promela_label *label = name->labels.at[i];
    if (label->owner == owner && label->call == call)
      return label;
  }
  return NULL;
}

static struct promela_label *label_in_block(const struct promela_name *name,
                                            const struct promela_proctype *owner,
                                            const struct promela_call *call, uint32_t block) {
  for (uint32_t i = 0; i < name->labels.n; i++) {
    struct promela_label *label = name->labels.at[i];
    if (label->owner == owner && label->call == call && label->block == block)
      return label;
  }
  return NULL;
}

/* Returns false after reporting a duplicate in the same block. A label of the same name in
 * another block only causes a warning. */
static bool check_label(struct promela_parser *p, const struct promela_name *name,
                        struct promela_position position, uint32_t block) {
  const struct promela_label *old = label_in_block(name, p->proctype, position.call, block);
  if (old != NULL) {
    if (promela_soft_error(p, position, "label '%s' is declared twice", name->text))
      diag_add(p->diag, DIAG_NOTE, old->span, "the first one");
    return false;
  }
  old = last_label(name, p->proctype, position.call);
  if (old != NULL) {
    diag_warning(p->diag, position.span, "another block of this process has a label '%s', too",
                 name->text);
    diag_add(p->diag, DIAG_NOTE, old->span, "the other one");
  }
  return true;
}

/* Declares a label of `stmt` in the innermost block. Returns NULL after reporting a
 * duplicate. */
struct promela_label *promela_declare_label(struct promela_parser *p, struct promela_name *name,
                                            struct promela_position position,
                                            struct promela_stmt *stmt) {
  const uint32_t block = p->scopes.at[p->scopes.n - 1].block;
  if (!check_label(p, name, position, block))
    return NULL;
  struct promela_label *label = ARENA_NEW(p->arena, struct promela_label);
  *label = (struct promela_label){.name = name->text,
                                  .span = position.span,
                                  .call = position.call,
                                  .owner = p->proctype,
                                  .stmt = stmt,
                                  .d_step = p->d_step,
                                  .block = block,
                                  .is_end = strncmp(name->text, "end", 3) == 0,
                                  .is_accept = strncmp(name->text, "accept", 6) == 0,
                                  .is_progress = strncmp(name->text, "progress", 8) == 0};
  *ARENA_PUSH(p->arena, &name->labels) = label;
  *ARENA_PUSH(p->arena, &p->proctype->labels) = label;
  return label;
}

/* Finds the goto's label within one inline call: that of the innermost enclosing block that has
 * one, or else the last one, as in Spin. */
static struct promela_label *label_for(const struct promela_jump *jump,
                                       const struct promela_proctype *owner,
                                       const struct promela_call *call) {
  for (uint32_t i = 0; i < jump->n_blocks; i++) {
    struct promela_label *label = label_in_block(jump->name, owner, call, jump->block[i]);
    if (label != NULL)
      return label;
  }
  return last_label(jump->name, owner, call);
}

/* The first label of the proctype with this name, or NULL. With
 * `only_own`, those of inlines do not count. */
static struct promela_label *first_label(const struct promela_name *name,
                                         const struct promela_proctype *owner, bool only_own) {
  for (uint32_t i = 0; i < name->labels.n; i++) {
    struct promela_label *label = name->labels.at[i];
    if (label->owner == owner && !(only_own && label->call != NULL))
      return label;
  }
  return NULL;
}

/* The goto's label in this call of an inline, or else in the innermost caller that has one. */
static struct promela_label *label_of_callers(const struct promela_jump *jump,
                                              const struct promela_proctype *owner,
                                              const struct promela_call *call) {
  struct promela_label *label = label_for(jump, owner, call);
  return label != NULL || call == NULL ? label : label_of_callers(jump, owner, call->outer);
}

uint32_t promela_home(struct promela_parser *p, struct promela_name *name) {
  for (uint32_t i = 1; i < p->scopes.n && name->home_owner == p->proctype; i++)
    if (p->scopes.at[i].block == name->home)
      return name->home;
  name->home_owner = p->proctype;
  name->home = p->scopes.at[p->scopes.n - 1].block;
  return name->home;
}

/* Spin takes the last label with the goto's home, or else the first whose home encloses the
 * goto, or else the last. */
static struct promela_label *label_in_spin(const struct promela_jump *jump,
                                           const struct promela_proctype *owner) {
  struct promela_label *found = NULL;
  for (uint32_t i = jump->name->labels.n; i-- > 0;) {
    struct promela_label *label = jump->name->labels.at[i];
    if (label->owner != owner)
      continue;
    if (label->home == jump->home)
      return label;
    for (uint32_t k = 0; k < jump->n_blocks; k++)
      found = found == NULL || label->home == jump->block[k] ? label : found;
  }
  return found;
}

/* Two calls of an inline have their labels at one place, so the calls tell them apart. */
static struct promela_namesakes places_of(const struct promela_label *a,
                                          const struct promela_label *b) {
  struct promela_namesakes two = {.meant = a->span, .other = b->span};
  for (const struct promela_call *x = a->call, *y = b->call;
       x != NULL && y != NULL && two.meant.begin == two.other.begin; x = x->outer, y = y->outer)
    two = (struct promela_namesakes){.meant = x->span, .other = y->span};
  return two;
}

/* The target of a goto, for which the manual gives `label`. */
static struct promela_label *choose_label(struct promela_parser *p,
                                          const struct promela_jump *jump,
                                          struct promela_label *label) {
  struct promela_label *other = label_in_spin(jump, p->proctype);
  const bool differs = other != label && other->d_step == jump->d_step;
  if (differs)
    promela_remark(p->model, p->diag, jump->position.span,
                   "Spin and --spin take another label of this name, or that of another call",
                   NULL);
  else
    other =
        label->call == NULL ? NULL : label_of_callers(jump, p->proctype, label->call->outer);
  if (other == NULL || other == label)
    return label;
  const bool follows =
      promela_record_revision(p->model, IR_REVISION_3, differs && p->model->as_spin);
  promela_warn_of_ambiguity(
      p, jump->position.span,
      arena_printf(p->arena, "this process has several labels '%s'", label->name),
      follows ? places_of(other, label) : places_of(label, other));
  return follows ? other : label;
}

static void report_unknown(struct promela_parser *p, const struct promela_jump *jump) {
  if (!promela_soft_error(p, jump->position, "there is no label '%s' in this process",
                          jump->name->text))
    return;
  if (jump->name->labels.n > 0) {
    promela_hint(p, "proctype '%s' has one, but a goto stays in its process",
                 jump->name->labels.at[0]->owner->name);
    return;
  }
  const struct promela_label_list *labels = &p->proctype->labels;
  const char **names = ARENA_ARRAY(p->arena, labels->n + 1, const char *);
  for (uint32_t i = 0; i < labels->n; i++)
    names[i] = labels->at[i]->name;
  const char *other = diag_closest(jump->name->text, names, labels->n);
  if (other != NULL)
    promela_hint(p, "did you mean '%s'?", other);
}

/* Whether the statement has an end, accept or progress label. Such a label makes even a goto a
 * control location. */
static bool has_special_label(const struct promela_stmt *stmt) {
  for (uint32_t i = 0; i < stmt->labels.n; i++)
    if (promela_is_special(stmt->labels.at[i]))
      return true;
  return false;
}

/* Reports a cycle of gotos that leads back to this one. The walk is bounded, because it may
 * enter a cycle that does not contain this goto. flow/link.c finds longer cycles. */
static void check_cycle(struct promela_parser *p, const struct promela_jump *jump) {
  const struct promela_stmt *at = jump->stmt;
  for (uint32_t i = 0; i < 1000; i++) {
    if (at->kind != PROMELA_GOTO || at->label == NULL)
      return;
    at = at->label->stmt;
    if (has_special_label(at))
      return;
    if (at == jump->stmt) {
      promela_soft_error(p, jump->position,
                         "this goto leads back to itself: nothing is ever done");
      return;
    }
  }
}

/* Gives each goto of the current proctype its label, and rejects jumps into or out of a
 * d_step. */
void promela_resolve_jumps(struct promela_parser *p) {
  for (uint32_t i = 0; i < p->jumps.n; i++) {
    const struct promela_jump *jump = &p->jumps.at[i];
    struct promela_label *label = label_of_callers(jump, p->proctype, jump->position.call);
    if (label == NULL)
      label = first_label(jump->name, p->proctype, false);
    if (label == NULL) {
      report_unknown(p, jump);
      continue;
    }
    label = choose_label(p, jump, label);
    assert(jump->stmt->kind == PROMELA_GOTO && label->owner == p->proctype);
    label->is_used = true;
    jump->stmt->label = label;
    const struct promela_stmt *d_step = label->d_step;
    if (d_step == jump->d_step)
      continue;
    if (promela_soft_error(p, jump->position,
                           d_step != NULL ? "a goto cannot jump into a d_step"
                                          : "a goto cannot jump out of a d_step"))
      promela_hint(p,
                   "a d_step is one step: it is entered at its beginning and left at its end");
  }
  for (uint32_t i = 0; i < p->jumps.n; i++)
    check_cycle(p, &p->jumps.at[i]);
  p->jumps.n = 0;
}

/* ---- at the end of the model ---- */

static uint32_t argument_scalars(const struct promela_exprs *list) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < list->n; i++)
    n += promela_count_scalars(&list->at[i]->type);
  return n;
}

/* Finds the proctype of a run, and checks the number of arguments, with structs flattened. */
static void resolve_run(struct promela_parser *p, const struct promela_fixup *fixup) {
  struct promela_proctype *proctype = fixup->name->proctype;
  if (proctype == NULL || proctype->kind != PROMELA_PROCTYPE) {
    if (promela_soft_error(p, fixup->position, "there is no proctype '%s'",
                           fixup->name->text)) {
      const char **names = ARENA_ARRAY(p->arena, p->model->proctypes.n + 1, const char *);
      for (uint32_t i = 0; i < p->model->proctypes.n; i++)
        names[i] = p->model->proctypes.at[i]->name;
      const char *other = diag_closest(fixup->name->text, names, p->model->proctypes.n);
      if (other != NULL)
        promela_hint(p, "did you mean '%s'?", other);
    }
    return;
  }
  uint32_t wanted = 0;
  for (uint32_t i = 0; i < proctype->n_parameters; i++)
    wanted += promela_count_scalars(&proctype->variables.at[i]->type);
  fixup->expr->proctype = proctype;
  proctype->is_run = true;
  promela_warn_of_arguments(p, fixup->expr);
  const uint32_t n = argument_scalars(&fixup->expr->arguments);
  if (n != wanted &&
      promela_soft_error(p, fixup->position, "proctype '%s' takes %u argument%s, not %u",
                         proctype->name, wanted, wanted == 1 ? "" : "s", n))
    diag_add(p->diag, DIAG_NOTE, proctype->span, "declared here");
}

/* Sets the label of P@label to the first that it means. */
static void resolve_label(struct promela_parser *p, const struct promela_fixup *fixup) {
  struct promela_expr *e = fixup->expr;
  const struct promela_name *name = fixup->name;
  struct promela_label *own = first_label(name, e->proctype, true);
  e->label = own != NULL && !p->model->as_spin ? own : first_label(name, e->proctype, false);
  if (e->label == NULL) {
    promela_soft_error(p, fixup->position, "proctype '%s' has no label '%s'", e->proctype->name,
                       name->text);
    return;
  }
  const struct promela_label *other = NULL;
  for (uint32_t i = 0; i < name->labels.n; i++) {
    struct promela_label *label = name->labels.at[i];
    if (label->owner != e->proctype)
      continue;
    label->is_used = true;
    if (label->call != e->label->call && label->span.begin != e->label->span.begin)
      other = label;
  }
  if (other == NULL)
    return;
  const bool is_each = own == NULL && !p->model->as_spin;
  promela_warn_of_ambiguity(
      p, fixup->position.span,
      own != NULL ? arena_printf(p->arena, "both '%s' and an inline have a label '%s'",
                                 e->proctype->name, name->text)
                  : arena_printf(p->arena, "several inlines have a label '%s'", name->text),
      (struct promela_namesakes){e->label->span, other->span, is_each});
}

static struct promela_variable *remote_variable(struct promela_parser *p,
                                                const struct promela_fixup *fixup) {
  const struct promela_proctype *owner = fixup->expr->proctype;
  struct promela_variable *meant = promela_local_named(p->model, owner, fixup->name->text);
  for (uint32_t i = 0; meant != NULL && i < owner->variables.n; i++) {
    const struct promela_variable *other = owner->variables.at[i];
    if (other != meant && strcmp(other->name, meant->name) == 0)
      promela_warn_of_ambiguity(
          p, fixup->position.span,
          arena_printf(p->arena, "'%s' has several variables '%s'", owner->name, meant->name),
          (struct promela_namesakes){.meant = meant->span, .other = other->span});
  }
  return meant;
}

/* Resolves P[i]@label or P[i]:x, where e->a is i and e->b is x with its index in e->b->a.
 * P[i]:_p is Spin's name for pc_value(i). */
static void resolve_remote(struct promela_parser *p, const struct promela_fixup *fixup) {
  struct promela_expr *e = fixup->expr;
  const struct promela_proctype *proctype = e->proctype;
  if (e->kind == PROMELA_REMOTE_LABEL) {
    resolve_label(p, fixup);
    return;
  }
  if (strcmp(fixup->name->text, "_p") == 0 && e->a != NULL && e->b->a == NULL) {
    e->kind = PROMELA_PC_VALUE;
    e->b = NULL;
    p->model->uses_pc_value = true;
    if (p->model->status_use.source == NULL)
      p->model->status_use = e->span;
    return;
  }
  if (strcmp(fixup->name->text, "_pid") == 0 && e->b->a == NULL) {
    e->b->kind = PROMELA_PID_VALUE;
    e->type = (struct promela_type){.base = PROMELA_BYTE, .bits = 8};
    return;
  }
  const struct promela_variable *variable = e->b->variable = remote_variable(p, fixup);
  if (variable == NULL) {
    promela_soft_error(p, fixup->position, "proctype '%s' has no variable '%s'", proctype->name,
                       fixup->name->text);
    return;
  }
  e->type = e->b->type = variable->type;
  if (e->is_part && (e->b->a == NULL || 1 + e->b->arguments.n < variable->n_dimensions))
    return;
  if (variable->is_array && e->b->a == NULL)
    promela_soft_error(p, fixup->position, "the array '%s' needs an index here",
                       variable->name);
  else if (!variable->is_array && e->b->a != NULL)
    promela_soft_error(p, fixup->position, "'%s' is not an array", variable->name);
  else if (variable->is_array)
    promela_check_indices(p, e->b);
}

/* Where the proctype of a remote reference declares this name; without a source if nowhere. */
static struct span remote_declaration(const struct promela_expr *e,
                                      const struct promela_name *name) {
  if (e->kind == PROMELA_REMOTE_LABEL) {
    const struct promela_label *label = first_label(name, e->proctype, false);
    return label != NULL ? label->span : (struct span){0};
  }
  const struct promela_variable *v = promela_local_named(NULL, e->proctype, name->text);
  return v != NULL ? v->span : (struct span){0};
}

/* As in Spin, an argument replaces its parameter after `@` and `:` too. */
static void warn_of_replaced_name(struct promela_parser *p, const struct promela_fixup *fixup) {
  const struct span at = fixup->replaces->own;
  const struct promela_name *written =
      promela_intern(p, at.source->text + at.begin, at.end - at.begin);
  const struct promela_namesakes two = {.meant = remote_declaration(fixup->expr, fixup->name),
                                        .other = remote_declaration(fixup->expr, written)};
  if (written != fixup->name && two.meant.source != NULL && two.other.source != NULL)
    promela_warn_of_ambiguity(
        p, at,
        arena_printf(p->arena, "'%s' is both a name in '%s' and a parameter of this inline",
                     written->text, fixup->expr->proctype->name),
        two);
}

/* A binder has taken the pids of the active instances. */
static void check_range(struct promela_parser *p, const struct promela_fixup *fixup) {
  const struct promela_proctype *proctype = fixup->name->proctype;
  if (proctype != NULL && proctype->is_run) {
    if (promela_soft_error(
            p, fixup->position,
            "'in' needs a proctype whose instances are all active, but '%s' is run",
            proctype->name))
      promela_hint(p, "name the pids instead: (i : first .. last)");
  } else if (fixup->name->n_pids == 0 && !p->model->no_suspects) {
    diag_warning(p->diag, fixup->position.span,
                 "this range has no values: '%s' has no instances", fixup->name->text);
  }
}

void promela_resolve_fixups(struct promela_parser *p) {
  for (uint32_t i = 0; i < p->fixups.n; i++) {
    if (p->fixups.at[i].expr == NULL)
      continue;
    if (p->fixups.at[i].expr->kind == PROMELA_RUN)
      resolve_run(p, &p->fixups.at[i]);
    else
      resolve_remote(p, &p->fixups.at[i]);
    if (p->fixups.at[i].replaces != NULL)
      warn_of_replaced_name(p, &p->fixups.at[i]);
  }
  for (uint32_t i = 0; i < p->fixups.n; i++)
    if (p->fixups.at[i].expr == NULL)
      check_range(p, &p->fixups.at[i]);
}
