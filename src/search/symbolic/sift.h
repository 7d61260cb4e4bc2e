/* sift.h - improves the variable order of a set by sifting (Rudell, ICCAD 1993). */
#ifndef CAIRN_SEARCH_SYMBOLIC_SIFT_H
#define CAIRN_SEARCH_SYMBOLIC_SIFT_H

#include "search/symbolic/layers.h"
#include "search/symbolic/supports.h"

struct sifting {
  /* Set by the caller. */
  struct diagrams *d;
  const struct supports *supports;
  const uint32_t *cell; /* by level */
  dd set;
  uint64_t work; /* the work to spend; a few times as much while it gains */
  bool shuffles; /* for tests: cells also move at random */
  /* The result. */
  struct layers layers; /* the set in its new order; the caller frees them in any case */
  double gain;          /* the old cost over the new one; 0 if the layers are not valid */
};

/* The control cell stays last. It makes no nodes, and lack of memory is no failure. */
enum dd_status sift_set(struct sifting *);

#endif
