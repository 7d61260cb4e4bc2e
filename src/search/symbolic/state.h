/* state.h - what the race (race.h) and its agenda (agenda.h) share. */
#ifndef CAIRN_SEARCH_SYMBOLIC_STATE_H
#define CAIRN_SEARCH_SYMBOLIC_STATE_H

#include "search/symbolic/order.h"
#include "search/symbolic/space.h"

struct race {
  /* Set by the caller, with report.answer. */
  const struct ts *ts;
  const struct symbolic_options *options;
  struct budget *budget;
  atomic_bool stop;
  struct symbolic_answer *answer;
  uint64_t *path_capacity;   /* by question */
  atomic_bool *is_withdrawn; /* likewise */
  /* Called often during a late question, with the report up to date. It may take long. */
  void (*check_in)(void *context);
  void *context;
  /* Set by race_step(). */
  struct symbolic_report report;
  struct arena *arena;
  struct supports supports;
  struct orders orders;
  struct racer {
    struct space *space; /* NULL before it begins, and once it has lost */
    bool has_lost;
    uint64_t counted; /* its work at its last count */
  } racer[ORDER_KINDS];
  struct space *best;
  uint64_t lap;          /* the work of each racer at which they are next compared */
  uint64_t closed_work;  /* of the racers that have lost */
  uint64_t error_lap;    /* in which an error of the model was found; else 0 */
  struct count count;    /* the largest so far */
  uint64_t allowance;    /* the work of a late question's turn; 0 before these begin */
  uint64_t postponed_at; /* the work at which the current turn ends */
  uint32_t turn;         /* its question */
};

#endif
