/* state.h - the symbolic engine's part in a job: its session (session.h), and what outlasts
 * one. */
#ifndef CAIRN_DRIVER_SYMBOLIC_STATE_H
#define CAIRN_DRIVER_SYMBOLIC_STATE_H

#include "driver/checkpoint/checkpoint.h"
#include "driver/job/job.h"
#include "driver/job/reporter.h"

#include "search/symbolic/symbolic.h"

/* The symbolic engine's place in the schedule. Only schedule/symbolic.c changes it.
 *
 *   UNTRIED --> PAUSED <--> BESIDE      it has a session in these two states
 *                ^  |         |
 *                |  +---------+--> ANSWERED, GIVEN_UP
 *                |  v
 *               YIELDED                 it starts again when a leader frees its memory
 *
 * If no session opens, it goes straight to YIELDED, or to GIVEN_UP if none is needed. */
enum job_sets_state {
  SETS_UNTRIED,
  SETS_PAUSED,  /* it works only while the scheduler waits for it */
  SETS_BESIDE,  /* it has a core of its own */
  SETS_YIELDED, /* it has stopped for lack of memory */
  SETS_ANSWERED,
  SETS_GIVEN_UP
};

enum { SESSION_SAFETY = 0 }; /* the engine requires that this question comes first */

struct session_purpose {     /* what a question is asked for */
  uint32_t task;             /* TS_NONE if there is none, or it has had its violation */
  struct net_query *query;   /* or NULL */
  bool is_negated;           /* the query is true if the question fails */
  bool is_simplified;        /* the formula rests on proofs that an audit may withdraw */
  const struct net_ctl *ctl; /* the formula of a CTL query, as it was asked */
};

struct session {
  struct variant *variant;
  struct symbolic_options options;
  struct symbolic_question *question;
  struct session_purpose *purpose;
  bool writes_checkpoints; /* no leader does, so the session has to */
  uint32_t n_taken;        /* the answers that have been taken from the queue */
  uint32_t n_proofs;       /* the proofs that have been taken from coarse runs */
  uint64_t work;           /* the engine's work that the job's cost includes */
  bool has_result;
  struct search_result result; /* for the tasks that hold in the complete set */
};

struct sets_saved {     /* what checkpoints save (job_file.c) */
  bool came_first;      /* the file was written under --engine symbolic */
  bool is_in_file;      /* the latest checkpoint has snapshots */
  bool ignores_units;   /* the units that a net declares have proved false */
  bool needs_removals;  /* a cycle under REDUCE_STAY may have been unfair to a removal */
  uint32_t layout_size; /* what the engine needs; as in struct job_settings */
  uint64_t state_cost;  /* what a state has cost the leader, at the last round */
  /* The engine's work, also for its next session; and the reductions of that variant. */
  struct record_blob snapshot[SYMBOLIC_SNAPSHOTS];
  uint32_t reductions;
};

struct job_sets {
  /* Set by the caller: the job, and the parts of it that the engine uses. */
  struct job *job;
  const struct plan *plan;
  struct checkpoint *checkpoint;
  struct job_tasks *tasks;
  struct job_stop *stop;
  struct job_costs *costs;
  struct reporter *reporter;
  struct audit_summary *audit;
  struct job_nets *nets;
  /* All others begin as zero. */
  enum job_sets_state state;
  struct symbolic *engine; /* NULL between two sessions, as is `session` */
  struct session *session;
  struct sets_saved saved;
  /* Of the latest session. */
  struct search_stats stats;
  const char *digits; /* the number of its states in decimal, or NULL */
  bool is_complete;   /* it has found all states */
  bool lacked_time;   /* --time has ended it */
  /* The abstraction that has proved all of safety but the absence of deadlocks; or NULL. */
  const struct search_abstracted *faultless;
};

/* Appends a question. The arrays have room for all. */
static inline void session_add(struct session *s, struct symbolic_question question,
                               struct session_purpose purpose) {
  s->question[s->options.n_questions] = question;
  s->purpose[s->options.n_questions++] = purpose;
}

/* True if the engine has saved work. Call it while the engine is not running. */
static inline bool session_has_snapshots(const struct job_sets *sets) {
  for (uint32_t i = 0; i < SYMBOLIC_SNAPSHOTS; i++)
    if (sets->saved.snapshot[i].at != NULL)
      return true;
  return false;
}

/* Between two slices: a description of a broken invariant, or NULL. */
static inline const char *session_check(const struct job_sets *sets) {
  const bool has_session = sets->state == SETS_PAUSED || sets->state == SETS_BESIDE;
  return (sets->engine != NULL) == has_session
             ? NULL
             : "job: the symbolic engine's session contradicts its state";
}

#endif
