/* fences.h - the state of `cairn check --find-fences`.
 *
 * A *set* says for each place of a fence (ts/weak.h) whether it has one. A *trial* checks the
 * model with one set, in a child process (cli/check/child.h).
 */
#ifndef CAIRN_CLI_FENCES_FENCES_H
#define CAIRN_CLI_FENCES_FENCES_H

#include "cli/check/child.h"
#include "driver/load/loader.h"

/* The strength of a proof. That of any other pass is its bound on the buffers. */
#define FENCES_PROVED UINT32_MAX

struct fence_trial {
  const bool *set;
  enum outcome_verdict verdict;
  uint32_t strength;     /* 0 unless it has passed */
  const uint8_t *rating; /* for a failure: enum reordering_rating, by place; or NULL */
  bool rests_on_guess;   /* it has an error only in a later reading */
  const struct child *child;
};

static inline bool fences_has_failed(const struct fence_trial *t) {
  return t->verdict == OUTCOME_VIOLATED || t->rests_on_guess;
}

/* What is known of the fence at a place of the result. */
enum fence_need {
  FENCE_ABSENT,
  FENCE_NEEDED,    /* there is a counterexample without it */
  FENCE_FOR_GUESS, /* without it, only a later reading has a counterexample */
  FENCE_FOR_PROOF, /* without it, the check passes only up to a bound */
  FENCE_UNDECIDED, /* without it, the check ends at a limit */
  FENCE_UNNEEDED   /* it is in the text, and the proof holds without all such fences */
};

struct fence_search {
  const struct options *o;
  struct child *asked;  /* the child process that this search runs in, or NULL */
  FILE *const *reply;   /* the texts of its reply */
  struct loaded loaded; /* parsed, but not compiled */
  const struct ts_weak *weak;
  struct arena *arena; /* for the trials; a child process frees its copy */
  double began;
  struct {
    const struct fence_trial **at;
    uint32_t n, capacity;
  } trials;
  uint32_t n_skipped; /* trials that an earlier counterexample has decided */
  /* The result: the trial with the added fences and all those of the text, and by place: */
  const struct fence_trial *result;
  enum fence_need *need;
};

/* ---- fences.c ---- */

/* They make a child search for fences. CHILD_REMARKS lists those, and CHILD_PROPERTIES has them
 * as a value for --fence. */
extern const struct child_hooks fences_hooks;

/* ---- trials.c ---- */

/* Checks the sets side by side, and fills in their trials. False after a message, if no process
 * could be started or the model was rejected. */
bool fences_try(struct fence_search *, const bool *const *set, uint32_t n,
                const struct fence_trial **trial);
/* Checks one set as `cairn check` does, with its report and its trail. NULL likewise. */
const struct fence_trial *fences_show(struct fence_search *, const bool *set);

/* ---- choice.c ---- */

/* Sets `result` and `need`. False as above. */
bool fences_choose(struct fence_search *);

#endif
