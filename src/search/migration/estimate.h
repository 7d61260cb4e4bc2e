/* estimate.h - estimates the memory that the states found so far would take in each store.
 *
 * Which exact store is smallest depends on the model: the tree suits states whose parts vary
 * together, and the automaton those whose parts vary independently. So each store is tried on
 * the first states in discovery order, and its growth is extrapolated to all states (curve.h).
 * A sample spread over all states would not work, because the automaton is small only for a
 * nearly complete set.
 *
 * For a migration, when half of the memory is used, stored states are put into each store in
 * turn (estimate.c). When memory has run out, the search is closed and a trial search runs with
 * each store (trials.c). That needs nothing from the first search, works whatever its store
 * was, has all the memory, and can also try stores that reconstruct states by firing events.
 */
#ifndef CAIRN_SEARCH_MIGRATION_ESTIMATE_H
#define CAIRN_SEARCH_MIGRATION_ESTIMATE_H

#include "search/core.h"

struct curve;

/* Fills result->estimate for a migration, smallest first; it runs at most once per search.
 * Returns whether it made estimates, which requires STORE_IDS, STORE_GETS and enough states. It
 * omits stores whose trial runs out of memory, and those that reconstruct states. */
bool search_estimate_stores(struct search *);

/* These copy the estimates to migration.saved, and back. A resumed search may have too little
 * memory left to make good ones. With twice the budget it has enough, and makes its own. */
void search_save_estimates(struct search *);
void search_restore_estimates(struct search *);

typedef void search_function(const struct ts *, const struct search_options *, struct budget *,
                             struct search_result *);
/* If a search that is now closed ran out of memory, makes the trial searches with this
 * function, and fills result->estimate with what each growing store would take for its states.
 */
void search_try_stores(search_function *search, const struct ts *ts,
                       const struct search_options *options, double began,
                       struct search_result *result);

/* Whether the search on disk that would follow is likely to do better than a slow store. */
bool search_yields_to_disk(const struct search_options *, const struct search_result *);
/* Whether the search could have started with this store. Cycle searches and parallel searches
 * rule some out. */
bool search_allows_store(const struct search *, const struct store_kind *);

/* The exact store to migrate to, or NULL. `next` is the usual one, or NULL, and is chosen if it
 * is estimated to save enough. Otherwise the smallest suitable store is chosen if it takes
 * clearly less than `next` or, without one, than the current store. */
const struct store_kind *search_better_store(const struct search *,
                                             const struct store_kind *next);

/* False if the first store has an estimate, and this kind is not known to take clearly less. */
bool search_may_gain(const struct search *, const struct store_kind *);

/* Inserts the estimate for a store in sorted order. The array must not be full, and
 * curve_seen() must not be 0. */
void search_add_estimate(struct search_result *, const struct store_kind *,
                         const struct curve *);

/* The watch of a search with options->growth: measures the worker's store when that is due. */
uint32_t search_note_growth(void *worker, struct rows *, uint32_t from, uint32_t to, bool put);
/* Replaces the estimate for a kind by what a copy that did not fit has measured. */
void search_correct_estimate(struct search *, const struct store_kind *,
                             const struct store *partial);

#endif
