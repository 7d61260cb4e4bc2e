/* journal.c - a table from calls of embedded C to their answers. See journal.h.
 *
 * A call is identified by a 128-bit hash of its fragment, its process and its state. A full
 * journal keeps the earliest calls, which include the set-up of the model.
 */
#include "native/journal.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/hash_table.h"
#include "base/text.h"

#include <assert.h>
#include <string.h>
#include <xxhash.h>

enum {
  BUDGET_PART = 8,        /* the most that the entries take */
  REPLAY_BYTES = 8 << 20, /* if only a replay can follow */
  MAX_BYTES = 1 << 30
};

enum phase {
  UNUSED,    /* no search has begun, as in a simulation */
  RECORDING, /* the first search is under way, and every call runs */
  RETRACING, /* the first search follows a path again */
  RECALLING, /* the first search has ended */
  USELESS    /* the first search has ended in doubt */
};

struct entry {
  XXH128_hash_t key;
  uint32_t status;
  int32_t value;
  uint32_t first, n; /* the bytes of the row from the first that changed to the last */
  uint32_t at;       /* where they are in `bytes`; the message follows them */
  bool has_message;
};

struct journal {
  struct ts_external *external;
  struct budget *budget;
  enum phase phase;
  bool has_run; /* some fragment, before the first search */
  bool is_full;
  struct hash_table index;
  struct entry *entry;
  uint64_t capacity;
  struct text bytes;
  /* Of the call that is under way: */
  XXH128_hash_t key;
  uint8_t before[TS_MAX_BYTES];
};

static void journal_close(void *journal) {
  struct journal *j = journal;
  hash_table_free(j->budget, &j->index);
  array_free(j->budget, BUDGET_OTHER, j->entry, j->capacity * sizeof *j->entry);
  text_free(&j->bytes);
}

struct journal *journal_open(struct arena *arena, struct ts_external *external) {
  struct journal *j = ARENA_NEW(arena, struct journal);
  j->external = external;
  j->budget = arena_budget(arena);
  text_init(&j->bytes, j->budget, BUDGET_OTHER);
  arena_at_close(arena, journal_close, j);
  return j;
}

static const struct entry *find(const struct journal *j) {
  for (struct hash_probe p = hash_table_probe(&j->index, j->key.low64); hash_table_next(&p);)
    if (XXH128_isEqual(j->entry[p.number].key, j->key))
      return &j->entry[p.number];
  return NULL;
}

static void raise_doubt(struct journal *j, enum ts_doubt doubt) {
  if (doubt > j->external->doubt)
    j->external->doubt = doubt;
}

/* ---- calls ---- */

bool journal_recall(struct journal *j, struct journal_call *c) {
  assert(c->length <= TS_MAX_BYTES);
  if (j->phase == UNUSED) {
    j->has_run = true;
    return false;
  }
  j->key = XXH3_128bits_withSeed(c->row, c->length,
                                 bits_seed((uint64_t)c->fragment << 32 | c->self));
  if (j->phase == RECORDING) {
    memcpy(j->before, c->row, c->length);
    return false;
  }
  const struct entry *e = j->phase == USELESS ? NULL : find(j);
  if (e == NULL) {
    raise_doubt(j, TS_DOUBT_LATER_SEARCH);
    return false;
  }
  if (e->n > 0)
    memcpy(c->row + e->first, j->bytes.at + e->at, e->n);
  c->status = e->status;
  c->value = e->value;
  c->message = e->has_message ? j->bytes.at + e->at + e->n : NULL;
  return true;
}

/* Makes space for one more entry. False if the journal may not grow, or cannot. */
static bool reserve(struct journal *j) {
  const uint64_t used = j->index.n * sizeof *j->entry + j->bytes.length;
  if (used >= budget_limit(j->budget) / BUDGET_PART ||
      used >= (j->external->has_later_searches ? MAX_BYTES : REPLAY_BYTES))
    return false;
  if (j->index.n == j->capacity) {
    struct entry *grown =
        array_grow(j->budget, BUDGET_OTHER, j->entry, &j->capacity, sizeof *j->entry);
    if (grown == NULL)
      return false;
    j->entry = grown;
  }
  return hash_table_reserve(j->budget, &j->index);
}

static bool add(struct journal *j, const struct entry *e, const struct journal_call *c) {
  if (!reserve(j))
    return false;
  text_add(&j->bytes, (const char *)c->row + e->first, e->n);
  if (c->message != NULL)
    text_add(&j->bytes, c->message, strlen(c->message) + 1);
  if (j->bytes.failed)
    return false;
  j->entry[j->index.n] = *e;
  hash_table_insert(&j->index, e->key.low64, j->index.n);
  return true;
}

static struct entry entry_of(const struct journal *j, const struct journal_call *c) {
  uint32_t first = 0, end = c->length;
  while (end > 0 && c->row[end - 1] == j->before[end - 1])
    end--;
  while (first < end && c->row[first] == j->before[first])
    first++;
  return (struct entry){.key = j->key,
                        .status = c->status,
                        .value = c->value,
                        .first = first,
                        .n = end - first,
                        .at = (uint32_t)j->bytes.length,
                        .has_message = c->message != NULL};
}

void journal_record(struct journal *j, const struct journal_call *c) {
  if (j->phase != RECORDING || c->status == TS_FRAGMENT_STOPPED)
    return;
  const struct entry e = entry_of(j, c), *old = find(j);
  if (old == NULL)
    j->is_full = j->is_full || !add(j, &e, c);
  else if (old->status != e.status || old->value != e.value || old->first != e.first ||
           old->n != e.n ||
           (e.n > 0 && memcmp(j->bytes.at + old->at, c->row + e.first, e.n) != 0))
    raise_doubt(j, TS_DOUBT_TWO_ANSWERS);
}

/* ---- phases ---- */

static void begin_search(struct journal *j) {
  assert(j->phase != RECORDING && j->phase != RETRACING); /* such searches are never nested */
  j->external->doubt = j->external->doubt_of_load;
  if (j->has_run)
    raise_doubt(j, TS_DOUBT_EARLIER_RUN);
  if (j->phase == UNUSED)
    j->phase = RECORDING;
}

bool journal_intercept(struct journal *j, enum ts_memory_request request) {
  const bool is_first = j->phase == RECORDING || j->phase == RETRACING;
  const bool starts_again = request == TS_MEMORY_RESET && j->index.n > 0;
  if (request == TS_MEMORY_BEGIN)
    begin_search(j);
  else if (is_first && request == TS_MEMORY_END)
    j->phase = j->external->doubt == TS_DOUBT_NONE ? RECALLING : USELESS;
  else if (is_first && (request == TS_MEMORY_RETRACE || starts_again))
    j->phase = RETRACING;
  else if (is_first && request == TS_MEMORY_REWIND)
    j->phase = RECORDING;
  return j->phase != UNUSED && j->phase != USELESS;
}
