/* tape.h - bytes that are appended, and read from any position, in checked blocks (blocks.h).
 *
 * After a failure of memory or the disk, which sets `has_failed` in their blocks, tapes lose
 * what is written, and yield zeros.
 */
#ifndef CAIRN_STORE_RUNS_TAPE_H
#define CAIRN_STORE_RUNS_TAPE_H

#include "store/runs/blocks.h"

#include "base/sink.h"
#include "base/varint.h"

/* With its header, a block fills a page of the file. */
enum { TAPE_BLOCK = DISK_PAGE - sizeof(struct block_header) };

/* Opens the blocks for some tapes. Few of their pages are in memory, unless the disk has no
 * folder. `scale` is as in struct store_config. False if the budget is exhausted; they must
 * still be closed. */
[[nodiscard]] bool tapes_open(struct blocks *, struct budget *, struct disk *, uint32_t scale);

struct tape { /* starts with only `blocks` set */
  struct blocks *blocks;
  struct stream stream;
  uint64_t serial;
  uint64_t written; /* the bytes in the stream, without the headers */
  size_t n;         /* those after them, in `last` */
  uint8_t last[TAPE_BLOCK];
};

static inline uint64_t tape_size(const struct tape *t) {
  return t->written + t->n;
}

/* Leaves it empty. */
void tape_free(struct tape *);
/* Saves a tape, or loads an empty one. False if that has failed. */
[[nodiscard]] bool tape_serialize(struct tape *, struct sink *);

void tape_put_across(struct tape *, const void *, size_t bytes); /* for tape_put() */

static inline void tape_put(struct tape *t, const void *from, size_t bytes) {
  if (t->n + bytes >= t->blocks->body_target) {
    tape_put_across(t, from, bytes);
    return;
  }
  memcpy(t->last + t->n, from, bytes);
  t->n += bytes;
}

static inline void tape_put_number(struct tape *t, uint64_t number) {
  uint8_t bytes[VARINT_MAX];
  if (t->n + VARINT_MAX >= t->blocks->body_target)
    tape_put_across(t, bytes, (size_t)(varint_put(bytes, number) - bytes));
  else
    t->n = (size_t)(varint_put(t->last + t->n, number) - t->last);
}

struct tape_reader {
  const struct tape *tape;
  uint64_t at;         /* the position, which may be set */
  uint64_t start, end; /* the positions of the bytes in `block` */
  uint8_t block[TAPE_BLOCK];
};

static inline void tape_rewind(struct tape_reader *r, const struct tape *tape) {
  r->tape = tape;
  r->at = r->start = r->end = 0;
}

static inline bool tape_has_more(const struct tape_reader *r) {
  return r->at < tape_size(r->tape) && !r->tape->blocks->has_failed;
}

void tape_take_across(struct tape_reader *, void *, size_t bytes); /* for tape_take() */

static inline void tape_take(struct tape_reader *r, void *to, size_t bytes) {
  if (r->at < r->start || r->at + bytes > r->end) {
    tape_take_across(r, to, bytes);
    return;
  }
  memcpy(to, r->block + (r->at - r->start), bytes);
  r->at += bytes;
}

static inline uint64_t tape_take_number(struct tape_reader *r) {
  uint8_t bytes[VARINT_MAX];
  const uint8_t *at = bytes;
  size_t n = 0;
  do
    tape_take(r, &bytes[n], 1);
  while (bytes[n++] >= 0x80 && n < VARINT_MAX);
  return varint_take(&at);
}

#endif
