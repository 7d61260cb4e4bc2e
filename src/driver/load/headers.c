/* headers.c - finds the user's own C headers by the text of #include lines. See headers.h.
 *
 * Conditions are not evaluated, so a header may count although it is skipped, or in a comment.
 * If a macro gives the name of one, each file counts that a definition mentions.
 */
#include "driver/load/headers.h"

#include "base/include.h"
#include "ir/embedded.h"

#include <string.h>
#include <sys/stat.h>
#include <xxhash.h>

struct headers {
  struct arena *arena;
  const struct source *model;
  const char *const *folder; /* the folders of -I */
  uint32_t n_folders;
  bool has_macro; /* a macro gives the name in some #include */
  struct {
    const struct source **at;
    uint32_t n, capacity;
  } found;
  uint32_t n_scanned; /* the files in `found` that have been scanned */
  uint32_t n_direct;  /* the files in `found` that --link or an ordinary #include names */
};

/* Adds the named file from the directory of `other`. False if there is no such file. */
static bool add_beside(struct headers *h, const char *other, const char *name) {
  const char *path = include_beside(h->arena, other, name), *why = NULL;
  struct stat info;
  if (strcmp(path, "-") == 0 || stat(path, &info) != 0 || !S_ISREG(info.st_mode))
    return false;
  for (uint32_t i = 0; i < h->found.n; i++)
    if (source_same_file(h->found.at[i]->name, path))
      return true;
  const struct source *source = source_read(h->arena, path, &why);
  if (source != NULL)
    *ARENA_PUSH(h->arena, &h->found) = source;
  return true;
}

/* A quoted name is looked up beside `source` first; then in the model's directory, and then in
 * those of -I. */
static void add_included(struct headers *h, const struct source *source, const char *name,
                         bool is_quoted, bool is_next) {
  bool is_found =
      (is_quoted && add_beside(h, source->name, name)) || add_beside(h, h->model->name, name);
  /* #include_next may pass over the first files of that name. */
  for (uint32_t i = 0; i < h->n_folders && (!is_found || is_next); i++)
    is_found = add_beside(h, arena_printf(h->arena, "%s/", h->folder[i]), name);
}

/* Adds each file that a word names, up to the end of the line. The word must have a dot, or be
 * quoted. */
static void add_mentioned(struct headers *h, const struct source *source, const char *at) {
  while (*at != '\0' && *at != '\n') {
    const size_t n = strcspn(at, " \t\r\n\"<>(),=");
    if (memchr(at, '.', n) != NULL || (n > 0 && (at[n] == '"' || at[n] == '>')))
      add_included(h, source, arena_text(h->arena, at, n), true, false);
    at += n > 0 ? n : 1;
  }
}

static bool is_ordinary(const struct include *d) {
  return d->is_bare && *d->begin == '#' && d->begin[1 + strspn(d->begin + 1, " \t")] == 'i';
}

static void scan(struct headers *h, const struct source *source) {
  for (struct include d = {.end = source->text}; include_next(&d);)
    if (d.opening != 0) {
      const uint32_t before = h->found.n;
      add_included(h, source, d.name, d.opening == '"', d.kind == INCLUDE_NEXT);
      h->n_direct += is_ordinary(&d) ? h->found.n - before : 0;
    } else if (!d.is_hidden) {
      h->has_macro = true;
      add_mentioned(h, source, d.begin);
    }
}

static void scan_definitions(struct headers *h, const struct source *source) {
  for (const char *at = source->text; (at = strstr(at, "define")) != NULL; at++)
    add_mentioned(h, source, at);
}

/* `found` grows while it is scanned. */
static void scan_found(struct headers *h) {
  while (h->n_scanned < h->found.n)
    scan(h, h->found.at[h->n_scanned++]);
}

static void scan_macros(struct headers *h, const struct loaded *l) {
  for (uint32_t i = 0; i < l->how.n_defines; i++)
    add_mentioned(h, h->model, l->how.define[i]);
  scan_definitions(h, h->model);
  for (uint32_t i = 0; i < h->found.n; i++) {
    scan_definitions(h, h->found.at[i]);
    scan_found(h);
  }
}

/* Hashes the files of --link and the headers, transitively. */
struct headers_hash headers_hash(const struct loaded *l) {
  struct headers h = {.arena = l->arena, .model = l->source};
  uint64_t hash = 0;
  if (l->model != NULL ? l->model->embedded == NULL
                       : !(l->language->traits & LANGUAGE_IS_PROGRAM))
    return (struct headers_hash){0};
  if (l->model != NULL && l->model->embedded->has_memory) { /* else its C includes nothing */
    h.folder = l->how.include;
    h.n_folders = l->how.n_includes;
  }
  scan(&h, l->source);
  const uint32_t n_included = h.found.n;
  for (uint32_t i = 0; i < l->how.n_links; i++) /* from the current directory */
    add_beside(&h, "", l->how.link[i]);
  h.n_direct += h.found.n - n_included;
  scan_found(&h);
  if (h.has_macro)
    scan_macros(&h, l);
  for (uint32_t i = 0; i < h.found.n; i++)
    hash = XXH3_64bits_withSeed(h.found.at[i]->text, h.found.at[i]->length, hash);
  return (struct headers_hash){hash, .has_indirect = h.n_direct < h.found.n};
}
