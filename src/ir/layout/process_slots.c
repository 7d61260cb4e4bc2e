/* process_slots.c - bounds the number of live processes, and assigns templates to process
 * slots.
 *
 * To keep the vector short, this pass over-approximates the templates that may occupy each
 * slot. It uses what one instance of each template may run (spawn_walk.c), and how many
 * instances there may be.
 *
 * If one process runs all others before any can end, the k-th `run` fills a known slot.
 * Otherwise any template that is ever run may occupy any slot above the last initial process
 * that cannot end. A slot is as large as its largest template, so large ones are then removed
 * from the slots that a closer analysis rules out.
 *
 * If the bound (max_slots) is large, only some slots are laid out at first. The search restarts
 * with more when a `run` finds no free slot.
 */
#include "ir/layout/spawn_walk.h"

#define SLOTS_FEW   40u   /* up to this many beyond the initial processes are all laid out */
#define SLOTS_FIRST 8u    /* otherwise this many at first */
#define LARGE_BYTES 64u   /* a large template has this much data, */
#define LARGE_RATIO 4u    /* and this many times that of another */
#define MIN_SAVING  1024u /* bytes in all slots that justify renumbering the actions */

struct instance_counts {
  struct ir_model *model;
  struct spawns **spawns; /* by template */
  uint32_t *instances;    /* by template: bound on the instances ever created */
  uint8_t *run;           /* by template: some process may run it */
  uint32_t total;
};

static uint32_t bounded_add(uint64_t a, uint64_t b) {
  return (uint32_t)MIN_OF(IR_MAX_LIVE, a + b);
}

/* Iterates the bounds on instances to a fixed point. They saturate at IR_MAX_LIVE. */
static void count_instances(struct instance_counts *l) {
  struct ir_model *m = l->model;
  uint32_t n = m->n_processes;
  for (bool again = true; again;) {
    again = false;
    l->total = 0;
    for (uint32_t q = 0; q < n; q++) {
      uint64_t made = 0;
      for (uint32_t i = 0; i < m->n_active; i++)
        if (m->active[i]->index == q)
          made++;
      for (uint32_t p = 0; p < n; p++) {
        uint64_t runs = l->spawns[p]->max_instances[q];
        l->run[q] |= runs > 0 && l->instances[p] > 0;
        made = bounded_add(made, runs * l->instances[p]);
      }
      made = bounded_add(made, 0);
      if (made != l->instances[q])
        again = true;
      l->instances[q] = (uint32_t)made;
      l->total = bounded_add(l->total, made);
    }
  }
}

/* Lets template p occupy the slot. `argument` holds its parameters' values as far as they are
 * known, or is NULL. */
static void add_instance(struct ir_model *m, uint32_t slot, struct ir_process *p,
                         const struct ir_value *argument) {
  struct ir_slot *s = &m->slot[slot];
  for (uint32_t i = 0; i < s->n_instances; i++)
    if (s->instance[i].process == p)
      return;
  s->instance[s->n_instances++] = (struct ir_instance){.process = p, .argument = argument};
  p->n_instances++;
}

/* The template of the only instance that runs others, provided that no process can end before
 * its last `run`. Its k-th `run` then fills slot n_active + k. UINT32_MAX if there is none. */
static uint32_t only_runner(const struct instance_counts *l) {
  const struct ir_model *m = l->model;
  uint32_t runner = UINT32_MAX, instances = 0, slot = 0;
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (l->instances[p] && l->spawns[p]->any) {
      runner = p;
      instances += l->instances[p];
    }
  if (runner == UINT32_MAX || instances != 1 || l->spawns[runner]->gave_up || l->run[runner])
    return UINT32_MAX;
  for (uint32_t i = 0; i < m->n_active; i++)
    if (m->active[i]->index == runner)
      slot = i;
  for (uint32_t i = slot + 1; i < m->n_active; i++)
    if (m->active[i]->can_end)
      return UINT32_MAX;
  if (!l->spawns[runner]->interleaved)
    return runner;
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (l->run[p] && m->process[p]->can_end)
      return UINT32_MAX;
  return runner;
}

/* True if other processes may move between two `run`s. */
static bool runs_interleave(const struct instance_counts *l) {
  uint32_t bursts = 0;
  for (uint32_t p = 0; p < l->model->n_processes; p++)
    if (l->spawns[p]->any)
      bursts += l->instances[p] * (l->spawns[p]->interleaved || l->spawns[p]->gave_up ? 2 : 1);
  return bursts > 1;
}

/* The k-th `run` of the only runner fills process slot n_active + k. */
static void assign_in_order(const struct instance_counts *l, uint32_t runner) {
  struct ir_model *m = l->model;
  const struct spawns *f = l->spawns[runner];
  for (uint32_t i = 0; i < m->n_active; i++)
    add_instance(m, i, m->active[i], NULL);
  for (uint32_t k = 0; m->n_active + k < m->n_slots; k++)
    for (uint32_t q = 0; q < m->n_processes; q++)
      if (f->run[k].may_be != NULL && f->run[k].may_be[q])
        add_instance(m, m->n_active + k, m->process[q], f->run[k].argument[q]);
}

/* The arguments on which all `run`s of template q agree, or NULL if nothing is known. */
static const struct ir_value *common_arguments(const struct instance_counts *l, uint32_t q) {
  const struct ir_model *m = l->model;
  struct ir_value *all = NULL;
  for (uint32_t p = 0; p < m->n_processes; p++) {
    const struct spawns *f = l->spawns[p];
    if (f->gave_up && m->legacy.live_bound != IR_LIVE_TIGHT)
      return NULL;
    if (f->gave_up && f->max_instances[q] > 0)
      return NULL;
    for (uint32_t k = 0; f->any && k < IR_MAX_LIVE && f->run[k].may_be != NULL; k++)
      if (f->run[k].argument[q] != NULL)
        spawn_join(m->arena, &all, f->run[k].argument[q], m->process[q]->n_parameters);
  }
  return all;
}

/* No `run` fills the slot of an initial process that cannot end, or one below it. Slot 0 is
 * excluded, since the process that executes a `run` has a lower number than the new one. */
static uint32_t first_free_slot(const struct ir_model *m) {
  uint32_t first = 1;
  for (uint32_t i = 0; i < m->n_active; i++)
    if (!m->active[i]->can_end)
      first = i + 1;
  return first;
}

/* Lets each template that is ever run occupy every process slot that may be free. */
static void assign_anywhere(const struct instance_counts *l) {
  struct ir_model *m = l->model;
  const uint32_t first = first_free_slot(m);
  for (uint32_t i = 0; i < m->n_active; i++)
    add_instance(m, i, m->active[i], NULL);
  for (uint32_t q = 0; q < m->n_processes; q++) {
    const struct ir_value *arguments = l->run[q] ? common_arguments(l, q) : NULL;
    for (uint32_t i = first; l->run[q] && i < m->n_slots; i++)
      add_instance(m, i, m->process[q], arguments);
  }
}

/* ---- large templates ---- */

static uint64_t data_bytes(const struct ir_model *m, const struct ir_process *p) {
  uint64_t bytes = 0;
  for (uint32_t i = 0; i < p->n_variables; i++)
    if (!p->variable[i]->is_const)
      bytes += (uint64_t)p->variable[i]->length * ir_type_bytes(p->variable[i]->type);
  for (uint32_t i = 0; i < m->n_channels; i++)
    for (uint32_t k = 0; m->channel[i]->owner == p && k < m->channel[i]->n_fields; k++)
      bytes += (uint64_t)m->channel[i]->capacity * ir_type_bytes(m->channel[i]->field[k]);
  return bytes;
}

/* Bounds the descendants of one instance. Beyond its children, they count as unbounded. */
static uint32_t count_descendants(const struct instance_counts *l, uint32_t p) {
  uint32_t n = 0;
  for (uint32_t q = 0; q < l->model->n_processes; q++)
    if (l->spawns[p]->max_instances[q] > 0)
      n = bounded_add(n, l->spawns[q]->any ? IR_MAX_LIVE : l->spawns[p]->max_instances[q]);
  return n;
}

/* Marks the slots into which initial process `runner` may run the goal. A `run` fills the slot
 * after the live processes, whose number is between `low` and `high`. False if unknown. */
static bool mark_slots(const struct instance_counts *l, uint32_t runner,
                       const struct spawn_globals *globals, bool *fits) {
  const struct ir_model *m = l->model;
  const struct spawns *f = spawn_analyse(m, m->active[runner], globals);
  uint32_t low = runner + 1, high = m->n_active;
  for (uint32_t i = 0; i < m->n_active; i++)
    high += i == runner ? 0 : count_descendants(l, m->active[i]->index);
  for (uint32_t k = 0; k < f->max_runs && !f->gave_up; k++) {
    for (uint32_t i = low; i <= high && i < IR_MAX_LIVE; i++)
      fits[i] |= f->run[k].may_be[globals->goal->index];
    bool may_end = false;
    for (uint32_t q = 0; f->interleaved && q < m->n_processes; q++)
      if (f->run[k].may_be[q]) {
        may_end |= m->process[q]->can_end;
        high += count_descendants(l, q);
      }
    if (!may_end)
      low++;
    high++;
  }
  return !f->gave_up;
}

/* Marks the slots that the goal may occupy. False unless only initial processes run it. */
static bool find_slots(const struct instance_counts *l, const struct spawn_globals *globals,
                       bool *fits) {
  const struct ir_model *m = l->model;
  const uint32_t goal = globals->goal->index;
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (l->run[p] && l->spawns[p]->max_instances[goal] > 0)
      return false;
  for (uint32_t i = 0; i < m->n_active; i++) {
    fits[i] |= m->active[i] == globals->goal;
    if (l->spawns[m->active[i]->index]->max_instances[goal] > 0 &&
        !mark_slots(l, i, globals, fits))
      return false;
  }
  return true;
}

/* Leaves the slot at least one instance. */
static void remove_instance(struct ir_model *m, struct ir_slot *s, struct ir_process *p) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < s->n_instances; i++)
    if (s->instance[i].process != p || s->n_instances == 1)
      s->instance[n++] = s->instance[i];
  m->has_narrowed |= n < s->n_instances;
  p->n_instances -= s->n_instances - n;
  s->n_instances = n;
}

static void narrow_large_templates(const struct instance_counts *l) {
  struct ir_model *m = l->model;
  struct spawn_globals *globals = NULL;
  uint64_t least = UINT32_MAX;
  for (uint32_t q = 0; q < m->n_processes; q++)
    if (l->run[q] && data_bytes(m, m->process[q]) < least)
      least = data_bytes(m, m->process[q]);
  for (uint32_t q = 0; q < m->n_processes; q++) {
    const uint64_t bytes = data_bytes(m, m->process[q]);
    if (!l->run[q] || bytes < LARGE_BYTES || bytes < LARGE_RATIO * least ||
        bytes * m->max_slots < MIN_SAVING)
      continue;
    bool fits[IR_MAX_LIVE] = {false};
    globals = globals != NULL ? globals : spawn_globals(m, true);
    globals->goal = m->process[q];
    if (!find_slots(l, globals, fits))
      continue;
    for (uint32_t i = 0; i < m->n_slots; i++)
      if (!fits[i])
        remove_instance(m, &m->slot[i], m->process[q]);
  }
}

/* ---- the pass ---- */

/* The number of process slots to lay out at first. A small bound is often reached, and costs
 * little. Under a large one, most models use few slots, yet every row would have the size of
 * the longest state. */
static uint32_t initial_slot_count(const struct ir_model *m) {
  return m->max_slots <= m->n_active + SLOTS_FEW ? m->max_slots : m->n_active + SLOTS_FIRST;
}

static void number_variables(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_globals; i++)
    m->global[i]->position = i;
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t i = 0; i < m->process[p]->n_variables; i++)
      m->process[p]->variable[i]->position = i;
}

/* Bounds other than IR_LIVE_TIGHT track no globals; they reproduce the layout of old trails. */
static struct instance_counts count_all(struct ir_model *m) {
  number_variables(m);
  uint32_t n = m->n_processes;
  struct instance_counts l = {.model = m,
                              .spawns = ARENA_ARRAY(m->arena, n, struct spawns *),
                              .instances = ARENA_ARRAY(m->arena, n, uint32_t),
                              .run = ARENA_ARRAY(m->arena, n, uint8_t)};
  const struct spawn_globals *globals = m->legacy.live_bound == IR_LIVE_TIGHT
                                            ? spawn_globals(m, false)
                                            : ARENA_NEW(m->arena, struct spawn_globals);
  for (uint32_t p = 0; p < n; p++) {
    l.spawns[p] = spawn_analyse(m, m->process[p], globals);
    m->process[p]->can_end = l.spawns[p]->control->can_end;
  }
  count_instances(&l);
  return l;
}

static uint32_t bound_slots(const struct instance_counts *l, uint32_t runner) {
  const uint32_t n_active = l->model->n_active;
  return runner != UINT32_MAX ? bounded_add(n_active, l->spawns[runner]->max_runs)
                              : MAX_OF(l->total, n_active);
}

/* Marks the slots that a `run` of template q may fill. They lie above the first initial process
 * that runs any other. */
static void mark_runs(const struct instance_counts *l, uint32_t q, bool *possible) {
  const struct ir_model *m = l->model;
  const uint32_t runner = only_runner(l), end = bound_slots(l, runner);
  if (runner != UINT32_MAX) {
    const struct spawn_run *run = l->spawns[runner]->run;
    for (uint32_t k = 0; m->n_active + k < end; k++)
      possible[m->n_active + k] = run[k].may_be != NULL && run[k].may_be[q];
    return;
  }
  bool fits[IR_MAX_LIVE] = {false};
  struct spawn_globals *globals = spawn_globals(m, true);
  globals->goal = m->process[q];
  const bool is_known = find_slots(l, globals, fits);
  uint32_t creator = 0;
  while (creator < m->n_active && !l->spawns[m->active[creator]->index]->any)
    creator++;
  for (uint32_t i = MAX_OF(first_free_slot(m), creator + 1); i < end; i++)
    possible[i] = !is_known || fits[i];
}

const bool *ir_possible_pids(struct ir_model *m, const struct ir_process *p) {
  const struct instance_counts l = count_all(m);
  bool *possible = ARENA_ARRAY(m->arena, IR_MAX_LIVE, bool);
  if (l.run[p->index])
    mark_runs(&l, p->index, possible);
  for (uint32_t i = 0; i < m->n_active; i++)
    possible[i] |= m->active[i] == p;
  return possible;
}

void ir_assign_slots(struct ir_model *m) {
  const struct instance_counts l = count_all(m);
  const uint32_t n = m->n_processes, runner = only_runner(&l);
  for (uint32_t p = 0; p < n; p++)
    m->process[p]->n_instances = 0;
  m->max_slots = bound_slots(&l, runner);
  m->n_slots = m->wanted_slots > 0 ? m->wanted_slots : initial_slot_count(m);
  m->n_slots = MAX_OF(m->n_slots, m->n_active);
  m->n_slots = MIN_OF(m->n_slots, m->max_slots);
  m->slot = ARENA_ARRAY(m->arena, m->n_slots, struct ir_slot);
  for (uint32_t i = 0; i < m->n_slots; i++)
    m->slot[i].instance = ARENA_ARRAY(m->arena, n, struct ir_instance);
  if (runner != UINT32_MAX)
    assign_in_order(&l, runner);
  else
    assign_anywhere(&l);
  m->runs_anywhere = runner == UINT32_MAX && runs_interleave(&l);
  m->has_narrowed = false;
  if (!m->legacy.keeps_slots && !m->legacy.is_basic && m->legacy.live_bound == IR_LIVE_TIGHT)
    narrow_large_templates(&l);
  m->live_varies = false;
  for (uint32_t p = 0; p < n; p++) {
    m->live_varies |= l.instances[p] && (m->process[p]->can_end || l.run[p]);
    m->process[p]->max_instances = l.instances[p];
  }
}
