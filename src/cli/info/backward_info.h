/* backward_info.h - `cairn info --backward`: how each action of a model is reversed to compute
 * predecessors. */
#ifndef CAIRN_CLI_INFO_BACKWARD_INFO_H
#define CAIRN_CLI_INFO_BACKWARD_INFO_H

#include "driver/load/loader.h"

#include "ir/backward/predecessors.h"

#include "report/format/json.h"

struct backward_info {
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
void backward_info_analyse(struct backward_info *, struct loaded *, const struct ir_actions *,
                           const struct ts_shape *, struct ts_shape *laid_out);
void backward_info_print(const struct backward_info *);
void backward_info_print_action(const struct backward_info *, uint32_t action);
void backward_info_json(const struct backward_info *, struct json *);
void backward_info_json_action(const struct backward_info *, struct json *, uint32_t action);

#endif
