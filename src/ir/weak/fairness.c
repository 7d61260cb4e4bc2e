/* fairness.c - fair arrival of stores. See fairness.h. */
#include "ir/weak/fairness.h"

#include "ts/claim.h"

/* ---- the watch ---- */

void weak_watch_open(struct weak *w, struct weak_watch *watch, struct ir_process *owner) {
  watch->has_moved = weak_new_counter(w, owner, "_watch_moved", 1, 0);
  if (watch->n_queues > 1)
    watch->turn = weak_new_counter(w, owner, "_watch_turn", watch->n_queues, 0);
}

/* The lowest queue that is not empty, or else `otherwise`. With `from_turn`, those before the
 * turn do not count. */
static struct ir_expr *lowest_busy(struct weak *w, const struct weak_watch *watch,
                                   bool from_turn, struct ir_expr *otherwise) {
  struct ir_expr *lowest = otherwise;
  for (uint32_t q = watch->n_queues; q-- > 0;) {
    if (watch->length[q] == NULL)
      continue;
    struct ir_expr *counts = weak_with(w, IR_NE, watch->length[q], 0);
    if (from_turn)
      counts = weak_and(w, weak_with(w, IR_LE, weak_element(w, watch->turn, 0), q), counts);
    lowest = weak_if(w, counts, weak_number(w, q), lowest);
  }
  return lowest;
}

struct ir_expr *weak_watch_awaited(struct weak *w, const struct weak_watch *watch) {
  struct ir_expr *lowest = lowest_busy(w, watch, false, weak_number(w, watch->n_queues));
  return watch->turn == NULL ? lowest : lowest_busy(w, watch, true, lowest);
}

void weak_watch_progress(struct weak_builder *b, const struct weak_watch *watch,
                         struct ir_expr *queue) {
  struct weak *w = b->weak;
  struct ir_expr *has_moved = weak_element(w, watch->has_moved, 0);
  if (watch->turn == NULL) {
    weak_set(b, has_moved, 1);
    return;
  }
  struct ir_expr *turn = weak_element(w, watch->turn, 0);
  struct ir_expr *is_awaited = weak_binary(w, IR_EQ, weak_watch_awaited(w, watch), queue);
  weak_assign(b, weak_element(w, watch->has_moved, 0),
              weak_binary(w, IR_OR, has_moved, is_awaited));
  weak_assign(b, weak_element(w, watch->turn, 0),
              weak_if(w, is_awaited, weak_with(w, IR_ADD, queue, 1), turn));
}

void weak_watch_settle(struct weak_builder *b, const struct weak_watch *watch) {
  struct weak *w = b->weak;
  struct ir_expr *is_idle = NULL;
  for (uint32_t q = 0; q < watch->n_queues; q++)
    if (watch->length[q] != NULL)
      is_idle = weak_and(w, is_idle, weak_with(w, IR_EQ, watch->length[q], 0));
  struct ir_expr *has_moved = weak_element(w, watch->has_moved, 0);
  struct ir_expr *is_one = weak_with(w, IR_EQ, watch->phase, 1);
  struct ir_expr *is_two = weak_with(w, IR_EQ, watch->phase, 2);
  struct ir_expr *becomes_two = weak_if(w, has_moved, is_one, is_two);
  weak_update(b, watch->phase,
              weak_if(w, is_idle, weak_number(w, 0),
                      weak_if(w, becomes_two, weak_number(w, 2), weak_number(w, 1))));
  weak_set(b, weak_element(w, watch->has_moved, 0), 0);
  if (watch->turn != NULL)
    weak_assign(b, weak_element(w, watch->turn, 0),
                weak_if(w, is_idle, weak_number(w, 0), weak_element(w, watch->turn, 0)));
}

/* ---- claims ---- */

/* Each of the new atoms, the *conditions*, must hold infinitely often. State q of the claim
 * becomes the states q * n_levels + level. At level 0 it waits for a mark of the original, and
 * at level i for condition i - 1. The edge that meets the last condition is marked. */
struct restriction_builder {
  struct arena *arena;
  const struct claim *original;
  uint32_t n_levels;
  struct {
    struct claim_edge *at;
    uint32_t n, capacity;
  } edges;
};

static void add_edge(struct restriction_builder *r, const struct claim_edge *e, uint32_t level,
                     uint32_t next_level, struct claim_cube needed) {
  struct claim_cube *cube = ARENA_ARRAY(r->arena, e->n_cubes + 1, struct claim_cube);
  for (uint32_t i = 0; i < e->n_cubes; i++)
    cube[i] = (struct claim_cube){e->cube[i].positive | needed.positive,
                                  e->cube[i].negative | needed.negative};
  struct claim_edge *copy = ARENA_PUSH(r->arena, &r->edges);
  *copy = *e;
  copy->from = e->from * r->n_levels + level;
  copy->to = e->to * r->n_levels + next_level % r->n_levels;
  copy->marks = next_level == r->n_levels ? 1 : 0;
  copy->cube = cube;
}

/* An edge passes all the conditions that hold, so the level stays 0 while no store is delayed.
 * A transient state reads no new state of the system. */
static void add_edges(struct restriction_builder *r, const struct claim_edge *e,
                      uint32_t level) {
  const struct claim *c = r->original;
  const bool is_marked = c->n_marks == 0 || e->marks != 0;
  const bool is_transient = c->first_transient != 0 && e->from >= c->first_transient;
  struct claim_cube passed = {0, 0};
  if (is_transient || (level == 0 && !is_marked)) {
    add_edge(r, e, level, level, passed);
    return;
  }
  for (uint32_t next = level == 0 ? 1 : level; next < r->n_levels; next++) {
    const uint64_t condition = UINT64_C(1) << (c->n_atoms + next - 1);
    add_edge(r, e, level, next, (struct claim_cube){passed.positive, condition});
    passed.positive |= condition;
  }
  add_edge(r, e, level, r->n_levels, passed);
}

static void repeat_by_level(struct arena *arena, struct claim *c, uint32_t n_levels) {
  uint8_t *is_error = ARENA_ARRAY(arena, (size_t)c->n_states * n_levels, uint8_t);
  struct claim_reading *reading =
      ARENA_ARRAY(arena, (size_t)c->n_readings * n_levels + 1, struct claim_reading);
  for (uint32_t i = 0; c->is_error != NULL && i < c->n_states * n_levels; i++)
    is_error[i] = c->is_error[i / n_levels];
  for (uint32_t i = 0; i < c->n_readings * n_levels; i++) {
    reading[i] = c->reading[i / n_levels];
    reading[i].state = reading[i].state * n_levels + i % n_levels;
  }
  c->is_error = c->is_error == NULL ? NULL : is_error;
  c->reading = reading;
  c->n_readings *= n_levels;
  c->n_states *= n_levels;
  c->initial *= n_levels;
  c->first_transient *= n_levels;
}

/* The conditions follow the claim's own atoms, which begin at `first_atom`. */
static struct claim restricted(struct arena *arena, const struct claim *c, uint32_t first_atom,
                               uint32_t n_conditions) {
  struct restriction_builder r = {.arena = arena, .original = c, .n_levels = n_conditions + 1};
  uint32_t *first = ARENA_ARRAY(arena, (size_t)c->n_states * r.n_levels + 1, uint32_t);
  for (uint32_t state = 0; state < c->n_states * r.n_levels; state++) {
    const uint32_t q = state / r.n_levels;
    for (uint32_t i = c->first[q]; i < c->first[q + 1]; i++) {
      struct claim_edge e = c->edge[i];
      e.from = q;
      add_edges(&r, &e, state % r.n_levels);
    }
    first[state + 1] = r.edges.n;
  }
  struct claim result = *c;
  repeat_by_level(arena, &result, r.n_levels);
  result.edge = r.edges.n > 0 ? r.edges.at : c->edge;
  result.first = first;
  result.n_marks = 1;
  result.first_atom = first_atom;
  result.n_atoms += n_conditions;
  result.n_added_atoms = n_conditions;
  result.generalised = NULL;
  return result;
}

/* Whether a run is fair does not depend on repetitions of its states, so a claim that cannot
 * count steps remains so, and a closure remains one. */
static void restrict_claim(struct weak *w, struct claim *c, struct ir_variable *phases) {
  struct ir_model *m = w->model;
  const uint32_t first_atom = m->atoms.n, n_conditions = 2 * phases->length;
  const bool shares_edges = claim_counts_only_errors(c);
  for (uint32_t i = 0; i < c->n_atoms; i++) {
    const struct ir_property atom = m->atoms.at[c->first_atom + i];
    *ARENA_PUSH(w->arena, &m->atoms) = atom;
  }
  for (uint32_t i = 0; i < phases->length; i++)
    for (uint32_t busy = 1; busy <= 2; busy++)
      ir_add_atom(m, "stores arrive", (struct span){0},
                  weak_with(w, IR_NE, weak_element(w, phases, i), busy));
  *c = restricted(w->arena, c, first_atom, n_conditions);
  if (c->closure == NULL)
    return;
  struct claim *closure = ARENA_NEW(w->arena, struct claim);
  *closure = restricted(w->arena, c->closure, first_atom, n_conditions);
  if (shares_edges) /* which is how claim_counts_only_errors() knows such a closure */
    closure->edge = c->edge;
  c->closure = closure;
}

/* A violation without a cycle needs no fairness, since every finite run has a fair
 * continuation. */
bool weak_restrict_claims(struct weak *w, struct ir_variable *phases) {
  enum { MAX_ATOMS = 64 };
  for (uint32_t i = 0; i < w->model->claims.n; i++) {
    struct claim *c = &w->model->claims.at[i];
    if (!c->has_cycles)
      continue;
    if (c->n_atoms + 2 * phases->length > MAX_ATOMS) {
      diag_error(
          w->diag, (struct span){0},
          "%s has %u different conditions, and --memory-model leaves room for %u: split it",
          c->description, c->n_atoms, MAX_ATOMS - 2 * phases->length);
      return false;
    }
    restrict_claim(w, c, phases);
  }
  return true;
}
