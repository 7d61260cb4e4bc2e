/* sort.c - see sort.h.
 *
 * Each item caches a word of its key, so that the keys themselves are seldom read. The items
 * are distributed by the highest bits in which those words differ (American flag sort: McIlroy,
 * Bostic and McIlroy, 1993). Items whose words are equal get their next ones.
 */
#include "store/runs/sort.h"

#include "base/bits.h"

enum { DIGIT_BITS = 8, DIGITS = 1 << DIGIT_BITS, FEW_ITEMS = 32 };

/* Items that agree in all before their words. */
struct range {
  struct sort_item *item;
  size_t n;
  uint32_t next; /* the byte of the keys that follows the words; 0: these are the sizes */
};

static inline bool is_before(struct sort_item a, struct sort_item b, const uint8_t *base) {
  if (a.word != b.word)
    return a.word < b.word;
  return key_compare((struct key){base + a.at, a.size}, (struct key){base + b.at, b.size}) < 0;
}

static void sort_by_insertion(struct range r, const uint8_t *base) {
  for (size_t i = 1; i < r.n; i++) {
    const struct sort_item item = r.item[i];
    size_t k = i;
    for (; k > 0 && is_before(item, r.item[k - 1], base); k--)
      r.item[k] = r.item[k - 1];
    r.item[k] = item;
  }
}

/* The keys have one size. False if they have ended. */
static bool load_words(struct range *r, const uint8_t *base) {
  if (r->next >= r->item->size)
    return false;
  const uint32_t excess = 8 - MIN_OF(r->item->size - r->next, 8);
  for (size_t i = 0; i < r->n; i++)
    r->item[i].word = key_word(base + r->item[i].at + r->next) >> 8 * excess;
  r->next += 8;
  return true;
}

/* Groups the items by the digit at `shift`, and sets the end of each group. */
static void distribute(struct range r, uint32_t shift, uint32_t end[DIGITS]) {
  uint32_t next[DIGITS], sum = 0;
  memset(end, 0, DIGITS * sizeof *end);
  for (size_t i = 0; i < r.n; i++)
    end[r.item[i].word >> shift & (DIGITS - 1)]++;
  for (uint32_t d = 0; d < DIGITS; d++) {
    next[d] = sum;
    end[d] = sum += end[d];
  }
  /* Each swap puts one item in its place, and does not wait for the previous one. */
  for (uint32_t d = 0; d < DIGITS; d++)
    while (next[d] < end[d])
      for (uint32_t i = next[d]; i < end[d]; i++) {
        const struct sort_item item = r.item[i];
        struct sort_item *place = &r.item[next[item.word >> shift & (DIGITS - 1)]++];
        r.item[i] = *place;
        *place = item;
      }
}

/* The loop goes on with the largest group, which bounds the recursion by log n. */
static void sort_range(struct range r, const uint8_t *base) {
  while (r.n > FEW_ITEMS) {
    uint64_t varying = 0;
    for (size_t i = 1; i < r.n; i++)
      varying |= r.item[i].word ^ r.item[0].word;
    if (varying == 0) {
      if (!load_words(&r, base))
        return;
      continue;
    }
    const uint32_t bits = 64 - (uint32_t)__builtin_clzll(varying);
    uint32_t end[DIGITS];
    struct range largest = {r.item, 0, r.next};
    distribute(r, bits - MIN_OF(bits, DIGIT_BITS), end);
    for (uint32_t d = 0, begin = 0; begin < r.n; begin = end[d++]) {
      const struct range group = {r.item + begin, end[d] - begin, r.next};
      if (group.n > 1)
        sort_range(group.n > largest.n ? largest : group, base);
      if (group.n > largest.n)
        largest = group;
    }
    r = largest;
  }
  sort_by_insertion(r, base);
}

void sort_keys(struct sort_item *item, size_t n, const uint8_t *base) {
  for (size_t i = 0; i < n; i++)
    item[i].word = item[i].size;
  sort_range((struct range){item, n, 0}, base);
}
