/* vectors.c - appends packed states, and frees old ones. See vectors.h.
 *
 * If sizes vary, a state that does not fit into the rest of a segment starts the next one. A
 * distance within a block is therefore less than twice the size of a block of the longest
 * states.
 */
#include "store/arrays/vectors.h"

#include <assert.h>

#define VECTORS_MIN_SEGMENT 2048u /* bytes of the smallest segment */
#define VECTORS_SHORT       96u   /* states of at most this size are padded to the maximum */

void vectors_init(struct vectors *v, const struct pack *pack, struct budget *budget) {
  *v = (struct vectors){.pack = pack, .bytes = pack_bytes(pack), .header = pack_header(pack)};
  v->fixed = v->header == 0 || (!pack_is_sparse(pack) && v->bytes <= VECTORS_SHORT);
  uint64_t most = v->bytes + UINT64_C(16); /* the caller may round sizes up */
  v->distance = 2 * VECTORS_BLOCK * most <= UINT16_MAX ? 2 : 4;
  if (v->fixed)
    segments_init(&v->data, budget, BUDGET_STORE, v->bytes, VECTORS_MIN_SEGMENT);
  else
    segments_init(&v->data, budget, BUDGET_STORE, 1, MAX_OF(most, VECTORS_MIN_SEGMENT));
  segments_init(&v->offsets, budget, BUDGET_STORE, 8 + VECTORS_BLOCK * v->distance,
                VECTORS_MIN_SEGMENT / VECTORS_BLOCK);
}

void vectors_free(struct vectors *v) {
  segments_free(&v->data);
  segments_free(&v->offsets);
}

bool vectors_extend(struct vectors *v, uint32_t bytes) {
  if (!v->fixed && v->n % VECTORS_BLOCK == 0) {
    v->block_offsets = segments_reserve(&v->offsets, v->n / VECTORS_BLOCK);
    if (!v->block_offsets)
      return false;
  }
  if (v->left >= (v->fixed ? 1 : bytes))
    return true;
  uint64_t start = v->left > 0 ? segments_next(&v->data, v->end) : v->end;
  uint8_t *at = segments_reserve(&v->data, start);
  if (!at)
    return false;
  assert(v->fixed || segments_next(&v->data, start) - start >= bytes);
  v->at = at;
  v->end = start;
  v->left = segments_next(&v->data, start) - start;
  return true;
}

/* Records the position of the next state, if sizes vary. */
void vectors_commit_distance(struct vectors *v) {
  assert(!v->fixed && v->block_offsets != NULL);
  uint64_t first;
  if (v->n % VECTORS_BLOCK == 0)
    memcpy(v->block_offsets, &v->end, sizeof v->end);
  memcpy(&first, v->block_offsets, sizeof first);
  assert((v->end - first) >> 8 * v->distance == 0);
  uint32_t distance = (uint32_t)(v->end - first);
  memcpy(v->block_offsets + 8 + v->n % VECTORS_BLOCK * v->distance, &distance, v->distance);
}

/* If sizes vary, the whole block of state i stays. */
void vectors_release(struct vectors *v, uint64_t i) {
  assert(i <= v->n);
  if (v->fixed) {
    segments_release(&v->data, i);
    return;
  }
  uint64_t start;
  memcpy(&start, segments_at(&v->offsets, i / VECTORS_BLOCK), sizeof start);
  segments_release(&v->data, start);
  segments_release(&v->offsets, i / VECTORS_BLOCK);
}

/* The bytes that the states and their offsets occupy. */
uint64_t vectors_used(const struct vectors *v) {
  return v->fixed ? v->n * v->bytes
                  : v->end + (v->n + VECTORS_BLOCK - 1) / VECTORS_BLOCK * v->offsets.item;
}

uint64_t vectors_reserved(const struct vectors *v) {
  return v->data.reserved + v->offsets.reserved;
}
