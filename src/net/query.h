/* query.h - queries about all reachable markings, answered during a search.
 *
 * Many queries, such as those of the Model Checking Contest, share one search. A query is
 * decided by the first witness or counterexample, and costs nothing afterwards. The remaining
 * ones are answered once all markings have been visited.
 */
#ifndef CAIRN_NET_QUERY_H
#define CAIRN_NET_QUERY_H

#include "net/model.h"

/* The order matters: several users test ranges of kinds, and NET_NOT_ANSWERED ends tables. */
enum net_query_kind {
  NET_POSSIBLE,    /* some marking satisfies the condition */
  NET_ALWAYS,      /* all markings satisfy it */
  NET_BOUND,       /* the largest value */
  NET_ONE_SAFE,    /* no place ever holds two tokens, summed over its colours */
  NET_QUASI_LIVE,  /* every transition is enabled in some marking, for some binding */
  NET_STABLE,      /* some place has a constant token count, summed over its colours */
  NET_LIVE,        /* every transition can always fire again; see terminal.h */
  NET_STATISTIC,   /* a statistic of the state space, passed to net_queries_end() */
  NET_CTL,         /* needs the graph of all markings; see decide/ctl.h */
  NET_LTL,         /* the claim accepts no run; needs its own search */
  NET_NOT_ANSWERED /* unsupported; `why` gives the reason */
};

enum net_stat { NET_MARKINGS, NET_FIRINGS, NET_MAX_IN_PLACE, NET_MAX_IN_MARKING, NET_STATS };

enum net_answer { NET_UNKNOWN, NET_TRUE, NET_FALSE, NET_NUMBER };

enum net_technique {
  NET_BY_SEARCH,
  NET_BY_WALK,
  NET_BY_LOCAL_SEARCH, /* decided by a formula's form, or by a few markings */
  NET_BY_INVARIANTS,
  NET_BY_EQUATION,
  NET_BY_SETS
};

static inline bool net_technique_is_proof(enum net_technique technique) {
  return technique == NET_BY_INVARIANTS || technique == NET_BY_EQUATION;
}

struct net_query {
  const char *id;
  enum net_query_kind kind;
  const struct net_term *term;
  /* `ctl` may get simpler between two searches, and keeps its value in the initial marking. */
  const struct net_ctl *ctl, *ctl_as_read;
  enum net_technique proof; /* CTL, LTL: the strongest technique that has simplified it */
  const char *why;
  const struct claim *claim; /* LTL: a claim over `atom`, named after the id */
  const struct net_atom *atom;
  uint32_t claim_number; /* LTL: among the claims of the model */
  bool inverted;         /* LTL: the answer is true if a run is accepted */
  enum net_stat statistic;
  enum net_answer answer;
  enum net_technique technique;                 /* how the answer was found */
  const char *trail_file;                       /* a witness, or NULL */
  bool is_withdrawn;                            /* see net_queries_withdraw() */
  bool has_own_search, has_witness, is_printed; /* for the caller */
  int64_t number;                               /* the value, if the answer is NET_NUMBER */
  char digits[24];                              /* `number` as text, for the caller */
  const char *count; /* all digits of a count on sets, which replace these; or NULL */
  uint32_t list;     /* QUASI_LIVE, STABLE, LIVE: where its groups begin in net_findings */
};

static inline bool net_query_is_open_formula(const struct net_query *query) {
  return (query->kind == NET_CTL || query->kind == NET_LTL) && query->answer == NET_UNKNOWN;
}

struct net_finding { /* what is known about one query */
  int64_t number;    /* BOUND: the largest so far */
  uint32_t answer;   /* enum net_answer */
  uint32_t n_left; /* QUASI_LIVE, STABLE, LIVE: length of the sorted list of undecided groups */
};

/* What the visited markings have shown. It has no pointers, so that each thread of a search can
 * have a copy. The findings are followed by lists of uint32_t: the open queries, then each
 * query's groups. */
struct net_findings {
  uint32_t n_open; /* queries that a marking may still decide */
  struct net_finding of[];
};

struct net_queries {
  const struct net_model *model;
  struct net_query *query;
  uint32_t n;
  struct net_findings *known; /* the findings of all searches so far */
  size_t bytes;               /* the size of *known */
  const uint8_t *initial;     /* the initial marking */
  uint64_t stats[NET_STATS];  /* from net_queries_end() */
};

/* Prepares the queries in the net's arena, and answers those that need no search. */
void net_queries_begin(struct net_queries *, const struct net_model *, struct net_query *,
                       uint32_t n);
/* Switches to another model of the same net, whose layout later markings will have. */
void net_queries_use(struct net_queries *, const struct net_model *);
/* Evaluates the open queries in a new marking. False if all are decided. */
bool net_queries_visit(struct net_queries *, const uint8_t *state);
/* Like net_queries_visit(), but updates a copy of `known`, so threads may call it concurrently.
 * True if a query or a group was decided, or if the copy has no open query left. */
bool net_queries_evaluate(const struct net_queries *, struct net_findings *,
                          const uint8_t *state);
/* Merges a copy into `known`; doing so again is harmless. False if all queries are decided. */
bool net_queries_merge(struct net_queries *, const struct net_findings *);
/* The n_left groups that no marking has decided yet, of NET_QUASI_LIVE, NET_STABLE or NET_LIVE.
 */
const uint32_t *net_queries_undecided(const struct net_queries *, uint32_t query);
/* Gives an open query the answer that holds if no further marking can affect it. */
void net_queries_settle(struct net_queries *, uint32_t query, enum net_technique);
/* Gives a query this answer, unless it has one. */
void net_queries_decide(struct net_queries *, struct net_query *, enum net_answer,
                        enum net_technique);
/* Takes back the answer to a query, if it has one, and its simplifications. No shared search
 * evaluates it again until net_queries_reopen(), which must not be called during one, and says
 * whether there was any. */
void net_queries_withdraw(struct net_queries *, uint32_t query);
bool net_queries_reopen(struct net_queries *);
/* Decides an LTL query by whether its claim accepts a run. */
void net_queries_answer_ltl(struct net_queries *, struct net_query *, bool accepted,
                            enum net_technique);
/* Answers the open queries after all markings have been visited. `is_live` is the answer to
 * NET_LIVE (terminal.h). */
void net_queries_end(struct net_queries *, const uint64_t stats[NET_STATS], bool is_live);

#endif
