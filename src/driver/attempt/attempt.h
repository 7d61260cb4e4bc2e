/* attempt.h - an attempt: one search for one task, with its options, result and outcome. */
#ifndef CAIRN_DRIVER_ATTEMPT_ATTEMPT_H
#define CAIRN_DRIVER_ATTEMPT_ATTEMPT_H

#include "driver/attempt/numbered.h"
#include "driver/attempt/replay.h"
#include "driver/attempt/riders.h"
#include "driver/attempt/system.h"
#include "driver/cluster/cluster.h"
#include "driver/load/variants.h"
#include "driver/observe/observers.h"
#include "driver/output/rerun.h"
#include "driver/plan/plan.h"

#include "base/clock.h"
#include "report/outcome.h"
#include "report/result/cuts.h"
#include "report/result/plan.h"

enum attempt_role {
  ATTEMPT_ANSWER,   /* it does not search, but holds a result that was found in another way */
  ATTEMPT_RESTORED, /* it holds a result from a checkpoint, or a copy of a kept one */
  ATTEMPT_LEADING,  /* it shows its progress and writes checkpoints; others run in its pauses */
  ATTEMPT_NESTED,   /* it begins and ends in the leader's pauses, and may run beside it */
  ATTEMPT_ASIDE,    /* it searches a model that is derived from the job's, and has no task */
  ATTEMPT_FOLLOWING /* it is another rank's part of a search of rank 0 */
};

struct attempt_descent { /* a probe when its cost last doubled (schedule/probes.c) */
  uint64_t cost, depth;
  double bits;
  bool follows_clock;
  struct profile *profile; /* NULL if the probe adds to the variant's */
};

struct attempt_postponed {   /* the shortening of its counterexample (job/job_postponed.c) */
  bool is_wanted;            /* other tasks are open, so the search does none of it */
  bool is_waiting;           /* some of it is left */
  bool has_tried_sets;       /* the symbolic engine has had its turn */
  struct search_error found; /* a copy of the error from before the replay */
  size_t trail_bytes;
  double replay_seconds;
};

struct attempt {
  /* Set by the caller, as are the names in the outcome. */
  struct plan *plan;
  const struct plan_task *task;
  enum plan_stage stage;
  enum attempt_role role;
  struct attempt *beneath; /* the attempt that was active before it (job/tasks.h), or NULL */
  struct variant *variant; /* the compiled model that is searched */
  struct search_options search;
  /* NULL, or the view of the budget (base/budget.h) through which the search takes its memory.
   * The attempt owns it. */
  struct budget *view;
  const char *title;         /* for the progress line of an ATTEMPT_ASIDE */
  struct division division;  /* under --mpi */
  bool is_repeated;          /* it has run out of memory, and another may get further */
  bool has_disk_fallback;    /* if memory runs out, a search on disk follows this one */
  bool drops_fairness;       /* the search ignores --fairness */
  bool uses_closure;         /* it runs the stutter closure of the claim (ts/claim.h) */
  const struct claim *joint; /* if not NULL, it runs this in place of its first copy */
  bool only_proves;          /* as in struct job_request */
  bool is_restricted;        /* it covers only some runs of the model (ts/restricted.h) */
  /* Set by attempt_open() and later calls. */
  struct system system;
  struct search_result result;
  struct outcome outcome;
  bool has_result;                    /* the result has to be freed */
  struct search_suspended *suspended; /* the search, if it can continue; or NULL */
  uint64_t bytes;                     /* the memory that the suspended search holds */
  struct cluster_failure failure;     /* if any rank has one, the result is invalid */
  struct attempt_descent descent;
  uint64_t allowed_cost, allowed_step; /* see attempt_allow() */
  /* Set after a violation. */
  struct ts_paths paths; /* the paths that the trail names, as it was found */
  struct replay replay;
  /* The system and the result's trail are those of the replay, which holds the trail as it was
   * found. */
  bool is_unreduced;
  bool is_announced; /* its error was noted before the trail was shortened */
  bool is_spurious;  /* the trail does not replay */
  struct attempt_postponed postponed;
  struct rerun rerun;
  /* What the search and the outcome point to. */
  struct outcome_run only_run; /* the outcome's one run, without --runs */
  struct observers observers;
  struct numbered numbered;
  struct riders riders;
  uint32_t n_merged, n_cleared;
};

/* The ticks (calls of ts_batch.tick) after which an expansion has clearly taken more than this
 * cost. The steps between two ticks cost at least 2^16, and 256 ticks let any ordinary
 * expansion end. */
static inline uint64_t attempt_ticks(uint64_t cost) {
  return 256 + (cost >> 16);
}

/* The progress callback of a search that shows none. */
static inline bool attempt_is_uninterrupted(void *, const struct search_stats *) {
  return !clock_stop_requested();
}

/* True if the search can follow the goals of fairness through renamings. */
bool attempt_renames_goals(const struct attempt *);
/* Opens the transition system and completes the search options. On failure, returns false and
 * sets *refusal to the reason, or to NULL if memory ran out. */
bool attempt_open(struct attempt *, const char **refusal);
/* Makes the system one that follows these paths, if there are any. They must outlive the
 * attempt. False if memory ran out. */
bool attempt_follow_paths(struct attempt *, struct ts_paths);
/* Makes the system the product with a claim of the variant. False if memory ran out. */
bool attempt_take_claim(struct attempt *, const struct claim *);
/* Names the claims that the search tests in each state, for its audit. Under partial order
 * reduction, it then runs on a view in which their atoms are visible. The array must outlive
 * the attempt. False if memory ran out. */
bool attempt_show_claims(struct attempt *, const struct claim **, uint32_t n);
/* Makes the search end once it has had this cost, which it examines after each `step` of work.
 */
void attempt_allow(struct attempt *, uint64_t cost, uint64_t step);
/* Runs the search, or all those of --runs. False if the result is invalid because the model
 * must be recompiled, as when the state has too few process slots. A single search writes only
 * to the attempt, and to what the callbacks of its options write to. */
bool attempt_search(struct attempt *);
/* The budget of its search: the view, if it has one. */
struct budget *attempt_budget(const struct attempt *);
/* Frees the result of a search that is not suspended, so that another can begin. */
void attempt_clear_result(struct attempt *);
/* Closes the view of the budget, unless the search is suspended. */
void attempt_close_view(struct attempt *);
/* Collective, after CLUSTER_SEARCH: searches, unless a rank has a failure. The attempt is NULL
 * in a rank that has one, or is not a member of the division. The result must be empty. */
void attempt_search_on_ranks(struct ranks *, struct division, struct attempt *,
                             struct cluster_failure *, struct search_result *);
/* Derives the outcome from the result. An attempt with a counterexample is switched to the
 * model without reductions, and is inconclusive if that does not replay there. False if memory
 * ran out; the attempt then has no counterexample. */
bool attempt_judge(struct attempt *);
/* The number of its task in the plan. */
static inline uint32_t attempt_task(const struct attempt *a) {
  return (uint32_t)(a->task - a->plan->task);
}
/* The reductions on whose facts the attempt relies (enum ts_reduction). REDUCE_POR stands for
 * any that skips events. */
static inline unsigned attempt_assumptions(const struct attempt *a) {
  return (a->search.reduce.kind != NULL ? REDUCE_POR : 0u) | a->variant->key.reductions;
}
/* The model in which the counterexample is shown. */
struct loaded *attempt_shown(const struct attempt *);
/* True if the outcome is a violation, other than a goal that is not reachable. */
bool attempt_has_error(const struct attempt *);
/* True if the attempt has the path to a goal of --reachable. */
bool attempt_has_witness(const struct attempt *);
/* Adds the cuts of its search, if they are sure to happen in the model itself. */
void attempt_list_cuts(const struct attempt *, struct cuts *);
/* True if the outcome is a violation that can be shown. */
bool attempt_has_trail(const struct attempt *);
/* True if it has either. */
static inline bool attempt_has_run(const struct attempt *a) {
  return attempt_has_trail(a) || attempt_has_witness(a);
}
void attempt_close(struct attempt *, struct variants *);

#endif
