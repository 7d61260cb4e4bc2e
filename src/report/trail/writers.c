/* writers.c - finds the last write to each variable of a failed condition. See writers.h.
 *
 * A first replay compares states, and finds the last change of each variable. A second one has
 * the front end execute these events again, for the statement, and the later ones, which may
 * write the same value. The event with the fault counts only up to there.
 */
#include "report/trail/writers.h"

#include <string.h>

enum { WRITERS_LINES = 12, WRITERS_NAMES = 4 }; /* at most, in the text */

struct finder {
  const struct writers_request *request;
  const struct ts *ts;
  struct writers list;
  uint32_t step;
  bool is_second;
  uint8_t *previous;
  uint32_t length;
};

/* In a rendezvous that is one action, either mover may have written. */
static void set_writer(const struct finder *f, struct last_write *w, uint32_t inner) {
  const struct ts_action *action = &f->ts->shape->action[f->request->details->action[inner]];
  if (w->step < f->step) { /* this step writes the value again, or is the one that fails */
    w->earlier_step = w->is_new ? 0 : w->step;
    w->earlier_process = w->process;
  } else if (w->mover != NULL && action->n_movers > 0 &&
             w->mover->owner != action->mover->owner) {
    w->earlier_step = 0; /* its partner in this rendezvous has written it too */
  }
  w->step = f->step;
  w->mover = action->n_movers == 1 ? action->mover : NULL;
  w->only_changes = w->is_new = false;
}

static void note_deed(void *context, uint32_t inner, enum ts_deed deed, uint32_t slot) {
  const struct finder *f = context;
  for (struct last_write *w = f->list.at; w < f->list.at + f->list.n; w++)
    if (deed == TS_OBSCURES && w->step < f->step)
      w->only_changes = true;
    else if (deed == TS_OBSCURES && w->step == f->step && f->request->details->n_steps > 1)
      w->mover = NULL;
    else if (w->step <= f->step &&
             (deed == TS_OBSCURES ||
              (slot != TS_NONE &&
               w->at.slot == slot + (f->ts->shape->product_of != NULL ? 1 : 0))))
      set_writer(f, w, inner);
}

static void note_changes(const struct finder *f, struct ts_event event, const uint8_t *state) {
  const struct ts_shape *shape = f->ts->shape;
  const struct ts_action *action = &shape->action[event.action];
  for (struct last_write *w = f->list.at; w < f->list.at + f->list.n; w++) {
    const struct ts_slot *s = &shape->slot[w->at.slot];
    const int64_t old = ts_value(s, f->previous), new = ts_value(s, state);
    const bool is_new = !ts_slot_exists(shape, w->at.slot, f->previous);
    const bool is_other =
        shape->variable[s->variable].is_unit && old != w->at.place && new != w->at.place;
    if (ts_slot_exists(shape, w->at.slot, state) && (is_new || (old != new && !is_other))) {
      w->earlier_step = is_new || w->is_new ? 0 : w->step;
      w->earlier_process = w->process;
      w->process = action->n_movers == 1 && !action->mover->may_meet
                       ? steps_mover(shape, action->mover)
                       : NULL;
      w->step = f->step;
      w->is_new = is_new;
    }
  }
}

static void note_writes(struct finder *f, struct ts_event event) {
  struct details *d = f->request->details;
  bool is_change = false, is_later = false;
  for (uint32_t i = 0; i < f->list.n; i++) {
    is_change |= f->list.at[i].step == f->step;
    is_later |= f->list.at[i].step < f->step;
  }
  if (is_change) {
    details_read(d, f->request->inside, f->previous, f->length, event);
  } else if (!is_later || !details_skim(d, f->request->inside, f->previous, f->length, event)) {
    for (uint32_t i = 0; i < f->list.n; i++)
      f->list.at[i].only_changes |= f->list.at[i].step < f->step;
    return;
  }
  for (uint32_t i = 0; ts_notes(f->ts->shape)->explain->event == NULL && i < f->list.n; i++)
    if (f->list.at[i].step == f->step) /* the transition of a net */
      set_writer(f, &f->list.at[i], 0);
  ts_explain_event(f->ts, f->previous,
                   &(struct ts_event_prefix){.action = d->action, .n = d->n_steps},
                   &(struct ts_observer){.deed = note_deed, .context = f}, d->budget);
}

static void note_step(struct finder *f, const struct search_walk *walk) {
  const struct writers_request *r = f->request;
  f->step = walk->n;
  if (walk->edge != NULL && (r->run.fault != NULL || r->run.is_claim) &&
      walk->n == r->run.trail->n_events) {
    if (f->is_second)
      details_read(r->details, r->inside, f->previous, f->length, walk->edge->event);
    return;
  }
  if (walk->edge != NULL && f->is_second)
    note_writes(f, walk->edge->event);
  else if (walk->edge != NULL)
    note_changes(f, walk->edge->event, walk->state);
  ts_copy(f->ts->shape, f->previous, walk->state, walk->length);
  f->length = walk->length;
}

static bool replay(struct finder *f) {
  struct search_walk walk;
  for (search_walk_open(&walk, f->ts, f->request->run.trail, f->request->details->budget);
       search_walk_next(&walk);)
    note_step(f, &walk);
  return search_walk_close(&walk);
}

/* The statement that commits a store is a fence, or any other, so the store takes its place. */
static void finish(struct last_write *w, bool may_be_commit) {
  w->step = w->is_new ? 0 : w->step;
  if (w->origin.committed != 0 && w->origin.committed >= w->step) {
    w->step = w->origin.committed;
    w->mover = w->origin.stored.mover;
  } else if (may_be_commit && w->scope->owner == NULL) {
    w->mover = NULL;
  }
}

/* The step of the store that the write commits, if that is an earlier one; else 0. */
static uint32_t delayed_since(const struct last_write *w) {
  return w->origin.committed == w->step && w->origin.stored.step < w->step
             ? w->origin.stored.step
             : 0;
}

struct writers writers_find(const struct writers_request *r, struct arena *arena) {
  const struct details *d = r->details;
  const struct ts_shape *shape = d->ts->shape;
  struct finder f = {.request = r,
                     .ts = d->ts,
                     .list.shape = shape,
                     .list.has_more = r->reads->has_more,
                     .list.is_claim = r->run.is_claim,
                     .list.at = ARENA_ARRAY(arena, r->reads->n, struct last_write),
                     .previous = arena_alloc(arena, ts_stride(shape) + 8u)};
  const struct origin *origin = origins_find(&r->run, r->reads, arena);
  for (uint32_t i = 0; i < r->reads->n; i++) {
    struct last_write *w = &f.list.at[f.list.n];
    struct value value;
    w->origin = origin != NULL ? origin[i] : (struct origin){0};
    w->at = (struct value_cursor){r->reads->slot[i] + (shape->product_of != NULL ? 1 : 0),
                                  r->reads->place[i]};
    const struct ts_variable *v = &shape->variable[shape->slot[w->at.slot].variable];
    w->scope = &v->scope;
    if (v->is_unit || v->channel != 0)
      snprintf(w->name, sizeof w->name, "%s",
               v->is_unit ? v->values[w->at.place]
                          : ts_notes(shape)->channel[v->channel - 1].name);
    else
      ts_slot_name(shape, w->at.slot, w->name, sizeof w->name);
    if (!(value_read_at(shape, w->at, r->last, &value) && value.is_own_channel))
      f.list.n++;
  }
  f.is_second = f.list.n > 0 && replay(&f);
  if (!f.is_second || !replay(&f))
    return (struct writers){0};
  const struct ts_observer observer = {.deed = note_deed, .context = &f};
  if (r->run.fault != NULL)
    ts_explain_fault(f.ts, f.previous,
                     &(struct ts_event_prefix){.action = d->action,
                                               .n = d->n_steps,
                                               .position = r->run.fault->position,
                                               .observer = &observer},
                     arena);
  for (struct last_write *w = f.list.at; w < f.list.at + f.list.n; w++)
    finish(w, ts_notes(shape)->weak != NULL && origin == NULL);
  return f.list;
}

static void print_unwritten(const struct writers *list, int indent, FILE *out) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < list->n; i++)
    if (list->at[i].step == 0 && n++ < WRITERS_NAMES)
      fprintf(out, "%*s%s", n == 1 ? indent : 0, n == 1 ? "" : ", ",
              value_label(list->at[i].scope, list->at[i].name).at);
  if (n > WRITERS_NAMES)
    fprintf(out, " and %u more", n - WRITERS_NAMES);
  if (n > 0)
    fputs(n == 1 ? " has its initial value\n" : " have their initial values\n", out);
}

/* Two processes that write one variable in turn are often the cause. Returns the step that it
 * has named, which the next call does not repeat. */
static uint32_t print_earlier(const struct last_write *w, uint32_t named,
                              const struct steps *steps) {
  if (w->earlier_step == 0 || w->earlier_step == named || w->earlier_process == NULL ||
      w->mover == NULL ||
      strcmp(w->earlier_process, steps_mover(steps->ts->shape, w->mover)) == 0)
    return named;
  fprintf(steps->out, "%*sbefore that, %s changed it in step %u\n",
          steps_note_indent(steps) + 2, "", w->earlier_process, w->earlier_step);
  return w->earlier_step;
}

static void print_write(const struct ts_shape *shape, const struct last_write *w,
                        const struct steps *steps) {
  fprintf(steps->out, "%*s%s was %swritten in step %u", steps_note_indent(steps), "",
          value_label(w->scope, w->name).at, w->only_changes ? "" : "last ", w->step);
  if (delayed_since(w) != 0)
    fprintf(steps->out, ", which committed the store of step %u", delayed_since(w));
  if (w->mover != NULL && w->mover->position.file != NULL) {
    fputs(" by ", steps->out);
    origins_print_statement(shape, w->mover, steps);
  }
  fputs(w->only_changes ? ", and has not changed since\n" : "\n", steps->out);
}

/* Returns the send that it has named, whose statement the next call does not repeat. An atomic
 * step may have several. */
static struct origin_step print_sender(const struct last_write *w, struct origin_step named,
                                       const struct steps *steps) {
  const bool is_copy = w->origin.sent.mover != NULL;
  const struct origin_step *sent = is_copy ? &w->origin.sent : &w->origin.used;
  const bool is_named = sent->step == named.step && sent->mover == named.mover;
  if (sent->mover == NULL || (!is_copy && (w->only_changes || is_named)))
    return named;
  fprintf(steps->out, "%*s", steps_note_indent(steps) + 2, "");
  if (is_copy)
    fprintf(steps->out, "its value was sent in step %u", sent->step);
  else
    fprintf(steps->out, "step %u read a value that was sent in step %u", w->origin.stored.step,
            sent->step);
  if (!is_named) {
    fputs(" by ", steps->out);
    origins_print_statement(steps->ts->shape, sent->mover, steps);
  }
  fputc('\n', steps->out);
  return *sent;
}

void writers_print(const struct writers *list, const struct steps *steps) {
  const struct ts_shape *shape = list->shape;
  const int indent = steps_note_indent(steps);
  uint32_t n_earlier = 0, named = 0;
  struct origin_step sent = {0};
  if (list->is_claim)
    fprintf(steps->out, "%*sthe claim reads the state before this step:\n", indent, "");
  for (uint32_t i = 0; i < list->n; i++) {
    const struct last_write *w = &list->at[i];
    uint32_t n_later = 0;
    for (uint32_t k = 0; k < list->n; k++)
      if (list->at[k].step > w->step || (list->at[k].step == w->step && k < i))
        n_later++;
    if (w->step > 0 && n_later >= WRITERS_LINES)
      n_earlier++;
    if (w->step == 0 || n_later >= WRITERS_LINES)
      continue;
    print_write(shape, w, steps);
    sent = print_sender(w, sent, steps);
    named = print_earlier(w, named, steps);
  }
  if (n_earlier > 0)
    fprintf(steps->out, "%*s… and %u more; --json lists them\n", indent, "", n_earlier);
  print_unwritten(list, indent, steps->out);
  if (list->has_more)
    fprintf(steps->out, "%*sonly the first %d variables were traced\n", indent, "",
            TS_MAX_READS);
}

static void write_statement(const struct ts_shape *shape, const struct ts_mover *m,
                            struct json *json) {
  const struct ts_position nowhere = {0};
  json_put_string(json, "process", m == NULL ? NULL : steps_mover(shape, m));
  json_put_string(json, "statement", m == NULL ? NULL : steps_statement(shape, m));
  steps_write_position(json, m == NULL ? &nowhere : &m->position);
}

void writers_write_json(const struct writers *list, struct json *json) {
  json_open_array(json, "writers", false);
  for (uint32_t i = 0; list != NULL && i < list->n; i++) {
    const struct origin_step *sent = &list->at[i].origin.sent;
    json_open_object(json, NULL, true);
    json_put_string(json, "name", list->at[i].name);
    json_put_unsigned(json, "step", list->at[i].step);
    json_put_bool(json, "only_changes", list->at[i].only_changes);
    write_statement(list->shape, list->at[i].mover, json);
    if (delayed_since(&list->at[i]) != 0)
      json_put_unsigned(json, "stored", delayed_since(&list->at[i]));
    if (sent->mover != NULL) {
      json_open_object(json, "sent", true);
      json_put_unsigned(json, "step", sent->step);
      write_statement(list->shape, sent->mover, json);
      json_close_object(json);
    }
    json_close_object(json);
  }
  json_close_array(json);
}
