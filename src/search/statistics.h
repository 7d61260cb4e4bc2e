/* statistics.h - the statistics of a search (search.h), grouped by subject. */
#ifndef CAIRN_SEARCH_STATISTICS_H
#define CAIRN_SEARCH_STATISTICS_H

#include "store/store.h"

struct search_peaks {
  uint64_t stored, open; /* states */
  uint64_t stack;        /* greatest depth of the stack; 0 if the order has none */
  uint64_t tree;         /* most states in the tree of open states, where one is kept */
};

struct search_forgetting {
  bool is_used;       /* states may be forgotten; otherwise all members are 0 */
  uint64_t reached;   /* distinct states; an estimate if any were forgotten */
  uint64_t states;    /* states that left memory */
  uint64_t revisited; /* expansions of forgotten states, estimated */
  bool once;          /* no state was revisited, so `reached` is exact */
  uint64_t uncounted; /* events that the first search is known to have missed */
  uint64_t dropped;   /* forgotten while still open */
  bool caches;        /* memory was short, so states that may be reached again were evicted */
  /* the search is complete; the states still stored await predecessors that were never
   * reached */
  bool kept_known;
  uint64_t saturated; /* kept states whose predecessors are too many to count, or unknown */
};

struct search_first { /* the preliminary search that counts in-degrees */
  bool is_used;
  bool is_complete; /* it reached every state */
  uint64_t visited, events;
  uint64_t bytes; /* the size of the counters */
  double seconds;
};

struct search_sweep { /* the statistics of the sweep-line */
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
  uint64_t reduced[POR_STRATEGIES]; /* states in which some events were skipped */
  uint64_t refused;                 /* fully expanded because the proviso refused every set */
  uint64_t untried;                 /* states in which the cost model tried no strategy */
  uint64_t skipped;                 /* skipped events, counted only if they were computed */
  uint64_t revisits; /* states that the proviso has queued again (store/deferral.h) */
  bool stopped[POR_STRATEGIES]; /* the strategy cost more than it saved */
};

struct search_levels { /* breadth-first only */
  bool known;
  bool back_edges_known; /* the two back-edge counts need numbered states */
  uint64_t begun;        /* always current, while the other members are set by reports */
  uint64_t n, widest, back_edges, longest_back_edge;
  uint64_t current;      /* the width of the level being expanded */
  uint64_t previous;     /* the width of the level before */
  const uint64_t *width; /* n numbers, owned by the search_result; NULL in progress */
};

struct search_memory {
  struct store_usage store;
  uint64_t open, parents; /* bytes, peak */
  uint64_t disk;          /* bytes in use */
  bool is_sorted;         /* the store has STORE_DEFERS; always current */
  uint64_t resident;      /* peak of the process, bytes */
};

enum { SEARCH_WIDEST = 3 };

struct search_wide { /* a level of a decision diagram; none if it has no nodes */
  uint32_t slot, nodes;
};

/* What a proof by abstraction has not kept exact (symbolic/coarse.h). */
struct search_abstracted {
  uint32_t n_counters, n_buffers, n_hidden;
  struct search_name {
    const char *exact, *label; /* the name for programs, and for people */
  } name[];                    /* the counters, the buffers, and then the hidden data */
};

/* Of the symbolic engine, which counts only `stored`, `deadlocks` and `errors` otherwise. */
struct search_sets {
  bool is_used;
  bool is_shortest; /* the counterexample */
  double log2;      /* the logarithm of the number of states */
  uint32_t order, reorderings, levels;
  uint64_t nodes, made; /* nodes in the set of states; nodes made under this order */
  uint64_t paths;       /* paths that were learned */
  uint64_t collections, bytes, work;
  uint32_t coarse_runs; /* runs that have begun with something abstract */
  struct search_wide widest[SEARCH_WIDEST];
};

enum { SEARCH_COUNTED_FAULTS = 1024 };

struct search_stats {
  uint64_t stored;        /* states in memory at the end */
  uint64_t open;          /* states seen and not fully expanded, at the end */
  uint64_t visited;       /* expansions */
  uint64_t matched;       /* events that led to a stored state */
  uint64_t events;        /* followed: fired, and their successor looked up */
  uint64_t deadlocks;     /* states without events that are not valid end states */
  uint64_t errors;        /* erroneous events and states, each occurrence */
  uint64_t hiding_errors; /* errors that may have hidden another in the same event */
  /* a bit for each fault that `errors` includes */
  uint64_t counted_faults[SEARCH_COUNTED_FAULTS / 64];
  uint64_t depth;    /* longest path from an initial state that was followed, in events */
  uint64_t nested;   /* expansions by the nested search for cycles */
  uint64_t in_doubt; /* the states that `owcty` is sweeping, or lacked the memory to */
  double seconds;
  double expected_omissions;
  struct ts_effort inner; /* not summed over partitions */
  struct search_peaks peak;
  struct search_forgetting forgetting;
  struct search_sweep sweep;
  struct search_first first;
  struct search_por_stats por;
  struct search_levels level;
  struct search_memory memory;
  struct search_sets sets;
};

struct search_parallel { /* all 0: the search was sequential */
  uint32_t partitions, threads, ranks;
  uint64_t rounds;
  uint64_t crossed;  /* events sent to another partition */
  uint64_t bytes;    /* sent to other partitions */
  uint64_t largest;  /* states in the largest partition */
  uint64_t work;     /* expansions, and rows sent and received, by all partitions */
  uint64_t critical; /* like `work`, but only for the busiest partition of each round */
};

struct sink;

/* Save or load all members but the pointers. */
void search_stats_serialize(struct search_stats *, struct sink *);
void search_parallel_serialize(struct search_parallel *, struct sink *);

/* An estimate of a sequential search's time, in nanoseconds of unoptimised code. Unlike work,
 * it grows with the width of the states and the length of atomic sequences. */
uint64_t search_cost(const struct ts_shape *, const struct search_stats *, uint64_t work);

#endif
