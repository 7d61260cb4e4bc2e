/* job_shorten.c - shortens a counterexample once it is a run of the unreduced model. See job.h.
 *
 * A search shortens its trail within its own variant (search/shorten/shorten.c). That has two
 * gaps. It only looks near the trail, so a shorter one is sought breadth-first from the start:
 * with the reductions of the main search, and finally by the symbolic engine. And under
 * symmetry it can rarely drop a step, since the later ones would then belong to other
 * processes, so it is repeated here on the real run.
 */
#include "driver/job/job.h"

#include "driver/attempt/continuation.h"
#include "driver/attempt/judge.h"
#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "search/frontier/frontier.h"

#include <assert.h>
#include <string.h>

enum {
  SHORT_TRAIL = 16, /* events, which are read sooner than the engine has started */
  NEAR_TRAIL = 20,  /* a longer one gets no more time: the engine finds a near error or none */
  SETS_FACTOR = 4,  /* of search_shortening_cost(), whose unit is a lower bound on the time */
  /* The explicit search may have this cost for each event of the trail, up to the same limit.
   * So only a trail that is too long to read makes the user wait. */
  LEVELS_COST = 20000,
  LONG_TRAIL = 100 /* events; a shorter one does not pay for opening that search */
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

static void shorten_again(struct attempt *a) {
  struct search_result r = {
      .budget = a->result.budget, .error = a->result.error, .stats = a->result.stats};
  r.error.trail = (struct search_trail){0};
  if (continuation_prepend(&r, &a->result.error.trail))
    take_error(a, &r, true);
  budget_free(r.budget, BUDGET_OTHER, r.error.trail.event, r.trail_bytes);
}

static void take_path(struct attempt *a, const struct variant *v, struct search_trail path) {
  struct search_result r = {.budget = a->result.budget};
  struct replay replay = {a->replay.variants, v, .claim = TS_NONE};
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
static bool has_time(const struct job *job, struct attempt *a) {
  a->search.limit.seconds = job->deadline > 0 ? search_seconds_until(job->deadline) : 0;
  return job_stop_reason(job) == SEARCH_NO_LIMIT;
}

static bool has_run(const struct attempt *a) {
  return attempt_has_trail(a) || attempt_has_witness(a);
}

/* ---- the explicit search ---- */

static bool suits_levels(const struct job *job, const struct attempt *a) {
  const bool was_by_levels =
      a->role != ATTEMPT_ANSWER && (a->search.order.kind->traits & FRONTIER_SHORTEST);
  const struct claim *claim = plan_claim(job->plan, a->task);
  return a->result.error.trail.n_events > LONG_TRAIL && !was_by_levels &&
         !a->result.stats.sets.is_shortest && !a->search.keep_going &&
         (claim == NULL || !claim->has_cycles) && loaded_is_compiled(job->plan->loaded) &&
         !loaded_runs_c(job->plan->loaded);
}

struct allowance {
  const struct ts_shape *shape;
  uint64_t cost;
};

/* The pause callback: ends the search once it has had its cost. */
static bool may_go_on(void *allowance, const struct search_stats *stats, uint64_t work,
                      uint64_t *due) {
  enum { WORK_BETWEEN = 4096 };
  const struct allowance *most = allowance;
  if (work < *due)
    return true;
  *due = work + WORK_BETWEEN;
  return search_cost(most->shape, stats, work) < most->cost;
}

/* It searches the attempt's own variant, so that both trails become runs of the same model. */
static void search_levels(struct job *job, struct attempt *a) {
  const uint32_t n_events = a->result.error.trail.n_events;
  const struct job_request request = {.task = (uint32_t)(a->task - job->plan->task),
                                      .stage = PLAN_MAIN,
                                      .role = ATTEMPT_NESTED,
                                      .is_optional = true};
  struct attempt *b = job_begin(job, &request, &a->variant->key);
  if (b == NULL)
    return;
  const uint64_t most = SETS_FACTOR * search_shortening_cost(job->cost / SETS_FACTOR, n_events);
  const uint64_t earned = (uint64_t)LEVELS_COST * n_events;
  struct allowance allowance = {b->system.ts->shape, earned < most ? earned : most};
  struct search_options *search = &b->search;
  search->order = (struct search_order_options){.kind = frontier_by_name("bfs")};
  search->pause = (struct search_pause_options){.call = may_go_on, .context = &allowance};
  search->limit.deep = (struct search_deep_limit){0};
  search->limit.seconds = seconds_for(SETS_FACTOR * allowance.cost);
  if (job->deadline > 0 && a->search.limit.seconds / 2 < search->limit.seconds)
    search->limit.seconds = a->search.limit.seconds / 2; /* the rest is for the other engine */
  search->profile = NULL;
  search->found = NULL;
  search->reduce.is_audited = false;
  search->as_found = true;
  const bool has_shorter =
      !b->uses_closure && attempt_search(b, true) && b->result.error.kind != SEARCH_NO_ERROR &&
      !judge_overruns_claim(b->variant->loaded, b->system.base->shape->product_of,
                            &b->result.error) &&
      b->result.error.trail.n_events < n_events && attempt_judge(b) && has_run(b) &&
      b->outcome.paths.n == 0;
  job_deactivate(job, b);
  if (has_shorter)
    take_error(a, &b->result, has_time(job, a));
  job_drop(job, b);
}

/* ---- the symbolic engine ---- */

static void search_sets(struct job *job, struct attempt *a, const struct variant *v) {
  const struct loaded *l = v->loaded;
  const uint32_t last = a->task->claim != TS_NONE;
  const struct symbolic_question question[] = {
      {.kind = SYMBOLIC_SAFETY},
      {SYMBOLIC_INVARIANT, .claim = last == 0 ? NULL : &l->ts->shape->claim[a->task->claim]}};
  struct symbolic_options options = session_options(job, l);
  options.question = question;
  options.n_questions = last + 1;
  options.is_for_claims = last > 0;
  options.is_breadth_first = true;
  options.deadlock_is_error = a->search.deadlock_is_error;
  struct symbolic *s = symbolic_open(l->ts, &options, l->budget);
  if (s == NULL)
    return;
  const uint64_t cost =
      SETS_FACTOR * search_shortening_cost(job->cost / SETS_FACTOR, NEAR_TRAIL);
  const double end = clock_now() + seconds_for(cost);
  a->search.found(a->search.context, a->outcome.shape, a->result.error.trail.n_events);
  symbolic_start(s, cost / SYMBOLIC_WORK_COST, true);
  session_wait(job, s, end);
  const struct symbolic_answer *answer = &symbolic_report(s)->answer[last];
  if (answer->verdict == SYMBOLIC_FAILS && answer->paths.n == 0 &&
      answer->path.n_events < a->result.error.trail.n_events)
    take_path(a, v, answer->path);
  symbolic_close(s);
}

static bool suits_sets(const struct job *job, const struct attempt *a) {
  const struct claim *claim = plan_claim(job->plan, a->task);
  const struct search_result *r = &a->result;
  return r->error.trail.n_events > SHORT_TRAIL && r->error.trail.n_cycle == 0 &&
         !r->stats.sets.is_used && a->search.shortens && stages_may_use_sets(job->plan) &&
         loaded_is_compiled(job->plan->loaded) &&
         (claim == NULL || session_is_invariant(a->outcome.system, claim));
}

/* ---- in turn ---- */

/* True if it replaced the trail. That saves the time for writing a long one, so the search is
 * worth a part of this time even if the deadline then cannot be met. */
static bool try_levels(struct job *job, struct attempt *a, double replay_seconds) {
  const uint32_t before = a->result.error.trail.n_events;
  const double deadline = job->deadline, soonest = clock_now() + replay_seconds / 2;
  if (deadline > soonest)
    job->deadline = deadline - replay_seconds > soonest ? deadline - replay_seconds : soonest;
  if (suits_levels(job, a) && has_time(job, a))
    search_levels(job, a);
  job->deadline = deadline;
  return a->result.error.trail.n_events < before;
}

static void try_others(struct job *job, struct attempt *a, bool is_replaced) {
  if (!is_replaced && a->replay.lift.group != NULL &&
      (a->search.shortens || a->result.error.trail.n_cycle > 0) && has_time(job, a))
    shorten_again(a);
  struct variant *v =
      !suits_sets(job, a) || !has_time(job, a)
          ? NULL
          : variants_take_brief(&job->variants, a->variant->key.reductions & SESSION_REDUCTIONS,
                                a->variant->key.layout_size);
  if (v != NULL && v->loaded->ts->stepper->obstacle == NULL)
    search_sets(job, a, v);
  variants_release(&job->variants, v);
}

/* Replaying a new trail and writing the final one each take about as long per event as the
 * first replay. */
void job_shorten(struct job *job, struct attempt *a, double replay_seconds) {
  assert(has_run(a));
  if (!job->plan->is_automatic || a->search.as_found || a->outcome.paths.n > 0)
    return;
  const uint32_t before = a->result.error.trail.n_events;
  const bool is_replaced = try_levels(job, a, replay_seconds);
  if (is_replaced)
    replay_seconds *= (double)a->result.error.trail.n_events / before;
  const double deadline = job->deadline, earlier = deadline - 2 * replay_seconds;
  if (deadline > 0 && earlier <= clock_now())
    return;
  job->deadline = deadline > 0 ? earlier : 0;
  try_others(job, a, is_replaced);
  job->deadline = deadline;
}
