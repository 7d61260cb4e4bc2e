/* collector.h - a hash table that gathers candidates, until they are written as a sorted run.
 *
 * Written candidates stay until the table is full, so it also removes most duplicates of the
 * latest levels.
 */
#ifndef CAIRN_STORE_RUNS_COLLECTOR_H
#define CAIRN_STORE_RUNS_COLLECTOR_H

#include "store/runs/filter.h"
#include "store/runs/writer.h"

/* A larger table would miss the processor's caches, and its sort would delay a request to stop.
 */
enum { COLLECTOR_MAX_BYTES = 32 << 20 };

struct collector {
  uint32_t *slot; /* followed by the records, in one mapping of `bytes` */
  uint8_t *records;
  size_t bytes;
  uint32_t n_slots;
  uint32_t capacity, used, written; /* bytes of records */
  uint32_t n;                       /* candidates that are not written */
};

/* The size of a table that holds a few keys of any size. */
size_t collector_min_bytes(uint32_t max_key);
/* Opens or empties the table, with this size if the budget allows, and otherwise with its
 * present one. False if it has none. */
bool collector_reset(struct collector *, struct budget *, size_t bytes);
void collector_close(struct collector *, struct budget *);

static inline uint32_t *collector_slot(const struct collector *c, uint64_t hash) {
  return &c->slot[(hash >> 32) * c->n_slots >> 32];
}

/* False if the table is full. Equal keys should have equal hashes, or else both are kept. */
bool collector_add(struct collector *, const struct entry *, uint64_t hash);
/* Writes the new candidates to an empty run, and adds them to the filter. */
void collector_write(struct collector *, const struct key_filter *, struct writer *,
                     struct run *);

#endif
