/* trace.c - builds the counterexamples of a parallel search.
 *
 * The parent links are followed backwards from partition to partition, which gives the index of
 * the successor taken in each step. Rank 0 then replays these from the initial state.
 */
#include "search/error/paths.h"
#include "search/error/trail.h"
#include "search/parallel/team.h"
#include "search/polling.h"

#include "base/guard.h"

#include <string.h>

/* Each step is a collective operation, so a long path can take minutes on a network. */
bool trace_share(struct team *t, struct parent_link *step, bool *flag) {
  if (t->transport.ranks == NULL)
    return true;
  struct {
    struct parent_link step;
    uint32_t flag, is_overdue;
  } shared = {*step, *flag, guard_must_stop() && guard_tick_overdue(NULL)};
  transport_merge(&t->transport, &shared, sizeof shared);
  *step = shared.step;
  *flag = shared.flag != 0;
  if (shared.is_overdue)
    t->whole.result->internal_error = search_replay_stopped;
  return !shared.is_overdue;
}

static bool reserve(struct team *t, struct team_route *path, uint64_t n) {
  const size_t item = sizeof *path->event;
  if (n <= path->capacity)
    return true;
  const uint64_t capacity = n + n / 4;
  struct ts_event *event = n >= TS_NONE
                               ? NULL
                               : budget_realloc(t->whole.budget, BUDGET_OTHER, path->event,
                                                path->capacity * item, capacity * item);
  if (event == NULL)
    return false;
  path->event = event;
  path->capacity = capacity;
  return true;
}

/* A link that is lost ends the path. */
static struct parent_link link_of(struct partition *p, uint64_t number) {
  if (!search_defers(&p->search))
    return parent_log_get(&p->parent_log, number);
  const struct store_link link = path_stored_link(&p->search, number);
  p->team->whole.has_lost_links |= p->search.has_lost_links;
  return (struct parent_link){link.parent, link.event.action, link.event.choice};
}

/* Only a state's owner knows its parent link. */
bool trace_stem(struct team *t, uint32_t partition, uint64_t number, uint64_t more,
                struct team_route *path) {
  *path = (struct team_route){0};
  bool lacks_memory = !reserve(t, path, more + 1);
  for (struct parent_link at = {number, partition, 0}; at.parent != STORE_NONE;) {
    struct partition *p = team_partition(t, at.partition);
    if (p != NULL)
      at = link_of(p, at.parent);
    else
      at = (struct parent_link){0};
    lacks_memory = lacks_memory || !reserve(t, path, path->n + 1 + more);
    bool any_lacks_memory = lacks_memory;
    if (!trace_share(t, &at, &any_lacks_memory) || lacks_memory || any_lacks_memory)
      return false;
    path->event[path->n++] = (struct ts_event){TS_NONE, at.nth};
  }
  t->whole.has_lost_links = !transport_all(&t->transport, !t->whole.has_lost_links);
  if (!transport_all(&t->transport, !lacks_memory) || t->whole.has_lost_links)
    return false;
  path_reverse(path->event, path->n);
  return true;
}

bool trace_follow(struct team *t, struct team_route *path) {
  struct worker *w = &t->partition[0]->worker;
  uint32_t length = 0;
  const uint8_t *row = worker_walk_initial(w, path->event[0].choice, &length);
  w->walk.tick = guard_tick_overdue;
  for (uint64_t i = 1; i < path->n; i++)
    if (guard_ends_replay((uint32_t)i) ||
        !worker_follow(w, row, &length, TS_NONE, path->event[i].choice, &path->event[i])) {
      t->whole.result->internal_error =
          guard_is_overdue() ? search_replay_stopped : search_no_replay;
      return false;
    }
  return true;
}

void trace_close(struct team *t, struct team_route *path) {
  budget_free(t->whole.budget, BUDGET_OTHER, path->event, path->capacity * sizeof *path->event);
  path->event = NULL;
}

/* The path becomes the trail of the result. */
static void hand_over(struct team *t, struct team_route *path) {
  struct search_result *result = t->whole.result;
  result->error.trail = (struct search_trail){.initial = path->event[0].choice,
                                              .n_events = (uint32_t)path->n - 1,
                                              .event = path->event};
  result->trail_bytes = path->capacity * sizeof *path->event;
  memmove(path->event, path->event + 1, (path->n - 1) * sizeof *path->event);
  path->event = NULL;
}

/* An error in the form that is sent between ranks. `in_last_event` means that the error is in
 * an event, such as a failed assertion, and not in a state. */
struct finding {
  struct search_found at;
  uint32_t kind, index, in_last_event, partition;
};

/* Collective: the error with the shortest trail, from the lowest partition that has one. */
static struct finding nearest_error(const struct team *t) {
  struct finding f = {0};
  uint32_t i = 0;
  while (t->status[i].error != t->sum.error)
    i++;
  const struct partition *p = team_partition(t, i);
  if (p != NULL)
    f = (struct finding){p->search.found, p->result.error.kind, p->result.error.index,
                         p->result.error.in_last_event, i};
  transport_merge(&t->transport, &f, sizeof f);
  return f;
}

/* A deadlock or a faulty event is noted by the partition that fires the state. A state that
 * violates a property is noted on arrival, with its sender and nth in place of an event.
 *
 * f.at.number is the last state before the error, and f.at.event what was fired in it. The
 * action is TS_NONE for a deadlock, and the number is STORE_NONE if an initial state is at
 * fault. */
void trace_error(struct team *t) {
  const struct finding f = nearest_error(t);
  const bool has_arrived =
      !f.in_last_event && (f.at.number == STORE_NONE || f.at.event.action != TS_NONE);
  struct team_route path;
  t->whole.result->error = (struct search_error){.kind = (enum search_error_kind)f.kind,
                                                 .index = f.index,
                                                 .in_last_event = f.in_last_event,
                                                 .trail.initial = TS_NONE};
  if (!t->whole.options->parents)
    return;
  const bool has_stem =
      trace_stem(t, has_arrived ? f.at.event.action : f.partition, f.at.number, 1, &path);
  if (has_stem && t->transport.first == 0) {
    path.event[path.n] = f.at.event;
    path.n += has_arrived ? 1 : 0;
    if (trace_follow(t, &path)) {
      path.n += f.in_last_event;
      hand_over(t, &path);
    }
  } else if (!has_stem && t->whole.result->internal_error == NULL) {
    search_limit(&t->whole, SEARCH_MEMORY);
  }
  trace_close(t, &path);
}

/* Collective: reports one condition, with the path to the witness of the lowest partition. Only
 * rank 0 makes the path. The witness, a state in which the condition is false, is noted on
 * arrival as in trace_error(), or like a deadlock if the condition concerns its events. */
static void trace_witness(struct team *t, uint32_t condition) {
  const struct search_observer *observer = t->whole.options->observer;
  struct search_trail trail = {.initial = TS_NONE};
  struct search_found at = {0};
  struct team_route path = {0};
  uint32_t i = 0;
  while (!(t->status[i].refuted >> condition & 1))
    i++;
  if (team_partition(t, i) != NULL)
    at = team_partition(t, i)->witness[condition];
  transport_merge(&t->transport, &at, sizeof at);
  const bool has_arrived = !(observer->of_events >> condition & 1);
  if (t->whole.options->parents &&
      trace_stem(t, has_arrived ? at.event.action : i, at.number, 1, &path) &&
      t->transport.first == 0) {
    path.event[path.n] = at.event;
    path.n += has_arrived ? 1 : 0;
    if (trace_follow(t, &path))
      trail =
          (struct search_trail){path.event[0].choice, (uint32_t)path.n - 1, 0, path.event + 1};
  }
  observer->report(observer->context, condition, &trail, &t->whole.result->stats);
  if (path.event != NULL)
    trace_close(t, &path);
}

void trace_witnesses(struct team *t) {
  stats_gather(t);
  search_report(&t->whole);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (t->sum.refuted >> i & 1)
      trace_witness(t, i);
  t->whole.watched &= ~t->sum.refuted;
  for (uint32_t i = 0; i < t->transport.n_local; i++)
    t->partition[i]->search.watched &= t->whole.watched;
}
