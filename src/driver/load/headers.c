/* headers.c - finds the user's own C headers by the text of #include lines. See headers.h.
 *
 * Conditions are not evaluated, so a header may count although it is skipped, or in a comment.
 * One whose name comes from a macro is missed.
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
  const char *const *folder; /* of -I */
  uint32_t n_folders;
  struct {
    const struct source **at;
    uint32_t n, capacity;
  } found;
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

/* Adds the files that `source` includes. A quoted name is looked up beside `source` first;
 * then in the model's directory, and then in those of -I. */
static void scan(struct headers *h, const struct source *source) {
  for (struct include d = {.end = source->text}; include_next(&d);) {
    bool is_found = (d.opening == '"' && add_beside(h, source->name, d.name)) ||
                    add_beside(h, h->model->name, d.name);
    /* #include_next may pass over the first files of that name. */
    for (uint32_t i = 0; i < h->n_folders && (!is_found || d.kind == INCLUDE_NEXT); i++)
      is_found = add_beside(h, arena_printf(h->arena, "%s/", h->folder[i]), d.name);
  }
}

/* Hashes the files of --link and the headers, transitively: `found` grows while it is
 * scanned. */
uint64_t headers_hash(const struct loaded *l) {
  struct headers h = {.arena = l->arena, .model = l->source};
  uint64_t hash = 0;
  if (l->model != NULL ? l->model->embedded == NULL
                       : !(l->language->traits & LANGUAGE_IS_PROGRAM))
    return 0;
  if (l->model != NULL && l->model->embedded->has_memory) { /* else its C includes nothing */
    h.folder = l->how.include;
    h.n_folders = l->how.n_includes;
  }
  scan(&h, l->source);
  for (uint32_t i = 0; i < l->how.n_links; i++) /* from the current directory */
    add_beside(&h, "", l->how.link[i]);
  for (uint32_t i = 0; i < h.found.n; i++) {
    hash = XXH3_64bits_withSeed(h.found.at[i]->text, h.found.at[i]->length, hash);
    scan(&h, h.found.at[i]);
  }
  return hash;
}
