/* single.h - compares or numbers the part of a single row below one top.
 *
 * If a row is known to differ from a stored state at only some tops, only those need to be
 * examined. Whether a part has a given number can be read from the keys, without a hash lookup.
 * parts.h handles rows without such a reference state.
 */
#ifndef CAIRN_STORE_PARTS_SINGLE_H
#define CAIRN_STORE_PARTS_SINGLE_H

#include "store/parts/parts.h"

struct single {
  const uint8_t *row;
  uint32_t length;
};

/* Whether the row's part at this top has this number, which must be in use.
 *
 * Throughout this file, `down` is the worker's scratch array parts_work.down, and `native` is a
 * constant that must be false if p->cut.native is.
 */
CUT_INLINE bool single_matches(const struct parts *p, uint32_t *down, const struct single *row,
                               uint32_t top, uint32_t number, bool native) {
  const struct parts_span *span = &p->span[top];
  uint32_t position = p->top[top];
  uint64_t differs = 0;
  if (position < p->leaves)
    return p->position[position].nodes.key[number] ==
           cut_leaf(&p->cut, position, row->row, row->length, native);
  down[position] = number;
  for (; position >= span->inner; position--) {
    const struct parts_position *at = &p->position[position];
    uint64_t pair = at->nodes.key[down[position]];
    down[at->left] = (uint32_t)pair;
    down[at->right] = (uint32_t)(pair >> 32);
  }
  for (uint32_t k = span->leaf; k < span->leaf_end; k++)
    differs |=
        p->position[k].nodes.key[down[k]] ^ cut_leaf(&p->cut, k, row->row, row->length, native);
  return differs == 0;
}

/* The number of a key at a position, which is inserted if `add`; otherwise as below. */
CUT_INLINE uint32_t single_key(struct parts *p, uint32_t position, uint64_t key, bool add) {
  struct nodes *nodes = &p->position[position].nodes;
  uint64_t hash = nodes_hash(nodes, key);
  uint32_t number = nodes_find(nodes, key, hash);
  if (number == NODES_NONE && add)
    number = nodes_add(nodes, p->budget, BUDGET_STORE, key, hash);
  return number;
}

/* The number of the row's part at a top. NODES_NONE if it is unknown or, with `add`, if memory
 * ran out. */
CUT_INLINE uint32_t single_number(struct parts *p, uint32_t *down, const struct single *row,
                                  uint32_t top, bool add, bool native) {
  const struct parts_span *span = &p->span[top];
  uint32_t number = NODES_NONE;
  for (uint32_t k = span->leaf; k < span->leaf_end; k++) {
    uint64_t leaf = cut_leaf(&p->cut, k, row->row, row->length, native);
    down[k] = single_key(p, k, leaf, add);
    number = down[k];
    if (number == NODES_NONE)
      return NODES_NONE;
  }
  for (uint32_t k = span->inner; k <= p->top[top] && k >= p->leaves; k++) {
    uint64_t pair = down[p->position[k].left] | (uint64_t)down[p->position[k].right] << 32;
    down[k] = single_key(p, k, pair, add);
    number = down[k];
    if (number == NODES_NONE)
      return NODES_NONE;
  }
  return number;
}

#endif
