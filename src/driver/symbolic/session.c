/* session.c - a run of the symbolic engine, and its questions about a model or a net. See
 * session.h. */
#include "driver/symbolic/session.h"

#include "driver/attempt/widen.h"
#include "driver/refine/refinement.h"

#include "base/clock.h"
#include "base/hash_chain.h"
#include "net/conditions.h"
#include "net/decide/ctl.h"
#include "ts/fairness.h"
#include "ts/stepper.h"

#include <assert.h>

/* ---- questions about a net ---- */

enum { NETS_FLAW_QUESTIONS = 2 };

/* How each kind of query becomes a question; of_query() makes its condition. The engine checks
 * that conditions hold in all states. So a query for "some marking" or "some place" is asked in
 * the negative: no marking satisfies the condition, or every place can change. */
static const struct {
  bool is_answerable;
  bool has_path;   /* --trail asks the engine for a path */
  bool is_negated; /* the query is true if the question fails */
} query_traits[] = {
    [NET_POSSIBLE] = {.is_answerable = true, .has_path = true, .is_negated = true},
    [NET_ALWAYS] = {.is_answerable = true, .has_path = true},
    [NET_BOUND] = {.is_answerable = true},
    [NET_ONE_SAFE] = {.is_answerable = true},
    [NET_QUASI_LIVE] = {.is_answerable = true},
    [NET_STABLE] = {.is_answerable = true, .is_negated = true},
    [NET_LIVE] = {.is_answerable = true},
    [NET_STATISTIC] = {.is_answerable = true},
    [NET_CTL] = {.is_answerable = true},
    [NET_LTL] = {.is_answerable = false}, /* see add_claim() */
    [NET_NOT_ANSWERED] = {.is_answerable = false},
};

/* True if the query is open, and has no claim, whose task would stand for it. An error, such
 * as an unbounded place, would end this engine too. */
static bool nets_may_answer(const struct job_tasks *tasks, const struct net_query *query) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (plan_is_for_queries(tasks->plan, &tasks->plan->task[i]) && tasks->at[i].is_done &&
        tasks->at[i].attempt->result.error.kind != SEARCH_NO_ERROR)
      return false;
  return query_traits[query->kind].is_answerable && query->answer == NET_UNKNOWN &&
         !query->is_withdrawn;
}

static struct net_conditions conditions_of(const struct session *s) {
  return (struct net_conditions){loaded_net(s->variant->loaded), s->variant->loaded->arena};
}

static struct ts_condition *prepend(struct ts_condition *first, struct ts_condition *rest) {
  first->next = rest;
  return first;
}

/* E(true U goal): a TS_AND without operands is true. */
static struct ts_condition *possibly(struct net_conditions c, struct ts_condition *goal) {
  return stepper_join(c.arena, TS_UNTIL, prepend(stepper_join(c.arena, TS_AND, NULL), goal));
}

static struct ts_condition *initially(struct net_conditions c, struct ts_condition *holds) {
  struct ts_condition *later =
      stepper_join(c.arena, TS_NOT, stepper_join(c.arena, TS_INITIAL, NULL));
  return stepper_join(c.arena, TS_OR, prepend(later, holds));
}

static struct ts_condition *of_formula(struct net_conditions c, const struct net_ctl *f) {
  static const enum ts_condition_kind kind[] = {[CTL_NOT] = TS_NOT,  [CTL_AND] = TS_AND,
                                                [CTL_OR] = TS_OR,    [CTL_EX] = TS_NEXT,
                                                [CTL_EU] = TS_UNTIL, [CTL_AU] = TS_ALL_UNTIL};
  if (f->kind == CTL_TERM)
    return net_condition(c, f->term);
  return stepper_join(c.arena, kind[f->kind],
                      prepend(of_formula(c, f->a), f->b == NULL ? NULL : of_formula(c, f->b)));
}

/* For each declared transition, before `rest`: it can still fire, or at least can at first. */
static struct ts_condition *may_fire(struct net_conditions c, bool is_initial,
                                     struct ts_condition *rest) {
  for (uint32_t i = c.model->net->n_transition_groups; i-- > 0;) {
    struct ts_condition *fires = possibly(c, net_condition_enabled(c, i));
    rest = prepend(is_initial ? initially(c, fires) : fires, rest);
  }
  return rest;
}

/* The transition is enabled, or the place has changed. */
static struct ts_condition *decides_group(struct net_conditions c,
                                          const struct net_query *query, uint32_t group) {
  if (query->kind == NET_QUASI_LIVE)
    return net_condition_enabled(c, group);
  const struct net_group *g = &c.model->net->place_group[group];
  int64_t tokens = (int64_t)g->constant;
  for (uint32_t place = g->first; place < g->first + g->n; place++)
    tokens += c.model->net->place[place].initial;
  struct ts_condition *more =
      stepper_join(c.arena, TS_NOT, net_condition_at_most(c, group, tokens));
  return stepper_join(c.arena, TS_OR,
                      prepend(more, net_condition_at_most(c, group, tokens - 1)));
}

/* NULL if there is none, or the query is not linear. */
static struct ts_condition *of_query(struct net_conditions c, const struct net_queries *q,
                                     uint32_t i) {
  const struct net_query *query = &q->query[i];
  struct ts_condition *list = NULL;
  switch (query->kind) {
  case NET_POSSIBLE:
    return stepper_join(c.arena, TS_NOT, net_condition(c, query->term));
  case NET_ALWAYS:
    return net_condition(c, query->term);
  case NET_BOUND:
    return net_condition_sum(c, query->term);
  case NET_ONE_SAFE:
    return net_condition_safe(c);
  case NET_LIVE:
    return may_fire(c, false, NULL);
  case NET_STATISTIC:
    return net_condition_tokens(c, query->statistic == NET_MAX_IN_PLACE);
  case NET_CTL:
    return initially(c, of_formula(c, query->ctl));
  case NET_QUASI_LIVE:
  case NET_STABLE:
    for (uint32_t k = 0; k < q->known->of[i].n_left; k++) {
      const uint32_t group = net_queries_undecided(q, i)[k];
      list = prepend(initially(c, possibly(c, decides_group(c, query, group))), list);
    }
    return list;
  case NET_LTL:
  case NET_NOT_ANSWERED:
    break;
  }
  return NULL;
}

static enum symbolic_kind kind_of(const struct net_query *query) {
  if (query->kind != NET_STATISTIC)
    return query->kind == NET_BOUND ? SYMBOLIC_MAXIMUM : SYMBOLIC_CONDITIONS;
  if (query->statistic == NET_MARKINGS)
    return SYMBOLIC_STATES;
  return query->statistic == NET_FIRINGS ? SYMBOLIC_EVENTS : SYMBOLIC_MAXIMUM;
}

static void nets_add_queries(const struct job_tasks *tasks, struct session *s) {
  const struct net_queries *q = &tasks->plan->queries;
  for (uint32_t i = 0; i < q->n; i++) {
    struct net_query *query = &q->query[i];
    if (!nets_may_answer(tasks, query))
      continue;
    const struct symbolic_question question = {.kind = kind_of(query),
                                               .condition = of_query(conditions_of(s), q, i),
                                               .omits_path =
                                                   !query_traits[query->kind].has_path ||
                                                   tasks->plan->config->output.trail == NULL};
    if (question.condition != NULL || query->kind != NET_BOUND)
      session_add(
          s, question,
          (struct session_purpose){.task = TS_NONE,
                                   .query = query,
                                   .is_negated = query_traits[query->kind].is_negated,
                                   .is_simplified = net_technique_is_proof(query->proof),
                                   .ctl = query->ctl});
  }
}

/* Gives a question the current formula of its CTL query. */
static void nets_restate(struct session *s, uint32_t question) {
  const struct net_conditions c = conditions_of(s);
  struct session_purpose *p = &s->purpose[question];
  p->ctl = p->query->ctl;
  p->is_simplified |= net_technique_is_proof(p->query->proof);
  s->question[question].condition = initially(c, of_formula(c, p->ctl));
}

/* Asks what the task demands beside safety: soundness, liveness or reversibility. The first
 * question has the flaws that need a path. */
static void nets_add_flaws(const struct plan *plan, struct session *s, uint32_t task) {
  const uint64_t property = plan->config->properties.named;
  const struct net_conditions c = conditions_of(s);
  struct ts_condition *list = property & OPTIONS_REVERSIBLE
                                  ? possibly(c, stepper_join(c.arena, TS_INITIAL, NULL))
                                  : NULL;
  list = property & OPTIONS_LIVE ? may_fire(c, false, list) : list;
  list = property & OPTIONS_SOUND ? prepend(possibly(c, net_condition_final(c)), list) : list;
  session_add(s, (struct symbolic_question){.kind = SYMBOLIC_CONDITIONS, .condition = list},
              (struct session_purpose){.task = task});
  if (property & OPTIONS_SOUND)
    session_add(s,
                (struct symbolic_question){.kind = SYMBOLIC_CONDITIONS,
                                           .condition = may_fire(c, true, NULL),
                                           .omits_path = true,
                                           .lists_all = true},
                (struct session_purpose){.task = task});
}

/* ---- the session ---- */

/* True if the claim changes variables, at its start or on an edge. */
static bool has_variables(const struct ts_shape *shape, const struct claim *claim) {
  bool changes = ts_notes(shape)->claim_start != 0;
  for (uint32_t i = 0; i < claim->first[claim->n_states]; i++)
    changes |= claim->edge[i].change != 0;
  return changes;
}

/* True if the engine can check the claim, as an invariant or as a plain automaton. */
static bool can_check(const struct ts_shape *shape, const struct claim *claim) {
  if (sets_is_invariant(shape, claim))
    return true;
  if (claim->assumes_fairness && shape->fairness->may_return)
    return false; /* an inner state does not tell which processes have moved */
  const bool has_transient_states = claim->first_transient != 0;
  return claim->goal == NULL && !claim->is_of_steps && claim->too_large == NULL &&
         !has_transient_states && !has_variables(shape, claim);
}

/* True if an explicit search has ended the task for lack of memory, without an error. */
static bool lacked_memory(const struct job_task *t) {
  return t->is_done && t->attempt->result.limit == SEARCH_MEMORY &&
         t->attempt->result.error.kind == SEARCH_NO_ERROR &&
         !t->attempt->result.stats.sets.is_used;
}

static bool is_answerable(const struct job_tasks *tasks, uint32_t task) {
  const struct plan *plan = tasks->plan;
  const struct ts *ts = plan->loaded->ts;
  const struct plan_task *t = &plan->task[task];
  const struct claim *claim = plan_claim(plan, t);
  const bool needs_answer = tasks_is_open(tasks, task) || lacked_memory(&tasks->at[task]);
  const bool serves_queries = t == plan->beside_queries || t->query != NULL;
  return needs_answer && !serves_queries && ts->stepper != NULL &&
         (plan_is_refinement(plan, t) ? refinement_reads_lines_only(plan->loaded->refinement)
                                      : claim == NULL || can_check(ts->shape, claim));
}

bool session_may_answer(const struct job_tasks *tasks, uint32_t task) {
  return plan_is_refinement(tasks->plan, &tasks->plan->task[task]) == tasks->sets_refine &&
         is_answerable(tasks, task);
}

bool session_awaits_refinement(const struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks && !tasks->sets_refine; i++)
    if (plan_is_refinement(tasks->plan, &tasks->plan->task[i]))
      return is_answerable(tasks, i);
  return false;
}

bool session_is_needed(const struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (session_may_answer(tasks, i) &&
        !plan_is_for_queries(tasks->plan, &tasks->plan->task[i]))
      return true;
  for (uint32_t i = 0; i < tasks->plan->queries.n; i++)
    if (nets_may_answer(tasks, &tasks->plan->queries.query[i]))
      return true;
  return false;
}

bool session_reopens(struct job_tasks *tasks, uint32_t task) {
  if (task == TS_NONE || (tasks->at[task].is_done && !session_may_answer(tasks, task)))
    return false;
  if (tasks->at[task].is_done)
    tasks_reopen(tasks, task);
  return true;
}

struct attempt *session_begin(struct job_sets *sets, uint32_t task) {
  const struct job_request request = {.task = task, .stage = PLAN_MAIN, .is_symbolic = true};
  struct attempt *a = job_begin(sets->job, &request, &sets->session->variant->key);
  if (a == NULL)
    return NULL;
  a->has_result = true;
  a->outcome.digits = sets->digits;
  return a;
}

void session_inform(struct job_sets *sets) {
  struct session *s = sets->session;
  symbolic_compete(sets->engine, sets->saved.state_cost / SYMBOLIC_WORK_COST);
  for (uint32_t i = SESSION_SAFETY + 1; i < s->options.n_questions; i++) {
    const struct session_purpose *p = &s->purpose[i];
    if (p->query != NULL ? p->query->answer != NET_UNKNOWN
                         : p->task == TS_NONE || !session_may_answer(sets->tasks, p->task))
      symbolic_withdraw(sets->engine, i);
    else if (p->query != NULL && p->query->ctl != p->ctl)
      nets_restate(s, i);
  }
}

/* True if the plan chooses the reductions, and the user accepts those of this engine. No
 * argument covers them for a monitor. */
static bool may_abstract(const struct job_sets *sets) {
  const struct plan *plan = sets->plan;
  return plan->is_automatic && plan->config->plan.may_abstract && plan->loaded->model != NULL &&
         !sets->tasks->sets_refine;
}

/* The variant has the reductions that all its tasks allow without admitting more runs. */
static struct variant_key key_of(const struct job_sets *sets) {
  const struct variant_key first = sets->tasks->variants->first.key;
  struct variant_key key = {.reductions = SETS_REDUCTIONS,
                            .layout_size = sets->tasks->settings->layout_size};
  for (uint32_t i = 0; i < sets->plan->n_tasks; i++)
    if (session_may_answer(sets->tasks, i))
      key.reductions &= job_variant_key(sets->job, i, PLAN_PROBE).reductions;
  if (may_abstract(sets) && sets->plan->loaded->model->runs_anywhere &&
      !sets->saved.needs_removals)
    key.reductions |= REDUCE_STAY & ~sets->tasks->settings->distrusted;
  if (session_has_snapshots(sets) && (sets->saved.reductions & ~key.reductions) == 0)
    key.reductions = sets->saved.reductions; /* although the remaining tasks may allow more */
  if (sets->saved.layout_size > key.layout_size)
    key.layout_size = sets->saved.layout_size;
  key.is_brief = loaded_is_compiled(sets->plan->loaded);
  if (sets->tasks->sets_refine)
    key.observed = variants_observed_with(key.reductions);
  return key.reductions == first.reductions && key.layout_size == first.layout_size &&
                 !key.observed
             ? first
             : key;
}

bool session_has_answers(const struct job_sets *sets) {
  return sets->state == SETS_BESIDE && symbolic_has_answers(sets->engine) &&
         !sets_is_forced("last");
}

/* The automaton is that of the attempt that will get the lasso. */
static void add_claim(const struct plan *plan, struct session *s, uint32_t task) {
  const struct loaded *l = s->variant->loaded;
  const struct plan_task *t = &plan->task[task];
  struct net_query *query = t->formula;
  struct symbolic_question q = {.kind = SYMBOLIC_INVARIANT,
                                .claim = &l->ts->shape->claim[t->claim]};
  if (query != NULL || !sets_is_invariant(l->ts->shape, q.claim))
    q = (struct symbolic_question){
        .kind = SYMBOLIC_CLAIM,
        .claim = plan_claim_for(plan, t, l, plan_methods(plan, t, 0).engine),
        .omits_path = query != NULL};
  session_add(s, q,
              (struct session_purpose){.task = task,
                                       .query = query,
                                       .is_negated = query != NULL && query->inverted});
}

/* Gives the safety question to a task without a claim, if that is not done or can be reopened.
 * A task that is not needed yet still takes a violation, but the run remains `is_for_claims`:
 * it need not decide safety. */
static void add_safety(const struct job_tasks *tasks, struct session *s, uint32_t task) {
  const struct plan *plan = tasks->plan;
  const struct plan_task *t = &plan->task[task];
  const bool is_wanted = session_may_answer(tasks, task);
  if (!is_wanted && tasks->at[task].is_done)
    return;
  s->purpose[SESSION_SAFETY].task = task;
  s->options.is_for_claims = !is_wanted;
  s->options.deadlock_is_error = plan_counts_deadlocks(plan, t, s->variant->loaded->ts->shape);
  if (plan_needs_components(plan, t))
    nets_add_flaws(plan, s, task);
}

static void add_questions(const struct job_sets *sets, struct session *s) {
  const struct plan *plan = sets->plan;
  const size_t n = (size_t)plan->n_tasks + plan->queries.n + NETS_FLAW_QUESTIONS + 1;
  s->options.question = s->question =
      ARENA_ARRAY(plan->loaded->arena, n, struct symbolic_question);
  s->purpose = ARENA_ARRAY(plan->loaded->arena, n, struct session_purpose);
  s->options.is_for_claims = true; /* unless add_safety() finds that safety is wanted */
  s->options.ignores_properties = plan->queries.n > 0;
  session_add(s, (struct symbolic_question){.kind = SYMBOLIC_SAFETY},
              (struct session_purpose){.task = TS_NONE});
  nets_add_queries(sets->tasks, s);
  for (uint32_t i = 0; i < plan->n_tasks; i++) {
    const bool refines = plan_is_refinement(plan, &plan->task[i]);
    const bool has_claim = plan->task[i].claim != TS_NONE && !refines;
    if (refines != sets->tasks->sets_refine)
      continue;
    if (has_claim && session_may_answer(sets->tasks, i))
      add_claim(plan, s, i);
    else if (!has_claim && plan->queries.n == 0)
      add_safety(sets->tasks, s, i);
  }
}

/* Another version may reduce the model in other ways, so it has another identity. */
static void offer_snapshots(struct job_sets *sets, struct session *s) {
  const struct variant_key *key = &s->variant->key;
  const struct ir_model *model = s->variant->loaded->model;
  s->options.saves_always = sets_is_forced("restore");
  s->options.saves = sets->checkpoint->write != NULL || s->options.saves_always;
  s->writes_checkpoints = sets->checkpoint->write != NULL && !s->options.is_tentative &&
                          !checkpoint_is_pending(sets->checkpoint) && !stop_is_due(sets->stop);
  if (!s->options.saves && !session_has_snapshots(sets))
    return;
  s->options.snapshots = sets->saved.snapshot;
  s->options.identity = hash_chain(key->reductions, model == NULL ? 0 : model->applied);
  for (const char *c = CAIRN_VERSION; *c != '\0'; c++)
    s->options.identity = hash_chain(s->options.identity, (uint8_t)*c);
  sets->saved.reductions = key->reductions;
  sets->saved.layout_size = key->layout_size;
}

static bool open_engine(struct job_sets *sets) {
  const struct plan *plan = sets->plan;
  const bool is_tentative = !plan->config->plan.is_symbolic;
  struct session *s = ARENA_NEW(plan->loaded->arena, struct session);
  struct variant *v = variants_take(sets->tasks->variants, key_of(sets));
  if (v == NULL)
    return false;
  s->variant = v;
  const struct loaded *l = v->loaded;
  if (v->profile == NULL)
    v->profile = profile_open(l->ts->shape, l->budget, plan->config->output.has_profile);
  if (sets->saved.ignores_units)
    l->ts->stepper = net_stepper(loaded_net(l), false);
  s->options = sets_options(plan, l);
  s->options.errors_are_limits = loaded_net(l) != NULL && !plan->config->nets.has_fixed_bits &&
                                 loaded_net(l)->counter_bits < WIDEN_MAX_BITS;
  s->options.is_tentative = is_tentative;
  /* An abstraction may hide a vacuous pass. */
  s->options.abstracts = may_abstract(sets) && !plan->config->properties.fails_if_vacuous &&
                         !sets->tasks->settings->distrusts_abstraction;
  s->options.fairness = plan->search.fairness;
  s->options.is_audited = plan->config->checks.audits;
  s->options.profile = !is_tentative || plan->config->output.has_profile ? v->profile : NULL;
  add_questions(sets, s);
  offer_snapshots(sets, s);
  sets->engine =
      l->ts->stepper->obstacle == NULL ? symbolic_open(l->ts, &s->options, l->budget) : NULL;
  if (sets->engine == NULL) {
    variants_release(sets->tasks->variants, v);
    return false;
  }
  if (!is_tentative || s->options.is_crowded)
    symbolic_set_cores(sets->engine, plan->threads.n);
  sets->session = s;
  sets->reporter->engine = sets->engine;
  sets->tasks->sets_budget = symbolic_budget(sets->engine);
  sets->costs->totals.searches++;
  return true;
}

void session_drop_snapshots(struct job_sets *sets) {
  for (uint32_t i = 0; i < SYMBOLIC_SNAPSHOTS; i++)
    record_blob_free(&sets->saved.snapshot[i]);
}

bool session_open(struct job_sets *sets) {
  const bool is_open = open_engine(sets);
  if (!is_open && !stop_is_due(sets->stop))
    session_drop_snapshots(sets);
  return is_open;
}

void session_close(struct job_sets *sets) {
  if (sets->engine == NULL)
    return;
  sets->tasks->sets_budget = NULL;
  symbolic_close(sets->engine);
  if (sets->session->has_result)
    search_result_free(&sets->session->result);
  variants_release(sets->tasks->variants, sets->session->variant);
  sets->engine = sets->reporter->engine = NULL;
  sets->session = NULL;
  budget_trim();
}

void session_checkpoint(struct job_sets *sets) {
  assert(sets->session->writes_checkpoints);
  checkpoint_write_job(sets->checkpoint, sets->plan->loaded->ts->shape);
}

static bool goes_on(void *context) {
  struct job_sets *sets = context;
  if (sets->tasks->leader == NULL)
    sets->costs->latest = symbolic_progress(sets->engine);
  reporter_update_now(sets->reporter);
  if (sets->session->writes_checkpoints && !stop_is_due(sets->stop) &&
      clock_now() >= sets->checkpoint->last + sets->plan->search.checkpoint.seconds)
    session_checkpoint(sets);
  return !stop_is_due(sets->stop);
}

void session_wait(struct job_sets *sets) {
  sets_wait(sets->reporter, sets->engine, goes_on, sets);
}
