/* symmetry_info.h - the part of `cairn info` that shows which symmetry each search will use. */
#ifndef CAIRN_CLI_INFO_SYMMETRY_INFO_H
#define CAIRN_CLI_INFO_SYMMETRY_INFO_H

#include "driver/load/loader.h"
#include "report/format/json.h"

struct symmetry_info {
  /* The model with the reductions of the plan. It is freed with the original. */
  struct loaded copy;
  const struct ts_group *safety; /* a group or an obstacle; NULL if the model is not analysed */
  const struct ts_group **of_claim;
  const struct claim *claim;
  uint32_t n_claims;
};

/* Analyses a parsed model. False after a failure, which is printed and recorded in the model.
 */
bool symmetry_info_analyse(struct symmetry_info *, struct loaded *);
/* Prints the group of the safety search, and those of the claims that differ from it. */
void symmetry_info_print(const struct symmetry_info *);
/* Writes the keys "symmetry" and "claim_symmetry". */
void symmetry_info_json(const struct symmetry_info *, struct json *);

#endif
