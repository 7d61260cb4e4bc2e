/* forget.h - the interface of forgetting methods: which closed states may leave memory?
 *
 * There are two sorts. The first deletes states that may be reached again; they are then
 * stored, expanded and counted as visited again. To terminate, it needs the tree of open states
 * (search/nodes/tdtree.h). It follows the search through the tree's hooks, and either evicts
 * states when space is needed (state caching) or deletes all that the search has passed (the
 * sweep-line).
 *
 * The second sort (FORGET_ONCE) deletes a state as soon as no further event can lead to it. It
 * observes every event and needs no tree. With FORGET_EVICTS, it falls back to eviction when
 * memory runs low.
 *
 * Every state is visited and the search terminates. The proofs are in the implementations and
 * in src/search/forget/PROOFS.md. The
 * store must be exact, and able to remove and to return states.
 */
#ifndef CAIRN_SEARCH_FORGET_FORGET_H
#define CAIRN_SEARCH_FORGET_FORGET_H

#include "search/measure/measure.h"
#include "search/nodes/tdtree.h"
#include "search/search.h"

#include "ts/hash.h"

#include "base/sink.h"

struct forget_config {
  const struct ts *ts;
  const struct ts_shape *shape;
  const struct store_kind *store_kind;
  struct store_work *work;
  struct tdtree *tree; /* the method sets its hooks; may be NULL with FORGET_ONCE */
  bool reduces;        /* a reduction may skip events */
  const struct hash *hash;
  struct budget *budget;
  const struct strategy *strategy; /* the replacement strategy */
  const struct measure *progress;  /* for the sweep-line */
  struct counters *counters;       /* for FORGET_COUNTS: from the first search */
  uint32_t parameter;              /* for FORGET_ONCE; 0 for the default */
  uint64_t seed;
  bool marks_candidates; /* candidates are marked in the store (marks.h), and not listed */
  uint32_t mark_shift;   /* the marks' position, above the method's own bits */
  /* for FORGET_ONCE; *frontier is set once the order is open */
  const struct frontier_kind *order;
  struct frontier *const *frontier;
  struct search_stats *stats;     /* the worker's; deleting a state decrements `stored` */
  int32_t (*tick)(void *context); /* for the method's own batches */
  void *context;
};

struct forget;
struct frontier;

enum forget_resumed { FORGET_DONE, FORGET_MORE, FORGET_NO_MEMORY };

enum forget_traits {
  FORGET_CLASSES = 1,  /* explores one class of equal progress at a time */
  FORGET_ADOPTS = 2,   /* the tree may be built in mid-search */
  FORGET_EVICTS = 4,   /* evicts states when space is needed */
  FORGET_ONCE = 8,     /* deletes states after their last incoming event */
  FORGET_COUNTS = 16,  /* a first search counts the incoming events (first.h) */
  FORGET_BACKWARD = 32 /* the model counts them by computing predecessors */
};

/* A forgetting method is one file without a header that exports a constant forget_kind, plus a
 * line in kinds.def. A function whose comment names no trait is required (forget.c). */
struct forget_kind {
  const char *name, *summary;
  unsigned traits;
  /* With FORGET_ONCE: the name and description of an optional number after "name:", which
   * ranges from `least` to `most`. NULL if there is none. */
  const char *argument, *argument_help;
  uint32_t least, most;
  /* The bits per state that the store must keep for the method. */
  uint32_t (*bits)(const struct ts_shape *, const struct search_options *);

  /* NULL if the budget is exhausted. */
  struct forget *(*open)(const struct forget_config *);
  void (*close)(struct forget *);

  /* With FORGET_CLASSES: a node was made as a child of `pred` (TDTREE_NONE for an initial
   * state). Sets *later if its expansion is postponed until resume() hands it out. False if
   * memory ran out. */
  bool (*added)(struct forget *, uint32_t node, uint32_t pred, const uint8_t *row,
                uint32_t length, bool *later);
  /* With FORGET_ADOPTS: takes as a candidate a closed state that is not part of a tree built in
   * mid-search. False if memory ran out. */
  bool (*adopt)(struct forget *, uint64_t ref, uint64_t depth, uint32_t entry, uint32_t share);
  /* With FORGET_EVICTS: evicts n states if it can, and returns how many it has. With
   * marks_candidates, that may be more. */
  uint64_t (*drop)(struct forget *, uint64_t n);
  /* With FORGET_CLASSES, when no state is open: passes the nodes of the next class to `add` and
   * returns FORGET_MORE, or FORGET_DONE if none are left. */
  enum forget_resumed (*resume)(struct forget *, bool (*add)(void *context, uint32_t node),
                                void *context);
  /* Saves the method's data, or loads it into one that was just opened; as in frontier.h. */
  bool (*serialize)(struct forget *, struct sink *);
  /* With FORGET_ONCE: the events of rows [from, to) have arrived at their targets. Each event
   * is reported once, so a row that was looked up and not found is left for its insertion. */
  void (*answered)(struct forget *, const struct rows *, uint32_t from, uint32_t to);
  /* With FORGET_ONCE: reports the stored rows of [from, to) early, before the others are
   * inserted, so that deletions make space for them. It sets the ref of each row that it
   * handles to STORE_NONE, and answered() skips those. */
  void (*met)(struct forget *, struct rows *, uint32_t from, uint32_t to);
  /* With FORGET_BACKWARD: a tree was built from the open states, and is kept from now on. False
   * if the budget is exhausted. */
  bool (*tree_built)(struct forget *, struct tdtree *);
  /* With FORGET_BACKWARD and a tree: some events of this open node have been fired. */
  void (*begun)(struct forget *, uint32_t node);
  /* With FORGET_ONCE: all events of the state `ref` have been fired, so it no longer has to be
   * kept as open. `row` is the state, or NULL. */
  void (*closed)(struct forget *, uint64_t ref, const uint8_t *row, uint32_t length);
  /* With FORGET_COUNTS: rows with these hashes will be answered soon. */
  void (*prefetch)(const struct forget *, const uint64_t *hash, uint32_t n);
  /* With FORGET_CLASSES, FORGET_COUNTS or FORGET_BACKWARD: updates the method's statistics. */
  void (*report)(const struct forget *, struct search_stats *);
};

/* All methods, NULL-terminated. */
extern const struct forget_kind *const forget_kinds[];
/* The name of a function whose presence or absence contradicts the kind's traits, or NULL. */
const char *forget_broken(const struct forget_kind *);
const struct forget_kind *forget_by_name(const char *name); /* up to ":" or ","; or NULL */

#endif
