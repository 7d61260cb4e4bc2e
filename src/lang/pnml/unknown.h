/* unknown.h - decides whether content that the dialect table lacks may affect firing. */
#ifndef CAIRN_LANG_PNML_UNKNOWN_H
#define CAIRN_LANG_PNML_UNKNOWN_H

#include "lang/pnml/xml.h"

/* In these, `where` (enum dialect_context) is the context of the content. Within a
 * <toolspecific>, it is that of the element which holds the data, plus IN_TOOL. */

/* True if a net may behave differently without this attribute, or without this element and all
 * that it contains. */
bool unknown_attribute_matters(unsigned where, const char *name, const char *value);
bool unknown_element_matters(unsigned where, const struct xml_node *);

/* True if the name is one of layout, such as `position` or `fontWeight`. */
bool unknown_is_layout(const char *name);

#endif
