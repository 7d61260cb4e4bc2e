/* remove_fin.c - removes Fin from a condition, with one copy of the automaton for each part
 * (acceptance.h).
 *
 * A run that a part accepts passes the part's Fin marks for a last time. So the part's copy
 * lacks the edges with those marks, and a run in it only has to pass a mark of each clause
 * infinitely often. Runs start in the original automaton and may jump nondeterministically to a
 * copy, on any edge that is free of its Fin marks. A run eventually stays in one component, so
 * a copy has only the components with marks of all its clauses. A first part without Fin needs
 * no copy: the original automaton accepts for it, and otherwise accepts nothing.
 */
#include "lang/ltl/remove_fin.h"

#include "lang/ltl/components.h"

struct removal {
  struct arena *arena;
  const struct buchi_edges *edges; /* the input's edges */
  uint32_t n_input_states;         /* states of the input */
  uint32_t n_states, n_marks;      /* the size of the result */
  struct buchi_edges out;
};

/* The marks of an edge in a copy: mark i if it satisfies clause i, and all marks that the part
 * does not use. */
static uint64_t marks_of(const struct removal *r, const struct acceptance_part *part,
                         uint64_t marks) {
  uint64_t out = 0;
  for (uint32_t i = 0; i < part->n; i++)
    out |= (uint64_t)((marks & part->clause[i]) != 0) << i;
  return out | (bits_lowest(r->n_marks) & ~bits_lowest(part->n));
}

/* The automaton without the edges that have a Fin mark of the part. */
static const struct buchi *without_fin_edges(const struct removal *r,
                                             const struct acceptance_part *part) {
  const struct buchi like = {.arena = r->arena, .n_marks = r->n_marks};
  struct buchi_edges edges = {0};
  for (uint32_t i = 0; i < r->edges->n; i++) {
    struct buchi_edge e = r->edges->at[i];
    if ((e.marks & part->fin) != 0)
      continue;
    e.marks = marks_of(r, part, e.marks);
    *ARENA_PUSH(r->arena, &edges) = e;
  }
  return buchi_make(&like, r->n_input_states, 0, &edges);
}

/* Adds the part's copy of the accepting components. An edge into such a component yields an
 * unmarked jump from the original automaton to the copy, and an edge inside it also yields a
 * marked edge within the copy. */
static void add_copy(struct removal *r, const struct acceptance_part *part) {
  const struct buchi *b = without_fin_edges(r, part);
  const struct components *c = components_of(b);
  uint32_t *copy = ARENA_ARRAY(r->arena, r->n_input_states, uint32_t);
  for (uint32_t s = 0; s < r->n_input_states; s++)
    copy[s] = c->accepting[c->of[s]] ? r->n_states++ : BUCHI_DROPPED;
  for (uint32_t i = 0; i < b->n_edges; i++) {
    struct buchi_edge e = b->edge[i];
    if (copy[e.to] == BUCHI_DROPPED)
      continue;
    const uint64_t marks = e.marks;
    e.to = copy[e.to];
    e.marks = 0;
    *ARENA_PUSH(r->arena, &r->out) = e;
    if (!components_inside(c, &b->edge[i]))
      continue;
    e.from = copy[e.from];
    e.marks = marks;
    *ARENA_PUSH(r->arena, &r->out) = e;
  }
}

/* The most clauses of any part, and at least 1 unless every run is accepted. */
static uint32_t count_marks(const struct acceptance_parts *parts) {
  uint32_t most = parts->n == 1 && parts->at[0].fin == 0 ? 0 : 1;
  for (uint32_t i = 0; i < parts->n; i++)
    most = MAX_OF(most, parts->at[i].n);
  return most;
}

/* `own` is 1 if the original automaton accepts for the first part, and so is also the index of
 * the first part that needs a copy. */
struct buchi *remove_fin(struct arena *arena, uint32_t n_states, uint32_t initial,
                         struct buchi_edges *edges, const struct acceptance *a) {
  const struct acceptance_parts parts = acceptance_parts(arena, a);
  struct removal r = {.arena = arena,
                      .edges = edges,
                      .n_input_states = n_states,
                      .n_states = n_states,
                      .n_marks = count_marks(&parts)};
  const uint32_t own = parts.n > 0 && parts.at[0].fin == 0 ? 1 : 0;
  if ((uint64_t)(edges->n + n_states) * (parts.n - own) > REMOVE_FIN_EDGES)
    return NULL;
  for (uint32_t i = own; i < parts.n; i++)
    add_copy(&r, &parts.at[i]);
  for (uint32_t i = 0; i < edges->n; i++) {
    struct buchi_edge *e = &edges->at[i];
    e->marks = own == 0 ? 0 : marks_of(&r, &parts.at[0], e->marks);
  }
  for (uint32_t i = 0; i < r.out.n; i++)
    *ARENA_PUSH(arena, edges) = r.out.at[i];
  const struct buchi like = {.arena = arena, .n_marks = r.n_marks};
  return buchi_make(&like, r.n_states, initial, edges);
}
