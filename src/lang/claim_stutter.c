/* claim_stutter.c - finds out which of a model's claims cannot count steps, so that partial
 * order reduction and statement merging may be used with them.
 *
 * A claim is violated by an accepting cycle, or at once by reaching an error state or failing
 * an assertion. The latter two become an accepting sink here.
 *
 * Three things must not depend on repetitions of letters (src/search/reduce/PROOFS.md):
 *   - the runs that violate the claim;
 *   - those that violate it without a cycle, since a search may omit cycle detection;
 *   - the prefixes that it can follow, since only on those are the model's errors found.
 *
 * A claim that passes only the last test gets a stutter closure, if possible: a claim that is
 * violated by every run which differs from a violating one only in repetitions. If the claim
 * bounded the search by counting steps, its closure would follow far more runs.
 */
#include "lang/lang.h"

#include "lang/claim_alphabet.h"
#include "lang/ltl/claim.h"
#include "lang/ltl/components.h"

enum { MAX_CUBES = 4096 }; /* in all edges of a claim */

/* The cubes of the edge that some letter satisfies. */
static struct label label_of(struct arena *arena, const struct claim_edge *e,
                             const struct alphabet *alphabet) {
  struct label_cube *cube = ARENA_ARRAY(arena, e->n_cubes, struct label_cube);
  uint32_t n = 0;
  for (uint32_t k = 0; k < e->n_cubes; k++) {
    uint32_t a = 0;
    cube[n] = (struct label_cube){e->cube[k].positive, e->cube[k].negative};
    while (a < alphabet->n && !label_cube_has(cube[n], alphabet->letter[a]))
      a++;
    if (a < alphabet->n)
      n++;
  }
  return (struct label){cube, n};
}

static uint32_t state_or_sink(const struct claim *c, uint32_t state) {
  return c->is_error != NULL && c->is_error[state] ? c->n_states : state;
}

/* The reachable part of the claim, as a Büchi automaton that accepts its violations. Those by
 * cycles count only if `has_cycles` is set. */
static const struct buchi *violations(struct arena *arena, const struct claim *c,
                                      const struct alphabet *alphabet, bool has_cycles) {
  const struct buchi like = {.arena = arena, .n_marks = 1};
  const uint32_t sink = c->n_states;
  struct buchi_edges edges = {0};
  *ARENA_PUSH(arena, &edges) = (struct buchi_edge){sink, sink, 1, label_true};
  for (uint32_t s = 0; s < c->n_states; s++)
    for (uint32_t i = c->first[s]; i < c->first[s + 1]; i++) {
      const struct claim_edge *e = &c->edge[i];
      *ARENA_PUSH(arena, &edges) =
          (struct buchi_edge){s, e->fault != 0 ? sink : state_or_sink(c, e->to),
                              has_cycles ? e->marks : 0, label_of(arena, e, alphabet)};
    }
  return buchi_reachable(buchi_make(&like, sink + 1, state_or_sink(c, c->initial), &edges));
}

/* True if every state accepts some word, so that the prefixes which the automaton can follow
 * are those of the accepted words. That holds if each component without an exit accepts. */
static bool is_trim(const struct buchi *b) {
  const struct components *c = components_of(b);
  bool *has_exit = ARENA_ARRAY(b->arena, c->n, bool);
  for (uint32_t i = 0; i < b->n_edges; i++)
    has_exit[c->of[b->edge[i].from]] |= !components_inside(c, &b->edge[i]);
  for (uint32_t i = 0; i < c->n; i++)
    if (!has_exit[i] && !c->accepting[i])
      return false;
  return true;
}

/* The claim's stutter closure, or NULL. A reduced search that finds no error with it proves the
 * claim. Reducing it drops the states that accept nothing, so it follows all that the claim
 * does only if that is trim. It must be fit for the search that was chosen for the claim, and
 * so must not need cycle detection unless the claim does. */
static const struct claim *closure_of(const struct claim *claim, const struct buchi *b,
                                      const struct alphabet *alphabet) {
  const struct buchi *closed = is_trim(b) ? profiles_closure(b, alphabet) : NULL;
  if (closed == NULL)
    return NULL;
  struct claim *closure = ARENA_NEW(b->arena, struct claim);
  *closure = *claim;
  closure->original = claim;
  closure->generalised = NULL;
  closure->guarded = claim->n_readings > 0 ? 0 : claim->guarded; /* its states are others */
  ltl_claim_from_buchi(closed, closure);
  if (closure->has_cycles && !claim->has_cycles)
    return NULL;
  closure->has_cycles = claim->has_cycles;
  closure->stutter_invariant = true;
  return closure;
}

static bool is_small(const struct claim *claim) {
  uint64_t cubes = 0;
  for (uint32_t i = 0; i < claim->first[claim->n_states]; i++)
    cubes += claim->edge[i].n_cubes;
  return cubes <= MAX_CUBES;
}

/* A claim with variables has transient states, and is no finite automaton over its atoms. */
static void analyse(const struct ir_model *m, struct claim *claim) {
  struct alphabet alphabet;
  if (claim->first_transient != 0 || claim->n_marks != 1 || !is_small(claim) ||
      !claim_alphabet(m->arena, claim->n_atoms == 0 ? NULL : m->atoms.at + claim->first_atom,
                      claim->n_atoms, claim->guarded, &alphabet))
    return;
  const struct buchi *all = violations(m->arena, claim, &alphabet, claim->has_cycles);
  if (all->n_states > PROFILES_STATES)
    return;
  if (profiles_decide(all, &alphabet, PROFILES_READ) != STUTTER_INVARIANT)
    return;
  const struct buchi *finite = violations(m->arena, claim, &alphabet, false);
  claim->stutter_invariant =
      profiles_decide(all, &alphabet, PROFILES_ACCEPTED) == STUTTER_INVARIANT &&
      (!claim->has_cycles ||
       profiles_decide(finite, &alphabet, PROFILES_ACCEPTED) == STUTTER_INVARIANT);
  if (!claim->stutter_invariant)
    claim->closure = closure_of(claim, all, &alphabet);
}

/* ---- model errors in never claims ---- */

/* Lists the states that runs without an error reach. Returns their number. */
static uint32_t list_live(struct arena *arena, const struct claim *c, uint32_t *live) {
  bool *is_listed = ARENA_ARRAY(arena, c->n_states, bool);
  uint32_t n = 1;
  live[0] = c->initial;
  is_listed[c->initial] = true;
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = c->first[live[i]]; k < c->first[live[i] + 1]; k++) {
      const struct claim_edge *e = &c->edge[k];
      if (e->fault == 0 && !c->is_error[e->to] && !is_listed[e->to]) {
        live[n++] = e->to;
        is_listed[e->to] = true;
      }
    }
  return n;
}

/* Sets `guarded` to the atoms that may fail, and that some state does not always read. True if
 * it can depend on the claim's state whether one raises its error. */
static bool find_guarded(const struct ir_model *m, struct claim *c) {
  uint64_t *always = ARENA_ARRAY(m->arena, c->n_states, uint64_t), failing = 0;
  uint32_t *live = ARENA_ARRAY(m->arena, c->n_states, uint32_t);
  const uint32_t n_live = list_live(m->arena, c, live);
  for (uint32_t i = 0; i < c->n_atoms; i++)
    failing |= (uint64_t)ir_may_fail(m->atoms.at[c->first_atom + i].condition) << i;
  for (const struct claim_reading *r = c->reading; r < c->reading + c->n_readings; r++)
    always[r->state] |= (r->when.positive | r->when.negative) == 0 ? r->atoms : 0;
  for (uint32_t i = 0; i < n_live; i++)
    c->guarded |= failing & ~always[live[i]];
  return c->guarded != 0 && n_live > 1;
}

/* Repeating a letter may decide whether such a claim raises an error. A copy that reads every
 * atom in every state raises all of them, and so can be its closure. */
static void analyse_strict_copy(const struct ir_model *m, struct claim *claim) {
  struct claim *strict = ARENA_NEW(m->arena, struct claim);
  *strict = *claim;
  strict->guarded = 0;
  analyse(m, strict);
  if (strict->closure != NULL)
    *strict = *strict->closure;
  else
    strict->is_strict_copy = true;
  strict->original = claim;
  claim->closure = strict->stutter_invariant ? strict : NULL;
}

/* `is_basic` is set for an old checkpoint, whose search must go on without these results. */
void language_analyse_claims(struct ir_model *m, bool is_basic) {
  for (uint32_t i = 0; i < m->claims.n; i++) {
    struct claim *claim = &m->claims.at[i];
    claim->is_basic = is_basic;
    const bool errors_depend = claim->n_readings > 0 && find_guarded(m, claim);
    if (is_basic || claim->stutter_invariant || m->embedded != NULL)
      continue;
    if (errors_depend)
      analyse_strict_copy(m, claim);
    else
      analyse(m, claim);
  }
}
