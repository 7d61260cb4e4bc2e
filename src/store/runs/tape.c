/* tape.c - see tape.h. */
#include "store/runs/tape.h"

#include <assert.h>

enum {
  PAGES_PER_BUDGET = 1024,
  PAGES_WITHOUT_DISK = 8192, /* the last page of each tape then wastes memory */
  MAX_PAGE = 256 << 10,
  MEMORY_PART = 64, /* of what is free: for pages, as long as the disk takes the rest */
  MIN_BLOCK = 32
};

bool tapes_open(struct blocks *b, struct budget *budget, struct disk *disk, uint32_t scale) {
  scale = MAX_OF(scale, 1u);
  const uint64_t memory = budget_limit(budget) / scale;
  const uint64_t pages = disk->folder != NULL ? PAGES_PER_BUDGET : PAGES_WITHOUT_DISK;
  const uint64_t page = MIN_OF(memory / pages, (uint64_t)MAX_PAGE);
  *b = (struct blocks){.pages = {.budget = budget,
                                 .file = {.disk = disk},
                                 .page_bytes = MAX_OF(page / DISK_PAGE, 1u) * DISK_PAGE,
                                 .quota = budget_left_nominal(budget) / MEMORY_PART / scale,
                                 .full_quota = memory},
                       .max_key = KEY_SLACK,
                       .body_target = MAX_OF(TAPE_BLOCK / scale, (uint32_t)MIN_BLOCK)};
  return blocks_open(b);
}

void tape_free(struct tape *t) {
  stream_free(&t->blocks->pages, &t->stream);
  t->written = t->n = 0;
}

/* Of the block that holds this position. */
static struct block_place place_of(const struct tape *t, uint64_t at) {
  const uint32_t body = t->blocks->body_target;
  return (struct block_place){&t->stream, t->serial,
                              at / body * (sizeof(struct block_header) + body)};
}

static void write_block(struct tape *t) {
  struct blocks *b = t->blocks;
  struct block_header h = {
      .n = 1, .body_bytes = b->body_target, .stored_bytes = b->body_target};
  if (t->written == 0)
    t->serial = ++b->serial;
  memcpy(block_body(b, &h), t->last, t->n);
  block_build(b, place_of(t, t->written), &h, t->last);
  if (b->has_failed || !stream_append(&b->pages, &t->stream, b->stored, block_bytes(&h)))
    blocks_fail(b);
  t->written += t->n;
  t->n = 0;
}

void tape_put_across(struct tape *t, const void *from, size_t bytes) {
  for (size_t done = 0, n; done < bytes; done += n) {
    n = MIN_OF(bytes - done, t->blocks->body_target - t->n);
    memcpy(t->last + t->n, (const uint8_t *)from + done, n);
    t->n += n;
    if (t->n == t->blocks->body_target)
      write_block(t);
  }
}

/* Reads the block that holds the reader's position. */
static bool read_block(struct tape_reader *r) {
  const struct tape *t = r->tape;
  struct blocks *b = t->blocks;
  const bool is_last = r->at >= t->written;
  struct block_header h;
  if (b->has_failed ||
      (!is_last && !block_read_whole(b, place_of(t, r->at), sizeof h + b->body_target, &h)))
    return false;
  assert(r->at < tape_size(t));
  r->start = r->at - r->at % b->body_target;
  r->end = r->start + (is_last ? t->n : b->body_target);
  memcpy(r->block, is_last ? t->last : block_body(b, &h), r->end - r->start);
  return true;
}

void tape_take_across(struct tape_reader *r, void *to, size_t bytes) {
  for (size_t done = 0, n; done < bytes; done += n, r->at += n) {
    if ((r->at < r->start || r->at >= r->end) && !read_block(r)) {
      memset(to, 0, bytes);
      return;
    }
    n = MIN_OF(bytes - done, r->end - r->at);
    memcpy((uint8_t *)to + done, r->block + (r->at - r->start), n);
  }
}

/* The blocks are verified on the way, so a damaged one cannot replace a good checkpoint. */
bool tape_serialize(struct tape *t, struct sink *sink) {
  struct tape_reader r;
  uint64_t size = tape_size(t);
  sink_pass_number(sink, &size);
  for (tape_rewind(&r, t); r.at < size && sink_is_ok(sink) && !t->blocks->has_failed;)
    if (sink_is_reading(sink)) {
      const size_t n = MIN_OF(size - r.at, sizeof r.block);
      sink_take(sink, r.block, n);
      tape_put(t, r.block, n);
      r.at += n;
    } else if (read_block(&r)) {
      sink_put(sink, r.block, r.end - r.start);
      r.at = r.end;
    }
  if (t->blocks->has_failed && !sink_is_reading(sink))
    sink_refuse(sink, "was not written, because the stored arcs are no longer complete");
  return sink_is_ok(sink) && !t->blocks->has_failed;
}
