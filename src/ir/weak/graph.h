/* graph.h - changes to a template's control graph that all memory models need.
 *
 * A store arrives through a self-loop, an *arrival*, at each location where the process may be
 * in a stored state. Arrivals are the last edges there, so that an `else` does not see them.
 */
#ifndef CAIRN_IR_WEAK_GRAPH_H
#define CAIRN_IR_WEAK_GRAPH_H

#include "ir/weak/pass.h"

/* Copies the template. A receive or a `run` that assigns a global gets scratch variables and
 * assignments from these, so that every store is an IR_ASSIGN. */
void weak_open_process(struct weak *, struct weak_process *, struct ir_process *);
/* Gives the template its new locations and edges. */
void weak_close_process(struct weak *, struct weak_process *);

/* Returns the number of a new location without a label, at the same text as another. */
uint32_t weak_add_location(struct weak *, struct weak_process *, uint32_t beside,
                           unsigned flags);

/* True if the process keeps control after the edge. */
static inline bool weak_is_held(const struct weak_process *p, const struct ir_edge *e) {
  return (e->flags & IR_KEEPS_CONTROL) || (p->locations.at[e->to].flags & IR_IN_DSTEP);
}

/* True if the edge stores the reference, or with NULL any memory. */
bool weak_stores(const struct weak *, const struct ir_edge *, const struct ir_expr *reference);
/* True if an event may have done so when it is at this location. */
bool weak_may_have_stored(struct weak *, const struct weak_process *, uint32_t location,
                          const struct ir_expr *reference);
/* Likewise for any element of a variable. */
bool weak_may_have_stored_variable(struct weak *, const struct weak_process *,
                                   uint32_t location, const struct ir_variable *);

bool weak_never_blocks(const struct ir_edge *);

/* True if the process can only be removed at this location. */
bool weak_is_end(const struct weak_process *, uint32_t location);

/* True if a label may show that the process has taken the edge. */
bool weak_is_observed(const struct weak_process *, const struct ir_edge *);

/* The statement as the author has written it, which is the same for all calls of an inline. */
const char *weak_statement(struct weak *, const struct ir_edge *);

/* The outermost call of this inline or macro that the edge is part of, or NULL. */
const struct ts_call *weak_call_named(struct weak *, const struct ir_edge *, const char *name);

/* True unless the channel of the edge's operation is known to be a rendezvous. */
bool weak_may_be_buffered(const struct weak *, const struct ir_edge *);
/* True unless the edge is known not to send on a rendezvous channel. */
bool weak_may_hand_over(const struct weak *, const struct ir_edge *);

/* Sets `is_stored`, after making sure that the process never has control at a location where it
 * may also be stored, since an arrival there would end the atomic sequence. False after an
 * error. */
bool weak_separate_sequences(struct weak *, struct weak_process *);

/* Begins an arrival. False after an error, if the location cannot have one. */
bool weak_begin_arrival(struct weak *, const struct weak_process *, uint32_t location,
                        struct ir_edge *);

#endif
