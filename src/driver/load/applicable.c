/* applicable.c - detects options that have no effect on a language or a model. See
 * applicable.h. */
#include "driver/load/applicable.h"

#include "base/bits.h"
#include "driver/load/exempt.h"
#include "ir/embedded.h"
#include "net/control.h"

#include <string.h>

/* Options, or some of their values (one bit each), that need a feature of the language: the
 * LANGUAGE_ flag in `heeds`. Without the feature an option is refused. Those that scripts give
 * for models of every language are `mild`, and only cause a warning. */
static const struct {
  enum option option;
  uint64_t values; /* 0: all */
  unsigned heeds;
  bool mild;
} requirements[] = {
    {OPTION_DEFINE, 0, LANGUAGE_DEFINES, true},
    {OPTION_VARY, 0, LANGUAGE_SPIN, false},
    {OPTION_SEND_FULL, 0, LANGUAGE_CHANNELS, true},
    {OPTION_END_QUEUES, 0, LANGUAGE_CHANNELS, true},
    {OPTION_SPIN, 0, LANGUAGE_SPIN, false},
    {OPTION_INCLUDE, 0, LANGUAGE_SPIN, false},
    {OPTION_CLAIM_FILE, 0, LANGUAGE_SPIN, false},
    {OPTION_REFINES, 0, LANGUAGE_SPIN, false},
    {OPTION_NO_XR_XS, 0, LANGUAGE_SPIN, false},
    {OPTION_NO_ASSERTIONS, 0, LANGUAGE_SPIN, false},
    {OPTION_MEMORY_MODEL, ~(UINT64_C(1) << TS_SC), LANGUAGE_SPIN, false},
    {OPTION_LINK, 0, LANGUAGE_SPIN, false},
    {OPTION_VALUES, 0, LANGUAGE_STATEMENTS, false},
    {OPTION_UNFAIR, 0, LANGUAGE_STATEMENTS, false},
    {OPTION_ALLOW_C, 0, LANGUAGE_DEFINES, true}, /* the languages that can hold C */
    {OPTION_TOKEN_BITS, 0, LANGUAGE_TOKENS, false},
    {OPTION_PROPERTY, OPTIONS_ONE_SAFE | OPTIONS_BOUNDED | OPTIONS_TERMINAL, LANGUAGE_TOKENS,
     false},
    {OPTION_PROPERTY, OPTIONS_NO_OVERFLOW, LANGUAGE_STATEMENTS, false},
    {OPTION_SHORTCUTS, 0, LANGUAGE_TOKENS, false},
    {OPTION_UNDERLYING_NET, 0, LANGUAGE_TOKENS, false},
    {OPTION_CHECK, ~(1u << OPTIONS_INDEPENDENCE | 1u << OPTIONS_POR), LANGUAGE_STATEMENTS,
     false},
    {OPTION_WARN, OPTIONS_TRUNCATION, LANGUAGE_STATEMENTS, true},
    {OPTION_WARN, OPTIONS_WARN_SPIN | OPTIONS_WARN_NO_SPIN, LANGUAGE_SPIN, true},
    {OPTION_WARN, OPTIONS_WARN_NO_SUSPECT, LANGUAGE_STATEMENTS, true},
    {OPTION_COMPILER, 0, LANGUAGE_COMPILED, true},
    {OPTION_NO_DEADLOCK, 0, LANGUAGE_ENDS, true},
};

bool applicable_is_ignored(const struct loaded *l, enum option option) {
  for (uint32_t i = 0; i < COUNT_OF(requirements); i++)
    if (requirements[i].option == option && requirements[i].values == 0 && requirements[i].mild)
      return !(l->language->supports & requirements[i].heeds);
  return false;
}

static void check_unused(const struct loaded *l) {
  const struct net_model *net = l->ts == NULL ? NULL : net_model_or_null(l->ts);
  const bool lacks_c = l->model != NULL && l->model->embedded == NULL;
  if (lacks_c && l->how.n_links > 0)
    fputs("warning: --link has no effect: there is no embedded C in the model\n",
          l->o->messages);
  if (lacks_c && l->config.model.allows_c && (l->language->supports & LANGUAGE_SPIN))
    fputs("warning: --allow-c has no effect: there is no embedded C in the model\n",
          l->o->messages);
  if (net != NULL && net->net->unmodelled == NULL && l->config.nets.checks_underlying)
    fputs("warning: --underlying-net has no effect: Cairn models all of this net\n",
          l->o->messages);
}

uint32_t applicable_features(const struct loaded *l) {
  const struct net_model *net = l->ts == NULL ? NULL : net_model_or_null(l->ts);
  if (l->model != NULL)
    return ir_features(l->model);
  return net != NULL ? net_features(net->net, net->fire) : 1u << FEATURE_C_MODEL;
}

/* Warns of the reductions that the user has named, or whose facts are to be checked, if one of
 * the features rules them out. */
static void warn_excluded(const struct loaded *l, uint32_t features, unsigned among) {
  unsigned named = among & (l->named | l->checked);
  for (enum model_feature f; (f = ts_excluding(features, named)) != MODEL_FEATURES;) {
    const unsigned excluded = named & ts_exclusions[f].excluded;
    fprintf(l->o->messages, "warning: --reduce %s has no effect in this model: %s\n",
            ts_reductions_text(excluded, ", ").at, ts_exclusions[f].clause);
    named &= ~excluded;
  }
}

/* Why the model's embedded C rules out the requested checkpoint, or NULL. */
static const char *check_checkpoint(const struct loaded *l) {
  const struct ir_embedded *c = l->model == NULL ? NULL : l->model->embedded;
  const bool saves = l->config.output.checkpoint != NULL || l->config.output.resume != NULL;
  if (saves && c != NULL && (c->uses & IR_PUTRAIL))
    return "models that call putrail() cannot be searched with --checkpoint and --resume: a "
           "checkpoint does not save the number of the next trail";
  for (uint32_t k = 0; saves && c != NULL && k < c->c_states.n; k++)
    if (c->c_states.at[k].is_unmatched)
      return "models with \"UnMatched\" memory cannot be searched with --checkpoint and "
             "--resume: a checkpoint does not save that memory";
  return NULL;
}

const char *applicable_to_language(struct loaded *l) {
  bool is_supported = l->language->supports & LANGUAGE_STATEMENTS;
  l->reductions = is_supported || (l->named & ~(unsigned)REDUCE_POR) ? l->reductions : 0;
  if (l->reductions != 0 && !is_supported)
    fprintf(l->o->messages,
            "warning: --reduce merge, dead, slice, join, calls and symmetry have no effect in "
            "models of the language %s\n",
            l->language->name);
  for (uint32_t i = 0; i < COUNT_OF(requirements); i++) {
    const struct option_entry *e = options_entry(requirements[i].option);
    const struct option_value *v = &l->o->value[requirements[i].option];
    const uint64_t values = e->kind == OPTION_CHOICE ? UINT64_C(1) << v->number : v->number;
    const bool some = requirements[i].values != 0;
    if (!v->given || (l->language->supports & requirements[i].heeds) ||
        (some && !(values & requirements[i].values)))
      continue;
    if (!requirements[i].mild)
      return arena_printf(l->arena,
                          "--%s%s%s has no effect in models of the language %s: leave it out",
                          e->name, some ? " " : "", some ? v->text : "", l->language->name);
    fprintf(l->o->messages, "warning: --%s%s%s has no effect in models of the language %s\n",
            e->name, some ? " " : "", some ? v->text : "", l->language->name);
  }
  for (uint32_t i = l->how.n_defines - l->how.n_fixed; i < l->how.n_defines; i++)
    if (strchr(l->how.define[i], '=') == NULL || strchr(l->how.define[i], ',') != NULL ||
        strstr(l->how.define[i], "..") != NULL)
      return "only `cairn check` and `cairn mutate` run several sizes: give --vary one value, "
             "as in N=3";
  return NULL;
}

static const char *check_fairness(const struct loaded *l) {
  const struct config *config = &l->config;
  if (l->model == NULL || l->model->first_fairness.source == NULL ||
      !(config->properties.names_fairness || config->properties.exempt.is_given))
    return NULL;
  const struct ts_position at = ir_position(l->model->first_fairness);
  return arena_printf(l->arena,
                      "the model states its own fairness (%s:%u): leave out --%s, and mark "
                      "its proctypes or options instead",
                      at.file, at.line,
                      config->properties.names_fairness ? "fairness" : "unfair");
}

const char *applicable_to_model(struct loaded *l) {
  const char *conflict = check_fairness(l);
  if (conflict != NULL)
    return conflict;
  check_unused(l);
  warn_excluded(l, applicable_features(l), l->model != NULL ? REDUCE_ALL : REDUCE_POR);
  if (l->model != NULL && ir_excludes(l->model, REDUCE_DEAD)) /* and so all others */
    l->reductions = l->checked = 0;
  const char *unknown = l->model != NULL ? exempt_unknown(l) : NULL;
  return unknown != NULL ? unknown : check_checkpoint(l);
}

static void warn_of_hidden(const struct loaded *l) {
  const struct ir_embedded *c = l->model->embedded;
  for (uint32_t i = 0; c != NULL && !l->is_silent && i < c->hidden.n; i++)
    if (c->hidden.at[i].is_apart)
      fprintf(l->o->messages,
              "warning: embedded C has its own '%s', and so does not see the hidden global of "
              "that name\n",
              c->hidden.at[i].name);
}

/* If the facts for partial order reduction (shape->control) are missing for no other reason,
 * their analysis exceeded its work limit. */
void applicable_to_code(const struct loaded *l, bool has_dropped_merging) {
  warn_of_hidden(l);
  if (has_dropped_merging && !l->merges_unless_counted && !l->is_silent)
    fputs("warning: --reduce merge has no effect in this model: a condition of its never claim "
          "may be a model error at some of the claim's locations\n",
          l->o->messages);
  if (!l->is_silent && l->ts->shape->control == NULL && !ir_excludes(l->model, REDUCE_POR))
    warn_excluded(l, 1u << FEATURE_LONG_SEQUENCES, REDUCE_POR);
}
