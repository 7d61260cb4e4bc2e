/* json.h - writing JSON, value by value.
 *
 * The writer handles commas, indentation and escapes. The caller must give a key with each
 * value of an object. Invalid UTF-8 becomes the replacement character, so the result is always
 * valid.
 */
#ifndef CAIRN_REPORT_JSON_H
#define CAIRN_REPORT_JSON_H

#include <stdint.h>
#include <stdio.h>

/* The value of the key "format" in the output of all commands. */
enum { JSON_FORMAT = 3 };

struct json {
  FILE *file;
  uint32_t depth;
  uint64_t compact; /* bit d: the contents at depth d go on one line */
  bool first;       /* nothing has been written at this depth yet */
};

void json_begin(struct json *, FILE *);
void json_end(struct json *); /* a final newline */

/* Key NULL: an element of an array. `compact` puts the content on one line. */
void json_open_object(struct json *, const char *key, bool compact);
void json_open_array(struct json *, const char *key, bool compact);
void json_close_object(struct json *);
void json_close_array(struct json *);

void json_put_string(struct json *, const char *key, const char *value); /* NULL: null */
/* One string that is made of two. */
void json_put_joined(struct json *, const char *key, const char *value, const char *rest);
/* A compact array. */
void json_put_strings(struct json *, const char *key, const char *const *value, uint32_t n);
void json_put_unsigned(struct json *, const char *key, uint64_t value);
void json_put_signed(struct json *, const char *key, int64_t value);
void json_put_real(struct json *, const char *key, double value);
void json_put_bool(struct json *, const char *key, bool value);
void json_put_null(struct json *, const char *key);
/* Copies a whole JSON text as the value. */
void json_put_document(struct json *, const char *key, const char *text);

#endif
