/* writer.h - appends entries to runs, a block at a time. */
#ifndef CAIRN_STORE_RUNS_WRITER_H
#define CAIRN_STORE_RUNS_WRITER_H

#include "store/runs/run.h"

struct writer {
  struct run *run;             /* for which entries are buffered, or NULL */
  uint8_t *keys, *data, *last; /* in one allocation; `last` is the latest key */
  uint32_t n, key_bytes, data_bytes, last_size;
  struct entry_parents parents;
};

size_t writer_bytes(uint32_t max_key);
/* False if the budget is exhausted. */
bool writer_open(struct writer *, const struct blocks *);
void writer_close(struct writer *, const struct blocks *);

/* An entry is part of its run once the writer is flushed, or is used for another run. */
void writer_add(struct writer *, struct run *, const struct entry *);
void writer_flush(struct writer *);

#endif
