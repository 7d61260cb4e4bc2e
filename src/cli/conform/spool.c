/* spool.c - keeps lines in pages, with a direct-mapped cache. See spool.h. */
#include "cli/conform/spool.h"

#include "base/disk.h"
#include "base/text.h"

#include <assert.h>
#include <string.h>

enum { PAGE_LINES = 256, CACHED_PAGES = 64 };
/* So that an endless pipe does not fill the disk. */
static const uint64_t MAX_BYTES = UINT64_C(4) << 30;

struct page {
  uint32_t number;
  uint32_t start[PAGE_LINES]; /* of each line in `bytes` */
  struct text bytes;          /* for each line its number and both texts */
};

struct spool {
  struct loaded *loaded;
  struct arena *arena;
  const char *log;
  struct disk disk;
  struct disk_file file;
  struct {
    uint64_t *at; /* the end of each page in the file */
    uint32_t n, capacity;
  } written;
  uint32_t n_lines;
  struct page cache[CACHED_PAGES];
};

static void close_spool(void *spool) {
  struct spool *s = spool;
  disk_close(&s->file);
  for (uint32_t i = 0; i < CACHED_PAGES; i++)
    text_free(&s->cache[i].bytes);
}

struct spool *spool_open(struct loaded *l, struct arena *arena, const char *log) {
  struct spool *s = ARENA_NEW(arena, struct spool);
  s->loaded = l;
  s->arena = arena;
  s->log = log;
  s->disk = (struct disk){disk_default_folder(), .limit = MAX_BYTES};
  s->file.disk = &s->disk;
  for (uint32_t i = 0; i < CACHED_PAGES; i++)
    text_init(&s->cache[i].bytes, l->budget, BUDGET_OTHER);
  arena_at_close(arena, close_spool, s);
  return s;
}

static void check_disk(const struct spool *s) {
  if (s->disk.error == 0)
    return;
  if (s->disk.error == DISK_AT_LIMIT)
    loaded_fail(s->loaded, 3, "%s: its lines need more than 4 GiB; check a beginning of it",
                s->log);
  else if (s->loaded->status == 0)
    loaded_fail(s->loaded, 3,
                "%s: cannot keep its lines in %s: %s; set TMPDIR to another folder", s->log,
                s->disk.folder, strerror(s->disk.error));
  arena_fail(s->arena);
}

static void write_next_page(struct spool *s) {
  const struct page *p = &s->cache[s->written.n % CACHED_PAGES];
  assert(p->number == s->written.n);
  if (disk_append(&s->file, p->start, sizeof p->start))
    disk_append(&s->file, p->bytes.at, p->bytes.length);
  check_disk(s);
  *ARENA_PUSH(s->arena, &s->written) = s->file.size;
}

void spool_add(struct spool *s, struct log_line line) {
  const uint32_t number = s->n_lines / PAGE_LINES;
  struct page *p = &s->cache[number % CACHED_PAGES];
  if (p->number != number && number >= CACHED_PAGES) {
    write_next_page(s);
    p->bytes.length = 0;
  }
  p->number = number;
  p->start[s->n_lines++ % PAGE_LINES] = (uint32_t)p->bytes.length;
  text_add(&p->bytes, (const char *)&line.number, sizeof line.number);
  text_add(&p->bytes, line.text, strlen(line.text) + 1);
  text_add(&p->bytes, line.original, strlen(line.original) + 1);
  if (p->bytes.failed || (uint64_t)p->bytes.length >> 32 != 0)
    arena_fail(s->arena);
}

void spool_finish(struct spool *s) {
  while (s->written.n > 0 && s->written.n * PAGE_LINES < s->n_lines)
    write_next_page(s);
}

struct log_line spool_get(struct spool *s, int32_t i) {
  assert((uint32_t)i < s->n_lines);
  const uint32_t number = (uint32_t)i / PAGE_LINES;
  struct page *p = &s->cache[number % CACHED_PAGES];
  if (p->number != number) {
    const uint64_t begin = number == 0 ? 0 : s->written.at[number - 1];
    p->number = number;
    p->bytes.length = (size_t)(s->written.at[number] - begin) - sizeof p->start;
    assert(p->bytes.length <= p->bytes.capacity); /* the page was built there */
    disk_read(&s->file, begin, p->start, sizeof p->start);
    disk_read(&s->file, begin + sizeof p->start, p->bytes.at, p->bytes.length);
  }
  check_disk(s);
  struct log_line line;
  const char *at = p->bytes.at + p->start[i % PAGE_LINES];
  memcpy(&line.number, at, sizeof line.number);
  line.text = at + sizeof line.number;
  line.original = line.text + strlen(line.text) + 1;
  return line;
}
