/* resume.c - checks that the options given with --resume describe the saved search. See
 * resume.h.
 *
 * A resumed search always runs with the settings in the file, spelled as they are there,
 * because model hashes depend on the spelling. Each setting on the command line must have the
 * same effect. Some defaults depend on the model, so the comparison is made after the methods
 * are chosen.
 */
#include "driver/checkpoint/resume.h"
#include "driver/load/applicable.h"
#include "options/errors.h"
#include "options/settings.h"

#include "base/ascii.h"
#include "search/engine.h"
#include "ts/claim.h"

#include <string.h>

/* One side of the comparison: a command line and the methods that it names. */
struct side {
  const struct options *o;
  struct methods methods;
  struct loaded loaded;
  struct search_options search;
};

/* Parses the methods that `o` names into *s. Returns an error message, or NULL. */
static const char *read_side(struct side *s, const struct plan *p, const struct options *o) {
  *s = (struct side){.o = o,
                     .loaded = {.o = o,
                                .config = config_resolve(o),
                                .arena = p->loaded->arena,
                                .budget = p->loaded->budget}};
  const char *why = methods_read(&s->methods, &s->loaded.config, &s->loaded, &s->search);
  return s->methods.broken == NULL ? why : NULL; /* a broken rule shows as a difference */
}

/* ---- texts ---- */

/* Compares two expressions, ignoring white space that separates no words. Expressions with
 * quotes must match exactly. */
static bool same_expression(const char *a, const char *b) {
  if (a == NULL || b == NULL)
    return a == b;
  if (strpbrk(a, "\"'") != NULL)
    return strcmp(a, b) == 0;
  for (char last = ' ';; last = *a++, b++) {
    const size_t gap_a = strspn(a, " \t\r\n"), gap_b = strspn(b, " \t\r\n");
    a += gap_a;
    b += gap_b;
    if (*a != *b ||
        ((gap_a == 0) != (gap_b == 0) && ascii_is_name_part(last) && ascii_is_name_part(*a)))
      return false;
    if (*a == '\0')
      return true;
  }
}

/* The last value that -D gives to the name in `define`, or NULL. */
static const char *defined(const struct options *o, const char *define) {
  const size_t length = strcspn(define, "=");
  const char *value = NULL;
  uint32_t cursor = 0;
  for (const char *text; (text = options_next(o, OPTION_DEFINE, &cursor)) != NULL;)
    if (strcspn(text, "=") == length && memcmp(text, define, length) == 0)
      value = text[length] == '=' ? text + length + 1 : "1";
  return value;
}

static bool has_expression(const struct options *o, const struct option_given *given) {
  uint32_t cursor = 0;
  for (const char *text; (text = options_next(o, given->option, &cursor)) != NULL;)
    if (same_expression(text, given->text))
      return true;
  return false;
}

/* ---- methods ---- */

static bool same_order(const struct plan *p, const struct side *requested,
                       const struct search_order_options *b) {
  const struct search_order_options *a = &requested->search.order;
  return a->kind == b->kind && memcmp(a->parameter, b->parameter, sizeof a->parameter) == 0 &&
         (a->measure == NULL ||
          same_expression(requested->loaded.config.methods.order, p->config->methods.order));
}

/* An omitted parameter or size matches the saved one. */
static bool same_store(const struct side *requested, const struct side *saved) {
  const struct search_store_options *a = &requested->search.store, *b = &saved->search.store;
  const uint32_t parameter =
      b->parameter == 0 && b->kind->sized ? STORE_DEFAULT_BITS : b->parameter;
  return a->kind == b->kind && a->migrates == b->migrates &&
         (a->parameter == 0 || a->parameter == parameter) &&
         (requested->loaded.config.methods.store_size == 0 || a->size == b->size) &&
         memcmp(&a->rebuild, &b->rebuild, sizeof a->rebuild) == 0;
}

static bool same_forgetting(const struct side *requested, const struct side *saved) {
  const struct search_forget_options *a = &requested->search.forget, *b = &saved->search.forget;
  return a->kind == b->kind && a->cache_size == b->cache_size && a->parameter == b->parameter &&
         same_expression(requested->methods.strategy_text, saved->methods.strategy_text);
}

/* `l` and `search` hold the saved reductions, either as named or as adapted to this model. */
static bool same_reductions(const struct side *requested, const struct loaded *l,
                            const struct search_options *search) {
  const struct search_reduce_options *a = &requested->search.reduce, *b = &search->reduce;
  /* The later reductions count only if they are named, since `auto` has not always had them. */
  const unsigned compared =
      REDUCE_MERGE | REDUCE_DEAD | (a->automatic ? 0 : requested->loaded.reductions);
  return a->kind == b->kind && a->secondary == b->secondary && a->parameter == b->parameter &&
         a->forced == b->forced && a->always == b->always && a->disabled == b->disabled &&
         requested->search.forget.chain == search->forget.chain &&
         ((requested->loaded.reductions ^ l->reductions) & compared) == 0;
}

/* ---- what is checked ---- */

/* The properties of a command line, with those that the search checks in any case. */
static uint64_t properties(const struct plan *p, const struct options *o) {
  const struct ts_shape *shape = p->loaded->ts->shape;
  const uint64_t given = o->value[OPTION_PROPERTY].number;
  if (p->task[0].claim != TS_NONE)
    return given;
  const bool deadlock = shape->deadlock_is_error && !o->value[OPTION_NO_DEADLOCK].given;
  return given | OPTIONS_SAFETY | (deadlock ? OPTIONS_DEADLOCK : 0);
}

/* True if `--claim name` selects what the saved search checks. */
static bool same_claim(const struct plan *p, const char *name) {
  const struct claim *claim =
      p->task[0].claim == TS_NONE ? NULL : &p->loaded->ts->shape->claim[p->task[0].claim];
  if (config_lists(p->config->properties.claims, name))
    return true;
  if (strcmp(name, "none") == 0)
    return claim == NULL || claim->is_requested;
  return claim != NULL && strcmp(claim->name, name) == 0;
}

/* True if the typed option has the same effect as the saved setting. */
static bool agrees(const struct plan *p, const struct search_options *chosen,
                   const struct option_given *given, const struct side *requested,
                   const struct side *saved) {
  const struct option_value *a = &requested->o->value[given->option],
                            *b = &p->o->value[given->option];
  const struct option_entry *e = options_entry(given->option);
  switch (given->option) {
  case OPTION_PLAN:
    return (a->number == OPTIONS_PLAN_AUTO) == p->is_automatic;
  case OPTION_ORDER:
    return same_order(p, requested, &chosen->order);
  case OPTION_STORE:
    return same_store(requested, saved);
  case OPTION_FORGET:
    return same_forgetting(requested, saved);
  case OPTION_REDUCE:
    return same_reductions(requested, &saved->loaded, &saved->search) ||
           same_reductions(requested, p->loaded, chosen);
  case OPTION_PROGRESS:
    return requested->methods.level != TS_NONE
               ? requested->methods.level == saved->methods.level
               : same_expression(a->text, b->text);
  case OPTION_CYCLES:
    return strcmp(a->text, "auto") == 0 || a->number == b->number ||
           engine_by_name(a->text) == chosen->engine;
  case OPTION_PROPERTY:
    return properties(p, requested->o) == properties(p, p->o) && a->size == b->size;
  case OPTION_CLAIM:
    return same_claim(p, given->text);
  case OPTION_UNDERLYING_NET: /* it only permits the search */
    return true;
  case OPTION_DEFINE:
    return same_expression(defined(requested->o, given->text), defined(p->o, given->text));
  default:
    break;
  }
  if (e->kind == OPTION_TEXTS)
    return has_expression(p->o, given);
  if (e->kind == OPTION_NUMBER || e->kind == OPTION_CHOICE)
    return a->number == b->number && (b->given || e->fallback[0] != '\0');
  return e->kind == OPTION_FLAG ? b->given : same_expression(a->text, b->text);
}

/* Clears file->merged, so that later calls do nothing. */
const char *resume_compare(struct checkpoint *file, const struct plan *p) {
  const struct options *typed = file->typed, *o = file->merged;
  const struct search_options chosen = plan_methods(p, &p->task[0], file->partitions);
  struct side requested, saved;
  if (o == NULL)
    return NULL;
  file->merged = NULL;
  const char *why = read_side(&requested, p, o);
  if (why == NULL)
    why = read_side(&saved, p, p->o);
  for (uint32_t i = 0; why == NULL && i < typed->n_given; i++) {
    const struct option_given *given = &typed->given[i];
    if (settings_has(given->option) && !applicable_is_ignored(p->loaded, given->option) &&
        !agrees(p, &chosen, given, &requested, &saved))
      why = checkpoint_mismatch(file, p->loaded->arena,
                                arena_printf(p->loaded->arena,
                                             "--%s differs; leave it out to resume",
                                             options_entry(given->option)->name));
  }
  if (why == NULL && *file->options != '\0' && !p->config->output.is_quiet) {
    fputs("note: resuming with ", p->o->messages);
    fail_print_clean(p->o->messages, file->options);
    fputc('\n', p->o->messages);
  }
  return why;
}
