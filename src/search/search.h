/* search.h - visits every reachable state, or finds a run that violates a property.
 *
 * All searches are instances of one loop, the general state exploring algorithm (Evangelista
 * and Kristensen, "Search-order independent state space caching", figure 1). It works through
 * three interfaces: a transition system yields successors, a store remembers states, and a
 * frontier picks the next open state. The caller fills in struct search_options and calls
 * search_run(). The result holds the verdict, its guarantee, the counterexample and the
 * statistics. A search that a limit cut short is never reported as verified.
 */
#ifndef CAIRN_SEARCH_SEARCH_H
#define CAIRN_SEARCH_SEARCH_H

#include "store/store.h"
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
  SEARCH_STEP_LIMIT /* an event cannot be computed within a limit: see limit_fault */
};

enum search_error_kind {
  SEARCH_NO_ERROR,
  SEARCH_ASSERTION,
  SEARCH_DEADLOCK,
  SEARCH_INVARIANT,
  SEARCH_MODEL_ERROR,
  SEARCH_INVALID_END, /* a deadlock in a model with valid end states */
  SEARCH_CLAIM,       /* a claim reached its end, or a formula fails on every continuation */
  SEARCH_ACCEPTANCE,  /* a cycle with all acceptance marks */
  SEARCH_NONPROGRESS, /* an accepting cycle of the non-progress claim */
  SEARCH_EXCLUSIVE,   /* a model error: a channel that another process declared exclusive */
  /* From here on the index is that of a flaw (enum ts_flaw). */
  SEARCH_UNBOUNDED, /* the "cycle" of the trail leads to a larger marking */
  SEARCH_UNSOUND,
  SEARCH_NOT_LIVE,
  SEARCH_NOT_REVERSIBLE
};

struct counters;
struct curve;
struct forget_kind;
struct frontier_kind;
struct measure;
struct por_check;
struct reduction_kind;
struct search_stats;
struct strategy;
struct watch;

/* The options of a search, grouped by interface. Zero is the default throughout. */

struct search_order_options {
  const struct frontier_kind *kind;
  uint64_t parameter[2];
  const struct measure *measure; /* for orders that rank states */
  /* Depth-first, without parents: the order in which the successors of a state are taken. */
  enum search_siblings { SEARCH_AS_FIRED, SEARCH_REVERSED, SEARCH_SHUFFLED } siblings;
};

struct search_store_options {
  const struct store_kind *kind;
  uint32_t parameter; /* as in struct store_config; 0: the store chooses */
  uint64_t size;
  struct store_rebuild rebuild;
  uint32_t hash_bits; /* for tests; as in struct store_config */
  bool migrates;      /* to a more compact exact store when memory is short */
  bool allow_lossy;   /* and then to stores that may miss states */
  /* for tests: migrate, or build the tree of open states, after this many states; 0: when
   * memory is short */
  uint64_t migrate_after;
};

struct search_forget_options {
  const struct forget_kind *kind;  /* NULL: nothing is forgotten */
  const struct strategy *strategy; /* decides which states are evicted first */
  uint64_t cache_size;             /* states kept at most; 0: what memory allows */
  const struct measure *progress;  /* for the sweep-line */
  bool chain;                      /* states with one successor need not be kept */
  uint32_t parameter;              /* of the kind; 0: it chooses */
  /* In a parallel search, a state that was first reached from another partition either keeps
   * its predecessor there in the tree until an unref message is sent, or is itself kept
   * permanently. */
  enum search_remote { SEARCH_UNREF, SEARCH_PIN } remote;
  struct counters *counters; /* search_run() sets it */
};

/* Reductions that exploit commuting events. */
struct search_reduce_options {
  const struct reduction_kind *kind; /* NULL: all events are fired */
  /* applied on top of partial order reduction, to skip events by how a state was discovered; or
   * NULL */
  const struct reduction_kind *secondary;
  bool automatic;     /* the user did not ask for the kind, so it may be dropped */
  uint32_t parameter; /* of `secondary` if set, else of `kind`; likewise `forced` */
  bool forced;        /* continue where states may be lost; the result is then partial */
  bool always;        /* try partial order reduction in every state, whatever it costs */
  const uint32_t *action_rank; /* rank of each action; NULL: its number */
  unsigned disabled;           /* disabled strategies, 1 << enum por_strategy */
  /* for tests: the cost model first judges after this many states; 0: the default */
  uint64_t judge_at;
  struct por_check *check; /* receives each expansion (ts/check/por_check.h); or NULL */
};

#define SEARCH_FEW_VISITS 10000u

struct search_limit_options { /* 0: no limit */
  uint64_t states, visits;
  /* limits the average when states are forgotten, once there were SEARCH_FEW_VISITS visits */
  uint64_t visits_per_state;
  uint64_t depth; /* events from an initial state */
  double seconds;
};

/* The value of `seconds` for a search that begins now and ends at this clock_now(). Never 0. */
double search_seconds_until(double deadline);

struct search;
struct sink;

/* A checkpoint saves a search between two expansions, so that another process can resume it. */
struct search_checkpoint_options {
  double seconds;  /* between checkpoints; 0: never */
  double elapsed;  /* of that interval, before the search began */
  uint64_t visits; /* for tests: save once, after this many; 0: never */
  /* Called when a checkpoint is due. It opens a sink and calls search_save(). False stops the
   * search (SEARCH_INTERRUPTED). */
  bool (*write)(void *context, struct search *);
  void *context;
  /* A checkpoint of the same model and options, positioned at the data of search_save(), which
   * end the file. The search resumes from it. If the sink refuses it or memory runs out, the
   * search ends at once with SEARCH_UNREADABLE or SEARCH_MEMORY. NULL starts a new search. */
  struct sink *resume;
};

/* Between two expansions the caller may do something else, such as another search. Work is the
 * number of events and expansions, so pauses scheduled by work are reproducible. */
struct search_pause_options {
  /* Called after the first step, whenever the work has reached *due, which the callback then
   * raises, and a few hundred times per second in between. False ends the search
   * (SEARCH_ABANDONED). Its time counts towards the time limit, but not in the statistics.
   * NULL: no pauses. */
  bool (*call)(void *context, const struct search_stats *, uint64_t work, uint64_t *due);
  void *context;
};

/* Which infinite runs count as counterexamples. In a weakly fair run, a process that is
 * eventually always enabled moves infinitely often. In a strongly fair run, so does one that is
 * enabled infinitely often. */
enum search_fairness { SEARCH_UNFAIR, SEARCH_WEAK, SEARCH_STRONG };

struct engine;

struct search_visited { /* a state that was just stored */
  const uint8_t *state;
  uint32_t length;
  struct ts_event by; /* the event that led to it */
  uint64_t from; /* the number of its parent; STORE_NONE if there is none or it is unknown */
};

/* For a visitor of a parallel search: each partition collects what it sees in a block of its
 * own, which holds no pointers, so that it can be sent and saved. */
struct search_summary {
  size_t bytes;
  /* Prepares a zeroed block. */
  void (*begin)(const void *visitor, void *block);
  /* Called by several threads at once. True: the block has news that may end the search. */
  bool (*visit)(const void *visitor, void *block, const uint8_t *state, uint32_t length);
  /* Adds a block to what the visitor knows: after news, and at the end. The same block may come
   * again. False: the visitor has seen enough (SEARCH_ANSWERED). */
  bool (*merge)(void *visitor, const void *block);
};

/* The callbacks of engine_terminal, which run once all states are stored. The judging ones
 * return the index of a flaw (enum ts_flaw), or TS_NONE. */
struct search_terminal {
  void *context;
  /* `add` gets each state of a terminal strongly connected component, and `judge` follows. */
  void (*add)(void *context, const uint8_t *state);
  uint32_t (*judge)(void *context);
  /* If no component has a flaw, `survey` gets all states until it returns false, and
   * `judge_all` follows. */
  bool (*survey)(void *context, const uint8_t *state);
  uint32_t (*judge_all)(void *context);
};

#define SEARCH_MAX_PARTITIONS 65536u

struct ranks;

/* The result depends on the number of partitions, but not on that of threads. */
struct search_parallel_options {
  uint32_t partitions; /* 0: the search is sequential */
  uint32_t threads;    /* that run them; 0 or 1: the caller's alone */
  size_t stack_bytes;  /* of each further thread, also of a swarm; 0: a small default */
  struct ranks *ranks; /* or NULL. Each rank makes the same search, with one partition */
  uint32_t box_bytes;  /* for tests: of the buffer between two partitions; 0: chosen */
};

struct search_error;

/* Numbered trails that a sequential search emits as it runs: one for each error, and one for
 * each state in which the model's code asks for it (ts/memory.h). They have not been
 * replayed. */
struct search_trail_options {
  /* The trail's `initial` is TS_NONE if it could not be made. NULL: no trails. */
  void (*write)(void *context, long number, const struct search_error *);
  void *context;
  bool of_errors; /* numbers then begin at 1, and otherwise at 0 */
};

struct search_options {
  const struct engine *engine; /* NULL: engine_explore, for safety properties */
  enum search_fairness fairness;
  struct search_order_options order;
  struct search_store_options store;
  struct search_forget_options forget;
  struct search_reduce_options reduce;
  struct search_limit_options limit;
  struct search_parallel_options parallel;
  bool deadlock_is_error;
  bool keep_going;     /* count all errors, report the first */
  uint64_t max_errors; /* with keep_going: stop after that many; 0: no limit */
  struct search_trail_options trails;
  bool parents;         /* bfs: keep what counterexamples need (1.3 bytes per state) */
  bool as_found;        /* for benchmarks: do not shorten a lasso */
  bool shortens;        /* also shorten a counterexample without a cycle */
  uint64_t seed;        /* of the hash function, and of SEARCH_SHUFFLED */
  struct curve *growth; /* records the store's growth, for an estimate; or NULL */
  struct search_checkpoint_options checkpoint;
  struct search_pause_options pause;
  const struct watch *watch; /* an observer (watch.h), or NULL */
  /* Called about ten times per second with the statistics so far; may be NULL. False stops the
   * search (SEARCH_INTERRUPTED). */
  bool (*progress)(void *context, const struct search_stats *);
  /* Stops the C compiler when the search needs its memory; may be NULL. */
  void (*stop_compiler)(void *context);
  void *context;
  /* Called with each newly stored state; may be NULL. False ends the search
   * (SEARCH_ANSWERED). */
  bool (*visit)(void *visitor, const struct search_visited *);
  void *visitor;
  const struct search_summary *summary; /* replaces `visit` in a parallel search */
  const struct search_terminal *terminal;
};

/* The statistics, grouped by subject. */

struct search_peaks {
  uint64_t stored, open; /* states */
  uint64_t stack;        /* greatest depth of the stack; 0 if the order has none */
  uint64_t tree;         /* most states in the tree of open states, where one is kept */
};

struct search_forgetting {
  bool is_used;       /* states may be forgotten; otherwise all members are 0 */
  uint64_t reached;   /* distinct states; an estimate if any were forgotten */
  uint64_t states;    /* that left memory */
  uint64_t revisited; /* expansions of forgotten states, estimated */
  bool once;          /* no state was revisited, so `reached` is exact */
  uint64_t uncounted; /* events that the first search is known to have missed */
  uint64_t dropped;   /* forgotten while still open */
  bool caches;        /* memory was short, so states that may be reached again were evicted */
  /* the search is complete; the states still stored await predecessors that were never
   * reached */
  bool kept_known;
  uint64_t
      saturated; /* of those, the ones whose predecessors are too many to count, or unknown */
};

struct search_first { /* of the preliminary search that counts in-degrees */
  bool is_used;
  bool is_complete; /* it reached every state */
  bool is_pilot;    /* it inferred invariants instead of counting */
  bool has_held;    /* no later state violated them */
  uint64_t visited, events;
  uint64_t bytes; /* of the counters or the observed values */
  double seconds;
};

struct search_sweep { /* of the sweep-line */
  bool is_used;
  uint64_t persistent, widest_class, rounds;
};

/* The strategies by which partial order reduction finds a reduced set, the cheapest first. */
enum por_strategy {
  POR_LOCAL,    /* steps that are always independent of other processes */
  POR_CLUSTER,  /* all steps of some processes */
  POR_STUBBORN, /* some steps of some processes */
  POR_STRATEGIES
};

struct search_por_stats { /* partial order reduction; the counts are of states */
  bool is_used;
  uint64_t reduced[POR_STRATEGIES]; /* in which some events were skipped */
  uint64_t refused;                 /* fully expanded because the proviso refused every set */
  uint64_t untried;                 /* in which the cost model tried no strategy */
  uint64_t skipped;                 /* skipped events, counted only if they were computed */
  bool stopped[POR_STRATEGIES];     /* the strategy cost more than it saved */
};

struct search_levels { /* breadth-first only */
  bool known;
  bool back_edges_known; /* the two back-edge counts need numbered states */
  uint64_t n, widest, back_edges, longest_back_edge;
  const uint64_t *width; /* n numbers, owned by the search_result; NULL in progress */
};

struct search_memory {
  struct store_usage store;
  uint64_t open, parents; /* bytes, peak */
  uint64_t resident;      /* peak of the process, bytes */
};

struct search_stats {
  uint64_t stored;    /* states in memory at the end */
  uint64_t open;      /* states seen and not fully expanded, at the end */
  uint64_t visited;   /* expansions */
  uint64_t matched;   /* events that led to a stored state */
  uint64_t events;    /* followed: fired, and their successor looked up */
  uint64_t deadlocks; /* states without events that are not valid end states */
  uint64_t errors;    /* erroneous events and states, each occurrence */
  uint64_t depth;     /* longest path from an initial state that was followed, in events */
  uint64_t nested;    /* expansions by the nested search for cycles */
  double seconds;
  double expected_omissions;
  struct search_peaks peak;
  struct search_forgetting forgetting;
  struct search_sweep sweep;
  struct search_first first;
  struct search_por_stats por;
  struct search_levels level;
  struct search_memory memory;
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
  double seconds;  /* since the search began, when it was done */
};

#define SEARCH_MAX_MIGRATIONS 4u

/* The bytes per state that a store would need, extrapolated from the first states, with a
 * likely range. */
struct search_estimate {
  const struct store_kind *kind;
  double bytes, low, high;
  uint64_t states; /* in the sample; if that is all of them, the value is exact */
};

#define SEARCH_MAX_ESTIMATES 8u

struct search_parallel { /* all 0: the search was sequential */
  uint32_t partitions, threads, ranks;
  uint64_t rounds;
  uint64_t crossed;  /* events sent to another partition */
  uint64_t bytes;    /* sent to other partitions */
  uint64_t largest;  /* states in the largest partition */
  uint64_t work;     /* expansions, and rows sent and received, by all partitions */
  uint64_t critical; /* the same, counting only the busiest partition of each round */
};

struct search_result;
/* The estimated bytes per state in a store, or 0 if there is no estimate. */
double search_estimated(const struct search_result *, const struct store_kind *);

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
  const struct store_kind *store; /* in use at the end */
  struct search_migration migration[SEARCH_MAX_MIGRATIONS];
  uint32_t n_migrations;
  /* smallest first; made for a migration, or after memory ran out */
  struct search_estimate estimate[SEARCH_MAX_ESTIMATES];
  uint32_t n_estimates;
  long next_trail;       /* number of the next trail for trails.write */
  uint32_t limit_fault;  /* with SEARCH_STEP_LIMIT: the fault that names it */
  bool has_failed_event; /* some event was an error without a successor */
  bool migration_failed; /* the last migration lost states and ended the search */
  /* the store that there was too little memory to migrate to; or NULL */
  const struct store_kind *next_kind;
  uint64_t *truncated; /* as in a batch (ts/abi.h), or NULL */
  uint8_t *reached;    /* a byte per statement, set if it was executed */
  uint8_t *endless;    /* likewise, set if a non-terminating sequence of steps passed it */
  /* a message if the counterexample did not replay, which is a bug in Cairn and makes the
   * verdict inconclusive; or NULL */
  const char *internal_error;
  struct budget *budget;
  size_t truncated_bytes, level_bytes, trail_bytes; /* for search_result_free */
  uint32_t n_statements;
};

/* Writes everything needed to resume the search. Call it from search_checkpoint_options.write.
 * Failures are recorded in the sink. */
void search_save(struct search *, struct sink *);

/* Save or load all members but the pointers. */
void search_stats_serialize(struct search_stats *, struct sink *);
void search_parallel_serialize(struct search_parallel *, struct sink *);

/* Saves the result of a complete search, or loads it into one that has only its budget. The
 * estimates are left out. False if memory ran out or the sink refused.
 */
bool search_result_serialize(struct search_result *, const struct ts_shape *, struct sink *);

/* Runs a search. Always fills *result, even if memory runs out; free it with
 * search_result_free(). A counterexample has been checked by replaying it. */
void search_run(const struct ts *, const struct search_options *, struct budget *,
                struct search_result *);
/* As search_run(), but does not estimate the sizes of other stores after memory has run out. */
void search_run_once(const struct ts *, const struct search_options *, struct budget *,
                     struct search_result *);
/* Frees the widths of the levels, which can be as large as the store was. */
void search_result_trim(struct search_result *);
void search_result_free(struct search_result *);

/* Replays a trail, and calls `step` with each state in turn; the edge of the initial state is
 * NULL. Returns false if an event is not enabled or the budget is exhausted. If `step` returns
 * false, the replay stops and returns true. */
bool search_replay(const struct ts *, const struct search_trail *, struct budget *,
                   bool (*step)(void *context, uint32_t n, const struct ts_edge *edge,
                                const uint8_t *state, uint32_t length),
                   void *context);

/* Whether a lasso can be replayed, and its cycle closes and has all acceptance marks. */
bool search_trail_cycles(const struct ts *, const struct search_trail *, struct budget *);

const char *search_verdict_name(enum search_verdict);     /* "verified" … */
const char *search_guarantee_name(enum search_guarantee); /* "exact" … */
const char *search_strategy_name(enum por_strategy);      /* "alone" … */
const char *search_error_name(enum search_error_kind); /* as in the JSON: "model-error" … */
/* The kind of error for a state that violates the property. */
enum search_error_kind search_property_error(const struct ts_property *);
/* The kind of error for the flaw with this index. */
enum search_error_kind search_flaw_error(uint32_t index);
/* The kind of error for an event with a fault. */
enum search_error_kind search_fault_error(const struct ts_shape *, const struct ts_edge *);
const char *search_limit_text(enum search_limit); /* "the memory budget was reached" … */

#endif
