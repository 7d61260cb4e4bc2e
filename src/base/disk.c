/* disk.c - see disk.h. */
#include "base/disk.h"

#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { DISCARD_BYTES = 1 << 18 }; /* are given back at once */

const char *disk_default_folder(void) {
  const char *folder = getenv("TMPDIR");
  return folder != NULL && *folder != '\0' ? folder : "/var/tmp";
}

void disk_note_error(struct disk *d, int error) {
  if (error != 0 && (d->error == 0 || d->error == DISK_AT_LIMIT))
    d->error = error;
}

static bool fail(struct disk *d, int error) {
  disk_note_error(d, error);
  return false;
}

void disk_note_damage(struct disk *d) {
  fail(d, DISK_DAMAGED);
  d->has_lost_data = true;
}

/* Where a file must have a name at first, it has that only for a moment. */
static bool create_file(struct disk_file *f) {
  struct disk *d = f->disk;
  char path[PATH_MAX];
  f->fd = system_unnamed_file(d->folder);
  f->is_open = f->fd >= 0;
  if (f->is_open)
    return true;
  if (snprintf(path, sizeof path, "%s/cairn-XXXXXX", d->folder) >= (int)sizeof path)
    return fail(d, ENAMETOOLONG);
  f->fd = mkostemp(path, O_CLOEXEC);
  f->is_open = f->fd >= 0;
  return (f->is_open && unlink(path) == 0) || fail(d, errno);
}

static bool open_file(struct disk_file *f) {
  struct disk *d = f->disk;
  struct statvfs space;
  if (!create_file(f) || fstatvfs(f->fd, &space) != 0)
    return fail(d, errno);
  const uint64_t share =
      (uint64_t)space.f_bavail * space.f_frsize / 2 / (d->parts > 0 ? d->parts : 1);
  if (d->limit == 0)
    d->limit = d->cap > 0 && d->cap < share ? d->cap : share;
  return true;
}

bool disk_probe(struct disk *disk) {
  struct disk_file file = {.disk = disk};
  const bool works = disk->folder != NULL && open_file(&file);
  disk_close(&file);
  return works;
}

/* macOS refuses to transfer more than INT_MAX bytes in one call. */
static size_t portion(size_t bytes) {
  return bytes < 1 << 30 ? bytes : 1 << 30;
}

bool disk_extend(struct disk_file *f, size_t bytes) {
  struct disk *d = f->disk;
  if (d->error != 0 || (!f->is_open && !open_file(f)))
    return false;
  if (bytes > d->limit - d->used)
    return fail(d, DISK_AT_LIMIT);
  struct rlimit most; /* a write beyond it would raise a signal */
  if (getrlimit(RLIMIT_FSIZE, &most) == 0 && f->size + bytes > most.rlim_cur)
    return fail(d, EFBIG);
  f->size += bytes;
  d->used += bytes;
  d->peak = d->used > d->peak ? d->used : d->peak;
  return true;
}

bool disk_write(const struct disk_file *f, uint64_t offset, const void *from, size_t bytes) {
  for (size_t done = 0; done < bytes;) {
    const ssize_t n =
        pwrite(f->fd, (const char *)from + done, portion(bytes - done), (off_t)(offset + done));
    if (n == 0 || (n < 0 && errno != EINTR))
      return fail(f->disk, n == 0 ? ENOSPC : errno);
    done += n > 0 ? (size_t)n : 0;
  }
  return true;
}

bool disk_append(struct disk_file *f, const void *from, size_t bytes) {
  if (!disk_extend(f, bytes))
    return false;
  if (disk_write(f, f->size - bytes, from, bytes))
    return true;
  f->size -= bytes;
  f->disk->used -= bytes;
  return false;
}

void disk_read(const struct disk_file *f, uint64_t offset, void *to, size_t bytes) {
  for (size_t done = 0; done < bytes;) {
    const ssize_t n =
        pread(f->fd, (char *)to + done, portion(bytes - done), (off_t)(offset + done));
    if (n == 0 || (n < 0 && errno != EINTR)) {
      fail(f->disk, n == 0 ? EIO : errno);
      f->disk->has_lost_data = true;
      memset(to, 0, bytes);
      return;
    }
    done += n > 0 ? (size_t)n : 0;
  }
}

/* Where a file cannot have holes, its bytes go on counting. */
void disk_discard(struct disk_file *f, uint64_t offset) {
  const uint64_t bytes = offset / DISCARD_BYTES * DISCARD_BYTES - f->discarded;
  if (bytes == 0 || !system_punch_hole(f->fd, f->discarded, bytes))
    return;
  f->discarded += bytes;
  f->disk->used -= bytes;
}

void disk_close(struct disk_file *f) {
  if (f->is_open) {
    close(f->fd);
    f->disk->used -= f->size - f->discarded;
  }
  *f = (struct disk_file){0};
}
