/* labels.c - decides at which locations a process is at a label.
 *
 * A label marks the location before its statement. The boundary of a block is no step, so a
 * process in front of a block is also at the labels of its first statement. The converse does
 * not hold: a process passes the label of `L: { do … od }` once, like that of a call. The first
 * statement of an option is a location only if a goto or its own loop leads there.
 *
 * Spin keeps a block apart from the loop that it begins with, and moves the end, accept and
 * progress labels of an option's first statement to the next one; see `spin_flags`. For end and
 * progress labels that would hide errors. Accept labels are moved here too, since ignoring them
 * would hide cycles.
 */
#include "lang/promela/flow/flow.h"

#include "ir/ir.h"
#include "lang/promela/parse/remark.h"

static const char loop_remark[] = "a process in front of this block is at the label of its "
                                  "first loop; in Spin it is only after a round";

/* Whether `outer` is `node`, or a block that begins with it, possibly nested. */
static bool begins_with(const struct flow_node *outer, const struct flow_node *node) {
  while (outer != node && flow_is_block(outer))
    outer = flow_start(outer->parts.at[0]);
  return outer == node;
}

bool flow_is_at(const struct flow *f, const struct flow_node *location,
                const struct promela_label *label) {
  const struct flow_node *node = flow_labelled(f, label);
  if (node == NULL || !begins_with(location, node))
    return false;
  if (location == node || !node->is_loop)
    return true;
  return promela_record_departure(f->model, f->diag, location->stmt->span, loop_remark);
}

void flow_note_entry_label(const struct flow *f, const struct promela_label *label) {
  const struct flow_node *node = flow_labelled(f, label);
  if (node == NULL)
    return;
  while (node->kind == FLOW_GROUP && node->stmt->kind != PROMELA_ATOMIC) {
    node = flow_start(node->parts.at[0]);
    if (node->location != FLOW_UNREACHABLE)
      promela_remark(f->model, f->diag, label->span,
                     "as in Spin, this label marks only the entry of the block, and not the "
                     "return to its first statement",
                     "to mark both, put the label inside the braces");
  }
}

/* ---- end, accept and progress ---- */

/* Spin drops a step `false`, and its labels with it. */
static bool loses_labels(const struct flow *f, const struct flow_node *step) {
  return f->model->as_spin && step->spin_flags != 0 && flow_is_constant(step, 0);
}

static void mark_target(const struct flow *f, const struct flow_node *step) {
  if (!promela_record_revision(f->model, IR_REVISION_4, loses_labels(f, step)))
    step->to->spin_flags |= step->spin_flags;
}

/* Passes the flags of a choice's first steps on to their targets. */
static void mark_targets(const struct flow *f, const struct flow_node *choice) {
  for (uint32_t i = 0; i < choice->parts.n; i++) {
    const struct flow_node *option = flow_start(choice->parts.at[i]);
    if (flow_is_choice(option))
      mark_targets(f, option);
    else if (option->to != NULL)
      mark_target(f, option);
  }
}

/* A choice or block that begins an option passes its flags on to its own options. */
static void mark_options(const struct flow_node *choice, bool is_inner) {
  for (uint32_t i = 0; i < choice->parts.n; i++) {
    struct flow_node *option = flow_start(choice->parts.at[i]);
    if (is_inner)
      option->spin_flags |= choice->spin_flags;
    if (flow_is_choice(option))
      mark_options(option, true);
  }
}

static void find_spin_flags(const struct flow *f) {
  struct flow_node *const *node = f->nodes.at;
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    node[i]->spin_flags = node[i]->flags;
    if (!flow_is_block(node[i]) || node[i]->stmt->kind == PROMELA_UNLESS)
      continue;
    const struct flow_node *first = node[i]->parts.at[0]->first;
    while (first->kind == FLOW_UNLESS)
      first = first->parts.at[0]->first;
    node[i]->spin_flags |= first->spin_flags;
  }
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (flow_is_choice(node[i]))
      mark_options(node[i], false);
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (flow_is_choice(node[i]))
      mark_targets(f, node[i]);
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (node[i]->kind == FLOW_JOIN && node[i]->to != NULL)
      node[i]->to->spin_flags |= node[i]->spin_flags & IR_VALID_END;
}

/* ---- accept labels that open an option ---- */

/* The step that a process at this node takes without a choice and without waiting, or NULL. */
static const struct flow_node *certain_step(const struct flow_node *at) {
  const struct flow_node *step = at->edges.n == 1 ? at->edges.at[0].origin : NULL;
  if (step == NULL || step->kind == FLOW_DSTEP || step->kind == FLOW_END)
    return NULL;
  const enum promela_stmt_kind kind = step->stmt->kind;
  const bool never_waits = step->kind != FLOW_STEP || flow_is_assignment(step) ||
                           flow_is_constant(step, 1) || kind == PROMELA_ASSERT ||
                           kind == PROMELA_PRINTF || kind == PROMELA_PRINTM;
  return never_waits ? step : NULL;
}

/* The location after a step. As in Spin, which merges them, the certain steps that follow in an
 * atomic sequence of a process count as part of it. They may form a cycle. */
static struct flow_node *location_after(const struct flow *f, const struct flow_node *step) {
  const bool merges = f->proctype->kind != PROMELA_NEVER;
  for (uint32_t i = 0; merges && i < f->nodes.n && (step->status & FLOW_ATOMIC); i++) {
    const struct flow_node *next = certain_step(step->to);
    if (next == NULL)
      break;
    step = next;
  }
  return step->to;
}

/* As in Spin, a trace and the inside of a d_step have no accepting locations. */
static bool can_accept(const struct flow *f, const struct flow_node *node) {
  return node->dstep == NULL && f->proctype->kind != PROMELA_TRACE &&
         f->proctype->kind != PROMELA_NOTRACE;
}

/* Finds the locations that accept because of a label that opens an option or an escape. The
 * result is indexed by location. */
static bool *find_accepting(const struct flow *f) {
  bool *accepts = ARENA_ARRAY(f->arena, f->n_locations, bool);
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    const struct flow_node *node = f->nodes.at[i];
    if (node->kind != FLOW_CHOICE && node->kind != FLOW_UNLESS)
      continue;
    for (uint32_t k = node->kind == FLOW_UNLESS ? 1 : 0; k < node->parts.n; k++) {
      const struct flow_node *first = flow_start(node->parts.at[k]);
      if (!(first->flags & IR_ACCEPTING) || !can_accept(f, first))
        continue;
      for (uint32_t j = 0; j < first->edges.n; j++) {
        const struct flow_edge *e = &first->edges.at[j];
        if (e->escape == 0 && e->origin->is_executed)
          accepts[location_after(f, e->origin)->location] = true;
      }
    }
  }
  return accepts;
}

/* ---- all labels ---- */

/* Spin refuses a label at the start of a block or an unless, except on a loop. */
static bool is_refused_by_spin(const struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    const struct flow_node *node = f->nodes.at[i];
    if ((flow_is_block(node) || node->kind == FLOW_UNLESS) &&
        node->parts.at[0]->first->name != NULL)
      return true;
  }
  return false;
}

/* Reports an end, accept or progress label that marks no location, although its statement
 * is executed. Only a lost accept label can hide an error. The node's own edges come after
 * those of escapes. */
static void report_if_idle(const struct flow *f, const struct flow_label *l) {
  const struct flow_edges *edges = &l->node->edges;
  if (l->label->is_accept && can_accept(f, l->node))
    return;
  if (l->node->location != FLOW_UNREACHABLE || edges->n == 0 ||
      !edges->at[edges->n - 1].origin->is_executed)
    return;
  for (uint32_t i = 0; i < f->n_locations; i++)
    if (begins_with(f->location[i], l->node))
      return;
  if (!promela_is_new_remark(f->model, l->label->span, "idle"))
    return;
  diag_add(
      f->diag, diag_refusal(f->model->is_tolerant || !l->label->is_accept), l->label->span,
      "the label '%s' has no effect: it opens an option or escape, so no process stops at it",
      l->label->name);
  diag_hint(f->diag, "put it in front of the whole statement, or after the first step");
}

/* Whether the flags that Spin gives apply, because of --spin or a trail of an earlier version.
 */
static bool follows_spin(const struct flow *f) {
  const bool is_refused = is_refused_by_spin(f);
  bool follows = f->model->as_spin && !is_refused;
  for (uint32_t i = 0; i < f->n_locations && !follows; i++) {
    const struct flow_node *at = f->location[i];
    if (at->flags == at->spin_flags || at->dstep != NULL)
      continue;
    if ((at->flags & ~at->spin_flags) != 0 && !is_refused)
      (void)promela_record_departure(f->model, f->diag, at->stmt->span, loop_remark);
    follows = !promela_record_revision(f->model, IR_REVISION_3, true);
  }
  return follows;
}

void flow_mark_labels(struct flow *f) {
  find_spin_flags(f);
  for (uint32_t i = 0; i < f->nodes.n; i++) /* inner nodes are numbered first */
    if (flow_is_block(f->nodes.at[i]))
      f->nodes.at[i]->flags |= flow_start(f->nodes.at[i]->parts.at[0])->flags;
  const bool *accepts = find_accepting(f);
  const bool is_as_spin = follows_spin(f);
  for (uint32_t i = 0; i < f->nodes.n && is_as_spin; i++)
    f->nodes.at[i]->flags = f->nodes.at[i]->spin_flags;
  for (uint32_t i = 0; i < f->n_locations; i++) {
    const bool lacks_flag = accepts[i] && !(f->location[i]->flags & IR_ACCEPTING);
    if (promela_record_revision(f->model, IR_REVISION_4, lacks_flag))
      f->location[i]->flags |= IR_ACCEPTING;
  }
  for (uint32_t i = 0; i < f->labels.n; i++) {
    const struct flow_label *l = &f->labels.at[i];
    if (!promela_is_special(l->label))
      continue;
    flow_note_entry_label(f, l->label);
    if (!is_as_spin)
      report_if_idle(f, l);
  }
}
