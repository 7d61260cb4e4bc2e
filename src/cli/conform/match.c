/* match.c - decides whether some run prints the log.
 *
 * A first search passes over *errors*, that is, failed assertions and invariants. Only if the
 * run that it finds has one, a second search looks for a run without any:
 *
 *   first search            second search   verdict
 *   a run without errors                    conforms
 *   no run                                  mismatch
 *   a run with an error     a run           conforms
 *   a run with an error     no run          violated
 *
 * A limit in either search makes the verdict inconclusive. Every run is confirmed by replaying
 * it in the unreduced model, without the monitor.
 */
#include "cli/conform/conform.h"

#include "report/format/number.h"

#include <string.h>

enum { MANY_LISTED = 16 * RUNS_LISTED }; /* paths of an action, for add_last_event() */

/* ---- searching ---- */

struct matching {
  struct log_check *check;
  /* The most lines printed up to a stored state. check->furthest may be higher: it includes the
   * lines of events that the monitor has then rejected. */
  int32_t stored_lines;
  bool may_be_late; /* a limit may have made count_faultless() too high */
};

enum which_runs { ALL_RUNS, RUNS_WITHOUT_ERRORS };

/* The query's `wants`. */
static bool has_printed_log(void *matching) {
  struct matching *m = matching;
  struct runs *r = m->check->runs;
  struct line_position at = runs_position(r);
  const bool is_done = log_is_done(m->check, &r->reduced, &at);
  m->stored_lines = MAX_OF(m->stored_lines, at.count);
  return is_done;
}

/* The query's `take`: the first path ends the search. */
static bool keep_path(void *matching, const struct search_trail *path) {
  const struct matching *m = matching;
  log_keep_path(m->check, path);
  return false;
}

/* EXPLORATION_ANSWERED: check->path prints the log. EXPLORATION_COMPLETE: no such run does. */
static enum exploration_outcome search(struct matching *m, enum which_runs which) {
  struct log_check *c = m->check;
  const struct runs_query query = {.restriction.stops_at_assertions =
                                       which == RUNS_WITHOUT_ERRORS,
                                   .is_proof = true,
                                   .wants = has_printed_log,
                                   .take = keep_path,
                                   .context = m};
  m->stored_lines = 0;
  c->furthest = 0;
  cuts_choose(c->cuts, (struct line_cursor){.memory = ""});
  return log_search(c, log_reader(c), query);
}

/* Searches for a run without errors that prints the first n lines of the log. */
static enum exploration_outcome search_beginning(const struct log_check *c, int32_t n) {
  struct log_check shorter = {
      .runs = c->runs, .arena = c->arena, .cuts = c->cuts, .n = n, .longest = c->longest};
  struct matching m = {.check = &shorter};
  return search(&m, RUNS_WITHOUT_ERRORS);
}

/* The most lines that a run without errors prints, after a complete search for one. That is
 * between m->stored_lines and c->furthest, so each length in between is tried. */
static int32_t count_faultless(struct matching *m) {
  const struct log_check *c = m->check;
  for (int32_t n = m->stored_lines; n < c->furthest; n++) {
    const enum exploration_outcome outcome = search_beginning(c, n + 1);
    if (outcome == EXPLORATION_COMPLETE)
      return n;
    m->may_be_late = outcome != EXPLORATION_ANSWERED;
  }
  /* The search has shown that no such run prints all lines, unless it also had to end. */
  if (c->furthest == c->n && !c->must_end)
    return c->n - 1;
  return c->furthest;
}

/* ---- the run ---- */

/* Records this step as the one that prints the lines up to `count` that have no step yet. */
static void attribute_lines(struct log_check *c, int32_t count, uint32_t step) {
  for (int32_t i = (int32_t)c->remarks.n; i < count; i++)
    *ARENA_PUSH(c->arena, &c->remarks) = (struct remark){.step = step};
}

static bool has_error(const struct log_check *c) {
  return c->fault.kind != TS_FINE || c->violation.kind != NULL;
}

static void forget_error(struct log_check *c) {
  c->fault.kind = TS_FINE;
  c->violation = (struct invariant_failure){0};
}

static struct invariant_failure test_invariants(const struct runs *r) {
  return invariants_test(&r->invariants, r->plain.ts, r->plain.state, r->plain.length);
}

/* Records the error of the step that runs->plain has just taken: its fault, or else this
 * violation in its successor. */
static void note_error(struct log_check *c, struct invariant_failure violation) {
  forget_error(c);
  c->fault = c->runs->plain.inside.edge;
  if (c->fault.kind == TS_FINE)
    c->violation = violation;
}

/* Replays c->run, and sets *at to the monitor's position at its end. Records the last error in
 * a step that begins after at most `max_lines` lines. Of consecutive states that violate
 * invariants, only the first counts. Returns the number of steps up to that error, or 0. */
static uint32_t replay_run(struct log_check *c, struct line_position *at, int32_t max_lines) {
  struct runs *r = c->runs;
  uint32_t steps_to_error = 0;
  *at = (struct line_position){0};
  forget_error(c);
  c->remarks.n = 0;
  cuts_record(c->cuts, true);
  lines_begin(&r->lines, log_reader(c));
  runs_begin(r, &r->plain, c->run.ts);
  c->violation = test_invariants(r);
  bool was_safe = c->violation.kind == NULL;
  for (uint32_t i = 0; i < c->run.n; i++) {
    const char *text = runs_output(r, &r->plain, c->run.at[i]);
    runs_advance(&r->plain);
    const struct invariant_failure violation = test_invariants(r);
    const bool is_safe = violation.kind == NULL;
    const bool has_fault = r->plain.inside.edge.kind != TS_FINE;
    if (at->count <= max_lines && (has_fault || (was_safe && !is_safe))) {
      note_error(c, violation);
      steps_to_error = i + 1;
    }
    was_safe = is_safe;
    if (!lines_feed(&r->lines, at, text, TS_NONE))
      runs_fail_replay(r);
    attribute_lines(c, at->count, i + 1);
    lines_keep_only(&r->lines, at);
  }
  return steps_to_error;
}

/* Finds out from which files the run has printed its lines, up to its last position. */
static void assign_files(struct log_check *c, struct line_position at) {
  c->file_of = cuts_trace(c->cuts, lines_cursor(&c->runs->lines, at), &c->binding);
}

/* Makes c->run the path of the search in the unreduced model, and replays it. Returns the
 * position at its end. */
static struct line_position translate_path(struct log_check *c) {
  const struct search_trail path = runs_trail(&c->path);
  struct line_position at;
  c->run = runs_translate(c->runs, &path, false, c->arena);
  replay_run(c, &at, c->n);
  return at;
}

/* Checks that the path of a successful search prints the whole log. */
static void confirm_path(struct log_check *c) {
  struct line_position at = translate_path(c);
  if (!log_is_done(c, &c->runs->plain, &at))
    runs_fail_replay(c->runs);
  attribute_lines(c, c->n, c->run.n);
  assign_files(c, at);
}

/* The run of a mismatch ends in a stored state, at position `from`. If further lines of the log
 * are explained, they are printed within one more event, which this appends. True if that event
 * prints no other line, and is a model error. */
static bool add_last_event(struct log_check *c, struct line_position from) {
  struct runs *r = c->runs;
  (void)log_is_done(c, &r->plain, &from); /* ends an unfinished line */
  attribute_lines(c, from.count, c->run.n);
  assign_files(c, from);
  const struct ts_batch *events = runs_list(r, &r->plain, MANY_LISTED);
  for (uint32_t i = 0; i < events->n && from.count < c->furthest; i++) {
    struct line_position at = from;
    const bool fits =
        lines_feed(&r->lines, &at, runs_output(r, &r->plain, events->edge[i].event), TS_NONE);
    if (!log_is_furthest(c, lines_cursor(&r->lines, at)))
      continue;
    *ARENA_PUSH(c->arena, &c->run) = events->edge[i].event;
    attribute_lines(c, at.count, c->run.n);
    assign_files(c, at);
    return fits && events->edge[i].kind == TS_MODEL_ERROR;
  }
  return false;
}

/* ---- verdicts ---- */

static void list_binding(const struct log_check *c, uint32_t binding, struct arena *arena) {
  struct conformance *result = c->result;
  const uint32_t n = bindings_count(c->bindings);
  result->n_bound = 0;
  result->bound = ARENA_ARRAY(arena, n + 1, struct bound_match);
  for (uint32_t i = 0; i < n; i++) {
    const char *number = bindings_number(c->bindings, binding, i);
    if (number == NULL)
      continue;
    result->bound[result->n_bound] =
        (struct bound_match){.text = lines_printable(arena, bindings_text(c->bindings, i)),
                             .number = lines_printable(arena, number)};
    result->n_bound++;
  }
}

static void list_next_lines(const struct log_check *c, const int32_t *next,
                            struct arena *arena) {
  struct next_line *all = ARENA_ARRAY(arena, c->n_files, struct next_line);
  for (uint32_t i = 0; i < c->n_files; i++) {
    const struct log_file *file = &c->file[i];
    all[i] = (struct next_line){.log = file->name, .is_explained = next[i] == file->n};
    if (file->n == 0)
      continue;
    all[i].previous = next[i] == 0 ? 0 : spool_get(file->spool, next[i] - 1).number;
    const struct log_line line =
        spool_get(file->spool, next[i] < file->n ? next[i] : file->n - 1);
    all[i].number = line.number;
    all[i].text = lines_printable(arena, line.original);
    all[i].compared =
        lines_printable(arena, bindings_expand(c->bindings, BINDING_EMPTY, line.text, NULL));
  }
  c->result->next = all;
  c->result->n_next = c->n_files;
}

/* Fills in the result. `cut` says how many lines of each file are explained. The texts of
 * a verdict that is not shown last only as long as the check. */
static void conclude(struct log_check *c, enum conform_verdict verdict, struct log_cut cut,
                     const char *message) {
  struct conformance *result = c->result;
  const struct audit_summary *audit = exploration_audit(&c->runs->exploration);
  const bool is_negative = verdict != CONFORM_YES && verdict != CONFORM_INCONCLUSIVE;
  struct arena *arena = verdict >= c->least_shown ? c->runs->loaded.arena : c->arena;
  result->message =
      arena_printf(arena, "%s%s", message, is_negative ? audit_summary_caveat(audit) : "");
  result->n_explained = 0;
  result->n_next = 0;
  for (uint32_t i = 0; i < c->n_files; i++)
    result->n_explained += (uint32_t)cut.next[i];
  if (verdict != CONFORM_YES)
    list_next_lines(c, cut.next, arena);
  list_binding(c, cut.binding, arena);
  result->verdict = verdict;
  if (verdict != CONFORM_VIOLATED)
    forget_error(c);
}

/* The cut after the first n lines that the run prints. */
static struct log_cut cut_of_run(const struct log_check *c, int32_t n) {
  const struct log_cut cut = {.binding = c->binding,
                              .next = ARENA_ARRAY(c->arena, c->n_files, int32_t)};
  for (int32_t i = 0; i < n; i++)
    cut.next[c->file_of[i]]++;
  return cut;
}

/* "4 of their 6 lines" */
static const char *share_text(const struct log_check *c, int32_t n) {
  return arena_printf(c->arena, "%s of their %s line%s", number_grouped((uint64_t)n).at,
                      number_grouped((uint64_t)c->n).at, number_plural((uint64_t)c->n));
}

static void conclude_conforms(struct log_check *c) {
  const struct text *shortened = &c->runs->lines.shortened;
  if (has_error(c))
    runs_fail_replay(c->runs);
  if (shortened->length > 0 && !shortened->failed)
    c->shortened = arena_text(c->arena, shortened->at, shortened->length);
  conclude(c, CONFORM_YES, cut_of_run(c, c->n),
           arena_printf(c->arena, "a run of %s step%s prints %s %s line%s%s",
                        number_grouped(c->run.n).at, number_plural(c->run.n),
                        c->n_files > 1 ? "their" : "its", number_grouped((uint64_t)c->n).at,
                        number_plural((uint64_t)c->n), c->must_end ? " and ends" : ""));
}

/* What no run prints without an error, if one prints n lines. */
static const char *explained_text(const struct log_check *c, int32_t n) {
  if (c->n_files == 1)
    return n == c->n ? "the log up to here and ends" : "the log up to here";
  if (n == c->n)
    return "the logs and ends";
  return arena_printf(c->arena, "more than %s", share_text(c, n));
}

static const char *error_text(const struct log_check *c) {
  if (c->violation.kind == NULL)
    return runs_fault_text(c->runs, c->run.ts, &c->fault);
  return arena_printf(c->arena, "a violation of %s%s", c->violation.kind, c->violation.text);
}

/* Cuts the run after the error that keeps it from printing more. */
static void conclude_violated(struct matching *m) {
  struct log_check *c = m->check;
  const int32_t explained = count_faultless(m);
  struct line_position at;
  const uint32_t n_steps = replay_run(c, &at, explained);
  if (!has_error(c))
    runs_fail_replay(c->runs);
  (void)log_is_done(c, &c->runs->plain, &at); /* ends an unfinished line */
  assign_files(c, at);
  c->run.n = n_steps;
  c->remarks.n = remarks_from(&c->remarks, c->run.n + 1);
  const char *lines = explained_text(c, explained);
  const char *error = error_text(c);
  conclude(c, CONFORM_VIOLATED, cut_of_run(c, explained),
           arena_printf(c->arena, "every run that prints %s has an error, such as %s%s", lines,
                        error, m->may_be_late ? "; a limit left earlier lines undecided" : ""));
}

/* After a search for these runs that a limit has ended. In one file, the line to name is the
 * first that none of them has printed. */
static void conclude_limited(const struct matching *m, enum which_runs which) {
  struct log_check *c = m->check;
  const bool avoids_errors = which == RUNS_WITHOUT_ERRORS;
  const int32_t n_printed = avoids_errors ? m->stored_lines : c->furthest;
  const struct log_cut cut = cuts_chosen(c->cuts);
  if (avoids_errors && c->n_files == 1)
    cut.next[0] = n_printed;
  conclude(c, CONFORM_INCONCLUSIVE, cut,
           arena_printf(c->arena, "%s, and no run%s was found that gets past %s",
                        c->runs->limit, avoids_errors ? " without an error" : "",
                        c->n_files > 1 ? share_text(c, n_printed) : "this line"));
}

/* Why no run prints the log, after a complete search. */
static const char *mismatch_text(const struct log_check *c) {
  if (c->furthest == c->n)
    return c->n_files > 1 ? "the model can print the logs, but cannot end after them"
                          : "the model can print the log, but cannot end after this last line";
  if (c->n_files > 1)
    return arena_printf(c->arena, "no run of the model prints more than %s",
                        share_text(c, c->furthest));
  return c->furthest == 0 ? "no run of the model prints this line first"
                          : "no run of the model prints this line after those before it";
}

/* Looks for the alternatives and obstacles, and for the run to show. The verdict must be set
 * first, so that it stands if memory runs out. True if that run ends in a model error. */
static bool explain(struct log_check *c) {
  const bool ends_in_error = mismatch_explain(c) && add_last_event(c, translate_path(c));
  forget_error(c);
  return ends_in_error;
}

static void conclude_mismatch(struct log_check *c) {
  const struct log_cut cut = cuts_chosen(c->cuts);
  conclude(c, CONFORM_MISMATCH, cut, mismatch_text(c));
  if (c->least_shown <= CONFORM_MISMATCH && !c->skips_explanation)
    (void)explain(c);
}

/* The monitor has read the whole log, but no event that prints its last line has a successor.
 */
static void conclude_unfinished(struct log_check *c) {
  const struct log_cut cut = cuts_chosen(c->cuts);
  if (c->n_files == 1)
    cut.next[0]--;
  conclude(c, CONFORM_INCONCLUSIVE, cut,
           arena_printf(c->arena,
                        "%s line is printed only within an atomic sequence that fails or "
                        "never ends",
                        c->n_files > 1 ? "their last" : "this"));
}

/* ---- the two searches ---- */

/* The second search: c->run prints the log, but has an error. */
static void match_without_errors(struct matching *m) {
  const enum exploration_outcome outcome = search(m, RUNS_WITHOUT_ERRORS);
  if (outcome == EXPLORATION_ANSWERED) {
    confirm_path(m->check);
    conclude_conforms(m->check);
  } else if (outcome == EXPLORATION_COMPLETE) {
    conclude_violated(m);
  } else {
    conclude_limited(m, RUNS_WITHOUT_ERRORS);
  }
}

void match_log(struct log_check *c) {
  struct matching m = {.check = c};
  const enum exploration_outcome outcome = search(&m, ALL_RUNS);
  if (outcome == EXPLORATION_ANSWERED) {
    confirm_path(c);
    if (has_error(c))
      match_without_errors(&m);
    else
      conclude_conforms(c);
  } else if (outcome != EXPLORATION_COMPLETE) {
    conclude_limited(&m, ALL_RUNS);
  } else if (c->furthest < c->n || c->must_end) {
    conclude_mismatch(c);
  } else {
    conclude_unfinished(c);
    if (explain(c))
      match_without_errors(&m);
  }
}
