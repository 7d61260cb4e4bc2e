/* compression.c - see compression.h. */
#include "store/runs/compression.h"

#include <assert.h>
#include <zstd.h>

enum {
  MIN_COMPRESSED = 1024, /* a shorter body is not worth the compressor's fixed cost */
  WINDOW_LOG = 15,       /* with HASH_LOG, bounds the compressor's memory for any body */
  HASH_LOG = 12,
  BYTE_COST = 2 /* the cost of decompressing and scanning a byte */
};

/* Bounds what both contexts allocate. Zstandard 1.4.0 takes up to 405 KiB, and 1.5.4 takes 255.
 */
size_t compression_bytes(void) {
  return (size_t)(ZSTD_versionNumber() >= 10504 ? 272 : 416) << 10;
}

bool compression_open(struct blocks *b) {
  b->has_contexts = budget_claim(b->pages.budget, BUDGET_STORE, compression_bytes());
  if (!b->has_contexts)
    return false;
  b->compressor = ZSTD_createCCtx();
  b->decompressor = ZSTD_createDCtx();
  return b->compressor != NULL && b->decompressor != NULL &&
         !ZSTD_isError(ZSTD_CCtx_setParameter(b->compressor, ZSTD_c_compressionLevel, 1)) &&
         !ZSTD_isError(ZSTD_CCtx_setParameter(b->compressor, ZSTD_c_windowLog, WINDOW_LOG)) &&
         !ZSTD_isError(ZSTD_CCtx_setParameter(b->compressor, ZSTD_c_hashLog, HASH_LOG));
}

void compression_close(struct blocks *b) {
  assert(ZSTD_sizeof_CCtx(b->compressor) + ZSTD_sizeof_DCtx(b->decompressor) <=
         compression_bytes());
  ZSTD_freeCCtx(b->compressor);
  ZSTD_freeDCtx(b->decompressor);
  if (b->has_contexts)
    budget_return(b->pages.budget, BUDGET_STORE, compression_bytes());
}

bool block_pack(struct blocks *b, struct block_header *h, const uint8_t *body) {
  uint8_t *to = block_body(b, h);
  const size_t room = blocks_bytes(b->max_key) - (size_t)(to - b->stored);
  size_t bytes = h->body_bytes;
  assert(room >= ZSTD_compressBound(bytes));
  if (bytes >= MIN_COMPRESSED)
    bytes = ZSTD_compress2(b->compressor, to, room, body, bytes);
  if (ZSTD_isError(bytes))
    return blocks_fail(b);
  if (bytes >= h->body_bytes)
    memcpy(to, body, h->body_bytes);
  h->stored_bytes = MIN_OF(bytes, h->body_bytes);
  return true;
}

bool block_unpack(struct blocks *b, const struct block_header *h, uint8_t *body) {
  b->cost += (uint64_t)BYTE_COST * h->body_bytes;
  if (h->stored_bytes == h->body_bytes) {
    memcpy(body, block_body(b, h), h->body_bytes);
    return true;
  }
  return ZSTD_decompressDCtx(b->decompressor, body, h->body_bytes, block_body(b, h),
                             h->stored_bytes) == h->body_bytes ||
         blocks_fail_as_damaged(b);
}
