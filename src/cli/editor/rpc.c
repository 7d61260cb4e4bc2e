/* rpc.c - reads and writes framed JSON messages. See rpc.h. */
#include "cli/editor/rpc.h"

#include "cli/common/json_escapes.h"

#include "base/bits.h"
#include "base/file.h"
#include "base/utf8.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <strings.h>
#include <unistd.h>

enum { MAX_HEADER = 8 << 10, MAX_BODY_MIB = 64, CHUNK = 64 << 10 };

static const char length_key[] = "Content-Length:";

bool rpc_open_standard(struct rpc *w) {
  *w = (struct rpc){.in = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3),
                    .out = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3)};
  const int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
  const bool ok = w->in >= 0 && w->out >= 0 && nothing >= 0 &&
                  dup2(nothing, STDIN_FILENO) >= 0 && dup2(STDERR_FILENO, STDOUT_FILENO) >= 0;
  if (!ok)
    fprintf(stderr, "error: standard input and output cannot be used: %s\n", strerror(errno));
  else if (isatty(w->in))
    fputs("note: this command serves an editor; see docs/tasks/editors.md. Ctrl-D ends it\n",
          stderr);
  if (nothing >= 0)
    close(nothing);
  return ok;
}

void rpc_close(struct rpc *w) {
  if (w->in >= 0)
    close(w->in);
  if (w->out >= 0)
    close(w->out);
  free(w->buffer);
  *w = (struct rpc){.in = -1, .out = -1};
}

/* ---- reading ---- */

/* The buffer shrinks again after a large message. */
bool rpc_fill(struct rpc *w) {
  const size_t kept = w->end - w->begin;
  if (w->begin > 0)
    memmove(w->buffer, w->buffer + w->begin, kept);
  w->begin = 0;
  w->end = kept;
  if (w->capacity < kept + CHUNK || w->capacity > 4 * (kept + CHUNK)) {
    char *buffer = realloc(w->buffer, 2 * (kept + CHUNK));
    if (buffer == NULL)
      return false;
    w->buffer = buffer;
    w->capacity = 2 * (kept + CHUNK);
  }
  const ssize_t n = read(w->in, w->buffer + kept, w->capacity - kept);
  w->end += (size_t)MAX_OF(n, 0);
  return n > 0 || (n < 0 && (errno == EINTR || errno == EAGAIN));
}

static const char *find_key(const char *at, const char *end) {
  for (; (size_t)(end - at) >= sizeof length_key - 1; at++)
    if (strncasecmp(at, length_key, sizeof length_key - 1) == 0)
      return at;
  return NULL;
}

/* SIZE_MAX if the header, which ends with a line end, has no valid length. */
static size_t body_length(const char *header, const char *end) {
  const char *at = find_key(header, end);
  if (at == NULL)
    return SIZE_MAX;
  at += sizeof length_key - 1;
  at += strspn(at, " \t");
  const size_t digits = strspn(at, "0123456789");
  const bool is_alone = at[digits + strspn(at + digits, " \t")] == '\r';
  return digits > 0 && digits < 16 && is_alone ? strtoull(at, NULL, 10) : SIZE_MAX;
}

/* Drops the rest of a bad message, as far as it has arrived. */
static void discard(struct rpc *w) {
  const size_t n = MIN_OF(w->to_skip, w->end - w->begin);
  w->begin += n;
  w->to_skip -= n;
  if (!w->is_lost)
    return;
  const char *key = find_key(w->buffer + w->begin, w->buffer + w->end);
  w->is_lost = key == NULL;
  if (key != NULL)
    w->begin = (size_t)(key - w->buffer);
  else if (w->end - w->begin > sizeof length_key)
    w->begin = w->end - sizeof length_key;
}

static enum rpc_result parse(struct rpc *w, size_t length, json_t **message) {
  json_error_t error;
  json_repair_escapes(w->buffer + w->begin, length, true);
  *message = json_loadb(w->buffer + w->begin, length, JSON_ALLOW_NUL | JSON_DECODE_ANY, &error);
  w->begin += length;
  if (*message != NULL)
    return RPC_MESSAGE;
  snprintf(w->problem, sizeof w->problem, "the message is not JSON: %s", error.text);
  return RPC_PROBLEM;
}

enum rpc_result rpc_take(struct rpc *w, json_t **message) {
  if (w->buffer == NULL)
    return RPC_INCOMPLETE;
  discard(w);
  const char *header = w->buffer + w->begin;
  const size_t available = w->end - w->begin;
  const char *gap = memmem(header, MIN_OF(available, MAX_HEADER), "\r\n\r\n", 4);
  if (w->is_lost || (gap == NULL && available < MAX_HEADER))
    return RPC_INCOMPLETE;
  const size_t head = gap == NULL ? MAX_HEADER : (size_t)(gap - header) + 4;
  const size_t length = gap == NULL ? SIZE_MAX : body_length(header, gap + 2);
  if (length <= (size_t)MAX_BODY_MIB << 20 && available - head < length)
    return RPC_INCOMPLETE;
  w->begin += head;
  if (length <= (size_t)MAX_BODY_MIB << 20)
    return parse(w, length, message);
  w->is_lost = length == SIZE_MAX;
  w->to_skip = w->is_lost ? 0 : length;
  if (w->is_lost)
    snprintf(w->problem, sizeof w->problem, "the header has no valid Content-Length");
  else
    snprintf(w->problem, sizeof w->problem, "the message is larger than %d MiB", MAX_BODY_MIB);
  return RPC_PROBLEM;
}

/* ---- writing ---- */

void rpc_send(const struct rpc *w, json_t *message) {
  char header[64], *body = message == NULL ? NULL : json_dumps(message, JSON_COMPACT);
  json_decref(message);
  if (body == NULL)
    return;
  snprintf(header, sizeof header, "%s %zu\r\n\r\n", length_key, strlen(body));
  if (file_write(w->out, header, strlen(header)))
    (void)file_write(w->out, body, strlen(body)); /* no client is left to tell */
  free(body);
}

/* ---- values ---- */

json_t *rpc_text(const char *format, ...) {
  char *text;
  va_list arguments;
  va_start(arguments, format);
  const int length = vasprintf(&text, format, arguments);
  va_end(arguments);
  if (length < 0)
    return NULL;
  for (char *at = text; *at != '\0';) {
    const uint32_t n = utf8_length((unsigned char *)at);
    if (n == 0)
      *at = '?';
    at += n;
  }
  json_t *string = json_string(text);
  free(text);
  return string;
}

json_t *rpc_take_text(struct capture *c) {
  fflush(c->out);
  json_t *string = rpc_text("%.*s", (int)ftell(c->out), c->text);
  rewind(c->out);
  return string;
}

json_t *rpc_get(const json_t *value, const char *path) {
  for (;;) {
    const size_t n = strcspn(path, ".");
    json_t *member = json_object_getn(value, path, n);
    if (path[n] == '\0')
      return member;
    value = member;
    path += n + 1;
  }
}

const char *rpc_string(const json_t *value, const char *path, const char *fallback) {
  const char *text = json_string_value(rpc_get(value, path));
  return text != NULL ? text : fallback;
}

json_int_t rpc_integer(const json_t *value, const char *path, json_int_t fallback) {
  const json_t *number = rpc_get(value, path);
  return json_is_integer(number) ? json_integer_value(number) : fallback;
}
