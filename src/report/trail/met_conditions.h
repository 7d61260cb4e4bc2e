/* met_conditions.h - how the cycle of a lasso meets the fairness that the model states. */
#ifndef CAIRN_REPORT_MET_CONDITIONS_H
#define CAIRN_REPORT_MET_CONDITIONS_H

#include "report/trail/steps.h"

#include "base/arena.h"
#include "ts/fairness.h"

struct met_condition {
  uint32_t taken;    /* the first step that takes it, if possible with an effect; or 0 */
  bool has_effect;   /* that step changes the state */
  uint32_t enabled;  /* the number of the cycle's states that enable it */
  uint32_t disabled; /* the first step before which it is disabled, or 0 */
  uint32_t counted;  /* the last step before which it is enabled */
};

struct met_conditions {
  const struct ts_fair_condition *condition;
  struct met_condition *at; /* by condition */
  uint32_t n;
};

/* Empty unless the system is a product that assumes stated fairness. The arena jumps to its
 * guard if memory runs out. */
struct met_conditions met_conditions_list(const struct ts *, struct arena *);
/* For each step of the cycle: note its movers, those of all events before it, and its end. */
void met_conditions_take(struct met_conditions *, const struct ts_mover *, uint32_t step,
                         bool has_effect);
void met_conditions_enable(struct met_conditions *, const struct ts_mover *, uint32_t step);
void met_conditions_end_step(struct met_conditions *, uint32_t step);

bool met_conditions_are_met(const struct met_conditions *);

void met_conditions_print(const struct met_conditions *, const struct steps *);
/* Writes the array "conditions", unless there are none. */
void met_conditions_write_json(const struct met_conditions *, struct json *);
/* Writes the members that describe a condition into the open object. */
void met_conditions_write_condition(const struct ts_fair_condition *, struct json *);

#endif
