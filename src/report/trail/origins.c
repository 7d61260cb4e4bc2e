/* origins.c - replays a run, and keeps an origin beside each slot and each buffered message.
 * See origins.h. */
#include "report/trail/origins.h"

#include <string.h>

struct tracer {
  const struct origins_run *run;
  const struct ts_shape *model; /* without a claim, like the slots of an observer */
  struct inside inside;
  struct details *details;
  struct search_walk walk;
  uint32_t step;
  struct origin *of; /* by slot */
  uint32_t traced;   /* the target of the latest flow, whose write follows; or TS_NONE */
  /* By channel and position. Entries beyond its length are left over, and never read. */
  struct origin_step **queue;
  struct origin_step message; /* the one that is being received */
};

static struct origin_step step_of(const struct tracer *t, uint32_t inner) {
  const struct ts_action *action = &t->run->ts->shape->action[t->details->action[inner]];
  return (struct origin_step){action->n_movers > 0 ? action->mover : NULL, t->step};
}

static void forget_messages(struct tracer *t) {
  const struct ts_notes *notes = ts_notes(t->model);
  for (uint32_t i = 0; i < notes->n_channels; i++)
    memset(t->queue[i], 0, notes->channel[i].capacity * sizeof **t->queue);
  t->message = (struct origin_step){0};
}

static void note_transfer(void *context, uint32_t inner, const struct ts_transfer *transfer,
                          const int32_t *) {
  struct tracer *t = context;
  const uint32_t at = transfer->position;
  if (transfer->channel == TS_NONE) {
    forget_messages(t);
    return;
  }
  const uint32_t capacity = ts_notes(t->model)->channel[transfer->channel].capacity;
  struct origin_step *queue = t->queue[transfer->channel];
  if (capacity == 0) {
    t->message = transfer->kind == TS_SEND ? step_of(t, inner) : t->message;
  } else if (transfer->kind != TS_LOSE && at >= capacity) {
    forget_messages(t);
  } else if (transfer->kind == TS_SEND) {
    memmove(queue + at + 1, queue + at, (capacity - at - 1) * sizeof *queue);
    queue[at] = step_of(t, inner);
  } else if (transfer->kind != TS_LOSE) {
    t->message = queue[at];
    if (transfer->kind == TS_RECEIVE)
      memmove(queue + at, queue + at + 1, (capacity - at - 1) * sizeof *queue);
  }
}

static struct origin_step only_send(const struct tracer *t, const struct ts_reads *reads) {
  struct origin_step only = {0};
  for (uint32_t i = 0; i < reads->n; i++) {
    const struct origin_step sent = t->of[reads->slot[i]].sent;
    if (only.mover != NULL && sent.mover != NULL &&
        (sent.step != only.step || sent.mover != only.mover))
      return (struct origin_step){0};
    only = sent.mover != NULL ? sent : only;
  }
  return only;
}

/* What weak memory has added only moves values between buffers and memory. */
static void note_flow(void *context, uint32_t inner, const struct ts_flow *flow) {
  struct tracer *t = context;
  t->traced = flow->target;
  if (flow->target == TS_NONE || (flow->is_added && flow->source == flow->target))
    return;
  struct origin o = flow->source != TS_NONE ? t->of[flow->source] : (struct origin){0};
  if (flow->is_received)
    o.sent = t->message;
  if (!flow->is_added) {
    o.stored = step_of(t, inner);
    o.used = only_send(t, flow->reads);
  }
  o.committed = flow->is_added ? t->step : 0;
  t->of[flow->target] = o;
}

/* The start of a process writes slots without a flow, and embedded C may write any. */
static void note_deed(void *context, uint32_t, enum ts_deed deed, uint32_t slot) {
  struct tracer *t = context;
  if (deed == TS_OBSCURES)
    memset(t->of, 0, t->model->n_slots * sizeof *t->of);
  else if (slot != TS_NONE && slot != t->traced)
    t->of[slot] = (struct origin){0};
  t->traced = TS_NONE;
}

/* The event with the fault counts only up to there. */
static bool trace_event(struct tracer *t, const struct search_walk *walk, struct arena *arena) {
  const struct ts_observer observer = {
      .transfer = note_transfer, .flow = note_flow, .deed = note_deed, .context = t};
  const bool is_last = walk->n == t->run->trail->n_events;
  struct details *d = t->details;
  t->step = walk->n;
  if (is_last && t->run->is_claim)
    return true;
  if (!details_skim(d, ts_notes(t->model)->n_statements > 0 ? &t->inside : NULL, walk->before,
                    walk->before_length, walk->edge->event))
    return false;
  struct ts_event_prefix steps = {.action = d->action, .n = d->n_steps, .observer = &observer};
  if (!is_last || t->run->fault == NULL)
    return ts_explain_event(d->ts, walk->before, &steps, &observer, d->budget);
  steps.position = t->run->fault->position;
  ts_explain_fault(d->ts, walk->before, &steps, arena);
  return true;
}

/* Also called when the arena closes, in case that it has jumped to its guard. */
static void close_tracer(void *tracer) {
  struct tracer *t = tracer;
  search_walk_close(&t->walk);
  t->walk = (struct search_walk){0};
  inside_close(&t->inside);
  details_close(t->details);
  t->details = NULL;
}

static bool trace(struct tracer *t, struct arena *arena) {
  const struct ts *ts = t->run->ts;
  struct budget *budget = arena_budget(arena);
  t->details = details_open(ts, budget);
  if (t->details == NULL || !inside_open(&t->inside, ts, budget))
    return false;
  for (search_walk_open(&t->walk, ts, t->run->trail, budget); search_walk_next(&t->walk);)
    if (t->walk.edge != NULL && !trace_event(t, &t->walk, arena))
      return false;
  return !t->walk.has_failed;
}

static const struct ts_shape *model_of(const struct ts *ts) {
  return ts_notes(ts->shape)->explain->shape;
}

const struct origin *origins_find(const struct origins_run *run, const struct ts_reads *reads,
                                  struct arena *arena) {
  const struct ts_notes *notes = ts_notes(run->ts->shape);
  if (reads == NULL || reads->n == 0 || (notes->n_channels == 0 && notes->weak == NULL))
    return NULL;
  const struct ts_shape *model = model_of(run->ts);
  struct origin *all = ARENA_ARRAY(arena, reads->n, struct origin);
  struct tracer *t = ARENA_NEW(arena, struct tracer);
  *t =
      (struct tracer){.run = run,
                      .model = model,
                      .of = ARENA_ARRAY(arena, model->n_slots, struct origin),
                      .queue = ARENA_ARRAY(arena, notes->n_channels + 1, struct origin_step *)};
  for (uint32_t i = 0; i < notes->n_channels; i++)
    t->queue[i] = ARENA_ARRAY(arena, notes->channel[i].capacity + 1, struct origin_step);
  arena_at_close(arena, close_tracer, t);
  const bool is_whole = trace(t, arena);
  close_tracer(t);
  for (uint32_t i = 0; i < reads->n; i++) {
    const uint32_t slot = reads->slot[i];
    const uint32_t channel = model->variable[model->slot[slot].variable].channel;
    if (channel == 0)
      all[i] = t->of[slot];
    else if (slot != ts_notes(model)->channel[channel - 1].count)
      all[i].sent = t->queue[channel - 1][0];
  }
  return is_whole ? all : NULL;
}

/* ---- text ---- */

void origins_print_statement(const struct ts_shape *shape, const struct ts_mover *m,
                             const struct steps *steps) {
  fprintf(steps->out, "%s: %s (", steps_mover(shape, m),
          steps_statement(shape, steps_as_written(shape, m)));
  steps_print_place(steps, &m->position);
  fputc(')', steps->out);
}

void origins_print_senders(const struct origin *all, const struct ts_reads *reads,
                           const struct steps *steps, int indent) {
  enum { MAX_LINES = 3 };
  for (uint32_t i = 0, n = 0; all != NULL && i < reads->n && n < MAX_LINES; i++) {
    const struct ts_shape *model = model_of(steps->ts);
    const struct ts_variable *v = &model->variable[model->slot[reads->slot[i]].variable];
    if (all[i].sent.mover == NULL)
      continue;
    if (v->channel != 0)
      fprintf(steps->out, "%*sthe first message in %s", indent, "",
              ts_notes(model)->channel[v->channel - 1].name);
    else
      fprintf(steps->out, "%*sthe value of %s", indent, "",
              value_label(&v->scope, details_cell_name(model, reads->slot[i]).at).at);
    fprintf(steps->out, " was sent in step %u by ", all[i].sent.step);
    origins_print_statement(steps->ts->shape, all[i].sent.mover, steps);
    fputc('\n', steps->out);
    n++;
  }
}
