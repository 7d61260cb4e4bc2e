/* cleary.h - a compact hash set that stores only the key bits that a position does not imply.
 *
 * The tree store uses it as its root table, where a state is a pair of numbers. A key has three
 * parts: `order`, a number of up to 32 bits that must look random, and two integers a and b. An
 * entry's position determines the high bits of `order`. The rest is stored, in as few bits as
 * the largest a and b so far require. Each entry may also carry opaque bits. See cleary.c.
 */
#ifndef CAIRN_STORE_CLEARY_CLEARY_H
#define CAIRN_STORE_CLEARY_CLEARY_H

#include "store/cleary/set.h"

#include "base/sink.h"

enum cleary_answer { CLEARY_OLD, CLEARY_NEW, CLEARY_NO_MEMORY };

/* Starts with one page. Orders have `total_bits` bits, at most 32. False if the budget is
 * exhausted. */
[[nodiscard]] bool cleary_open(struct cleary *, struct budget *, enum budget_purpose,
                               uint32_t total_bits, uint32_t extra_bits);
void cleary_close(struct cleary *);

/* Bytes taken from the budget. */
uint64_t cleary_reserved(const struct cleary *);

void cleary_prefetch(const struct cleary *, uint32_t order);
bool cleary_has(const struct cleary *, struct cleary_key);
/* Inserts a key if it is new. CLEARY_NO_MEMORY means that it was not inserted; once an entry
 * has been lost while growing, this is the answer for every new key. */
enum cleary_answer cleary_put(struct cleary *, struct cleary_key);
/* False if the key is not in the set. */
bool cleary_remove(struct cleary *, struct cleary_key);

/* The opaque bits of a key in the set; initially 0. */
uint64_t cleary_extra(const struct cleary *, struct cleary_key);
void cleary_set_extra(struct cleary *, struct cleary_key, uint64_t extra);

#define CLEARY_LISTED 32u
/* Iterates over the entries; *cursor starts at 0. Returns the count, at most CLEARY_LISTED, or
 * 0 at the end. */
uint32_t cleary_list(const struct cleary *, uint64_t *cursor, struct cleary_entry *);
/* Discards the n entries that were listed last, up to this cursor, and gradually frees their
 * memory. Afterwards the set can only be listed from there on, released further, saved and
 * closed. */
void cleary_release(struct cleary *, uint64_t cursor, uint32_t n);

/* Calls `visit` with every entry. Stops and returns false if `visit` does. */
bool cleary_each(const struct cleary *,
                 bool (*visit)(void *context, const struct cleary_entry *), void *context);

/* See arrays/save.h. */
void cleary_save(const struct cleary *, struct sink *);
[[nodiscard]] bool cleary_load(struct cleary *, struct sink *);

/* A description of the first broken invariant, or NULL. */
const char *cleary_check(const struct cleary *);

#endif
