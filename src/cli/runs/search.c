/* search.c - runs a query as an ordinary search with an observer, and audits it. See runs.h. */
#include "cli/runs/runs.h"

#include "driver/job/job.h"
#include "driver/methods/reductions.h"

#include "base/guard.h"
#include "search/forget/forget.h"
#include "search/forget/strategy.h"
#include "search/frontier/frontier.h"
#include "search/measure/measure.h"
#include "ts/check/audit.h"

#include <string.h>

enum {
  AUDIT_COST = 15000000, /* in nanoseconds of search_cost(), */
  AUDIT_PART = 50,       /* and this part of the search's cost */
  STEPPER_PART = 4       /* of that, for the interpreter */
};

struct asking {
  struct runs *runs;
  const struct runs_query *query;
  bool is_answered, lacks_memory;
};

static const struct ir_variable *monitor_state(const struct runs *r) {
  return &r->replay.searched->loaded->model->monitor->state;
}

struct line_position runs_position_in(const struct runs *r, const uint8_t *state) {
  struct line_position at;
  memcpy(&at, state + monitor_state(r)->offset, sizeof at);
  return at;
}

void runs_set_position(const struct runs *r, uint8_t *state, struct line_position at) {
  memcpy(state + monitor_state(r)->offset, &at, sizeof at);
}

/* Calls `take`, or without a trail `wants`. A search cannot be left by a jump. */
static bool call(struct asking *a, const struct search_trail *trail) {
  const struct runs_query *q = a->query;
  jmp_buf on_exhausted;
  jmp_buf *const outer = arena_guard_fallback(a->runs->loaded.arena, &on_exhausted);
  volatile bool answer = false;
  if (setjmp(on_exhausted) != 0)
    a->lacks_memory = true;
  else if (!a->is_answered && !a->lacks_memory)
    answer = trail == NULL ? q->wants(q->context) : q->take(q->context, trail);
  arena_guard_fallback(a->runs->loaded.arena, outer);
  return answer;
}

static uint64_t test(const void *asking, uint64_t conditions, const uint8_t *state,
                     uint32_t length) {
  struct asking *a = (struct asking *)(uintptr_t)asking;
  struct runs_view *v = a->query->view;
  if (a->is_answered)
    return 0;
  ts_copy(v->ts->shape, v->state, state, v->length = length);
  return call(a, NULL) ? conditions : 0;
}

static void report(void *asking, uint32_t condition, const struct search_trail *trail,
                   const struct search_stats *stats) {
  struct asking *a = asking;
  (void)condition;
  (void)stats;
  a->lacks_memory |= trail->initial == TS_NONE;
  a->is_answered = !call(a, trail) && !a->lacks_memory;
}

static bool goes_on(void *asking, const struct search_visited *visited) {
  const struct asking *a = asking;
  (void)visited;
  return !a->is_answered && !a->lacks_memory;
}

static void search(struct asking *a, struct search_result *result) {
  struct runs *r = a->runs;
  const struct runs_query *q = a->query;
  const struct option_value *v = r->o->value;
  const struct search_observer observer = {1, test, report, a, .repeats = true};
  const struct ts *ts = restricted_open(q->view->ts, q->restriction, r->loaded.arena);
  struct measure count = {.ts = ts};
  struct strategy strategy;
  const char *why = NULL;
  struct search_options options = {
      .order.kind = frontier_by_name(q->order == RUNS_FURTHEST ? "best"
                                     : q->order == RUNS_DFS    ? "dfs"
                                                               : "bfs"),
      .store = {.kind = store_kinds[0], .migrates = q->order == RUNS_BFS},
      .reduce = {.kind = ts->shape->control != NULL ? reductions_automatic() : NULL,
                 .is_audited = q->is_proof && !v[OPTION_NO_AUDIT].given},
      .limit = {.states = v[OPTION_MAX_STATES].number,
                .seconds = r->deadline > 0 ? search_seconds_until(r->deadline) : 0},
      .ignores_assertions = true,
      .keep_going = true,
      .parents = true,
      .observer = &observer,
      .visit = goes_on,
      .visitor = a};
  if (q->max_states > 0 && (options.limit.states == 0 || q->max_states < options.limit.states))
    options.limit.states = q->max_states;
  if (q->order >= RUNS_FURTHEST)
    measure_add_slot(&count, monitor_state(r)->first_slot, q->order == RUNS_FURTHEST);
  if (q->order == RUNS_FURTHEST)
    options.order.measure = &count;
  /* Unfinished lines are then beginnings of the log's, and the longer ones are numbered later.
   */
  if (q->order == RUNS_FURTHEST && !v[OPTION_ONLY_LINES].given && !v[OPTION_IGNORE].given)
    measure_add_slot(&count, monitor_state(r)->first_slot + 1, true);
  if (q->order == RUNS_SWEEP && strategy_parse(&strategy, STRATEGY_DEFAULT, &why)) {
    options.forget = (struct search_forget_options){forget_by_name("sweep-line"), &strategy,
                                                    .progress = &count};
    options.limit.visits_per_state = 2; /* no state is visited twice until memory is short */
  }
  r->is_searching = true;
  search_run_once(ts, &options, r->loaded.budget, result);
  r->is_searching = false;
  r->has_met_fault |= result->has_failed_event;
  r->visited += result->stats.visited;
}

static bool must_stop(void *unused) {
  return guard_tick(unused) != 0;
}

/* The audit's walks pass failed assertions, so `reached` is compared only if there is none. */
static struct audit_result audit(struct runs *r, const struct runs_query *q,
                                 const struct search_result *found) {
  const struct ts *ts = r->reduced.ts;
  const struct variant *full = variants_take_brief(&r->searched, 0, r->key.layout_size);
  const uint64_t credit = job_audit_credit(
      ts->shape, ts->shape,
      AUDIT_COST + search_cost(ts->shape, &found->stats, found->work) / AUDIT_PART);
  const struct audit_task task = {.subject.system = ts,
                                  .unreduced = full == NULL ? NULL : full->loaded->ts,
                                  .samples = found->samples,
                                  .has_sets = found->stats.por.is_used,
                                  .is_complete = true,
                                  .reached = found->has_failed_event ? NULL : q->reached,
                                  .credit = credit,
                                  .stepper_credit =
                                      ts->stepper->obstacle == NULL ? credit / STEPPER_PART : 0,
                                  .must_stop = must_stop};
  struct audit_result result;
  r->is_auditing = true;
  audit_run(&task, r->loaded.budget, &result);
  r->is_auditing = false;
  r->audit.audits++;
  r->audit.partial += !result.is_whole;
  r->audit.missed += result.sampled == 0 || full == NULL;
  r->audit.lacks_compiled |= loaded_is_interpreted(r->replay.searched->loaded);
  r->audit.sampled += result.sampled;
  r->audit.walked += result.walked;
  return result;
}

static enum runs_outcome repeat_unreduced(struct runs *r, const struct runs_query *q,
                                          const struct audit_result *failed) {
  r->audit.has_disagreement = failed->failed == CHECK_MEANING || r->key.reductions == 0;
  r->audit.failure = arena_printf(r->loaded.arena, "%s", failed->complaint);
  r->audit.switched_off = r->audit.has_disagreement ? NULL : "all reductions";
  audit_summary_warn(r->audit.failure, r->audit.switched_off, r->o->messages);
  r->key.reductions = r->key.control = 0;
  r->limit = "the interpreter and the compiled model disagree";
  return r->audit.has_disagreement ? RUNS_STOPPED : runs_search(r, q);
}

enum runs_outcome runs_search(struct runs *r, const struct runs_query *q) {
  struct asking a = {r, .query = q};
  struct search_result result;
  struct audit_result audited = {0};
  if (q->view == &r->reduced) {
    const struct variant *searched = variants_take(&r->searched, r->key, NULL);
    r->limit = r->searched.why;
    if (searched == NULL)
      return RUNS_STOPPED;
    r->replay.searched = searched;
    runs_begin(r, q->view, searched->loaded->ts);
  }
  search(&a, &result);
  const enum search_limit limit =
      a.lacks_memory || result.limit == SEARCH_REVISITS || result.limit == SEARCH_TREE
          ? SEARCH_MEMORY
          : result.limit;
  r->lacks_slots |= limit == SEARCH_PROCESS_SLOTS;
  r->limit = a.is_answered ? NULL
             : limit == SEARCH_STEP_LIMIT
                 ? q->view->ts->shape->fault[result.limit_fault].message
             : limit != SEARCH_NO_LIMIT ? search_limit_text(limit)
             : q->view == &r->reduced   ? r->lines.limit
                                        : NULL;
  const bool is_complete = !a.is_answered && r->limit == NULL && !runs_must_stop(r);
  /* A merged step that fails hides the state before it. */
  const bool must_unmerge = is_complete && q->is_proof && result.has_failed_event &&
                            r->replay.searched->loaded->model->n_merged > 0;
  if (is_complete && !must_unmerge && q->is_proof && !r->o->value[OPTION_NO_AUDIT].given)
    audited = audit(r, q, &result);
  search_result_free(&result);
  if (must_unmerge) {
    r->key.reductions &= ~(uint32_t)REDUCE_MERGE;
    return runs_search(r, q);
  }
  if (audited.failed != CHECK_NOTHING)
    return repeat_unreduced(r, q, &audited);
  return a.is_answered                                          ? RUNS_ANSWERED
         : is_complete                                          ? RUNS_COMPLETE
         : limit == SEARCH_MEMORY || limit == SEARCH_MAX_STATES ? RUNS_TOO_LARGE
                                                                : RUNS_STOPPED;
}

static void close_guided(void *ts) {
  paths_close(ts);
}

static void forget_positions(void *runs, uint8_t *state) {
  struct runs *r = runs;
  struct line_position at = runs_position_in(r, state);
  lines_keep_only(&r->lines, &at);
  runs_set_position(r, state, at);
}

struct event_list runs_translate(struct runs *r, const struct search_trail *path,
                                 struct arena *arena) {
  r->replay.normalise = r->origin.monitor != NULL && !r->is_searching ? forget_positions : NULL;
  r->replay.context = r;
  const enum replay_status status = replay_translate(&r->replay, r->reduced.ts, path);
  if (status == REPLAY_BROKEN && !guard_is_overdue())
    runs_fail_replay(r);
  if (status != REPLAY_FINE)
    arena_fail(arena);
  const uint32_t n = r->replay.trail.n_events;
  struct event_list *run = ARENA_NEW(arena, struct event_list);
  *run = (struct event_list){r->replay.variant->loaded->ts, paths_copy(r->replay.paths, arena),
                             ARENA_ARRAY(arena, n + 1, struct ts_event), n, n + 1};
  memcpy(run->at, r->replay.trail.event, n * sizeof *run->at);
  if (run->paths.n > 0) {
    struct ts *guided = paths_open(run->ts, &run->paths, r->loaded.budget);
    if (guided == NULL)
      arena_fail(arena);
    arena_at_close(arena, close_guided, guided);
    run->ts = guided;
  }
  return *run;
}
