/* pipes.c - keeps the copies in one file without a name. See pipes.h.
 *
 * The file is a sequence of entries, each followed by its text. A process holds the file's lock
 * while it reads an input. It writes the entry first, so that if it fails halfway, no other
 * process takes the rest of the input for the whole.
 */
#include "base/pipes.h"

#include "base/clock.h"
#include "base/disk.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

/* The file's descriptor is above those that a user might name by mistake, as in /dev/fd/3. */
enum { LOWEST_DESCRIPTOR = 100, POLL_MS = 5 };

struct entry {
  uint64_t device, inode, length;
  uint64_t is_whole;
};

static struct {
  pid_t owner;    /* 0: no copies are kept */
  int file;       /* -1: none */
  bool lacks_one; /* the owner has read a pipe without copying it */
} copies;

static const char no_copy[] =
    "it is a pipe that several checks read, and no copy could be kept: name a file, "
    "or set TMPDIR to a folder with free space";

void pipes_keep_copies(void) {
  struct disk disk = {.folder = disk_default_folder()};
  struct disk_file on_disk = {.disk = &disk};
  copies.owner = getpid();
  copies.file = disk_extend(&on_disk, 0) ? on_disk.fd : -1;
  const int moved = fcntl(copies.file, F_DUPFD_CLOEXEC, LOWEST_DESCRIPTOR);
  if (moved >= 0) {
    close(copies.file);
    copies.file = moved;
  }
}

/* False after a request to stop, or if the file cannot be locked. */
static bool lock(void) {
  while (fcntl(copies.file, F_SETLK, &(struct flock){.l_type = F_WRLCK}) != 0) {
    if ((errno != EACCES && errno != EAGAIN) || clock_stop_requested())
      return false;
    poll(NULL, 0, POLL_MS);
  }
  return true;
}

static void unlock(void *) {
  fcntl(copies.file, F_SETLK, &(struct flock){.l_type = F_UNLCK});
}

static bool get(uint64_t offset, void *to, size_t n) {
  return pread(copies.file, to, n, (off_t)offset) == (ssize_t)n;
}

static bool put(uint64_t offset, const void *from, size_t n) {
  return pwrite(copies.file, from, n, (off_t)offset) == (ssize_t)n;
}

/* Sets the offset of the input's entry, or else returns false and sets that for a new one. */
static bool find(const struct input *in, struct entry *e, uint64_t *offset) {
  for (*offset = 0; get(*offset, e, sizeof *e); *offset += sizeof *e + e->length)
    if (e->device == in->device && e->inode == in->inode)
      return true;
  return false;
}

static bool load(struct arena *arena, const struct entry *e, uint64_t offset,
                 struct clean_text *t) {
  *t = (struct clean_text){arena_alloc(arena, (size_t)e->length + 2), (size_t)e->length};
  return e->is_whole != 0 && get(offset + sizeof *e, t->at, t->length);
}

/* The length comes first, so that later entries are found even if the text is not written. */
static void save(struct entry *e, uint64_t offset, const struct clean_text *t) {
  e->length = t->length;
  if (put(offset, e, sizeof *e) && put(offset + sizeof *e, t->at, t->length)) {
    e->is_whole = 1;
    (void)put(offset, e, sizeof *e);
  }
}

const char *pipes_read(struct arena *arena, struct input *in, struct clean_text *t,
                       const char *(*read_all)(struct arena *, struct input *,
                                               struct clean_text *)) {
  if (copies.owner == 0)
    return read_all(arena, in, t);
  struct entry known, own = {.device = in->device, .inode = in->inode};
  uint64_t offset = 0;
  const char *why = no_copy;
  arena_at_close(arena, unlock, NULL); /* in case of a jump to the guard */
  const bool is_locked = lock();
  if (is_locked && find(in, &known, &offset)) {
    why = load(arena, &known, offset, t) ? NULL : no_copy;
  } else if (is_locked && put(offset, &own, sizeof own)) {
    why = read_all(arena, in, t);
    if (why == NULL)
      save(&own, offset, t);
  } else if (getpid() == copies.owner) { /* a single check needs no copy */
    why = read_all(arena, in, t);
    if (why == NULL && t->length == 0 && copies.lacks_one) /* it has been drained */
      why = no_copy;
    copies.lacks_one = true;
  }
  unlock(NULL);
  return why;
}
