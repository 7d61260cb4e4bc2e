/* symmetry.h - the group of symmetry reduction, or its obstacle, as text and as JSON. */
#ifndef CAIRN_REPORT_SYMMETRY_H
#define CAIRN_REPORT_SYMMETRY_H

#include "report/format/json.h"

#include "ts/symmetry.h"

/* True if there is a group, and it is used. NULL is allowed. */
static inline bool symmetry_is_applied(const struct ts_group *g) {
  return g != NULL && g->n_classes > 0;
}

/* "permutations of P[0] to P[3] (24 renamings)", or "none, because ... at FILE:LINE". */
void symmetry_print(const struct ts_group *, FILE *);
/* "... at FILE:LINE" */
void symmetry_print_obstacle(const struct ts_obstacle *, FILE *);
/* Writes the key "symmetry". The group is NULL if none was looked for. */
void symmetry_write(const struct ts_group *, struct json *);

#endif
