/* shared_cases.h - folds the cases of a location switch that differ only in numbers. */
#ifndef CAIRN_NATIVE_EMIT_COMMON_SHARED_CASES_H
#define CAIRN_NATIVE_EMIT_COMMON_SHARED_CASES_H

#include "native/emit/emit.h"

/* Begins folding the template's function `name`, such as "process". Returns NULL if the
 * template has too few edges for folding to pay off. */
struct emit_fold *emit_fold_open(struct emit *, const struct ir_process *, const char *name);

/* Prints the head of the switch. `location` is C text. */
void emit_fold_switch(struct emit *, const struct emit_fold *, const char *location);

/* Removes the output from position `from` on and records it. It must be the code of one
 * location, without the `case` and its braces. `label` is the first label number that it may
 * use. */
void emit_fold_case(struct emit *, struct emit_fold *, uint32_t location, size_t from,
                    uint32_t label);

/* Prints the shared cases and their tables, and frees the fold. */
void emit_fold_close(struct emit *, struct emit_fold *);

#endif
