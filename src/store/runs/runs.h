/* runs.h - the parts of the store `sorted`. Private to that store.
 *
 *   runs.c      opens them, divides the memory, and gathers candidates
 *   resolve.c  the work at the end of a level
 *   saved.c    checkpoints
 */
#ifndef CAIRN_STORE_RUNS_RUNS_H
#define CAIRN_STORE_RUNS_RUNS_H

#include "store/runs/collector.h"
#include "store/runs/merge.h"

/* What the store is doing. Checkpoints hold these numbers. */
enum runs_phase {
  RUNS_GATHERING,          /* a level is being expanded */
  RUNS_MERGING_STORED,     /* `sources` become `output`, which joins `stored` */
  RUNS_MERGING_CANDIDATES, /* `sources` become `output`, which joins `candidates` */
  RUNS_SUBTRACTING,        /* `sources` are all candidates, and `output` becomes `level` */
  RUNS_FILTERING           /* a new filter gets the states of `stored` and `level` */
};

/* Shares of the memory, in bytes. */
struct runs_quotas {
  uint64_t table, filter;
  uint64_t gaps;   /* bytes for the gaps of each run */
  uint32_t fan_in; /* runs in one merge */
};

struct run_set {
  struct budget *whole,
      *budget;    /* the search's, and a share that counts what the store takes */
  uint32_t scale; /* as in struct store_config, but at least 1 */
  struct runs_quotas quota;
  struct blocks blocks;
  struct key_codec keys;
  struct collector table;
  /* While candidates are written, it has all states of all runs, or does not exist. */
  struct key_filter filter;
  struct writer writer, log_writer; /* the latter for `links` and `adopted` */

  struct run *stored; /* a list: the states of the earlier levels */
  struct run *level;  /* the states of the latest level, which are open unless taken; or NULL */
  struct run *adopted;    /* the open states of a migration, unsorted; or NULL */
  struct run *candidates; /* a list */
  struct run *links;      /* by the number of a state, with empty keys; or NULL */
  uint64_t n_states;
  uint64_t n_candidates; /* candidates in runs; duplicates count */
  bool is_adopting;
  bool has_revisits; /* some candidate has asked for one */

  enum runs_phase phase;
  struct run *sources, *output;
  struct merge merge;
  struct run *filtered; /* while filtering: the current run, and the ordinal in it */
  uint64_t filtered_at;
};

/* runs.c */

uint64_t runs_min_bytes(const struct ts_shape *);
/* The store must be zero. False if the budget is exhausted; it must still be closed. */
[[nodiscard]] bool runs_open(struct run_set *, const struct store_config *);
void runs_close(struct run_set *);
/* Adapts the quotas to the memory that the search has left. */
void runs_divide_memory(struct run_set *);
/* The bytes with which the table begins. */
size_t runs_first_table(const struct run_set *);
/* Replaces the filter by an empty one of so many words. There is none for 0, or without memory.
 */
void runs_reset_filter(struct run_set *, uint64_t words);

/* Adds an entry to the table. A full table is written to the list first, which is `candidates`,
 * or `stored` in a migration. */
bool runs_add(struct run_set *, struct run **list, const struct entry *, uint64_t hash);
void runs_write_table(struct run_set *, struct run **list);
void runs_add_link(struct run_set *, struct store_link);
/* The enum entry_data of candidates. */
unsigned runs_candidate_data(const struct run_set *);

/* resolve.c */

/* As store_deferral.resolve(). */
bool runs_resolve(struct run_set *, struct rows *);

/* saved.c */

void runs_save(struct run_set *, struct sink *);
bool runs_load(struct run_set *, struct sink *);

#endif
