/* run.h - a sequence of entries in blocks, with an index in memory. writer.h appends entries,
 * and reader.h reads them.
 *
 * The index has a *mark* for as many blocks as memory allows. From a mark, a reader goes on by
 * the headers of the blocks.
 */
#ifndef CAIRN_STORE_RUNS_RUN_H
#define CAIRN_STORE_RUNS_RUN_H

#include "store/runs/blocks.h"
#include "store/runs/entry.h"
#include "store/runs/key_list.h"

/* The start of a block. */
struct run_position {
  uint64_t offset;  /* in the stream */
  uint64_t ordinal; /* the number of earlier entries */
};

struct run {
  struct blocks *blocks;
  struct stream stream;
  uint64_t serial;
  uint64_t data;  /* enum entry_data */
  uint64_t n;     /* entries */
  uint64_t taken; /* entries that a merge or the queue has consumed */
  uint32_t largest_body;
  struct run_position *mark;
  uint64_t mark_capacity;
  struct key_list mark_keys; /* for each mark, the last key before it */
  struct key_list gaps;      /* this and the next member are for gaps.c */
  uint64_t gap_hits;
  struct reader *reader; /* NULL until it is read */
  size_t reader_bytes;
  struct run *next; /* links a list, which has the shortest runs first */
};

/* A failure here sets blocks.has_failed, as in the readers and writers. */
struct run *run_open(struct blocks *, unsigned data);
/* Frees all runs of a list, and leaves NULL. */
void run_close(struct run **);
void run_close_reader(struct run *);
/* Moves a single run into a list, or frees it if it is empty. Accepts NULL, and leaves that. */
void run_insert(struct run **list, struct run **);
/* The bytes in the streams of a list. */
uint64_t run_bytes(const struct run *);

static inline struct block_place run_place(const struct run *run, uint64_t offset) {
  return (struct block_place){&run->stream, run->serial, offset};
}

/* Appends the block in blocks.stored. */
bool run_append(struct run *, const struct block_header *);

/* The last marked block, or the first block, from which a key or an entry can be reached. */
struct run_position run_find_key(const struct run *, struct key);
struct run_position run_find_ordinal(const struct run *, uint64_t ordinal);

#endif
