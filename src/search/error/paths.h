/* paths.h - the source of the paths to stored states. */
#ifndef CAIRN_SEARCH_ERROR_PATHS_H
#define CAIRN_SEARCH_ERROR_PATHS_H

#include "search/reduce/choose.h"

/* Chooses the source of paths, unless the tree is installed as one. False if the budget is
 * exhausted. */
[[nodiscard]] bool path_source_open(struct search *);
/* Starts to record parent links. Call it before the first state is stored. False if the budget
 * is exhausted. */
[[nodiscard]] bool path_source_keep_parents(struct search *);
/* Passes the parent links on, frees them, and makes the store the source. False if `take` was.
 */
bool path_source_hand_over(struct search *, store_link_taker *take, void *context);
/* The link of a state in a store with STORE_DEFERS. One that is lost has no parent, sets
 * `has_lost_links`, and ends the search. */
struct store_link path_stored_link(struct search *, uint64_t number);
void path_reverse(struct ts_event *, uint64_t n);
/* Leaves the search without a source of paths. The parent links recorded so far stay until they
 * are freed. */
void path_source_close(struct search *);
/* Whether a parent link with this `nth` comes from a reduced set (open.by_reduced). */
static inline bool parent_link_is_reduced(const struct worker *w, uint32_t nth) {
  uint32_t note = w->reducer.uses_por ? nth % (POR_NOTE_MAX + 1) : 0;
  return note > 0 && note <= POR_NOTE_LAST_SET;
}
/* As path_source.path, from the parent links, even if they are no longer the source. */
uint64_t path_from_parents(struct search *, uint64_t number, struct ts_event *);

#endif
