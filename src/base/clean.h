/* clean.h - one form for a text, however an editor has saved it. */
#ifndef CAIRN_BASE_CLEAN_H
#define CAIRN_BASE_CLEAN_H

#include "base/arena.h"

struct clean_text {
  char *at; /* with room for two bytes more than `length` */
  size_t length;
};

/* Makes it UTF-8 without a byte order mark, with LF for CR LF, and with one newline after its
 * last line that is not blank. It is changed in place or moves to the arena, and ends with a
 * NUL. Binary data stays as it is. Returns why the text cannot be read, or NULL. */
const char *clean_text(struct arena *, struct clean_text *, bool *changed);

/* If these bytes hold a character that looks like an ASCII one, or like none: a sentence that
 * names the first and says what to write. Else NULL. */
const char *clean_lookalike(const char *text, size_t length);

#endif
