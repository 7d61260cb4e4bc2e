/* writer.h - appends entries to runs, a block at a time. */
#ifndef CAIRN_STORE_RUNS_WRITER_H
#define CAIRN_STORE_RUNS_WRITER_H

#include "store/runs/run.h"

struct writer {
  const struct blocks *blocks;
  struct run *run;             /* the run for which entries are buffered, or NULL */
  uint8_t *keys, *data, *last; /* in one allocation; `last` is the latest key */
  uint32_t n, key_bytes, data_bytes, last_size;
  struct entry_parents parents;
};

size_t writer_bytes(uint32_t max_key);
/* False if the budget is exhausted. */
[[nodiscard]] bool writer_open(struct writer *, const struct blocks *);
void writer_close(struct writer *, const struct blocks *);

/* An entry is part of its run once the writer is flushed, or is used for another run. After a
 * failure, the buffer stays as it is. */
void writer_add(struct writer *, struct run *, const struct entry *);
void writer_flush(struct writer *);
/* For a run with only links: those of the buffered entries [from, to). */
void writer_read_links(const struct writer *, uint32_t from, uint32_t to, struct store_link *);

#endif
