/* print.c - the text report of a verification. See print.h. */
#include "driver/output/print.h"

#include "driver/output/screen.h"
#include "driver/refine/refinement.h"

#include "base/source.h"
#include "base/terminal.h"
#include "report/result/asked.h"
#include "report/result/cuts.h"
#include "report/result/expected.h"
#include "report/result/profile.h"
#include "report/result/refined.h"
#include "report/result/vacuous.h"
#include "report/result/weak_memory.h"
#include "report/trail/steps.h"
#include "report/trail/why.h"
#include "ts/fairness.h"
#include "ts/memory.h"
#include "upgrade/old_checkpoint.h"

/* Longer counterexamples are cut in the middle; `cairn trail` shows all of them. */
#define CHECK_STEPS_HEAD 50u
#define CHECK_STEPS_TAIL 100u
/* After a search of this many seconds, the verdict is repeated as the last line. */
#define CHECK_LONG       1.0

/* Says why a violation has no counterexample. */
static void print_no_trail(const struct loaded *l, const struct outcome *outcome, FILE *out) {
  const bool has_error = outcome->result->error.kind != SEARCH_NO_ERROR;
  if (outcome->verdict != OUTCOME_VIOLATED)
    return;
  if (l->config.methods.no_parents && has_error)
    fputs("(no counterexample: --no-parents)\n", out);
  else if (outcome->result->lacks_trail_memory)
    fputs("(no counterexample: it needs more --memory)\n", out);
  else if (outcome->external != NULL && has_error)
    fprintf(out,
            "(no counterexample: embedded C that uses %s cannot be reset for the replay)\n",
            outcome->external);
}

/* Prepares to print the counterexample. False, after a message, if that is not possible. */
static bool open_steps(const struct loaded *l, const struct outcome *outcome,
                       struct steps *steps, FILE *out) {
  const struct search_trail *trail = &outcome->result->error.trail;
  if (outcome->replayed == NULL) {
    print_no_trail(l, outcome, out);
    return false;
  }
  if (!steps_open(steps, outcome->replayed, out, l->budget)) {
    fputs("warning: too little memory is left to show the counterexample\n", l->o->messages);
    return false;
  }
  steps->color = config_color(l->o, out);
  steps->is_unfolded = l->config.output.has_details;
  if (trail->n_events > CHECK_STEPS_HEAD + CHECK_STEPS_TAIL) {
    steps->skip_from = CHECK_STEPS_HEAD + 1;
    steps->skip_to = trail->n_events - CHECK_STEPS_TAIL + 1;
  }
  if (outcome->why != NULL) {
    steps->remarks = outcome->why->observations.numbered;
    steps->unblamed = outcome->why->unblamed;
  }
  steps->n_events = trail->n_events;
  steps->n_cycle = trail->n_cycle;
  steps->grows = outcome->result->error.kind == SEARCH_UNBOUNDED;
  return true;
}

static void print_steps(const struct loaded *l, const struct outcome *outcome,
                        struct steps *steps) {
  if (!steps_replay(steps, &outcome->result->error.trail, l->budget))
    fputs("warning: a limit was reached before all steps were shown\n", l->o->messages);
}

static void print_counterexample(const struct loaded *l, const struct outcome *outcome,
                                 const struct rerun *rerun, FILE *out) {
  struct steps steps;
  if (!open_steps(l, outcome, &steps, out))
    return;
  fputc('\n', out);
  print_steps(l, outcome, &steps);
  why_print(outcome->why, &steps);
  outcome_print_lasso_hint(outcome, steps.number_width + 2, out);
  if (outcome->trail_file != NULL) {
    steps_gap(&steps);
    rerun_print_trail(rerun, out);
  }
  steps_close(&steps, l->budget);
}

void print_only_cause(const struct loaded *l, const struct outcome *outcome, FILE *out) {
  struct steps steps;
  if (outcome->verdict != OUTCOME_VIOLATED || outcome->replayed == NULL ||
      !open_steps(l, outcome, &steps, out))
    return;
  screen_print_cause(outcome, &steps, out);
  steps_close(&steps, l->budget);
}

/* Adds a warning that quotes the source at `position`, or only names the position if the text
 * is unavailable. */
static void add_warning(const struct loaded *l, struct diag *diag, struct ts_position position,
                        const char *text) {
  const struct source *source = source_of_name(l->arena, position.file);
  if (source == NULL || position.line > source->n_lines) {
    diag_warning(diag, (struct span){0}, "%s:%u:%u: %s", position.file, position.line,
                 position.column, text);
    return;
  }
  uint32_t at = source->line[position.line - 1] + position.column - 1;
  diag_warning(diag, (struct span){source, at, at + 1}, "%s", text);
}

static void add_omissions(const struct loaded *l, struct diag *diag) {
  const struct refinement_omissions list = refinement_omissions(l->refinement);
  for (uint32_t i = 0; i < list.n; i++) {
    const char *text = arena_printf(
        l->arena, "a step of the specification is left out, since %s", list.at[i].why);
    if (list.at[i].position.file != NULL)
      add_warning(l, diag, list.at[i].position, text);
    else
      diag_warning(diag, (struct span){0}, "%s", text);
  }
}

/* Warns once per assignment that truncated a value, showing the first such value, which is in
 * the low 32 bits of its nonzero entry in `truncated`. */
static void add_truncations(const struct loaded *l, const struct ts *ts,
                            const struct outcome *outcome, struct diag *diag) {
  const struct ts_shape *shape = outcome->shape;
  const struct ts_code *code = ts_code(ts);
  if (outcome->result->truncated == NULL || !l->config.model.warns_of_truncation)
    return;
  if (code->initial_cuts != NULL)
    code->initial_cuts(ts, outcome->result->truncated);
  for (uint32_t i = 0; i < shape->n_truncations; i++) {
    const uint64_t cut = outcome->result->truncated[i];
    if (cut != 0 && shape->truncation[i].kind <= TS_CUT_FIELD)
      add_warning(l, diag, shape->truncation[i].position,
                  arena_printf(l->arena,
                               "an assigned value was cut to the variable's range: %d, "
                               "and maybe others",
                               (int)(int32_t)cut));
  }
}

/* Warns of atomic sequences that may never end. Such a run has no stored successor, which is
 * not an error. */
static void add_endless(const struct loaded *l, const struct outcome *outcome,
                        struct diag *diag) {
  const struct ts_shape *shape = outcome->shape;
  for (uint32_t i = 0; outcome->result->endless != NULL && i < ts_notes(shape)->n_statements;
       i++)
    if (outcome->result->endless[i] != 0 && ts_notes(shape)->statement[i].position.file != NULL)
      add_warning(l, diag, ts_notes(shape)->statement[i].position,
                  "an atomic sequence may never end here, and lets no other process move");
}

/* Adds a position to the set. False if that had it. */
static bool settle(const struct loaded *l, struct pair_map *set, struct ts_position at) {
  const uint64_t place = (uint64_t)at.line << 32 | at.column;
  const bool is_new = pair_map_find(set, (uintptr_t)at.file, place) == PAIR_MAP_NONE;
  if (is_new)
    pair_map_add(l->arena, set, (uintptr_t)at.file, place, 0);
  return is_new;
}

/* Warns of the marks of fairness none of whose conditions is ever enabled. `complete` is the
 * outcome of a search that has seen all statements, or NULL. */
static void add_idle_marks(const struct loaded *l, const struct outcome *complete,
                           struct diag *diag) {
  const struct ts_fairness *stated = complete == NULL ? NULL : complete->shape->fairness;
  if (stated == NULL || complete->result->reached == NULL)
    return;
  struct pair_map settled = {0}; /* the positions of marks */
  for (uint32_t a = 0; a < complete->shape->n_actions; a++) {
    const struct ts_mover *m = complete->shape->action[a].mover;
    for (uint32_t i = 0; i < m->n_enabled && complete->result->reached[m->statement]; i++)
      settle(l, &settled, stated->condition[m->condition[i]].position);
  }
  for (uint32_t i = 0; i < stated->n_conditions; i++)
    if (settle(l, &settled, stated->condition[i].position))
      add_warning(l, diag, stated->condition[i].position,
                  "this condition of fairness is never enabled");
}

/* Warns if embedded C changed memory that is not part of the state, in any compiled variant of
 * the model. */
static void add_untracked(const struct variants *variants, struct diag *diag) {
  const struct variant *changed = &variants->first;
  while (changed != NULL && !ts_memory_has_changed(changed->loaded->ts))
    changed = changed->next;
  if (changed == NULL)
    return;
  const struct loaded *l = variants->first.loaded;
  const struct ts_memory *memory = changed->loaded->ts->memory;
  const char *name =
      memory->variables == NULL ? "" : arena_printf(l->arena, " (%s)", memory->variables);
  const char *text =
      arena_printf(l->arena,
                   "C memory outside the state changes during the search%s; if a later step "
                   "depends on it, errors may be missed: add it to the state with c_track",
                   name);
  if (memory->position.file != NULL)
    add_warning(l, diag, memory->position, text);
  else
    diag_warning(diag, (struct span){0}, "%s", text);
}

/* If memory runs out, the arena jumps back here. */
void print_warnings(const struct variants *variants, const struct loaded *searched,
                    const struct outcome *outcome, const struct outcome *safety) {
  const struct loaded *l = variants->first.loaded;
  jmp_buf out_of_memory;
  if (setjmp(out_of_memory) == 0) {
    arena_guard(l->arena, &out_of_memory);
    struct diag *diag = diag_open(l->arena);
    if (l->config.model.trusts_c_memory)
      add_untracked(variants, diag); /* first, since the next repeats the initial values */
    add_truncations(l, searched->ts, outcome, diag);
    add_endless(l, outcome, diag);
    add_idle_marks(l, safety, diag);
    if (l->refinement != NULL)
      add_omissions(l, diag);
    old_checkpoint_warn(l->model, diag);
    loaded_print_diag(l, diag);
  } else {
    fputs("warning: no memory was left to show the warnings of this run\n", l->o->messages);
  }
  arena_guard(l->arena, NULL);
}

static void print_verdict(const struct loaded *l, const struct outcome *outcome, FILE *out) {
  outcome_print_answers(outcome, out);
  if (outcome->n_answers == 0 || outcome->result == NULL) {
    asked_print_with_verdict(outcome, ASKED_FULL, config_color(l->o, out), out);
  } else if (outcome->n_claims > 0) {
    outcome_print_word(outcome->claim->verdict, out, config_color(l->o, out));
    fprintf(out, "%s\n", outcome->claim->sentence);
  }
}

static void print_stats(const struct outcome *whole, bool all, FILE *out) {
  const struct outcome run = all ? *whole : outcome_for_stats(whole);
  if (whole->unfinished != NULL && !all) {
    const struct claim *claim = run.shape->product_of;
    fprintf(out, "unfinished  %s\n", claim == NULL ? OUTCOME_SAFETY_TITLE : claim->description);
  }
  outcome_print_stats(&run, all, out);
}

/* The reasons why the verdict is vacuous are among the messages. */
static void print_quietly(const struct loaded *l, const struct outcome *outcome, FILE *out) {
  print_verdict(l, outcome, out);
  vacuous_print(outcome, "warning: ", false, l->o->messages);
  if (outcome->n_claims > 1)
    outcome_print_properties(outcome, out, config_color(l->o, out));
  if (!l->config.properties.no_deadlock)
    outcome_note_deadlocks(outcome, "", l->o->messages);
}

/* A file is read from its top, so the answers and the verdict come first. It is repeated as the
 * last line after long output or a long search. The reasons why it is vacuous stand next to it.
 */
static void print_in_full(const struct loaded *l, const struct outcome *outcome,
                          const struct rerun *rerun, FILE *out) {
  const bool all = l->config.output.has_stats, color = config_color(l->o, out);
  const bool is_whole = all || l->config.output.has_details;
  print_verdict(l, outcome, out);
  vacuous_print(outcome, "", color, out);
  cuts_print(outcome, "", out);
  if (outcome->result == NULL)
    return;
  print_counterexample(l, outcome, rerun, out);
  fputc('\n', out);
  print_stats(outcome, all, out);
  outcome_print_checked(outcome, out);
  refined_print(outcome, out);
  weak_memory_print(outcome_weak_memory(outcome), out);
  weak_memory_print_plain(outcome, out);
  outcome_print_answer_notes(outcome, out);
  const bool has_unreached = outcome_print_unreached(
      outcome, is_whole ? OUTCOME_ALL_UNREACHED : OUTCOME_MANY_UNREACHED, out);
  if (outcome->n_claims > 1) {
    fputc('\n', out);
    outcome_print_properties(outcome, out, color);
    outcome_print_totals(outcome, out);
  }
  outcome_print_witnesses(outcome, "\n", out);
  if (rerun != NULL)
    weak_memory_print_question(outcome, rerun->check_command, out);
  const bool is_long = is_whole || has_unreached || outcome->replayed != NULL ||
                       outcome->totals.search_seconds >= CHECK_LONG;
  if (is_long && (outcome->n_answers == 0 || outcome->verdict == OUTCOME_VIOLATED)) {
    fputc('\n', out);
    vacuous_print(outcome, "", color, out);
    cuts_print(outcome, "", out);
    outcome_print_verdict(outcome, out, color);
  }
}

/* A terminal keeps the last lines in view, so whatever may be long comes before the verdict. */
static void print_for_terminal(const struct loaded *l, const struct outcome *outcome,
                               const struct rerun *rerun, FILE *out) {
  struct steps steps;
  if (outcome->profile.is_requested)
    profile_print(outcome, out);
  weak_memory_print(outcome_weak_memory(outcome), out);
  const bool has_steps = open_steps(l, outcome, &steps, out);
  if (has_steps) {
    steps.omits_last_fault = outcome->result->error.in_last_event;
    print_steps(l, outcome, &steps);
    why_print_state(outcome->why, &steps);
  }
  if (has_steps || outcome->profile.is_requested || outcome_weak_memory(outcome) != NULL)
    fputc('\n', out);
  screen_print(l, outcome, rerun, has_steps ? &steps : NULL, out);
  if (has_steps)
    steps_close(&steps, l->budget);
}

/* The terminal of mpirun has no width. */
static bool ends_in_screen(const struct loaded *l, const struct outcome *outcome,
                           const struct rerun *rerun, FILE *out) {
  const struct config *config = &l->config;
  return terminal_columns(out) > 0 && !config->output.is_quiet && !config->output.has_stats &&
         !config->output.has_details && rerun != NULL && outcome->result != NULL &&
         outcome->system != NULL && outcome->n_answers == 0;
}

void print_report(const struct loaded *l, const struct outcome *outcome,
                  const struct rerun *rerun, FILE *out) {
  if (ends_in_screen(l, outcome, rerun, out)) {
    print_for_terminal(l, outcome, rerun, out);
    return;
  }
  if (l->config.output.is_quiet)
    print_quietly(l, outcome, out);
  else
    print_in_full(l, outcome, rerun, out);
  expected_print(outcome, config_color(l->o, out), out);
}
