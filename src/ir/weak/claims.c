/* claims.c - restricts the claims to the runs of the memory model. See claims.h. */
#include "ir/weak/claims.h"

#include "ir/weak/build.h"

#include "ts/product/invariant.h"

#include <assert.h>

/* ---- what a claim sees ---- */

/* False if the claim only tests single states, since each of those is reachable. Otherwise it
 * may notice a skipped state by its atoms, by counting, or through strong fairness. */
static bool sees_commits(const struct claim *c) {
  const bool is_invariant = invariant_has_form(c) && invariant_is_complete(c);
  return c->goal == NULL && c->condition == NULL && !is_invariant;
}

bool weak_claims_see_commits(const struct weak *w) {
  for (uint32_t i = 0; i < w->model->claims.n; i++)
    if (sees_commits(&w->model->claims.at[i]))
      return true;
  return false;
}

/* ---- the restricted automaton ---- */

/* The atoms of a restricted claim are its own, then the conditions, then has_skipped().
 */
struct restriction {
  uint32_t first_atom;
  uint32_t n_conditions; /* each must hold infinitely often */
  bool stops_at_skip;    /* no edge reads a state after skipped ones */
};

static uint32_t n_added_atoms(struct restriction how) {
  return how.n_conditions + (how.stops_at_skip ? 1 : 0);
}

/* State q of the claim becomes the states q * n_levels + level. At level 0 it waits for a mark
 * of the original, and at level i for condition i - 1. The edge that meets the last condition
 * is marked. */
struct restriction_builder {
  struct arena *arena;
  const struct claim *original;
  uint32_t n_levels;
  uint64_t forbidden; /* atoms that are false on every edge */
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
                                  e->cube[i].negative | needed.negative | r->forbidden};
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

static struct claim restricted(struct arena *arena, const struct claim *c,
                               struct restriction how) {
  assert(c->n_pairs == 0);
  struct restriction_builder r = {
      .arena = arena, .original = c, .n_levels = how.n_conditions + 1};
  if (how.stops_at_skip)
    r.forbidden = UINT64_C(1) << (c->n_atoms + how.n_conditions);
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
  result.first_atom = how.first_atom;
  result.n_added_atoms = n_added_atoms(how);
  result.n_atoms += result.n_added_atoms;
  result.generalised = NULL;
  result.n_premises = 0; /* their atoms would see the states that are left out */
  result.whole = NULL;
  return result;
}

/* ---- all claims ---- */

/* Not 0 in the states at which a claim that sees commits stops; NULL if there are none. */
static struct ir_expr *has_skipped(struct weak *w) {
  if (w->was_full != NULL && w->was_forced != NULL)
    return weak_binary(w, IR_OR, weak_element(w, w->was_full, 0),
                       weak_element(w, w->was_forced, 0));
  if (w->was_full == NULL && w->was_forced == NULL)
    return NULL;
  return weak_element(w, w->was_full != NULL ? w->was_full : w->was_forced, 0);
}

/* Where the claim stops, its own atoms are not evaluated, and so raise no model error. */
static void add_atoms(struct weak *w, const struct claim *c, struct restriction how,
                      struct ir_variable *phases) {
  struct ir_model *m = w->model;
  for (uint32_t i = 0; i < c->n_atoms; i++) {
    struct ir_property atom = m->atoms.at[c->first_atom + i];
    if (how.stops_at_skip)
      atom.condition = weak_and(w, weak_with(w, IR_EQ, has_skipped(w), 0), atom.condition);
    *ARENA_PUSH(w->arena, &m->atoms) = atom;
  }
  for (uint32_t i = 0; i < how.n_conditions / 2; i++)
    for (uint32_t busy = 1; busy <= 2; busy++)
      ir_add_atom(m, "stores arrive", (struct span){0},
                  weak_with(w, IR_NE, weak_element(w, phases, i), busy));
  if (how.stops_at_skip)
    ir_add_atom(m, "a buffer was full", (struct span){0},
                weak_with(w, IR_NE, has_skipped(w), 0));
}

/* Neither restriction depends on repetitions of a run's states, so a claim that cannot count
 * steps remains so, and a closure remains one. */
static void restrict_claim(struct weak *w, struct claim *c, struct restriction how) {
  const bool shares_edges = claim_counts_only_errors(c);
  *c = restricted(w->arena, c, how);
  if (c->closure == NULL)
    return;
  struct claim *closure = ARENA_NEW(w->arena, struct claim);
  *closure = restricted(w->arena, c->closure, how);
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
    const struct restriction how = {
        .first_atom = w->model->atoms.n,
        .n_conditions = phases != NULL && c->has_cycles ? 2 * phases->length : 0,
        .stops_at_skip = has_skipped(w) != NULL && sees_commits(c)};
    if (n_added_atoms(how) == 0)
      continue;
    if (c->n_atoms + n_added_atoms(how) > MAX_ATOMS) {
      diag_error(
          w->diag, (struct span){0},
          "%s has %u different conditions, and --memory-model leaves room for %u: split it",
          c->description, c->n_atoms, MAX_ATOMS - n_added_atoms(how));
      return false;
    }
    add_atoms(w, c, how, phases);
    restrict_claim(w, c, how);
  }
  return true;
}
