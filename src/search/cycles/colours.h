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

enum colour {
  COLOUR_CYAN, /* on the path; 0, so that a newly stored state is cyan */
  COLOUR_BLUE, /* the first search has backtracked from it */
  COLOUR_RED   /* the same, and excluded from further nested searches */
};

#define PAINT_BITS 2u

/* Flags of a state on the path. They have their own array, because a ref may use all 64
 * bits. */
enum paint_flags {
  PAINT_MARKED = 1, /* it was entered by an accepting event */
  PAINT_INSIDE = 2, /* its parent is in the same component of the claim */
  PAINT_CLEAR = 4   /* all successors so far are red or in other components */
};

struct paint {
  struct worker *worker;
  bool in_store;
  uint64_t *path, n, room; /* refs of the states on the path; hashes unless in_store */
  uint8_t *flags;          /* enum colouring_flags of each */
  uint64_t flags_room;
  uint64_t moved;   /* entries of `path` that a migration has updated */
  struct path cyan; /* the path's hashes, unless in_store */
  const struct store_kind *red_kind;
  struct store *red;
  struct store_work *red_work;
  struct rows probe; /* one row */
};

/* False if memory ran out; colouring_close() works even then. */
bool paint_open(struct paint *, struct worker *);
void paint_close(struct paint *);

/* Saves the colours, or loads them after colouring_open(). False if memory ran out or the file
 * was refused. */
bool paint_pass(struct paint *, struct sink *);

/* The engine's migration callbacks. Colours in store bits either stay there or move to a second
 * store. Once there is a second store, migration is refused. */
bool paint_move(struct paint *, const struct store_kind *to);
bool paint_moved(struct paint *, const struct engine_moved *);

/* Pushes the newly stored state in row i onto the path. False if memory ran out. */
bool paint_enter(struct paint *, const struct rows *, uint32_t i, unsigned flags);
/* Pops the top state and sets *ref to its entry in `path`. It becomes red if it has
 * COLOURING_ALL_RED, which only in_store allows, and otherwise blue. Returns its flags. */
unsigned paint_leave(struct paint *, uint64_t *name);
/* Records that the top state has a successor that is not red. */
static inline void paint_cloud(struct paint *c) {
  c->flags[c->n - 1] &= (uint8_t)~PAINT_CLEAR;
}
static inline bool paint_is_clear(const struct paint *c) {
  return (c->flags[c->n - 1] & PAINT_CLEAR) != 0;
}
/* The colour of row i, which must be stored and have its ref filled in. */
enum colour paint_of(struct paint *, const struct rows *, uint32_t i);
/* The position of the cyan row i on the path; the initial state has 0. */
uint64_t paint_place(const struct paint *, const struct rows *, uint32_t i);
/* Turns a blue state red. False if memory ran out. */
bool paint_redden(struct paint *, uint64_t name, const uint8_t *row, uint32_t length);

#endif
