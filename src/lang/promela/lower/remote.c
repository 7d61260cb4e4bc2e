/* remote.c - lowers Promela expressions that depend on which processes are alive: P[1]@label,
 * P[1]:x, _nr_pr.
 *
 * A remote reference to a process that does not exist is false, or 0. A formula with a wrong
 * pid would then check nothing, so a pid that can never belong to the proctype is refused.
 */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/evaluate.h"
#include "lang/promela/parse/expr_text.h"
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

/* ---- the numbers of processes ---- */

void lower_check_own(struct promela_lower *l, const struct promela_expr *constant) {
  if (constant->text == NULL || l->model->is_tolerant || l->in_omitted_claim ||
      l->has_own_error)
    return;
  l->has_own_error = true;
  diag_error(l->diag, constant->span,
             "'%s' refers to the current process, and a formula or claim has none",
             constant->text);
  diag_hint(l->diag, "write the condition for each process, with its number");
}

/* True if `e` is a constant with this truth value. */
static bool is_always(const struct promela_expr *e, bool truth) {
  int32_t value;
  return promela_evaluate(e, PROMELA_NO_PID, &value) && (value != 0) == truth;
}

/* A model of any size may guard the numbers that small sizes lack: N > 2 -> P[2]@done. */
bool lower_mark_idle(struct promela_expr *e, bool is_idle) {
  if (e == NULL)
    return false;
  struct promela_shared *s = e->shared; /* it is idle only if all its uses are */
  e->is_idle = is_idle;
  if (s != NULL && s->is_marked && (is_idle || !s->is_idle))
    return false;
  if (s != NULL) {
    s->is_marked = true;
    s->is_idle = is_idle;
  }
  if (e->kind == PROMELA_AND || e->kind == PROMELA_OR || e->kind == PROMELA_IMPLIES)
    is_idle = is_idle || is_always(e->a, e->kind == PROMELA_OR) ||
              is_always(e->b, e->kind != PROMELA_AND);
  const bool is_choice = e->kind == PROMELA_COND;
  lower_mark_idle(e->a, is_idle);
  lower_mark_idle(e->b, is_idle || (is_choice && is_always(e->a, false)));
  lower_mark_idle(e->c, is_idle || (is_choice && is_always(e->a, true)));
  for (uint32_t i = 0; i < e->arguments.n; i++)
    lower_mark_idle(e->arguments.at[i], is_idle);
  return is_always(e, false);
}

void lower_note_pid(struct promela_lower *l, const struct promela_expr *e,
                    const struct ir_expr *number) {
  if (number == NULL || e->is_idle || l->in_omitted_claim || e->a->text != NULL)
    return;
  if (number->kind != IR_CONST) {
    *ARENA_PUSH(l->arena, &l->pids) = (struct lower_pid){
        .reference = e, .reader = l->created != NULL ? l->created : l->process};
    return;
  }
  if (initial_proctype(l, number->value) == e->proctype)
    return;
  for (uint32_t i = 0; i < l->pids.n; i++)
    if (l->pids.at[i].reference->proctype == e->proctype && l->pids.at[i].is_constant &&
        l->pids.at[i].number == number->value)
      return;
  *ARENA_PUSH(l->arena, &l->pids) =
      (struct lower_pid){.reference = e, .is_constant = true, .number = number->value};
}

/* The process that evaluates an index. */
struct reader {
  const struct promela_model *model;
  int32_t pid;
};

static struct ir_range values_of(struct reader, const struct promela_expr *, uint32_t depth);

/* A local that nothing assigns keeps its initial value, as in `byte other = 1 - _pid`. */
static struct ir_range values_of_variable(struct reader r, const struct promela_variable *v,
                                          uint32_t depth) {
  const struct ir_range all =
      ir_type_range(&(struct ir_type){.bits = v->type.bits, .is_signed = v->type.is_signed});
  if (v->owner == NULL || v->is_assigned || v->initial == NULL || r.model->uses_c_code)
    return all;
  const struct ir_range first = values_of(r, v->initial, depth + 1);
  const int32_t stored = ir_truncate(first.low, v->type.bits, v->type.is_signed);
  if (first.low == first.high)
    return (struct ir_range){stored, stored};
  return first.low >= all.low && first.high <= all.high ? first : all;
}

/* Bounds on the value of an index. */
static struct ir_range values_of(struct reader r, const struct promela_expr *e,
                                 uint32_t depth) {
  enum { MAX_DEPTH = 8 };
  const enum ir_expr_kind op = promela_operator(e);
  int32_t value;
  if (promela_evaluate(e, r.pid, &value))
    return (struct ir_range){value, value};
  if (depth < MAX_DEPTH && (e->kind == PROMELA_VARIABLE || e->kind == PROMELA_FIELD))
    return values_of_variable(r, e->variable, depth);
  if (depth >= MAX_DEPTH || !ir_is_operator(op) || op == IR_COND)
    return ir_type_range(NULL);
  const struct ir_range a = values_of(r, e->a, depth + 1);
  const struct ir_range b = e->b == NULL ? a : values_of(r, e->b, depth + 1);
  if (a.low == a.high && b.low == b.high && ir_fold(op, a.low, b.low, &value))
    return (struct ir_range){value, value};
  return ir_range_of_operator(op, a, b);
}

static const bool *possible_pids(struct promela_lower *l, const struct ir_process *p) {
  if (l->possible_pids == NULL)
    l->possible_pids = ARENA_ARRAY(l->arena, l->ir.n_processes, const bool *);
  if (l->possible_pids[p->index] == NULL)
    l->possible_pids[p->index] = ir_possible_pids(&l->ir, p);
  return l->possible_pids[p->index];
}

static bool has_any(const bool *possible, struct ir_range r) {
  for (int32_t pid = MAX_OF(r.low, 0); pid <= MIN_OF(r.high, (int32_t)IR_MAX_LIVE - 1); pid++)
    if (possible[pid])
      return true;
  return false;
}

/* False if the index is evaluated, and never has one of the possible values. */
static bool may_match(struct promela_lower *l, struct lower_pid pid, const bool *possible) {
  const struct promela_expr *index = pid.reference->a;
  if (pid.is_constant)
    return has_any(possible, (struct ir_range){pid.number, pid.number});
  if (pid.reader == NULL)
    return has_any(possible, values_of((struct reader){l->model, PROMELA_NO_PID}, index, 0));
  const bool *own = possible_pids(l, pid.reader);
  for (int32_t i = 0; i < (int32_t)IR_MAX_LIVE; i++)
    if (own[i] && has_any(possible, values_of((struct reader){l->model, i}, index, 0)))
      return true;
  return !has_any(own, ir_type_range(NULL));
}

/* As in "1, 2 and 5 to 9"; empty if there are none. */
static const char *list_pids(struct arena *arena, const bool *possible) {
  const char *text = "", *last = "";
  for (uint32_t first = 0, end; first < IR_MAX_LIVE; first = end) {
    end = first + 1;
    if (!possible[first])
      continue;
    while (end < IR_MAX_LIVE && possible[end])
      end++;
    if (end - first == 2)
      end--;
    text = arena_printf(arena, "%s%s%s", text, *text == '\0' ? "" : ", ", last);
    last = end - first == 1 ? arena_printf(arena, "%u", first)
                            : arena_printf(arena, "%u to %u", first, end - 1);
  }
  return arena_printf(arena, "%s%s%s", text, *text == '\0' ? "" : " and ", last);
}

static void report_pid(struct promela_lower *l, struct lower_pid pid, const bool *possible) {
  const struct promela_expr *e = pid.reference;
  const char *name = e->proctype->name, *numbers = list_pids(l->arena, possible);
  diag_add(l->diag, diag_refusal(l->model->is_tolerant), e->span,
           "process %s is never one of '%s'",
           pid.is_constant ? arena_printf(l->arena, "%d", pid.number)
                           : promela_expr_text(l->arena, e->a),
           name);
  if (*numbers == '\0')
    diag_hint(l->diag, "no '%s' is ever started: make it active, or run it", name);
  else
    diag_hint(l->diag,
              "all processes are numbered together, as they start; '%s' can only have %s", name,
              numbers);
}

void lower_check_pids(struct promela_lower *l) {
  for (; l->n_checked_pids < l->pids.n; l->n_checked_pids++) {
    const struct lower_pid pid = l->pids.at[l->n_checked_pids];
    const bool *possible = possible_pids(l, l->frame[pid.reference->proctype->index].process);
    if (!may_match(l, pid, possible))
      report_pid(l, pid, possible);
  }
}

/* ---- labels, variables and counts ---- */

/* Also records the dead label for the verdict. */
void lower_warn_of_dead_label(struct promela_lower *l, const struct promela_expr *e) {
  for (uint32_t i = 0; i < l->dead_references.n; i++)
    if (l->dead_references.at[i] == e)
      return;
  *ARENA_PUSH(l->arena, &l->dead_references) = e;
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
