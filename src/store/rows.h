/* rows.h - a batch of successors with the data that the model, search and store exchange.
 *
 * A row is an unpacked state; the batch also holds the edge that led to it. Index i refers to
 * row i in every array. Each array has one writer: the model fills the batch, the main loop the
 * hashes and parents, the store ref and answer, and the search number and pred. Arrays that
 * nothing will read may be NULL; store.h says what a store reads.
 *
 * parent and ref are the store's refs. number and pred are the search's state numbers: the rank
 * in discovery order, or a node of the search tree.
 */
#ifndef CAIRN_STORE_ROWS_H
#define CAIRN_STORE_ROWS_H

#include "ts/codec.h"
#include "ts/hash.h"
#include "ts/ts.h"

#include "base/budget.h"
#include "base/sink.h"

#include <assert.h>
#include <string.h>

struct rows;

/* A hook that put() may call for rows [from, to) when it has answered those that match stored
 * states, and has inserted none of the others yet. Earlier rows of the same put() may have been
 * inserted, and can be among the states matched. The hook may remove states from the store. It
 * sets ref to STORE_NONE for the rows that it has dealt with, and `notified` to `to`: if put()
 * then runs out of memory at an earlier row, those rows must not be put again. */
struct rows_match_hook {
  void (*notify)(void *context, struct rows *, uint32_t from, uint32_t to); /* may be NULL */
  void *context;
  uint32_t notified;
};

struct rows {
  struct ts_batch batch;
  uint64_t *raw, *hash; /* the row's hash before and after hash_finish() */
  uint64_t *parent;     /* the ref of the predecessor; STORE_NONE for an initial state */
  uint64_t *ref;        /* filled by the lookup, like answer */
  uint64_t *number;
  uint64_t *pred;  /* the number of the predecessor; STORE_NONE for an initial state */
  uint8_t *answer; /* an enum store_answer */
  /* parent[i] is the current store's ref of a stored state, or STORE_NONE, and the edges say
   * what changed since. If false, a store must not read parent. */
  bool has_parents;
  struct rows_match_hook on_match;
  /* If not NULL, a row whose edge has length 0 is not filled in, and is given by encoded[i]
   * instead. Only a store with STORE_ENCODES and the same codec accepts that. */
  struct codec_state *encoded;
  size_t bytes; /* size of the block that holds all arrays; 0 if they are borrowed */
};

size_t rows_bytes(const struct ts_shape *, uint32_t capacity);
/* Allocates `capacity` rows from BUDGET_OPEN. False if the budget is exhausted. */
[[nodiscard]] bool rows_open(struct rows *, const struct ts_shape *, struct budget *,
                             uint32_t capacity);
void rows_close(struct rows *, struct budget *);

/* Gives a batch the coverage arrays, counters and tick of another. */
static inline void rows_share_observers(struct rows *rows, const struct rows *other) {
  struct ts_batch batch = other->batch;
  batch.edge = rows->batch.edge;
  batch.rows = rows->batch.rows;
  batch.n = 0;
  batch.capacity = rows->batch.capacity;
  rows->batch = batch;
}

/* Saves the current rows, or loads them into rows of the same shape and capacity. */
void rows_serialize(struct rows *, struct sink *);

/* For stores: calls the match hook, if there is one, for rows [from, to). */
static inline void rows_notify_matches(struct rows *rows, uint32_t from, uint32_t to) {
  if (rows->on_match.notify != NULL)
    rows->on_match.notify(rows->on_match.context, rows, from, to);
}

static inline uint8_t *rows_at(const struct rows *rows, uint32_t i) {
  return rows->batch.rows + i * rows->batch.stride;
}

static inline bool rows_is_encoded(const struct rows *rows, uint32_t i) {
  return rows->encoded != NULL && rows->batch.edge[i].length == 0;
}

/* Fills in row i, if it is only given by its encoding. */
static inline void rows_decode(struct rows *rows, uint32_t i, struct codec *codec) {
  if (rows_is_encoded(rows, i))
    rows->batch.edge[i].length = codec_decode(codec, rows->encoded[i], rows_at(rows, i));
}

/* Copies row `from`, with its edge and hashes, over row `to`. */
static inline void rows_move(struct rows *rows, uint32_t to, uint32_t from) {
  if (to == from)
    return;
  assert(to < rows->batch.capacity && from < rows->batch.capacity);
  memcpy(rows_at(rows, to), rows_at(rows, from), rows->batch.stride);
  rows->batch.edge[to] = rows->batch.edge[from];
  rows->raw[to] = rows->raw[from];
  rows->hash[to] = rows->hash[from];
}

/* Exchanges two rows with their edges and hashes; `spare` is a buffer for one row. */
static inline void rows_swap(struct rows *rows, uint32_t a, uint32_t b, uint8_t *spare) {
  const struct ts_edge edge = rows->batch.edge[a];
  const uint64_t raw = rows->raw[a], hash = rows->hash[a];
  memcpy(spare, rows_at(rows, a), rows->batch.stride);
  rows_move(rows, a, b);
  memcpy(rows_at(rows, b), spare, rows->batch.stride);
  rows->batch.edge[b] = edge;
  rows->raw[b] = raw;
  rows->hash[b] = hash;
}

/* Makes the batch hold just a copy of this state, whose hash_raw() is `raw`. */
static inline void rows_set(struct rows *rows, const uint8_t *row, uint32_t length,
                            uint64_t raw) {
  assert(length <= rows->batch.stride);
  memcpy(rows_at(rows, 0), row, rows->batch.stride);
  rows->batch.n = 1;
  rows->batch.edge[0] = (struct ts_edge){.length = length};
  rows->raw[0] = raw;
  rows->hash[0] = hash_finish(raw);
}

/* A good number of rows per batch: enough to hide memory latency, and few enough to stay in the
 * fastest caches. */
uint32_t rows_batch_size(const struct ts_shape *);
/* The number of events per state to allocate rows for: the shape's bound, clamped to 1 to
 * 128. */
uint32_t rows_max_events(const struct ts_shape *);

#endif
