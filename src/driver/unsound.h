/* unsound.h - the searches that the writers of older checkpoints may have got wrong. */
#ifndef CAIRN_DRIVER_UNSOUND_H
#define CAIRN_DRIVER_UNSOUND_H

#include "ir/ir.h"

/* The feature for which the writer of this checkpoint format could miss errors, or NULL.
 * `model` is NULL for nets and C models. */
const char *unsound_feature(uint32_t format, const struct ir_model *model, bool has_claim,
                            bool uses_por);

#endif
