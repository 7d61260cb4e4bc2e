/* outcome.h - the result of one `cairn check`: verdict, error and statistics.
 *
 * The text report and the JSON object are two views of one struct outcome, so they cannot
 * contradict each other.
 */
#ifndef CAIRN_REPORT_OUTCOME_H
#define CAIRN_REPORT_OUTCOME_H

#include "report/format/number.h"
#include "report/result/audit.h"
#include "search/gate.h"
#include "ts/describe/profile.h"
#include "ts/paths.h"

struct cuts;
struct diag;
struct plan_report;
struct run_table;
struct why;

#include "base/capture.h"

#include <stdio.h>

enum outcome_verdict {
  OUTCOME_VERIFIED,
  OUTCOME_VIOLATED,
  OUTCOME_INCONCLUSIVE,
  OUTCOME_REJECTED
};

/* If a lossy store omits a new state with a higher probability than this, the coverage estimate
 * is reported as rough. */
#define OUTCOME_ROUGH 0.05

/* One of several searches with different hash functions (--runs). */
struct outcome_run {
  uint64_t seed, stored;
  double wrong_matches; /* expected number of states lost to hash collisions */
  bool complete;        /* no limit cut it short */
  bool is_stopped;      /* another run of a swarm stopped it: only `stored`, a lower bound, is
                             known */
};

/* For Petri nets: the most tokens seen in a marking and in a single place. */
struct outcome_marking {
  uint64_t most, most_in_place;
};

/* The answer to one query (--queries). */
struct outcome_answer {
  const char *id;
  const char *answer;     /* "TRUE", "FALSE" or a number; NULL if unanswered */
  const char *reason;     /* why there is no answer, or NULL */
  const char *technique;  /* how it was found, such as "state-equation"; or NULL */
  const char *trail_file; /* its witness, or NULL */
  bool is_printed;        /* during the searches */
  bool is_statistic;      /* a statistic of the state space, not a formula */
};

/* The name of the safety properties in all reports. */
#define OUTCOME_SAFETY_TITLE "safety"

/* Why a conjunction is not reachable. All zero if that is not known. */
struct outcome_parts {
  struct {
    const char **at;
    uint32_t n, capacity;
  } never;         /* the conjuncts that hold in no state */
  bool each_holds; /* each holds in some state */
};

/* The values that an expression of --values takes in reachable states. */
struct outcome_values {
  const char *text;
  struct outcome_range {
    int32_t low, high;
  } *range; /* ascending, with gaps between them */
  uint32_t n_ranges;
  bool is_exact;     /* it takes no others */
  const char **name; /* by value; each may be NULL */
  uint32_t n_names;
};

/* The result for one claim or for safety. These are listed only if there were several searches,
 * or one for a claim. */
struct outcome_claim {
  const char *name, *description; /* the name is NULL for safety */
  const char *question;           /* as in struct claim */
  struct outcome_parts parts;
  const char *sentence;
  const char *caveats;    /* the end of `sentence`: outcome_print_caveats(); or NULL */
  const char *trail_file; /* may be NULL */
  const char *stage;      /* the stage of the automatic plan, or NULL */
  enum outcome_verdict verdict;
  enum search_guarantee guarantee;
  enum search_fairness fairness; /* the fairness that its search assumed */
  bool is_liveness;              /* it is a formula that needs a search for cycles */
  /* Of its lasso, as in struct cycle. These three are known only among several violations. */
  enum search_fairness excluded_by;
  bool ends_in_deadlock, stops;
  enum search_error_kind error;
  enum search_limit limit; /* the limit that has left it undecided */
  bool ends_are_errors;    /* as in struct outcome */
  bool cannot_evaluate;    /* it is undecided for a model error in its own propositions */
  bool is_shown;           /* its result is that of the whole outcome */
  bool is_complete;        /* its search was complete and exact, and found no error */
  bool is_undecided;       /* the search ended at an error of the system, not of the claim */
  bool covers;             /* if complete, the search finds every safety error of the system */
  bool is_implied;    /* a safety search added for the claims' sake; it ignores deadlocks */
  bool is_unsearched; /* a limit was reached before its search began */
  bool is_shared;     /* the search for another property answered it */
  bool is_bounded;    /* as in struct outcome */
  bool has_trail;
  const char *guess_option;    /* as in struct outcome */
  const char *witness_command; /* for a goal: shows its trail; or NULL */
  const char *witness_wrap;    /* a condition in that trail that wraps around; or NULL */
  uint32_t length, n_cycle;    /* events in the trail and in its cycle */
  uint64_t stored, events, deadlocks;
  const struct search_abstracted *abstracted, *faultless; /* as in struct outcome */
  double seconds;
};

/* A reason why a property holds only vacuously. */
struct outcome_finding {
  enum {
    OUTCOME_CONDITION,
    OUTCOME_INITIAL,
    OUTCOME_LABEL,
    OUTCOME_ASSERTION,
    OUTCOME_UNMATCHED
  } kind;
  uint32_t property; /* its index in outcome.claim, or 0 if that list is empty */
  const char *text;
  struct ts_position position;
};

struct outcome_vacuity {
  const struct outcome_finding *at;
  uint32_t n;
  bool is_complete;  /* the verified properties have no further ones */
  bool lacks_memory; /* a lack of memory may be why it is not complete */
  bool fails;        /* --fail-vacuous */
  bool is_cut;       /* `fails` is set, but it is not complete: a pass has status 3 */
};
#define OUTCOME_VACUITY_CUT "--fail-vacuous could not test every condition"

/* A verdict that --expect asks for, or implies. */
struct outcome_expectation {
  const char *name;     /* the property, as in the table of properties; NULL: the whole check */
  uint32_t property;    /* as in outcome_finding; TS_NONE: the whole check */
  const char *sentence; /* the property's result, or NULL */
  const char *trail_file;
  enum outcome_verdict expected, found;
  bool is_met;
  /* An error that has ended the search for a property that should be violated; or NULL. */
  const char *instead;
  bool is_implied; /* "verified", for a property that no --expect names */
};

struct outcome_expectations {
  const struct outcome_expectation *at;
  uint32_t n;
};

struct outcome_profile {
  struct profile_table table; /* empty unless one of these is set: */
  bool is_requested;
  bool is_cut; /* a search ended at a limit */
};

/* Statistics of the checkpoints that were written. */
struct outcome_checkpoints {
  uint64_t written, bytes; /* how many, each replacing the previous one; size of the last */
  double seconds;          /* spent writing */
};

/* Sums over all searches of a command, including abandoned ones. */
struct outcome_totals {
  uint64_t searches, states, events;
  double search_seconds, seconds; /* the latter from the start to the verdict */
};

/* The check without weak memory that follows a violation under it. */
struct outcome_plain {
  const char *sentence; /* NULL: there was none */
  enum outcome_verdict verdict;
};

/* What --refines has compared. */
struct outcome_refinement {
  const char *specification; /* its file */
  bool observes_lines, has_patterns;
  const char *const *shown;
  const char *const *hidden;                 /* globals of both files that it does not show */
  const struct ts_statement *const *dropped; /* prints of either file whose lines never count */
  uint32_t n_shown, n_hidden, n_dropped;
  const struct outcome *safety; /* its proof, which knows the unreached statements; or NULL */
};

struct outcome_cpu;

struct outcome {
  struct outcome_totals totals;
  const struct outcome_cpu *cpu; /* NULL if nothing was searched */
  struct audit_summary audit;
  struct outcome_vacuity vacuity;
  const struct outcome_refinement *refinement; /* NULL without --refines */
  const struct cuts *cuts;                     /* those that the searches have met; or NULL */
  const struct outcome_values *values;         /* [n_values] */
  uint32_t n_values;
  struct outcome_expectations expectations;
  struct outcome_profile profile;
  struct outcome_plain plain;
  /* Under weak memory: the search found no error, but left out runs with larger buffers. */
  bool is_bounded;
  /* Likewise: there is an error unless a guess is right, which this option states. Or NULL. */
  const char *guess_option;
  const struct plan_report *plan; /* NULL: the automatic plan was not used */
  bool could_reduce;              /* --reduce auto would add a reduction */
  struct outcome_checkpoints checkpoints;
  const char *version, *model;   /* Cairn's version; the file name as the user gave it */
  const struct ts_shape *shape;  /* NULL if the model was rejected before it was loaded */
  const struct ts_shape *system; /* the model's own shape, if `shape` is a product's; or NULL */
  struct search_result *result;  /* NULL: no search took place */
  const struct search_options *search; /* the options that gave `result`, or NULL */
  unsigned evidence; /* GATE_AUDITED and GATE_REPLAYED; the result shows the rest */
  enum outcome_verdict verdict;
  const char *reason; /* why there was no search, or why its result is in doubt; or NULL */
  /* --property was given without acceptance, so unchecked properties do not affect the
   * verdict. */
  bool ignores_unchecked;
  bool implies_labels; /* only their names have made labels into properties */
  /* the property of terminal components checked ("soundness"), or NULL */
  const char *components;
  /* What has decided a net instead of a search of it, as in outcome_answer; or NULL. */
  const char *technique;
  const char *const *dead; /* [n_dead]: all dead transitions, if the error is the first */
  uint32_t n_dead;
  bool ends_are_errors;      /* a deadlock or invalid end state is an error */
  const char *external;      /* ts_external.name, or NULL */
  bool has_changed_c_memory; /* ts_memory.has_changed */
  bool has_unmatched;        /* the model has "UnMatched" memory */
  bool is_partial;    /* a claim may have kept this search from some states of the system */
  bool counted_all;   /* --keep-going: the error count is meaningful */
  const char *digits; /* the number of states of a symbolic result, or NULL */
  /* Unless this is NULL, the result is a proof by abstraction, and counts abstract states. */
  const struct search_abstracted *abstracted;
  /* Of an inconclusive result: the abstraction that leaves only deadlocks open; or NULL. */
  const struct search_abstracted *faultless;
  const char *order, *store;
  const char *reduce;      /* the reductions requested, or NULL */
  unsigned excluded;       /* enum ts_reduction: those that a feature of the model rules out */
  const uint32_t *merged;  /* number of merged statements; NULL if not requested */
  const uint32_t *cleared; /* number of dead-variable resets; NULL if not requested */
  /* The group whose representatives were counted, or its obstacle; NULL if none was sought. */
  const struct ts_group *symmetry;
  bool may_omit_unreached; /* the group or the abstraction may hide unreached statements */
  const char *forget, *progress; /* as the user gave them; NULL: nothing is forgotten */
  const char *strategy;          /* the replacement strategy in use, or NULL */
  /* the system to replay the counterexample on; NULL if there is none */
  const struct ts *replayed;
  struct run_table *table; /* that of --table, or NULL */
  struct ts_paths paths;   /* the paths to which the trail's events refer; n is 0: none */
  uint32_t n_removals;   /* removals of processes, which were put between the trail's events */
  struct budget *budget; /* pays for the replay */
  const struct diag *diag; /* diagnostics about the model, or NULL */
  const struct why *why;   /* explanation of the counterexample, or NULL */
  /* If the plan has gone on after this result until a limit: the largest search that ended
   * there, whose statistics the text shows. Else NULL. */
  const struct outcome *unfinished;
  const char *trail_file;                /* where the counterexample was written, or NULL */
  const struct outcome_marking *marking; /* NULL unless the model is a net */
  const struct outcome_answer *answer;   /* [n_answers], if queries replace the verdict */
  uint32_t n_answers;
  const struct outcome_claim *claim; /* [n_claims]; safety comes first unless it is implied */
  uint32_t n_claims;
  const char *compiler; /* "tcc", "cc", … in use at the end; NULL: there is none */
  double parse_seconds, compile_seconds;
  uint64_t memory_limit, peak_resident;
  uint64_t model_bytes, code_bytes; /* charged to the budget */
  /* [n_runs]; `result` belongs to the run that found an error, or else to the one that stored
   * most */
  const struct outcome_run *run;
  uint32_t n_runs;       /* 0 or 1: there was no repetition */
  uint32_t runs_at_once; /* more than 1 in a swarm */
  bool runs_on_ranks;
  struct outcome_rank {
    uint32_t number;
    const char *host; /* NULL: there is none */
    uint64_t memory;
  } exhausted; /* the rank that has run out of memory */
};

/* What gate_verdict() makes of the result, `evidence` and `reason`. */
enum search_verdict outcome_gate(const struct outcome *);
/* Sets the verdict from that and the unchecked properties, or from the answers to queries. */
void outcome_judge(struct outcome *);

/* "verified" and so on. */
const char *outcome_verdict_name(enum outcome_verdict);

/* NULL under sequential consistency, or if no model was loaded. */
const struct ts_weak *outcome_weak_memory(const struct outcome *);

/* True if the claim is that of a --reachable, and the error is the run that it asks for. */
bool outcome_is_witness(const struct claim *, const struct search_error *);
/* True if the search has found such a run. */
bool outcome_has_witness(const struct outcome *);
/* True if it showed that there is none. */
bool outcome_is_unreachable(const struct outcome *);

/* The exit status: 0 verified, 1 violated or failing as vacuous, 2 rejected, 3 inconclusive.
 * With expectations it is 0 if all are met, 3 if only inconclusive results miss them, and
 * otherwise 1. Values that are not exact turn 0 into 3. */
int outcome_status(const struct outcome *);

/* One sentence about the error found; false if there is none. */
bool outcome_error_text(const struct outcome *, char *text, size_t size);

/* Where it occurs; for a deadlock, where the likeliest cause waits. NULL if that is unknown. */
const struct ts_position *outcome_error_position(const struct outcome *);

/* Why the verdict is inconclusive or rejected, or else NULL. The caller frees the text. */
char *outcome_reason(const struct outcome *);

/* Stores the number of deadlocks found. False if there was no safety search: searches for
 * claims do not detect deadlocks. False also if they are abstract, and so may be spurious. */
bool outcome_deadlocks(const struct outcome *, uint64_t *n);
/* The number of distinct states reached; an estimate if states were forgotten. */
uint64_t outcome_reached(const struct search_stats *);
/* The same as text, with three digits and an exponent if it exceeds 64 bits. */
struct number outcome_states(const struct search_stats *);
/* The estimated fraction of reached states that a lossy store kept: stored / (stored +
 * wrong_matches). It cannot account for states that lie behind an omitted one. */
double outcome_coverage(uint64_t stored, double wrong_matches);
/* The coverage of all complete runs together, assuming independent hash functions. */
double outcome_union_coverage(const struct outcome *);
/* The guarantee to report. It is exact if all queries were answered, even by a partial search,
 * because each answer is proven. */
enum search_guarantee outcome_guarantee(const struct outcome *);

/* The fairness that the outcome's own search assumed. Only a search for cycles assumes any. */
enum search_fairness outcome_fairness(const struct outcome *);
/* The fairness assumed by the search for any claim, or else outcome_fairness(). */
enum search_fairness outcome_any_fairness(const struct outcome *);

/* Prints an answer in the format of the Model Checking Contest. */
void outcome_print_answer(const struct outcome_answer *, FILE *);
/* Those that were not printed before. */
void outcome_print_answers(const struct outcome *, FILE *);
/* Why queries have no answer, and where the witnesses of the others are. */
void outcome_print_answer_notes(const struct outcome *, FILE *);
/* "verified: " and so on. */
void outcome_print_word(enum outcome_verdict, FILE *, bool color);
/* The verdict in one line. */
void outcome_print_verdict(const struct outcome *, FILE *, bool color);
/* The verdict line without its first word and its newline. */
void outcome_print_sentence(const struct outcome *, FILE *);
/* The end of that sentence: what it assumes about C code and the memory model. */
void outcome_print_caveats(const struct outcome *, FILE *);
/* What such a function prints. The caller frees it. NULL if memory has run out. */
static inline char *outcome_text(const struct outcome *run,
                                 void (*print)(const struct outcome *, FILE *)) {
  struct capture text;
  if (capture_open(&text))
    print(run, text.out);
  return capture_close(&text);
}
/* What the analysis of the counterexample adds to that sentence, such as " (deadlock)"; or "".
 * The sentences of the properties are made before that analysis, and so lack it too. */
const char *outcome_remark(const struct outcome *);
const char *outcome_claim_remark(const struct outcome *, const struct outcome_claim *);
/* Prints the sentence and its remark. */
void outcome_print_message(const struct outcome *, FILE *);
/* For a verdict without the line "not checked": notes the deadlocks that it does not cover. */
void outcome_note_deadlocks(const struct outcome *, const char *prefix, FILE *);
/* True if deadlocks are errors in this model, but only claims were searched for. Those searches
 * ignore end states. */
bool outcome_skips_deadlocks(const struct outcome *);
/* A table with a row for each property, and the row of the totals that goes under it. */
void outcome_print_properties(const struct outcome *, FILE *, bool color);
void outcome_print_totals(const struct outcome *, FILE *);
/* The short table for a terminal: the properties, those not checked, and a line of statistics.
 */
struct outcome_overview {
  uint32_t columns;
  bool color;
  bool names_details; /* the statistics point to --details */
};
void outcome_print_overview(const struct outcome *, struct outcome_overview, FILE *);
/* After `gap`, the commands that show how to reach the goals of --reachable, if there are any.
 */
void outcome_print_witnesses(const struct outcome *, const char *gap, FILE *);
/* The outcome whose statistics and advice the text shows: `unfinished`, if there is one. */
struct outcome outcome_for_stats(const struct outcome *);
/* The table of statistics, either the main ones or all, followed by the plan and advice. */
void outcome_print_stats(const struct outcome *, bool all, FILE *);
/* After a limit: what to try, the most promising first. */
void outcome_print_advice(const struct outcome *, FILE *);
/* After a long lasso that the plan has found: how to look for a shorter one, which needs a
 * search without fairness. */
void outcome_print_lasso_hint(const struct outcome *, int indent, FILE *);
/* The properties that were checked, and those that were not, with the options that check
 * them. */
void outcome_print_checked(const struct outcome *, FILE *);
/* Parts of those lines: what safety comprises, and the line of what was not checked. That can
 * omit the claims that were to be searched for, and so have a row in the table. */
void outcome_print_safety(const struct outcome *, FILE *);
void outcome_print_not_checked(const struct outcome *, const char *label, bool omits_planned,
                               FILE *);
/* Prints the unreached statements, if they are known. True if it printed any. */
enum outcome_unreached { OUTCOME_FEW_UNREACHED, OUTCOME_MANY_UNREACHED, OUTCOME_ALL_UNREACHED };
bool outcome_print_unreached(const struct outcome *, enum outcome_unreached, FILE *);
/* The counterexample as JSON: as a document of its own, or under a key in the data of the page.
 */
struct json;
void outcome_write_run_json(const struct outcome *, FILE *);
void outcome_write_run(const struct outcome *, struct json *, const char *key);
/* The safety properties that searches for claims have left open, and the claims that the
 * options leave out, as two arrays. */
void outcome_write_not_covered(const struct outcome *, struct json *);
/* The whole JSON object. */
void outcome_write_json(const struct outcome *, FILE *);

static inline bool outcome_has_c_outside_state(const struct outcome *run) {
  return run->has_changed_c_memory || run->has_unmatched || run->external != NULL;
}

#endif
