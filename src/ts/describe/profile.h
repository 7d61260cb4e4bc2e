/* profile.h - how many values the variables, channels and processes take in a sample of states.
 *
 * A row stands for one declaration: all instances of a local share it, and so do the channels
 * of an array. Its *values* are those of a scalar, the contents of a whole array or channel, or
 * the control locations of a process. Its *range* is that of a scalar, of the elements of an
 * array, or of the length of a channel. Any number of searches and threads may add states.
 */
#ifndef CAIRN_TS_DESCRIBE_PROFILE_H
#define CAIRN_TS_DESCRIBE_PROFILE_H

#include "ts/describe/midway.h"
#include "ts/ts.h"

#include "base/budget.h"

enum profile_kind { PROFILE_VARIABLE, PROFILE_ARRAY, PROFILE_CHANNEL, PROFILE_PROCESS };

/* From the weakest sign of trouble to the strongest. */
enum profile_trend {
  PROFILE_STEADY,
  PROFILE_SPREADING, /* new values keep appearing within its range */
  PROFILE_EXHAUSTED, /* it takes nearly all values of its type, as a counter that wraps does */
  PROFILE_GROWING    /* its range keeps growing */
};

struct profile_row {
  const struct ts_variable *variable; /* the variable in the first instance */
  const char *name;
  enum profile_kind kind;
  enum profile_trend trend;
  uint32_t instances, capacity; /* the latter of a channel */
  uint64_t values;
  bool is_estimate; /* `values` is estimated; otherwise it is counted */
  bool is_counter;  /* its new values are computed from its old ones */
  bool is_bounded;  /* it would count as growing or exhausted, but the model sets a limit */
  const struct profile_row *follows; /* the counter whose values it gets, or NULL */
  int64_t low, high;
  uint64_t span;     /* the numbers from `low` to `high`, without a gap that has no values */
  bool is_wide;      /* its type has more than eight bits */
  bool has_names;    /* its values are symbolic constants */
  uint64_t named[4]; /* a bit for each symbolic constant that it has taken */
};

struct profile_table {
  const struct profile_row *row; /* the rows with several values, the most suspicious first */
  uint32_t n;
  uint64_t samples, states; /* equal if no state was left out */
  struct midway_table midway;
};

struct profile;

/* `is_dense` samples all of the first states. The shape, which is a model's and not a
 * product's, must outlive the profile. NULL if it would take more than a small part of the
 * budget. */
struct profile *profile_open(const struct ts_shape *, struct budget *, bool is_dense);
void profile_close(struct profile *); /* accepts NULL */

/* The states that the samples so far stand for. */
uint64_t profile_states(struct profile *);
/* The distance to the next sample, after this many states. */
uint64_t profile_gap(const struct profile *, uint64_t states);
/* Adds a row of the model, which stands for `weight` states. */
void profile_add(struct profile *, const uint8_t *state, uint64_t weight);
/* Ranks the rows. It may run the model for a moment, unless that is NULL. The table is valid
 * until the next call. */
struct profile_table profile_rank(struct profile *, const struct ts *model);
/* True if that table would show a variable or an array as growing. Other threads may be adding
 * states. */
bool profile_is_growing(struct profile *, const struct ts *model);

#endif
