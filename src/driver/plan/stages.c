/* stages.c - the automatic plan, in which Cairn chooses the search methods itself. See
 * stages.h.
 *
 * A task begins with its first search. If that is cut short, the main search starts again with
 * every sound reduction. See src/driver/README.md.
 *
 * Partial order reduction gains less under weak fairness, and is unsound under strong fairness.
 * But a property that holds on all runs holds on the fair ones, so the reduced search ignores
 * fairness until it finds a cycle. Likewise, it replaces a claim that may count steps by its
 * stutter closure (ts/claim.h) until it finds an error. Stated fairness gets no such pass:
 * without its conditions a run could stop anywhere, which violates almost every formula.
 */
#include "driver/plan/stages.h"

#include "driver/load/applicable.h"
#include "driver/methods/reductions.h"
#include "driver/refine/refinement.h"

#include "search/engine.h"
#include "search/frontier/frontier.h"
#include "ts/memory.h"
#include "ts/stepper.h"

#include <string.h>

/* True if the plan is the default for this model, as long as no option names a method. Models
 * other than Promela need an explicit property. */
static bool is_default(const struct loaded *l) {
  const struct config *c = &l->config;
  if ((c->properties.needs_components || c->properties.queries.is_given) &&
      c->output.checkpoint != NULL)
    return false;
  return strcmp(l->language->name, "promela") == 0 ||
         ((loaded_is_compiled(l) || loaded_net(l) != NULL) && c->plan.names_property);
}

/* Each stage would write the trails again that embedded C requests. */
bool stages_apply(const struct loaded *l) {
  const struct config_plan *asked = &l->config.plan;
  return ts_trail_requests(l->ts) == NULL && !asked->is_manual &&
         (asked->is_demanded || is_default(l));
}

const char *stages_displaced_by(const struct loaded *l) {
  return ts_trail_requests(l->ts) == NULL && is_default(l) ? l->config.plan.displaced_by : NULL;
}

bool stages_may_use_sets(const struct plan *p) {
  const struct ts_stepper *stepper = p->loaded->ts->stepper;
  return p->config->plan.may_use_sets && plan_chooses_methods(p) && stepper != NULL &&
         stepper->obstacle == NULL;
}

/* ---- reductions ---- */

static struct plan_obstacle obstacle_of(const struct loaded *l, enum model_feature feature) {
  const struct ts_exclusion *row = &ts_exclusions[feature];
  const struct span span =
      l->model != NULL ? ir_feature_span(l->model, feature) : (struct span){0};
  struct plan_obstacle found = {.reductions = row->excluded | row->avoided,
                                .cause = row->cause};
  if (span.source != NULL)
    found.place = ir_position(span);
  return found;
}

/* The first feature that keeps the plan from reducing steps. The analysis of symmetry names its
 * own obstacles. */
static struct plan_obstacle model_obstacle(const struct loaded *l, bool is_fair) {
  uint32_t features = applicable_features(l);
  if (is_fair && (features >> FEATURE_STATUS & 1))
    features |= 1u << FEATURE_FAIR_STATUS;
  for (enum model_feature f = 0; f < MODEL_FEATURES; f++)
    if ((features >> f & 1) && (obstacle_of(l, f).reductions & (REDUCE_POR | REDUCE_MERGE)))
      return obstacle_of(l, f);
  return (struct plan_obstacle){0};
}

static struct plan_obstacle counting_obstacle(const struct claim *claim) {
  const struct ts_exclusion *row = &ts_exclusions[FEATURE_COUNTING_CLAIM];
  const bool is_ltl = strncmp(claim->description, "ltl ", 4) == 0;
  return (struct plan_obstacle){row->excluded, is_ltl ? "X in" : row->cause, claim->description,
                                claim->position};
}

/* The closure accepts every run that differs from an accepted one only in repeated states, so
 * it cannot count steps. It needs cycle detection, since it can turn the claim's other errors
 * into cycles. */
bool stages_may_use_closure(const struct plan *p, const struct plan_task *task) {
  const struct claim *claim = plan_claim(p, task);
  return claim != NULL && claim->closure != NULL && !p->config->limits.keeps_going &&
         !(claim->has_cycles && p->mode.skips_cycles);
}

unsigned stages_unfit_for_refinement(const struct plan *p) {
  return refinement_shows_values(p->loaded->refinement) ? REDUCE_POR : 0u;
}

/* What --reduce auto would choose for the task without fairness. */
static struct stages_reductions unfair_reductions(const struct plan *p,
                                                  const struct plan_task *task) {
  const struct loaded *l = p->loaded;
  struct loaded chosen = {.o = l->o, .config = l->config, .how = l->how, .checked = l->checked};
  struct search_options search = plan_methods(p, task, 0);
  struct rules_case judged = plan_case(p, task, &search);
  judged.asked &= stages_may_use_closure(p, task) ? ~(unsigned)RULES_COUNTS : ~0u;
  search.fairness = SEARCH_UNFAIR;
  search.reduce.kind = reductions_automatic();
  reductions_choose(&chosen, &search, &judged);
  const bool has_statements = (l->language->supports & LANGUAGE_STATEMENTS) != 0;
  return (struct stages_reductions){.of_model = has_statements ? chosen.reductions : 0,
                                    .kind = search.reduce.kind};
}

/* Those that --reduce auto would choose without fairness, minus those that the model or the
 * claim rules out. The exact ones keep the fairness and the claim itself. */
struct stages_reductions stages_reductions(const struct plan *p, const struct plan_task *task) {
  const struct loaded *l = p->loaded;
  const struct claim *claim = plan_claim(p, task);
  if (p->config->methods.reductions.is_given)
    return (struct stages_reductions){0};
  const bool is_fair = plan_needs_fairness(p, task);
  const bool reduces_fairly = p->search.fairness == SEARCH_WEAK && !loaded_keeps_basic(l);
  const bool counts = claim != NULL && !claim->stutter_invariant;
  struct stages_reductions found = unfair_reductions(p, task);
  if (task->query == NULL) /* a slice may be small enough, even if the net is not */
    found.obstacle = model_obstacle(l, is_fair);
  const bool is_stated = claim != NULL && claim->assumes_fairness;
  if (is_stated && !(found.obstacle.reductions & REDUCE_POR))
    found.obstacle =
        (struct plan_obstacle){found.obstacle.reductions | REDUCE_POR, "stated fairness", NULL,
                               ir_position(l->model->first_fairness)};
  if (plan_is_refinement(p, task)) {
    found.obstacle.cause = found.obstacle.reductions != 0 ? found.obstacle.cause : "--refines";
    found.obstacle.reductions |= stages_unfit_for_refinement(p);
  }
  const unsigned off = found.obstacle.reductions | (p->mode.omits_por ? REDUCE_POR : 0u);
  /* Unless all are ruled out, the other passes consult the table themselves. */
  found.of_model &= off == REDUCE_ALL ? 0 : ~(off & REDUCE_MERGE);
  found.kind = off & REDUCE_POR ? NULL : found.kind;
  found.exact_of_model =
      found.of_model & (counts ? ~ts_exclusions[FEATURE_COUNTING_CLAIM].excluded : ~0u);
  found.exact_kind = counts || (is_fair && !reduces_fairly) ? NULL : found.kind;
  found.uses_closure = found.kind != NULL && stages_may_use_closure(p, task);
  if (counts && !found.uses_closure) {
    found.of_model = found.exact_of_model;
    found.kind = NULL;
  }
  /* There is only one restart, so a closure keeps the fairness if it can. */
  found.drops_fairness =
      is_fair && found.kind != NULL && !(found.uses_closure && reduces_fairly);
  if (counts && !(off & REDUCE_POR))
    found.obstacle = counting_obstacle(claim);
  else if (is_fair && !reduces_fairly && !(off & REDUCE_POR))
    found.obstacle = (struct plan_obstacle){.reductions = REDUCE_POR, .cause = "--fairness"};
  if (!(l->language->supports & LANGUAGE_STATEMENTS))
    found.obstacle.reductions &= REDUCE_POR;
  return found;
}

void stages_put_cycles_on_disk(struct search_options *search) {
  search->engine = engine_by_name("owcty");
  search->order.kind = methods_order(search->engine);
}

/* ---- probes ---- */

/* A probe looks for an error, so it is of no use to a search that needs all states. */
bool stages_may_probe(const struct plan *p, const struct plan_task *task) {
  if (p->queries.n > 0)
    return plan_may_reduce_net(p) && !plan_is_for_queries(p, task);
  return plan_chooses_methods(p) && !p->config->properties.needs_components;
}

/* Partial order reduction can follow one process for as long as its states are new, and so bury
 * an error of another. Random probes therefore do without it. */
void stages_make_probe(struct search_options *search, enum search_siblings siblings,
                       uint64_t n) {
  if (search->engine != NULL && (search->engine->needs & ENGINE_AFTER)) /* that needs levels */
    search->engine = engine_by_name("scc");
  search->order.kind = frontier_by_name("dfs");
  search->order.siblings = siblings;
  if (search->order.siblings == SEARCH_SHUFFLED)
    search->reduce.kind = NULL;
  if (store_defers(search->store.kind))
    search->store.kind = store_kinds[0];
  search->store.encodes = search->store.migrates;
  search->store.migrates = false;
  search->store.migrate_after = 0;
  search->seed += n;
  search->shortens = true;
}
