/* pages.c - see pages.h. */
#include "store/runs/pages.h"

#include "base/array.h"
#include "base/bits.h"

#include <assert.h>
#include <string.h>

/* Narrow levels make many short streams. So this many free pages stay in memory, and the first
 * pages of streams may exceed the quota by this fraction. */
enum { KEPT_PAGES = 8, FIRST_PAGES_PART = 4 };

static bool reserve(const struct pages *p, struct page_list *list) {
  if (list->n < list->capacity)
    return true;
  struct stream_page *more =
      array_grow(p->budget, BUDGET_STORE, list->at, &list->capacity, sizeof *more);
  if (more != NULL)
    list->at = more;
  return more != NULL;
}

static void free_list(const struct pages *p, struct page_list *list) {
  array_free(p->budget, BUDGET_STORE, list->at, list->capacity * sizeof *list->at);
  *list = (struct page_list){0};
}

void pages_close(struct pages *p) {
  assert(p->in_memory == 0);
  for (uint64_t i = 0; i < p->free_in_memory.n; i++)
    array_free(p->budget, BUDGET_STORE, p->free_in_memory.at[i].memory, p->page_bytes);
  free_list(p, &p->free_in_memory);
  free_list(p, &p->free_in_file);
  disk_close(&p->file);
}

static bool take_from_memory(struct pages *p, struct stream_page *page) {
  if (p->free_in_memory.n > 0)
    *page = p->free_in_memory.at[--p->free_in_memory.n];
  else
    *page = (struct stream_page){
        .memory = array_resize(p->budget, BUDGET_STORE, NULL, 0, p->page_bytes)};
  p->in_memory += page->memory != NULL ? p->page_bytes : 0;
  return page->memory != NULL;
}

static bool take_from_file(struct pages *p, struct stream_page *page) {
  if (p->free_in_file.n > 0) {
    *page = p->free_in_file.at[--p->free_in_file.n];
    return true;
  }
  *page = (struct stream_page){.offset = p->file.extent};
  return disk_extend(&p->file, p->page_bytes);
}

static bool take_page(struct pages *p, bool is_first, struct stream_page *page) {
  if (p->file.disk->folder == NULL)
    return take_from_memory(p, page);
  const uint64_t quota = p->quota + (is_first ? p->quota / FIRST_PAGES_PART : 0);
  return (p->in_memory < quota && take_from_memory(p, page)) || take_from_file(p, page) ||
         (p->in_memory < p->full_quota && take_from_memory(p, page));
}

static bool add_page(struct pages *p, struct stream *s) {
  if (!reserve(p, &s->pages) || !take_page(p, s->size == 0, &s->pages.at[s->pages.n]))
    return false;
  s->pages.n++;
  return true;
}

/* For a page of the file that cannot be written. It has these bytes already. */
static bool move_to_memory(struct pages *p, struct stream_page *page, size_t bytes) {
  struct stream_page moved;
  if (!take_from_memory(p, &moved))
    return false;
  const uint64_t offset = page->offset;
  *page = moved;
  return disk_read_raw(&p->file, offset, page->memory, bytes);
}

bool stream_append(struct pages *p, struct stream *s, const void *from, size_t bytes) {
  for (size_t done = 0; done < bytes;) {
    if (s->size == s->pages.n * p->page_bytes && !add_page(p, s))
      return false;
    struct stream_page *page = &s->pages.at[s->pages.n - 1];
    const size_t at = s->size % p->page_bytes, n = MIN_OF(bytes - done, p->page_bytes - at);
    if (page->memory == NULL &&
        !disk_write_raw(&p->file, page->offset + at, (const uint8_t *)from + done, n) &&
        !move_to_memory(p, page, at))
      return false;
    if (page->memory != NULL)
      memcpy(page->memory + at, (const uint8_t *)from + done, n);
    s->size += n;
    done += n;
  }
  return true;
}

bool stream_read(const struct pages *p, const struct stream *s, uint64_t offset, void *to,
                 size_t bytes) {
  assert(offset + bytes <= s->size);
  for (size_t done = 0; done < bytes;) {
    const struct stream_page *page = &s->pages.at[(offset + done) / p->page_bytes];
    const size_t at = (offset + done) % p->page_bytes;
    const size_t n = MIN_OF(bytes - done, p->page_bytes - at);
    if (page->memory != NULL)
      memcpy((uint8_t *)to + done, page->memory + at, n);
    else if (!disk_read_raw(&p->file, page->offset + at, (uint8_t *)to + done, n))
      return false;
    done += n;
  }
  return !p->file.disk->has_lost_data;
}

/* A page of the file stays unused if there is no memory to list it. */
static void release(struct pages *p, struct stream_page page) {
  if (page.memory == NULL) {
    if (reserve(p, &p->free_in_file))
      p->free_in_file.at[p->free_in_file.n++] = page;
    return;
  }
  p->in_memory -= p->page_bytes;
  if (p->free_in_memory.n < KEPT_PAGES && reserve(p, &p->free_in_memory))
    p->free_in_memory.at[p->free_in_memory.n++] = page;
  else
    array_free(p->budget, BUDGET_STORE, page.memory, p->page_bytes);
}

/* Backwards, so that the next stream gets the pages in the same order. */
void stream_free(struct pages *p, struct stream *s) {
  while (s->pages.n > 0)
    release(p, s->pages.at[--s->pages.n]);
  free_list(p, &s->pages);
  s->size = 0;
}
