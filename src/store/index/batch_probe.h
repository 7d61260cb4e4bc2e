/* batch_probe.h - the batch probe: finds the likely entries of many rows from the index alone.
 *
 * The tags of an index (index.h) nearly always identify the entry sought. The buckets of all
 * rows are read before any stored state is, so that the cache misses overlap. Results are
 * collected in lists without branches, because a processor cannot predict whether a tag will
 * match.
 */
#ifndef CAIRN_STORE_INDEX_BATCH_PROBE_H
#define CAIRN_STORE_INDEX_BATCH_PROBE_H

#include "store/index/index.h"

#define BATCH_PROBE_ROWS 128u

/* A probe of up to BATCH_PROBE_ROWS rows, numbered from 0. The caller fills `hash`. `likely`
 * lists the rows whose tag was found, and `pending` those that must try the next bucket. */
struct batch_probe {
  uint32_t n_likely, n_pending;
  uint32_t likely[BATCH_PROBE_ROWS], pending[BATCH_PROBE_ROWS];
  uint64_t id[BATCH_PROBE_ROWS]; /* the candidate entry of row likely[k] */
  uint64_t hash[BATCH_PROBE_ROWS];
};

/* Probes the bucket `reach` after the home for rows row[0 .. n), or for the first n rows if
 * `row` is NULL. Rows whose tag is there are added to `likely`. The others become `pending` if
 * the bucket is full. */
INDEX_INLINE void batch_probe_at(const struct index *index, struct batch_probe *probe,
                                 const uint32_t *row, uint32_t n, uint32_t reach, bool simd) {
  uint32_t likely = probe->n_likely, pending = 0;
  for (uint32_t k = 0; k < n; k++) {
    uint32_t i = row ? row[k] : k;
    bool further;
    uint64_t id = index_peek(index, probe->hash[i], reach, simd, &further);
    probe->likely[likely] = i;
    probe->id[likely] = id;
    likely += id != INDEX_NONE ? 1 : 0;
    probe->pending[pending] = i;
    pending += further ? 1 : 0;
  }
  probe->n_likely = likely;
  probe->n_pending = pending;
}

/* Probes the first n rows, in all buckets within reach. */
INDEX_INLINE void batch_probe_rows(const struct index *index, uint32_t n,
                                   struct batch_probe *probe, bool simd) {
  probe->n_likely = 0;
  batch_probe_at(index, probe, NULL, n, 0, simd);
  for (uint32_t reach = 1; probe->n_pending > 0 && reach < INDEX_REACH; reach++) {
    for (uint32_t k = 0; k < probe->n_pending; k++)
      index_prefetch_at(index, probe->hash[probe->pending[k]], reach);
    batch_probe_at(index, probe, probe->pending, probe->n_pending, reach, simd);
  }
}

/* The first entry with the tag of this hash, or INDEX_NONE. This version uses branches, so that
 * the processor can speculate into the next rows while it waits for a bucket. That suits the
 * few rows of a depth-first search, where no other loads are in flight. */
INDEX_INLINE uint64_t batch_probe_one(const struct index *index, uint64_t hash, bool simd) {
  bool further = true;
  uint64_t id = INDEX_NONE;
  for (uint32_t reach = 0; further && id == INDEX_NONE && reach < INDEX_REACH; reach++)
    id = index_peek(index, hash, reach, simd, &further);
  return id;
}

#endif
