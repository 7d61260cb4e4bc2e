/* options.h - the options of a search (search.h), grouped by interface. Zero is the default
 * throughout. */
#ifndef CAIRN_SEARCH_OPTIONS_H
#define CAIRN_SEARCH_OPTIONS_H

#include "base/disk.h"
#include "store/store.h"
#include "transport/ranks.h"
#include "ts/ts.h"

struct counters;
struct forget_kind;
struct frontier_kind;
struct measure;
struct por_check;
struct profile;
struct reduction_kind;
struct search_stats;
struct search_suspended;
struct strategy;
struct watch;

struct search_order_options {
  const struct frontier_kind *kind;
  uint64_t parameter[2];
  const struct measure *measure; /* for orders that rank states */
  /* Depth-first, without parents: the order in which the successors of a state are taken. */
  enum search_siblings {
    SEARCH_AS_FIRED,
    SEARCH_REVERSED,
    SEARCH_SHUFFLED,
    SEARCH_RAREST /* shuffled, but first the actions that have been enabled least often */
  } siblings;
};

struct search_store_options {
  const struct store_kind *kind;
  uint32_t parameter; /* as in struct store_config; 0: the store chooses */
  uint64_t size;
  struct store_rebuild rebuild;
  uint32_t hash_bits;  /* for tests; as in struct store_config */
  bool encodes;        /* wide states, as a store that migrates always does (ts/codec.h) */
  bool migrates;       /* it moves to a more compact exact store when memory is short */
  bool may_sort;       /* it may migrate to `sorted`, if rules_may_sort() holds */
  uint32_t scale;      /* for tests; as in struct store_config */
  bool ignores_growth; /* it migrates to `sorted` even if a variable seems to keep growing */
  bool skips_tree;     /* it goes straight on to `sorted`, where it may */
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
  uint32_t parameter;              /* the kind's parameter; 0: the kind chooses */
  /* In a parallel search, a state that was first reached from another partition either keeps
   * its predecessor there in the tree until an unref message is sent, or is itself kept
   * permanently. */
  enum search_remote { SEARCH_UNREF, SEARCH_PIN } remote;
  struct counters *counters; /* search_run() sets it */
};

/* Reductions that exploit commuting events. */
/* How one set of a specification compares with another. */
enum search_inclusion { SEARCH_SET_INCLUDED, SEARCH_SET_LARGER, SEARCH_SET_OTHER };

/* For search/reduce/covering.h. */
struct search_covering {
  enum search_inclusion (*compare)(void *context, uint32_t first,
                                   uint32_t second); /* NULL: off */
  void *context;
  uint32_t slot; /* that holds the number of a set */
};

struct search_reduce_options {
  const struct reduction_kind *kind; /* NULL: all events are fired */
  /* applied on top of partial order reduction, to skip events by how a state was discovered; or
   * NULL */
  const struct reduction_kind *secondary;
  bool automatic;     /* the user did not ask for the kind, so it may be dropped */
  uint32_t parameter; /* this and `forced` apply to `secondary` if set, else to `kind` */
  bool forced;        /* continue where states may be lost; the result is then partial */
  bool always;        /* try partial order reduction in every state, whatever it costs */
  const uint32_t *action_rank; /* rank of each action; NULL: its number */
  unsigned disabled;           /* disabled strategies, 1 << enum por_strategy */
  /* for tests: the cost model first judges after this many states; 0: the default */
  uint64_t judge_at;
  struct por_check *check; /* receives each expansion (ts/check/por_check.h); or NULL */
  bool is_audited;         /* the result gets a sample of the expansions */
  /* It applies only in a sequential breadth-first search for safety that keeps its states, and
   * has no other reduction than partial order reduction. */
  struct search_covering covering;
};

#define SEARCH_FEW_VISITS 10000u

/* A limit on the size of a search that applies only while it is deep. */
struct search_deep_limit {
  uint64_t depth;
  /* Called before states beyond `depth` are expanded, at points that do not depend on the
   * clock. False ends the search with SEARCH_MAX_STATES. NULL: no limit. */
  bool (*allows)(void *context, uint64_t stored, uint64_t depth);
  void *context;
  bool continues; /* instead of ending, a sequential search takes `depth` as its limit */
};

struct search_limit_options { /* 0: no limit */
  uint64_t states, visits;
  /* limits the average when states are forgotten, once there were SEARCH_FEW_VISITS visits */
  uint64_t visits_per_state;
  uint64_t depth; /* events from an initial state */
  struct search_deep_limit deep;
  double seconds;
};

/* The value of `seconds` for a search that begins now and ends at this clock_now(). Never 0. */
double search_seconds_until(double deadline);

struct search;
struct sink;

/* A checkpoint saves a search between two expansions, so that another process can resume it. */
struct search_checkpoint_options {
  double seconds;  /* the time between checkpoints; 0: never */
  double elapsed;  /* the part of `seconds` that had passed before the search began */
  uint64_t visits; /* for tests: save once, after this many; 0: never */
  /* Called when a checkpoint is due. It opens a sink and calls search_save(). False stops the
   * search (SEARCH_INTERRUPTED). */
  bool (*write)(void *context, struct search *);
  void *context;
  /* A checkpoint of the same model and options, positioned at the data of search_save(), which
   * end the file. The search resumes from it. If the sink refuses it or memory runs out, the
   * search ends at once with SEARCH_UNREADABLE or SEARCH_MEMORY. NULL starts a new search. */
  struct sink *resume;
  /* If set, each partition has a file of its own, from search_save_partition(). This makes the
   * sink read that of a partition, from the data of that call on. */
  void (*read_partition)(void *context, uint32_t partition);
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
  /* A search cannot pause within an expansion. It is abandoned once its long expansions have
   * taken this many ticks (ts_batch.tick) in all. 0: never. */
  uint64_t ticks;
  /* If not NULL, a sequential search that `call` abandons is suspended instead, and left here
   * with all its memory. The result is then a copy without the widths of the levels. A search
   * that finds one here continues it; the options must be at the same address, and only their
   * time limit, pauses, checkpoints, disk and store.may_sort may have changed. */
  struct search_suspended **suspended;
};

/* Which infinite runs count as counterexamples. In a weakly fair run, a process that is
 * eventually always enabled moves infinitely often. In a strongly fair run, so does one that is
 * enabled infinitely often. */
/* SEARCH_STATED occurs only in reports. A search learns of that fairness from its claim. */
enum search_fairness { SEARCH_UNFAIR, SEARCH_WEAK, SEARCH_STRONG, SEARCH_STATED };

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

struct pool_control;

/* The result depends on the number of partitions, but not on that of threads. */
struct search_parallel_options {
  uint32_t partitions; /* 0: the search is sequential */
  uint32_t threads;    /* threads that run the partitions; 0 or 1: the caller's alone */
  size_t stack_bytes;  /* for each further thread, also of a swarm; 0: a small default */
  struct ranks *ranks; /* may be NULL. Each rank makes the same search, with some partitions */
  struct pool_control *control; /* controls the threads (transport/pool.h); or NULL */
  uint32_t box_bytes;           /* for tests: of the buffer between two partitions; 0: chosen */
  /* Memory that the caller will free before the search needs it. It counts as free when the
   * budget is divided among the partitions. */
  uint64_t lent_bytes;
  /* If not 0, the search is abandoned once it has lost this much work against a sequential one
   * (parallel/pace.h), and the result says `is_slow`. */
  uint64_t patience;
  uint64_t latency; /* the work that could be done while the messages of a round travel */
  /* If not 0, the budget is that of all ranks on this host, and this process's partitions get
   * at most so much of it. The memory of the other ranks there is charged to it. */
  uint64_t own_bytes;
};

/* Among how many processors the work of a parallel search is divided, at most. */
static inline uint32_t search_lanes(const struct search_parallel_options *parallel) {
  return parallel->ranks != NULL ? parallel->ranks->n : parallel->partitions;
}

struct search_error;

/* Numbered trails that a sequential search emits as it runs: one for each error, and one for
 * each state in which the model's code asks for it (ts/memory.h). They have not been
 * replayed. */
struct search_trail_options {
  /* The trail's `initial` is TS_NONE if it could not be made. NULL: no trails. */
  void (*write)(void *context, long number, const struct search_error *);
  void *context;
  bool of_errors; /* numbers then begin at 1, and otherwise at 0 */
  /* Called for each error that is counted, before its trail is written; or NULL. The partitions
   * of a parallel search call it concurrently. */
  void (*note)(void *context, const struct search_error *, uint64_t depth);
};

#define SEARCH_MAX_OBSERVED 64u

struct search_trail;

/* Conditions that are tested in each new state. One that is false is no error and does not
 * affect the search; it is reported once, and is not tested any more. */
struct search_observer {
  uint64_t watched; /* a bit for each condition */
  /* Those of the conditions that are false in a state. Called by several threads at once. */
  uint64_t (*test)(const void *context, uint64_t conditions, const uint8_t *state,
                   uint32_t length);
  /* The conditions that concern a state's events. They are tested by test_events() instead,
   * when the state is expanded. `all` has all of these events from row `from` on, or is NULL.
   */
  uint64_t of_events;
  uint64_t (*test_events)(const void *context, uint64_t conditions, const uint8_t *state,
                          uint32_t length, const struct ts_batch *all, uint32_t from);
  /* Receives the path to such a state, whose `initial` is TS_NONE if it could not be made, and
   * the statistics so far. Called in the caller's thread, and before the next checkpoint. */
  void (*report)(void *context, uint32_t condition, const struct search_trail *,
                 const struct search_stats *);
  void *context;
  bool repeats; /* in a sequential search: a condition is reported wherever it is false */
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
  bool ignores_assertions; /* failed assertions are no errors */
  uint32_t first_property; /* earlier properties of states are not checked */
  bool keep_going;         /* count all errors, report the first */
  const bool *hiding;      /* by fault: it counts in stats.hiding_errors; or NULL */
  uint64_t max_errors;     /* with keep_going: stop after that many; 0: no limit */
  struct search_trail_options trails;
  bool parents;          /* bfs: keep what counterexamples need (1.3 bytes per state) */
  bool as_found;         /* no counterexample is shortened */
  bool shortens;         /* also shorten a counterexample without a cycle */
  uint32_t short_enough; /* a path that slicing cuts to so few events is shortened no further */
  uint32_t effort_divisor; /* divides the effort for shortening; 0 stands for 1 */
  struct disk disk;        /* it may lack a folder; its cap is only for the store `sorted` */
  uint64_t earlier_cost;   /* the cost of earlier searches, which earns shortening more time */
  uint64_t seed;           /* seeds the hash function and the order of siblings */
  struct profile
      *profile; /* gets a sample of the new states (ts/describe/profile.h); or NULL */
  const struct ts *profiled; /* the model that the profile may run during the search, or NULL */
  struct search_checkpoint_options checkpoint;
  struct search_pause_options pause;
  const struct search_observer *observer; /* may be NULL */
  const struct watch *watch;              /* an observer (watch.h), or NULL */
  /* Called about ten times per second with the statistics so far; may be NULL. False stops the
   * search (SEARCH_INTERRUPTED). */
  bool (*progress)(void *context, const struct search_stats *);
  /* Called before an error's trail is shortened for a noticeable time; may be NULL. */
  void (*found)(void *context, const struct ts_shape *, uint32_t n_events);
  /* Called once the states have migrated to the store `sorted`; may be NULL. */
  void (*sorted)(void *context, const struct search_options *, uint64_t states);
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

#endif
