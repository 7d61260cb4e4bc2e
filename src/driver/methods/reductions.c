/* reductions.c - parses --reduce and --action-order. See reductions.h.
 *
 * `merge`, `dead`, `slice`, `join`, `calls` and `symmetry` are reductions of the model. `chain`
 * lets a search that deletes states drop those with a single successor. The other words name a
 * struct reduction_kind, which selects the transitions to fire: partial order reduction, sleep
 * sets or edge-lean search. A strategy is one way for partial order reduction to compute its
 * sets.
 */
#include "driver/methods/reductions.h"

#include "options/method_names.h"

#include "base/ascii.h"
#include "base/bits.h"
#include "search/reduce/reduce.h"

#include <stdlib.h>
#include <string.h>

#define NAME_CHAIN "chain"
#define NAME_NONE  "none"
#define NAME_AUTO  "auto"

/* Partial order reduction has the trait REDUCTION_CHOOSES. It saves states, and costs little
 * where it has no effect. */
const struct reduction_kind *reductions_automatic(void) {
  uint32_t i = 0;
  while (reduction_kinds[i] != NULL && !(reduction_kinds[i]->traits & REDUCTION_CHOOSES))
    i++;
  return reduction_kinds[i];
}

static bool is_word(const char *word, size_t length, const char *name) {
  return length == strlen(name) && memcmp(word, name, length) == 0;
}

static const struct reduction_kind *by_name(const char *name, size_t length) {
  for (uint32_t i = 0; reduction_kinds[i] != NULL; i++)
    if (is_word(name, length, reduction_kinds[i]->name))
      return reduction_kinds[i];
  return NULL;
}

/* Parses "always", or the name of the one strategy that is always tried. `disabled` then gets a
 * bit for each other strategy. */
static bool read_strategy(const char *text, const char *end, struct search_reduce_options *r) {
  const size_t length = (size_t)(end - text);
  for (uint32_t g = 0; g < POR_STRATEGIES; g++)
    if (is_word(text, length, search_strategy_name((enum por_strategy)g)))
      r->disabled = ((1u << POR_STRATEGIES) - 1) & ~(1u << g);
  r->always = r->disabled != 0 || is_word(text, length, "always");
  return r->always;
}

/* Parses the ":N", strategy or ":force" of a word that ends at `end`. :force lets a search
 * continue where the reduction may miss states. */
static bool read_rest(const struct reduction_kind *kind, const char *text, const char *end,
                      struct search_reduce_options *r) {
  char *after;
  if (kind->max_parameter > 0) {
    if (*text != ':' || text[1] < '0' || text[1] > '9')
      return false;
    unsigned long number = strtoul(text + 1, &after, 10);
    r->parameter = number > UINT32_MAX ? UINT32_MAX : (uint32_t)number;
    text = after;
  }
  if ((kind->traits & REDUCTION_CHOOSES) && *text == ':' && read_strategy(text + 1, end, r))
    return true;
  bool forced = is_word(text, (size_t)(end - text), ":force");
  if (forced && r->secondary != NULL && kind == r->kind)
    return false; /* :force belongs to the other reduction */
  r->forced |= forced;
  return forced || text == end;
}

/* Adds a reduction. Two can be combined if exactly one is partial order reduction. Returns the
 * reduction that conflicts with this one, or NULL. */
static const struct reduction_kind *add_kind(const struct reduction_kind *kind,
                                             struct search_reduce_options *r) {
  bool chooses = (kind->traits & REDUCTION_CHOOSES) != 0;
  bool is_first = r->kind != NULL && (r->kind->traits & REDUCTION_CHOOSES) != 0;
  if (r->kind == NULL)
    r->kind = kind;
  else if (chooses == is_first)
    return r->kind;
  else if (r->secondary != NULL)
    return r->secondary;
  else {
    r->secondary = chooses ? r->kind : kind;
    r->kind = chooses ? kind : r->kind;
  }
  return NULL;
}

/* Parses a reduction, NAME[:N][:force] or NAME:STRATEGY, which ends at `end`. */
static const char *read_kind(struct loaded *l, const char *word, const char *end,
                             struct search_options *search) {
  size_t length = (size_t)(end - word), name = strcspn(word, ":,");
  int shown = length > 60 ? 60 : (int)length;
  bool is_auto = is_word(word, length, NAME_AUTO);
  const struct reduction_kind *kind = is_auto ? reductions_automatic() : by_name(word, name);
  search->reduce.automatic |= is_auto;
  char names[300];
  method_names_list(OPTION_REDUCE, names, sizeof names);
  if (kind == NULL)
    return arena_printf(l->arena, "unknown reduction '%.*s'; choose from %s; see --reduce help",
                        shown, word, names);
  const struct reduction_kind *other = add_kind(kind, &search->reduce);
  if (other == kind && !search->reduce.automatic)
    return arena_printf(l->arena, "--reduce names %s twice: leave out one of them", kind->name);
  if (other == kind)
    return arena_printf(
        l->arena, "--reduce auto already includes %s where it is sound: leave out one of them",
        kind->name);
  if (other != NULL)
    return arena_printf(l->arena, "--reduce %s and %s cannot be combined: choose one",
                        other->name, kind->name);
  if (search->reduce.automatic && search->reduce.secondary != NULL)
    return arena_printf(l->arena,
                        "--reduce auto cannot be combined with %s: use --reduce %s,%s, or "
                        "leave out one of them",
                        search->reduce.secondary->name, search->reduce.kind->name,
                        search->reduce.secondary->name);
  l->wants_control |= (kind->traits & REDUCTION_CHOOSES) != 0;
  if (read_rest(kind, word + name, end, &search->reduce))
    return NULL;
  if (kind->max_parameter > 0)
    return arena_printf(l->arena, "--reduce %.*s: write %s:N, with N from %u to %u", shown,
                        word, kind->name, kind->min_parameter, kind->max_parameter);
  if (kind->traits & REDUCTION_CHOOSES)
    return arena_printf(
        l->arena, "--reduce %.*s: expected :always, :alone, :chosen or :stubborn after %s",
        shown, word, kind->name);
  return arena_printf(l->arena, "--reduce %.*s: %s after %s: leave it out", shown, word,
                      kind->traits & REDUCTION_MAY_LOSE ? "only :force is allowed"
                                                        : "no argument is allowed",
                      kind->name);
}

static const char *read_word(struct loaded *l, const char *word, const char *end,
                             struct search_options *search) {
  size_t length = (size_t)(end - word);
  for (const struct ts_reduction_name *r = ts_reduction_names;
       r < ts_reduction_names + TS_REDUCTIONS; r++)
    if ((r->reduction & REDUCE_ALL) && r->reduction != REDUCE_POR &&
        is_word(word, length, r->name)) {
      l->reductions |= r->reduction;
      return NULL;
    }
  if (is_word(word, length, NAME_CHAIN))
    search->forget.chain = true;
  else if (!is_word(word, length, NAME_NONE))
    return read_kind(l, word, end, search);
  return NULL;
}

/* True if the list contains this word and at least one more. */
static bool has_with_others(const char *list, const char *word) {
  size_t n = strlen(word);
  for (const char *at = list; at != NULL; at = strchr(at, ',')) {
    if (*at == ',')
      at++;
    if (strncmp(at, word, n) == 0 && (at[n] == ',' || at[n] == '\0'))
      return strcmp(list, word) != 0;
  }
  return false;
}

/* True if the search or a self-check relies on which actions commute. The priority that `calls`
 * gives to removals does not show in those facts. */
static bool uses_independence(const struct config *config,
                              const struct search_options *search) {
  const struct search_reduce_options *r = &search->reduce;
  return config->checks.named != 0 || config->checks.of_model || r->secondary != NULL ||
         (r->kind != NULL && !(r->kind->traits & REDUCTION_CHOOSES));
}

const char *reductions_read(const struct config *config, struct loaded *l,
                            struct search_options *search, const char **text) {
  uint32_t cursor = 0;
  for (const char *list; (list = config_next(config->methods.reductions, &cursor)) != NULL;) {
    *text = *text == NULL ? list : arena_printf(l->arena, "%s,%s", *text, list);
    if (has_with_others(*text, NAME_NONE))
      return "--reduce none cannot be combined with a reduction: leave out one of them";
  }
  const bool checks_por = config_checks(config, OPTIONS_POR);
  if (checks_por && *text == NULL)
    *text = NAME_AUTO;
  for (const char *at = *text; at != NULL;) {
    const char *end = at + strcspn(at, ",");
    const char *why = read_word(l, at, end, search);
    if (why != NULL)
      return why;
    at = *end == ',' ? end + 1 : NULL;
  }
  if (checks_por &&
      (search->reduce.kind != reductions_automatic() || search->reduce.secondary != NULL))
    return "--check por needs partial order reduction, without edge-lean search or sleep sets: "
           "use --reduce por or auto, or leave out --reduce";
  if ((l->reductions & REDUCE_CALLS) && uses_independence(config, search))
    return "--reduce calls cannot be combined with edge-lean search, sleep sets or a "
           "self-check: "
           "leave out one of them";
  search->reduce.always |= checks_por;
  l->names_symmetry =
      (l->reductions & REDUCE_SYMMETRY) || config_checks(config, OPTIONS_SYMMETRY);
  /* A dead variable must be zero, or it would keep an id that no renaming knows of. */
  l->reductions |= l->names_symmetry ? REDUCE_SYMMETRY | REDUCE_DEAD : 0u;
  l->needs_unreached |= config->properties.fails_if_vacuous;
  l->shares_searches = *text == NULL || search->reduce.automatic;
  if (search->reduce.automatic && config->properties.queries.is_given)
    search->reduce.kind = NULL;
  /* Until the model is loaded, a placeholder shows the rules that actions are reordered. */
  static const uint32_t unknown;
  if (strcmp(config->methods.action_order, "model") != 0)
    search->reduce.action_rank = &unknown;
  return NULL;
}

/* `judged` refers to `search`, so it sees each change. */
void reductions_choose_kind(struct search_options *search, const struct rules_case *judged,
                            const struct reduction_kind *kind) {
  struct search_reduce_options *reduce = &search->reduce;
  reduce->kind = NULL;
  const rules_set before = rules_all_broken(judged);
  reduce->kind = kind;
  if (rules_all_broken(judged) & ~before)
    reduce->kind = NULL;
}

void reductions_choose_chain(struct search_options *search, const struct rules_case *judged) {
  search->forget.chain = false;
  const rules_set before = rules_all_broken(judged);
  search->forget.chain = true;
  search->forget.chain = (rules_all_broken(judged) & ~before) == 0;
}

/* Enables a reduction of the model (enum ts_reduction), unless it would break a further
 * rule. */
static void choose_model_reduction(struct loaded *l, struct rules_case *judged,
                                   unsigned reduction, unsigned asked) {
  const rules_set before = rules_all_broken(judged);
  const unsigned old = judged->asked;
  judged->asked |= asked | (l->checked & reduction ? RULES_CHECKS_APPLIED : 0u);
  if (rules_all_broken(judged) & ~before)
    judged->asked = old;
  else
    l->reductions |= reduction;
}

/* Merging that the user did not name is dropped later if a claim may count steps. */
void reductions_choose(struct loaded *l, struct search_options *search,
                       struct rules_case *judged) {
  const bool merges = (l->reductions & REDUCE_MERGE) != 0;
  reductions_choose_kind(search, judged, search->reduce.kind);
  if (!l->how.backward) /* predecessors of merged steps cost more to compute */
    choose_model_reduction(l, judged, REDUCE_MERGE, RULES_MERGED);
  /* Runs that end with different values each get a trail, even if nothing reads those. */
  if (!l->config.output.writes_all_trails)
    choose_model_reduction(l, judged, REDUCE_DEAD, 0);
  /* These would make distinct errors equal, and have no predecessor function. */
  if (!l->how.legacy.is_basic && !l->config.limits.keeps_going && !l->how.backward)
    for (unsigned r = REDUCE_SLICE; r <= REDUCE_CALLS; r *= 2)
      if (r != REDUCE_CALLS || !uses_independence(&l->config, search))
        choose_model_reduction(l, judged, r, 0);
  /* Only a trail tells in which copy of a process an error occurs. */
  if (!l->how.legacy.is_basic && !l->config.limits.keeps_going &&
      (l->reductions & REDUCE_DEAD) && !l->config.methods.no_parents)
    choose_model_reduction(l, judged, REDUCE_SYMMETRY, RULES_SYMMETRY);
  l->merges_unless_counted = !merges && (l->reductions & REDUCE_MERGE);
  if (!search->forget.chain)
    reductions_choose_chain(search, judged);
}

/* The Fisher-Yates shuffle. The multiplication and shift scale 32 random bits to below i. */
static void shuffle(uint32_t *rank, uint32_t n, uint64_t seed) {
  for (uint32_t i = n; i > 1; i--) {
    uint32_t k = (uint32_t)(((bits_next_random(&seed) >> 32) * i) >> 32), kept = rank[i - 1];
    rank[i - 1] = rank[k];
    rank[k] = kept;
  }
}

const char *reductions_order_actions(const struct config *config, struct loaded *l,
                                     const struct ts *ts, struct search_options *search) {
  const char *text = config->methods.action_order;
  uint32_t n = ts->shape->n_actions;
  bool reverse = strcmp(text, "reverse") == 0;
  char *end = NULL;
  uint64_t seed = 0;
  if (strcmp(text, "model") == 0)
    return NULL;
  if (!reverse && strcmp(text, "random") != 0) {
    if (strncmp(text, "random:", 7) == 0 && ascii_is_digit(text[7]))
      seed = strtoull(text + 7, &end, 10);
    if (end == NULL || *end != '\0')
      return "--action-order must be model, reverse or random:SEED";
  }
  uint32_t *rank = arena_array(l->arena, n + (size_t)1, sizeof *rank);
  if (rank == NULL)
    return "not enough memory for the order of actions";
  for (uint32_t a = 0; a < n; a++)
    rank[a] = reverse ? n - 1 - a : a;
  if (!reverse)
    shuffle(rank, n, seed);
  search->reduce.action_rank = rank;
  return NULL;
}
