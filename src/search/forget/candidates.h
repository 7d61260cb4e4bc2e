/* candidates.h - the candidates for eviction, by rank; the lowest rank is evicted first.
 *
 * Within a rank, the oldest, the youngest or a random one can be taken. An entry costs only the
 * bytes of a ref and is added in constant time, because most searches add all their states and
 * evict none.
 */
#ifndef CAIRN_SEARCH_FORGET_CANDIDATES_H
#define CAIRN_SEARCH_FORGET_CANDIDATES_H

#include "base/budget.h"
#include "base/sink.h"

#define CANDIDATES_RANKS 4096u

enum candidates_pick { CANDIDATES_OLDEST, CANDIDATES_YOUNGEST, CANDIDATES_RANDOM };

struct candidates;

/* `ref_bytes`, at most 8, is the size of a stored ref. NULL if the budget is exhausted. */
struct candidates *candidates_open(struct budget *, uint32_t ref_bytes, uint64_t seed);
void candidates_close(struct candidates *);

/* False if the budget is exhausted. */
[[nodiscard]] bool candidates_add(struct candidates *, uint32_t rank, uint64_t ref);
/* Removes a candidate of the lowest rank. False if there is none. */
bool candidates_take(struct candidates *, enum candidates_pick, uint32_t *rank, uint64_t *ref);
uint64_t candidates_count(const struct candidates *);

/* Saves the candidates, or loads them into a set that was just opened. False if memory ran out
 * or the file was refused. */
[[nodiscard]] bool candidates_serialize(struct candidates *, struct sink *);

#endif
