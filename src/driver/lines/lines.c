/* lines.c - splits a model's output into lines, and selects those that count. See lines.h. */
#include "driver/lines/lines.h"

#include <ctype.h>
#include <string.h>
#include <xxhash.h>

enum {
  CACHE_ENTRIES = 4096,
  CACHED_ARGUMENTS = 8,
  KEPT_BYTES = 1 << 20, /* memory for unfinished lines, while one run is followed */
  ENTRY_BYTES = 64,     /* what a set needs beside each text */
  /* An unfinished line may exceed the longest expected one by this many bytes. A model that
   * prints forever without a newline thus has finitely many states. */
  SPARE_BYTES = 4096
};

struct line_answer {
  struct line_question {
    struct line_position from;
    uint32_t statement, unknown;
    int32_t argument[CACHED_ARGUMENTS];
  } question;
  struct line_position to;
  bool is_valid, is_accepted;
};

uint32_t line_set_find(const struct line_set *set, const char *text) {
  const uint64_t hash = XXH3_64bits(text, strlen(text));
  for (struct hash_probe p = hash_table_probe(&set->table, hash); hash_table_next(&p);)
    if (strcmp(set->at[p.number], text) == 0)
      return p.number;
  return TS_NONE;
}

uint32_t line_set_add(struct line_set *set, struct arena *arena, const char *text) {
  const uint32_t known = line_set_find(set, text);
  if (known != TS_NONE)
    return known;
  const char *copy = arena_text(arena, text, strlen(text));
  *ARENA_PUSH(arena, set) = copy;
  hash_table_add(arena, &set->table, XXH3_64bits(text, strlen(text)), set->n - 1);
  set->bytes += strlen(text) + ENTRY_BYTES;
  return set->n - 1;
}

char *lines_make_printable(char *text) {
  for (char *c = text; *c != '\0'; c++)
    if (iscntrl((unsigned char)*c))
      *c = isspace((unsigned char)*c) ? ' ' : '?';
  return text;
}

const char *lines_printable(struct arena *arena, const char *text) {
  return lines_make_printable(arena_text(arena, text, strlen(text)));
}

/* ---- selection ---- */

static size_t count_between(const char *text, char low, char high) {
  size_t n = 0;
  while (text[n] >= low && text[n] <= high)
    n++;
  return n;
}

/* The length of a terminal's code (ECMA-48) that begins with ESC, even an unfinished one; or 0.
 * A title or a link must have its end, and no record before that, so that it cannot swallow the
 * line. */
static size_t escape_length(const char *text) {
  if (text[1] == ']') {
    const size_t end = 2 + strcspn(text + 2, "\a\033");
    const char *record = strstr(text, "{\"");
    if (record != NULL && record < text + end)
      return 0;
    return text[end] == '\a' ? end + 1 : strncmp(text + end, "\033\\", 2) == 0 ? end + 2 : 0;
  }
  size_t n = text[1] == '[' ? 2 + count_between(text + 2, '0', '?') : 1;
  n += count_between(text + n, ' ', '/');
  if (text[n] == '\0')
    return n;
  return text[n] >= '0' && text[n] <= 'z' ? n + 1 : 0;
}

/* The length of a colour code that begins with the control character CSI, or whose ESC rsyslog
 * or `cat -v` has spelled out; or 0. */
static size_t colour_length(const char *text) {
  static const char *const starts[] = {"\xC2\x9B", "#033[", "^[["};
  for (size_t i = 0; i < COUNT_OF(starts); i++) {
    size_t n = strlen(starts[i]);
    if (strncmp(text, starts[i], n) != 0)
      continue;
    n += count_between(text + n, '0', '?');
    return isalpha((unsigned char)text[n]) ? n + 1 : 0;
  }
  return 0;
}

bool lines_may_begin_code(char byte) {
  return byte == '\033' || byte == '\017' || byte == '#' || byte == '^' || byte == '\xC2' ||
         byte == '\xE2' || byte == '\xEF';
}

/* The length of a code or an invisible character at the start of a text, or 0. `tput sgr0` may
 * write the byte 15. */
static size_t code_length(const char *text) {
  if (!lines_may_begin_code(*text))
    return 0;
  if (*text == '\033')
    return escape_length(text);
  if (*text == '\xC2' || *text == '#' || *text == '^')
    return colour_length(text);
  if (*text == '\017')
    return 1;
  return strncmp(text, "\uFEFF", 3) == 0 || strncmp(text, "\u200B", 3) == 0 ? 3 : 0;
}

/* Removes those, and replaces no-break spaces. */
static char *make_plain(char *text) {
  char *to = text;
  for (const char *c = text; *c != '\0';) {
    if (code_length(c) > 0) {
      c += code_length(c);
    } else if (c[0] == '\xC2' && (c[1] == '\xA0' || c[1] == '\0')) {
      c += c[1] == '\0' ? 1 : 2;
      *to++ = ' ';
    } else {
      *to++ = *c++;
    }
  }
  *to = '\0';
  return text;
}

static char *trim(char *text) {
  for (size_t n = strlen(text); n > 0 && isspace((unsigned char)text[n - 1]);)
    text[--n] = '\0';
  while (isspace((unsigned char)*text))
    text++;
  return text;
}

bool lines_is_wanted(const struct lines *l, const char *text) {
  for (uint32_t i = 0; i < l->only.n; i++)
    if (pattern_matches(l->only.at[i], text))
      return true;
  return l->only.n == 0;
}

/* True if --only selects a line. An expression must match it before or after --ignore, but an
 * exclusion both times. */
static bool apply_only(struct lines *l, const char *line, bool is_shortened) {
  struct line_selection *s = &l->latest;
  for (uint32_t i = 0; i < l->only.n; i++) {
    struct pattern *p = l->only.at[i];
    const bool is_exclusion = pattern_is_exclusion(p);
    if (pattern_matches(p, s->rest) && (!is_exclusion || pattern_matches(p, line))) {
      s->is_named |= !is_exclusion;
      s->needs_ignored = false;
      return true;
    }
    if (is_shortened && !is_exclusion && pattern_matches(p, line))
      s->is_named = s->needs_ignored = true;
  }
  return s->needs_ignored || l->only.n == 0;
}

/* The unfinished line of an entry of `partial`, followed by n bytes. */
static char *join(struct lines *l, struct text *to, const char *entry, const char *tail,
                  size_t n) {
  to->length = 0;
  text_add(to, entry, strcspn(entry, "\n"));
  text_add(to, tail, n);
  text_add(to, "", 1);
  if (to->failed)
    arena_fail(l->arena);
  return to->at;
}

char *lines_plain(struct lines *l, struct text *to, const char *text, size_t length) {
  return trim(make_plain(join(l, to, "", text, length)));
}

const char *lines_select(struct lines *l, const char *text, size_t length) {
  char *line = lines_plain(l, &l->plain, text, length);
  char *rest = l->ignore.n == 0 ? line : join(l, &l->selected, "", line, strlen(line));
  for (uint32_t i = 0; i < l->ignore.n; i++) {
    pattern_remove(l->ignore.at[i], rest);
    rest = trim(rest);
  }
  l->latest = (struct line_selection){.rest = rest};
  const bool is_shortened = strlen(rest) < strlen(line);
  l->latest.is_wanted = apply_only(l, line, is_shortened);
  const bool counts = l->latest.is_wanted || l->takes_all;
  l->latest.has_ignored = counts && is_shortened;
  return counts && *rest != '\0' ? rest : NULL;
}

const char *lines_unfinished(struct lines *l, struct line_position at) {
  const char *entry = l->partial.at[at.partial];
  return lines_select(l, entry, strcspn(entry, "\n"));
}

bool lines_has_begun(const struct lines *l, struct line_position at) {
  return strcspn(l->partial.at[at.partial], "\n") > 0;
}

struct line_cursor lines_cursor(const struct lines *l, struct line_position at) {
  const char *separator = strchr(l->partial.at[at.partial], '\n');
  return (struct line_cursor){.count = at.count,
                              .memory = separator == NULL ? "" : separator + 1};
}

/* ---- the monitor ---- */

static struct line_position position_of(struct lines *l, struct line_cursor cursor,
                                        const char *unfinished) {
  const char *entry = unfinished;
  if (*cursor.memory != '\0') {
    l->entry.length = 0;
    text_puts(&l->entry, unfinished);
    text_puts(&l->entry, "\n");
    text_puts(&l->entry, cursor.memory);
    if (l->entry.failed)
      arena_fail(l->arena);
    entry = l->entry.at;
  }
  const uint32_t partial =
      *entry == '\0' ? 0 : line_set_add(&l->partial, l->partial_arena, entry);
  return (struct line_position){.count = cursor.count, .partial = (int32_t)partial};
}

const char *lines_format(struct lines *l, const char *format, const struct inside_note *print) {
  const char *text = inside_format(&l->inside, format, print);
  if (l->inside.is_cut)
    arena_fail(l->arena);
  return text;
}

bool lines_feed(struct lines *l, struct line_position *at, const char *text,
                uint32_t statement) {
  const struct line_reader *r = &l->reader;
  while (*text != '\0' && at->count != r->last) {
    struct line_cursor cursor = lines_cursor(l, *at);
    text += lines_has_begun(l, *at) ? 0 : strspn(text, " \t");
    const size_t n = strcspn(text, "\r\n");
    const bool is_whole = text[n] != '\0';
    const char *line = join(l, &l->line, l->partial.at[at->partial], text, n);
    const char *selected =
        is_whole || l->only.n + l->ignore.n == 0 ? lines_select(l, line, strlen(line)) : NULL;
    if (is_whole && r->reads_emptied && l->latest.has_ignored)
      selected = l->latest.rest;
    l->has_wanted |= is_whole && l->latest.is_wanted;
    if (is_whole && l->latest.has_ignored && l->shortened.length == 0)
      text_puts(&l->shortened, line);
    if (selected != NULL && !r->read(r->context, &cursor, selected, is_whole, statement))
      return false;
    if (!is_whole && strlen(line) > r->longest + SPARE_BYTES) {
      l->limit = "the model prints over 4,096 bytes without a newline";
      return false;
    }
    *at = position_of(l, cursor, is_whole ? "" : line);
    text += is_whole ? n + 1 : n;
  }
  return true;
}

/* The model's code cannot be left by a jump, so a lack of memory rejects the run. */
static void answer(struct lines *l, struct line_answer *a, const struct inside_note *print) {
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(l->arena, &on_exhausted);
  l->is_uncached = print->n_values > CACHED_ARGUMENTS;
  if (setjmp(on_exhausted) == 0) {
    const uint32_t statement = a->question.statement;
    const char *text =
        lines_format(l, ts_notes(l->inside.shape)->statement[statement].format, print);
    a->is_accepted = lines_feed(l, &a->to, text, statement);
    a->is_valid = !l->is_uncached;
  } else {
    l->limit = "the memory budget was reached";
  }
  arena_guard_fallback(l->arena, outer);
}

static int32_t read_print(void *lines, int32_t state[2], uint32_t statement,
                          const int32_t *argument, uint32_t n, uint32_t unknown) {
  struct lines *l = lines;
  struct line_question q = {{state[0], state[1]}, statement, unknown, {0}};
  for (uint32_t i = 0; i < n && i < CACHED_ARGUMENTS; i++)
    q.argument[i] = argument[i];
  struct line_answer *a = &l->cache[XXH3_64bits(&q, sizeof q) % CACHE_ENTRIES];
  if (!a->is_valid || memcmp(&a->question, &q, sizeof q) != 0) {
    *a = (struct line_answer){.question = q, .to = q.from};
    answer(l, a, &(struct inside_note){.n_values = n, .value = argument, .unknown = unknown});
  }
  state[0] = a->to.count;
  state[1] = a->to.partial;
  return a->is_accepted;
}

void lines_begin(struct lines *l, struct line_reader reader) {
  l->reader = reader;
  l->limit = NULL;
  l->shortened.length = 0;
  lines_restore(l, &(struct line_set){0});
}

void lines_restore(struct lines *l, const struct line_set *kept) {
  struct arena *stale = l->spare_arena;
  l->spare_arena = NULL;
  arena_close(stale); /* if memory ran out in the last call */
  l->spare_arena = arena_open_nested(l->arena);
  struct line_set copy = {0};
  line_set_add(&copy, l->spare_arena, "");
  for (uint32_t i = 1; i < kept->n; i++)
    line_set_add(&copy, l->spare_arena, kept->at[i]);
  arena_close(l->partial_arena);
  l->partial_arena = l->spare_arena;
  l->spare_arena = NULL;
  l->partial = copy;
  memset(l->cache, 0, CACHE_ENTRIES * sizeof *l->cache);
}

void lines_keep_only(struct lines *l, struct line_position *at) {
  if (l->partial.bytes <= KEPT_BYTES)
    return;
  const char *kept[] = {"", l->partial.at[at->partial]};
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(l->arena, &on_exhausted);
  if (setjmp(on_exhausted) == 0) {
    lines_restore(l, &(struct line_set){.at = kept, .n = 2});
    at->partial = at->partial != 0;
  }
  arena_guard_fallback(l->arena, outer);
}

/* ---- opening ---- */

static void close_lines(void *lines) {
  struct lines *l = lines;
  text_free(&l->shortened);
  text_free(&l->entry);
  text_free(&l->line);
  text_free(&l->plain);
  text_free(&l->selected);
  if (l->inside.row != NULL)
    inside_close(&l->inside);
}

bool lines_open(struct lines *l, struct loaded *loaded) {
  *l = (struct lines){.monitor = {read_print, l}, .arena = loaded->arena};
  text_init(&l->line, loaded->budget, BUDGET_OTHER);
  text_init(&l->plain, loaded->budget, BUDGET_OTHER);
  text_init(&l->selected, loaded->budget, BUDGET_OTHER);
  text_init(&l->entry, loaded->budget, BUDGET_OTHER);
  text_init(&l->shortened, loaded->budget, BUDGET_OTHER);
  arena_at_close(l->arena, close_lines, l);
  l->cache = ARENA_ARRAY(l->arena, CACHE_ENTRIES, struct line_answer);
  if (!inside_open(&l->inside, loaded->ts, loaded->budget))
    arena_fail(l->arena);
  return patterns_compile(loaded, OPTION_ONLY_LINES, &l->only) &&
         patterns_compile(loaded, OPTION_IGNORE, &l->ignore);
}
