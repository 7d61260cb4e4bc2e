/* disk.h - temporary files for what does not fit in memory, under one limit.
 *
 * The files have no names, so they vanish with the process, however it ends. All their data
 * are in blocks with checksums, which are verified whenever a block is read.
 */
#ifndef CAIRN_BASE_DISK_H
#define CAIRN_BASE_DISK_H

#include <stddef.h>
#include <stdint.h>

struct disk {
  const char *folder;
  uint64_t limit; /* bytes; 0: the default, half of the folder's free space */
  uint64_t parts; /* divides the default limit, unless it is 0 */
  uint64_t cap;   /* bounds the default limit, unless it is 0 */
  uint64_t room;  /* the limit, or less if the file system or `ulimit -f` allows less */
  uint64_t used, peak;
  int error;          /* the first errno, or one of those below; 0: none */
  bool has_lost_data; /* a read has failed */
  bool is_in_memory;  /* the folder is, and is therefore left out */
};

enum { DISK_AT_LIMIT = -1, DISK_DAMAGED = -2, DISK_PAGE = 4096 };

/* TMPDIR, or else /var/tmp, since /tmp is often in memory. */
const char *disk_default_folder(void);

/* Writes a file for a moment, which sets the limit and the room, or the error. False without a
 * folder. */
bool disk_probe(struct disk *);
/* Keeps the first error, but any other replaces DISK_AT_LIMIT. Ignores 0. */
void disk_note_error(struct disk *, int error);
/* Records that data were read which differ from those written. */
void disk_note_damage(struct disk *);
/* Describes the error, which must not be 0. */
const char *disk_error_text(const struct disk *);

/* The checksum of a block. It includes the block's place, which is an offset in the stream with
 * this serial number, so that no block passes for another. */
uint64_t disk_checksum(const void *, size_t bytes, uint64_t serial, uint64_t offset);

/* Starts as {disk}. */
struct disk_file {
  struct disk *disk;
  int fd;
  bool is_open;
  uint64_t size;              /* the bytes that were appended */
  uint64_t last_checksum;     /* covers the last block, until that is full */
  uint64_t extent, discarded; /* bytes of the file, and those at its start that take no space */
};

/* False after an error, or at the limit. The data are then unchanged. */
[[nodiscard]] bool disk_append(struct disk_file *, const void *, size_t bytes);
/* After an error or a wrong checksum, the bytes are zero and the disk has lost data. */
void disk_read(const struct disk_file *, uint64_t offset, void *, size_t bytes);
/* The data before this offset will not be read again. */
void disk_discard(struct disk_file *, uint64_t offset);
void disk_close(struct disk_file *);

/* In place of the first three, for a caller that lays out its own blocks and checks them. These
 * offsets are those of the file. disk_extend() only adds to its extent. */
bool disk_extend(struct disk_file *, size_t bytes);
bool disk_write_raw(const struct disk_file *, uint64_t offset, const void *, size_t bytes);
bool disk_read_raw(const struct disk_file *, uint64_t offset, void *, size_t bytes);

#endif
