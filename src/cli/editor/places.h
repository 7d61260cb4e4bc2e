/* places.h - files and positions as the protocols write them: URIs, and lines and UTF-16 code
 * units that count from 0. The caller owns the results. */
#ifndef CAIRN_CLI_EDITOR_PLACES_H
#define CAIRN_CLI_EDITOR_PLACES_H

#include "base/source.h"

#include <jansson.h>

/* The path of a local `file` URI, or else a copy of the URI. NULL if memory ran out. */
char *places_path(const char *uri);
/* The URI of a path, which may be relative. */
json_t *places_uri(const char *path);

json_t *places_range(struct span);
/* The rest of a line (from 1) after a column (from 1, in bytes), without blanks at either end.
 * The source may be NULL. */
json_t *places_line(const struct source *, uint32_t line, uint32_t column);
/* A position beyond the end of its line or of the text stands for that end. */
uint32_t places_offset(const struct source *, const json_t *position);

#endif
