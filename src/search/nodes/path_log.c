/* path_log.c - see path_log.h.
 *
 * An entry is three varints: the distance back to its parent, the action plus one, and the
 * choice. No entry is shorter than three bytes, so smaller distances are free for the special
 * parents.
 */
#include "search/nodes/path_log.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/varint.h"

#include <string.h>

enum { DISTANCE_ROOT, DISTANCE_NEXT };
enum { MAX_ENTRY = 20, TAIL_BYTES = 16 * DISK_PAGE /* are collected for one write */ };

void path_log_close(struct path_log *log) {
  array_free(log->budget, BUDGET_PARENTS, log->tail, log->capacity);
  disk_close(&log->file);
}

static bool append(struct path_log *log, const uint8_t *bytes, size_t n) {
  if (log->used >= TAIL_BYTES && log->file.disk->folder != NULL &&
      disk_append(&log->file, log->tail, log->used))
    log->used = 0;
  if (log->used + n > log->capacity) {
    const uint64_t capacity = array_size(log->capacity + log->capacity / 8 + n);
    uint8_t *tail =
        array_resize(log->budget, BUDGET_PARENTS, log->tail, log->capacity, capacity);
    if (tail == NULL)
      return false;
    log->tail = tail;
    log->capacity = capacity;
  }
  memcpy(log->tail + log->used, bytes, n);
  log->used += n;
  return true;
}

static void read_bytes(const struct path_log *log, uint64_t position, uint8_t *to, size_t n) {
  const uint64_t size = log->file.size;
  const size_t in_file = position < size ? MIN_OF(size - position, n) : 0;
  disk_read(&log->file, position, to, in_file);
  if (n > in_file)
    memcpy(to + in_file, log->tail + (position + in_file - size), n - in_file);
}

bool path_log_add(struct path_log *log, struct path_log_entry entry) {
  uint8_t bytes[MAX_ENTRY];
  const uint64_t distance = entry.parent == PATH_LOG_ROOT   ? DISTANCE_ROOT
                            : entry.parent == PATH_LOG_NEXT ? DISTANCE_NEXT
                                                            : path_log_end(log) - entry.parent;
  uint8_t *end = varint_put(bytes, distance);
  end = varint_put(end, entry.event.action + 1u);
  end = varint_put(end, entry.event.choice);
  return append(log, bytes, (size_t)(end - bytes));
}

struct path_log_entry path_log_get(const struct path_log *log, uint64_t position) {
  uint8_t bytes[MAX_ENTRY + 3] = {0}; /* the zeros end all numbers of a damaged entry */
  if (position < path_log_end(log))
    read_bytes(log, position, bytes, MIN_OF(path_log_end(log) - position, MAX_ENTRY));
  else
    disk_note_damage(log->file.disk);
  struct path_log_entry entry;
  const uint8_t *at = bytes;
  const uint64_t distance = varint_take(&at);
  entry.event.action = (uint32_t)varint_take(&at) - 1u;
  entry.event.choice = (uint32_t)varint_take(&at);
  entry.parent = distance == DISTANCE_ROOT   ? PATH_LOG_ROOT
                 : distance == DISTANCE_NEXT ? position + (uint64_t)(at - bytes)
                                             : position - distance;
  return entry;
}

bool path_log_serialize(struct path_log *log, struct sink *sink) {
  uint8_t page[DISK_PAGE] = {0};
  uint64_t size = path_log_end(log);
  sink_section(sink, "path log");
  sink_pass_number(sink, &size);
  for (uint64_t at = 0; at < size && sink_is_ok(sink); at += sizeof page) {
    const size_t n = MIN_OF(size - at, sizeof page);
    if (!sink_is_reading(sink))
      read_bytes(log, at, page, n);
    if (log->file.disk->has_lost_data)
      sink_refuse(sink,
                  "was not written, because the paths to the states are no longer complete");
    sink_pass(sink, page, n);
    if (sink_is_reading(sink) && !append(log, page, n))
      return false;
  }
  return sink_is_ok(sink);
}
