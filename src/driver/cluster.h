/* cluster.h - how rank 0, which runs the job, directs the other ranks (follow.h).
 *
 * Outside a search the others only wait for the next command. So rank 0 may give up anywhere,
 * and dismiss them. A failure of another rank is kept until rank 0 asks for it.
 */
#ifndef CAIRN_DRIVER_CLUSTER_H
#define CAIRN_DRIVER_CLUSTER_H

#include "driver/load/variants.h"

#include "transport/ranks.h"

enum cluster_verb {
  CLUSTER_DISMISS,
  CLUSTER_COMPARE, /* all call cluster_agree() */
  CLUSTER_PREPARE, /* open an attempt; there is no reply */
  CLUSTER_SEARCH   /* all call cluster_agree(), and if that holds, search and call it again */
};

struct cluster_identity { /* hashes of what all ranks must have in common */
  uint64_t build, options, model, checkpoint;
};

struct cluster_command {
  uint32_t verb;
  struct cluster_identity identity; /* of CLUSTER_COMPARE; the rest is of CLUSTER_PREPARE */
  uint32_t task, stage;
  struct variant_key key;
  double seconds;               /* that are left of the time limit; 0: there is none */
  bool is_unreduced, has_cycle; /* as in job.h */
  bool resumes;                 /* the search in the checkpoint */
  bool retires_first;           /* the model as it was loaded has no main search left */
};

struct cluster_failure {
  uint32_t status; /* as in struct loaded; 0: there is none */
  char why[600];
};

/* Collective: the other ranks get the command of rank 0. */
void cluster_share(struct ranks *, struct cluster_command *);
/* In rank 0: sends a command that has only a verb. */
void cluster_tell(struct ranks *, enum cluster_verb);

void cluster_fail(struct cluster_failure *, uint32_t status, const char *why);
/* Collective: true if no rank has a failure. Otherwise all get that of the lowest such rank,
 * which is named unless it is rank 0. */
bool cluster_agree(struct ranks *, struct cluster_failure *);

/* Of the compiled model, with its headers_hash(). `set` identifies the checkpoint that is
 * resumed. */
struct cluster_identity cluster_identify(const struct loaded *, uint64_t headers, uint64_t set);
/* What differs from rank 0, as a sentence, or NULL. */
const char *cluster_difference(const struct cluster_identity *,
                               const struct cluster_identity *);

#endif
