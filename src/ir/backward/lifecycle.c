/* lifecycle.c - undoes the creation and the termination of a process.
 *
 * A process that was just created is the youngest, at its initial location, with its arguments
 * and initial values; before that, its process slot was empty. A process that just terminated
 * was the youngest, and its variables become unknowns. Its channels may have held any number of
 * messages with any possible field values. These are enumerated at once, because earlier steps
 * shift messages and cannot do that with unknowns.
 */
#include "ir/backward/walk.h"

/* Saves the context of the creator while the initialisation of a new process is undone. */
struct undo_creation {
  const struct undo_creation *outer;
  void (*then)(struct walk *);
  const struct small_steps *steps; /* the creator's steps */
  struct temporary *temporary;
  uint32_t k, instance;
};

/* True if the slot is unknown or has this value. */
static bool may_be(const struct walk *w, uint32_t slot, int32_t value) {
  return partial_is_unknown(&w->row, slot) || partial_value(&w->row, slot) == value;
}

/* ---- the state of a new process ---- */

/* The index of the instance's own channel whose number is kept in that element of `v`, or
 * TS_NONE. */
static uint32_t handle_of(const struct walk *w, uint32_t instance, const struct ir_variable *v,
                          uint32_t element) {
  const struct flat_model *a = w->u->instances->flat;
  for (uint32_t i = 0; i < a->plain->process[instance]->n_own_channels; i++) {
    const struct ir_channel *c = a->instance[instance].channel[i];
    if (c->handle == v && c->handle_element == element)
      return i;
  }
  return TS_NONE;
}

/* The number of the instance's first channel. */
static uint32_t first_channel(const struct walk *w, uint32_t instance) {
  const struct flat_model *a = w->u->instances->flat;
  uint32_t n = a->n_global_channels + 1;
  for (uint32_t i = 0; i < a->plain->n_processes; i++)
    if (a->instance[i].number < a->instance[instance].number && undo_is_live(w, i))
      n += a->plain->process[i]->n_own_channels;
  return n;
}

/* True if the variable may hold its initial value. For a `chan` that declares a channel, that
 * is the channel's number. */
static bool is_initial(const struct walk *w, uint32_t instance, const struct ir_variable *v) {
  for (uint32_t i = 0; i < v->length; i++) {
    const uint32_t handle = handle_of(w, instance, v, i);
    int32_t value = v->initial == NULL ? 0 : v->initial[i];
    if (handle != TS_NONE)
      value = values_truncate_one((int32_t)(first_channel(w, instance) + handle), v->type);
    if (!may_be(w, v->first_slot + i, value))
      return false;
  }
  return true;
}

static bool is_empty(const struct walk *w, const struct ir_channel *c) {
  return c->capacity == 0 || partial_value(&w->row, c->count_slot) == 0;
}

/* True if the instance may just have been created. Copies its parameters to the temporaries of
 * the `run`. */
static bool is_new(struct walk *w, const struct small_step *step, uint32_t instance) {
  const struct ir_process *p = w->u->model->process[instance];
  if (!may_be(w, p->location_slot, (int32_t)p->initial))
    return false;
  for (uint32_t i = 0; i < p->n_variables; i++) {
    const struct ir_variable *v = p->variable[i];
    if (v->is_const || v->length == 0)
      continue;
    if (i < p->n_parameters && i < step->n) {
      const bool is_known = !partial_is_unknown(&w->row, v->first_slot);
      w->temporary[step->temporary + i] = (struct temporary){
          is_known ? partial_value(&w->row, v->first_slot) : 0, is_known, v->type};
    } else if (i < p->n_parameters ? !may_be(w, v->first_slot, 0)
                                   : !is_initial(w, instance, v)) {
      return false;
    }
  }
  for (uint32_t i = 0; i < p->n_own_channels; i++)
    if (!is_empty(w, w->u->instances->flat->instance[instance].channel[i]))
      return false;
  return true;
}

/* ---- creation ---- */

/* Empties the process slot of the youngest instance. */
static void clear_process_slot(struct walk *w, uint32_t instance) {
  const struct ir_process *p = w->u->model->process[instance];
  const struct flat_instance *s = &w->u->instances->flat->instance[instance];
  const struct ir_slot *slot = &w->u->model->slot[s->number];
  partial_set(&w->row, w->u->model->live_slot, (int32_t)s->number);
  if (slot->tag_slot != TS_NONE)
    partial_set(&w->row, slot->tag_slot, 0);
  partial_set(&w->row, p->location_slot, 0);
  for (uint32_t i = 0; i < p->n_variables; i++)
    for (uint32_t k = 0; !p->variable[i]->is_const && k < p->variable[i]->length; k++)
      partial_set(&w->row, p->variable[i]->first_slot + k, 0);
}

/* Undoes the creation itself, if the instance looks new, and continues with the steps before
 * k. */
static void remove_process(struct walk *w, uint32_t k, uint32_t instance) {
  const uint32_t mark = w->row.n_changes;
  if (is_new(w, &w->steps->at[k], instance)) {
    clear_process_slot(w, instance);
    w->undo_steps(w, k);
  }
  partial_rollback(&w->row, mark);
}

/* Called when the initialisation is undone: removes the process and resumes undoing the
 * creator. */
static void resume_creator(struct walk *w) {
  const struct undo_creation *creation = w->creation;
  const struct small_steps *steps = w->steps;
  struct temporary *temporary = w->temporary;
  w->creation = creation->outer;
  w->then = creation->then;
  w->steps = creation->steps;
  w->temporary = creation->temporary;
  remove_process(w, creation->k, creation->instance);
  w->temporary = temporary;
  w->steps = steps;
  w->then = resume_creator;
  w->creation = creation;
}

/* Undoes the initialisers of the new process, for the `run` in step k. */
static void undo_start(struct walk *w, uint32_t k, uint32_t instance) {
  const struct undo_creation creation = {w->creation,  w->then, w->steps,
                                         w->temporary, k,       instance};
  w->creation = &creation;
  w->then = resume_creator;
  undo_nested(w, &w->u->instances->start[instance]);
  w->steps = creation.steps;
  w->then = creation.then;
  w->creation = creation.outer;
}

/* The youngest live instance if it has this template, otherwise TS_NONE. */
static uint32_t youngest(const struct walk *w, const struct ir_process *template) {
  const struct flat_model *a = w->u->instances->flat;
  const uint32_t live = undo_n_live(w);
  for (uint32_t i = live == 0 ? 0 : a->first[live - 1]; live > 0 && i < a->first[live]; i++)
    if (a->instance[i].instance->process == template && undo_is_live(w, i))
      return i;
  return TS_NONE;
}

/* The new process's number is known if it was assigned to a variable that still holds it. */
void undo_run(struct walk *w, uint32_t k) {
  const struct small_step *step = &w->steps->at[k];
  const struct ir_model *m = w->u->model;
  const uint32_t instance = m->live_varies ? youngest(w, step->run->process) : TS_NONE;
  if (instance == TS_NONE)
    return;
  const struct temporary *number = &w->temporary[step->temporary + step->n];
  const int32_t own = (int32_t)w->u->instances->flat->instance[instance].number;
  if (step->run->target != NULL && number->known &&
      values_truncate_one(own, number->type) != number->value)
    return;
  if (w->u->instances->start[instance].n > 0)
    undo_start(w, k, instance);
  else
    remove_process(w, k, instance);
}

/* ---- termination ---- */

/* Channel i of the process that ends in step k. */
static const struct ir_channel *own_channel(const struct walk *w, uint32_t k, uint32_t i) {
  return w->u->instances->flat->instance[w->steps->at[k].process->index].channel[i];
}

static void fill_channels(struct walk *w, uint32_t k, uint32_t i);

/* Enumerates the first n fields of channel i, counted across its messages. */
static void fill_fields(struct walk *w, uint32_t k, uint32_t i, uint32_t n) {
  const struct ir_channel *c = own_channel(w, k, i);
  if (n-- == 0) {
    fill_channels(w, k, i + 1);
    return;
  }
  const uint32_t field = n % c->n_fields, mark = w->row.n_changes;
  const struct values *values = bounds_ever(w->u->bounds, ir_channel_cell(c, 0, field).slot);
  if (!undo_may_try(w, values))
    return;
  for (int64_t v = INT64_MIN; !undo_is_stopped(w) && values_next(values, &v);) {
    partial_set(&w->row, ir_channel_cell(c, n / c->n_fields, field).slot, (int32_t)v);
    fill_fields(w, k, i, n);
    partial_rollback(&w->row, mark);
  }
}

/* False if the row has two values that cannot occur together (ir/values/pairs.h). That usually
 * leaves only one channel length, which saves enumerating the messages for the others. */
static bool is_length_possible(const struct walk *w) {
  const struct undo *u = w->u;
  return u->pairs == NULL || pairs_allow(u->pairs, &w->row, w->now);
}

/* Enumerates the contents of the process's channels, from channel i on. */
static void fill_channels(struct walk *w, uint32_t k, uint32_t i) {
  const uint32_t n_channels = w->steps->at[k].process->n_own_channels, mark = w->row.n_changes;
  while (i < n_channels && own_channel(w, k, i)->capacity == 0)
    i++;
  if (i == n_channels) {
    w->undo_steps(w, k);
    return;
  }
  const struct ir_channel *c = own_channel(w, k, i);
  for (uint32_t n = 0; n <= c->capacity && !undo_is_stopped(w); n++) {
    partial_set(&w->row, c->count_slot, (int32_t)n);
    if (is_length_possible(w))
      fill_fields(w, k, i, n * c->n_fields);
    partial_rollback(&w->row, mark);
  }
}

void undo_end(struct walk *w, uint32_t k) {
  const struct small_step *step = &w->steps->at[k];
  const struct ir_process *p = step->process;
  const struct flat_instance *s = &w->u->instances->flat->instance[p->index];
  const struct ir_slot *slot = &w->u->model->slot[s->number];
  const uint32_t mark = w->row.n_changes;
  if (s->number != undo_n_live(w))
    return;
  partial_set(&w->row, w->u->model->live_slot, (int32_t)s->number + 1);
  if (slot->tag_slot != TS_NONE)
    partial_set(&w->row, slot->tag_slot, (int32_t)s->instance->process->index + 1);
  partial_set(&w->row, p->location_slot, (int32_t)step->edge->from);
  for (uint32_t i = 0; i < p->n_variables; i++)
    for (uint32_t n = 0; !p->variable[i]->is_const && n < p->variable[i]->length; n++)
      partial_set_unknown(&w->row, p->variable[i]->first_slot + n);
  for (uint32_t i = 0; i < p->n_own_channels; i++) {
    const struct ir_channel *c = s->channel[i];
    if (s->has_fixed_handle[i])
      partial_set(
          &w->row, c->handle->first_slot + c->handle_element,
          values_truncate_one((int32_t)(first_channel(w, p->index) + i), c->handle->type));
    if (c->capacity > 0)
      partial_set_unknown(&w->row, c->count_slot);
  }
  fill_channels(w, k, 0);
  partial_rollback(&w->row, mark);
}
