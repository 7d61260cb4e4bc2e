/* weak_memory.h - what a report says about the memory model, the roles and the locked steps.
 * Under sequential consistency, nothing is printed. */
#ifndef CAIRN_REPORT_RESULT_WEAK_MEMORY_H
#define CAIRN_REPORT_RESULT_WEAK_MEMORY_H

#include "report/format/json.h"
#include "report/outcome.h"
#include "ts/weak.h"

/* Prints the lines about the memory model, the roles, the locked steps and the fences. */
void weak_memory_print(const struct ts_weak *, FILE *);
/* Prints the result of the check without weak memory, if there was one. */
void weak_memory_print_plain(const struct outcome *, FILE *);
/* The options that would state all guesses. */
const char *weak_memory_stating_options(const struct ts_weak *, struct arena *);
/* Sets `reason` and `guess_option` of an error that only a later reading has. The guess is NULL
 * if it is unknown. */
void weak_memory_blame(struct outcome *, const struct ts_guess *, struct arena *);

/* Writes the object "memory_model", or null. */
void weak_memory_write(const struct outcome *, struct json *);
/* Writes a place of a fence as an element of an array. */
void weak_memory_write_place(const struct ts_fence_place *, struct json *);

#endif
