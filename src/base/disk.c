/* disk.c - see disk.h. */
#include "base/disk.h"

#include "base/bits.h"
#include "base/system/system.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <xxhash.h>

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

const char *disk_error_text(const struct disk *d) {
  return d->error == DISK_DAMAGED    ? "a block is damaged"
         : d->error == DISK_AT_LIMIT ? "the limit of --disk is reached"
                                     : strerror(d->error);
}

/* The file has a name only for a moment. */
static bool create_file(struct disk_file *f) {
  struct disk *d = f->disk;
  char path[PATH_MAX];
  if (snprintf(path, sizeof path, "%s/cairn-XXXXXX", d->folder) >= (int)sizeof path)
    return fail(d, ENAMETOOLONG);
  f->fd = mkostemp(path, O_CLOEXEC);
  f->is_open = f->fd >= 0;
  return (f->is_open && unlink(path) == 0) || fail(d, errno);
}

/* A write beyond this size would raise a signal. */
static uint64_t max_file_bytes(void) {
  struct rlimit most;
  return getrlimit(RLIMIT_FSIZE, &most) == 0 ? most.rlim_cur : UINT64_MAX;
}

static bool open_file(struct disk_file *f) {
  struct disk *d = f->disk;
  struct statvfs space;
  if (!create_file(f) || fstatvfs(f->fd, &space) != 0)
    return fail(d, errno);
  const uint64_t share =
      (uint64_t)space.f_bavail * space.f_frsize / (d->parts > 0 ? d->parts : 1);
  if (d->limit == 0)
    d->limit = d->cap > 0 && d->cap < share / 2 ? d->cap : share / 2;
  d->room = MIN_OF(MIN_OF(d->limit, d->used + share), max_file_bytes());
  return true;
}

bool disk_probe(struct disk *disk) {
  struct disk_file file = {.disk = disk};
  const bool works = disk->folder != NULL && open_file(&file) &&
                     (disk->room == 0 || disk_write_raw(&file, 0, "", 1));
  disk_close(&file);
  return works;
}

uint64_t disk_checksum(const void *block, size_t bytes, uint64_t serial, uint64_t offset) {
  return XXH3_64bits_withSeed(block, bytes, serial * UINT64_C(0x9E3779B97F4A7C15) + offset);
}

/* ---- the bytes of a file ---- */

/* macOS refuses to transfer more than INT_MAX bytes in one call. */
static size_t portion(size_t bytes) {
  return MIN_OF(bytes, 1 << 30);
}

bool disk_extend(struct disk_file *f, size_t bytes) {
  struct disk *d = f->disk;
  if (d->error != 0 || (!f->is_open && !open_file(f)))
    return false;
  if (bytes > d->limit - d->used)
    return fail(d, DISK_AT_LIMIT);
  if (f->extent + bytes > max_file_bytes())
    return fail(d, EFBIG);
  f->extent += bytes;
  d->used += bytes;
  d->peak = MAX_OF(d->used, d->peak);
  return true;
}

bool disk_write_raw(const struct disk_file *f, uint64_t offset, const void *from,
                    size_t bytes) {
  for (size_t done = 0; done < bytes;) {
    const ssize_t n =
        pwrite(f->fd, (const char *)from + done, portion(bytes - done), (off_t)(offset + done));
    if (n == 0 || (n < 0 && errno != EINTR))
      return fail(f->disk, n == 0 ? ENOSPC : errno);
    done += (size_t)MAX_OF(n, 0);
  }
  return true;
}

bool disk_read_raw(const struct disk_file *f, uint64_t offset, void *to, size_t bytes) {
  for (size_t done = 0; done < bytes;) {
    const ssize_t n =
        pread(f->fd, (char *)to + done, portion(bytes - done), (off_t)(offset + done));
    if (n == 0 || (n < 0 && errno != EINTR)) {
      f->disk->has_lost_data = true;
      return fail(f->disk, n == 0 ? EIO : errno);
    }
    done += (size_t)MAX_OF(n, 0);
  }
  return true;
}

void disk_close(struct disk_file *f) {
  if (f->is_open) {
    close(f->fd);
    f->disk->used -= f->extent - f->discarded;
  }
  *f = (struct disk_file){0};
}

/* ---- data in checked blocks ---- */

/* A block is a page of the file. The last one may be partly filled, and its checksum is then
 * only in memory. So no byte of the file is written twice. */
enum { BLOCK_DATA = DISK_PAGE - sizeof(uint64_t) };

struct block {
  uint8_t data[BLOCK_DATA];
  uint64_t checksum;
};

/* The place in the file of the data at this offset. */
static uint64_t place_of(uint64_t offset) {
  return offset / BLOCK_DATA * DISK_PAGE + offset % BLOCK_DATA;
}

/* Reads and verifies the block that holds the data at this offset. */
static bool read_block(const struct disk_file *f, uint64_t offset, struct block *b) {
  const uint64_t start = offset - offset % BLOCK_DATA;
  const size_t n = MIN_OF(f->size - start, BLOCK_DATA);
  b->checksum = f->last_checksum;
  if (!disk_read_raw(f, place_of(start), b, n < BLOCK_DATA ? n : sizeof *b))
    return false;
  if (b->checksum == disk_checksum(b->data, n, 0, start))
    return true;
  disk_note_damage(f->disk);
  return false;
}

/* Writes the data after those of the file. `b` holds the last block, and gets the new one. */
static bool write_blocks(const struct disk_file *f, const uint8_t *from, size_t bytes,
                         struct block *b) {
  for (uint64_t offset = f->size, end = offset + bytes; offset < end;) {
    const size_t at = offset % BLOCK_DATA, n = MIN_OF(end - offset, BLOCK_DATA - at);
    memcpy(b->data + at, from + (offset - f->size), n);
    b->checksum = disk_checksum(b->data, at + n, 0, offset - at);
    if (!disk_write_raw(f, place_of(offset), (const uint8_t *)b + at,
                        place_of(offset + n) - place_of(offset)))
      return false;
    offset += n;
  }
  return true;
}

bool disk_append(struct disk_file *f, const void *from, size_t bytes) {
  const uint64_t more = place_of(f->size + bytes) - f->extent;
  struct block last = {.checksum = f->last_checksum};
  if (!disk_extend(f, more))
    return false;
  if ((f->size % BLOCK_DATA == 0 || read_block(f, f->size, &last)) &&
      write_blocks(f, from, bytes, &last)) {
    f->size += bytes;
    f->last_checksum = last.checksum;
    return true;
  }
  f->extent -= more;
  f->disk->used -= more;
  return false;
}

void disk_read(const struct disk_file *f, uint64_t offset, void *to, size_t bytes) {
  struct block b;
  assert(bytes == 0 || offset + bytes <= f->size);
  for (size_t done = 0; done < bytes;) {
    const size_t at = (offset + done) % BLOCK_DATA, n = MIN_OF(bytes - done, BLOCK_DATA - at);
    if (!read_block(f, offset + done, &b)) {
      memset(to, 0, bytes);
      return;
    }
    memcpy((uint8_t *)to + done, b.data + at, n);
    done += n;
  }
}

/* Where a file cannot have holes, its bytes go on counting. */
void disk_discard(struct disk_file *f, uint64_t offset) {
  const uint64_t bytes = place_of(offset) / DISCARD_BYTES * DISCARD_BYTES - f->discarded;
  if (bytes == 0 || !system_punch_hole(f->fd, f->discarded, bytes))
    return;
  f->discarded += bytes;
  f->disk->used -= bytes;
}
