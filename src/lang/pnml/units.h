/* units.h - reads the nested units (NUPN) that a net declares. */
#ifndef CAIRN_LANG_PNML_UNITS_H
#define CAIRN_LANG_PNML_UNITS_H

#include "lang/pnml/symmetric.h"
#include "lang/pnml/xml.h"

/* Reads the <toolspecific> element, which may be NULL, once the places are known. Units are
 * only a hint, so the net gets none unless they are disjoint sets of places without colours. */
void units_read(struct symmetric_net *, const struct xml_node *);

#endif
