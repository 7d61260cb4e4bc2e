/* rules.h - which methods and options of a search can be combined.
 *
 * One table serves the whole program: the command line, `cairn bench`,
 * docs/reference/combinations.md and the tests take their refusals and messages from it. A rule
 * tests options and the traits of methods, never names, so a new method is judged by what it
 * declares.
 */
#ifndef CAIRN_SEARCH_RULES_H
#define CAIRN_SEARCH_RULES_H

#include "search/search.h"

/* The input of the rules: a search's options, and facts about the request and the model. */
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
  RULES_STATED = 268435456          /* the claim has premises, or assumes stated fairness */
};

struct rule {
  const char *name;
  bool (*broken)(const struct rules_case *);
  const char *why;     /* what is wrong */
  const char *instead; /* the nearest sound alternative; both have placeholders */
  /* Options of `cairn check` that break this rule and no earlier one, and the nearest options
   * that break none. The tests run both. NULL if the command line cannot break the rule. */
  const char *example, *remedy;
  /* The rule only says that an option has no effect. If a command runs several searches, it is
   * enough that the option has an effect in one of them. */
  bool is_idle;
};

/* All rules, in the order in which they are checked. The last entry has no name. */
extern const struct rule rules[];

/* A bit for each rule. */
__extension__ typedef unsigned __int128 rules_set;
enum { RULES_MAX = 128 };

rules_set rules_all_broken(const struct rules_case *);

/* Returns the first rule that is broken, or NULL. */
const struct rule *rules_broken(const struct rules_case *);

/* As rules_broken(), given only the options of a search. */
const struct rule *search_refusal(const struct search_options *);

/* Writes the message "why: instead" for a case that breaks the rule, truncated to `size`. */
void rules_print(const struct rule *, const struct rules_case *, char *text, size_t size);

#endif
