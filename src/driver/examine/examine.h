/* examine.h - the searches that follow the verdict: whether the properties that hold do so
 * vacuously, why a goal is not reachable, which values an expression takes, and which values
 * wrap around where a proof could not see it. */
#ifndef CAIRN_DRIVER_EXAMINE_EXAMINE_H
#define CAIRN_DRIVER_EXAMINE_EXAMINE_H

#include "driver/symbolic/state.h"

/* vacuity.c. It changes no verdict unless an audit fails, and leaves out what it lacks time,
 * memory or `cost` for. The findings are in the model's arena, and name their property by its
 * task. */
void vacuity_test(const struct job_sets *, uint64_t cost, struct outcome_vacuity *);

/* conjuncts.c. By claim: why its goal is not reachable. NULL if nothing is known. */
const struct outcome_parts *conjuncts_examine(const struct job_sets *);

/* hidden_cuts.c. After a proof of the automatic plan that may have missed cuts, adds those that
 * a short plain search meets to the tasks' list. */
void hidden_cuts_search(const struct job_sets *);

/* value_sets.c */

struct value_sets {
  struct outcome_values *set; /* [n] */
  uint32_t n;
  /* Private. */
  struct value_sets_expression *expression;
  bool *is_seen; /* by condition */
  bool is_settled;
};

/* Reads the expressions of --values. False after a failure, which `l` describes. */
bool value_sets_open(struct value_sets *, struct loaded *l);
/* Adds to the sets, by short searches or, after the job's own, by a complete one. */
void value_sets_search(struct value_sets *, const struct job_sets *, bool is_brief);

/* conditions.c searches for a state for each condition (lang/conditions.h). */

struct conditions_visit {
  const uint8_t *state;
  uint32_t length;
  uint8_t *is_met; /* by condition */
  bool is_whole;   /* the search has one thread, and keeps the numbers of the processes */
};

/* Only `is_wanted` is required. */
struct conditions_client {
  void *context;
  enum language_listing listing;
  bool (*is_wanted)(void *context, const struct claim_condition *);
  /* Receives the claim of each condition that no reachable state, or no run, satisfies. */
  void (*report)(void *context, const struct claim *);
  /* Receives that of each which a state is sure to satisfy, or which is not wanted. */
  void (*meet)(void *context, const struct claim *);
  /* The rest is for LANGUAGE_VALUES, whose searches have only the user's limits. */
  bool is_brief; /* except that only the first, short ones are made */
  /* Replaces the evaluation of each condition. True if it has marked a new one. */
  bool (*mark)(void *context, const struct ts *, struct conditions_visit);
  /* True if only a whole search can settle the question, now that these are met. */
  bool (*needs_whole)(void *context, const uint8_t *is_met);
};

/* False if some conditions are left open, as when `cost` is spent. It may set `lacks_memory`.
 * The arena of the job's model must be guarded. */
bool conditions_test(const struct job_sets *, struct outcome_vacuity *, uint64_t cost,
                     const struct conditions_client *);

#endif
