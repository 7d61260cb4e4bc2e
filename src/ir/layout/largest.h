/* largest.h - names what fills a state vector that is too long. Private to this folder. */
#ifndef CAIRN_IR_LAYOUT_LARGEST_H
#define CAIRN_IR_LAYOUT_LARGEST_H

#include "ir/ir.h"

/* ": journal (m.pml:2) takes 80000 bytes", with up to three declarations, or "" if the model
 * has none. Locals count once for each process in the first `n_slots` process slots or, if that
 * is 0, for each initial process. */
const char *largest_declarations(const struct ir_model *, uint32_t n_slots);

#endif
