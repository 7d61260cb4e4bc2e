/* statistics_json.c - an outcome as one JSON object, for --json.
 *
 * A key that does not apply is null or an empty array, except that some keys for Petri nets are
 * then omitted. docs/reference/json.md describes the keys.
 */
#include "report/format/diagnostics.h"
#include "report/format/json.h"
#include "report/outcome.h"
#include "report/result/abstracted.h"
#include "report/result/activities.h"
#include "report/result/asked.h"
#include "report/result/cuts.h"
#include "report/result/expected.h"
#include "report/result/fairness.h"
#include "report/result/plan.h"
#include "report/result/profile.h"
#include "report/result/refined.h"
#include "report/result/sets.h"
#include "report/result/symmetry.h"
#include "report/result/unreached.h"
#include "report/result/vacuous.h"
#include "report/result/weak_memory.h"
#include "report/trail/run_json.h"
#include "report/trail/run_table.h"
#include "report/trail/why.h"

#include <math.h>
#include <stdlib.h>

/* The kind of error for a goal of --reachable that holds in no state. */
static const char unreachable[] = "unreachable";

/* Writes the number of events before the cycle, or null. */
static void write_cycle(struct json *json, uint32_t n_events, uint32_t n_cycle) {
  if (n_cycle > 0)
    json_put_unsigned(json, "cycle_start", n_events - n_cycle);
  else
    json_put_null(json, "cycle_start");
}

static void write_error(struct json *json, const struct outcome *run) {
  char text[600];
  const bool is_unreachable = outcome_is_unreachable(run);
  if (run->result == NULL || !outcome_error_text(run, text, sizeof text)) {
    json_put_null(json, "error");
    return;
  }
  const struct search_error *error = &run->result->error;
  bool known = error->trail.initial != TS_NONE;
  json_open_object(json, "error", true);
  json_put_string(json, "kind", is_unreachable ? unreachable : search_error_name(error->kind));
  json_put_joined(json, "message", text, outcome_remark(run));
  if (known)
    json_put_unsigned(json, "length", error->trail.n_events);
  else
    json_put_null(json, "length");
  write_cycle(json, known ? error->trail.n_events : 0, known ? error->trail.n_cycle : 0);
  json_put_string(json, "values", run->why == NULL ? NULL : run->why->values);
  if (run->why != NULL) {
    bad_step_write_json(&run->why->step, json);
    observations_write_json(&run->why->observations, json);
  }
  json_put_unsigned(json, "removals", run->n_removals);
  json_close_object(json);
}

/* The fairness assumed, and the explanation of the counterexample. */
static void write_reasons(struct json *json, const struct outcome *run) {
  json_put_string(json, "fairness", cycle_fairness_name(outcome_any_fairness(run)));
  json_open_array(json, "unfair", true);
  for (uint32_t i = 0; run->shape != NULL && i < ts_notes(run->shape)->n_exempt; i++)
    json_put_string(json, NULL, ts_notes(run->shape)->exempt[i]);
  json_close_array(json);
  fairness_write(run, json);
  weak_memory_write(run, json);
  why_write_json(run->why, json);
  writers_write_json(run->why == NULL ? NULL : &run->why->writers, json);
  cycle_write_json(run->why == NULL ? NULL : &run->why->cycle, json);
}

/* The result for each property. */
static void write_claims(struct json *json, const struct outcome *run) {
  json_open_array(json, "claims", true);
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    json_open_object(json, NULL, true);
    json_put_string(json, "name", c->name);
    json_put_string(json, "what", c->description);
    json_put_string(json, "verdict", outcome_verdict_name(c->verdict));
    json_put_string(json, "guarantee", search_guarantee_name(c->guarantee));
    json_put_string(json, "fairness", cycle_fairness_name(c->fairness));
    json_put_joined(json, "message", c->sentence, outcome_claim_remark(run, c));
    json_put_string(json, "error",
                    c->error != SEARCH_NO_ERROR      ? search_error_name(c->error)
                    : c->verdict == OUTCOME_VIOLATED ? unreachable
                                                     : NULL);
    if (c->has_trail)
      json_put_unsigned(json, "length", c->length);
    else
      json_put_null(json, "length");
    write_cycle(json, c->length, c->n_cycle);
    json_put_unsigned(json, "stored", c->stored);
    json_put_unsigned(json, "events", c->events);
    json_put_real(json, "seconds", c->seconds);
    json_put_string(json, "stage", c->stage);
    json_put_bool(json, "shared", c->is_shared);
    abstracted_write(c->abstracted, c->faultless, json);
    json_put_string(json, "trail", c->trail_file);
    asked_write_parts(c, json);
    json_close_object(json);
  }
  json_close_array(json);
}

/* The first keys: versions, verdict, counterexample, and the model's properties that were not
 * checked. */
static void write_head(struct json *json, const struct outcome *run) {
  const struct search_result *r = run->result;
  json_put_unsigned(json, "format", JSON_FORMAT);
  json_put_string(json, "cairn", run->version);
  json_put_string(json, "model", run->model);
  json_put_string(json, "verdict", outcome_verdict_name(run->verdict));
  json_put_string(json, "guarantee",
                  r == NULL ? NULL : search_guarantee_name(outcome_guarantee(run)));
  if (r == NULL)
    json_put_null(json, "expected_wrong_matches");
  else
    json_put_real(json, "expected_wrong_matches", r->stats.expected_omissions);
  write_error(json, run);
  write_reasons(json, run);
  if (run->replayed == NULL)
    json_put_null(json, "counterexample");
  else
    run_json_write(json, "counterexample", run->replayed, &r->error.trail, RUN_JSON_MAX_STEPS,
                   run->budget);
  if (r == NULL)
    json_put_null(json, "errors");
  else
    json_put_unsigned(json, "errors", r->stats.errors + (outcome_is_unreachable(run) ? 1 : 0));
  json_open_array(json, "unchecked", true);
  for (uint32_t i = 0; run->shape != NULL && i < run->shape->n_unchecked; i++)
    json_put_string(json, NULL, run->shape->unchecked[i].text);
  json_close_array(json);
}

void outcome_write_run(const struct outcome *run, struct json *json, const char *key) {
  json_open_object(json, key, false);
  json_put_unsigned(json, "format", JSON_FORMAT);
  json_put_string(json, "cairn", run->version);
  json_put_string(json, "model", run->model);
  json_put_string(json, "trail", run->trail_file);
  write_error(json, run);
  write_reasons(json, run);
  run_json_write(json, "counterexample", run->replayed, &run->result->error.trail,
                 RUN_JSON_WHOLE, run->budget);
  run_table_write_json(run->table, run->replayed, &run->result->error.trail, run->budget, json);
  json_close_object(json);
}

void outcome_write_run_json(const struct outcome *run, FILE *file) {
  struct json json;
  json_begin(&json, file);
  outcome_write_run(run, &json, NULL);
  json_end(&json);
}

/* Writes `value`, or null if `f` is NULL, which is how callers mark it as not applicable. */
static void write_stat(struct json *json, const char *key, const struct search_stats *f,
                       uint64_t value) {
  if (f == NULL)
    json_put_null(json, key);
  else
    json_put_unsigned(json, key, value);
}

/* The coverage estimate of a lossy store, or null. */
static void write_estimate(struct json *json, const struct outcome *run) {
  const struct search_stats *f = run->result == NULL ? NULL : &run->result->stats;
  if (f == NULL || (f->memory.store.kept_bits == 0 && f->memory.store.set_bits == 0)) {
    json_put_null(json, "estimate");
    return;
  }
  json_open_object(json, "estimate", true);
  json_put_real(json, "coverage", outcome_coverage(f->stored, f->expected_omissions));
  json_put_real(json, "chance_of_none", exp(-f->expected_omissions));
  json_put_real(json, "chance_at_end", f->memory.store.omission_chance);
  json_put_unsigned(json, "kept_bits", f->memory.store.kept_bits);
  json_put_unsigned(json, "set_bits", f->memory.store.set_bits);
  json_put_unsigned(json, "table_bits", f->memory.store.table_bits);
  if (run->n_runs > 1)
    json_put_real(json, "union_coverage", outcome_union_coverage(run));
  else
    json_put_null(json, "union_coverage");
  json_put_unsigned(json, "runs_at_once", MAX_OF(run->runs_at_once, 1));
  json_open_array(json, "runs", true);
  for (uint32_t i = 0; i < run->n_runs; i++) {
    json_open_object(json, NULL, true);
    json_put_unsigned(json, "seed", run->run[i].seed);
    json_put_unsigned(json, "stored", run->run[i].stored);
    if (run->run[i].is_stopped)
      json_put_null(json, "expected_wrong_matches");
    else
      json_put_real(json, "expected_wrong_matches", run->run[i].wrong_matches);
    json_put_bool(json, "complete", run->run[i].complete);
    json_close_object(json);
  }
  json_close_array(json);
  json_close_object(json);
}

/* Peak storage and expansions as fractions of the states reached. */
static void write_shares(struct json *json, const struct search_stats *f) {
  double reached = (double)outcome_reached(f);
  if (!f->forgetting.is_used || reached <= 0) {
    json_put_null(json, "stored_share");
    json_put_null(json, "visited_share");
    return;
  }
  json_put_real(json, "stored_share", (double)f->peak.stored / reached);
  json_put_real(json, "visited_share", (double)f->visited / reached);
}

/* Statistics of partial order reduction. */
static void write_choice(struct json *json, const struct search_stats *f) {
  if (f == NULL || !f->por.is_used) {
    json_put_null(json, "reduced");
    return;
  }
  json_open_object(json, "reduced", true);
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    json_put_unsigned(json, search_strategy_name((enum por_strategy)g), f->por.reduced[g]);
  json_put_unsigned(json, "refused", f->por.refused);
  json_put_unsigned(json, "revisits", f->por.revisits);
  json_put_unsigned(json, "untried", f->por.untried);
  json_put_unsigned(json, "left_out", f->por.skipped);
  json_open_array(json, "stopped", true);
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    if (f->por.stopped[g])
      json_put_string(json, NULL, search_strategy_name((enum por_strategy)g));
  json_close_array(json);
  json_close_object(json);
}

/* The answers to the formulas of --queries, for Petri nets. */
static void write_answers(struct json *json, const struct outcome *run) {
  if (run->n_answers == 0)
    return;
  json_open_array(json, "queries", false);
  for (uint32_t i = 0; i < run->n_answers; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "id", run->answer[i].id);
    json_put_string(json, "answer", run->answer[i].answer);
    json_put_string(json, "reason", run->answer[i].reason);
    json_put_string(json, "technique", run->answer[i].technique);
    json_put_string(json, "trail", run->answer[i].trail_file);
    json_close_object(json);
  }
  json_close_array(json);
}

/* The keys that concern only Petri nets. */
static void write_net(struct json *json, const struct outcome *run) {
  if (run->technique != NULL)
    json_put_string(json, "technique", run->technique);
  if (run->n_dead > 0) {
    json_open_array(json, "dead_transitions", true);
    for (uint32_t i = 0; i < run->n_dead; i++)
      json_put_string(json, NULL, run->dead[i]);
    json_close_array(json);
  }
  if (run->marking == NULL) {
    json_put_null(json, "marking");
    return;
  }
  json_open_object(json, "marking", true);
  json_put_unsigned(json, "most", run->marking->most);
  json_put_unsigned(json, "most_in_place", run->marking->most_in_place);
  json_close_object(json);
}

/* Statistics of the preliminary search of --forget. */
static void write_first_pass(struct json *json, const struct search_stats *f) {
  if (f == NULL || !f->first.is_used) {
    json_put_null(json, "first_pass");
    return;
  }
  json_open_object(json, "first_pass", true);
  json_put_unsigned(json, "visited", f->first.visited);
  json_put_unsigned(json, "events", f->first.events);
  json_put_real(json, "seconds", f->first.seconds);
  json_put_unsigned(json, "counters", f->first.bytes);
  json_put_bool(json, "complete", f->first.is_complete);
  json_put_unsigned(json, "uncounted", f->forgetting.uncounted);
  json_close_object(json);
}

/* `f` is NULL if there was no search. `v` is then all zeros, so that it can always be read. */
static void write_counts(struct json *json, const struct outcome *run,
                         const struct search_stats *f) {
  static const struct search_stats none;
  const struct search_stats *v = f == NULL ? &none : f;
  const struct search_stats *if_levels = v->level.known ? f : NULL;
  json_open_object(json, "states", true);
  write_stat(json, "stored", f, v->stored);
  write_stat(json, "visited", f, v->visited);
  write_stat(json, "matched", f, v->matched);
  write_stat(json, "open", f, v->open);
  json_put_string(json, "initial", run->shape == NULL ? NULL : run->shape->n_chosen);
  char digits[24];
  snprintf(digits, sizeof digits, "%llu", (unsigned long long)v->stored);
  json_put_string(json, "digits",
                  f == NULL             ? NULL
                  : run->digits != NULL ? run->digits
                                        : digits);
  write_stat(json, "peak_stored", f, v->peak.stored);
  write_stat(json, "peak_open", f, v->peak.open);
  const struct search_stats *if_tree = v->peak.tree > 0 ? f : NULL;
  write_stat(json, "peak_tree", if_tree, v->peak.tree);
  write_stat(json, "peak_stack", v->peak.stack > 0 ? f : NULL, v->peak.stack);
  write_stat(json, "forgotten", v->forgetting.is_used ? f : NULL, v->forgetting.states);
  const struct search_stats *if_kept = v->forgetting.kept_known ? f : NULL;
  write_stat(json, "kept_unreached", if_kept, v->stored - v->forgetting.saturated);
  write_stat(json, "kept_full", if_kept, v->forgetting.saturated);
  write_stat(json, "dropped_open", v->forgetting.is_used ? f : NULL, v->forgetting.dropped);
  write_stat(json, "reached", f, outcome_reached(v));
  write_stat(json, "revisited", v->forgetting.is_used ? f : NULL, v->forgetting.revisited);
  write_shares(json, v);
  write_stat(json, "persistent", v->sweep.is_used ? f : NULL, v->sweep.persistent);
  write_stat(json, "widest_class", v->sweep.is_used ? f : NULL, v->sweep.widest_class);
  write_stat(json, "rounds", v->sweep.is_used ? f : NULL, v->sweep.rounds);
  json_close_object(json);
  write_stat(json, "events", f, v->events);
  uint64_t deadlocks;
  const bool counted = outcome_deadlocks(run, &deadlocks);
  write_stat(json, "deadlocks", counted ? f : NULL, deadlocks);
  write_stat(json, "levels", if_levels, v->level.n);
  const struct search_stats *if_back_edges = v->level.back_edges_known ? f : NULL;
  write_stat(json, "back_level_edges", if_back_edges, v->level.back_edges);
  write_stat(json, "longest_back_level_edge", if_back_edges, v->level.longest_back_edge);
  write_stat(json, "widest_level", if_levels, v->level.widest);
  if (if_levels == NULL || v->level.width == NULL) {
    json_put_null(json, "level_widths");
  } else {
    json_open_array(json, "level_widths", true);
    for (uint64_t i = 0; i < v->level.n; i++)
      json_put_unsigned(json, NULL, v->level.width[i]);
    json_close_array(json);
  }
  write_stat(json, "depth", f, v->depth);
  write_stat(json, "refired", v->memory.store.rebuilds ? f : NULL, v->memory.store.refired);
  write_stat(json, "nested", v->nested > 0 ? f : NULL, v->nested);
}

/* Time and memory. The totals cover all searches of the command, abandoned ones included. */
static void write_costs(struct json *json, const struct outcome *run,
                        const struct search_stats *f) {
  static const struct search_stats none;
  const struct search_stats *v = f == NULL ? &none : f;
  json_open_object(json, "seconds", true);
  json_put_real(json, "parse", run->parse_seconds);
  json_put_real(json, "compile", run->compile_seconds);
  json_put_real(json, "search", run->totals.search_seconds);
  json_close_object(json);
  json_open_object(json, "totals", true);
  json_put_unsigned(json, "searches", run->totals.searches);
  json_put_unsigned(json, "states", run->totals.states);
  json_put_unsigned(json, "events", run->totals.events);
  json_put_real(json, "seconds", run->totals.seconds);
  json_close_object(json);
  activities_write(run->cpu, json);
  if (v->seconds > 0)
    json_put_real(json, "events_per_second", (double)v->events / v->seconds);
  else
    json_put_null(json, "events_per_second");
  json_open_object(json, "memory", true);
  json_put_unsigned(json, "peak_resident", run->peak_resident);
  write_stat(json, "store", f, v->memory.store.bytes);
  /* An interrupted migration has lost states, so the ratio would be wrong. */
  if (v->memory.store.states > 0 && (run->result == NULL || !run->result->migration_failed))
    json_put_real(json, "bytes_per_state",
                  (double)v->memory.store.bytes / (double)v->memory.store.states);
  else
    json_put_null(json, "bytes_per_state");
  write_stat(json, "store_index", f, v->memory.store.index_bytes);
  write_stat(json, "store_vectors", f, v->memory.store.vector_bytes);
  write_stat(json, "open", f, v->memory.open);
  write_stat(json, "parents", f, v->memory.parents);
  json_put_unsigned(json, "disk", run->result == NULL ? 0 : run->result->disk.peak);
  json_put_unsigned(json, "model", run->model_bytes);
  json_put_unsigned(json, "code", run->code_bytes);
  json_put_unsigned(json, "budget", run->memory_limit);
  json_close_object(json);
}

/* The final store, and the migrations that led to it. */
static void write_stores(struct json *json, const struct search_result *r) {
  json_put_string(json, "store_in_use", r == NULL || r->store == NULL ? NULL : r->store->name);
  json_open_array(json, "moves", true);
  for (uint32_t i = 0; r != NULL && i < r->n_migrations; i++) {
    json_open_object(json, NULL, true);
    json_put_string(json, "to", r->migration[i].to->name);
    json_put_unsigned(json, "states", r->migration[i].states);
    json_put_real(json, "seconds", r->migration[i].seconds);
    json_close_object(json);
  }
  json_close_array(json);
}

static void write_checkpoints(struct json *json, const struct outcome_checkpoints *c) {
  json_open_object(json, "checkpoints", true);
  json_put_unsigned(json, "written", c->written);
  json_put_real(json, "seconds", c->seconds);
  json_put_unsigned(json, "bytes", c->bytes);
  json_close_object(json);
}

static void write_parallel(struct json *json, const struct outcome *run) {
  const struct search_result *r = run->result;
  if (r == NULL || r->parallel.partitions == 0) {
    json_put_null(json, "parallel");
    return;
  }
  const struct search_parallel *p = &r->parallel;
  json_open_object(json, "parallel", true);
  json_put_unsigned(json, "partitions", p->partitions);
  json_put_unsigned(json, "threads", p->threads);
  json_put_unsigned(json, "ranks", p->ranks);
  json_put_unsigned(json, "rounds", p->rounds);
  json_put_unsigned(json, "crossed_events", p->crossed);
  json_put_unsigned(json, "bytes", p->bytes);
  json_put_unsigned(json, "largest_partition", p->largest);
  json_put_unsigned(json, "work", p->work);
  json_put_unsigned(json, "critical_work", p->critical);
  if (run->exhausted.host != NULL) {
    json_open_object(json, "out_of_memory", true);
    json_put_unsigned(json, "rank", run->exhausted.number);
    json_put_string(json, "host", run->exhausted.host);
    json_put_unsigned(json, "budget", run->exhausted.memory);
    json_close_object(json);
  }
  json_close_object(json);
}

void outcome_write_json(const struct outcome *run, FILE *file) {
  struct json json;
  const struct search_result *r = run->result;
  const struct search_stats *f = r == NULL ? NULL : &r->stats;
  json_begin(&json, file);
  json_open_object(&json, NULL, false);
  write_head(&json, run);
  outcome_write_not_covered(run, &json);
  write_estimate(&json, run);
  write_counts(&json, run, f);
  write_net(&json, run);
  write_answers(&json, run);
  write_claims(&json, run);
  write_costs(&json, run, f);
  unreached_write(&json, run);
  vacuous_write(run, &json);
  cuts_write(run, &json);
  refined_write(run, &json);
  asked_write_values(run, &json);
  expected_write(run, &json);
  profile_write(run, &json);
  json_put_string(&json, "limit",
                  r == NULL || r->limit == SEARCH_NO_LIMIT ? NULL
                                                           : search_limit_text(r->limit));
  char *reason = outcome_reason(run);
  json_put_string(&json, "reason", reason);
  free(reason);
  if (outcome_has_c_outside_state(run))
    json_put_bool(&json, "c_outside_state", true);
  diagnostics_write(&json, "diagnostics", run->diag);
  plan_report_write(run->plan, &json);
  audit_summary_write(&run->audit, &json);
  sets_write(run, &json);
  json_put_string(&json, "order", run->order);
  json_put_string(&json, "reduce", run->reduce);
  symmetry_write(run->symmetry, &json);
  write_choice(&json, f);
  write_first_pass(&json, f);
  if (run->merged == NULL)
    json_put_null(&json, "merged");
  else
    json_put_unsigned(&json, "merged", *run->merged);
  if (run->cleared == NULL)
    json_put_null(&json, "cleared");
  else
    json_put_unsigned(&json, "cleared", *run->cleared);
  json_put_string(&json, "forget", run->forget);
  json_put_string(&json, "strategy", run->strategy);
  json_put_string(&json, "progress", run->progress);
  json_put_string(&json, "store", run->store);
  write_stores(&json, r);
  write_checkpoints(&json, &run->checkpoints);
  write_parallel(&json, run);
  json_put_string(&json, "compiler", run->compiler);
  json_put_string(&json, "trail", run->trail_file);
  json_close_object(&json);
  json_end(&json);
}
