/* each.c - counts errors, and writes the numbered trails that are requested during a search.
 *
 * A trail is made at once, because the stack and the tree soon lose the path. Following parent
 * links fires events again, so the model's C memory is restored afterwards.
 *
 * This serves searches that continue after an error, like pan -c0 -e, those with an observer
 * (options.h), and embedded C code that requests a trail to the current state.
 */
#include "search/error/errors.h"

#include "base/clock.h"
#include "ts/memory.h"

bool worker_count_error(struct worker *w) {
  const uint64_t most = w->search->options->max_errors;
  if (most != 0 && w->stats.errors >= most)
    return false;
  w->stats.errors++;
  if (w->stats.errors == most)
    search_limit(w->search, SEARCH_MAX_ERRORS);
  return true;
}

/* Leaves *trail unchanged if it cannot be made. Returns the array of *bytes bytes that the
 * caller must free, or NULL. Its entry 0 only names the initial state, in `choice`, so the
 * trail's events begin at entry 1. */
static struct ts_event *make_trail(struct search *s, const struct search_found *found,
                                   struct search_trail *trail, size_t *bytes) {
  if (s->path_source.kind == PATH_NONE)
    return NULL;
  const bool has_event = found->number == STORE_NONE || found->event.action != TS_NONE;
  const uint64_t n = s->path_source.path(s, found->number, NULL);
  *bytes = (n + 1) * sizeof(struct ts_event);
  struct ts_event *event = n >= TS_NONE ? NULL : budget_alloc(s->budget, BUDGET_OTHER, *bytes);
  if (event == NULL)
    return NULL;
  ts_memory_request(s->ts, TS_MEMORY_RETRACE);
  const bool is_complete = s->path_source.path(s, found->number, event) != PATH_BROKEN;
  ts_memory_request(s->ts, TS_MEMORY_REWIND);
  event[n] = found->event;
  if (is_complete)
    *trail = (struct search_trail){event[0].choice, (uint32_t)(n + (has_event ? 1 : 0) - 1), 0,
                                   event + 1};
  return event;
}

static void write_trail(struct search *s, struct search_error error,
                        const struct search_found *found, long number) {
  size_t bytes = 0;
  struct ts_event *event = make_trail(s, found, &error.trail, &bytes);
  s->options->trails.write(s->options->trails.context, number, &error);
  if (event != NULL)
    budget_free(s->budget, BUDGET_OTHER, event, bytes);
}

void search_emit_error(struct search *s, const struct search_error *error,
                       const struct search_found *found) {
  if (s->options->trails.note != NULL)
    s->options->trails.note(s->options->trails.context, error, found->length);
  if (s->options->trails.of_errors)
    write_trail(s, *error, found, s->result->next_trail++);
}

void search_emit_lasso(struct search *s, const struct search_error *error) {
  if (s->options->trails.note != NULL)
    s->options->trails.note(s->options->trails.context, error,
                            error->trail.n_events - error->trail.n_cycle);
  if (s->options->trails.of_errors)
    s->options->trails.write(s->options->trails.context, s->result->next_trail++, error);
}

/* Reports the observer's conditions that are false in the state that `found` locates. A
 * partition of a parallel search only notes the state, in s->witness, since its path leads
 * through other partitions. */
static void report_observed(struct search *s, uint64_t failed,
                            const struct search_found *found) {
  const struct search_observer *observer = s->options->observer;
  struct search_trail trail = {.initial = TS_NONE};
  size_t bytes = 0;
  struct ts_event *event = s->witness != NULL ? NULL : make_trail(s, found, &trail, &bytes);
  struct search_stats stats = s->worker->stats;
  stats.seconds = s->before + (clock_now() - s->began);
  stats.memory.resident = budget_peak_resident();
  s->store_kind->usage(s->store, &stats.memory.store);
  if (s->worker->frontier != NULL) { /* otherwise it would be that of the last timed report */
    struct search_stats of_order = stats;
    s->worker->order->report(s->worker->frontier, &of_order);
    stats.open = of_order.open;
  }
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if ((failed >> i & 1) && s->witness != NULL)
      s->witness[i] = *found;
    else if (failed >> i & 1)
      observer->report(observer->context, i, &trail, &stats);
  if (event != NULL)
    budget_free(s->budget, BUDGET_OTHER, event, bytes);
}

/* An observer lets one search also check the formulas `[] p` of other tasks (driver/sharing.h).
 */
void worker_observe(struct worker *w, const struct rows *rows, uint32_t from, uint32_t to) {
  struct search *s = w->search;
  const struct search_observer *observer = s->options->observer;
  for (uint32_t i = from; i < to && (s->watched & ~observer->of_events) != 0; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    if (rows->answer[i] != STORE_NEW)
      continue;
    const uint8_t *row = rows->batch.rows + i * rows->batch.stride;
    const uint64_t failed =
        observer->test(observer->context, s->watched & ~observer->of_events, row, edge->length);
    s->watched &= observer->repeats ? UINT64_MAX : ~failed;
    if (failed != 0)
      report_observed(s, failed,
                      &(struct search_found){.number = rows->pred[i], .event = edge->event});
  }
}

void worker_observe_events(struct worker *w, const struct open *open, uint32_t from,
                           bool more) {
  struct search *s = w->search;
  const struct search_observer *observer = s->options->observer;
  const struct reducer *r = &w->reducer;
  const bool has_all = !more && r->secondary == NULL &&
                       (r->uses_por ? r->outcome < POR_REDUCED : r->reduction == NULL);
  const uint64_t failed =
      observer->test_events(observer->context, s->watched & observer->of_events, open->row,
                            open->length, has_all ? &open->into->batch : NULL, from);
  s->watched &= ~failed;
  if (failed != 0)
    report_observed(
        s, failed, &(struct search_found){.number = open->number, .event = {TS_NONE, TS_NONE}});
}

/* Discards requests that the model's code made, with putrail(), while events were fired for
 * another purpose. *next is the model's Nr_Trails, the number of the next trail. */
void search_open_requests(struct search *s) {
  s->requests->n = 0;
  *s->requests->next = s->result->next_trail;
}

/* Writes the trails to the state `open` that the model's code requested while it was fired.
 * Requests beyond TS_MAX_REQUESTS are passed on with number 0 and no trail. */
void search_serve_requests(struct search *s, const struct open *open) {
  s->result->next_trail = *s->requests->next;
  if (s->requests->n == 0)
    return;
  const struct ts_trail_requests requests = *s->requests;
  const struct search_error none = {.index = TS_NONE, .trail.initial = TS_NONE};
  const struct search_found here = {.number = open->number, .event = {TS_NONE, TS_NONE}};
  for (uint32_t i = 0; i < requests.n; i++)
    if (i < TS_MAX_REQUESTS)
      write_trail(s, none, &here, requests.number[i]);
    else
      s->options->trails.write(s->options->trails.context, 0, &none);
}
