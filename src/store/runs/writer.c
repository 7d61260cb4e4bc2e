/* writer.c - see writer.h, and entry.h for the format. */
#include "store/runs/writer.h"

#include "store/runs/compression.h"

size_t writer_bytes(uint32_t max_key) {
  return blocks_max_body(max_key) + blocks_max_body(0) + max_key;
}

bool writer_open(struct writer *w, const struct blocks *b) {
  w->blocks = b;
  w->keys = budget_alloc(b->pages.budget, BUDGET_STORE, writer_bytes(b->max_key));
  if (w->keys == NULL)
    return false;
  w->data = w->keys + blocks_max_body(b->max_key);
  w->last = w->data + blocks_max_body(0);
  return true;
}

void writer_close(struct writer *w, const struct blocks *b) {
  budget_free(b->pages.budget, BUDGET_STORE, w->keys, writer_bytes(b->max_key));
}

void writer_flush(struct writer *w) {
  struct run *run = w->run;
  if (run == NULL || w->blocks->has_failed)
    return;
  struct block_header header = {.n = w->n,
                                .last_size = w->last_size,
                                .key_bytes = w->key_bytes,
                                .body_bytes = w->key_bytes + w->data_bytes};
  memcpy(w->keys + w->key_bytes, w->data, w->data_bytes);
  if (!block_pack(run->blocks, &header, w->keys))
    return;
  block_build(run->blocks, run_place(run, run->stream.size), &header, w->last);
  if (!run_append(run, &header))
    return;
  if (run->data & ENTRY_LINK)
    memset(&w->parents, 0, sizeof w->parents);
  w->run = NULL;
  w->n = w->key_bytes = w->data_bytes = 0;
}

static void put_key(struct writer *w, struct key key) {
  uint8_t *at = w->keys + w->key_bytes;
  struct key rest = key;
  if (w->n > 0 && key.size == w->last_size) {
    const uint32_t common = key_common(key, (struct key){w->last, key.size});
    rest = (struct key){key.at + common, key.size - common};
    at = varint_put(at, rest.size + 1);
  } else {
    at = varint_put(varint_put(at, 0), key.size);
  }
  key_copy(at, rest);
  key_copy(w->last, key);
  w->last_size = key.size;
  w->key_bytes = (uint32_t)(at + rest.size - w->keys);
}

void writer_add(struct writer *w, struct run *run, const struct entry *entry) {
  if (w->run != run)
    writer_flush(w);
  if (w->blocks->has_failed)
    return;
  w->run = run;
  put_key(w, entry->key);
  uint8_t *at = w->data + w->data_bytes;
  if (run->data & ENTRY_FLAGS)
    *at++ = (uint8_t)(entry->revisits << 1 | entry->is_new);
  if (run->data & ENTRY_LINK)
    at = entry_put_link(at, &w->parents, entry->link);
  w->data_bytes = (uint32_t)(at - w->data);
  w->n++;
  if (w->key_bytes + w->data_bytes >= run->blocks->body_target)
    writer_flush(w);
}

void writer_read_links(const struct writer *w, uint32_t from, uint32_t to,
                       struct store_link *link) {
  struct entry_parents parents = {{0}};
  const uint8_t *at = w->data;
  assert(w->run->data == ENTRY_LINK && to <= w->n);
  for (uint32_t i = 0; i < to; i++)
    link[i < from ? 0 : i - from] = entry_take_link(&at, &parents);
}
