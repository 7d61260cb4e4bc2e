/* conjuncts.c - says why a conjunction is not reachable. See examine.h. */
#include "driver/examine/examine.h"

#include "lang/goal_parts.h"
#include "ts/weak.h"

struct finder {
  struct arena *arena;
  struct outcome_parts *parts; /* by claim */
  bool *asks;                  /* by claim */
  uint32_t *n_unmet;           /* by claim: parts that are not known to hold in a state */
};

static bool is_wanted(void *finder, const struct claim_condition *c) {
  const struct finder *f = finder;
  f->n_unmet[c->subject]++;
  return f->asks[c->subject];
}

static void meet(void *finder, const struct claim *claim) {
  ((struct finder *)finder)->n_unmet[claim->condition->subject]--;
}

static void report(void *finder, const struct claim *claim) {
  const struct finder *f = finder;
  struct outcome_parts *parts = &f->parts[claim->condition->subject];
  *ARENA_PUSH(f->arena, &parts->never) =
      arena_printf(f->arena, "%s", claim->condition->finding);
}

static bool is_unreachable_conjunction(struct arena *arena, const struct job_task *task,
                                       const struct ir_model *m) {
  return task->is_done && outcome_is_unreachable(&task->attempt->outcome) &&
         goal_parts_exist(arena, m, &m->claims.at[task->attempt->task->claim]);
}

/* Under fairness, a formula may also fail because no fair run passes through such a state. */
static bool rules_out_states(const struct plan *plan, const struct claim *claim) {
  return claim->goal != NULL ||
         (!claim->assumes_fairness && plan->search.fairness == SEARCH_UNFAIR);
}

const struct outcome_parts *conjuncts_examine(const struct job_sets *sets) {
  const struct plan *plan = sets->plan;
  const struct ir_model *m = plan->loaded->model;
  if (m == NULL || !plan->config->properties.goals.is_given ||
      plan->config->properties.skips_vacuity)
    return NULL;
  struct arena *arena = plan->loaded->arena;
  struct finder f = {arena, ARENA_ARRAY(arena, m->claims.n, struct outcome_parts),
                     ARENA_ARRAY(arena, m->claims.n, bool),
                     ARENA_ARRAY(arena, m->claims.n, uint32_t)};
  const struct conditions_client client = {.context = &f,
                                           .listing = LANGUAGE_PARTS,
                                           .is_wanted = is_wanted,
                                           .report = report,
                                           .meet = meet};
  bool asks = false;
  for (uint32_t i = 0; i < plan->n_tasks; i++)
    if (is_unreachable_conjunction(arena, &sets->tasks->at[i], m))
      asks = f.asks[plan->task[i].claim] = true;
  if (!asks ||
      !conditions_test(sets, &(struct outcome_vacuity){0}, 2 * sets->costs->cost, &client))
    return NULL;
  for (uint32_t i = 0; i < m->claims.n; i++)
    f.parts[i].each_holds = f.asks[i] && f.n_unmet[i] == 0 &&
                            rules_out_states(plan, &m->claims.at[i]) &&
                            (m->weak == NULL || !m->weak->adds_runs);
  return f.parts;
}
