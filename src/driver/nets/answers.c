/* answers.c - results for a net that do not come straight from a search of it. See answers.h.
 *
 * Walks, slices and reduced nets yield runs as lists of transitions. Each is replayed in the
 * whole net before anything is concluded from it.
 */
#include "driver/nets/answers.h"

#include "driver/nets/state.h"
#include "driver/observe/queries.h"
#include "driver/output/outputs.h"

#include "net/decide/ctl.h"
#include "net/fire.h"

#include <string.h>

/* With wide counters, a marking may be too long. */
struct variant *answers_wide_net(struct job_nets *nets) {
  const struct loaded *l = nets->plan->loaded;
  struct variant_key key = nets->tasks->variants->first.key;
  const bool may_widen = l->ts->shape->n_faults > 0 && !l->config.nets.has_fixed_bits;
  for (key.layout_size = 32; may_widen && nets->wide_net == NULL && key.layout_size > 8;
       key.layout_size /= 2)
    nets->wide_net = variants_take(nets->tasks->variants, key);
  if (nets->wide_net == NULL)
    nets->wide_net = &nets->tasks->variants->first;
  return nets->wide_net;
}

/* Writes the events of the run, and leaves its last marking in the first of two rows. False if
 * a transition is not enabled, or a counter overflows. */
static bool replay(const struct net_model *m, struct net_run run, struct ts_event *event,
                   uint8_t *row) {
  const uint32_t bytes = m->layout->bytes;
  ts_code(&m->ts)->initial(&m->ts, 0, row);
  for (uint32_t i = 0; i < run.n; i++) {
    const uint32_t action = m->fire->number[run.transition[i]];
    if (action == TS_NONE || !fire_enabled(m->fire, action, row) ||
        !fire_apply(m->fire, action, row, row + bytes))
      return false;
    memcpy(row, row + bytes, bytes);
    event[i] = (struct ts_event){action, 0};
  }
  return true;
}

/* ---- queries ---- */

/* True if no other trail can need the name that --trail gives. */
static bool is_only_trail(const struct job_tasks *tasks) {
  const struct plan *plan = tasks->plan;
  return plan->queries.n == 1 && tasks->violation == NULL &&
         (plan->beside_queries == NULL || tasks->at[plan->beside_queries - plan->task].is_done);
}

/* Unless it is the only one, the file is named after the position of the query. */
static void write_trail(struct job_nets *nets, const struct loaded *l, struct net_query *query,
                        struct search_trail trail) {
  const struct plan *plan = nets->plan;
  struct search_result result = {.error = {.index = TS_NONE, .trail = trail}};
  struct outcome outcome = {.shape = l->ts->shape, .result = &result};
  struct rerun rerun = *nets->rerun;
  query->has_witness = true;
  if (is_only_trail(nets->tasks) ||
      rerun_suffix(&rerun, arena_printf(plan->loaded->arena, ".formula-%u",
                                        1 + (uint32_t)(query - plan->queries.query))))
    outputs_write_trail(plan, l, l->ts, &rerun, &outcome);
  query->trail_file = outcome.trail_file;
}

void answers_witness(struct job_nets *nets, struct net_run run) {
  const struct variant *variant = answers_wide_net(nets);
  const struct net_model *m = loaded_net(variant->loaded);
  struct arena *scratch = arena_open_nested(nets->plan->loaded->arena);
  struct ts_event *event = ARENA_ARRAY(scratch, run.n, struct ts_event);
  uint8_t *row = arena_array(scratch, 2, m->layout->bytes + (size_t)8);
  struct net_queries q = nets->plan->queries; /* shares the findings */
  const bool replays = replay(m, run, event, row);
  net_queries_use(&q, m);
  if (replays)
    net_queries_visit(&q, row);
  for (struct net_query *query = q.query; query < q.query + q.n && replays; query++)
    if (queries_lacks_witness(nets->plan, query) &&
        (net_evaluate(m->fire, query->term, row) != 0) == (query->kind == NET_POSSIBLE))
      write_trail(nets, variant->loaded, query, (struct search_trail){0, run.n, 0, event});
  arena_close(scratch);
}

/* The error of a slice's search is an answer, so it is removed from the result. */
static void take_witness(struct job_nets *nets, uint32_t task) {
  const struct attempt *a = nets->tasks->at[task].attempt;
  const struct search_error *error = &a->result.error;
  if ((error->kind != SEARCH_INVARIANT && error->kind != SEARCH_DEADLOCK) ||
      error->trail.initial == TS_NONE)
    return;
  const struct net_model *slice = loaded_net(a->variant->loaded);
  struct arena *scratch = arena_open_nested(nets->plan->loaded->arena);
  uint32_t *transition = ARENA_ARRAY(scratch, error->trail.n_events, uint32_t);
  for (uint32_t i = 0; i < error->trail.n_events; i++)
    transition[i] = slice->net->original[slice->fire->transition[error->trail.event[i].action]];
  answers_witness(nets, (struct net_run){transition, error->trail.n_events});
  arena_close(scratch);
  tasks_forget_error(nets->tasks, task);
}

/* A query that its own search has left open goes back to the shared one. A product is as large
 * as the net, and a report reads only that of the first task. */
static void take_results(struct job_nets *nets) {
  for (uint32_t i = 0; i < nets->plan->n_tasks; i++) {
    struct net_query *query = nets->plan->task[i].query;
    if (i > 0 && nets->tasks->at[i].is_done &&
        nets->tasks->at[i].attempt->system.product != NULL)
      tasks_close_product(nets->tasks, i);
    if (query != NULL && query->has_own_search)
      audits_slice(nets, i);
    if (query != NULL && nets->tasks->at[i].is_done)
      take_witness(nets, i);
    if (query != NULL && (nets->tasks->at[i].is_done || nets->tasks->at[i].failure != NULL))
      query->has_own_search = false;
  }
  audits_reopen(nets);
}

void answers_announce(struct job_nets *nets) {
  struct net_queries *q = &nets->plan->queries;
  if (q->n == 0)
    return;
  take_results(nets);
  reporter_show(nets->reporter);
  if (nets->answers == NULL || !stop_has_kept_waiting(nets->stop))
    return;
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].answer != NET_UNKNOWN && !q->query[i].is_printed) {
      const struct outcome_answer answer =
          queries_answer(nets->plan, nets->audit, &q->query[i]);
      progress_end(&nets->reporter->line);
      outcome_print_answer(&answer, nets->answers);
      fflush(nets->answers);
      q->query[i].is_printed = true;
    }
}

/* ---- tasks ---- */

struct attempt *answers_begin(struct job_nets *nets, uint32_t task, const char *technique) {
  const struct job_request request = {.task = task, .stage = PLAN_FIRST};
  const struct variant_key key = job_variant_key(nets->job, task, PLAN_FIRST);
  struct attempt *a = job_begin(nets->job, &request, &key);
  if (a == NULL)
    return NULL;
  a->has_result = true;
  a->result.store = a->search.store.kind;
  a->result.error.trail.initial = TS_NONE;
  a->observers.survey.model = NULL; /* it has surveyed no marking */
  a->observers.flaws.terminal.model = NULL;
  a->outcome.technique = technique;
  return a;
}

void answers_prove(struct job_nets *nets, struct attempt *a, bool is_audited) {
  a->result.verdict = SEARCH_VERIFIED;
  a->result.guarantee = SEARCH_EXACT;
  a->outcome.evidence = is_audited ? GATE_AUDITED : 0u;
  job_keep(nets->job, a, true);
}

bool answers_refute(struct job_nets *nets, struct attempt *a, struct search_error error,
                    struct net_run run) {
  const struct net_model *m = loaded_net(a->variant->loaded);
  struct search_result *r = &a->result;
  struct search_options options = a->search;
  struct arena *scratch = arena_open_nested(nets->plan->loaded->arena);
  uint8_t *row = arena_array(scratch, 2, m->layout->bytes + (size_t)8);
  const size_t bytes = (run.n + (size_t)1) * sizeof *error.trail.event;
  error.trail =
      (struct search_trail){0, run.n, 0, budget_alloc(r->budget, BUDGET_OTHER, bytes)};
  r->error = error;
  r->trail_bytes = error.trail.event == NULL ? 0 : bytes;
  r->verdict = SEARCH_VIOLATED;
  r->guarantee = SEARCH_EXACT;
  r->stats.errors = 1;
  options.engine = NULL;
  options.deadlock_is_error |= error.kind == SEARCH_DEADLOCK;
  options.shortens = true;
  options.limit.seconds = stop_seconds_left(nets->stop);
  const bool is_valid =
      error.trail.event != NULL && replay(m, run, error.trail.event, row) &&
      (error.kind >= SEARCH_UNBOUNDED || search_adopt_trail(a->system.ts, &options, r));
  arena_close(scratch);
  if (!is_valid)
    tasks_drop(nets->tasks, a);
  return is_valid;
}

/* ---- between and after the searches ---- */

void answers_update(struct job_nets *nets) {
  if (nets->plan->queries.n == 0)
    return;
  take_results(nets);
  if (nets->tasks->leader == NULL)
    ctl_answer(&nets->plan->queries, nets->stop->deadline);
  if (nets->tasks->leader != NULL || tasks_count_open(nets->tasks) > 0)
    answers_announce(nets);
}

void answers_finish(struct job_nets *nets, bool has_searched, bool has_used_sets) {
  const struct net_queries *q = &nets->plan->queries;
  const char *technique = NULL;
  answers_update(nets);
  for (uint32_t i = 0; i < q->n; i++) {
    const char *own = queries_technique(q->query[i].technique);
    if (q->query[i].technique != NET_BY_SEARCH)
      technique = technique == NULL || technique == own ? own : "several";
    else if (has_searched)
      return;
  }
  if (technique == NULL && q->n > 0 && has_used_sets)
    technique = queries_technique(NET_BY_SETS);
  if (technique == NULL)
    return;
  const uint32_t first = nets->plan->beside_queries == nets->plan->task ? 1 : 0;
  tasks_abandon(nets->tasks, first);
  struct attempt *a = answers_begin(nets, first, technique);
  if (a == NULL)
    return;
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].answer == NET_UNKNOWN)
      a->result.limit = a->result.ended_by = nets->stop->ended_by;
  answers_prove(nets, a, true); /* each answer passes the gate in queries_answer() */
}
