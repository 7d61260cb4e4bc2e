/* xml.h - parses XML into a tree of elements, for the readers of PNML and of queries.
 *
 * This interface hides libxml2. The tree keeps only what nets need: names without prefixes,
 * attributes and text. To save memory, graphics are skipped during parsing, as are the deeper
 * levels of the data of tools that dialects.h does not read.
 */
#ifndef CAIRN_LANG_PNML_XML_H
#define CAIRN_LANG_PNML_XML_H

#include "base/arena.h"
#include "base/diag.h"

struct xml_attribute {
  const char *name, *value;
};

struct xml_node {
  const char *name;
  const char *space; /* namespace, or NULL */
  const char *text;  /* the first non-blank text directly inside it, trimmed; or "" */
  struct xml_node *child, *next;
  uint32_t begin; /* offset of its "<" in the source */
  uint32_t n_attributes;
  struct xml_attribute attribute[];
};

/* Returns the root element. Returns NULL, with the reason in the diag, if the text is
 * malformed, declares entities or is nested too deeply, or if libxml2 is not available. Never
 * opens another file or the network. */
struct xml_node *xml_read(struct arena *, struct diag *, const struct source *);

/* The span of the element's opening "<name", for messages. */
struct span xml_span(const struct source *, const struct xml_node *);

bool xml_is(const struct xml_node *, const char *name);
/* True of the <toolspecific> element with a net's units, of which three levels are kept. */
bool xml_is_nupn(const struct xml_node *);
/* The first child of this name, or NULL; `node` may be NULL. */
const struct xml_node *xml_child(const struct xml_node *, const char *name);
/* The value of an attribute, or NULL. */
const char *xml_attribute(const struct xml_node *, const char *name);

#endif
