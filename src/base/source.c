/* source.c - a model's text, and positions in it. See source.h.
 *
 * Line starts are found once, so that finding a line is a binary search. A text that ends with
 * a newline has an empty last line, where "unexpected end of file" points.
 */
#include "base/source.h"

#include "base/ascii.h"
#include "base/clean.h"
#include "base/input.h"
#include "base/pipes.h"
#include "base/utf8.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

/* The first byte of the next line, or NULL. A line ends with LF, CR LF or, in old files, a
 * lone CR. */
static const char *next_line(const char *at, const char *end) {
  while (at < end && *at != '\n' && *at != '\r')
    at++;
  if (at == end)
    return NULL;
  return at + 1 + (*at == '\r' && at + 1 < end && at[1] == '\n' ? 1 : 0);
}

static uint32_t count_lines(const char *text, uint32_t length) {
  uint32_t n = 1;
  const char *end = text + length;
  for (const char *at = text; (at = next_line(at, end)) != NULL;)
    n++;
  return n;
}

struct source *source_make(struct arena *arena, const char *name, const char *text,
                           uint32_t length) {
  struct source *source = ARENA_NEW(arena, struct source);
  source->name = arena_text(arena, name, strlen(name));
  source->shown = arena_printf(arena, "%s", clean_name(name).at);
  source->text = text;
  source->length = length;
  source->n_lines = count_lines(text, length);
  uint32_t *line = ARENA_ARRAY(arena, source->n_lines, uint32_t);
  uint32_t n = 1;
  const char *end = text + length;
  for (const char *at = text; (at = next_line(at, end)) != NULL;)
    line[n++] = (uint32_t)(at - text);
  source->line = line;
  return source;
}

/* Reads to the end of the file, or returns why not. The buffer doubles, because the size of a
 * pipe or a growing file is not known in advance. */
static const char *read_all(struct arena *arena, struct input *in, struct clean_text *t) {
  static const char too_large[] = "it is larger than 256 MiB";
  if (in->is_regular && in->size > SOURCE_MAX)
    return too_large;
  in->ignores_stop = in->is_regular;
  /* One byte more than the file, so that its end is seen without growing. */
  size_t capacity = in->is_regular ? (size_t)in->size + 1 : (size_t)64 << 10;
  t->at = arena_alloc(arena, capacity + 2);
  while (t->length <= SOURCE_MAX) {
    if (t->length == capacity) {
      capacity *= 2;
      t->at = memcpy(arena_alloc(arena, capacity + 2), t->at, t->length);
    }
    size_t n;
    const char *why = input_read(in, t->at + t->length, capacity - t->length, &n);
    if (n == 0)
      return why;
    t->length += n;
  }
  return too_large;
}

static struct source *add_read(struct arena *arena, struct source *source) {
  source->earlier = *arena_sources(arena);
  *arena_sources(arena) = source;
  return source;
}

/* Makes a source of the text after cleaning it (clean.h). */
static struct source *make_clean(struct arena *arena, const char *name, struct clean_text text,
                                 const char **why) {
  bool changed = false;
  *why = clean_text(arena, &text, &changed);
  if (*why != NULL)
    return NULL;
  struct source *source = source_make(arena, name, text.at, (uint32_t)text.length);
  source->was_cleaned = changed;
  return source;
}

struct source *source_make_clean(struct arena *arena, const char *name, const char *text,
                                 uint32_t length, const char **why) {
  char *copy = memcpy(arena_alloc(arena, (size_t)length + 2), text, length);
  return make_clean(arena, name, (struct clean_text){.at = copy, .length = length}, why);
}

struct source *source_read(struct arena *arena, const char *path, const char **why) {
  return source_read_as(arena, path, false, why);
}

static struct source *make_exact(struct arena *arena, const char *name, const char *text,
                                 size_t length, const struct input *in) {
  struct source *source = source_make(arena, name, text, (uint32_t)length);
  source->is_exact = true;
  source->device = in->device;
  source->inode = in->inode;
  return source;
}

/* An already read source to use instead of reading the file, or NULL. A text that was given in
 * memory stands for its file under any path. */
static const struct source *find_known(struct arena *arena, const char *path, const char *name,
                                       bool exact) {
  struct arena *outer = arena_outer(arena);
  const struct source *known = outer == NULL ? NULL : source_of_name(outer, name);
  for (const struct source *s = outer == NULL ? NULL : *arena_sources(outer);
       known == NULL && s != NULL; s = s->earlier)
    known = s->inode == 0 && source_same_file(s->name, path) ? s : NULL;
  if (known != NULL || !exact)
    return known;
  known = source_of_name(arena, name);
  return known == NULL ? NULL : known->uncleaned;
}

struct source *source_read_as(struct arena *arena, const char *path, bool exact,
                              const char **why) {
  const bool standard = strcmp(path, "-") == 0;
  const char *name = standard ? "<stdin>" : path;
  const struct source *known = find_known(arena, path, name, exact);
  if (known != NULL) {
    struct source *copy = ARENA_NEW(arena, struct source);
    *copy = *known;
    return add_read(arena, copy);
  }
  struct input in;
  struct clean_text t = {0};
  *why = input_open(&in, path);
  const bool is_pipe = *why == NULL && (standard || !in.is_regular);
  if (*why == NULL)
    *why = is_pipe ? pipes_read(arena, &in, &t, read_all) : read_all(arena, &in, &t);
  input_close(&in);
  if (*why != NULL) {
    *why = arena_printf(arena, "%s", *why);
    return NULL;
  }
  if (exact)
    return add_read(arena, make_exact(arena, name, t.at, t.length, &in));
  const struct source *uncleaned =
      is_pipe ? make_exact(arena, name, arena_text(arena, t.at, t.length), t.length, &in)
              : NULL;
  struct source *source = make_clean(arena, name, t, why);
  if (source == NULL)
    return NULL;
  source->uncleaned = uncleaned;
  source->device = in.device;
  source->inode = in.inode;
  return add_read(arena, source);
}

const struct source *source_of_name(struct arena *arena, const char *name) {
  const struct source *source = *arena_sources(arena);
  while (source != NULL && strcmp(source->name, name) != 0 && strcmp(source->shown, name) != 0)
    source = source->earlier;
  return source;
}

/* Calls stat() on the folder of a path whose base name starts at `base`. */
static bool stat_folder(const char *path, const char *base, struct stat *info) {
  char folder[4096];
  int n = snprintf(folder, sizeof folder, "%.*s.", (int)(base - path), path);
  return n > 0 && (size_t)n < sizeof folder && stat(folder, info) == 0;
}

const char *source_base_name(const char *path) {
  const char *slash = strrchr(path, '/');
  return slash == NULL ? path : slash + 1;
}

bool source_same_file(const char *a, const char *b) {
  struct stat x, y;
  if (strcmp(a, b) == 0)
    return true;
  bool exists = stat(a, &x) == 0;
  if (exists != (stat(b, &y) == 0))
    return false;
  if (exists)
    return S_ISREG(x.st_mode) && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
  return strcmp(source_base_name(a), source_base_name(b)) == 0 &&
         stat_folder(a, source_base_name(a), &x) && stat_folder(b, source_base_name(b), &y) &&
         x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

bool source_was_read(struct arena *arena, const char *path) {
  struct stat status;
  if (stat(path, &status) != 0 || !S_ISREG(status.st_mode))
    return false;
  for (const struct source *s = *arena_sources(arena); s != NULL; s = s->earlier)
    if (s->inode == 0 ? source_same_file(s->name, path)
                      : s->device == (uint64_t)status.st_dev && s->inode == status.st_ino)
      return true;
  return false;
}

bool span_same_file(struct span a, struct span b) {
  return a.source != NULL && b.source != NULL &&
         (a.source == b.source || strcmp(a.source->name, b.source->name) == 0);
}

bool span_contains(struct span outer, struct span inner) {
  return outer.begin <= inner.begin && inner.end <= outer.end && span_same_file(outer, inner);
}

uint32_t source_line(const struct source *source, uint32_t offset) {
  uint32_t low = 0, high = source->n_lines; /* line[low] <= offset < line[high] */
  while (high - low > 1) {
    const uint32_t middle = low + (high - low) / 2;
    if (source->line[middle] <= offset)
      low = middle;
    else
      high = middle;
  }
  return low + 1;
}

uint32_t source_column(const struct source *source, uint32_t offset) {
  offset = MIN_OF(offset, source->length);
  return offset - source->line[source_line(source, offset) - 1] + 1;
}

/* The first byte after white space and comments. */
static const char *skip_blank(const char *at, const char *end) {
  for (;;) {
    if (at < end && ascii_is_space(*at)) {
      at++;
    } else if (end - at >= 2 && at[0] == '/' && at[1] == '/') {
      const char *line_end = next_line(at, end);
      at = line_end == NULL ? end : line_end;
    } else if (end - at >= 2 && at[0] == '/' && at[1] == '*') {
      const char *close = memmem(at + 2, (size_t)(end - at) - 2, "*/", 2);
      at = close == NULL ? end : close + 2;
    } else {
      return at;
    }
  }
}

/* Cuts before the character that byte `length` belongs to. */
static uint32_t whole_characters(const char *text, uint32_t length) {
  while (length > 0 && !utf8_begins(text[length]))
    length--;
  return length;
}

const char *source_squeeze(struct arena *arena, struct span span, uint32_t width) {
  if (span.source == NULL || span.begin >= span.end || span.begin >= span.source->length)
    return arena_text(arena, "", 0);
  const uint32_t max = MIN_OF(MIN_OF(span.end, span.source->length) - span.begin, width);
  return source_squeeze_into(arena_alloc(arena, (size_t)max + sizeof "…" + 1), span, width);
}

const char *source_squeeze_into(char *out, struct span span, uint32_t width) {
  const char *end = span.source->text + MIN_OF(span.end, span.source->length);
  uint32_t n = 0;
  bool quoted = false;
  for (const char *at = skip_blank(span.source->text + span.begin, end); at < end;) {
    const char *next = quoted ? at : skip_blank(at, end);
    if (next == end && !quoted)
      break;
    const char c = next > at ? ' ' : *at;
    if (n == width) {
      out[n] = c; /* shows whether the cut falls inside a character */
      strcpy(out + whole_characters(out, n), "…");
      return out;
    }
    const size_t masked = next > at ? 0 : clean_control(at);
    out[n++] = masked > 0 || c == '\0' ? '?' : c;
    quoted ^= c == '"';
    at = next > at ? next : at + MAX_OF(masked, 1);
  }
  out[n] = '\0';
  return out;
}

const char *source_bare(struct arena *arena, const char *text) {
  size_t end = 0;
  for (int depth = text[0] == '(' ? 1 : 0; depth > 0 && text[++end] != '\0';) {
    if (text[end] == '(')
      depth++;
    else if (text[end] == ')')
      depth--;
  }
  return end > 0 && text[end] == ')' && text[end + 1] == '\0'
             ? arena_text(arena, text + 1, end - 1)
             : text;
}
