/* pages.h - byte streams whose pages are in memory while they fit, and otherwise in one file.
 *
 * The pages of a freed stream are used again, so the file is as large as its peak use, and the
 * file system need not support holes.
 */
#ifndef CAIRN_STORE_RUNS_PAGES_H
#define CAIRN_STORE_RUNS_PAGES_H

#include "base/budget.h"
#include "base/disk.h"

struct stream_page {
  uint8_t *memory; /* NULL: it is in the file */
  uint64_t offset; /* its position in the file */
};

struct page_list {
  struct stream_page *at;
  uint64_t n, capacity;
};

/* The caller sets the first five members. */
struct pages {
  struct budget *budget;
  struct disk_file file; /* its disk may lack a folder; all pages are then in memory */
  size_t page_bytes;
  uint64_t quota;      /* bytes of pages in memory, beyond which the file is used */
  uint64_t full_quota; /* replaces `quota` once the file cannot grow */
  uint64_t in_memory;  /* bytes of those that streams have */
  struct page_list free_in_memory, free_in_file;
};

struct stream { /* all zero: empty */
  struct page_list pages;
  uint64_t size;
};

/* All streams must have been freed. */
void pages_close(struct pages *);

/* These return false if memory or the disk has failed. */
[[nodiscard]] bool stream_append(struct pages *, struct stream *, const void *, size_t bytes);
[[nodiscard]] bool stream_read(const struct pages *, const struct stream *, uint64_t offset,
                               void *, size_t bytes);
void stream_free(struct pages *, struct stream *);

#endif
