/* applicable.h - options that have no effect on a language or a model.
 *
 * Each step of the loader learns more about the model. These functions warn about the options
 * that it rules out, and switch off the reductions among them. Those that return a sentence
 * refuse the command; NULL accepts it.
 */
#ifndef CAIRN_DRIVER_LOAD_APPLICABLE_H
#define CAIRN_DRIVER_LOAD_APPLICABLE_H

#include "driver/load/loaded.h"

const char *applicable_to_language(struct loaded *);
const char *applicable_to_model(struct loaded *);
void applicable_to_code(const struct loaded *);

/* True if the option has no effect in the model's language. */
bool applicable_is_ignored(const struct loaded *, enum option);

#endif
