/* patch.c - packs a successor by patching its packed parent. See patch.h.
 *
 * Most of a long row lies between the changed words, and is copied in runs of bytes. Words
 * beyond a state's end are zero and take no space, so a change of length needs no special case.
 */
#include "ts/patch.h"

#include "ts/pack_form.h"
#include "ts/words.h"

#include "base/bits.h"

/* Patching pays off from this many words on. A shorter row is packed in the time that copying
 * the runs would take. */
#define PATCH_MIN_WORDS 64u

struct patch {
  struct budget *budget;
  const struct pack *pack;
  const uint8_t *parent;                /* the packed parent */
  struct words_range part[WORDS_PARTS]; /* by bit of ts_edge.changed */
  struct ts_rows listed;                /* ts_shape.words */
  uint32_t at[];                        /* [words + 1]: the offset of each word in `parent` */
};

bool patch_is_long(const struct ts_shape *shape) {
  return ts_stride(shape) / 8 >= PATCH_MIN_WORDS;
}

bool patch_is_useful(const struct pack *p, const struct ts_shape *shape) {
  struct words_range part[WORDS_PARTS];
  return patch_is_long(shape) && pack_is_sparse(p) && words_of_parts(shape, p->words, part);
}

size_t patch_bytes(const struct pack *pack) {
  return sizeof(struct patch) + ((size_t)pack->words + 1) * sizeof(uint32_t);
}

struct patch *patch_open(const struct pack *pack, const struct ts_shape *shape,
                         struct budget *budget) {
  struct patch *patch = budget_alloc(budget, BUDGET_STORE, patch_bytes(pack));
  if (patch == NULL)
    return NULL;
  patch->budget = budget;
  patch->pack = pack;
  words_of_parts(shape, pack->words, patch->part);
  patch->listed = shape->words;
  return patch;
}

void patch_close(struct patch *patch) {
  if (patch != NULL)
    budget_free(patch->budget, BUDGET_STORE, patch, patch_bytes(patch->pack));
}

/* Finds the offset of each word in the packed parent. */
void patch_set_parent(struct patch *patch, const uint8_t *packed) {
  const struct pack *p = patch->pack;
  const uint8_t *bitmap = packed + p->header;
  uint32_t at = p->header + p->bitmap_bytes;
  patch->parent = packed;
  for (uint32_t i = 0; i < p->words; i++) {
    patch->at[i] = at;
    at += bitmap[i / 8] >> i % 8 & 1 ? p->word[i].bytes : 0;
  }
  patch->at[p->words] = at;
}

/* Packs a range of words to `out`, and updates their bits in the bitmap. Returns the new end of
 * the output. */
PACK_INLINE uint8_t *put_words(const struct pack *p, const uint8_t *row, struct words_range r,
                               uint8_t *bitmap, uint8_t *out, pack_extract_fn *word,
                               pack_bitmap_fn *find_nonzero) {
  enum { STEP = 56 }; /* this many bits fit into eight bytes at any bit offset */
  for (uint32_t from = r.from; from < r.to; from += STEP) {
    uint32_t n = MIN_OF(r.to - from, STEP);
    uint64_t nonzero = find_nonzero(row + 8 * (size_t)from, n),
             all = bits_load(bitmap + from / 8);
    all &= ~(bits_lowest(n) << from % 8);
    pack_store(bitmap + from / 8, all | nonzero << from % 8);
    for (; nonzero != 0; nonzero &= nonzero - 1) {
      uint32_t i = from + (uint32_t)__builtin_ctzll(nonzero);
      pack_store(out, word(p->word[i].mask, &p->moves[i], bits_load(row + 8 * (size_t)i)));
      out += p->word[i].bytes;
    }
  }
  return out;
}

/* The output so far: the words before `done` are packed, and end at `out`. */
struct patched {
  uint8_t *packed, *out;
  uint32_t done;
};

/* Copies the unchanged words before a range from the parent, and packs the range. */
PACK_INLINE void put_range(const struct patch *patch, const uint8_t *row, struct words_range r,
                           struct patched *to, pack_extract_fn *word,
                           pack_bitmap_fn *find_nonzero) {
  const struct pack *p = patch->pack;
  const uint32_t *at = patch->at;
  r.from = MAX_OF(r.from, to->done);
  if (r.from >= r.to)
    return;
  memcpy(to->out, patch->parent + at[to->done], at[r.from] - at[to->done]);
  to->out += at[r.from] - at[to->done];
  to->out = put_words(p, row, r, to->packed + p->header, to->out, word, find_nonzero);
  to->done = r.to;
}

/* Packs a successor and returns its packed size. The words to pack again are those listed for
 * its action, if the model has such lists, and otherwise those of the changed components. */
PACK_INLINE uint32_t patch_one(const struct patch *patch, const uint8_t *row,
                               const struct ts_edge *edge, uint8_t *packed,
                               pack_extract_fn *word, pack_bitmap_fn *find_nonzero) {
  const struct pack *p = patch->pack;
  const uint32_t *at = patch->at, *start = patch->listed.start, action = edge->event.action;
  struct patched to = {packed, packed + at[0], 0};
  memcpy(packed, patch->parent, at[0]);
  memcpy(packed, &edge->length, p->header);
  if (start != NULL)
    for (uint32_t i = start[action]; i < start[action + 1]; i++) {
      uint32_t one = patch->listed.item[i];
      put_range(patch, row, (struct words_range){one, one + 1}, &to, word, find_nonzero);
    }
  else
    for (uint64_t changed = edge->changed; changed != 0; changed &= changed - 1)
      put_range(patch, row, patch->part[__builtin_ctzll(changed)], &to, word, find_nonzero);
  memcpy(to.out, patch->parent + at[to.done], at[p->words] - at[to.done]);
  return (uint32_t)(to.out - packed) + at[p->words] - at[to.done];
}

static uint32_t patch_portable(const struct patch *patch, const uint8_t *row,
                               const struct ts_edge *edge, uint8_t *packed) {
  return patch_one(patch, row, edge, packed, pack_extract_portable, pack_bitmap_portable);
}

#ifdef PACK_BMI2
PACK_BMI2 static uint32_t patch_native(const struct patch *patch, const uint8_t *row,
                                       const struct ts_edge *edge, uint8_t *packed) {
  return patch_one(patch, row, edge, packed, pack_extract_native, pack_bitmap_native);
}
#else
#define patch_native patch_portable
#endif

uint32_t patch_row(const struct patch *patch, const uint8_t *row, const struct ts_edge *edge,
                   uint8_t *packed) {
  return (patch->pack->native ? patch_native : patch_portable)(patch, row, edge, packed);
}
