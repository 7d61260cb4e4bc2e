/* movers.c - which processes take part in an event. See movers.h.
 *
 * The shape lists the movers of each action, but an event names only the action with which it
 * begins. Its later steps come from a trace or from the model's steps().
 */
#include "ts/movers.h"

#include "ts/events.h"
#include "ts/fairness.h"

enum {
  TRACE_WORDS = 65536,
  STOP_TRACE_WORDS = 8192, /* on the stack */
  MAX_STEPS = 256,
  ROWS = 8,
  BATCHES_PER_POLL = 64,
  CHOICES_PER_POLL = 512
};

struct movers {
  const struct ts *ts;
  struct budget *budget;
  struct ts_trace trace;          /* `at` is NULL if events need no tracing */
  uint8_t *rows;                  /* ROWS for successors, and one for a traced event */
  int32_t (*tick)(void *context); /* as in ts_batch */
  void *context;
};

static bool has_mover(const struct ts_shape *shape, uint32_t component, bool counts_exempt) {
  if (shape->product_of != NULL && component == 0)
    return false;
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++) {
      const struct ts_mover *mover = &shape->action[a].mover[m];
      if (mover->component == component && (counts_exempt || !mover->is_exempt))
        return true;
    }
  return false;
}

bool movers_is_process(const struct ts_shape *shape, uint32_t component) {
  return has_mover(shape, component, true);
}

bool movers_is_fair(const struct ts_shape *shape, uint32_t component) {
  return has_mover(shape, component, false);
}

void movers_of_action(const struct movers *m, uint32_t action, movers_visit *visit,
                      void *context) {
  const struct ts_action *a = &m->ts->shape->action[action];
  for (uint32_t i = 0; i < a->n_movers; i++)
    if (a->mover[i].component != TS_NONE)
      visit(context, &a->mover[i]);
}

/* Enlarges the trace to the words that were produced. False if memory ran out. */
static bool grow_trace(struct movers *m) {
  struct ts_trace *t = &m->trace;
  uint32_t *at = budget_realloc(m->budget, BUDGET_OTHER, t->at, t->capacity * sizeof *at,
                                t->n * sizeof *at);
  if (at == NULL)
    return false;
  t->at = at;
  t->capacity = t->n;
  return true;
}

bool movers_omit(const struct ts_shape *shape, uint32_t previous, uint32_t action) {
  return shape->fairness != NULL && previous != TS_NONE &&
         shape->action[previous].mover->component == shape->action[action].mover->component;
}

/* True if the process of a traced step has made an earlier one in the event. */
static bool has_moved(const struct movers *m, uint32_t at) {
  const struct ts_action *action = m->ts->shape->action;
  const uint32_t *word = m->trace.at, component = action[word[at + 3]].mover->component;
  while ((at = word[at + 2]) != TS_NONE)
    if (action[word[at + 3]].mover->component == component)
      return true;
  return false;
}

/* Follows the steps of the traced event from the last one back. */
static void visit_steps(const struct movers *m, movers_visit *visit, void *context) {
  const struct ts_trace *t = &m->trace;
  for (uint32_t at = t->last; at != TS_NONE && at + 3 < t->capacity; at = t->at[at + 2]) {
    const uint32_t before = t->at[at + 2], action = t->at[at + 3];
    const struct ts_mover *mover = m->ts->shape->action[action].mover;
    if (movers_omit(m->ts->shape, before == TS_NONE ? TS_NONE : t->at[before + 3], action))
      continue;
    if (m->ts->shape->fairness != NULL && has_moved(m, at)) {
      struct ts_mover returning = *mover;
      returning.n_enabled = 0;
      returning.is_unfair = true; /* it does not oblige the process */
      visit(context, &returning);
    } else {
      movers_of_action(m, action, visit, context);
    }
  }
}

/* Fires the event again to learn its steps. */
static void visit_traced(struct movers *m, const uint8_t *state, uint32_t length,
                         struct ts_event event, movers_visit *visit, void *context) {
  uint8_t *row = m->rows + (size_t)ROWS * ts_stride(m->ts->shape);
  struct ts_edge edge;
  do {
    m->trace.n = 0;
    m->trace.last = TS_NONE;
    if (!ts_fire_traced(m->ts, state, length, event, &edge, row, &m->trace))
      return;
  } while (m->trace.n > m->trace.capacity && grow_trace(m));
  visit_steps(m, visit, context);
}

static bool lists_steps(const struct ts *ts) {
  return ts_code(ts)->steps != NULL && ts_notes(ts->shape)->n_statements == 0;
}

static bool needs_trace(const struct movers *m, uint32_t action) {
  const struct ts_action *a = &m->ts->shape->action[action];
  return m->trace.at != NULL && (a->n_movers != 1 || a->mover->may_meet);
}

bool movers_are_known(const struct movers *m, uint32_t action) {
  return !needs_trace(m, action) && !lists_steps(m->ts);
}

void movers_of_event(struct movers *m, const uint8_t *state, uint32_t length,
                     struct ts_event event, movers_visit *visit, void *context) {
  const struct ts_code *code = ts_code(m->ts);
  movers_of_action(m, event.action, visit, context);
  if (needs_trace(m, event.action)) {
    visit_traced(m, state, length, event, visit, context);
  } else if (lists_steps(m->ts)) {
    uint32_t action[MAX_STEPS];
    const uint32_t n = code->steps(m->ts, state, length, event, action, MAX_STEPS);
    for (uint32_t i = 0; i < n && i < MAX_STEPS; i++)
      movers_of_action(m, action[i], visit, context);
  }
}

/* Tracing an event passes over the earlier ones of its action, which counts as work too. */
static bool may_trace(const struct movers *m, struct ts_event event) {
  for (uint32_t k = event.choice / CHOICES_PER_POLL; k > 0 && m->tick != NULL; k--)
    if (m->tick(m->context))
      return false;
  return true;
}

/* An action may have billions of outcomes. If it alone says who moves, the first will do. */
bool movers_of_state(struct movers *m, const uint8_t *state, uint32_t length,
                     movers_visit *visit, void *context) {
  struct ts_edge edge[ROWS];
  struct ts_batch batch = {.edge = edge,
                           .rows = m->rows,
                           .stride = ts_stride(m->ts->shape),
                           .capacity = ROWS,
                           .tick = m->tick,
                           .context = m->context};
  struct ts_events events = ts_events_of(m->ts, state, length, &batch);
  for (uint32_t n_batches = 1; ts_events_next_batch(&events); n_batches++) {

    for (uint32_t i = 0; i < batch.n; i++) {
      if (needs_trace(m, edge[i].event.action) && !may_trace(m, edge[i].event))
        return false;
      movers_of_event(m, state, length, edge[i].event, visit, context);
    }
    const uint32_t action = events.cursor.action;
    if (events.status == TS_MORE && batch.n > 0 && edge[batch.n - 1].event.action == action &&
        movers_are_known(m, action))
      ts_events_skip_outcomes(&events);
    const bool polls_next = (n_batches + 1) % BATCHES_PER_POLL == 0;
    if (events.status == TS_MORE && polls_next && m->tick != NULL && m->tick(m->context))
      return false;
  }
  return !ts_events_are_stopped(&events);
}

static void forbid_stop(void *may_stop, const struct ts_mover *mover) {
  *(bool *)may_stop &= mover->n_enabled == 0;
}

/* The receivers of an event that outgrows the trace are overlooked, which only adds runs. */
int32_t movers_test_stop(const struct ts *ts, const uint8_t *state, uint32_t length,
                         struct ts_batch one, bool *may_stop) {
  uint32_t word[STOP_TRACE_WORDS];
  struct movers m = {.ts = ts};
  struct ts_event cursor = {0, 0};
  int32_t status = TS_MORE;
  one.capacity = 1;
  one.trace = &m.trace;
  for (*may_stop = true; *may_stop && status == TS_MORE;) {
    one.n = 0;
    m.trace = (struct ts_trace){.at = word, .capacity = STOP_TRACE_WORDS, .last = TS_NONE};
    status =
        ts_code(ts)->successors(ts, state, length, &cursor, ts->shape->fairness->idle, &one);
    if (status == TS_STOPPED || one.n == 0)
      continue;
    movers_of_action(&m, one.edge->event.action, forbid_stop, may_stop);
    visit_steps(&m, forbid_stop, may_stop);
  }
  return status == TS_STOPPED ? TS_STOPPED : TS_DONE;
}

void movers_allow_stop(struct movers *m, int32_t (*tick)(void *), void *context) {
  m->tick = tick;
  m->context = context;
}

/* In a model made of statements, only a rendezvous passes control on within an event. */
static bool needs_tracing(const struct ts_notes *notes) {
  for (uint32_t i = 0; notes->n_statements > 0 && i < notes->n_channels; i++)
    if (notes->channel[i].capacity == 0)
      return true;
  return false;
}

static size_t rows_bytes(const struct ts *ts) {
  return (ROWS + 1) * (size_t)ts_stride(ts->shape) + 8;
}

struct movers *movers_open(const struct ts *ts, struct budget *budget) {
  const bool traces = needs_tracing(ts_notes(ts->shape));
  struct movers *m = budget_alloc(budget, BUDGET_OTHER, sizeof *m);
  if (m == NULL)
    return NULL;
  *m = (struct movers){.ts = ts, .budget = budget, .trace.capacity = TRACE_WORDS};
  m->rows = budget_alloc(budget, BUDGET_OTHER, rows_bytes(ts));
  if (traces)
    m->trace.at = budget_alloc(budget, BUDGET_OTHER, TRACE_WORDS * sizeof *m->trace.at);
  if (m->rows != NULL && (!traces || m->trace.at != NULL))
    return m;
  movers_close(m);
  return NULL;
}

void movers_close(struct movers *m) {
  if (m == NULL)
    return;
  budget_free(m->budget, BUDGET_OTHER, m->rows, rows_bytes(m->ts));
  budget_free(m->budget, BUDGET_OTHER, m->trace.at, m->trace.capacity * sizeof *m->trace.at);
  budget_free(m->budget, BUDGET_OTHER, m, sizeof *m);
}
