/* file.c - whole files and temporary directories. See file.h.
 *
 * A write beyond the file size limit raises SIGXFSZ, which would end the process. The signal
 * goes to the writing thread, so that thread blocks it and discards it afterwards.
 */
#include "native/compile/file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
  NAME_RESERVE = 32, /* bytes of a path that are kept for the name of the temporary folder */
  MAX_DEPTH = 8      /* bounds the nesting of the folders that are removed */
};

static bool write_all(int fd, const char *bytes, size_t n) {
  while (n > 0) {
    ssize_t done = write(fd, bytes, n);
    if (done < 0 && errno == EINTR)
      continue;
    if (done <= 0)
      return false;
    bytes += done;
    n -= (size_t)done;
  }
  return true;
}

bool file_write(int fd, const void *bytes, size_t n) {
  sigset_t limit, before, pending;
  sigemptyset(&limit);
  sigaddset(&limit, SIGXFSZ);
  pthread_sigmask(SIG_BLOCK, &limit, &before);
  sigpending(&pending);
  bool was_pending = sigismember(&pending, SIGXFSZ) == 1;
  bool done = write_all(fd, bytes, n);
  int error = errno;
  if (!done && !was_pending && sigpending(&pending) == 0 && sigismember(&pending, SIGXFSZ) == 1)
    sigwait(&limit, &(int){0});
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  errno = error;
  return done;
}

bool file_read(int fd, size_t max_bytes, struct text *out) {
  char block[16384];
  size_t total = 0;
  for (;;) {
    ssize_t got = read(fd, block, sizeof block);
    if (got < 0 && errno == EINTR)
      continue;
    if (got <= 0)
      return got == 0 && !out->failed;
    total += (size_t)got;
    if (total > max_bytes)
      return false;
    text_add(out, block, (size_t)got);
  }
}

bool file_make_folder(struct text *path) {
  const char *parent = getenv("TMPDIR");
  char name[4096];
  if (parent == NULL || parent[0] != '/' || strlen(parent) > sizeof name - NAME_RESERVE)
    parent = "/tmp";
  strcpy(name, parent);
  strcat(name, "/cairn-XXXXXX");
  if (mkdtemp(name) == NULL)
    return false;
  text_puts(path, name);
  if (path->failed)
    rmdir(name);
  return !path->failed;
}

/* `depth` bounds the descent: compilers do not nest their temporary files. */
static void remove_inside(int folder, int depth) {
  DIR *list = fdopendir(folder);
  if (list == NULL) {
    close(folder);
    return;
  }
  for (struct dirent *entry; (entry = readdir(list)) != NULL;) {
    if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0 ||
        unlinkat(dirfd(list), entry->d_name, 0) == 0 || depth == 0)
      continue;
    int inner =
        openat(dirfd(list), entry->d_name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (inner >= 0)
      remove_inside(inner, depth - 1);
    unlinkat(dirfd(list), entry->d_name, AT_REMOVEDIR);
  }
  closedir(list);
}

void file_remove_folder(const char *path) {
  int folder = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (folder >= 0)
    remove_inside(folder, MAX_DEPTH);
  rmdir(path);
}
