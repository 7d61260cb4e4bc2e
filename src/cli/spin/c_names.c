/* c_names.c - `cairn spin`: the identifiers that a model's embedded C may use.
 *
 * With Spin, that C is part of pan.c, so it sees the macros and the files on the compiler's
 * command line. Cairn compiles it later, and has to ask for each name what that line made of
 * it. Too many names do no harm, so these are all words in the model's files and in the headers
 * that they include, other than those of the system.
 */
#include "cli/spin/spin.h"

#include "driver/load/loaded.h"

#include "base/ascii.h"
#include "base/include.h"
#include "base/system/sort.h"

#include <ctype.h>
#include <string.h>
#include <unistd.h>

enum { MAX_HEADERS = 200 };

struct scan {
  struct spin *s;
  const struct loaded *l;
  struct spin_words names, headers;
};

static void add_header(struct scan *scan, const char *from, const char *name) {
  const char *path = include_beside(scan->s->arena, from, name);
  if (access(path, R_OK) != 0)
    return;
  for (uint32_t i = 0; i < scan->headers.n; i++)
    if (strcmp(scan->headers.at[i], path) == 0)
      return;
  if (scan->headers.n < MAX_HEADERS)
    spin_add(scan->s, &scan->headers, "%s", path);
}

static void note_include(struct scan *scan, const char *from, const struct include *d) {
  if (d->opening == '"')
    add_header(scan, from, d->name);
  for (uint32_t i = 0; i < scan->s->model_options.n; i++) {
    static const char option[] = "--link=-I";
    const char *given = scan->s->model_options.at[i];
    if (strncmp(given, option, sizeof option - 1) == 0)
      add_header(scan, arena_printf(scan->s->arena, "%s/", given + sizeof option - 1), d->name);
  }
  for (uint32_t i = 0; i < scan->l->how.n_includes; i++)
    add_header(scan, arena_printf(scan->s->arena, "%s/", scan->l->how.include[i]), d->name);
}

/* Names that begin with "__" belong to the compiler. */
static void scan_file(struct scan *scan, const struct source *file) {
  for (struct include d = {.end = file->text}; include_next(&d);)
    if (d.opening != '\0')
      note_include(scan, file->name, &d);
  for (const char *at = file->text; *at != '\0';) {
    const int n = (int)ascii_word_length(at);
    if (n > 0 && isalpha((unsigned char)at[*at == '_' ? 1 : 0]))
      spin_add(scan->s, &scan->names, "%.*s", n, at);
    at += n > 0 ? n : 1;
  }
}

static int compare_names(const void *a, const void *b) {
  return strcmp(*(const char *const *)a, *(const char *const *)b);
}

struct spin_words spin_c_names(struct spin *s, const struct loaded *l) {
  struct scan scan = {.s = s, .l = l};
  if (l->model->embedded == NULL)
    return scan.names;
  for (const struct source *f = *arena_sources(l->arena); f != NULL; f = f->earlier)
    scan_file(&scan, f);
  for (uint32_t i = 0; i < scan.headers.n; i++) {
    const char *why = NULL;
    const struct source *header = source_read(s->arena, scan.headers.at[i], &why);
    if (header != NULL)
      scan_file(&scan, header);
  }
  uint32_t n = 0;
  if (scan.names.n > 0)
    sort_items((void *)scan.names.at, scan.names.n, sizeof *scan.names.at, compare_names);
  for (uint32_t i = 0; i < scan.names.n; i++)
    if (n == 0 || strcmp(scan.names.at[n - 1], scan.names.at[i]) != 0)
      scan.names.at[n++] = scan.names.at[i];
  scan.names.n = n;
  return scan.names;
}
