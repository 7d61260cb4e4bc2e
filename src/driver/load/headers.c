/* headers.c - finds the user's own C headers by the text of #include lines. See headers.h.
 *
 * Conditions are not evaluated, so a header may count although it is skipped. One whose name
 * comes from a macro is missed.
 */
#include "driver/load/headers.h"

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
static bool add_beside(struct headers *h, const struct source *other, const char *name,
                       int length) {
  const char *slash = strrchr(other->name, '/'), *why = NULL;
  const int folder = slash == NULL || *name == '/' ? 0 : (int)(slash + 1 - other->name);
  const char *path = arena_printf(h->arena, "%.*s%.*s", folder, other->name, length, name);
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
  for (const char *at = source->text; (at = strchr(at, '#')) != NULL;) {
    at += 1 + strspn(at + 1, " \t");
    if (strncmp(at, "include", 7) != 0)
      continue;
    at += 7 + strspn(at + 7, " \t");
    if (*at != '"' && *at != '<')
      continue;
    const int length = (int)strcspn(at + 1, "\">\n");
    bool is_found = (*at == '"' && add_beside(h, source, at + 1, length)) ||
                    add_beside(h, h->model, at + 1, length);
    for (uint32_t i = 0; i < h->n_folders && !is_found; i++)
      is_found =
          add_beside(h, &(struct source){.name = arena_printf(h->arena, "%s/", h->folder[i])},
                     at + 1, length);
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
    add_beside(&h, &(struct source){.name = ""}, l->how.link[i], (int)strlen(l->how.link[i]));
  for (uint32_t i = 0; i < h.found.n; i++) {
    hash = XXH3_64bits_withSeed(h.found.at[i]->text, h.found.at[i]->length, hash);
    scan(&h, h.found.at[i]);
  }
  return hash;
}
