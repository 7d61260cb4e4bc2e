/* trail.c - builds the trail of an error, and replays it before it is reported.
 *
 * The depth-first stack and the tree of open states hold the path's events. Parent links only
 * say which successor each state was, so the path is recomputed from the initial state. In
 * every case the trail is replayed event by event, and must end in the recorded error.
 */
#include "search/error/trail.h"
#include "search/error/walk.h"
#include "search/nodes/search_tree.h"
#include "search/reduce/apply.h"
#include "search/reduce/choose.h"

#include "base/guard.h"
#include "ts/events.h"
#include "ts/memory.h"

#include <string.h>

const char search_no_replay[] = "the counterexample that was found does not replay: this is a "
                                "fault of the model's code or of the search";

const char search_replay_stopped[] =
    "an error was found, but the run was stopped before it was replayed";

const char search_path_lost[] = "an error was found, but the path to it could not be read";

const uint8_t *worker_walk_initial(struct worker *w, uint32_t which, uint32_t *length) {
  uint8_t *row = walk_row(&w->walk, WALK_PARENT);
  memset(row, 0, w->walk.stride);
  *length = ts_code(w->search->ts)->initial(w->search->ts, which, row);
  return row;
}

/* The successor is left in the scratch row WALK_PARENT. Model errors have no successor state
 * and are not counted.
 *
 * The reduction must skip the same actions as in the search. With partial order reduction,
 * `nth` is the index times (POR_NOTE_MAX + 1) plus a note, which is 0 for a full expansion,
 * POR_NOTE_SKIPPED if worker_skip() applies, and otherwise names the reduced set. */
bool worker_follow(struct worker *w, const uint8_t *row, uint32_t *length, uint32_t by,
                   uint32_t nth, struct ts_event *event) {
  const struct ts *ts = w->search->ts;
  struct ts_batch *walk = &w->walk;
  uint8_t *parent = walk_row(walk, WALK_PARENT);
  struct open open = {.by = {by, 0}};
  if (row != parent)
    memcpy(parent, row, walk->stride);
  const uint64_t *skip = NULL;
  uint32_t note = w->reducer.uses_por ? nth % (POR_NOTE_MAX + 1) : POR_NOTE_SKIPPED;
  if (note == POR_NOTE_SKIPPED)
    skip = worker_skip(w, &open);
  else if (note != 0)
    skip = worker_choose_again(w, parent, *length, note);
  nth /= w->reducer.uses_por ? POR_NOTE_MAX + 1 : 1;
  struct ts_events events = ts_events_of(ts, parent, *length, walk);
  events.skip = skip;
  while (ts_events_next(&events)) {
    if (events.edge->kind == TS_MODEL_ERROR || nth-- > 0)
      continue;
    *event = events.edge->event;
    *length = events.edge->length;
    memcpy(parent, events.row, walk->stride);
    return true;
  }
  return false;
}

/* Allocates a trail of n events, plus the one that names the initial state. */
static bool allocate_trail(struct search *s, uint64_t n) {
  struct search_error *error = &s->result->error;
  if (n >= TS_NONE)
    return false;
  s->result->trail_bytes = (n + 1) * sizeof *error->trail.event;
  error->trail.event = budget_alloc(s->budget, BUDGET_OTHER, s->result->trail_bytes);
  error->trail.n_events = error->trail.event == NULL ? 0 : (uint32_t)n;
  s->result->lacks_trail_memory = error->trail.event == NULL;
  return error->trail.event != NULL;
}

/* Completes a trail by moving the initial state out of its list of events. */
static void seal(struct search_trail *trail) {
  trail->initial = trail->event[0].choice;
  memmove(trail->event, trail->event + 1, trail->n_events * sizeof *trail->event);
}

/* Builds the trail of the recorded error. False if the path is broken. If memory runs out, it
 * returns true without a trail. */
static bool make_trail(struct search *s) {
  struct search_trail *trail = &s->result->error.trail;
  const struct search_found *found = &s->found;
  const enum search_error_kind kind = s->result->error.kind;
  if (kind == SEARCH_ACCEPTANCE || kind == SEARCH_NONPROGRESS)
    return true; /* only the engine knew the lasso, and it kept none */
  bool has_event = found->number == STORE_NONE || found->event.action != TS_NONE;
  uint64_t n = s->path_source.path(s, found->number, NULL);
  if (!allocate_trail(s, n + (has_event ? 1 : 0) - 1))
    return true;
  if (s->path_source.path(s, found->number, trail->event) == PATH_BROKEN)
    return false;
  if (has_event)
    trail->event[n] = found->event;
  seal(trail);
  return true;
}

void search_replace_trail(struct search *s) {
  budget_free(s->budget, BUDGET_OTHER, s->kept_trail, s->result->trail_bytes);
  s->kept_trail = NULL;
  if (make_trail(s))
    s->kept_trail = s->result->error.trail.event;
  const bool must_hold = s->result->lacks_trail_memory &&
                         s->path_source.kind == PATH_FROM_TREE && !s->is_partition &&
                         s->found.number != STORE_NONE;
  s->holds_error_node |= must_hold;
  if (must_hold)
    tdtree_hold(&s->tree->nodes, tdtree_node(s->found.number));
}

void search_keep_trail(struct search *s) {
  struct search_error *error = &s->result->error;
  if (error->kind != SEARCH_NO_ERROR && error->trail.initial == TS_NONE && make_trail(s))
    s->kept_trail = error->trail.event;
}

bool worker_is_error_edge(const struct worker *w, const struct ts_edge *edge) {
  const struct search_error *error = &w->search->result->error;
  return edge->kind != TS_FINE && edge->fault == error->index &&
         search_fault_error(w->search->shape, edge) == error->kind;
}

/* The error is a deadlock, or a property that is false or cannot be evaluated. */
bool worker_is_error_state(struct worker *w, const uint8_t *row, uint32_t length) {
  const struct ts *ts = w->search->ts;
  const struct search_error *error = &w->search->result->error;
  const struct ts_code *code = ts_code(ts);
  if (error->kind >= SEARCH_UNBOUNDED) /* a flaw of a net, which no single state shows */
    return true;
  if (error->kind == SEARCH_DEADLOCK || error->kind == SEARCH_INVALID_END) {
    struct ts_events events = ts_events_of(ts, row, length, &w->walk);
    return !ts_is_valid_end(ts, row, length) && !ts_events_next(&events) &&
           !ts_events_are_stopped(&events);
  }
  for (uint32_t from = 0; from < ts->shape->n_properties; from++) {
    uint32_t fault = TS_NONE;
    from = code->violated(ts, row, length, from, &fault);
    if (from < ts->shape->n_properties &&
        (error->kind == SEARCH_MODEL_ERROR ? fault == error->index
                                           : fault == TS_NONE && from == error->index))
      return true;
  }
  return false;
}

bool search_ends_run(const struct search *s, const struct ts_edge *edge) {
  return edge->kind != TS_FINE && !(s->options->ignores_assertions &&
                                    search_fault_error(s->shape, edge) == SEARCH_ASSERTION);
}

bool search_stops_in(const struct search *s, const uint8_t *row, uint32_t length) {
  const uint32_t n = s->shape->n_properties;
  uint32_t fault = TS_NONE;
  return s->options->first_property < n &&
         ts_code(s->ts)->violated(s->ts, row, length, s->options->first_property, &fault) < n;
}

/* Whether the last event or state of a trail has the recorded error. */
static bool ends_in_error(struct search *s, const struct search_walk *end) {
  if (s->result->error.in_last_event)
    return end->edge != NULL && worker_is_error_edge(s->worker, end->edge);
  return (end->edge == NULL || end->edge->kind != TS_MODEL_ERROR) &&
         worker_is_error_state(s->worker, end->state, end->length);
}

/* Replays the trail, and checks that the error is there. A run ends at its first failed
 * assertion, which then becomes the error. A lasso may pass one that the search had not
 * reached. */
static bool shows_error(struct search *s) {
  struct search_error *error = &s->result->error;
  struct search_trail *trail = &error->trail;
  struct search_walk walk;
  for (walk_begin(&walk, s->ts, trail, &s->worker->walk); search_walk_next(&walk);) {
    const struct ts_edge *edge = walk.edge;
    if (walk.n == trail->n_events && trail->n_cycle == 0)
      return ends_in_error(s, &walk);
    if (edge != NULL && edge->kind == TS_ASSERTION && !s->options->keep_going &&
        search_ends_run(s, edge)) {
      *error = (struct search_error){search_fault_error(s->shape, edge),
                                     edge->fault,
                                     true,
                                     {trail->initial, walk.n, 0, trail->event}};
      return true;
    }
  }
  return !walk.has_failed && error->kind == search_cycle_error(s->shape->product_of) &&
         worker_trail_cycles(s->worker, trail);
}

/* A trail that does not end in the error is recorded as an internal error, so that no violation
 * is claimed. But if it has outrun the journal of embedded C, the error stands without it. */
void search_confirm_trail(struct search *s) {
  struct search_result *result = s->result;
  bool found = true;
  if (result->error.kind == SEARCH_NO_ERROR || result->is_replayed)
    return;
  s->worker->walk.tick = guard_tick_overdue;
  ts_memory_request(s->ts, TS_MEMORY_RESET);
  if (result->error.trail.initial == TS_NONE && s->path_source.kind != PATH_NONE &&
      (s->path_source.is_durable || s->holds_error_node))
    found = make_trail(s);
  if (found && result->error.trail.initial == TS_NONE)
    return;
  result->is_replayed = found && shows_error(s);
  if (!result->is_replayed && s->is_fresh_external &&
      ts_external(s->ts)->doubt == TS_DOUBT_LATER_SEARCH)
    result->error.trail.initial = TS_NONE;
  else if (!result->is_replayed)
    result->internal_error =
        guard_is_overdue() ? search_replay_stopped
        : ts_memory_has_changed(s->ts)
            ? "an error was found, but it does not replay with fresh C memory: add the C "
              "variables that steps depend on to the state with c_track"
            : search_no_replay;
}
