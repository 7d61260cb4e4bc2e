/* expect.c - matches the values of --expect with properties and their results. See expect.h.
 *
 * A value is VERDICT or NAME=VERDICT. If all values have a name, the properties that they leave
 * out are expected to be verified, so that an expected violation hides no other. A formula that
 * was split into the copies NAME/1, NAME/2 and so on has the worst of their verdicts.
 */
#include "driver/plan/expect.h"

#include "base/characters.h"
#include "base/clock.h"
#include "ts/claim.h"

#include <string.h>

static bool has_name(const char *value) {
  return options_expected_verdict(value) != value;
}

static enum outcome_verdict verdict_in(const char *value) {
  enum outcome_verdict verdict = OUTCOME_VERIFIED;
  while (strcmp(outcome_verdict_name(verdict), options_expected_verdict(value)) != 0)
    verdict++;
  return verdict;
}

/* True if the value has this name, apart from blanks. */
static bool names(const char *value, const char *name) {
  if (!has_name(value) || name == NULL)
    return false;
  for (const char *end = options_expected_verdict(value) - 1;; value++, name++) {
    value += strspn(value, " ");
    name += strspn(name, " ");
    if (value == end || *value != *name)
      return value == end && *name == '\0';
  }
}

/* NULL for safety. */
static const struct claim *claim_of(const struct plan *p, const struct plan_task *task) {
  return task->claim == TS_NONE ? NULL : &p->loaded->ts->shape->claim[task->claim];
}

/* True if --claim has selected only some copies of this formula. */
static bool lacks_copies(const struct ts_shape *shape, const char *formula) {
  const struct ts_notes *notes = ts_notes(shape);
  for (uint32_t i = 0; i < notes->n_unselected; i++)
    if (strncmp(notes->unselected[i], formula, strlen(formula)) == 0 &&
        notes->unselected[i][strlen(formula)] == '/')
      return true;
  return false;
}

/* True if the value names the formula of which the claim with this name is a copy. */
static bool names_whole(const struct plan *p, const char *value, const char *name) {
  const struct ts_shape *shape = p->loaded->ts->shape;
  for (const struct claim *c = shape->claim; c < shape->claim + shape->n_claims; c++)
    if (c->kind == CLAIM_FORMULA && c->alias != NULL && strcmp(c->name, name) == 0)
      return (names(value, c->alias) || (strncmp(value, "ltl ", strlen("ltl ")) == 0 &&
                                         names(value + strlen("ltl "), c->alias))) &&
             !lacks_copies(shape, c->alias);
  return false;
}

/* A claim may be called "safety" too, and then goes by its description. */
static bool names_property(const struct plan *p, const char *value, const char *name,
                           const char *description) {
  if (names(value, OUTCOME_SAFETY_TITLE))
    return name == NULL;
  return name != NULL &&
         (names(value, name) || names(value, description) || names_whole(p, value, name));
}

static bool names_task(const struct plan *p, const char *value, const struct plan_task *task) {
  const struct claim *claim = claim_of(p, task);
  return claim == NULL ? names_property(p, value, NULL, NULL)
                       : names_property(p, value, claim->name, claim->description);
}

static const char *unknown_name(const struct plan *p, const char *value) {
  struct arena *arena = p->loaded->arena;
  struct characters known = {0};
  for (uint32_t i = 0; i < p->n_tasks; i++) {
    const struct claim *claim = claim_of(p, &p->task[i]);
    if (names_task(p, value, &p->task[i]))
      return NULL;
    characters_printf(arena, &known, "%s'%s'", i > 0 ? ", " : "",
                      claim == NULL ? OUTCOME_SAFETY_TITLE : claim->name);
  }
  char *text =
      arena_printf(arena, "--expect %.200s names no property of this check: choose from %s",
                   value, characters_text(&known));
  for (char *c = text; *c != '\0'; c++)
    *c = (unsigned char)*c < 32 || *c == 127 ? '?' : *c;
  return text;
}

const char *expect_refusal(const struct plan *p) {
  const char *why = NULL;
  uint32_t cursor = 0;
  for (const char *value;
       why == NULL && (value = config_next(p->config->properties.expected, &cursor)) != NULL;)
    why = has_name(value) ? unknown_name(p, value) : NULL;
  return why;
}

bool expect_violation(const struct plan *p, const struct plan_task *task) {
  bool is_expected = false;
  uint32_t cursor = 0;
  for (const char *value;
       (value = config_next(p->config->properties.expected, &cursor)) != NULL;)
    if (names_task(p, value, task))
      return verdict_in(value) == OUTCOME_VIOLATED;
    else if (!has_name(value))
      is_expected = verdict_in(value) == OUTCOME_VIOLATED;
  return is_expected;
}

/* ---- after the searches ---- */

struct expectations {
  struct outcome_expectation *at;
  uint32_t n, capacity;
};

static struct outcome_expectation of_property(const struct outcome_claim *result, uint32_t i) {
  const struct outcome_claim *c = &result[i];
  return (struct outcome_expectation){.name = c->name == NULL ? OUTCOME_SAFETY_TITLE
                                                              : c->description,
                                      .property = i,
                                      .sentence = c->sentence,
                                      .trail_file = c->trail_file,
                                      .found = c->verdict};
}

static bool is_worse(enum outcome_verdict a, enum outcome_verdict b) {
  return a != b && (a == OUTCOME_VIOLATED || b == OUTCOME_VERIFIED);
}

static struct outcome_expectation of_name(const struct plan *p, const char *value,
                                          const struct outcome_claim *result, uint32_t n) {
  struct outcome_expectation e = {.property = TS_NONE, .found = OUTCOME_INCONCLUSIVE};
  for (uint32_t i = 0; i < n; i++) {
    if (!names_property(p, value, result[i].name, result[i].description))
      continue;
    if (result[i].name == NULL || !names_whole(p, value, result[i].name))
      return of_property(result, i);
    if (e.property == TS_NONE || is_worse(result[i].verdict, e.found))
      e = of_property(result, i);
  }
  const size_t length = (size_t)(options_expected_verdict(value) - 1 - value);
  e.name = arena_text(p->loaded->arena, value, length);
  return e;
}

static bool is_named(const struct plan *p, const struct outcome_claim *c) {
  uint32_t cursor = 0;
  for (const char *value;
       (value = config_next(p->config->properties.expected, &cursor)) != NULL;)
    if (names_property(p, value, c->name, c->description))
      return true;
  return false;
}

/* Adds the properties that no value names. One whose search has ended at an error of the system
 * is left out if safety is expected to be violated. */
static void add_implied(const struct plan *p, struct expectations *list,
                        const struct outcome_claim *result, uint32_t n) {
  const uint32_t n_given = list->n;
  for (uint32_t i = 0; i < n; i++) {
    bool is_settled = is_named(p, &result[i]);
    for (const struct outcome_expectation *e = list->at; e < list->at + n_given; e++)
      is_settled |= result[i].is_undecided && e->expected == OUTCOME_VIOLATED &&
                    strcmp(e->name, OUTCOME_SAFETY_TITLE) == 0;
    if (is_settled)
      continue;
    struct outcome_expectation *e = ARENA_PUSH(p->loaded->arena, list);
    *e = of_property(result, i);
    e->is_implied = true;
    e->is_met = e->found == OUTCOME_VERIFIED;
  }
}

/* True if the command names what it is about, and safety is not among that. */
static bool names_target(const struct config *config) {
  uint32_t cursor = 0;
  for (const char *value; (value = config_next(config->properties.expected, &cursor)) != NULL;)
    if (names(value, OUTCOME_SAFETY_TITLE) && verdict_in(value) == OUTCOME_VIOLATED)
      return false;
  if (config->properties.named != 0)
    return (config->properties.named & OPTIONS_SAFETY) == 0;
  return config->properties.formulas.is_given || config->properties.invariants.is_given ||
         config->properties.goals.is_given || config->properties.claim_files.is_given ||
         config->properties.selects_claim;
}

/* Looks at why a check that should be violated is so. A model error shows nothing about the
 * named properties. A failed assertion is a violation of the check, but is pointed out. */
static void examine_violation(struct outcome_expectation *e, const struct outcome_claim *result,
                              uint32_t n) {
  const struct outcome_claim *other = NULL;
  for (const struct outcome_claim *c = result; c < result + n; c++) {
    if (c->verdict != OUTCOME_VIOLATED && !c->is_undecided)
      continue;
    if (c->error != SEARCH_MODEL_ERROR && !c->is_undecided)
      return;
    if (other == NULL || c->error != SEARCH_MODEL_ERROR)
      other = c;
  }
  if (other == NULL)
    return;
  e->instead = other->sentence;
  if (other->error == SEARCH_MODEL_ERROR)
    e->found = OUTCOME_INCONCLUSIVE;
}

/* An interrupted check does not count as the inconclusive one that was expected. */
void expect_judge(const struct plan *p, const struct outcome_claim *result, uint32_t n,
                  struct outcome *outcome) {
  struct arena *arena = p->loaded->arena;
  struct expectations list = {0};
  bool has_overall = false;
  uint32_t cursor = 0;
  for (const char *value;
       (value = config_next(p->config->properties.expected, &cursor)) != NULL;) {
    struct outcome_expectation *e = ARENA_PUSH(arena, &list);
    *e = has_name(value) ? of_name(p, value, result, n)
                         : (struct outcome_expectation){.property = TS_NONE,
                                                        .trail_file = outcome->trail_file,
                                                        .found = outcome->verdict};
    e->expected = verdict_in(value);
    if (!has_name(value) && e->expected == OUTCOME_VIOLATED && names_target(p->config))
      examine_violation(e, result, n);
    e->is_met = e->found == e->expected &&
                !(e->found == OUTCOME_INCONCLUSIVE && clock_stop_requested());
    has_overall |= !has_name(value);
  }
  if (list.n > 0 && !has_overall)
    add_implied(p, &list, result, n);
  outcome->expectations = (struct outcome_expectations){list.at, list.n};
}
