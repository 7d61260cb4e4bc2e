/* judge.c - decides what the result of a search proves about its task. See judge.h.
 *
 * A result cannot always be taken at face value: an atomic sequence may never end, a cycle may
 * be unfair, statement merging may have hidden a state or a cycle, or a step may have exceeded
 * a limit of Cairn.
 */
#include "driver/attempt/judge.h"

#include "ir/model/atomic.h"
#include "report/trail/cycle.h"
#include "search/cycles/fairness.h"
#include "ts/memory.h"

#include <stdlib.h>
#include <string.h>

/* True if a complete search met something that statement merging does not preserve. A failing
 * step hides the state before it, which matters only if the search continues after errors. */
static bool merging_may_have_lost(const struct loaded *l, const struct search_options *search,
                                  const struct search_result *r) {
  const struct ir_model *model = l->model;
  if (model == NULL || model->n_merged == 0 || r->limit != SEARCH_NO_LIMIT ||
      (r->error.kind != SEARCH_NO_ERROR && !search->keep_going))
    return false;
  if (r->has_failed_event)
    return true;
  return l->merging == TS_MERGE_LEGACY &&
         (memchr(r->endless, 1, r->n_statements) != NULL ||
          (search->fairness != SEARCH_UNFAIR && model->merges_unfairly));
}

bool judge_overruns_claim(const struct loaded *l, const struct claim *claim,
                          const struct search_error *error) {
  return claim != NULL && claim->kind == CLAIM_NEVER && !claim_follows_all(claim) &&
         l->model != NULL && l->model->n_merged > 0 && error->in_last_event &&
         (error->kind == SEARCH_ASSERTION || error->kind == SEARCH_MODEL_ERROR);
}

/* The line of the edge's assertion, or 0. */
static uint32_t assertion_line(const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (e->effect[i].kind == IR_ASSERT)
      return ir_position(e->effect[i].span).line;
  return 0;
}

static bool is_merged(const struct ir_process *p, uint32_t k) {
  return (p->edge[k].flags & ~ir_original_edge(p, k)->flags & IR_KEEPS_CONTROL) != 0;
}

/* An assertion hides another if the event goes on from it, through a merged edge, to that one.
 * After a rendezvous it may do so in another process. Faults are matched by their line, which
 * may mark too many. */
static void mark_hiding(const struct loaded *l, const struct ir_process *p, bool *hides) {
  const struct ts_shape *shape = l->ts->shape;
  const bool *meets = atomic_may_meet(l->model, p);
  bool *asserts = ARENA_ARRAY(l->arena, p->n_locations, bool);
  bool *merges = ARENA_ARRAY(l->arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    asserts[p->edge[k].from] |= assertion_line(&p->edge[k]) != 0;
  atomic_mark_backward(l->arena, p, asserts);
  for (uint32_t k = 0; k < p->n_edges; k++)
    merges[p->edge[k].from] |= is_merged(p, k) && asserts[p->edge[k].to];
  atomic_mark_backward(l->arena, p, merges);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    const bool goes_on = meets[k] || (is_merged(p, k) && asserts[e->to]) ||
                         (atomic_is_held(p, e) && merges[e->to]);
    const uint32_t line = goes_on ? assertion_line(e) : 0;
    for (uint32_t i = 0; line != 0 && i < shape->n_faults; i++)
      hides[i] |= shape->fault[i].is_assertion && shape->fault[i].position.line == line;
  }
}

/* A trace or a claim may fail in any step. */
const bool *judge_hiding_faults(const struct loaded *l, const struct ts_shape *searched) {
  if (l->model == NULL || l->model->n_merged == 0)
    return NULL;
  bool *hides = ARENA_ARRAY(l->arena, searched->n_faults + 1, bool);
  for (uint32_t i = 0; i < searched->n_faults; i++)
    hides[i] = searched->fault[i].is_trace || i >= l->ts->shape->n_faults;
  for (uint32_t i = 0; i < l->model->n_processes; i++)
    mark_hiding(l, l->model->process[i], hides);
  return hides;
}

const char *judge_merging(const struct loaded *l, const struct claim *claim,
                          const struct search_options *search, const struct search_result *r) {
  if (r->stats.hiding_errors > 0 &&
      (r->limit == SEARCH_NO_LIMIT || r->limit == SEARCH_MAX_ERRORS))
    return "a failed assertion may have hidden the next one";
  if (judge_overruns_claim(l, claim, &r->error))
    return "the claim may block before the failing step";
  if (!merging_may_have_lost(l, search, r))
    return NULL;
  return r->has_failed_event
             ? "a failing step may have hidden the state before it"
             : "the version that wrote the checkpoint merged too much in this model";
}

const char *judge_limit(const struct loaded *l, const struct outcome *outcome) {
  const struct search_result *r = outcome->result;
  if (r->limit != SEARCH_STEP_LIMIT || r->error.kind != SEARCH_NO_ERROR ||
      r->limit_fault >= outcome->shape->n_faults)
    return NULL;
  const struct ts_fault *fault = &outcome->shape->fault[r->limit_fault];
  const char *position =
      fault->position.file == NULL
          ? ""
          : arena_printf(l->arena, " (%s:%u)", fault->position.file, fault->position.line);
  return arena_printf(l->arena, "%s: %s%s; no error so far", search_limit_text(r->limit),
                      fault->message, position);
}

/* r->endless marks the statements at which a run can stay in an atomic sequence forever. Such a
 * run is not a path of the product. The claim observes no change on it, so only a claim that
 * accepts cycles or counts steps could be violated there. */
const char *judge_endless(const struct loaded *l, const struct outcome *outcome) {
  const struct claim *claim = outcome->shape->product_of;
  const struct search_result *r = outcome->result;
  if (claim == NULL || (claim->stutter_invariant && !claim->has_cycles) ||
      r->verdict != SEARCH_VERIFIED)
    return NULL;
  for (uint32_t i = 0; i < r->n_statements; i++) {
    const struct ts_position *position = &ts_notes(l->ts->shape)->statement[i].position;
    if (r->endless[i])
      return arena_printf(l->arena,
                          "a run can stay in an atomic sequence forever (%s:%u), and %s was "
                          "not checked on such runs: bound the loop or move it out of 'atomic'",
                          position->file != NULL ? position->file : l->path, position->line,
                          claim->description);
  }
  return NULL;
}

/* The search tracks FAIR_GOALS goals, one for each acceptance mark and process, so it may have
 * ignored the last processes. Fairness to fewer processes admits more runs, so only a cycle
 * needs to be rechecked. If none was ignored, that may give up. */
const char *judge_fairness(const struct loaded *l, const struct ts *ts,
                           const struct outcome *outcome) {
  const struct search_trail *trail = &outcome->result->error.trail;
  const enum search_fairness fairness = outcome->search->fairness;
  const uint32_t max = FAIR_GOALS - ts->shape->n_marks;
  struct cycle cycle;
  const bool is_stated = ts_assumed_fairness(ts->shape) != NULL;
  if ((fairness == SEARCH_UNFAIR && !is_stated) || trail->n_cycle == 0 ||
      ts->shape->n_marks == 0)
    return NULL;
  const bool has_all = is_stated || fair_processes(ts->shape) <= max;
  if (cycle_analyse(ts, trail, l->budget, l->arena, has_all, &cycle)
          ? cycle_is_fair(&cycle, fairness)
          : has_all)
    return NULL;
  return has_all ? "the cycle that was found is unfair: this is a fault in Cairn"
                 : arena_printf(l->arena,
                                "--fairness covers the first %u processes, and the cycle that "
                                "was found is unfair to a later one",
                                max);
}

/* A product numbers the claim's faults and property after those of the system. */
bool judge_is_of_system(const struct ts_shape *system, const struct search_error *error) {
  if (search_is_rejection(system, error))
    return false;
  switch (error->kind) {
  case SEARCH_NO_ERROR:
  case SEARCH_ACCEPTANCE:
  case SEARCH_NONPROGRESS:
    return false;
  case SEARCH_ASSERTION:
  case SEARCH_CLAIM:
    return error->index < (error->in_last_event ? system->n_faults : system->n_properties);
  default:
    return true;
  }
}

static const struct claim *claim_of(const struct loaded *l, const struct plan_task *task) {
  return task->claim == TS_NONE ? NULL : &l->ts->shape->claim[task->claim];
}

static const char *description_of(const struct claim *claim) {
  return claim == NULL ? OUTCOME_SAFETY_TITLE : claim->description;
}

struct outcome_claim judge_unsearched(const struct loaded *l, const struct plan_task *task,
                                      const char *why) {
  const struct claim *claim = claim_of(l, task);
  return (struct outcome_claim){.name = claim == NULL ? NULL : claim->name,
                                .description = description_of(claim),
                                .question = claim == NULL ? NULL : claim->question,
                                .sentence = arena_printf(l->arena, "not searched: %s", why),
                                .verdict = OUTCOME_INCONCLUSIVE,
                                .guarantee = SEARCH_PARTIAL,
                                .is_unsearched = true,
                                .is_implied = task->is_implied};
}

/* The last action of a product raises the model errors of the claim's propositions. */
static bool is_error_of_claim(const struct ts_shape *product,
                              const struct search_error *error) {
  const struct search_trail *trail = &error->trail;
  return error->kind == SEARCH_MODEL_ERROR && trail->initial != TS_NONE &&
         trail->n_events > 0 && error->in_last_event &&
         trail->event[trail->n_events - 1].action == product->n_actions - 1;
}

static const char *text_of(struct arena *arena, const struct outcome *outcome,
                           void (*print)(const struct outcome *, FILE *)) {
  char *text = outcome_text(outcome, print);
  const char *kept = text == NULL ? "" : arena_text(arena, text, strlen(text));
  free(text);
  return kept;
}

/* A search for a claim also meets failed assertions and model errors. The claim then remains
 * undecided. */
struct outcome_claim judge_task(const struct loaded *l, const struct plan_task *task,
                                const struct outcome *outcome) {
  const struct search_result *r = outcome->result;
  const struct claim *claim = claim_of(l, task);
  const bool undecided = claim != NULL && judge_is_of_system(outcome->system, &r->error);
  return (struct outcome_claim){
      .name = claim == NULL ? NULL : claim->name,
      .description = description_of(claim),
      .question = claim == NULL ? NULL : claim->question,
      .sentence = text_of(l->arena, outcome, outcome_print_sentence),
      .caveats = text_of(l->arena, outcome, outcome_print_caveats),
      .is_complete = outcome_gate(outcome) == SEARCH_VERIFIED,
      .verdict = undecided ? OUTCOME_INCONCLUSIVE : outcome->verdict,
      .is_undecided = undecided,
      .cannot_evaluate = undecided && is_error_of_claim(outcome->shape, &r->error),
      .ends_are_errors = outcome->ends_are_errors,
      .is_bounded = outcome->is_bounded,
      .guess_option = outcome->guess_option,
      .covers = !outcome->is_partial,
      .trail_file = outcome->trail_file,
      .is_implied = task->is_implied,
      .abstracted = outcome->abstracted,
      .faultless = outcome->faultless,
      .deadlocks = r->stats.deadlocks,
      .guarantee = outcome_has_witness(outcome) ? outcome_guarantee(outcome) : r->guarantee,
      .fairness = outcome_fairness(outcome),
      .is_liveness = claim != NULL && claim->has_cycles && claim->kind == CLAIM_FORMULA,
      .error = outcome_has_witness(outcome) ? SEARCH_NO_ERROR : r->error.kind,
      .has_trail = r->error.trail.initial != TS_NONE,
      .length = r->error.trail.n_events,
      .n_cycle = r->error.trail.n_cycle,
      .stored = r->stats.stored,
      .events = r->stats.events,
      .seconds = r->stats.seconds};
}

const char *judge_c_memory(const struct loaded *l) {
  const struct ts_memory *memory = ts_watched_memory(l->ts);
  if (ts_external(l->ts) != NULL && ts_external(l->ts)->hides_heap)
    return "no error was found, but a constructor or an initial value may have allocated C "
           "memory outside the state, whose changes Cairn cannot see: use static variables "
           "instead";
  if (ts_external(l->ts) != NULL && ts_external(l->ts)->keeper != NULL)
    return arena_printf(l->arena,
                        "no error was found, but %s() keeps C memory outside the state, whose "
                        "changes Cairn cannot see: use static variables instead",
                        ts_external(l->ts)->keeper);
  if (!ts_watched_has_changed(l->ts))
    return NULL;
  const char *which = memory->variables;
  if (which == NULL && memory->position.file != NULL)
    which = arena_printf(l->arena, "at %s:%u", memory->position.file, memory->position.line);
  return arena_printf(
      l->arena, "no error was found, but steps change C memory outside the state (%s): %s",
      which != NULL ? which : "a static variable",
      l->model != NULL
          ? "add it to the state with c_track, as \"UnMatched\" if no step depends on it"
          : "move it into the state, or into a local variable");
}
