/* processes.c - finds the processes and channels of a state. See interpreter.h. */
#include "ir/step/interpreter.h"

uint32_t step_live(struct interpreter *in) {
  const struct ir_model *model = in->m->model;
  return model->live_varies ? (uint32_t)step_read(in, model->live_slot) : model->n_active;
}

static bool is_live(struct interpreter *in, const struct step_process *p) {
  return in->m->model->live_varies ? step_is_at_least(in, p->location, 1)
                                   : p->number < in->m->model->n_active;
}

const struct step_process *step_process(struct interpreter *in, int64_t number) {
  const struct step_model *m = in->m;
  if (number < 0 || number >= m->model->n_slots)
    return NULL;
  const struct step_process *p = &m->process[m->in_slot[number]];
  const struct step_process *end = &m->process[m->in_slot[number + 1]];
  if (end - p == 1)
    return is_live(in, p) ? p : NULL;
  const int32_t tag = p == end ? 0 : step_read(in, m->model->slot[number].tag_slot);
  while (p < end && (int32_t)p->process->index + 1 != tag)
    p++;
  return p < end ? p : NULL;
}

const struct step_process *step_first_of(struct interpreter *in,
                                         const struct ir_process *process) {
  for (uint32_t i = 0; i < in->m->stepper.n_processes; i++)
    if (in->m->process[i].process == process && is_live(in, &in->m->process[i]))
      return &in->m->process[i];
  return NULL;
}

const struct step_process *step_instance(const struct step_model *m, uint32_t number,
                                         const struct ir_process *process) {
  for (uint32_t i = number < m->model->n_slots ? m->in_slot[number] : TS_NONE;
       i != TS_NONE && i < m->in_slot[number + 1]; i++)
    if (m->process[i].process == process)
      return &m->process[i];
  return NULL;
}

uint32_t step_location(struct interpreter *in, const struct step_process *p) {
  return p == in->sender ? in->sender_at : (uint32_t)step_read(in, p->location) - 1;
}

bool step_is_at(struct interpreter *in, const struct step_process *p, uint32_t location) {
  return p == in->sender ? in->sender_at == location
                         : stepper_equals(in->path, p->location, location + (int64_t)1);
}

/* The channels that a process has if it is live. Its template matters only if they differ. */
static uint32_t count_channels(struct interpreter *in, uint32_t number) {
  const struct step_model *m = in->m;
  const uint32_t first = m->in_slot[number], end = m->in_slot[number + 1];
  for (uint32_t i = first; i < end; i++)
    if (m->process[i].tables->n_channels != m->process[first].tables->n_channels) {
      const struct step_process *p = step_process(in, number);
      return p == NULL ? 0 : p->tables->n_channels;
    }
  return first == end ? 0 : m->process[first].tables->n_channels;
}

uint32_t step_first_channel(struct interpreter *in, uint32_t number) {
  uint32_t first = in->m->n_channels + 1;
  for (uint32_t i = 0; i < number; i++)
    first += count_channels(in, i);
  return first;
}

struct step_queue step_find_channel(struct interpreter *in, int32_t number) {
  const struct step_model *m = in->m;
  const struct step_queue none = {NULL, 0};
  if (number < 1)
    return none;
  uint32_t rest = (uint32_t)number - 1;
  if (rest < m->n_channels)
    return (struct step_queue){&m->channel[rest], 0};
  rest -= m->n_channels;
  for (uint32_t i = 0; i < m->model->n_slots; i++) {
    const uint32_t n = count_channels(in, i);
    if (rest < n) {
      const struct step_process *p = step_process(in, i);
      return p == NULL ? none : (struct step_queue){&p->tables->channel[rest], p->shift};
    }
    rest -= n;
  }
  return none;
}
