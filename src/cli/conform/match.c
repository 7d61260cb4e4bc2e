/* match.c - decides whether some run prints the log.
 *
 * A best-first search that prefers states further into the log often finds such a run without
 * seeing the other states. If it grows large, the sweep-line takes over, which visits all
 * states that fit a beginning of the log, and keeps only those of the current line.
 *
 * Failed assertions are passed over at first. Only if the run that is found has one, a second
 * search looks for a run without any. Every run is confirmed by replaying it in the unreduced
 * model, without the monitor.
 */
#include "cli/conform/conform.h"

#include "report/format/number.h"

#include <string.h>

enum {
  BEST_FIRST_BYTES = 32 << 20,
  NODE_BYTES = 64 /* that a best-first search needs beside each state */
};

struct matching {
  struct log_check *c;
  int32_t reached; /* the highest count in a stored state */
};

/* True if a run that has come to the view's state has printed the whole log. An unfinished line
 * counts if the log ends within a line too, or if nothing can follow it. */
static bool is_done(struct log_check *c, struct runs_view *v, struct line_position at) {
  if (at.count + (at.partial != 0) < c->n)
    return false;
  const char *rest = lines_unfinished(&c->runs->lines, at), *last = log_text(c, at.count);
  if (rest == NULL || last == NULL ? rest != last : strcmp(rest, last) != 0)
    return false;
  const bool is_printed = last == NULL || c->source->was_unfinished;
  const bool has_stopped = (c->must_end || !is_printed) && !runs_fire_all(v, NULL);
  if (!is_printed && !has_stopped)
    return false;
  c->furthest = c->n;
  return !c->must_end || (has_stopped && ts_is_valid_end(v->ts, v->state, v->length));
}

static bool wants(void *matching) {
  struct matching *m = matching;
  const struct line_position at = runs_position(m->c->runs);
  m->reached = at.count > m->reached ? at.count : m->reached;
  return is_done(m->c, &m->c->runs->reduced, at);
}

static bool take(void *matching, const struct search_trail *path) {
  struct log_check *c = ((struct matching *)matching)->c;
  c->path.n = 0;
  runs_append(&c->path, path, c->arena);
  return false;
}

static enum runs_outcome search(struct matching *m, bool stops_at_assertions) {
  struct log_check *c = m->c;
  struct runs *r = c->runs;
  struct runs_query query = {&r->reduced,
                             {.stops_at_assertions = stops_at_assertions},
                             c->order = RUNS_FURTHEST,
                             BEST_FIRST_BYTES / (ts_stride(r->model->shape) + NODE_BYTES),
                             true,
                             wants,
                             take,
                             m};
  m->reached = 0;
  lines_begin(&r->lines, log_reader(c));
  const enum runs_outcome outcome = runs_search(r, &query);
  if (outcome != RUNS_TOO_LARGE)
    return outcome;
  query.order = c->order = RUNS_SWEEP;
  query.max_states = 0;
  lines_begin(&r->lines, log_reader(c));
  return runs_search(r, &query);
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
    runs_advance(&r->plain);
  }
  return failed;
}

static struct line_position translate(struct log_check *c) {
  const struct search_trail path = runs_trail(&c->path);
  struct line_position at;
  lines_begin(&c->runs->lines, log_reader(c));
  c->run = runs_translate(c->runs, &path, c->arena);
  follow(c, &at, c->n);
  return at;
}

static void confirm(struct log_check *c) {
  if (!is_done(c, &c->runs->plain, translate(c)))
    runs_fail_replay(c->runs);
  remark(c, c->n, c->run.n);
}

/* Appends the event within which the last explained lines are printed, if there is one. True if
 * it prints no other line, and is a model error. */
static bool add_last_event(struct log_check *c, struct line_position from) {
  struct runs *r = c->runs;
  const struct ts_batch *events = runs_list(r, &r->plain);
  for (uint32_t i = 0; i < events->n && from.count < c->furthest; i++) {
    struct line_position at = from;
    const bool fits =
        lines_feed(&r->lines, &at, runs_output(r, &r->plain, events->edge[i].event), TS_NONE);
    if (at.count < c->furthest)
      continue;
    *ARENA_PUSH(c->arena, &c->run) = events->edge[i].event;
    remark(c, at.count, c->run.n);
    c->fault = events->edge[i];
    return fits && c->fault.kind == TS_MODEL_ERROR;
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
    result->line = c->line[i].number;
  }
  result->verdict = verdict;
  if (verdict != CONFORM_VIOLATED)
    c->fault.kind = TS_FINE;
}

static void conclude_violated(struct log_check *c, int32_t explained) {
  conclude(c, CONFORM_VIOLATED, explained,
           arena_printf(
               c->arena, "every run that prints the log up to here%s has an error, such as %s",
               explained == c->n ? " and ends" : "", runs_fault_text(c->runs, &c->fault)));
}

static void explain_mismatch(struct log_check *c) {
  const bool is_all = c->furthest == c->n;
  if (!is_all || c->must_end) /* first, since the verdict stands if memory runs out below */
    conclude(c, CONFORM_MISMATCH, c->furthest,
             is_all ? "the model can print the log, but cannot end after this last line"
             : c->furthest == 0 ? "no run of the model prints this line first"
                                : "no run of the model prints this line after those before it");
  const bool is_found = mismatch_explain(c),
             fails = is_found && add_last_event(c, translate(c));
  if (!is_all || c->must_end)
    c->fault.kind = TS_FINE;
  else if (fails)
    conclude_violated(c, c->n - 1);
  else
    conclude(c, CONFORM_INCONCLUSIVE, c->n - 1,
             "this line is printed only within an atomic sequence that fails or never ends");
}

void match_log(struct log_check *c) {
  struct matching m = {.c = c};
  struct line_position at;
  enum runs_outcome outcome = search(&m, false);
  if (outcome == RUNS_ANSWERED)
    confirm(c);
  const bool has_fault = c->fault.kind != TS_FINE;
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
                          c->runs->limit, has_fault ? " without a failed assertion" : ""));
  } else if (has_fault) {
    c->run.n = follow(c, &at, m.reached);
    if (c->run.n == 0)
      runs_fail_replay(c->runs);
    c->remarks.n = remarks_from(&c->remarks, c->run.n + 1);
    conclude_violated(c, m.reached);
  } else {
    explain_mismatch(c);
  }
}
