/* cuts.c - sets of cuts, as texts. See cuts.h.
 *
 * The text of a cut is a semicolon and then words of eight hexadecimal digits: the binding, and
 * the lines taken from each file. That of a set has its cuts in ascending order, so equal sets
 * are equal texts. The empty text is the one cut that has no binding and lines only from the
 * first file, so a plain log adds nothing to the monitor's state.
 */
#include "cli/conform/cuts.h"

#include "base/system/sort.h"

#include <assert.h>
#include <string.h>

enum { DIGITS = 8, BINDING_WORD = 0, FILE_WORDS = 1 }; /* the latter is the first of them */
/* A candidate for the next set is a cut, two further words and a NUL. */
enum { PARENT_WORD = 0, FILE_WORD = 1, LINK_WORDS = 2 };

struct link {      /* how a cut was reached */
  uint32_t parent; /* the parent's index in the previous set */
  uint32_t file;
};

struct cuts {
  struct arena *arena;
  struct bindings *bindings;
  const struct log_file *file;
  uint32_t n_files;
  size_t width; /* the length of a cut's text */
  bool is_plain;
  char *implied, *candidate, *chosen;
  struct text candidates, set;
  bool records;
  struct {
    struct link **at; /* by line: the links of the set after it */
    uint32_t n, capacity;
  } links;
};

static uint32_t get_word(const char *cut, uint32_t i) {
  uint32_t value = 0;
  for (const char *c = cut + 1 + (size_t)i * DIGITS, *end = c + DIGITS; c < end; c++)
    value = 16 * value + (uint32_t)(*c <= '9' ? *c - '0' : *c - 'a' + 10);
  return value;
}

static void set_word(char *cut, uint32_t i, uint32_t value) {
  for (size_t k = DIGITS; k > 0; k--, value /= 16)
    cut[(size_t)i * DIGITS + k] = "0123456789abcdef"[value % 16];
}

static size_t candidate_size(const struct cuts *c) {
  return c->width + (size_t)LINK_WORDS * DIGITS + 1;
}

static void close_cuts(void *cuts) {
  struct cuts *c = cuts;
  text_free(&c->candidates);
  text_free(&c->set);
}

struct cuts *cuts_open(struct arena *arena, struct bindings *bindings,
                       const struct log_file *file, uint32_t n) {
  struct cuts *c = ARENA_NEW(arena, struct cuts);
  *c = (struct cuts){.arena = arena,
                     .bindings = bindings,
                     .file = file,
                     .n_files = n,
                     .width = 1 + (FILE_WORDS + (size_t)n) * DIGITS,
                     .is_plain = n == 1 && bindings_count(bindings) == 0};
  text_init(&c->candidates, arena_budget(arena), BUDGET_OTHER);
  text_init(&c->set, arena_budget(arena), BUDGET_OTHER);
  arena_at_close(arena, close_cuts, c);
  c->candidate = arena_alloc(arena, candidate_size(c));
  c->implied = arena_alloc(arena, c->width + 1);
  *c->implied = ';';
  for (uint32_t i = 0; i < FILE_WORDS + n; i++)
    set_word(c->implied, i, 0);
  c->chosen = arena_text(arena, c->implied, c->width);
  return c;
}

/* The text of a cursor's set, also if its memory is empty. */
static const char *set_of(const struct cuts *c, struct line_cursor at) {
  if (*at.memory != '\0')
    return at.memory;
  set_word(c->implied, FILE_WORDS, (uint32_t)at.count);
  return c->implied;
}

/* True if the text fits the next line of a file after this cut. Sets the extended binding. */
static bool fits(const struct cuts *c, const char *cut, uint32_t file, const char *text,
                 bool is_whole, uint32_t *binding) {
  const int32_t next = (int32_t)get_word(cut, FILE_WORDS + file);
  *binding = get_word(cut, BINDING_WORD);
  return next < c->file[file].n &&
         bindings_match(c->bindings, binding, spool_get(c->file[file].spool, next).text, text,
                        is_whole);
}

static void add_candidate(struct cuts *c, const char *cut, uint32_t binding, struct link link) {
  memcpy(c->candidate, cut, c->width);
  set_word(c->candidate, BINDING_WORD, binding);
  set_word(c->candidate, FILE_WORDS + link.file, get_word(cut, FILE_WORDS + link.file) + 1);
  set_word(c->candidate, FILE_WORDS + c->n_files + PARENT_WORD, link.parent);
  set_word(c->candidate, FILE_WORDS + c->n_files + FILE_WORD, link.file);
  text_add(&c->candidates, c->candidate, candidate_size(c));
}

static int by_text(const void *a, const void *b) {
  return strcmp(a, b);
}

/* Makes the set after line number `count`, from 0, of the distinct candidates. */
static void make_set(struct cuts *c, uint32_t count) {
  const size_t size = candidate_size(c), n = c->candidates.length / size;
  struct link *link = NULL;
  if (c->records && c->n_files > 1) {
    assert(count <= c->links.n);
    link = ARENA_ARRAY(c->arena, n, struct link);
    c->links.n = count;
    *ARENA_PUSH(c->arena, &c->links) = link;
  }
  sort_items(c->candidates.at, n, size, by_text);
  c->set.length = 0;
  for (size_t i = 0; i < n; i++) {
    const char *cut = c->candidates.at + i * size;
    if (i > 0 && memcmp(cut, cut - size, c->width) == 0)
      continue;
    text_add(&c->set, cut, c->width);
    if (link != NULL)
      *link++ = (struct link){.parent = get_word(cut, FILE_WORDS + c->n_files + PARENT_WORD),
                              .file = get_word(cut, FILE_WORDS + c->n_files + FILE_WORD)};
  }
  if (c->set.failed)
    arena_fail(c->arena);
}

bool cuts_read(struct cuts *c, struct line_cursor *at, const char *text, bool is_whole) {
  struct link link = {0};
  c->candidates.length = 0;
  for (const char *cut = set_of(c, *at); *cut != '\0'; cut += c->width, link.parent++)
    for (link.file = 0; link.file < c->n_files; link.file++) {
      uint32_t binding;
      if (!fits(c, cut, link.file, text, is_whole, &binding))
        continue;
      if (!is_whole)
        return true;
      add_candidate(c, cut, binding, link);
    }
  if (c->candidates.failed)
    arena_fail(c->arena);
  if (c->candidates.length == 0)
    return false;
  if (!c->is_plain) {
    make_set(c, (uint32_t)at->count);
    at->memory = c->set.at;
  }
  at->count++;
  return true;
}

bool cuts_ends_with(struct cuts *c, struct line_cursor at, const char *text) {
  uint32_t binding;
  for (const char *cut = set_of(c, at); *cut != '\0'; cut += c->width)
    for (uint32_t i = 0; i < c->n_files; i++)
      if (c->file[i].lacks_newline &&
          (int32_t)get_word(cut, FILE_WORDS + i) == c->file[i].n - 1 &&
          fits(c, cut, i, text, true, &binding))
        return true;
  return false;
}

void cuts_choose(struct cuts *c, struct line_cursor at) {
  memcpy(c->chosen, set_of(c, at), c->width);
}

bool cuts_has_chosen(const struct cuts *c, struct line_cursor at) {
  return strstr(set_of(c, at), c->chosen) != NULL;
}

struct log_cut cuts_chosen(struct cuts *c) {
  const struct log_cut cut = {.binding = get_word(c->chosen, BINDING_WORD),
                              .next = ARENA_ARRAY(c->arena, c->n_files, int32_t)};
  for (uint32_t i = 0; i < c->n_files; i++)
    cut.next[i] = (int32_t)get_word(c->chosen, FILE_WORDS + i);
  return cut;
}

void cuts_record(struct cuts *c, bool records) {
  c->records = records;
  c->links.n = 0;
}

const uint32_t *cuts_trace(struct cuts *c, struct line_cursor at, uint32_t *binding) {
  uint32_t *file = ARENA_ARRAY(c->arena, (size_t)at.count + 1, uint32_t);
  const char *set = set_of(c, at), *chosen = strstr(set, c->chosen);
  const char *cut = chosen != NULL ? chosen : set;
  *binding = get_word(cut, BINDING_WORD);
  if (c->n_files == 1)
    return file;
  assert(c->records && (uint32_t)at.count <= c->links.n);
  uint32_t index = (uint32_t)((size_t)(cut - set) / c->width);
  for (int32_t i = at.count; i-- > 0;) {
    file[i] = c->links.at[i][index].file;
    index = c->links.at[i][index].parent;
  }
  return file;
}
