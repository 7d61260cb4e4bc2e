/* control.h - describes a net for partial order reduction. Private to this folder. */
#ifndef CAIRN_NET_CONTROL_H
#define CAIRN_NET_CONTROL_H

#include "net/fire.h"
#include "net/layout.h"
#include "net/marking.h"
#include "ts/control.h"

/* Builds the description of ts/control.h in the net's arena. Returns NULL if the net has no
 * transitions or too many, or if it has priorities, with which any transition may disable any
 * other. */
const struct ts_control *net_control(const struct net *, const struct net_layout *,
                                     const struct fire *, const struct net_property *,
                                     uint32_t n_properties);

#endif
