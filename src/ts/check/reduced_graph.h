/* reduced_graph.h - the events of all reduced sets of a search, as a graph, to test that no
 * other event is postponed forever (the ignoring problem).
 *
 * A state may be expanded more than once, and then has the edges of all its reduced sets.
 */
#ifndef CAIRN_TS_CHECK_REDUCED_GRAPH_H
#define CAIRN_TS_CHECK_REDUCED_GRAPH_H

#include "ts/list.h"

struct reduced_graph;

/* NULL if the budget is exhausted. */
struct reduced_graph *reduced_graph_open(struct budget *);
void reduced_graph_close(struct reduced_graph *); /* accepts NULL */

/* Add an expansion: with the reduced set `id` (not 0), which has these successors, or a full
 * one. False if the budget is exhausted; the graph is then incomplete. */
bool reduced_graph_add(struct reduced_graph *, const uint8_t *state, uint32_t length,
                       uint64_t id, const struct list *successors);
bool reduced_graph_add_full(struct reduced_graph *, const uint8_t *state, uint32_t length);

/* The id of the reduced set that was last added for a state, or 0. */
uint64_t reduced_graph_set(struct reduced_graph *, const uint8_t *state, uint32_t length);

/* Looks for a state that reaches no fully expanded or unexpanded state, or with `every_cycle`,
 * for one that reaches a cycle of reduced expansions. Returns an action of its reduced set, or
 * TS_NONE if there is no such state. */
uint32_t reduced_graph_find_ignoring(struct reduced_graph *, bool every_cycle);

#endif
