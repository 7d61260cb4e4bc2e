/* state.h - the data of the race (race.h) and of its racers, and which thread owns what.
 *
 * A racer works in *steps*. One thread of the pool (thread_pool.h) runs a step from beginning
 * to end, and is the racer's *owner* meanwhile. The owner holds the race's lock, except between
 * racer_unlock() and racer_lock(), where it does all the long work on its own space. So the
 * functions that take a race or a racer are called with the lock, unless they say otherwise.
 *
 * ranking.h defines laps and the favourite, and answering.h turns and helpers.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_STATE_H
#define CAIRN_SEARCH_SYMBOLIC_STATE_H

#include "search/symbolic/hiding.h"
#include "search/symbolic/order.h"
#include "search/symbolic/space.h"

#include <pthread.h>

/* The *exact* racers, one for each enum order_kind, come before the *coarse* ones (coarse.h).
 */
enum { RACER_RANGES = ORDER_KINDS, RACER_HIDING, RACERS };

/* What a racer's next step does, or its current one.
 *
 *   exact:   NEW --> SEARCHING <--> PRESENTING --> WON
 *            OUT --> COPYING --> HELPING                 (once another has won)
 *   coarse:  WAITING <--> NEW --> SEARCHING --> PRESENTING
 *
 * racer_dismiss() leads from any state through LEAVING to OUT, to NEW for a restart, or to
 * YIELDED. Only the owner makes other changes to a racer that has a step. */
enum racer_state {
  RACER_OUT,        /* it has no steps */
  RACER_PREPARING,  /* finds the supports for all; then the exact racers are NEW */
  RACER_NEW,        /* computes its order, and opens its space */
  RACER_SEARCHING,  /* saturates or sifts */
  RACER_PRESENTING, /* has its set examined, which may answer questions (agenda.h) */
  RACER_WON,        /* answers the late questions (answering.h) */
  RACER_COPYING,    /* rebuilds the winner's set in a space of its own */
  RACER_HELPING,    /* answers late questions in its copy of the winner's set */
  RACER_WAITING,    /* has nothing to abstract; it is NEW after the next exact step */
  RACER_YIELDED,    /* lacks memory; it is NEW once the exact racers have given up */
  RACER_LEAVING     /* abandons its step, and closes its space */
};

enum racer_step {
  STEP_NONE,
  STEP_RUNNING, /* it has a core */
  STEP_PARKED   /* its thread waits for a core, within a poll */
};

struct rank { /* a racer's claim to a core (ranking.h); the lower, the better */
  enum rank_class {
    RANK_LEAVING,   /* it frees memory, also when the race is to pause */
    RANK_ANSWERING, /* it prepares, presents or has won */
    RANK_FAVOURITE, /* if there are several cores */
    RANK_BEGUN,     /* a step is completed before another takes its core */
    RANK_COARSE,    /* it has had less than its share */
    RANK_DUE,       /* the next lap is its own */
    RANK_SPARE,     /* it would not run if there were one core */
    RANK_SUSPENDED, /* a spare step for which there is no longer a core or memory */
    RANK_NONE
  } class;
  double due; /* orders the claims within a class */
};

struct racer {
  struct race *race;
  /* Under the lock. */
  enum racer_state state, next_state; /* the latter follows RACER_LEAVING */
  enum racer_step step;
  struct rank rank;
  bool resumes;        /* it has yet to load its snapshot (saving.h) */
  bool saves;          /* it is leaving, and first renews its snapshot */
  bool was_presenting; /* it was presenting when it was asked to leave */
  bool is_spare;       /* its step began with RANK_SPARE */
  uint32_t question;   /* the late one that it is working on; or TS_NONE */
  uint64_t work;       /* the sum over all its spaces */
  uint64_t time;       /* the work of the longest chain of steps that leads to its own */
  double cpu;          /* seconds */
  struct {
    const uint32_t *first_order;
    uint32_t n;
    double score[64]; /* by lap: the logarithm of its states */
  } laps;
  struct space *space; /* may be NULL; what it points to is the owner's */
  atomic_bool stop;    /* has its step end even before the next poll */
  /* The owner's. */
  struct arena *arena;      /* for what outlives its spaces, such as orders and answers */
  struct supports supports; /* with its own `is_variable`, which its paths correct */
  const uint32_t *cell;     /* by level, in its latest space */
  uint32_t n_levels;
  uint32_t n_labels; /* its snapshot's labels, whose questions may have needed more; or 0 */
  bool is_unlocked;
  uint64_t postponed_at; /* the work at which it gives up its late question */
  struct {
    uint64_t charged;   /* the work that `work` includes */
    uint64_t counted;   /* the work at the last count; or 0 */
    bool is_complete;   /* as of the last count; changed only under the lock */
    bool had_won;       /* it had won before it was resumed */
    double shrunk_log2; /* the logarithm of its states when its diagrams last shrank */
    uint32_t n_reorderings;
    struct {
      uint64_t work;
      double log2;
    } grown; /* the figures when it last found new states */
    struct {
      uint64_t work, nodes, failures;
      double log2;
    } sifted; /* the figures after the last sifting */
  } run;      /* what has happened since it opened its space */
};

enum { COARSE_STAGES = 4, COARSE_PROOFS = 2 * COARSE_STAGES }; /* a stage makes at most one */

struct coarse { /* what else a coarse racer has (coarse.h) */
  /* Its owner's, who changes these only under the lock. All are NULL before its first step. */
  struct state_view *view; /* a member of `abstraction` or of `hiding`, whichever it has */
  struct abstraction *abstraction;
  struct hiding *hiding;
  double log2; /* the logarithm of the most states that it has found */
  enum { HIDING_UNASSESSED, HIDING_DOUBTFUL, HIDING_PROMISING } outlook; /* under the lock */
  /* Its owner's. */
  bool *holds; /* by question: in the states that were last examined */
  uint32_t stage;
  uint32_t n_trials; /* of classes to hide */
  bool is_chosen;    /* no further class is to be hidden */
  bool has_supports; /* its supports were found with the current classes hidden */
  uint64_t examined; /* the work of its space at the last look for errors */
};

struct race {
  /* Set by the caller, with report.answer and report.queue, and then constant. */
  const struct ts *ts;
  const struct symbolic_options *options;
  struct budget *budget, *whole; /* the former is a share of the latter */
  /* Called with the lock at each poll of a step. It may release it, and take long. */
  void (*poll)(void *context, struct racer *);
  void *context;
  /* Atomic. */
  atomic_bool *is_withdrawn;   /* by question: work on it is wasted */
  _Atomic uint64_t rival_work; /* as in symbolic_compete() */
  atomic_bool is_frugal;       /* memory has been short (economy.h) */
  struct cell_usage *usage;    /* by cell, in all racers */
  /* The rest is under the lock. */
  pthread_mutex_t lock;
  uint32_t cores, most_cores; /* now, and so far */
  /* The examiner audits without the lock, and so reads the answers and writes the audit's
   * findings. The engine's caller owns all of this while no step runs. */
  struct symbolic_report report;
  struct symbolic_answer *answer;
  uint64_t *path_capacity; /* by question */
  bool *is_proved;         /* by question: no state violates it; the examiner's */
  struct racer racer[RACERS];
  struct coarse coarse[RACERS - ORDER_KINDS];
  struct symbolic_report proof[COARSE_PROOFS]; /* the report has the first n_proofs */
  struct supports supports;                    /* only `is_variable` changes, at a restart */
  const uint32_t *shortest;                    /* as in struct orders */
  /* Until there is a winner, only this racer gives answers. It is that for one step. */
  struct racer *examiner;
  struct racer *best;          /* the racer whose space has the states of the report; or NULL */
  struct racer *winner;        /* its set is complete and audited, and outlives the race */
  enum symbolic_end exact_end; /* why the exact racers have given up, if they have */
  uint64_t lap;                /* the longest so far, in work */
  uint64_t error_lap;          /* in which an error of the model was found; else 0 */
  uint64_t n_closed;           /* spaces */
  struct count count;          /* the largest so far */
  bool is_count_final;
  struct {
    uint64_t work_limit; /* the work of a turn of the winner */
    uint32_t turn;       /* the question of its last one */
    enum { COPY_NONE, COPY_MADE, COPY_GONE } stage;
    struct layers copy; /* the winner's set; constant while `stage` is COPY_MADE */
  } late;
};

static inline uint32_t racer_index(const struct racer *x) {
  return (uint32_t)(x - x->race->racer);
}

static inline bool racer_is_coarse(const struct racer *x) {
  return racer_index(x) >= ORDER_KINDS;
}

static inline struct coarse *racer_coarse(const struct racer *x) {
  assert(racer_is_coarse(x));
  return &x->race->coarse[racer_index(x) - ORDER_KINDS];
}

/* True if its space is open, and in the race. */
static inline bool racer_is_searching(const struct racer *x) {
  return x->state == RACER_SEARCHING || x->state == RACER_PRESENTING;
}

#endif
