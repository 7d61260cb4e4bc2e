/* claims.c - restricts the claims to the runs of the memory model. See claims.h.
 *
 * A claim accepts the runs that are errors. The pass for weak memory adds store buffers to the
 * model, which then has some runs that the memory model lacks. So that a claim accepts none of
 * them, it is replaced by a claim with one or both of these *restrictions*:
 *
 *   - It accepts a cycle only if every store arrives. The model has *phase* variables for this
 *     (fairness.h), and a run is fair exactly if none stays 1 forever or 2 forever. So each
 *     phase gives two *fairness conditions*, `phase != 1` and `phase != 2`, and every condition
 *     must hold infinitely often.
 *   - It stops at a *skip*: a step that commits several stores at once, where the memory model
 *     commits them one by one. If a fence commits x = 1 and y = 1, the claim would miss the
 *     state in which only x is 1. Stopping loses nothing, since the model also has the run in
 *     which the two stores arrive just before the fence.
 *
 * Both need further atoms. The atoms of a claim are a contiguous range of the model's, so the
 * restricted claim gets a new range:
 *
 *   copies of its own atoms | the fairness conditions | "a skip has happened"
 */
#include "ir/weak/claims.h"

#include "ir/weak/build.h"

#include "ts/product/invariant.h"

#include <assert.h>

/* The values that a phase must not keep forever are 1 to BUSY_PHASES. */
enum { BUSY_PHASES = 2 };

struct restriction {
  uint32_t first_atom;   /* of the new range */
  uint32_t n_conditions; /* fairness conditions; 0 if fairness is not required */
  bool stops_at_skip;
};

static uint32_t n_added_atoms(struct restriction how) {
  return how.n_conditions + (how.stops_at_skip ? 1 : 0);
}

/* ---- the claims that a skip can mislead ---- */

/* An invariant, a goal of --reachable and a condition for vacuity each test single states. A
 * skip cannot mislead them, since the state after it is reachable in the memory model too. Any
 * other claim may notice the missing states: by its atoms, by counting steps, or through strong
 * fairness. So may a never claim like `do :: x -> assert(y) od`: it looks like an invariant,
 * but has no edge where x is false, so a skipped state would have ended the run. */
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

/* The fairness conditions are added as in the degeneralisation of a Büchi automaton. Each state
 * of the claim is paired with a *level*, which says what the run awaits next. With one phase:
 *
 *   level 0: an accepting edge of the original claim
 *   level 1: a state with phase != 1
 *   level 2: a state with phase != 2
 *
 * An edge that passes the last level *completes a round*. It returns to level 0, and only such
 * edges are accepting. Without fairness conditions, level 0 is the only one. */

enum { AWAITS_MARK = 0, FIRST_CONDITION = 1 }; /* levels */

struct restriction_builder {
  struct arena *arena;
  const struct claim *original;
  uint32_t n_levels;
  /* The bit of the atom "a skip has happened", which every edge requires to be false. 0 if the
   * claim does not stop at skips. */
  uint64_t skip_atom;
  struct {
    struct claim_edge *at;
    uint32_t n, capacity;
  } edges;
};

/* The number of the restricted claim's state for a state of the original at a level. */
static uint32_t state_at(const struct restriction_builder *r, uint32_t state, uint32_t level) {
  return state * r->n_levels + level;
}

/* The bit of the atom that a level from FIRST_CONDITION on awaits. */
static uint64_t condition_at(const struct restriction_builder *r, uint32_t level) {
  return UINT64_C(1) << (r->original->n_atoms + level - FIRST_CONDITION);
}

/* Adds a copy of an original edge, which also requires the literals in `needed`. It leads from
 * `level` to `next_level`, where n_levels stands for the level after the last. */
static void add_edge(struct restriction_builder *r, const struct claim_edge *e, uint32_t level,
                     uint32_t next_level, struct claim_cube needed) {
  const bool completes_round = next_level == r->n_levels;
  struct claim_cube *cube = ARENA_ARRAY(r->arena, e->n_cubes + 1, struct claim_cube);
  for (uint32_t i = 0; i < e->n_cubes; i++)
    cube[i] = (struct claim_cube){e->cube[i].positive | needed.positive,
                                  e->cube[i].negative | needed.negative | r->skip_atom};
  struct claim_edge *copy = ARENA_PUSH(r->arena, &r->edges);
  *copy = *e;
  copy->from = state_at(r, e->from, level);
  copy->to = state_at(r, e->to, completes_round ? AWAITS_MARK : next_level);
  copy->marks = completes_round ? 1 : 0;
  copy->cube = cube;
}

/* Adds the copies of an original edge that start at one level. A copy passes all the levels
 * whose conditions hold, and ends at the first whose condition fails. So while no store is
 * delayed, and all conditions hold, the claim stays at level 0 and the product gets no further
 * states.
 *
 * An edge from a transient state (ts/claim.h) keeps its level, since it reads no new state of
 * the system. */
static void add_edges(struct restriction_builder *r, const struct claim_edge *e,
                      uint32_t level) {
  const struct claim *c = r->original;
  const bool is_accepting = c->n_marks == 0 || e->marks != 0;
  const bool is_transient = c->first_transient != 0 && e->from >= c->first_transient;
  if (is_transient || (level == AWAITS_MARK && !is_accepting)) {
    add_edge(r, e, level, level, (struct claim_cube){0});
    return;
  }
  uint64_t passed = 0;
  for (uint32_t next = MAX_OF(level, FIRST_CONDITION); next < r->n_levels; next++) {
    add_edge(r, e, level, next,
             (struct claim_cube){.positive = passed, .negative = condition_at(r, next)});
    passed |= condition_at(r, next);
  }
  add_edge(r, e, level, r->n_levels, (struct claim_cube){.positive = passed});
}

/* Gives `result` the states of all levels. At every level, a state is an error if the original
 * one is, and reads the same atoms. */
static void add_states(const struct restriction_builder *r, struct claim *result) {
  const struct claim *c = r->original;
  result->n_states = c->n_states * r->n_levels;
  result->n_readings = c->n_readings * r->n_levels;
  result->initial = state_at(r, c->initial, AWAITS_MARK);
  result->first_transient = state_at(r, c->first_transient, AWAITS_MARK);
  uint8_t *is_error = ARENA_ARRAY(r->arena, result->n_states, uint8_t);
  struct claim_reading *reading =
      ARENA_ARRAY(r->arena, (size_t)result->n_readings + 1, struct claim_reading);
  for (uint32_t i = 0; c->is_error != NULL && i < result->n_states; i++)
    is_error[i] = c->is_error[i / r->n_levels];
  for (uint32_t i = 0; i < result->n_readings; i++) {
    reading[i] = c->reading[i / r->n_levels];
    reading[i].state = state_at(r, reading[i].state, i % r->n_levels);
  }
  result->is_error = c->is_error == NULL ? NULL : is_error;
  result->reading = reading;
}

/* The restricted claim, over the atoms from add_atoms(). Its closure is not yet restricted. */
static struct claim restricted(struct arena *arena, const struct claim *c,
                               struct restriction how) {
  assert(c->n_pairs == 0); /* the automaton includes its premises */
  struct restriction_builder r = {
      .arena = arena, .original = c, .n_levels = FIRST_CONDITION + how.n_conditions};
  if (how.stops_at_skip)
    r.skip_atom = UINT64_C(1) << (c->n_atoms + how.n_conditions);
  struct claim result = *c;
  add_states(&r, &result);
  uint32_t *first = ARENA_ARRAY(arena, (size_t)result.n_states + 1, uint32_t);
  for (uint32_t q = 0; q < c->n_states; q++)
    for (uint32_t level = 0; level < r.n_levels; level++) {
      for (uint32_t i = c->first[q]; i < c->first[q + 1]; i++) {
        struct claim_edge e = c->edge[i];
        e.from = q;
        add_edges(&r, &e, level);
      }
      first[state_at(&r, q, level) + 1] = r.edges.n;
    }
  result.edge = r.edges.n > 0 ? r.edges.at : c->edge; /* not NULL, even without edges */
  result.first = first;
  result.n_marks = 1;
  result.first_atom = how.first_atom;
  result.n_added_atoms = n_added_atoms(how);
  result.n_atoms += result.n_added_atoms;
  /* The generalised automaton, the premises and the whole formula are not restricted, and their
   * atoms are not in the new range. */
  result.generalised = NULL;
  result.n_premises = 0;
  result.whole = NULL;
  return result;
}

/* ---- all claims ---- */

/* An expression that is not 0 in the state after a skip. NULL if the model records none. */
static struct ir_expr *has_skipped(struct weak *w) {
  if (w->was_full != NULL && w->was_forced != NULL)
    return weak_binary(w, IR_OR, weak_element(w, w->was_full, 0),
                       weak_element(w, w->was_forced, 0));
  if (w->was_full == NULL && w->was_forced == NULL)
    return NULL;
  return weak_element(w, w->was_full != NULL ? w->was_full : w->was_forced, 0);
}

/* Appends the claim's new range of atoms to the model's. If it stops at skips, its own atom `p`
 * becomes `!has_skipped && p`, so that p cannot raise a model error in a state that the claim
 * does not read. */
static void add_atoms(struct weak *w, const struct claim *c, struct restriction how,
                      struct ir_variable *phases) {
  struct ir_model *m = w->model;
  for (uint32_t i = 0; i < c->n_atoms; i++) {
    struct ir_property atom = m->atoms.at[c->first_atom + i];
    if (how.stops_at_skip)
      atom.condition = weak_and(w, weak_with(w, IR_EQ, has_skipped(w), 0), atom.condition);
    *ARENA_PUSH(w->arena, &m->atoms) = atom;
  }
  for (uint32_t i = 0; i < how.n_conditions / BUSY_PHASES; i++)
    for (uint32_t busy = 1; busy <= BUSY_PHASES; busy++)
      ir_add_atom(m, "stores arrive", (struct span){0},
                  weak_with(w, IR_NE, weak_element(w, phases, i), busy));
  if (how.stops_at_skip) /* the atom "a skip has happened" */
    ir_add_atom(m, "a buffer was full", (struct span){0},
                weak_with(w, IR_NE, has_skipped(w), 0));
}

/* Restricts the claim, and its stutter closure (ts/claim.h) over the same atoms. Repeating a
 * state of a run changes neither whether it is fair nor whether it has a skip. So a
 * stutter-invariant claim stays so, and the restricted closure is a closure of the restricted
 * claim. */
static void restrict_claim(struct weak *w, struct claim *c, struct restriction how) {
  *c = restricted(w->arena, c, how);
  if (c->closure == NULL)
    return;
  struct claim *closure = ARENA_NEW(w->arena, struct claim);
  *closure = restricted(w->arena, c->closure, how);
  c->closure = closure;
}

/* A claim that is violated only by finite runs needs no fairness conditions, since every finite
 * run has a fair continuation. */
bool weak_restrict_claims(struct weak *w, struct ir_variable *phases) {
  enum { MAX_ATOMS = 64 }; /* the bits of a letter */
  for (uint32_t i = 0; i < w->model->claims.n; i++) {
    struct claim *c = &w->model->claims.at[i];
    const struct restriction how = {
        .first_atom = w->model->atoms.n,
        .n_conditions = phases != NULL && c->has_cycles ? BUSY_PHASES * phases->length : 0,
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
