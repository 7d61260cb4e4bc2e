/* sink.c - the file format of a sink. See sink.h.
 *
 *   file    header block* end
 *   header  magic[8] format:4 order:4 check:8
 *   block   bytes:4 serial:4 check:8 payload[bytes]
 *   end     an empty block, followed by the end of the file
 *
 * A block's checksum (XXH3, 64 bits) is seeded with its size and serial number, so that
 * swapped, repeated or missing blocks are detected too.
 */
#include "base/sink.h"

#include "base/file.h"
#include "base/input.h"
#include "base/staged.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#define SINK_BLOCK ((uint32_t)256 << 10)
/* Written in native byte order, so that a machine with another order can refuse the file. */
#define SINK_ORDER 0x01020304u

static const char magic[8] = {(char)0x89, 'c', 'a', 'i', 'r', 'n', '\n', '\0'};

struct header {
  char magic[8];
  uint32_t format, order;
  uint64_t check;
};

struct block {
  uint32_t bytes, serial;
  uint64_t check;
};

enum direction { IDLE, WRITES, READS };

struct sink {
  struct budget *budget;
  enum direction direction;
  bool failed, is_unnamed, is_stopped;
  int32_t (*stops)(void *context); /* may be NULL */
  void *context;
  int file; /* being read */
  const char *path;
  struct staged staged; /* being written */
  FILE *stream;         /* replaces `path` and `staged`; or NULL */
  uint64_t done;        /* bytes written or read */
  uint64_t before;      /* the payload of the blocks that were read before this one */
  uint64_t check;       /* the checksum of the current block */
  uint32_t serial;
  /* in the buffer: the next byte to write or read; the end of the bytes to read */
  uint32_t at, end;
  char why[512];
  uint8_t buffer[SINK_BLOCK];
};

struct sink *sink_open(struct budget *budget) {
  struct sink *sink = budget_map(budget, BUDGET_OTHER, sizeof *sink, false);
  if (sink == NULL)
    return NULL;
  sink->budget = budget;
  sink->file = -1;
  return sink;
}

/* Keeps the first failure. */
static __attribute__((format(printf, 2, 3))) void fail(struct sink *sink, const char *form,
                                                       ...) {
  if (sink->failed)
    return;
  sink->failed = true;
  va_list list;
  va_start(list, form);
  vsnprintf(sink->why, sizeof sink->why, form, list);
  va_end(list);
}

static void fail_damaged(struct sink *sink) {
  fail(sink, "%.300s is damaged before byte %llu", sink->path, (unsigned long long)sink->done);
}

/* Closes the file, and removes it if it is an uncommitted new one. */
static void drop(struct sink *sink) {
  if (sink->file >= 0)
    close(sink->file);
  staged_drop(&sink->staged);
  sink->file = -1;
  sink->stream = NULL;
  sink->direction = IDLE;
}

void sink_close(struct sink *sink) {
  if (sink == NULL)
    return;
  drop(sink);
  budget_unmap(sink->budget, BUDGET_OTHER, sink, sizeof *sink);
}

static void begin(struct sink *sink, const char *path, enum direction direction) {
  drop(sink);
  sink->path = path;
  sink->direction = direction;
  sink->failed = false;
  sink->is_unnamed = false;
  sink->is_stopped = false;
  sink->stops = NULL;
  sink->why[0] = '\0';
  sink->done = 0;
  sink->before = 0;
  sink->serial = 0;
  sink->at = 0;
  sink->end = 0;
}

static void write_all(struct sink *sink, const void *bytes, size_t n) {
  if (sink->stream != NULL ? fwrite(bytes, 1, n, sink->stream) < n
                           : !sink->failed && !file_write(sink->staged.file, bytes, n))
    fail(sink, "%.300s cannot be written: %s", sink->path, strerror(errno));
  sink->done += sink->stream == NULL && !sink->failed ? n : 0;
}

/* Fewer bytes only at the end of the file. */
static size_t read_all(struct sink *sink, void *bytes, size_t n) {
  if (sink->stream != NULL)
    return fread(bytes, 1, n, sink->stream);
  const int64_t got = sink->failed ? 0 : file_read_bytes(sink->file, bytes, n);
  if (got < 0) {
    fail(sink, "%.300s cannot be read: %s", sink->path, strerror(errno));
    return 0;
  }
  sink->done += (uint64_t)got;
  return (size_t)got;
}

static uint64_t header_check(const struct header *header) {
  return XXH3_64bits(header, offsetof(struct header, check));
}

static uint64_t block_check(const struct block *block, const void *payload) {
  return XXH3_64bits_withSeed(payload, block->bytes,
                              (uint64_t)block->serial << 32 | block->bytes);
}

bool sink_create(struct sink *sink, const char *path, uint32_t format) {
  struct header header = {.format = format, .order = SINK_ORDER};
  struct stat info;
  begin(sink, path, WRITES);
  if (stat(path, &info) == 0 && !S_ISREG(info.st_mode)) {
    fail(sink, "%.300s is not a regular file", path);
    return false;
  }
  if (!staged_open(&sink->staged, path)) {
    fail(sink, "%.300s cannot be written: %s", path, strerror(errno));
    return false;
  }
  memcpy(header.magic, magic, sizeof magic);
  header.check = header_check(&header);
  write_all(sink, &header, sizeof header);
  if (sink->failed)
    drop(sink);
  return !sink->failed;
}

bool sink_read(struct sink *sink, const char *path, uint32_t oldest, uint32_t *format) {
  struct header header = {0};
  begin(sink, path, READS);
  sink->file = input_open_file(path, 0);
  if (sink->file < 0) {
    fail(sink, "%.300s cannot be read: %s", path, strerror(errno));
    return false;
  }
  size_t got = read_all(sink, &header, sizeof header);
  if (got < sizeof magic || memcmp(header.magic, magic, sizeof magic) != 0)
    fail(sink, "%.300s was not written by this program", path);
  else if (got < sizeof header || header.check != header_check(&header))
    fail_damaged(sink);
  else if (header.order != SINK_ORDER)
    fail(sink, "%.300s was written on a machine of another byte order", path);
  else if (header.format < oldest || header.format > *format)
    fail(sink, "%.300s was written by %s version of this program", path,
         header.format < oldest ? "an older" : "a newer");
  *format = header.format;
  return !sink->failed;
}

void sink_write_stream(struct sink *sink, FILE *stream, const char *name) {
  begin(sink, name, WRITES);
  sink->stream = stream;
}

void sink_read_stream(struct sink *sink, FILE *stream, const char *name) {
  begin(sink, name, READS);
  sink->stream = stream;
}

static void write_block(struct sink *sink) {
  struct block block = {.bytes = sink->at, .serial = sink->serial++};
  block.check = block_check(&block, sink->buffer);
  write_all(sink, &block, sizeof block);
  write_all(sink, sink->buffer, sink->at);
  sink->at = 0;
}

/* Reads the next block into the buffer. False at the end block, or on failure. */
static bool read_block(struct sink *sink) {
  struct block block;
  sink->before += sink->end;
  sink->at = 0;
  sink->end = 0;
  if (!sink->failed && sink->stops != NULL && sink->stops(sink->context)) {
    sink->is_stopped = true;
    fail(sink, "%.300s was not read to its end", sink->path);
    return false;
  }
  bool whole = read_all(sink, &block, sizeof block) == sizeof block;
  if (whole && (block.bytes > SINK_BLOCK || block.serial != sink->serial)) {
    fail_damaged(sink);
    return false;
  }
  whole = whole && read_all(sink, sink->buffer, block.bytes) == block.bytes;
  if (!whole)
    fail(sink, "%.300s is truncated: it ends after %llu bytes", sink->path,
         (unsigned long long)sink->done);
  else if (block.check != block_check(&block, sink->buffer))
    fail_damaged(sink);
  if (sink->failed)
    return false;
  sink->serial++;
  sink->end = block.bytes;
  sink->check = block.check;
  return block.bytes > 0;
}

void sink_put(struct sink *sink, const void *bytes, size_t n) {
  const uint8_t *from = bytes;
  while (n > 0 && !sink->failed) {
    size_t available = SINK_BLOCK - sink->at, some = MIN_OF(n, available);
    memcpy(sink->buffer + sink->at, from, some);
    sink->at += (uint32_t)some;
    from += some;
    n -= some;
    if (sink->at == SINK_BLOCK)
      write_block(sink);
  }
}

void sink_take(struct sink *sink, void *bytes, size_t n) {
  uint8_t *to = bytes;
  while (n > 0 && !sink->failed) {
    size_t left = sink->end - sink->at, some = MIN_OF(n, left);
    if (left == 0 && !read_block(sink)) {
      fail_damaged(sink); /* the file ended early */
      break;
    }
    memcpy(to, sink->buffer + sink->at, some);
    sink->at += (uint32_t)some;
    to += some;
    n -= some;
  }
  if (sink->failed)
    memset(to, 0, n);
}

uint64_t sink_position(const struct sink *sink) {
  return sink->before + sink->at;
}

void sink_skip_to(struct sink *sink, uint64_t position) {
  assert(sink->failed || position >= sink_position(sink));
  while (!sink->failed && position > sink->before + sink->end)
    if (!read_block(sink))
      fail_damaged(sink);
  if (!sink->failed)
    sink->at = (uint32_t)(position - sink->before);
}

void sink_skip_rest(struct sink *sink) {
  while (read_block(sink))
    continue;
  drop(sink);
}

uint64_t sink_checksum(const struct sink *sink) {
  return sink->check;
}

void sink_pass(struct sink *sink, void *bytes, size_t n) {
  if (sink->direction == READS)
    sink_take(sink, bytes, n);
  else
    sink_put(sink, bytes, n);
}

static bool commit_read(struct sink *sink) {
  uint8_t more;
  if (!sink->failed && (sink->at < sink->end || read_block(sink)))
    fail(sink, "%.300s contains data that this program does not recognise", sink->path);
  if (!sink->failed && read_all(sink, &more, 1) > 0)
    fail_damaged(sink);
  drop(sink);
  return !sink->failed;
}

static bool commit_written(struct sink *sink) {
  if (sink->at > 0)
    write_block(sink);
  write_block(sink);
  if (!sink->failed && sink->stream == NULL && !staged_commit(&sink->staged, true))
    fail(sink, "%.300s cannot be written: %s", sink->path, strerror(errno));
  drop(sink);
  return !sink->failed;
}

bool sink_commit(struct sink *sink) {
  if (sink->direction == IDLE) /* already committed or dropped */
    return !sink->failed;
  return sink->direction == READS ? commit_read(sink) : commit_written(sink);
}

void sink_drop(struct sink *sink) {
  drop(sink);
}

bool sink_is_ok(const struct sink *sink) {
  return !sink->failed;
}

bool sink_is_reading(const struct sink *sink) {
  return sink->direction == READS;
}

void sink_set_unnamed(struct sink *sink) {
  sink->is_unnamed = true;
}

bool sink_is_unnamed(const struct sink *sink) {
  return sink->is_unnamed;
}

void sink_stop_by(struct sink *sink, int32_t (*stops)(void *context), void *context) {
  sink->stops = stops;
  sink->context = context;
}

bool sink_is_stopped(const struct sink *sink) {
  return sink->is_stopped;
}

const char *sink_why(const struct sink *sink) {
  return sink->why;
}

uint64_t sink_bytes(const struct sink *sink) {
  return sink->done + (sink->direction == WRITES ? sink->at : 0);
}

void sink_refuse(struct sink *sink, const char *what) {
  fail(sink, "%.300s %.150s", sink->path, what);
}

void sink_section(struct sink *sink, const char *name) {
  char own[16] = "", found[16];
  strncpy(own, name, sizeof own - 1);
  memcpy(found, own, sizeof own);
  sink_pass(sink, found, sizeof found);
  if (memcmp(found, own, sizeof own) != 0)
    fail(sink, "%.300s has something else where its part \"%s\" should begin", sink->path, own);
}

uint64_t sink_take_count(struct sink *sink, uint64_t max) {
  uint64_t number = sink_take_number(sink);
  if (number <= max)
    return number;
  fail_damaged(sink);
  return 0;
}

void sink_pass_count(struct sink *sink, uint64_t *number, uint64_t max) {
  if (sink->direction == READS)
    *number = sink_take_count(sink, max);
  else
    sink_put_number(sink, *number);
}

void sink_expect(struct sink *sink, uint64_t number, const char *what) {
  uint64_t found = number;
  sink_pass(sink, &found, sizeof found);
  if (found != number)
    sink_refuse(sink, what);
}
