/* result_cache.h - caches the results of operators on value sets. Private to this folder.
 *
 * The analysis repeats the same operations, because most sets do not change from one action to
 * the next, and operations on large sets are slow.
 */
#ifndef CAIRN_IR_VALUES_RESULT_CACHE_H
#define CAIRN_IR_VALUES_RESULT_CACHE_H

#include "ir/values/value_set.h"

struct outcomes;

/* Makes an empty cache in the arena. */
struct outcomes *outcomes_open(struct arena *);

/* A cached values_of_operator(). */
struct values outcomes_of(struct outcomes *, enum ir_expr_kind, const struct values *a,
                          const struct values *b);

#endif
