/* labels.h - reads the values of labels in any dialect, and records what is ignored. */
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
  const struct symmetric_sort *sort; /* the sort of places that declare none */
};

struct pnml_label {
  /* NULL: there is no such label, or it is empty. "": its value is in <token> elements. */
  const char *text;
  const struct xml_node *node; /* gives messages their position */
  bool is_standard;            /* every release has read this spelling */
};

/* Gives each distinct warning once. */
void labels_warn(struct labels *, const struct xml_node *, const char *message);
/* Records the first omission that may affect firing in the net, which then gets no verdict. */
void labels_omit(struct labels *, const struct xml_node *, const char *what);
/* Warns that a feature is not modelled, and records that omission. */
void labels_unmodelled(struct labels *, const struct xml_node *, const char *what);

/* The first value of an element that is not empty: in <text>, in <value>, in the attribute
 * `value`, or its bare text. Otherwise "". */
struct pnml_label labels_value(const struct xml_node *);
/* TAPAAL writes the age interval of an arc where others have its weight. */
bool labels_is_interval(const char *text);
/* PIPE writes tokens as a list of classes and counts, such as "Default,1,Red,2". Records the
 * classes with a non-zero count as colours. */
void labels_note_colours(struct labels *, const char *text);
/* The label of an element in the spelling of this row. */
struct pnml_label labels_spelled(const struct xml_node *, const struct dialect *row);
/* The first non-empty label of an element with this meaning, in the order of the dialect
 * table. */
struct pnml_label labels_find(const struct xml_node *, unsigned where, enum dialect_meaning);
/* The label's value, from 0 to INT32_MAX; `fallback` if it has none, or after an error. */
uint32_t labels_number(struct labels *, struct pnml_label, uint32_t fallback);
/* Adds a number of tokens, a list such as "Default,1,Red,2", or <token> elements with either,
 * to an empty sum over `sort`. */
void labels_tokens(struct labels *, struct pnml_label, uint32_t fallback,
                   const struct symmetric_sort *sort, struct symmetric_sum *);
/* The priority of a transition, as in net/net.h. */
uint32_t labels_priority(struct labels *, const struct xml_node *transition);

#endif
