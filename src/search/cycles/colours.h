/* colours.h - the state colours of nested depth-first search, and its stack of cyan states.
 *
 * If the store keeps bits per state, the colours are there. With any other store, lossy ones
 * included, cyan states are recognised by their hashes, and a second store of the same kind
 * holds the red ones. A colour is thus as reliable as the store itself. A migration to such a
 * store converts the colours.
 */
#ifndef CAIRN_SEARCH_CYCLES_COLOURS_H
#define CAIRN_SEARCH_CYCLES_COLOURS_H

#include "search/core.h"
#include "search/engine.h"
#include "search/stack/on_stack.h"

enum dfs_colour {
  COLOUR_CYAN, /* on the path; 0, so that a newly stored state is cyan */
  COLOUR_BLUE, /* the first search has backtracked from it */
  COLOUR_RED   /* the same, and excluded from further nested searches */
};

#define COLOURING_BITS 2u

/* Flags of a state on the path. They have their own array, because a ref may use all 64
 * bits. */
enum colouring_flags {
  COLOURING_ACCEPTING = 1, /* it was entered by an accepting event */
  COLOURING_SAME_SCC = 2,  /* its parent is in the same component of the claim */
  COLOURING_ALL_RED = 4    /* all successors so far are red or in other components */
};

struct dfs_colouring {
  struct worker *worker;
  bool in_store;
  uint64_t *path, n, capacity; /* refs of the states on the path; hashes unless in_store */
  uint8_t *flags;              /* enum colouring_flags of each */
  uint64_t flags_capacity;
  uint64_t n_migrated; /* entries of `path` that a migration has updated */
  struct path cyan;    /* the path's hashes, unless in_store */
  const struct store_kind *red_kind;
  struct store *red;
  struct store_work *red_work;
  struct rows probe; /* one row */
};

/* False if memory ran out; colouring_close() works even then. */
bool colouring_open(struct dfs_colouring *, struct worker *);
void colouring_close(struct dfs_colouring *);

/* Saves the colours, or loads them after colouring_open(). False if memory ran out or the file
 * was refused. */
bool colouring_serialize(struct dfs_colouring *, struct sink *);

/* The engine's migration callbacks. Colours in store bits either stay there or move to a second
 * store. Once there is a second store, migration is refused. */
bool colouring_begin_migration(struct dfs_colouring *, const struct store_kind *to);
bool colouring_state_migrated(struct dfs_colouring *, const struct engine_migrated *);

/* Pushes the newly stored state in row i onto the path. False if memory ran out. */
bool colouring_push(struct dfs_colouring *, const struct rows *, uint32_t i, unsigned flags);
/* Pops the top state and sets *ref to its entry in `path`. It becomes red if it has
 * COLOURING_ALL_RED, which only in_store allows, and otherwise blue. Returns its flags. */
unsigned colouring_pop(struct dfs_colouring *, uint64_t *ref);
/* Records that the top state has a successor that is not red. */
static inline void colouring_clear_all_red(struct dfs_colouring *c) {
  c->flags[c->n - 1] &= (uint8_t)~COLOURING_ALL_RED;
}
static inline bool colouring_is_all_red(const struct dfs_colouring *c) {
  return (c->flags[c->n - 1] & COLOURING_ALL_RED) != 0;
}
/* The colour of row i, which must be stored and have its ref filled in. */
enum dfs_colour colouring_get(struct dfs_colouring *, const struct rows *, uint32_t i);
/* The position of the cyan row i on the path; the initial state has 0. */
uint64_t colouring_position(const struct dfs_colouring *, const struct rows *, uint32_t i);
/* Turns a blue state red. False if memory ran out. */
bool colouring_set_red(struct dfs_colouring *, uint64_t ref, const uint8_t *row,
                       uint32_t length);

#endif
