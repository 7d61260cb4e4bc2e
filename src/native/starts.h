/* starts.h - finds the initial states of a model that chooses them (ir/starts.h). */
#ifndef CAIRN_NATIVE_STARTS_H
#define CAIRN_NATIVE_STARTS_H

#include "base/diag.h"
#include "ir/ir.h"

/* Searches the model's setup, if it has one, and fills model->starts. False after reporting
 * that it exceeds a limit. `drops_endless` is as in struct language_options. */
bool starts_find(struct ir_model *, bool drops_endless, struct diag *);

#endif
