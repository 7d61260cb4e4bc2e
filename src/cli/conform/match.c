/* match.c - decides whether some run prints the log.
 *
 * Failed assertions are passed over at first. Only if the run that is found has one, a second
 * search looks for a run without any. Every run is confirmed by replaying it in the unreduced
 * model, without the monitor.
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

static enum runs_outcome search(struct matching *m, bool stops_at_assertions) {
  m->reached = m->c->furthest = 0;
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
    struct log_check shorter = {c->runs, c->arena, c->spool, n + 1, .longest = c->longest};
    const enum runs_outcome outcome = search(&(struct matching){.c = &shorter}, true);
    if (outcome == RUNS_COMPLETE)
      return n;
    m->may_be_late = outcome != RUNS_ANSWERED;
  }
  return c->furthest - (c->furthest == c->n && !c->must_end);
}

/* ---- the run ---- */

/* Remarks that the lines up to `count` have been printed by this step. */
static void remark(struct log_check *c, int32_t count, uint32_t step) {
  for (int32_t i = (int32_t)c->remarks.n; i < count; i++)
    *ARENA_PUSH(c->arena, &c->remarks) = (struct remark){.step = step};
}

/* Replays the run, and notes its last fault before it has printed more than `bound` lines.
 * Returns the number of that step, or 0. */
static uint32_t follow(struct log_check *c, struct line_position *at, int32_t bound) {
  struct runs *r = c->runs;
  uint32_t failed = 0;
  *at = (struct line_position){0};
  c->fault.kind = TS_FINE;
  c->remarks.n = 0;
  lines_begin(&r->lines, log_reader(c));
  runs_begin(r, &r->plain, c->run.ts);
  for (uint32_t i = 0; i < c->run.n; i++) {
    const char *text = runs_output(r, &r->plain, c->run.at[i]);
    if (r->plain.inside.edge.kind != TS_FINE && at->count <= bound) {
      c->fault = r->plain.inside.edge;
      failed = i + 1;
    }
    if (!lines_feed(&r->lines, at, text, TS_NONE))
      runs_fail_replay(r);
    remark(c, at->count, i + 1);
    lines_keep_only(&r->lines, at);
    runs_advance(&r->plain);
  }
  return failed;
}

static struct line_position translate(struct log_check *c) {
  const struct search_trail path = runs_trail(&c->path);
  struct line_position at;
  c->run = runs_translate(c->runs, &path, c->arena);
  follow(c, &at, c->n);
  return at;
}

static void confirm(struct log_check *c) {
  struct line_position at = translate(c);
  if (!log_is_done(c, &c->runs->plain, &at))
    runs_fail_replay(c->runs);
  remark(c, c->n, c->run.n);
}

/* Appends the event within which the last explained lines are printed, if there is one. True if
 * it prints no other line, and is a model error. */
static bool add_last_event(struct log_check *c, struct line_position from) {
  struct runs *r = c->runs;
  log_is_done(c, &r->plain, &from);
  remark(c, from.count, c->run.n);
  const struct ts_batch *events = runs_list(r, &r->plain, 16 * RUNS_LISTED);
  for (uint32_t i = 0; i < events->n && from.count < c->furthest; i++) {
    struct line_position at = from;
    const bool fits =
        lines_feed(&r->lines, &at, runs_output(r, &r->plain, events->edge[i].event), TS_NONE);
    if (at.count < c->furthest)
      continue;
    *ARENA_PUSH(c->arena, &c->run) = events->edge[i].event;
    remark(c, at.count, c->run.n);
    return fits && events->edge[i].kind == TS_MODEL_ERROR;
  }
  return false;
}

/* ---- verdicts ---- */

static void conclude(struct log_check *c, enum conform_verdict verdict, int32_t explained,
                     const char *message) {
  struct conformance *result = c->result;
  struct arena *arena = c->runs->loaded.arena;
  const int32_t i = explained < c->n ? explained : c->n - 1;
  result->message =
      arena_printf(arena, "%s%s", message,
                   verdict >= CONFORM_VIOLATED ? audit_summary_caveat(&c->runs->audit) : "");
  result->n_explained = (uint32_t)explained;
  if (verdict != CONFORM_YES) {
    result->text = log_printable(c, i, arena);
    result->line = spool_get(c->spool, i).number;
  }
  result->verdict = verdict;
  if (verdict != CONFORM_VIOLATED)
    c->fault.kind = TS_FINE;
}

/* Cuts the run after the fault that keeps it from printing more. */
static void conclude_violated(struct matching *m) {
  struct log_check *c = m->c;
  const int32_t explained = count_faultless(m);
  struct line_position at;
  c->run.n = follow(c, &at, explained);
  if (c->run.n == 0)
    runs_fail_replay(c->runs);
  c->remarks.n = remarks_from(&c->remarks, c->run.n + 1);
  conclude(c, CONFORM_VIOLATED, explained,
           arena_printf(c->arena,
                        "every run that prints the log up to here%s has an error, such as %s%s",
                        explained == c->n ? " and ends" : "",
                        runs_fault_text(c->runs, c->run.ts, &c->fault),
                        m->may_be_late ? "; a limit left earlier lines undecided" : ""));
}

/* After a complete search without a run. The verdict comes first, so that it stands if memory
 * runs out. True if the whole log is printed, but within an event that is a model error. */
static bool explain(struct log_check *c) {
  const bool is_all = c->furthest == c->n, is_mismatch = !is_all || c->must_end;
  conclude(c, is_mismatch ? CONFORM_MISMATCH : CONFORM_INCONCLUSIVE, c->furthest - !is_mismatch,
           !is_mismatch
               ? "this line is printed only within an atomic sequence that fails or never ends"
           : is_all ? "the model can print the log, but cannot end after this last line"
           : c->furthest == 0 ? "no run of the model prints this line first"
                              : "no run of the model prints this line after those before it");
  const bool fails = mismatch_explain(c) && add_last_event(c, translate(c));
  c->fault.kind = TS_FINE;
  return fails && !is_mismatch;
}

void match_log(struct log_check *c) {
  struct matching m = {.c = c};
  enum runs_outcome outcome = search(&m, false);
  if (outcome == RUNS_ANSWERED)
    confirm(c);
  const bool has_fault = outcome == RUNS_COMPLETE ? explain(c) : c->fault.kind != TS_FINE;
  if (has_fault && (outcome = search(&m, true)) == RUNS_ANSWERED)
    confirm(c);
  if (outcome == RUNS_ANSWERED) {
    if (c->fault.kind != TS_FINE)
      runs_fail_replay(c->runs);
    conclude(c, CONFORM_YES, c->n,
             arena_printf(c->arena, "a run of %s step%s prints its %s line%s%s",
                          number_grouped(c->run.n).at, number_plural(c->run.n),
                          number_grouped((uint64_t)c->n).at, number_plural((uint64_t)c->n),
                          c->must_end ? " and ends" : ""));
  } else if (outcome != RUNS_COMPLETE) {
    conclude(c, CONFORM_INCONCLUSIVE, has_fault ? m.reached : c->furthest,
             arena_printf(c->arena, "%s, and no run%s was found that gets past this line",
                          c->runs->limit, has_fault ? " without an error" : ""));
  } else if (has_fault) {
    conclude_violated(&m);
  }
}
