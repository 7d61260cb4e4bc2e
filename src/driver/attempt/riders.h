/* riders.h - the invariants that one search checks on behalf of other tasks.
 *
 * The task of the search is the *carrier*, and the tasks whose claims it tests in each new
 * state are its *riders* (sharing.h). In a set of riders, bit i stands for the task i + 1
 * places after the carrier, counted round the list of tasks.
 */
#ifndef CAIRN_DRIVER_ATTEMPT_RIDERS_H
#define CAIRN_DRIVER_ATTEMPT_RIDERS_H

#include "search/search.h"

struct job_tasks;
struct sharing_witness;

struct riders {
  uint64_t all;       /* the riders with visible atoms; observer.watched are still tested */
  uint64_t exchanged; /* the riders that symmetry exchanges; a state refutes all or none */
  const struct claim *claim[SEARCH_MAX_OBSERVED];  /* by bit */
  const struct claim *listed[SEARCH_MAX_OBSERVED]; /* the same claims without gaps */
  const struct claim **shown;                      /* see attempt_show_claims() */
  uint32_t n_shown;
  const struct ts *model;
  bool is_of_product; /* the states that are searched begin with the carrier's claim */
  struct ts *view;    /* the system with their atoms visible; NULL: nothing is reduced */
  struct search_observer observer;
  /* What the search has found, until sharing_collect() hands it to the tasks. */
  uint64_t refuted;
  struct sharing_witness *witness[SEARCH_MAX_OBSERVED]; /* or NULL */
  struct job_tasks *tasks; /* they collect each finding at once, unless the search is nested */
};

#endif
