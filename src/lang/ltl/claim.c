/* claim.c - converts formulas and Büchi automata to claims. See claim.h.
 *
 * The automaton's components decide how much work the search has (Bloem, Ravi and Somenzi
 * 1999). For a terminal automaton (kind.h), reaching an accepting state suffices. For a weak
 * one, any cycle in an accepting component is accepting. This is encoded in the claim's error
 * states and marks, so the search need not classify automata itself.
 */
#include "lang/ltl/claim.h"

#include "lang/ltl/components.h"
#include "lang/ltl/kind.h"
#include "lang/ltl/stutter.h"
#include "lang/ltl/translate.h"

#include <assert.h>

const struct claim_cube *ltl_claim_cubes(struct arena *arena, struct label label) {
  struct claim_cube *cube = ARENA_ARRAY(arena, label.n, struct claim_cube);
  for (uint32_t i = 0; i < label.n; i++)
    cube[i] = (struct claim_cube){label.at[i].yes, label.at[i].no};
  return cube;
}

/* A weak automaton gets one mark, on the edges inside accepting components. */
static uint64_t marks_of(const struct components *c, const struct buchi_edge *e, bool weak) {
  if (!weak)
    return e->marks;
  return components_inside(c, e) && c->accepting[c->of[e->from]];
}

/* True if a is closer to acceptance than b: only a is marked, or else a leads to a lower
 * component. */
static bool is_nearer(const struct components *c, const struct buchi_edge *a,
                      const struct buchi_edge *b) {
  const bool marked = a->marks != 0, other = b->marks != 0;
  return marked != other ? marked : c->of[a->to] < c->of[b->to];
}

/* Sorts each state's edges so that those closer to acceptance come first. A depth-first search
 * then finds accepting cycles earlier. */
static const struct buchi_edge **in_order(const struct buchi *b, const struct components *c) {
  const struct buchi_edge **edge = ARENA_ARRAY(b->arena, b->n_edges, const struct buchi_edge *);
  for (uint32_t i = 0; i < b->n_edges; i++) {
    uint32_t at = i;
    for (; at > b->first[b->edge[i].from] && is_nearer(c, &b->edge[i], edge[at - 1]); at--)
      edge[at] = edge[at - 1];
    edge[at] = &b->edge[i];
  }
  return edge;
}

/* Fills in the claim's automaton from b, which uses the same atoms. Returns true if it is
 * weak. */
static bool fill(const struct buchi *b, struct claim *claim) {
  const struct components *c = components_of(b);
  const struct kind kind = kind_of(b);
  const bool is_terminal = kind.terminal && claim->n_pairs == 0;
  const bool weak = kind.weak || b->n_marks == 0;
  struct claim_edge *edge = ARENA_ARRAY(b->arena, b->n_edges, struct claim_edge);
  uint8_t *is_error = ARENA_ARRAY(b->arena, b->n_states, uint8_t);
  const struct buchi_edge **order = in_order(b, c);
  for (uint32_t i = 0; i < b->n_edges; i++) {
    const struct buchi_edge *e = order[i];
    assert(b->first[e->from] <= i && i < b->first[e->from + 1]); /* the claim shares `first` */
    edge[i] = (struct claim_edge){.from = e->from,
                                  .to = e->to,
                                  .marks = marks_of(c, e, weak),
                                  .cube = ltl_claim_cubes(b->arena, e->label),
                                  .n_cubes = e->label.n};
  }
  for (uint32_t s = 0; s < b->n_states; s++)
    is_error[s] = is_terminal && c->accepting[c->of[s]];
  claim->n_states = b->n_states;
  claim->initial = b->initial;
  claim->n_marks = weak ? 1 : b->n_marks;
  claim->edge = edge;
  claim->first = b->first;
  claim->is_error = is_terminal ? is_error : NULL;
  claim->has_cycles = !is_terminal;
  return weak;
}

/* Attaches b as the claim's generalised automaton, unless it is NULL or needs only one mark. It
 * usually has fewer states, so searches that support several marks use it instead. The nested
 * depth-first search, for one, does not. */
static void add_general(const struct buchi *b, struct claim *claim) {
  if (b == NULL || b->n_marks < 2)
    return;
  struct claim *general = ARENA_NEW(b->arena, struct claim);
  general->n_pairs = claim->n_pairs;
  (void)fill(b, general);
  if (general->n_marks > 1)
    claim->generalised = general;
}

/* The claim has one mark. Unless it is weak, a version with several marks is attached too. */
bool ltl_claim_make(struct arena *arena, const struct ltl_node *formula, struct claim *claim,
                    const char **why) {
  const struct translate_options o = {
      .negated = true, .steps = TRANSLATE_ALL, .acceptance = TRANSLATE_EDGES};
  const struct buchi *b = translate(arena, formula, &o, why);
  if (b == NULL)
    return false;
  claim->kind = CLAIM_FORMULA;
  claim->stutter_invariant = stutter_is_obvious(formula);
  const bool weak = fill(b, claim);
  assert(claim->n_marks == 1);
  const struct translate_options more = {
      .negated = true, .steps = TRANSLATE_ALL, .acceptance = TRANSLATE_GENERALISED};
  if (!weak)
    add_general(translate(arena, formula, &more, why), claim);
  return true;
}

/* Its automaton accepts every run, so that nothing can mistake it for a property that holds. */
void ltl_claim_too_large(struct arena *arena, struct claim *claim, const char *why) {
  const char *unused = NULL;
  claim->n_atoms = claim->n_premises = claim->n_pairs = 0;
  claim->formula = ltl_node_make(arena, LTL_FALSE, NULL, NULL, (struct span){0});
  ltl_claim_make(arena, claim->formula, claim, &unused);
  claim->has_cycles = true;
  claim->too_large = why;
}

void ltl_claim_from_buchi(const struct buchi *b, struct claim *claim) {
  const struct translate_options one = {.steps = TRANSLATE_ALL, .acceptance = TRANSLATE_EDGES},
                                 more = {.steps = TRANSLATE_ALL,
                                         .acceptance = TRANSLATE_GENERALISED};
  if (!fill(translate_reduce(b, &one), claim))
    add_general(translate_reduce(b, &more), claim);
}
