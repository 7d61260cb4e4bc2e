/* goal_maps.h - what the renamings of a symmetry do to sets of goals (fairness.h).
 *
 * A graph of representatives has far more arcs than renamings on them. So each renaming gets
 * one table, and an arc holds its number.
 */
#ifndef CAIRN_SEARCH_CYCLES_GOAL_MAPS_H
#define CAIRN_SEARCH_CYCLES_GOAL_MAPS_H

#include "ts/symmetry.h"

#include "base/budget.h"

struct goal_maps;

/* Sets of goals have `words` words. NULL if memory ran out. */
struct goal_maps *goal_maps_open(const struct ts_group *, uint32_t words, struct budget *);
void goal_maps_close(struct goal_maps *);
/* Declares which part of the group a goal is. Other goals stay in place. Call it before the
 * functions below. */
void goal_maps_link(struct goal_maps *, uint32_t goal, uint32_t part);

/* The number of the renaming that symmetry_represent() has recorded in `who`; TS_NONE if memory
 * ran out. */
uint32_t goal_maps_find(struct goal_maps *, const uint8_t *who);
/* Sets `image`, which must not overlap `goals`. */
void goal_maps_apply(const struct goal_maps *, uint32_t map, const uint64_t *goals,
                     uint64_t *image);
/* Frees the tables if they have become many. Their numbers may be invalid afterwards. */
void goal_maps_trim(struct goal_maps *);

#endif
