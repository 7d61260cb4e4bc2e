/* explain.h - explains deadlocks and errors of a net. Private to this folder. */
#ifndef CAIRN_NET_EXPLAIN_H
#define CAIRN_NET_EXPLAIN_H

#include "net/layout.h"
#include "net/marking.h"

/* Builds the callbacks of ts/describe/explain.h in the net's arena. `holds` has the term of
 * each property, and `transition` the transition of each action. */
const struct ts_explain *net_explain(const struct net *, const struct net_layout *,
                                     const struct ts_shape *,
                                     const struct net_term *const *holds,
                                     const uint32_t *transition);

/* The value of ts_notes.label. */
const char *const *net_labels(const struct net *, const uint32_t *transition,
                              uint32_t n_actions);

#endif
