/* special.h - read, inhibitor and reset arcs and capacities, in the terms of net/net.h. */
#ifndef CAIRN_LANG_PNML_SPECIAL_H
#define CAIRN_LANG_PNML_SPECIAL_H

#include "lang/pnml/symmetric.h"

/* Adds them to the unfolded net, which has its ordinary arcs. `number`: by place of the text,
 * its place in the net, for those that have special arcs. */
void special_add(struct net *, const struct symmetric_net *, const uint32_t *number);

#endif
