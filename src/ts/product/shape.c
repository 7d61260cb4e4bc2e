/* shape.c - builds the shape of a product, with its facts for partial order reduction.
 *
 * Everything that refers to a slot or component of the system is copied and renumbered by one.
 * Every action reads all slots, because the shape does not say which ones the atoms read. It
 * writes what it writes in the system, and also the automaton's state and variables.
 *
 * The claim of a goal never moves, so the system's actions keep their sets and their
 * independence. Only a state in which the goal raises a model error lacks the system's events,
 * and the search ends there.
 */
#include "ts/product/shape.h"

#include "ts/control.h"

#include "base/bits.h"

#include <string.h>

#define COPY(arena, from, n) copy((arena), (from), (n), sizeof *(from))

/* ---- facts for partial order reduction ---- */

/* The facts for partial order reduction in a product.
 *
 * A stutter-invariant claim cannot distinguish runs that differ only in repeated letters, or in
 * the order of steps that change no atom. So the product uses the system's steps, and whatever
 * the claim's atoms read becomes visible, as it is for properties.
 *
 * No event may be postponed forever. The proviso that ensures this must not depend on the
 * claim's state, or the reduction could remove all accepting runs
 * (src/search/reduce/PROOFS.md). It is therefore static: a step that cuts a loop or starts a
 * process is never in a reduced set. See cycle_proviso.c, and Kurshan, Levin, Minea, Peled and
 * Yenigün, "Static partial order reduction", TACAS 1998.
 */

/* A cycle of representatives, repeated often enough, is a cycle of the model with its processes
 * renamed along the way. So a mark must extend to all renamings of its step. */
static void mark_orbits(const struct ts_control *c, struct ts_step *step) {
  for (uint32_t i = 0; i < c->n_steps; i++)
    step[c->orbit[i]].flags |= step[i].flags & TS_STEP_CLOSES_CYCLE;
  for (uint32_t i = 0; i < c->n_steps; i++)
    step[i].flags |= step[c->orbit[i]].flags & TS_STEP_CLOSES_CYCLE;
}

/* A copy of the steps in which those that the proviso excludes have TS_STEP_CLOSES_CYCLE. */
static const struct ts_step *closing_steps(struct arena *arena, const struct ts_control *c,
                                           bool is_basic) {
  struct ts_step *step = ARENA_ARRAY(arena, c->n_steps, struct ts_step);
  for (uint32_t i = 0; i < c->n_steps; i++)
    step[i] = c->step[i];
  product_cut_cycles(arena, c, step, is_basic);
  if (c->orbit != NULL)
    mark_orbits(c, step);
  return step;
}

/* Extends the table of each action's steps with an empty list for the stutter step. */
static struct ts_rows add_stutter_action(struct arena *arena, const struct ts_rows *steps,
                                         uint32_t n) {
  uint32_t *start = ARENA_ARRAY(arena, n + (size_t)2, uint32_t);
  for (uint32_t a = 0; a <= n; a++)
    start[a] = steps->start[a];
  start[n + 1] = start[n];
  return (struct ts_rows){start, steps->item};
}

/* Adds the accesses of the claim's atoms to the visible ones. */
static void make_atoms_visible(struct arena *arena, struct ts_control *p,
                               const struct claim *claim) {
  const uint32_t from = p->first_atom_access[claim->first_atom];
  const uint32_t n = p->first_atom_access[claim->first_atom + claim_n_all_atoms(claim)] - from;
  struct ts_access *visible = ARENA_ARRAY(arena, p->n_visible + (size_t)n, struct ts_access);
  for (uint32_t i = 0; i < p->n_visible; i++)
    visible[i] = p->visible[i];
  for (uint32_t i = 0; i < n; i++)
    visible[p->n_visible + i] = p->atom_access[from + i];
  p->visible = visible;
  p->n_visible += n;
  p->first_atom_access = NULL;
}

/* The product's facts for partial order reduction. NULL if the system has none, the atoms'
 * accesses are unknown, or the claim is joint, is not stutter-invariant or assumes stated
 * fairness. `first_slot` skips the claim's state in the state vector. */
static const struct ts_control *product_control(struct arena *arena,
                                                const struct ts_shape *system,
                                                const struct claim *claim) {
  const struct ts_control *c = system->control;
  if (c == NULL || c->first_atom_access == NULL || !claim->stutter_invariant ||
      claim->assumes_fairness || claim->joint != NULL)
    return NULL;
  struct ts_control *p = ARENA_NEW(arena, struct ts_control);
  *p = *c;
  p->first_slot = 1;
  p->action_steps = add_stutter_action(arena, &c->action_steps, system->n_actions);
  make_atoms_visible(arena, p, claim);
  p->step = closing_steps(arena, p, claim->is_basic);
  return p;
}

/* ---- the shape ---- */

/* Copies an array to index 1 of a new one, which has a spare element at each end. */
static void *copy(struct arena *arena, const void *from, size_t n, size_t size) {
  char *to = arena_array(arena, n + 2, size);
  if (n > 0)
    memcpy(to + size, from, n * size);
  return to;
}

uint32_t product_max_edges(const struct claim *a) {
  uint32_t max = 1;
  if (a->first_transient > 0)
    return PRODUCT_PATHS;
  for (uint32_t s = 0; s < a->n_states; s++)
    max = MAX_OF(max, a->first[s + 1] - a->first[s]);
  return max;
}

/* Mixes the automaton into the model's hash, so that products with different claims differ. */
static uint64_t hash_of(uint64_t hash, const struct claim *a) {
  const uint32_t head[] = {a->n_states, a->initial, a->n_marks, a->n_atoms};
  for (size_t i = 0; i < COUNT_OF(head); i++) {
    hash ^= head[i];
    hash = bits_next_random(&hash);
  }
  for (uint32_t i = 0; i < a->first[a->n_states]; i++) {
    const struct claim_edge *e = &a->edge[i];
    hash ^= (uint64_t)e->from << 32 ^ e->to ^ e->marks << 16 ^ (uint64_t)e->fault << 8 ^
            (uint64_t)e->change << 24;
    hash = bits_next_random(&hash);
    for (uint32_t k = 0; k < e->n_cubes; k++) {
      hash ^= e->cube[k].positive;
      hash = bits_next_random(&hash) ^ e->cube[k].negative;
      hash = bits_next_random(&hash);
    }
  }
  for (uint32_t i = 0; a->is_error != NULL && i < a->n_states; i++) {
    hash ^= a->is_error[i];
    hash = bits_next_random(&hash);
  }
  for (uint32_t i = 0; i < a->n_pairs; i++)
    hash = hash_of(hash, &a->premise[i]);
  return hash;
}

/* Puts the claim's state in front of the system's slots, variables and components. */
static void make_slots(struct arena *arena, struct ts_shape *p, const struct ts_shape *s,
                       const struct claim *a) {
  struct ts_slot *slot = COPY(arena, s->slot, s->n_slots);
  struct ts_variable *variable = COPY(arena, s->variable, s->n_variables);
  struct ts_component *component = COPY(arena, s->component, s->n_components);
  const uint32_t bits = a->assumes_fairness ? 32 : bits_for(a->n_states); /* with the stop */
  for (uint32_t i = 1; i <= s->n_slots; i++) {
    slot[i].variable++;
    slot[i].offset += PRODUCT_BYTES;
  }
  for (uint32_t i = 1; i <= s->n_variables; i++) {
    variable[i].component++;
    variable[i].first_slot++;
    variable[i].exists_slot++;
  }
  for (uint32_t i = 1; i <= s->n_components; i++) {
    component[i].first_slot++;
    component[i].offset += PRODUCT_BYTES;
  }
  slot[0] = (struct ts_slot){.bytes = 4, .bits = (uint8_t)bits};
  variable[0] = (struct ts_variable){.name = "claim", .n_slots = 1, .type = "state"};
  component[0] = (struct ts_component){.name = "claim", .n_slots = 1, .bytes = 4};
  p->slot = slot;
  p->variable = variable;
  p->component = component;
  p->n_slots++;
  p->n_variables++;
  p->n_components++;
}

/* The system's actions, followed by the stutter step. */
static void make_actions(struct arena *arena, struct ts_shape *p, const struct ts_shape *s) {
  static const struct ts_mover stutter = {.name = "claim", .text = "(the system has ended)"};
  static const struct ts_mover stop = {.name = "system", .text = "(the run stops here)"};
  struct ts_action *action = ARENA_ARRAY(arena, s->n_actions + 1u, struct ts_action);
  for (uint32_t i = 0; i < s->n_actions; i++) {
    struct ts_mover *mover = ARENA_ARRAY(arena, s->action[i].n_movers + 1u, struct ts_mover);
    for (uint32_t k = 0; k < s->action[i].n_movers; k++) {
      mover[k] = s->action[i].mover[k];
      mover[k].component += mover[k].component != TS_NONE ? 1 : 0;
    }
    action[i] = (struct ts_action){s->action[i].n_movers, mover};
  }
  action[s->n_actions] =
      (struct ts_action){1, p->product_of->assumes_fairness ? &stop : &stutter};
  p->action = action;
  p->n_actions++;
}

/* Group 0 has all slots. The system's groups follow, and then one for the claim's variables, if
 * any. */
static void make_groups(struct arena *arena, struct ts_shape *p, const struct ts_shape *s,
                        const struct product_vars *vars) {
  const uint32_t n = s->n_groups == 0 ? 0 : s->group_start[s->n_groups];
  const uint32_t n_own = vars == NULL ? 0 : vars->n_parts;
  uint32_t *start = ARENA_ARRAY(arena, s->n_groups + 3u, uint32_t);
  struct ts_range *group = ARENA_ARRAY(arena, n + n_own + (size_t)1, struct ts_range);
  for (uint32_t i = 0; i < n; i++)
    group[i + 1] = s->group[i];
  for (uint32_t i = 0; i < n_own; i++)
    group[n + 1 + i] = (struct ts_range){vars->slot[i].first + 1, 1};
  group[0] = (struct ts_range){0, p->n_slots};
  for (uint32_t i = 1; i <= n; i++)
    group[i].first++;
  for (uint32_t g = 0; g <= s->n_groups; g++)
    start[g + 1] = (s->n_groups == 0 ? 0 : s->group_start[g]) + 1;
  start[s->n_groups + 2] = n + 1 + n_own;
  p->group = group;
  p->group_start = start;
  p->n_groups = s->n_groups + 1 + (n_own > 0 ? 1 : 0);
}

static struct ts_rows all_slots(struct arena *arena, const struct ts_shape *p) {
  uint32_t *start = ARENA_ARRAY(arena, p->n_actions + 1u, uint32_t);
  uint32_t *item = ARENA_ARRAY(arena, p->n_actions, uint32_t);
  for (uint32_t i = 0; i < p->n_actions; i++) {
    start[i + 1] = i + 1;
    item[i] = p->n_slots; /* group 0 */
  }
  return (struct ts_rows){start, item};
}

/* The system's rows, renumbered: a slot's item grows by 1, and a group's by 2, since both a
 * slot and a group were put in front. If the claim moves, each row also has slot 0 and the
 * group of the claim's variables. Otherwise only that of the stutter step has more: all slots.
 */
static struct ts_rows extend_rows(struct arena *arena, const struct ts_shape *p,
                                  const struct ts_rows *rows, const struct product_vars *vars,
                                  bool claim_moves) {
  const uint32_t n_actions = p->n_actions - 1, n = rows->start[n_actions];
  uint32_t *start = ARENA_ARRAY(arena, p->n_actions + 1u, uint32_t);
  uint32_t *item = ARENA_ARRAY(arena, (size_t)n + 2 * (size_t)p->n_actions, uint32_t);
  uint32_t used = 0;
  for (uint32_t i = 0; i <= n_actions; i++) {
    if (claim_moves || i == n_actions)
      item[used++] = claim_moves ? 0 : p->n_slots;
    for (uint32_t k = rows->start[i]; i < n_actions && k < rows->start[i + 1]; k++)
      item[used++] = rows->item[k] + (rows->item[k] < p->n_slots - 1 ? 1 : 2);
    if (vars != NULL && vars->n_parts > 0)
      item[used++] = p->n_slots + p->n_groups - 1;
    start[i + 1] = used;
  }
  return (struct ts_rows){start, item};
}

static void make_sets(struct arena *arena, struct ts_shape *p, const struct ts_shape *s,
                      const struct product_vars *vars) {
  const bool claim_moves = p->product_of->goal == NULL || s->reads.start == NULL;
  p->reads = claim_moves ? all_slots(arena, p) : extend_rows(arena, p, &s->reads, vars, false);
  p->writes = extend_rows(arena, p, &s->writes, vars, claim_moves);
}

/* Copies the information for reports, with the slots of the channels renumbered. */
static void make_notes(struct arena *arena, struct ts_shape *p, const struct ts_shape *s) {
  if (s->notes == NULL)
    return;
  struct ts_notes *notes = ARENA_NEW(arena, struct ts_notes);
  *notes = *s->notes;
  struct ts_channel *channel = ARENA_ARRAY(arena, notes->n_channels + 1u, struct ts_channel);
  for (uint32_t i = 0; i < notes->n_channels; i++) {
    struct ts_channel *c = &channel[i];
    *c = s->notes->channel[i];
    c->first++;
    c->count++;
    c->exists_slot++;
    if (c->cells == NULL)
      continue;
    uint32_t *cells = ARENA_ARRAY(arena, c->n_fields + 1u, uint32_t);
    for (uint32_t f = 0; f < c->n_fields; f++)
      cells[f] = c->cells[f] + 1;
    c->cells = cells;
  }
  notes->channel = channel;
  p->notes = notes;
}

/* Appends the claim's faults, and a property for its error states. */
static void make_errors(struct arena *arena, struct ts_shape *p, const struct ts_shape *s,
                        const struct claim *a) {
  bool has_property = a->is_error != NULL;
  for (uint32_t i = 0; i < a->n_states; i++)
    has_property |= claim_is_doomed(a, i);
  if (has_property) {
    struct ts_property *property = ARENA_ARRAY(arena, s->n_properties + 1u, struct ts_property);
    for (uint32_t i = 0; i < s->n_properties; i++)
      property[i] = s->property[i];
    property[p->n_properties++] = (struct ts_property){
        .kind = a->kind == CLAIM_NEVER ? TS_PROPERTY_CLAIM : TS_PROPERTY_FORMULA,
        .text = a->description};
    p->property = property;
  }
  if (a->n_faults > 0) {
    struct ts_fault *fault = ARENA_ARRAY(arena, s->n_faults + a->n_faults, struct ts_fault);
    for (uint32_t i = 0; i < s->n_faults + a->n_faults; i++)
      fault[i] = i < s->n_faults ? s->fault[i] : a->fault[i - s->n_faults];
    p->fault = fault;
    p->n_faults += a->n_faults;
  }
}

/* A claim with variables gets no facts for partial order reduction. */
struct ts_shape *product_shape(struct arena *arena, const struct ts_shape *system,
                               const struct claim *a, const struct product_vars *vars,
                               const struct claim_scc *scc) {
  struct ts_shape *p = ARENA_NEW(arena, struct ts_shape);
  const uint64_t max =
      (uint64_t)(system->max_events == 0 ? 1 : system->max_events) * product_max_edges(a);
  *p = *system;
  p->model_hash = hash_of(system->model_hash, a);
  p->n_initial *= a->joint != NULL ? a->joint->n : 1;
  p->n_marks = a->n_marks;
  p->claim_scc = scc;
  p->product_of = a;
  p->n_claims = 0;
  p->n_atoms = 0;
  p->n_changes = 0;
  p->max_bytes += PRODUCT_BYTES;
  p->deadlock_is_error = false;
  p->facts = NULL;
  p->words = (struct ts_rows){NULL, NULL};
  p->control = vars == NULL ? product_control(arena, system, a) : NULL;
  p->max_events = system->max_events == TS_NONE || max >= TS_NONE ? TS_NONE : (uint32_t)max;
  make_slots(arena, p, system, a);
  make_actions(arena, p, system);
  make_groups(arena, p, system, vars);
  make_sets(arena, p, system, vars);
  make_notes(arena, p, system);
  make_errors(arena, p, system, a);
  return p;
}
