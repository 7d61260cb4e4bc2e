/* sink.h - checksummed binary files for checkpoints, which are either complete or refused.
 *
 * A file is a header with a format number, followed by a byte stream in checksummed blocks. It
 * is staged (staged.h), flushed to disk and renamed only when complete, so a process killed at
 * any moment leaves either the old file or the new one. Reading refuses foreign, outdated,
 * truncated and damaged files, and returns no byte before its block is verified.
 *
 * The first failure is sticky: afterwards nothing is written and only zeros are read, so one
 * check at the end is enough. The exception is a number that sizes an allocation: see
 * sink_take_count(). sink_pass() works in either direction, so that one function can both save
 * and load. Numbers are in native byte order; a machine with the other order refuses the file.
 */
#ifndef CAIRN_BASE_SINK_H
#define CAIRN_BASE_SINK_H

#include "base/budget.h"

#include <stdio.h>

struct sink;

/* Allocates the block buffer now, so that the sink still works when memory is short. NULL if
 * the budget is exhausted. Closing discards an uncommitted file. */
struct sink *sink_open(struct budget *);
void sink_close(struct sink *);

/* Begins a new file, or opens one for reading. `path` must stay valid while the file is in use.
 * On failure, see sink_why(). */
bool sink_create(struct sink *, const char *path, uint32_t format);
/* Accepts the formats from `oldest` to *format, and sets *format to that of the file. */
bool sink_read(struct sink *, const char *path, uint32_t oldest, uint32_t *format);

/* The same for a stream, such as one in memory, which stays the caller's. `name` is for
 * messages. */
void sink_write_stream(struct sink *, FILE *, const char *name);
void sink_read_stream(struct sink *, FILE *, const char *name);

/* When writing, puts the complete file on disk under its name. When reading, checks that all of
 * it was read. False if anything failed since it was opened; a new file is then discarded, and
 * the one it was to replace is unchanged. */
[[nodiscard]] bool sink_commit(struct sink *);

/* Ends the file without committing it; a new file is discarded. */
void sink_drop(struct sink *);

/* False once something failed. */
bool sink_is_ok(const struct sink *);
/* Describes the failure, with the path and without a full stop. Valid until the next file. */
const char *sink_why(const struct sink *);
/* Bytes of the file so far. */
uint64_t sink_bytes(const struct sink *);
/* Fails the file for a reason of the caller's. The message is the path followed by `what`. */
void sink_refuse(struct sink *, const char *what);

bool sink_is_reading(const struct sink *);

/* While reading: the bytes that have been taken. sink_skip_to() goes on to such a position. */
uint64_t sink_position(const struct sink *);
void sink_skip_to(struct sink *, uint64_t position);
/* Verifies the remaining blocks, and ends the file. */
void sink_skip_rest(struct sink *);
/* The checksum of the block that is being read, which tells files apart. */
uint64_t sink_checksum(const struct sink *);

/* Declares that the file being read holds structs without field names (record.h). */
void sink_set_unnamed(struct sink *);
bool sink_is_unnamed(const struct sink *);

/* Makes reading this file fail as soon as `stops`, which is called before each block, returns
 * non-zero. */
void sink_stop_by(struct sink *, int32_t (*stops)(void *context), void *context);
/* True if that is why it failed. */
bool sink_is_stopped(const struct sink *);

/* Writes a section name of at most 15 characters or, when reading, checks it. */
void sink_section(struct sink *, const char *name);

void sink_put(struct sink *, const void *bytes, size_t n);
void sink_take(struct sink *, void *bytes, size_t n);
/* Writes or reads, according to the direction of the sink. */
void sink_pass(struct sink *, void *bytes, size_t n);

static inline void sink_put_number(struct sink *sink, uint64_t number) {
  sink_put(sink, &number, sizeof number);
}

static inline uint64_t sink_take_number(struct sink *sink) {
  uint64_t number = 0;
  sink_take(sink, &number, sizeof number);
  return number;
}

static inline void sink_pass_number(struct sink *sink, uint64_t *number) {
  sink_pass(sink, number, sizeof *number);
}

/* Reads a number. If it exceeds `max`, refuses the file and returns 0. */
uint64_t sink_take_count(struct sink *, uint64_t max);
/* Writes a number, or reads it like sink_take_count(). */
void sink_pass_count(struct sink *, uint64_t *, uint64_t max);

/* Writes a number or, when reading, refuses the file with the message `what` if it holds
 * another. */
void sink_expect(struct sink *, uint64_t number, const char *what);

#endif
