/* clean.c - byte order marks, UTF-16, line ends and look-alike characters. See clean.h. */
#include "base/clean.h"

#include <errno.h>
#include <iconv.h>
#include <string.h>
#include <strings.h>

static bool begins(const struct clean_text *t, const char *bytes, size_t n) {
  return t->length >= n && memcmp(t->at, bytes, n) == 0;
}

const char *clean_encoding(const struct clean_text *t, const char **encoding) {
  const char *b = t->at;
  *encoding = begins(t, "\xFF\xFE\0\0", 4)   ? "UTF-32LE"
              : begins(t, "\0\0\xFE\xFF", 4) ? "UTF-32BE"
              : begins(t, "\xFF\xFE", 2)     ? "UTF-16LE"
              : begins(t, "\xFE\xFF", 2)     ? "UTF-16BE"
                                             : NULL;
  if (t->length < 4 || !b[0] == !b[1] || !b[0] != !b[2] || !b[1] != !b[3])
    return NULL;
  return "every second byte is zero, as in UTF-16 without a byte order mark: save it as UTF-8";
}

const char *clean_decode(struct arena *arena, const char *encoding, struct clean_text *in,
                         bool is_last, struct clean_text *out) {
  const size_t capacity = CLEAN_DECODED_BYTES(in->length);
  size_t room = capacity;
  char *to = out->at;
  iconv_t converter = iconv_open("UTF-8", encoding);
  if ((intptr_t)converter == -1)
    return arena_printf(arena, "this system cannot convert %s: save it as UTF-8", encoding);
  const bool fine = iconv(converter, &in->at, &in->length, &to, &room) != (size_t)-1 ||
                    (errno == EINVAL && !is_last);
  iconv_close(converter);
  out->length = capacity - room;
  return fine
             ? NULL
             : arena_printf(arena, "it begins like %s, but is not: save it as UTF-8", encoding);
}

static void cut(struct clean_text *t, char *at, size_t n) {
  t->length -= n;
  memmove(at, at + n, t->length - (size_t)(at - t->at));
}

/* An XML declaration that names the former encoding would mislead the parser. So would one of
 * UTF-16 in a text of single bytes, which .NET writes. */
static void declare_utf8(struct clean_text *t, bool is_converted) {
  const char *end = begins(t, "<?xml", 5) ? memchr(t->at, '>', t->length) : NULL;
  char *at = end == NULL ? NULL : memmem(t->at, (size_t)(end - t->at), "encoding", 8);
  if (at == NULL)
    return;
  at += 8 + strspn(at + 8, " =\"'");
  const size_t length = strcspn(at, "\"'>");
  if (length < 5 ||
      !(is_converted || strncasecmp(at, "UTF-16", 6) == 0 || strncasecmp(at, "UTF-32", 6) == 0))
    return;
  memcpy(at, "UTF-8", 5); /* NOLINT(bugprone-not-null-terminated-result): within the text */
  cut(t, at + 5, length - 5);
}

/* Replaces CR LF by LF, and leaves one newline after the last line that is not blank. */
static void normalise_lines(struct clean_text *t) {
  size_t n = 0;
  for (size_t i = 0; i < t->length; i++)
    if (t->at[i] != '\r' || i + 1 == t->length || t->at[i + 1] != '\n')
      t->at[n++] = t->at[i];
  size_t end = n;
  while (end > 0 && strchr(" \t\r\n", t->at[end - 1]) != NULL)
    end--;
  while (end > 0 && end < n && t->at[end] != '\n' &&
         t->at[end] != '\r') /* keep the trailing blanks of that line */
    end++;
  t->length = end;
  if (end > 0)
    t->at[t->length++] = '\n';
}

const char *clean_text(struct arena *arena, struct clean_text *t, bool *changed) {
  const char *encoding, *why = clean_encoding(t, &encoding);
  const size_t length = t->length;
  const bool had_newline = length == 0 || t->at[length - 1] == '\n';
  if (encoding != NULL) {
    struct clean_text in = *t;
    t->at = arena_alloc(arena, CLEAN_DECODED_BYTES(length) + 2);
    why = clean_decode(arena, encoding, &in, true, t);
  }
  if (why != NULL)
    return why;
  if (memchr(t->at, '\0', t->length) == NULL) {
    if (begins(t, "\xEF\xBB\xBF", 3))
      cut(t, t->at, 3);
    declare_utf8(t, encoding != NULL);
    normalise_lines(t);
  }
  t->at[t->length] = '\0';
  *changed = encoding != NULL || t->length != length || !had_newline;
  return NULL;
}

const char *clean_lookalike(const char *text, size_t length) {
  static const char space[] = "this is a no-break space: write an ordinary space";
  static const char unseen[] = "this is an invisible character of zero width: delete it";
  static const char quote[] = "this is a curly quote: write \"";
  static const char single[] = "this is a curly quote: write '";
  static const char dash[] = "this is a typographic dash: write -";
  static const struct {
    const char *bytes, *sentence;
  } known[] = {{"\u00A0", space},  {"\u202F", space},  {"\u2007", space}, {"\u200B", unseen},
               {"\uFEFF", unseen}, {"\u201C", quote},  {"\u201D", quote}, {"\u201E", quote},
               {"\u2018", single}, {"\u2019", single}, {"\u2013", dash},  {"\u2014", dash},
               {"\u2212", dash}};
  for (size_t at = 0; at < length; at++)
    for (size_t i = 0; i < COUNT_OF(known) && (text[at] & 0x80) != 0; i++)
      if (strlen(known[i].bytes) <= length - at &&
          memcmp(text + at, known[i].bytes, strlen(known[i].bytes)) == 0)
        return known[i].sentence;
  return NULL;
}

size_t clean_control(const char *text) {
  const unsigned char *c = (const unsigned char *)text;
  if (c[0] == 0xC2 && c[1] >= 0x80 && c[1] < 0xA0)
    return 2;
  return (c[0] > 0 && c[0] < ' ') || c[0] == 0x7F ? 1 : 0;
}

void clean_print(FILE *out, const char *text, size_t n, const char *kept) {
  for (size_t i = 0; i < n;) {
    const size_t masked = strchr(kept, text[i]) != NULL ? 0 : clean_control(text + i);
    fputc(masked > 0 ? '?' : text[i], out);
    i += masked > 0 ? masked : 1;
  }
}

struct clean_name clean_name(const char *text) {
  struct clean_name name;
  size_t n = 0;
  while (*text != '\0' && n + 1 < sizeof name.at) {
    const size_t masked = clean_control(text);
    name.at[n++] = (char)(masked > 0 ? '?' : *text);
    text += masked > 0 ? masked : 1;
  }
  name.at[n] = '\0';
  return name;
}
