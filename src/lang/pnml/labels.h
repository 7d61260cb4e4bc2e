/* labels.h - reads the values of labels in any dialect, and audits a file for ignored
 * content. */
#ifndef CAIRN_LANG_PNML_LABELS_H
#define CAIRN_LANG_PNML_LABELS_H

#include "lang/pnml/dialects.h"
#include "lang/pnml/reader.h"

struct labels {
  struct reader *reader;
  struct symmetric_net *net;
  struct names warned; /* warnings already given */
  struct names colour; /* PIPE's token classes that are in use */
  struct {
    const char **at;
    uint32_t n, capacity;
  } colour_name;
  const struct symmetric_sort *sort; /* of places that declare none */
};

struct pnml_label {
  const char *text;            /* NULL: there is no such label, or it is empty */
  const struct xml_node *node; /* for messages */
  bool is_standard;            /* in a spelling that every release has read */
};

/* Looks up every element and attribute of the root and of its first net, and reports those that
 * are unknown or not modelled. Then chooses `sort`. */
void labels_audit(struct labels *, const struct xml_node *root);
/* Warns of a feature that is not modelled, and records the first one in the net. */
void labels_unmodelled(struct labels *, const struct xml_node *, const char *what);

/* The first non-empty label of an element with this meaning, in the order of the dialect
 * table. */
struct pnml_label labels_find(const struct xml_node *, unsigned where, enum dialect_meaning);
/* The label's value, from 0 to INT32_MAX; `fallback` if it has none, or after an error. */
uint32_t labels_number(struct labels *, struct pnml_label, uint32_t fallback);
/* Adds a number of tokens, or a list such as "Default,1,Red,2", to a sum over `sort`. */
void labels_tokens(struct labels *, struct pnml_label, uint32_t fallback,
                   const struct symmetric_sort *sort, struct symmetric_sum *);
/* The priority of a transition, as in net/net.h. */
uint32_t labels_priority(struct labels *, const struct xml_node *transition);

#endif
