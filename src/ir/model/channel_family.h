/* channel_family.h - which operations may use the same channel, as a guess for reports.
 *
 * A *family* is the channels of one declaration. Families are numbered from 1 to n_channels.
 */
#ifndef CAIRN_IR_MODEL_CHANNEL_FAMILY_H
#define CAIRN_IR_MODEL_CHANNEL_FAMILY_H

#include "ir/ir.h"

/* A receive may get what was sent to `receives[0]` or `receives[1]`. A send goes to both of
 * `sends`. Two further families stand for computed channels, and for all channels. */
struct channel_families {
  uint32_t sends[2], receives[2];
};

static inline uint32_t channel_families_count(const struct ir_model *m) {
  return m->n_channels + 2;
}

/* The edge must have a channel operation. */
struct channel_families channel_families_of(const struct ir_model *, const struct ir_edge *);

#endif
