/* path_source.h - the source of the path to a state: the stack, the tree of open states, or
 * parent links.
 *
 * A tree of open states, if there is one, installs itself as the source (tree/keep.c).
 * Otherwise a depth-first order supplies its stack. Breadth-first search keeps a parent link
 * for each state (parents.h), unless counterexamples are switched off. A store with
 * STORE_DEFERS keeps those itself.
 */
#ifndef CAIRN_SEARCH_ERROR_PATH_SOURCE_H
#define CAIRN_SEARCH_ERROR_PATH_SOURCE_H

#include "ts/ts.h"

struct search;

enum path_source_kind {
  PATH_NONE,
  PATH_FROM_STACK,
  PATH_FROM_TREE,
  PATH_FROM_PARENTS,
  PATH_FROM_STORE
};

#define PATH_BROKEN UINT64_MAX

struct path_source {
  enum path_source_kind kind;
  bool is_durable; /* still valid after the search; otherwise a trail must be made at once */
  /* Returns the number of events that lead to the state with this number (STORE_NONE for the
   * root), and writes them unless `event` is NULL. The first one names the initial state.
   * Returns PATH_BROKEN, an internal error, if they cannot be reconstructed. */
  uint64_t (*path)(struct search *, uint64_t number, struct ts_event *event);
  uint64_t pred;   /* for parent links: the parent of the last answered row */
  uint32_t nth;    /* for parent links: that row's index among the successors of `pred` */
  uint32_t *fresh; /* for parent links: scratch for the indices of new rows */
};

#endif
