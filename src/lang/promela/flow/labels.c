/* labels.c - decides at which locations a process is at a label.
 *
 * A label marks the location before its statement. The boundary of a block is no step, so a
 * process in front of a block is also at the labels of its first statement. For plain braces
 * and inlines the converse holds too: in `L: { do … od }`, the loop's head is at L. The first
 * statement of an option is a location only if a goto or its own loop leads there.
 *
 * Spin keeps a block apart from the loop that it begins with, and moves the end, accept and
 * progress labels of an option's first statement to the next one. `spin_flags` holds the
 * result.
 */
#include "lang/promela/flow/flow.h"

#include "ir/ir.h"
#include "lang/promela/parse/remark.h"

static const char loop_remark[] = "a block and the statement that it begins with are at the "
                                  "same labels; in Spin they are not";

static bool is_block(const struct flow_node *node) {
  return node->kind == FLOW_GROUP || node->kind == FLOW_DSTEP;
}

/* The GROUP around a labelled unless stands for the braces or the atomic of its body. */
static bool is_plain_block(const struct flow_node *node) {
  const struct promela_stmt *stmt = node->stmt;
  return node->kind == FLOW_GROUP &&
         (stmt->kind == PROMELA_UNLESS ? stmt->body->at[0] : stmt)->kind == PROMELA_BLOCK;
}

/* Whether `outer` is `node`, or begins with it within blocks that `enters` accepts. */
static bool begins_with(const struct flow_node *outer, const struct flow_node *node,
                        bool (*enters)(const struct flow_node *)) {
  while (outer != node && enters(outer))
    outer = flow_start(outer->parts.at[0]);
  return outer == node;
}

bool flow_is_at(const struct flow *f, const struct flow_node *location,
                const struct promela_label *label) {
  const struct flow_node *node = flow_labelled(f, label);
  if (node == NULL)
    return false;
  const bool is_before = begins_with(location, node, is_block);
  if (is_before && (location == node || !node->is_loop))
    return true;
  return (is_before || begins_with(node, location, is_plain_block)) &&
         promela_departs(f->model, f->diag, label->span, loop_remark);
}

/* ---- end, accept and progress ---- */

/* Inner nodes are numbered first, so the first pass goes outwards and the second inwards. */
static void share_flags(const struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (is_block(f->nodes.at[i]))
      f->nodes.at[i]->flags |= flow_start(f->nodes.at[i]->parts.at[0])->flags;
  for (uint32_t i = f->nodes.n; i-- > 0;)
    if (is_plain_block(f->nodes.at[i]))
      flow_start(f->nodes.at[i]->parts.at[0])->flags |= f->nodes.at[i]->flags;
}

/* Passes the flags of a choice's first steps on to their targets. */
static void mark_targets(const struct flow_node *choice) {
  for (uint32_t i = 0; i < choice->parts.n; i++) {
    const struct flow_node *option = flow_start(choice->parts.at[i]);
    if (flow_is_choice(option))
      mark_targets(option);
    else if (option->to != NULL)
      option->to->spin_flags |= option->spin_flags;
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
    if (!is_block(node[i]) || node[i]->stmt->kind == PROMELA_UNLESS)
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
      mark_targets(node[i]);
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (node[i]->kind == FLOW_JOIN && node[i]->to != NULL)
      node[i]->to->spin_flags |= node[i]->spin_flags & IR_VALID_END;
}

/* Spin refuses a label at the start of a block or an unless, except on a loop. */
static bool is_refused_by_spin(const struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    const struct flow_node *node = f->nodes.at[i];
    if ((is_block(node) || node->kind == FLOW_UNLESS) && node->parts.at[0]->first->name != NULL)
      return true;
  }
  return false;
}

static void warn_of_idle_label(const struct flow *f, const struct flow_label *l) {
  for (uint32_t i = 0; i < f->n_locations; i++)
    if (begins_with(f->location[i], l->node, is_block) ||
        begins_with(l->node, f->location[i], is_plain_block))
      return;
  if (!promela_is_new_remark(f->model, l->label->span, "idle"))
    return;
  diag_warning(f->diag, l->label->span,
               "the label '%s' has no effect: it opens an option, so no process stops at it",
               l->label->name);
  diag_hint(f->diag, "put it before the 'if' or 'do', or after the option's first statement");
}

void flow_mark_labels(struct flow *f) {
  const bool is_refused = is_refused_by_spin(f);
  bool follows_spin = f->model->as_spin && !is_refused;
  find_spin_flags(f);
  share_flags(f);
  for (uint32_t i = 0; i < f->n_locations && !follows_spin; i++) {
    const struct flow_node *at = f->location[i];
    if (at->flags != at->spin_flags && at->dstep == NULL)
      follows_spin = !promela_revised(f->model);
    if ((at->flags & ~at->spin_flags) != 0 && at->dstep == NULL && !is_refused)
      (void)promela_departs(f->model, f->diag, at->stmt->span, loop_remark);
  }
  for (uint32_t i = 0; i < f->nodes.n && follows_spin; i++)
    f->nodes.at[i]->flags = f->nodes.at[i]->spin_flags;
  for (uint32_t i = 0; i < f->labels.n && !follows_spin; i++)
    if (f->labels.at[i].label->opens_option && promela_is_special(f->labels.at[i].label))
      warn_of_idle_label(f, &f->labels.at[i]);
}
