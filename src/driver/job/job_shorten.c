/* job_shorten.c - shortens a counterexample beyond what its search can do. See state.h.
 *
 * A search shortens its trail within its own variant (search/shorten/shorten.c). That has two
 * gaps. It only looks near the trail, so a shorter one is sought breadth-first from the start:
 * with the reductions of the main search, and finally by the symbolic engine. And under
 * symmetry it can rarely drop a step, since the later ones would then belong to other
 * processes, so it is repeated here on the real run.
 */
#include "driver/job/state.h"

#include "driver/attempt/continuation.h"
#include "driver/attempt/judge.h"
#include "driver/job/sets.h"

#include "base/bits.h"
#include "base/clock.h"
#include "search/frontier/frontier.h"

#include <assert.h>
#include <string.h>

enum {
  SHORT_TRAIL = 16, /* so few events are read before the engine has started */
  NEAR_TRAIL = 26,  /* a longer one gets no more time: the engine finds a near error or none */
  SETS_FACTOR = 4,  /* times search_shortening_cost(), a lower bound on the time */
  /* The explicit search may have this cost for each event of the trail, up to the same limit.
   * So only a trail that is too long to read makes the user wait. */
  LEVELS_COST = 20000,
  COST_WORK = 4096, /* the work between two looks at the cost */
  TIME_PART = 8,    /* the most that it gets of --time; the replays need the rest */
  LONG_TRAIL = 100  /* events; a shorter one does not pay for opening that search */
};

bool job_has_shortest(const struct attempt *a) {
  const struct search_result *r = &a->result;
  return attempt_has_trail(a) && !a->search.shortens && a->outcome.technique == NULL &&
         r->error.trail.n_cycle == 0 && !r->stats.por.is_used && a->n_merged == 0 &&
         !(a->variant->key.reductions & REDUCE_CALLS) && a->replay.lift.n_removals == 0 &&
         (r->stats.sets.is_used
              ? r->stats.sets.is_shortest
              : (a->search.order.kind->traits & FRONTIER_SHORTEST) &&
                    a->search.forget.kind == NULL && r->guarantee == SEARCH_EXACT);
}

/* Takes over the error of another result, if its trail replays and is shorter. It may be
 * another error, but not one of another property. */
static void take_error(struct attempt *a, struct search_result *r, bool shortens) {
  struct search_error *error = &a->result.error;
  struct ts_event *own = error->trail.event;
  if (!continuation_adopt(a, r, shortens) || r->error.trail.n_events >= error->trail.n_events ||
      judge_is_of_system(a->outcome.system, &r->error) !=
          judge_is_of_system(a->outcome.system, error))
    return;
  *error = r->error;
  error->trail.event = memcpy(own, r->error.trail.event, r->error.trail.n_events * sizeof *own);
  a->outcome.n_removals = 0;
}

/* Gives `to` the error and a copy of its trail. False if memory ran out. */
static bool copy_error(struct search_result *to, const struct search_result *from) {
  *to = (struct search_result){
      .budget = from->budget, .error = from->error, .stats = from->stats};
  to->error.trail = (struct search_trail){0};
  return continuation_prepend(to, &from->error.trail);
}

static void shorten_again(struct attempt *a) {
  struct search_result r;
  if (copy_error(&r, &a->result))
    take_error(a, &r, true);
  budget_free(r.budget, BUDGET_OTHER, r.error.trail.event, r.trail_bytes);
}

static void take_path(struct attempt *a, const struct variant *v, struct search_trail path) {
  struct search_result r = {.budget = a->result.budget};
  struct replay replay = {.variants = a->replay.variants, .searched = v, .claim = TS_NONE};
  if (replay_translate(&replay, v->loaded->ts, &path) == REPLAY_FINE && replay.paths.n == 0 &&
      continuation_search(a, &replay.trail, false, &r))
    take_error(a, &r, false);
  search_result_free(&r);
  replay_close(&replay);
}

/* One expansion or ring can take far more work than is left, so the clock limits a search too.
 */
static double seconds_for(uint64_t cost) {
  return 0.75 + 1e-9 * (double)cost;
}

/* Gives the attempt the time that is left. False if there is none. */
static bool has_time(const struct job_stop *stop, struct attempt *a) {
  a->search.limit.seconds = stop_seconds_left(stop);
  return !stop_is_due(stop);
}

/* ---- the explicit search ---- */

static bool suits_levels(const struct plan *plan, const struct attempt *a) {
  const struct claim *claim = plan_claim(plan, a->task);
  const struct search_trail *trail = &a->result.error.trail;
  const bool was_by_levels = a->role == ATTEMPT_ANSWER
                                 ? a->result.stats.sets.is_shortest
                                 : (a->search.order.kind->traits & FRONTIER_SHORTEST) != 0;
  return a->result.verdict == SEARCH_VIOLATED && trail->initial != TS_NONE &&
         trail->n_events > LONG_TRAIL && !was_by_levels && !a->is_unreduced &&
         a->paths.n == 0 && !a->search.keep_going && (claim == NULL || !claim->has_cycles) &&
         loaded_is_compiled(plan->loaded) && !loaded_runs_c(plan->loaded);
}

/* Searches the attempt's own variant. The trail is taken as it was found, but only once judging
 * has shown that its error is real. */
static void search_levels(struct job *job, struct attempt *a) {
  const uint32_t n_events = a->result.error.trail.n_events;
  const struct job_request request = {
      .task = attempt_task(a), .stage = PLAN_MAIN, .role = ATTEMPT_NESTED, .is_optional = true};
  struct attempt *b = job_begin(job, &request, &a->variant->key);
  if (b == NULL)
    return;
  const uint64_t most =
      SETS_FACTOR * search_shortening_cost(job->costs.cost / SETS_FACTOR, n_events);
  const uint64_t earned = (uint64_t)LEVELS_COST * n_events;
  attempt_allow(b, MIN_OF(earned, most) / MAX_OF(a->search.effort_divisor, 1u), COST_WORK);
  struct search_options *search = &b->search;
  search->order = (struct search_order_options){.kind = frontier_by_name("bfs")};
  search->limit.deep = (struct search_deep_limit){0};
  search->limit.seconds = seconds_for(SETS_FACTOR * b->allowed_cost);
  if (job->stop.deadline > 0 && a->search.limit.seconds / TIME_PART < search->limit.seconds)
    search->limit.seconds = a->search.limit.seconds / TIME_PART;
  search->profile = NULL;
  search->found = NULL;
  search->reduce.is_audited = false;
  search->as_found = true;
  struct search_result r = {.budget = a->result.budget};
  const bool has_shorter =
      !b->uses_closure && b->joint == NULL && attempt_search(b) &&
      b->result.verdict == SEARCH_VIOLATED && b->result.error.trail.initial != TS_NONE &&
      b->result.error.trail.n_events < n_events &&
      !judge_overruns_claim(b->variant->loaded, b->system.base->shape->product_of,
                            &b->result.error) &&
      copy_error(&r, &b->result) && attempt_judge(b) && attempt_has_run(b);
  tasks_drop(&job->tasks, b);
  if (has_shorter)
    take_error(a, &r, has_time(&job->stop, a));
  budget_free(r.budget, BUDGET_OTHER, r.error.trail.event, r.trail_bytes);
}

static bool may_have_detours(const struct attempt *a) {
  const struct search_result *r = &a->result;
  return a->search.shortens || r->error.trail.n_cycle > 0 || r->stats.por.revisits > 0 ||
         (r->stats.sets.is_used
              ? !r->stats.sets.is_shortest
              : a->plan->is_automatic && !(a->search.order.kind->traits & FRONTIER_SHORTEST));
}

static void keep_for_later(struct attempt *a) {
  const struct search_error *error = &a->result.error;
  struct search_result copy;
  const bool is_left =
      a->postponed.is_wanted ||
      (error->trail.n_cycle == 0 && error->trail.n_events <= a->search.short_enough);
  if (is_left && a->result.verdict == SEARCH_VIOLATED && error->trail.n_events > 0 &&
      error->trail.initial != TS_NONE && a->paths.n == 0 && may_have_detours(a) &&
      copy_error(&copy, &a->result)) {
    a->postponed.is_waiting = true;
    a->postponed.found = copy.error;
    a->postponed.trail_bytes = copy.trail_bytes;
  }
}

void job_shorten_found(struct job *job, struct attempt *a) {
  if (job->plan->is_automatic && !a->search.as_found && suits_levels(job->plan, a) &&
      has_time(&job->stop, a))
    search_levels(job, a);
  keep_for_later(a);
}

/* ---- the symbolic engine ---- */

static void search_sets(struct job *job, struct attempt *a, const struct variant *v) {
  const struct loaded *l = v->loaded;
  const bool has_claim = a->task->claim != TS_NONE;
  const struct symbolic_question question[] = {
      {.kind = SYMBOLIC_SAFETY},
      {.kind = SYMBOLIC_INVARIANT,
       .claim = has_claim ? &l->ts->shape->claim[a->task->claim] : NULL}};
  struct symbolic_options options = sets_options(job->plan, l);
  options.question = question;
  options.n_questions = has_claim ? 2 : 1;
  options.is_for_claims = has_claim;
  options.is_breadth_first = true;
  options.deadlock_is_error = a->search.deadlock_is_error;
  struct symbolic *s = symbolic_open(l->ts, &options, l->budget);
  if (s == NULL)
    return;
  const uint64_t cost = SETS_FACTOR *
                        search_shortening_cost(job->costs.cost / SETS_FACTOR, NEAR_TRAIL) /
                        MAX_OF(a->search.effort_divisor, 1u);
  const double end = clock_now() + seconds_for(cost);
  a->search.found(a->search.context, a->outcome.shape, a->result.error.trail.n_events);
  sets_work(&job->reporter, s, cost / SYMBOLIC_WORK_COST, end);
  const struct symbolic_answer *answer = &symbolic_report(s)->answer[options.n_questions - 1];
  const bool has_shortest = answer->verdict == SYMBOLIC_FAILS && answer->paths.n == 0;
  if (has_shortest && answer->path.n_events < a->result.error.trail.n_events)
    take_path(a, v, answer->path);
  /* The path lacks a last event that fails. */
  if (has_shortest && a->result.error.trail.n_events <= answer->path.n_events + 1)
    a->postponed.is_waiting = false;
  a->postponed.has_tried_sets = true;
  symbolic_close(s);
}

static bool suits_sets(const struct plan *plan, const struct attempt *a) {
  const struct claim *claim = plan_claim(plan, a->task);
  const struct search_result *r = &a->result;
  return r->error.trail.n_events > SHORT_TRAIL && r->error.trail.n_cycle == 0 &&
         !r->stats.sets.is_used && !a->postponed.has_tried_sets && a->search.shortens &&
         stages_may_use_sets(plan) && loaded_is_compiled(plan->loaded) &&
         (claim == NULL || sets_is_invariant(a->outcome.system, claim));
}

/* ---- a judged attempt ---- */

static void try_each(struct job *job, struct attempt *a) {
  if (a->replay.lift.group != NULL && !a->postponed.is_waiting &&
      (a->search.shortens || a->result.error.trail.n_cycle > 0) && has_time(&job->stop, a))
    shorten_again(a);
  struct variant *v =
      !suits_sets(job->plan, a) || !has_time(&job->stop, a)
          ? NULL
          : variants_take_brief(&job->variants, a->variant->key.reductions & SETS_REDUCTIONS,
                                a->variant->key.layout_size, LOADED_UNOBSERVED);
  if (v != NULL && v->loaded->ts->stepper->obstacle == NULL)
    search_sets(job, a, v);
  variants_release(&job->variants, v);
}

/* A new trail has to be replayed, and the final one to be written. Each gets as long as the
 * first replay has taken. */
void job_shorten(struct job *job, struct attempt *a, double replay_seconds) {
  assert(attempt_has_run(a));
  if (!job->plan->is_automatic || a->search.as_found || a->outcome.paths.n > 0)
    return;
  const double deadline = job->stop.deadline, earlier = deadline - 2 * replay_seconds;
  if (deadline > 0 && earlier <= clock_now())
    return;
  job->stop.deadline = deadline > 0 ? earlier : 0;
  try_each(job, a);
  job->stop.deadline = deadline;
}
