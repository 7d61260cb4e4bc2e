/* parents.c - encodes the breadth-first tree as a sequence of unary degrees.
 *
 * If states are numbered in order of discovery and expanded in that order, the parents of
 * states 0, 1, 2 … never decrease. Each state is then written as one zero for each step by
 * which its parent exceeds the previous state's, followed by a one. (Jacobson, "Space-efficient
 * static trees and graphs", 1989, calls this a level-order unary degree sequence.) For n states
 * there are n ones and at most n zeros. The parent of state i is the number of zeros before the
 * i-th one. A path is decoded from its last state backwards, so all of it costs one pass over
 * the bits.
 *
 * The few successor indices of 255 or more are in a separate list.
 */
#include "search/error/parents.h"

#include "base/array.h"

#include <stdint.h>
#include <string.h>

#define PARENTS_PAGE 4096u

enum { BITS, NTHS, FILES, SPILLED_BYTES = 16 * DISK_PAGE /* each array's, in memory */ };

void parents_init(struct parents *p, struct budget *budget) {
  *p = (struct parents){.budget = budget};
}

void parents_free(struct parents *p) {
  struct budget *budget = p->budget;
  if (p->bit)
    budget_unmap(budget, BUDGET_PARENTS, p->bit, p->capacity / 8);
  if (p->nth)
    budget_unmap(budget, BUDGET_PARENTS, p->nth, p->nth_capacity);
  array_free(budget, BUDGET_PARENTS, p->far, p->far_capacity * sizeof *p->far);
  for (uint32_t i = 0; p->spilled != NULL && i < FILES; i++)
    disk_close(&p->spilled[i].file);
  budget_free(budget, BUDGET_PARENTS, p->spilled, FILES * sizeof *p->spilled);
  parents_init(p, budget);
}

/* The next larger size, at least `least` bytes, in whole pages. */
static uint64_t next_size(uint64_t bytes, uint64_t least) {
  uint64_t next = bytes < 64 * PARENTS_PAGE ? 2 * bytes : bytes + bytes / 8;
  next = MAX_OF(least, next);
  uint64_t unit = next < 8 * BUDGET_HUGE ? PARENTS_PAGE : BUDGET_HUGE;
  return (next + unit - 1) / unit * unit;
}

/* Creates or resizes a mapping. NULL if the budget is exhausted. */
static void *resize(struct budget *budget, void *old, uint64_t bytes, uint64_t next) {
  return old ? budget_remap(budget, BUDGET_PARENTS, old, bytes, next, next >= BUDGET_HUGE)
             : budget_map(budget, BUDGET_PARENTS, next, false);
}

/* ---- spilling ---- */

/* Moves the whole pages among the `used` bytes of an array to its file. */
static bool flush(struct parents_file *f, void *array, uint64_t used) {
  const size_t bytes = used / DISK_PAGE * DISK_PAGE;
  if (bytes == 0)
    return true;
  if (!disk_append(&f->file, array, bytes))
    return false;
  const size_t rest = used - bytes + 1; /* the last byte of bits may be partly used */
  memmove(array, (uint8_t *)array + bytes, rest);
  memset((uint8_t *)array + rest, 0, bytes);
  return true;
}

static bool flush_both(struct parents *p) {
  const bool is_written =
      flush(&p->spilled[BITS], p->bit, (p->end - p->first_bit - (p->end > 0 ? 1 : 0)) / 8) &&
      flush(&p->spilled[NTHS], p->nth, p->n - p->first_nth - (p->n > 0 ? 1 : 0));
  p->first_bit = 8 * p->spilled[BITS].file.size;
  p->first_nth = p->spilled[NTHS].file.size;
  return is_written;
}

/* The capacity counts `per_byte` items to a byte. */
static void *shrink(struct budget *budget, void *array, uint64_t *capacity, uint32_t per_byte) {
  void *smaller = *capacity / per_byte <= SPILLED_BYTES
                      ? NULL
                      : resize(budget, array, *capacity / per_byte, SPILLED_BYTES);
  if (smaller == NULL)
    return array;
  *capacity = (uint64_t)SPILLED_BYTES * per_byte;
  return smaller;
}

bool parents_spill(struct parents *p, struct disk *disk) {
  p->spilled = budget_alloc(p->budget, BUDGET_PARENTS, FILES * sizeof *p->spilled);
  if (p->spilled == NULL)
    return false;
  p->spilled[BITS].file.disk = disk;
  p->spilled[NTHS].file.disk = disk;
  if (!flush_both(p))
    return false;
  p->bit = shrink(p->budget, p->bit, &p->capacity, 8);
  p->nth = shrink(p->budget, p->nth, &p->nth_capacity, 1);
  return true;
}

static const uint8_t *spilled_at(struct parents_file *f, uint64_t offset) {
  if (f->page_number != 1 + offset / DISK_PAGE)
    disk_read(&f->file, offset / DISK_PAGE * DISK_PAGE, f->page, DISK_PAGE);
  f->page_number = 1 + offset / DISK_PAGE;
  return f->page + offset % DISK_PAGE;
}

static uint64_t word_at(const struct parents *p, uint64_t i) {
  uint64_t word;
  if (i >= p->first_bit / 64)
    return p->bit[i - p->first_bit / 64];
  memcpy(&word, spilled_at(&p->spilled[BITS], i * sizeof word), sizeof word);
  return word;
}

/* ---- adding ---- */

/* Makes space for the bit at position `end`, and for one more byte of `nth`. */
bool parents_extend(struct parents *p, uint64_t end) {
  if (p->spilled != NULL)
    (void)flush_both(p); /* what the disk does not take stays in memory */
  if (end - p->first_bit >= p->capacity) {
    uint64_t size = next_size(p->capacity / 8, (end - p->first_bit) / 8 + 1);
    uint64_t *bit = resize(p->budget, p->bit, p->capacity / 8, size);
    if (!bit)
      return false;
    p->bit = bit;
    p->capacity = size * 8;
  }
  if (p->n - p->first_nth == p->nth_capacity) {
    uint64_t size = next_size(p->nth_capacity, PARENTS_PAGE);
    uint8_t *nth = resize(p->budget, p->nth, p->nth_capacity, size);
    if (!nth)
      return false;
    p->nth = nth;
    p->nth_capacity = size;
  }
  return true;
}

/* Records the successor index of the next state, if it is too large for its byte. */
bool parents_add_far(struct parents *p, uint32_t nth) {
  if (p->n_far == p->far_capacity) {
    struct parents_far *far =
        array_grow(p->budget, BUDGET_PARENTS, p->far, &p->far_capacity, sizeof *far);
    if (!far)
      return false;
    p->far = far;
  }
  p->far[p->n_far++] = (struct parents_far){p->n, nth};
  return true;
}

bool parents_add_initial(struct parents *p, uint32_t nth) {
  if (!parents_add(p, 0, nth))
    return false;
  p->initial = p->n;
  return true;
}

/* ---- reading ---- */

/* Every state then counts as an initial one, which no replay confirms. */
static bool is_lost(const struct parents *p) {
  return p->spilled != NULL && p->spilled->file.disk->has_lost_data;
}

/* A large index takes a binary search. */
static uint32_t nth_of(const struct parents *p, uint64_t id) {
  const uint8_t nth =
      id >= p->first_nth ? p->nth[id - p->first_nth] : *spilled_at(&p->spilled[NTHS], id);
  if (nth < 255)
    return nth;
  uint64_t low = 0, high = p->n_far;
  while (high - low > 1) {
    uint64_t middle = low + (high - low) / 2;
    if (p->far[middle].id <= id)
      low = middle;
    else
      high = middle;
  }
  return p->far[low].nth;
}

/* The cursor moves back to the word with the id-th one; c->ones counts the ones before that
 * word. The one's position minus id is the number of zeros before it. */
struct parents_step parents_get(const struct parents *p, struct parents_cursor *c,
                                uint64_t id) {
  struct parents_step step = {UINT64_MAX, nth_of(p, id)};
  if (id < p->initial)
    return step;
  if (!c->begun)
    *c = (struct parents_cursor){true, (p->end + 63) / 64, p->n};
  while (c->ones > id && !is_lost(p)) {
    c->word--;
    c->ones -= (uint64_t)__builtin_popcountll(word_at(p, c->word));
  }
  uint64_t word = word_at(p, c->word);
  if (is_lost(p))
    return step;
  for (uint64_t skip = id - c->ones; skip > 0; skip--)
    word &= word - 1;
  step.parent = c->word * 64 + (uint64_t)__builtin_ctzll(word) - id;
  return step;
}

struct parents_step parents_next(const struct parents *p, struct parents_walk *w) {
  uint64_t id = w->id++;
  struct parents_step step = {UINT64_MAX, nth_of(p, id)};
  uint64_t at = w->bit / 64, word = word_at(p, at) >> (w->bit % 64) << (w->bit % 64);
  while (word == 0 && !is_lost(p))
    word = word_at(p, ++at);
  if (is_lost(p))
    return step;
  uint64_t one = at * 64 + (uint64_t)__builtin_ctzll(word);
  w->bit = one + 1;
  if (id >= p->initial)
    step.parent = one - id;
  return step;
}

/* Allocates the arrays with the capacities from a checkpoint. */
static bool allocate(struct parents *p, uint64_t bits, uint64_t nth, uint64_t far) {
  const uint64_t most = UINT64_C(1) << 48;
  if (bits > most || nth > most || far > most || bits % 64 != 0)
    return false;
  if (bits > 0) {
    p->bit = resize(p->budget, NULL, 0, bits / 8);
    p->capacity = p->bit != NULL ? bits : 0;
  }
  if (nth > 0) {
    p->nth = resize(p->budget, NULL, 0, nth);
    p->nth_capacity = p->nth != NULL ? nth : 0;
  }
  if (far > 0) {
    p->far = array_resize(p->budget, BUDGET_PARENTS, NULL, 0, far * sizeof *p->far);
    p->far_capacity = p->far != NULL ? far : 0;
  }
  return p->capacity == bits && p->nth_capacity == nth && p->far_capacity == far;
}

bool parents_serialize(struct parents *p, struct sink *sink) {
  uint64_t bits = p->capacity, nth = p->nth_capacity, far = p->far_capacity;
  uint64_t *const number[] = {&p->n,     &p->initial, &p->last, &p->end,
                              &p->n_far, &bits,       &nth,     &far};
  sink_section(sink, "parents");
  for (uint32_t i = 0; i < COUNT_OF(number); i++)
    sink_pass(sink, number[i], sizeof *number[i]);
  if (p->end > bits || p->n > nth || p->n_far > far)
    sink_refuse(sink, "has more parents than there is room for");
  if (sink_is_reading(sink) && (!sink_is_ok(sink) || !allocate(p, bits, nth, far)))
    return false;
  sink_pass(sink, p->bit, (p->end + 63) / 64 * 8);
  sink_pass(sink, p->nth, p->n);
  sink_pass(sink, p->far, p->n_far * sizeof *p->far);
  return sink_is_ok(sink);
}
