/* attempt.c - one search for one task, and what came of it. See attempt.h. */
#include "driver/attempt.h"

#include "driver/judge.h"
#include "driver/queries.h"

#include "base/clock.h"
#include "search/frontier/frontier.h"
#include "ts/product/product.h"

/* ---- before the search ----------------------------------------------------------------- */

/* Of a product the event may be one of the claim alone. */
static bool survey(void *visitor, const struct search_visited *visited) {
  struct attempt *a = visitor;
  if (a->system.product != NULL) {
    net_survey_state(&a->net, ts_product_system(visited->state));
    return true;
  }
  if (visited->from == STORE_NONE)
    net_survey_state(&a->net, visited->state);
  else
    net_survey_event(&a->net, visited->state, visited->by.action, visited->from);
  return a->plan->queries.n == 0 || net_queries_visit(&a->plan->queries, visited->state);
}

static void set_options(struct attempt *a) {
  const struct option_value *v = a->plan->o->value;
  const struct net_model *net = loaded_net(a->variant->loaded);
  struct search_options *search = &a->search;
  search->deadlock_is_error = (v[OPTION_PROPERTY].number & OPTIONS_DEADLOCK) != 0 ||
                              (a->system.ts->shape->deadlock_is_error &&
                               !v[OPTION_NO_DEADLOCK].given && !a->task->is_implied);
  a->outcome.ends_are_errors = search->deadlock_is_error;
  search->keep_going = v[OPTION_KEEP_GOING].given;
  search->parents = !v[OPTION_NO_PARENTS].given;
  search->limit.states = v[OPTION_MAX_STATES].number;
  search->limit.depth = v[OPTION_MAX_DEPTH].number;
  if (net != NULL) {
    net_survey_begin(&a->net, net);
    search->visit = survey;
    search->visitor = a;
  }
  if (a->plan->queries.n > 0 && a->system.product == NULL) {
    search->keep_going = true;
    search->deadlock_is_error = search->parents = false;
  }
}

bool attempt_open(struct attempt *a, const char **refusal) {
  struct loaded *l = a->variant->loaded;
  const struct claim *claim = plan_claim(a->plan, a->task, l);
  *refusal = system_open(&a->system, l, claim);
  if (*refusal != NULL || !system_wrap(&a->system, l))
    return false;
  a->outcome.order =
      a->plan->o->value[OPTION_ORDER].given ? a->plan->order : a->search.order.kind->name;
  a->outcome.is_partial = !plan_covers(claim, &a->search);
  a->outcome.shape = a->system.base->shape;
  a->outcome.system = l->ts->shape;
  a->result = (struct search_result){.budget = l->budget};
  set_options(a);
  *refusal = methods_measure(&a->plan->methods, a->plan->o, l, a->system.ts, &a->search);
  return *refusal == NULL;
}

/* ---- the search -------------------------------------------------------------------- */

/* Of two results the one to report: an error, else the one with more states. */
static bool tells_more(const struct search_result *a, const struct search_result *b) {
  bool error = a->error.kind != SEARCH_NO_ERROR, other = b->error.kind != SEARCH_NO_ERROR;
  return error != other ? error : a->figures.stored > b->figures.stored;
}

/* Where the user leaves the bits of bitstate hashing open, the first run shows how many states
 * there are about, and so how many bits are best for the runs after it. */
static void choose_bits(struct search_options *search, const struct search_result *first) {
  const struct store_usage *store = &first->figures.memory.store;
  bool chosen = first->store == search->store.kind; /* not one that states moved to */
  chosen &= first->limit != SEARCH_PLACES;          /* nor one that does not count */
  if (chosen && search->store.parameter == 0 && store->set_bits > 0)
    search->store.parameter = store_best_bits(store->table_bits, first->figures.stored);
}

static bool search_once(struct attempt *a, bool is_tentative, struct search_result *result) {
  struct budget *budget = a->variant->loaded->budget;
  if (!is_tentative)
    return pilot_search(&a->plan->methods.pilot, a->system.ts, &a->search, budget, result);
  search_run_once(a->system.ts, &a->search, budget, result);
  return result->limit != SEARCH_PLACES;
}

/* All runs, each with its own hash function, until one finds an error, or misses nothing. */
bool attempt_search(struct attempt *a, bool is_tentative) {
  const uint32_t n_runs = (uint32_t)a->plan->o->value[OPTION_RUNS].number;
  struct outcome_run *run = ARENA_ARRAY(a->plan->loaded->arena, n_runs, struct outcome_run);
  const uint64_t seed = a->search.seed;
  const double seconds = a->search.limit.seconds, began = clock_now();
  bool counts = true, last = false;
  for (uint32_t i = 0; i < n_runs && !last; i++) {
    struct search_result result;
    a->search.seed = seed + i;
    counts = search_once(a, is_tentative, &result);
    run[i] = (struct outcome_run){.seed = a->search.seed,
                                  .stored = result.figures.stored,
                                  .wrong_matches = result.figures.expected_wrong_matches,
                                  .complete = result.limit == SEARCH_NO_LIMIT};
    a->outcome.n_runs = i + 1;
    last = result.error.kind != SEARCH_NO_ERROR || result.limit == SEARCH_INTERRUPTED ||
           !counts || result.guarantee == SEARCH_EXACT;
    if (seconds > 0) {
      a->search.limit.seconds = began + seconds - clock_now();
      last |= a->search.limit.seconds <= 0;
    }
    choose_bits(&a->search, &result);
    struct search_result worse = result;
    if (i == 0 || !counts || tells_more(&result, &a->result)) {
      worse = a->result;
      a->result = result;
    }
    if (i > 0)
      search_result_free(&worse);
  }
  a->search.limit.seconds = seconds;
  a->outcome.run = run;
  a->is_searched = true;
  return counts;
}

/* ---- after it ---------------------------------------------------------------------- */

void attempt_judge(struct attempt *a) {
  struct outcome *outcome = &a->outcome;
  struct plan *plan = a->plan;
  const struct loaded *l = a->variant->loaded;
  outcome->result = &a->result;
  outcome->search = &a->search;
  a->search.fairness = plan->search.fairness; /* what holds on all runs holds on these */
  if (l->model != NULL) {
    a->n_merged = l->model->n_merged;
    a->n_cleared = l->model->n_cleared;
    outcome->merged = l->reductions & IR_MERGE ? &a->n_merged : NULL;
    outcome->cleared = l->reductions & IR_DEAD ? &a->n_cleared : NULL;
  }
  if (a->net.model != NULL && !a->result.figures.choice.is_used) { /* all markings were seen */
    a->marking = (struct outcome_marking){a->net.most, a->net.most_in_place};
    outcome->marking = &a->marking;
  }
  outcome->reason = judge_endless(l, outcome);
  if (outcome->reason == NULL)
    outcome->reason = judge_fairness(l, a->system.base, outcome);
  system_judge(&a->system, plan->o, &outcome->reason);
  system_unwrap(&a->system);
  if (a->result.verdict == SEARCH_VERIFIED && outcome->reason == NULL)
    outcome->reason = plan_omission(plan);
  queries_answer(&plan->queries, l, outcome);
  if (plan->queries.n == 0)
    outcome_judge(outcome);
  else /* once all searches have been made */
    outcome->verdict = outcome->reason == NULL ? OUTCOME_VERIFIED : OUTCOME_INCONCLUSIVE;
}

struct loaded *attempt_shown(const struct attempt *a) {
  return (a->unreduced != NULL ? a->unreduced : a->variant)->loaded;
}

bool attempt_has_trail(const struct attempt *a) {
  return a->outcome.verdict == OUTCOME_VIOLATED && a->result.error.kind != SEARCH_NO_ERROR &&
         a->result.error.trail.initial != TS_NONE;
}

void attempt_close(struct attempt *a, struct variants *variants) {
  if (a->is_searched)
    search_result_free(&a->result);
  system_close(&a->system);
  variants_release(variants, a->unreduced);
  variants_release(variants, a->variant);
}
