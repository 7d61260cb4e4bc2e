/* config.c - see config.h. */
#include "driver/config/config.h"

#include "driver/config/scale.h"

#include "base/terminal.h"
#include "search/rules.h"

#include <stdlib.h>
#include <string.h>

/* The first of the listed options that is given, or OPTIONS. */
#define FIRST_GIVEN(o, ...) first_given(o, (const enum option[]){__VA_ARGS__, OPTIONS})
#define ANY_GIVEN(o, ...)   (FIRST_GIVEN(o, __VA_ARGS__) != OPTIONS)

static enum option first_given(const struct options *o, const enum option *list) {
  while (*list != OPTIONS && !o->value[*list].given)
    list++;
  return *list;
}

static const char *name_of(enum option option) {
  return option == OPTIONS ? NULL : options_entry(option)->name;
}

static const char *text_of(const struct option_value *v) {
  return v->given ? v->text : NULL;
}

static struct config_list list_of(const struct options *o, enum option option) {
  return (struct config_list){o, option, o->value[option].given};
}

static struct config_model model_of(const struct options *o) {
  static const enum native_compiler compiler[] = {[OPTIONS_TCC] = NATIVE_TCC,
                                                  [OPTIONS_CC] = NATIVE_CC,
                                                  [OPTIONS_AUTO] = NATIVE_AUTO,
                                                  [OPTIONS_NO_COMPILER] = NATIVE_NONE};
  const struct option_value *v = o->value;
  const bool warns = (v[OPTION_WARN].number & OPTIONS_TRUNCATION) != 0;
  return (struct config_model){.compiler = compiler[v[OPTION_COMPILER].number],
                               .memory_model =
                                   (enum ts_memory_model)v[OPTION_MEMORY_MODEL].number,
                               .reading = (enum ts_reading)v[OPTION_READING].number,
                               .merges_values = v[OPTION_FULL_BUFFER].number == TS_FULL_MERGES,
                               .allows_c = v[OPTION_ALLOW_C].given,
                               .warns_of_truncation = warns,
                               .is_promela = o->is_for_spin,
                               .trusts_c_memory = o->is_for_spin,
                               .records_cuts = warns || !(o->is_for_spin || o->is_mutant)};
}

static bool selects_claim(const struct options *o) {
  uint32_t cursor = 0;
  for (const char *text; (text = options_next(o, OPTION_CLAIM, &cursor)) != NULL;)
    if (strcmp(text, "none") != 0)
      return true;
  return false;
}

static struct config_properties properties_of(const struct options *o) {
  const struct option_value *v = o->value;
  const unsigned named = (unsigned)v[OPTION_PROPERTY].number & ~(unsigned)OPTIONS_NO_OVERFLOW;
  return (struct config_properties){
      .named = named,
      .bound = v[OPTION_PROPERTY].size,
      .claims = list_of(o, OPTION_CLAIM),
      .formulas = list_of(o, OPTION_LTL),
      .invariants = list_of(o, OPTION_INVARIANT),
      .goals = list_of(o, OPTION_REACHABLE),
      .claim_files = list_of(o, OPTION_CLAIM_FILE),
      .queries = list_of(o, OPTION_QUERIES),
      .expected = list_of(o, OPTION_EXPECT),
      .selects_claim = selects_claim(o),
      .implies_labels = o->command == COMMAND_CHECK && !o->is_for_spin && named == 0 &&
                        !v[OPTION_CLAIM].given,
      .omits_acceptance = named != 0 && !(named & OPTIONS_ACCEPTANCE),
      .needs_components =
          (named & OPTIONS_TERMINAL) != 0 || options_has_value(o, OPTION_QUERIES, "Liveness"),
      .no_deadlock = v[OPTION_NO_DEADLOCK].given,
      .selects_lines = ANY_GIVEN(o, OPTION_ONLY_LINES, OPTION_IGNORE),
      .fairness = (enum search_fairness)v[OPTION_FAIRNESS].number,
      .names_fairness = v[OPTION_FAIRNESS].given,
      .exempt = list_of(o, OPTION_UNFAIR),
      .prefers_claim_errors = !o->is_for_spin,
      .skips_vacuity = o->is_for_spin || (v[OPTION_WARN].number & OPTIONS_WARN_NO_VACUITY) != 0,
      .fails_if_vacuous = v[OPTION_FAIL_VACUOUS].given};
}

static struct config_cores cores_of(const struct options *o) {
  const struct option_value *v = o->value;
  const uint32_t n = (uint32_t)v[OPTION_THREADS].number;
  const uint32_t binding = n > 1 && !v[OPTION_RESUME].given ? n : 0;
  return (struct config_cores){.names_threads = v[OPTION_THREADS].given,
                               .threads = n,
                               .uses_ranks = v[OPTION_MPI].given,
                               .required = v[OPTION_MPI].given ? 1 : binding};
}

static struct config_limits limits_of(const struct options *o) {
  const struct option_value *v = o->value;
  return (struct config_limits){
      .names_memory = v[OPTION_MEMORY].given,
      .names_visits = v[OPTION_MAX_VISITS].given,
      .forbids_disk = o->is_for_spin || (v[OPTION_DISK].given && v[OPTION_DISK].number == 0),
      .memory = v[OPTION_MEMORY].number,
      .visits = v[OPTION_MAX_VISITS].number,
      .disk = v[OPTION_DISK].number,
      .disk_folder = text_of(&v[OPTION_DISK_FOLDER]),
      .states = v[OPTION_MAX_STATES].number,
      .depth = v[OPTION_MAX_DEPTH].number,
      .errors = v[OPTION_MAX_ERRORS].number,
      .seconds = v[OPTION_TIME].seconds,
      .keeps_going = options_keep_going(o),
      .fails_fast = v[OPTION_FAIL_FAST].given};
}

static struct config_output output_of(const struct options *o) {
  const struct option_value *v = o->value;
  return (struct config_output){.is_quiet = v[OPTION_QUIET].given,
                                .has_details = v[OPTION_DETAILS].given,
                                .has_stats = v[OPTION_STATS].given,
                                .has_profile = v[OPTION_PROFILE].given,
                                .shows_progress = !v[OPTION_QUIET].given && !o->is_for_spin,
                                .samples_profile = !o->is_for_spin,
                                .diagnostics =
                                    (enum options_diagnostics)v[OPTION_DIAGNOSTICS].number,
                                .trail = text_of(&v[OPTION_TRAIL]),
                                .json = text_of(&v[OPTION_JSON]),
                                .junit = text_of(&v[OPTION_JUNIT]),
                                .writes_all_trails = v[OPTION_ALL_TRAILS].given,
                                .forces = v[OPTION_FORCE].given,
                                .checkpoint = text_of(&v[OPTION_CHECKPOINT]),
                                .resume = text_of(&v[OPTION_RESUME]),
                                .finds_fences = v[OPTION_FIND_FENCES].given};
}

/* ---- methods and the plan, which build on the other parts ---- */

static unsigned rules_asked(const struct options *o, const struct config *c) {
  const struct option_value *v = o->value;
  const unsigned runs = RULES_RUNS | (c->cores.required > 0 ? RULES_SWARM : 0u);
  const unsigned check = config_checks(c, OPTIONS_POR) ? RULES_CHECKS_POR : RULES_CHECKED;
  const bool checks_symmetry = config_checks(c, OPTIONS_SYMMETRY) && !c->checks.of_model;
  const bool judges_ends =
      c->properties.no_deadlock || v[OPTION_END_QUEUES].number == OPTIONS_EMPTY;
  return (v[OPTION_RUNS].number > 1 ? runs : 0u) | (c->cores.uses_ranks ? RULES_RANKS : 0u) |
         (c->cores.threads > 1 ? RULES_THREADS : 0u) |
         (v[OPTION_MOVE_AFTER].given ? RULES_MIGRATE_AFTER : 0u) |
         (v[OPTION_NO_PARENTS].given ? RULES_NO_PARENTS : 0u) |
         (config_has_checkpoint(c) ? RULES_CHECKPOINT : 0u) |
         (c->checks.of_model ? RULES_CHECKED : 0u) | (c->checks.named != 0 ? check : 0u) |
         (checks_symmetry ? RULES_CHECKS_SYMMETRY : 0u) |
         (ANY_GIVEN(o, OPTION_ALL_TRAILS, OPTION_MAX_ERRORS) ? RULES_EACH_ERROR : 0u) |
         (c->properties.needs_components ? RULES_COMPONENTS : 0u) |
         (c->properties.queries.is_given ? RULES_FORMULAS : 0u) |
         (ANY_GIVEN(o, OPTION_LTL, OPTION_CLAIM) ? RULES_NAMED : 0u) |
         (judges_ends ? RULES_DEADLOCKS : 0u) |
         (v[OPTION_CYCLES].number > 0 ? RULES_CYCLES : 0u);
}

static struct config_methods methods_of(const struct options *o, const struct config *c) {
  const struct option_value *v = o->value;
  return (struct config_methods){
      .order = v[OPTION_ORDER].text,
      .store = v[OPTION_STORE].text,
      .forget = v[OPTION_FORGET].text,
      .progress = text_of(&v[OPTION_PROGRESS]),
      .action_order = v[OPTION_ACTION_ORDER].text,
      .cycles = v[OPTION_CYCLES].number > 0 ? v[OPTION_CYCLES].text : NULL,
      .reductions = list_of(o, OPTION_REDUCE),
      .names_order = v[OPTION_ORDER].given,
      .store_parameter = (uint32_t)v[OPTION_STORE].number,
      .store_size = v[OPTION_STORE].size,
      .move_after = v[OPTION_MOVE_AFTER].number,
      .seed = v[OPTION_SEED].number,
      .runs = (uint32_t)v[OPTION_RUNS].number,
      .no_parents = v[OPTION_NO_PARENTS].given,
      .may_sort = !o->is_for_spin,
      .prefers_dfs_for_c = o->is_for_spin,
      .reduces_less = c->limits.keeps_going && !o->is_for_spin,
      .asked = rules_asked(o, c),
      .explicit_only = name_of(
          FIRST_GIVEN(o, OPTION_ORDER, OPTION_STORE, OPTION_FORGET, OPTION_ACTION_ORDER,
                      OPTION_PROGRESS, OPTION_NO_PARENTS, OPTION_MOVE_AFTER, OPTION_RUNS,
                      OPTION_KEEP_GOING, OPTION_MAX_STATES, OPTION_MAX_DEPTH, OPTION_MAX_VISITS,
                      OPTION_MAX_ERRORS, OPTION_ALL_TRAILS, OPTION_CHECK, OPTION_SELF_CHECK))};
}

static struct config_plan plan_of(const struct options *o, const struct config *c) {
  const struct option_value *v = o->value, *after = &v[OPTION_PLAN_AFTER];
  const bool names_search =
      ANY_GIVEN(o, OPTION_ORDER, OPTION_CYCLES, OPTION_REDUCE, OPTION_NO_PARENTS);
  const bool names_storage = ANY_GIVEN(o, OPTION_STORE, OPTION_FORGET);
  const bool names_bound =
      ANY_GIVEN(o, OPTION_MOVE_AFTER, OPTION_MAX_STATES, OPTION_MAX_DEPTH, OPTION_MAX_VISITS);
  const bool repeats_or_tests = v[OPTION_RUNS].given || config_is_self_tested(c);
  const bool names_method = names_search || names_storage || names_bound || repeats_or_tests ||
                            ANY_GIVEN(o, OPTION_ACTION_ORDER, OPTION_PROGRESS);
  struct config_plan p = {
      .is_manual = names_method || c->limits.keeps_going,
      .names_property =
          ANY_GIVEN(o, OPTION_PROPERTY, OPTION_INVARIANT, OPTION_LTL, OPTION_CLAIM,
                    OPTION_REACHABLE, OPTION_VALUES, OPTION_QUERIES, OPTION_REFINES),
      .chooses_methods = !names_search && !c->limits.keeps_going,
      .may_use_sets = v[OPTION_ENGINE].number == OPTIONS_ENGINE_AUTO && !names_storage &&
                      !names_bound && !c->model.warns_of_truncation,
      .may_abstract = !ANY_GIVEN(o, OPTION_REDUCE, OPTION_NO_ABSTRACTION),
      .may_reduce_net = !names_storage && !repeats_or_tests && !config_has_checkpoint(c),
      .may_drop_claims = !ANY_GIVEN(o, OPTION_PROPERTY, OPTION_LTL, OPTION_CYCLES,
                                    OPTION_FAIRNESS, OPTION_QUERIES, OPTION_REFINES) &&
                         !config_has_checkpoint(c),
      .is_symbolic = v[OPTION_ENGINE].number == OPTIONS_SYMBOLIC,
      .names_first_states = after->given,
      .first_states = after->given ? after->number : scale_threshold(after->number)};
  if (v[OPTION_PLAN].given) {
    p.is_manual = v[OPTION_PLAN].number != OPTIONS_PLAN_AUTO;
    p.is_demanded = !p.is_manual;
  } else if (!names_method && !o->is_for_spin && !c->output.is_quiet) {
    p.displaced_by =
        name_of(FIRST_GIVEN(o, OPTION_ALL_TRAILS, OPTION_MAX_ERRORS, OPTION_KEEP_GOING));
  }
  return p;
}

struct config config_resolve(const struct options *o) {
  const struct option_value *v = o->value;
  struct config c = {
      .model = model_of(o),
      .properties = properties_of(o),
      .cores = cores_of(o),
      .limits = limits_of(o),
      .checks = {.named = v[OPTION_CHECK].given ? 1u << v[OPTION_CHECK].number : 0,
                 .of_model = v[OPTION_SELF_CHECK].given,
                 .audits = !v[OPTION_NO_AUDIT].given},
      .nets = {.has_fixed_bits = v[OPTION_TOKEN_BITS].given,
               .checks_underlying = v[OPTION_UNDERLYING_NET].given,
               .shortcuts =
                   v[OPTION_SHORTCUTS].given ? (unsigned)v[OPTION_SHORTCUTS].number : ~0u},
      .output = output_of(o)};
  c.methods = methods_of(o, &c);
  c.plan = plan_of(o, &c);
  return c;
}

bool config_color(const struct options *o, FILE *stream) {
  if (o->value[OPTION_COLOR].number != OPTIONS_COLOR_AUTO)
    return o->value[OPTION_COLOR].number == OPTIONS_COLOR_ALWAYS;
  const char *none = getenv("NO_COLOR"), *term = getenv("TERM");
  return terminal_is(stream) && (none == NULL || *none == '\0') && term != NULL &&
         strcmp(term, "dumb") != 0;
}
