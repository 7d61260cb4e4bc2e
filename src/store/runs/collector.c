/* collector.c - see collector.h.
 *
 * Records of varying size follow one another, and leave enough space after them for the items
 * of the sort. A slot has the position of a record and some bits of its hash, or is 0.
 * Collisions go to the next slot.
 */
#include "store/runs/collector.h"

#include "store/runs/sort.h"

#include "base/prefetch.h"

#include <stddef.h>

enum {
  BYTES_PER_SLOT = 20, /* bytes for each slot; a record is longer, so some slots stay empty */
  TAG_BITS = 9,
  ALIGNMENT = 8,
  AHEAD = 16 /* items between a prefetch and its use */
};

static_assert(COLLECTOR_MAX_BYTES / ALIGNMENT < 1 << (32 - TAG_BITS), "a position fits a slot");

struct candidate {
  struct store_link link;
  uint32_t size;
  uint8_t revisits;
  bool is_new;
  uint8_t key[];
};

static uint32_t record_bytes(uint32_t key_size) {
  return ((uint32_t)offsetof(struct candidate, key) + key_size + ALIGNMENT - 1) / ALIGNMENT *
         ALIGNMENT;
}

static struct candidate *record_at(const struct collector *c, size_t offset) {
  return (struct candidate *)(void *)(c->records + offset);
}

static struct candidate *record_of(const struct collector *c, const struct sort_item *item) {
  return record_at(c, item->at - offsetof(struct candidate, key));
}

size_t collector_min_bytes(uint32_t max_key) {
  return 4 * (record_bytes(max_key) + sizeof(struct sort_item));
}

bool collector_reset(struct collector *c, struct budget *budget, size_t bytes) {
  assert(c->n == 0 && bytes <= COLLECTOR_MAX_BYTES);
  uint32_t *resized =
      budget_remap(budget, BUDGET_STORE, c->slot, c->bytes, bytes, bytes >= BUDGET_HUGE);
  if (resized != NULL)
    *c = (struct collector){.slot = resized, .bytes = bytes};
  if (c->slot == NULL)
    return false;
  c->n_slots = (uint32_t)(c->bytes / BYTES_PER_SLOT / 2 * 2);
  c->records = (uint8_t *)(c->slot + c->n_slots);
  c->capacity = (uint32_t)(c->bytes - c->n_slots * sizeof *c->slot);
  c->used = c->written = 0;
  memset(c->slot, 0, c->n_slots * sizeof *c->slot);
  return true;
}

void collector_close(struct collector *c, struct budget *budget) {
  budget_unmap(budget, BUDGET_STORE, c->slot, c->bytes);
}

/* The slot of the key, or else an empty one. */
static uint32_t *find(const struct collector *c, struct key key, uint64_t hash, uint32_t tag) {
  uint32_t *slot = collector_slot(c, hash);
  for (; *slot != 0; slot = slot + 1 == c->slot + c->n_slots ? c->slot : slot + 1) {
    if (*slot % (1u << TAG_BITS) != tag)
      continue;
    const struct candidate *r = record_at(c, (size_t)(*slot >> TAG_BITS) * ALIGNMENT);
    if (key_compare((struct key){r->key, r->size}, key) == 0)
      break;
  }
  return slot;
}

/* A written record can no longer take a request for a revisit, so that gets a new one. */
bool collector_add(struct collector *c, const struct entry *entry, uint64_t hash) {
  const uint32_t tag = hash % (1u << TAG_BITS) | 1;
  uint32_t *slot = find(c, entry->key, hash, tag);
  const uint32_t offset = (*slot >> TAG_BITS) * ALIGNMENT;
  if (*slot != 0 && offset >= c->written) {
    struct candidate *r = record_at(c, offset);
    r->revisits = (uint8_t)MAX_OF(entry->revisits, r->revisits);
    if (entry_prefers_link(entry->link, r->link))
      r->link = entry->link;
    return true;
  }
  if (*slot != 0 && entry->revisits == 0)
    return true;
  const uint32_t bytes = record_bytes(entry->key.size);
  if (c->used + bytes + (c->n + 1) * sizeof(struct sort_item) > c->capacity)
    return false;
  struct candidate *r = record_at(c, c->used);
  *r = (struct candidate){entry->link, entry->key.size, entry->revisits, false};
  key_copy(r->key, entry->key);
  *slot = c->used / ALIGNMENT << TAG_BITS | tag;
  c->used += bytes;
  c->n++;
  return true;
}

static void apply_filter(const struct collector *c, const struct key_filter *filter,
                         struct sort_item *item) {
  for (uint32_t i = 0; i < c->n + AHEAD; i++) {
    if (i < c->n) {
      item[i].word = key_hash((struct key){c->records + item[i].at, item[i].size});
      prefetch_write(filter_word(filter, item[i].word));
    }
    if (i >= AHEAD)
      record_of(c, &item[i - AHEAD])->is_new = filter_add(filter, item[i - AHEAD].word);
  }
}

void collector_write(struct collector *c, const struct key_filter *filter,
                     struct writer *writer, struct run *run) {
  struct sort_item *item = (struct sort_item *)(void *)(c->records + c->used);
  for (uint32_t i = 0; i < c->n; i++) {
    item[i].at = c->written + (uint32_t)offsetof(struct candidate, key);
    item[i].size = record_at(c, c->written)->size;
    c->written += record_bytes(item[i].size);
  }
  assert(c->written == c->used);
  if (filter->word != NULL)
    apply_filter(c, filter, item);
  sort_keys(item, c->n, c->records);
  for (uint32_t i = 0; i < c->n; i++) {
    const struct candidate *r = record_of(c, &item[i]);
    if (i + AHEAD < c->n)
      prefetch_read(c->records + item[i + AHEAD].at);
    writer_add(writer, run,
               &(struct entry){{r->key, r->size}, r->link, r->revisits, r->is_new});
  }
  writer_flush(writer);
  c->n = 0;
}
