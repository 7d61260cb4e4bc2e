/* symmetry_info.h - the part of `cairn info` that shows a model's symmetry. */
#ifndef CAIRN_CLI_INFO_SYMMETRY_INFO_H
#define CAIRN_CLI_INFO_SYMMETRY_INFO_H

#include "driver/load/loader.h"

#include "report/format/json.h"

struct symmetry_info {
  struct loaded copy;           /* of the model, with the reductions of the plan */
  const struct ts_shape *shape; /* of the copy; NULL if the model is not compiled */
};

/* Analyses a parsed model. False after a failure, which is printed and recorded in the model.
 */
bool symmetry_info_analyse(struct symmetry_info *, struct loaded *);
/* Prints the group of the safety search, and those of the claims that differ from it. */
void symmetry_info_print(const struct symmetry_info *);
/* Writes the keys "symmetry" and "claim_symmetry". */
void symmetry_info_json(const struct symmetry_info *, struct json *);

#endif
