/* disk.h - temporary files for what does not fit in memory, under one limit.
 *
 * The files have no names, so they vanish with the process, however it ends.
 */
#ifndef CAIRN_BASE_DISK_H
#define CAIRN_BASE_DISK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct disk {
  const char *folder;
  uint64_t limit; /* bytes; 0 becomes half of the folder's free space, */
  uint64_t parts; /* divided by this, unless it is 0, */
  uint64_t cap;   /* and at most this, likewise */
  uint64_t used, peak;
  int error;          /* the first errno, or one of those below; 0: none */
  bool has_lost_data; /* a read has failed */
  bool is_in_memory;  /* the folder is, and is therefore left out */
};

enum { DISK_AT_LIMIT = -1, DISK_DAMAGED = -2, DISK_PAGE = 4096 };

/* TMPDIR, or else /var/tmp, since /tmp is often in memory. */
const char *disk_default_folder(void);

/* Makes a file for a moment, which sets the limit or the error. False without a folder. */
bool disk_probe(struct disk *);
/* Keeps the first error, but any other replaces DISK_AT_LIMIT. Ignores 0. */
void disk_note_error(struct disk *, int error);
/* Records that data were read which differ from those written. */
void disk_note_damage(struct disk *);

/* Starts as {disk}. */
struct disk_file {
  struct disk *disk;
  int fd;
  bool is_open;
  uint64_t size, discarded; /* bytes, and those at its start that take no space */
};

/* False after an error, or at the limit. The size then stays. */
bool disk_append(struct disk_file *, const void *, size_t bytes);
/* The same in two steps: disk_extend() only counts more bytes as part of the file. */
bool disk_extend(struct disk_file *, size_t bytes);
bool disk_write(const struct disk_file *, uint64_t offset, const void *, size_t bytes);
/* After an error, the bytes are zero. */
void disk_read(const struct disk_file *, uint64_t offset, void *, size_t bytes);
/* The bytes before this offset will not be read again. */
void disk_discard(struct disk_file *, uint64_t offset);
void disk_close(struct disk_file *);

#endif
