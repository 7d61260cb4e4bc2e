/* conditions.c - finds the conditions that are never true. See examine.h.
 *
 * The searches for the properties cannot tell: a claim follows only some runs, and reductions
 * preserve only what it observes. So this searches a variant of the model whose claim i is
 * `[] !c` for condition i. A condition is *open* until a state satisfies it. test_all() tries
 * ever more costly searches, each of which ends as soon as none is open.
 *
 * The claims are tested like the riders of a shared search (job/sharing.h), which is sound for
 * the same reason: their atoms are visible, and the symmetry group preserves each. A condition
 * is reported only if it is still open after a search that the job accepts as a proof.
 *
 * The fairness premises of a formula are a further condition, whose claim has pairs. It is met
 * by a cycle, so it gets searches of its own, after the others.
 */
#include "driver/examine/examine.h"

#include "driver/job/sets.h"
#include "driver/methods/reductions.h"
#include "driver/plan/threads.h"

#include "base/bits.h"
#include "search/engine.h"
#include "search/frontier/frontier.h"
#include "ts/product/claim_steps.h"

#include <string.h>

enum {
  /* The reduced search may store this multiple of the states of the job, and this many more:
   * its visible atoms weaken the reductions, but the model may also be infinite. */
  STATES_FACTOR = 4,
  MIN_STATES = 400000,
  MIN_COST = 1000000000, /* a second or two, which any job can spare */
  SETS_FACTOR =
      2, /* sets get this multiple of the cost, as they prove nothing until complete */
  COST_WORK = 1024 /* the work between two looks at the cost */
};

/* In `is_met`: a state of an abstraction satisfies the condition. */
enum { ROUGHLY = 2 };

struct tests {
  const struct conditions_client *client;
  const struct job_sets *sets; /* has the parts of the job */
  struct outcome_vacuity *out;
  struct variant *variant; /* the one that is searched, or NULL */
  uint32_t n;              /* the number of conditions */
  uint8_t *is_met;         /* by condition: a state satisfies it, or it is not wanted */
  uint64_t cost_left;      /* for all further searches */
  uint32_t premises; /* the only open condition, if that is met by a cycle; otherwise TS_NONE */
  bool is_whole;     /* as in struct conditions_visit */
};

static const struct ts *model_of(const struct tests *t) {
  return t->variant->loaded->ts;
}

static bool lists_values(const struct tests *t) {
  return t->client->listing == LANGUAGE_VALUES;
}

static bool needs_whole(const struct tests *t) {
  return lists_values(t) && t->client->needs_whole(t->client->context, t->is_met);
}

static bool has_open(const struct tests *t) {
  return memchr(t->is_met, 0, t->n) != NULL;
}

/* ---- in each state ---- */

/* The claim leaves its initial state exactly if the condition holds. */
static bool is_satisfied(const struct claim *claim, uint64_t letter) {
  for (uint32_t i = claim->first[claim->initial]; i < claim->first[claim->initial + 1]; i++)
    if (claim->edge[i].to != claim->initial && product_edge_enabled(&claim->edge[i], letter))
      return true;
  return false;
}

/* Marks the conditions that hold in a state in `block`, which is `is_met` or a partition's copy
 * of that. True if one is new. An atom that raises a model error counts as false. */
static bool mark(const void *tests, void *block, const uint8_t *state, uint32_t length) {
  const struct tests *t = tests;
  const struct ts *ts = model_of(t);
  if (lists_values(t))
    return t->client->mark(t->client->context, ts,
                           (struct conditions_visit){state, length, block, t->is_whole});
  const struct claim *last = NULL; /* the conditions of one formula share its letter */
  uint8_t *is_met = block;
  uint64_t letter = 0;
  bool is_new = false;
  for (uint32_t i = 0; i < ts->shape->n_claims; i++) {
    const struct claim *claim = &ts->shape->claim[i];
    uint32_t fault;
    if (is_met[i])
      continue;
    if (claim->n_atoms > 0 &&
        (last == NULL || last->first_atom != claim->first_atom || last->n_atoms == 0))
      letter =
          ts_code(ts)->letter(ts, state, length, claim->first_atom, claim->n_atoms, &fault);
    last = claim;
    is_met[i] = is_satisfied(claim, letter);
    is_new |= is_met[i];
  }
  return is_new;
}

static bool visit(void *tests, const struct search_visited *visited) {
  struct tests *t = tests;
  return !mark(t, t->is_met, visited->state, visited->length) || has_open(t);
}

static void begin_block(const void *tests, void *block) {
  const struct tests *t = tests;
  memcpy(block, t->is_met, t->n);
}

static bool merge_block(void *tests, const void *block) {
  struct tests *t = tests;
  for (uint32_t i = 0; i < t->n; i++)
    t->is_met[i] |= ((const uint8_t *)block)[i];
  return has_open(t);
}

/* ---- variants and attempts ---- */

/* No search follows a failed audit. */
static bool may_search(const struct tests *t) {
  return !stop_is_due(t->sets->stop) && t->cost_left > 0 && !t->sets->audit->has_withdrawn;
}

static void unload(struct tests *t) {
  if (t->variant != NULL)
    variants_retire(t->sets->tasks->variants, t->variant);
  variants_release(t->sets->tasks->variants, t->variant);
  t->variant = NULL;
}

/* Replaces the variant. Reductions that have failed an audit are left out. */
static bool load(struct tests *t, unsigned reductions, bool wants_control) {
  const struct job_sets *sets = t->sets;
  const struct variant_key key = {
      .reductions = reductions & ~sets->tasks->settings->distrusted,
      .control = wants_control,
      .layout_size = MAX_OF(sets->saved.layout_size, sets->tasks->settings->layout_size),
      .conditions = t->client->listing};
  unload(t);
  t->variant = variants_take(sets->tasks->variants, key);
  t->out->lacks_memory |= t->variant == NULL && !stop_is_due(sets->stop);
  return t->variant != NULL;
}

/* An attempt with these methods and the claims of the open conditions; NULL without memory. */
static struct attempt *begin(struct tests *t, struct search_options methods) {
  static const char *const title[] = {[LANGUAGE_CONDITIONS] = "vacuity",
                                      [LANGUAGE_PARTS] = "parts of a goal",
                                      [LANGUAGE_VALUES] = "values"};
  const struct claim **open =
      ARENA_ARRAY(t->sets->plan->loaded->arena, t->n, const struct claim *);
  uint32_t n = 0;
  for (uint32_t i = 0; i < t->n; i++)
    if (!t->is_met[i])
      open[n++] = &model_of(t)->shape->claim[i];
  struct attempt *a =
      job_begin_aside(t->sets->job, t->variant, title[t->client->listing], methods);
  if (a != NULL && (methods.engine != NULL ? attempt_take_claim(a, open[0])
                                           : attempt_show_claims(a, open, n)))
    return a;
  tasks_drop(t->sets->tasks, a);
  t->out->lacks_memory = true;
  return NULL;
}

static void end(struct tests *t, struct attempt *a) {
  t->out->lacks_memory |= a->result.limit == SEARCH_MEMORY;
  tasks_drop(t->sets->tasks, a);
}

/* ---- searches. Each returns true if no condition is open, or none that is can be met. ---- */

static bool search(struct tests *t, struct search_options methods) {
  const struct search_summary summary = {(t->n + (size_t)7) & ~(size_t)7, begin_block, mark,
                                         merge_block};
  methods.store = (struct search_store_options){.kind = store_kinds[0], .migrates = true};
  methods.as_found = true;
  if (lists_values(t)) {
    const struct config_limits *limits = &t->sets->plan->config->limits;
    methods.keep_going = true;
    methods.limit.depth = limits->depth;
    if (limits->states != 0 &&
        (methods.limit.states == 0 || limits->states < methods.limit.states))
      methods.limit.states = limits->states;
  }
  if (t->premises == TS_NONE) {
    methods.visit = visit;
    methods.visitor = t;
    methods.summary = &summary;
  }
  struct attempt *a = has_open(t) && may_search(t) ? begin(t, methods) : NULL;
  if (a == NULL)
    return !has_open(t);
  attempt_allow(a, t->cost_left, COST_WORK);
  a->search.pause.ticks = attempt_ticks(t->cost_left);
  const bool is_proof = job_prove(t->sets->job, a);
  const uint64_t cost = search_cost(a->system.ts->shape, &a->result.stats, a->result.work);
  t->cost_left -= MIN_OF(cost, t->cost_left);
  if (a->result.error.kind == SEARCH_ACCEPTANCE)
    t->is_met[t->premises] = true;
  end(t, a);
  return is_proof || !has_open(t);
}

/* The methods of a complete search. */
static struct search_options methods_of(const struct tests *t) {
  if (t->premises == TS_NONE)
    return (struct search_options){.order.kind = frontier_by_name("bfs")};
  return (struct search_options){.engine = engine_by_name("scc"),
                                 .order.kind = frontier_by_name("dfs"),
                                 .fairness = t->sets->plan->search.fairness};
}

/* Depth-first at random for deep states, then in the usual order for those that this passes by.
 */
static bool search_plain(struct tests *t) {
  struct search_options options = methods_of(t);
  options.order = (struct search_order_options){.kind = frontier_by_name("dfs"),
                                                .siblings = SEARCH_SHUFFLED};
  options.limit.states = t->sets->plan->config->plan.first_states;
  t->is_whole = true;
  if (search(t, options))
    return true;
  options.order = methods_of(t).order;
  return search(t, options);
}

/* Uses the reductions that the user named, or else those of a search for safety, and threads if
 * any task had them. */
static bool search_reduced(struct tests *t) {
  const struct plan *plan = t->sets->plan;
  const struct job_task *task = t->sets->tasks->at;
  struct stages_reductions r = stages_reductions(plan, &(struct plan_task){.claim = TS_NONE});
  struct search_options options = methods_of(t);
  if (!lists_values(t))
    options.limit.states =
        STATES_FACTOR * MIN_OF(t->sets->costs->totals.states, INT32_MAX) + MIN_STATES;
  if (plan->config->methods.reductions.is_given) {
    r.of_model = plan->loaded->reductions;
    r.kind = plan->loaded->wants_control ? reductions_automatic() : NULL;
  }
  if ((t->sets->tasks->settings->distrusted & REDUCE_POR) || options.fairness == SEARCH_STRONG)
    r.kind = NULL;
  t->is_whole = needs_whole(t);
  if (t->is_whole)
    r.of_model &= ~(unsigned)(REDUCE_SYMMETRY | REDUCE_CALLS | REDUCE_STAY);
  if (!may_search(t) || !load(t, r.of_model, r.kind != NULL))
    return false;
  if (r.kind != NULL && model_of(t)->shape->control != NULL)
    options.reduce = (struct search_reduce_options){.kind = r.kind, .automatic = true};
  const bool has_threads =
      options.engine == NULL && !t->is_whole &&
      (plan->ranks == NULL || (plan->threads.n > 1 && !model_of(t)->is_serial));
  for (uint32_t i = 0; i < plan->n_tasks && has_threads; i++)
    if (task[i].attempt != NULL && task[i].attempt->result.parallel.partitions > 0)
      options.parallel = (struct search_parallel_options){
          .partitions = plan->threads.n,
          .threads = plan->threads.n,
          .stack_bytes = threads_stack_bytes(t->variant->loaded)};
  return search(t, options);
}

/* Uses the reductions and the variable order with which the symbolic engine has found `answer`.
 * A condition counts as met unless its claim holds. */
static bool search_sets(struct tests *t, const struct attempt *answer, bool may_abstract) {
  const struct job_sets *sets = t->sets;
  if (!has_open(t) || !may_search(t) || !load(t, answer->variant->key.reductions, false))
    return !has_open(t);
  struct symbolic_options options = sets_options(sets->plan, t->variant->loaded);
  options.abstracts = may_abstract && answer->outcome.abstracted != NULL;
  options.order = sets->stats.sets.is_used ? sets->stats.sets.order + 1 : 0;
  struct attempt *a = begin(t, (struct search_options){.fairness = methods_of(t).fairness});
  if (a == NULL)
    return false;
  const bool is_proof =
      job_prove_on_sets(sets->job, a, options, t->cost_left / SYMBOLIC_WORK_COST * SETS_FACTOR);
  for (uint32_t i = 0, k = 0; i < t->n; i++)
    if (!t->is_met[i] && a->riders.shown[k++] == NULL)
      t->is_met[i] = options.abstracts ? ROUGHLY : 1;
  if (a->result.limit == SEARCH_ABANDONED)
    t->cost_left = 0;
  end(t, a);
  return is_proof || !has_open(t);
}

/* ---- all conditions ---- */

/* An attempt with which the symbolic engine has answered a task; or NULL. */
static const struct attempt *answer_by_sets(const struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (tasks->at[i].is_done && tasks->at[i].attempt->result.stats.sets.is_used)
      return tasks->at[i].attempt;
  return NULL;
}

/* True if some conditions were met only in an abstraction. */
static bool reopen_rough(struct tests *t) {
  const bool has_any = memchr(t->is_met, ROUGHLY, t->n) != NULL;
  for (uint32_t i = 0; i < t->n; i++)
    t->is_met[i] = t->is_met[i] == 1;
  return has_any;
}

/* Any search but a whole one may end with the news that it takes one. */
static bool search_values(struct tests *t, const struct attempt *by_sets) {
  if (t->client->is_brief)
    return search_plain(t);
  if (by_sets != NULL && !needs_whole(t)) {
    bool is_settled = search_sets(t, by_sets, true);
    if (reopen_rough(t))
      is_settled = search_sets(t, by_sets, false);
    if (is_settled && !needs_whole(t))
      return true;
  }
  return search_reduced(t) && (t->is_whole || !needs_whole(t) || search_reduced(t));
}

/* Searches for the open conditions, and reports on them. False if some are not settled. An
 * abstraction can show that a condition is never true, but not that it is met. */
static bool settle(struct tests *t) {
  const struct conditions_client *client = t->client;
  const struct attempt *by_sets = answer_by_sets(t->sets->tasks);
  const bool tries_plain =
      by_sets == NULL || by_sets->outcome.abstracted != NULL || t->premises != TS_NONE;
  const bool is_settled = lists_values(t)
                              ? search_values(t, by_sets)
                              : (tries_plain && search_plain(t)) ||
                                    (by_sets != NULL && search_sets(t, by_sets, true)) ||
                                    search_reduced(t);
  for (uint32_t i = 0; i < t->n && t->variant != NULL; i++)
    if (!t->is_met[i] && is_settled && client->report != NULL)
      client->report(client->context, &model_of(t)->shape->claim[i]);
    else if (t->is_met[i] == 1 && client->meet != NULL)
      client->meet(client->context, &model_of(t)->shape->claim[i]);
  return is_settled && t->variant != NULL;
}

static bool test_all(struct tests *t) {
  const struct conditions_client *client = t->client;
  if (!load(t, 0, false))
    return false;
  const struct ts_shape *shape = model_of(t)->shape;
  t->n = shape->n_claims;
  t->is_met = ARENA_ARRAY(t->sets->plan->loaded->arena, t->n + 1, uint8_t);
  bool *needs_cycle = ARENA_ARRAY(t->sets->plan->loaded->arena, t->n + 1, bool);
  bool is_complete = true;
  for (uint32_t i = 0; i < t->n; i++) {
    const struct claim_condition *c = shape->claim[i].condition;
    const bool is_wanted = client->is_wanted(client->context, c);
    is_complete &= !is_wanted || c->finding != NULL;
    t->is_met[i] = !is_wanted || c->finding == NULL || !invariant_is(shape, &shape->claim[i]);
    needs_cycle[i] = is_wanted && shape->claim[i].n_pairs > 0;
  }
  is_complete &= settle(t);
  for (t->premises = 0; t->premises < t->n; t->premises++) {
    if (!needs_cycle[t->premises])
      continue;
    memset(t->is_met, true, t->n);
    t->is_met[t->premises] = false;
    is_complete &= (t->variant != NULL || load(t, 0, false)) && settle(t);
  }
  return is_complete;
}

/* The author's C code is not run more often than the verdict needs. */
bool conditions_test(const struct job_sets *sets, struct outcome_vacuity *out, uint64_t cost,
                     const struct conditions_client *client) {
  const struct loaded *l = sets->plan->loaded;
  const bool is_vacuity = client->listing == LANGUAGE_CONDITIONS;
  const bool is_unlimited = is_vacuity
                                ? l->config.properties.fails_if_vacuous
                                : client->listing == LANGUAGE_VALUES && !client->is_brief;
  if (loaded_runs_c(l) || (is_vacuity && ts_notes(l->ts->shape)->claim_start != 0) ||
      stop_is_due(sets->stop) || sets->audit->has_disagreement)
    return false;
  struct tests *t = ARENA_NEW(l->arena, struct tests);
  volatile bool is_complete = false;
  jmp_buf out_of_memory;
  *t = (struct tests){.client = client,
                      .sets = sets,
                      .out = out,
                      .premises = TS_NONE,
                      .cost_left = is_unlimited ? UINT64_MAX : MAX_OF(cost, MIN_COST)};
  jmp_buf *const outer = arena_guard(l->arena, &out_of_memory);
  if (setjmp(out_of_memory) == 0)
    is_complete = test_all(t);
  else
    out->lacks_memory = true;
  tasks_unwind(sets->tasks, NULL);
  unload(t);
  arena_guard(l->arena, outer);
  return is_complete;
}
