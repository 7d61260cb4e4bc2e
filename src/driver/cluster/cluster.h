/* cluster.h - how rank 0, which runs the job, directs the other ranks (follow.c).
 *
 * Outside a search, the other ranks only wait for the next command, so rank 0 may give up at
 * any point and dismiss them. Another rank holds back a failure until the next cluster_agree().
 */
#ifndef CAIRN_DRIVER_CLUSTER_CLUSTER_H
#define CAIRN_DRIVER_CLUSTER_CLUSTER_H

#include "driver/cluster/division.h"
#include "driver/load/buffers.h"
#include "driver/load/variants.h"

struct cluster { /* what the launch has found out */
  struct ranks *ranks;
  uint64_t memory; /* the budget of this rank */
  bool has_host;   /* it is rank 0, and may use the memory that the others on its host do not */
  bool sees_folder; /* its working directory is that of rank 0 */
  uint64_t latency; /* as in struct search_parallel_options */
};

enum cluster_verb {
  CLUSTER_DISMISS,
  CLUSTER_COMPARE, /* all call cluster_agree() */
  CLUSTER_PREPARE, /* open an attempt; there is no reply */
  CLUSTER_SEARCH,  /* all call attempt_search_on_ranks() */
  CLUSTER_WAVE,    /* all call cluster_agree(), and on success swarm_search() */
  CLUSTER_PASS     /* load the model again, for another pass under weak memory */
};

struct cluster_identity { /* hashes of what all ranks must have in common */
  uint64_t build, options, model, checkpoint;
};

struct cluster_command {
  uint32_t verb;
  struct cluster_identity identity; /* for CLUSTER_COMPARE */
  struct buffers_pass pass;         /* for CLUSTER_PASS */
  struct cluster_wave {
    uint32_t first, n;
    uint32_t store_parameter;
    double seconds;
  } wave; /* for CLUSTER_WAVE; the rest is for CLUSTER_PREPARE */
  uint32_t task, stage;
  struct division division;
  uint64_t patience; /* as in struct search_parallel_options */
  struct variant_key key;
  uint64_t riders, watched; /* as for sharing_attach() */
  double seconds;           /* time left; 0: there is no limit */
  uint32_t distrusted;      /* as in struct job_settings */
  bool is_unreduced, has_cycle, needs_full_store, skips_tree; /* copied from rank 0 */
  bool resumes;       /* the search is the one in the checkpoint */
  bool retires_first; /* no main search needs the first variant any more */
};

struct cluster_failure {
  uint32_t status; /* as in struct loaded; 0: there is none */
  char why[600];
};

/* Collective: broadcasts the command of rank 0. */
void cluster_broadcast(struct ranks *, struct cluster_command *);
/* In rank 0: sends a command that has only a verb. */
void cluster_send(struct ranks *, enum cluster_verb);

void cluster_fail(struct cluster_failure *, uint32_t status, const char *why);
/* Collective: true if no rank has failed. Otherwise all ranks get the failure of the lowest
 * failed rank, with its number and its host unless that is rank 0. */
bool cluster_agree(struct ranks *, struct cluster_failure *);

/* A hash of the program. */
uint64_t cluster_build(void);
/* The identity of this rank. The model must be compiled; `headers` is its headers_hash(), and
 * `set` the id of the resumed checkpoint. */
struct cluster_identity cluster_identify(const struct loaded *, uint64_t headers, uint64_t set);
/* A message that says how this rank differs from rank 0, or NULL. */
const char *cluster_difference(const struct cluster_identity *,
                               const struct cluster_identity *);

#endif
