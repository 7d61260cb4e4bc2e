/* continuation.c - see continuation.h. */
#include "driver/attempt/continuation.h"

#include "search/frontier/frontier.h"
#include "ts/product/invariant.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include <string.h>

enum { CONTINUATION_STATES = 10000 };
static const double GRACE_SECONDS = 0.5; /* a continuation may exceed the time limit by this */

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
 * fault. If the last one has, it is moved from the trail into *edge. */
static uint32_t follow(const struct ts *ts, struct search_trail *trail, bool is_of_product,
                       uint8_t *row, struct ts_edge *edge) {
  const struct claim *claim = ts->shape->product_of;
  const size_t stride = ts_stride(ts->shape);
  uint32_t length = ts_code(ts)->initial(ts, trail->initial, row), k = 0;
  for (uint32_t i = 0; i < trail->n_events; i++) {
    if (claim != NULL && !is_of_product) {
      k = waiting_edge(ts, row, length);
      trail->event[i].choice = trail->event[i].choice * product_max_edges(claim) + k;
    }
    if (k == TS_NONE ||
        !ts_fire_traced(ts, row, length, trail->event[i], edge, row + stride, NULL))
      return TS_NONE;
    if (edge->kind != TS_FINE)
      return i == --trail->n_events ? length : TS_NONE;
    memcpy(row, row + stride, stride);
    length = edge->length;
  }
  return length;
}

bool continuation_prepend(struct search_result *r, const struct search_trail *stem) {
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
  r->is_replayed = false;
  return true;
}

bool continuation_search(const struct attempt *a, struct search_trail *witness,
                         bool is_of_product, struct search_result *r) {
  struct budget *budget = a->plan->loaded->budget;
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
  const size_t bytes = 2 * (size_t)ts_stride(a->system.base->shape);
  uint8_t *row = budget_alloc(budget, BUDGET_OTHER, bytes);
  const struct ts *ts = a->system.base;
  struct ts_edge last = {.kind = TS_FINE};
  const uint32_t length =
      row == NULL ? TS_NONE : follow(ts, witness, is_of_product, row, &last);
  const bool has_error = length != TS_NONE && last.kind != TS_FINE &&
                         a->system.product == NULL && a->system.guided != NULL;
  struct ts *view =
      length == TS_NONE || has_error ? NULL : invariant_view_from(ts, row, length, budget);
  if (has_error) {
    witness->n_events++;
    r->verdict = SEARCH_VIOLATED;
    r->guarantee = SEARCH_EXACT;
    r->error = (struct search_error){.kind = search_fault_error(ts->shape, &last),
                                     .index = last.fault,
                                     .in_last_event = true};
  }
  if (view != NULL)
    search_run(view, &options, budget, r);
  invariant_view_close(view);
  budget_free(budget, BUDGET_OTHER, row, bytes);
  return r->verdict == SEARCH_VIOLATED && r->limit == SEARCH_NO_LIMIT &&
         r->error.trail.initial != TS_NONE && continuation_prepend(r, witness);
}

bool continuation_adopt(const struct attempt *a, struct search_result *r, bool shortens) {
  const struct search_options options = {.limit.seconds = a->search.limit.seconds,
                                         .fairness = a->search.fairness,
                                         .earlier_cost = a->search.earlier_cost,
                                         .progress = a->search.progress,
                                         .found = a->search.found,
                                         .context = a->search.context,
                                         .first_property = a->search.first_property,
                                         .ignores_assertions = a->search.ignores_assertions,
                                         .keep_going = a->search.keep_going,
                                         .short_enough = a->search.short_enough,
                                         .effort_divisor = a->search.effort_divisor,
                                         .shortens = shortens && !a->postponed.is_wanted &&
                                                     !a->plan->mode.skips_shortening};
  return search_adopt_trail(a->system.base, &options, r);
}
