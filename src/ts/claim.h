/* claim.h - a Büchi automaton that runs in step with a system, as the searches see it.
 *
 * A claim accepts the runs that are errors. It reads *letters*: a letter has one bit for each
 * atom, which is set if the atom holds in the system's current state. Acceptance marks are on
 * edges. A run is accepted if it passes every mark infinitely often; without marks, every
 * infinite run is. In addition, reaching a state of the claim may be an error, and an edge may
 * be a failing assertion.
 *
 * A claim may have its own variables. They are slots of the system that none of its actions
 * reads or writes, and an edge updates them through ts_code.change. Between two moves of the
 * system, such a claim may pass through *transient* states. Its atoms are evaluated again in
 * each of those, because the variables may have changed.
 *
 * The claim of a formula may have *premises* of the form `[] <> trigger -> [] <> response`. If
 * its automaton leaves them out, they are *pairs* (Streett pairs): a cycle is accepted only if
 * each pair whose trigger holds in one of its states also has its response hold in one.
 */
#ifndef CAIRN_TS_CLAIM_H
#define CAIRN_TS_CLAIM_H

#include "ts/ts.h"

#include <stdint.h>
#include <string.h>

/* A conjunction of atoms and negated atoms. */
struct claim_cube {
  uint64_t positive, negative; /* bitmaps of the atoms that must be true, and false */
};

struct claim_edge {
  uint32_t from, to;
  uint64_t marks;
  const struct claim_cube *cube; /* the edge is enabled if the letter satisfies any cube */
  uint32_t n_cubes;
  uint32_t fault;  /* 1 + the index in claim.fault of a failing assertion, or 0 */
  uint32_t change; /* 1 + the change that updates the claim's variables, or 0 */
};

/* A never claim evaluates these atoms in that state, if the letter satisfies the cube. */
struct claim_reading {
  uint32_t state;
  struct claim_cube when;
  uint64_t atoms;
};

/* The origin of a claim, which decides how an accepted run is reported. */
enum claim_kind {
  CLAIM_FORMULA,    /* the negation of an LTL formula */
  CLAIM_NEVER,      /* written as an automaton in the model */
  CLAIM_AUTOMATON,  /* an automaton from another tool */
  CLAIM_ACCEPTANCE, /* accepts runs that pass an `accept` label infinitely often */
  CLAIM_PROGRESS,   /* accepts runs that pass `progress` labels only finitely often */
  CLAIM_REFINEMENT  /* only names its task, which searches an observed model and no product */
};

/* Describes a claim that is violated by the states in which some condition of another property
 * holds (lang/conditions.h). */
struct claim_condition {
  const char *finding; /* what to report if there is no such state; NULL: it is not known */
  uint32_t subject;    /* the index of that property's claim; TS_NONE: safety */
  uint32_t number;     /* for --values: its index among those of the expression `subject` */
};

struct arena;
struct budget;
struct ltl_node;

/* The most premises that a claim lists. Further ones are translated. */
#define CLAIM_PREMISES 1024u

/* A premise is a claim with its own atoms, one state, and these two edges. */
enum { CLAIM_TRIGGER, CLAIM_RESPONSE };

/* The letters of an infinite run: n positions, of which those from `start` on repeat. */
struct claim_lasso {
  uint32_t n, start;
  size_t words; /* the length of a letter, which may have more than 64 atoms */
  const uint64_t *letter;
};

/* A formula with its premises, as it was written. */
struct claim_whole {
  const struct ltl_node *formula;
  uint32_t first_atom, n_atoms;
  /* Sets the formula's value at each position. False if memory ran out. */
  bool (*evaluate)(const struct ltl_node *, const struct claim_lasso *, struct budget *,
                   bool *holds);
};

/* The copy of a quantified formula that fails on a lasso. */
struct claim_blame {
  const char *values; /* such as "c = 3"; NULL if no one choice is to blame */
  struct {
    const char **at;
    uint32_t n, capacity;
  } atoms; /* the texts of those that it reads, and of those outside all copies */
};

/* A formula in which a quantifier encloses temporal operators. */
struct claim_copies {
  struct claim_whole whole;
  struct claim_blame (*failing)(const struct ltl_node *, const struct claim_lasso *,
                                struct arena *);
};

/* A *joint* claim has the automata of n others side by side, and so accepts what one of them
 * does. A run begins in the initial state of any, and each reads its own atoms. */
struct claim_joint {
  uint32_t n;
  const struct claim *copy;
  const uint32_t *first_state; /* by copy */
  const uint32_t *copy_of;     /* by state */
};

struct claim {
  /* ---- its origin, and what reports say of it ---- */
  enum claim_kind kind;
  const char *name; /* the user selects it by this; unique within a model */
  /* Another name that selects it, or NULL. The automata of a file share one. */
  const char *alias;
  const char *description;     /* "ltl p", "never claim never_0" */
  const char *text;            /* its formula, if the description has only the name; or NULL */
  const char *constants;       /* says which of its conditions are constant; or NULL */
  struct ts_position position; /* in the model; none if it comes from the command line */
  bool is_requested;           /* supplied by the user, not by the model */
  bool continues_file;         /* an automaton after the first of its file */
  const struct ltl_node *formula;    /* for the front end; or NULL */
  const struct claim_copies *copies; /* may be NULL */
  /* Why its formula could not be translated, or NULL. No product can be opened then. */
  const char *too_large;

  /* ---- the automaton ---- */
  uint32_t n_states, initial, n_marks;
  uint32_t first_transient;      /* states from this one on are transient; 0: none is */
  const struct claim_edge *edge; /* sorted by source state */
  const uint32_t *first;         /* each state's first edge; n_states + 1 entries */
  const uint8_t *is_error;       /* by state: 1 if reaching it is an error; NULL if none is */
  uint32_t n_faults;
  const struct ts_fault *fault;
  /* false if every accepted run reaches an error, so no cycle search is needed */
  bool has_cycles;
  /* Finite runs of the system are ignored. Otherwise their last state repeats forever (the
   * stutter extension). */
  bool ignores_finite_runs;
  /* An equivalent generalised Büchi automaton, with more marks and usually fewer states, or
   * NULL. Only the members that describe the automaton are set; see claim_generalised(). */
  const struct claim *generalised;
  bool is_generalised; /* this is a result of claim_generalised() */
  /* NULL unless it is a joint claim, whose atoms are those of the first copy. */
  const struct claim_joint *joint;

  /* ---- the atoms that it reads ---- */
  uint32_t n_atoms, first_atom; /* its range of shape->atom; at most 64 atoms */
  uint32_t n_added_atoms;       /* the last atoms, which weak memory has added */
  /* The atoms that it reads only under a condition, like the second one of `i < N && a[i] > 0`.
   * If there are any, a formula's `reads` gives the atoms that it reads in a letter, and a
   * never claim has readings instead. */
  uint64_t guarded;
  uint64_t (*reads)(const struct claim *, uint64_t letter);
  const struct claim_reading *reading;
  uint32_t n_readings;

  /* ---- what reductions may assume ---- */
  bool stutter_invariant;   /* repeating a letter never affects acceptance */
  bool declares_invariance; /* its file says so, which earlier releases took on trust */
  /* The reductions must be those of a checkpoint of a format up to 19: stutter invariance is
   * only what the front end states, and cycles are cut by the numbers of the locations. */
  bool is_basic;
  /* If the claim may count steps: a claim with the same atoms that accepts each run which
   * differs from an accepted one only in repeated letters; or NULL. A reduced search that finds
   * no error with it proves this claim. Its errors prove nothing. */
  const struct claim *closure;

  /* ---- its fairness ---- */
  /* Its runs are those of the model's stated fairness (ts/fairness.h), and so may stop. */
  bool assumes_fairness;
  /* The atoms of the premises follow the claim's own. n_pairs is n_premises, or 0 if the
   * automaton includes them. */
  const struct claim *premise;
  uint32_t n_premises, n_pairs;
  const struct claim_whole *whole; /* NULL without premises */
  bool is_denied_pairs; /* it has several premises, but the options demand their translation */

  /* ---- as the closure of another claim ---- */
  const struct claim *original; /* that claim; NULL if this is no closure */
  /* It has the original's automaton, but reads every atom in every state. */
  bool is_strict_copy;

  /* ---- as a premise of another claim ---- */
  /* It was written as an assumption, and not as an alternative of the conclusion, like
   * `<> [] p` in `<> [] p || c`. Searches need all premises; reports and vacuity only these. */
  bool is_assumed;

  /* ---- as a property of steps ---- */
  /* It is the claim of `[] p`, where p is its only atom and compares two states. Its letter
   * says whether p holds for standing still. An event that violates p leads to an error state
   * too. */
  bool is_of_steps;

  /* ---- as a question, which a violation answers ---- */
  /* For --reachable: its expression or formula; otherwise NULL. What violates the claim is a
   * *witness*, and proves the property. */
  const char *question;
  /* The same if it is an expression. That is the only atom, and a state in which it holds
   * violates the claim at once. */
  const char *goal;
  const struct claim_condition *condition; /* may be NULL */
};

/* A suffix for the name of a Promela formula. It selects the claim as Spin's verifier runs
 * it. */
#define CLAIM_AS_SPIN "+spin"

#define CLAIM_REFINEMENT_NAME "refinement"

/* True if the claim checks `accept` or `progress` labels, and is not a named claim. */
static inline bool claim_is_label(const struct claim *claim) {
  return claim->kind == CLAIM_ACCEPTANCE || claim->kind == CLAIM_PROGRESS;
}

static inline bool claim_has_name(const struct claim *claim, const char *name) {
  return strcmp(claim->name, name) == 0 ||
         (claim->alias != NULL && strcmp(claim->alias, name) == 0);
}

/* True if a cycle with all marks may still be excluded, by a pair or by stated fairness. */
static inline bool claim_has_premises(const struct claim *c) {
  return c->n_pairs > 0 || (c->assumes_fairness && c->has_cycles);
}

/* The number of atoms that a search reads, from first_atom on: the claim's and its pairs'. */
static inline uint32_t claim_n_all_atoms(const struct claim *c) {
  const struct claim *last = c->n_pairs > 0 ? &c->premise[c->n_pairs - 1] : c;
  return last->first_atom + last->n_atoms - c->first_atom;
}

/* True of a self-loop that reads every letter. */
static inline bool claim_edge_waits(const struct claim_edge *e) {
  for (uint32_t k = 0; e->to == e->from && k < e->n_cubes; k++)
    if (e->cube[k].positive == 0 && e->cube[k].negative == 0)
      return true;
  return false;
}

/* True if every run that reaches this state violates the claim: it is an error state, or a
 * formula accepts from there whatever it reads. */
static inline bool claim_is_doomed(const struct claim *c, uint32_t state) {
  const bool is_whole_formula = c->kind == CLAIM_FORMULA && c->n_pairs == 0;
  for (uint32_t i = c->first[state]; is_whole_formula && i < c->first[state + 1]; i++)
    if (claim_edge_waits(&c->edge[i]) && !c->ignores_finite_runs &&
        (uint32_t)__builtin_popcountll(c->edge[i].marks) == c->n_marks)
      return true;
  return c->is_error != NULL && c->is_error[state];
}

/* True if the claim can wait in its initial state whatever the system does. Its product then
 * contains every reachable state of the system. */
static inline bool claim_follows_all(const struct claim *claim) {
  for (uint32_t i = claim->first[claim->initial]; i < claim->first[claim->initial + 1]; i++)
    if (claim_edge_waits(&claim->edge[i]))
      return true;
  return false;
}

/* True if counting steps can only change whether the claim raises a model error. */
static inline bool claim_counts_only_errors(const struct claim *claim) {
  return claim->closure != NULL && claim->closure->is_strict_copy;
}

/* The parts of claim_letter_at() for a state in which some atom has raised a model error: the
 * atoms that the claim reads, and the first error among them. */
uint64_t claim_atoms_read(const struct claim *, uint32_t at, uint64_t letter);
uint32_t claim_first_fault(const struct ts *, const struct claim *, const uint8_t *state,
                           uint32_t length, uint64_t atoms);

/* The claim whose atoms are read in a state, which may be TS_NONE. */
static inline const struct claim *claim_reading_at(const struct claim *claim, uint32_t at) {
  const struct claim_joint *joint = claim->joint;
  return joint == NULL || at == TS_NONE ? claim : &joint->copy[joint->copy_of[at]];
}

/* The letter of a state of the system. Sets *fault to the model error of an atom that the claim
 * reads there in its own state `at` (TS_NONE: in any), or to TS_NONE. */
static inline uint64_t claim_letter_at(const struct ts *system, const struct claim *claim,
                                       uint32_t at, const uint8_t *state, uint32_t length,
                                       uint32_t *fault) {
  claim = claim_reading_at(claim, at);
  *fault = TS_NONE;
  if (claim->n_atoms == 0)
    return 0;
  const uint64_t letter =
      ts_code(system)->letter(system, state, length, claim->first_atom, claim->n_atoms, fault);
  if (*fault != TS_NONE && claim->guarded != 0)
    *fault =
        claim_first_fault(system, claim, state, length, claim_atoms_read(claim, at, letter));
  return letter;
}

static inline uint64_t claim_letter(const struct ts *system, const struct claim *claim,
                                    const uint8_t *state, uint32_t length, uint32_t *fault) {
  return claim_letter_at(system, claim, TS_NONE, state, length, fault);
}

/* A copy of the claim that uses its generalised automaton, which must exist. */
static inline struct claim claim_generalised(const struct claim *claim) {
  struct claim general = *claim;
  general.n_states = claim->generalised->n_states;
  general.initial = claim->generalised->initial;
  general.n_marks = claim->generalised->n_marks;
  general.edge = claim->generalised->edge;
  general.first = claim->generalised->first;
  general.is_error = claim->generalised->is_error;
  general.has_cycles = claim->generalised->has_cycles;
  general.generalised = NULL;
  general.is_generalised = true;
  return general;
}

#endif
