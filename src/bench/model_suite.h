/* model_suite.h - a benchmark without a suite file: models and methods from the command
 * line. */
#ifndef CAIRN_BENCH_MODEL_SUITE_H
#define CAIRN_BENCH_MODEL_SUITE_H

#include "options/options.h"

#include "base/source.h"

/* True if the operands are models. Otherwise the only operand is a suite. */
bool model_suite_is_requested(const struct options *);

/* Generates the text of a suite that runs every model with every store, order and reduction
 * given. Returns NULL, with a message in *why, if an option or a name is invalid. */
const struct source *model_suite_make(struct arena *, const struct options *, const char **why);

/* A given option that is valid only with models, not with a suite; OPTIONS if there is none. */
enum option model_suite_option(const struct options *);

#endif
