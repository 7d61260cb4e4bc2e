/* regex.c - see regex.h.
 *
 * PCRE2 reads a line as UTF-8, and as Latin-1 if it is none. Under PCRE2_MATCH_INVALID_UTF not
 * even a dot would match an invalid byte, and a filter would lose the line.
 */
#include "base/regex.h"

#include "base/utf8.h"

#define PCRE2_CODE_UNIT_WIDTH 8

#include <pcre2.h>
#include <string.h>

enum { HEAP_KIB = 16 << 10 }; /* that PCRE2 may take for one match */
enum { WHY_BYTES = 160, PART_BYTES = 1024 };

static_assert(REGEX_UNSET == PCRE2_UNSET);

struct regex {
  pcre2_code *utf8, *latin1; /* one of them may be NULL */
  pcre2_match_data *data;
  pcre2_match_context *limits;
  /* Set by a match from the start of a line, so that later ones need not read all of it. */
  size_t length;
  bool is_utf8;
  char failure[WHY_BYTES];
};

/* ---- matching ---- */

static bool is_encoding_error(int status) {
  return status <= PCRE2_ERROR_UTF8_ERR1 && status >= PCRE2_ERROR_UTF8_ERR21;
}

/* PCRE2 may scan all that it is given for a letter in the other case. So a later match is
 * sought in growing parts of the line, where it counts only if it does not depend on the rest.
 */
static int run(struct regex *r, const pcre2_code *code, const char *line, size_t from,
               uint32_t flags) {
  PCRE2_SPTR text = (PCRE2_SPTR)line;
  for (size_t n = PART_BYTES; from > 0 && n < r->length - from; n *= 4) {
    size_t end = from + n;
    while (end > from && !utf8_begins(line[end]))
      end--;
    const int status =
        pcre2_match(code, text, end, from, flags | PCRE2_PARTIAL_HARD, r->data, r->limits);
    if (status >= 0)
      return status;
  }
  return pcre2_match(code, text, r->length, from, flags, r->data, r->limits);
}

/* The offset may lie within a character, if another expression's match has ended there. */
enum regex_result regex_match(struct regex *r, const char *line, size_t from,
                              bool may_be_empty) {
  const uint32_t flags = may_be_empty ? 0 : PCRE2_NOTEMPTY;
  int status = PCRE2_ERROR_UTF8_ERR1;
  if (from == 0) {
    r->length = strlen(line);
    if (r->utf8 != NULL)
      status = run(r, r->utf8, line, 0, flags);
    r->is_utf8 = !is_encoding_error(status);
  } else if (r->is_utf8 && utf8_begins(line[from])) {
    status = run(r, r->utf8, line, from, flags | PCRE2_NO_UTF_CHECK);
  }
  if (is_encoding_error(status) && r->latin1 != NULL)
    status = run(r, r->latin1, line, from, flags);
  if (status == PCRE2_ERROR_NOMATCH)
    return REGEX_NO_MATCH;
  if (status < 0) {
    pcre2_get_error_message(status, (PCRE2_UCHAR *)r->failure, sizeof r->failure);
    return REGEX_UNDECIDED;
  }
  const struct regex_span whole = regex_group(r, 0);
  if (whole.begin < from || whole.end < whole.begin) {
    strcpy(r->failure, "it has \\K within an assertion");
    return REGEX_UNDECIDED;
  }
  return REGEX_MATCH;
}

uint32_t regex_n_groups(const struct regex *r) {
  return pcre2_get_ovector_count(r->data) - 1;
}

struct regex_span regex_group(const struct regex *r, uint32_t group) {
  const PCRE2_SIZE *offset = pcre2_get_ovector_pointer(r->data) + 2 * (size_t)group;
  return (struct regex_span){offset[0], offset[1]};
}

const char *regex_failure(const struct regex *r) {
  return r->failure;
}

/* ---- the syntax ---- */

/* The last byte of a class such as [:alpha:] that begins here, within a list; or NULL. */
static const char *end_of_class(const char *c) {
  if (strncmp(c, "[:", 2) != 0)
    return NULL;
  c += 2 + strspn(c + 2, "^<>abcdefghijklmnopqrstuvwxyz");
  return strncmp(c, ":]", 2) == 0 ? c + 1 : NULL;
}

/* The bracket that closes a list of characters, or else the source's last byte. */
static const char *end_of_list(const char *open) {
  const char *c = open + (open[1] == '^' ? 2 : 1);
  for (c += *c == ']' ? 1 : 0; *c != '\0' && *c != ']'; c++) {
    const char *end = *c == '\\' ? regex_end_of_item(c) : end_of_class(c);
    c = end != NULL ? end : c;
  }
  return *c == '\0' ? c - 1 : c;
}

const char *regex_end_of_item(const char *c) {
  if (c[0] == '\\' && c[1] == 'Q')
    return strstr(c, "\\E") != NULL ? strstr(c, "\\E") + 1 : c + strlen(c) - 1;
  return *c == '[' ? end_of_list(c) : *c == '\\' && c[1] != '\0' ? c + 1 : c;
}

/* The length of a count such as {,3} or {1, 3} that begins here, or 0. Perl and later versions
 * of PCRE2 read it as a count, and earlier ones as text. */
static int loose_count_length(const char *item) {
  if (*item != '{')
    return 0;
  const size_t n = strspn(item + 1, "0123456789, \t");
  const bool has_blank = strcspn(item + 1, " \t") < n, is_blank = strspn(item + 1, " \t") == n;
  return item[n + 1] == '}' && (item[1] == ',' || (has_blank && !is_blank)) ? (int)n + 2 : 0;
}

/* Describes the first item that PCRE2 accepts, but probably not as it was meant; or NULL. */
static const char *find_ambiguity(struct arena *arena, const char *source) {
  for (const char *c = source; *c != '\0'; c = regex_end_of_item(c) + 1) {
    if (loose_count_length(c) > 0)
      return arena_printf(arena,
                          "is ambiguous: %.*s may be a count or text; write a count with its "
                          "minimum and without blanks, as in {0,3}, or write \\{ for a brace",
                          loose_count_length(c), c);
    if (c[0] == '\\' && c[1] != '\0' && strchr("<>`'", c[1]) != NULL)
      return arena_printf(arena,
                          "is ambiguous: POSIX and Perl read %.2s differently; write \\b, ^ or "
                          "$ for a boundary, or leave out the backslash for the character",
                          c);
  }
  return NULL;
}

/* ---- compiling ---- */

static void close_regex(void *regex) {
  struct regex *r = regex;
  pcre2_match_context_free(r->limits);
  pcre2_match_data_free(r->data);
  pcre2_code_free(r->utf8);
  pcre2_code_free(r->latin1);
}

struct regex *regex_compile(struct arena *arena, const char *source, const char **why) {
  *why = find_ambiguity(arena, source);
  if (*why != NULL)
    return NULL;
  struct regex *r = ARENA_NEW(arena, struct regex);
  arena_at_close(arena, close_regex, r);
  PCRE2_SPTR text = (PCRE2_SPTR)source;
  int error;
  PCRE2_SIZE offset;
  r->latin1 = pcre2_compile(text, strlen(source), PCRE2_UCP, &error, &offset, NULL);
  r->utf8 = pcre2_compile(text, strlen(source), PCRE2_UCP | PCRE2_UTF, &error, &offset, NULL);
  if (r->utf8 == NULL && (r->latin1 == NULL || !is_encoding_error(error))) {
    pcre2_get_error_message(error, (PCRE2_UCHAR *)r->failure, sizeof r->failure);
    *why = arena_printf(arena, "is no regular expression: %s", r->failure);
    return NULL;
  }
  r->data = pcre2_match_data_create_from_pattern(r->utf8 != NULL ? r->utf8 : r->latin1, NULL);
  r->limits = pcre2_match_context_create(NULL);
  if (r->data == NULL || r->limits == NULL)
    arena_fail(arena);
  pcre2_set_heap_limit(r->limits, HEAP_KIB);
  return r;
}
