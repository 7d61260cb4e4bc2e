/* process_view.c - reads the processes' locations from a state. See process_view.h. */
#include "search/reduce/por/process_view.h"

#include "search/reduce/por/local_steps.h"

#include <string.h>

/* ---- opening ---- */

static void *alloc_array(struct process_view *p, size_t n, size_t size) {
  return budget_alloc(p->budget, BUDGET_OTHER, (n + 1) * size);
}

static void free_array(struct process_view *p, void *at, size_t n, size_t size) {
  budget_free(p->budget, BUDGET_OTHER, at, (n + 1) * size);
}

void process_view_close(struct process_view *p) {
  const struct ts_control *c = p->control;
  if (c == NULL)
    return;
  free_array(p, p->is_local, c->n_locations, sizeof *p->is_local);
  free_array(p, p->reader, c->n_processes, sizeof *p->reader);
  free_array(p, p->step, p->n_steps, sizeof *p->step);
  free_array(p, p->location, c->n_processes, sizeof *p->location);
  free_array(p, p->process, c->n_processes, sizeof *p->process);
  free_array(p, p->local, c->n_processes, sizeof *p->local);
  free_array(p, p->enabled, c->n_steps, sizeof *p->enabled);
  free_array(p, p->occupied, p->conflict->words, sizeof *p->occupied);
  free_array(p, p->process_bit, c->n_locations, sizeof *p->process_bit);
  free_array(p, p->live, c->n_processes, sizeof *p->live);
}

static bool open_arrays(struct process_view *p) {
  const struct ts_control *c = p->control;
  p->is_local = alloc_array(p, c->n_locations, sizeof *p->is_local);
  p->reader = alloc_array(p, c->n_processes, sizeof *p->reader);
  p->step = alloc_array(p, p->n_steps, sizeof *p->step);
  p->location = alloc_array(p, c->n_processes, sizeof *p->location);
  p->process = alloc_array(p, c->n_processes, sizeof *p->process);
  p->local = alloc_array(p, c->n_processes, sizeof *p->local);
  p->enabled = alloc_array(p, c->n_steps, sizeof *p->enabled);
  p->occupied = alloc_array(p, p->conflict->words, sizeof *p->occupied);
  p->process_bit = alloc_array(p, c->n_locations, sizeof *p->process_bit);
  p->live = alloc_array(p, c->n_processes, sizeof *p->live);
  return p->is_local != NULL && p->reader != NULL && p->step != NULL && p->location != NULL &&
         p->process != NULL && p->local != NULL && p->enabled != NULL && p->occupied != NULL &&
         p->process_bit != NULL && p->live != NULL;
}

/* The offset of a slot that is an unsigned byte; TS_NONE for any other slot, or for none. */
static uint32_t byte_of(const struct process_view *p, uint32_t slot) {
  const struct ts_slot *s = slot == TS_NONE ? NULL : &p->shape->slot[slot];
  return s != NULL && s->bytes == 1 && !s->is_signed ? s->offset : TS_NONE;
}

static void aim_reader(const struct process_view *p, struct location_reader *f, uint32_t i) {
  const struct ts_process *it = &p->control->process[i];
  const struct ts_slot *at =
      it->location_slot == TS_NONE ? NULL : &p->shape->slot[it->location_slot];
  f->process = i;
  f->first = it->first;
  f->number = it->number;
  f->tag = it->tag;
  f->live = byte_of(p, it->live_slot);
  f->tag_at = byte_of(p, it->tag_slot);
  f->is_plain = at != NULL && at->bytes <= 2 && !at->is_signed &&
                (f->tag_at == TS_NONE) == (it->tag_slot == TS_NONE) &&
                (f->live == TS_NONE) == (it->live_slot == TS_NONE);
  f->offset = f->is_plain ? at->offset : 0;
  f->is_long = f->is_plain && at->bytes == 2;
}

static void make_readers(struct process_view *p) {
  for (uint32_t i = 0; i < p->control->n_processes; i++) {
    const struct ts_process *it = &p->control->process[i];
    if (i == 0 || it->tag_slot == TS_NONE || it->tag_slot != it[-1].tag_slot) {
      p->reader[p->n_readers].begin = i;
      aim_reader(p, &p->reader[p->n_readers++], i);
    }
    p->reader[p->n_readers - 1].end = i + 1;
    p->location[i] = TS_NONE;
  }
}

/* Precomputes, for each step of each action, what process_view_add_events() needs. */
static void make_steps(struct process_view *p) {
  const struct ts_control *c = p->control;
  for (size_t i = 0; i < p->n_steps; i++) {
    uint32_t number = c->action_steps.item[i];
    const struct ts_step *step = &c->step[number];
    uint32_t nth = number - c->first_step[step->from];
    p->step[i] =
        (struct view_step){number, step->process, step->from, p->conflict->bit[step->from],
                           nth < 64 ? UINT64_C(1) << nth : 0};
  }
}

static void make_process_bits(struct process_view *p) {
  p->is_wide = p->conflict->words > 1;
  p->visible = UINT64_C(1) << (p->is_wide ? PROCESS_BITS - 1 : p->conflict->visible_bit);
  for (uint32_t i = 0; i < p->control->n_processes && !p->is_wide; i++) {
    const struct ts_process *it = &p->control->process[i];
    for (uint32_t l = it->first; l < it->first + it->n_locations; l++)
      p->process_of[p->conflict->bit[l]] = i;
  }
}

/* If no process ever moves, the view is the same in all states and is computed once. */
static void prepare_static(struct process_view *p) {
  p->is_static = local_steps_is_static(p->control);
  p->n_live = p->is_static ? p->control->n_processes : 0;
  for (uint32_t i = 0; i < p->n_live; i++) {
    p->live[i] = i;
    p->location[i] = p->control->process[i].first;
    if (p->is_local[p->location[i]])
      p->local[p->n_local++] = i;
  }
}

bool process_view_open(struct process_view *p, const struct conflict *conflict,
                       struct budget *budget) {
  const struct relations *related = conflict->relations;
  *p = (struct process_view){
      .shape = related->shape,
      .control = related->control,
      .conflict = conflict,
      .budget = budget,
      .n_steps = related->control->action_steps.start[related->shape->n_actions]};
  if (!open_arrays(p))
    return false;
  make_readers(p);
  make_steps(p);
  make_process_bits(p);
  local_steps_find(conflict, p->is_local);
  prepare_static(p);
  return true;
}

/* ---- a state ---- */

static inline uint32_t value_of(const struct process_view *p, uint32_t slot,
                                const uint8_t *row) {
  const struct ts_slot *s = &p->shape->slot[slot];
  return s->bytes == 1 && !s->is_signed ? row[s->offset] : (uint32_t)ts_value(s, row);
}

/* A process is live if the count in its live_slot exceeds its number, and its tag_slot holds
 * its tag. Either slot may be absent. */
static bool is_live(const struct process_view *p, const struct ts_process *it,
                    const uint8_t *row) {
  return (it->live_slot == TS_NONE || value_of(p, it->live_slot, row) > it->number) &&
         (it->tag_slot == TS_NONE || value_of(p, it->tag_slot, row) == it->tag);
}

/* Aims the reader at its live process, and returns that one's location, or TS_NONE. */
static uint32_t find_location(struct process_view *p, struct location_reader *f,
                              const uint8_t *row) {
  for (uint32_t i = f->begin; i < f->end; i++) {
    const struct ts_process *it = &p->control->process[i];
    if (!is_live(p, it, row))
      continue;
    if (i != f->process) {
      p->location[f->process] = TS_NONE;
      p->process[f->process] = (struct view_process){0, 0};
      aim_reader(p, f, i);
    }
    return it->first + (it->location_slot == TS_NONE ? 0 : value_of(p, it->location_slot, row));
  }
  return TS_NONE;
}

/* The same, but fast if the live process is that of the previous state. */
static inline uint32_t read_location(struct process_view *p, struct location_reader *f,
                                     const uint8_t *row) {
  if (f->live != TS_NONE && row[f->live] <= f->number)
    return TS_NONE;
  if (!f->is_plain || (f->tag_at != TS_NONE && row[f->tag_at] != f->tag))
    return find_location(p, f, row);
  if (!f->is_long)
    return f->first + row[f->offset];
  uint16_t location;
  memcpy(&location, row + f->offset, sizeof location);
  return f->first + location;
}

/* Marks the location of process `i` as occupied, and gives it the next process bit if one is
 * left. */
static void assign_bit(struct process_view *p, uint32_t i, uint32_t bit) {
  bits_set(p->occupied, bit);
  if (p->n_live >= PROCESS_BITS - 1)
    return;
  p->process_bit[bit] = p->n_live;
  p->process_of[p->n_live] = i;
}

/* This runs in every state where a set is sought. The pointers are copied to locals because the
 * compiler must otherwise assume that the stores alias them. */
static void read_narrow(struct process_view *p, const uint8_t *row) {
  const uint32_t *bit = p->conflict->bit;
  const bool *is_local = p->is_local;
  uint32_t *location = p->location, *local = p->local;
  struct view_process *process = p->process;
  uint64_t all = 0;
  for (uint32_t k = p->n_readers; k-- > 0;) {
    const uint32_t at = read_location(p, &p->reader[k], row), i = p->reader[k].process;
    location[i] = at;
    process[i].count = 0;
    process[i].steps = 0;
    if (at == TS_NONE)
      continue;
    all |= UINT64_C(1) << bit[at];
    if (is_local[at])
      *local++ = i;
  }
  p->n_local = (uint32_t)(local - p->local);
  p->occupied[0] = all;
  p->all = all;
}

static void read_wide(struct process_view *p, const uint8_t *row) {
  memset(p->occupied, 0, p->conflict->words * sizeof *p->occupied);
  p->n_live = 0;
  p->n_local = 0;
  for (uint32_t k = p->n_readers; k-- > 0;) {
    const uint32_t at = read_location(p, &p->reader[k], row), i = p->reader[k].process;
    p->location[i] = at;
    p->process[i] = (struct view_process){0, 0};
    if (at == TS_NONE)
      continue;
    assign_bit(p, i, p->conflict->bit[at]);
    p->n_live++;
    if (p->is_local[at])
      p->local[p->n_local++] = i;
  }
  p->all = bits_lowest(p->n_live);
}

void process_view_read(struct process_view *p, const uint8_t *row) {
  p->active = 0;
  if (p->is_static) {
    memset(p->process, 0, p->n_live * sizeof *p->process);
    return;
  }
  if (p->is_wide)
    read_wide(p, row);
  else
    read_narrow(p, row);
}

/* An action lists the steps that it may take, of which those at the current locations count.
 * `previous` keeps several steps of one action from counting twice. The shift wraps only if
 * there are too many live processes, and process sets are then not used. */
void process_view_add_events(struct process_view *p, const struct ts_edge *edge, uint32_t n) {
  const uint32_t *start = p->control->action_steps.start, *location = p->location;
  struct view_process *process = p->process;
  uint64_t active = 0;
  for (uint32_t i = 0; i < n; i++) {
    uint32_t a = edge[i].event.action, previous = TS_NONE;
    for (uint32_t k = start[a]; k < start[a + 1]; k++) {
      const struct view_step *step = &p->step[k];
      if (location[step->process] != step->from)
        continue;
      uint32_t process_bit =
          p->is_wide ? p->process_bit[step->location_bit] : step->location_bit;
      p->enabled[step->step] = p->stamp;
      process[step->process].count += step->process != previous ? 1 : 0;
      process[step->process].steps |= step->bit;
      active |= UINT64_C(1) << process_bit % PROCESS_BITS;
      previous = step->process;
    }
  }
  p->active |= active;
}

const uint32_t *process_view_live(struct process_view *p) {
  if (p->is_static)
    return p->live;
  p->n_live = 0;
  for (uint32_t i = p->control->n_processes; i-- > 0;)
    if (p->location[i] != TS_NONE)
      p->live[p->n_live++] = i;
  return p->live;
}
