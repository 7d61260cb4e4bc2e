/* state.h - what the race (race.h), its racers and its agenda (agenda.h) share. */
#ifndef CAIRN_SEARCH_SYMBOLIC_STATE_H
#define CAIRN_SEARCH_SYMBOLIC_STATE_H

#include "search/symbolic/order.h"
#include "search/symbolic/space.h"

struct racer {
  struct space *space; /* NULL before it begins, and once it has lost */
  const uint32_t *first_order;
  bool has_lost;
  uint64_t counted; /* its work at the last count of this space; or 0 */
  uint32_t n_laps, n_reorderings;
  double score[64]; /* by lap: the logarithm of its states */
  struct {
    uint64_t work, nodes, failures;
    double log2;
  } sifted; /* after the last time */
};

enum { COARSE_STAGES = 4 };

struct coarse { /* the racer with an abstraction (coarse.h) */
  struct racer racer;
  struct abstraction *abstraction; /* NULL if there is no such racer */
  struct supports supports; /* its own, since it may reach cells that the others do not */
  const uint32_t *cell;     /* the order of its next space; NULL: ORDER_SHORT */
  uint32_t n_levels;
  bool *holds;             /* by question: in the states that were last examined */
  double log2;             /* of the most states that it has found */
  uint32_t stage;          /* COARSE_STAGES once it has ended */
  uint64_t closed_work;    /* of its earlier spaces */
  uint64_t examined;       /* the work of its space at the last look for errors */
  bool is_short_of_memory; /* so it waits until the others have ended */
  struct symbolic_report proof[COARSE_STAGES];
};

struct race {
  /* Set by the caller, with report.answer. */
  const struct ts *ts;
  const struct symbolic_options *options;
  struct budget *budget;
  atomic_bool stop;
  struct symbolic_answer *answer;
  uint64_t *path_capacity;     /* by question */
  atomic_bool *is_withdrawn;   /* likewise */
  _Atomic uint64_t rival_work; /* as in symbolic_compete() */
  /* Called often, with the report up to date. It may take long. */
  void (*check_in)(void *context);
  void *context;
  /* Set by race_step(). */
  struct symbolic_report report;
  struct arena *arena;
  struct supports supports;
  struct orders orders;
  struct racer racer[ORDER_KINDS];
  struct coarse coarse;
  struct cell_usage *usage;    /* by cell, in all racers */
  enum symbolic_end exact_end; /* of the other racers, while the coarse one goes on */
  struct space *best;
  uint64_t lap;          /* the longest so far, in work */
  uint64_t closed_work;  /* of the racers that have lost */
  uint64_t error_lap;    /* in which an error of the model was found; else 0 */
  struct count count;    /* the largest so far */
  uint64_t allowance;    /* the work of a late question's turn; 0 before these begin */
  uint64_t postponed_at; /* the work at which the current turn ends */
  uint32_t turn;         /* its question */
};

static inline void race_count_work(struct race *r) {
  r->report.work = r->closed_work;
  r->report.work += r->coarse.racer.space == NULL ? 0 : r->coarse.racer.space->d.work;
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    r->report.work += r->racer[k].space == NULL ? 0 : r->racer[k].space->d.work;
}

#endif
