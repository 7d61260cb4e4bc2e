/* renamings.h - the part of `cairn info` that shows a model's symmetry. */
#ifndef CAIRN_CLI_RENAMINGS_H
#define CAIRN_CLI_RENAMINGS_H

#include "driver/load/loader.h"

#include "report/format/json.h"

struct renamings {
  struct loaded copy;           /* of the model, with the reductions of the plan */
  const struct ts_shape *shape; /* of the copy; NULL if the model is not compiled */
};

/* Analyses a parsed model. False after a failure, which is printed and recorded in the model.
 */
bool renamings_analyse(struct renamings *, struct loaded *);
/* Prints the group of the safety search, and those of the claims that differ from it. */
void renamings_print(const struct renamings *);
/* Writes the keys "symmetry" and "claim_symmetry". */
void renamings_json(const struct renamings *, struct json *);

#endif
