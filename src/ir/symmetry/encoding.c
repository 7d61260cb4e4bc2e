/* encoding.c - translates terms and steps into vertices. See encoding.h.
 *
 * A term is encoded in one of two ways. As a *number*, it keeps its value under a renaming. As
 * what is *written* to a cell with few values, it denotes one of that cell's value vertices,
 * and is renamed with them. Copying an id, testing ids for equality and using one as an index
 * thus relate only value vertices. Any other use attaches a number to them, which no
 * automorphism can change.
 *
 * Labels are exact, not hashes. A vertex must determine the meaning of what it encodes.
 */
#include "ir/symmetry/encoding.h"

#include "ir/model/priorities.h"
#include "ir/symmetry/encoding_labels.h"

#include "base/bits.h"

void encoding_push(struct encoding *e, uint32_t role, uint32_t detail, uint32_t to) {
  graph_push(&e->graph, (uint64_t)role << 32 | detail, to);
}

static uint32_t add_base(struct encoding *e, uint64_t label, uint32_t mark, uint32_t origin,
                         uint32_t part) {
  const uint32_t vertex = graph_add(&e->graph, label, mark);
  e->graph.vertex.at[vertex].origin = origin;
  e->graph.vertex.at[vertex].part = part;
  return vertex;
}

uint32_t encoding_add_part(struct encoding *e, uint64_t label, uint32_t mark) {
  const uint32_t vertex = add_base(e, label, mark, e->of_part.n, 0);
  *ARENA_PUSH(e->network->arena, &e->of_part) = vertex;
  return vertex;
}

static uint32_t add_term(struct encoding *e, uint32_t sort, uint64_t rest, uint32_t mark) {
  return graph_add(&e->graph, label_of(VERTEX_TERM, sort, rest), mark);
}

static uint32_t *nothing(struct arena *arena, uint32_t n) {
  uint32_t *vertex = ARENA_ARRAY(arena, n + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < n; i++)
    vertex[i] = TS_NONE;
  return vertex;
}

/* A join removes the processes from `joined` on together, and older ones one by one. */
static uint64_t removal_rank(const struct network *n, uint32_t process) {
  if (n->joined == TS_NONE || process < n->first_removable)
    return 0;
  return 1 + MIN_OF(process, n->joined);
}

void encoding_open(struct encoding *e, struct machine *m, bool is_partial) {
  struct network *n = m->network;
  *e = (struct encoding){.network = n,
                         .machine = m,
                         .graph.terms = &n->terms,
                         .of_cell = nothing(n->arena, n->n_cells),
                         .of_channel = nothing(n->arena, n->n_channels),
                         .of_node = ARENA_ARRAY(n->arena, n->n_actors, uint32_t *),
                         .is_partial = is_partial};
  const struct priorities b =
      n->model->uses_priority ? priorities_bound(n->model) : (struct priorities){0};
  terms_spend(&n->terms, n->n_cells);
  for (uint32_t i = 0; i < n->n_actors; i++) {
    const struct ir_process *p = n->actor[i].process;
    const bool is_higher = b.of != NULL && b.of[p->index].high > b.all.low;
    e->of_node[i] = nothing(n->arena, p->n_locations);
    encoding_add_part(
        e,
        label_of(VERTEX_PROCESS, (p->is_deterministic ? 1u : 0u) | (is_higher ? 2u : 0u),
                 removal_rank(n, i) << 40 | (uint64_t)p->location_bytes << 32 | p->n_locations),
        0);
  }
  e->parts.first_condition = e->parts.first_pair = e->parts.first_state = n->n_actors;
}

/* ---- base vertices ---- */

/* The bits of a cell's slot, which for a field is that of the first message. */
static uint32_t stored_bits(const struct network *n, uint32_t cell) {
  const uint32_t index = n->terms.cell[cell].channel;
  if (cell < n->shape->n_slots)
    return n->shape->slot[cell].bits;
  if (index == TS_NONE || n->channel[index].count == TS_NONE)
    return 0;
  const struct channel *c = &n->channel[index];
  return n->shape->slot[ir_channel_cell(c->declared, 0, cell - c->first_field).slot + c->shift]
      .bits;
}

/* `owner` is a vertex or TS_NONE, and `position` tells its cells apart if they are ordered. */
static void add_cell(struct encoding *e, uint32_t cell, uint32_t owner, uint32_t position) {
  const struct cell *c = &e->network->terms.cell[cell];
  const uint32_t mark = e->graph.pending.n;
  const uint64_t bits = bits_for((uint64_t)((int64_t)c->range.high - c->range.low) + 1);
  const uint32_t flags = (c->range.low < 0) | (uint32_t)c->is_hidden << 1 |
                         (uint32_t)c->values.is_any << 2 | (uint32_t)c->is_pinned << 3;
  if (owner != TS_NONE)
    encoding_push(e, ROLE_OWNER, position, owner);
  const uint64_t rest =
      bits << 40 | (uint64_t)stored_bits(e->network, cell) << 32 | (c->is_pinned ? cell : 0);
  e->of_cell[cell] = add_base(e, label_of(VERTEX_CELL, flags, rest), mark, cell, 0);
  for (uint32_t i = 0; i < c->values.n && !c->values.is_any; i++) {
    encoding_push(e, ROLE_OWNER, 0, e->of_cell[cell]);
    add_base(e, label_of(VERTEX_VALUE, 0, 0), mark, cell, i);
  }
}

static uint32_t channel_vertex(struct encoding *e, uint32_t index) {
  const struct channel *c = &e->network->channel[index];
  if (e->of_channel[index] != TS_NONE)
    return e->of_channel[index];
  const uint32_t vertex =
      add_base(e, label_of(VERTEX_CHANNEL, c->declared->is_unordered, c->declared->capacity),
               e->graph.pending.n, index, 0);
  e->of_channel[index] = vertex;
  if (c->count != TS_NONE)
    add_cell(e, c->count, vertex, 0);
  for (uint32_t f = 0; f < c->declared->n_fields; f++)
    add_cell(e, c->first_field + f, vertex, 1 + f);
  return vertex;
}

static uint32_t cell_vertex(struct encoding *e, uint32_t cell) {
  const struct cell *c = &e->network->terms.cell[cell];
  if (c->channel != TS_NONE)
    channel_vertex(e, c->channel);
  if (e->of_cell[cell] == TS_NONE)
    add_cell(e, cell, c->owner, 0);
  return e->of_cell[cell];
}

/* A node lists the tracked cells that are not known there, which are thereby mapped to such
 * cells. */
static uint32_t node_vertex(struct encoding *e, uint32_t process, uint32_t location) {
  const struct actor *a = &e->network->actor[process];
  const uint32_t mark = e->graph.pending.n;
  if (e->of_node[process][location] != TS_NONE)
    return e->of_node[process][location];
  encoding_push(e, ROLE_OWNER, 0, process);
  for (uint32_t i = 0; i < a->tracked.n && !e->is_partial; i++)
    if (!a->node[location].known[i].known)
      encoding_push(e, ROLE_OPERAND, 0, cell_vertex(e, a->tracked.at[i]));
  bool is_end = false;
  for (uint32_t i = a->first_edge[location]; i < a->first_edge[location + 1]; i++)
    is_end |= (a->edge[i]->flags & IR_ENDS) != 0;
  const uint64_t label = label_of(VERTEX_NODE, is_end, a->process->location[location].flags);
  e->of_node[process][location] = add_base(e, label, mark, process, location);
  return e->of_node[process][location];
}

/* The vertex of a cell's i-th value. The values of a location are its nodes, and TS_NONE where
 * the process cannot be behind the gate. */
static uint32_t value_vertex(struct encoding *e, uint32_t cell, uint32_t i) {
  const uint32_t process = e->network->terms.cell[cell].locates;
  if (process == TS_NONE)
    return cell_vertex(e, cell) + 1 + i;
  const struct actor *a = &e->network->actor[process];
  return i < a->process->n_locations && a->node[i].is_covered ? node_vertex(e, process, i)
                                                              : TS_NONE;
}

/* ---- terms ---- */

static uint32_t remember(struct encoding *e, uint32_t term, uint32_t cell, uint32_t vertex) {
  pair_map_add(e->network->arena, &e->of_term, term, cell, vertex);
  return vertex;
}

static uint32_t add_case(struct encoding *e, uint32_t condition, uint32_t result) {
  const uint32_t mark = e->graph.pending.n;
  encoding_push(e, ROLE_CONDITION, 0, condition);
  encoding_push(e, ROLE_RESULT, 0, result);
  return add_term(e, SORT_CASE, 0, mark);
}

/* Pushes the values for which a table gives this number. Returns how many entries do. */
static uint32_t push_inverse(struct encoding *e, const struct term *table, uint32_t number,
                             bool is_old) {
  uint32_t count = 0;
  for (uint32_t i = 0; i < table->n; i++) {
    const uint32_t value =
        table->arg[i] == number ? value_vertex(e, (uint32_t)table->value, i) : TS_NONE;
    if (table->arg[i] == number)
      count++;
    if (value != TS_NONE)
      encoding_push(e, ROLE_OPERAND, is_old, value);
  }
  return count;
}

/* The term without an IR_OLD around it. */
static struct term undated(const struct terms *t, uint32_t id) {
  return term_at(t, term_is_operator(t, id, IR_OLD) ? term_before(t, id) : id);
}

/* The equality of two tables of different cells, or of different states, without the numbers
 * that they compare. */
static uint32_t add_same(struct encoding *e, const uint32_t *operand) {
  const struct terms *t = &e->network->terms;
  const struct term a = undated(t, operand[0]), b = undated(t, operand[1]);
  const uint32_t mark = e->graph.pending.n;
  terms_spend(&e->network->terms, (uint64_t)a.n * (a.n + b.n) / 4);
  for (uint32_t i = 0; i < a.n; i++) {
    const uint32_t top = e->graph.pending.n;
    uint32_t first = 0;
    while (a.arg[first] != a.arg[i])
      first++;
    if (first == i &&
        push_inverse(e, &b, a.arg[i], term_is_operator(t, operand[1], IR_OLD)) > 0) {
      push_inverse(e, &a, a.arg[i], term_is_operator(t, operand[0], IR_OLD));
      encoding_push(e, ROLE_OPERAND, 0, add_term(e, SORT_CLASS, 0, top));
    }
  }
  return add_term(e, SORT_SAME, 0, mark);
}

static bool is_commutative(const struct term *x) {
  return x->kind == TERM_OPERATOR && ir_operator_is((enum ir_expr_kind)x->op, IR_COMMUTATIVE);
}

static uint32_t add_number(struct encoding *e, struct term x) {
  const struct terms *t = &e->network->terms;
  const uint32_t mark = e->graph.pending.n;
  if (x.kind == TERM_CELL)
    return cell_vertex(e, (uint32_t)x.value);
  if (x.kind == TERM_OPERATOR && x.op == IR_EQ && undated(t, x.arg[0]).kind == TERM_TABLE &&
      undated(t, x.arg[1]).kind == TERM_TABLE)
    return add_same(e, x.arg);
  for (uint32_t i = 0; i < x.n; i++) {
    if (x.kind == TERM_TABLE) {
      const uint32_t value = x.arg[i] == 0 ? TS_NONE : value_vertex(e, (uint32_t)x.value, i);
      if (value != TS_NONE)
        encoding_push(e, ROLE_NUMBERED, x.arg[i], value);
    } else if (x.kind != TERM_SWITCH) {
      encoding_push(e, ROLE_OPERAND, is_commutative(&x) ? 0 : i, encoding_number(e, x.arg[i]));
    } else if (i % 2 == 0) {
      const uint32_t condition = encoding_number(e, x.arg[i]);
      encoding_push(e, ROLE_OPERAND, 0,
                    add_case(e, condition, encoding_number(e, x.arg[i + 1])));
    }
  }
  if (x.kind == TERM_POLL)
    encoding_push(e, ROLE_CHANNEL, 0, channel_vertex(e, (uint32_t)x.value));
  const uint32_t value = x.kind == TERM_TABLE || x.kind == TERM_POLL ? 0 : (uint32_t)x.value;
  return add_term(e, x.kind, (uint64_t)x.op << 32 | value, mark);
}

uint32_t encoding_number(struct encoding *e, uint32_t term) {
  const uint32_t known = pair_map_find(&e->of_term, term, TS_NONE);
  return known != PAIR_MAP_NONE
             ? known
             : remember(e, term, TS_NONE, add_number(e, term_at(&e->network->terms, term)));
}

/* Pushes the values of a cell within a range, with their numbers. */
static void push_numbered(struct encoding *e, uint32_t cell, struct ir_range range) {
  const struct value_list *list = &e->network->terms.cell[cell].values;
  for (uint32_t i = 0; i < list->n && !list->is_any; i++)
    if (list->at[i] >= range.low && list->at[i] <= range.high)
      encoding_push(e, ROLE_NUMBERED, (uint32_t)list->at[i], value_vertex(e, cell, i));
}

static uint32_t written(struct encoding *, uint32_t term, uint32_t cell);

static uint32_t add_written(struct encoding *e, uint32_t term, uint32_t cell) {
  struct terms *t = &e->network->terms;
  const struct term x = term_at(t, term);
  const struct value_list *list = &t->cell[cell].values;
  const uint32_t mark = e->graph.pending.n;
  if (!list->is_any && x.kind == TERM_CONST && value_list_find(list, x.value) != TS_NONE)
    return value_vertex(e, cell, value_list_find(list, x.value));
  if (list->is_any || (x.kind != TERM_TABLE && x.kind != TERM_SWITCH)) {
    encoding_push(e, ROLE_OPERAND, 0, encoding_number(e, term));
    encoding_push(e, ROLE_TARGET, 0, cell_vertex(e, cell));
    push_numbered(e, cell, x.range);
    return add_term(e, SORT_CONVERSION, 0, mark);
  }
  for (uint32_t i = 0; i < x.n; i += x.kind == TERM_SWITCH ? 2 : 1) {
    const bool is_table = x.kind == TERM_TABLE;
    const uint32_t condition =
        is_table ? value_vertex(e, (uint32_t)x.value, i) : encoding_number(e, x.arg[i]);
    const uint32_t value = is_table ? term_const(t, (int32_t)x.arg[i]) : x.arg[i + 1];
    if (condition != TS_NONE)
      encoding_push(e, ROLE_OPERAND, 0, add_case(e, condition, written(e, value, cell)));
  }
  return add_term(e, SORT_FUNCTION, x.kind, mark);
}

/* The vertex that stands for giving a cell the value of a term. */
static uint32_t written(struct encoding *e, uint32_t term, uint32_t cell) {
  const uint32_t known = pair_map_find(&e->of_term, term, cell);
  return known != PAIR_MAP_NONE ? known : remember(e, term, cell, add_written(e, term, cell));
}

/* ---- steps ---- */

void encoding_push_faults(struct encoding *e, const struct faults *faults, uint32_t phase) {
  for (uint32_t kind = 0; kind < FAULT_KINDS; kind++)
    if (faults->of[kind] != TERM_FALSE)
      encoding_push(e, ROLE_FAULT, phase * FAULT_KINDS + kind,
                    encoding_number(e, faults->of[kind]));
}

/* A cell with one value is a constant, and stays in place. */
void encoding_push_writes(struct encoding *e, const struct bindings *writes) {
  for (uint32_t i = 0; i < writes->n; i++) {
    const struct value_list *list = &e->network->terms.cell[writes->at[i].key].values;
    if (list->is_any || list->n > 1)
      encoding_push(e, ROLE_WRITE, 0, written(e, writes->at[i].term, writes->at[i].key));
  }
}

/* A sorted send compares the values, before they are truncated, with those in the channel. */
static void push_message(struct encoding *e, const struct step *s) {
  struct terms *t = &e->network->terms;
  encoding_push(e, ROLE_CHANNEL, 0, channel_vertex(e, s->channel));
  encoding_push(e, ROLE_MATCH, 0, encoding_number(e, s->match));
  for (uint32_t f = 0; f < s->n_fields && (s->flags & STEP_SENDS); f++) {
    const uint32_t cell = e->network->channel[s->channel].first_field + f;
    if (s->field[f] == TERM_NONE)
      continue;
    encoding_push(e, ROLE_WRITE, 1,
                  written(e, term_truncate(t, s->field[f], t->cell[cell].range), cell));
    if (s->flags & STEP_SORTED) {
      encoding_push(e, ROLE_OPERAND, f, encoding_number(e, s->field[f]));
      push_numbered(e, cell, t->cell[cell].range);
    }
  }
}

static uint32_t add_message(struct encoding *e, const struct message *m) {
  const struct channel *c = &e->network->channel[m->channel];
  const uint32_t mark = e->graph.pending.n;
  encoding_push(e, ROLE_CHANNEL, 0, channel_vertex(e, m->channel));
  encoding_push(e, ROLE_CONDITION, 0, encoding_number(e, m->condition));
  for (uint32_t f = 0; f < c->declared->n_fields; f++)
    encoding_push(e, ROLE_WRITE, f, written(e, m->field[f], c->first_field + f));
  return add_term(e, SORT_CASE, 1, mark);
}

/* Behind the gate no `run` is executable, so it only matters that this stays so. */
void encoding_add_step(struct encoding *e, uint32_t process, uint32_t index) {
  const struct step *s = &e->network->actor[process].step.at[index];
  const uint32_t mark = e->graph.pending.n;
  encoding_push(e, ROLE_OWNER, 0, node_vertex(e, process, s->from));
  encoding_push(e, ROLE_CONDITION, 0, encoding_number(e, s->guard));
  encoding_push_faults(e, &s->faults[PHASE_GUARD], PHASE_GUARD);
  if (s->channel != TS_NONE)
    push_message(e, s);
  if (!(s->flags & STEP_RUNS)) {
    encoding_push(e, ROLE_TARGET, 0, node_vertex(e, process, s->to));
    encoding_push_faults(e, &s->faults[PHASE_MESSAGE], PHASE_MESSAGE);
    encoding_push_faults(e, &s->faults[PHASE_EFFECT], PHASE_EFFECT);
    encoding_push_writes(e, &s->writes);
    for (uint32_t i = 0; i < s->messages.n; i++)
      encoding_push(e, ROLE_WRITE, 2, add_message(e, &s->messages.at[i]));
  }
  add_base(e, label_of(VERTEX_STEP, 0, (uint64_t)s->flags << 32 | s->rank), mark, process,
           index);
}

void encoding_add_node(struct encoding *e, uint32_t process, uint32_t location) {
  const struct node *node = &e->network->actor[process].node[location];
  const uint32_t mark = e->graph.pending.n;
  encoding_push(e, ROLE_OWNER, 0, node_vertex(e, process, location));
  encoding_push(e, ROLE_CONDITION, 0, encoding_number(e, node->provided));
  encoding_push_faults(e, &node->provided_faults, 0);
  graph_add(&e->graph, label_of(VERTEX_OTHER, SORT_LOCATION, 0), mark);
  for (uint32_t i = 0; i < node->n_steps; i++)
    encoding_add_step(e, process, node->first_step + i);
}
