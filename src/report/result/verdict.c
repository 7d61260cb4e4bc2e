/* verdict.c - decides the verdict of an outcome and words it in one line.
 *
 * "Verified" needs a complete, exact search that checked every property of the model, unless
 * the user explicitly asked for fewer. Queries on a net only need to be answered.
 */
#include "report/format/number.h"
#include "report/format/style.h"
#include "report/outcome.h"
#include "report/result/abstracted.h"
#include "report/result/expected.h"
#include "report/trail/why.h"

#include "base/exit_status.h"
#include "ts/claim.h"
#include "ts/describe/explain.h"
#include "ts/weak.h"

#include <math.h>
#include <string.h>

/* The expression or formula of --reachable that the search was for, or NULL. */
static const char *goal_of(const struct outcome *run) {
  return run->shape == NULL || run->shape->product_of == NULL
             ? NULL
             : run->shape->product_of->question;
}

/* What follows its text if there is no witness. */
static const char *nowhere(const struct outcome *run) {
  return run->shape->product_of->goal != NULL ? "holds in no state" : "holds in no run";
}

bool outcome_is_witness(const struct claim *claim, const struct search_error *error) {
  return claim->question != NULL && (error->kind == SEARCH_ACCEPTANCE ||
                                     (error->kind == SEARCH_CLAIM && !error->in_last_event));
}

bool outcome_has_witness(const struct outcome *run) {
  return goal_of(run) != NULL &&
         outcome_is_witness(run->shape->product_of, &run->result->error);
}

bool outcome_is_unreachable(const struct outcome *run) {
  return goal_of(run) != NULL && run->verdict == OUTCOME_VIOLATED &&
         run->result->error.kind == SEARCH_NO_ERROR;
}

/* True if the model states a property that was not checked, and the user did not waive it. */
static bool unchecked_matters(const struct outcome *run) {
  return run->shape != NULL && run->shape->n_unchecked > 0 &&
         ((!run->ignores_unchecked && goal_of(run) == NULL) ||
          ts_has_unchecked_start(run->shape));
}

/* With queries, the verdict depends on whether all were answered, not on the errors that their
 * searches found. The properties that are named beside them have their result in `claim`. */
static void judge_answers(struct outcome *run) {
  uint32_t n = 0;
  run->verdict = OUTCOME_VIOLATED;
  if (run->n_claims > 0 && run->claim->verdict == OUTCOME_VIOLATED)
    return;
  if (run->n_claims > 0 && run->claim->verdict != OUTCOME_VERIFIED && run->reason == NULL)
    run->reason = run->claim->sentence;
  for (uint32_t i = 0; i < run->n_answers; i++)
    if (run->answer[i].answer != NULL)
      n++;
  const unsigned evidence =
      (n == run->n_answers ? GATE_PROOF : 0u) | (run->reason != NULL ? GATE_DOUBTED : 0u);
  run->verdict =
      gate_verdict(evidence) == SEARCH_VERIFIED ? OUTCOME_VERIFIED : OUTCOME_INCONCLUSIVE;
  if (n < run->n_answers && run->reason == NULL)
    run->reason = "not all formulas were answered";
}

const struct ts_weak *outcome_weak_memory(const struct outcome *run) {
  return run->shape == NULL ? NULL : ts_notes(run->shape)->weak;
}

/* A run that is found under a bound on the buffers is real, but others may be missing. */
static bool lacks_runs(const struct outcome *run) {
  return outcome_weak_memory(run) != NULL && outcome_weak_memory(run)->lacks_runs;
}

static bool adds_runs(const struct outcome *run) {
  return outcome_weak_memory(run) != NULL && outcome_weak_memory(run)->adds_runs;
}

enum search_verdict outcome_gate(const struct outcome *run) {
  const struct search_result *r = run->result;
  const bool is_stuck =
      run->search != NULL && run->search->deadlock_is_error && r->stats.deadlocks > 0;
  unsigned evidence = run->evidence;
  if (r->verdict == SEARCH_VERIFIED && r->limit == SEARCH_NO_LIMIT && !lacks_runs(run))
    evidence |= GATE_COMPLETE;
  if (r->guarantee == SEARCH_EXACT)
    evidence |= GATE_EXACT;
  if (r->verdict == SEARCH_VIOLATED || r->error.kind != SEARCH_NO_ERROR ||
      r->stats.errors > 0 || is_stuck)
    evidence |= GATE_ERROR;
  if (run->reason != NULL || r->internal_error != NULL || r->doubt != TS_DOUBT_NONE)
    evidence |= GATE_DOUBTED;
  return gate_verdict(evidence);
}

/* Without a search, the input counts as rejected, unless the verdict is inconclusive already.
 */
void outcome_judge(struct outcome *run) {
  if (run->result == NULL) {
    if (run->verdict != OUTCOME_INCONCLUSIVE)
      run->verdict = OUTCOME_REJECTED;
    return;
  }
  if (run->n_answers > 0) {
    judge_answers(run);
    return;
  }
  if (run->reason == NULL && outcome_has_witness(run) && ts_has_unchecked_start(run->shape))
    run->reason = "the goal was reached, but Spin's initial state may differ";
  if (run->reason == NULL && adds_runs(run) && run->result->error.kind != SEARCH_NO_ERROR)
    run->reason =
        "a run was found only with merged old values, so it may not exist: raise --buffer";
  const enum search_verdict verdict = outcome_gate(run);
  run->is_bounded = lacks_runs(run) && run->reason == NULL &&
                    run->result->verdict == SEARCH_VERIFIED &&
                    run->result->limit == SEARCH_NO_LIMIT && (run->evidence & GATE_AUDITED);
  run->verdict = OUTCOME_INCONCLUSIVE;
  if (verdict == SEARCH_VIOLATED)
    run->verdict = outcome_has_witness(run) ? OUTCOME_VERIFIED : OUTCOME_VIOLATED;
  else if (verdict == SEARCH_VERIFIED && !unchecked_matters(run))
    run->verdict = goal_of(run) != NULL ? OUTCOME_VIOLATED : OUTCOME_VERIFIED;
  else if (run->reason == NULL)
    run->reason = run->result->internal_error;
  if (verdict != run->result->verdict && run->result->guarantee == SEARCH_EXACT &&
      run->reason == NULL && !run->is_bounded)
    run->reason = "the evidence does not support the result: this is a fault in Cairn";
}

static int status_of(enum outcome_verdict verdict) {
  static const int status[] = {[OUTCOME_VERIFIED] = EXIT_OK,
                               [OUTCOME_VIOLATED] = EXIT_VIOLATED,
                               [OUTCOME_REJECTED] = EXIT_INVALID,
                               [OUTCOME_INCONCLUSIVE] = EXIT_INCONCLUSIVE};
  return status[verdict];
}

int outcome_status(const struct outcome *run) {
  const bool fails = run->vacuity.fails && run->vacuity.n > 0;
  const bool expects = run->expectations.n > 0 && run->verdict != OUTCOME_REJECTED;
  const int status = status_of(fails     ? OUTCOME_VIOLATED
                               : expects ? expected_verdict(run)
                                         : run->verdict);
  bool is_cut = run->vacuity.is_cut;
  for (uint32_t i = 0; i < run->n_values; i++)
    is_cut |= !run->values[i].is_exact;
  return status == EXIT_OK && is_cut ? EXIT_INCONCLUSIVE : status;
}

/* Appends " (file:line)" if the position is known. */
static void add_position(char *text, size_t size, const struct ts_position *position) {
  size_t used = strlen(text);
  if (position->file != NULL && used < size)
    snprintf(text + used, size - used, " (%s:%u)", position->file, position->line);
}

/* True if the error is a fault of the last event, not a property of the last state. */
static bool is_fault(const struct search_error *error) {
  return error->kind == SEARCH_MODEL_ERROR || error->kind == SEARCH_EXCLUSIVE ||
         ((error->kind == SEARCH_ASSERTION || error->kind == SEARCH_CLAIM) &&
          error->in_last_event);
}

/* Describes the violation of a claim. False if the error is not the claim's. */
static bool claim_text(const struct search_error *error, const struct claim *claim, char *text,
                       size_t size) {
  if (error->kind == SEARCH_CLAIM && error->in_last_event)
    return false;
  if (outcome_is_witness(claim, error))
    snprintf(text, size, claim->goal != NULL ? "'%s' holds" : "a run satisfies '%s'",
             claim->question);
  else if (error->kind == SEARCH_CLAIM)
    snprintf(text, size,
             claim->kind == CLAIM_FORMULA     ? "%s does not hold"
             : claim->kind == CLAIM_AUTOMATON ? "%s accepts a run"
                                              : "%s has come to its end",
             claim->description);
  else if (error->kind == SEARCH_NONPROGRESS)
    snprintf(text, size, "a cycle without progress");
  else if (error->kind == SEARCH_ACCEPTANCE && claim->kind == CLAIM_ACCEPTANCE)
    snprintf(text, size, "a cycle through %s", claim->description);
  else if (error->kind == SEARCH_ACCEPTANCE && claim->kind == CLAIM_FORMULA)
    snprintf(text, size, "%s does not hold", claim->description);
  else if (error->kind == SEARCH_ACCEPTANCE)
    snprintf(text, size, "%s accepts a run", claim->description);
  else
    return false;
  return true;
}

static bool rejection_text(const struct outcome *run, char *text, size_t size) {
  const char *file = ts_notes(run->shape)->observations->specification;
  const struct observations *o = run->why == NULL ? NULL : &run->why->observations;
  if (o == NULL || o->specification == NULL)
    return snprintf(text, size, "%s does not allow an observation", file) > 0;
  return snprintf(text, size, "%s does not allow observation %u, '%.200s'", file, o->made.n,
                  o->made.at[o->made.n - 1].text) > 0;
}

/* error->index selects a fault, a state property or, for the kinds from SEARCH_UNBOUNDED on, a
 * flaw of a Petri net. */
bool outcome_error_text(const struct outcome *run, char *text, size_t size) {
  if (outcome_is_unreachable(run))
    return snprintf(text, size, "'%s' %s", goal_of(run), nowhere(run)) > 0;
  if (run->result == NULL || run->result->error.kind == SEARCH_NO_ERROR)
    return false;
  const struct search_error *error = &run->result->error;
  const struct ts_shape *shape = run->shape;
  const struct claim *claim = shape->product_of;
  if (claim != NULL && run->why != NULL && run->why->failing != NULL)
    return snprintf(text, size, "%s does not hold for %s", claim->description,
                    run->why->failing) > 0;
  if (search_is_rejection(shape, error))
    return rejection_text(run, text, size);
  if (claim != NULL && claim_text(error, claim, text, size))
    return true;
  if (error->kind == SEARCH_DEADLOCK) {
    snprintf(text, size, "deadlock");
  } else if (error->kind == SEARCH_INVALID_END) {
    snprintf(text, size, "invalid end state");
  } else if (error->kind >= SEARCH_UNBOUNDED) {
    ts_notes(shape)->explain->flaw(ts_notes(shape)->explain, error->index, text, size);
  } else if (is_fault(error) && error->index < shape->n_faults) {
    const struct ts_fault *fault = &shape->fault[error->index];
    snprintf(text, size, "%s: %s",
             fault->is_exclusive                 ? "exclusive use"
             : error->kind == SEARCH_MODEL_ERROR ? "model error"
             : fault->is_trace                   ? "trace"
                                                 : "assertion",
             fault->message);
    add_position(text, size, &fault->position);
  } else if (!is_fault(error) && error->index < shape->n_properties) {
    const struct ts_property *property = &shape->property[error->index];
    snprintf(text, size, "%s '%s' fails",
             property->kind == TS_PROPERTY_INVARIANT ? "invariant" : "assertion",
             property->text);
    if (property->kind == TS_PROPERTY_ASSERTION)
      add_position(text, size, &property->position);
  } else {
    snprintf(text, size, "%s", search_error_name(error->kind));
  }
  return true;
}

const struct ts_position *outcome_error_position(const struct outcome *run) {
  const struct search_error *error = run->result == NULL ? NULL : &run->result->error;
  const struct ts_position *at = NULL;
  if (error == NULL)
    return NULL;
  if (is_fault(error) && error->index < run->shape->n_faults)
    at = &run->shape->fault[error->index].position;
  else if (error->kind == SEARCH_ASSERTION && error->index < run->shape->n_properties)
    at = &run->shape->property[error->index].position;
  enum waiters_rank best = WAITERS_IDLE;
  for (uint32_t i = 0; run->why != NULL && i < run->why->waiters.n; i++) {
    const struct ts_waiter *w = &run->why->waiters.at[i];
    if (waiters_rank(w) < best) {
      best = waiters_rank(w);
      at = &w->position;
    }
  }
  return at != NULL && at->file != NULL ? at : NULL;
}

/* Each answer to a query is proven, and so is a witness, even by a partial search. */
enum search_guarantee outcome_guarantee(const struct outcome *run) {
  return (run->n_answers > 0 || goal_of(run) != NULL) && run->verdict == OUTCOME_VERIFIED
             ? SEARCH_EXACT
             : run->result->guarantee;
}

enum search_fairness outcome_fairness(const struct outcome *run) {
  const struct claim *claim = run->shape == NULL ? NULL : run->shape->product_of;
  if (run->search != NULL && claim != NULL && claim->assumes_fairness)
    return SEARCH_STATED;
  return run->search != NULL && claim != NULL && claim->has_cycles ? run->search->fairness
                                                                   : SEARCH_UNFAIR;
}

enum search_fairness outcome_any_fairness(const struct outcome *run) {
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (run->claim[i].fairness != SEARCH_UNFAIR)
      return run->claim[i].fairness;
  return outcome_fairness(run);
}

bool outcome_deadlocks(const struct outcome *run, uint64_t *n) {
  *n = run->result == NULL ? 0 : run->result->stats.deadlocks;
  const uint32_t n_claims = run->n_answers > 0 ? 0 : run->n_claims;
  for (uint32_t i = 0; i < n_claims; i++)
    if (run->claim[i].name == NULL) {
      *n = run->claim[i].deadlocks;
      return *n == 0 || run->claim[i].abstracted == NULL;
    }
  return run->result != NULL && n_claims == 0 && run->shape->product_of == NULL &&
         (*n == 0 || run->abstracted == NULL) &&
         (run->technique == NULL || (run->ends_are_errors && run->verdict == OUTCOME_VERIFIED));
}

uint64_t outcome_reached(const struct search_stats *f) {
  return f->forgetting.states > 0 ? f->forgetting.reached : f->stored;
}

struct number outcome_states(const struct search_stats *f) {
  if (f->stored < UINT64_MAX)
    return number_grouped(outcome_reached(f));
  const double digits = f->sets.log2 * log10(2) + 1e-9, exponent = floor(digits);
  struct number text;
  snprintf(text.at, sizeof text.at, "%.2fe%.0f", floor(pow(10, digits - exponent + 2)) / 100,
           exponent);
  return text;
}

/* True if the number of states reached is an estimate. */
static bool is_estimated(const struct search_stats *f) {
  return f->forgetting.states > 0 && !f->forgetting.once;
}

static const char *about(const struct search_stats *f) {
  return is_estimated(f) ? "about " : "";
}

double outcome_coverage(uint64_t stored, double wrong_matches) {
  return stored == 0 ? 0 : (double)stored / ((double)stored + wrong_matches);
}

double outcome_union_coverage(const struct outcome *run) {
  double missed = 1;
  for (uint32_t i = 0; i < run->n_runs; i++)
    if (run->run[i].complete)
      missed *= 1 - outcome_coverage(run->run[i].stored, run->run[i].wrong_matches);
  return 1 - missed;
}

static bool is_lossy(const struct search_stats *f) {
  return f->memory.store.kept_bits > 0 || f->memory.store.set_bits > 0;
}

static void print_missed(const struct outcome *run, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  fprintf(out, ", but states may have been missed: about %s lost to hash collisions",
          number_rough(f->expected_omissions).at);
  if (run->n_runs > 1)
    fprintf(out, " in the run shown, one of %u", run->n_runs);
  if (f->memory.store.omission_chance > OUTCOME_ROUGH)
    fputs(", a rough estimate because the store is too small", out);
}

static void print_unchecked(const struct outcome *run, FILE *out) {
  fputs("not checked in this version: ", out);
  for (uint32_t i = 0; i < run->shape->n_unchecked; i++)
    fprintf(out, "%s%s", i > 0 ? ", " : "", run->shape->unchecked[i].text);
}

/* Says why the disk or another store did not save the search. */
static void print_failed_migration(const struct search_result *r, FILE *out) {
  const uint64_t level_bytes = r->stats.level.n * sizeof *r->stats.level.width;
  if (r->limit != SEARCH_MEMORY && r->ended_by != SEARCH_MEMORY && !r->migration_failed)
    return;
  if (r->disk.error == DISK_AT_LIMIT)
    fprintf(out, "; the files in %s would exceed %s (--disk)", r->disk.folder,
            number_bytes(r->disk.limit).at);
  else if (r->disk.error != 0)
    fprintf(out, "; the files in %s have failed: %s (--disk-folder)", r->disk.folder,
            disk_error_text(&r->disk));
  else if (r->stats.in_doubt > 0)
    fputs("; these are all, but the passes that look for cycles among them do not fit", out);
  else if (r->stats.memory.is_sorted && 2 * level_bytes > r->stats.memory.store.reserved)
    fprintf(out, "; the list of its %s levels stays in memory",
            number_grouped(r->stats.level.n).at);
  else if (r->seems_unbounded)
    fputs("; a variable is still growing, so the states were not moved to disk", out);
  else if (r->migration_failed)
    fprintf(out, "; states were on their way to the store %s%s", r->next_kind->name,
            r->ended_by == SEARCH_MEMORY ? ", and not all arrived" : "");
  else if (r->next_kind != NULL)
    fprintf(out, "; there was no room to move the states to the store %s", r->next_kind->name);
}

static void print_bounded(const struct outcome *run, FILE *out) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  if (goal_of(run) != NULL)
    fprintf(out, "'%s' %s", goal_of(run), nowhere(run));
  else
    fputs("no error", out);
  fprintf(out,
          weak->model == TS_RA ? " while no process is more than %u store%s behind"
                               : " with buffers of up to %u store%s",
          weak->bound, number_plural(weak->bound));
  fputs(", but no proof beyond that bound", out);
}

/* True if the property is undecided, and the search shown has a partial result, beyond "no
 * error so far", that does not hold for it. */
static bool is_also_open(const struct outcome *run, const struct outcome_claim *c) {
  const enum search_limit limit = run->result->limit;
  if (c->verdict != OUTCOME_INCONCLUSIVE)
    return false;
  if (run->faultless != NULL)
    return c->faultless == NULL;
  return (limit == SEARCH_NO_LIMIT || limit == SEARCH_MAX_DEPTH) &&
         (c->limit != limit || c->is_bounded != run->is_bounded);
}

static uint32_t count_also_open(const struct outcome *run) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (is_also_open(run, &run->claim[i]))
      n++;
  return n;
}

static void print_also_open(const struct outcome *run, FILE *out) {
  enum { MAX_NAMED = 3 };
  uint32_t n = 0;
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    if (is_also_open(run, c) && n++ < MAX_NAMED)
      fprintf(out, "%s%s", n == 1 ? "; also undecided: " : ", ",
              c->name == NULL ? OUTCOME_SAFETY_TITLE : c->description);
  }
  if (n > MAX_NAMED)
    fprintf(out, " and %u more", n - MAX_NAMED);
}

/* A depth-limited search covers all states within the limit only if no other limit ended it,
 * and it is breadth-first and unreduced. Other searches may reach a state by a path that is not
 * the shortest. */
static void print_inconclusive(const struct outcome *run, FILE *out) {
  const struct search_result *r = run->result;
  if (run->reason != NULL) { /* there may have been no search */
    fputs(run->reason, out);
    if (run->reason == search_path_lost)
      print_failed_migration(r, out);
    return;
  }
  if (run->is_bounded) {
    print_bounded(run, out);
    print_also_open(run, out);
    return;
  }
  const struct search_stats *f = &r->stats;
  const struct number n = outcome_states(f);
  const char *plural = number_plural(outcome_reached(f));
  if (r->limit == SEARCH_MAX_DEPTH)
    fprintf(out, "%s; no error in the %s%s state%s %s", search_limit_text(r->limit), about(f),
            n.at, plural,
            f->level.known && !f->por.is_used && r->ended_by == SEARCH_NO_LIMIT
                ? "within it"
                : "reached within it, where there may be others");
  else if (r->limit == SEARCH_CYCLE)
    fprintf(out, "%s; no error in the %s state%s reached", search_limit_text(r->limit), n.at,
            plural);
  else if (r->limit == SEARCH_REVISITS)
    fprintf(out, "%s, %.1f times on average, after about %s state%s; no error so far",
            search_limit_text(r->limit), (double)f->visited / (double)outcome_reached(f), n.at,
            plural);
  else if (r->limit != SEARCH_NO_LIMIT)
    fprintf(out, "%s after %s%s state%s; no error so far",
            r->disk.has_lost_data ? "data on disk were lost" : search_limit_text(r->limit),
            about(f), n.at, plural);
  if (unchecked_matters(run)) {
    fputs(r->limit != SEARCH_NO_LIMIT ? "; " : "", out);
    print_unchecked(run, out);
  }
  if (r->limit == SEARCH_NO_LIMIT)
    fprintf(out, "%s error in %s%s state%s", unchecked_matters(run) ? "; no other" : "no",
            about(f), n.at, plural);
  if (is_lossy(f) && (r->limit == SEARCH_NO_LIMIT || r->limit == SEARCH_MAX_DEPTH))
    print_missed(run, out);
  print_failed_migration(r, out);
  if (run->faultless != NULL) {
    fputs(count_also_open(run) > 0 || unchecked_matters(run)
              ? "; deadlocks are undecided, but assertions and invariants are proved"
              : "; only deadlocks are undecided, since assertions and invariants are proved",
          out);
    abstracted_print(run->faultless, out);
  }
  print_also_open(run, out);
}

/* The search may be exact even though the number of states is an estimate. */
static void print_verified(const struct outcome *run, FILE *out) {
  const struct search_stats *f = &run->result->stats;
  const struct number n = outcome_states(f);
  const char *guarantee = search_guarantee_name(run->result->guarantee);
  if (run->abstracted != NULL && goal_of(run) != NULL)
    fprintf(out, "'%s' %s, proved", goal_of(run), nowhere(run));
  else if (run->abstracted != NULL)
    fputs("no error in any state, proved", out);
  else if (goal_of(run) != NULL && run->shape->product_of->goal == NULL)
    fprintf(out, "'%s' %s (%s)", goal_of(run), nowhere(run), guarantee);
  else if (goal_of(run) != NULL)
    fprintf(out, "'%s' holds in none of %s%s state%s (%s)", goal_of(run), about(f), n.at,
            number_plural(outcome_reached(f)), guarantee);
  else if (run->technique != NULL && f->stored > 0)
    fprintf(out, "no error in the %s state%s that reduction rules leave of the net (%s)", n.at,
            number_plural(f->stored), guarantee);
  else if (run->technique != NULL)
    fprintf(out, "no error in any state, proved by %s without a search (%s)",
            strcmp(run->technique, "state-equation") == 0 ? "the state equation"
                                                          : "place invariants",
            guarantee);
  else if (is_estimated(f))
    fprintf(out, "no error in any state (%s), about %s state%s", guarantee, n.at,
            number_plural(outcome_reached(f)));
  else
    fprintf(out, "no error in %s state%s (%s)", n.at, number_plural(outcome_reached(f)),
            guarantee);
  abstracted_print(run->abstracted, out);
}

static void print_violated(const struct outcome *run, FILE *out) {
  const struct search_result *r = run->result;
  char text[600];
  if (outcome_error_text(run, text, sizeof text))
    fputs(text, out);
  if (r->error.trail.initial != TS_NONE && r->error.trail.n_events == 0)
    fputs(" in the initial state", out);
  else if (r->error.trail.initial != TS_NONE)
    fprintf(out, " after %s step%s", number_grouped(r->error.trail.n_events).at,
            number_plural(r->error.trail.n_events));
  if (r->error.trail.n_cycle > 0)
    fprintf(out,
            r->error.kind == SEARCH_UNBOUNDED ? ", of which the last %s can repeat forever"
                                              : ", a cycle of %s",
            number_grouped(r->error.trail.n_cycle).at);
  for (uint32_t i = 1; i < run->n_dead; i++)
    fprintf(out, "%s%s", i == 1 ? "; also dead: " : ", ", run->dead[i]);
  if (outcome_has_witness(run))
    return;
  if (r->limit == SEARCH_MAX_ERRORS)
    fprintf(out, "; stopped at error %s", number_grouped(r->stats.errors).at);
  else if (run->counted_all && r->stats.errors > 1)
    fprintf(out,
            r->stats.forgetting.revisited > 0 ? "; errors were reached %s times"
                                              : "; %s errors in all",
            number_grouped(r->stats.errors).at);
}

char *outcome_reason(const struct outcome *run) {
  if (run->verdict != OUTCOME_INCONCLUSIVE && run->verdict != OUTCOME_REJECTED)
    return NULL;
  if (run->result == NULL || run->reason != NULL)
    return strdup(run->reason == NULL ? "" : run->reason);
  return outcome_text(run, print_inconclusive);
}

/* A finite counterexample does not depend on fairness. */
static void print_fairness(const struct outcome *run, FILE *out) {
  const char *name = cycle_fairness_name(outcome_any_fairness(run));
  if (name == NULL || run->result == NULL)
    return;
  const enum search_error_kind kind = run->result->error.kind;
  if (kind != SEARCH_NO_ERROR && kind != SEARCH_ACCEPTANCE && kind != SEARCH_NONPROGRESS)
    return;
  const struct ts_notes *notes = ts_notes(run->shape);
  fprintf(out, ", under %s fairness", name);
  for (uint32_t i = 0; i < notes->n_exempt; i++)
    fprintf(out, "%s%s", i == 0 ? " except for " : ", ", notes->exempt[i]);
}

static void print_memory_model(const struct outcome *run, FILE *out) {
  const struct ts_weak *weak = outcome_weak_memory(run);
  if (weak == NULL)
    return;
  const bool is_proof = run->verdict == OUTCOME_VERIFIED && !outcome_has_witness(run);
  fprintf(out, "%c under %s", run->verdict == OUTCOME_VIOLATED ? ',' : ';',
          ts_memory_model_name(weak->model));
  if (is_proof && weak->model == TS_RA)
    fputs(" for every access", out);
  if (weak->reading != TS_READ_USUAL && run->guess_option == NULL)
    fprintf(out, " in the %s reading", ts_reading_name(weak->reading));
  if (!is_proof)
    return;
  fputs(weak->model == TS_RA ? ", so no proof for C11 or Arm" : ", so no proof for Arm", out);
  if (weak->model == TS_RA && weak->role[TS_STRONG].n > 0)
    fputs("; --strong orders more than seq_cst", out);
}

static bool claims_no_error(const struct outcome *run) {
  return run->verdict != OUTCOME_INCONCLUSIVE && run->result != NULL &&
         run->result->error.kind == SEARCH_NO_ERROR;
}

void outcome_print_caveats(const struct outcome *run, FILE *out) {
  if (claims_no_error(run)) {
    if (outcome_has_c_outside_state(run))
      fputs("; assuming that the state determines what its C code does", out);
    if (run->has_unmatched)
      fputs(", whatever its \"UnMatched\" memory holds", out);
  }
  print_memory_model(run, out);
}

/* With --reachable, the verdict without weak memory may be an answer instead of a failure. */
static bool also_fails_plainly(const struct outcome *run) {
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (run->claim[i].question != NULL)
      return false;
  return run->plain.sentence != NULL && run->plain.verdict == OUTCOME_VIOLATED;
}

void outcome_print_sentence(const struct outcome *run, FILE *out) {
  if (also_fails_plainly(run))
    fputs("the model also fails without weak memory; with it, ", out);
  switch (run->verdict) {
  case OUTCOME_VERIFIED:
  case OUTCOME_VIOLATED:
    if (run->n_answers > 0 ? run->verdict == OUTCOME_VERIFIED
                           : run->result->error.kind == SEARCH_NO_ERROR)
      print_verified(run, out);
    else
      print_violated(run, out);
    break;
  case OUTCOME_INCONCLUSIVE:
    print_inconclusive(run, out);
    break;
  case OUTCOME_REJECTED:
    fputs(run->reason, out);
    return;
  }
  print_fairness(run, out);
  if (claims_no_error(run))
    fputs(audit_summary_caveat(&run->audit), out);
  outcome_print_caveats(run, out);
}

static const char deadlock_remark[] = " (deadlock)";

const char *outcome_remark(const struct outcome *run) {
  const struct why *why = run->why;
  if (run->verdict != OUTCOME_VIOLATED || run->result == NULL ||
      run->result->error.kind == SEARCH_DEADLOCK)
    return "";
  if (why == NULL ? run->result->error.kind == SEARCH_INVALID_END
                  : why->is_deadlock || why->cycle.is_deadlock)
    return deadlock_remark;
  return why != NULL && why->lack == TS_UNINITIALISED ? " (the channel is not initialised)"
                                                      : "";
}

/* Only the counterexample that is shown has been analysed. */
const char *outcome_claim_remark(const struct outcome *run, const struct outcome_claim *c) {
  return c->is_shown                      ? outcome_remark(run)
         : c->error == SEARCH_INVALID_END ? deadlock_remark
                                          : "";
}

void outcome_print_message(const struct outcome *run, FILE *out) {
  outcome_print_sentence(run, out);
  fputs(outcome_remark(run), out);
}

const char *outcome_verdict_name(enum outcome_verdict verdict) {
  static const char *const name[] = {"verified", "violated", "inconclusive", "rejected"};
  return name[verdict];
}

void outcome_print_word(enum outcome_verdict verdict, FILE *out, bool color) {
  static const char *const code[] = {STYLE_GOOD, STYLE_BAD, STYLE_WARN, STYLE_BAD};
  fprintf(out, "%s%s%s: ", style_on(color, code[verdict]), outcome_verdict_name(verdict),
          style_off(color));
}

void outcome_print_verdict(const struct outcome *run, FILE *out, bool color) {
  outcome_print_word(run->verdict, out, color);
  outcome_print_message(run, out);
  fputc('\n', out);
}
