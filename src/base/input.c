/* input.c - see input.h. */
#include "base/input.h"

#include "base/clean.h"
#include "base/clock.h"
#include "base/guard.h"
#include "base/system/system.h"
#include "base/text.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { BLOCK_BYTES = 1 << 16, MAX_LINE_BYTES = 16 << 20, POLL_MS = 100 };

/* The descriptor that is open on the same file as /dev/fd/N or /dev/stdin, or -1. A name that
 * is no number yields 0, which is standard input. */
static int own_descriptor(const char *path) {
  const char *slash = strrchr(path, '/');
  const int file = slash == NULL ? STDIN_FILENO : (int)strtol(slash + 1, NULL, 10);
  struct stat named, own;
  if (stat(path, &named) != 0 || fstat(file, &own) != 0)
    return -1;
  return named.st_dev == own.st_dev && named.st_ino == own.st_ino ? file : -1;
}

int input_open_file(const char *path, int flags) {
  const int file = open(path, O_RDONLY | O_CLOEXEC | flags), error = errno;
  if (file >= 0 || (error != ENXIO && error != EACCES))
    return file;
  const int own = own_descriptor(path);
  errno = error;
  return own < 0 ? -1 : fcntl(own, F_DUPFD_CLOEXEC, 0);
}

const char *input_open(struct input *in, const char *path) {
  /* Without O_NONBLOCK, opening a pipe that has no writer would block. */
  const int flags = O_NONBLOCK | O_NOCTTY;
  struct stat status;
  in->ignores_stop = false;
  in->is_standard = strcmp(path, "-") == 0;
  in->file = in->is_standard ? STDIN_FILENO : input_open_file(path, flags);
  if (in->file < 0 || fstat(in->file, &status) != 0)
    return strerror(errno);
  in->is_regular = S_ISREG(status.st_mode);
  in->device = (uint64_t)status.st_dev;
  in->inode = status.st_ino;
  in->size = (uint64_t)status.st_size;
  if (S_ISDIR(status.st_mode))
    return "it is a directory";
  return S_ISBLK(status.st_mode) ? "it is not a text file" : NULL;
}

void input_close(const struct input *in) {
  if (!in->is_standard && in->file >= 0)
    close(in->file);
}

/* A terminal or a pipe may block indefinitely. Polling with a short timeout ensures that a stop
 * request is noticed even if it arrives just before the wait. */
const char *input_read(const struct input *in, char *to, size_t capacity, size_t *n) {
  *n = 0;
  while (in->ignores_stop || !clock_stop_requested()) {
    if (!system_await_input(in->file, POLL_MS))
      continue;
    const ssize_t got = read(in->file, to, capacity);
    if (got >= 0) {
      *n = (size_t)got;
      return NULL;
    }
    if (errno != EINTR && errno != EAGAIN)
      return strerror(errno);
  }
  return "reading it was interrupted";
}

/* ---- lines ---- */

struct reader {
  struct arena *arena;
  struct input input;
  bool (*take)(void *, const struct input_line *);
  void *context;
  const char *why;
  const char *encoding; /* NULL: UTF-8 */
  struct text line;
  uint32_t n_lines;
  uint64_t n_crs; /* trailing CRs; the first has ended a line */
  bool has_ended;
  size_t n_bytes; /* the bytes in `block` */
  char block[BLOCK_BYTES], converted[CLEAN_DECODED_BYTES(BLOCK_BYTES)];
};

static void close_reader(void *reader) {
  struct reader *r = reader;
  input_close(&r->input);
  text_free(&r->line);
}

static void await_block(const struct reader *r) {
  do {
    if (guard_must_stop())
      arena_fail(r->arena);
  } while (!system_await_input(r->input.file, POLL_MS));
}

/* The message if the first block is that of a compressed file, or NULL. */
static const char *why_compressed(const struct reader *r) {
  static const struct {
    const char *magic, *program;
  } format[] = {{"\x1F\x8B", "gzip"},
                {"\xFD"
                 "7zX",
                 "xz"},
                {"\x28\xB5\x2F\xFD", "zstd"},
                {"BZh91AY&SY", "bzip2"}};
  for (size_t i = 0; i < COUNT_OF(format); i++) {
    const size_t n = strlen(format[i].magic);
    if (r->n_bytes >= n && memcmp(r->block, format[i].magic, n) == 0)
      return arena_printf(r->arena, "it is compressed; unpack it with %s -dc",
                          format[i].program);
  }
  return NULL;
}

/* Reads at least once, and enough for a character of any encoding unless the input ends. */
static bool fill(struct reader *r) {
  do {
    size_t n;
    await_block(r);
    r->why = input_read(&r->input, r->block + r->n_bytes, BLOCK_BYTES - r->n_bytes, &n);
    r->n_bytes += n;
    r->has_ended = n == 0;
  } while (!r->has_ended && r->n_bytes < 4);
  return r->why == NULL;
}

static bool end_line(struct reader *r, bool has_newline) {
  const char *text = r->line.length == 0 ? "" : r->line.at;
  const size_t mark = r->n_lines == 0 && strncmp(text, "\xEF\xBB\xBF", 3) == 0 ? 3 : 0;
  const struct input_line line = {text + mark, r->line.length - mark, ++r->n_lines,
                                  has_newline};
  r->line.length = 0;
  if (r->n_lines == INT32_MAX)
    r->why = "it has more than two billion lines";
  return r->why == NULL && r->take(r->context, &line);
}

static bool split(struct reader *r, const char *at, const char *end) {
  while (at < end) {
    if (r->n_crs > 0 && (*at == '\r' || *at == '\n')) {
      r->n_crs = *at++ == '\r' ? r->n_crs + 1 : 0;
      continue;
    }
    for (; r->n_crs > 1; r->n_crs--)
      if (!end_line(r, true))
        return false;
    const char *begin = at;
    while (at < end && *at != '\n' && *at != '\r')
      at++;
    if (r->line.length + (size_t)(at - begin) > MAX_LINE_BYTES) {
      r->why = arena_printf(r->arena, "line %u is longer than 16 MiB", r->n_lines + 1);
      return false;
    }
    text_add(&r->line, begin, (size_t)(at - begin));
    if (r->line.failed)
      arena_fail(r->arena);
    r->n_crs = at < end && *at == '\r';
    if (at < end && !end_line(r, true))
      return false;
    at += at < end ? 1 : 0;
  }
  return true;
}

/* Leaves an incomplete character in the block. */
static bool decode(struct reader *r) {
  struct clean_text in = {r->block, r->n_bytes}, out = {r->converted, 0};
  r->n_bytes = 0;
  if (r->encoding == NULL)
    return split(r, in.at, in.at + in.length);
  r->why = clean_decode(r->arena, r->encoding, &in, r->has_ended, &out);
  r->n_bytes = in.length;
  memmove(r->block, in.at, in.length);
  return r->why == NULL && split(r, out.at, out.at + out.length);
}

const char *input_each_line(struct arena *arena, const char *path,
                            bool (*take)(void *, const struct input_line *), void *context) {
  struct reader *r = ARENA_NEW(arena, struct reader);
  r->arena = arena;
  r->take = take;
  r->context = context;
  r->input.file = -1;
  text_init(&r->line, arena_budget(arena), BUDGET_OTHER);
  arena_at_close(arena, close_reader, r);
  r->why = input_open(&r->input, path);
  if (r->why != NULL || !fill(r))
    return r->why;
  r->why = why_compressed(r);
  if (r->why == NULL)
    r->why = clean_encoding(&(struct clean_text){r->block, r->n_bytes}, &r->encoding);
  bool fine = r->why == NULL && decode(r);
  while (fine && !r->has_ended)
    fine = fill(r) && decode(r);
  if (fine && r->line.length > 0)
    end_line(r, false);
  return r->why;
}
