/* result_cache.h - what operators give of sets of values, remembered. Private to this folder.
 *
 * An analysis asks for the same again and again, since sets mostly stay as they are from one
 * action to the next; and of large sets it takes long.
 */
#ifndef CAIRN_IR_VALUES_RESULT_CACHE_H
#define CAIRN_IR_VALUES_RESULT_CACHE_H

#include "ir/values/value_set.h"

struct outcomes;

/* In the arena. */
struct outcomes *outcomes_open(struct arena *);

/* As values_of_operator(). */
struct values outcomes_of(struct outcomes *, enum ir_expr_kind, const struct values *a,
                          const struct values *b);

#endif
