/* packer.h - packs rows for one worker of a store.
 *
 * A long row is packed by patching the packed form of its parent (ts/patch.h), which is found
 * by its id among the stored vectors. This relies on vectors never moving.
 */
#ifndef CAIRN_STORE_ARRAYS_PACKER_H
#define CAIRN_STORE_ARRAYS_PACKER_H

#include "store/arrays/vectors.h"
#include "store/rows.h"

#include "ts/patch.h"

struct packer {
  const struct vectors *vectors;
  /* The ids from `gap` on that have no vector, `gap_ids` in all. */
  uint64_t gap, gap_ids;
  struct patch *patch; /* NULL: rows are packed from scratch */
  uint64_t from;       /* id of the parent that `patch` is set up for; UINT64_MAX: none */
};

/* If `shape` is NULL, rows are never patched. False if the budget is exhausted. */
[[nodiscard]] static inline bool packer_open(struct packer *p, const struct vectors *vectors,
                                             const struct ts_shape *shape,
                                             struct budget *budget) {
  *p = (struct packer){.vectors = vectors, .from = UINT64_MAX};
  if (shape == NULL)
    return true;
  p->patch = patch_open(vectors->pack, shape, budget);
  return p->patch != NULL;
}

/* The bytes that a packer takes from BUDGET_STORE. */
static inline size_t packer_bytes(const struct pack *pack, const struct ts_shape *shape) {
  return shape == NULL ? 0 : patch_bytes(pack);
}

static inline void packer_close(struct packer *p) {
  patch_close(p->patch);
}

/* Packs row i by patching its parent, or from scratch if the parent is unknown. */
static inline uint32_t packer_patch(struct packer *p, const struct rows *rows, uint32_t i,
                                    uint8_t *packed) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  uint64_t parent = rows->has_parents ? rows->parent[i] : UINT64_MAX;
  if (parent >= p->gap)
    parent = parent - p->gap < p->gap_ids ? UINT64_MAX : parent - p->gap_ids;
  if (parent >= p->vectors->n)
    return pack_row(p->vectors->pack, rows_at(rows, i), edge->length, packed);
  if (p->from != parent)
    patch_set_parent(p->patch, vectors_at(p->vectors, parent));
  p->from = parent;
  return patch_row(p->patch, rows_at(rows, i), edge, packed);
}

/* Packs row i as pack_row() does, and returns its packed size. */
static inline uint32_t packer_row(struct packer *p, const struct rows *rows, uint32_t i,
                                  uint8_t *packed) {
  return __builtin_expect(p->patch != NULL, 0)
             ? packer_patch(p, rows, i, packed)
             : pack_row(p->vectors->pack, rows_at(rows, i), rows->batch.edge[i].length, packed);
}

/* Packs rows [from, to) as pack_rows() does. */
static inline void packer_rows(struct packer *p, const struct rows *rows, uint32_t from,
                               uint32_t to, uint8_t *packed, uint32_t *bytes) {
  if (p->patch == NULL) {
    pack_rows(p->vectors->pack, &rows->batch, from, to, packed, bytes);
    return;
  }
  for (; from < to; from++, packed += pack_spacing(p->vectors->pack))
    *bytes++ = packer_patch(p, rows, from, packed);
}

#endif
