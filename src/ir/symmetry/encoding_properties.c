/* encoding_properties.c - translates properties and claims into vertices. See encoding.h.
 *
 * A vertex is made in three steps: the machine evaluates expressions to terms, encoding_push()
 * adds arcs to those, and graph_add() takes the arcs since `mark`. A renaming may exchange only
 * vertices of equal labels. So a unique label, such as the vertex's own number, demands that
 * every renaming preserves the condition. `atom` always holds the terms of a claim's atoms.
 */
#include "ir/symmetry/encoding.h"

#include "ir/symmetry/encoding_labels.h"

#include "ts/product/invariant.h"

/* Properties of one kind may be mapped to each other. */
void encoding_add_property(struct encoding *e, const struct ir_property *p) {
  const uint32_t mark = e->graph.pending.n;
  machine_begin(e->machine, NULL, NULL);
  encoding_push(e, ROLE_CONDITION, 0,
                encoding_number(e, machine_condition(e->machine, p->condition)));
  encoding_push_faults(e, &e->machine->faults, 0);
  graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_PROPERTY, p->is_assertion), mark);
}

void encoding_add_shown(struct encoding *e) {
  const struct ir_model *m = e->network->model;
  for (uint32_t i = 0; i < m->n_measures && m->monitor != NULL; i++) {
    const uint32_t mark = e->graph.pending.n;
    machine_begin(e->machine, NULL, NULL);
    encoding_push(e, ROLE_OPERAND, 0,
                  encoding_number(e, machine_evaluate(e->machine, m->measure[i].value)));
    encoding_push_faults(e, &e->machine->faults, 0);
    graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_SHOWN, i), mark);
  }
}

/* Adds what an edge or the start of a claim writes to its variables, with a unique label. */
static void add_change(struct encoding *e, uint32_t index) {
  const struct ir_change *change = &e->network->model->changes.at[index];
  const uint32_t mark = e->graph.pending.n;
  struct step step = {.flags = STEP_CONTINUES};
  machine_begin(e->machine, NULL, NULL);
  machine_effects(e->machine, change->effect, change->n_effects);
  machine_collect(e->machine, NULL, &step);
  encoding_push_writes(e, &step.writes);
  encoding_push_faults(e, &e->machine->faults, 0);
  graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_CHANGE, index), mark);
}

static uint32_t cube_condition(struct terms *t, struct claim_cube cube, const uint32_t *atom) {
  const uint32_t mark = t->stack.n;
  for (uint32_t i = 0; i < 64; i++) {
    if (cube.positive >> i & 1)
      term_push(t, atom[i]);
    if (cube.negative >> i & 1)
      term_push(t, term_not(t, atom[i]));
  }
  return term_junction(t, IR_AND, mark);
}

static void push_cubes(struct terms *t, const struct claim_edge *edge, const uint32_t *atom) {
  for (uint32_t i = 0; i < edge->n_cubes; i++)
    term_push(t, cube_condition(t, edge->cube[i], atom));
}

static bool is_parallel(const struct claim_edge *a, const struct claim_edge *b) {
  return a->to == b->to && a->marks == b->marks && a->fault == b->fault &&
         a->change == b->change;
}

/* Adds a vertex with a unique label for each set of parallel edges: the disjunction of their
 * conditions. A renaming may thus exchange such edges. `c` may be NULL. */
static void add_automaton(struct encoding *e, const struct claim *c, const uint32_t *atom) {
  struct terms *t = &e->network->terms;
  for (uint32_t i = 0; c != NULL && i < c->first[c->n_states]; i++) {
    const struct claim_edge *edge = &c->edge[i];
    const uint32_t mark = e->graph.pending.n, first_term = t->stack.n;
    uint32_t first = c->first[edge->from];
    while (!is_parallel(&c->edge[first], edge))
      first++;
    terms_spend(t, c->first[edge->from + 1] - c->first[edge->from]);
    if (first < i) /* an earlier edge has added this set */
      continue;
    for (uint32_t k = i; k < c->first[edge->from + 1]; k++)
      if (is_parallel(&c->edge[k], edge))
        push_cubes(t, &c->edge[k], atom);
    encoding_push(e, ROLE_CONDITION, 0,
                  encoding_number(e, term_junction(t, IR_OR, first_term)));
    graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_CLAIM, e->graph.vertex.n), mark);
    if (edge->change != 0)
      add_change(e, edge->change - 1);
  }
}

/* A search goes on after a model error in one of the atoms `tolerated`, which then counts as
 * false. The conditions of the automaton show neither that value nor the order of a formula's
 * operands, which decides whether the error counts. So if there can be such an error, each atom
 * and its errors get a label of their own, and no renaming may exchange two of them. */
static void pin_atoms(struct encoding *e, const struct claim *c, uint64_t tolerated) {
  struct faults faults[64];
  uint32_t atom[64];
  bool may_fail = false;
  for (uint32_t i = 0; i < c->n_atoms; i++) {
    machine_begin(e->machine, NULL, NULL);
    atom[i] =
        machine_condition(e->machine, e->network->model->atoms.at[c->first_atom + i].condition);
    faults[i] = e->machine->faults;
    may_fail |= (tolerated >> i & 1) && has_faults(&faults[i]);
  }
  for (uint32_t i = 0; i < c->n_atoms && may_fail; i++) {
    const uint32_t mark = e->graph.pending.n;
    encoding_push(e, ROLE_CONDITION, 0, encoding_number(e, atom[i]));
    encoding_push_faults(e, &faults[i], 0);
    graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_CLAIM, e->graph.vertex.n), mark);
  }
}

/* Fills in `atom`, and leaves the model errors of all atoms in the machine's `faults`. */
static void evaluate_atoms(struct encoding *e, const struct claim *c, uint32_t *atom) {
  machine_begin(e->machine, NULL, NULL);
  for (uint32_t i = 0; i < c->n_atoms; i++)
    atom[i] =
        machine_condition(e->machine, e->network->model->atoms.at[c->first_atom + i].condition);
}

/* Adds the claim, its stutter closure and their generalised forms, since a search may run any.
 * No renaming may exchange two pairs, which a cycle of representatives could not tell apart. */
static void add_claim(struct encoding *e, const struct claim *c, uint32_t index) {
  for (uint32_t i = 0; i < c->n_pairs; i++)
    add_claim(e, &c->premise[i], index);
  const uint32_t mark = e->graph.pending.n;
  uint32_t atom[64] = {0};
  evaluate_atoms(e, c, atom);
  encoding_push_faults(e, &e->machine->faults, 0);
  graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_ATOMS, index), mark);
  /* The test for vacuity tolerates errors in all atoms. */
  const uint64_t tolerated = c->condition != NULL ? UINT64_MAX : c->guarded;
  if (tolerated != 0)
    pin_atoms(e, c, tolerated);
  for (; c != NULL; c = c->closure) {
    add_automaton(e, c, atom);
    add_automaton(e, c->generalised, atom);
  }
}

void encoding_add_claim(struct encoding *e, uint32_t index) {
  add_claim(e, &e->network->model->claims.at[index], index);
}

/* The vertex has the two conditions that invariant_wait() tests: some edge leaves, and some
 * edge waits. All invariants have one label, so renamings may exchange them. That is wrong if
 * an atom can fail, or for a claim of the test for vacuity, which looks at each one alone.
 * Properties of steps are not exchanged either. */
uint32_t encoding_add_invariant(struct encoding *e, uint32_t index) {
  const struct claim *c = &e->network->model->claims.at[index];
  struct terms *t = &e->network->terms;
  const uint32_t mark = e->graph.pending.n, first_term = t->stack.n;
  uint32_t atom[64] = {0};
  evaluate_atoms(e, c, atom);
  if (has_faults(&e->machine->faults) || c->condition != NULL || c->is_of_steps) {
    encoding_add_claim(e, index);
    return TS_NONE;
  }
  for (uint32_t waits = 0; waits < 2; waits++) {
    for (uint32_t i = c->first[c->initial]; i < c->first[c->initial + 1]; i++)
      if (invariant_edge_waits(c, &c->edge[i]) == waits)
        push_cubes(t, &c->edge[i], atom);
    encoding_push(e, ROLE_CONDITION, waits,
                  encoding_number(e, term_junction(t, IR_OR, first_term)));
  }
  return graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_INVARIANT, 0), mark);
}

void encoding_add_model(struct encoding *e) {
  const struct network *n = e->network;
  for (uint32_t i = 0; i < n->n_actors; i++)
    for (uint32_t l = 0; l < n->actor[i].process->n_locations; l++)
      if (n->actor[i].node[l].is_covered)
        encoding_add_node(e, i, l);
  for (uint32_t i = 0; i < n->model->n_properties; i++)
    encoding_add_property(e, &n->model->property[i]);
  encoding_add_shown(e);
  if (n->model->claim_start != 0)
    add_change(e, n->model->claim_start - 1);
}
