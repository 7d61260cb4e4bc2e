/* reader.h - reads the entries of a run, and looks keys up in a sorted one.
 *
 * A run has one reader, which holds one decompressed block.
 */
#ifndef CAIRN_STORE_RUNS_READER_H
#define CAIRN_STORE_RUNS_READER_H

#include "store/runs/run.h"

/* The most memory that a reader takes. */
size_t reader_max_bytes(uint32_t max_key);

/* The entry with this ordinal, valid until the run is next read; NULL after the last, or after
 * a failure. It is fast for consecutive ordinals. */
const struct entry *reader_get(struct run *, uint64_t ordinal);

/* Whether the run has the key; false after a failure. The keys must ascend from one call to the
 * next, unless reader_rewind() is called in between. That must also follow reader_get(). */
bool reader_contains(struct run *, struct key);
void reader_rewind(struct run *);
/* Directly after a lookup, unless memory or the disk has failed: the number of smaller keys. */
uint64_t reader_rank(const struct run *);

#endif
