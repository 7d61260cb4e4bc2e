/* attempt.c - prepares, runs and judges an attempt. See attempt.h. */
#include "driver/attempt/attempt.h"

#include "driver/attempt/judge.h"
#include "driver/attempt/swarm.h"
#include "driver/attempt/unmerged.h"
#include "driver/observe/queries.h"
#include "driver/plan/external.h"
#include "driver/plan/threads.h"
#include "driver/refine/refinement.h"

#include "base/bits.h"
#include "base/exit_status.h"
#include "base/guard.h"
#include "base/sink.h"
#include "report/result/symmetry.h"
#include "search/engine.h"
#include "search/frontier/frontier.h"
#include "ts/describe/profile.h"
#include "ts/memory.h"
#include "ts/product/invariant.h"
#include "ts/refine/monitored.h"

#include <assert.h>

/* ---- before the search ---- */

/* One witness answers --reachable, so its search neither goes on nor numbers its trails. */
static bool is_for_goal(const struct attempt *a) {
  const struct claim *claim = a->system.base->shape->product_of;
  return claim != NULL && claim->question != NULL;
}

static void set_options(struct attempt *a) {
  const struct config *config = a->plan->config;
  struct search_options *search = &a->search;
  search->deadlock_is_error = plan_counts_deadlocks(a->plan, a->task, a->system.ts->shape);
  a->outcome.ends_are_errors = search->deadlock_is_error;
  search->keep_going = a->plan->config->limits.keeps_going && !is_for_goal(a);
  search->max_errors = search->keep_going ? config->limits.errors : 0;
  search->reduce.check = a->system.por;
  search->parents = !config->methods.no_parents;
  search->parallel.stack_bytes = threads_stack_bytes(a->variant->loaded);
  search->limit.states = config->limits.states;
  search->limit.depth = config->limits.depth;
  if (loaded_net(a->variant->loaded) != NULL)
    observers_attach(&a->observers, a->plan, a->task, a->variant->loaded, search, &a->outcome);
}

struct budget *attempt_budget(const struct attempt *a) {
  return a->view != NULL ? a->view : a->variant->loaded->budget;
}

void attempt_clear_result(struct attempt *a) {
  assert(a->suspended == NULL);
  if (a->has_result)
    search_result_free(&a->result);
  a->has_result = false;
  a->result = (struct search_result){
      .verdict = SEARCH_INCONCLUSIVE, .guarantee = SEARCH_PARTIAL, .budget = attempt_budget(a)};
}

/* A probe needs to notice a fair cycle as soon as it closes, which renaming prevents. */
bool attempt_renames_goals(const struct attempt *a) {
  return a->stage != PLAN_PROBE && a->search.engine != NULL &&
         (a->search.engine->needs & ENGINE_RENAMES);
}

/* The outcome is partial if the search may miss safety errors. */
bool attempt_open(struct attempt *a, const char **refusal) {
  struct loaded *l = a->variant->loaded;
  const struct claim *claim = plan_claim_for(a->plan, a->task, l, a->search.engine);
  a->system.ignores_fairness = a->drops_fairness;
  a->system.renames_goals = attempt_renames_goals(a);
  claim = a->joint != NULL ? a->joint : a->uses_closure ? claim->closure : claim;
  *refusal = system_open(&a->system, l, claim);
  if (*refusal != NULL)
    return false;
  a->outcome.shape = a->system.base->shape;
  a->outcome.system = l->ts->shape;
  attempt_clear_result(a);
  if (a->role == ATTEMPT_ASIDE) /* the command's options are for its tasks */
    return true;
  if (!system_wrap(&a->system, l))
    return false;
  const struct config_methods *named = &a->plan->config->methods;
  a->outcome.order = named->names_order ? named->order : a->search.order.kind->name;
  a->outcome.is_partial = !plan_covers(a->plan, a->task, &a->search);
  set_options(a);
  a->search.hiding = a->search.keep_going ? judge_hiding_faults(l, a->outcome.shape) : NULL;
  a->numbered.plan = a->plan;
  a->numbered.loaded = l;
  a->numbered.outcome = &a->outcome;
  a->numbered.replay = &a->replay;
  a->numbered.ts = a->system.base;
  a->numbered.task = attempt_task(a);
  numbered_attach(&a->numbered, &a->search);
  a->search.trails.of_errors &= !is_for_goal(a);
  *refusal = methods_measure(&a->plan->methods, a->plan->config, l, a->system.ts, &a->search);
  return *refusal == NULL;
}

bool attempt_follow_paths(struct attempt *a, struct ts_paths paths) {
  const struct claim *claim = a->system.base->shape->product_of;
  if (paths.n == 0)
    return true;
  a->outcome.paths = a->paths = paths;
  system_close(&a->system);
  if (system_open_paths(&a->system, a->variant->loaded, claim, &a->paths) != NULL)
    return false;
  a->outcome.shape = a->system.base->shape;
  return true;
}

bool attempt_take_claim(struct attempt *a, const struct claim *claim) {
  system_close(&a->system);
  if (system_open(&a->system, a->variant->loaded, claim) != NULL)
    return false;
  a->outcome.shape = a->system.base->shape;
  return true;
}

bool attempt_show_claims(struct attempt *a, const struct claim **claim, uint32_t n) {
  const struct loaded *l = a->variant->loaded;
  struct riders *r = &a->riders;
  r->shown = claim;
  r->n_shown = n;
  if (n == 0 || a->search.reduce.kind == NULL || a->system.ts->shape->control == NULL)
    return true;
  r->view = invariant_view_atoms(a->system.ts, l->ts->shape, claim, n, l->budget);
  a->system.ts = r->view != NULL ? r->view : a->system.ts;
  return r->view != NULL;
}

static bool is_affordable(void *attempt, const struct search_stats *stats, uint64_t work,
                          uint64_t *due) {
  const struct attempt *a = attempt;
  if (work < *due)
    return true;
  *due = work + a->allowed_step;
  return search_cost(a->system.ts->shape, stats, work) < a->allowed_cost;
}

void attempt_allow(struct attempt *a, uint64_t cost, uint64_t step) {
  a->allowed_cost = cost;
  a->allowed_step = step;
  a->search.pause = (struct search_pause_options){.call = is_affordable, .context = a};
}

/* ---- the search ---- */

/* True if `a` should be reported instead of the earlier result `b`. The first error wins;
 * without errors, the result with more states does. */
static bool is_better_result(const struct search_result *a, const struct search_result *b) {
  bool error = a->error.kind != SEARCH_NO_ERROR, other = b->error.kind != SEARCH_NO_ERROR;
  if (error || other)
    return !other;
  return a->stats.stored > b->stats.stored;
}

/* If the user gives no number of hash bits for a bit store, the state count of the first run
 * determines the best number for the later runs. */
static void choose_bits(struct search_options *search, const struct search_result *first) {
  const struct store_usage *store = &first->stats.memory.store;
  bool chosen = first->store == search->store.kind; /* the store did not migrate */
  chosen &= first->limit != SEARCH_PROCESS_SLOTS;   /* and the run is valid */
  if (chosen && search->store.parameter == 0 && store->set_bits > 0)
    search->store.parameter = store_best_bits(store->table_bits, first->stats.stored);
}

struct runs { /* those of --runs, or the single default run */
  struct outcome_run *run;
  uint32_t n;
  uint64_t seed; /* the first run's; each later run adds 1 */
  bool has_result, are_valid, are_done;
};

/* Records a finished run. Keeps the better of its result and the attempt's, and frees the
 * other. */
static void record_run(struct attempt *a, struct runs *runs, struct search_result *result,
                       bool is_valid) {
  runs->run[runs->n] = (struct outcome_run){.seed = runs->seed + runs->n,
                                            .stored = result->stats.stored,
                                            .wrong_matches = result->stats.expected_omissions,
                                            .complete = result->limit == SEARCH_NO_LIMIT};
  runs->n++;
  runs->are_done |= result->error.kind != SEARCH_NO_ERROR ||
                    result->limit == SEARCH_INTERRUPTED || !is_valid ||
                    result->guarantee == SEARCH_EXACT || ts_external(a->system.ts) != NULL;
  choose_bits(&a->search, result);
  struct search_result worse = *result;
  if (!runs->has_result || !is_valid || is_better_result(result, &a->result)) {
    worse = a->result;
    a->result = *result;
  }
  if (runs->has_result)
    search_result_free(&worse);
  runs->has_result = true;
  runs->are_valid &= is_valid;
}

/* Collective. Walks and proofs in rank 0 may have given answers, or withdrawn them. */
static void share_answers(const struct attempt *a, struct ranks *members) {
  const struct net_queries *queries = a->observers.visitor.queries;
  if (queries != NULL)
    ranks_broadcast(members, 0, queries->known, queries->bytes);
}

/* Collective: names a rank that has run out of memory. */
static void find_exhausted(struct attempt *a, struct ranks *members,
                           const struct search_result *result) {
  const bool is_exhausted = result->limit == SEARCH_MEMORY && result->lacks_memory_here;
  uint8_t is_any = is_exhausted;
  members->merge(members, &is_any, sizeof is_any);
  if (!is_any)
    return;
  const uint32_t rank = (uint32_t)ranks_least(members, is_exhausted ? members->me : members->n);
  struct outcome_rank *exhausted = &a->outcome.exhausted;
  exhausted->memory = a->plan->cluster->memory;
  ranks_broadcast(members, rank, &exhausted->memory, sizeof exhausted->memory);
  exhausted->number = members->member[rank].number;
  exhausted->host = a->plan->ranks->member[exhausted->number].host_name;
}

void attempt_search_on_ranks(struct ranks *ranks, struct division division, struct attempt *a,
                             struct cluster_failure *failure, struct search_result *result) {
  if (!cluster_agree(ranks, failure))
    return;
  const bool are_all = division_members(ranks, division) == ranks->n;
  struct ranks *members = are_all ? ranks : ranks->subset(ranks, a != NULL);
  if (a != NULL) {
    a->search.parallel.ranks = members;
    share_answers(a, members);
    search_run(a->system.ts, &a->search, attempt_budget(a), result);
    find_exhausted(a, members, result);
    a->search.parallel.ranks = ranks;
    if (result->limit == SEARCH_UNREADABLE)
      cluster_fail(failure, EXIT_INVALID, sink_why(a->search.checkpoint.resume));
  }
  if (members != NULL && !are_all)
    members->close(members);
  cluster_agree(ranks, failure);
}

/* Under --mpi, the other ranks have already received CLUSTER_PREPARE. */
static void search_next(struct attempt *a, struct runs *runs) {
  struct search_result result = {.budget = a->result.budget};
  a->search.seed = runs->seed + runs->n;
  if (a->search.parallel.ranks == NULL) {
    search_run(a->system.ts, &a->search, attempt_budget(a), &result);
  } else {
    cluster_send(a->plan->ranks, CLUSTER_SEARCH);
    attempt_search_on_ranks(a->plan->ranks, a->division, a, &a->failure, &result);
  }
  record_run(a, runs, &result, a->failure.status == 0 && result.limit != SEARCH_PROCESS_SLOTS);
}

/* The ranks that make the runs of the attempt's swarm, or NULL. */
static struct ranks *ranks_of_swarm(const struct attempt *a) {
  return a->role == ATTEMPT_LEADING ? a->plan->ranks : NULL;
}

/* Tells the ranks to make the wave. False if one has failed. */
static bool order_wave(struct attempt *a, const struct swarm_wave *wave) {
  struct cluster_command command = {
      .verb = CLUSTER_WAVE,
      .wave = {wave->first, wave->n, a->search.store.parameter, a->search.limit.seconds}};
  cluster_broadcast(wave->ranks, &command);
  return cluster_agree(wave->ranks, &a->failure);
}

/* Runs the next `n` runs of a swarm as one wave. */
static void search_wave(struct attempt *a, struct runs *runs, struct swarm_run *run,
                        uint32_t n) {
  const struct swarm_wave wave = {a->system.ts, &a->search, a->variant->loaded->budget,
                                  runs->n,      n,          ranks_of_swarm(a)};
  if (wave.ranks != NULL && !order_wave(a, &wave)) {
    struct search_result none = swarm_without_memory(&wave);
    record_run(a, runs, &none, false);
    return;
  }
  swarm_search(&wave, run);
  for (uint32_t i = 0; i < n; i++)
    if (run[i].is_stopped) {
      runs->run[runs->n] = (struct outcome_run){
          .seed = runs->seed + runs->n, .stored = run[i].stored, .is_stopped = true};
      runs->n++;
    } else {
      runs->are_done |= swarm_is_ended_by(&run[i].result);
      record_run(a, runs, &run[i].result, run[i].result.limit != SEARCH_PROCESS_SLOTS);
    }
}

/* How many of the runs are made at once; 0 if they are no swarm. */
static uint32_t width_of(const struct attempt *a, uint32_t all) {
  const struct plan_threads *threads = &a->plan->threads;
  if (!threads->is_swarm || a->role == ATTEMPT_ASIDE)
    return 0;
  if (ranks_of_swarm(a) != NULL)
    return MIN_OF(a->plan->ranks->n, all);
  return swarm_width(&a->search, a->plan->loaded->budget, MIN_OF(threads->n, all));
}

/* The runs of --runs share one time limit, and each has its own hash function. They stop once
 * one finds an error or is exact. A model with external state gets only one. */
bool attempt_search(struct attempt *a) {
  const struct loaded *l = a->plan->loaded;
  const uint32_t all = a->role == ATTEMPT_ASIDE ? 1 : a->plan->config->methods.runs;
  const uint32_t width = width_of(a, all);
  struct swarm_run *wave = width == 0 ? NULL : ARENA_ARRAY(l->arena, width, struct swarm_run);
  struct runs runs = {.run = all == 1 ? &a->only_run
                                      : ARENA_ARRAY(l->arena, all, struct outcome_run),
                      .seed = a->search.seed,
                      .are_valid = true};
  const double seconds = a->search.limit.seconds, began = clock_now();
  if (a->has_result) /* of a suspended search; its counts stay until the search returns */
    search_result_free(&a->result);
  a->has_result = false;
  while (runs.n < all && !runs.are_done) {
    if (width > 0)
      search_wave(a, &runs, wave, MIN_OF(all - runs.n, width));
    else
      search_next(a, &runs);
    if (seconds > 0) {
      a->search.limit.seconds = began + seconds - clock_now();
      runs.are_done |= a->search.limit.seconds <= 0;
    }
  }
  a->search.limit.seconds = seconds;
  a->outcome.run = runs.run;
  a->outcome.n_runs = runs.n;
  a->outcome.runs_at_once = width > 0 ? width : 1;
  a->outcome.runs_on_ranks = width > 0 && ranks_of_swarm(a) != NULL;
  a->has_result = true;
  return runs.are_valid;
}

/* ---- after the search ---- */

/* The whole has counted the result's memory too, so that can be freed there. */
void attempt_close_view(struct attempt *a) {
  if (a->view == NULL || a->suspended != NULL)
    return;
  a->result.budget = a->variant->loaded->budget;
  budget_close(a->view);
  a->view = NULL;
}

/* The user is to see the true events and values. An initial state of TS_NONE means that there
 * is no trail. */
static bool unreduce(struct attempt *a) {
  struct outcome *outcome = &a->outcome;
  struct replay *r = &a->replay;
  const struct search_trail *found = &a->result.error.trail;
  if (a->is_unreduced || found->initial == TS_NONE)
    return true;
  r->found = &a->result.error;
  const bool translates = replay_is_needed(r) || a->system.guided != NULL;
  enum replay_status status = translates ? replay_translate(r, a->system.base, found)
                                         : unmerged_replay(r, a->system.base, found);
  if (status == REPLAY_FINE && !translates)
    return true;
  if (status == REPLAY_FINE)
    status = unmerged_replay(r, r->system.base, &r->trail);
  if (status == REPLAY_FINE) {
    system_close(&a->system);
    a->system = r->system;
    r->system = (struct system){0};
    replay_swap(r, &a->result);
    a->is_unreduced = true;
    outcome->shape = a->system.base->shape;
    outcome->system = r->variant->loaded->ts->shape;
    outcome->paths = r->paths;
    outcome->n_removals = r->lift.n_inserted;
    return true;
  }
  a->result.error.trail.initial = TS_NONE;
  const bool is_stopped = guard_is_overdue();
  a->is_spurious = status == REPLAY_BROKEN && !is_stopped;
  outcome->reason =
      is_stopped ? search_replay_stopped
      : a->is_spurious
          ? "the counterexample does not replay in the model without reductions"
          : "an error was found, but too little memory is left to replay it: raise --memory";
  return is_stopped || a->is_spurious;
}

/* Once the specification has been cut short, a rejection may only show that limit. */
static void withdraw_cut_rejection(struct attempt *a, const struct loaded *l) {
  struct search_result *r = &a->result;
  if (!search_is_rejection(a->outcome.shape, &r->error) || refinement_limit(l) == NULL)
    return;
  a->outcome.reason = refinement_limit(l);
  a->is_spurious = false;
  r->error = (struct search_error){
      .index = TS_NONE, .trail = {.initial = TS_NONE, .event = r->error.trail.event}};
  r->stats.errors = 0;
  r->verdict = SEARCH_INCONCLUSIVE;
  r->guarantee = SEARCH_PARTIAL;
  r->limit = SEARCH_STEP_LIMIT;
  r->limit_fault = TS_NONE;
}

/* Deadlocks are left to the search for safety. An initial state whose values are rejected has
 * no set, and so is no state of the product. */
static void judge_refinement(struct attempt *a) {
  const struct loaded *l = a->variant->loaded;
  struct search_result *r = &a->result;
  r->stats.deadlocks = 0;
  withdraw_cut_rejection(a, l);
  if (r->verdict == SEARCH_VERIFIED)
    a->outcome.reason = refinement_doubt(l);
  if (!search_is_rejection(l->ts->shape, &r->error) || r->error.in_last_event ||
      a->is_unreduced)
    return;
  const uint64_t n =
      monitored_rejected_starts(l->ts, arena_alloc(l->arena, ts_stride(l->ts->shape)));
  r->stats.stored -= MIN_OF(n, r->stats.stored);
  r->stats.visited -= MIN_OF(n, r->stats.visited);
}

/* outcome->reason says why the result does not prove what it seems to, and is NULL if it does.
 */
bool attempt_judge(struct attempt *a) {
  struct outcome *outcome = &a->outcome;
  struct plan *plan = a->plan;
  const struct loaded *l = a->variant->loaded;
  outcome->result = &a->result;
  outcome->search = &a->search;
  outcome->external = ts_external(l->ts) == NULL ? NULL : ts_external(l->ts)->name;
  outcome->has_changed_c_memory = ts_watched_has_changed(l->ts);
  outcome->has_unmatched = l->ts->stateful != NULL;
  a->search.fairness = plan->search.fairness; /* what holds on all runs holds on fair ones */
  if (l->model != NULL) {
    outcome->excluded = ir_excludes(l->model, REDUCE_MERGE) ? REDUCE_MERGE : 0;
    a->n_merged = l->model->n_merged;
    a->n_cleared = l->model->n_cleared;
    outcome->merged = l->reductions & REDUCE_MERGE ? &a->n_merged : NULL;
    outcome->cleared = l->reductions & REDUCE_DEAD ? &a->n_cleared : NULL;
  }
  outcome->reason = external_doubt(l, &a->result);
  if (l->observed)
    judge_refinement(a);
  if (outcome->reason == NULL)
    outcome->reason = judge_limit(l, outcome);
  if (outcome->reason == NULL)
    outcome->reason = judge_endless(l, outcome);
  const bool renames_goals = symmetry_moves_goals(a->system.base->shape->renamings,
                                                  a->search.fairness != SEARCH_UNFAIR);
  if (outcome->reason == NULL && !renames_goals)
    outcome->reason = judge_fairness(l, a->system.base, outcome);
  system_judge(&a->system, plan->loaded, outcome);
  system_unwrap(&a->system);
  a->search.reduce.check = NULL;
  if (a->result.verdict == SEARCH_VERIFIED && outcome->reason == NULL && !is_for_goal(a))
    outcome->reason = plan_omission(plan);
  if (a->result.verdict == SEARCH_VERIFIED && outcome->reason == NULL &&
      !plan->config->model.trusts_c_memory)
    outcome->reason = judge_c_memory(l);
  observers_report(&a->observers, a->task, l, outcome);
  if (outcome->reason == NULL && a->result.error.kind >= SEARCH_UNBOUNDED)
    outcome->reason = flaws_replay(l, &a->result);
  const bool has_error = a->result.verdict == SEARCH_VIOLATED && outcome->reason == NULL;
  const bool has_memory = !has_error || unreduce(a);
  if (outcome->reason == NULL && renames_goals &&
      a->is_unreduced) /* only a real run can tell */
    outcome->reason = judge_fairness(l, a->system.base, outcome);
  if (l->observed && has_error && a->replay.variant != NULL)
    withdraw_cut_rejection(a, a->replay.variant->loaded);
  if (has_error && (a->result.is_replayed || a->result.error.trail.initial == TS_NONE))
    outcome->evidence |= GATE_REPLAYED;
  if (!plan_answers_queries(plan, a->task)) {
    outcome_judge(outcome);
  } else { /* queries are judged after the last search */
    queries_record(&plan->queries, a->task, outcome, &a->observers.bound,
                   !a->observers.flaws.has_found);
    outcome->verdict = outcome->reason == NULL ? OUTCOME_VERIFIED : OUTCOME_INCONCLUSIVE;
  }
  return has_memory;
}

struct loaded *attempt_shown(const struct attempt *a) {
  return (a->is_unreduced ? a->replay.variant : a->variant)->loaded;
}

bool attempt_has_error(const struct attempt *a) {
  return a->outcome.verdict == OUTCOME_VIOLATED && a->result.error.kind != SEARCH_NO_ERROR;
}

bool attempt_has_witness(const struct attempt *a) {
  return a->outcome.verdict == OUTCOME_VERIFIED && outcome_has_witness(&a->outcome) &&
         a->result.error.trail.initial != TS_NONE;
}

bool attempt_has_trail(const struct attempt *a) {
  return attempt_has_error(a) && a->result.error.trail.initial != TS_NONE;
}

/* src/ir/PROOFS.md has the reasons. */
static bool takes_real_steps(const struct attempt *a) {
  const struct ir_model *m = a->variant->loaded->model;
  return m != NULL && (m->weak == NULL || !m->weak->adds_runs) &&
         !symmetry_is_applied(a->system.symmetry) &&
         !symmetry_is_applied(a->outcome.symmetry) &&
         (!(m->applied & (REDUCE_CALLS | REDUCE_STAY)) || (m->reductions & REDUCE_SLICE));
}

/* Building the initial state again would run embedded C, or ignore the chosen values. */
void attempt_list_cuts(const struct attempt *a, struct cuts *cuts) {
  if (!a->has_result || a->result.truncated == NULL || !takes_real_steps(a))
    return;
  const struct loaded *l = a->variant->loaded;
  const struct ts_shape *shape = l->ts->shape;
  assert(a->result.truncated_bytes == shape->n_truncations * sizeof *a->result.truncated);
  if (ts_code(l->ts)->initial_cuts != NULL && !loaded_runs_c(l) &&
      l->model->starts.n_cells == 0)
    ts_code(l->ts)->initial_cuts(l->ts, a->result.truncated);
  for (uint32_t i = 0; i < shape->n_truncations; i++) {
    const struct ts_cut *cut = &shape->truncation[i];
    const int32_t value = (int32_t)(uint32_t)a->result.truncated[i];
    if (a->result.truncated[i] != 0 && !cut->is_quiet && cut->position.file != NULL)
      cuts_add(cuts, cut, value, ir_truncate(value, cut->bits, cut->is_signed));
  }
}

void attempt_close(struct attempt *a, struct variants *variants) {
  search_discard(a->suspended);
  if (a->has_result)
    search_result_free(&a->result);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    witness_free(a->plan->loaded->budget, a->riders.witness[i]);
  budget_free(a->plan->loaded->budget, BUDGET_OTHER, a->postponed.found.trail.event,
              a->postponed.trail_bytes);
  invariant_view_close(a->riders.view);
  system_close(&a->system);
  replay_close(&a->replay);
  if (a->numbered.seen.budget != NULL)
    fingerprints_clear(&a->numbered.seen);
  profile_close(a->descent.profile);
  budget_close(a->view);
  variants_release(variants, a->variant);
}
