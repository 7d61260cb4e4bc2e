/* explain.c - implements ts/describe/explain.h for the IR: what each process waits for in a
 * state, and the values behind a violation.
 *
 * Each edge that leaves a process's location is tested in order: the `provided` clause, its
 * guard, and then its termination or channel operation. The first test that fails is reported
 * as the reason why the statement is blocked. A reason that is unknown is "".
 */
#include "ir/explain/channel_wait.h"
#include "ir/explain/execute.h"
#include "ir/explain/failing.h"
#include "ir/explain/growth.h"
#include "ir/explain/handlers.h"
#include "ir/explain/sentence.h"

#include "ts/describe/explain.h"

#include "base/system/sort.h"

#include <string.h>

/* The most statements listed for one process. */
#define EXPLAIN_MAX 12u

struct waiting {
  struct arena *arena;
  struct evaluation e;
  const struct ir_process *process;
  struct ts_waiter *out;
  struct ts_reads *reads; /* as in struct ts_waiters; NULL at a valid end */
  struct {
    struct ts_blocked *at;
    uint32_t n, capacity;
  } blocked;
};

/* Names the next younger process, which must terminate before this one can. */
static const char *younger(const struct waiting *w) {
  const struct ir_instance *instance = evaluate_instance(&w->e, w->e.self + 1);
  return instance == NULL ? ""
                          : arena_printf(w->arena, "%s was started later, and must end first",
                                         instance->owner->name);
}

/* The priority of a live process. */
static uint32_t priority_of(const struct evaluation *e, const struct ir_process *p,
                            uint32_t number) {
  return e->state[e->model->slot[number].offset + p->priority_offset];
}

/* Why an executable statement may not be taken: other processes have a higher priority, or are
 * at a committed location. */
static const char *preempted(const struct waiting *w) {
  const struct ir_model *m = w->e.model;
  const char *list = "";
  for (uint32_t i = 0; m->uses_priority && i < m->n_slots; i++) {
    const struct ir_instance *other = evaluate_instance(&w->e, i);
    if (other != NULL &&
        priority_of(&w->e, other->process, i) > priority_of(&w->e, w->process, w->e.self))
      list = arena_printf(w->arena, "%s%s%s has %u", list, *list == '\0' ? "" : ", ",
                          other->owner->name, priority_of(&w->e, other->process, i));
  }
  if (*list != '\0')
    return arena_printf(w->arena, "its priority is only %u, and %s",
                        priority_of(&w->e, w->process, w->e.self), list);
  for (uint32_t i = 0; !m->has_instances && i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->is_property ||
        !(p->location[evaluate_location(&w->e, p, NULL)].flags & IR_COMMITTED))
      continue;
    if (p == w->process)
      return "";
    list = p->name;
  }
  return *list == '\0' ? "" : arena_printf(w->arena, "%s is in a committed state", list);
}

/* Why the `provided` clause or the guard blocks the edge, if one does. */
static const char *false_condition(const struct waiting *w, const struct ir_edge *edge) {
  const struct ir_expr *provided = w->process->provided;
  const struct evaluation *e = &w->e;
  struct arena *arena = w->arena;
  struct ir_value value = provided == NULL ? ir_unknown : evaluate(e, provided);
  if (value.known && value.value == 0)
    return arena_printf(arena, "in its provided clause, %s",
                        sentence_false(arena, e, provided));
  if (edge->guard == NULL)
    return "";
  const char *failure = reason_failure(arena, e, edge->guard);
  if (failure != NULL)
    return arena_printf(arena, "%s cannot be evaluated: %s", reason_text(arena, e, edge->guard),
                        failure);
  value = evaluate(e, edge->guard);
  struct evaluation noting = *e;
  noting.reads = w->reads;
  return value.known && value.value != 0 ? "" : sentence_false(arena, &noting, edge->guard);
}

/* Equal statements on one line that are blocked for the same reason are listed once. */
static bool is_listed(const struct waiting *w, const struct ts_blocked *blocked) {
  for (uint32_t i = 0; i < w->blocked.n; i++)
    if (w->blocked.at[i].position.line == blocked->position.line &&
        strcmp(w->blocked.at[i].sentence, blocked->sentence) == 0 &&
        strcmp(w->blocked.at[i].statement, blocked->statement) == 0)
      return true;
  return false;
}

static void add_edge(struct waiting *w, const struct ir_edge *edge) {
  if (ir_is_later_place(edge->operation) ||
      (edge->instances != NULL && evaluate(&w->e, edge->instances).value == 0))
    return;
  const char *why = false_condition(w, edge);
  const bool is_guard = *why != '\0';
  if (!is_guard)
    why = edge->flags & IR_ENDS ? younger(w) : channel_wait(w->arena, &w->e, edge);
  if (*why == '\0')
    why = preempted(w);
  const struct ts_blocked blocked = {.statement = ir_edge_text(w->arena, w->e.model, edge),
                                     .sentence = why,
                                     .is_guard = is_guard,
                                     .is_mismatch =
                                         !is_guard && channel_has_mismatch(&w->e, edge),
                                     .position = ir_position(edge->span),
                                     .call = edge->call};
  if (blocked.is_mismatch && w->reads != NULL)
    ts_reads_add(w->reads, channel_first_cell(&w->e, edge), 0);
  if (is_listed(w, &blocked))
    return;
  if (w->blocked.n == EXPLAIN_MAX)
    w->out->n_more++;
  else
    *ARENA_PUSH(w->arena, &w->blocked) = blocked;
}

/* Marks what can be reached from the locations that are marked already, without leaving one
 * that `stops` marks. */
static void mark_reachable(const struct ir_process *p, bool *is_reached, const bool *stops) {
  for (bool has_changed = true; has_changed;) {
    has_changed = false;
    for (const struct ir_edge *e = p->edge; e != NULL && e < p->edge + p->n_edges; e++)
      if (is_reached[e->from] && !is_reached[e->to] && !(e->flags & IR_ENDS) &&
          (stops == NULL || !stops[e->from])) {
        has_changed = true;
        is_reached[e->to] = true;
      }
  }
}

/* True if the location lies on a cycle, and the process can come to it before any other
 * location that follows it. */
static bool is_loop_head(struct arena *arena, const struct ir_process *p, uint32_t at) {
  bool *follows = ARENA_ARRAY(arena, p->n_locations, bool);
  bool *precedes = ARENA_ARRAY(arena, p->n_locations, bool);
  for (const struct ir_edge *e = p->edge; e != NULL && e < p->edge + p->n_edges; e++)
    if (e->from == at && !(e->flags & IR_ENDS) && !e->is_arrival)
      follows[e->to] = true;
  mark_reachable(p, follows, NULL);
  precedes[p->initial] = true;
  mark_reachable(p, precedes, follows);
  return follows[at] && precedes[at];
}

/* True if every statement that leads to the location keeps control. */
static bool is_in_atomic(const struct ir_process *p, uint32_t at) {
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = ir_original_edge(p, i);
    if (e->to == at && !e->is_arrival && !(e->flags & IR_ENDS) &&
        !(e->flags & IR_KEEPS_CONTROL && e->sequence != 0))
      return false;
  }
  return at != p->initial;
}

/* Describes one process: its location, and why each statement there is blocked. */
static void add_process(struct arena *arena, const struct evaluation *e,
                        const struct ir_process *p, const char *name, struct ts_waiter *out) {
  struct waiting w = {.arena = arena, .e = *e, .process = p, .out = out};
  w.e.reads = NULL;
  const uint32_t at = evaluate_location(e, p, e->instance);
  const struct ir_location *location = &p->location[at];
  *out = (struct ts_waiter){.process = name,
                            .owner = e->instance == NULL ? NULL : e->instance->owner,
                            .label = location->kind == TS_UNLABELLED ? NULL : location->name,
                            .position = ir_position(location->span),
                            .is_at_end = (location->flags & IR_VALID_END) != 0};
  out->is_at_loop = e->model->has_instances && is_loop_head(arena, p, at);
  out->is_in_atomic = e->model->has_instances && is_in_atomic(p, at);
  out->only_receives = true;
  w.reads = out->is_at_end ? NULL : e->reads;
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (p->edge[i].from == at && !p->edge[i].is_arrival) {
      add_edge(&w, ir_original_edge(p, i));
      out->has_ended = (p->edge[i].flags & IR_ENDS) != 0;
      out->only_receives &= p->edge[i].operation != NULL && !p->edge[i].operation->is_send;
    }
  out->n_blocked = w.blocked.n;
  out->blocked = w.blocked.at;
  if (w.blocked.n > 0 && w.blocked.at[0].position.file != NULL)
    out->position = w.blocked.at[0].position;
}

/* Describes every live process, except a DVE property process. */
static void waiters(const struct ts_explain *x, const uint8_t *state, struct arena *arena,
                    struct ts_waiters *out) {
  const struct ir_model *m = ((const struct explain_model *)x->model)->model;
  const uint32_t max = m->has_instances ? m->n_slots : m->n_processes;
  struct ts_waiter *list = ARENA_ARRAY(arena, max + 1u, struct ts_waiter);
  struct evaluation e = {.model = m,
                         .shape = x->shape,
                         .stepper = ((const struct explain_model *)x->model)->stepper,
                         .state = state};
  out->at = list;
  out->unfinished = (struct ts_position){0};
  if (m->trace != NULL && m->trace->unfinished != NULL) {
    const struct ir_expr at = {.kind = IR_VARIABLE, .variable = m->trace->location};
    out->unfinished = ir_position(m->trace->unfinished[evaluate(&e, &at).value]);
  }
  out->leftover = m->end_needs_empty ? channel_leftover(arena, &e) : NULL;
  out->reads = e.reads = ARENA_NEW(arena, struct ts_reads);
  for (uint32_t i = 0; i < max; i++) {
    e.instance = m->has_instances ? evaluate_instance(&e, i) : NULL;
    e.self = i;
    if (m->has_instances && e.instance != NULL)
      add_process(arena, &e, e.instance->process, e.instance->owner->name, &list[out->n++]);
    else if (!m->has_instances && !m->process[i]->is_property)
      add_process(arena, &e, m->process[i], m->process[i]->name, &list[out->n++]);
  }
}

/* For expressions that belong to no process. */
static struct evaluation evaluation_of(const struct ts_explain *x, const uint8_t *state) {
  const struct explain_model *m = x->model;
  return (struct evaluation){.model = m->model,
                             .shape = x->shape,
                             .stepper = m->stepper,
                             .state = state,
                             .self = TS_NONE};
}

static void reads(const struct ts_explain *x, bool is_property, uint32_t i,
                  const uint8_t *state, struct arena *arena, struct ts_reads *out) {
  struct evaluation e = evaluation_of(x, state);
  e.lack = &out->lack;
  if (is_property && i < e.model->n_properties)
    reason_failure(arena, &e, e.model->property[i].condition);
  e.reads = out;
  if (i >= (is_property ? e.model->n_properties : e.model->atoms.n))
    return;
  const struct ir_expr *condition =
      (is_property ? e.model->property : e.model->atoms.at)[i].condition;
  const char *values = reason_values(arena, &e, condition, "=");
  e.reads = NULL;
  if (*values != '\0' && evaluate_failing(&e, condition) == NULL)
    ts_reads_add_values(out, values, arena);
}

/* The values behind the violation of state property i, or NULL. */
static const char *property(const struct ts_explain *x, uint32_t i, const uint8_t *state,
                            struct arena *arena) {
  const struct ir_model *m = ((const struct explain_model *)x->model)->model;
  const struct evaluation e = evaluation_of(x, state);
  if (i >= m->n_properties)
    return NULL;
  const char *failure = reason_failure(arena, &e, m->property[i].condition);
  if (failure != NULL)
    return failure;
  const char *values = reason_values(arena, &e, m->property[i].condition, "=");
  return *values == '\0' ? NULL : values;
}

static const char *step(const struct ts_explain *x, uint32_t atom,
                        const uint8_t *const state[2], struct arena *arena,
                        struct ts_reads *out) {
  struct evaluation e = evaluation_of(x, state[1]);
  const struct ir_expr *condition = e.model->atoms.at[atom].condition;
  e.old = state[0];
  const char *failure = reason_failure(arena, &e, condition);
  e.reads = out;
  const char *values = reason_values(arena, &e, condition, "=");
  return failure != NULL ? failure : *values == '\0' ? NULL : values;
}

static bool event(const struct ts_explain *x, const uint8_t *before,
                  const struct ts_event_prefix *steps, const struct ts_observer *observer,
                  struct budget *budget) {
  const struct execute_request request = {
      .explain = x, .before = before, .steps = steps, .observer = observer};
  const size_t bytes = execute_bytes(x->shape);
  void *scratch = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (scratch == NULL)
    return false;
  execute(&request, scratch);
  budget_free(budget, BUDGET_OTHER, scratch, bytes);
  return true;
}

/* ---- counting what the model checks ---- */

static int by_position(const void *a, const void *b) {
  const struct span *x = a, *y = b;
  if (x->source != y->source)
    return (uintptr_t)x->source < (uintptr_t)y->source ? -1 : 1;
  return x->begin < y->begin ? -1 : x->begin > y->begin;
}

struct spans {
  struct span *at;
  uint32_t n, capacity;
};

static void add_asserts(const struct ir_model *m, const struct ir_process *p,
                        struct spans *spans) {
  for (uint32_t i = 0; i < p->n_edges; i++)
    for (uint32_t k = 0; k < ir_original_edge(p, i)->n_effects; k++)
      if (ir_original_edge(p, i)->effect[k].kind == IR_ASSERT)
        *ARENA_PUSH(m->arena, spans) = ir_original_edge(p, i)->effect[k].span;
}

/* Counts distinct spans, so that an assertion in an inline counts once however often it is
 * expanded. */
static uint32_t count_distinct(struct spans *spans) {
  uint32_t n = 0;
  if (spans->n > 0)
    sort_items(spans->at, spans->n, sizeof *spans->at, by_position);
  for (uint32_t i = 0; i < spans->n; i++)
    if (i == 0 || by_position(&spans->at[i - 1], &spans->at[i]) != 0)
      n++;
  return n;
}

/* Notes what the model gives a search to check (assertions, accepting and progress locations)
 * and which of its claims were not loaded. The report uses this to say what a verdict covers.
 */
static void count_checks(const struct ir_model *m, struct ts_notes *notes) {
  struct spans spans = {0};
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->is_property)
      continue;
    add_asserts(m, p, &spans);
    notes->has_accepting |= p->accepts;
    for (uint32_t k = 0; k < p->n_locations; k++) {
      notes->has_accepting |= (p->location[k].flags & IR_ACCEPTING) != 0;
      notes->has_progress |= (p->location[k].flags & IR_PROGRESS) != 0;
    }
  }
  notes->unselected = m->unselected.at;
  notes->n_unselected = m->unselected.n;
  notes->claim_start = m->claim_start;
  notes->n_asserts = count_distinct(&spans);
  for (uint32_t i = 0; i < m->n_properties; i++)
    if (m->property[i].is_assertion)
      notes->n_asserts++;
}

void ir_explain(const struct ir_model *m, const struct ir_actions *actions,
                const struct ts_stepper *stepper, struct ts_shape *shape) {
  struct explain_model *both = ARENA_NEW(m->arena, struct explain_model);
  struct ts_explain *explain = ARENA_NEW(m->arena, struct ts_explain);
  *both = (struct explain_model){m, actions, stepper};
  *explain = (struct ts_explain){.model = both,
                                 .shape = shape,
                                 .waiters = waiters,
                                 .property = property,
                                 .reads = reads,
                                 .step = step,
                                 .fault = failing_values,
                                 .event = event,
                                 .counters = growth_find_counters,
                                 .handlers = handlers_find};
  struct ts_notes *notes = ir_notes(m, shape);
  notes->explain = explain;
  count_checks(m, notes);
}
