/* claim_names.h - matches the names given with --claim against the model's claims. */
#ifndef CAIRN_DRIVER_LOAD_CLAIM_NAMES_H
#define CAIRN_DRIVER_LOAD_CLAIM_NAMES_H

#include "driver/config/config.h"

#include "base/arena.h"
#include "ts/ts.h"

/* NULL if all names exist. Otherwise a message that names the unknown claim and lists the known
 * ones. */
const char *claim_names_unknown(struct arena *, const struct ts_shape *,
                                struct config_list names);

/* Whether --claim selects the claim, by its name or its alias. */
bool claim_names_given(struct config_list names, const struct claim *);

struct ir_model;
/* True if the model's source has a claim of this name, selected or not. */
bool claim_names_has(const struct ir_model *, const char *name);

#endif
