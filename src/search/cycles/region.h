/* region.h - a subgraph of stored states, in which the cycle engines search for paths.
 *
 * The caller numbers the region's states from 0. Edges are not stored but found by firing the
 * states again, so the store must be able to return them. Each event meets a set of goals,
 * which a cycle has to collect: its acceptance marks, and with fairness also processes
 * and premises (fairness.h). A set of goals may have several words, of which the first has the
 * marks. Under symmetry, a set holds the names that its goals have in one state, and each event
 * renames them.
 */
#ifndef CAIRN_SEARCH_CYCLES_REGION_H
#define CAIRN_SEARCH_CYCLES_REGION_H

#include "search/core.h"
#include "search/cycles/goal_maps.h"

#include "base/bits.h"

#define REGION_NONE  UINT64_MAX
/* The most words of a set of goals. */
#define REGION_WORDS (1 + BITS_WORDS(TS_MAX_FAIR_CONDITIONS) + BITS_WORDS(CLAIM_PREMISES))

struct region {
  struct worker *worker;
  uint64_t n;
  void *context;
  uint64_t (*ref)(void *context, uint64_t i);     /* the ref of state i */
  uint64_t (*index)(void *context, uint64_t ref); /* the inverse; REGION_NONE if outside */
  /* Sets `met` to the goals of an event fired in state i, which is in `row`. If NULL, the goals
   * are its marks. */
  void (*goals)(void *goal_context, uint64_t i, const uint8_t *row, uint32_t length,
                const struct ts_edge *edge, uint64_t *met);
  void *goal_context;
  const uint8_t *outside; /* [i]: 1 if state i is excluded; or NULL */
  struct goal_maps *maps; /* NULL unless the search renames goals; set before region_open() */
  uint32_t map; /* with these, during a visit: the renaming of an event in the region */
  struct rows rows;
  uint8_t *row;
  uint8_t *who; /* with `maps`: the renaming of each row, as symmetry_represent() records it */
  bool stopped; /* memory ran out, or the search must end */
};

/* Called for an event from state `from`, which is in `row`, to state `to`, which is REGION_NONE
 * outside the region. Returning false ends the expansion. */
typedef bool region_visit(void *, uint64_t from, uint64_t to, const uint8_t *row,
                          uint32_t length, const struct ts_edge *);

/* Sets `worker` and allocates the rows; the caller fills in the other members. False if memory
 * ran out. */
[[nodiscard]] bool region_open(struct region *, struct worker *);
void region_close(struct region *);

/* Copies state i to `row`, and returns its length. The region may be stopped afterwards. */
uint32_t region_load(struct region *, uint64_t i);
/* Calls the visitor for each event of state i. False if the visitor ended the expansion or the
 * region is stopped. */
bool region_expand(struct region *, uint64_t i, region_visit *, void *context);

/* A growing sequence of events. */
struct region_path {
  struct ts_event *at;
  uint64_t n, capacity;
};
/* Appends an event. If memory runs out, it stops the region and returns false. */
bool region_add(struct region *, struct region_path *, struct ts_event);
void region_path_free(struct region *, struct region_path *);

/* Appends a cycle through `start` that meets all `goals`, as named there, by going each time to
 * the nearest missing one. The region must be strongly connected and have them. False if it is
 * stopped. */
bool region_cycle(struct region *, uint64_t start, const uint64_t *goals, uint32_t words,
                  struct region_path *);
/* Appends a shortest path from `from` to `to`. False if the region is stopped. */
bool region_walk(struct region *, uint64_t from, uint64_t to, struct region_path *);

#endif
