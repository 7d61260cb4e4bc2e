/* staged.c - a file that replaces its target atomically. See staged.h.
 *
 * The file has an unused, hidden name next to the target until it is renamed. mkstemp() would
 * make it readable only by its owner, and the umask cannot be read without changing it for all
 * threads.
 */
#include "base/staged.h"

#include "base/source.h"
#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAX_LINKS = 40, MAX_NAMES = 1000 };

/* The path of `name` in the folder of `path`; NULL if memory ran out. */
static char *sibling(const char *path, const char *name) {
  char *result;
  return asprintf(&result, "%.*s%s", (int)(source_base_name(path) - path), path, name) < 0
             ? NULL
             : result;
}

/* Whether the path names a file descriptor of this process. */
static bool is_descriptor(const char *path) {
  char *folder = sibling(path, ".");
  struct stat a, b;
  const bool same = folder != NULL && stat(folder, &a) == 0 &&
                    stat(system_descriptors, &b) == 0 && a.st_dev == b.st_dev &&
                    a.st_ino == b.st_ino;
  free(folder);
  return same;
}

char *staged_resolve(const char *path) {
  char *at = strdup(path), link[PATH_MAX];
  for (int i = 0; at != NULL && i <= MAX_LINKS; i++) {
    const ssize_t n = readlink(at, link, sizeof link - 1);
    if (n < 0 || is_descriptor(at))
      return at;
    link[n] = '\0';
    char *next = link[0] == '/' ? strdup(link) : sibling(at, link);
    free(at);
    at = next;
  }
  errno = at == NULL ? ENOMEM : ELOOP;
  free(at);
  return NULL;
}

int staged_descriptor(const char *path) {
  char *end = staged_resolve(path);
  const int file =
      end != NULL && is_descriptor(end) ? (int)strtol(source_base_name(end), NULL, 10) : -1;
  free(end);
  return file;
}

/* Drops the staged file if it fails. */
static bool create_temporary(struct staged *s, mode_t mode) {
  for (int i = 0; i < MAX_NAMES; i++) {
    char name[NAME_MAX + 1];
    snprintf(name, sizeof name, ".%.200s.%ld-%d", source_base_name(s->target), (long)getpid(),
             i);
    char *path = sibling(s->target, name);
    s->file = path == NULL
                  ? -1
                  : openat(s->folder, path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (s->file >= 0) {
      s->temporary = path;
      return true;
    }
    free(path);
    if (errno != EEXIST)
      break;
  }
  staged_drop(s);
  return false;
}

/* Copies the owner and mode, as far as the user's rights and the file system allow. */
static void copy_permissions(int file, const struct stat *old) {
  if (fchown(file, old->st_uid, old->st_gid) != 0)
    (void)!fchown(file, (uid_t)-1, old->st_gid);
  (void)!fchmod(file, old->st_mode & 0777);
}

bool staged_is_protected(const char *path) {
  struct stat info;
  return stat(path, &info) == 0 && S_ISREG(info.st_mode) &&
         ((info.st_mode & 0222) == 0 || access(path, W_OK) != 0);
}

bool staged_open(struct staged *s, const char *path) {
  struct stat old;
  *s = (struct staged){.folder = AT_FDCWD, .file = -1};
  /* This also fails for a link that the kernel forbids this user to follow. */
  const bool exists = stat(path, &old) == 0;
  if (!exists && errno != ENOENT)
    return false;
  if (staged_is_protected(path)) { /* rename() asks only for the rights to the folder */
    errno = EACCES;
    return false;
  }
  s->target = staged_resolve(path);
  if (s->target == NULL || !create_temporary(s, 0666))
    return false;
  if (exists)
    copy_permissions(s->file, &old);
  return true;
}

bool staged_open_private(struct staged *s, int folder, const char *name) {
  *s = (struct staged){.target = strdup(name), .folder = folder, .file = -1};
  return s->target != NULL && create_temporary(s, 0600);
}

bool staged_commit(struct staged *s, bool durable) {
  const bool done = (!durable || system_sync(s->file) == 0) &&
                    renameat(s->folder, s->temporary, s->folder, s->target) == 0;
  if (done) {
    free(s->temporary);
    s->temporary = NULL;
  }
  char *name = done && durable ? sibling(s->target, ".") : NULL;
  const int folder = name == NULL ? -1 : openat(s->folder, name, O_RDONLY | O_CLOEXEC);
  free(name);
  if (folder >= 0) {
    (void)fsync(folder);
    close(folder);
  }
  staged_drop(s);
  return done;
}

void staged_drop(struct staged *s) {
  const int why = errno;
  if (s->target != NULL && s->file >= 0)
    close(s->file);
  if (s->temporary != NULL)
    unlinkat(s->folder, s->temporary, 0);
  free(s->temporary);
  free(s->target);
  *s = (struct staged){.file = -1};
  errno = why;
}
