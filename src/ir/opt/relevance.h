/* relevance.h - which data can affect a verdict. Slicing (slice.c) removes the rest. */
#ifndef CAIRN_IR_OPT_RELEVANCE_H
#define CAIRN_IR_OPT_RELEVANCE_H

#include "ir/ir.h"

/* Sets of array elements have bit k for element k. A scalar is element 0. An array with more
 * elements than this is relevant as a whole or not at all. */
#define RELEVANCE_MAX_ELEMENTS 32u

struct relevance;

/* Analyses a model without embedded C. Call it after ir_layout(). The result lives in the
 * model's arena. */
struct relevance *relevance_find(const struct ir_model *, const struct ts_shape *);

/* The relevant elements of a variable. */
uint32_t relevance_of(const struct relevance *, const struct ir_variable *);
static inline bool relevance_has(uint32_t elements, uint32_t element) {
  return elements >> element % RELEVANCE_MAX_ELEMENTS & 1;
}
/* The variable of an assignment target, and the elements that the target may denote. */
const struct ir_variable *relevance_target(const struct ir_expr *, uint32_t *elements);

bool relevance_of_field(const struct relevance *, const struct ir_channel *, uint32_t field);
/* A channel whose fields are as relevant as those of any that the edge may use. NULL if the
 * edge transfers no message. */
const struct ir_channel *relevance_channel(const struct relevance *, const struct ir_process *,
                                           uint32_t edge);
/* True if the process number of an instance of the template is relevant. */
bool relevance_of_number(const struct relevance *, const struct ir_process *);

/* Declares that a variable need not be stored although it is read, since it is a constant. */
void relevance_drop(struct relevance *, const struct ir_variable *);

#endif
