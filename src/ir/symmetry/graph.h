/* graph.h - a labelled acyclic graph, and the search for its automorphisms.
 *
 * Colour refinement guesses a mapping, which is then verified edge by edge. Only that
 * verification must be right: a wrong guess or a collision of hashes loses an automorphism.
 */
#ifndef CAIRN_IR_SYMMETRY_GRAPH_H
#define CAIRN_IR_SYMMETRY_GRAPH_H

#include "ir/symmetry/term.h"

struct arc {
  uint64_t label;
  uint32_t to;
};

struct vertex {
  uint64_t label;
  uint32_t first, n; /* its arcs, sorted by label and target; they lead to earlier vertices */
  uint32_t origin, part; /* for the caller */
};

struct coloured_graph {
  struct terms *terms; /* supplies the arena and the limit on work */
  struct {
    struct vertex *at;
    uint32_t n, capacity;
  } vertex;
  struct {
    struct arc *at;
    uint32_t n, capacity;
  } arc, pending;
  uint32_t n; /* the vertices that automorphisms map; later ones are the caller's */
  /* Scratch space, from graph_close() on. */
  uint64_t *sum, *key, *left, *right;
  uint32_t *head, *next, size;
  struct arc *image;
};

/* A colour for each vertex, and the rounds of refinement that it took. */
struct colouring {
  uint64_t *of;
  uint32_t rounds;
};

uint64_t graph_mix(uint64_t a, uint64_t b);

void graph_push(struct coloured_graph *, uint64_t label, uint32_t to);
/* Adds a vertex with the arcs that were pushed since pending.n was `mark`. */
uint32_t graph_add(struct coloured_graph *, uint64_t label, uint32_t mark);
/* Ends the part of the graph that automorphisms must preserve. */
void graph_close(struct coloured_graph *);

/* The stable colouring that refines `base`, or the labels if that is NULL, and gives each of
 * the n listed vertices a colour of its own. Automorphisms preserve the colouring of the
 * labels.
 */
struct colouring graph_colour(struct coloured_graph *, const struct colouring *base,
                              const uint32_t *vertex, uint32_t n);
/* Looks for an automorphism that maps the vertices for which `source` was coloured from `base`
 * to the n of `image`. It fixes whatever it need not move. True if `map` then holds one. */
bool graph_match(struct coloured_graph *, const struct colouring *base,
                 const struct colouring *source, const uint32_t *image, uint32_t n,
                 uint32_t *map);

#endif
