/* hooks.c - what the child processes of `cairn mutate` do beside a check. See campaign.h.
 *
 * A counterexample to one mutant often fits another. It is followed by the names of its
 * statements and validated in the new mutant, like a trail after an edit, so a replay is as
 * good as a search.
 */
#include "cli/mutate/campaign.h"

#include "cli/trail/open_trail.h"
#include "driver/driver.h"
#include "options/errors.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/guard.h"
#include "report/trail/trailfile.h"

#include <stdlib.h>
#include <string.h>

static const double REPLAY_PART = 0.05; /* of a mutant's time */
/* A longer counterexample takes too long to replay, and seldom fits. */
enum { MAX_EVENTS = 1000 };

/* ---- the names of properties ---- */

static void put_line(const char *prefix, const char *text, FILE *out) {
  fputs(prefix, out);
  fail_print_clean(out, text);
  fputc('\n', out);
}

static void put_assertion(struct ts_position at, const char *text, FILE *out) {
  fputs("assertion at ", out);
  fail_print_clean(out, at.file == NULL ? "?" : at.file);
  fprintf(out, ":%u", at.line);
  put_line(": ", text, out);
}

static void put_property(const struct ts_property *p, FILE *out) {
  if (search_property_error(p) == SEARCH_ASSERTION)
    put_assertion(p->position, p->text, out);
  else
    put_line("invariant ", p->text, out);
}

/* `shape` is that of the model or of a product, whose own faults and properties come last. */
static void put_violated(const struct ts_shape *model, const struct ts_shape *shape,
                         const struct search_error *e, FILE *out) {
  const bool is_of_state = e->kind == SEARCH_ASSERTION || e->kind == SEARCH_INVARIANT;
  if (e->kind == SEARCH_DEADLOCK || e->kind == SEARCH_INVALID_END)
    fputs(PROPERTY_DEADLOCKS "\n", out);
  else if (e->kind == SEARCH_ASSERTION && e->in_last_event && e->index < model->n_faults)
    put_assertion(model->fault[e->index].position, model->fault[e->index].message, out);
  else if (is_of_state && !e->in_last_event && e->index < model->n_properties)
    put_property(&model->property[e->index], out);
  else if (shape->product_of == NULL || e->kind == SEARCH_MODEL_ERROR ||
           e->kind == SEARCH_EXCLUSIVE)
    fputs(PROPERTY_MODEL_ERRORS "\n", out);
  else
    put_line("", shape->product_of->description, out);
}

static const struct ts_shape *model_of(const struct outcome *outcome) {
  return outcome->system != NULL ? outcome->system : outcome->shape;
}

static void describe_model(const struct child *, struct driver *d, FILE *const *text) {
  const struct outcome *outcome = driver_result(d)->outcome;
  const struct ts_shape *shape = model_of(outcome);
  FILE *out = text[CHILD_PROPERTIES];
  if (outcome->verdict != OUTCOME_VERIFIED) {
    driver_print(d, text[CHILD_REPORT]);
    return;
  }
  for (uint32_t i = 0; i < shape->n_faults; i++)
    if (shape->fault[i].is_assertion)
      put_assertion(shape->fault[i].position, shape->fault[i].message, out);
  for (uint32_t i = 0; i < shape->n_properties; i++)
    put_property(&shape->property[i], out);
  for (uint32_t i = 0; i < outcome->n_claims; i++)
    if (outcome->claim[i].name != NULL)
      put_line("", outcome->claim[i].description, out);
  if (outcome->ends_are_errors)
    fputs(PROPERTY_DEADLOCKS "\n", out);
}

const struct child_hooks model_hooks = {.describe = describe_model};

/* ---- counterexamples ---- */

static void put_trail(const struct outcome *outcome, FILE *out) {
  const struct claim *claim = outcome->shape->product_of;
  struct trailfile trail = {.model = "mutant",
                            .shape = outcome->shape,
                            .claim = claim == NULL ? NULL : claim->name,
                            .is_generalised = claim != NULL && claim->is_generalised,
                            .fairness = outcome_fairness(outcome),
                            .error = outcome->result->error};
  struct arena *arena = arena_open(outcome->budget, BUDGET_OTHER);
  if (arena == NULL)
    return;
  trail.statements = statements_list(outcome->replayed, &trail.error.trail, arena);
  if (trail.statements.first != NULL)
    trailfile_write(out, &trail);
  arena_close(arena);
}

/* Names the property that only a weak reading violates, if there is one. */
static void put_doubted(const struct outcome *outcome, FILE *out) {
  if (outcome->guess_option != NULL && outcome->result != NULL &&
      outcome->result->error.kind != SEARCH_NO_ERROR) {
    put_violated(model_of(outcome), outcome->shape, &outcome->result->error, out);
    return;
  }
  bool is_doubted = outcome->guess_option != NULL;
  for (uint32_t i = 0; i < outcome->n_claims; i++)
    is_doubted |= outcome->claim[i].guess_option != NULL;
  if (is_doubted)
    fputs("a weak reading of the guesses\n", out);
}

static void describe_mutant(const struct child *child, struct driver *d, FILE *const *text) {
  const struct outcome *outcome = driver_result(d)->outcome;
  if (!child->skips_shortening)
    driver_print(d, text[CHILD_REPORT]);
  if (outcome->verdict == OUTCOME_INCONCLUSIVE)
    put_doubted(outcome, text[CHILD_PROPERTIES]);
  if (outcome->verdict != OUTCOME_VIOLATED)
    return;
  put_violated(model_of(outcome), outcome->shape, &outcome->result->error,
               text[CHILD_PROPERTIES]);
  if (child->wants_trail && outcome->replayed != NULL &&
      outcome->result->error.trail.n_events <= MAX_EVENTS)
    put_trail(outcome, text[CHILD_TRAIL]);
}

/* The latest come first, since neighbouring changes tend to fail alike. */
static bool replay_all(const struct child *child, struct loaded *l, FILE *out) {
  uint32_t n = 0;
  const char *const *invariant = loaded_invariants(l, &n);
  if (!loaded_parse(l, invariant, n) || !loaded_compile(l, false))
    return false;
  for (uint32_t i = 0; i < child->n_hints && !guard_must_stop(); i++) {
    const char *text = child->hint[i];
    struct trailfile trail;
    struct open_trail run;
    if (!trailfile_read(l->arena, diag_open(l->arena),
                        source_make(l->arena, "", text, (uint32_t)strlen(text)), NULL, &trail))
      continue;
    const bool fits = open_trail_follow(&run, l, &trail);
    if (fits)
      put_violated(l->ts->shape, run.ts->shape, &run.file.error, out);
    open_trail_close(&run);
    if (fits)
      return true;
  }
  return false;
}

static bool is_past(void *deadline) {
  return clock_stop_requested() || clock_now() > *(const double *)deadline;
}

/* Any failure leaves the mutant to the search. */
static bool replay(struct child *child, FILE *const *text) {
  struct loaded *l = child->n_hints == 0 ? NULL : calloc(1, sizeof *l);
  if (l == NULL)
    return false;
  struct options o = *child->o;
  volatile bool fits = false;
  jmp_buf on_exhausted;
  o.messages = text[CHILD_MESSAGES];
  o.value[OPTION_COMPILER].number = OPTIONS_NO_COMPILER;
  double deadline = clock_now() + REPLAY_PART * o.value[OPTION_TIME].seconds;
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = is_past, .context = &deadline});
  if (loaded_start(l, &o)) {
    arena_guard_fallback(l->arena, &on_exhausted);
    if (setjmp(on_exhausted) == 0)
      fits = replay_all(child, l, text[CHILD_PROPERTIES]);
  }
  guard_stop_by(outer);
  loaded_close(l);
  free(l);
  if (fits)
    child->head = (struct child_head){.verdict = OUTCOME_VIOLATED, .status = EXIT_VIOLATED};
  return fits;
}

const struct child_hooks mutant_hooks = {.prepare = replay, .describe = describe_mutant};
