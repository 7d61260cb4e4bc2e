/* places.c - converts URIs and positions. See places.h. */
#include "cli/editor/places.h"

#include "cli/editor/rpc.h"

#include "base/utf8.h"

#include <ctype.h>
#include <stdlib.h>
#include <strings.h>

/* ---- files ---- */

/* What follows the scheme and the host, or NULL. */
static const char *local_part(const char *uri) {
  static const char *const prefix[] = {"file://localhost/", "file:///"};
  for (size_t i = 0; i < COUNT_OF(prefix); i++)
    if (strncasecmp(uri, prefix[i], strlen(prefix[i])) == 0)
      return uri + strlen(prefix[i]) - 1;
  return strncasecmp(uri, "file:/", 6) == 0 && uri[6] != '/' ? uri + 5 : NULL;
}

char *places_path(const char *uri) {
  const char *at = local_part(uri);
  char *path = strdup(uri), *to = path;
  if (at == NULL || path == NULL)
    return path;
  for (; *at != '\0'; at++, to++) {
    *to = *at;
    if (*at == '%' && isxdigit((unsigned char)at[1]) && isxdigit((unsigned char)at[2])) {
      *to = (char)strtol((char[]){at[1], at[2], '\0'}, NULL, 16);
      at += 2;
    }
  }
  *to = '\0';
  return path;
}

json_t *places_uri(const char *path) {
  const bool is_plain = *path == '/' && strstr(path, "./") == NULL;
  char *real = is_plain ? NULL : realpath(path, NULL);
  const char *at = real != NULL ? real : path;
  char *encoded = malloc(3 * strlen(at) + 1), *to = encoded;
  json_t *uri = NULL;
  if (encoded != NULL) {
    for (*to = '\0'; *at != '\0'; at++) {
      const unsigned char c = (unsigned char)*at;
      to += sprintf(to, isalnum(c) || strchr("/-._~", c) != NULL ? "%c" : "%%%02X", c);
    }
    uri = rpc_text("file://%s", encoded);
  }
  free(encoded);
  free(real);
  return uri;
}

/* ---- positions ---- */

static uint32_t units_of(char byte) {
  return !utf8_begins(byte) ? 0 : (unsigned char)byte >= 0xF0 ? 2 : 1;
}

static json_t *position_of(const struct source *source, uint32_t offset) {
  const uint32_t line = source_line(source, offset) - 1;
  json_int_t units = 0;
  for (uint32_t i = source->line[line]; i < offset && i < source->length; i++)
    units += units_of(source->text[i]);
  return json_pack("{sI sI}", "line", (json_int_t)line, "character", units);
}

json_t *places_range(struct span span) {
  return json_pack("{so so}", "start", position_of(span.source, span.begin), "end",
                   position_of(span.source, span.end));
}

static uint32_t line_end(const struct source *source, uint32_t at) {
  while (at < source->length && source->text[at] != '\n' && source->text[at] != '\r')
    at++;
  return at;
}

json_t *places_line(const struct source *source, uint32_t line, uint32_t column) {
  const json_int_t index = line > 0 ? line - 1 : 0;
  if (source == NULL || index >= source->n_lines)
    return json_pack("{s{sI si} s{sI si}}", "start", "line", index, "character", 0, "end",
                     "line", index, "character", 0);
  struct span span = {source, source->line[index], line_end(source, source->line[index])};
  span.begin += column > 0 && column <= span.end - span.begin ? column - 1 : 0;
  while (span.begin < span.end && isblank((unsigned char)source->text[span.begin]))
    span.begin++;
  while (span.begin < span.end && isblank((unsigned char)source->text[span.end - 1]))
    span.end--;
  return places_range(span);
}

uint32_t places_offset(const struct source *source, const json_t *position) {
  const json_int_t line = rpc_integer(position, "line", 0);
  json_int_t left = rpc_integer(position, "character", 0);
  if (line < 0 || line >= source->n_lines)
    return source->length;
  uint32_t at = source->line[line];
  const uint32_t end = line_end(source, at);
  while (at < end && (left > 0 || units_of(source->text[at]) == 0))
    left -= units_of(source->text[at++]);
  return at;
}
