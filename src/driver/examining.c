/* examining.c - the fifth stage: the searches that follow the verdict (examine/examine.h). See
 * state.h.
 *
 * They add to the report. A verdict changes only if one of their audits fails.
 */
#include "driver/state.h"

#include "driver/schedule/schedule.h"

/* A failed audit in these tests withdraws proofs, and with them the findings about them. */
static void test_vacuity(struct driver *d) {
  schedule_test_vacuity(&d->scheduler);
  if (d->job.audit.has_withdrawn) {
    d->vacuity.n = 0;
    driver_summarise(d);
    driver_record_costs(d);
  }
  d->outcome->vacuity = d->vacuity;
}

static void answer_questions(struct driver *d, const struct outcome_parts *parts) {
  const struct ts_shape *shape = d->loaded.ts->shape;
  d->outcome->values = d->values.set;
  d->outcome->n_values = d->values.n;
  for (uint32_t i = 0; i < d->summary.n_answers && parts != NULL; i++) {
    struct outcome_claim *answer = &d->summary.answer[i];
    for (uint32_t k = 0; k < shape->n_claims && answer->verdict == OUTCOME_VIOLATED; k++)
      if (answer->name == shape->claim[k].name)
        answer->parts = parts[k];
  }
}

void driver_examine(struct driver *d) {
  if (d->summary.shown == NULL)
    return;
  value_sets_search(&d->values, &d->sets, false);
  hidden_cuts_search(&d->sets);
  const struct outcome_parts *parts = conjuncts_examine(&d->sets);
  progress_end(&d->job.reporter.line);
  driver_record_costs(d);
  test_vacuity(d);
  answer_questions(d, parts);
}
