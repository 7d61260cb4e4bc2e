/* method_names.c - the values of options that name methods. See method_names.h.
 *
 * Each *_value() function describes the i-th value of its option, and returns false past the
 * last one.
 */
#include "options/method_names.h"

#include "search/forget/forget.h"
#include "search/frontier/frontier.h"
#include "search/reduce/reduce.h"

#include <string.h>

/* A reduction whose parameter has at most this many values is listed once for each. */
enum { REDUCE_MAX_LISTED = 4 };

#define NAME_NONE "none"

/* Sets up a value without parameters, and returns true. */
static bool plain_value(struct method_value *v, const char *name, const char *summary) {
  *v = (struct method_value){.name = name, .summary = summary};
  snprintf(v->form, sizeof v->form, "%s", name);
  snprintf(v->word, sizeof v->word, "%s", name);
  snprintf(v->sample, sizeof v->sample, "%s", name);
  return true;
}

static bool order_value(uint32_t i, struct method_value *v) {
  const struct frontier_kind *kind = frontier_kinds[i];
  if (kind == NULL)
    return false;
  plain_value(v, kind->name, kind->summary);
  if (kind->argument == NULL)
    return true;
  snprintf(v->form, sizeof v->form, "%s:%s", kind->name, kind->argument);
  snprintf(v->word, sizeof v->word, "%s:", kind->name);
  snprintf(v->sample, sizeof v->sample, "%s:1%s", kind->name,
           kind->n_parameters == 2 ? ",1" : "");
  return true;
}

static bool store_value(uint32_t i, struct method_value *v) {
  if (i == 0)
    return plain_value(
        v, "auto", "start with full, and switch to smaller exact stores when memory runs low");
  const struct store_kind *kind = store_kinds[i - 1];
  if (kind == NULL)
    return false;
  plain_value(v, kind->name, kind->summary);
  snprintf(v->form, sizeof v->form, "%s%s%s", kind->name, kind->max_parameter > 0 ? "[:N]" : "",
           kind->sized ? "[,SIZE]" : "");
  if (kind->has & STORE_REBUILDS) {
    snprintf(v->form, sizeof v->form, "%s[:WORD+...]", kind->name);
    snprintf(v->argument, sizeof v->argument,
             "WORD: cache=N, anchors=N, shorten, numbers, forward, backward or actions");
  }
  if (kind->has & STORE_SPELLS) {
    snprintf(v->form, sizeof v->form, "%s[:collapse|:bytes]", kind->name);
    snprintf(v->argument, sizeof v->argument,
             "it reads a state by components (collapse, the default) or by bytes");
  }
  if (kind->max_parameter > 0)
    snprintf(v->argument, sizeof v->argument, "N: %s, %u to %u%s", kind->parameter,
             kind->min_parameter, kind->max_parameter, kind->sized ? "; SIZE: table size" : "");
  return true;
}

static bool forget_value(uint32_t i, struct method_value *v) {
  if (i == 0)
    return plain_value(v, NAME_NONE, "keep all visited states");
  const struct forget_kind *kind = forget_kinds[i - 1];
  if (kind == NULL)
    return false;
  plain_value(v, kind->name, kind->summary);
  if (!(kind->traits & FORGET_ONCE)) {
    snprintf(v->form, sizeof v->form, "%s[:STRATEGY][,size=N]%s", kind->name,
             kind->traits & FORGET_CLASSES ? "" : "[,remote=pin]");
  } else if (kind->traits & FORGET_EVICTS) {
    snprintf(v->form, sizeof v->form, "%s[,size=N]", kind->name);
  } else if (kind->argument != NULL) {
    snprintf(v->form, sizeof v->form, "%s[:%s]", kind->name, kind->argument);
    snprintf(v->argument, sizeof v->argument, "%s: %s, %u to %u", kind->argument,
             kind->argument_help, kind->least, kind->most);
  }
  if (kind->traits & FORGET_CLASSES) /* needs a progress measure */
    snprintf(v->sample, sizeof v->sample, "%s --progress auto:3", kind->name);
  return true;
}

/* The number of parameter values of a reduction that are listed: all if there are few, and
 * otherwise one. */
static uint32_t reduce_numbers(const struct reduction_kind *kind) {
  uint32_t more = kind->max_parameter - kind->min_parameter;
  return more < REDUCE_MAX_LISTED ? more + 1 : 1;
}

/* Describes a reduction with the parameter `number`. `forced` selects its second form:
 * ":always" for one that chooses a reduced set of transitions, and otherwise ":force". */
static void reduce_fill(const struct reduction_kind *kind, uint32_t number, bool forced,
                        struct method_value *v) {
  const bool chooses = (kind->traits & REDUCTION_CHOOSES) != 0;
  const char *force = !forced ? "" : chooses ? ":always" : ":force";
  plain_value(
      v, kind->name,
      !forced ? kind->summary
      : chooses
          ? "as above, but to save memory, keep all three strategies (local steps, process "
            "sets and stubborn sets) even where they cost more time than they save"
          : "as above, but do not stop if a transition leads back to the stack; the search may "
            "then miss states");
  if (forced && chooses)
    snprintf(v->argument, sizeof v->argument,
             "por:alone, por:chosen and por:stubborn use only the first, second or third");
  if (!forced && kind->exact_from > 0)
    snprintf(v->argument, sizeof v->argument, "%s",
             number < kind->exact_from
                 ? "stops if a transition leads back to the stack"
                 : "suits every model, but computes the target of every transition");
  if (kind->max_parameter == 0)
    snprintf(v->form, sizeof v->form, "%s%s", kind->name, force);
  else
    snprintf(v->form, sizeof v->form, "%s:%u%s", kind->name, number, force);
  snprintf(v->sample, sizeof v->sample, "%s", v->form);
  snprintf(v->word, sizeof v->word, "%.31s", v->form);
  if (kind->max_parameter - kind->min_parameter < REDUCE_MAX_LISTED)
    return;
  snprintf(v->form, sizeof v->form, "%s:N%s", kind->name, force);
  snprintf(v->word, sizeof v->word, "%s:", kind->name);
  snprintf(v->argument, sizeof v->argument, "N: %u to %u", kind->min_parameter,
           kind->max_parameter);
}

/* The i-th valid pair of a reduction that chooses a reduced set and one that can run with it,
 * the latter with its smallest parameter. */
static bool reduce_pair(uint32_t i, struct method_value *v) {
  for (uint32_t c = 0; reduction_kinds[c] != NULL; c++)
    for (uint32_t k = 0; reduction_kinds[k] != NULL; k++) {
      const struct reduction_kind *kind = reduction_kinds[k];
      if (!(reduction_kinds[c]->traits & REDUCTION_CHOOSES) ||
          !(kind->traits & REDUCTION_WITH_POR) || i-- > 0)
        continue;
      plain_value(v, reduction_kinds[c]->name, "apply partial order reduction first");
      snprintf(v->argument, sizeof v->argument, "then apply %s to the transitions that remain",
               kind->name);
      snprintf(v->form, sizeof v->form, kind->max_parameter > 0 ? "%s,%s:%u" : "%s,%s",
               reduction_kinds[c]->name, kind->name, kind->min_parameter);
      snprintf(v->word, sizeof v->word, "%.31s", v->form);
      snprintf(v->sample, sizeof v->sample, "%s", v->form);
      return true;
    }
  return false;
}

/* Lists the built-in values, then each reduction with its parameters and forced forms, and then
 * the pairs. */
static bool reduce_value(uint32_t i, struct method_value *v) {
  static const char *const plain[][2] = {
      {NAME_NONE, "explore all transitions"},
      {"auto", "por, merge, dead, slice, join, calls, symmetry and chain, where they preserve "
               "the property"},
      {"chain",
       "chain reduction: with --forget, do not keep states that have a single successor"},
      {"merge", "statement merging: join local steps to the preceding step and do not store "
                "the states in between"},
      {"dead", "dead variable elimination: reset variables that will be written before "
               "they are read again"},
      {"slice",
       "slicing: leave out the variables and message fields that cannot affect a verdict"},
      {"join", "where paths through an atomic sequence meet in the same state, continue only "
               "one of them"},
      {"calls", "remove a process as soon as it ends, if the model cannot notice that; helps "
                "models that use run as a procedure call"},
      {"symmetry", "symmetry reduction: if states differ only by a renaming of processes or "
                   "data, store just one of them; implies dead"}};
  uint32_t at = COUNT_OF(plain);
  if (i < at)
    return plain_value(v, plain[i][0], plain[i][1]);
  for (uint32_t k = 0; reduction_kinds[k] != NULL; k++) {
    const struct reduction_kind *kind = reduction_kinds[k];
    for (uint32_t n = 0; n < reduce_numbers(kind); n++) {
      uint32_t number = kind->min_parameter + n;
      uint32_t n_forms =
          reduction_may_lose(kind, number) || (kind->traits & REDUCTION_CHOOSES) ? 2 : 1;
      if (i < at + n_forms) {
        reduce_fill(kind, number, i > at, v);
        return true;
      }
      at += n_forms;
    }
  }
  return reduce_pair(i - at, v);
}

/* The values of --action-order, which ranks the model's transitions for the reductions that
 * need an order. */
static bool action_value(uint32_t i, struct method_value *v) {
  static const char *const names[] = {"model", "reverse", "random"};
  static const char *const summaries[] = {"the order of the actions in the model",
                                          "the reverse of the model's order",
                                          "a random order determined by SEED"};
  if (i >= COUNT_OF(names))
    return false;
  plain_value(v, names[i], summaries[i]);
  if (i == 2) {
    snprintf(v->form, sizeof v->form, "random:SEED");
    snprintf(v->word, sizeof v->word, "random:");
  }
  return true;
}

bool method_value(enum option option, uint32_t i, struct method_value *value) {
  switch (option) {
  case OPTION_ORDER:
  case OPTION_ORDERS:
    return order_value(i, value);
  case OPTION_STORE:
  case OPTION_STORES:
    return store_value(i, value);
  case OPTION_FORGET:
    return forget_value(i, value);
  case OPTION_REDUCE:
  case OPTION_REDUCTIONS:
    return reduce_value(i, value);
  case OPTION_ACTION_ORDER:
    return action_value(i, value);
  default:
    return false;
  }
}

void method_names_list(enum option option, char *text, size_t size) {
  struct method_value v;
  const char *previous = "";
  size_t at = 0;
  *text = '\0';
  for (uint32_t i = 0; method_value(option, i, &v); i++) {
    if (strcmp(previous, v.name) == 0) /* another form of the same name */
      continue;
    int n = snprintf(text + at, size - at, "%s%s", at > 0 ? ", " : "", v.name);
    at += (size_t)n < size - at ? (size_t)n : size - at - 1;
    previous = v.name;
  }
}
