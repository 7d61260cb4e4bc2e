/* rules_text.c - formats the messages of the rules, filling in their placeholders.
 *
 * A placeholder in braces stands for the name of a chosen method, or for a list of all methods
 * that satisfy a condition. The suggested alternatives therefore include a new method as soon
 * as it is registered. The placeholder {a|b} is b with --mpi, and a otherwise.
 */
#include "search/rules.h"

#include "search/engine.h"
#include "search/rules_traits.h"

#include <stdio.h>
#include <string.h>

/* A list is a function that returns the name of method i, "" if that method does not belong to
 * the list, and NULL past the last one. */

static const char *store_if(uint32_t i, bool (*fits)(const struct store_kind *)) {
  return store_kinds[i] == NULL ? NULL : fits(store_kinds[i]) ? store_kinds[i]->name : "";
}

static const char *order_if(uint32_t i, bool (*fits)(const struct frontier_kind *)) {
  return frontier_kinds[i] == NULL ? NULL
         : fits(frontier_kinds[i]) ? frontier_kinds[i]->name
                                   : "";
}

static bool has_number(const struct store_kind *store) {
  return store->max_parameter > 0;
}

static bool has_size(const struct store_kind *store) {
  return store->sized;
}

static bool is_saved(const struct store_kind *store) {
  return (store->has & STORE_SAVES) != 0;
}

static bool is_lossy(const struct store_kind *store) {
  return !(store->has & STORE_EXACT);
}

static const char *numbered(uint32_t i) {
  return store_if(i, has_number);
}

static const char *sized(uint32_t i) {
  return store_if(i, has_size);
}

static const char *saved(uint32_t i) {
  return store_if(i, is_saved);
}

static const char *lossy(uint32_t i) {
  return store_if(i, is_lossy);
}

static const char *forgettable(uint32_t i) {
  return store_if(i, rules_can_forget);
}

static const char *with_bits(uint32_t i) {
  return store_if(i, rules_keeps_bits);
}

static const char *numbering(uint32_t i) {
  return store_if(i, rules_numbers);
}

static const char *splitting(uint32_t i) {
  return store_if(i, rules_splits);
}

static const char *with_levels(uint32_t i) {
  return order_if(i, rules_has_levels);
}

static const char *fair(uint32_t i) {
  return engines[i] == NULL                       ? NULL
         : (engines[i]->needs & ENGINE_FAIR) != 0 ? engines[i]->name
                                                  : "";
}

static const char *numbered_orders(uint32_t i) {
  return order_if(i, rules_is_numbered);
}

static const char *with_path(uint32_t i) {
  return order_if(i, rules_is_path);
}

static const char *migrating(uint32_t i) {
  return order_if(i, rules_can_migrate);
}

static const char *with_parents(uint32_t i) {
  return order_if(i, rules_needs_parents);
}

static const char *with_stack(uint32_t i) {
  return order_if(i, rules_has_stack);
}

/* Lists of forgetting methods: those that evict when memory is short, that count a state's
 * incoming transitions in a first search (forward) or from its predecessors (backward), and
 * that use a progress measure. */
static const char *evicting(uint32_t i) {
  return forget_kinds[i] == NULL         ? NULL
         : rules_evicts(forget_kinds[i]) ? forget_kinds[i]->name
                                         : "";
}

static const char *forward(uint32_t i) {
  const struct forget_kind *kind = forget_kinds[i];
  return kind == NULL                                                          ? NULL
         : (kind->traits & FORGET_ONCE) != 0 && !rules_uses_predecessors(kind) ? kind->name
                                                                               : "";
}

static const char *backward(uint32_t i) {
  return forget_kinds[i] == NULL                    ? NULL
         : rules_uses_predecessors(forget_kinds[i]) ? forget_kinds[i]->name
                                                    : "";
}

static const char *by_progress(uint32_t i) {
  return forget_kinds[i] == NULL              ? NULL
         : rules_by_progress(forget_kinds[i]) ? forget_kinds[i]->name
                                              : "";
}

/* Lists of reductions: those that depend on an order of the actions, and those that work with
 * every search order. */
static const char *by_order(uint32_t i) {
  return reduction_kinds[i] == NULL          ? NULL
         : !rules_is_por(reduction_kinds[i]) ? reduction_kinds[i]->name
                                             : "";
}

static const char *everywhere(uint32_t i) {
  return reduction_kinds[i] == NULL           ? NULL
         : !rules_by_path(reduction_kinds[i]) ? reduction_kinds[i]->name
                                              : "";
}

/* The placeholders that stand for lists. */
static const struct {
  const char *mark;
  const char *(*item)(uint32_t i);
} lists[] = {{"stores with a number", numbered},
             {"stores with a size", sized},
             {"stores that forget", forgettable},
             {"stores that are saved", saved},
             {"lossy stores", lossy},
             {"orders that move", migrating},
             {"orders with a path", with_path},
             {"orders that number", numbered_orders},
             {"stores with bits", with_bits},
             {"stores that number", numbering},
             {"stores that split", splitting},
             {"orders with levels", with_levels},
             {"engines that judge fairness", fair},
             {"orders with parents", with_parents},
             {"orders with a stack", with_stack},
             {"forgetting for room", evicting},
             {"forgetting forward", forward},
             {"forgetting backward", backward},
             {"forgetting by progress", by_progress},
             {"reductions by order", by_order},
             {"reductions for every order", everywhere}};

struct writer {
  char *to;
  size_t capacity; /* including the terminating 0 */
};

static void write_text(struct writer *w, const char *text, size_t length) {
  size_t n = length < w->capacity ? length : w->capacity - 1;
  memcpy(w->to, text, n);
  w->to += n;
  w->capacity -= n;
  *w->to = '\0';
}

static void write_number(struct writer *w, uint32_t number) {
  char digits[16];
  int n = snprintf(digits, sizeof digits, "%u", number);
  write_text(w, digits, (size_t)n);
}

/* "a, b or c" */
static void write_list(struct writer *w, const char *(*item)(uint32_t i)) {
  const char *before = NULL, *name;
  bool any = false;
  for (uint32_t i = 0; (name = item(i)) != NULL; i++) {
    if (*name == '\0')
      continue;
    if (before != NULL) {
      write_text(w, ", ", any ? 2 : 0);
      write_text(w, before, strlen(before));
      any = true;
    }
    before = name;
  }
  write_text(w, " or ", any ? 4 : 0);
  if (before != NULL)
    write_text(w, before, strlen(before));
}

/* The text for a placeholder that names a chosen method, or NULL. With two reductions, as in
 * --reduce por,sleep:1, {choice} is the first and {reduction} the second (rules_numbered()). */
static const char *name_of(const struct search_options *s, const char *placeholder, size_t n) {
  if (n == 5 && memcmp(placeholder, "store", n) == 0)
    return s->store.migrates ? "auto" : s->store.kind->name;
  if (n == 5 && memcmp(placeholder, "order", n) == 0)
    return s->order.kind->name;
  if (n == 14 && memcmp(placeholder, "order argument", n) == 0)
    return s->order.kind->argument;
  if (n == 6 && memcmp(placeholder, "forget", n) == 0)
    return s->forget.kind == NULL ? NULL : s->forget.kind->name;
  if (n == 9 && memcmp(placeholder, "reduction", n) == 0)
    return rules_numbered(&s->reduce) == NULL ? NULL : rules_numbered(&s->reduce)->name;
  if (n == 6 && memcmp(placeholder, "choice", n) == 0)
    return s->reduce.kind == NULL ? NULL : s->reduce.kind->name;
  if (n == 6 && memcmp(placeholder, "cycles", n) == 0)
    return s->engine == NULL ? NULL : s->engine->name;
  if (n == 15 && memcmp(placeholder, "store parameter", n) == 0)
    return s->store.kind->parameter;
  return NULL;
}

/* Writes the bound of a method's parameter for a placeholder such as {store least} or
 * {reduction most}. False for any other placeholder. */
static bool write_bound(struct writer *w, const struct search_options *s,
                        const char *placeholder, size_t n) {
  bool is_min = n > 6 && memcmp(placeholder + n - 6, " least", 6) == 0;
  bool is_max = n > 5 && memcmp(placeholder + n - 5, " most", 5) == 0;
  if (!is_min && !is_max)
    return false;
  if (memcmp(placeholder, "store", 5) == 0)
    write_number(w, is_min ? s->store.kind->min_parameter : s->store.kind->max_parameter);
  else if (rules_numbered(&s->reduce) != NULL)
    write_number(w, is_min ? rules_numbered(&s->reduce)->min_parameter
                           : rules_numbered(&s->reduce)->max_parameter);
  return true;
}

/* Without a specific reason, as for a claim or an unknown model, says which models have
 * predecessors. */
static const char *why_no_predecessors(const struct rules_case *c) {
  return c->why_no_predecessors != NULL
             ? c->why_no_predecessors
             : "they are available for nets, DVE and Promela, but not with a claim";
}

/* Writes what the n bytes between two braces stand for, or "NAME" if that is not known. */
static void write_placeholder(struct writer *w, const struct rules_case *c,
                              const char *placeholder, size_t n) {
  const struct search_options *s = c->search;
  const char *bar = memchr(placeholder, '|', n);
  if (bar != NULL) {
    const size_t first = (size_t)(bar - placeholder);
    const bool is_second = (c->asked & RULES_RANKS) != 0;
    write_text(w, is_second ? bar + 1 : placeholder, is_second ? n - first - 1 : first);
    return;
  }
  for (uint32_t i = 0; i < COUNT_OF(lists); i++)
    if (strlen(lists[i].mark) == n && memcmp(lists[i].mark, placeholder, n) == 0) {
      write_list(w, lists[i].item);
      return;
    }
  const char *const reason[][2] = {{"why not backward", why_no_predecessors(c)},
                                   {"explicit option", c->explicit_option},
                                   {"why not symbolic", c->why_not_symbolic != NULL
                                                            ? c->why_not_symbolic
                                                            : "it has C code"}};
  const char *name = name_of(s, placeholder, n);
  for (uint32_t i = 0; i < COUNT_OF(reason); i++)
    if (strlen(reason[i][0]) == n && memcmp(reason[i][0], placeholder, n) == 0)
      name = reason[i][1];
  if (name != NULL)
    write_text(w, name, strlen(name));
  else if (!write_bound(w, s, placeholder, n))
    write_text(w, "NAME", 4);
}

static void write_filled(struct writer *w, const struct rules_case *c, const char *text) {
  for (const char *at = text; *at != '\0';) {
    size_t n = strcspn(at, "{");
    write_text(w, at, n);
    at += n;
    if (*at == '\0')
      return;
    n = strcspn(++at, "}");
    write_placeholder(w, c, at, n);
    at += n + 1;
  }
}

void rules_print(const struct rule *rule, const struct rules_case *c, char *text, size_t size) {
  struct writer w = {text, size};
  *text = '\0';
  write_filled(&w, c, rule->why);
  write_text(&w, ": ", 2);
  write_filled(&w, c, rule->instead);
}
