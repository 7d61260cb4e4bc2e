/* blocks.c - see blocks.h. */
#include "store/runs/blocks.h"

#include "base/bits.h"

enum {
  ENTRY_EXTRA = 64, /* bounds what an entry takes besides its key */
  HEADER_COST = 300
};

size_t blocks_max_body(uint32_t max_key) {
  return (size_t)BLOCK_BYTES + max_key + ENTRY_EXTRA;
}

/* The compressor may need a little more room than the body. */
size_t blocks_bytes(uint32_t max_key) {
  const size_t body = blocks_max_body(max_key);
  return sizeof(struct block_header) + max_key + body + body / 256 + 64;
}

bool blocks_open(struct blocks *b) {
  b->stored = budget_alloc(b->pages.budget, BUDGET_STORE, blocks_bytes(b->max_key));
  return b->stored != NULL;
}

void blocks_close(struct blocks *b) {
  budget_free(b->pages.budget, BUDGET_STORE, b->stored, blocks_bytes(b->max_key));
  pages_close(&b->pages);
}

static uint64_t header_checksum(const struct blocks *b, struct block_place place,
                                const struct block_header *h) {
  return disk_checksum(b->stored + sizeof h->checksum,
                       sizeof *h - sizeof h->checksum + h->last_size, place.serial,
                       place.offset);
}

/* It needs no place, since the header's checksum covers it. */
static uint64_t body_checksum(const struct blocks *b, const struct block_header *h) {
  return disk_checksum(block_body(b, h), h->stored_bytes, 0, 0);
}

void block_build(struct blocks *b, struct block_place place, struct block_header *h,
                 const uint8_t *last) {
  h->body_checksum = body_checksum(b, h);
  memcpy(b->stored, h, sizeof *h);
  memcpy(b->stored + sizeof *h, last, h->last_size);
  h->checksum = header_checksum(b, place, h);
  memcpy(b->stored, h, sizeof *h);
}

bool block_is_plausible(const struct blocks *b, const struct block_header *h) {
  return h->n > 0 && h->last_size <= b->max_key - KEY_SLACK && h->key_bytes <= h->body_bytes &&
         h->body_bytes <= blocks_max_body(b->max_key) - KEY_SLACK &&
         h->stored_bytes <= h->body_bytes;
}

bool blocks_fail_as_damaged(struct blocks *b) {
  disk_note_damage(b->pages.file.disk);
  return blocks_fail(b);
}

/* These two verify a part of the block in `stored`. */
static bool take_header(struct blocks *b, struct block_place place, struct block_header *h) {
  memcpy(h, b->stored, sizeof *h);
  return (block_is_plausible(b, h) && h->checksum == header_checksum(b, place, h)) ||
         blocks_fail_as_damaged(b);
}

static bool verify_body(struct blocks *b, const struct block_header *h) {
  return body_checksum(b, h) == h->body_checksum || blocks_fail_as_damaged(b);
}

static bool read_part(struct blocks *b, struct block_place place, size_t at, size_t bytes) {
  return stream_read(&b->pages, place.stream, place.offset + at, b->stored + at, bytes) ||
         blocks_fail(b);
}

bool block_read_header(struct blocks *b, struct block_place place, struct block_header *h) {
  const uint64_t rest = place.stream->size - place.offset;
  b->cost += HEADER_COST;
  return read_part(b, place, 0, MIN_OF(rest, sizeof *h + b->max_key)) &&
         take_header(b, place, h);
}

bool block_read_stored(struct blocks *b, struct block_place place,
                       const struct block_header *h) {
  return read_part(b, place, sizeof *h + h->last_size, h->stored_bytes) && verify_body(b, h);
}

bool block_read_whole(struct blocks *b, struct block_place place, size_t bytes,
                      struct block_header *h) {
  return read_part(b, place, 0, bytes) && take_header(b, place, h) && verify_body(b, h);
}
