/* task.h - what the symbolic engine (symbolic.h) is asked, and what it answers. */
#ifndef CAIRN_SEARCH_SYMBOLIC_TASK_H
#define CAIRN_SEARCH_SYMBOLIC_TASK_H

#include "search/search.h"

#include "base/record.h"
#include "ts/claim.h"
#include "ts/paths.h"
#include "ts/stepper.h"

struct symbolic_question {
  enum symbolic_kind {
    SYMBOLIC_SAFETY,    /* question 0, and no other */
    SYMBOLIC_INVARIANT, /* the claim of one (ts/product/invariant.h) never stops waiting */
    /* The others are *late*: they need all states, and none of those may have an error. */
    SYMBOLIC_CLAIM,      /* it accepts no fair run and has no error; it has no variables */
    SYMBOLIC_CONDITIONS, /* `condition` and those that follow it hold in all states */
    SYMBOLIC_MAXIMUM,    /* the maximum of the sum that is the subject of `condition` */
    SYMBOLIC_STATES,
    SYMBOLIC_EVENTS /* the number of events; needs a static stepper */
  } kind;
  const struct claim *claim;
  /* The caller may replace it at any time by another with the same answer. */
  const struct ts_condition *_Atomic condition;
  bool omits_path;
  bool lists_all; /* the conditions that fail, and not only the first */
};

enum { SYMBOLIC_SNAPSHOTS = 5 }; /* one for each variable order */

struct symbolic_options {
  const struct symbolic_question *question;
  uint32_t n_questions;
  enum search_fairness fairness;
  bool deadlock_is_error, ignores_properties;
  bool is_for_claims;     /* safety is not wanted, unless an error comes before a claim's */
  bool errors_are_limits; /* model errors are overflows of a net's counters, which may widen */
  bool is_tentative;      /* it gives up if it makes poor progress */
  bool is_audited;
  bool abstracts; /* it also tries proofs by abstraction (coarse.h) */
  /* For tests: it tries these first, and on any model. */
  bool forces_ranges, forces_sets, forces_hiding;
  bool is_breadth_first; /* it only looks for a short path that violates the last question */
  bool collects_always;  /* for tests: garbage is collected at every chance */
  bool reorders_always;  /* for tests: so is the variable order changed */
  bool is_eager;         /* for tests: what pays only on large diagrams is done on all */
  bool skips_rings;      /* for tests: paths are always retraced (route.h) */
  bool guides_always;    /* for tests: a state of two events has too many to list (guide.h) */
  bool is_crowded;       /* for tests: all racers start at once, with short laps and steps */
  bool is_inline;        /* it has no thread, and works within symbolic_wait() */
  uint64_t max_bytes;
  uint32_t order;          /* 1 + the only variable order to try; 0: they race */
  uint32_t winner;         /* for tests: 1 + the only racer to answer while it can; or 0 */
  size_t stack_bytes;      /* the stack that the model's code needs */
  struct profile *profile; /* gets random states at the end; or NULL */
  /* NULL, or SYMBOLIC_SNAPSHOTS of an earlier run, which may be empty. It goes on from those
   * with the same model and `identity`. It frees those that it no longer needs, or cannot
   * afford. The caller may read them only while it does not run. */
  struct record_blob *snapshots;
  uint64_t identity;
  bool saves;        /* it renews them in symbolic_save(), and when it is interrupted */
  bool saves_always; /* for tests: also in symbolic_stop() */
};

/* An inline engine can yield to the explicit search only between the steps of its race, so
 * those must be bounded. */
static inline bool symbolic_must_yield(const struct symbolic_options *o) {
  return o->is_inline && o->is_tentative;
}

static inline bool symbolic_has_short_laps(const struct symbolic_options *o) {
  return o->reorders_always || o->is_crowded;
}

enum symbolic_end {
  SYMBOLIC_RUNNING,
  SYMBOLIC_ANSWERED,
  SYMBOLIC_POOR, /* it makes poor progress, or an error is a limit of the compiled model */
  SYMBOLIC_EXCEEDS_CELLS, /* a state of the compiled model does */
  SYMBOLIC_NO_MEMORY,
  SYMBOLIC_TOO_WIDE, /* too many cells, or too many values of one cell */
  SYMBOLIC_STOPPED,
  SYMBOLIC_NEEDS_LAYOUT, /* more process slots, or wider counters */
  SYMBOLIC_DISAGREES     /* the engine disagrees with the compiled model */
};

struct symbolic_answer {
  enum symbolic_verdict {
    SYMBOLIC_OPEN,
    SYMBOLIC_HOLDS, /* also if the answer is a number */
    SYMBOLIC_FAILS,
    SYMBOLIC_DECLINED /* it is left to the explicit engine, or was withdrawn */
  } verdict;
  /* To a state that has an error, in which the claim does not wait, or in which a condition is
   * false. A path of the product leads to an error of the claim, or is a lasso. */
  struct search_trail path;
  struct ts_paths paths; /* if there are any, its events are those of paths_open(), and the last
                            may have the error */
  bool is_shortest, is_of_product;
  uint32_t *failed, n_failed; /* the positions of conditions */
  int64_t maximum;
  const char *digits;            /* a count, in decimal */
  struct symbolic_report *proof; /* the coarse run by which it holds; or NULL */
};

struct symbolic_report {
  enum symbolic_end end;
  const struct symbolic_answer *answer; /* by question */
  uint32_t *queue, n_answered;          /* the questions, in the order of their answers */
  struct search_stats stats;            /* counts the states that are known to be reachable */
  const char *digits; /* the number of reachable states, in decimal; or NULL */
  const uint8_t
      *reached; /* by statement, once all states are known and have no error; or NULL */
  const uint8_t *endless; /* by statement, as far as the audit has seen; or NULL */
  struct samples
      *samples;          /* for an audit of the model's reductions; the caller may take them */
  uint64_t audited;      /* states */
  const char *complaint; /* set with SYMBOLIC_DISAGREES */
  uint64_t work; /* a measure of time: steps that run side by side count as the longest one */
  /* Unless this is NULL, the other members describe the abstract states of a coarse run. */
  const struct search_abstracted *abstracted;
  struct symbolic_report *proof; /* the coarse runs that have passed their audit, in order */
  uint32_t n_proofs;
  /* The first of these that has proved safety, except that it may have deadlocks; or NULL. */
  struct symbolic_report *faultless;
  bool lacked_memory;           /* it has declined a question for lack of memory */
  bool lacks_snapshot;          /* memory was too short for one when all were last renewed */
  const char *coarse_complaint; /* why one has failed its audit; or NULL */
};

#endif
