/* reductions.h - the automatic reductions, and the features of a model that rule them out.
 *
 * The analyses, the plan, the warnings and the manual all read this table. A reduction that no
 * feature rules out may still be refused by its own analysis.
 */
#ifndef CAIRN_TS_REDUCTIONS_H
#define CAIRN_TS_REDUCTIONS_H

#include <stdint.h>

/* All but REDUCE_POR are compiled into the model (ir/opt/opt.h). Checkpoints hold the values.
 */
enum ts_reduction {
  REDUCE_MERGE = 1,  /* statement merging: a local step is joined to the step before it */
  REDUCE_DEAD = 2,   /* dead variables, which are written before their next read, become zero */
  REDUCE_SLICE = 4,  /* data that cannot affect a verdict is neither computed nor stored */
  REDUCE_JOIN = 8,   /* paths through an atomic sequence are joined where they meet */
  REDUCE_CALLS = 16, /* a process that has reached its end is removed at once */
  REDUCE_SYMMETRY = 32, /* states are identified under renamings of processes */
  REDUCE_POR = 64,      /* partial order reduction */
  REDUCE_ALL = 127,     /* the reductions of an explicit search, which --reduce may name */
  REDUCE_STAY = 128     /* for the symbolic engine: ended processes are removed last */
};

enum { TS_REDUCTIONS = 8 };

struct ts_reduction_name {
  enum ts_reduction reduction;
  const char *name; /* as in --reduce */
};

/* In the order in which reports list them. */
extern const struct ts_reduction_name ts_reduction_names[TS_REDUCTIONS];

struct ts_reductions_text {
  char at[80];
};

/* The names of the reductions, separated by commas, and the last two by `last`. */
struct ts_reductions_text ts_reductions_text(unsigned reductions, const char *last);

/* Reports name the first that a model has, so those that rule out more come first. */
enum model_feature {
  FEATURE_EMBEDDED_C,
  FEATURE_C_MODEL,
  FEATURE_OLD_PRIORITIES,
  FEATURE_LAST,
  FEATURE_SYNCHRONOUS,
  FEATURE_NET_PRIORITIES,
  FEATURE_LARGE_NET,
  FEATURE_FAIR_STATUS,
  FEATURE_STATUS,
  FEATURE_COUNTING_CLAIM,
  FEATURE_LONG_SEQUENCES,
  FEATURE_TRACE,
  FEATURE_PRIORITIES,
  FEATURE_NO_OVERFLOW,
  MODEL_FEATURES
};

struct ts_exclusion {
  const char *cause;  /* follows "because of" */
  const char *clause; /* follows "because" */
  unsigned excluded;  /* enum ts_reduction */
  unsigned avoided;   /* further ones that the plan does not choose, although --reduce may */
};

extern const struct ts_exclusion ts_exclusions[MODEL_FEATURES];

/* The first of the features (a bit for each) that rules out one of these reductions;
 * MODEL_FEATURES if none does. */
enum model_feature ts_excluding(uint32_t features, unsigned reductions);

#endif
