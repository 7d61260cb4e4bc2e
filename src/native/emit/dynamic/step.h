/* step.h - declarations shared by the files that print the steps of a template. */
#ifndef CAIRN_NATIVE_EMIT_DYNAMIC_STEP_H
#define CAIRN_NATIVE_EMIT_DYNAMIC_STEP_H

#include "native/emit/emit.h"

#include "ir/model/atomic.h"

enum emit_mode {
  EMIT_ACTIVE,
  EMIT_PASSIVE
}; /* A step that the process initiates, or the receiving side of a handshake. */

struct emit_step { /* the edge being printed */
  const struct ir_process *process;
  const struct ir_edge *edge;
  uint32_t number; /* counted from the first action of the template */
  enum emit_mode mode;
  bool has_else, has_escapes; /* whether the location has an `else`; an `unless` escape */
  /* The edge may close a cycle of unstored states. */
  bool cycle;
  bool may_test_later; /* the cycle that it may close is deterministic (loops.h) */
  bool joins;          /* other paths through its sequence may lead to the same state */
  bool is_final;       /* if it is executable, the later edges of its location have no event */
  bool is_deterministic; /* D_proctype: no other edge here may be executable too */
  bool checks_provided;  /* `denied` is the model error of the `provided` clause, or TS_NONE */
  uint32_t label;
  const struct emit_chan_ref *ref; /* the channel of its operation, or NULL */
  const char *found;               /* C text for the index of the matching message */
};

/* meeting.c: a flag for each location: whether paths through a sequence are joined there. NULL
 * if there is no such location. */
const bool *emit_meetings(const struct ir_model *, const struct ir_process *, bool hands_over);
/* True if the other n - 1 edges need not be tried once edge[0] is executable. */
bool emit_excludes_rest(const struct ir_edge *const *edge, uint32_t n);
/* False if no two of the n edges of a location inside a d_step can be executable together. */
bool emit_may_overlap(const struct ir_edge *const *edge, uint32_t n);

/* determinism.c: if `is_deterministic` is set, these print the check that no earlier edge was
 * executable. The first goes before a step, and the second after a rendezvous offer. */
void emit_sole_step(struct emit *, const struct emit_context *, const struct emit_step *);
void emit_sole_offer(struct emit *, const struct emit_step *);
/* Prints the tests that record each executable option of a d_step after the first. */
void emit_passed_options(struct emit *, const struct emit_context *,
                         const struct ir_edge *const *edge, uint32_t n);

/* successor.c: the C text for the mask of the components that an edge is
 * statically known to change. */
const char *emit_mask_text(const struct emit *, const struct ir_edge *);
/* True if that mask includes the globals. */
bool emit_changes_globals(const struct emit *, const struct ir_edge *);
/* Prints all changes that the edge makes to `row`. */
void emit_change_row(struct emit *, const struct emit_context *, const struct emit_step *);
/* Prints the code that runs once the step is known to be executable. It builds the successor,
 * and continues the atomic sequence or d_step, if any. */
void emit_step_body(struct emit *, const struct emit_context *, const struct emit_step *);

/* step.c: prints the step as a block: its condition, and the code that runs if it holds. */
void emit_edge_block(struct emit *, struct emit_step *);

#endif
