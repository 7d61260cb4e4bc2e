/* disabled.h - keeps a list of the declared transitions that no marking has enabled yet. */
#ifndef CAIRN_NET_DISABLED_H
#define CAIRN_NET_DISABLED_H

#include "net/model.h"

/* Removes the transition groups that the marking enables from an ascending list of n. Returns
 * its new length. */
uint32_t disabled_keep(const struct net_model *, uint32_t *group, uint32_t n,
                       const uint8_t *state);

#endif
