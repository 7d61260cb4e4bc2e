/* vacant.c - finds vacant entries for reuse. See vacant.h.
 *
 * A bitmap marks the removed states. If all entries have the same size, the lowest vacant one
 * is reused; summary bitmaps find it in a few steps however scattered the removals are. If
 * sizes vary, entries are rounded up to 16 bytes, and each size has a free list that is linked
 * through the entries themselves.
 */
#include "store/arrays/vacant.h"

#include <assert.h>
#include <string.h>

/* UNIT is the step between size classes, in bytes. ABOVE_BYTES holds the summary levels. */
enum { UNIT = 16, ABOVE_BYTES = (VACANT_LEVELS - 1) * sizeof(struct segments) };

static void add_level(struct vacant *v, struct segments *level) {
  assert(v->levels < VACANT_LEVELS);
  segments_init(level, v->budget, BUDGET_STORE, sizeof(uint64_t), 1024);
  v->level[v->levels++] = level;
}

bool vacant_open(struct vacant *v, struct vectors *vectors, struct budget *budget,
                 bool reuses) {
  *v = (struct vacant){.budget = budget, .vectors = vectors, .reuses = reuses};
  add_level(v, &v->marks);
  if (reuses && vectors->fixed) {
    v->above = budget_alloc(budget, BUDGET_STORE, ABOVE_BYTES);
    for (uint32_t i = 1; i < VACANT_LEVELS && v->above != NULL; i++)
      add_level(v, &v->above[i - 1]);
    return v->above != NULL;
  }
  if (!reuses)
    return true;
  /* A size's class is its number of units, rounded up; vectors->bytes is the largest size. */
  v->classes = vectors->bytes / UNIT + 2;
  v->head = budget_alloc(budget, BUDGET_STORE, v->classes * sizeof *v->head);
  return v->head != NULL;
}

void vacant_close(struct vacant *v) {
  if (v->budget == NULL)
    return;
  for (uint32_t i = 0; i < v->levels; i++)
    segments_free(v->level[i]);
  if (v->above != NULL)
    budget_free(v->budget, BUDGET_STORE, v->above, ABOVE_BYTES);
  budget_free(v->budget, BUDGET_STORE, v->head, v->classes * sizeof *v->head);
}

uint64_t vacant_bytes(const struct vacant *v) {
  uint64_t bytes = v->above == NULL ? 0 : ABOVE_BYTES;
  for (uint32_t i = 0; i < v->levels; i++)
    bytes += v->level[i]->reserved;
  return bytes;
}

static uint64_t *word_at(const struct vacant *v, uint32_t level, uint64_t i) {
  return (uint64_t *)(void *)segments_at(v->level[level], i);
}

static uint8_t *entry_at(const struct vacant *v, uint64_t id) {
  return (uint8_t *)(uintptr_t)vectors_at(v->vectors, id);
}

bool vacant_reserve(struct vacant *v, uint64_t id) {
  for (uint32_t i = 0; i < v->levels; i++) {
    id /= 64;
    if (!segments_has(v->level[i], id) && segments_reserve(v->level[i], id) == NULL)
      return false;
  }
  return true;
}

static void mark(struct vacant *v, uint64_t id) {
  for (uint32_t i = 0; i < v->levels; i++, id /= 64) {
    uint64_t *word = word_at(v, i, id / 64);
    const bool had_any = *word != 0;
    *word |= UINT64_C(1) << (id % 64);
    if (had_any)
      return;
  }
  v->top = MAX_OF(id + 1, v->top);
}

static void unmark(struct vacant *v, uint64_t id) {
  for (uint32_t i = 0; i < v->levels; i++, id /= 64) {
    uint64_t *word = word_at(v, i, id / 64);
    *word &= ~(UINT64_C(1) << (id % 64));
    if (*word != 0)
      return;
  }
}

bool vacant_add(struct vacant *v, uint64_t id) {
  assert(id < v->vectors->n);
  assert(!vacant_has(v, id));
  if (!vacant_reserve(v, id))
    return false;
  if (v->head != NULL) {
    uint64_t *head = &v->head[(pack_size(v->vectors->pack, entry_at(v, id)) + UNIT - 1) / UNIT];
    memcpy(entry_at(v, id), head, sizeof *head);
    *head = id + 1;
  }
  mark(v, id);
  v->n++;
  return true;
}

/* The lowest vacant id. There must be one. */
static uint64_t first_vacant(const struct vacant *v) {
  uint64_t i = 0;
  const uint32_t last = v->levels - 1;
  while (i < v->top && (!segments_has(v->level[last], i) || *word_at(v, last, i) == 0))
    i++;
  assert(i < v->top);
  for (uint32_t level = v->levels; level-- > 0;)
    i = i * 64 + (uint64_t)__builtin_ctzll(*word_at(v, level, i));
  return i;
}

bool vacant_take(struct vacant *v, uint32_t bytes, uint64_t *id) {
  if (!v->reuses || v->n == 0)
    return false;
  if (v->head == NULL) {
    *id = first_vacant(v);
  } else {
    assert((bytes + UNIT - 1) / UNIT < v->classes);
    uint64_t *head = &v->head[(bytes + UNIT - 1) / UNIT];
    if (*head == 0)
      return false;
    *id = *head - 1;
    memcpy(head, entry_at(v, *id), sizeof *head);
  }
  assert(vacant_has(v, *id));
  unmark(v, *id);
  v->n--;
  return true;
}

static bool survives_repacking(const struct vectors *vectors, uint64_t id, uint8_t *row,
                               uint8_t *packed) {
  const uint8_t *at = vectors_at(vectors, id);
  uint32_t length = pack_unrow(vectors->pack, at, row);
  uint32_t bytes = pack_row(vectors->pack, row, length, packed);
  return memcmp(at, packed, bytes) == 0;
}

const char *vacant_check(const struct vacant *v) {
  const struct vectors *vectors = v->vectors;
  size_t stride = pack_stride(vectors->pack), size = stride + pack_bytes(vectors->pack) + 16;
  uint8_t *row = budget_alloc(v->budget, BUDGET_OTHER, size);
  const char *broken = NULL;
  for (uint64_t id = 0; row != NULL && broken == NULL && id < vectors->n; id++) {
    if (!vacant_has(v, id) && !survives_repacking(vectors, id, row, row + stride))
      broken = "full: a stored state is not what packing makes";
  }
  budget_free(v->budget, BUDGET_OTHER, row, size);
  return broken;
}
