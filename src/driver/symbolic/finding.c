/* finding.c - see finding.h. */
#include "driver/symbolic/finding.h"

#include "driver/symbolic/session.h"

#include "search/frontier/frontier.h"

/* The explicit search may store states of this many bytes in all, and do this much work. */
enum { AUDIT_BYTES = 1 << 18, AUDIT_WORK = 1 << 14, AUDIT_TICKS = 64 };

/* ---- the result ---- */

struct containment {
  struct symbolic *symbolic;
  const struct ts_shape *shape;
  uint8_t *row;
  bool has_missed;
};

static bool test_state(void *containment, const struct search_visited *v) {
  struct containment *c = containment;
  ts_copy(c->shape, c->row, v->state, v->length);
  c->has_missed |= !symbolic_contains(c->symbolic, c->row);
  return !c->has_missed;
}

static bool is_brief(void *, const struct search_stats *, uint64_t work, uint64_t *due) {
  *due = AUDIT_WORK;
  return work < AUDIT_WORK;
}

/* Searches up to `max_states` states explicitly. False if one has an error, or is missing from
 * the set of `engine`, which may be NULL. */
static bool search_briefly(const struct session *s, struct symbolic *engine,
                           uint64_t max_states, struct arena *arena, struct search_result *r) {
  const struct loaded *l = s->variant->loaded;
  const struct ts_shape *shape = l->ts->shape;
  struct containment c = {engine, shape, arena_alloc(arena, ts_stride(shape) + 8u), false};
  const struct search_options options = {
      .order.kind = frontier_by_name("bfs"),
      .store.kind = store_kinds[0],
      .limit.states = max_states,
      .pause = {.call = is_brief, .ticks = AUDIT_TICKS},
      .first_property = s->options.ignores_properties ? shape->n_properties : 0,
      .visit = engine != NULL ? test_state : NULL,
      .visitor = &c};
  search_run(l->ts, &options, l->budget, r);
  search_result_trim(r);
  return !c.has_missed && r->error.kind == SEARCH_NO_ERROR;
}

/* The set of a coarse run is gone by now, so its search only looks for errors. */
static void audit(struct job_sets *sets, struct symbolic_report *report,
                  struct search_result *r) {
  const uint32_t stride = ts_stride(sets->session->variant->loaded->ts->shape);
  struct symbolic *engine = report == symbolic_report(sets->engine) ? sets->engine : NULL;
  if (!search_briefly(sets->session, engine, 2 + AUDIT_BYTES / (stride + 8),
                      sets->plan->loaded->arena, r))
    report->complaint = "the explicit search leaves the set of states, or meets an error in it";
  const bool has_run = r->limit != SEARCH_STEP_LIMIT && r->stats.stored > 1;
  sets->audit->audits++;
  sets->audit->partial++;
  sets->audit->sampled += report->audited + (has_run ? r->stats.stored : 0);
  if (report->audited == 0 && !has_run)
    sets->audit->missed++;
}

/* False if the result has had no memory for them. */
static bool copy_statements(struct search_result *r, const struct symbolic_report *report) {
  if (r->n_statements > 0 && (r->reached == NULL || r->endless == NULL))
    return false;
  for (uint32_t i = 0; i < r->n_statements; i++) {
    r->reached[i] = report->reached != NULL && report->reached[i];
    r->endless[i] |= report->endless != NULL && report->endless[i];
  }
  return true;
}

/* Without an audit, a search that stops at once allocates the arrays of the result. */
void finding_make_result(struct job_sets *sets, struct symbolic_report *report,
                         enum search_limit limit, struct search_result *r) {
  if (limit == SEARCH_NO_LIMIT && sets->session->options.is_audited)
    audit(sets, report, r);
  else
    (void)search_briefly(sets->session, NULL, 1, sets->plan->loaded->arena, r);
  if (!copy_statements(r, report))
    limit = SEARCH_MEMORY;
  r->doubt = TS_DOUBT_NONE; /* the engine has had all initial states */
  r->error = (struct search_error){.index = TS_NONE, .trail.initial = TS_NONE};
  r->has_failed_event = false;
  r->store = store_kinds[0];
  r->limit = r->ended_by = limit;
  r->verdict = limit == SEARCH_NO_LIMIT ? SEARCH_VERIFIED : SEARCH_INCONCLUSIVE;
  r->guarantee = limit == SEARCH_NO_LIMIT ? SEARCH_EXACT : SEARCH_PARTIAL;
}

/* ---- its attempts ---- */

static const struct search_abstracted *copy_names(const struct search_abstracted *from,
                                                  struct arena *arena) {
  if (from == NULL)
    return NULL;
  const uint32_t n = from->n_counters + from->n_buffers + from->n_hidden;
  struct search_abstracted *to = arena_alloc(arena, sizeof *to + n * sizeof *to->name);
  *to = *from;
  for (uint32_t i = 0; i < n; i++)
    to->name[i] = (struct search_name){arena_printf(arena, "%s", from->name[i].exact),
                                       arena_printf(arena, "%s", from->name[i].label)};
  return to;
}

/* An attempt with a copy of the result. The first one gets the samples, and so audits the
 * reductions. NULL if memory ran out. */
static struct attempt *begin_with(struct job_sets *sets, uint32_t task,
                                  const struct finding *f) {
  struct symbolic_report *report = f->report;
  struct attempt *a = session_begin(sets, task);
  if (a == NULL)
    return NULL;
  if (!search_result_copy(&a->result, f->result)) {
    tasks_drop(sets->tasks, a);
    return NULL;
  }
  a->result.stats = report->stats;
  a->result.work = report->work;
  a->result.stats.deadlocks = a->system.product == NULL ? report->stats.deadlocks : 0;
  a->search.reduce.is_audited &= report->samples != NULL;
  a->result.samples = report->samples;
  report->samples = NULL;
  a->outcome.abstracted = copy_names(report->abstracted, sets->plan->loaded->arena);
  a->outcome.digits = f->digits;
  return a;
}

bool finding_keep(struct job_sets *sets, uint32_t task, const struct finding *f) {
  struct attempt *a = session_reopens(sets->tasks, task) ? begin_with(sets, task, f) : NULL;
  if (a == NULL)
    return true;
  const bool is_trusted = job_vouch(sets->job, a);
  if (is_trusted)
    job_keep(sets->job, a, true);
  else
    tasks_drop(sets->tasks, a);
  return is_trusted;
}

bool finding_note_faultless(struct job_sets *sets, uint32_t task, const struct finding *f) {
  struct attempt *a = begin_with(sets, task, f);
  if (a == NULL)
    return true;
  a->search.deadlock_is_error = false;
  const bool is_trusted = job_vouch(sets->job, a);
  if (a->outcome.evidence & GATE_AUDITED)
    sets->faultless = a->outcome.abstracted;
  tasks_drop(sets->tasks, a);
  return is_trusted;
}
