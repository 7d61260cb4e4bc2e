/* match.c - decides whether some run prints the log.
 *
 * Failed assertions and invariants are passed over at first. Only if the run that is found has
 * one, a second search looks for a run without any. Every run is confirmed by replaying it in
 * the unreduced model, without the monitor.
 */
#include "cli/conform/conform.h"

#include "report/format/number.h"

#include <string.h>

struct matching {
  struct log_check *c;
  int32_t reached;  /* the highest count in a stored state */
  bool may_be_late; /* a limit may have made count_faultless() too high */
};

static bool wants(void *matching) {
  struct matching *m = matching;
  struct line_position at = runs_position(m->c->runs);
  const bool is_done = log_is_done(m->c, &m->c->runs->reduced, &at);
  m->reached = at.count > m->reached ? at.count : m->reached;
  return is_done;
}

static bool take(void *matching, const struct search_trail *path) {
  log_keep_path(((struct matching *)matching)->c, path);
  return false;
}

static enum exploration_outcome search(struct matching *m, bool stops_at_assertions) {
  m->reached = m->c->furthest = 0;
  cuts_choose(m->c->cuts, (struct line_cursor){.memory = ""});
  return log_search(m->c, log_reader(m->c),
                    (struct runs_query){.restriction.stops_at_assertions = stops_at_assertions,
                                        .is_proof = true,
                                        .wants = wants,
                                        .take = take,
                                        .context = m});
}

/* The most lines that a run without faults prints, after a complete search for one. It may
 * print the last of them within an event that the monitor then rejects, so shorter logs are
 * tried. */
static int32_t count_faultless(struct matching *m) {
  const struct log_check *c = m->c;
  for (int32_t n = m->reached; n < c->furthest; n++) {
    struct log_check shorter = {
        .runs = c->runs, .arena = c->arena, .cuts = c->cuts, .n = n + 1, .longest = c->longest};
    const enum exploration_outcome outcome = search(&(struct matching){.c = &shorter}, true);
    if (outcome == EXPLORATION_COMPLETE)
      return n;
    m->may_be_late = outcome != EXPLORATION_ANSWERED;
  }
  return c->furthest - (c->furthest == c->n && !c->must_end);
}

/* ---- the run ---- */

/* Remarks that the lines up to `count` have been printed by this step. */
static void remark(struct log_check *c, int32_t count, uint32_t step) {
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

/* Replays the run, and notes its last error before it has printed more than `bound` lines: a
 * fault, or the first of some states that violate invariants. Returns the steps up to there. */
static uint32_t follow(struct log_check *c, struct line_position *at, int32_t bound) {
  struct runs *r = c->runs;
  uint32_t failed = 0;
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
    const bool has_fault = r->plain.inside.edge.kind != TS_FINE;
    if (at->count <= bound && (has_fault || (was_safe && violation.kind != NULL))) {
      c->fault = r->plain.inside.edge;
      c->violation = violation;
      if (has_fault)
        c->violation = (struct invariant_failure){0};
      failed = i + 1;
    }
    was_safe = violation.kind == NULL;
    if (!lines_feed(&r->lines, at, text, TS_NONE))
      runs_fail_replay(r);
    remark(c, at->count, i + 1);
    lines_keep_only(&r->lines, at);
  }
  return failed;
}

/* Finds out from which files the run has printed its lines, up to its last position. */
static void trace(struct log_check *c, struct line_position at) {
  c->file_of = cuts_trace(c->cuts, lines_cursor(&c->runs->lines, at), &c->binding);
}

static struct line_position translate(struct log_check *c) {
  const struct search_trail path = runs_trail(&c->path);
  struct line_position at;
  c->run = runs_translate(c->runs, &path, false, c->arena);
  follow(c, &at, c->n);
  return at;
}

static void confirm(struct log_check *c) {
  struct line_position at = translate(c);
  if (!log_is_done(c, &c->runs->plain, &at))
    runs_fail_replay(c->runs);
  remark(c, c->n, c->run.n);
  trace(c, at);
}

/* Appends the event within which the last explained lines are printed, if there is one. True if
 * it prints no other line, and is a model error. */
static bool add_last_event(struct log_check *c, struct line_position from) {
  struct runs *r = c->runs;
  log_is_done(c, &r->plain, &from);
  remark(c, from.count, c->run.n);
  trace(c, from);
  const struct ts_batch *events = runs_list(r, &r->plain, 16 * RUNS_LISTED);
  for (uint32_t i = 0; i < events->n && from.count < c->furthest; i++) {
    struct line_position at = from;
    const bool fits =
        lines_feed(&r->lines, &at, runs_output(r, &r->plain, events->edge[i].event), TS_NONE);
    if (!log_is_furthest(c, lines_cursor(&r->lines, at)))
      continue;
    *ARENA_PUSH(c->arena, &c->run) = events->edge[i].event;
    remark(c, at.count, c->run.n);
    trace(c, at);
    return fits && events->edge[i].kind == TS_MODEL_ERROR;
  }
  return false;
}

/* ---- verdicts ---- */

static void list_binding(const struct log_check *c, uint32_t binding) {
  struct conformance *result = c->result;
  struct arena *arena = c->runs->loaded.arena;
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

static void list_next_lines(const struct log_check *c, const int32_t *next) {
  struct arena *arena = c->runs->loaded.arena;
  struct next_line *all = ARENA_ARRAY(arena, c->n_files, struct next_line);
  for (uint32_t i = 0; i < c->n_files; i++) {
    const struct log_file *file = &c->file[i];
    all[i] = (struct next_line){.log = file->name, .is_explained = next[i] == file->n};
    if (file->n == 0)
      continue;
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

static void conclude(struct log_check *c, enum conform_verdict verdict, struct log_cut cut,
                     const char *message) {
  struct conformance *result = c->result;
  const struct audit_summary *audit = &c->runs->exploration.job.audit;
  result->message =
      arena_printf(c->runs->loaded.arena, "%s%s", message,
                   verdict >= CONFORM_VIOLATED ? audit_summary_caveat(audit) : "");
  result->n_explained = result->n_next = 0;
  for (uint32_t i = 0; i < c->n_files; i++)
    result->n_explained += (uint32_t)cut.next[i];
  if (verdict != CONFORM_YES)
    list_next_lines(c, cut.next);
  list_binding(c, cut.binding);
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
static const char *share(const struct log_check *c, int32_t n) {
  return arena_printf(c->arena, "%s of their %s line%s", number_grouped((uint64_t)n).at,
                      number_grouped((uint64_t)c->n).at, number_plural((uint64_t)c->n));
}

static void conclude_conforms(struct log_check *c) {
  const struct text *shortened = &c->runs->lines.shortened;
  if (has_error(c))
    runs_fail_replay(c->runs);
  if (shortened->length > 0 && !shortened->failed)
    log_warn(c->runs, "note",
             "%s: --ignore also shortens lines that the model prints, such as '%.200s'; what "
             "it removes is not compared",
             c->result->log, shortened->at);
  conclude(c, CONFORM_YES, cut_of_run(c, c->n),
           arena_printf(c->arena, "a run of %s step%s prints %s %s line%s%s",
                        number_grouped(c->run.n).at, number_plural(c->run.n),
                        c->n_files > 1 ? "their" : "its", number_grouped((uint64_t)c->n).at,
                        number_plural((uint64_t)c->n), c->must_end ? " and ends" : ""));
}

/* Cuts the run after the error that keeps it from printing more. */
static void conclude_violated(struct matching *m) {
  struct log_check *c = m->c;
  const int32_t explained = count_faultless(m);
  struct line_position at;
  const uint32_t n_steps = follow(c, &at, explained);
  if (!has_error(c))
    runs_fail_replay(c->runs);
  log_is_done(c, &c->runs->plain, &at);
  trace(c, at);
  c->run.n = n_steps;
  c->remarks.n = remarks_from(&c->remarks, c->run.n + 1);
  const char *lines = explained == c->n ? "the log up to here and ends" : "the log up to here";
  if (c->n_files > 1)
    lines = explained == c->n ? "the logs and ends"
                              : arena_printf(c->arena, "more than %s", share(c, explained));
  const char *error =
      c->violation.kind != NULL
          ? arena_printf(c->arena, "a violation of %s%s", c->violation.kind, c->violation.text)
          : runs_fault_text(c->runs, c->run.ts, &c->fault);
  conclude(c, CONFORM_VIOLATED, cut_of_run(c, explained),
           arena_printf(c->arena, "every run that prints %s has an error, such as %s%s", lines,
                        error, m->may_be_late ? "; a limit left earlier lines undecided" : ""));
}

/* In one file, the line to name is the first that no run without an error has printed. */
static void conclude_limited(const struct matching *m, bool has_fault) {
  struct log_check *c = m->c;
  const struct log_cut cut = cuts_chosen(c->cuts);
  if (has_fault && c->n_files == 1)
    cut.next[0] = m->reached;
  conclude(c, CONFORM_INCONCLUSIVE, cut,
           arena_printf(c->arena, "%s, and no run%s was found that gets past %s",
                        c->runs->limit, has_fault ? " without an error" : "",
                        c->n_files > 1 ? share(c, has_fault ? m->reached : c->furthest)
                                       : "this line"));
}

/* Why no run prints the log, after a complete search. */
static const char *mismatch_text(const struct log_check *c) {
  if (c->furthest == c->n)
    return c->n_files > 1 ? "the model can print the logs, but cannot end after them"
                          : "the model can print the log, but cannot end after this last line";
  if (c->n_files > 1)
    return arena_printf(c->arena, "no run of the model prints more than %s",
                        share(c, c->furthest));
  return c->furthest == 0 ? "no run of the model prints this line first"
                          : "no run of the model prints this line after those before it";
}

/* After a complete search without a run. The verdict comes first, so that it stands if memory
 * runs out. True if the whole log is printed, but within an event that is a model error. */
static bool explain(struct log_check *c) {
  const bool is_mismatch = c->furthest < c->n || c->must_end;
  const struct log_cut cut = cuts_chosen(c->cuts);
  if (!is_mismatch && c->n_files == 1)
    cut.next[0]--;
  if (is_mismatch)
    conclude(c, CONFORM_MISMATCH, cut, mismatch_text(c));
  else
    conclude(c, CONFORM_INCONCLUSIVE, cut,
             arena_printf(c->arena,
                          "%s line is printed only within an atomic sequence that fails or "
                          "never ends",
                          c->n_files > 1 ? "their last" : "this"));
  const bool fails = mismatch_explain(c) && add_last_event(c, translate(c));
  forget_error(c);
  if (is_mismatch && c->furthest == 0 && c->result->n_alternatives == 0 &&
      c->runs->o->value[OPTION_ONLY_LINES].given)
    log_warn(c->runs, "note",
             "%s: --only also selects the model's lines, and may have left none",
             c->result->log);
  return fails && !is_mismatch;
}

void match_log(struct log_check *c) {
  struct matching m = {.c = c};
  enum exploration_outcome outcome = search(&m, false);
  if (outcome == EXPLORATION_ANSWERED)
    confirm(c);
  const bool has_fault = outcome == EXPLORATION_COMPLETE ? explain(c) : has_error(c);
  if (has_fault)
    outcome = search(&m, true);
  if (has_fault && outcome == EXPLORATION_ANSWERED)
    confirm(c);
  if (outcome == EXPLORATION_ANSWERED)
    conclude_conforms(c);
  else if (outcome != EXPLORATION_COMPLETE)
    conclude_limited(&m, has_fault);
  else if (has_fault)
    conclude_violated(&m);
}
