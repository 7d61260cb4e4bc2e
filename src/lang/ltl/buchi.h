/* buchi.h - transition-based generalised Büchi automata.
 *
 * Edges carry acceptance marks, and a run is accepted if it passes each mark infinitely often.
 * With one mark this is a plain Büchi automaton; with none, every infinite run is accepted.
 * With `state_marks`, all edges of a state have the same marks, which gives state-based
 * acceptance. Automata are immutable: each pass makes a new one in the same arena.
 */
#ifndef CAIRN_LANG_LTL_BUCHI_H
#define CAIRN_LANG_LTL_BUCHI_H

#include "lang/ltl/label.h"

#include "base/bits.h"

struct buchi_edge {
  uint32_t from, to;
  uint64_t marks;
  struct label label;
};

struct buchi_edges {
  struct buchi_edge *at;
  uint32_t n, capacity;
};

struct buchi {
  struct arena *arena;
  uint32_t n_states; /* at least one */
  uint32_t initial;
  uint32_t n_marks; /* at most 64 */
  bool state_marks;
  uint32_t n_edges;
  const struct buchi_edge *edge; /* sorted by source, target and marks */
  const uint32_t *first;         /* [state]: its first edge; n_states + 1 entries */
};

static inline uint64_t buchi_all_marks(const struct buchi *b) {
  return bits_lowest(b->n_marks);
}

/* Makes an automaton and takes over the list of edges, which it sorts. Edges with the same ends
 * and marks are merged, and empty ones are dropped. An edge loses the letters of a parallel
 * edge with more marks. The arena, n_marks and state_marks come from `like`. */
struct buchi *buchi_make(const struct buchi *like, uint32_t n_states, uint32_t initial,
                         struct buchi_edges *);

/* Returns a mutable copy of the edges. */
struct buchi_edges buchi_copy_edges(const struct buchi *);

/* Renumbers the states: to[s] is the new number of s, or BUCHI_DROPPED. The outgoing edges of s
 * are kept only if keep[s] is set or `keep` is NULL. */
#define BUCHI_DROPPED UINT32_MAX
struct buchi *buchi_renumber(const struct buchi *, const uint32_t *to, const bool *keep,
                             uint32_t n_states);

/* Drops unreachable states and numbers the others in breadth-first order. */
struct buchi *buchi_reachable(const struct buchi *);

bool buchi_is_deterministic(const struct buchi *);
bool buchi_is_complete(const struct buchi *);

#endif
