/* special.h - translates read, inhibitor and reset arcs and capacities to the arcs of
 * net/net.h. */
#ifndef CAIRN_LANG_PNML_SPECIAL_H
#define CAIRN_LANG_PNML_SPECIAL_H

#include "lang/pnml/symmetric.h"

/* Adds them to an unfolded net that already has its ordinary arcs. `number` maps each declared
 * place with special arcs to its place in the unfolded net. */
void special_add(struct net *, const struct symmetric_net *, const uint32_t *number);

#endif
