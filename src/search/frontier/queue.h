/* queue.h - the FIFO queue of open states for breadth-first search.
 *
 * An item is as small as the search allows. If the store numbers its states consecutively, the
 * queue is just a range of numbers. If the store can return a state for a ref, an item is the
 * ref, and otherwise the packed state. With a tree of open states, it is the node. A store with
 * STORE_DEFERS keeps the states itself. Items are kept in a list of blocks, which are reused or
 * freed once they have been read. A queue that *spills* keeps the items between its first
 * and its second block in a file, and gets further blocks only if the disk fails.
 */
#ifndef CAIRN_SEARCH_FRONTIER_QUEUE_H
#define CAIRN_SEARCH_FRONTIER_QUEUE_H

#include "search/frontier/frontier.h"

#include "base/disk.h"
#include "ts/pack.h"

enum queue_keeps { QUEUE_NOTHING, QUEUE_REFS, QUEUE_STATES, QUEUE_NODES, QUEUE_IN_STORE };

struct queue_block;

struct queue {
  enum queue_keeps keeps;
  uint64_t head, tail;           /* sequence numbers of the next state to take and to add */
  const struct store_kind *kind; /* for retrieving states */
  struct store_work *store;
  const struct tdtree *tree;
  struct pack *pack;
  struct budget *budget;
  uint32_t item_bytes; /* bytes of the largest item */
  struct queue_block *first, *last, *spare;
  uint8_t *read;         /* a position in the first block */
  uint8_t *write, *end;  /* positions in the last block */
  struct disk_file file; /* it has a disk if the queue spills */
  uint64_t file_read;    /* bytes that have gone on to the first block */
  size_t second_read;    /* bytes of the second block that have gone on to the first */
};

/* False if the budget is exhausted; queue_close() works even then. */
[[nodiscard]] bool queue_open(struct queue *, const struct frontier_config *);
/* Opens an empty queue for a migration to a store of this kind. queue_set_store() supplies the
 * store later. */
bool queue_open_for(struct queue *, const struct store_kind *, const struct ts_shape *,
                    struct budget *);
void queue_set_store(struct queue *, struct store_work *);
void queue_close(struct queue *);
/* Makes the queue spill from now on; it cannot be saved then. False, with nothing changed, if
 * the disk fails. */
[[nodiscard]] bool queue_spill(struct queue *, struct disk *);

/* Appends a state. `ref` is its ref or, with QUEUE_NODES, its node. False if the budget is
 * exhausted. */
[[nodiscard]] bool queue_add(struct queue *, uint64_t ref, const uint8_t *row, uint32_t length);
/* Replaces queue_add() for QUEUE_NOTHING: appends all states with numbers below `tail`. */
static inline void queue_extend(struct queue *q, uint64_t tail) {
  q->tail = tail;
}

bool queue_refill(struct queue *);
/* Must precede queue_take(). False if the disk has lost the state. */
static inline bool queue_prepare(struct queue *q) {
  return q->file.disk == NULL || queue_refill(q);
}

/* The part of queue_take() that reads an item. */
void queue_read(struct queue *, uint8_t *row, struct open *);
/* Removes the first state, copies it into `row`, of the shape's stride, and describes it in
 * *open. Its number is its node, or else its sequence number. */
static inline void queue_take(struct queue *q, uint8_t *row, struct open *open) {
  uint64_t number = q->head++;
  open->number = number;
  open->ref = number;
  open->row = row;
  if (q->keeps == QUEUE_NOTHING)
    open->length = q->kind->get(q->store, number, row);
  else
    queue_read(q, row, open);
}

/* Saves the queue, or loads it into one that was just opened for this shape. False if memory
 * ran out or the file was refused. */
[[nodiscard]] bool queue_serialize(struct queue *, const struct ts_shape *, struct sink *);

static inline bool queue_is_empty(const struct queue *q) {
  return q->head == q->tail;
}

#endif
