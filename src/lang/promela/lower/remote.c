/* remote.c - lowers Promela expressions that depend on which processes are alive: P[1]@label,
 * P[1]:x, _nr_pr.
 *
 * A remote reference to a process that does not exist is false, or 0. A formula with a wrong
 * pid may then hold vacuously, so a pid that can never belong to the proctype causes a warning.
 */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

/* The proctype of the process with this pid in the initial state, or NULL. */
static const struct promela_proctype *initial_proctype(const struct promela_lower *l,
                                                       int32_t number) {
  for (uint32_t i = 0; i < l->model->proctypes.n; i++) {
    const struct promela_proctype *p = l->model->proctypes.at[i];
    if (l->frame[i].process == NULL)
      continue;
    if (number < (int32_t)p->n_active)
      return number < 0 ? NULL : p;
    number -= (int32_t)p->n_active;
  }
  return NULL;
}

static bool was_warned(const struct promela_lower *l, const struct promela_expr *e) {
  for (uint32_t i = 0; i < l->bad_pids.n; i++)
    if (l->bad_pids.at[i] == e)
      return true;
  return false;
}

/* Pids are reused after processes end, so a proctype that is run may get any pid except 0: the
 * process that runs it already exists. */
void lower_warn_of_bad_pid(struct promela_lower *l, const struct promela_expr *e,
                           const struct ir_expr *number) {
  if (number == NULL || number->kind != IR_CONST || was_warned(l, e))
    return;
  const int32_t k = number->value;
  const struct promela_proctype *first = initial_proctype(l, k);
  if (first == e->proctype || (e->proctype->is_run && k > 0 && k < (int32_t)IR_MAX_LIVE))
    return;
  *ARENA_PUSH(l->arena, &l->bad_pids) = e;
  diag_warning(l->diag, e->span, "process %d is never one of '%s': this is always %s", k,
               e->proctype->name, e->kind == PROMELA_REMOTE_LABEL ? "false" : "0");
  if (first != NULL)
    diag_hint(l->diag, "number %d is '%s'; those that are run get the numbers after it", k,
              first->name);
}

/* Also records the dead label for the verdict. */
void lower_warn_of_dead_label(struct promela_lower *l, const struct promela_expr *e) {
  if (was_warned(l, e))
    return;
  *ARENA_PUSH(l->arena, &l->bad_pids) = e;
  if (l->process == NULL)
    *ARENA_PUSH(l->arena, &l->ir.dead_labels) = (struct ir_dead_label){
        arena_printf(l->arena, "%s@%s", e->proctype->name, e->label->name), e->label->span,
        l->in_claim ? l->ir.claims.n : TS_NONE};
  diag_warning(l->diag, e->span, "no process can be at the label '%s': this is always false",
               e->label->name);
  diag_hint(l->diag, "the label is in dead code, or opens an option; then put it before the "
                     "'if' or 'do'");
}

/* Whether the process exists from the start and has no edge that ends it. `number` is its pid,
 * or NULL if the reference gives none. */
static bool is_always_alive(const struct promela_lower *l, const struct promela_proctype *p,
                            const struct ir_expr *number) {
  const struct ir_process *process = l->frame[p->index].process;
  if (process == NULL || p->n_active == 0)
    return false;
  for (uint32_t i = 0; i < process->n_edges; i++)
    if (process->edge[i].flags & IR_ENDS)
      return false;
  return number == NULL ||
         (number->kind == IR_CONST && initial_proctype(l, number->value) == p);
}

/* The result is (alive -> value : 0). value->a is the pid. */
struct ir_expr *lower_zero_unless_alive(struct promela_lower *l, const struct promela_expr *e,
                                        struct ir_expr *value) {
  const bool may_be_absent = !is_always_alive(l, e->proctype, value->a);
  if (!lower_record_revision(l, IR_REVISION_1, may_be_absent))
    return value;
  promela_remark(l->model, l->diag, e->span,
                 "in a formula or claim, this reads 0 while the process is not alive", NULL);
  struct ir_expr *choice = lower_new(l, IR_COND, e->span);
  choice->a = lower_new(l, IR_ALIVE, e->span);
  choice->a->process = value->process;
  choice->a->a = value->a;
  choice->b = value;
  choice->c = lower_constant(l, 0, e->span);
  return choice;
}

/* One compiled model serves the searches with and without a claim, so the count is a global
 * that the claim sets in the initial state. ir.changes lists the assignments of claims, and
 * `claim_start` is 1 + the index of the initial one. */
static void add_claim_count(struct promela_lower *l, struct span span) {
  static const struct ir_type bit = {.name = "bit", .bits = 1};
  l->claim_count = ARENA_NEW(l->arena, struct ir_variable);
  *l->claim_count =
      (struct ir_variable){.name = "_nr_claims", .span = span, .type = &bit, .length = 1};
  ir_add_variable(&l->ir, l->claim_count, NULL);
  struct ir_effect *set = ARENA_NEW(l->arena, struct ir_effect);
  *set = (struct ir_effect){.kind = IR_ASSIGN,
                            .span = span,
                            .target = lower_new(l, IR_VARIABLE, span),
                            .value = lower_constant(l, 1, span)};
  set->target->variable = l->claim_count;
  *ARENA_PUSH(l->arena, &l->ir.changes) = (struct ir_change){1, set};
  l->ir.claim_start = l->ir.changes.n;
}

struct ir_variable *lower_claim_count(struct promela_lower *l, struct span span) {
  if (!l->has_claim)
    return NULL;
  if (!l->model->as_spin)
    promela_remark(
        l->model, l->diag, span,
        "_nr_pr does not count the claim; Spin counts a never claim or formula as a process",
        "--spin counts it");
  else if (lower_record_revision(l, IR_REVISION_1, l->claim_count == NULL))
    add_claim_count(l, span);
  return l->claim_count;
}
