/* propagate.c - constant propagation over the variables that only one process accesses.
 *
 * A variable that is known at a location is no part of the state there: a renaming gives it the
 * value that it has in the new process, at the new location. That one rule covers an id passed
 * as a parameter, a loop counter between its loops, and the zero of a dead variable, which must
 * not be taken for id 0. Each edge is followed alone, for any values of the other variables.
 */
#include "ir/symmetry/machine.h"

static struct ir_value value_now(struct machine *m, uint32_t index) {
  const uint32_t term = m->value[m->self->tracked.at[index]];
  if (term == TERM_NONE)
    return m->known == NULL ? ir_unknown : m->known[index];
  const struct term x = term_at(m->terms, term);
  return x.kind == TERM_CONST ? (struct ir_value){x.value, true} : ir_unknown;
}

/* Joins the machine's state into a location. True if that changed it. */
static bool arrive(struct machine *m, struct node *node) {
  const uint32_t n = m->self->tracked.n;
  const bool is_first = !node->is_reached;
  bool changes = is_first;
  terms_spend(m->terms, 1 + n / 2);
  if (is_first)
    node->known = ARENA_ARRAY(m->network->arena, n + (size_t)1, struct ir_value);
  node->is_reached = true;
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_value now = value_now(m, i);
    if (is_first) {
      node->known[i] = now;
    } else if (node->known[i].known && (!now.known || now.value != node->known[i].value)) {
      node->known[i] = ir_unknown;
      changes = true;
    }
  }
  return changes;
}

/* A term that equals no other. It names no real cell, and does not outlive the propagation. */
static uint32_t unknown_field(struct machine *m, uint32_t field) {
  const struct term head = {
      .kind = TERM_CELL, .value = -1 - (int32_t)field, .range = {INT32_MIN, INT32_MAX}};
  return term_make(m->terms, head, m->terms->stack.n);
}

/* Executes an edge, with a message of unknown values if it receives one. False if it is never
 * executable. */
static bool follow(struct machine *m, const struct ir_edge *e) {
  const struct ir_operation *o = e->operation;
  struct step step = {.channel = e->sync != IR_NO_SYNC ? e->channel->index : TS_NONE};
  if ((e->flags & IR_ENDS) || machine_condition(m, e->guard) == TERM_FALSE)
    return false;
  for (uint32_t i = 0; o != NULL && !o->is_send && i < o->n_values; i++) {
    const enum ir_expr_kind kind = o->value[i]->kind;
    if (kind != IR_DROP && kind != IR_MATCH && kind != IR_CONST)
      machine_assign(m, o->value[i], unknown_field(m, i));
  }
  machine_edge(m, e, &step);
  return true;
}

static void begin(struct machine *m, struct actor *a) {
  machine_begin(m, a, NULL);
  for (uint32_t i = 0; i < a->start.writes.n; i++)
    machine_write(m, a->start.writes.at[i].key, a->start.writes.at[i].term);
  machine_effects(m, a->process->start, a->process->n_starts);
  arrive(m, &a->node[a->process->initial]);
}

void network_propagate(struct machine *m, struct actor *a) {
  const struct ir_process *p = a->process;
  bool *is_due = ARENA_ARRAY(m->network->arena, p->n_locations, bool);
  begin(m, a);
  is_due[p->initial] = true;
  for (bool again = true; again;) {
    again = false;
    terms_spend(m->terms, p->n_locations / 4);
    for (uint32_t l = 0; l < p->n_locations; l++) {
      const bool visits = is_due[l];
      is_due[l] = false;
      for (uint32_t i = a->first_edge[l]; visits && i < a->first_edge[l + 1]; i++) {
        machine_begin(m, a, a->node[l].known);
        if (follow(m, a->edge[i]) && arrive(m, &a->node[a->edge[i]->to])) {
          again = true;
          is_due[a->edge[i]->to] = true;
        }
      }
    }
  }
  begin(m, a);
  a->start = (struct step){.channel = TS_NONE, .flags = STEP_CONTINUES};
  machine_collect(m, a->node[p->initial].known, &a->start);
}
