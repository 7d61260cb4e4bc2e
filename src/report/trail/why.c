/* why.c - explains how a counterexample ends. See why.h. */
#include "report/trail/why.h"

#include "report/format/json.h"
#include "report/format/style.h"
#include "report/trail/unfairness.h"
#include "ts/claim.h"
#include "ts/product/product.h"

#include "base/source.h"

#include <string.h>

/* ---- analysis ---- */

enum { MAX_REMOVED = 256 }; /* processes that are named */

struct analysis {
  const struct ts *ts;
  struct arena *arena;
  uint32_t n;
  struct ts_edge edge;    /* the last one */
  uint8_t *before, *last; /* the state before it, and the last state */
  uint32_t before_length, last_length;
  struct inside *inside;
  struct details *details;
  struct ts_reads reads;
  struct waiters_removed removed;
};

/* Notes the process that the event removes, if it does and that is not known yet. */
static void note_removal(struct analysis *f, struct ts_event event) {
  const struct ts_notes *notes = ts_notes(f->ts->shape);
  const struct ts_action *action = &f->ts->shape->action[event.action];
  const struct ts_mover *m = action->mover;
  if (action->n_movers != 1 || m->owner == NULL || m->statement >= notes->n_statements ||
      !notes->statement[m->statement].is_end)
    return;
  for (uint32_t i = 0; i < f->removed.n; i++)
    if (f->removed.at[i] == m->owner->name)
      return;
  if (f->removed.n < f->removed.capacity)
    f->removed.at[f->removed.n++] = m->owner->name;
}

/* Keeps the last event of the trail and the states around it. False if the replay fails. */
static bool find_end(struct analysis *f, const struct search_trail *trail,
                     struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, f->ts, trail, budget); search_walk_next(&walk);) {
    f->n = walk.n;
    if (walk.edge != NULL) {
      f->edge = *walk.edge;
      note_removal(f, f->edge.event);
    }
    memcpy(f->before, f->last, ts_stride(f->ts->shape));
    f->before_length = f->last_length;
    if (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR) {
      ts_copy(f->ts->shape, f->last, walk.state, walk.length);
      f->last_length = walk.length;
    }
  }
  return search_walk_close(&walk);
}

/* The values involved in fault `index` of the last event, as text, or NULL. The event may be a
 * whole atomic sequence, and the values are those at the fault, so the model is given its inner
 * steps. */
static const char *fault_values(struct analysis *f, uint32_t index) {
  const struct ts_shape *shape = f->ts->shape;
  if (index >= shape->n_faults || f->n == 0)
    return NULL;
  details_read(f->details, f->inside, f->before, f->before_length, f->edge.event);
  const struct ts_event_prefix part = {.action = f->details->action,
                                       .n = f->details->n_steps,
                                       .position = shape->fault[index].position,
                                       .reads = &f->reads};
  return ts_explain_fault(f->ts, f->before, &part, f->arena);
}

/* The first property whose evaluation is a model error in the last state, or TS_NONE. */
static uint32_t undefined_property(const struct analysis *f) {
  uint32_t fault = TS_NONE;
  for (uint32_t i = 0; i < f->ts->shape->n_properties; i++) {
    i = ts_code(f->ts)->violated(f->ts, f->last, f->last_length, i, &fault);
    if (fault != TS_NONE)
      return i;
    if (i >= f->ts->shape->n_properties)
      break;
  }
  return TS_NONE;
}

/* Returns the values of the copy of a quantified formula that fails, or NULL, and sets
 * why->unblamed. */
static const char *find_failing_copy(const struct ts *ts, const struct search_trail *trail,
                                     struct arena *arena, struct why *why) {
  const struct claim_blame blame = search_trail_failing(ts, trail, arena);
  for (uint32_t i = 0; blame.values != NULL && i < propositions_count(ts); i++) {
    bool is_blamed = false;
    for (uint32_t k = 0; k < blame.atoms.n; k++)
      is_blamed |= blame.atoms.at[k] == propositions_text(ts, i);
    why->unblamed |= (uint64_t)!is_blamed << i;
  }
  return blame.values;
}

/* The propositions with which the claim goes from the last state to its error, or 0. */
static uint64_t deciding_propositions(const struct analysis *f, uint64_t letter) {
  const struct claim *claim = f->ts->shape->product_of;
  const uint32_t at = ts_product_state(f->last);
  for (uint32_t i = claim->first[at]; i < claim->first[at + 1]; i++) {
    const struct claim_edge *e = &claim->edge[i];
    for (uint32_t k = 0; k < e->n_cubes && claim_is_doomed(claim, e->to); k++)
      if ((e->cube[k].positive & ~letter) == 0 && (e->cube[k].negative & letter) == 0)
        return e->cube[k].positive | e->cube[k].negative;
  }
  return 0;
}

/* Names those propositions, with their values, or none if a copy fails on every run. False if
 * there is no choice, or it is unknown. */
static bool read_deciding(struct analysis *f, const struct search_trail *trail,
                          struct why *why) {
  const uint32_t n = propositions_count(f->ts);
  if (f->ts->shape->product_of->first_transient != 0)
    return false;
  const uint64_t letter = propositions_read(f->ts, f->last, f->last_length).holds;
  uint64_t deciding = deciding_propositions(f, letter);
  const char *copy = find_failing_copy(f->ts, trail, f->arena, why);
  if (copy != NULL && why->unblamed == bits_lowest(n)) /* it fails without reading the state */
    why->failing = copy;
  if (why->failing != NULL || (copy != NULL && deciding == 0 && trail->n_events == 0)) {
    why->unblamed = bits_lowest(n);
    why->values = NULL;
    return true;
  }
  if ((deciding & ~why->unblamed) == 0) /* that copy fails only if the run ends here */
    why->unblamed = 0;
  deciding &= n < 2 ? 0 : ~why->unblamed;
  const char *all = NULL;
  for (uint32_t i = 0; i < n; i++) {
    if ((deciding >> i & 1) == 0)
      continue;
    const char *name = source_bare(f->arena, propositions_text(f->ts, i));
    const char *text =
        arena_printf(f->arena, "%s is %s", name, letter >> i & 1 ? "true" : "false");
    f->reads.values = NULL;
    ts_explain_proposition(f->ts, i, f->last, f->arena, &f->reads);
    const char *values = f->reads.values;
    if (values != NULL)
      text = strncmp(values, text, strlen(name) + 1) == 0
                 ? values
                 : arena_printf(f->arena, "%s: %s", text, values);
    all = all == NULL ? text : arena_printf(f->arena, "%s; %s", all, text);
  }
  f->reads.values = all;
  return all != NULL;
}

static void explain_values(struct analysis *f, const struct search_error *error,
                           struct why *why) {
  struct writers_request request = {.run = {.ts = f->ts, .trail = &error->trail},
                                    .details = f->details,
                                    .inside = f->inside,
                                    .reads = &f->reads,
                                    .last = f->last};
  const struct bad_step_end end = {f->ts, f->n > 0 ? &f->edge : NULL, f->before, f->last,
                                   f->before_length};
  if (why->is_of_claim || (error->kind == SEARCH_MODEL_ERROR && error->in_last_event))
    why->values = bad_step_find(&end, f->arena, &f->reads, &why->step);
  if (why->step.is_found)
    return;
  if (error->in_last_event && details_blames_claim(f->ts->shape, error->index)) {
    request.run.is_claim = true;
    ts_explain_reads(f->ts, TS_NONE, f->before, f->arena, &f->reads);
  } else if (error->in_last_event) {
    why->values = fault_values(f, error->index);
    request.run.fault = why->values == NULL ? NULL : &f->ts->shape->fault[error->index];
  } else {
    const uint32_t i = error->kind == SEARCH_MODEL_ERROR ? undefined_property(f) : error->index;
    why->values = ts_explain_property(f->ts, i, f->last, f->arena);
    if (!why->is_of_claim || !read_deciding(f, &error->trail, why))
      ts_explain_reads(f->ts, i, f->last, f->arena, &f->reads);
  }
  if (f->reads.values != NULL)
    why->values = f->reads.values;
  why->writers = writers_find(&request, f->arena);
}

/* In Promela, an end state can also be invalid for its messages or its trace alone. */
static bool has_stuck_process(const struct ts_shape *shape, const struct ts_waiters *waiters) {
  for (uint32_t i = 0; i < waiters->n; i++)
    if (waiters_is_stuck(&waiters->at[i]))
      return true;
  return ts_notes(shape)->n_statements == 0;
}

static void explain_error(struct analysis *f, const struct search_error *error,
                          struct why *why) {
  switch (error->kind) {
  case SEARCH_DEADLOCK:
  case SEARCH_INVALID_END:
    why->is_stuck = true;
    why->removed = f->removed;
    ts_explain_waiters(f->ts, f->last, f->arena, &why->waiters);
    why->senders = origins_find(&(struct origins_run){.ts = f->ts, .trail = &error->trail},
                                why->waiters.reads, f->arena);
    why->is_deadlock = has_stuck_process(f->ts->shape, &why->waiters);
    break;
  case SEARCH_ASSERTION:
  case SEARCH_INVARIANT:
  case SEARCH_MODEL_ERROR:
  case SEARCH_CLAIM:
    explain_values(f, error, why);
    if (error->kind == SEARCH_MODEL_ERROR && error->index < f->ts->shape->n_faults &&
        f->ts->shape->fault[error->index].is_channel)
      why->lack = f->reads.lack;
    why->is_deadlock =
        f->n > 0 && steps_is_deadlocked(f->ts, &f->edge, f->last, f->last_length);
    break;
  default:
    break;
  }
}

struct scratch {
  struct inside inside;
  struct details *details;
};

/* Also called when the arena closes, in case that it has jumped to its guard. */
static void close_scratch(void *context) {
  struct scratch *s = context;
  inside_close(&s->inside);
  details_close(s->details);
  s->details = NULL;
}

/* Options are looked at only if no fairness to processes excludes the cycle, or the model
 * states its own. */
static bool explain_cycle(const struct ts *ts, const struct search_trail *trail,
                          enum search_fairness assumed, struct budget *budget,
                          struct arena *arena, struct why *why) {
  struct cycle *cycle = &why->cycle;
  if (!cycle_analyse(ts, trail, budget, arena, true, cycle))
    return false;
  cycle->constant &= ~why->unblamed;
  if ((cycle->excluded_by == SEARCH_UNFAIR && cycle->moving.n > 0) ||
      ts->shape->fairness != NULL)
    cycle->untaken = untaken_find(ts, trail, cycle->constant, budget, arena);
  cycle->advice = unfairness_advise(ts->shape, cycle, assumed, arena);
  return true;
}

/* There is no explanation for the errors of Petri nets from SEARCH_UNBOUNDED on, or if no trail
 * was built. */
bool why_find(const struct ts *ts, const struct search_error *error,
              enum search_fairness assumed, struct budget *budget, struct arena *arena,
              struct why *why) {
  const size_t stride = ts_stride(ts->shape) + 8u;
  struct analysis f = {.ts = ts, .arena = arena};
  *why = (struct why){.is_of_claim = ts->shape->product_of != NULL &&
                                     (error->kind == SEARCH_ACCEPTANCE ||
                                      (error->kind == SEARCH_CLAIM && !error->in_last_event))};
  if (error->kind >= SEARCH_UNBOUNDED)
    return false;
  if (error->trail.initial != TS_NONE && search_is_rejection(ts->shape, error)) {
    const struct observations_source *source = ts_notes(ts->shape)->observations;
    why->reordering = reordering_find(ts, error, NULL, budget, arena);
    return source->find(source, ts, &error->trail, &why->observations);
  }
  if (error->trail.initial != TS_NONE && error->trail.n_cycle > 0) {
    why->failing = find_failing_copy(ts, &error->trail, arena, why);
    why->reordering = reordering_find(ts, error, NULL, budget, arena);
    return explain_cycle(ts, &error->trail, assumed, budget, arena, why) ||
           why->reordering.rating != NULL || why->failing != NULL;
  }
  f.removed.capacity = MAX_REMOVED;
  f.removed.at = ARENA_ARRAY(arena, MAX_REMOVED, const char *);
  f.before = arena_alloc(arena, stride);
  f.last = arena_alloc(arena, stride);
  if (error->kind == SEARCH_NO_ERROR || error->trail.initial == TS_NONE ||
      !find_end(&f, &error->trail, budget))
    return false;
  struct scratch *s = ARENA_NEW(arena, struct scratch);
  arena_at_close(arena, close_scratch, s);
  if (ts_notes(ts->shape)->n_statements > 0 && inside_open(&s->inside, ts, budget))
    f.inside = &s->inside;
  f.details = s->details = details_open(ts, budget);
  if (f.details != NULL)
    explain_error(&f, error, why);
  close_scratch(s);
  why->reordering =
      reordering_find(ts, error, why->is_stuck ? why->waiters.reads : &f.reads, budget, arena);
  return why->is_stuck || why->is_deadlock || why->is_of_claim || why->values != NULL ||
         why->writers.n > 0 || why->reordering.rating != NULL;
}

/* ---- text ---- */

/* A server that waits for work forever is no error, but needs a label to say so. The hint is
 * given if one process is blocked at the head of its loop, or several wait there for messages.
 */
static void hint_at_end_label(const struct ts_waiters *waiters, const struct steps *steps) {
  const struct ts_waiter *idle = NULL;
  uint32_t n = 0, n_receiving = 0;
  for (uint32_t i = 0; i < waiters->n; i++) {
    const struct ts_waiter *w = &waiters->at[i];
    if (w->is_at_end)
      continue;
    if (!w->is_at_loop)
      return;
    idle = idle == NULL ? w : idle;
    n++;
    if (w->only_receives)
      n_receiving++;
  }
  if (n == 0 || (n > 1 && n_receiving < n))
    return;
  const int indent = steps->number_width + 2;
  fprintf(steps->out,
          "%*shint: if %s may wait at the head of its loop forever, put the label end: before "
          "that loop\n",
          indent, "", n == 1 ? idle->process : "each blocked process");
}

/* True if the proctype of the edges [first, end) is active, or some statement runs it. */
static bool is_started(const struct ts_shape *shape, const struct ts_statement *first,
                       const struct ts_statement *end) {
  uint32_t low = first->from, high = low;
  for (const struct ts_statement *s = first; s < end; s++) {
    if (s->is_initial)
      return true;
    low = MIN_OF(s->from, low);
    high = MAX_OF(s->from, high);
  }
  for (uint32_t i = 0; i < ts_notes(shape)->n_statements; i++) {
    const uint32_t start = ts_notes(shape)->statement[i].starts;
    if (start >= low && start <= high)
      return true;
  }
  return false;
}

/* The edges of a proctype are adjacent, and unreachable statements follow all edges. */
static void hint_at_unstarted(const struct steps *steps) {
  const struct ts_shape *shape = steps->ts->shape;
  const struct ts_statement *s = ts_notes(shape)->statement;
  const uint32_t n = ts_notes(shape)->n_statements;
  for (uint32_t first = 0, end = 0; first < n && s[first].from != TS_NONE; first = end) {
    while (end < n && s[end].from != TS_NONE && strcmp(s[end].process, s[first].process) == 0)
      end++;
    if (!is_started(shape, s + first, s + end))
      fprintf(steps->out, "%*shint: proctype %s is never started: make it active, or run it\n",
              steps->number_width + 2, "", s[first].process);
  }
}

static void print_reordering(const struct why *why, const struct steps *steps) {
  if (why->reordering.sentence != NULL)
    fprintf(steps->out, "%*s%sreordering:%s %s\n", steps->number_width + 2, "",
            style_on(steps->color, STYLE_WARN), style_off(steps->color),
            why->reordering.sentence);
}

/* steps->previous is the last state by then. */
void why_print_state(const struct why *why, const struct steps *steps) {
  steps_print_hidden(steps);
  if (why == NULL || !why->is_stuck)
    return;
  steps_gap(steps);
  fprintf(steps->out, "%*s%snobody can move%s in this state:\n", steps->number_width + 2, "",
          style_on(steps->color, STYLE_BAD), style_off(steps->color));
  struct steps last = *steps;
  last.waiters = &why->waiters;
  steps_state(&last, steps->previous, false);
}

/* The verdict gives only the name of a formula in the model. */
static void print_formula(const struct why *why, const struct steps *steps) {
  const struct claim *claim = steps->ts->shape->product_of;
  if (why->is_of_claim && claim->text != NULL && claim->position.file != NULL)
    fprintf(steps->out, "%*sthe formula is %s (%s:%u)\n", steps->number_width + 2, "",
            claim->text, steps_file(steps, claim->position.file), claim->position.line);
  if (why->is_of_claim && claim->constants != NULL)
    fprintf(steps->out, "%*sin the formula, %s\n", steps->number_width + 2, "",
            claim->constants);
}

static void print_deadlock(const struct why *why, const struct steps *steps) {
  const int indent = steps->number_width + 2;
  const struct ts_position *trace = &why->waiters.unfinished;
  waiters_print_stuck(&why->waiters, steps, indent);
  origins_print_senders(why->senders, why->waiters.reads, steps, indent);
  if (why->waiters.leftover != NULL)
    fprintf(steps->out, "%*sa valid end needs empty channels, but %s\n", indent, "",
            why->waiters.leftover);
  if (trace->file != NULL)
    fprintf(steps->out,
            "%*sthe trace is unfinished: it waits at %s:%u, which has no end label\n", indent,
            "", trace->file, trace->line);
  waiters_print_idle(&why->waiters, &why->removed, steps, indent);
  hint_at_end_label(&why->waiters, steps);
  if (why->is_deadlock)
    hint_at_unstarted(steps);
}

void why_print_cause(const struct why *why, const struct steps *steps) {
  const int indent = steps->number_width + 2;
  if (why == NULL)
    return;
  print_formula(why, steps);
  if (why->values != NULL)
    fprintf(steps->out, "%*swhere %s\n", steps_note_indent(steps), "", why->values);
  bad_step_print(&why->step, steps);
  print_reordering(why, steps);
  observations_print(&why->observations, steps);
  writers_print(&why->writers, steps);
  if (why->lack != TS_NO_LACK)
    fprintf(steps->out, "%*shint: %s\n", indent, "",
            why->lack == TS_NO_KEYBOARD
                ? "only cairn sim reads STDIN; for a check, choose the input with if or select"
                : "an initialiser creates a channel: chan c = [1] of { byte }");
  cycle_print(&why->cycle, steps);
  if (why->is_stuck)
    print_deadlock(why, steps);
}

/* The values of a failure stand directly below its step. */
void why_print(const struct why *why, const struct steps *steps) {
  if (why == NULL || (!why->is_stuck && why->cycle.length == 0)) {
    why_print_cause(why, steps);
    why_print_state(why, steps);
    return;
  }
  why_print_state(why, steps);
  if (why->waiters.n > 0 || why->cycle.length > 0)
    steps_gap(steps);
  why_print_cause(why, steps);
}

/* ---- JSON ---- */

void why_write_json(const struct why *why, struct json *json) {
  if (why == NULL || !why->is_stuck) {
    json_put_null(json, "stuck");
    return;
  }
  waiters_write_json(&why->waiters, json, "stuck");
}
