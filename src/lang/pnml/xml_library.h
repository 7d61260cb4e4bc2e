/* xml_library.h - libxml2's functions, loaded when the first XML is read.
 *
 * Linking libxml2 would load ICU and the C++ library at every start, which takes 3.6 MiB of
 * every budget, and so nearly halves what a search has of 16 MiB. The build needs only its
 * headers. They supply the function types and the library's version.
 */
#ifndef CAIRN_LANG_PNML_XML_LIBRARY_H
#define CAIRN_LANG_PNML_XML_LIBRARY_H

#include "base/arena.h"

#include <libxml/parser.h>
#include <libxml/parserInternals.h>

#define XML_LIBRARY_FUNCTIONS(X)                                                               \
  X(xmlCreateIOParserCtxt)                                                                     \
  X(xmlCtxtUseOptions)                                                                         \
  X(xmlFreeDoc)                                                                                \
  X(xmlFreeParserCtxt)                                                                         \
  X(xmlParseDocument)                                                                          \
  X(xmlStopParser)

struct xml_library {
#define XML_LIBRARY_MEMBER(name) typeof(name) *(name);
  XML_LIBRARY_FUNCTIONS(XML_LIBRARY_MEMBER)
#undef XML_LIBRARY_MEMBER
};

/* Loads the library permanently and charges its memory to the arena's budget; jumps to the
 * arena's guard if that is exhausted. Returns NULL, or the dynamic loader's error message. */
const char *xml_library_load(struct xml_library *, struct arena *);

#endif
