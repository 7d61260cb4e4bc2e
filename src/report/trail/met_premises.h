/* met_premises.h - how the cycle of a lasso meets the fairness premises of its formula. */
#ifndef CAIRN_REPORT_MET_PREMISES_H
#define CAIRN_REPORT_MET_PREMISES_H

#include "report/trail/steps.h"

#include "base/arena.h"

struct met_premise {
  const struct claim *premise;
  const char *trigger, *response; /* the trigger is NULL for `[] <> response` */
  uint32_t step; /* the first after which the response holds; 0: the trigger never does */
};

struct met_premises {
  struct met_premise *at;
  uint32_t n;
};

/* Lists the assumed premises of a product's claim, without steps. The arena jumps to its guard
 * if memory runs out. */
struct met_premises met_premises_list(const struct ts *, struct arena *);
/* Notes the responses in the state after a step of the cycle. */
void met_premises_note(struct met_premises *, const struct ts *, const struct search_walk *);

void met_premises_print(const struct met_premises *, const struct steps *);
/* Writes the array "premises", unless there are none. */
void met_premises_write_json(const struct met_premises *, struct json *);

#endif
