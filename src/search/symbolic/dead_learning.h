/* dead_learning.h - guesses rules for dead cells (dead_rules.h) from random walks.
 *
 * The *candidate* keys of a cell are cells that all sampled paths read if they use it. At first
 * each candidate makes the cell dead under all its values. The demands (dead_path.h) of further
 * paths then remove values, until all are met. Of the rules that remain, those are chosen that
 * merge states. The samples decide only how much that saves, since the search checks the rules.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_DEAD_LEARNING_H
#define CAIRN_SEARCH_SYMBOLIC_DEAD_LEARNING_H

#include "search/symbolic/dead_path.h"
#include "search/symbolic/space.h"

struct dead_learning;

/* All of these run within a step of the space's diagrams. Half of the walks begin in its
 * reached states, if it has counted any. The arena has the learning and the rules that are
 * returned, which never change. */

struct dead_learning *dead_learning_open(const struct space *, struct arena *);
/* A first guess, from few walks. NULL if the rules would merge too few states. */
struct dead_rules *dead_learning_propose(struct dead_learning *, struct space *);
/* Likewise the rules for a search, from more walks. */
struct dead_rules *dead_learning_confirm(struct dead_learning *, struct space *);
/* What is left of the latest rules after they were refuted; or NULL. */
struct dead_rules *dead_learning_correct(struct dead_learning *, struct space *,
                                         struct dead_refutation);

#endif
