/* boxes.c - counts the states in a union of boxes without enumerating them, since there may be
 * far too many. See boxes.h.
 *
 * The size of a box is the product of the sizes of its sets. Two boxes are disjoint if they
 * differ in a slot that both know, which takes only a few word comparisons; otherwise their
 * intersection is again a box. Each box adds to the union its size minus the size of the union
 * of its intersections with the earlier boxes, which is computed recursively.
 */
#include "ir/backward/boxes.h"

#include <stdckdint.h>
#include <string.h>

/* ---- construction ---- */

void boxes_open(struct boxes *b, const struct ts_shape *shape) {
  b->shape = shape;
  b->n = 0;
  b->n_sets = 0;
  b->work = 0;
  b->words = (uint32_t)(ts_stride(shape) / 8);
  b->full = false;
}

static uint64_t *row_of(struct boxes *b, uint32_t i) {
  return &b->word[(size_t)2 * i * b->words];
}

static uint64_t *mask_of(struct boxes *b, uint32_t i) {
  return row_of(b, i) + b->words;
}

/* Appends a box whose row and mask the caller must write. False if the capacity is
 * exhausted. */
static bool begin(struct boxes *b, uint32_t group) {
  if (b->n == BOXES_MAX || ((size_t)b->n + 1) * 2 * b->words > BOXES_WORDS) {
    b->full = true;
    return false;
  }
  b->box[b->n++] = (struct value_box){group, b->n_sets, 0};
  return true;
}

static void add_set(struct boxes *b, uint32_t slot, const struct values *values) {
  if (b->n_sets == BOXES_SETS) {
    b->full = true;
    return;
  }
  b->set[b->n_sets++] = (struct boxes_set){slot, *values};
  b->box[b->n - 1].n_sets++;
}

void boxes_add(struct boxes *b, const uint8_t *row, uint32_t group) {
  if (b->full || !begin(b, group))
    return;
  memcpy(row_of(b, b->n - 1), row, (size_t)8 * b->words);
  memset(mask_of(b, b->n - 1), 0xFF, (size_t)8 * b->words);
}

void boxes_set_unknown(struct boxes *b, uint32_t slot, const struct values *values) {
  const struct ts_slot *s = &b->shape->slot[slot];
  if (b->full)
    return;
  memset((uint8_t *)mask_of(b, b->n - 1) + s->offset, 0, s->bytes);
  add_set(b, slot, values);
}

/* ---- intersection ---- */

/* True if the boxes are equal in all slots that both know. */
static bool agree(struct boxes *b, uint32_t i, uint32_t k) {
  const uint64_t *x = row_of(b, i), *y = row_of(b, k);
  const uint64_t *of_x = mask_of(b, i), *of_y = mask_of(b, k);
  uint64_t differ = 0;
  for (uint32_t w = 0; w < b->words; w++)
    differ |= (x[w] ^ y[w]) & of_x[w] & of_y[w];
  return differ == 0;
}

static const struct boxes_set *set_of(const struct boxes *b, uint32_t i, uint32_t slot) {
  const struct value_box *box = &b->box[i];
  for (uint32_t s = box->first; s < box->first + box->n_sets; s++)
    if (b->set[s].slot == slot)
      return &b->set[s];
  return NULL;
}

/* Restricts the unknown slots of box i by box k. With `add_sets`, slots that are unknown in
 * both are added to the last box. False if a slot has no value left. */
static bool add_common(struct boxes *b, uint32_t i, uint32_t k, bool add_sets) {
  const struct value_box box = b->box[i];
  for (uint32_t s = box.first; s < box.first + box.n_sets && !b->full; s++) {
    const struct boxes_set *mine = &b->set[s], *other = set_of(b, k, mine->slot);
    if (other == NULL) {
      const uint8_t *row = (const uint8_t *)row_of(b, k);
      if (!values_contain(&mine->values, (int32_t)ts_value(&b->shape->slot[mine->slot], row)))
        return false;
    } else if (add_sets) {
      const struct values both = values_intersect(&mine->values, &other->values);
      if (values_count(&both) == 0)
        return false;
      add_set(b, mine->slot, &both);
    }
  }
  return true;
}

/* Appends the intersection of boxes i and k, unless it is empty. */
static void add_intersection(struct boxes *b, uint32_t i, uint32_t k) {
  const uint32_t n = b->n, n_sets = b->n_sets;
  if (!begin(b, b->box[k].group))
    return;
  uint64_t *row = row_of(b, n), *mask = mask_of(b, n);
  for (uint32_t w = 0; w < b->words; w++) { /* unknown slots are 0 in a row */
    row[w] = row_of(b, i)[w] | row_of(b, k)[w];
    mask[w] = mask_of(b, i)[w] | mask_of(b, k)[w];
  }
  if (add_common(b, i, k, true) && add_common(b, k, i, false))
    return;
  b->n = n;
  b->n_sets = n_sets;
}

/* ---- union ---- */

static uint64_t size_of(struct boxes *b, uint32_t i) {
  uint64_t n = 1;
  for (uint32_t s = b->box[i].first; s < b->box[i].first + b->box[i].n_sets; s++)
    if (ckd_mul(&n, n, values_count(&b->set[s].values)))
      b->full = true;
  return n;
}

static uint64_t union_size(struct boxes *b, uint32_t first);

/* The number of states of box i that also lie in one of the boxes first..i-1. The intersections
 * are appended temporarily. They inherit their groups, since subsets of disjoint boxes are
 * disjoint. */
static uint64_t overlap_size(struct boxes *b, uint32_t first, uint32_t i) {
  const uint32_t n = b->n, n_sets = b->n_sets;
  const uint64_t size = size_of(b, i);
  uint64_t found = 0;
  for (uint32_t k = first; k < i && found < size && !b->full; k++) {
    b->full |= ++b->work > BOXES_MAX_WORK;
    if (b->box[k].group == b->box[i].group || !agree(b, i, k))
      continue;
    const uint32_t before = b->n;
    add_intersection(b, i, k);
    if (b->n > before && size_of(b, before) == size)
      found = size;
  }
  if (found < size)
    found = union_size(b, n);
  b->n = n;
  b->n_sets = n_sets;
  return found;
}

static uint64_t union_size(struct boxes *b, uint32_t first) {
  const uint32_t end = b->n;
  uint64_t states = 0;
  for (uint32_t i = first; i < end && !b->full; i++)
    if (ckd_add(&states, states, size_of(b, i) - overlap_size(b, first, i)))
      b->full = true;
  return states;
}

bool boxes_count(struct boxes *b, uint64_t *states, uint64_t *sum) {
  *sum = 0;
  for (uint32_t i = 0; i < b->n && !b->full; i++)
    if (ckd_add(sum, *sum, size_of(b, i)))
      b->full = true;
  *states = b->full ? 0 : union_size(b, 0);
  return !b->full;
}
