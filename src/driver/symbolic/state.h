/* state.h - the questions of a session (session.h), and what each is for. */
#ifndef CAIRN_DRIVER_SYMBOLIC_STATE_H
#define CAIRN_DRIVER_SYMBOLIC_STATE_H

#include "driver/job/job.h"

#include "search/symbolic/symbolic.h"

struct session_purpose {     /* of a question */
  uint32_t task;             /* TS_NONE if there is none, or it has had its violation */
  struct net_query *query;   /* or NULL */
  bool is_negated;           /* the query is true if the question fails */
  bool is_simplified;        /* its formula is, by proofs that an audit may yet withdraw */
  const struct net_ctl *ctl; /* that formula */
};

struct session {
  struct variant *variant;
  struct symbolic_options options;
  struct symbolic_question *question;
  struct session_purpose *purpose;
  bool writes_checkpoints;     /* since no leader does */
  uint32_t n_taken;            /* from the queue of answers */
  uint32_t n_proofs;           /* that have been taken from coarse runs */
  uint64_t work;               /* that has been added to the job's cost */
  struct search_result result; /* for the tasks that hold; it has a budget once it is audited */
};

/* Appends a question. The arrays have room for all. */
static inline void session_add(struct session *s, struct symbolic_question question,
                               struct session_purpose purpose) {
  s->question[s->options.n_questions] = question;
  s->purpose[s->options.n_questions++] = purpose;
}

#endif
