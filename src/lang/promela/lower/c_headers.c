/* c_headers.c - finds and reads the files that embedded C includes.
 *
 * The compiler looks for "FILE" beside the including file, and for both forms beside the model
 * and in the folders of -I. It may have further folders, and a macro may give the name. So only
 * the headers of standard C and POSIX are taken to know nothing of the model. Conditions are
 * not evaluated.
 */
#include "lang/promela/lower/embedded.h"

#include "base/include.h"
#include "lang/promela/parse/remark.h"

#include <string.h>
#include <unistd.h>

enum { MAX_DEPTH = 40 }; /* of nested includes */

static const char system_headers[] =
    "alloca.h arpa/inet.h assert.h complex.h ctype.h dirent.h dlfcn.h endian.h errno.h fcntl.h "
    "fenv.h float.h getopt.h inttypes.h iso646.h limits.h locale.h malloc.h math.h memory.h "
    "netinet/in.h poll.h pthread.h regex.h sched.h search.h semaphore.h setjmp.h signal.h "
    "stdalign.h stdarg.h stdatomic.h stdbool.h stddef.h stdint.h stdio.h stdlib.h "
    "stdnoreturn.h "
    "string.h strings.h sys/errno.h sys/file.h sys/ioctl.h sys/mman.h sys/param.h sys/queue.h "
    "sys/resource.h sys/select.h sys/socket.h sys/stat.h sys/time.h sys/times.h sys/types.h "
    "sys/uio.h sys/wait.h termios.h tgmath.h threads.h time.h uchar.h unistd.h wchar.h "
    "wctype.h";

/* The path of the file beside the model or in a folder of -I, or NULL. */
static const char *search(struct promela_lower *l, const char *name) {
  const struct ir_embedded *c = l->ir.embedded;
  const char *path = include_beside(l->arena, l->model->source->name, name);
  for (uint32_t i = 0; access(path, F_OK) != 0; i++) {
    if (i == c->arguments.n)
      return NULL;
    if (strncmp(c->arguments.at[i], "-I", 2) == 0)
      path = arena_printf(l->arena, "%s/%s", c->arguments.at[i] + 2, name);
  }
  return path;
}

static bool is_system_header(struct promela_lower *l, const char *name) {
  return embedded_is_among(&(struct embedded_word){.at = name, .length = strlen(name)},
                           system_headers) &&
         search(l, name) == NULL;
}

/* Before revision 3, only a quoted name counted. */
bool embedded_includes_own_file(struct promela_lower *l, const struct embedded_word *w) {
  if (w->before != '#')
    return false;
  struct include d = {0};
  if (!include_read(&d, w->at))
    return false;
  if (*w->next == '"')
    return true;
  const bool may_be_own = !is_system_header(l, d.name);
  return promela_record_revision(l->model, IR_REVISION_3, may_be_own);
}

/* ---- reading ---- */

struct reader {
  struct promela_lower *l;
  bool is_global;
  void (*note)(struct promela_lower *, const char *, bool is_global);
};

/* The file that a directive names. */
struct header {
  const char *path; /* NULL for a system header, and if the file is not found */
  bool is_beside;   /* its name is quoted, and it was found from the including file */
  bool is_system;
};

static struct header resolve_include(struct promela_lower *l, const struct include *d,
                                     const char *includer) {
  if (d->opening == '\0')
    return (struct header){.path = NULL};
  if (d->opening == '"') {
    const char *path = include_beside(l->arena, includer, d->name);
    if (access(path, F_OK) == 0)
      return (struct header){.path = path, .is_beside = true};
  }
  if (is_system_header(l, d->name))
    return (struct header){.is_system = true};
  return (struct header){.path = search(l, d->name)};
}

/* A file that is read so becomes a source of the model's arena, and so a part of its hash. It
 * is read as exact bytes or cleaned, like the others. NULL if there is no such file. */
static const char *read_hashed(struct promela_lower *l, const char *path) {
  const struct source *latest = *arena_sources(l->arena),
                      *file = source_of_name(l->arena, path);
  const char *why;
  if (file == NULL)
    file = source_read_as(l->arena, path, latest != NULL && latest->is_exact, &why);
  return file == NULL ? NULL : arena_text(l->arena, file->text, file->length);
}

static const char *read_unhashed(struct promela_lower *l, const char *path) {
  struct arena *scratch = arena_open_nested(l->arena);
  const char *why;
  const struct source *file = source_read(scratch, path, &why);
  const char *text = file == NULL ? NULL : arena_text(l->arena, file->text, file->length);
  arena_close(scratch);
  return text;
}

/* False if the file has been entered before. */
static bool enter(struct promela_lower *l, const char *path) {
  for (uint32_t i = 0; i < l->c_headers.n; i++)
    if (strcmp(l->c_headers.at[i], path) == 0)
      return false;
  *ARENA_PUSH(l->arena, &l->c_headers) = path;
  return true;
}

/* Enters the file, and returns whether to read it. Each file is read once, except that one
 * which was read unhashed is read again when it must become a part of the hash. */
static bool must_read(struct promela_lower *l, const char *path, bool hashes) {
  const bool is_new = enter(l, path);
  const bool needs_hash_now = hashes && source_of_name(l->arena, path) == NULL;
  return is_new || needs_hash_now;
}

/* A trail does not record -I, so the hash covers only the files that are reached from the model
 * through quoted names beside the including file (`is_hashed`). Stored files fix the hash, so
 * only bare directives count; checkpoints cover the others by driver/load/headers.h. */
static void read_included(const struct reader *r, const char *text, const char *includer,
                          uint32_t depth, bool is_hashed) {
  struct promela_lower *l = r->l;
  for (struct include d = {.end = text}; include_next(&d);) {
    if (d.is_hidden)
      continue;
    l->ir.embedded->has_memory = true;
    const struct header file = resolve_include(l, &d, includer);
    if (file.is_system)
      continue;
    const bool hashes = is_hashed && file.is_beside && d.is_bare;
    if (file.path != NULL && !must_read(l, file.path, hashes))
      continue;
    const char *included = NULL;
    if (file.path != NULL && depth < MAX_DEPTH)
      included = hashes ? read_hashed(l, file.path) : read_unhashed(l, file.path);
    l->has_unread_c |= included == NULL || d.kind == INCLUDE_NEXT;
    if (included != NULL) {
      r->note(l, included, r->is_global);
      read_included(r, included, file.path, depth + 1, hashes);
    }
  }
}

void embedded_read_headers(struct promela_lower *l, const char *text, bool is_global,
                           void (*note)(struct promela_lower *, const char *, bool)) {
  read_included(&(struct reader){l, is_global, note}, text, l->model->source->name, 0, true);
}
