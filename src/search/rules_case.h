/* rules_case.h - the input of the rules in rules.h: a search's options, and facts about the
 * request and the model. */
#ifndef CAIRN_SEARCH_RULES_CASE_H
#define CAIRN_SEARCH_RULES_CASE_H

#include "search/search.h"

struct rules_case {
  const struct search_options *search;
  unsigned asked;  /* enum rules_asked: facts that `search` does not show */
  uint64_t memory; /* the budget, bytes; 0: not known */
  /* why the model has no predecessors; NULL if a claim is the reason */
  const char *why_no_predecessors;
  /* With --engine symbolic, or else NULL: an option of the explicit engine that was given, and
   * why the model has no stepper that can follow it. */
  const char *explicit_option, *why_not_symbolic;
};

enum rules_asked {
  RULES_RUNS = 1,
  RULES_MIGRATE_AFTER = 2,
  RULES_NO_PARENTS = 4,
  RULES_CHECKPOINT = 8,          /* one is written or resumed */
  RULES_CHECKED = 16,            /* the model's declared facts are checked during the search */
  RULES_FORMULAS = 32,           /* --queries */
  RULES_CYCLES = 128,            /* --cycles */
  RULES_SAFETY_ONLY = 256,       /* only safety properties are checked */
  RULES_LIVENESS_ONLY = 512,     /* only liveness properties are checked */
  RULES_DEADLOCKS = 1024,        /* an option says which deadlocks are errors */
  RULES_MERGED = 2048,           /* statements of the model are merged */
  RULES_COUNTS = 4096,           /* a claim may count steps */
  RULES_CHECKS_APPLIED = 8192,   /* a reduction is both applied and tested by --check */
  RULES_NAMED = 16384,           /* --ltl or --claim */
  RULES_NO_PREDECESSORS = 32768, /* the model or product is known to have no predecessors */
  RULES_PILOT = 65536,           /* invariants inferred by a pilot search are assumed */
  RULES_SWARM = 131072,          /* several runs are made in parallel */
  RULES_SERIAL = 262144,         /* the model is known not to be thread-safe */
  RULES_RANKS = 524288,          /* the partitions are the ranks of --mpi */
  RULES_THREADS = 1048576,       /* several threads were requested */
  RULES_EACH_ERROR = 2097152,    /* errors are numbered as they are found */
  RULES_COMPONENTS = 4194304,    /* the terminal components of the state space are analysed */
  RULES_CHECKS_POR = 8388608,    /* --check por */
  RULES_BASIC = 16777216,        /* `auto` must not reduce under weak fairness */
  RULES_SYMMETRY = 33554432,     /* symmetry reduction is asked for by name */
  RULES_CHECKS_SYMMETRY = 67108864, /* --check symmetry is the only self-check */
  RULES_EXEMPT = 134217728          /* some processes are exempt from fairness */
};

#endif
