/* file.c - whole files and temporary directories. See file.h.
 *
 * A write beyond the file size limit raises SIGXFSZ, which would end the process. The signal
 * goes to the writing thread, so that thread blocks it and discards it afterwards.
 */
#include "base/file.h"

#include <errno.h>
#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { OPEN_FOLDERS = 16 }; /* the descriptors that nftw() may use */

static bool write_all(int fd, const char *bytes, size_t n) {
  while (n > 0) {
    ssize_t done = write(fd, bytes, n);
    if (done < 0 && (errno == EINTR || errno == EAGAIN))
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

int64_t file_read_bytes(int fd, void *to, size_t n) {
  size_t done = 0;
  for (ssize_t got; done < n && (got = read(fd, (char *)to + done, n - done)) != 0;) {
    if (got < 0 && errno != EINTR)
      return -1;
    done += got < 0 ? 0 : (size_t)got;
  }
  return (int64_t)done;
}

bool file_read(int fd, size_t max_bytes, struct text *out) {
  char block[16384];
  int64_t got;
  for (; (got = file_read_bytes(fd, block, sizeof block)) > 0 && (size_t)got <= max_bytes;
       max_bytes -= (size_t)got)
    text_add(out, block, (size_t)got);
  return got == 0 && !out->failed;
}

bool file_make_folder(struct text *path) {
  const char *parent = getenv("TMPDIR");
  const size_t begin = path->length;
  text_printf(path, "%s/cairn-XXXXXX", parent != NULL && *parent == '/' ? parent : "/tmp");
  errno = ENOMEM;
  return !path->failed && mkdtemp(path->at + begin) != NULL;
}

/* Goes on after a failure, so that as much as possible is removed. */
static int remove_entry(const char *path, const struct stat *, int, struct FTW *) {
  remove(path);
  return 0;
}

void file_remove_folder(const char *path) {
  nftw(path, remove_entry, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS);
}
