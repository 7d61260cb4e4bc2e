/* shared_results.c - answers the tasks that rode on another's search. See shared_results.h.
 *
 * Each rider gets an attempt on the product with its own claim, so that judging, reports and
 * checkpoints treat it like any other.
 *
 * A rider that was never refuted takes the carrier's result, if that has no error. A refuted
 * one has a witness, the path to a state in which its claim stops waiting. A small search of
 * the product continues from there. So it is the claim that decides whether an error follows,
 * and which. If none does, the task stays open for a search of its own.
 */
#include "driver/job/shared_results.h"

#include "driver/job/sharing.h"

#include "report/trail/cycle.h"
#include "search/frontier/frontier.h"
#include "ts/product/invariant.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include <string.h>

enum { CONTINUATION_STATES = 10000 };
static const double GRACE_SECONDS = 0.5; /* for that search, beyond the time limit */

/* ---- riders that were not refuted ---- */

/* Gives the task a copy of the carrier's result, which completes it if `is_decisive`. */
static void copy_to(struct job *job, uint32_t task, const struct attempt *carrier,
                    bool is_decisive) {
  const struct job_request request = {
      .task = task, .stage = carrier->stage, .partitions = carrier->search.parallel.partitions};
  struct attempt *a = job_begin(job, &request, &carrier->variant->key);
  if (a == NULL)
    return;
  a->has_result = true;
  if (!search_result_copy(&a->result, &carrier->result)) {
    job_drop(job, a);
    return;
  }
  if (a->system.product != NULL)
    a->result.stats.deadlocks = 0; /* a product has none */
  if (carrier->riders.exchanged != 0)
    a->system.symmetry = carrier->system.symmetry; /* which the counts are about */
  a->observers.survey.max = carrier->observers.survey.max;
  a->search.order = carrier->search.order;
  a->search.limit = carrier->search.limit;
  a->outcome.evidence = carrier->outcome.evidence;
  a->outcome.order = carrier->outcome.order;
  job->task[task].effort.is_shared = is_decisive && a->result.limit == SEARCH_NO_LIMIT;
  job_keep(job, a, is_decisive);
}

/* If the carrier's first search is complete, the model is small, and each rider makes its own.
 * If it is suspended, the carrier gets a copy too, to report if the job ends. */
void shared_results_copy(struct job *job, const struct attempt *a, bool is_decisive) {
  const uint32_t carrier = (uint32_t)(a->task - job->plan->task);
  const uint64_t riders = sharing_remaining(job, carrier, a->riders.observer.watched);
  if (a->result.error.kind != SEARCH_NO_ERROR || a->result.internal_error != NULL ||
      (a->stage == PLAN_FIRST && is_decisive == (a->role == ATTEMPT_LEADING)) ||
      (a->stage == PLAN_PROBE && !is_decisive))
    return;
  if (a->suspended != NULL)
    copy_to(job, carrier, a, false);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      copy_to(job, sharing_task(job, carrier, i), a, is_decisive);
}

/* ---- refuted riders ---- */

/* The edge on which the claim waits in a state of the product, or TS_NONE. The claim of an
 * invariant must have no choice. */
static uint32_t waiting_edge(const struct ts *product, const uint8_t *row, uint32_t length) {
  const struct claim *claim = product->shape->product_of;
  const struct ts *model = ts_product_model(product);
  const uint8_t *own = ts_product_system(row);
  const uint32_t first = claim->first[claim->initial];
  for (uint32_t i = first; i < claim->first[claim->initial + 1]; i++)
    if (claim_edge_waits(&claim->edge[i]) && !invariant_is(model->shape, claim))
      return i - first;
  return invariant_wait(model, claim, own, length - (uint32_t)(own - row));
}

/* Follows the witness. In a product, it renumbers the events of the model: a choice there also
 * encodes k, the claim's edge that waits. `row` has space for two states, and gets the last
 * one. Returns its length, or TS_NONE if the claim does not wait all the way, or an event has a
 * fault. */
static uint32_t follow(const struct ts *ts, struct sharing_witness *w, uint8_t *row) {
  const struct claim *claim = ts->shape->product_of;
  struct search_trail *trail = &w->trail;
  const size_t stride = ts_stride(ts->shape);
  uint32_t length = ts_code(ts)->initial(ts, trail->initial, row), k = 0;
  for (uint32_t i = 0; i < trail->n_events; i++) {
    struct ts_edge edge;
    if (claim != NULL && !w->is_of_product) {
      k = waiting_edge(ts, row, length);
      trail->event[i].choice = trail->event[i].choice * product_max_edges(claim) + k;
    }
    if (k == TS_NONE ||
        !ts_fire_traced(ts, row, length, trail->event[i], &edge, row + stride, NULL) ||
        edge.kind != TS_FINE)
      return TS_NONE;
    memcpy(row, row + stride, stride);
    length = edge.length;
  }
  return length;
}

/* Puts the witness in front of the result's trail. False if memory ran out. */
static bool prepend(struct search_result *r, const struct search_trail *stem) {
  struct search_trail *trail = &r->error.trail;
  const size_t n = (size_t)stem->n_events + trail->n_events;
  const size_t bytes = (n + 1) * sizeof *trail->event;
  struct ts_event *event = n >= TS_NONE ? NULL : budget_alloc(r->budget, BUDGET_OTHER, bytes);
  if (event == NULL)
    return false;
  memcpy(event, stem->event, stem->n_events * sizeof *event);
  if (trail->n_events > 0)
    memcpy(event + stem->n_events, trail->event, trail->n_events * sizeof *event);
  budget_free(r->budget, BUDGET_OTHER, trail->event, r->trail_bytes);
  *trail = (struct search_trail){stem->initial, (uint32_t)n, stem->n_cycle, event};
  r->trail_bytes = bytes;
  return true;
}

/* Makes the statistics those of the shared search, plus the continuation from its last state.
 * Both have stored that state, hence the - 1. */
static void add_shared_stats(struct search_result *r, const struct search_stats *shared) {
  const struct search_stats own = r->stats;
  struct search_stats *all = &r->stats;
  *all = *shared;
  all->errors = 1;
  if (shared->sets.is_used)
    return;
  all->stored += own.stored - 1;
  all->memory.store.states += own.stored - 1;
  all->visited += own.visited;
  all->events += own.events;
  all->matched += own.matched;
  all->peak.stored = all->stored > all->peak.stored ? all->stored : all->peak.stored;
  const uint64_t depth = r->error.trail.n_events - r->error.in_last_event;
  all->depth = depth > all->depth ? depth : all->depth;
  all->deadlocks = 0;
  all->level.known = false;
}

/* Searches on from the end of the witness, in a view of the product that starts there. True if
 * the attempt then has a confirmed counterexample. */
static bool complete(struct attempt *a, struct sharing_witness *w, uint8_t *row) {
  struct budget *budget = a->plan->loaded->budget;
  struct search_result *r = &a->result;
  const struct search_options options = {
      .order.kind = frontier_by_name("bfs"),
      .store.kind = store_by_name("full"),
      .limit.states = CONTINUATION_STATES,
      .limit.seconds =
          a->search.limit.seconds > 0 ? a->search.limit.seconds + GRACE_SECONDS : 0,
      .progress = a->search.progress,
      .context = a->search.context,
      .deadlock_is_error = a->search.deadlock_is_error,
      .first_property = a->search.first_property,
      .parents = true,
      .seed = a->search.seed};
  const uint32_t length = follow(a->system.base, w, row);
  struct ts *view =
      length == TS_NONE ? NULL : invariant_view_from(a->system.base, row, length, budget);
  if (view == NULL)
    return false;
  search_run_once(view, &options, budget, r);
  a->has_result = true;
  invariant_view_close(view);
  if (r->verdict != SEARCH_VIOLATED || r->limit != SEARCH_NO_LIMIT ||
      r->error.trail.initial == TS_NONE || !prepend(r, &w->trail))
    return false;
  search_result_trim(r);
  add_shared_stats(r, &w->stats);
  r->store = a->search.store.kind;
  struct search_options finishing = options;
  finishing.shortens = w->shortens;
  finishing.earlier_cost = a->search.earlier_cost;
  finishing.limit.seconds = a->search.limit.seconds;
  return search_adopt_trail(a->system.base, &finishing, r);
}

/* True if the lasso replays, is accepted and is fair. */
static bool adopt_lasso(struct job *job, struct attempt *a, const struct sharing_witness *w) {
  const struct loaded *l = a->variant->loaded;
  const struct ts *product = a->system.base;
  struct search_result *r = &a->result;
  const struct search_options options = {.order.kind = frontier_by_name("bfs"),
                                         .store.kind = store_by_name("full"),
                                         .limit.seconds = a->search.limit.seconds,
                                         .first_property = a->search.first_property,
                                         .fairness = a->search.fairness,
                                         .earlier_cost = a->search.earlier_cost,
                                         .shortens = true};
  a->has_result = true;
  r->verdict = SEARCH_VIOLATED;
  r->guarantee = SEARCH_EXACT;
  r->store = a->search.store.kind;
  r->error = (struct search_error){product->shape->product_of->kind == CLAIM_PROGRESS
                                       ? SEARCH_NONPROGRESS
                                       : SEARCH_ACCEPTANCE,
                                   .index = TS_NONE};
  struct cycle cycle = {.excluded_by = SEARCH_UNFAIR};
  const bool is_checked =
      prepend(r, &w->trail) && search_adopt_trail(product, &options, r) &&
      (options.fairness == SEARCH_UNFAIR ||
       cycle_analyse(product, &r->error.trail, l->budget, l->arena, &cycle));
  const bool is_wrong =
      r->internal_error == search_no_replay ||
      (cycle.excluded_by != SEARCH_UNFAIR && cycle.excluded_by <= options.fairness);
  if (is_wrong)
    job_dispute(job, "the compiled model does not confirm a cycle");
  add_shared_stats(r, &w->stats);
  return is_checked && !is_wrong;
}

static void confirm(struct job *job, uint32_t task) {
  struct sharing_witness *w = job->task[task].witness;
  const struct job_request request = {
      .task = task, .stage = w->stage, .is_symbolic = w->stats.sets.is_used};
  struct attempt *a = job_begin(job, &request, &w->key);
  if (a == NULL)
    return;
  struct budget *budget = job->plan->loaded->budget;
  const size_t bytes = 2 * (size_t)ts_stride(a->system.base->shape);
  uint8_t *row = budget_alloc(budget, BUDGET_OTHER, bytes);
  a->search.limit.seconds = job->deadline > 0 ? search_seconds_until(job->deadline) : 0;
  const bool is_found =
      row != NULL && (w->trail.n_cycle > 0 ? adopt_lasso(job, a, w) : complete(a, w, row));
  budget_free(budget, BUDGET_OTHER, row, row == NULL ? 0 : bytes);
  if (!is_found) {
    job_drop(job, a);
    return;
  }
  a->outcome.digits = request.is_symbolic ? job->sets.digits : NULL;
  job_keep(job, a, true);
  job->task[task].effort.is_shared = job->task[task].is_done && !request.is_symbolic;
}

bool shared_results_confirm(struct job *job) {
  bool any = false;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    any |= job->task[i].witness != NULL;
    if (job->task[i].witness != NULL && !job->task[i].is_done)
      confirm(job, i);
    job_drop_witness(job, i);
  }
  return any;
}
