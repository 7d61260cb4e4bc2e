/* full_lifecycle.h - the data of the default store, and its operations that do not run per
 * state. Private to full.c. */
#ifndef CAIRN_STORE_FULL_LIFECYCLE_H
#define CAIRN_STORE_FULL_LIFECYCLE_H

#include "store/arrays/extra.h"
#include "store/arrays/packer.h"
#include "store/arrays/vacant.h"
#include "store/arrays/vectors.h"
#include "store/index/batch_probe.h"
#include "store/store.h"

#include "ts/pack.h"

#define FULL_BATCH BATCH_PROBE_ROWS /* the most rows that are handled at once */

struct store {
  struct budget *budget;
  /* The shape if rows are packed by patching their parents, otherwise NULL. Patching requires
   * that entries are never reused. */
  const struct ts_shape *patched;
  struct pack *pack;
  struct index index;
  struct vectors vectors;
  uint64_t states, hash_mask; /* states currently stored; the mask for store_hash() */
  struct extra extra;         /* opaque bits */
  struct vacant removed;
  uint32_t row_bytes;  /* buffer bytes per packed row */
  uint32_t rows;       /* rows that are packed at once */
  bool draining;       /* the index has been freed, and perhaps the first states */
  uint64_t work_bytes; /* of all workers */
};

/* Per-worker data, with a buffer for packed rows. */
struct full_worker {
  struct store_work base;
  struct packer packer;
  uint8_t packed[]; /* [rows * row_bytes] */
};

static inline struct full_worker *worker_of(struct store_work *work) {
  return (struct full_worker *)(void *)work;
}

/* The functions of these names in struct store_kind; store.h has their contracts. */
struct store *full_open(const struct store_config *);
void full_close(struct store *);
struct store_work *full_begin(struct store *);
void full_end(struct store_work *);
void full_usage(const struct store *, struct store_usage *);
const char *full_check(struct store_work *);
void full_save(const struct store *, struct sink *);
bool full_load(struct store *, struct sink *);

#endif
