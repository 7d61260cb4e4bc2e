/* methods.c - parses the options that select the search methods. See methods.h.
 *
 * Only the syntax of each option is checked here. Once all are read, the rules of
 * search/rules.h check their combination. Functions that return a string return an error
 * message, or NULL.
 */
#include "driver/methods/methods.h"

#include "driver/methods/reductions.h"

#include "base/arena.h"
#include "base/bits.h"
#include "options/method_names.h"
#include "search/engine.h"
#include "search/frontier/frontier.h"
#include "search/measure/derive.h"
#include "search/rules_traits.h"
#include "search/search.h"

#include <stdlib.h>
#include <string.h>

#define MEASURES (sizeof((struct loaded *)0)->measure / sizeof(char *))

/* ---- the settings of ComBack ---- */

/* Parses the settings after `--store comback:`.
 *
 * In "comback:cache=1000+anchors=8+shorten", the words may come in any order, and some take a
 * number.
 */

struct word {
  const char *name;
  bool number;
  uint32_t min, max;
};

/* The words, as indices into `words`. cache=N and anchors=N control which states are kept in
 * full, where 0 turns them off; hash=N is the bits per hash. The others select variants:
 *   shorten   replace a backedge when a shorter path is found
 *   numbers   rebuild even the states that await expansion
 *   forward   fire events forward even where they could be undone
 *   backward  require that the model can undo events, whatever that costs
 *   actions   a backedge records the action but not its outcome */
enum { CACHE, ANCHORS, HASH, SHORTEN, NUMBERS, FORWARD, BACKWARD, ACTIONS, WORDS };

static const struct word words[WORDS] = {
    [CACHE] = {"cache", true, 0, 1u << 30}, [ANCHORS] = {"anchors", true, 0, 1u << 30},
    [HASH] = {"hash", true, 1, 64},         [SHORTEN] = {"shorten", false, 0, 0},
    [NUMBERS] = {"numbers", false, 0, 0},   [FORWARD] = {"forward", false, 0, 0},
    [BACKWARD] = {"backward", false, 0, 0}, [ACTIONS] = {"actions", false, 0, 0},
};

static void set(struct search_store_options *store, int word, uint32_t number) {
  switch (word) {
  case CACHE:
    store->rebuild.cached = number == 0 ? STORE_NO_CACHE : number;
    break;
  case ANCHORS:
    store->rebuild.anchors = number == 0 ? STORE_NO_ANCHORS : number;
    break;
  case HASH:
    store->hash_bits = number;
    break;
  case SHORTEN:
    store->rebuild.variants |= STORE_SHORTENS;
    break;
  case NUMBERS:
    store->rebuild.variants |= STORE_NUMBERS;
    break;
  case FORWARD:
    store->rebuild.variants |= STORE_FORWARD;
    break;
  case BACKWARD:
    store->rebuild.variants |= STORE_BACKWARD;
    break;
  default:
    store->rebuild.variants |= STORE_ACTIONS;
    break;
  }
}

/* Parses and applies the word in the first `n` characters, including its number. Returns its
 * index, or WORDS if it is invalid. */
static int read_word(const char *text, size_t n, struct search_store_options *store) {
  size_t length = strcspn(text, "=+");
  length = MIN_OF(length, n);
  for (int i = 0; i < WORDS; i++) {
    const struct word *word = &words[i];
    char *end;
    if (strlen(word->name) != length || memcmp(word->name, text, length) != 0)
      continue;
    if (!word->number && length == n) {
      set(store, i, 0);
      return i;
    }
    const char *digit = text + length + 1;
    if (!word->number || length == n || *digit < '0' || *digit > '9')
      return WORDS;
    unsigned long long number = strtoull(digit, &end, 10);
    if (end != text + n || number < word->min || number > word->max)
      return WORDS;
    set(store, i, (uint32_t)number);
    return i;
  }
  return WORDS;
}

/* Parses "NAME:WORD+WORD=N" into the store's options. Returns an error message, or NULL. Text
 * with nothing or a number after the colon is ignored. */
static const char *comback_read_options(struct arena *arena, const char *text,
                                        struct search_store_options *store) {
  const char *at = text + strcspn(text, ":");
  uint32_t seen = 0;
  if (*at == '\0' || at[1] < 'a' || at[1] > 'z')
    return NULL;
  if (!(store->kind->has & STORE_REBUILDS))
    return arena_printf(arena, "--store %.60s: expected a number after the colon", text);
  for (at++;; at++) {
    size_t n = strcspn(at, "+");
    const int word = read_word(at, n, store);
    if (word == WORDS)
      return arena_printf(
          arena,
          "--store %.80s: expected one or more of cache=N, anchors=N, shorten, numbers, "
          "forward, backward, actions and hash=N after the colon, joined by +",
          text);
    if (seen >> word & 1)
      return arena_printf(arena, "--store %.60s: %s is given twice: leave one out", text,
                          words[word].name);
    seen |= 1u << word;
    at += n;
    if (*at == '\0')
      break;
  }
  const uint32_t variants = store->rebuild.variants;
  if ((variants & STORE_BACKWARD) && (variants & (STORE_FORWARD | STORE_ACTIONS)))
    return arena_printf(
        arena, "--store %.80s: backward cannot be combined with %s: leave out one of them",
        text, variants & STORE_FORWARD ? "forward" : "actions");
  return NULL;
}

/* ---- the methods ---- */

/* Parses a number that ends at one of `ends` or at the end of the text, and advances *text.
 * False if there is none. */
static bool number(const char **text, const char *ends, uint64_t *value) {
  char *end;
  if (**text < '0' || **text > '9')
    return false;
  *value = strtoull(*text, &end, 10);
  if (*end != '\0' && strchr(ends, *end) == NULL)
    return false;
  *text = end;
  return true;
}

static const char *unknown_value(struct loaded *l, enum option option, const char *text) {
  char names[300];
  method_names_list(option, names, sizeof names);
  const char *name = options_entry(option)->name;
  return arena_printf(l->arena, "--%s: unknown value '%.40s'; choose from %s; see --%s help",
                      name, text, names, name);
}

/* Parses the word after the name of a store with STORE_SPELLS. The rules judge a number. */
static const char *read_letters(struct arena *arena, const char *text,
                                struct search_store_options *store) {
  const char *word = text + strlen(store->kind->name);
  if (strcmp(word, ":bytes") == 0)
    store->rebuild.variants |= STORE_BYTES;
  else if (word[0] == ':' && word[1] >= 'a' && word[1] <= 'z' && strcmp(word, ":collapse") != 0)
    return arena_printf(arena, "--store %.60s: expected collapse or bytes after the colon",
                        text);
  return NULL;
}

/* Parses --store. `auto` starts with the default store and may migrate the states to another
 * during the search. */
static const char *read_store(struct loaded *l, const struct config *config,
                              struct search_options *search) {
  const char *text = config->methods.store;
  uint64_t default_size = UINT64_C(64) << 20;
  uint64_t limit = l->budget == NULL ? 4 * default_size : budget_limit(l->budget);
  search->store.migrates = strncmp(text, "auto", 4) == 0 && strcspn(text, ":,") == 4;
  search->store.kind = search->store.migrates ? store_kinds[0] : store_by_name(text);
  search->store.parameter = config->methods.store_parameter;
  search->store.size = config->methods.store_size;
  if (search->store.kind == NULL)
    return unknown_value(l, OPTION_STORE, text);
  const char *why = search->store.kind->has & STORE_SPELLS
                        ? read_letters(l->arena, text, &search->store)
                        : comback_read_options(l->arena, text, &search->store);
  if (why != NULL)
    return why;
  l->how.backward |= (search->store.rebuild.variants & STORE_BACKWARD) != 0;
  /* The default budget is most of the machine's memory, which is too much for a table. */
  if (search->store.kind->sized && search->store.size == 0 && !config->limits.names_memory)
    search->store.size = default_size < limit / 4 ? default_size : limit / 4;
  return NULL;
}

/* Registers a measure to be compiled with the model, and sets *which to its index. False if
 * there are too many. */
static bool add_expression(struct loaded *l, const char *text, size_t length, uint32_t *which) {
  if (l->n_measures == MEASURES)
    return false;
  *which = l->n_measures;
  l->measure[l->n_measures++] = arena_text(l->arena, text, length);
  return true;
}

/* Parses --order: "NAME[:EXPRESSION]" for an order guided by a measure, else "NAME[:N,...]". */
static const char *read_order(struct methods *m, struct loaded *l, const char *text,
                              struct search_options *search) {
  const struct frontier_kind *kind = frontier_by_name(text);
  if (kind == NULL)
    return unknown_value(l, OPTION_ORDER, text);
  const char *rest = text + strlen(kind->name);
  search->order.kind = kind;
  if (*rest == ':')
    rest++;
  if (kind->traits & FRONTIER_MEASURED) {
    if (*rest != '\0')
      add_expression(l, rest, strlen(rest), &m->order_expression);
    search->order.measure = *rest != '\0' ? &m->order_measure : NULL;
    return NULL;
  }
  for (uint32_t i = 0; i < kind->n_parameters; i++, rest += *rest == ',' ? 1 : 0)
    if (!number(&rest, ",", &search->order.parameter[i]))
      return arena_printf(l->arena,
                          "--order %.60s: write %s:%s, with numbers for the capital letters",
                          text, kind->name, kind->argument);
  /* No search has more levels or states than this, and sums must not overflow. */
  for (uint32_t i = 0; i < kind->n_parameters; i++)
    search->order.parameter[i] = MIN_OF(search->order.parameter[i], UINT32_MAX);
  if (*rest != '\0')
    return arena_printf(l->arena, "--order %.60s: too many parameters for %s", text,
                        kind->name);
  return NULL;
}

/* The strategy in "NAME[:STRATEGY][,…]", or that of the order. */
static const char *strategy_in(const char *after_name, const struct frontier_kind *order) {
  bool given = after_name[0] == ':' && after_name[1] != '\0' && after_name[1] != ',';
  return given ? after_name + 1 : order->strategy != NULL ? order->strategy : STRATEGY_DEFAULT;
}

/* Consumes `word` if it comes next and is followed by a comma or the end. */
static bool take_word(const char **rest, const char *word) {
  const size_t n = strlen(word);
  const bool matches = strncmp(*rest, word, n) == 0 && strcspn(*rest + n, ",") == 0;
  *rest += matches ? n : 0;
  return matches;
}

/* Parses the settings after a method: the number of states to keep, and the scheme of a
 * parallel cache. That concerns a state first reached from another partition: it either keeps
 * its predecessor there until it sends a message (unref), or is itself kept for good (pin). */
static const char *read_size(const char *rest, struct search_options *search) {
  const bool is_cache = search->forget.kind == forget_by_name("cache");
  while (*rest != '\0') {
    if (is_cache && take_word(&rest, ",remote=pin")) {
      search->forget.remote = SEARCH_PIN;
    } else if (is_cache && take_word(&rest, ",remote=unref")) {
      search->forget.remote = SEARCH_UNREF;
    } else if (is_cache && strncmp(rest, ",remote", 7) == 0) {
      return "--forget: write remote=unref or remote=pin";
    } else if (strncmp(rest, ",size=", 6) != 0 || search->forget.cache_size > 0) {
      return "--forget: expected size=N after the comma, where N is a number of states";
    } else {
      rest += strlen(",size=");
      if (!number(&rest, ",", &search->forget.cache_size) || search->forget.cache_size == 0)
        return "--forget: size=N needs a number of states";
    }
  }
  return NULL;
}

/* Parses "NAME[:N][,size=N]" for methods that forget only states that cannot be reached
 * again. */
static const char *read_forget_once(struct methods *m, struct loaded *l, const char *text,
                                    const char *rest, struct search_options *search) {
  const struct forget_kind *kind = search->forget.kind;
  uint64_t n = 0;
  if (*rest == ':' && kind->argument != NULL) {
    rest++;
    if (!number(&rest, ",", &n) || n < kind->least || n > kind->most)
      return arena_printf(l->arena, "--forget %.60s: write %s:%s, a number from %u to %u", text,
                          kind->name, kind->argument, kind->least, kind->most);
    search->forget.parameter = (uint32_t)n;
  }
  if ((kind->traits & FORGET_EVICTS) && *rest != ':') {
    const char *why = NULL;
    search->forget.strategy = &m->strategy;
    return strategy_parse(&m->strategy, strategy_in("", search->order.kind), &why)
               ? read_size(rest, search)
               : why;
  }
  if (*rest == '\0')
    return NULL;
  return arena_printf(l->arena,
                      "--forget %.60s: %s deletes a state as soon as it cannot be reached "
                      "again, so it takes no %s: leave it out",
                      text, kind->name, *rest == ',' ? "size" : "strategy");
}

static const char *read_forget(struct methods *m, struct loaded *l, const char *text,
                               struct search_options *search) {
  const char *why = NULL, *rest = text + strcspn(text, ":,");
  if (strcmp(text, "none") == 0)
    return NULL;
  search->forget.kind = forget_by_name(text);
  if (search->forget.kind == NULL)
    return unknown_value(l, OPTION_FORGET, text);
  l->how.backward |= (search->forget.kind->traits & FORGET_BACKWARD) != 0;
  if (search->forget.kind->traits & FORGET_ONCE)
    return read_forget_once(m, l, text, rest, search);
  const char *strategy = strategy_in(rest, search->order.kind);
  if (!strategy_parse(&m->strategy, strategy, &why))
    return arena_printf(l->arena, "--forget %.60s: %s", text, why);
  m->strategy_text = arena_text(l->arena, strategy, strcspn(strategy, ","));
  rest += strcspn(rest, ",");
  search->forget.strategy = &m->strategy;
  return read_size(rest, search);
}

/* Parses "auto[:LEVEL]", or a list of expressions split at commas outside brackets. `auto`
 * derives the measure from the model; a higher level uses more variables and allows more
 * transitions that decrease it. */
static const char *read_progress(struct methods *m, struct loaded *l, const char *text,
                                 struct search_options *search) {
  uint32_t depth = 0, which;
  const char *begin = text;
  search->forget.progress = &m->progress;
  if (strncmp(text, "auto", 4) == 0 && (text[4] == ':' || text[4] == '\0')) {
    const char *level = text[4] == ':' ? text + 5 : "3";
    if (level[0] < '0' || level[0] > '5' || level[1] != '\0')
      return "--progress auto:LEVEL needs a level from 0 to 5";
    m->level = (uint32_t)(level[0] - '0');
    return NULL;
  }
  m->first_progress = l->n_measures;
  for (const char *c = text;; c++) {
    if (*c == '(' || *c == '[')
      depth++;
    if ((*c == ')' || *c == ']') && depth > 0)
      depth--;
    if (*c != '\0' && (*c != ',' || depth > 0))
      continue;
    if (!add_expression(l, begin, (size_t)(c - begin), &which))
      return "--progress takes at most 15 expressions";
    m->n_progress++;
    if (*c == '\0')
      return NULL;
    begin = c + 1;
  }
}

/* True if a search that uses predecessors is likely to list them, not only count them. */
static bool lists_often(const struct config *config, const struct search_options *search) {
  return search->forget.cache_size > 0 || config->limits.names_memory ||
         (search->order.kind->traits & FRONTIER_BY_GAIN) ||
         (search->store.rebuild.variants & STORE_BACKWARD);
}

/* The name of a given option that the symbolic engine cannot honour, or NULL. */
static const char *explicit_option(const struct config *config, const struct loaded *l,
                                   const struct search_options *search) {
  if (config->methods.explicit_only != NULL)
    return config->methods.explicit_only;
  if (config->cores.uses_ranks && config_has_checkpoint(config))
    return "mpi with --checkpoint or --resume";
  if ((search->reduce.kind != NULL && !search->reduce.automatic) ||
      (l->reductions & (REDUCE_CALLS | REDUCE_SYMMETRY)))
    return "reduce, other than merge, dead, slice and join";
  return config->model.warns_of_truncation ? "warn truncation" : NULL;
}

/* The reductions whose facts --check tests. */
static unsigned checked_reductions(const struct config *config) {
  return (config_checks(config, OPTIONS_MERGE) ? REDUCE_MERGE : 0u) |
         (config_checks(config, OPTIONS_DEAD) ? REDUCE_DEAD : 0u) |
         (config_checks(config, OPTIONS_SLICE) ? REDUCE_SLICE : 0u) |
         (config_checks(config, OPTIONS_JOIN) ? REDUCE_JOIN : 0u) |
         (config_checks(config, OPTIONS_CALLS) ? REDUCE_CALLS : 0u);
}

static const char *read_all(struct methods *m, const struct config *config, struct loaded *l,
                            struct search_options *search) {
  const char *why = read_order(m, l, config->methods.order, search);
  search->fairness = config->properties.fairness;
  if (why == NULL && !config->methods.names_order)
    search->order.kind = methods_order(search->engine);
  if (why == NULL)
    why = read_store(l, config, search);
  if (why == NULL)
    why = read_forget(m, l, config->methods.forget, search);
  /* Such a search cannot migrate, and its limit is in bytes. */
  if (search->store.migrates && search->forget.kind != NULL && search->forget.cache_size == 0)
    search->store.kind = store_by_name("tree");
  if (why == NULL && config->methods.progress != NULL)
    why = read_progress(m, l, config->methods.progress, search);
  if (why == NULL)
    why = reductions_read(config, l, search, &m->reduce_text);
  return why;
}

/* Depth-first if the engine needs the stack to be a path. */
const struct frontier_kind *methods_order(const struct engine *engine) {
  const bool path = engine != NULL && (engine->needs & ENGINE_PATH) != 0;
  return path ? frontier_by_name("dfs") : frontier_kinds[0];
}

const struct engine *methods_engine(const struct config *config,
                                    const struct search_options *search, const char *usual) {
  const bool needs_levels =
      store_defers(search->store.kind) ||
      (config->methods.names_order && rules_is_numbered(search->order.kind));
  const char *named = config->methods.cycles;
  return engine_by_name(named != NULL ? named : needs_levels ? "owcty" : usual);
}

/* Parses the methods into `search`, makes the choices of --reduce auto, and checks the
 * combination against the rules. */
static const char *judge(struct methods *m, const struct config *config, struct loaded *l,
                         struct search_options *search, uint64_t memory) {
  *m = (struct methods){.order_expression = TS_NONE, .level = TS_NONE};
  search->limit.visits = config->limits.visits;
  search->limit.visits_per_state = config->limits.names_visits ? 0 : METHODS_MAX_VISITS;
  /* The plan may leave a search for components to rank 0. */
  const bool may_be_sequential =
      config->methods.runs > 1 ||
      (config->cores.uses_ranks && config->properties.needs_components);
  search->parallel.partitions = may_be_sequential ? 0 : config->cores.required;
  const char *why = read_all(m, config, l, search);
  if (why != NULL)
    return why;
  l->checked = checked_reductions(config);
  const unsigned both = l->reductions & l->checked ? RULES_CHECKS_APPLIED : 0u;
  const unsigned merged = (l->reductions & REDUCE_MERGE) ? RULES_MERGED : 0u;
  l->how.lists_predecessors = lists_often(config, search);
  const unsigned renamed = l->names_symmetry ? RULES_SYMMETRY : 0u;
  m->combination = (struct rules_case){
      .search = search,
      .asked = config->methods.asked | merged | both | renamed,
      .memory = memory,
      .explicit_option = config->plan.is_symbolic ? explicit_option(config, l, search) : NULL};
  l->merging = search->fairness == SEARCH_UNFAIR ? TS_MERGE_DEFAULT : TS_MERGE_FAIR;
  l->named = l->reductions | (l->wants_control && !search->reduce.automatic ? REDUCE_POR : 0u);
  m->chooses_chain = search->reduce.automatic && !search->forget.chain;
  if (search->reduce.automatic)
    reductions_choose(l, search, &m->combination);
  m->automatic = search->reduce.automatic ? search->reduce.kind : NULL;
  m->broken = rules_broken(&m->combination);
  if (m->broken == NULL)
    return NULL;
  char *sentence = arena_alloc(l->arena, METHODS_MESSAGE_SIZE);
  rules_print(m->broken, &m->combination, sentence, METHODS_MESSAGE_SIZE);
  return sentence;
}

const char *methods_read(struct methods *m, const struct config *config, struct loaded *l,
                         struct search_options *search) {
  return judge(m, config, l, search, budget_limit(l->budget));
}

bool methods_take_pairs(const struct methods *m, const struct config *config) {
  struct search_options search = *m->combination.search;
  struct rules_case judged = m->combination;
  judged.search = &search;
  search.engine = methods_engine(config, &search, "scc");
  search.fairness = SEARCH_UNFAIR;
  if (!config->methods.names_order)
    search.order.kind = methods_order(search.engine);
  search.parallel.partitions = 0;
  if (config->plan.is_manual && config->cores.uses_ranks && config->methods.runs <= 1)
    return false;
  const rules_set broken = rules_all_broken(&judged);
  for (uint32_t i = 0; rules[i].name != NULL; i++)
    if ((broken >> i & 1) && !rules[i].is_idle)
      return false;
  return (search.engine->needs & ENGINE_FAIR) != 0;
}

void methods_judge(struct arena *arena, int argc, char **argv, struct methods_judged *judged) {
  struct option_given *given = ARENA_ARRAY(arena, (size_t)argc + 1, struct option_given);
  struct options *o = ARENA_NEW(arena, struct options);
  struct search_options *search = ARENA_NEW(arena, struct search_options);
  struct methods *m = ARENA_NEW(arena, struct methods);
  *judged = (struct methods_judged){.why = o->problem};
  if (!options_parse(o, argc, argv, given))
    return;
  struct loaded l = {.arena = arena, .o = o, .config = config_resolve(o)};
  const char *cycles = l.config.methods.cycles;
  search->engine = cycles == NULL ? NULL : engine_by_name(cycles);
  judged->why = judge(m, &l.config, &l, search, l.config.limits.memory);
  judged->about = m->combination.search == NULL ? NULL : &m->combination;
  judged->broken = m->broken;
}

const char *methods_measure(struct methods *m, const struct config *config, struct loaded *l,
                            const struct ts *ts, struct search_options *search) {
  m->order_measure = m->progress = (struct measure){.ts = ts};
  if (m->order_expression != TS_NONE)
    measure_add_expression(&m->order_measure, m->order_expression);
  const char *why = reductions_order_actions(config, l, ts, search);
  if (why != NULL)
    return why;
  for (uint32_t i = 0; i < m->n_progress; i++)
    if (!measure_add_expression(&m->progress, m->first_progress + i))
      return "the values of --progress need more than 64 bits together: use smaller types, or "
             "fewer expressions";
  if (m->level != TS_NONE && !derive_progress(&m->progress, m->level, l->budget))
    return "not enough memory for the pilot run of --progress auto";
  return NULL;
}
