/* input.h - reads a file, a pipe, a socket or a terminal, until a request to stop.
 *
 * The functions return why they failed, or NULL. Copy that text before the next call.
 */
#ifndef CAIRN_BASE_INPUT_H
#define CAIRN_BASE_INPUT_H

#include "base/arena.h"

struct input {
  int file;
  bool is_standard, is_regular;
  bool ignores_stop; /* the caller may set it after input_open() */
  uint64_t device, inode, size;
};

/* As open() for reading, with further flags. A path such as /dev/stdin may also stand for a
 * socket or another user's pipe, which Linux does not open again. */
int input_open_file(const char *path, int flags);

/* "-" is standard input. It must be closed even after a failure. */
const char *input_open(struct input *, const char *path);
void input_close(const struct input *);
/* Sets *n to the number of bytes read, which is 0 only at the end. */
const char *input_read(const struct input *, char *to, size_t capacity, size_t *n);

struct input_line {
  const char *text; /* UTF-8, without the line end, and followed by a NUL */
  size_t length;
  uint32_t number; /* from 1 */
  bool has_newline;
};

/* Calls `take` with each line, until that returns false. The encodings are those of clean.h. A
 * line ends with LF after any number of CRs, or with a CR alone. Once guard_must_stop() holds,
 * it jumps to the arena's guard, also while it waits for a pipe. */
const char *input_each_line(struct arena *, const char *path,
                            bool (*take)(void *context, const struct input_line *),
                            void *context);

#endif
