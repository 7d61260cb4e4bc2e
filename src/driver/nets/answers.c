/* answers.c - results for a net that do not come straight from a search of it. See answers.h.
 *
 * Walks, slices and reduced nets yield runs as lists of transitions. Each is replayed in the
 * whole net before anything is concluded from it.
 */
#include "driver/nets/answers.h"

#include "driver/nets/queries.h"
#include "driver/nets/state.h"
#include "driver/output/outputs.h"
#include "driver/schedule/activity.h"

#include "base/clock.h"
#include "net/decide/ctl.h"
#include "net/fire.h"

#include <string.h>

/* With wide counters, a marking may be too long. */
struct variant *answers_wide_net(struct job *job) {
  const struct loaded *l = job->plan->loaded;
  struct variant_key key = job->variants.first.key;
  const bool may_widen = l->ts->shape->n_faults > 0 && !l->o->value[OPTION_TOKEN_BITS].given;
  for (key.layout_size = 32; may_widen && job->wide_net == NULL && key.layout_size > 8;
       key.layout_size /= 2)
    job->wide_net = variants_take(&job->variants, key, NULL);
  if (job->wide_net == NULL)
    job->wide_net = &job->variants.first;
  return job->wide_net;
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
static bool is_only_trail(const struct job *job) {
  const struct plan *plan = job->plan;
  return plan->queries.n == 1 && job->violation == NULL &&
         (plan->beside_queries == NULL || job->task[plan->beside_queries - plan->task].is_done);
}

/* Unless it is the only one, the file is named after the position of the query. */
static void write_trail(struct job *job, const struct loaded *l, struct net_query *query,
                        struct search_trail trail) {
  const struct plan *plan = job->plan;
  struct search_result result = {.error = {.index = TS_NONE, .trail = trail}};
  struct outcome outcome = {.shape = l->ts->shape, .result = &result};
  struct rerun rerun = *job->rerun;
  query->has_witness = true;
  if (is_only_trail(job) ||
      rerun_suffix(&rerun, arena_printf(plan->loaded->arena, ".formula-%u",
                                        1 + (uint32_t)(query - plan->queries.query))))
    outputs_write_trail(plan, l, l->ts, &rerun, &outcome);
  query->trail_file = outcome.trail_file;
}

void answers_witness(struct job *job, struct net_run run) {
  const struct variant *variant = answers_wide_net(job);
  const struct net_model *m = loaded_net(variant->loaded);
  struct arena *scratch = arena_open_nested(job->plan->loaded->arena);
  struct ts_event *event = ARENA_ARRAY(scratch, run.n, struct ts_event);
  uint8_t *row = arena_array(scratch, 2, m->layout->bytes + (size_t)8);
  struct net_queries q = job->plan->queries; /* shares the findings */
  const bool replays = replay(m, run, event, row);
  net_queries_use(&q, m);
  if (replays)
    net_queries_visit(&q, row);
  for (struct net_query *query = q.query; query < q.query + q.n && replays; query++)
    if (queries_lacks_witness(job->plan, query) &&
        (net_evaluate(m->fire, query->term, row) != 0) == (query->kind == NET_POSSIBLE))
      write_trail(job, variant->loaded, query, (struct search_trail){0, run.n, 0, event});
  arena_close(scratch);
}

/* The error of a slice's search is an answer, so it is removed from the result. */
static void take_witness(struct job *job, struct attempt *a) {
  struct search_error *error = &a->result.error;
  if ((error->kind != SEARCH_INVARIANT && error->kind != SEARCH_DEADLOCK) ||
      error->trail.initial == TS_NONE)
    return;
  const struct net_model *slice = loaded_net(a->variant->loaded);
  struct arena *scratch = arena_open_nested(job->plan->loaded->arena);
  uint32_t *transition = ARENA_ARRAY(scratch, error->trail.n_events, uint32_t);
  for (uint32_t i = 0; i < error->trail.n_events; i++)
    transition[i] = slice->net->original[slice->fire->transition[error->trail.event[i].action]];
  answers_witness(job, (struct net_run){transition, error->trail.n_events});
  arena_close(scratch);
  error->kind = SEARCH_NO_ERROR;
  error->trail.initial = TS_NONE;
}

/* A product is as large as the net. Of any task but the first, a report reads only its claim.
 */
static void close_product(struct attempt *a) {
  const struct loaded *l = a->variant->loaded;
  struct ts_shape *shape = ARENA_NEW(l->arena, struct ts_shape);
  *shape = *l->ts->shape;
  shape->product_of = a->outcome.shape->product_of;
  a->outcome.shape = shape;
  system_close(&a->system);
  (void)system_open(&a->system, l, NULL);
}

/* A query that its own search has left open goes back to the shared one. */
static void take_results(struct job *job) {
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    struct net_query *query = job->plan->task[i].query;
    if (i > 0 && job->task[i].is_done && job->task[i].attempt->system.product != NULL)
      close_product(job->task[i].attempt);
    if (query != NULL && query->has_own_search)
      audits_slice(job, i);
    if (query != NULL && job->task[i].is_done)
      take_witness(job, job->task[i].attempt);
    if (query != NULL && (job->task[i].is_done || job->task[i].failure != NULL))
      query->has_own_search = false;
  }
  audits_reopen(job);
}

void answers_announce(struct job *job) {
  struct net_queries *q = &job->plan->queries;
  if (q->n == 0)
    return;
  take_results(job);
  job_show_progress(job, job->symbolic);
  if (job->answers == NULL || clock_now() - job->began < JOB_WAIT_SECONDS)
    return;
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].answer != NET_UNKNOWN && !q->query[i].is_printed) {
      const struct outcome_answer answer = queries_answer(job->plan, &job->audit, &q->query[i]);
      progress_end(&job->progress);
      outcome_print_answer(&answer, job->answers);
      fflush(job->answers);
      q->query[i].is_printed = true;
    }
}

/* ---- tasks ---- */

struct attempt *answers_begin(struct job *job, uint32_t task, const char *technique) {
  const struct job_request request = {.task = task, .stage = PLAN_FIRST};
  const struct variant_key key = job_variant_key(job, task, PLAN_FIRST);
  struct attempt *a = job_begin(job, &request, &key);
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

void answers_prove(struct job *job, struct attempt *a, bool is_audited) {
  a->result.verdict = SEARCH_VERIFIED;
  a->result.guarantee = SEARCH_EXACT;
  a->outcome.evidence = is_audited ? GATE_AUDITED : 0u;
  job_keep(job, a, true);
}

bool answers_refute(struct job *job, struct attempt *a, struct search_error error,
                    struct net_run run) {
  const struct net_model *m = loaded_net(a->variant->loaded);
  struct search_result *r = &a->result;
  struct search_options options = a->search;
  struct arena *scratch = arena_open_nested(job->plan->loaded->arena);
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
  options.limit.seconds = job->deadline > 0 ? search_seconds_until(job->deadline) : 0;
  const bool is_valid =
      error.trail.event != NULL && replay(m, run, error.trail.event, row) &&
      (error.kind >= SEARCH_UNBOUNDED || search_adopt_trail(a->system.ts, &options, r));
  arena_close(scratch);
  if (!is_valid)
    job_drop(job, a);
  return is_valid;
}

/* ---- the activity ---- */

/* CTL formulas are evaluated once a search has ended with all markings. */
static void update(struct job *job) {
  if (job->plan->queries.n == 0)
    return;
  take_results(job);
  if (job->leader == NULL)
    ctl_answer(&job->plan->queries, job->deadline);
  if (job->leader != NULL || job_count_open(job) > 0)
    answers_announce(job);
}

/* If no explicit search has had a part in the answers, the report shows none. */
static void finish(struct job *job) {
  const struct net_queries *q = &job->plan->queries;
  const char *technique = NULL;
  update(job);
  for (uint32_t i = 0; i < q->n; i++) {
    const char *own = queries_technique(q->query[i].technique);
    if (q->query[i].technique != NET_BY_SEARCH)
      technique = technique == NULL || technique == own ? own : "several";
    else if (job->totals.events > 0)
      return;
  }
  if (technique == NULL && q->n > 0 && job->sets.stats.sets.is_used)
    technique = queries_technique(NET_BY_SETS);
  if (technique == NULL)
    return;
  const uint32_t first = job->plan->beside_queries == job->plan->task ? 1 : 0;
  job->task[first].is_done = false;
  struct attempt *a = answers_begin(job, first, technique);
  if (a == NULL)
    return;
  for (uint32_t i = 0; i < q->n; i++)
    if (q->query[i].answer == NET_UNKNOWN)
      a->result.limit = a->result.ended_by = job->ended_by;
  answers_prove(job, a, true); /* each answer passes the gate in queries_answer() */
}

const struct activity activity_answers = {.update = update, .finish = finish};
