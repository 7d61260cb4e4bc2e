/* sharing.h - one search for safety and for all formulas of the form `[] p`.
 *
 * This module attaches riders (riders.h) to an attempt and collects its findings;
 * shared_results.h turns those into answers. See src/search/PROOFS.md.
 */
#ifndef CAIRN_DRIVER_JOB_SHARING_H
#define CAIRN_DRIVER_JOB_SHARING_H

#include "driver/job/tasks.h"

/* The number of the task that bit i of a carrier's set of riders stands for. */
static inline uint32_t sharing_task(const struct job_tasks *tasks, uint32_t carrier,
                                    uint32_t i) {
  return (carrier + 1 + i) % tasks->plan->n_tasks;
}

/* The riders for a new search of this stage. */
uint64_t sharing_choose(const struct job_tasks *, uint32_t carrier, enum plan_stage);
/* Those of the riders that are open and have not been refuted. */
uint64_t sharing_remaining(const struct job_tasks *, uint32_t carrier, uint64_t riders);
/* Makes the attempt test the riders `watched`, and preserve the atoms of `all`. False if memory
 * ran out. */
bool sharing_attach(struct job_tasks *, struct attempt *, uint64_t all, uint64_t watched);
/* Replaces the task's witness by one with a copy of this path, for the caller to complete. NULL
 * if memory ran out. */
struct sharing_witness *sharing_add_witness(struct job_tasks *, uint32_t task,
                                            const struct search_trail *);
/* Makes the riders that the attempt has refuted search alone, and gives them their witnesses.
 */
void sharing_collect(struct job_tasks *, struct attempt *);
/* Makes a rider search alone if its formula has taken most of the attempt's time, which no
 * count shows. True if there is one. */
bool sharing_release_slow(struct job_tasks *, const struct attempt *);
/* Makes the carrier and its riders search alone from now on. */
void sharing_dissolve(struct job_tasks *, uint32_t carrier, uint64_t riders);

#endif
