/* results.c - takes the answers of the symbolic engine, and ends its session. See session.h.
 *
 * A violation becomes a witness (attempt/riders.h), which a small explicit search completes and
 * replays. A proof becomes a finding (finding.h). A function that takes proofs returns false
 * if one has failed its audit, after which the engine must begin again.
 */
#include "driver/symbolic/session.h"

#include "driver/attempt/widen.h"
#include "driver/job/shared_results.h"
#include "driver/job/sharing.h"
#include "driver/symbolic/finding.h"

#include "base/bits.h"

static const char *copy_digits(const struct plan *plan, const struct symbolic_report *report) {
  return report->digits == NULL ? NULL
                                : arena_printf(plan->loaded->arena, "%s", report->digits);
}

/* ---- violations ---- */

static void take_violation(struct job_sets *sets, uint32_t task,
                           const struct symbolic_answer *answer) {
  struct search_stats stats = symbolic_report(sets->engine)->stats;
  stats.sets.is_shortest = answer->is_shortest;
  if (!session_reopens(sets->tasks, task))
    return;
  struct sharing_witness *w = sharing_add_witness(sets->tasks, task, &answer->path);
  if (w == NULL)
    return;
  w->key = sets->session->variant->key;
  w->stage = PLAN_MAIN;
  w->paths = paths_copy(answer->paths, sets->plan->loaded->arena);
  w->shortens = !answer->is_shortest && w->paths.n == 0;
  w->is_of_product = answer->is_of_product;
  w->stats = stats;
  w->digits = sets->digits;
  shared_results_confirm(sets->job);
}

/* In a variant that keeps ended processes, a cycle may be unfair to the removal of one. */
static bool may_be_unfair(const struct session *s, const struct symbolic_answer *answer) {
  const struct ir_model *model = s->variant->loaded->model;
  return answer->path.n_cycle > 0 && s->options.fairness != SEARCH_UNFAIR && model != NULL &&
         (model->applied & REDUCE_STAY);
}

/* The flaws of a net (n_failed > 0) wait for the complete set. */
static void take_new_violations(struct job_sets *sets) {
  struct session *s = sets->session;
  const struct symbolic_report *report = symbolic_report(sets->engine);
  while (s->n_taken < report->n_answered) {
    const uint32_t i = report->queue[s->n_taken++];
    const struct symbolic_answer *a = &report->answer[i];
    if (may_be_unfair(s, a)) {
      sets->saved.needs_removals = true;
    } else if (a->verdict == SYMBOLIC_FAILS && a->n_failed == 0 && !s->question[i].omits_path) {
      take_violation(sets, s->purpose[i].task, a);
      s->purpose[i].task = TS_NONE;
    }
  }
}

/* ---- proofs by coarse runs ---- */

/* True if the coarse run has proved the question, or a part, and its task has a use for that.
 */
static bool serves(const struct job_sets *sets, const struct symbolic_report *proof,
                   uint32_t question) {
  const struct symbolic_report *exact = symbolic_report(sets->engine);
  const uint32_t task = sets->session->purpose[question].task;
  const bool has_proved = exact->answer[question].proof == proof ||
                          (question == SESSION_SAFETY && exact->faultless == proof);
  return has_proved && task != TS_NONE && session_may_answer(sets->tasks, task);
}

static bool serves_any(const struct job_sets *sets, const struct symbolic_report *proof) {
  for (uint32_t i = 0; i < sets->session->options.n_questions; i++)
    if (serves(sets, proof, i))
      return true;
  return false;
}

static bool take_coarse_proof(struct job_sets *sets, struct symbolic_report *proof) {
  const struct session *s = sets->session;
  const struct symbolic_answer *answer = symbolic_report(sets->engine)->answer;
  if (!serves_any(sets, proof))
    return true;
  struct search_result result;
  finding_make_result(sets, proof, SEARCH_NO_LIMIT, &result);
  if (proof->complaint != NULL)
    job_distrust_abstraction(sets->job, proof->complaint);
  const struct finding f = {proof, &result, copy_digits(sets->plan, proof)};
  bool is_trusted = !sets->tasks->settings->distrusts_abstraction;
  for (uint32_t i = 0; i < s->options.n_questions && is_trusted; i++)
    if (serves(sets, proof, i))
      is_trusted = answer[i].proof == proof
                       ? finding_keep(sets, s->purpose[i].task, &f)
                       : finding_note_faultless(sets, s->purpose[i].task, &f);
  search_result_free(&result);
  return is_trusted;
}

/* ---- results from the exact set ---- */

/* True if the exact set has given some question of the task this verdict, and all the others
 * hold. The verdict is SYMBOLIC_HOLDS or SYMBOLIC_OPEN. */
static bool has_verdict(const struct job_sets *sets, uint32_t task,
                        enum symbolic_verdict verdict) {
  const struct session *s = sets->session;
  const struct symbolic_answer *answer = symbolic_report(sets->engine)->answer;
  bool has_some = false;
  for (uint32_t i = 0; i < s->options.n_questions; i++) {
    if (s->purpose[i].task != task)
      continue;
    if (answer[i].verdict != verdict && answer[i].verdict != SYMBOLIC_HOLDS)
      return false;
    has_some |= answer[i].verdict == verdict && answer[i].proof == NULL;
  }
  return has_some;
}

/* Gives the result to the tasks with this verdict. */
static bool give_to_tasks(struct job_sets *sets, enum symbolic_verdict verdict,
                          const struct search_result *result) {
  const struct finding f = {symbolic_report(sets->engine), result, sets->digits};
  for (uint32_t task = 0; task < sets->plan->n_tasks; task++)
    if (session_may_answer(sets->tasks, task) && has_verdict(sets, task, verdict) &&
        !finding_keep(sets, task, &f))
      return false;
  return true;
}

/* Takes the answers that rest on the set of all states, once there is one. A complaint about
 * that set is left to end_session(). */
static bool take_exact_proofs(struct job_sets *sets) {
  struct session *s = sets->session;
  struct symbolic_report *report = symbolic_report(sets->engine);
  const bool is_complete = report->reached != NULL;
  if (is_complete && !s->has_result && report->complaint == NULL) {
    finding_make_result(sets, report, SEARCH_NO_LIMIT, &s->result);
    s->has_result = true;
  }
  if (!s->has_result || report->complaint != NULL)
    return true;
  net_results_take(sets);
  return give_to_tasks(sets, SYMBOLIC_HOLDS, &s->result);
}

static bool take_answers(struct job_sets *sets) {
  struct session *s = sets->session;
  const struct symbolic_report *report = symbolic_report(sets->engine);
  if (report->coarse_complaint != NULL) {
    job_distrust_abstraction(sets->job, report->coarse_complaint);
    return false;
  }
  take_new_violations(sets);
  while (s->n_proofs < report->n_proofs)
    if (!take_coarse_proof(sets, &report->proof[s->n_proofs++]))
      return false;
  return take_exact_proofs(sets);
}

/* ---- the end of a session ---- */

/* Saves what it has done if the job ends now. It may have ended by itself a moment before. */
static void save_if_cut_off(struct job_sets *sets, enum search_limit limit) {
  const bool is_unfinished =
      limit == SEARCH_TIME || limit == SEARCH_INTERRUPTED || tasks_count_open(sets->tasks) > 0;
  if (!sets->session->writes_checkpoints || !is_unfinished || !stop_is_cut_off(sets->stop) ||
      symbolic_report(sets->engine)->complaint != NULL)
    return;
  session_checkpoint(sets);
  sets->stop->ended_by = stop_reason(sets->stop);
}

/* Makes the open tasks inconclusive. */
static void take_limit(struct job_sets *sets, enum search_limit limit) {
  struct search_result result;
  finding_make_result(sets, symbolic_report(sets->engine), limit, &result);
  give_to_tasks(sets, SYMBOLIC_OPEN, &result);
  search_result_free(&result);
}

/* An unbounded net is left to the explicit search, which reports that. */
static bool widen_layout(struct job_sets *sets) {
  const struct variant *v = sets->session->variant;
  const struct net_model *net = loaded_net(v->loaded);
  sets->saved.layout_size =
      net == NULL ? native_more_slots(v->loaded->model) : 2 * net->counter_bits;
  return net == NULL || !widen_is_unbounded(net, sets->session->work, sets->stop->deadline);
}

/* False if no declared units were in use. */
static bool drop_units(struct job_sets *sets) {
  const struct net_model *net = loaded_net(sets->session->variant->loaded);
  if (net == NULL || net->net->n_nested_units == 0 || sets->saved.ignores_units)
    return false;
  if (!sets->plan->config->output.is_quiet)
    fputs("note: a unit that the file declares (NUPN) can hold two tokens, so the units are "
          "ignored\n",
          sets->plan->o->messages);
  sets->saved.ignores_units = true;
  return true;
}

/* True if another variant would let the engine get further. Sets it up. */
static bool prepare_next_session(struct job_sets *sets) {
  const enum symbolic_end end = symbolic_report(sets->engine)->end;
  if (end == SYMBOLIC_NEEDS_LAYOUT && widen_layout(sets))
    return true;
  if (end == SYMBOLIC_EXCEEDS_CELLS && drop_units(sets))
    return true;
  return sets->saved.needs_removals && (sets->session->variant->key.reductions & REDUCE_STAY);
}

static enum job_sets_state end_session(struct job_sets *sets, enum search_limit limit,
                                       bool has_failed_audit) {
  const struct symbolic_report *report = symbolic_report(sets->engine);
  save_if_cut_off(sets, limit);
  if (limit != SEARCH_NO_LIMIT && !sets->session->options.is_tentative)
    take_limit(sets, limit);
  if (report->complaint != NULL)
    job_dispute(sets->job, report->complaint);
  const enum symbolic_end end = report->complaint != NULL ? SYMBOLIC_DISAGREES : report->end;
  const bool lacked_memory =
      end == SYMBOLIC_NO_MEMORY || (end == SYMBOLIC_ANSWERED && report->lacked_memory);
  const bool has_next = prepare_next_session(sets);
  const bool keeps_snapshots = end == SYMBOLIC_STOPPED && (limit != SEARCH_NO_LIMIT ||
                                                           sets->session->options.saves_always);
  struct outcome_totals *totals = &sets->costs->totals;
  totals->states += MIN_OF(report->stats.stored, UINT64_MAX - totals->states);
  sets->lacked_time = limit == SEARCH_TIME && report->complaint == NULL;
  session_close(sets);
  if (!keeps_snapshots)
    session_drop_snapshots(sets);
  if (has_next || has_failed_audit)
    return SETS_UNTRIED;
  if (lacked_memory)
    return SETS_YIELDED;
  return end == SYMBOLIC_ANSWERED ? SETS_ANSWERED : SETS_GIVEN_UP;
}

static void add_costs(struct job_sets *sets, const struct symbolic_report *report) {
  struct session *s = sets->session;
  sets->costs->cost += (report->work - s->work) * SYMBOLIC_WORK_COST;
  s->work = report->work;
  sets->stats = report->stats;
  sets->is_complete = report->reached != NULL;
  sets->digits = copy_digits(sets->plan, report);
}

static enum search_limit limit_of(const struct job_stop *stop, enum symbolic_end end) {
  return end == SYMBOLIC_NO_MEMORY  ? SEARCH_MEMORY
         : end == SYMBOLIC_TOO_WIDE ? SEARCH_TOO_WIDE
         : end == SYMBOLIC_STOPPED  ? stop_reason(stop)
                                    : SEARCH_NO_LIMIT;
}

enum job_sets_state results_take(struct job_sets *sets) {
  const struct symbolic_report *report = symbolic_report(sets->engine);
  const enum search_limit limit = limit_of(sets->stop, report->end);
  add_costs(sets, report);
  const bool is_trusted = take_answers(sets);
  if (report->end == SYMBOLIC_RUNNING && is_trusted && report->complaint == NULL)
    return SETS_PAUSED;
  return end_session(sets, limit, !is_trusted);
}
