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

#include <assert.h>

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

/* The disjunction of the conditions of edge i and the edges parallel to it, which a renaming
 * may thus exchange. TERM_NONE unless it is the first of them. */
static uint32_t parallel_condition(struct terms *t, const struct claim *c, uint32_t i,
                                   const uint32_t *atom) {
  const struct claim_edge *edge = &c->edge[i];
  const uint32_t first_term = t->stack.n;
  terms_spend(t, c->first[edge->from + 1] - c->first[edge->from]);
  for (uint32_t k = c->first[edge->from]; k < i; k++)
    if (is_parallel(&c->edge[k], edge))
      return TERM_NONE;
  for (uint32_t k = i; k < c->first[edge->from + 1]; k++)
    if (is_parallel(&c->edge[k], edge))
      push_cubes(t, &c->edge[k], atom);
  return term_junction(t, IR_OR, first_term);
}

/* Adds a vertex with a unique label for each set of parallel edges. */
static void add_fixed_automaton(struct encoding *e, const struct claim *c,
                                const uint32_t *atom) {
  for (uint32_t i = 0; i < c->first[c->n_states]; i++) {
    const uint32_t mark = e->graph.pending.n;
    const uint32_t condition = parallel_condition(&e->network->terms, c, i, atom);
    if (condition == TERM_NONE)
      continue;
    encoding_push(e, ROLE_CONDITION, 0, encoding_number(e, condition));
    graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_CLAIM, e->graph.vertex.n), mark);
    if (c->edge[i].change != 0)
      add_change(e, c->edge[i].change - 1);
  }
}

/* Adds the states as parts, and a vertex between them for each set of parallel edges. Marks
 * stay fixed, and states are exchanged only with those of the same `sort`. The machine must
 * hold the model errors of the atoms. */
static void add_states(struct encoding *e, const struct claim *c, const uint32_t *atom,
                       uint32_t sort) {
  const uint32_t first = e->of_part.n;
  for (uint32_t q = 0; q < c->n_states; q++) {
    const uint32_t mark = e->graph.pending.n;
    const uint64_t flags =
        (q == c->initial ? 1u : 0u) | (c->is_error != NULL && c->is_error[q] ? 2u : 0u);
    encoding_push_faults(e, &e->machine->faults, 0);
    encoding_add_part(e, label_of(VERTEX_STATE, sort, flags), mark);
  }
  for (uint32_t i = 0; i < c->first[c->n_states]; i++) {
    const struct claim_edge *edge = &c->edge[i];
    const uint32_t mark = e->graph.pending.n;
    const uint32_t condition = parallel_condition(&e->network->terms, c, i, atom);
    assert(edge->change == 0 && edge->fault == 0);
    if (condition == TERM_NONE)
      continue;
    encoding_push(e, ROLE_CONDITION, 0, encoding_number(e, condition));
    encoding_push(e, ROLE_OWNER, (uint32_t)edge->marks, e->of_part.at[first + edge->from]);
    encoding_push(e, ROLE_TARGET, (uint32_t)(edge->marks >> 32),
                  e->of_part.at[first + edge->to]);
    graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_MOVE, 0), mark);
  }
}

/* A closure may have the automaton of its claim. */
static void add_movable_automaton(struct encoding *e, const struct claim *c,
                                  const uint32_t *atom) {
  uint32_t which = 0;
  for (; e->parts.automaton[which].first != NULL; which++)
    if (e->parts.automaton[which].first == c->first)
      return;
  e->parts.automaton[which].first = c->first;
  e->parts.automaton[which].first_state = e->of_part.n;
  add_states(e, c, atom, which);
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

/* Like evaluate_atoms(), and adds those errors. */
static void add_atoms(struct encoding *e, const struct claim *c, uint32_t index,
                      uint32_t *atom) {
  const uint32_t mark = e->graph.pending.n;
  evaluate_atoms(e, c, atom);
  const struct faults faults = e->machine->faults;
  encoding_push_faults(e, &faults, 0);
  graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_ATOMS, index), mark);
  /* The test for vacuity tolerates errors in all atoms. */
  const uint64_t tolerated = c->condition != NULL ? UINT64_MAX : c->guarded;
  if (tolerated != 0)
    pin_atoms(e, c, tolerated);
  e->machine->faults = faults;
}

typedef void automaton_adder(struct encoding *, const struct claim *, const uint32_t *atom);

/* Adds the claim, its stutter closure and their generalised forms, since a search may run any.
 */
static void add_automata(struct encoding *e, const struct claim *c, uint32_t index,
                         automaton_adder *add) {
  uint32_t atom[64] = {0};
  add_atoms(e, c, index, atom);
  for (; c != NULL; c = c->closure) {
    add(e, c, atom);
    if (c->generalised != NULL)
      add(e, c->generalised, atom);
  }
}

void encoding_add_claim(struct encoding *e, uint32_t index) {
  const struct claim *c = &e->network->model->claims.at[index];
  for (uint32_t i = 0; i < c->n_pairs; i++)
    add_automata(e, &c->premise[i], index, add_fixed_automaton);
  add_automata(e, c, index, add_fixed_automaton);
}

static void add_pair(struct encoding *e, const struct claim *pair, uint32_t index) {
  uint32_t atom[64] = {0};
  add_atoms(e, pair, index, atom);
  const uint32_t mark = e->graph.pending.n;
  for (uint32_t i = CLAIM_TRIGGER; i <= CLAIM_RESPONSE; i++)
    encoding_push(e, ROLE_CONDITION, i,
                  encoding_number(e, parallel_condition(&e->network->terms, pair, i, atom)));
  encoding_add_part(e, label_of(VERTEX_GOAL, 1, 0), mark);
}

/* The states of a never claim stay in place, since they decide which atoms it evaluates. So do
 * those of claims that may be tested without a product. */
void encoding_add_own_claim(struct encoding *e, uint32_t index) {
  const struct claim *c = &e->network->model->claims.at[index];
  const bool may_move = c->kind == CLAIM_FORMULA && !invariant_has_form(c) && !c->is_of_steps &&
                        c->goal == NULL && c->condition == NULL;
  assert(e->of_part.n == e->parts.first_pair);
  for (uint32_t i = 0; i < c->n_pairs; i++)
    add_pair(e, &c->premise[i], index);
  e->parts.first_state = e->of_part.n;
  add_automata(e, c, index, may_move ? add_movable_automaton : add_fixed_automaton);
}

void encoding_add_joint_claim(struct encoding *e, const struct claim *c, uint32_t first) {
  assert(e->of_part.n == e->parts.first_state);
  e->parts.automaton[0].first = c->first;
  e->parts.automaton[0].first_state = e->of_part.n;
  for (uint32_t i = 0; i < c->joint->n; i++) {
    uint32_t atom[64] = {0};
    add_atoms(e, &c->joint->copy[i], first, atom);
    add_states(e, &c->joint->copy[i], atom, 0);
  }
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
