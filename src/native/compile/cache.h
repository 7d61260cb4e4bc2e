/* cache.h - keeps the output of the system compiler from run to run.
 *
 * The cache never makes a run fail. If its directory cannot be created, written or trusted, the
 * run continues without it.
 */
#ifndef CAIRN_NATIVE_COMPILE_CACHE_H
#define CAIRN_NATIVE_COMPILE_CACHE_H

#include "base/text.h"

struct cache;

struct cache_key {
  uint64_t half[2];
};

/* The key for a text and the compiler that `identity` describes (see cc_identity()). */
struct cache_key cache_key(const char *text, const struct text *identity);

/* Opens the cache in `folder`. NULL means $XDG_CACHE_HOME/cairn or ~/.cache/cairn, and "" means
 * no cache. Returns NULL if there is no usable cache, and appends a sentence to *remark if the
 * user should know why. */
struct cache *cache_open(const char *folder, struct budget *, struct text *remark);
void cache_close(struct cache *);

/* Appends the bytes stored under the key to *object. False if they are missing or cannot be
 * trusted. */
bool cache_get(struct cache *, struct cache_key, struct text *object);

/* Stores bytes under the key, atomically. Then removes the least recently used entries until
 * the directory holds at most `max_bytes`. False if nothing was stored. */
bool cache_put(struct cache *, struct cache_key, const struct text *object, uint64_t max_bytes);

#define CACHE_MAX_BYTES ((uint64_t)256 << 20)

#endif
