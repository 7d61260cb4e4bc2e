/* clean.h - normalises the encoding and line ends of a text, however an editor saved it. */
#ifndef CAIRN_BASE_CLEAN_H
#define CAIRN_BASE_CLEAN_H

#include "base/arena.h"

struct clean_text {
  char *at; /* has capacity for `length` + 2 bytes */
  size_t length;
  bool was_unfinished; /* set if the last newline had to be added */
};

/* Converts the text to UTF-8 without a byte order mark, replaces CR LF by LF, and leaves one
 * newline after the last non-blank line. The text is changed in place or moved to the arena,
 * and ends with a NUL. Binary data is left unchanged. Returns why the text cannot be read, or
 * NULL. */
const char *clean_text(struct arena *, struct clean_text *, bool *changed);

/* If the bytes hold a character that is invisible or looks like an ASCII one, returns a
 * sentence that names the first and says what to write instead. Otherwise NULL. */
const char *clean_lookalike(const char *text, size_t length);

#endif
