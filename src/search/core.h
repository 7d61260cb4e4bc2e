/* core.h - the state that the parts of one search share, and the state that each worker owns.
 * Private to this folder.
 *
 * A search has one transition system, one store, one memory budget and one result. Its worker
 * has the search order, the reductions, the statistics and a clock. A parallel search has one
 * search and worker for each partition, and one more pair, without a store, for the whole
 * (parallel/).
 */
#ifndef CAIRN_SEARCH_CORE_H
#define CAIRN_SEARCH_CORE_H

#include "search/engine.h"
#include "search/error/parents.h"
#include "search/error/path_source.h"
#include "search/frontier/frontier.h"
#include "search/reduce/reducer.h"
#include "search/search.h"
#include "search/watch.h"

#include "store/deferral.h"
#include "ts/claim.h"
#include "ts/fairness.h"
#include "ts/hash.h"
#include "ts/symmetry.h"

/* The most rows that are put into the store in one range. */
#define SEARCH_MAX_ROWS 4096u

/* Where the first error was found. The trail is built from this. */
struct search_found {
  uint64_t number;       /* the last state before the error, or STORE_NONE */
  struct ts_event event; /* fired in that state; with a number, action TS_NONE means no event */
  uint64_t length;       /* the events in the trail */
  uint64_t order;        /* breaks ties between errors of equal length */
};

/* The store to which the states are moving. */
struct migration_target {
  const struct store_kind *kind;
  struct store_config config; /* the part of its configuration that is saved */
  struct store *store;        /* NULL unless it is open */
  struct store_work *work;
};

/* When and where the states migrate next, and the buffers for doing so. */
struct search_migration_state {
  const struct store_kind *next;    /* the target, or NULL if there is none */
  uint64_t at;                      /* this many stored states force a migration */
  uint64_t check_at;                /* at this many, search_migrate_if_due() is called */
  const struct store_kind *refused; /* an attempt to migrate to this one failed */
  /* A migration to this kind waits for a point at which the search can be saved; or NULL. */
  const struct store_kind *due;
  bool stopped_compiler;    /* the C compiler was stopped to free its memory */
  bool declines_sorting;    /* the store `sorted` has been ruled out */
  struct disk probed_disk;  /* the disk's room or error, as found when the reserve was made */
  bool follows_others;      /* another partition has already migrated to `next` */
  uint64_t reserve;         /* bytes that are claimed for that migration */
  double earlier_omissions; /* expected false matches in earlier stores */
  struct rows rows;         /* the states in transit */
  uint64_t *old_ref, *bits;
  size_t bytes;
  /* The other members describe the running migration. The search keeps its old store until the
   * end. */
  bool is_running;
  bool regains_reserve; /* it was resumed, and had `reserve` when it was saved */
  bool adds_marks;      /* `store_has_marks` holds only for the target */
  struct migration_target to;
  uint64_t cursor;        /* the position in the old store */
  uint64_t old_copy_pass; /* see migration/old_copy.c */
  uint64_t next_open; /* the number of the first open state that `sorted` does not have yet */
};

/* Bytes that are charged to BUDGET_OPEN and BUDGET_PARENTS. Differences wrap around. */
struct search_usage {
  uint64_t open, parents;
};

struct tree;
struct worker;

struct search_saving { /* as search_save_partition() and search_has_partition() */
  void (*save)(struct search *, uint32_t partition, struct sink *); /* TS_NONE: all */
  bool (*has_partition)(const struct search *, uint32_t partition);
};

struct search {
  const struct ts *ts;
  const struct ts_shape *shape;
  const struct search_options *options;
  struct budget *budget;
  struct search_result *result;
  struct hash *hash;
  bool stop;              /* a limit was hit that ends the search */
  bool is_fresh_external; /* the model has external state, and the search has ended in no doubt
                           */
  uint64_t max_depth;     /* the options' limit, or their `deep` limit once it applies */
  bool is_partition; /* its store holds only some states; successors are sent to their owners */
  /* For the whole of a parallel search; otherwise NULL. */
  const struct search_saving *saving;

  const struct store_kind *store_kind;
  struct store *store;
  uint32_t store_bits;   /* opaque bits per state */
  bool store_has_marks;  /* the opaque bits are the queue proviso's enum queue_proviso_mark */
  bool marks_candidates; /* the highest of them are those of forget/marks.h */
  struct store_config store_config; /* the part of the store's configuration that is saved */
  struct store_halves *halves;      /* NULL: no store of this search keeps pairs */
  struct codec *codec;              /* NULL: the states are only packed */
  bool resumes_tree;                /* the checkpoint being loaded holds a built tree */
  bool resumes_pruned;              /* the checkpoint's tree has been pruned */
  bool resumes_samples;             /* the checkpoint holds samples for the audit */
  struct search_migration_state migration;
  struct rows resolved; /* for the states that a store with STORE_DEFERS has resolved */

  struct tree *tree; /* the tree of open states (tree/tree.h); NULL if none is ever needed */
  struct path_source path_source; /* where counterexamples come from */
  struct parents parents;
  bool has_lost_links;         /* a path could not be read back */
  struct disk disk;            /* without a folder until it is needed */
  bool has_spilled;            /* search_spill() has acted, or tried to */
  struct search_found found;   /* locates result->error */
  struct ts_event *kept_trail; /* the trail of an error that an earlier one may still replace */
  bool holds_error_node;       /* the tree keeps it until the trail fits into memory */
  struct ts_trail_requests *requests; /* the model's code asks for trails here; or NULL */
  uint64_t watched; /* the observer's conditions that have not been false yet */
  /* In a partition: by condition, the first state in which it was false. Otherwise NULL. */
  struct search_found *witness;

  struct worker *worker;
  double began, before;        /* before: seconds spent before the checkpoint, minus pauses */
  struct search_usage foreign; /* the memory of other searches that exist at the same time */
};

/* Schedules the polls of the clock, pauses and checkpoints. Work counts events and
 * expansions. */
struct worker_clock {
  double checked, next_progress;
  uint64_t work, next, step; /* work done; work at the next poll; work between polls */
  uint64_t due;              /* the work at which the next pause is due */
  uint64_t ticks;            /* within long expansions */
  double next_checkpoint;
  enum search_limit ending; /* ends the search once a checkpoint is written */
  double ends_by;           /* when `ending` applies even if the order cannot be saved */
  double overdue_at;        /* when worker_is_overdue() turns true; 0 before any limit */
  uint64_t saved_states;    /* at the last checkpoint */
  bool is_saved;            /* a checkpoint was written; see checkpoint.visits */
  bool is_between;          /* the search was abandoned in a pause, so it could continue */
};

/* The outcome of step_ahead(), kept until that state is expanded. */
struct worker_ahead {
  uint32_t n; /* rows */
  bool more;
  bool hashed;      /* the rows have no faults and are hashed */
  uint32_t outcome; /* enum por_outcome */
  struct ts_event cursor;
};

/* For a worker whose store does not hold all successors of its states (parallel/partition.c).
 * All zero in a sequential search. */
struct worker_overrides {
  /* Whether the state with this raw hash belongs in the worker's store. */
  bool (*owns)(const struct worker *, const uint8_t *row, uint64_t raw);
  /* At the depth limit: whether the hashed rows from `from` on are known to hold a new state.
   */
  bool (*has_new_state)(struct worker *, const struct open *, uint32_t from);
  /* Adjusts the configuration before the search order is opened. */
  void (*configure_order)(struct frontier_config *);
  /* Passes the parent links on, and frees them. NULL if none are kept. */
  bool (*hand_over_links)(struct worker *, store_link_taker *, void *context);
  /* The queue proviso is checked later, and a state whose reduced set fails it is fired again
   * with reducer.refused. */
  bool defers_proviso;
};

enum { WORKER_COUNTED_ACTIONS = 1024 };

struct worker {
  struct search *search;
  struct store_work *store;
  const struct frontier_kind *order;
  struct frontier *frontier;
  struct reducer reducer;
  struct samples *samples;         /* the result's samples */
  struct rows_match_hook on_match; /* installed in the rows that are put */
  struct watches watches;
  struct worker_ahead ahead;
  struct search_stats stats;
  uint64_t found;        /* states that were new, and revisits (store/deferral.h) */
  uint64_t next_sample;  /* the value of `found` at which the profile gets a state */
  uint64_t sampled;      /* the states that the profile has seen, as far as this worker knows */
  uint64_t lost;         /* events without a successor */
  uint64_t rows_settled; /* for search_found.order */
  struct worker_clock clock;
  bool attention;   /* something is due before the next expansion */
  bool was_aborted; /* a call of the model's own code was aborted, so later results are invalid
                     */
  struct worker_overrides overrides;
  const struct open_range *settling; /* the range that the order is settling, or NULL */
  const struct engine *engine;
  void *engine_data;                        /* the engine's private data */
  const struct frontier_listener *listener; /* set by the engine, or NULL */
  struct ts_batch walk;                     /* a few rows for replaying trails */
  size_t walk_bytes;
  /* For SEARCH_RAREST. Actions may share a counter, and it may wrap. */
  uint16_t times_enabled[WORKER_COUNTED_ACTIONS];
};

static inline bool search_defers(const struct search *s) {
  return store_defers(s->store_kind);
}

/* Gives the search the disk of its options, unless it has one. */
static inline void search_use_disk(struct search *s) {
  if (s->disk.folder == NULL)
    s->disk = s->options->disk;
}

/* The number of the claim's premises that the search enforces; 0 without a claim. */
static inline uint32_t search_n_pairs(const struct search *s) {
  return s->shape->product_of == NULL ? 0 : s->shape->product_of->n_pairs;
}

/* True under --fairness, and under that which the model states. */
static inline bool search_assumes_fairness(const struct search *s) {
  return s->options->fairness != SEARCH_UNFAIR || ts_assumed_fairness(s->shape) != NULL;
}

/* True if a cycle with all marks may still be excluded, by fairness or by a premise. */
static inline bool search_needs_fair_cycle(const struct search *s) {
  return search_assumes_fairness(s) || search_n_pairs(s) > 0;
}

/* True if a goal of a fair cycle may have another name in each representative. */
static inline bool search_renames_goals(const struct search *s) {
  return s->shape->product_of != NULL && s->shape->product_of->has_cycles &&
         symmetry_moves_goals(s->shape->renamings, s->options->fairness != SEARCH_UNFAIR);
}

/* As store_deferral.pending(); 0 for other stores. */
static inline uint64_t search_pending(const struct search *s) {
  return search_defers(s) ? s->store_kind->deferral->pending(s->store) : 0;
}

/* Whether a breadth-first search without a tree keeps parent links. */
static inline bool search_keeps_links(const struct search *s) {
  return s->options->parents || s->worker->overrides.hand_over_links != NULL;
}

/* Records a limit in the result (`limit` and `ended_by`), and stops the search. The search
 * continues after the depth limit, and after SEARCH_CYCLE if the reduction is forced. */
void search_limit(struct search *, enum search_limit);

#endif
