/* c_numbers.h - recognises embedded C whose data are all small numbers in the state.
 *
 * The checkpoints of early releases do not say whether their states depend on untracked memory
 * or on pointers (driver/checkpoint/c_memory.h). Their searches can go on only in such a model.
 */
#ifndef CAIRN_UPGRADE_C_NUMBERS_H
#define CAIRN_UPGRADE_C_NUMBERS_H

#include "ir/ir.h"

/* The model must have embedded C. */
bool c_numbers_suffice(struct ir_model *);

#endif
