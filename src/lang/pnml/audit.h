/* audit.h - finds the content of a PNML file that the readers ignore. */
#ifndef CAIRN_LANG_PNML_AUDIT_H
#define CAIRN_LANG_PNML_AUDIT_H

#include "lang/pnml/labels.h"

/* Looks up every element and attribute of the root and of its first net, and reports those that
 * are unknown or not modelled. Then chooses the `sort` of the labels. */
void audit_net(struct labels *, const struct xml_node *root);

#endif
