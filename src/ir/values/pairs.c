/* pairs.c - a data-flow analysis that finds which values two slots can have at the same time.
 *
 * For any two tracked slots (variables, locations and channel lengths with few values), a table
 * lists the pairs of values that a reachable state may have. It starts with those of the
 * initial state. Each action is repeated until the table rows that it read stop growing. It
 * runs on a partial state in which only the locations of its processes are known. When a guard
 * or step needs a slot, the analysis branches on each value that is compatible with what is
 * known so far; untracked slots stay unknown. At the end, each written value is paired with the
 * other written values, and with every value of another slot that was compatible with all the
 * branch's assumptions.
 *
 * This finds mutual exclusion, and what a lock implies about its owner's location. The table
 * may have too many pairs, but never too few.
 */
#include "ir/values/pairs.h"

#include "ir/values/pairs_search.h"

#include <string.h>

/* The analysis gives up beyond this much work: table words, new pairs and expression nodes. */
#define MAX_WORK (UINT64_C(60) << 20)

/* The set of all values but committed locations (DVE), at which a process must move first. */
static const uint64_t *uncommitted(const struct pairs_search *s) {
  uint64_t *set = ARENA_ARRAY(s->model->arena, s->p->words, uint64_t);
  memcpy(set, s->p->all, s->p->words * sizeof *set);
  for (uint32_t p = 0; p < s->model->n_processes; p++) {
    const struct ir_process *process = s->model->process[p];
    const uint32_t number =
        process->is_property ? TS_NONE : s->p->number[process->location_slot];
    for (uint32_t l = 0; number != TS_NONE && l < process->n_locations; l++)
      if (process->location[l].flags & IR_COMMITTED)
        bits_clear(set, s->p->first[number] + l);
  }
  return set;
}

static void init_variable(struct pairs_search *s, const struct ir_variable *v) {
  for (uint32_t i = 0; !v->is_const && i < v->length; i++)
    partial_set(&s->state, v->first_slot + i, v->initial == NULL ? 0 : v->initial[i]);
}

/* True if the process exists in the initial state. */
static bool is_active(const struct ir_model *m, const struct ir_process *p) {
  bool is = !m->live_varies;
  for (uint32_t i = 0; i < m->n_active; i++)
    is |= m->active[i] == p;
  return is;
}

/* Adds the pairs of the initial state, and then makes every slot unknown. Nothing here is
 * rolled back, so the log of changes is emptied as it fills. */
static void add_initial_pairs(struct pairs_search *s, const struct ir_model *m) {
  const struct pairs *p = s->p;
  uint8_t *now = ARENA_ARRAY(m->arena, p->n, uint8_t);
  for (uint32_t i = 0; i < m->n_globals; i++, s->state.n_changes = 0)
    init_variable(s, m->global[i]);
  for (uint32_t k = 0; k < m->n_processes; k++) {
    if (m->process[k]->is_property || !is_active(m, m->process[k]))
      continue;
    for (uint32_t i = 0; i < m->process[k]->n_variables; i++, s->state.n_changes = 0)
      init_variable(s, m->process[k]->variable[i]);
    partial_set(&s->state, m->process[k]->location_slot, (int32_t)m->process[k]->initial);
  }
  s->state.n_changes = 0;
  pairs_read(p, &s->state, now);
  for (uint32_t a = 0; a < p->n; a++)
    for (uint32_t b = 0; b < p->n; b++)
      bits_set(pairs_row(p, a, now[a]), p->first[b] + now[b]);
  memset(s->state.unknown, 0xFF, BITS_WORDS(s->shape->n_slots) * sizeof *s->state.unknown);
}

/* True if repeating the action would add nothing: no row that it read has grown. */
static bool is_settled(const struct pairs_search *s, const struct read_rows *reads) {
  for (uint32_t w = 0; reads->done > 0 && w < s->p->words; w++)
    for (uint64_t rest = reads->row[w]; rest != 0; rest &= rest - 1)
      if (s->grew[64 * w + (uint32_t)__builtin_ctzll(rest)] >= reads->done)
        return false;
  return reads->done > 0;
}

/* Repeats the actions until no pair is added. Returns false if a limit is exceeded. */
static bool find_all(struct pairs_search *s, const struct ir_actions *actions,
                     const struct small_steps *steps) {
  const uint32_t words = s->p->words;
  struct read_rows *reads =
      ARENA_ARRAY(s->model->arena, actions->n + (size_t)1, struct read_rows);
  for (uint32_t i = 0; i < actions->n; i++)
    reads[i].row = ARENA_ARRAY(s->model->arena, words + (size_t)1, uint64_t);
  for (bool changed = true; changed;) {
    changed = false;
    for (uint32_t i = 0; i < actions->n; i++) {
      if (is_settled(s, &reads[i]))
        continue;
      changed = true;
      s->action = &actions->at[i];
      s->steps = &steps[i];
      s->reads = &reads[i];
      s->reads->done = ++s->round;
      memset(s->reads->row, 0, words * sizeof *s->reads->row);
      pairs_execute(s);
      if (s->work > MAX_WORK || s->state.overflowed)
        return false;
    }
  }
  return true;
}

const struct pairs *pairs_find(const struct ir_model *m, const struct ir_actions *actions,
                               const struct ts_shape *shape, const struct small_steps *steps,
                               const struct bounds *bounds, const bool *tracked) {
  if (m->assumed != NULL)
    return pairs_assumed(m, shape, bounds, tracked);
  struct arena *arena = m->arena;
  struct pairs_search s = {.model = m, .shape = shape};
  s.p = pairs_open(m, shape, bounds, tracked);
  if (s.p == NULL)
    return NULL;
  s.state = (struct partial_state){
      .shape = shape,
      .at = (uint8_t *)ARENA_ARRAY(arena, ts_stride(shape) / 8 + (size_t)1, uint64_t),
      .unknown = ARENA_ARRAY(arena, BITS_WORDS(shape->n_slots) + (size_t)1, uint64_t),
      .change = ARENA_ARRAY(arena, PARTIAL_CHANGES, struct partial_change)};
  s.compatible = ARENA_ARRAY(arena, (uint64_t)PAIRS_MAX_DEPTH * s.p->words, uint64_t);
  s.uncommitted = uncommitted(&s);
  s.temporary = ARENA_ARRAY(arena, small_steps_max_temporaries(steps, actions->n),
                            struct pairs_temporary);
  s.grew = ARENA_ARRAY(arena, (size_t)64 * s.p->words, uint32_t);
  s.written = ARENA_ARRAY(arena, s.p->n, uint32_t);
  s.is_written = ARENA_ARRAY(arena, s.p->n, bool);
  add_initial_pairs(&s, m);
  return find_all(&s, actions, steps) ? s.p : NULL;
}
