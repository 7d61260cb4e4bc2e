/* label.h - edge labels of automata, which are sets of letters.
 *
 * A letter is a valuation of up to 64 atoms: bit i is the value of atom i. A cube is a
 * conjunction of literals, and a label is a union of cubes; the empty label has none. Labels
 * have few cubes in practice, so plain arrays suffice.
 */
#ifndef CAIRN_LANG_LTL_LABEL_H
#define CAIRN_LANG_LTL_LABEL_H

#include "base/arena.h"

struct label_cube {
  uint64_t yes, no; /* atoms that must be true, atoms that must be false */
};

struct label {
  const struct label_cube *at;
  uint32_t n;
};

/* If a difference would need more cubes than this, label_minus() returns `a` unchanged. */
#define LABEL_CUBES 64u

extern const struct label label_true;

static inline bool label_cube_has(struct label_cube c, uint64_t letter) {
  return (letter & c.yes) == c.yes && (letter & c.no) == 0;
}
static inline bool label_cubes_meet(struct label_cube a, struct label_cube b) {
  return ((a.yes | b.yes) & (a.no | b.no)) == 0;
}
/* True if a is a subset of b. */
static inline bool label_cube_within(struct label_cube a, struct label_cube b) {
  return (b.yes & ~a.yes) == 0 && (b.no & ~a.no) == 0;
}

bool label_has(struct label, uint64_t letter);
bool label_meet(struct label a, struct label b); /* have a letter in common */
bool label_within(struct label a, struct label b);
bool label_is_true(struct label);

/* Results are in the arena and minimised: no cube is redundant or can be widened. */
struct label label_of_cube(struct arena *, struct label_cube);
struct label label_or(struct arena *, struct label a, struct label b);
struct label label_and(struct arena *, struct label a, struct label b);
struct label label_minus(struct arena *, struct label a, struct label b);

/* A total order for sorting. Returns 0 if the labels have the same cubes. */
int label_compare(struct label a, struct label b);

#endif
