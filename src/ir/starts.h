/* starts.h - the initial states of a model that chooses them (Promela's `initially`).
 *
 * The front end gives a second model, the *setup*, with the same globals and one process. Each
 * state in which that has ended is a *start*: it gives the globals of one initial state, from
 * which the processes are then created. native/starts.h finds them.
 *
 * An element that has the same value in all starts gets that as its declared one. The others,
 * and the parts of channels that are not always 0, are the *cells* of a table. Their declared
 * value is 0, so an analysis of initial values must consult the table too. If the starts are
 * many, they are a set (ts/starts.h), and the table has only one row, for the cells that the
 * set lacks. Read ir.h first.
 */
#ifndef CAIRN_IR_STARTS_H
#define CAIRN_IR_STARTS_H

#include "ir/types.h"
#include "ts/starts.h"

/* Which candidates that never become a start are errors. A stored trail is replayed by the rule
 * of its writer. */
enum ir_dead_ends {
  IR_ENDLESS_FAIL, /* those that cannot end, but not those that a false condition stops */
  IR_NEITHER_FAIL,
  IR_BOTH_FAIL
};

struct ir_start_cell {
  const struct ir_variable *variable; /* or NULL, and then it is part of the channel */
  const struct ir_channel *channel;
  uint32_t index; /* of the element or the message */
  uint32_t field; /* TS_NONE: the number of messages */
};

struct ir_starts {
  struct ir_model *setup; /* NULL once the starts are known, or if there is none */
  uint32_t n,
      n_cells; /* n counts the rows; it is 0 if the model has just its declared values */
  const struct ir_start_cell *cell;
  const int32_t *value;         /* by start, and then by cell */
  struct ts_starts *set;        /* may be NULL */
  const uint32_t *cell_of;      /* by cell of the set: that of the table */
  struct span filter;           /* a condition that has discarded some candidate, if any */
  const struct ts_fault *fault; /* what the setup has raised in its only start; or NULL */
};

static inline int32_t ir_start_value(const struct ir_starts *s, uint32_t start, uint32_t cell) {
  return s->value[(size_t)start * s->n_cells + cell];
}

/* The slot of a cell, in a model that is laid out. */
uint32_t ir_start_slot(const struct ir_start_cell *);
/* True if the initial value of a process's variable may differ between starts. */
bool ir_starts_reach_locals(const struct ir_model *);
/* Rewrites each compound condition of a setup that alone decides whether its run goes on, so
 * that every operand is a step. The paths through a conjunction of disjunctions would multiply.
 * So would those through an atomic sequence, which is dissolved, since nothing can interleave.
 * A wide select also counts in strides, since each round of its loop costs a pass over the set.
 */
void ir_split_filters(struct ir_model *setup);
/* The cell of an element of a global, or TS_NONE if its declared value holds. */
uint32_t ir_start_cell_of(const struct ir_starts *, const struct ir_variable *,
                          uint32_t element);

#endif
