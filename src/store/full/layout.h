/* layout.h - the data of the store `full` (full.c), and where it keeps the state with an id. */
#ifndef CAIRN_STORE_FULL_LAYOUT_H
#define CAIRN_STORE_FULL_LAYOUT_H

#include "store/arrays/encoded.h"
#include "store/arrays/extra.h"
#include "store/arrays/packer.h"
#include "store/arrays/vacant.h"
#include "store/arrays/vectors.h"
#include "store/index/index.h"
#include "store/store.h"

struct store {
  struct budget *budget;
  /* The shape if rows are packed by patching their parents, otherwise NULL. Patching requires
   * that entries are never reused. */
  const struct ts_shape *patched;
  struct pack *pack;
  struct index index;
  struct vectors vectors;
  /* The states with the ids from `first_encoded` on are in `encoded`, as far as that goes. The
   * others, before and after them, are in `vectors`. */
  struct encoded *encoded; /* NULL without a codec */
  uint64_t first_encoded, n_encoded;
  struct codec *codec;
  struct full_worker *worker; /* the only one, if there is a codec */
  bool shares_codec;
  bool encodes;               /* new states go into `encoded` */
  uint64_t review_at;         /* the number of states at which that is decided again */
  uint64_t states, hash_mask; /* states currently stored; the mask for store_hash() */
  struct extra extra;         /* opaque bits */
  struct vacant removed;
  /* For widening the index: the hash function, and room for a row. NULL if it began wide. */
  const struct hash *hash;
  uint8_t *row;
  uint32_t row_bytes;  /* buffer bytes per packed row */
  uint32_t rows;       /* rows that are packed at once */
  bool draining;       /* the index has been freed, and perhaps the first states */
  uint64_t work_bytes; /* the memory of all workers */
};

struct full_worker {
  struct store_work base;
  struct packer packer;
  uint8_t *scratch; /* with a codec: two rows */
  uint8_t packed[]; /* [rows * row_bytes] */
};

/* The number of ids that were given out. */
static inline uint64_t full_ids(const struct store *s) {
  return s->vectors.n + s->n_encoded;
}

static inline bool full_is_encoded(const struct store *s, uint64_t id) {
  return id - s->first_encoded < s->n_encoded;
}

/* The index in `vectors` of a state that is not encoded. */
static inline uint64_t full_vector_of(const struct store *s, uint64_t id) {
  return id < s->first_encoded ? id : id - s->n_encoded;
}

/* Tells the packer where to find parents, once no further state is encoded. */
static inline void full_note_gap(struct full_worker *worker) {
  worker->packer.gap = worker->base.store->first_encoded;
  worker->packer.gap_ids = worker->base.store->n_encoded;
}

#endif
