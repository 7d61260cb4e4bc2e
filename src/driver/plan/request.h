/* request.h - what a command asks for, and the tasks that plan.h derives from it. */
#ifndef CAIRN_DRIVER_PLAN_REQUEST_H
#define CAIRN_DRIVER_PLAN_REQUEST_H

#include "driver/cluster/cluster.h"
#include "driver/methods/methods.h"
#include "driver/mode.h"

#include "net/query.h"

struct net_samples;
struct outcome_answer;

struct plan_task {
  uint32_t claim;  /* index into the shape's claims; TS_NONE: safety */
  bool is_implied; /* the safety search added to a formula or an invariant; the last task */
  struct net_query *query;   /* the query whose slice of the net it searches; or NULL */
  struct net_query *formula; /* the LTL query that its claim is for; or NULL */
};

struct plan_threads { /* see threads.h */
  uint32_t n;         /* how many a search may use */
  bool are_wanted;    /* the command or the automatic plan asks for threads */
  bool is_automatic;  /* the command gives no number */
  bool is_swarm;      /* the runs of --runs are varied and concurrent */
};

struct plan {
  /* The request, set by the caller. */
  struct driver_mode mode;
  const struct options *o; /* as in struct loaded */
  const struct config *config;
  struct loaded *loaded;
  const char *const *invariant;
  uint32_t n_invariants;
  struct net_queries queries;    /* n is 0: none were given */
  struct outcome_answer *answer; /* by query; reserved for a report after memory has run out */
  bool is_automatic;             /* tasks go through the stages of stages.h */
  bool sets_are_inline;          /* the symbolic engine gets no thread */
  bool tests_guesses;            /* an error under weak memory will not count as a violation */
  struct plan_threads threads;
  const struct cluster *cluster; /* NULL without --mpi */
  struct ranks *ranks;           /* NULL without --mpi */
  /* From methods_read(). plan_methods() completes them for a task. */
  struct methods methods;
  struct search_options search;
  /* From plan_choose(). */
  struct plan_task *task;
  uint32_t n_tasks;
  uint32_t n_saved; /* the tasks in a checkpoint: all but a last one that only --expect adds */
  const struct plan_task *beside_queries;  /* checks --invariant and --property; or NULL */
  struct net_samples *samples;             /* markings for the audit of shortcuts, or NULL */
  bool distrusts_proofs, distrusts_slices; /* a net's technique has failed an audit */
  bool expects_safety; /* --expect names properties, so the implied safety needs a verdict */
  bool omits_claims;   /* the methods can only check safety */
};

/* True if the plan is automatic, and no option fixes how it searches. */
static inline bool plan_chooses_methods(const struct plan *p) {
  return p->is_automatic && p->config->plan.chooses_methods;
}

#endif
