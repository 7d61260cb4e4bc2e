/* reader.c - see reader.h, and entry.h for the format.
 *
 * A lookup spends most of its time passing over smaller keys, and does not decode most of them.
 * If the current key first differs from the target at byte i, then so do the next ones that
 * change only later bytes.
 */
#include "store/runs/reader.h"

#include "store/runs/compression.h"

#include "base/bits.h"

struct reader {
  struct entry entry; /* the current one */
  /* The ordinal of the next entry; UINT64_MAX if a lookup has left `data` behind. */
  uint64_t ordinal;
  enum {
    READER_REWOUND,  /* the next key may be any */
    READER_IN_BLOCK, /* the current key is the first that is not below the last target */
    READER_AT_END    /* no key is */
  } lookup;
  uint64_t rank;                  /* in a lookup: the ordinal of the current key */
  const uint8_t *keys, *data;     /* where the next entry's key and data begin */
  struct run_position begin, end; /* delimit the block in `body`; equal if there is none */
  uint32_t key_bytes;
  struct key last; /* the block's last key */
  struct entry_parents parents;
  uint8_t *body;
  uint8_t key[]; /* the current key, the last one, and the body */
};

static size_t bytes_for(uint32_t max_key, size_t body_bytes) {
  return sizeof(struct reader) + 2 * (size_t)max_key + body_bytes + KEY_SLACK;
}

size_t reader_max_bytes(uint32_t max_key) {
  return bytes_for(max_key, blocks_max_body(max_key));
}

static bool open_reader(struct run *run) {
  struct blocks *b = run->blocks;
  run->reader_bytes = bytes_for(b->max_key, run->largest_body);
  struct reader *r = budget_alloc(b->pages.budget, BUDGET_STORE, run->reader_bytes);
  if (r == NULL)
    return blocks_fail(b);
  r->entry.key.at = r->key;
  r->last.at = r->key + b->max_key;
  r->body = r->key + 2 * (size_t)b->max_key;
  run->reader = r;
  return true;
}

/* Loads the block whose header was just read, unless the reader has it. */
static bool load_block(struct run *run, struct run_position at, const struct block_header *h) {
  struct blocks *b = run->blocks;
  struct reader *r = run->reader;
  if (r->begin.offset == at.offset && r->end.offset > at.offset)
    return true;
  r->end = r->begin;
  assert(h->body_bytes <= run->largest_body);
  if (!block_read_stored(b, run_place(run, at.offset), h) || !block_unpack(b, h, r->body))
    return false;
  key_copy(r->key + b->max_key, block_last_key(b, h));
  r->last.size = h->last_size;
  r->key_bytes = h->key_bytes;
  r->begin = at;
  r->end = (struct run_position){at.offset + block_bytes(h), at.ordinal + h->n};
  return true;
}

static inline void next_key(struct reader *r) {
  const uint8_t *at = r->keys;
  uint32_t changed = (uint32_t)varint_take(&at);
  if (changed == 0)
    changed = r->entry.key.size = (uint32_t)varint_take(&at);
  else
    changed--;
  key_copy(r->key + r->entry.key.size - changed, (struct key){at, changed});
  r->keys = at + changed;
}

/* ---- by ordinal ---- */

static bool load_by_ordinal(struct run *run, uint64_t ordinal) {
  const struct reader *r = run->reader;
  struct run_position at = ordinal == r->end.ordinal ? r->end : run_find_ordinal(run, ordinal);
  struct block_header h;
  while (block_read_header(run->blocks, run_place(run, at.offset), &h)) {
    if (ordinal < at.ordinal + h.n)
      return load_block(run, at, &h);
    at = (struct run_position){at.offset + block_bytes(&h), at.ordinal + h.n};
  }
  return false;
}

/* Goes to the start of the block that has this entry. */
static bool restart_block(struct run *run, uint64_t ordinal) {
  if (ordinal >= run->n || (run->reader == NULL && !open_reader(run)))
    return false;
  struct reader *r = run->reader;
  if ((ordinal < r->begin.ordinal || ordinal >= r->end.ordinal) &&
      !load_by_ordinal(run, ordinal))
    return false;
  r->ordinal = r->begin.ordinal;
  r->keys = r->body;
  r->data = r->body + r->key_bytes;
  if (run->data & ENTRY_LINK)
    memset(&r->parents, 0, sizeof r->parents);
  return true;
}

const struct entry *reader_get(struct run *run, uint64_t ordinal) {
  struct reader *r = run->reader;
  if (r == NULL || ordinal < r->ordinal || ordinal >= r->end.ordinal) {
    if (!restart_block(run, ordinal))
      return NULL;
    r = run->reader;
  }
  for (; r->ordinal <= ordinal; r->ordinal++) {
    next_key(r);
    if (run->data & ENTRY_FLAGS) {
      const uint8_t flags = *r->data++;
      r->entry.revisits = flags >> 1;
      r->entry.is_new = flags & 1;
    }
    if (run->data & ENTRY_LINK)
      r->entry.link = entry_take_link(&r->data, &r->parents);
  }
  return &r->entry;
}

/* ---- by key ---- */

/* Goes to the first key of the first block whose last key is not below the target. False if
 * there is no such block. */
static bool load_by_key(struct run *run, struct key target) {
  struct reader *r = run->reader;
  struct run_position at = run_find_key(run, target);
  struct block_header h;
  if (r->lookup == READER_IN_BLOCK && at.offset < r->end.offset)
    at = r->end;
  r->lookup = READER_AT_END;
  r->ordinal = UINT64_MAX;
  for (;; at = (struct run_position){at.offset + block_bytes(&h), at.ordinal + h.n}) {
    if (at.ordinal == run->n || !block_read_header(run->blocks, run_place(run, at.offset), &h))
      return false;
    if (key_compare(target, block_last_key(run->blocks, &h)) <= 0)
      break;
  }
  if (!load_block(run, at, &h))
    return false;
  r->lookup = READER_IN_BLOCK;
  r->rank = r->begin.ordinal;
  r->keys = r->body;
  next_key(r);
  return true;
}

/* Passes the keys that change fewer than `bytes` bytes. The current key is then valid only up
 * to those, which next_key() overwrites. */
static inline void skip_keys(struct reader *r, uint32_t bytes) {
  const uint32_t limit = MIN_OF(bytes, 0x7F); /* their varints are single bytes */
  const uint8_t *at = r->keys;
  uint64_t rank = r->rank;
  for (; *at - 1u < limit; rank++)
    at += *at;
  r->rank = rank;
  r->keys = at;
}

/* The block's last key must not be below the target, which ends the loop. */
static bool scan(struct reader *r, struct key target) {
  for (;; next_key(r), r->rank++) {
    const struct key key = r->entry.key;
    if (key.size > target.size)
      return false;
    if (key.size < target.size) {
      skip_keys(r, UINT32_MAX);
      continue;
    }
    const uint32_t common = key_common(key, target);
    if (common == key.size || key.at[common] > target.at[common])
      return common == key.size;
    skip_keys(r, key.size - common);
  }
}

bool reader_contains(struct run *run, struct key target) {
  if (run->reader == NULL && !open_reader(run))
    return false;
  struct reader *r = run->reader;
  if (r->lookup == READER_AT_END)
    return false;
  if (r->lookup == READER_IN_BLOCK) {
    const int order = key_compare(r->entry.key, target);
    if (order >= 0)
      return order == 0;
    if (key_compare(target, r->last) <= 0)
      return scan(r, target);
  }
  return load_by_key(run, target) && scan(r, target);
}

void reader_rewind(struct run *run) {
  if (run->reader != NULL)
    run->reader->lookup = READER_REWOUND;
}

uint64_t reader_rank(const struct run *run) {
  return run->reader->lookup == READER_AT_END ? run->n : run->reader->rank;
}
