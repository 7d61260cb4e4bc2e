/* spool.c - keeps lines in pages, with a direct-mapped cache. See spool.h. */
#include "cli/conform/spool.h"

#include "base/disk.h"
#include "base/exit_status.h"
#include "base/text.h"

#include <assert.h>
#include <string.h>

enum { PAGE_LINES = 256, PAGE_BYTES = 32 << 10 }; /* either fills a page */
enum { CACHED_PAGES = 64 };
/* So that an endless pipe does not fill the disk. */
static const uint64_t MAX_BYTES = UINT64_C(4) << 30;

struct page {
  uint32_t number;
  uint32_t start[PAGE_LINES]; /* each line's offset in `bytes` */
  struct text
      bytes; /* for each line its number and both texts; an empty original is the text */
};

struct spool {
  struct loaded *loaded;
  struct arena *arena;
  const char *log;
  struct disk disk;
  struct disk_file file;
  struct {
    struct page_place {
      uint32_t first, size; /* its first line, and the length of its `bytes` */
      uint64_t offset;      /* in the file */
    } *at;
    uint32_t n, capacity;
  } pages;
  uint32_t n_lines, n_written; /* the latter counts pages */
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
  s->disk = (struct disk){.folder = disk_default_folder(), .limit = MAX_BYTES};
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
    loaded_fail(s->loaded, EXIT_INCONCLUSIVE,
                "%s: its lines need more than 4 GiB; check a beginning of it", s->log);
  else if (s->loaded->status == 0)
    loaded_fail(s->loaded, EXIT_INCONCLUSIVE,
                "%s: cannot keep its lines in %s: %s; set TMPDIR to another folder", s->log,
                s->disk.folder, disk_error_text(&s->disk));
  arena_fail(s->arena);
}

static void write_next_page(struct spool *s) {
  const struct page *p = &s->cache[s->n_written % CACHED_PAGES];
  assert(p->number == s->n_written);
  s->pages.at[s->n_written++].offset = s->file.size;
  if (disk_append(&s->file, p->start, sizeof p->start))
    (void)disk_append(&s->file, p->bytes.at, p->bytes.length); /* the file keeps its error */
  check_disk(s);
}

static void begin_page(struct spool *s) {
  struct page *p = &s->cache[s->pages.n % CACHED_PAGES];
  if (s->pages.n >= CACHED_PAGES)
    write_next_page(s);
  p->number = s->pages.n;
  p->bytes.length = 0;
  ARENA_PUSH(s->arena, &s->pages)->first = s->n_lines;
}

static bool has_room(const struct spool *s) {
  if (s->pages.n == 0)
    return false;
  const struct page_place *last = &s->pages.at[s->pages.n - 1];
  return s->n_lines - last->first < PAGE_LINES && last->size < PAGE_BYTES;
}

void spool_add(struct spool *s, struct log_line line) {
  const char *original = strcmp(line.original, line.text) == 0 ? "" : line.original;
  if (!has_room(s))
    begin_page(s);
  struct page *p = &s->cache[(s->pages.n - 1) % CACHED_PAGES];
  struct page_place *place = &s->pages.at[p->number];
  p->start[s->n_lines++ - place->first] = place->size;
  text_add(&p->bytes, (const char *)&line.number, sizeof line.number);
  text_add(&p->bytes, line.text, strlen(line.text) + 1);
  text_add(&p->bytes, original, strlen(original) + 1);
  if (p->bytes.failed)
    arena_fail(s->arena);
  place->size = (uint32_t)p->bytes.length;
}

void spool_finish(struct spool *s) {
  while (s->n_written > 0 && s->n_written < s->pages.n)
    write_next_page(s);
}

static uint32_t page_of(const struct spool *s, uint32_t line) {
  uint32_t low = 0, high = s->pages.n;
  while (high - low > 1) {
    const uint32_t middle = low + (high - low) / 2;
    if (s->pages.at[middle].first <= line)
      low = middle;
    else
      high = middle;
  }
  return low;
}

struct log_line spool_get(struct spool *s, int32_t i) {
  assert((uint32_t)i < s->n_lines);
  const uint32_t number = page_of(s, (uint32_t)i);
  const struct page_place *place = &s->pages.at[number];
  struct page *p = &s->cache[number % CACHED_PAGES];
  if (p->number != number) {
    p->number = number;
    assert(place->size <= p->bytes.capacity); /* the page was built there */
    disk_read(&s->file, place->offset, p->start, sizeof p->start);
    disk_read(&s->file, place->offset + sizeof p->start, p->bytes.at, place->size);
  }
  check_disk(s);
  struct log_line line;
  const char *at = p->bytes.at + p->start[(uint32_t)i - place->first];
  memcpy(&line.number, at, sizeof line.number);
  line.text = at + sizeof line.number;
  line.original = line.text + strlen(line.text) + 1;
  if (*line.original == '\0')
    line.original = line.text;
  return line;
}
