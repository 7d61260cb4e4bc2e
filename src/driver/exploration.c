/* exploration.c - runs a client's query as attempts of a job. See exploration.h. */
#include "driver/exploration.h"

#include "driver/job/restart.h"
#include "driver/job/state.h"
#include "driver/methods/reductions.h"

#include "base/exit_status.h"
#include "search/forget/forget.h"
#include "search/forget/strategy.h"
#include "search/frontier/frontier.h"
#include "search/gate.h"
#include "search/measure/measure.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* One search, and what its options point to. */
struct asking {
  struct exploration *x;
  const struct exploration_query *query;
  struct exploration_result *result;
  struct arena *arena; /* closed after the query */
  bool is_answered, lacks_memory;
  struct search_observer observer;
  struct measure measure;
  struct strategy strategy;
};

/* ---- the client's callbacks ---- */

/* Calls `take`, or without a trail `wants`. A search cannot be left by a jump. */
static bool call(struct asking *k, const uint8_t *state, uint32_t length,
                 const struct search_trail *trail) {
  const struct exploration_query *q = k->query;
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(k->x->original->arena, &on_exhausted);
  volatile bool answer = false;
  if (setjmp(on_exhausted) != 0)
    k->lacks_memory = true;
  else if (!k->is_answered && !k->lacks_memory)
    answer = trail == NULL ? q->wants(q->context, state, length) : q->take(q->context, trail);
  arena_guard_fallback(k->x->original->arena, outer);
  return answer;
}

static uint64_t test(const void *asking, uint64_t conditions, const uint8_t *state,
                     uint32_t length) {
  return call((struct asking *)(uintptr_t)asking, state, length, NULL) ? conditions : 0;
}

static void report(void *asking, uint32_t, const struct search_trail *trail,
                   const struct search_stats *) {
  struct asking *k = asking;
  if (trail->initial == TS_NONE)
    k->lacks_memory = true;
  if (!call(k, NULL, 0, trail) && !k->lacks_memory)
    k->is_answered = true;
}

static bool goes_on(void *asking, const struct search_visited *) {
  const struct asking *k = asking;
  return !k->is_answered && !k->lacks_memory;
}

/* ---- the methods ---- */

static void set_methods(struct asking *k, const struct ts *ts, struct search_options *search) {
  const struct exploration_query *q = k->query;
  k->observer = (struct search_observer){
      .watched = 1, .test = test, .report = report, .context = k, .repeats = true};
  search->observer = &k->observer;
  search->visit = goes_on;
  search->visitor = k;
  search->order.kind = frontier_by_name(q->order == EXPLORATION_DFS ? "dfs" : "bfs");
  search->store = (struct search_store_options){.kind = store_kinds[0],
                                                .migrates = q->order == EXPLORATION_BFS};
  search->disk = (struct disk){0};
  search->profile = NULL;
  search->deadlock_is_error = false;
  search->first_property = ts->shape->n_properties;
  search->ignores_assertions = search->keep_going = search->parents = search->as_found = true;
  search->limit.states = k->x->original->config.limits.states;
  if (q->max_states > 0 && (search->limit.states == 0 || q->max_states < search->limit.states))
    search->limit.states = q->max_states;
  if (k->x->deadline > 0)
    search->limit.seconds = search_seconds_until(k->x->deadline);
}

/* For the orders that follow the monitor. */
static void set_measure(struct asking *k, struct attempt *a) {
  const enum exploration_order order = k->query->order;
  const uint32_t slot = a->variant->loaded->model->monitor->state.first_slot;
  const char *why = NULL;
  k->measure = (struct measure){.ts = a->system.ts};
  measure_add_slot(&k->measure, slot, order != EXPLORATION_SWEEP);
  if (order == EXPLORATION_LATEST)
    measure_add_slot(&k->measure, slot + 1, true);
  if (order != EXPLORATION_SWEEP) {
    a->search.order =
        (struct search_order_options){.kind = frontier_by_name("best"), .measure = &k->measure};
  } else if (strategy_parse(&k->strategy, STRATEGY_DEFAULT, &why)) {
    a->search.forget = (struct search_forget_options){.kind = forget_by_name("sweep-line"),
                                                      .strategy = &k->strategy,
                                                      .progress = &k->measure};
    a->search.limit.visits_per_state = 2; /* no state is visited twice until memory is short */
  }
}

/* The client's claims are riders for partial order reduction and for its audit. */
static void show_claims(const struct asking *k, struct attempt *a) {
  const struct exploration *x = k->x;
  const struct loaded *l = a->variant->loaded;
  const struct claim **claim = ARENA_ARRAY(k->arena, x->n_claims, const struct claim *);
  for (uint32_t i = 0; i < x->n_claims; i++)
    claim[i] = &l->ts->shape->claim[x->claim[i]];
  if (!attempt_show_claims(a, claim, x->n_claims))
    arena_fail(l->arena);
}

/* ---- the result ---- */

/* Notes the figures of a search, and the limit that has cut it short. */
static void record(const struct asking *k, const struct ts *ts, const struct search_result *r) {
  struct exploration_result *result = k->result;
  enum search_limit limit = r->limit;
  if (k->lacks_memory || limit == SEARCH_REVISITS || limit == SEARCH_TREE)
    limit = SEARCH_MEMORY;
  if (limit == SEARCH_NO_LIMIT) /* a stop may have cut the client's own work short */
    limit = stop_reason(&k->x->job->stop);
  result->visited += r->stats.visited;
  result->has_failed_event |= r->has_failed_event;
  result->lacks_slots = limit == SEARCH_PROCESS_SLOTS;
  result->outcome = limit == SEARCH_MEMORY || limit == SEARCH_MAX_STATES ? EXPLORATION_TOO_LARGE
                                                                         : EXPLORATION_STOPPED;
  result->limit = NULL;
  if (k->is_answered)
    result->outcome = EXPLORATION_ANSWERED;
  else if (limit == SEARCH_STEP_LIMIT)
    result->limit = ts->shape->fault[r->limit_fault].message;
  else if (limit != SEARCH_NO_LIMIT)
    result->limit = search_limit_text(limit);
  else if (k->query->cut != NULL)
    result->limit = *k->query->cut;
}

static bool has_seen_all(const struct asking *k) {
  return !k->is_answered && k->result->limit == NULL;
}

/* For a search that has seen all its states. `audited` is the evidence of its audit. */
static void judge(const struct asking *k, const struct search_result *r, unsigned audited) {
  const struct ts_weak *weak = ts_notes(k->x->original->ts->shape)->weak;
  const bool lacks_runs = weak != NULL && weak->lacks_runs;
  unsigned evidence = (lacks_runs ? 0u : GATE_COMPLETE) | audited;
  if (r->guarantee == SEARCH_EXACT)
    evidence |= GATE_EXACT;
  if (k->x->job->audit.has_disagreement)
    evidence |= GATE_DOUBTED;
  if (gate_verdict(evidence) == SEARCH_VERIFIED)
    k->result->outcome = EXPLORATION_COMPLETE;
  else if (evidence & GATE_DOUBTED)
    k->result->limit = "the interpreter and the compiled model disagree";
  else if (lacks_runs)
    k->result->limit = "runs that exceed --buffer were left out; try --full-buffer stop";
  else
    k->result->limit = "the search may have missed states";
}

/* Why an attempt that has seen all its states is no proof. */
static enum restart vouch(const struct asking *k, const struct job_request *request,
                          struct attempt *a) {
  struct exploration *x = k->x;
  const enum restart reason = restart_reason(x->job, request, a, true);
  if (reason != RESTART_NONE)
    return reason;
  a->is_restricted = k->query->reached == NULL || a->result.has_failed_event;
  if (!a->is_restricted && a->result.reached != NULL)
    memcpy(a->result.reached, k->query->reached, a->result.n_statements);
  a->result.verdict = SEARCH_VERIFIED; /* errors of the model are not what was asked */
  x->is_auditing = true;
  const bool stands = job_vouch(x->job, a);
  x->is_auditing = false;
  return stands ? RESTART_NONE : RESTART_AUDIT;
}

/* ---- the searches ---- */

/* No audit is due for the client's own system, which is not reduced. */
static void search_system(struct asking *k) {
  const struct loaded *l = k->x->original;
  const struct ts *ts = restricted_open(k->query->system, k->query->restriction, k->arena);
  struct search_options search = {.progress = attempt_is_uninterrupted};
  struct search_result r;
  assert(!k->query->is_proof && k->query->order <= EXPLORATION_DFS);
  set_methods(k, ts, &search);
  search_run(ts, &search, l->budget, &r);
  record(k, ts, &r);
  if (has_seen_all(k))
    judge(k, &r, GATE_AUDITED);
  search_result_free(&r);
}

/* False if the search must be repeated. More process slots are the client's matter, since its
 * own states and runs need them too. */
static bool search_model(struct asking *k) {
  struct exploration *x = k->x;
  const struct exploration_query *q = k->query;
  const struct job_request request = {
      .stage = PLAN_FIRST, .role = ATTEMPT_LEADING, .is_tentative = true};
  struct variant_key key = job_variant_key(x->job, request.task, request.stage);
  key.reductions &= x->reductions;
  key.layout_size = x->layout_size;
  if (x->job->settings.distrusted & REDUCE_POR)
    key.control = 0;
  struct attempt *a = job_begin(x->job, &request, &key);
  if (a == NULL) {
    k->result->outcome = EXPLORATION_STOPPED;
    k->result->limit =
        x->job->stop.is_refused ? x->job->blank.reason : x->job->tasks.at->failure;
    return true;
  }
  q->begins(q->context, a->variant);
  show_claims(k, a);
  a->system.ts =
      (struct ts *)(uintptr_t)restricted_open(a->system.ts, q->restriction, k->arena);
  set_methods(k, a->system.ts, &a->search);
  if (q->order > EXPLORATION_DFS)
    set_measure(k, a);
  a->search.reduce.is_audited &= q->is_proof;
  attempt_search(a);
  record(k, a->system.ts, &a->result);
  const enum restart reason =
      q->is_proof && has_seen_all(k) ? vouch(k, &request, a) : RESTART_NONE;
  if (reason != RESTART_NONE) {
    restart_prepare(x->job, reason, a);
    return false;
  }
  if (has_seen_all(k))
    judge(k, &a->result, q->is_proof ? a->outcome.evidence : GATE_AUDITED);
  tasks_drop(&x->job->tasks, a);
  return true;
}

/* Compiles the reduced model, which some commands never need. False after a failure. */
static bool open_job(struct exploration *x) {
  struct loaded *l = &x->loaded;
  loaded_close_copy(l); /* of an earlier failure */
  if (!loaded_copy(l, x->original, false))
    return false;
  l->config.output.is_quiet = true; /* the job's notes are for `cairn check` */
  x->task = (struct plan_task){.claim = TS_NONE};
  x->plan = (struct plan){.o = l->o,
                          .config = &l->config,
                          .loaded = l,
                          .threads.n = 1,
                          .task = &x->task,
                          .n_tasks = 1};
  const char *why = methods_read(&x->plan.methods, &l->config, l, &x->plan.search);
  if (why != NULL)
    return loaded_fail(l, EXIT_INVALID, "%s", why);
  l->monitor = x->monitor;
  l->reductions = x->reductions & ~(unsigned)REDUCE_POR;
  l->wants_control = (x->reductions & REDUCE_POR) != 0;
  l->process_slots = x->layout_size;
  if (!loaded_compile(l, false))
    return false;
  if (l->ts->shape->control != NULL)
    x->plan.search.reduce.kind = reductions_automatic();
  job_init(x->job, &x->plan, &x->checkpoint);
  job_open(x->job);
  return true;
}

struct exploration_result exploration_search(struct exploration *x,
                                             const struct exploration_query *q) {
  struct exploration_result result = {.outcome = EXPLORATION_STOPPED};
  if (x->job == NULL && (x->job = calloc(1, sizeof *x->job)) == NULL) {
    result.limit = LOADED_NO_MEMORY;
    return result;
  }
  x->job->stop.deadline = x->deadline;
  x->is_auditing = false;
  tasks_unwind(&x->job->tasks, NULL); /* after a jump to the guard */
  struct arena *arena = arena_open_nested(x->original->arena);
  if (q->system != NULL)
    search_system(&(struct asking){.x = x, .query = q, .result = &result, .arena = arena});
  else if (x->job->executed == NULL && !open_job(x))
    result.limit = x->loaded.why;
  else
    while (
        !search_model(&(struct asking){.x = x, .query = q, .result = &result, .arena = arena}))
      x->restarts++;
  arena_close(arena);
  return result;
}

const struct audit_summary *exploration_audit(const struct exploration *x) {
  static const struct audit_summary none = {0};
  return x->job != NULL ? &x->job->audit : &none;
}

void exploration_close(struct exploration *x) {
  if (x->job != NULL && x->job->plan != NULL)
    job_close(x->job);
  free(x->job);
  loaded_close_copy(&x->loaded);
}
