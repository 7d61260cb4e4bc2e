/* search.h - visits every reachable state, or finds a run that violates a property.
 *
 * The caller fills in struct search_options (options.h) and calls search_run(). The result
 * holds the verdict, its guarantee, the counterexample and the statistics (statistics.h). A
 * search that a limit cut short is never reported as verified.
 */
#ifndef CAIRN_SEARCH_SEARCH_H
#define CAIRN_SEARCH_SEARCH_H

#include "search/options.h"
#include "search/statistics.h"
#include "store/store.h"
#include "ts/memory.h"
#include "ts/ts.h"

#include "base/budget.h"

enum search_verdict { SEARCH_VERIFIED, SEARCH_VIOLATED, SEARCH_INCONCLUSIVE };
enum search_guarantee { SEARCH_EXACT, SEARCH_PROBABLE, SEARCH_PARTIAL };

/* Why a search is incomplete. */
enum search_limit {
  SEARCH_NO_LIMIT,
  SEARCH_MEMORY,
  SEARCH_TIME,
  SEARCH_MAX_STATES,
  SEARCH_MAX_DEPTH, /* the search continued, but left out deeper states */
  SEARCH_INTERRUPTED,
  SEARCH_TREE, /* the states that must not be forgotten exceed the cache */
  SEARCH_MAX_VISITS,
  SEARCH_PROCESS_SLOTS, /* more processes are alive than there are slots: ts_shape.no_slot_fault
                         */
  SEARCH_REVISITS,      /* forgotten states are revisited too often */
  SEARCH_UNREADABLE,    /* the checkpoint was refused; the sink has the reason */
  SEARCH_ANSWERED,      /* the visitor needs no more states */
  SEARCH_CYCLE,     /* an event led back to the stack, where the reduction may lose states */
  SEARCH_ABANDONED, /* by the caller, in a pause */
  SEARCH_MAX_ERRORS,
  SEARCH_STEP_LIMIT,   /* an event cannot be computed within a limit: see limit_fault */
  SEARCH_TOO_WIDE,     /* the model is too wide for a decision diagram */
  SEARCH_FAILED_FAST,  /* another property is violated, and the caller wants no more */
  SEARCH_SMALL_BUFFERS /* under weak memory: another search has shown that */
};

enum search_error_kind {
  SEARCH_NO_ERROR,
  SEARCH_ASSERTION,
  SEARCH_DEADLOCK,
  SEARCH_INVARIANT,
  SEARCH_MODEL_ERROR,
  SEARCH_INVALID_END, /* a deadlock in a model with valid end states */
  SEARCH_CLAIM, /* a claim has ended, a formula has failed for good, or a monitor rejects */
  SEARCH_ACCEPTANCE,  /* a cycle with all acceptance marks */
  SEARCH_NONPROGRESS, /* an accepting cycle of the non-progress claim */
  SEARCH_EXCLUSIVE,   /* a model error: a channel that another process declared exclusive */
  /* From here on the index is that of a flaw (enum ts_flaw). */
  SEARCH_UNBOUNDED, /* the "cycle" of the trail leads to a larger marking */
  SEARCH_UNSOUND,
  SEARCH_NOT_LIVE,
  SEARCH_NOT_REVERSIBLE
};

/* A counterexample: an initial state and a sequence of events. In a lasso, the last events form
 * a cycle. */
struct search_trail {
  uint32_t initial; /* TS_NONE: no trail was kept, or memory ran out before it was made */
  uint32_t n_events;
  uint32_t n_cycle; /* events of the cycle; 0: there is none */
  struct ts_event *event;
};

struct search_error {
  enum search_error_kind kind;
  /* into shape->fault for a model error or an assertion failed by an event; TS_NONE for a
   * deadlock; otherwise into shape->property */
  uint32_t index;
  /* the last event is the error, and may have no successor; otherwise the last state is */
  bool in_last_event;
  struct search_trail trail;
};

/* A completed migration to another store. */
struct search_migration {
  const struct store_kind *to;
  uint64_t states; /* stored by then */
  double seconds;  /* when it was done, counted from the start of the search */
};

#define SEARCH_MAX_MIGRATIONS 4u

/* `tree` hands out its states in a random order, in which they compress badly until their runs
 * are merged. So it comes before `sorted` only if the disk has room for this many budgets. */
#define SEARCH_AMPLE_DISK 4u

struct search_result;
struct search_result {
  enum search_verdict verdict;
  enum search_guarantee guarantee;
  enum search_limit limit; /* the first that was hit, which reports name */
  /* The limit that stopped the search, if any. It differs from `limit` if the search continued
   * after that one, as it does after the depth limit. */
  enum search_limit ended_by;
  struct search_error
      error; /* the first found; with bfs, a shortest (not with the sweep-line) */
  struct search_stats stats;
  struct search_parallel parallel;
  uint64_t work;                  /* events and expansions */
  uint64_t covered;               /* successors that reduce.covering has skipped */
  const struct store_kind *store; /* the store in use at the end */
  struct search_migration migration[SEARCH_MAX_MIGRATIONS];
  uint32_t n_migrations;
  long next_trail;         /* number of the next trail for trails.write */
  uint32_t limit_fault;    /* with SEARCH_STEP_LIMIT: the fault that names it */
  bool has_failed_event;   /* some event was an error without a successor */
  bool lacks_trail_memory; /* the error has no trail for that reason */
  bool is_replayed;        /* the trail was replayed, and shows the error */
  bool is_slow;            /* abandoned because of search_parallel_options.patience */
  bool is_tied;            /* abandoned because its states mean something only in one process */
  bool lacks_memory_here;  /* in a search on ranks: this rank has caused SEARCH_MEMORY */
  bool has_drained;        /* states have gone to another store than `sorted`, or begun to */
  bool migration_failed;   /* the last migration lost states and ended the search */
  bool seems_unbounded;    /* a growing variable has kept the states from migrating to disk */
  /* the target of that migration, or of one for which there was too little memory; or NULL */
  const struct store_kind *next_kind;
  struct disk disk;    /* the sum over all partitions; without a folder if none was needed */
  uint64_t *truncated; /* as in a batch (ts/abi.h), or NULL */
  uint8_t *reached;    /* a byte per statement, set if it was executed */
  uint8_t *endless;    /* a byte per statement, set if a non-terminating sequence passed it */
  struct samples *samples; /* for the audit (ts/samples.h), or NULL */
  /* a message if the counterexample did not replay, which is a bug in Cairn and makes the
   * verdict inconclusive; or NULL */
  const char *internal_error;
  enum ts_doubt doubt; /* if there is one, the verdict is inconclusive too */
  struct budget *budget;
  size_t truncated_bytes, level_bytes, trail_bytes; /* for search_result_free() */
  uint32_t n_statements;
};

/* Writes everything needed to resume the search. Call it from search_checkpoint_options.write.
 * Failures are recorded in the sink. */
void search_save(struct search *, struct sink *);
/* In its place, for a file with one partition. A sequential search counts as partition 0. */
void search_save_partition(struct search *, uint32_t partition, struct sink *);
bool search_has_partition(const struct search *, uint32_t partition);
const struct search_options *search_options_of(const struct search *);

/* Saves the result of a complete search, or loads it into one that has only its budget. False
 * if memory ran out or the sink refused.
 */
[[nodiscard]] bool search_result_serialize(struct search_result *, const struct ts_shape *,
                                           struct sink *);

/* Runs a search. Always fills *result, even if memory runs out; free it with
 * search_result_free(). A counterexample has been checked by replaying it. */
void search_run(const struct ts *, const struct search_options *, struct budget *,
                struct search_result *);
/* Frees a suspended search (search_pause_options), which may be NULL. */
void search_discard(struct search_suspended *);
/* Replays the counterexample that the caller has put into a result, and
 * shortens it if the options say so. False if it does not replay, or memory ran out. */
[[nodiscard]] bool search_adopt_trail(const struct ts *, const struct search_options *,
                                      struct search_result *);
/* Copies a result that has no counterexample, without its samples and the widths of the levels.
 * False if memory ran out; the copy must be freed in any case. */
[[nodiscard]] bool search_result_copy(struct search_result *to,
                                      const struct search_result *from);
/* Frees the samples, and the widths of the levels, which can be as large as the store was. */
void search_result_trim(struct search_result *);
void search_result_free(struct search_result *);
/* A compressing store keeps the shared parts of the states that are deleted. True if these have
 * filled the memory, and the remaining states would take less as plain vectors. */
bool search_needs_full_store(const struct search_result *, const struct ts_shape *);

/* An iterator over the states of a trail, which fires its events one by one:
 *
 *   for (search_walk_open(&walk, ts, trail, budget); search_walk_next(&walk);)
 *     use(walk.n, walk.edge, walk.state);
 *   return search_walk_close(&walk);
 */
struct search_walk {
  const struct search_trail *trail;
  /* These are set by search_walk_next(). */
  uint32_t n;                 /* events fired so far */
  const struct ts_edge *edge; /* the last event; NULL in the initial state */
  const uint8_t *state;       /* a whole row; invalid if the edge is a model error */
  const uint8_t *before;      /* the state in which the edge was fired */
  uint32_t length, before_length;
  /* An event is not enabled, or follows a model error; or a limit has ended the replay. */
  bool has_failed;
  /* Private. */
  const struct ts *ts;
  uint8_t *row[2]; /* the state after n events is in row[n % 2] */
  size_t stride;
  struct ts_edge last;
  struct budget *budget; /* NULL: the rows are borrowed (error/walk.h) */
  struct ts_batch own;
  size_t own_bytes;
};

/* If the budget is exhausted, the walk has failed and has no states. The memory of embedded C
 * is marked before each event, so that the caller can fire that again. */
void search_walk_open(struct search_walk *, const struct ts *, const struct search_trail *,
                      struct budget *);
/* Moves to the initial state, and then to each further one. False after the last, or if the
 * walk has failed. */
bool search_walk_next(struct search_walk *);
/* False if the walk has failed. To leave it before its end is no failure. */
bool search_walk_close(struct search_walk *);

/* Whether a lasso can be replayed, its cycle closes, and the claim accepts it. If the claim has
 * pairs, the lasso must also violate the formula as it was written. */
bool search_trail_cycles(const struct ts *, const struct search_trail *, struct budget *);
/* The values for which the quantifiers of the claim's formula fail on a lasso, or NULL. */
struct arena;
struct claim_blame search_trail_failing(const struct ts *, const struct search_trail *,
                                        struct arena *);

const char *search_verdict_name(enum search_verdict);     /* "verified" … */
const char *search_guarantee_name(enum search_guarantee); /* "exact" … */
const char *search_strategy_name(enum por_strategy);      /* "alone" … */
const char *search_error_name(enum search_error_kind);    /* as in the JSON: "model-error" … */
/* The kind of error for a state that violates the property. */
enum search_error_kind search_property_error(const struct ts_property *);
/* The kind of error for a cycle that the claim, which may be NULL, accepts. */
enum search_error_kind search_cycle_error(const struct claim *);
/* The kind of error for the flaw with this index. */
enum search_error_kind search_flaw_error(uint32_t index);
/* The kind of error for an event with a fault. */
enum search_error_kind search_fault_error(const struct ts_shape *, const struct ts_edge *);
/* True if the error is an observation that a specification does not allow. */
bool search_is_rejection(const struct ts_shape *, const struct search_error *);
const char *search_limit_text(enum search_limit); /* "the memory budget was reached" … */

/* The cost that shortening a trail is worth, after searches of this cost. */
uint64_t search_shortening_cost(uint64_t searched, uint32_t n_events);

/* Some values of search_result.internal_error. */
extern const char search_no_replay[], search_replay_stopped[], search_path_lost[];

#endif
