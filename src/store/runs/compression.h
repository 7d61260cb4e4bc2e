/* compression.h - the bodies of blocks, compressed with Zstandard unless they are tiny. */
#ifndef CAIRN_STORE_RUNS_COMPRESSION_H
#define CAIRN_STORE_RUNS_COMPRESSION_H

#include "store/runs/blocks.h"

/* The memory that compression_open() takes. */
size_t compression_bytes(void);
/* False if the budget is exhausted; it must still be closed. */
[[nodiscard]] bool compression_open(struct blocks *);
void compression_close(struct blocks *);

/* Puts a body into `stored`, and sets the header's `stored_bytes`. */
bool block_pack(struct blocks *, struct block_header *, const uint8_t *body);
/* The inverse, after block_read_stored(). */
bool block_unpack(struct blocks *, const struct block_header *, uint8_t *body);

#endif
