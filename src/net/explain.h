/* explain.h - explains deadlocks and errors of a net. Private to this folder. */
#ifndef CAIRN_NET_EXPLAIN_H
#define CAIRN_NET_EXPLAIN_H

#include "net/layout.h"
#include "net/marking.h"

struct net_explainer {
  const struct net *net;
  const struct net_layout *layout;
  const struct net_property *property;
  const struct net_atom *const *atom; /* the array is replaced when claims are added */
  const uint32_t *transition;         /* by action */
};

/* Builds the callbacks of ts/describe/explain.h in the net's arena. */
const struct ts_explain *net_explain(const struct net_explainer *, const struct ts_shape *);

/* The value of ts_notes.label. */
const char *const *net_labels(const struct net *, const uint32_t *transition,
                              uint32_t n_actions);

#endif
