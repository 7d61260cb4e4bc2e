/* channel_wait.h - explains why a channel operation is blocked. Private to this folder. */
#ifndef CAIRN_IR_EXPLAIN_CHANNEL_WAIT_H
#define CAIRN_IR_EXPLAIN_CHANNEL_WAIT_H

#include "ir/explain/reason.h"

/* Why the edge's send or receive is blocked; "" if it is not known to be. */
const char *channel_wait(struct arena *, const struct evaluation *, const struct ir_edge *);

/* True for a receive that needs the first message of a buffer, which does not match. */
bool channel_has_mismatch(const struct evaluation *, const struct ir_edge *);
/* For such a receive: the slot of that message's first field. */
uint32_t channel_first_cell(const struct evaluation *, const struct ir_edge *);

/* "c still holds <1> and 2 more", for the first few such channels; NULL if all are empty. */
const char *channel_leftover(struct arena *, const struct evaluation *);

/* "c is empty", "c is full" or "c holds 1 of 4 messages". NULL for TS_NONE and for a rendezvous
 * channel. */
const char *channel_fill(struct arena *, const struct evaluation *, uint32_t channel);
/* Why a receive or a poll finds no message in a buffer. NULL if it has no buffer. */
const char *channel_why_no_message(struct arena *, const struct evaluation *,
                                   const struct ir_operation *);

#endif
