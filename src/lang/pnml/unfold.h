/* unfold.h - from a symmetric net to a place/transition net. */
#ifndef CAIRN_LANG_PNML_UNFOLD_H
#define CAIRN_LANG_PNML_UNFOLD_H

#include "lang/pnml/symmetric.h"
#include "net/net.h"

/* Makes a place of each colour that a place may hold, and a transition of each binding that may
 * be enabled. Only what never occurs is left out, so both nets have the same firing sequences.
 * net_trim() asserts the form of the result. NULL after an error, which is in the diag. */
struct net *unfold(const struct symmetric_net *, struct diag *);

#endif
