/* writers.c - finds the last write to each variable of a failed condition. See writers.h.
 *
 * A first replay compares states, and finds the last change of each variable. A second one has
 * the front end execute these events again, for the statement, and the later ones, which may
 * write the same value. The event with the fault counts only up to there.
 */
#include "report/trail/writers.h"

#include <string.h>

struct finder {
  const struct writers_request *request;
  const struct ts *ts;
  struct writers list;
  uint32_t step;
  bool is_second;
  uint8_t *previous;
  uint32_t length;
};

static const struct ts_channel *channel_of(const struct ts_shape *shape, uint32_t slot) {
  const uint32_t channel = shape->variable[shape->slot[slot].variable].channel;
  return channel == 0 ? NULL : &ts_notes(shape)->channel[channel - 1];
}

/* In a rendezvous that is one action, either mover may have written. */
static void note_deed(void *context, uint32_t step, enum ts_deed deed, uint32_t slot) {
  const struct finder *f = context;
  const struct ts_shape *shape = f->ts->shape;
  const struct ts_action *action = &shape->action[f->request->details->action[step]];
  (void)deed;
  for (struct last_write *w = f->list.at; slot != TS_NONE && w < f->list.at + f->list.n; w++)
    if (w->slot == slot + (shape->product_of != NULL) && w->step <= f->step) {
      w->step = f->step;
      w->mover = action->n_movers == 1 ? action->mover : NULL;
    }
}

static void note_changes(const struct finder *f, const uint8_t *state) {
  const struct ts_shape *shape = f->ts->shape;
  for (struct last_write *w = f->list.at; w < f->list.at + f->list.n; w++)
    if (ts_slot_exists(shape, w->slot, state) &&
        (!ts_slot_exists(shape, w->slot, f->previous) ||
         ts_value(&shape->slot[w->slot], f->previous) !=
             ts_value(&shape->slot[w->slot], state)))
      w->step = f->step;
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
    f->list.only_changes |= is_later;
    return;
  }
  ts_explain_event(f->ts, f->previous,
                   &(struct ts_event_prefix){.action = d->action, .n = d->n_steps},
                   &(struct ts_observer){.deed = note_deed, .context = f}, d->budget);
}

static bool replay_step(void *context, uint32_t n, const struct ts_edge *edge,
                        const uint8_t *state, uint32_t length) {
  struct finder *f = context;
  const struct writers_request *r = f->request;
  f->step = n;
  if (edge != NULL && r->fault != NULL && n == r->trail->n_events) {
    if (f->is_second)
      details_read(r->details, r->inside, f->previous, f->length, edge->event);
    return true;
  }
  if (edge != NULL && f->is_second)
    note_writes(f, edge->event);
  else if (edge != NULL)
    note_changes(f, state);
  ts_copy(f->ts->shape, f->previous, state, length);
  f->length = length;
  return true;
}

struct writers writers_find(const struct writers_request *r, struct arena *arena) {
  const struct details *d = r->details;
  const struct ts_shape *shape = d->ts->shape;
  struct finder f = {r, d->ts, .list.shape = shape,
                     .list.at = ARENA_ARRAY(arena, r->reads->n, struct last_write),
                     .previous = arena_alloc(arena, ts_stride(shape) + 8u)};
  for (uint32_t i = 0; i < r->reads->n; i++) {
    struct last_write *w = &f.list.at[f.list.n];
    struct value value;
    w->slot = r->reads->slot[i] + (shape->product_of != NULL);
    if (channel_of(shape, w->slot) != NULL)
      snprintf(w->name, sizeof w->name, "%s", channel_of(shape, w->slot)->name);
    else
      ts_slot_name(shape, w->slot, w->name, sizeof w->name);
    f.list.n += !(value_read(shape, w->slot, r->last, &value) && value.is_own_channel);
  }
  f.is_second = f.list.n > 0 && search_replay(f.ts, r->trail, d->budget, replay_step, &f);
  if (!f.is_second || !search_replay(f.ts, r->trail, d->budget, replay_step, &f))
    return (struct writers){0};
  const struct ts_observer observer = {.deed = note_deed, .context = &f};
  if (r->fault != NULL)
    ts_explain_fault(f.ts, f.previous,
                     &(struct ts_event_prefix){d->action, d->n_steps, r->fault->position,
                                               .observer = &observer},
                     arena);
  return f.list;
}

void writers_print(const struct writers *list, const struct steps *steps) {
  const struct ts_shape *shape = steps->ts->shape;
  for (uint32_t i = 0; i < list->n; i++) {
    const struct last_write *w = &list->at[i];
    char label[VALUE_NAME];
    fprintf(steps->out, "%*s%s ", steps->number_width + 4, "",
            value_label(shape, w->name, label));
    if (w->step == 0)
      fputs("has its initial value", steps->out);
    else
      fprintf(steps->out, "was %swritten in step %u", list->only_changes ? "" : "last ",
              w->step);
    if (w->mover != NULL && w->mover->position.file != NULL)
      fprintf(steps->out, " by %s: %s (%s:%u)", steps_mover(shape, w->mover),
              steps_statement(shape, w->mover), w->mover->position.file,
              w->mover->position.line);
    fputs(list->only_changes && w->step > 0 ? ", and has not changed since\n" : "\n",
          steps->out);
  }
}

void writers_write_json(const struct writers *list, struct json *json) {
  json_open_array(json, "writers", false);
  for (uint32_t i = 0; list != NULL && i < list->n; i++) {
    const struct ts_mover *m = list->at[i].mover;
    json_open_object(json, NULL, true);
    json_put_string(json, "name", list->at[i].name);
    json_put_unsigned(json, "step", list->at[i].step);
    json_put_string(json, "process", m == NULL ? NULL : steps_mover(list->shape, m));
    json_put_string(json, "statement", m == NULL ? NULL : steps_statement(list->shape, m));
    steps_write_position(json, m == NULL ? &(struct ts_position){0} : &m->position);
    json_close_object(json);
  }
  json_close_array(json);
}
