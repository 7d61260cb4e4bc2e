/* lines.c - splits a model's output into lines, and selects those that count. See lines.h. */
#include "cli/runs/lines.h"

#include "base/exit_status.h"

#include <ctype.h>
#include <string.h>
#include <xxhash.h>

enum {
  CACHE_ENTRIES = 4096,
  CACHED_ARGUMENTS = 8,
  KEPT_BYTES = 1 << 20, /* of unfinished lines, while one run is followed */
  ENTRY_BYTES = 64,     /* that a set needs beside each text */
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

/* The length of the colour code at the start of a text, even an unfinished one; or 0. Some
 * programs also erase the rest of the line, and `tput sgr0` also selects ASCII in one of two
 * ways. */
static size_t code_length(const char *text) {
  if (*text != '\033')
    return *text == '\017' ? 1 : 0;
  const bool is_charset = text[1] == '(';
  const size_t n = is_charset ? 2 : 1 + strspn(text + 1, "[0123456789;:");
  if (text[n] == '\0')
    return n;
  return strchr(is_charset ? "B" : "mK", text[n]) != NULL ? n + 1 : 0;
}

/* Removes a terminal's colour codes, and replaces no-break spaces. */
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

static bool is_wanted(const struct lines *l, const char *text) {
  for (uint32_t i = 0; i < l->only.n; i++)
    if (regexec(&l->only.at[i], text, 0, NULL, 0) == 0)
      return true;
  return l->only.n == 0;
}

static void remove_matches(const regex_t *regex, char *at) {
  regmatch_t m;
  for (int flags = 0; *at != '\0' && regexec(regex, at, 1, &m, flags) == 0;
       flags = REG_NOTBOL) {
    memmove(at + m.rm_so, at + m.rm_eo, strlen(at + m.rm_eo) + 1);
    at += m.rm_eo == 0 ? 1 : m.rm_so;
  }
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

const char *lines_select(struct lines *l, const char *text, size_t length) {
  char *line = trim(make_plain(join(l, &l->selected, "", text, length)));
  const bool was_wanted = is_wanted(l, line);
  const size_t before = strlen(line);
  for (uint32_t i = 0; i < l->ignore.n; i++) {
    remove_matches(&l->ignore.at[i], line);
    line = trim(line);
  }
  const bool counts = was_wanted || (l->ignore.n > 0 && is_wanted(l, line));
  l->has_ignored = counts && strlen(line) < before;
  return counts && *line != '\0' ? line : NULL;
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
    if (is_whole && l->has_ignored && l->shortened.length == 0)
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
    const char *text = inside_format(
        &l->inside, ts_notes(l->inside.shape)->statement[statement].format, print);
    if (l->inside.is_cut)
      arena_fail(l->arena);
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

static void close_patterns(void *patterns) {
  struct line_patterns *p = patterns;
  for (uint32_t i = 0; i < p->n; i++)
    regfree(&p->at[i]);
}

static void close_lines(void *lines) {
  struct lines *l = lines;
  text_free(&l->shortened);
  text_free(&l->entry);
  text_free(&l->line);
  text_free(&l->selected);
  if (l->inside.row != NULL)
    inside_close(&l->inside);
}

/* POSIX leaves an escaped letter undefined, and C libraries differ: some take \d for a d. */
bool lines_compile(struct loaded *l, enum option option, struct line_patterns *list) {
  const char *name = options_entry(option)->name;
  uint32_t cursor = 0;
  *list = (struct line_patterns){.at = ARENA_ARRAY(l->arena, l->o->n_given + 1, regex_t)};
  arena_at_close(l->arena, close_patterns, list);
  for (const char *text; (text = options_next(l->o, option, &cursor)) != NULL; list->n++) {
    char why[120];
    for (const char *c = text; (c = strchr(c, '\\')) != NULL && c[1] != '\0'; c += 2)
      if (isalpha((unsigned char)c[1]))
        return loaded_fail(
            l, EXIT_INVALID,
            "--%s '%.200s': POSIX regular expressions have no \\%c; write a class "
            "such as [0-9], [[:space:]] or [[:alnum:]_]",
            name, text, c[1]);
    const int error = regcomp(&list->at[list->n], text, REG_EXTENDED);
    if (error != 0) {
      regerror(error, &list->at[list->n], why, sizeof why);
      return loaded_fail(l, EXIT_INVALID, "--%s '%.200s' is no regular expression: %s", name,
                         text, why);
    }
  }
  return true;
}

bool lines_open(struct lines *l, struct loaded *loaded) {
  *l = (struct lines){.monitor = {read_print, l}, .arena = loaded->arena};
  text_init(&l->line, loaded->budget, BUDGET_OTHER);
  text_init(&l->selected, loaded->budget, BUDGET_OTHER);
  text_init(&l->entry, loaded->budget, BUDGET_OTHER);
  text_init(&l->shortened, loaded->budget, BUDGET_OTHER);
  arena_at_close(l->arena, close_lines, l);
  l->cache = ARENA_ARRAY(l->arena, CACHE_ENTRIES, struct line_answer);
  if (!inside_open(&l->inside, loaded->ts, loaded->budget))
    arena_fail(l->arena);
  return lines_compile(loaded, OPTION_ONLY_LINES, &l->only) &&
         lines_compile(loaded, OPTION_IGNORE, &l->ignore);
}
