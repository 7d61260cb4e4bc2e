/* includers.c - see includers.h.
 *
 * The search covers the file's folder and the two above it, each with its subfolders, and one
 * level deeper for the includer of an includer. Only a text that mentions the file's name is
 * parsed.
 */
#include "cli/editor/includers.h"

#include "cli/editor/places.h"

#include "base/include.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { FOLDERS = 3, MAX_ENTRIES = 4000, MAX_PARSES = 64, MAX_BYTES = 1 << 20 };

struct hunt {
  struct workspace *workspace;
  struct document *part;
  includers_parse *parse;
  uint32_t *parses;
  bool takes_failing;
  const struct document *inner; /* the part, or a file that includes it */
  uint32_t entries;
};

/* Empty unless it is a regular file of moderate size. */
static json_t *text_of(const char *path) {
  struct stat info;
  const bool fits = stat(path, &info) == 0 && S_ISREG(info.st_mode) && info.st_size < MAX_BYTES;
  FILE *file = fits ? fopen(path, "re") : NULL;
  char *text = file == NULL ? NULL : malloc((size_t)info.st_size + 1);
  json_t *result = text == NULL
                       ? json_string("")
                       : json_stringn_nocheck(text, fread(text, 1, (size_t)info.st_size, file));
  free(text);
  if (file != NULL)
    fclose(file);
  return result;
}

/* True if the text of the file `path` has an #include of the part, active or not. */
static bool has_directive(const char *text, const char *path, const struct document *part) {
  char named[PATH_MAX];
  for (struct include d = {.end = text}; include_next(&d);)
    if (!d.is_hidden && d.opening == '"' &&
        snprintf(named, sizeof named, "%.*s%s",
                 *d.name == '/' ? 0 : (int)(source_base_name(path) - path), path,
                 d.name) < PATH_MAX &&
        source_same_file(named, part->path))
      return true;
  return false;
}

static bool find(struct hunt, const struct document *inner);

static bool try_file(const struct hunt *h, const char *path) {
  struct workspace *w = h->workspace;
  json_t *item = json_pack("{so so}", "uri", workspace_uri(w, path), "text", text_of(path));
  const char *text = rpc_string(item, "text", "");
  const struct document *known = workspace_find(w, rpc_string(item, "uri", NULL));
  const bool mentions = strstr(text, source_base_name(h->inner->path)) != NULL;
  if (mentions && known != h->part && (known == NULL || !workspace_includes(known, h->part)))
    h->part->is_skipped |= has_directive(text, path, h->part);
  struct document *d =
      mentions && known == NULL && (*h->parses)++ < MAX_PARSES ? workspace_add(w, item) : NULL;
  json_decref(item);
  if (d == NULL)
    return false;
  d->is_on_disk = true;
  h->parse(w, d);
  if (workspace_includes(d, h->part) && (find(*h, d) || !d->fails || h->takes_failing))
    return true;
  workspace_remove(w, d);
  return false;
}

static bool may_be_promela(const char *name) {
  static const char *const known[] = {".pml", ".pm", ".pr", ".prom", ".promela", ".h", ".inc"};
  const char *extension = strrchr(name, '.');
  for (size_t i = 0; extension != NULL && i < COUNT_OF(known); i++)
    if (strcmp(extension, known[i]) == 0)
      return true;
  return false;
}

static bool try_folder(struct hunt *h, const char *folder, uint32_t depth) {
  struct dirent **entry = NULL;
  bool found = false;
  for (int i = 0, n = scandir(folder, &entry, NULL, alphasort); i < n; free(entry[i++])) {
    char path[PATH_MAX];
    const char *name = entry[i]->d_name;
    if (!found && *name != '.' && h->entries++ < MAX_ENTRIES &&
        snprintf(path, sizeof path, "%s/%s", folder, name) < PATH_MAX)
      found = depth > 0 ? try_folder(h, path, depth - 1)
                        : may_be_promela(name) && try_file(h, path);
  }
  free(entry);
  return found;
}

static bool find(struct hunt h, const struct document *inner) {
  h.inner = inner;
  h.entries = 0;
  char folder[PATH_MAX], *slash;
  snprintf(folder, sizeof folder, "%s", inner->path);
  for (uint32_t i = 0; i < FOLDERS && *folder == '/' && (slash = strrchr(folder, '/')); i++) {
    *slash = '\0';
    if (try_folder(&h, folder, 0) || try_folder(&h, folder, 1) ||
        (inner != h.part && try_folder(&h, folder, 2)))
      return true;
  }
  return false;
}

/* Adds the outermost includer, if possible one without errors. */
static bool seek(struct workspace *w, struct document *d, includers_parse *parse) {
  uint32_t parses = 0;
  d->is_skipped = false;
  const bool found = find((struct hunt){.workspace = w,
                                        .part = d,
                                        .parse = parse,
                                        .parses = &parses,
                                        .takes_failing = false},
                          d) ||
                     (parses > 0 && find((struct hunt){.workspace = w,
                                                       .part = d,
                                                       .parse = parse,
                                                       .parses = &(uint32_t){0},
                                                       .takes_failing = true},
                                         d));
  d->is_skipped &= !found;
  d->has_no_includer = !found && !d->is_skipped;
  return found;
}

static bool is_needed(const struct workspace *w, const struct document *model) {
  const struct document *d = w->documents;
  while (d != NULL && (d->is_on_disk || !d->fails || !workspace_includes(model, d)))
    d = d->next;
  return d != NULL;
}

/* An includer may itself be a part. It is added at the head, where the last loop starts again.
 */
void includers_update(struct workspace *w, includers_parse *parse) {
  for (struct document *d = w->documents; d != NULL; d = d->next)
    if (d->is_stale && d->is_on_disk) {
      json_decref(d->text);
      d->text = text_of(d->path);
      json_object_clear(d->includes);
    }
  for (struct document *d = w->documents; d != NULL; d = d->next)
    if (d->is_stale)
      parse(w, d);
  for (struct document *d = w->documents, *next; d != NULL; d = next) {
    next = d->next;
    if (d->is_on_disk && !is_needed(w, d))
      workspace_remove(w, d);
  }
  for (struct document *d = w->documents; d != NULL;) {
    const bool seeks =
        d->fails && !d->is_sought && !d->has_no_includer && workspace_root(w, d) == d;
    d->is_sought = d->fails && (d->is_sought || seeks);
    d = seeks && seek(w, d, parse) ? w->documents : d->next;
  }
}
