/* rules_case.h - what the rules of rules.h judge. */
#ifndef CAIRN_SEARCH_RULES_CASE_H
#define CAIRN_SEARCH_RULES_CASE_H

#include "search/search.h"

struct rules_case {
  const struct search_options *search;
  unsigned asked;          /* enum rules_asked: options that leave no mark in those */
  uint64_t memory;         /* the budget, bytes; 0: not known */
  const char *why_forward; /* with RULES_FORWARD: why the model cannot; NULL: for a claim */
};

enum rules_asked {
  RULES_RUNS = 1,
  RULES_MOVE_AFTER = 2,
  RULES_NO_PARENTS = 4,
  RULES_CHECKPOINT = 8,    /* written, or gone on from */
  RULES_CHECKED = 16,      /* the model's facts are checked meanwhile */
  RULES_FORMULAS = 32,     /* are answered meanwhile */
  RULES_CYCLES = 128,      /* how cycles are looked for */
  RULES_STATES = 256,      /* it is known that nothing is asked of runs, */
  RULES_RUNS_ONLY = 512,   /* or that nothing is asked of states */
  RULES_DEADLOCKS = 1024,  /* which deadlocks are errors */
  RULES_MERGED = 2048,     /* statements of the model are merged, */
  RULES_COUNTS = 4096,     /* and a claim may count steps */
  RULES_DOUBTED = 8192,    /* facts of a reduction are tested, and it is made */
  RULES_NAMED = 16384,     /* formulas or claims of the model to be asked */
  RULES_FORWARD = 32768,   /* it is known that the model, or the product, cannot go backward */
  RULES_PILOT = 65536,     /* it is to assume what a first search observes */
  RULES_SWARM = 131072,    /* its runs are made side by side */
  RULES_SERIAL = 262144,   /* it is known that the model is not thread-safe */
  RULES_RANKS = 524288,    /* the partitions are the ranks of --mpi, */
  RULES_THREADS = 1048576, /* and several threads are asked for */
  RULES_EACH_ERROR = 2097152, /* errors are numbered as they are found */
  RULES_COMPONENTS = 4194304, /* the terminal components of the state space are analysed */
  RULES_CHECKS_POR = 8388608  /* --check por */
};

#endif
