/* weak_memory.h - what a report says about the memory model, the roles and the locked steps.
 * Under sequential consistency, nothing is printed. */
#ifndef CAIRN_REPORT_RESULT_WEAK_MEMORY_H
#define CAIRN_REPORT_RESULT_WEAK_MEMORY_H

#include "report/format/json.h"
#include "report/outcome.h"
#include "ts/weak.h"

/* Prints the lines about the memory model, the roles, the locked steps, the fences and the
 * guesses. An option that states a guess never stands alone, since a wrong one gives a false
 * proof: it comes with a question about the real program, and the option for the other answer.
 */
void weak_memory_print(const struct ts_weak *, FILE *);
/* If a result rests on a guess, prints its question, and the command for each answer. `command`
 * repeats the check, and ends with a blank. */
void weak_memory_print_question(const struct outcome *, const char *command, FILE *);
bool weak_memory_has_question(const struct outcome *);
/* Prints the result of the check without weak memory, if there was one. */
void weak_memory_print_plain(const struct outcome *, FILE *);
/* Says which options would state all guesses, when they are right, and how to do without. */
const char *weak_memory_advice(const struct ts_weak *, struct arena *);
/* Sets `reason` and `guess_option` of an error that only a later reading has. The guess is NULL
 * if it is unknown. */
void weak_memory_blame(struct outcome *, const struct ts_guess *, struct arena *);

/* Writes the object "memory_model", or null. */
void weak_memory_write(const struct outcome *, struct json *);
/* Writes a place of a fence as an element of an array. */
void weak_memory_write_place(const struct ts_fence_place *, struct json *);

#endif
