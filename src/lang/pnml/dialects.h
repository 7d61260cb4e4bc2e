/* dialects.h - a table of the names that net editors use in their files, and their meanings. */
#ifndef CAIRN_LANG_PNML_DIALECTS_H
#define CAIRN_LANG_PNML_DIALECTS_H

#include "base/source.h"

/* Where a name occurs. A row of the table has a set of these flags. */
enum dialect_context {
  IN_ROOT = 1, /* an element or attribute in <pnml> */
  IN_NET = 2,  /* in a net or page */
  IN_PLACE = 4,
  IN_TRANSITION = 8,
  IN_ARC = 16,
  IN_LABEL = 32,  /* in a label that is read */
  IN_FINALS = 64, /* in the list of final markings */
  /* in a known <toolspecific>, or the key of a <property> there */
  IN_TOOL = 128,
  IN_REFERENCE = 256,
  IN_TEXT = 512,  /* in the value of a label */
  IN_HIGH = 1024, /* in a high-level label */
  IN_TERM = 2048, /* anywhere in the <structure> of such a label */
  AS_TOOL = 4096, /* the name of a tool */
  AS_NET_TYPE = 8192,
  AS_ARC_TYPE = 16384,
  AS_NODE_TYPE = 32768,
  AS_SPACE = 65536, /* the prefix of a namespace */
  /* the extension or root element of another file format */
  AS_FORMAT = 131072,
  IN_MODULE = 262144, /* in the <module> that holds the net */
  IN_PORTS = 524288,  /* in the interface of that <module> */
  IN_COUNT = 1048576  /* in a marking or inscription */
};

enum dialect_meaning {
  MEANS_NOTHING,    /* decoration, with all that it contains */
  MEANS_UNMODELLED, /* behaviour that Cairn does not model, unless its value is harmless */
  MEANS_REFUSED,
  MEANS_STRUCTURE, /* read by name, by code that reports unknown contents itself */
  MEANS_PART,      /* read by name; its contents are looked up in `inside` */
  MEANS_TOOL,
  MEANS_PAGE,
  MEANS_PLACE,
  MEANS_TRANSITION,
  MEANS_ARC,
  MEANS_FINALS,
  MEANS_TOKEN, /* a summand of a marking or inscription */
  /* Labels that have a value. */
  MEANS_NAME,
  MEANS_TOKENS,
  MEANS_FINAL_TOKENS,
  MEANS_CAPACITY,
  MEANS_WEIGHT,
  MEANS_TYPE,
  MEANS_TIMED,
  MEANS_PRIORITY,
  /* Types of arcs. */
  MEANS_READ,
  MEANS_INHIBITOR,
  MEANS_RESET
};

struct dialect {
  unsigned where;
  const char *name; /* attributes begin with "@" */
  enum dialect_meaning meaning;
  unsigned inside;  /* the context of its attributes and children; 0: they are not looked up */
  const char *what; /* describes it in messages */
  /* Values without effect, each enclosed in "|". In a label that is read, these may differ from
   * the value of another spelling. */
  const char *harmless;
};

/* The row for an element or keyword, or for an attribute. NULL if there is none. */
const struct dialect *dialect_find(unsigned where, const char *name);
const struct dialect *dialect_find_attribute(unsigned where, const char *name);
/* The row after `row` (NULL: the first) with this meaning. Earlier rows take precedence. */
const struct dialect *dialect_next(const struct dialect *row, unsigned where,
                                   enum dialect_meaning);

/* True if a list such as "|0|false|" has the value, in any case. */
bool dialect_lists(const char *list, const char *value);

/* True if the <toolspecific> of this tool, which may be NULL, holds nothing that is read. */
bool dialect_is_opaque(const char *tool);
/* The name of the tool if the file is a net in a format other than PNML; otherwise NULL. */
const char *dialect_other_format(const struct source *);

#endif
