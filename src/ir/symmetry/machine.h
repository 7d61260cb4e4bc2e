/* machine.h - executes expressions and edges symbolically, for one process or for a property.
 */
#ifndef CAIRN_IR_SYMMETRY_MACHINE_H
#define CAIRN_IR_SYMMETRY_MACHINE_H

#include "ir/symmetry/network.h"

static const struct faults no_faults = {{TERM_FALSE, TERM_FALSE, TERM_FALSE, TERM_FALSE}};

struct machine {
  struct network *network;
  struct terms *terms;
  const struct actor *self;     /* NULL for a property */
  const struct ir_value *known; /* self's tracked cells when the step began; or NULL */
  uint32_t *value;              /* by cell: what was written to it, or TERM_NONE */
  struct bindings log;          /* each write, with what `value` held before it */
  struct faults faults;
  struct binding index; /* a term of an index, and the constant that it is assumed to be */
  struct message sent;  /* what the latest edge has put into a bag; without fields if nothing */
  bool has_message;     /* variables may hold the field cells, as those of a received message */
  const struct channel *ranged; /* the one over whose messages a quantifier ranges, or NULL */
  struct shared_term *scope;    /* by number, the shared values; NULL outside their scope */
  bool is_shared;               /* a cell was accessed that is neither constant nor tracked */
};

/* ---- machine.c ---- */

void machine_open(struct machine *, struct network *);
/* Forgets all writes and faults. */
void machine_begin(struct machine *, const struct actor *self, const struct ir_value *known);
/* Undoes the writes after the first `mark` ones of the log. */
void machine_undo(struct machine *, uint32_t mark);
/* For the count of a channel, this is the number of messages that the step has appended. */
uint32_t machine_read(struct machine *, uint32_t cell);
void machine_write(struct machine *, uint32_t cell, uint32_t term);

/* Returns the faults so far, and clears them. */
struct faults machine_take_faults(struct machine *);
/* Adds faults that are raised only under a condition. */
void machine_add_faults(struct machine *, struct faults, uint32_t condition);

uint32_t machine_evaluate(struct machine *, const struct ir_expr *);
/* NULL and `else` are true. */
uint32_t machine_condition(struct machine *, const struct ir_expr *);
void machine_assign(struct machine *, const struct ir_expr *target, uint32_t term);
void machine_effects(struct machine *, const struct ir_effect *, uint32_t n);
/* The condition that a term is outside low to high. */
uint32_t machine_outside(struct machine *, uint32_t term, int32_t low, int32_t high);
/* The condition that a message of the channel fits a receive. Writes the demanded values to
 * `field`, unless that is NULL. */
uint32_t machine_match(struct machine *, const struct ir_operation *, const struct channel *,
                       uint32_t *field);

/* ---- edges.c ---- */

/* True if the edge only sends to a known unordered channel, as a later one may. */
bool machine_fills_bag(struct machine *, const struct ir_edge *);
/* True if the edge may be a later one of the current step. */
bool machine_may_pass(struct machine *, const struct ir_edge *, bool is_in_dstep);
/* The condition that such an edge is executable, in states that satisfy `assumed`. */
uint32_t machine_ready(struct machine *, const struct ir_edge *, uint32_t assumed);
/* Executes the channel operation, the move and the effects of an edge, on step->channel. Fills
 * in the step's flags and message, and the faults of the message. The step is NULL for a later
 * edge, whose send becomes a write to the cells of its channel. */
void machine_edge(struct machine *, const struct ir_edge *, struct step *);
/* Fills step->writes from the log. `known` is that of the target. */
void machine_collect(struct machine *, const struct ir_value *known, struct step *);
/* The channels that an edge may use are those from *first to below *end. Returns the term for
 * the channel's number, or TERM_NONE if it is not computed. */
uint32_t machine_channels(struct machine *, const struct ir_edge *, uint32_t *first,
                          uint32_t *end);

#endif
