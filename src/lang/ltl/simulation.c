/* simulation.c - reduction by simulation (Somenzi and Bloem 2000, section 4; Etessami and
 * Holzmann 2000, section 4), for marks on edges.
 *
 * t simulates s if, for every letter of every edge of s, t has an edge with that letter and at
 * least the same marks, whose target simulates the first edge's target. Different letters of
 * one edge may be matched by different edges. The largest such relation is found by removing
 * pairs from the full one.
 *
 * Backward simulation is the same on the reversed automaton, except that the initial state is
 * simulated only by itself.
 *
 * A run passes edges between components only finitely often, so for language inclusion such an
 * edge of t counts as having all marks. This relation implies inclusion but is not a preorder,
 * so it must not be used to merge states. It can redirect edges: if s and t have the same
 * language and t does not reach s, edges to s may lead to t instead, because that does not
 * change what t accepts.
 */
#include "lang/ltl/simulation.h"

#include "lang/ltl/components.h"

#include "base/bits.h"

#include <string.h>

#define SIMULATION_POLL 256u /* edges that are matched between two looks at the clock */

struct relation {
  const struct buchi *b;
  uint32_t words, work;
  /* a bit matrix with rows of `words` words: row s has the states that simulate s */
  uint64_t *simulators;
  const struct components
      *components; /* if set, edges between these count as having all marks */
};

static bool is_simulated_by(const struct relation *r, uint32_t s, uint32_t t) {
  return bits_test(r->simulators + (size_t)s * r->words, t);
}

static bool matches(const struct relation *r, const struct buchi_edge *e,
                    const struct buchi_edge *f) {
  const bool any_marks = r->components != NULL && !components_inside(r->components, f);
  return (any_marks || (e->marks & ~f->marks) == 0) && is_simulated_by(r, e->to, f->to);
}

/* True if every letter of e is matched by some edge of t. */
static bool edge_matched(const struct relation *r, const struct buchi_edge *e, uint32_t t) {
  const struct buchi *b = r->b;
  struct label_cube all[LABEL_CUBES];
  uint32_t n = 0;
  for (uint32_t i = b->first[t]; i < b->first[t + 1]; i++) {
    const struct buchi_edge *f = &b->edge[i];
    if (!matches(r, e, f) || !label_meet(e->label, f->label))
      continue;
    if (e->label.n == 1 && f->label.n == 1 && label_cube_within(e->label.at[0], f->label.at[0]))
      return true;
    for (uint32_t k = 0; k < f->label.n && n < LABEL_CUBES; k++)
      all[n++] = f->label.at[k];
  }
  return label_within(e->label, (struct label){all, n});
}

static bool state_matched(struct relation *r, uint32_t s, uint32_t t) {
  const struct buchi *b = r->b;
  for (uint32_t i = b->first[s]; i < b->first[s + 1]; i++) {
    r->work++;
    if (r->work % SIMULATION_POLL == 0)
      arena_poll(b->arena);
    if (!edge_matched(r, &b->edge[i], t))
      return false;
  }
  return true;
}

/* Examines the pairs of s that are due, and removes those that fail. That makes the pairs of
 * their predecessors due. Both arguments are bit matrices like r->simulators. */
static bool refine_row(struct relation *r, uint32_t s, const uint64_t *predecessors,
                       uint64_t *due) {
  const size_t words = r->words;
  uint64_t *own = due + s * words, *simulators = r->simulators + s * words;
  uint64_t affected[BITS_WORDS(SIMULATION_STATES)] = {0};
  bool has_changed = false;
  for (uint32_t t = 0; t < r->b->n_states; t++) {
    if ((own[t / 64] & simulators[t / 64]) == 0)
      t |= 63;
    else if (t != s && bits_test(own, t) && bits_test(simulators, t) &&
             !state_matched(r, s, t)) {
      bits_clear(simulators, t);
      has_changed = true;
      for (uint32_t w = 0; w < words; w++) {
        affected[w] |= predecessors[t * words + w];
        own[w] |= bits_test(predecessors + s * words, s) ? affected[w] : 0;
      }
    }
  }
  memset(own, 0, words * sizeof *own);
  for (uint32_t w = 0; has_changed && w < words; w++)
    for (uint64_t rest = predecessors[s * words + w]; rest != 0; rest &= rest - 1)
      for (uint32_t k = 0; k < words; k++)
        due[(64 * w + (uint32_t)__builtin_ctzll(rest)) * words + k] |= affected[k];
  return has_changed;
}

/* Computes the greatest fixed point. A pair is examined again only after a pair of its
 * successors has been removed. */
static void refine(struct relation *r) {
  const struct buchi *b = r->b;
  const size_t size = (size_t)r->words * b->n_states;
  uint64_t *predecessors = ARENA_ARRAY(b->arena, size, uint64_t);
  uint64_t *due = ARENA_ARRAY(b->arena, size, uint64_t);
  memset(due, 0xff, size * sizeof *due);
  for (uint32_t i = 0; i < b->n_edges; i++)
    bits_set(predecessors + (size_t)b->edge[i].to * r->words, b->edge[i].from);
  for (bool any = true; any;) {
    any = false;
    for (uint32_t s = 0; s < b->n_states; s++)
      any |= refine_row(r, s, predecessors, due);
  }
}

static struct relation full_relation(const struct buchi *b,
                                     const struct components *components) {
  struct relation r = {.b = b, .words = BITS_WORDS(b->n_states), .components = components};
  r.simulators = ARENA_ARRAY(b->arena, (size_t)r.words * b->n_states, uint64_t);
  memset(r.simulators, 0xff, (size_t)r.words * b->n_states * sizeof *r.simulators);
  return r;
}

/* The lowest-numbered state that simulates s and is simulated by it. */
static uint32_t first_equal(const struct relation *r, uint32_t s) {
  for (uint32_t t = 0; t < s; t++)
    if (is_simulated_by(r, s, t) && is_simulated_by(r, t, s))
      return t;
  return s;
}

/* ---- forward and backward ---- */

/* True if every word that is accepted through edge e is also accepted through edge f. */
static bool dominates(const struct relation *r, const struct buchi_edge *f,
                      const struct buchi_edge *e) {
  const struct components *c = r->components;
  return (c == NULL ? (e->marks & ~f->marks) == 0
                    : !components_inside(c, e) && !components_inside(c, f)) &&
         is_simulated_by(r, e->to, f->to);
}

/* Removes from each edge the letters of the same state's edges that dominate it. Edges are
 * updated one at a time, so a removed letter is always still on another edge. */
static struct buchi *prune(const struct relation *r) {
  const struct buchi *b = r->b;
  struct buchi_edges edges = buchi_copy_edges(b);
  for (uint32_t s = 0; s < b->n_states; s++)
    for (uint32_t i = b->first[s]; i < b->first[s + 1]; i++)
      for (uint32_t k = b->first[s]; k < b->first[s + 1]; k++) {
        struct buchi_edge *e = &edges.at[i];
        const struct buchi_edge *f = &edges.at[k];
        if (i != k && dominates(r, f, e) && label_meet(e->label, f->label))
          e->label = label_minus(b->arena, e->label, f->label);
      }
  return buchi_make(b, b->n_states, b->initial, &edges);
}

/* Merges states that simulate each other. Returns NULL if there are none. */
static struct buchi *merge(const struct relation *r) {
  const struct buchi *b = r->b;
  uint32_t *to = ARENA_ARRAY(b->arena, b->n_states, uint32_t);
  bool *keep = ARENA_ARRAY(b->arena, b->n_states, bool);
  uint32_t n = 0;
  for (uint32_t s = 0; s < b->n_states; s++) {
    const uint32_t other = first_equal(r, s);
    keep[s] = other == s;
    to[s] = keep[s] ? n++ : to[other];
  }
  return n == b->n_states ? NULL : buchi_renumber(b, to, keep, n);
}

/* Refines r to the largest simulation. Then merges equivalent states or, if there are none,
 * prunes edges. */
static struct buchi *by_relation(struct relation *r) {
  refine(r);
  struct buchi *merged = merge(r);
  return merged != NULL ? merged : prune(r);
}

struct buchi *simulation_forward(const struct buchi *b) {
  if (b->n_states > SIMULATION_STATES)
    return (struct buchi *)b;
  struct relation r = full_relation(b, NULL);
  return by_relation(&r);
}

static struct buchi *reverse(const struct buchi *b) {
  struct buchi_edges edges = buchi_copy_edges(b);
  for (uint32_t i = 0; i < edges.n; i++) {
    edges.at[i].from = b->edge[i].to;
    edges.at[i].to = b->edge[i].from;
  }
  return buchi_make(b, b->n_states, b->initial, &edges);
}

static uint64_t state_marks(const struct buchi *b, uint32_t s) {
  return b->first[s] < b->first[s + 1] ? b->edge[b->first[s]].marks : 0;
}

/* If acceptance is on states, a simulating state must also have the other's marks. */
struct buchi *simulation_backward(const struct buchi *b) {
  if (b->n_states > SIMULATION_STATES)
    return (struct buchi *)b;
  struct relation r = full_relation(reverse(b), NULL);
  for (uint32_t s = 0; s < b->n_states; s++)
    for (uint32_t t = 0; t < b->n_states; t++)
      if ((s == b->initial && t != s) ||
          (b->state_marks && (state_marks(b, s) & ~state_marks(b, t)) != 0))
        bits_clear(r.simulators, (size_t)s * r.words * 64 + t);
  return reverse(by_relation(&r));
}

/* ---- language inclusion ---- */

/* The state in the lowest component that has the same language as s; possibly s itself. Edges
 * never lead to a higher component, so a state in a lower one does not reach s. */
static uint32_t representative(const struct relation *r, const struct components *c,
                               uint32_t s) {
  uint32_t best = s;
  for (uint32_t t = 0; t < r->b->n_states; t++)
    if (c->of[t] < c->of[best] && is_simulated_by(r, s, t) && is_simulated_by(r, t, s))
      best = t;
  return best;
}

struct buchi *simulation_redirect(const struct buchi *b) {
  if (b->n_states > SIMULATION_STATES)
    return (struct buchi *)b;
  const struct components *c = components_of(b);
  struct relation r = full_relation(b, c);
  refine(&r);
  uint32_t *to = ARENA_ARRAY(b->arena, b->n_states, uint32_t);
  bool changed = false;
  for (uint32_t s = 0; s < b->n_states; s++) {
    to[s] = representative(&r, c, s);
    changed = changed || to[s] != s;
  }
  if (!changed)
    return prune(&r);
  for (uint32_t s = 0; s < b->n_states; s++) /* a representative may itself be replaced */
    while (to[to[s]] != to[s])
      to[s] = to[to[s]];
  struct buchi_edges edges = buchi_copy_edges(b);
  for (uint32_t i = 0; i < edges.n; i++)
    edges.at[i].to = to[edges.at[i].to];
  return buchi_make(b, b->n_states, to[b->initial], &edges);
}
