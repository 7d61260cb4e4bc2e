/* dialects.h - what the names in the files of net editors mean. All of it is one table. */
#ifndef CAIRN_LANG_PNML_DIALECTS_H
#define CAIRN_LANG_PNML_DIALECTS_H

#include "base/source.h"

enum dialect_where {              /* what a name is */
                     IN_ROOT = 1, /* an element or attribute in <pnml>, */
                     IN_NET = 2,  /* in a net or page, */
                     IN_PLACE = 4,
                     IN_TRANSITION = 8,
                     IN_ARC = 16,
                     IN_LABEL = 32,  /* in a label that is read, */
                     IN_FINALS = 64, /* in the list of final markings, */
                     IN_TOOL = 128,  /* in the <toolspecific> of a tool that is read; a
                                        <property> has its key */
                     IN_REFERENCE = 256,
                     IN_TEXT = 512,  /* in the value of a label, */
                     IN_HIGH = 1024, /* in a high-level label, */
                     IN_TERM = 2048, /* anywhere in its structure, */
                     AS_TOOL = 4096, /* the name of a tool, */
                     AS_NET_TYPE = 8192,
                     AS_ARC_TYPE = 16384,
                     AS_NODE_TYPE = 32768,
                     AS_SPACE = 65536,  /* the beginning of a namespace, */
                     AS_FORMAT = 131072 /* the extension of another format, or the start of its
                                          root element */
};

enum dialect_meaning {
  MEANS_NOTHING,    /* decoration, with all that it contains */
  MEANS_UNMODELLED, /* behaviour that Cairn does not model, unless its value is the harmless one
                     */
  MEANS_REFUSED,
  MEANS_STRUCTURE, /* read by its name, by code that reports what it does not know */
  MEANS_PART,      /* read by its name; its contents are in `inside` */
  MEANS_TOOL,
  MEANS_PAGE,
  MEANS_PLACE,
  MEANS_TRANSITION,
  MEANS_ARC,
  MEANS_FINALS,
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
  const char *name; /* of an attribute: after "@" */
  enum dialect_meaning meaning;
  unsigned inside;      /* where its attributes and children are; 0: they are not looked up */
  const char *what;     /* for messages */
  const char *harmless; /* values, each between two "|" */
};

/* The row of an element or a word, or of an attribute; NULL: there is none. */
const struct dialect *dialect_find(unsigned where, const char *name);
const struct dialect *dialect_find_attribute(unsigned where, const char *name);
/* The row after `row` (NULL: the first) with this meaning. Earlier rows take precedence. */
const struct dialect *dialect_next(const struct dialect *row, unsigned where,
                                   enum dialect_meaning);

/* True if the <toolspecific> of this tool, which may be NULL, holds nothing that is read. */
bool dialect_is_opaque(const char *tool);
/* The tool, if the file is a net in another format than PNML; else NULL. */
const char *dialect_other_format(const struct source *);

#endif
