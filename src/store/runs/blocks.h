/* blocks.h - blocks with checksums, in a stream.
 *
 * A block is a header, its last key, and its body. The first two tell a reader whether to skip
 * the body. In a run, that holds the keys and then their data (entry.h), and is compressed
 * (compression.h). Checkpoints hold such blocks as they are. Those of a tape.h have no keys.
 */
#ifndef CAIRN_STORE_RUNS_BLOCKS_H
#define CAIRN_STORE_RUNS_BLOCKS_H

#include "store/runs/keys.h"
#include "store/runs/pages.h"

/* A block ends with the entry that takes its body to this size. Smaller blocks compress worse,
 * and fewer of the larger ones can be skipped. */
enum { BLOCK_BYTES = 16 << 10 };

struct block_header {
  uint64_t checksum; /* covers the rest of the header, the last key, and the block's place */
  uint64_t body_checksum;
  uint32_t n; /* entries */
  uint32_t last_size;
  uint32_t key_bytes, body_bytes;
  uint64_t stored_bytes; /* the body's size in the stream; body_bytes: it is not compressed */
};

/* Where a block is. The serial number tells streams apart, so that the former contents of a
 * page do not pass for the present ones. */
struct block_place {
  const struct stream *stream;
  uint64_t serial, offset;
};

/* What all runs of a store, or some tapes, share. */
struct blocks {
  struct pages pages;
  struct ZSTD_CCtx_s *compressor;
  struct ZSTD_DCtx_s *decompressor;
  bool has_contexts;    /* the memory of these two is claimed */
  uint8_t *stored;      /* one block, as in a stream */
  uint32_t max_key;     /* keys_max_bytes() */
  uint32_t body_target; /* BLOCK_BYTES, or less in tests */
  uint64_t serial;      /* numbers the latest stream */
  uint64_t sparseness;  /* entries of a run for each byte of its index */
  uint64_t cost;        /* the cost of the work so far */
  bool has_failed;      /* memory or the disk has; nothing more is written, and runs may be
                           incomplete */
};

/* The size of a buffer for any body, with slack. */
size_t blocks_max_body(uint32_t max_key);
/* The memory that blocks_open() takes. */
size_t blocks_bytes(uint32_t max_key);
/* `pages` and `max_key` must be set. False if the budget is exhausted; it must still be closed.
 */
[[nodiscard]] bool blocks_open(struct blocks *);
void blocks_close(struct blocks *);

static inline bool blocks_fail(struct blocks *b) {
  b->has_failed = true;
  return false;
}

/* Also records that the disk has lost data. */
bool blocks_fail_as_damaged(struct blocks *);

static inline size_t block_bytes(const struct block_header *h) {
  return sizeof *h + h->last_size + h->stored_bytes;
}

/* The place of the body in `stored`. */
static inline uint8_t *block_body(const struct blocks *b, const struct block_header *h) {
  return b->stored + sizeof *h + h->last_size;
}

/* Completes a block for this place around the body in `stored`, and sets the checksums. */
void block_build(struct blocks *, struct block_place, struct block_header *,
                 const uint8_t *last);
/* Whether a block with this header fits the buffers. */
bool block_is_plausible(const struct blocks *, const struct block_header *);

/* These verify what they read. The first leaves the header and the last key in `stored`, and
 * the second adds the stored body. */
bool block_read_header(struct blocks *, struct block_place, struct block_header *);
bool block_read_stored(struct blocks *, struct block_place, const struct block_header *);
/* Both at once, for a block of known size. */
bool block_read_whole(struct blocks *, struct block_place, size_t bytes, struct block_header *);

/* Of the block in `stored`. */
static inline struct key block_last_key(const struct blocks *b, const struct block_header *h) {
  return (struct key){b->stored + sizeof *h, h->last_size};
}

#endif
