/* joint.h - puts the copies of a divided formula together again, as a joint claim (ts/claim.h).
 */
#ifndef CAIRN_IR_SYMMETRY_JOINT_H
#define CAIRN_IR_SYMMETRY_JOINT_H

#include "ir/ir.h"

/* The joint claim of the copies that begin with this one, in the model's arena. NULL if it is
 * no first copy, or they cannot be joined. */
const struct claim *joint_claim(const struct ir_model *, uint32_t first);

#endif
