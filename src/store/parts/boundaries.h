/* boundaries.h - chooses the bit offsets at which packed states are cut. See boundaries.c. */
#ifndef CAIRN_STORE_PARTS_BOUNDARIES_H
#define CAIRN_STORE_PARTS_BOUNDARIES_H

#include "store/store.h"

enum parts_form {
  PARTS_PAIR,       /* two trees, one over each half of the state */
  PARTS_COMPONENTS, /* a tree over each component of the shape */
  PARTS_BYTES       /* each byte of a row is treated as a component */
};

/* `slot` and `component` are bitmaps over the packed state, of the offsets at which a slot or a
 * component starts. */
struct boundaries {
  enum parts_form form;
  uint32_t bits, header; /* bits of a packed state, and of the length that it starts with */
  uint32_t middle;       /* where the second tree of a pair begins */
  uint64_t *slot, *component;
  /* A mask over a row's words: the bits of the first tree of a pair. If NULL, these are simply
   * the bits before `middle`. */
  uint64_t *front;
  size_t marks; /* bytes of a bitmap */
  size_t size;
};

/* Finds the boundaries of packed states that start with `header` bytes of length. The split is
 * recorded in config->halves, or taken from there if it is fixed. False if the budget is
 * exhausted; there is then nothing to close. */
[[nodiscard]] bool boundaries_open(struct boundaries *, const struct store_config *,
                                   uint32_t header, enum parts_form);
void boundaries_close(struct boundaries *, struct budget *);

/* The end of the leaf that starts at bit `from`. boundaries_count() gives the number of leaves.
 */
uint32_t boundaries_next(const struct boundaries *, uint32_t from);
uint32_t boundaries_count(const struct boundaries *);
/* The end of the component that contains bit `from`. The header belongs to the first
 * component. */
uint32_t boundaries_component_end(const struct boundaries *, uint32_t from);

#endif
