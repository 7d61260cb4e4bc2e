/* merge.h - the union of some sorted runs, entry by entry. */
#ifndef CAIRN_STORE_RUNS_MERGE_H
#define CAIRN_STORE_RUNS_MERGE_H

#include "store/runs/run.h"

enum { MERGE_MAX_RUNS = 64 };

struct merge_source {
  const struct entry *entry;
  struct run *run;
};

struct merge {
  struct merge_source heap[MERGE_MAX_RUNS];
  uint32_t n;
  struct entry entry;
  uint8_t *key; /* the caller's buffer for the key of `entry` */
};

/* Begins with the entries of a list that have not been taken. */
void merge_begin(struct merge *, struct run *list);
/* Takes all entries with the least key, and returns one for them; NULL if none is left. After a
 * failure, entries may be missing. */
const struct entry *merge_next(struct merge *);

#endif
