/* state.h - the shortcuts of a net for one subject, and the functions that work on them. */
#ifndef CAIRN_DRIVER_NETS_STATE_H
#define CAIRN_DRIVER_NETS_STATE_H

#include "driver/nets/job_nets.h"
#include "driver/plan/net_plan.h"

#include "net/decide/audit.h"
#include "net/decide/equation.h"
#include "net/decide/invariants.h"
#include "net/decide/simplify.h"

enum { PROOF_GOALS = 64 }; /* the most goals that the solver gets at a time */

struct query_progress {
  /* Its goals for the groups before this one have solutions, so the solver need not try them
   * again; for a bound, as long as the largest sum is `solved_at`. */
  uint32_t next_group;
  int64_t solved_at;
  bool is_seen; /* it has an answer, and its technique is recorded */
};

struct shortcuts {
  struct shortcuts *next;
  struct job_nets *nets;
  enum shortcuts_subject subject;
  uint32_t task;    /* the task in whose rounds they work */
  unsigned allowed; /* enum options_shortcut */
  struct arena *arena;
  /* A view of the plan's queries in the net with wide counters, or the conditions of its
   * formulas. For a verdict, the task's invariants as queries in their order, and then one for
   * a dead marking that is an error. */
  struct net_queries queries;
  struct simplifier *simplifier; /* NULL unless the subject is SHORTCUTS_OF_FORMULAS */
  bool needs_bound;              /* the verdict still needs a proof that the net is bounded */
  bool is_proved;                /* a proof has given the verdict of the task */
  struct goals goals;
  struct net_facts facts;
  struct query_progress *progress; /* by query */
  struct walker *walker;
  struct invariants *invariants;
  uint64_t n_walks, n_searches, random;
  uint64_t cost;        /* the sum of the slices that the walks have had */
  uint64_t solver_cost; /* the solver's latest slice */
  double solver_end;
  bool is_solving;
  struct equation equation;
  struct goal goal[PROOF_GOALS]; /* the goals of the solver's round */
  const struct net_term *term[PROOF_GOALS + 1];
  uint32_t next_query; /* the solver's next round begins with its goals */
  bool lacks_solver, has_solver_failed;
  struct net_audit *audit; /* NULL under --no-audit */
  uint64_t audit_cost;     /* what the audit of the walks has cost so far */
  bool has_sought_transitions;
};

static inline bool shortcuts_have_queries(const struct shortcuts *s) {
  return s->subject == SHORTCUTS_OF_QUERIES;
}

static inline bool shortcuts_have_verdict(const struct shortcuts *s) {
  return s->subject == SHORTCUTS_OF_VERDICT;
}

/* shortcuts.c. If memory runs out in these, the shortcuts are removed from the list. */

enum shortcuts_step { SHORTCUTS_WALK, SHORTCUTS_START_SOLVER, SHORTCUTS_JOIN };

/* Adds shortcuts to the list of the net, and gives them their first round. */
void shortcuts_try_first(struct job_nets *, uint32_t task, enum shortcuts_subject);
/* True if they have open goals, and time until `end` unless that is 0. */
bool shortcuts_go_on(const struct shortcuts *, double end);
/* SHORTCUTS_JOIN waits for a solver that was started, and ignores the cost. */
void shortcuts_work(struct shortcuts *, enum shortcuts_step, uint64_t cost);

/* audits.c. If a test fails, the technique is switched off, and its answers are withdrawn. */

void audits_begin(struct shortcuts *);
/* Tests the facts of the proofs on a walk. */
void audits_walk(struct shortcuts *, struct net_walk);
/* Tests the traps of the solver's round. */
void audits_traps(struct shortcuts *);
/* True if a proof that the goal is unreachable, or for NULL that the net is bounded, counts. */
bool audits_accept(struct shortcuts *, const struct goal *);
/* Tests the slice of a task that has just been done, if the answer rests on it. */
void audits_slice(struct job_nets *, uint32_t task);
/* True if the result for a reduced net counts. `dead` is NULL if that is a counterexample. */
bool audits_rules(struct shortcuts *, const struct workflow *, const struct net_model *reduced,
                  const struct terminal_unseen *dead);
/* Gives the withdrawn queries back to the shared search, unless that is under way. */
void audits_reopen(struct job_nets *);

/* soundness.c */

/* Decides the task, if it is to check soundness and reduction rules make the net smaller.
 * False if that has more than `max_states` markings, unless this is 0. */
bool soundness_by_rules(struct shortcuts *, uint64_t max_states);

#endif
