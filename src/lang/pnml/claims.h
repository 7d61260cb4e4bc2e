/* claims.h - LTL formulas and HOA automata over the markings of a net. */
#ifndef CAIRN_LANG_PNML_CLAIMS_H
#define CAIRN_LANG_PNML_CLAIMS_H

#include "lang/lang.h"
#include "lang/pnml/expressions.h"
#include "net/model.h"

/* Adds the formulas and automata of the command line to the net's options, and their texts to
 * its hash. False after an error, which is in the diag. */
bool claims_read(struct net_scope *, const struct language_options *, struct net *,
                 struct net_options *);

#endif
