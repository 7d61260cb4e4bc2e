/* plan.c - which searches answer a request, and with which methods. See plan.h.
 *
 * Without --claim and --property, everything that the model specifies is checked: its safety
 * properties, then each of its claims, then its accept labels.
 *
 * A claim stops following runs that cannot violate it, so its search may miss safety errors.
 * With --ltl, --invariant or --property no-overflow a safety search is therefore implied.
 */
#include "driver/plan/plan.h"
#include "driver/load/claim_names.h"
#include "driver/load/loader.h"
#include "driver/methods/reductions.h"
#include "driver/refine/refinement.h"

#include "base/bits.h"
#include "net/decide/samples.h"
#include "search/cycles/fairness.h"
#include "search/engine.h"
#include "search/frontier/frontier.h"
#include "ts/memory.h"
#include "ts/stepper.h"

#include <string.h>

/* The liveness properties that --property names; 0 if there are none. */
static uint64_t requested_liveness(const struct config *config) {
  return config->properties.named & (OPTIONS_ACCEPTANCE | OPTIONS_PROGRESS);
}

/* True if the claim is to be checked. Formulas from the command line always are. The model's
 * claims are too, unless --claim selects others or --property excludes them. */
static bool is_chosen(const struct config *config, const struct claim *claim) {
  const uint64_t runs = requested_liveness(config);
  const bool named = config->properties.claims.is_given;
  if (claim->kind == CLAIM_ACCEPTANCE)
    return (runs & OPTIONS_ACCEPTANCE) != 0 || config->properties.implies_labels;
  if (claim->kind == CLAIM_PROGRESS)
    return (runs & OPTIONS_PROGRESS) != 0 || config->properties.implies_labels;
  if (claim->is_requested)
    return true;
  if (named)
    return claim_names_given(config->properties.claims, claim);
  return config->properties.named == 0 || (runs & OPTIONS_ACCEPTANCE) != 0;
}

/* True if the command asks for the safety search, by name or by default. */
static bool requests_safety(const struct plan *p, uint32_t n_claims) {
  const uint64_t property = p->config->properties.named;
  const bool states = (property & ~(uint64_t)(OPTIONS_ACCEPTANCE | OPTIONS_PROGRESS)) != 0;
  if (p->queries.n > 0)
    return p->queries.known->n_open > 0 || n_claims == 0;
  if (n_claims == 0 || states)
    return true;
  return p->config->properties.named == 0 && !p->config->properties.claims.is_given &&
         !p->config->properties.formulas.is_given;
}

/* Refuses a liveness --property that would hold vacuously because the model has nothing for it.
 * Returns the message, or NULL. Promela accepts it beside another property. */
static const char *refuse_vacuous(const struct plan *p, uint32_t n_claims) {
  const uint64_t runs = requested_liveness(p->config);
  const struct ts_shape *shape = p->loaded->ts->shape;
  bool progress = false;
  for (uint32_t i = 0; i < shape->n_claims; i++)
    progress |= shape->claim[i].kind == CLAIM_PROGRESS;
  if ((runs & OPTIONS_PROGRESS) && !progress)
    return "--property progress is about labels, which only Promela has: use --ltl";
  if ((runs & OPTIONS_ACCEPTANCE) && n_claims == 0 && shape->n_unchecked == 0 &&
      strcmp(p->loaded->language->name, "promela") != 0)
    return "--property acceptance: the model has no property process and no accepting state: "
           "use "
           "--ltl";
  if (p->config->properties.named == OPTIONS_ACCEPTANCE && n_claims == 0 &&
      shape->n_unchecked == 0 && !p->loaded->model->has_accept_label &&
      !p->loaded->how.is_tolerant)
    return "--property acceptance: the model has no claim and no label 'accept': use --ltl";
  return NULL;
}

/* ---- the methods of a task ---- */

/* The search algorithm for a claim's cycles; NULL if a plain reachability search suffices. */
static const struct engine *engine_of(const struct plan *p, const struct claim *claim,
                                      uint32_t partitions) {
  if (claim == NULL || !claim->has_cycles || p->mode.skips_cycles)
    return NULL;
  const bool is_fair = p->search.fairness != SEARCH_UNFAIR || claim_has_premises(claim);
  const bool has_threads = partitions > 0 && !p->config->methods.names_order;
  return methods_engine(p->config, &p->search,
                        is_fair       ? "scc"
                        : has_threads ? "owcty"
                                      : "ndfs");
}

/* The generalised Buchi form needs an engine that supports several acceptance marks, and enough
 * goals for them beside those of fairness. */
const struct claim *plan_claim_for(const struct plan *p, const struct plan_task *task,
                                   const struct loaded *l, const struct engine *engine) {
  if (task->claim == TS_NONE || plan_is_refinement(p, task))
    return NULL;
  const struct claim *claim = &l->ts->shape->claim[task->claim];
  const bool fair = p->search.fairness != SEARCH_UNFAIR;
  if (claim->generalised == NULL || engine == NULL || (engine->needs & ENGINE_ONE_MARK) ||
      (fair && fair_processes(p->loaded->ts->shape) + claim->generalised->n_marks > FAIR_GOALS))
    return claim;
  struct claim *general = ARENA_NEW(p->loaded->arena, struct claim);
  *general = claim_generalised(claim);
  return general;
}

/* A fair cycle has one goal per process and one per acceptance mark. Returns a refusal if there
 * are too many, or NULL. Slots that are only in reserve are left to judge_fairness(). */
static const char *refuse_fairness(const struct plan *p, const struct claim *claim) {
  const uint32_t n = fair_processes(p->loaded->ts->shape), max = FAIR_GOALS - claim->n_marks;
  if (p->search.fairness == SEARCH_UNFAIR || !claim->has_cycles || n <= max ||
      ts_memory_is_unique(p->loaded->ts->memory))
    return NULL;
  return arena_printf(p->loaded->arena,
                      "--fairness is for at most %u processes, and the model has %u: leave it "
                      "out",
                      max, n);
}

/* True if the plan searches a bit store (a `sized` one) depth-first, and hence on one thread. A
 * table that fills up breadth-first hides all but the first levels. A depth limit, however,
 * needs levels, and `keeps_bfs` is set for a checkpoint of a release that searched
 * breadth-first. */
static bool forces_dfs(const struct plan *p) {
  const struct config *config = p->config;
  return p->is_automatic && p->search.store.kind->sized && !p->loaded->how.legacy.keeps_bfs &&
         p->ranks == NULL && !config->methods.names_order && !config->methods.no_parents &&
         config->limits.depth == 0;
}

/* Without --order, chooses an order that the engine supports. The runs of a swarm differ most
 * if they are depth-first. */
static const struct frontier_kind *order_of(const struct plan *p, const struct engine *engine) {
  if (p->config->methods.names_order)
    return p->search.order.kind;
  const bool varies =
      p->threads.is_swarm && !p->config->methods.no_parents && p->config->limits.depth == 0;
  const bool is_external =
      p->config->methods.prefers_dfs_for_c && ts_external(p->loaded->ts) != NULL;
  return engine == NULL && (varies || is_external || forces_dfs(p)) ? frontier_by_name("dfs")
                                                                    : methods_order(engine);
}

const struct claim *plan_claim(const struct plan *p, const struct plan_task *task) {
  return task->claim == TS_NONE ? NULL : &p->loaded->ts->shape->claim[task->claim];
}

bool plan_is_refinement(const struct plan *p, const struct plan_task *task) {
  return task->claim != TS_NONE && plan_claim(p, task)->kind == CLAIM_REFINEMENT;
}

bool plan_needs_fairness(const struct plan *p, const struct plan_task *task) {
  const struct claim *claim = plan_claim(p, task);
  return claim != NULL && claim->has_cycles && p->search.fairness != SEARCH_UNFAIR;
}

bool plan_has_pairs(const struct plan *p, const struct plan_task *task) {
  return task->claim != TS_NONE && claim_has_premises(plan_claim(p, task)) &&
         !p->mode.skips_cycles;
}

/* The implied task reports deadlocks only on request. */
bool plan_counts_deadlocks(const struct plan *p, const struct plan_task *task,
                           const struct ts_shape *shape) {
  const struct config *config = p->config;
  if (plan_is_refinement(p, task))
    return false;
  return (config->properties.named & OPTIONS_DEADLOCK) != 0 ||
         (shape->deadlock_is_error && !config->properties.no_deadlock && !task->is_implied);
}

/* Under the plan, rank 0 makes the searches that ranks cannot share. */
static bool stays_in_rank(const struct plan *p, const struct plan_task *task) {
  return p->ranks != NULL &&
         (p->config->plan.is_symbolic ||
          (p->is_automatic &&
           (plan_needs_components(p, task) || (p->methods.combination.asked & RULES_SERIAL))));
}

uint32_t plan_required_partitions(const struct plan *p, const struct plan_task *task) {
  const bool is_sequential = forces_dfs(p) || plan_has_pairs(p, task) ||
                             (p->is_automatic && plan_needs_fairness(p, task));
  if (is_sequential || stays_in_rank(p, task) || p->config->methods.runs > 1)
    return 0;
  return p->ranks != NULL ? p->ranks->n : p->config->cores.required;
}

struct rules_case plan_case(const struct plan *p, const struct plan_task *task,
                            const struct search_options *search) {
  const struct claim *claim = plan_claim(p, task);
  const bool follows_system = claim == NULL || claim->goal != NULL;
  const bool backward = follows_system && ts_code(p->loaded->ts)->predecessors != NULL;
  struct rules_case c = p->methods.combination;
  c.search = search;
  c.asked &= ~(unsigned)(RULES_COUNTS | RULES_MERGED | RULES_NO_PREDECESSORS |
                         RULES_COMPONENTS | RULES_FORMULAS | RULES_STATED);
  c.asked |=
      claim != NULL && (claim->assumes_fairness || claim->n_pairs > 0) ? RULES_STATED : 0u;
  c.asked |= loaded_keeps_basic(p->loaded) ? RULES_BASIC : 0u;
  c.asked |= plan_needs_components(p, task) ? RULES_COMPONENTS : 0u;
  c.asked |= plan_answers_queries(p, task) && task->query == NULL ? RULES_FORMULAS : 0u;
  c.asked |= p->loaded->reductions & REDUCE_MERGE ? RULES_MERGED : 0u;
  c.asked |= claim != NULL && !claim->stutter_invariant ? RULES_COUNTS : 0u;
  c.asked |= backward ? 0u : RULES_NO_PREDECESSORS;
  c.why_no_predecessors =
      backward || !follows_system ? NULL : loaded_why_no_predecessors(p->loaded);
  if (plan_is_refinement(p, task))
    c.why_no_predecessors = "they are not available with --refines";
  if (p->config->plan.is_symbolic)
    c.why_not_symbolic =
        p->loaded->ts->stepper != NULL ? p->loaded->ts->stepper->obstacle : "it has C code";
  return c;
}

/* --reduce auto takes partial order reduction if it is sound for the task and can have an
 * effect. It chooses for each search, so that a resumed one gets the same, whatever --threads
 * says then. */
struct search_options plan_methods(const struct plan *p, const struct plan_task *task,
                                   uint32_t partitions) {
  struct search_options search = p->search;
  const struct rules_case judged = plan_case(p, task, &search);
  search.parallel.partitions = partitions;
  search.parallel.threads = MIN_OF(partitions, p->threads.n);
  if (p->cluster != NULL) {
    search.parallel.ranks = partitions > 0 ? p->ranks : NULL;
    search.parallel.latency = p->cluster->latency;
    search.parallel.own_bytes = p->cluster->has_host ? p->cluster->memory : 0;
  }
  search.engine = plan_needs_components(p, task)
                      ? &engine_terminal
                      : engine_of(p, plan_claim(p, task), partitions);
  search.order.kind = order_of(p, search.engine);
  if (search.reduce.automatic && p->loaded->ts->shape->control == NULL)
    search.reduce.kind = NULL;
  else if (search.reduce.automatic)
    reductions_choose_kind(&search, &judged, p->methods.automatic);
  if (p->methods.chooses_chain)
    reductions_choose_chain(&search, &judged);
  return search;
}

/* The methods that the command requires, without automatic threads. */
static struct search_options required(const struct plan *p, const struct plan_task *task) {
  return plan_methods(p, task, plan_required_partitions(p, task));
}

/* Formats a rule's message for the first task that breaks it. */
static const char *rule_message(const struct plan *p, uint32_t rule) {
  char *sentence = arena_alloc(p->loaded->arena, METHODS_MESSAGE_SIZE);
  for (uint32_t i = p->n_tasks; i-- > 0;) {
    const struct search_options search = required(p, &p->task[i]);
    const struct rules_case judged = plan_case(p, &p->task[i], &search);
    if (rules[rule].broken(&judged))
      rules_print(&rules[rule], &judged, sentence, METHODS_MESSAGE_SIZE);
  }
  return sentence;
}

/* Checks all tasks against the rules for combining methods before any is searched. Returns the
 * refusal, or NULL. A rule about an option without effect (`is_idle`) counts only if every task
 * breaks it. */
static const char *refusal(const struct plan *p) {
  rules_set any = 0, all = ~(rules_set)0;
  for (uint32_t i = 0; i < p->n_tasks; i++) {
    const struct search_options search = required(p, &p->task[i]);
    const struct rules_case judged = plan_case(p, &p->task[i], &search);
    const rules_set broken = rules_all_broken(&judged);
    any |= broken;
    all &= broken;
  }
  for (uint32_t i = 0; rules[i].name != NULL; i++)
    if ((rules[i].is_idle ? all : any) >> i & 1)
      return rule_message(p, i);
  for (uint32_t i = 0; i < p->n_tasks; i++) {
    const struct claim *claim = plan_claim(p, &p->task[i]);
    const char *why = claim == NULL ? NULL : refuse_fairness(p, claim);
    if (why != NULL)
      return why;
  }
  return NULL;
}

/* Warns if a claim prevents the requested partial order reduction. */
static void warn_no_por(const struct plan *p) {
  for (uint32_t i = 0; i < p->n_tasks && (p->loaded->named & REDUCE_POR); i++) {
    const struct claim *claim = plan_claim(p, &p->task[i]);
    if (claim == NULL || p->loaded->ts->shape->control == NULL)
      continue;
    const bool counts = !claim->stutter_invariant &&
                        (!claim_counts_only_errors(claim) || p->config->limits.keeps_going);
    if (plan_is_refinement(p, &p->task[i]) && refinement_shows_values(p->loaded->refinement))
      fputs("warning: --reduce por leaves nothing out for refinement: it observes values\n",
            p->o->messages);
    else if (counts || claim->assumes_fairness)
      fprintf(p->o->messages, "warning: --reduce por leaves nothing out for %s: %s\n",
              claim->description,
              counts ? "it may count steps" : "the model states its fairness");
  }
}

/* Partial order reduction of a product preserves only what the claim accepts. */
bool plan_covers(const struct plan *p, const struct plan_task *task,
                 const struct search_options *search) {
  const struct claim *claim = plan_claim_for(p, task, p->loaded, search->engine);
  if (plan_is_refinement(p, task))
    return false;
  return claim == NULL ||
         (claim->question == NULL && claim_follows_all(claim) && search->reduce.kind == NULL);
}

static void note_unused_fairness(const struct plan *p) {
  for (uint32_t i = 0; i < p->n_tasks; i++)
    if (p->task[i].claim != TS_NONE && plan_claim(p, &p->task[i])->has_cycles)
      return;
  if (p->search.fairness != SEARCH_UNFAIR && !p->config->output.is_quiet)
    fputs("note: --fairness has no effect: no liveness property is checked\n", p->o->messages);
}

static void note_unused_threads(const struct plan *p) {
  if (forces_dfs(p) && !p->threads.is_swarm && p->config->cores.required > 0 &&
      !p->config->output.is_quiet)
    fputs("note: a bit store is searched depth-first, on one thread; --order bfs uses all\n",
          p->o->messages);
}

/* True if the model has an assertion or a step that may fail. Limits of Cairn do not count, nor
 * does fault no_slot_fault - 1, which only asks for more process slots. */
static bool may_be_unsafe(const struct loaded *l) {
  const struct ts_shape *shape = l->ts->shape;
  for (uint32_t i = 0; i < shape->n_faults && loaded_net(l) == NULL; i++)
    if (!shape->fault[i].is_limit && i + 1 != shape->no_slot_fault)
      return true;
  return shape->n_properties > 0;
}

/* True if the tasks so far, which are all for claims, may need a safety search after them.
 * Under the automatic plan, that depends on the stage in which they end. */
static bool implies_safety(struct plan *p) {
  if (p->beside_queries != NULL)
    return false;
  if (p->loaded->checked != 0) /* --check tests reductions on the system alone */
    return true;
  if (p->n_invariants == 0 && !may_be_unsafe(p->loaded))
    return false;
  const bool is_asked = p->n_invariants > 0 || p->config->properties.formulas.is_given ||
                        p->loaded->how.forbids_overflow;
  bool counts = is_asked; /* a never claim that can block excludes runs from the check */
  for (uint32_t i = 0; i < p->n_tasks; i++) {
    if (p->task[i].claim == TS_NONE)
      continue;
    const struct claim *c = &p->loaded->ts->shape->claim[p->task[i].claim];
    counts |= c->kind == CLAIM_FORMULA || (c->kind == CLAIM_NEVER && claim_follows_all(c));
  }
  uint32_t cursor = 0;
  for (const char *value;
       (value = config_next(p->config->properties.expected, &cursor)) != NULL;)
    p->expects_safety |= counts && options_expected_verdict(value) != value;
  for (uint32_t i = 0; i < p->n_tasks && p->n_invariants == 0 && !p->is_automatic; i++) {
    const struct search_options search = required(p, &p->task[i]);
    if (plan_covers(p, &p->task[i], &search))
      return false;
  }
  return is_asked;
}

/* Lists the tasks: safety (claim TS_NONE) if requested, single queries, the chosen claims, then
 * any implied safety search. Returns why the request is refused, or NULL. */
static const char *choose_tasks(struct plan *p) {
  const struct ts_shape *shape = p->loaded->ts->shape;
  struct plan_task *task =
      ARENA_ARRAY(p->loaded->arena, shape->n_claims + 2u + p->queries.n, struct plan_task);
  uint32_t n = 0;
  bool seeks_run = false;
  for (const struct claim *c = shape->claim; c < shape->claim + shape->n_claims; c++) {
    n += is_chosen(p->config, c) && c->question == NULL ? 1 : 0;
    seeks_run |= c->question != NULL && c->goal == NULL;
  }
  const bool states = requests_safety(p, n);
  p->task = task;
  p->n_tasks = 0;
  p->expects_safety = false;
  if (states)
    task[p->n_tasks++] = (struct plan_task){.claim = TS_NONE};
  net_plan_add_queries(p);
  for (uint32_t i = 0; i < shape->n_claims; i++)
    if (is_chosen(p->config, &shape->claim[i]))
      task[p->n_tasks++] = (struct plan_task){.claim = i, .formula = net_plan_formula(p, i)};
  if (n == 0 && shape->n_unchecked == 0 && !seeks_run)
    p->methods.combination.asked |= RULES_SAFETY_ONLY;
  if (!states && p->beside_queries == NULL)
    p->methods.combination.asked |= RULES_LIVENESS_ONLY;
  const char *why =
      claim_names_unknown(p->loaded->arena, p->loaded->ts->shape, p->config->properties.claims);
  if (why == NULL)
    why = refuse_vacuous(p, n);
  if (why == NULL && n == 0 && shape->n_unchecked == 0 &&
      (requested_liveness(p->config) & OPTIONS_ACCEPTANCE))
    fputs("warning: --property acceptance has no effect: the model has no claim, and no "
          "process can stop at a label accept\n",
          p->o->messages);
  if (why == NULL)
    why = refusal(p);
  if (why == NULL) {
    warn_no_por(p);
    note_unused_fairness(p);
    note_unused_threads(p);
  }
  if (why == NULL && plan_may_reduce_net(p) && p->config->checks.audits)
    p->samples = net_samples_open(loaded_net(p->loaded)->net, loaded_net(p->loaded)->layout);
  const bool is_implied = why == NULL && !states && implies_safety(p);
  p->n_saved = p->n_tasks + (is_implied ? 1 : 0);
  if (is_implied || p->expects_safety)
    task[p->n_tasks++] = (struct plan_task){.claim = TS_NONE, .is_implied = true};
  return why;
}

/* ---- falling back to safety ---- */

/* A command that is valid only with --property safety runs with it, after a warning, unless one
 * of its options concerns liveness. */
static bool may_fall_back(const struct plan *p) {
  return p->config->plan.may_drop_claims && !(p->loaded->named & ~(unsigned)REDUCE_POR);
}

const char *plan_choose(struct plan *p) {
  const unsigned asked = p->methods.combination.asked;
  const char *why = choose_tasks(p);
  if (why == NULL || !may_fall_back(p))
    return why;
  const struct config *typed = p->config;
  struct config *safety = ARENA_NEW(p->loaded->arena, struct config);
  *safety = *typed;
  safety->properties.named = OPTIONS_SAFETY;
  safety->properties.implies_labels = false;
  p->methods.combination.asked = asked;
  p->config = safety;
  const bool fine = choose_tasks(p) == NULL;
  p->config = typed;
  if (!fine)
    return why;
  p->omits_claims = !p->config->properties.claims.is_given;
  fprintf(p->o->messages, "warning: %s: %s\n",
          p->omits_claims ? "the claims of the model are not checked"
                          : "safety is checked as well",
          why);
  return NULL;
}

const char *plan_omission(const struct plan *p) {
  return p->omits_claims
             ? "no safety error, but these methods cannot check the claims of the model"
             : NULL;
}

bool plan_allows_restart(const struct plan *plan) {
  const struct config *config = plan->config;
  return config->methods.runs == 1 && config->checks.named == 0 && !config->checks.of_model &&
         ts_external(plan->loaded->ts) == NULL;
}

/* Nesting is impossible with methods that take all available memory or share state between
 * searches, and if the model keeps a table of its own (`stateful`) or writes trails itself. */
bool plan_allows_nesting(const struct plan *plan) {
  const struct search_options *search = &plan->search;
  const struct ts *ts = plan->loaded->ts;
  return plan_allows_restart(plan) && search->forget.kind == NULL &&
         !search->store.kind->sized && search->order.measure == NULL &&
         ts_trail_requests(ts) == NULL && ts->stateful == NULL;
}
