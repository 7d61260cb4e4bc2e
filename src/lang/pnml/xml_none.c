/* xml_none.c - replaces xml.c in the browser, which has no libxml2. */
#include "lang/pnml/xml.h"

struct xml_node *xml_read(struct arena *, struct diag *diag, const struct source *source) {
  diag_error(diag, (struct span){source, 0, 0},
             "Cairn cannot read XML in the browser: use the installed program");
  return NULL;
}
