/* merge.c - a binary heap of the runs, by their next keys. See merge.h. */
#include "store/runs/merge.h"

#include "store/runs/reader.h"

static inline bool is_before(struct merge_source a, struct merge_source b) {
  return key_compare(a.entry->key, b.entry->key) < 0;
}

static void sift_down(struct merge *m, uint32_t i) {
  const struct merge_source moved = m->heap[i];
  for (uint32_t child; (child = 2 * i + 1) < m->n; i = child) {
    if (child + 1 < m->n && is_before(m->heap[child + 1], m->heap[child]))
      child++;
    if (!is_before(m->heap[child], moved))
      break;
    m->heap[i] = m->heap[child];
  }
  m->heap[i] = moved;
}

void merge_begin(struct merge *m, struct run *list) {
  m->n = 0;
  for (struct run *run = list; run != NULL; run = run->next) {
    assert(m->n < MERGE_MAX_RUNS);
    const struct entry *entry = reader_get(run, run->taken);
    if (entry != NULL)
      m->heap[m->n++] = (struct merge_source){entry, run};
  }
  for (uint32_t i = m->n / 2; i-- > 0;)
    sift_down(m, i);
}

/* Takes the least entry. */
static void advance(struct merge *m) {
  struct merge_source *least = m->heap;
  least->entry = reader_get(least->run, ++least->run->taken);
  if (least->entry == NULL)
    *least = m->heap[--m->n];
  if (m->n > 1)
    sift_down(m, 0);
}

static void combine(struct entry *entry, const struct entry *other) {
  if (entry_prefers_link(other->link, entry->link))
    entry->link = other->link;
  entry->revisits = (uint8_t)MAX_OF(entry->revisits, other->revisits);
  entry->is_new |= other->is_new;
}

const struct entry *merge_next(struct merge *m) {
  if (m->n == 0)
    return NULL;
  m->entry = *m->heap->entry;
  key_copy(m->key, m->entry.key);
  m->entry.key.at = m->key;
  for (advance(m); m->n > 0 && key_compare(m->heap->entry->key, m->entry.key) == 0; advance(m))
    combine(&m->entry, m->heap->entry);
  assert(m->n == 0 || key_compare(m->heap->entry->key, m->entry.key) > 0);
  return &m->entry;
}
