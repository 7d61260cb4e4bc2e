/* json_read.h - reading JSON as a stream of scalar values, each with its path.
 *
 * No tree is built, because callers only look values up by their full name ("states.stored").
 */
#ifndef CAIRN_REPORT_JSON_READ_H
#define CAIRN_REPORT_JSON_READ_H

#include <stdbool.h>
#include <stddef.h>

enum json_leaf_kind { JSON_NUMBER, JSON_STRING, JSON_LITERAL /* true, false, null */ };

struct json_leaf {
  const char *path; /* keys joined by "."; elements of arrays have no key */
  bool in_array;
  enum json_leaf_kind kind;
  const char *text; /* as written; a string loses its quotes but keeps its escapes */
  size_t length;
};

/* Reads one value and calls `leaf` for each scalar in it, in order. False if the text is not
 * JSON, or is nested deeper than anything that Cairn writes. `leaf` has then been called for
 * the scalars before the error. */
bool json_read(const char *text, size_t length, void (*leaf)(void *, const struct json_leaf *),
               void *data);

/* Copies the text of a leaf with its escapes decoded, NUL-terminated and cut to `size` bytes.
 * Escaped characters outside ASCII become "?". */
void json_unescape(const char *text, size_t length, char *to, size_t size);

#endif
