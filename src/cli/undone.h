/* undone.h - `cairn info --backward`: how each action of a model is reversed to compute
 * predecessors. */
#ifndef CAIRN_CLI_UNDONE_H
#define CAIRN_CLI_UNDONE_H

#include "driver/load/loader.h"

#include "ir/backward/predecessors.h"

#include "report/format/json.h"

struct undone {
  /* --backward was given; all actions are reversed exactly, without a table */
  bool is_requested, all_exact;
  bool has_claims;        /* predecessors are available only while no claim is checked */
  const char *why_not;    /* why predecessors cannot be computed, or NULL */
  struct undo *undo;      /* how each action is reversed; NULL if the model is not compiled */
  uint32_t n_compiled, n; /* actions handled by compiled code, and all actions */
};

/* Analyses the model. Without --backward it does nothing, and the functions below print
 * nothing. `laid_out` is the shape, writable; it and the actions are NULL if the model is not
 * compiled. */
void undone_analyse(struct undone *, struct loaded *, const struct ir_actions *,
                    const struct ts_shape *, struct ts_shape *laid_out);
void undone_print(const struct undone *);
void undone_print_action(const struct undone *, uint32_t action);
void undone_json(const struct undone *, struct json *);
void undone_json_action(const struct undone *, struct json *, uint32_t action);

#endif
