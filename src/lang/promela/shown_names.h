/* shown_names.h - the globals that a specification declares with `show`, and their values in a
 * model. All functions need models whose syntax trees have not been freed. */
#ifndef CAIRN_LANG_PROMELA_SHOWN_NAMES_H
#define CAIRN_LANG_PROMELA_SHOWN_NAMES_H

#include "ir/ir.h"

#include "base/diag.h"

struct shown_name {
  const char *name;
  struct span span;
  uint32_t n_dimensions, length;
  const uint32_t *extent;
  bool is_mtype;
};

struct shown_names {
  struct shown_name *at;
  uint32_t n, capacity;
  uint32_t n_elements; /* of all names together */
};

/* One element of a shown name, in a model. */
struct shown_element {
  const char *text;           /* "site[2]" */
  const struct ir_type *type; /* has the names of its values; NULL: it is a number */
};

/* Lists the names, in the specification's arena. False after errors. */
bool shown_names_list(struct ir_model *specification, struct diag *, struct shown_names *);

/* Makes all elements shown values of the model (ir_add_shown()), and returns them. The model
 * defines each name as a global or as a `let`. NULL after errors. */
const struct shown_element *shown_names_add(struct ir_model *, struct diag *,
                                            const struct shown_names *);

/* False after refusing a print in `initially`, which no step would observe. */
bool shown_names_check_prints(struct ir_model *, struct diag *);

/* The globals that the specification does not show, although the model defines them too. */
struct ir_names shown_names_hidden(struct ir_model *specification, struct ir_model *);

/* Warns of the macros that the two define differently. */
void shown_names_compare_macros(struct ir_model *specification, struct ir_model *,
                                struct diag *);

#endif
