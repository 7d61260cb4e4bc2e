/* channel_family.h - which operations may use the same channel, as a guess for reports.
 *
 * A *family* is the channels of one declaration. Families are numbered from 1 to n_channels.
 * Family 0 stands for the operations whose channel is computed, and n_channels + 1 for all.
 *
 * An analysis keeps one entry for each family. A send adds to both entries of `sends`, and a
 * receive reads both of `receives`. So they meet if their families are equal, or either is 0.
 */
#ifndef CAIRN_IR_MODEL_CHANNEL_FAMILY_H
#define CAIRN_IR_MODEL_CHANNEL_FAMILY_H

#include "ir/ir.h"

struct channel_families {
  uint32_t sends[2];    /* the operation's own family, and that of all */
  uint32_t receives[2]; /* its own family, and 0; or that of all if its own is 0 */
};

static inline uint32_t channel_families_count(const struct ir_model *m) {
  return m->n_channels + 2;
}

/* The edge must have a channel operation. */
struct channel_families channel_families_of(const struct ir_model *, const struct ir_edge *);

#endif
