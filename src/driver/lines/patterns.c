/* patterns.c - see patterns.h. */
#include "driver/lines/patterns.h"

#include "base/exit_status.h"
#include "base/utf8.h"

#include <ctype.h>
#include <string.h>

struct pattern {
  struct loaded *loaded;
  const char *option, *source;
  struct regex *regex;
  uint32_t n_groups;
  bool is_exclusion;
  bool *is_optional;       /* by group, for pattern_extract() */
  struct text rest;        /* the result of pattern_remove() */
  struct regex_span whole; /* the latest match */
  bool is_found;           /* by the latest pattern_find() */
};

/* ---- matching ---- */

/* Takes in the result of regex_match(). It does not return if that is undecided. */
static bool is_match(struct pattern *p, const char *line, enum regex_result result) {
  if (result == REGEX_MATCH)
    p->whole = regex_group(p->regex, 0);
  if (result != REGEX_UNDECIDED)
    return result == REGEX_MATCH;
  if (p->loaded->status == 0)
    loaded_fail(p->loaded, EXIT_INCONCLUSIVE,
                "--%s '%.100s' cannot be matched against '%.60s': %s; simplify the expression",
                p->option, p->source, line, regex_failure(p->regex));
  arena_fail(p->loaded->arena);
}

static bool find_nonempty(struct pattern *p, const char *line, size_t from) {
  return is_match(p, line, regex_match(p->regex, line, from, false));
}

bool pattern_matches(struct pattern *p, const char *line) {
  return is_match(p, line, regex_match(p->regex, line, 0, true));
}

bool pattern_is_exclusion(const struct pattern *p) {
  return p->is_exclusion;
}

bool pattern_find(struct pattern *p, const char *line, size_t from, struct regex_span *found) {
  if (from == 0 || (p->is_found && p->whole.begin < from))
    p->is_found = find_nonempty(p, line, from);
  *found = p->whole;
  return p->is_found;
}

/* The line changes only at the end, since a pattern may look behind. */
void pattern_remove(struct pattern *p, char *line) {
  size_t from = 0;
  p->rest.length = 0;
  for (; line[from] != '\0' && find_nonempty(p, line, from); from = p->whole.end)
    text_add(&p->rest, line + from, p->whole.begin - from);
  if (from == 0)
    return;
  text_add(&p->rest, line + from, strlen(line + from) + 1);
  if (p->rest.failed)
    arena_fail(p->loaded->arena);
  memcpy(line, p->rest.at, p->rest.length);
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
 * or if the end of a count is in doubt. */
static bool has_simple_syntax(const struct pattern *p) {
  for (const char *c = p->source; (c = strchr(c, '\\')) != NULL && c[1] != '\0'; c += 2)
    if (isalnum((unsigned char)c[1]) && strchr("AbBdDsStwWzZ", c[1]) == NULL)
      return false;
  for (const char *c = p->source; *c != '\0'; c = regex_end_of_item(c) + 1) {
    if (*c == '(' && (c[1] == '*' || (c[1] == '?' && c[2] != ':')))
      return false;
    if (*c == '{' && c[1 + strspn(c + 1, "0123456789,")] != '}')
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
  const bool is_special =
      is_escaped ? isalnum((unsigned char)c) : strchr(".$[(*+?{", c) != NULL;
  return (char)(is_special ? '\0' : c);
}

/* For the text after an item, which may be the first byte of a character in UTF-8. */
static bool begins_with_repetition(const char *text) {
  while (!utf8_begins(*text))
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
    r->at = regex_end_of_item(item) + 1;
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
      c = regex_end_of_item(c) + 1;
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

bool pattern_use_for_keys(struct pattern *p) {
  struct key_syntax k = {.pattern = p};
  const char *why = NULL;
  p->is_optional = ARENA_ARRAY(p->loaded->arena, p->n_groups + 1, bool);
  for (const char *c = p->source; *c != '\0';)
    c = read_key_syntax(&k, c, p->n_groups == 0);
  if (k.repeats_group)
    why = "repeats a group, which keeps only its last match; put the whole key in parentheses";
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
  if (!find_nonempty(p, line, 0))
    return;
  for (uint32_t i = p->n_groups == 0 ? 0 : 1; i <= p->n_groups; i++) {
    const struct regex_span group = regex_group(p->regex, i);
    const size_t n = group.end - group.begin;
    const char *part = n == 0 ? "" : line + group.begin;
    if (group.begin == REGEX_UNSET && !p->is_optional[i])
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
  text_free(&p->rest);
}

static bool has_negative_lookahead(const char *source) {
  while (*source != '\0' && strncmp(source, "(?!", 3) != 0)
    source = regex_end_of_item(source) + 1;
  return *source != '\0';
}

struct pattern *pattern_compile(struct loaded *l, enum option option, const char *source) {
  const char *name = options_entry(option)->name, *why;
  struct regex *regex = regex_compile(l->arena, source, &why);
  if (regex == NULL) {
    loaded_fail(l, EXIT_INVALID, "--%s '%.200s' %s", name, source, why);
    return NULL;
  }
  struct pattern *p = ARENA_NEW(l->arena, struct pattern);
  *p = (struct pattern){.loaded = l, .option = name, .source = source, .regex = regex};
  p->n_groups = regex_n_groups(regex);
  text_init(&p->rest, l->budget, BUDGET_OTHER);
  arena_at_close(l->arena, close_pattern, p);
  p->is_exclusion = has_negative_lookahead(source) && pattern_matches(p, "");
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
