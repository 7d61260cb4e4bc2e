/* clean.h - normalises the encoding and line ends of a text, however an editor saved it,
 * and masks what a terminal would take for a command. */
#ifndef CAIRN_BASE_CLEAN_H
#define CAIRN_BASE_CLEAN_H

#include "base/arena.h"

#include <limits.h>
#include <stdio.h>

struct clean_text {
  char *at; /* has capacity for `length` + 2 bytes */
  size_t length;
};

/* Converts the text to UTF-8 without a byte order mark, replaces CR LF by LF, and leaves one
 * newline after the last non-blank line. The text is changed in place or moved to the arena,
 * and ends with a NUL. Binary data is left unchanged. Returns why the text cannot be read, or
 * NULL. */
const char *clean_text(struct arena *, struct clean_text *, bool *changed);

/* Sets the encoding that the byte order mark names, or NULL for UTF-8. Returns why the text
 * cannot be read, or NULL. */
const char *clean_encoding(const struct clean_text *, const char **encoding);

/* Two bytes of UTF-16 become at most three of UTF-8. */
#define CLEAN_DECODED_BYTES(n) ((n) / 2 * 3)
/* Converts `in` to UTF-8 at out->at, which has room for that. Unless this is the last part of a
 * text, an incomplete character at its end remains in `in`. Returns why it failed, or NULL. */
const char *clean_decode(struct arena *, const char *encoding, struct clean_text *in,
                         bool is_last, struct clean_text *out);

/* If the bytes hold a character that is invisible or looks like an ASCII one, returns a
 * sentence that names the first and says what to write instead. Otherwise NULL. */
const char *clean_lookalike(const char *text, size_t length);

/* The length of the control character that begins here, or 0. U+0080 to U+009F have two bytes.
 */
size_t clean_control(const char *text);
/* Prints the text up to its byte n, with a '?' for each control character but those in `kept`.
 */
void clean_print(FILE *, const char *text, size_t n, const char *kept);
/* A file's name or a message, with a '?' for each control character. */
struct clean_name {
  char at[PATH_MAX];
};
struct clean_name clean_name(const char *);

#endif
