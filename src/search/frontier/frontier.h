/* frontier.h - the interface of search orders: which open state is expanded next, and when its
 * successors are looked up.
 *
 * The engine fires events and queries the store; an order decides the sequence. It hands out
 * open states (next), receives their successors as rows (push), offers ranges of rows for
 * look-up (ready) and receives the store's answers (settled). Breadth-first search gathers rows
 * across states, while depth-first search looks up those of one state at a time. The open
 * states are held here, in BUDGET_OPEN.
 *
 * The initial states are the successors of a virtual root. It is handed out first, with the
 * number STORE_NONE, and the event to initial state i is { TS_NONE, i }.
 *
 * An order is one file without a header that exports a constant frontier_kind, plus a line in
 * kinds.def. Its traits declare what it can do. A function whose comment names a trait is
 * present exactly with that trait; all others are required (frontier.c). An order never looks
 * states up or counts the answers itself.
 */
#ifndef CAIRN_SEARCH_FRONTIER_FRONTIER_H
#define CAIRN_SEARCH_FRONTIER_FRONTIER_H

#include "search/nodes/tdtree.h"
#include "search/open.h"
#include "search/search.h"

#include "base/sink.h"

/* Observes the stack of a depth-first order. Each function returns false if memory ran out. */
struct frontier_listener {
  void *context;
  /* Row i, a successor of `top` (of the root if top->row is NULL), is new and is being pushed.
   * Set *keep, initially false, to get its state vector in left(). */
  bool (*entered)(void *context, const struct open *top, const struct rows *, uint32_t i,
                  bool *keep);
  /* The range, successors of `top`, was looked up. The rows with STORE_OLD, except
   * range->first, lead to states that were already stored. */
  bool (*found)(void *context, const struct open *top, const struct open_range *);
  /* The search backtracks from `top`. top->row may be NULL unless entered() set *keep. */
  bool (*left)(void *context, const struct open *top);
};

struct disk;

struct frontier_config {
  const struct ts_shape *shape;
  const struct store_kind *store_kind;
  struct store_work *store; /* for retrieving stored states */
  struct budget *budget;
  uint64_t *truncated; /* copied into each batch, like the next four; or NULL */
  uint8_t *reached, *endless;
  struct ts_effort *effort;
  int32_t (*tick)(void *context);
  /* Called when memory runs out. Returns true if the states migrated to a smaller store, so
   * that the allocation is worth retrying. It calls the order's migrate(), migrated() and
   * use(). */
  bool (*reclaim)(void *context);
  /* Like reclaim(), but it only calls the order's spill() or hand_over(), and so may be called
   * at any time. */
  bool (*spill)(void *context);
  void *context;
  struct search_stats *stats; /* the worker's; the order maintains depth and peak.open */
  /* State numbers are nodes of this tree, in which the order must close them. NULL: states are
   * numbered in order of discovery. */
  struct tdtree *tree;
  bool skips_root;               /* the open states will come through add() */
  const struct measure *measure; /* for FRONTIER_MEASURED */
  bool needs_origins;            /* next() must fill in the discovering action */
  bool uses_parents;             /* the store benefits from rows.parent */
  bool external_levels;          /* only next_level() starts a new level */
  bool forgets;                  /* states may be deleted and their refs reused */
  uint64_t parameter[2];
  uint64_t seed;
  const struct frontier_listener *listener; /* for FRONTIER_PATH; or NULL */
};

/* A migration to a store with STORE_DEFERS, which takes the open states from the order. */
struct frontier_handover {
  const struct store_kind *kind;
  struct store_work *store;
  struct store_work *partial; /* the target of a migration that has stopped halfway, or NULL */
  bool (*take)(void *context, const uint8_t *row, uint32_t length);
  void *context;
};

enum frontier_traits {
  FRONTIER_SHORTEST = 1, /* discovers states in order of depth */
  FRONTIER_TREE = 2,     /* needs the tree of open states */
  FRONTIER_MEASURED = 4, /* sorts by the value of a user's expression */
  /* The open states form a path, whose length is the depth, and the events of each state are
   * followed one by one in firing order. */
  FRONTIER_STACK = 8,
  FRONTIER_PATH = 16,      /* knows the path to the current state without a tree */
  FRONTIER_AHEAD = 32,     /* can expand the likely next state speculatively */
  FRONTIER_GATHERS = 64,   /* batches look-ups, so rows are prefetched when fired */
  FRONTIER_NUMBERED = 128, /* without a tree, the open states are a range of numbers */
  FRONTIER_MIGRATES = 256, /* allows migration to another store */
  FRONTIER_LEVELS = 512,   /* counts levels */
  FRONTIER_BY_GAIN = 1024, /* sorts by the gain of forget/pseudo_root.c */
  FRONTIER_REFIRES = 2048  /* drops rows that do not fit and fires them again later */
};

/* The most hashes that soon() returns. */
#define FRONTIER_PREFETCH_MAX 16u

struct frontier;

struct frontier_kind {
  const char *name, *summary;
  unsigned traits;
  /* The default replacement strategy for state caching in this order (measured in
   * bench/README.md). NULL means STRATEGY_DEFAULT. */
  const char *strategy;
  const char *argument;  /* the help text after "name:", such as "W"; or NULL */
  uint32_t n_parameters; /* the exact count of numbers after the colon */

  /* NULL if the budget is exhausted. */
  struct frontier *(*open)(const struct frontier_config *);
  void (*close)(struct frontier *);

  /* Selects pushed rows that should be looked up now; returns false if there are none. With
   * `flush`, it does not wait for a full batch. */
  bool (*ready)(struct frontier *, bool flush, struct open_range *);
  /* Receives the answers for a range from ready(). range->to has been lowered if an error or a
   * limit ended the search. Rows that were inserted as STORE_NEW become open. A fully fired
   * state is closed once all its rows are answered, with tdtree_close_nodes() if there is a
   * tree. False if memory ran out. With FRONTIER_LEVELS, the range may come in parts, and there
   * may be ranges of foreign rows. */
  bool (*settled)(struct frontier *, const struct open_range *);

  /* Gives the next state to expand, or false if none is left. Called when no rows are ready. */
  bool (*next)(struct frontier *, struct open *);
  /* Receives the hashed successors of that state: rows [from, n) of open->into. Unless `done`,
   * the batch was full, and next() will give the same state again, from open->cursor on, once
   * these rows are settled. A finished state without rows is closed here. False if memory ran
   * out. */
  bool (*push)(struct frontier *, const struct open *, uint32_t from, bool done);
  /* Adds an open node of the tree, at the start or after next() has returned false. False if
   * memory ran out. */
  bool (*add)(struct frontier *, uint32_t node);

  /* With FRONTIER_AHEAD: row i of an OPEN_FIRST range is probably the next state. Fills *open,
   * so that it can be fired into open->into while the look-up waits for memory. If the guess is
   * right, next() gives the state with `ahead` set and those rows. */
  void (*likely)(struct frontier *, const struct open_range *, uint32_t i, struct open *);
  /* With FRONTIER_AHEAD, when no row of the range seems new: writes the hashes of the rows that
   * will be looked up next, for prefetching, and returns their count. */
  uint32_t (*soon)(const struct frontier *, uint64_t hash[FRONTIER_PREFETCH_MAX]);

  /* With FRONTIER_NUMBERED: true if no row is pending and no state is partly expanded. The
   * states from *first on are then open, and all others closed. */
  bool (*idle)(const struct frontier *, uint64_t *first);
  /* With FRONTIER_NUMBERED, during an expansion: a ref from which on all states are open, or
   * STORE_NONE if that is unknown. */
  uint64_t (*first_open)(const struct frontier *);

  /* With FRONTIER_PATH: returns the number of events that lead to the parent of the rows last
   * pushed or made ready, and writes them unless `event` is NULL. The first one names the
   * initial state. */
  uint64_t (*path)(const struct frontier *, struct ts_event *event);

  /* With FRONTIER_BY_GAIN: adds `more` to the gain of a waiting node, which starts at 0
   * (forget/pseudo_root.c). */
  void (*add_gain)(struct frontier *, uint32_t node, int32_t more);

  /* These three go with FRONTIER_MIGRATES.
   * Prepares for a migration while the old store can still be read. Returns false, with nothing
   * changed, if the order cannot migrate; a lack of memory is reported later, by migrated().
   * Called between two expansions, or between the store's answers and settled(). */
  bool (*migrate)(struct frontier *, const struct store_kind *to);
  /* Called for each state that has migrated. False if memory ran out. */
  bool (*migrated)(struct frontier *, uint64_t old_ref, uint64_t ref, const uint8_t *row,
                   uint32_t length);
  /* Switches to the new store after the migration, even a failed one that ends the search.
   * False if migrate() ran out of memory and lost open states. */
  bool (*use)(struct frontier *, const struct store_kind *, struct store_work *);

  /* Optional: keeps the open states on this disk from now on. False if it cannot. */
  bool (*spill)(struct frontier *, struct disk *);

  /* With FRONTIER_LEVELS: passes the queued states to take(), in order, and switches to the new
   * store. It leaves out those that it knows only by their ids. *next is the number of the
   * first state that it has not passed. False if take() was. */
  bool (*hand_over)(struct frontier *, const struct frontier_handover *, uint64_t *next);

  /* True if the order can be saved now: no row is pending, and no state or root is partly
   * expanded. */
  bool (*can_save)(const struct frontier *);
  /* Saves the order, or loads it into one that was just opened. False if memory ran out or the
   * file was refused; the order can then only be closed. */
  bool (*serialize)(struct frontier *, struct sink *);

  /* Updates the statistics that only the order knows: `open` and `level`. Without
   * FRONTIER_LEVELS, level.known is false. */
  void (*report)(const struct frontier *, struct search_stats *);
  /* With FRONTIER_LEVELS and external_levels: makes the open states, if any, the next level.
   * False if memory ran out. */
  bool (*next_level)(struct frontier *);
  /* With FRONTIER_LEVELS: returns the widths of the levels, or NULL. The caller then owns the
   * array, *bytes bytes of BUDGET_OPEN. */
  uint64_t *(*widths)(struct frontier *, size_t *bytes);
};

/* All orders, NULL-terminated; the first is the default. */
extern const struct frontier_kind *const frontier_kinds[];

/* The name of a function whose presence or absence contradicts the kind's traits, or NULL. */
const char *frontier_broken(const struct frontier_kind *);

/* Finds an order by its full name, or else by the part before ":". NULL if there is none. */
const struct frontier_kind *frontier_by_name(const char *name);

/* For orders: allocates `capacity` rows and connects their batch to the search's coverage
 * arrays and tick. False if the budget is exhausted. */
[[nodiscard]] static inline bool frontier_rows_open(struct rows *rows,
                                                    const struct frontier_config *config,
                                                    uint32_t capacity) {
  if (!rows_open(rows, config->shape, config->budget, capacity))
    return false;
  rows->has_parents = config->uses_parents;
  rows->batch.truncated = config->truncated;
  rows->batch.reached = config->reached;
  rows->batch.endless = config->endless;
  rows->batch.effort = config->effort;
  rows->batch.tick = config->tick;
  rows->batch.context = config->context;
  return true;
}

/* For orders: fills in a node's number, depth and discovering event. */
static inline void frontier_describe_node(const struct tdtree *tree, uint32_t node,
                                          struct open *open) {
  const struct tdtree_node *at = tdtree_at(tree, node);
  open->number = node;
  open->depth = at->depth;
  open->by = at->event;
  open->by_reduced = (at->flags & TDTREE_REDUCED) != 0;
}

/* Like frontier_describe_node(), and also copies the state into `row`, of the shape's
 * stride. */
static inline void frontier_open_node(const struct tdtree *tree, uint32_t node, uint8_t *row,
                                      struct open *open) {
  frontier_describe_node(tree, node, open);
  open->row = row;
  open->length = tdtree_state(tree, node, row);
}

/* For orders: fills in the virtual root, to be fired from `cursor` on. */
static inline void frontier_open_root(struct open *open, struct ts_event cursor) {
  open->number = STORE_NONE;
  open->ref = STORE_NONE;
  open->depth = UINT64_MAX;
  open->cursor = cursor;
}

#endif
