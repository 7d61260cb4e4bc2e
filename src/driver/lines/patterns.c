/* patterns.c - regular expressions, which PCRE2 matches. See patterns.h.
 *
 * An expression without any of Perl's own syntax may have been written for POSIX, which gives
 * some of them another meaning. Such an expression is refused: at once if its text shows the
 * difference, or else at the first line on which the two would disagree.
 *
 * PCRE2 reads a line as UTF-8, and as Latin-1 if it is none. Under PCRE2_MATCH_INVALID_UTF not
 * even a dot would match an invalid byte, and --only would lose the line.
 */
#include "driver/lines/patterns.h"

#include "base/exit_status.h"

#define PCRE2_CODE_UNIT_WIDTH 8

#include <ctype.h>
#include <pcre2.h>
#include <string.h>

enum { HEAP_KIB = 16 << 10 }; /* that PCRE2 may take for one match */
enum { STATE_INTS = 6 }; /* that pcre2_dfa_match() needs for each position in an expression */
enum { WHY_BYTES = 160, PART_BYTES = 1024 };

struct pattern {
  struct loaded *loaded;
  const char *option, *source;
  bool is_posix; /* it has none of Perl's own syntax */
  bool is_exclusion;
  pcre2_code *utf8, *latin1; /* one of them may be NULL */
  pcre2_code *bytes;         /* for compare_with_posix(); or NULL */
  int *workspace;            /* likewise */
  size_t n_workspace;
  pcre2_match_data *data;
  pcre2_match_context *limits;
  uint32_t n_groups;
  struct pattern_match
      *group; /* the latest match's groups, after the whole match; PCRE2_UNSET if unused */
  bool *is_optional; /* by group, for pattern_extract() */
  struct text rest;  /* the result of pattern_remove() */
  /* Set by a match from the start of a line, so that later ones need not read all of it. */
  size_t length;
  bool is_utf8, is_ascii;
  bool is_found; /* by the latest pattern_find() */
};

/* ---- matching ---- */

[[noreturn]] static void fail_match(const struct pattern *p, const char *line,
                                    const char *why) {
  if (p->loaded->status == 0)
    loaded_fail(p->loaded, EXIT_INCONCLUSIVE,
                "--%s '%.100s' cannot be matched against '%.60s': %s; simplify the expression",
                p->option, p->source, line, why);
  arena_fail(p->loaded->arena);
}

static bool is_encoding_error(int status) {
  return status <= PCRE2_ERROR_UTF8_ERR1 && status >= PCRE2_ERROR_UTF8_ERR21;
}

static bool continues_character(char byte) {
  return (byte & 0xC0) == 0x80;
}

/* PCRE2 may scan all that it is given for a letter in the other case. So a later match is
 * sought in growing parts of the line, where it counts only if it does not depend on the rest.
 */
static int run_perl(struct pattern *p, const pcre2_code *code, const char *line, size_t from,
                    uint32_t flags) {
  PCRE2_SPTR text = (PCRE2_SPTR)line;
  for (size_t n = PART_BYTES; from > 0 && n < p->length - from; n *= 4) {
    size_t end = from + n;
    while (end > from && continues_character(line[end]))
      end--;
    const int status =
        pcre2_match(code, text, end, from, flags | PCRE2_PARTIAL_HARD, p->data, p->limits);
    if (status >= 0)
      return status;
  }
  return pcre2_match(code, text, p->length, from, flags, p->data, p->limits);
}

/* Sets all of `group`. Another expression's match may have ended within a character. */
static bool match_perl(struct pattern *p, const char *line, size_t from, uint32_t flags) {
  int status = PCRE2_ERROR_UTF8_ERR1;
  if (from == 0) {
    for (p->length = 0; (signed char)line[p->length] > 0;)
      p->length++;
    p->is_ascii = line[p->length] == '\0';
    p->length += strlen(line + p->length);
    if (p->utf8 != NULL)
      status = run_perl(p, p->utf8, line, 0, flags);
    p->is_utf8 = !is_encoding_error(status);
  } else if (p->is_utf8 && !continues_character(line[from])) {
    status = run_perl(p, p->utf8, line, from, flags | PCRE2_NO_UTF_CHECK);
  }
  if (is_encoding_error(status) && p->latin1 != NULL)
    status = run_perl(p, p->latin1, line, from, flags);
  if (status == PCRE2_ERROR_NOMATCH)
    return false;
  if (status < 0) {
    PCRE2_UCHAR why[WHY_BYTES];
    pcre2_get_error_message(status, why, sizeof why);
    fail_match(p, line, (const char *)why);
  }
  const PCRE2_SIZE *offset = pcre2_get_ovector_pointer(p->data);
  if (offset[0] < from || offset[1] < offset[0])
    fail_match(p, line, "it has \\K within an assertion");
  for (size_t i = 0; i <= p->n_groups; i++)
    p->group[i] = (struct pattern_match){offset[2 * i], offset[2 * i + 1]};
  return true;
}

/* POSIX reads bytes and takes the longest match, as pcre2_dfa_match() does. On ASCII that gives
 * Perl's result, unless the match is used and the expression has alternatives or groups. */
static void compare_with_posix(struct pattern *p, const char *line, size_t from, uint32_t flags,
                               bool is_found) {
  const bool is_used = is_found && flags == PCRE2_NOTEMPTY;
  if (p->bytes == NULL || (p->is_ascii && !(is_used && strpbrk(p->source, "|(") != NULL)))
    return;
  const int status = pcre2_dfa_match(p->bytes, (PCRE2_SPTR)line, p->length,
                                     p->is_ascii ? p->group->begin : from, flags, p->data,
                                     p->limits, p->workspace, p->n_workspace);
  const PCRE2_SIZE *offset = pcre2_get_ovector_pointer(p->data);
  const bool is_same =
      is_found == (status >= 0) &&
      (!is_used || (offset[0] == p->group->begin && offset[1] == p->group->end));
  /* It fails at a back reference, which leaves open whether another alternative is longer. */
  if (status < PCRE2_ERROR_NOMATCH ? !is_used || strchr(p->source, '|') == NULL : is_same)
    return;
  if (p->loaded->status == 0)
    loaded_fail(p->loaded, EXIT_INVALID,
                "--%s '%.100s' is ambiguous: in '%.60s', POSIX would take the longest match%s; "
                "%sbegin with (?:) for Perl's meaning",
                p->option, p->source, line, p->is_ascii ? "" : " and read single bytes",
                strchr(p->source, '|') != NULL ? "put longer alternatives first, or " : "");
  arena_fail(p->loaded->arena);
}

static bool match(struct pattern *p, const char *line, size_t from, uint32_t flags) {
  const bool is_found = match_perl(p, line, from, flags);
  compare_with_posix(p, line, from, flags, is_found);
  return is_found;
}

bool pattern_matches(struct pattern *p, const char *line) {
  return match(p, line, 0, 0);
}

bool pattern_is_exclusion(const struct pattern *p) {
  return p->is_exclusion;
}

bool pattern_find(struct pattern *p, const char *line, size_t from,
                  struct pattern_match *found) {
  if (from == 0 || (p->is_found && p->group->begin < from))
    p->is_found = match(p, line, from, PCRE2_NOTEMPTY);
  *found = *p->group;
  return p->is_found;
}

/* The line changes only at the end, since a pattern may look behind. */
void pattern_remove(struct pattern *p, char *line) {
  size_t from = 0;
  p->rest.length = 0;
  for (; line[from] != '\0' && match(p, line, from, PCRE2_NOTEMPTY); from = p->group->end)
    text_add(&p->rest, line + from, p->group->begin - from);
  if (from == 0)
    return;
  text_add(&p->rest, line + from, strlen(line + from) + 1);
  if (p->rest.failed)
    arena_fail(p->loaded->arena);
  memcpy(line, p->rest.at, p->rest.length);
}

/* ---- the syntax ---- */

/* The bracket that closes a list of characters in POSIX, or else the source's last byte. */
static const char *end_of_list(const char *open) {
  const char *c = open + (open[1] == '^' ? 2 : 1);
  for (c += *c == ']' ? 1 : 0; *c != '\0' && *c != ']'; c++) {
    const bool is_class = c[0] == '[' && c[1] != '\0' && strchr(":.=", c[1]) != NULL;
    const char *end = is_class ? strstr(c + 2, (char[]){c[1], ']', '\0'}) : NULL;
    c = end != NULL ? end + 1 : c;
  }
  return *c == '\0' ? c - 1 : c;
}

/* For the end of a list. POSIX ends [^\]] at the escaped bracket, and leaves the other over. */
static bool is_escaped_bracket(const char *end) {
  const char *next = strpbrk(end + 1, "[]");
  return next != NULL && *next == ']' && next[-1] != '\\' && end[-1] == '\\' && end[-2] != '\\';
}

/* True for the constructs that POSIX does not define: \d, *?, ++, (?, (* and [^\]]. */
static bool has_perl_syntax(const char *source) {
  for (const char *c = source; (c = strchr(c, '\\')) != NULL && c[1] != '\0'; c += 2)
    if (isalpha((unsigned char)c[1]))
      return true;
  bool is_in_count = false;
  for (const char *c = source; *c != '\0' && c[1] != '\0'; c++) {
    const bool repeats = strchr("*+?", *c) != NULL || (*c == '}' && is_in_count);
    if ((repeats && strchr("?+", c[1]) != NULL) || (*c == '(' && strchr("?*", c[1]) != NULL))
      return true;
    is_in_count = *c == '{' || (is_in_count && *c != '}');
    if (*c == '\\') {
      c++;
    } else if (*c == '[') {
      c = end_of_list(c);
      if (is_escaped_bracket(c))
        return true;
    }
  }
  return false;
}

/* The last character of the escape, quotation, list or single character that begins here. */
static const char *end_of_item(const char *c) {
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

/* What to write instead of an item that has another meaning in POSIX, or NULL. */
static const char *advice_on(const struct pattern *p, const char *item) {
  const char *end = end_of_item(item);
  if (*item == '\\' && end > item && strchr("<>`'", item[1]) != NULL)
    return "write \\b, ^ or $ for a boundary, or leave out the backslash for the character";
  for (const char *c = item; p->is_posix && *item == '[' && c < end; c++)
    if (*c == '\\' && *++c != '\\')
      return "in a list, write \\\\ for a backslash, or begin with (?:) for Perl's escapes";
  return NULL;
}

/* ---- the words that a match needs ---- */

struct word_reader {
  const char *at;
  bool (*may_occur)(void *context, const char *word);
  void *context;
};

struct word {
  char at[PATTERN_WORD_BYTES + 1];
  size_t length;
};

/* False if a construct may change the meaning of the characters around it, as (?i) and \x41 do,
 * or if the end of a list or a count is in doubt. */
static bool has_simple_syntax(const struct pattern *p) {
  for (const char *c = p->source; (c = strchr(c, '\\')) != NULL && c[1] != '\0'; c += 2)
    if (isalnum((unsigned char)c[1]) && strchr("AbBdDsStwWzZ", c[1]) == NULL)
      return false;
  for (const char *c = p->source; *c != '\0'; c = end_of_item(c) + 1) {
    const char *end = end_of_item(c);
    if (*c == '(' && (c[1] == '*' || (c[1] == '?' && c[2] != ':')))
      return false;
    if (*c == '{' && c[1 + strspn(c + 1, "0123456789,")] != '}')
      return false;
    if (*c == '[' && !p->is_posix &&
        (end[-1] == '\\' || memchr(c + 1, '[', (size_t)(end - c)) != NULL))
      return false;
  }
  return true;
}

/* The byte of a word that an item stands for, or else 0. */
static char word_byte(const char *item) {
  if (*item == '^')
    return '\n';
  const bool is_escaped = *item == '\\';
  const char c = item[is_escaped ? 1 : 0];
  if (c == ' ' || iscntrl((unsigned char)c))
    return '\0';
  const bool is_special = is_escaped ? isalnum((unsigned char)c) || strchr("<>`'", c) != NULL
                                     : strchr(".$[(*+?{", c) != NULL;
  return (char)(is_special ? '\0' : c);
}

/* For the text after an item, which may be the first byte of a character in UTF-8. */
static bool begins_with_repetition(const char *text) {
  while (continues_character(*text))
    text++;
  return *text != '\0' && strchr("*+?{", *text) != NULL;
}

/* Empties the word. False if it cannot occur. */
static bool end_word(const struct word_reader *r, struct word *word) {
  const bool may_occur = word->length == 0 || r->may_occur(r->context, word->at);
  *word = (struct word){0};
  return may_occur;
}

static bool read_alternatives(struct word_reader *, struct word before);

/* Reads an item, a group or a count. False if it is a group that cannot follow the word. */
static bool read_item(struct word_reader *r, struct word before) {
  const char *item = r->at;
  bool may_match = true;
  if (*item == '(') {
    r->at += strlen(item[1] == '?' ? "(?:" : "(");
    may_match = read_alternatives(r, before);
    r->at += *r->at == ')' ? 1 : 0;
  } else if (*item == '{') {
    r->at = strchr(item, '}') + 1;
  } else {
    r->at = end_of_item(item) + 1;
  }
  return may_match;
}

/* False if one alternative cannot follow the word. Whatever is repeated counts as optional. */
static bool read_sequence(struct word_reader *r, struct word word) {
  bool may_match = true;
  while (*r->at != '\0' && *r->at != '|' && *r->at != ')') {
    const char byte = word_byte(r->at);
    const bool item_may_match = read_item(r, word);
    const bool is_repeated = begins_with_repetition(r->at);
    may_match &= item_may_match || is_repeated;
    const bool extends_word = byte != '\0' && !is_repeated;
    if (byte == '\n') /* ^^a needs only one start of a line */
      may_match &= end_word(r, &word);
    if (extends_word)
      word.at[word.length++] = byte;
    if (!extends_word || word.length == PATTERN_WORD_BYTES)
      may_match &= end_word(r, &word);
  }
  return may_match && end_word(r, &word);
}

/* Likewise for all alternatives up to a closing parenthesis or the end. */
static bool read_alternatives(struct word_reader *r, struct word before) {
  bool may_match = read_sequence(r, before);
  while (*r->at == '|') {
    r->at++;
    may_match |= read_sequence(r, before);
  }
  return may_match;
}

/* The reader stops early if it has mistaken a character for a parenthesis. */
bool pattern_may_match(const struct pattern *p,
                       bool (*may_occur)(void *context, const char *word), void *context) {
  struct word_reader r = {p->source, may_occur, context};
  return !has_simple_syntax(p) || read_alternatives(&r, (struct word){0}) || *r.at != '\0';
}

/* ---- keys ---- */

enum variety { ONE_TEXT, LISTED_TEXTS, MANY_TEXTS };

struct key_syntax {
  struct pattern *pattern;
  enum variety inside, outside; /* the key */
  uint32_t n_groups;
  bool repeats_group;
};

/* A dot within a name, as in tx.id, is taken for itself, and so are blanks. */
static enum variety variety_of(const char *source, const char *c) {
  if (*c == '\\')
    return isalpha((unsigned char)c[1]) && strchr("AbBEKQstzZ", c[1]) == NULL ? MANY_TEXTS
                                                                              : ONE_TEXT;
  if (*c == '.')
    return c > source && isalpha((unsigned char)c[-1]) && isalpha((unsigned char)c[1])
               ? ONE_TEXT
               : MANY_TEXTS;
  return *c == '[' ? MANY_TEXTS : strchr("|?*+{", *c) != NULL ? LISTED_TEXTS : ONE_TEXT;
}

static bool captures(const char *open) {
  if (open[1] != '?')
    return open[1] != '*';
  return open[2] == 'P' || open[2] == '\'' || (open[2] == '<' && strchr("=!", open[3]) == NULL);
}

/* Reads up to a closing parenthesis or the end, and returns what follows. */
static const char *read_key_syntax(struct key_syntax *k, const char *c, bool is_in_key) {
  enum variety *most = is_in_key ? &k->inside : &k->outside;
  while (*c != '\0' && *c != ')') {
    if (*c != '(') {
      const enum variety own = variety_of(k->pattern->source, c);
      *most = MAX_OF(own, *most);
      c = end_of_item(c) + 1;
      continue;
    }
    const uint32_t first = k->n_groups + 1;
    k->n_groups += captures(c) && first <= k->pattern->n_groups ? 1 : 0;
    c = read_key_syntax(k, c + (c[1] == '?' ? 2 : 1), is_in_key || captures(c));
    for (uint32_t i = first; i <= k->n_groups; i++) {
      k->pattern->is_optional[i] |= *c == '?';
      k->repeats_group |= !is_in_key && (*c == '*' || *c == '+' || *c == '{');
    }
  }
  return *c == '\0' ? c : c + 1;
}

static bool has_empty_first_alternative(const char *source) {
  for (const char *c = source; *c != '\0'; c = end_of_item(c) + 1)
    if (c[0] == '(' && c[1] == '|')
      return true;
  return false;
}

bool pattern_use_for_keys(struct pattern *p) {
  struct key_syntax k = {.pattern = p};
  const char *why = NULL;
  p->is_optional = ARENA_ARRAY(p->loaded->arena, p->n_groups + 1, bool);
  for (const char *c = p->source; *c != '\0';)
    c = read_key_syntax(&k, c, p->n_groups == 0);
  if (k.repeats_group)
    why = "repeats a group, which keeps only its last match; put the whole key in parentheses";
  else if (p->is_posix && has_empty_first_alternative(p->source))
    why = "is ambiguous: POSIX tries an empty alternative last, and Perl in its place; put it "
          "last, or begin with (?:) for Perl's meaning";
  else if (k.inside == ONE_TEXT && (p->n_groups <= 1 || k.outside == ONE_TEXT))
    why = "gives every line the same key; write {KEY} for a field, or match the id, as in "
          "id=([0-9]+)";
  else if (k.inside < MANY_TEXTS && k.outside == MANY_TEXTS)
    why = "takes the key from groups that match only fixed words; capture the id alone, as in "
          "(?:tx|id)=(\\d+), or write (\\w+) if the words are the key";
  return why == NULL ||
         loaded_fail(p->loaded, EXIT_INVALID, "--%s '%.100s' %s", p->option, p->source, why);
}

void pattern_add_part(struct text *to, const char *part, size_t length, char separator) {
  if (length > 0 && separator != '\0' && *part != '"' &&
      memchr(part, separator, length) == NULL) {
    text_add(to, part, length);
    return;
  }
  text_puts(to, "\"");
  for (size_t i = 0; i < length; i++) {
    text_puts(to, part[i] == '"' || part[i] == '\\' ? "\\" : "");
    text_add(to, part + i, 1);
  }
  text_puts(to, "\"");
}

/* The groups of other alternatives are left out, so tx=(\d+)|id=(\d+) finds one key in two
 * forms. */
void pattern_extract(struct pattern *p, const char *line, struct text *to) {
  const size_t start = to->length;
  bool is_empty = true;
  if (!match(p, line, 0, PCRE2_NOTEMPTY))
    return;
  for (uint32_t i = p->n_groups == 0 ? 0 : 1; i <= p->n_groups; i++) {
    const size_t n = p->group[i].end - p->group[i].begin;
    const char *part = n == 0 ? "" : line + p->group[i].begin;
    if (p->group[i].begin == PCRE2_UNSET && !p->is_optional[i])
      continue;
    is_empty &= n == 0;
    text_puts(to, to->length > start ? " " : "");
    if (p->n_groups > 1)
      pattern_add_part(to, part, n, ' ');
    else
      text_add(to, part, n);
  }
  if (is_empty)
    to->length = start;
}

/* ---- compiling ---- */

static void close_pattern(void *pattern) {
  struct pattern *p = pattern;
  pcre2_code_free(p->bytes);
  pcre2_match_context_free(p->limits);
  pcre2_match_data_free(p->data);
  pcre2_code_free(p->utf8);
  pcre2_code_free(p->latin1);
  text_free(&p->rest);
}

static bool compile(struct pattern *p) {
  PCRE2_SPTR source = (PCRE2_SPTR)p->source;
  const size_t length = strlen(p->source);
  int error;
  PCRE2_SIZE offset;
  p->latin1 = pcre2_compile(source, length, PCRE2_UCP, &error, &offset, NULL);
  p->utf8 = pcre2_compile(source, length, PCRE2_UCP | PCRE2_UTF, &error, &offset, NULL);
  if (p->utf8 == NULL && (p->latin1 == NULL || !is_encoding_error(error))) {
    PCRE2_UCHAR why[WHY_BYTES];
    pcre2_get_error_message(error, why, sizeof why);
    return loaded_fail(p->loaded, EXIT_INVALID, "--%s '%.200s' is no regular expression: %s",
                       p->option, p->source, (const char *)why);
  }
  pcre2_pattern_info(p->utf8 != NULL ? p->utf8 : p->latin1, PCRE2_INFO_CAPTURECOUNT,
                     &p->n_groups);
  p->data = pcre2_match_data_create(p->n_groups + 1, NULL);
  p->limits = pcre2_match_context_create(NULL);
  if (p->data == NULL || p->limits == NULL)
    arena_fail(p->loaded->arena);
  pcre2_set_heap_limit(p->limits, HEAP_KIB);
  p->bytes = p->is_posix ? pcre2_compile(source, length, 0, &error, &offset, NULL) : NULL;
  if (p->bytes != NULL) {
    pcre2_pattern_info(p->bytes, PCRE2_INFO_SIZE, &p->n_workspace);
    p->n_workspace *= STATE_INTS;
    p->workspace = ARENA_ARRAY(p->loaded->arena, p->n_workspace, int);
  }
  return true;
}

struct pattern *pattern_compile(struct loaded *l, enum option option, const char *source) {
  struct pattern *p = ARENA_NEW(l->arena, struct pattern);
  *p = (struct pattern){.loaded = l, .option = options_entry(option)->name, .source = source};
  text_init(&p->rest, l->budget, BUDGET_OTHER);
  arena_at_close(l->arena, close_pattern, p);
  p->is_posix = !has_perl_syntax(source);
  for (const char *c = source; *c != '\0'; c = end_of_item(c) + 1)
    if (loose_count_length(c) > 0) {
      loaded_fail(l, EXIT_INVALID,
                  "--%s '%.200s' is ambiguous: %.*s may be a count or text; write a count with "
                  "its minimum and without blanks, as in {0,3}, or write \\{ for a brace",
                  p->option, source, loose_count_length(c), c);
      return NULL;
    } else if (advice_on(p, c) != NULL) {
      loaded_fail(l, EXIT_INVALID,
                  "--%s '%.200s' is ambiguous: POSIX and Perl read %.*s differently; %s",
                  p->option, source, (int)(end_of_item(c) + 1 - c), c, advice_on(p, c));
      return NULL;
    }
  if (!compile(p))
    return NULL;
  p->group = ARENA_ARRAY(l->arena, p->n_groups + 1, struct pattern_match);
  p->is_exclusion = !p->is_posix && strstr(source, "(?!") != NULL && pattern_matches(p, "");
  return p;
}

bool patterns_compile(struct loaded *l, enum option option, struct patterns *all) {
  uint32_t cursor = 0;
  *all = (struct patterns){0};
  for (const char *source; (source = options_next(l->o, option, &cursor)) != NULL;) {
    struct pattern *p = pattern_compile(l, option, source);
    if (p == NULL)
      return false;
    *ARENA_PUSH(l->arena, all) = p;
  }
  return true;
}
