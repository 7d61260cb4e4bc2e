/* claim_names.h - whether the claims that a command line names are there. */
#ifndef CAIRN_DRIVER_LOAD_CLAIM_NAMES_H
#define CAIRN_DRIVER_LOAD_CLAIM_NAMES_H

#include "options/options.h"

#include "base/arena.h"
#include "ts/ts.h"

/* NULL, or a sentence about a name that the model has not, with those that it has. */
const char *claim_names_unknown(struct arena *, const struct ts_shape *,
                                const struct options *);

/* Whether --claim selects the claim, by its name or its alias. */
bool claim_names_given(const struct options *, const struct claim *);

/* True if the model's text has a claim of this name, chosen or not. */
struct ir_model;
bool claim_names_has(const struct ir_model *, const char *name);

#endif
