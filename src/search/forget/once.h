/* once.h - what the FORGET_ONCE methods share. Private to this folder.
 *
 * They delete a state when it is closed and no further event can lead to it. Whether it is
 * closed is one of its bits in the store.
 */
#ifndef CAIRN_SEARCH_FORGET_ONCE_H
#define CAIRN_SEARCH_FORGET_ONCE_H

#include "search/forget/forget.h"

struct once {
  struct forget_config config;
  uint8_t *row;
};

/* False if the budget is exhausted; once_end() works even then. */
[[nodiscard]] bool once_begin(struct once *, const struct forget_config *);
void once_end(struct once *);

static inline uint64_t once_bits(const struct once *o, uint64_t ref) {
  return o->config.store_kind->bits(o->config.work, ref);
}

static inline void once_set_bits(const struct once *o, uint64_t ref, uint64_t bits) {
  o->config.store_kind->set_bits(o->config.work, ref, bits);
}

/* The finished hash of a state. If `row` is NULL, the state is fetched by its ref. */
uint64_t once_hash(const struct once *, uint64_t ref, const uint8_t *row, uint32_t length);
/* Removes a state from the store, and counts it as forgotten. False if it stays because memory
 * ran out. */
bool once_forget(const struct once *, uint64_t ref, uint64_t hash);

#endif
