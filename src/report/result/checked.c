/* checked.c - reports which properties were checked and which were not.
 *
 * A verdict means little without its scope. So the report lists the checked properties, and
 * then the model's other properties with the options that check them. A search that ended at an
 * error has checked nothing completely, so its list is headed "looked for". So is the list of
 * the properties that a limit has left open.
 *
 * "The trace" is Promela's trace or notrace assertion.
 */
#include "report/format/json.h"
#include "report/format/number.h"
#include "report/outcome.h"
#include "report/result/fairness.h"

#include "ts/claim.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"

#include <string.h>

#define CHECKED_MAX_CLAIMS 6u /* claims listed by name */

/* A comma-separated list. `head` is printed before the first item. */
struct list {
  FILE *out;
  const char *head;
  uint32_t n;
};

static void begin_item(struct list *list) {
  fprintf(list->out, "%s", list->n++ == 0 ? list->head : ", ");
}

static void end_list(struct list *list) {
  if (list->n > 0)
    fputc('\n', list->out);
}

static void add_item(struct list *list, const char *text) {
  begin_item(list);
  fputs(text, list->out);
}

static void add_count(struct list *list, uint32_t n, const char *what) {
  if (n == 0)
    return;
  begin_item(list);
  fprintf(list->out, "%s %s%s", number_grouped(n).at, what, number_plural(n));
}

/* Whether a search was made for the claim or, with `or_planned`, was to be made. Among many
 * answers, its own is near its number. */
static bool was_searched(const struct outcome *run, const struct claim *claim,
                         bool or_planned) {
  const uint32_t number = (uint32_t)(claim - run->system->claim);
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *answer = &run->claim[(number + i) % run->n_claims];
    if (answer->name != NULL && strcmp(answer->name, claim->name) == 0)
      return or_planned || !answer->is_unsearched;
  }
  return false;
}

/* True if a separate safety search was requested in addition to the claims. */
static bool has_safety_search(const struct outcome *run) {
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (run->claim[i].name == NULL && !run->claim[i].is_implied)
      return true;
  return false;
}

/* True if some search was not confined to the states that a claim follows. */
static bool is_covered(const struct outcome *run) {
  for (uint32_t i = 0; i < run->n_claims; i++)
    if (run->claim[i].covers)
      return true;
  return run->n_claims == 0;
}

static uint32_t count_invariants(const struct ts_shape *shape) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < shape->n_properties; i++)
    if (shape->property[i].kind == TS_PROPERTY_INVARIANT)
      n++;
  return n;
}

static bool has_trace(const struct ts_shape *shape) {
  for (uint32_t i = 0; i < shape->n_faults; i++)
    if (shape->fault[i].is_trace)
      return true;
  return false;
}

/* Whether the search ended at the error that is shown. */
static bool ended_early(const struct outcome *run) {
  return run->verdict == OUTCOME_VIOLATED && run->result->error.kind != SEARCH_NO_ERROR &&
         !run->counted_all;
}

/* Counts the claims that are not listed by name. */
static void add_rest(struct list *list, uint32_t n_claims) {
  if (n_claims > CHECKED_MAX_CLAIMS)
    add_count(list, n_claims - CHECKED_MAX_CLAIMS, "more claim");
}

/* True if the search for the property has decided it, or would have but for the properties of
 * the model that no search checks. */
static bool is_decided(const struct outcome_claim *c) {
  return c->verdict != OUTCOME_INCONCLUSIVE || c->is_complete;
}

/* The parts of a line about properties. */
struct parts {
  bool faults; /* assertions, invariants, the trace and model errors */
  bool ends;   /* deadlocks, and the property of terminal components */
  bool decided_claims, open_claims;
};

/* The parts that the searches have decided. None count if the search ended at an error. */
static struct parts decided_parts(const struct outcome *run) {
  const bool is_whole =
      run->verdict != OUTCOME_INCONCLUSIVE || outcome_gate(run) == SEARCH_VERIFIED;
  struct parts p = {.decided_claims = true};
  if (ended_early(run))
    return (struct parts){0};
  if (run->n_claims == 0)
    return (struct parts){.faults = is_whole || run->faultless != NULL, .ends = is_whole};
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    p.faults |= c->covers && (is_decided(c) || c->faultless != NULL);
    p.ends |= c->name == NULL && is_decided(c);
  }
  return p;
}

static void add_parts(const struct outcome *run, struct parts p, const char *deadlocks,
                      struct list *list) {
  if (p.faults) {
    add_count(list, ts_notes(run->system)->n_asserts, "assertion");
    add_count(list, count_invariants(run->system), "invariant");
  }
  if (p.ends && deadlocks != NULL)
    add_item(list, deadlocks);
  if (p.ends && run->components != NULL)
    add_item(list, run->components);
  if (p.faults && has_trace(run->system))
    add_item(list, "the trace");
  uint32_t named = 0;
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    if (c->name != NULL && !c->is_unsearched &&
        (is_decided(c) ? p.decided_claims : p.open_claims) && named++ < CHECKED_MAX_CLAIMS)
      add_item(list, c->description);
  }
  add_rest(list, named);
  if (p.faults)
    add_item(list, "model errors");
  if (p.faults && ts_notes(run->system)->forbids_overflow)
    add_item(list, "overflow");
}

/* NULL if no search has looked for them. */
static const char *name_of_deadlocks(const struct outcome *run) {
  if (run->ends_are_errors)
    return run->system->has_end_states ? "deadlocks (invalid end states)" : "deadlocks";
  return has_safety_search(run) ? OUTCOME_SAFETY_TITLE : NULL;
}

/* Prints the lines "checked" and "looked for", each if it has an item. */
static void print_checked(const struct outcome *run, FILE *out) {
  const char *deadlocks = name_of_deadlocks(run);
  const struct parts decided = decided_parts(run);
  struct list checked = {out, "checked     ", 0}, open = {out, "looked for  ", 0};
  add_parts(run, decided, deadlocks, &checked);
  end_list(&checked);
  add_parts(run,
            (struct parts){.faults = !decided.faults && (is_covered(run) || ended_early(run)),
                           .ends = !decided.ends,
                           .decided_claims = ended_early(run),
                           .open_claims = true},
            deadlocks, &open);
  if (ended_early(run))
    fputs("; the search ended at this error", out);
  end_list(&open);
}

/* The outcome may be that of a claim, whose search does not look for deadlocks. */
void outcome_print_safety(const struct outcome *run, FILE *out) {
  bool has_deadlocks = run->n_claims == 0 && run->ends_are_errors;
  for (uint32_t i = 0; i < run->n_claims; i++) {
    const struct outcome_claim *c = &run->claim[i];
    has_deadlocks |= c->name == NULL && c->ends_are_errors;
  }
  add_parts(run, (struct parts){.faults = true, .ends = true},
            has_deadlocks ? "deadlocks" : NULL, &(struct list){out, "", 0});
}

static bool is_too_large(const struct claim *claim) {
  return claim->too_large != NULL || product_max_edges(claim) > PRODUCT_EDGES;
}

/* True if the model states a property that no search can check. */
static bool has_uncheckable(const struct outcome *run) {
  for (uint32_t i = 0; i < run->system->n_claims; i++) {
    const struct claim *claim = &run->system->claim[i];
    if (!claim->is_requested && is_too_large(claim) && was_searched(run, claim, true))
      return true;
  }
  return run->system->n_unchecked > 0;
}

static void add_claim(struct list *list, const char *what, const char *name, bool is_oversized,
                      uint32_t *named) {
  if ((*named)++ >= CHECKED_MAX_CLAIMS)
    return;
  begin_item(list);
  if (is_oversized)
    fprintf(list->out, "%s (too large)", what);
  else
    fprintf(list->out, "%s (--claim %s)", what, name);
}

/* Adds the model's claims that were not checked. */
static void add_claims(const struct outcome *run, bool omits_planned, struct list *list) {
  uint32_t named = 0;
  for (uint32_t i = 0; i < run->system->n_claims; i++) {
    const struct claim *claim = &run->system->claim[i];
    if (!claim_is_label(claim) && !was_searched(run, claim, omits_planned))
      add_claim(list, claim->description, claim->name, is_too_large(claim), &named);
  }
  for (uint32_t i = 0; i < ts_notes(run->system)->n_unselected; i++)
    add_claim(list, ts_notes(run->system)->unselected[i], ts_notes(run->system)->unselected[i],
              false, &named);
  add_rest(list, named);
}

bool outcome_skips_deadlocks(const struct outcome *run) {
  return run->system != NULL && run->system->deadlock_is_error && !run->ends_are_errors &&
         run->n_claims > 0 && !has_safety_search(run);
}

/* Adds the model's accept and progress labels, if no search looked at them. */
static void add_labels(const struct outcome *run, struct list *list) {
  bool accepts = false, progresses = false;
  for (uint32_t i = 0; i < run->system->n_claims; i++) {
    const struct claim *claim = &run->system->claim[i];
    accepts |= claim->kind == CLAIM_ACCEPTANCE && was_searched(run, claim, false);
    progresses |= claim->kind == CLAIM_PROGRESS && was_searched(run, claim, false);
  }
  if (ts_notes(run->system)->has_accepting && !accepts)
    add_item(list, "labels 'accept' (--property acceptance)");
  if (ts_notes(run->system)->has_progress && !progresses)
    add_item(list, "labels 'progress' (--property progress)");
}

/* system->unchecked lists properties that the model states but
 * that no search checks. */
void outcome_print_not_checked(const struct outcome *run, const char *label, bool omits_planned,
                               FILE *out) {
  const uint64_t deadlocks = run->result->stats.deadlocks;
  struct list list = {out, label, 0};
  if (!is_covered(run) && !ended_early(run)) {
    add_count(&list, ts_notes(run->system)->n_asserts, "assertion");
    add_count(&list, count_invariants(run->system), "invariant");
    if (has_trace(run->system))
      add_item(&list, "the trace");
    fputs(list.n++ > 0 ? " and " : list.head, out);
    fputs("model errors in states that no claim reaches (--property safety)", out);
  }
  if (!run->ends_are_errors && deadlocks > 0 && !outcome_skips_deadlocks(run)) {
    begin_item(&list);
    fprintf(out, "%s deadlock%s (%s)",
            run->abstracted != NULL ? "possible" : number_count(deadlocks).at,
            run->abstracted != NULL ? "s" : number_plural(deadlocks),
            run->system->has_end_states ? "without --no-deadlock" : "--property deadlock");
  }
  if (outcome_skips_deadlocks(run))
    add_item(&list, "deadlocks (--property safety)");
  add_claims(run, omits_planned, &list);
  add_labels(run, &list);
  for (uint32_t i = 0; i < run->system->n_unchecked; i++)
    add_item(&list, run->system->unchecked[i].text);
  end_list(&list);
  if (has_uncheckable(run) && !run->ignores_unchecked && !ts_has_unchecked_start(run->system) &&
      run->verdict != OUTCOME_VIOLATED)
    fputs(
        "advice      --property safety asks for no more than was checked; --claim none leaves "
        "out formulas and claims\n",
        out);
}

/* Prints both lines, unless there was no search or it answered --queries. */
void outcome_print_checked(const struct outcome *run, FILE *out) {
  if (run->result == NULL || run->system == NULL || run->n_answers > 0)
    return;
  print_checked(run, out);
  outcome_print_not_checked(run, "not checked ", false, out);
  fairness_print(run, "fairness    ", out);
}

void outcome_note_deadlocks(const struct outcome *run, const char *prefix, FILE *out) {
  uint64_t n = 0;
  if (run->verdict != OUTCOME_VERIFIED || run->result == NULL || run->system == NULL ||
      run->n_answers > 0 || run->ends_are_errors)
    return;
  if (outcome_skips_deadlocks(run))
    fprintf(out, "%snote: deadlocks were not checked; add --property safety\n", prefix);
  else if (outcome_deadlocks(run, &n) && n > 0 && run->components == NULL)
    fprintf(out, "%snote: the model %s deadlock; --property deadlock makes that an error\n",
            prefix, run->abstracted != NULL ? "might" : "can");
}

/* The model's claims that the options leave out. */
static void write_unselected(const struct outcome *run, struct json *json) {
  const struct ts_shape *system = run->system;
  json_open_array(json, "unselected", true);
  for (uint32_t i = 0; system != NULL && i < system->n_claims; i++)
    if (!claim_is_label(&system->claim[i]) && !system->claim[i].is_requested &&
        !was_searched(run, &system->claim[i], true))
      json_put_string(json, NULL, system->claim[i].name);
  for (uint32_t i = 0; system != NULL && i < ts_notes(system)->n_unselected; i++)
    json_put_string(json, NULL, ts_notes(system)->unselected[i]);
  json_close_array(json);
}

void outcome_write_not_covered(const struct outcome *run, struct json *json) {
  json_open_array(json, "not_covered", true);
  if (!is_covered(run)) {
    if (ts_notes(run->system)->n_asserts > 0)
      json_put_string(json, NULL, "assertions");
    if (count_invariants(run->system) > 0)
      json_put_string(json, NULL, "invariants");
    if (has_trace(run->system))
      json_put_string(json, NULL, "trace");
    json_put_string(json, NULL, "model errors");
  }
  if (run->n_claims > 0 && !has_safety_search(run))
    json_put_string(json, NULL, "deadlocks");
  json_close_array(json);
  write_unselected(run, json);
}
