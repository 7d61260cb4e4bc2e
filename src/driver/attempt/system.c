/* system.c - builds the transition system that one search runs on. See system.h. */
#include "driver/attempt/system.h"

#include "driver/attempt/trial.h"

#include "report/outcome.h"
#include "report/result/symmetry.h"
#include "search/cycles/fairness.h"
#include "ts/check/diamond.h"
#include "ts/check/join_check.h"
#include "ts/check/merge_dead.h"
#include "ts/check/por_check.h"
#include "ts/check/self_check.h"
#include "ts/check/symmetry_check.h"
#include "ts/paths.h"
#include "ts/product/product.h"
#include "ts/quotient.h"
#include "ts/unmatched.h"

/* The group for a search with this claim, which may be NULL or derived from one of the model.
 * Names do not identify claims, so it compares their automata.
 */
static struct ts_group *group_of(const struct ts_shape *shape, const struct claim *claim) {
  if (shape->symmetry == NULL)
    return NULL;
  if (claim == NULL)
    return shape->symmetry->group[shape->n_claims];
  if (claim->joint != NULL)
    return shape->symmetry->joint[claim->joint->copy - shape->claim]->group;
  claim = claim->original != NULL ? claim->original : claim;
  for (uint32_t i = 0; i < shape->n_claims; i++) {
    const struct claim *own = &shape->claim[i];
    const struct claim *automaton = claim->is_generalised ? own->generalised : own;
    if (automaton != NULL && automaton->edge == claim->edge &&
        automaton->first == claim->first && own->first_atom == claim->first_atom)
      return shape->symmetry->group[i];
  }
  return NULL;
}

/* True if the search can decide fairness among the representatives. Each process needs a goal,
 * since any may take the place of another. */
static bool keeps_fairness(const struct system *s, const struct loaded *l,
                           const struct claim *claim) {
  const struct ts_parts *parts = &s->symmetry->parts;
  const bool is_fair = l->config.properties.fairness != SEARCH_UNFAIR && !s->ignores_fairness &&
                       claim->has_cycles;
  if (claim->assumes_fairness && !parts->respect_fairness)
    return false;
  if (is_fair && parts->move_fair_process &&
      (!parts->respect_fairness || claim->n_marks + fair_processes(l->ts->shape) > FAIR_GOALS))
    return false;
  return s->renames_goals || !claim->has_cycles || !symmetry_moves_goals(s->symmetry, is_fair);
}

/* Like system_choose_group(), for this group, which may be NULL. */
static bool try_group(struct system *s, const struct loaded *l, const struct claim *claim,
                      struct ts_group *group) {
  static const struct ts_group unfair = {
      .obstacle.cause = "this search cannot follow fairness through renamings",
      .has_copies = true};
  static const struct ts_group useless = {
      .obstacle.cause = "renaming saves too few of the first states", .has_copies = true};
  static const struct ts_group costly = {
      .obstacle.cause = "so few renamings of so many variables would cost more than they save",
      .has_copies = true};
  static const struct ts_group inexact = {
      .obstacle.cause =
          "renaming could hide unreached statements (--reduce symmetry accepts that)",
      .has_copies = true};
  s->symmetry = group;
  if (!symmetry_is_applied(group))
    return true;
  if (claim != NULL && !keeps_fairness(s, l, claim))
    s->symmetry = &unfair;
  else if (!l->names_symmetry && l->needs_unreached &&
           !quotient_is_exact(l->ts, group, l->budget))
    s->symmetry = &inexact;
  else if (!l->names_symmetry && !trial_judge(l->ts, group, l->budget))
    return !l->model->is_distributed;
  else if (group->worth == TS_USELESS)
    s->symmetry = &useless;
  else if (group->worth == TS_COSTLY)
    s->symmetry = &costly;
  return true;
}

bool system_choose_group(struct system *s, const struct loaded *l, const struct claim *claim) {
  struct ts_group *group = group_of(l->ts->shape, claim);
  return try_group(s, l, claim, group) &&
         (s->symmetry == group || group->without_data == NULL ||
          try_group(s, l, claim, group->without_data));
}

const struct claim *system_joint_claim(struct system s, const struct loaded *l,
                                       uint32_t claim) {
  const struct ts_symmetry *symmetry = l->ts->shape->symmetry;
  if (symmetry == NULL || claim >= l->ts->shape->n_claims || symmetry->joint[claim] == NULL)
    return NULL;
  const struct claim *joint = &symmetry->joint[claim]->claim;
  return system_choose_group(&s, l, joint) && s.symmetry->parts.move_state ? joint : NULL;
}

/* Makes the base the quotient of the model, if it has a group. The base becomes NULL if memory
 * ran out. */
static void open_quotient(struct system *s, const struct loaded *l, const struct claim *claim) {
  if (!system_choose_group(s, l, claim))
    s->ts = s->base = NULL;
  if (s->base == NULL || !symmetry_is_applied(s->symmetry))
    return;
  if (config_checks(&l->config, OPTIONS_SYMMETRY))
    s->base = s->renamings = symmetry_check_open(s->base, s->symmetry, claim, l->budget);
  if (s->base != NULL)
    s->base = s->quotient = quotient_open(s->base, s->symmetry, l->budget);
  s->ts = s->base;
}

/* Weak memory translates the premises under every method. */
const char *system_why_no_product(const struct loaded *l, const struct claim *claim,
                                  const char *why) {
  struct arena *arena = l->arena;
  const struct ts_position *at = &claim->position;
  const bool has_remedy = claim->is_denied_pairs && l->weak.model == TS_SC;
  if (why == NULL)
    return search_limit_text(SEARCH_MEMORY);
  return arena_printf(
      arena, "%s%s is too large: %s%s", claim->description,
      at->file == NULL ? "" : arena_printf(arena, " (%s:%u)", at->file, at->line), why,
      has_remedy ? "; the default methods need not translate its fairness premises" : "");
}

const char *system_open_paths(struct system *s, const struct loaded *l,
                              const struct claim *claim, const struct ts_paths *paths) {
  const char *why = LOADED_NO_MEMORY;
  *s = (struct system){.ignores_fairness = s->ignores_fairness,
                       .renames_goals = s->renames_goals,
                       .base = l->ts,
                       .ts = l->ts};
  if (paths != NULL)
    s->ts = s->base = s->guided = paths_open(l->ts, paths, l->budget);
  else
    open_quotient(s, l, claim);
  if (claim == NULL || s->base == NULL)
    return s->base != NULL ? NULL : why;
  s->ts = s->base = s->product = ts_product_open(s->base, claim, l->budget, &why);
  s->is_too_large = s->base == NULL && why != NULL;
  return s->base != NULL ? NULL : system_why_no_product(l, claim, why);
}

const char *system_open(struct system *s, const struct loaded *l, const struct claim *claim) {
  return system_open_paths(s, l, claim, NULL);
}

bool system_wrap(struct system *s, const struct loaded *l) {
  if (l->config.checks.of_model)
    s->ts = s->checker = ts_check_open(s->ts, l->budget);
  if (s->ts != NULL && config_checks(&l->config, OPTIONS_INDEPENDENCE))
    s->ts = s->diamond = ts_diamond_open(s->ts, l->budget);
  if (s->ts != NULL && s->ts->shape->facts != NULL && (l->checked & ~(unsigned)REDUCE_JOIN))
    s->ts = s->facts = ts_facts_open(s->ts, s->ts->shape->facts, l->budget);
  if (s->ts != NULL && config_checks(&l->config, OPTIONS_JOIN))
    s->ts = s->joins = join_check_open(s->ts, l->budget);
  if (s->ts != NULL && config_checks(&l->config, OPTIONS_POR)) {
    s->por = por_check_open(s->base, l->budget);
    return s->por != NULL;
  }
  return s->ts != NULL;
}

void system_unwrap(struct system *s) {
  por_check_close(s->por);
  s->por = NULL;
  join_check_close(s->joins);
  s->joins = NULL;
  ts_facts_close(s->facts);
  ts_diamond_close(s->diamond);
  if (s->checker != NULL)
    ts_check_close(s->checker);
  s->facts = s->diamond = s->checker = NULL;
  s->ts = s->base;
}

void system_close(struct system *s) {
  system_unwrap(s);
  ts_product_close(s->product);
  paths_close(s->guided);
  quotient_close(s->quotient);
  symmetry_check_close(s->renamings);
  s->product = s->guided = s->quotient = s->renamings = NULL;
}

/* Reports on --check merge and --check dead. Returns the number of states left untested. */
static uint64_t judge_reductions(const struct system *s, const struct loaded *l,
                                 const char **reason) {
  const char *complaint = s->facts == NULL ? NULL : ts_facts_complaint(s->facts);
  complaint = complaint != NULL ? complaint : s->complaint;
  if (complaint != NULL) {
    fprintf(l->o->messages, "internal error: %s\n", complaint);
    *reason = "what a reduction takes for granted is wrong";
  }
  if (s->facts == NULL)
    return 0;
  if (complaint == NULL && !l->config.output.is_quiet)
    fprintf(l->o->messages, "note: %llu facts about states hold\n",
            (unsigned long long)ts_facts_tested(s->facts));
  const struct ts_fault *failure = ts_facts_failure(s->facts);
  if (failure != NULL && failure->position.file != NULL)
    fprintf(l->o->messages,
            "note: a step that would be merged fails (%s:%u); with --keep-going, a merged "
            "search is then repeated without merging\n",
            failure->position.file, failure->position.line);
  return ts_facts_untested(s->facts);
}

/* Reports on --check join. Returns the number of states left untested. */
static uint64_t judge_joins(const struct system *s, const struct loaded *l,
                            const char **reason) {
  if (s->joins == NULL)
    return 0;
  const struct join_check_report report = join_check_report(s->joins);
  if (report.complaint != NULL) {
    fprintf(l->o->messages, "internal error: %s\n", report.complaint);
    *reason = "joining paths changes the events of a state";
  } else if (!l->config.output.is_quiet) {
    fprintf(l->o->messages, "note: joining paths keeps all outcomes, in %llu of %llu events\n",
            (unsigned long long)report.joined, (unsigned long long)report.events);
  }
  return report.untested;
}

/* Reports on --check symmetry. Returns the number of tests left out. */
static uint64_t judge_renamings(const struct system *s, const struct loaded *l,
                                const char **reason) {
  const bool is_noted =
      config_checks(&l->config, OPTIONS_SYMMETRY) && !l->config.output.is_quiet;
  if (s->renamings == NULL) {
    if (is_noted)
      fputs("note: --check symmetry had nothing to test: no renaming is applied\n",
            l->o->messages);
    return 0;
  }
  const struct symmetry_check_report report = symmetry_check_report(s->renamings);
  if (report.complaint != NULL) {
    fprintf(l->o->messages, "internal error: %s\n", report.complaint);
    *reason = "a renaming is no symmetry";
  } else if (is_noted) {
    fprintf(l->o->messages, "note: renaming commutes with the successors in %llu tests\n",
            (unsigned long long)report.tested);
  }
  return report.untested;
}

/* True if the search ended with a proviso that it had yet to enforce: partitions confirm
 * reduced sets some rounds later, and a forgotten state may be waiting for another expansion.
 */
static bool has_pending_proviso(const struct system *s, const struct outcome *outcome) {
  const struct search_options *search = outcome->search;
  const struct search_result *result = outcome->result;
  const bool ended_early = result->limit != SEARCH_NO_LIMIT ||
                           (result->error.kind != SEARCH_NO_ERROR && !search->keep_going);
  return ended_early && s->product == NULL &&
         (search->parallel.partitions > 0 || search->forget.kind != NULL);
}

static void print_por_note(FILE *out, const struct por_check_report *report,
                           const struct outcome *outcome, bool has_proviso) {
  if (report->sets == 0) {
    fprintf(out, "note: --check por had nothing to test: %s\n",
            outcome->result->stats.por.is_used && outcome->shape->control != NULL
                ? "every state was fully expanded"
                : "partial order reduction does not apply to this search");
    return;
  }
  fprintf(out, "note: the reduced sets are persistent and invisible (sets: %llu, states: %llu",
          (unsigned long long)report->sets, (unsigned long long)report->outside);
  if (report->bounded > 0)
    fprintf(out, ", sets tested only in part: %llu", (unsigned long long)report->bounded);
  fputs(has_proviso ? "), and the proviso holds\n"
                    : "); the proviso was not tested, because the search ended early\n",
        out);
}

/* Completes --check por. True if it lacked memory for some test. */
static bool judge_por(const struct system *s, const struct loaded *l, struct outcome *outcome) {
  if (s->por == NULL)
    return false;
  const bool has_proviso = !has_pending_proviso(s, outcome);
  if (has_proviso)
    por_check_proviso(s->por, true);
  const struct por_check_report report = por_check_report(s->por);
  if (report.complaint != NULL) {
    fprintf(l->o->messages, "internal error: %s\n", report.complaint);
    outcome->reason = "partial order reduction breaks a condition of its proof";
  } else if (!report.lacked_memory && !l->config.output.is_quiet) {
    print_por_note(l->o->messages, &report, outcome, has_proviso);
  }
  return report.lacked_memory;
}

void system_judge(const struct system *s, const struct loaded *l, struct outcome *outcome) {
  const char **reason = &outcome->reason;
  outcome->symmetry = s->symmetry;
  if (s->quotient != NULL && outcome->result->reached != NULL)
    outcome->may_omit_unreached =
        !quotient_complete_reached(s->quotient, outcome->result->reached);
  outcome->may_omit_unreached |= outcome->abstracted != NULL;
  if (s->ts->stateful != NULL && unmatched_lacked_memory(s->ts->stateful))
    *reason = "memory ran out for what c_track keeps of each state";
  uint64_t untested = s->checker == NULL ? 0 : ts_check_untested(s->checker);
  const char *complaint = s->checker == NULL ? NULL : ts_check_complaint(s->checker);
  if (complaint != NULL) {
    fprintf(l->o->messages, "internal error: a fact about the model is wrong: %s\n", complaint);
    *reason = "a compiled fact about the model is wrong";
  }
  complaint = s->diamond == NULL ? NULL : ts_diamond_complaint(s->diamond);
  untested += s->diamond == NULL ? 0 : ts_diamond_untested(s->diamond);
  if (complaint != NULL) {
    fprintf(l->o->messages, "internal error: %s\n", complaint);
    *reason = "actions that are said to be independent do not commute";
  } else if (s->diamond != NULL && !l->config.output.is_quiet) {
    fprintf(l->o->messages, "note: %llu pairs of independent events commute\n",
            (unsigned long long)ts_diamond_pairs(s->diamond));
  }
  untested += judge_reductions(s, l, reason);
  untested += judge_joins(s, l, reason);
  untested += judge_renamings(s, l, reason);
  if (judge_por(s, l, outcome))
    untested++;
  if (untested > 0 && *reason == NULL)
    *reason = "memory ran out while facts about the model were tested: not all were";
}
