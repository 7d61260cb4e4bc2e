/* cairn/model.h - a model written in C.
 *
 * A model is a file that defines `const struct cairn_model cairn_model`, which gives the size
 * of a state, the initial states and the successors of a state. `cairn check model.c` compiles
 * it and visits every reachable state. `cairn check model.so` loads a shared object with this
 * symbol, which may be written in another language or wrap the front end of another tool.
 *
 * Rules:
 *   - All state_bytes bytes of a state are compared, including padding. Start each successor as
 *     a copy of its source, and leave padding zero in the initial states.
 *   - Successors must depend on the state alone, not on other variables, time or randomness.
 *     `--self-check` computes them twice and compares the results.
 *   - The successors of a state must come in ascending order of their actions.
 *
 * A crash in the model, such as an invalid access, a division by zero or abort(), is reported
 * as a model error with a counterexample. See docs/reference/c.md.
 */
#ifndef CAIRN_MODEL_H
#define CAIRN_MODEL_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Raised whenever a structure changes. A model must then be compiled again. */
#define CAIRN_MODEL_ABI 2u

/* With `.abi = CAIRN_MODEL_ABI | CAIRN_THREAD_SAFE` a model promises that several threads may
 * call its functions at once: they write only to their arguments and local variables. Other
 * models are searched on one thread. */
#define CAIRN_THREAD_SAFE 0x10000u

/* ---- what the successor function calls ------------------------------------------------ */

/* Receives the successors. Cairn provides it. */
struct cairn_out {
  void (*next)(struct cairn_out *, uint32_t action, const void *state);
  void (*fail)(struct cairn_out *, uint32_t action, uint32_t error, const void *state);
};

/* Reports a successor, which is copied. An action may have several. */
static inline void cairn_next(struct cairn_out *out, uint32_t action, const void *state) {
  out->next(out, action, state);
}

/* Reports that the action causes a model error. `error` is an index into cairn_model.error. */
static inline void cairn_fail(struct cairn_out *out, uint32_t action, uint32_t error) {
  out->fail(out, action, error, NULL);
}

/* Reports a successor, and also a failed assertion unless `holds` is true. */
static inline void cairn_assert(struct cairn_out *out, uint32_t action, int holds,
                                uint32_t error, const void *state) {
  if (holds)
    out->next(out, action, state);
  else
    out->fail(out, action, error, state);
}

/* ---- what the function explain calls -------------------------------------------------- */

/* Receives the explanation of a deadlock. Cairn provides it. Strings are copied, and may be
 * NULL. */
struct cairn_stuck {
  void (*tell)(struct cairn_stuck *, const char *process, uint32_t line, const char *statement,
               const char *needs, int is_at_end);
};

/* Reports that a process is blocked at a statement (line 0 if unknown), and what it needs:
 * "fork 2 is free, P1 has it". Call it once for each statement that the process could take. */
static inline void cairn_waits(struct cairn_stuck *stuck, const char *process, uint32_t line,
                               const char *statement, const char *needs) {
  stuck->tell(stuck, process, line, statement, needs, 0);
}

/* Reports that a process is in a valid end state. */
static inline void cairn_is_done(struct cairn_stuck *stuck, const char *process,
                                 uint32_t line) {
  stuck->tell(stuck, process, line, NULL, NULL, 1);
}

/* ---- the description of a model -------------------------------------------------------- */

/* An integer in the state, or an array of them. Undeclared bytes are shown as numbers. */
struct cairn_variable {
  const char *name;         /* a C identifier, for invariants and formulas */
  uint32_t offset;          /* first byte in the state, a multiple of `bytes` */
  uint32_t bytes;           /* of one element: 1, 2 or 4 */
  uint32_t n;               /* elements of an array; 0 for a scalar */
  uint32_t is_signed;       /* its values may be negative */
  const char *const *value; /* names of the values from 0 on, or NULL */
  uint32_t n_values;
  const char *component; /* its owner ("producer"), or NULL; the variables of one component
                          * must be declared together */
};

/* A variable that is a member of a structure: CAIRN_VARIABLE(struct state, head). */
#define CAIRN_VARIABLE(type, member)                                                           \
  {.name = #member,                                                                            \
   .offset = offsetof(type, member),                                                           \
   .bytes = sizeof(((type *)0)->member),                                                       \
   .is_signed = (__typeof__(((type *)0)->member))-1 < 1}
#define CAIRN_ARRAY(type, member)                                                              \
  {.name = #member,                                                                            \
   .offset = offsetof(type, member),                                                           \
   .bytes = sizeof(((type *)0)->member[0]),                                                    \
   .n = sizeof(((type *)0)->member) / sizeof(((type *)0)->member[0]),                          \
   .is_signed = (__typeof__(((type *)0)->member[0]))-1 < 1}

/* A kind of step. */
struct cairn_action {
  const char *name;    /* as it is shown: "push" */
  const char *process; /* the process that takes it, or NULL */
  uint32_t line;       /* its line in the model's text, or 0 */
  /* If `knows` is set, `reads` has the indices of the variables that decide whether the action
   * is enabled and what it does, and `writes` those that it may change. Otherwise it may access
   * all variables. Reductions use these sets, and --self-check tests them. */
  uint32_t knows, n_reads, n_writes;
  const uint32_t *reads, *writes;
};

/* A condition on states. */
struct cairn_condition {
  const char *name;
  int (*holds)(const void *state);
};

struct cairn_model {
  uint32_t abi;         /* CAIRN_MODEL_ABI, perhaps with CAIRN_THREAD_SAFE */
  uint32_t state_bytes; /* 1 to 65536 */

  uint32_t n_initial; /* number of initial states; 0 means 1 */
  /* Writes initial state number `which` into `state`, which is zeroed beforehand. */
  void (*initial)(uint32_t which, void *state);

  /* Calls cairn_next() for every successor. */
  void (*successors)(const void *state, struct cairn_out *out);

  /* ---- the remaining members are optional ---- */

  uint32_t deadlock_is_error; /* a state without successors is an error, unless ends() holds */
  int (*ends)(const void *state);

  const struct cairn_variable *variable;
  uint32_t n_variables;

  const struct cairn_action *action; /* if NULL, actions are known only by their numbers */
  uint32_t n_actions;                /* if 0, every successor has action 0 */

  const char *const *error; /* messages for cairn_fail() and cairn_assert() */
  uint32_t n_errors;

  const struct cairn_condition *invariant; /* must hold in every state */
  uint32_t n_invariants;
  const struct cairn_condition *label; /* names that invariants and formulas may use */
  uint32_t n_labels;

  /* These write a step or a value for reports, in at most `size` bytes with the final NUL.
   * Without them, reports show the action's name and the numeric value. `choice` is the index
   * of the successor among those of its action. */
  void (*print_event)(const void *state, uint32_t action, uint32_t choice, char *text,
                      size_t size);
  void (*print_value)(const void *state, uint32_t variable, uint32_t element, char *text,
                      size_t size);

  /* Writes a whole state as lines of text, such as a board or a queue. It is shown with the
   * variables at the start and end of a run, and after each step that changes it. Undeclared
   * bytes are then not shown. */
  void (*print_state)(const void *state, char *text, size_t size);

  /* Explains a deadlock, by calling cairn_waits() or cairn_is_done() for each process. */
  void (*explain)(const void *state, struct cairn_stuck *stuck);
};

#ifdef __GNUC__
__attribute__((visibility("default")))
#endif
extern const struct cairn_model cairn_model;

#ifdef __cplusplus
}
#endif

#endif
