/* queue.c - a linked list of blocks; items are read from the first and written to the last.
 *
 * Blocks start small and double in size, so a small search takes little memory and a large one
 * seldom allocates. An item never spans two blocks.
 */
#include "search/frontier/queue.h"

#include "base/bits.h"
#include "base/prefetch.h"

#include <assert.h>
#include <string.h>

#define QUEUE_MIN_BLOCK  ((size_t)16 << 10)
#define QUEUE_MAX_BLOCK  ((size_t)1 << 20)
#define QUEUE_BLOCK_PART 128 /* of the budget, at most; up to three blocks are idle */

struct queue_block {
  struct queue_block *next;
  size_t bytes;
  uint8_t *end; /* the end of the items; set once the next block is in use */
};

/* Chooses what an item holds. A packed state may vary in size, so item_bytes is then the
 * largest, plus the 8 bytes that pack_row() may write beyond it. False if the budget is
 * exhausted. */
static bool set_item_kind(struct queue *q, enum queue_keeps keeps,
                          const struct ts_shape *shape) {
  q->keeps = keeps;
  q->item_bytes = keeps == QUEUE_NODES ? sizeof(uint32_t) : sizeof(uint64_t);
  if (keeps != QUEUE_STATES)
    return true;
  q->pack = pack_open_sparse(shape, q->budget);
  if (!q->pack)
    return false;
  q->item_bytes = pack_bytes(q->pack) + 8;
  return true;
}

/* No item is needed if the store numbers its states consecutively, can return them and deletes
 * none. */
bool queue_open(struct queue *q, const struct frontier_config *config) {
  const struct store_kind *kind = config->store_kind;
  bool gets = (kind->has & STORE_GETS) != 0, ids = (kind->has & STORE_IDS) != 0;
  *q = (struct queue){
      .kind = kind, .store = config->store, .tree = config->tree, .budget = config->budget};
  if (store_defers(kind))
    return set_item_kind(q, QUEUE_IN_STORE, config->shape);
  return set_item_kind(q,
                       tdtree_is_kept(config->tree)          ? QUEUE_NODES
                       : gets && ids && !config->forgets     ? QUEUE_NOTHING
                       : gets && (kind->has & STORE_HANDLES) ? QUEUE_REFS
                                                             : QUEUE_STATES,
                       config->shape);
}

bool queue_open_for(struct queue *q, const struct store_kind *kind,
                    const struct ts_shape *shape, struct budget *budget) {
  *q = (struct queue){.kind = kind, .budget = budget};
  bool has_refs = (kind->has & STORE_GETS) && (kind->has & STORE_HANDLES);
  return set_item_kind(q, has_refs ? QUEUE_REFS : QUEUE_STATES, shape);
}

void queue_set_store(struct queue *q, struct store_work *store) {
  q->store = store;
}

static void drop(struct queue *q, struct queue_block *block) {
  if (block)
    budget_unmap(q->budget, BUDGET_OPEN, block, block->bytes);
}

void queue_close(struct queue *q) {
  for (struct queue_block *next; q->first; q->first = next) {
    next = q->first->next;
    drop(q, q->first);
  }
  drop(q, q->spare);
  pack_close(q->pack);
  disk_close(&q->file);
  *q = (struct queue){0};
}

static struct queue_block *new_block(struct queue *q) {
  struct queue_block *block = q->spare;
  size_t bytes = q->last ? 2 * q->last->bytes : QUEUE_MIN_BLOCK;
  while (bytes > QUEUE_MAX_BLOCK ||
         (bytes >= 2 * QUEUE_MIN_BLOCK && bytes > budget_limit(q->budget) / QUEUE_BLOCK_PART))
    bytes /= 2;
  bytes = MAX_OF(bytes, sizeof *block + q->item_bytes);
  q->spare = NULL;
  if (!block) {
    bytes = (bytes + 4095) / 4096 * 4096;
    block = budget_map(q->budget, BUDGET_OPEN, bytes, false);
    /* half, in whole pages; smaller blocks use up the rest of the budget */
    size_t half = bytes / 8192 * 4096;
    for (; !block && half >= QUEUE_MIN_BLOCK && half >= sizeof *block + q->item_bytes;
         half = half / 8192 * 4096) {
      bytes = half;
      block = budget_map(q->budget, BUDGET_OPEN, bytes, false);
    }
    if (block)
      block->bytes = bytes;
  }
  return block;
}

static uint8_t *items_of(struct queue_block *block) {
  return (uint8_t *)(block + 1);
}

/* ---- spilling ---- */

bool queue_spill(struct queue *q, struct disk *disk) {
  struct disk_file file = {.disk = disk};
  for (struct queue_block *b = q->first; b != q->last && b->next != q->last; b = b->next)
    if (!disk_append(&file, items_of(b->next), (size_t)(b->next->end - items_of(b->next)))) {
      disk_close(&file);
      return false;
    }
  while (q->first != q->last && q->first->next != q->last) {
    struct queue_block *written = q->first->next;
    q->first->next = written->next;
    drop(q, written);
  }
  q->file = file;
  drop(q, q->spare);
  q->spare = NULL;
  return true;
}

static bool has_file(const struct queue *q) {
  return q->file.disk != NULL && q->first != q->last;
}

/* False if the disk has failed, now or for an earlier block that is still in the list. */
static bool flush_last(struct queue *q) {
  if (q->first->next != q->last)
    return false;
  const uint8_t *from = items_of(q->last) + q->second_read;
  if (!disk_append(&q->file, from, (size_t)(q->write - from)))
    return false;
  q->write = items_of(q->last);
  q->second_read = 0;
  return true;
}

/* Moves items from the blocks after the first to `to`, up to `limit`. Returns their end. */
static uint8_t *take_from_later_blocks(struct queue *q, uint8_t *to, const uint8_t *limit) {
  for (;;) {
    struct queue_block *second = q->first->next;
    const uint8_t *from = items_of(second) + q->second_read;
    const uint8_t *end = second == q->last ? q->write : second->end;
    const size_t n = MIN_OF((uint64_t)(end - from), (size_t)(limit - to));
    memcpy(to, from, n);
    to += n;
    q->second_read += n;
    if (second == q->last || from + n < end)
      return to;
    q->first->next = second->next;
    q->second_read = 0;
    drop(q, second);
  }
}

/* Fills the first block from the file, and then from the others. It may end within an item. */
static void refill(struct queue *q) {
  const uint8_t *limit = (uint8_t *)q->first + q->first->bytes;
  uint8_t *to = items_of(q->first);
  size_t n = (size_t)(q->first->end - q->read);
  q->read = memmove(to, q->read, n);
  to += n;
  n = MIN_OF(q->file.size - q->file_read, (size_t)(limit - to));
  disk_read(&q->file, q->file_read, to, n);
  disk_discard(&q->file, q->file_read += n);
  q->first->end = take_from_later_blocks(q, to + n, limit);
}

bool queue_refill(struct queue *q) {
  if (has_file(q) && (size_t)(q->first->end - q->read) < q->item_bytes)
    refill(q);
  return !q->file.disk->has_lost_data;
}

/* ---- items ---- */

static bool extend(struct queue *q) {
  if (has_file(q) && flush_last(q))
    return true;
  struct queue_block *block = new_block(q);
  if (!block)
    return false;
  block->next = NULL;
  if (q->last) {
    q->last->end = q->write;
    q->last->next = block;
  } else {
    q->first = block;
    q->read = items_of(block);
  }
  q->last = block;
  q->write = items_of(block);
  q->end = (uint8_t *)block + block->bytes;
  return true;
}

bool queue_add(struct queue *q, uint64_t ref, const uint8_t *row, uint32_t length) {
  if ((size_t)(q->end - q->write) < q->item_bytes && !extend(q))
    return false;
  if (q->keeps == QUEUE_STATES) {
    q->write += pack_row(q->pack, row, length, q->write);
  } else {
    if (q->keeps == QUEUE_REFS) /* constant sizes let the compiler inline memcpy */
      memcpy(q->write, &ref, sizeof ref);
    else
      memcpy(q->write, &ref, sizeof(uint32_t));
    q->write += q->item_bytes;
  }
  q->tail++;
  return true;
}

/* Moves on from the exhausted first block, which becomes the spare. */
static void advance(struct queue *q) {
  struct queue_block *done = q->first;
  q->first = done->next;
  q->read = items_of(q->first);
  drop(q, q->spare);
  q->spare = done;
}

/* Nodes are recycled, so those of a queue are scattered. Prefetches an upcoming one. */
static void prefetch_node(const struct queue *q) {
  enum { AHEAD = 8 };
  const uint8_t *at = q->read + AHEAD * sizeof(uint32_t);
  const uint8_t *end = q->first == q->last ? q->write : q->first->end;
  uint32_t node;
  if (end - q->read <= (ptrdiff_t)(AHEAD * sizeof node))
    return;
  memcpy(&node, at, sizeof node);
  prefetch_write(tdtree_at(q->tree, node));
}

void queue_read(struct queue *q, uint8_t *row, struct open *open) {
  assert(q->first && (q->first != q->last || q->read < q->write));
  if (q->first != q->last && q->read == q->first->end)
    advance(q);
  if (q->keeps == QUEUE_STATES) {
    open->length = pack_unrow(q->pack, q->read, row);
    q->read += pack_size(q->pack, q->read);
    return;
  }
  if (q->keeps == QUEUE_REFS) {
    memcpy(&open->ref, q->read, sizeof open->ref);
    open->length = q->kind->get(q->store, open->ref, row);
  } else {
    uint32_t node;
    memcpy(&node, q->read, sizeof node);
    prefetch_node(q);
    frontier_open_node(q->tree, node, row, open);
  }
  q->read += q->item_bytes;
}

static uint32_t item_size(const struct queue *q, const uint8_t *at) {
  return q->keeps == QUEUE_STATES ? pack_size(q->pack, at) : q->item_bytes;
}

static void save_items(const struct queue *q, struct sink *sink) {
  const struct queue_block *block = q->first;
  const uint8_t *at = q->read;
  for (uint64_t left = q->tail - q->head; left > 0; left--) {
    if (block != q->last && at == block->end) {
      block = block->next;
      at = (const uint8_t *)(block + 1);
    }
    uint32_t bytes = item_size(q, at);
    sink_put(sink, &bytes, sizeof bytes);
    sink_put(sink, at, bytes);
    at += bytes;
  }
}

static bool load_items(struct queue *q, struct sink *sink) {
  for (uint64_t left = q->tail - q->head; left > 0 && sink_is_ok(sink); left--) {
    uint32_t bytes = 0;
    sink_take(sink, &bytes, sizeof bytes);
    if (bytes > q->item_bytes)
      sink_refuse(sink, "has a state longer than any");
    if (!sink_is_ok(sink) || ((size_t)(q->end - q->write) < q->item_bytes && !extend(q)))
      return false;
    sink_take(sink, q->write, bytes);
    q->write += bytes;
  }
  return sink_is_ok(sink);
}

bool queue_serialize(struct queue *q, const struct ts_shape *shape, struct sink *sink) {
  uint32_t keeps = q->keeps;
  sink_section(sink, "queue");
  sink_pass(sink, &keeps, sizeof keeps);
  sink_pass(sink, &q->head, sizeof q->head);
  sink_pass(sink, &q->tail, sizeof q->tail);
  if (keeps == QUEUE_IN_STORE && q->keeps == QUEUE_IN_STORE)
    return sink_is_ok(sink);
  if (!sink_is_reading(sink)) {
    if (keeps != QUEUE_NOTHING)
      save_items(q, sink);
    return true;
  }
  if (keeps > QUEUE_NODES || (keeps == QUEUE_NODES) != (q->keeps == QUEUE_NODES))
    sink_refuse(sink, "has a queue of another kind");
  if (!sink_is_ok(sink))
    return false;
  if (keeps != q->keeps) { /* the search migrated before it was saved */
    pack_close(q->pack);
    q->pack = NULL;
    if (!set_item_kind(q, (enum queue_keeps)keeps, shape))
      return false;
  }
  return keeps == QUEUE_NOTHING || load_items(q, sink);
}
