/* results.c - turns the answers of the symbolic engine into attempts, and into the answers to
 * the queries of a net. See results.h.
 *
 * A violation becomes a witness (job/witness.h), which a small explicit search completes and
 * replays. A proof is audited once more: a short explicit search of the same variant must stay
 * within the set, and the facts of the reductions are tested in the engine's samples.
 */
#include "driver/symbolic/results.h"

#include "driver/job/shared_results.h"
#include "driver/job/sharing.h"
#include "driver/nets/answers.h"
#include "driver/nets/flaws.h"
#include "driver/nets/queries.h"
#include "driver/nets/widen.h"
#include "driver/symbolic/session.h"

#include "net/fire.h"
#include "search/frontier/frontier.h"
#include "ts/samples.h"

/* The explicit search may store states of this many bytes in all, and do this much work. */
enum { AUDIT_BYTES = 1 << 18, AUDIT_WORK = 1 << 14, AUDIT_TICKS = 64 };

/* ---- answers about a net ---- */

/* The order is that of nets_add_flaws(). */
static uint32_t flaw_at(const struct job *job, const struct net *net, uint32_t position) {
  const uint64_t property = job->plan->o->value[OPTION_PROPERTY].number;
  if ((property & OPTIONS_SOUND) && position-- == 0)
    return TS_NO_COMPLETION;
  return (property & OPTIONS_LIVE) && position < net->n_transition_groups
             ? TS_FLAWS * position + TS_NOT_LIVE
             : TS_NOT_REVERSIBLE;
}

static struct net_run run_of(const struct job *job, const struct symbolic_answer *answer) {
  const struct loaded *l = job->session->variant->loaded;
  uint32_t *run = ARENA_ARRAY(l->arena, answer->path.n_events + 1u, uint32_t);
  for (uint32_t i = 0; i < answer->path.n_events; i++)
    run[i] = loaded_net(l)->fire->transition[answer->path.event[i].action];
  return (struct net_run){run, answer->path.n_events};
}

static void take_flaw(struct job *job, uint32_t task, const struct symbolic_answer *answer,
                      bool is_dead) {
  const struct variant *v = job->session->variant;
  const struct net_model *m = loaded_net(v->loaded);
  const uint32_t flaw = is_dead ? TS_FLAWS * answer->failed[0] + TS_NEVER_FIRES
                                : flaw_at(job, m->net, answer->failed[0]);
  struct attempt *a = session_begin(job, task);
  if (a == NULL)
    return;
  a->result.store = a->search.store.kind;
  a->result.stats = job->sets.stats;
  a->observers.flaws.terminal.model = NULL;
  if (!answers_refute(job, a,
                      (struct search_error){.kind = search_flaw_error(flaw), .index = flaw},
                      run_of(job, answer)))
    return;
  a->outcome.result = &a->result;
  flaws_name_dead(&(struct terminal_unseen){answer->failed, answer->n_failed}, v->loaded,
                  &a->outcome);
  job_keep(job, a, true);
}

static void take_query(struct job *job, const struct session_purpose *p,
                       const struct symbolic_answer *answer) {
  struct net_queries *q = &job->plan->queries;
  const uint32_t i = (uint32_t)(p->query - q->query);
  const bool is_number = p->query->kind == NET_BOUND || p->query->kind == NET_STATISTIC;
  if (p->is_simplified && job->plan->distrusts_proofs)
    return;
  if (answer->digits != NULL)
    p->query->count = arena_printf(job->plan->loaded->arena, "%s", answer->digits);
  q->known->of[i].number = answer->maximum;
  net_queries_decide(q, p->query,
                     is_number                                              ? NET_NUMBER
                     : (answer->verdict == SYMBOLIC_HOLDS) != p->is_negated ? NET_TRUE
                                                                            : NET_FALSE,
                     NET_BY_SETS);
  if (queries_lacks_witness(job->plan, p->query))
    answers_witness(job, run_of(job, answer));
}

/* Takes the answers to queries, and the flaws that have been found, after the audit. A
 * transition that never fires is reported only if the net can always complete. */
static void nets_take_answers(struct job *job) {
  const struct session *s = job->session;
  const struct symbolic_answer *answer = symbolic_report(job->symbolic)->answer;
  for (uint32_t i = 1; i < s->options.n_questions; i++) {
    const struct session_purpose *p = &s->purpose[i];
    const bool has_failed = answer[i].verdict == SYMBOLIC_FAILS,
               is_dead = s->question[i].lists_all;
    if (p->query != NULL && p->query->answer == NET_UNKNOWN && !p->query->is_withdrawn &&
        (answer[i].verdict == SYMBOLIC_HOLDS || has_failed))
      take_query(job, p, &answer[i]);
    else if (p->query == NULL && has_failed && answer[i].n_failed > 0 &&
             (!is_dead || answer[i - 1].verdict == SYMBOLIC_HOLDS) &&
             session_reopens(job, p->task))
      take_flaw(job, p->task, &answer[i], is_dead);
  }
}

/* ---- violations ---- */

static void take_violation(struct job *job, uint32_t task,
                           const struct symbolic_answer *answer) {
  struct search_stats stats = symbolic_report(job->symbolic)->stats;
  stats.sets.is_shortest = answer->is_shortest;
  if (!session_reopens(job, task))
    return;
  job_drop_witness(job, task);
  struct sharing_witness *w = sharing_add_witness(job, task, &answer->path);
  if (w == NULL)
    return;
  w->key = job->session->variant->key;
  w->stage = PLAN_MAIN;
  w->paths = paths_copy(answer->paths, job->plan->loaded->arena);
  w->shortens = !answer->is_shortest && w->paths.n == 0;
  w->is_of_product = answer->is_of_product;
  w->stats = stats;
  shared_results_confirm(job);
}

/* ---- results without an error ---- */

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

static bool is_brief(void *context, const struct search_stats *stats, uint64_t work,
                     uint64_t *due) {
  (void)context;
  (void)stats;
  *due = AUDIT_WORK;
  return work < AUDIT_WORK;
}

/* Runs the explicit search of the audit, or one that stops at once, and puts the engine's
 * figures into its result. The set of a coarse run is gone by now. */
static void make_result(struct job *job, struct symbolic_report *report,
                        enum search_limit limit, struct search_result *r) {
  const struct loaded *l = job->session->variant->loaded;
  const bool has_set = report == symbolic_report(job->symbolic);
  const uint32_t stride = ts_stride(l->ts->shape);
  const bool tests = limit == SEARCH_NO_LIMIT && job->session->options.is_audited;
  struct containment c = {job->symbolic, l->ts->shape,
                          arena_alloc(job->plan->loaded->arena, stride + 8u), false};
  const uint32_t n_ignored =
      job->session->options.ignores_properties ? l->ts->shape->n_properties : 0;
  const struct search_options options = {.order.kind = frontier_by_name("bfs"),
                                         .store.kind = store_kinds[0],
                                         .limit.states =
                                             tests ? 2 + AUDIT_BYTES / (stride + 8) : 1,
                                         .pause = {.call = is_brief, .ticks = AUDIT_TICKS},
                                         .first_property = n_ignored,
                                         .visit = tests && has_set ? test_state : NULL,
                                         .visitor = &c};
  search_run_once(l->ts, &options, l->budget, r);
  search_result_trim(r);
  if (tests && (c.has_missed || r->error.kind != SEARCH_NO_ERROR))
    report->complaint = "the explicit search leaves the set of states, or meets an error in it";
  if (tests)
    job->audit.audits++;
  if (tests)
    job->audit.partial++;
  const bool has_run = r->limit != SEARCH_STEP_LIMIT && r->stats.stored > 1;
  if (tests && report->audited == 0 && !has_run)
    job->audit.missed++;
  job->audit.sampled += tests ? report->audited + (has_run ? r->stats.stored : 0) : 0;
  for (uint32_t i = 0; i < r->n_statements && r->reached != NULL && r->endless != NULL; i++) {
    r->reached[i] = report->reached != NULL && report->reached[i];
    r->endless[i] |= report->endless != NULL && report->endless[i];
  }
  if (r->n_statements > 0 && (r->reached == NULL || r->endless == NULL))
    limit = SEARCH_MEMORY;
  r->error = (struct search_error){.index = TS_NONE, .trail.initial = TS_NONE};
  r->has_failed_event = false;
  r->store = store_kinds[0];
  r->limit = r->ended_by = limit;
  r->verdict = limit == SEARCH_NO_LIMIT ? SEARCH_VERIFIED : SEARCH_INCONCLUSIVE;
  r->guarantee = limit == SEARCH_NO_LIMIT ? SEARCH_EXACT : SEARCH_PARTIAL;
}

static const struct search_abstracted *copy_names(const struct search_abstracted *from,
                                                  struct arena *arena) {
  if (from == NULL)
    return NULL;
  const uint32_t n = from->n_counters + from->n_buffers;
  struct search_abstracted *to = arena_alloc(arena, sizeof *to + n * sizeof *to->name);
  *to = *from;
  for (uint32_t i = 0; i < n; i++)
    to->name[i] = (struct search_name){arena_printf(arena, "%s", from->name[i].exact),
                                       arena_printf(arena, "%s", from->name[i].label)};
  return to;
}

static const char *copy_digits(const struct job *job, const struct symbolic_report *report) {
  return report->digits == NULL ? NULL
                                : arena_printf(job->plan->loaded->arena, "%s", report->digits);
}

/* A result without an error, and the report of the set from which it was made. */
struct finding {
  struct symbolic_report *report;
  const struct search_result *result;
  const char *digits; /* the report's, in the job's arena; or NULL */
};

/* An attempt with a copy of the result. The first one gets the samples, and so audits the
 * reductions. NULL if memory ran out. */
static struct attempt *begin_with(struct job *job, uint32_t task, const struct finding *f) {
  struct symbolic_report *report = f->report;
  struct attempt *a = session_begin(job, task);
  if (a == NULL)
    return NULL;
  if (!search_result_copy(&a->result, f->result)) {
    job_drop(job, a);
    return NULL;
  }
  a->result.stats = report->stats;
  a->result.work = report->work;
  a->result.stats.deadlocks = a->system.product == NULL ? report->stats.deadlocks : 0;
  a->search.reduce.is_audited &= report->samples != NULL;
  a->result.samples = report->samples;
  report->samples = NULL;
  a->outcome.abstracted = copy_names(report->abstracted, job->plan->loaded->arena);
  a->outcome.digits = f->digits;
  return a;
}

/* False if a reduction has failed its audit. */
static bool keep_result(struct job *job, uint32_t task, const struct finding *f) {
  struct attempt *a = session_reopens(job, task) ? begin_with(job, task, f) : NULL;
  if (a == NULL)
    return true;
  const bool is_trusted = job_vouch(job, a);
  if (is_trusted)
    job_keep(job, a, true);
  else
    job_drop(job, a);
  return is_trusted;
}

/* A coarse run with deadlocks proves only a part of a task that forbids them. False as for
 * keep_result(). */
static bool note_faultless(struct job *job, uint32_t task, const struct finding *f) {
  struct attempt *a = begin_with(job, task, f);
  if (a == NULL)
    return true;
  a->search.deadlock_is_error = false;
  const bool is_trusted = job_vouch(job, a);
  if (a->outcome.evidence & GATE_AUDITED)
    job->sets.faultless = a->outcome.abstracted;
  job_drop(job, a);
  return is_trusted;
}

/* True if all questions of the task hold in the exact set, or else some is open and none has
 * failed. */
static bool has_verdict(const struct job *job, uint32_t task, enum symbolic_verdict verdict) {
  const struct session *s = job->session;
  const struct symbolic_answer *answer = symbolic_report(job->symbolic)->answer;
  bool is_asked = false;
  for (uint32_t i = 0; i < s->options.n_questions; i++) {
    if (s->purpose[i].task != task)
      continue;
    if (answer[i].verdict != verdict && answer[i].verdict != SYMBOLIC_HOLDS)
      return false;
    is_asked |= answer[i].verdict == verdict && answer[i].proof == NULL;
  }
  return is_asked;
}

/* Gives the result to the tasks with this verdict. False as for keep_result(). */
static bool take_all(struct job *job, enum symbolic_verdict verdict,
                     const struct search_result *result) {
  const struct finding f = {symbolic_report(job->symbolic), result, job->sets.digits};
  for (uint32_t task = 0; task < job->plan->n_tasks; task++)
    if (session_may_answer(job, task) && has_verdict(job, task, verdict) &&
        !keep_result(job, task, &f))
      return false;
  return true;
}

/* Takes the answers that rest on the set of all states. False as for keep_result(). */
static bool take_complete(struct job *job) {
  struct session *s = job->session;
  struct symbolic_report *report = symbolic_report(job->symbolic);
  if (s->result.budget == NULL && report->reached != NULL && report->complaint == NULL)
    make_result(job, report, SEARCH_NO_LIMIT, &s->result);
  if (s->result.budget == NULL || report->complaint != NULL)
    return true;
  nets_take_answers(job);
  return take_all(job, SYMBOLIC_HOLDS, &s->result);
}

static void distrust_abstraction(struct job *job, const char *complaint) {
  if (!job->sets.distrusts_abstraction)
    job_note_failure(job, complaint, "abstraction");
  job->sets.distrusts_abstraction = true;
  job_reopen_distrusted(job);
}

/* True if the coarse run has proved the question, or a part, and its task has a use for that.
 */
static bool serves(const struct job *job, const struct symbolic_report *proof,
                   uint32_t question) {
  const struct symbolic_report *exact = symbolic_report(job->symbolic);
  const uint32_t task = job->session->purpose[question].task;
  return (exact->answer[question].proof == proof ||
          (question == 0 && exact->faultless == proof)) &&
         task != TS_NONE && session_may_answer(job, task);
}

/* Takes all that a coarse run has proved. False if an audit has failed. */
static bool take_coarse(struct job *job, struct symbolic_report *proof) {
  const struct session *s = job->session;
  const struct symbolic_answer *answer = symbolic_report(job->symbolic)->answer;
  uint32_t i = 0;
  while (i < s->options.n_questions && !serves(job, proof, i))
    i++;
  if (i == s->options.n_questions)
    return true;
  struct search_result result;
  make_result(job, proof, SEARCH_NO_LIMIT, &result);
  if (proof->complaint != NULL)
    distrust_abstraction(job, proof->complaint);
  const struct finding f = {proof, &result, copy_digits(job, proof)};
  bool is_trusted = !job->sets.distrusts_abstraction;
  for (; i < s->options.n_questions && is_trusted; i++)
    if (serves(job, proof, i))
      is_trusted = answer[i].proof == proof ? keep_result(job, s->purpose[i].task, &f)
                                            : note_faultless(job, s->purpose[i].task, &f);
  search_result_free(&result);
  return is_trusted;
}

/* Takes the new answers that need no complete exact set. False if the engine must begin again.
 */
static bool take_news(struct job *job) {
  struct session *s = job->session;
  const struct symbolic_report *report = symbolic_report(job->symbolic);
  const struct ir_model *model = s->variant->loaded->model;
  if (report->coarse_complaint != NULL) {
    distrust_abstraction(job, report->coarse_complaint);
    return false;
  }
  while (s->n_taken < report->n_answered) {
    const uint32_t i = report->queue[s->n_taken++];
    const struct symbolic_answer *a = &report->answer[i];
    if (a->path.n_cycle > 0 && s->options.fairness != SEARCH_UNFAIR && model != NULL &&
        (model->applied & REDUCE_STAY)) {
      job->sets.needs_removals = true;
    } else if (a->verdict == SYMBOLIC_FAILS && a->n_failed == 0 && !s->question[i].omits_path) {
      take_violation(job, s->purpose[i].task, a);
      s->purpose[i].task = TS_NONE;
    }
  }
  while (s->n_proofs < report->n_proofs)
    if (!take_coarse(job, &report->proof[s->n_proofs++]))
      return false;
  return true;
}

static void take_limit(struct job *job, enum search_limit limit) {
  struct search_result result;
  make_result(job, symbolic_report(job->symbolic), limit, &result);
  take_all(job, SYMBOLIC_OPEN, &result);
  search_result_free(&result);
}

/* ---- the end of a session ---- */

static void add_costs(struct job *job, const struct symbolic_report *report) {
  struct session *s = job->session;
  job->cost += (report->work - s->work) * SYMBOLIC_WORK_COST;
  s->work = report->work;
  job->sets.stats = report->stats;
  job->sets.digits = copy_digits(job, report);
}

/* An unbounded net is left to the explicit search, which reports that. */
static bool widen_layout(struct job *job) {
  const struct variant *v = job->session->variant;
  const struct net_model *net = loaded_net(v->loaded);
  job->sets.layout_size =
      net == NULL ? native_more_slots(v->loaded->model) : 2 * net->counter_bits;
  return net == NULL || !widen_is_unbounded(net, job->session->work, job->deadline);
}

/* False if no declared units were in use. */
static bool drop_units(struct job *job) {
  const struct net_model *net = loaded_net(job->session->variant->loaded);
  if (net == NULL || net->net->n_nested_units == 0 || job->sets.ignores_units)
    return false;
  if (!job->plan->o->value[OPTION_QUIET].given)
    fputs("note: a unit that the file declares (NUPN) can hold two tokens, so the units are "
          "ignored\n",
          job->plan->o->messages);
  job->sets.ignores_units = true;
  return true;
}

static enum search_limit limit_of(const struct job *job, enum symbolic_end end) {
  return end == SYMBOLIC_NO_MEMORY  ? SEARCH_MEMORY
         : end == SYMBOLIC_TOO_WIDE ? SEARCH_TOO_WIDE
         : end == SYMBOLIC_STOPPED  ? job_stop_reason(job)
                                    : SEARCH_NO_LIMIT;
}

enum job_sets_state results_take(struct job *job) {
  struct session *s = job->session;
  const struct symbolic_report *report = symbolic_report(job->symbolic);
  const enum search_limit limit = limit_of(job, report->end);
  add_costs(job, report);
  bool goes_on = !take_news(job) || !take_complete(job);
  if (report->end == SYMBOLIC_RUNNING && !goes_on && report->complaint == NULL)
    return SETS_PAUSED;
  if ((limit == SEARCH_TIME || limit == SEARCH_INTERRUPTED) && report->complaint == NULL &&
      s->writes_checkpoints) {
    session_checkpoint(job);
    job->ended_by = limit;
  }
  if (limit != SEARCH_NO_LIMIT && !s->options.is_tentative)
    take_limit(job, limit);
  if (report->complaint != NULL)
    job_dispute(job, report->complaint);
  const enum symbolic_end end = report->complaint != NULL ? SYMBOLIC_DISAGREES : report->end;
  goes_on |= job->sets.needs_removals && (s->variant->key.reductions & REDUCE_STAY);
  goes_on |= report->end == SYMBOLIC_NEEDS_LAYOUT && widen_layout(job);
  goes_on |= report->end == SYMBOLIC_EXCEEDS_CELLS && drop_units(job);
  const uint64_t states = report->stats.stored, left = UINT64_MAX - job->totals.states;
  job->totals.states += states < left ? states : left;
  job->sets.lacked_time = limit == SEARCH_TIME && report->complaint == NULL;
  session_close(job);
  if (end != SYMBOLIC_STOPPED || (limit == SEARCH_NO_LIMIT && !s->options.saves_always))
    job_drop_snapshots(job);
  return goes_on                     ? SETS_UNTRIED
         : end == SYMBOLIC_NO_MEMORY ? SETS_YIELDED
         : end == SYMBOLIC_ANSWERED  ? SETS_ANSWERED
                                     : SETS_GIVEN_UP;
}
