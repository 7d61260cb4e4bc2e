/* blocks.c - see blocks.h. */
#include "store/runs/blocks.h"

#include "base/bits.h"

#include <assert.h>
#include <stdlib.h>
#include <zstd.h>

enum {
  ENTRY_EXTRA = 64,      /* bounds what an entry takes besides its key */
  MIN_COMPRESSED = 1024, /* a shorter body is not worth the compressor's fixed cost */
  WINDOW_LOG = 15,       /* with HASH_LOG, bounds the compressor's memory for any body */
  HASH_LOG = 12,
  HEADER_COST = 300,
  BYTE_COST = 2 /* the cost of decompressing and scanning a byte */
};

/* Bounds what both contexts allocate. Zstandard 1.4.0 takes up to 405 KiB, and 1.5.4 takes 255.
 */
static size_t context_bytes(void) {
  return (size_t)(ZSTD_versionNumber() >= 10504 ? 272 : 416) << 10;
}

size_t blocks_max_body(uint32_t max_key) {
  return (size_t)BLOCK_BYTES + max_key + ENTRY_EXTRA;
}

static size_t max_block(uint32_t max_key) {
  return sizeof(struct block_header) + max_key + ZSTD_compressBound(blocks_max_body(max_key));
}

size_t blocks_bytes(uint32_t max_key) {
  return max_block(max_key) + context_bytes();
}

bool blocks_open(struct blocks *b) {
  if (!budget_claim(b->pages.budget, BUDGET_STORE, blocks_bytes(b->max_key)))
    return false;
  b->stored = calloc(1, max_block(b->max_key));
  if (b->stored == NULL) {
    budget_return(b->pages.budget, BUDGET_STORE, blocks_bytes(b->max_key));
    return false;
  }
  b->compressor = ZSTD_createCCtx();
  b->decompressor = ZSTD_createDCtx();
  return b->compressor != NULL && b->decompressor != NULL &&
         !ZSTD_isError(ZSTD_CCtx_setParameter(b->compressor, ZSTD_c_compressionLevel, 1)) &&
         !ZSTD_isError(ZSTD_CCtx_setParameter(b->compressor, ZSTD_c_windowLog, WINDOW_LOG)) &&
         !ZSTD_isError(ZSTD_CCtx_setParameter(b->compressor, ZSTD_c_hashLog, HASH_LOG));
}

void blocks_close(struct blocks *b) {
  assert(ZSTD_sizeof_CCtx(b->compressor) + ZSTD_sizeof_DCtx(b->decompressor) <=
         context_bytes());
  ZSTD_freeCCtx(b->compressor);
  ZSTD_freeDCtx(b->decompressor);
  if (b->stored != NULL)
    budget_return(b->pages.budget, BUDGET_STORE, blocks_bytes(b->max_key));
  free(b->stored);
  pages_close(&b->pages);
}

static uint8_t *stored_body(const struct blocks *b, const struct block_header *h) {
  return b->stored + sizeof *h + h->last_size;
}

static uint64_t header_checksum(const struct blocks *b, struct block_place place,
                                const struct block_header *h) {
  return disk_checksum(b->stored + sizeof h->checksum,
                       sizeof *h - sizeof h->checksum + h->last_size, place.serial,
                       place.offset);
}

/* It needs no place, since the header's checksum covers it. */
static uint64_t body_checksum(const struct blocks *b, const struct block_header *h) {
  return disk_checksum(stored_body(b, h), h->stored_bytes, 0, 0);
}

bool block_build(struct blocks *b, struct block_place place, struct block_header *h,
                 const uint8_t *last, const uint8_t *body) {
  uint8_t *to = stored_body(b, h);
  size_t bytes = h->body_bytes;
  if (bytes >= MIN_COMPRESSED)
    bytes = ZSTD_compress2(b->compressor, to, ZSTD_compressBound(bytes), body, bytes);
  if (ZSTD_isError(bytes))
    return blocks_fail(b);
  if (bytes >= h->body_bytes)
    memcpy(to, body, h->body_bytes);
  h->stored_bytes = MIN_OF(bytes, h->body_bytes);
  h->body_checksum = body_checksum(b, h);
  memcpy(b->stored, h, sizeof *h);
  memcpy(b->stored + sizeof *h, last, h->last_size);
  h->checksum = header_checksum(b, place, h);
  memcpy(b->stored, h, sizeof *h);
  return true;
}

bool block_is_plausible(const struct blocks *b, const struct block_header *h) {
  return h->n > 0 && h->last_size <= b->max_key - KEY_SLACK && h->key_bytes <= h->body_bytes &&
         h->body_bytes <= blocks_max_body(b->max_key) - KEY_SLACK &&
         h->stored_bytes <= h->body_bytes;
}

static bool fail_as_damaged(struct blocks *b) {
  disk_note_damage(b->pages.file.disk);
  return blocks_fail(b);
}

bool block_read_header(struct blocks *b, struct block_place place, struct block_header *h) {
  const uint64_t rest = place.stream->size - place.offset;
  b->cost += HEADER_COST;
  if (!stream_read(&b->pages, place.stream, place.offset, b->stored,
                   MIN_OF(rest, sizeof *h + b->max_key)))
    return blocks_fail(b);
  memcpy(h, b->stored, sizeof *h);
  if (!block_is_plausible(b, h) || h->checksum != header_checksum(b, place, h))
    return fail_as_damaged(b);
  return true;
}

bool block_read_stored(struct blocks *b, struct block_place place,
                       const struct block_header *h) {
  uint8_t *to = stored_body(b, h);
  if (!stream_read(&b->pages, place.stream, place.offset + sizeof *h + h->last_size, to,
                   h->stored_bytes))
    return blocks_fail(b);
  return body_checksum(b, h) == h->body_checksum || fail_as_damaged(b);
}

bool block_unpack(struct blocks *b, const struct block_header *h, uint8_t *body) {
  b->cost += (uint64_t)BYTE_COST * h->body_bytes;
  if (h->stored_bytes == h->body_bytes) {
    memcpy(body, stored_body(b, h), h->body_bytes);
    return true;
  }
  return ZSTD_decompressDCtx(b->decompressor, body, h->body_bytes, stored_body(b, h),
                             h->stored_bytes) == h->body_bytes ||
         fail_as_damaged(b);
}
