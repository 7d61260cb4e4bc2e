/* claim_steps.c - computes the steps of a claim that has its own variables.
 *
 * The claim's conditions read its variables, and its edges change them, so its steps are not
 * known in advance. They are found by a depth-first walk through the transient states, on a
 * copy of the system's state, with a new letter in each. Where several edges are enabled, the
 * walk backtracks and restores the variables. The last edge needs no backtracking and is
 * followed in a loop, so long cycles take no stack space.
 *
 * A step that has too many paths, or never ends, is a model error. These are the last two of
 * the claim's faults.
 */
#include "ts/product/claim_steps.h"

#include <string.h>

enum {
  MAX_STEPS = 100000, /* edges within one step of the claim */
  MAX_DEPTH = 1000    /* nested nondeterministic choices */
};

struct walk {
  const struct ts *system;
  const struct ts_code *code;
  const struct claim *claim;
  const struct product_vars *vars;
  uint8_t *work;
  uint32_t length, steps;
  struct product_paths *paths;
};

/* ---- variables ---- */

/* By slot: true if a change of the claim may write it. */
static const bool *written_slots(struct arena *arena, const struct ts_shape *s,
                                 const struct claim *c) {
  bool *may = ARENA_ARRAY(arena, s->n_slots + (size_t)1, bool);
  for (uint32_t i = 0; i < c->first[c->n_states]; i++) {
    const uint32_t change = c->edge[i].change;
    for (uint32_t k = change == 0 ? 0 : s->changes.start[change - 1];
         change != 0 && k < s->changes.start[change]; k++)
      may[s->changes.item[k]] = true;
  }
  return may;
}

static uint64_t component_bit(const struct ts_shape *s, uint32_t slot) {
  const uint32_t component = s->variable[s->slot[slot].variable].component;
  return UINT64_C(1) << MIN_OF(component, 63);
}

const struct product_vars *product_vars(struct arena *arena, const struct ts_shape *s,
                                        const struct claim *c) {
  if (c->first_transient == 0)
    return NULL;
  struct product_vars *vars = ARENA_NEW(arena, struct product_vars);
  const bool *may = written_slots(arena, s, c);
  struct ts_range *part = ARENA_ARRAY(arena, s->n_slots + (size_t)1, struct ts_range);
  struct ts_range *slot = ARENA_ARRAY(arena, s->n_slots + (size_t)1, struct ts_range);
  for (uint32_t i = 0; i < s->n_slots; i++) {
    if (!may[i])
      continue;
    part[vars->n_parts] = (struct ts_range){s->slot[i].offset, s->slot[i].bytes};
    slot[vars->n_parts++] = (struct ts_range){i, 1};
    vars->bytes += s->slot[i].bytes;
    vars->changed |= component_bit(s, i);
  }
  vars->part = part;
  vars->slot = slot;
  return vars;
}

static void save_vars(const struct product_vars *vars, const uint8_t *state, uint8_t *value) {
  for (uint32_t i = 0; i < vars->n_parts; i++) {
    memcpy(value, state + vars->part[i].first, vars->part[i].n);
    value += vars->part[i].n;
  }
}

void product_vars_put(const struct product_vars *vars, const uint8_t *value, uint8_t *state) {
  for (uint32_t i = 0; i < vars->n_parts; i++) {
    memcpy(state + vars->part[i].first, value, vars->part[i].n);
    value += vars->part[i].n;
  }
}

/* ---- the walk ---- */

/* Records a fault, unless there is one already. Always returns false. */
static bool fail(const struct walk *w, uint32_t fault) {
  if (w->paths->fault == TS_NONE)
    w->paths->fault = fault;
  return false;
}

/* The last two faults of the claim, counted from the end. */
enum limit_fault { ENDLESS_STEP = 1, TOO_MANY_PATHS = 2 };

static bool fail_limit(const struct walk *w, enum limit_fault fault) {
  return fail(w, w->system->shape->n_faults + w->claim->n_faults - (uint32_t)fault);
}

/* Executes an edge and extends the path *so_far with it. False after a fault. */
static bool take_edge(const struct walk *w, const struct claim_edge *e,
                      struct claim_edge *so_far) {
  if (e->change != 0) {
    const uint32_t fault = w->code->change(w->system, w->work, w->length, e->change - 1);
    if (fault != TS_NONE)
      return fail(w, fault);
  }
  so_far->to = e->to;
  so_far->change |= e->change != 0;
  so_far->marks |= e->marks;
  if (so_far->fault == 0)
    so_far->fault = e->fault;
  return true;
}

/* If the path has reached a state that is not transient, records it, or a fault if there are
 * too many. False if it must be extended further. */
static bool finish_path(const struct walk *w, const struct claim_edge *so_far) {
  struct product_paths *paths = w->paths;
  if (so_far->to >= w->claim->first_transient)
    return false;
  if (paths->n == PRODUCT_PATHS) {
    fail_limit(w, TOO_MANY_PATHS);
    return true;
  }
  save_vars(w->vars, w->work, paths->value[paths->n]);
  paths->at[paths->n++] = *so_far;
  return true;
}

/* Evaluates the atoms and counts one step. False after a fault. */
static bool letter_of(struct walk *w, uint32_t state, uint64_t *letter) {
  uint32_t fault = TS_NONE;
  *letter = claim_letter_at(w->system, w->claim, state, w->work, w->length, &fault);
  if (fault != TS_NONE)
    return fail(w, fault);
  if (w->steps >= MAX_STEPS)
    return fail_limit(w, ENDLESS_STEP);
  w->steps++;
  return true;
}

/* Records all complete paths that begin with `so_far`. An enabled edge is `pending` until
 * another one is found, and is then explored by recursion. The last one continues the loop. */
static void extend_path(struct walk *w, struct claim_edge so_far, uint32_t depth) {
  const struct claim *c = w->claim;
  uint8_t value[PRODUCT_VAR_BYTES];
  for (uint64_t letter = 0; letter_of(w, so_far.to, &letter);) {
    const struct claim_edge *pending = NULL;
    const struct claim_edge before = so_far;
    save_vars(w->vars, w->work, value);
    for (uint32_t i = c->first[before.to]; i < c->first[before.to + 1]; i++) {
      if (!product_edge_enabled(&c->edge[i], letter))
        continue;
      if (pending != NULL) {
        struct claim_edge next = before;
        if (depth == MAX_DEPTH) {
          fail_limit(w, ENDLESS_STEP);
          return;
        }
        if (!take_edge(w, pending, &next))
          return;
        if (!finish_path(w, &next))
          extend_path(w, next, depth + 1);
        if (w->paths->fault != TS_NONE)
          return;
        product_vars_put(w->vars, value, w->work);
      }
      pending = &c->edge[i];
    }
    if (pending == NULL || !take_edge(w, pending, &so_far) || finish_path(w, &so_far))
      return;
  }
}

void product_paths(const struct ts *system, const struct claim *claim,
                   const struct product_vars *vars, uint32_t state, uint8_t *work,
                   uint32_t length, struct product_paths *paths) {
  struct walk w = {.system = system,
                   .code = ts_code(system),
                   .claim = claim,
                   .vars = vars,
                   .work = work,
                   .length = length,
                   .paths = paths};
  paths->n = 0;
  paths->fault = TS_NONE;
  extend_path(&w, (struct claim_edge){.from = state, .to = state}, 0);
  if (paths->fault != TS_NONE)
    paths->n = 0;
}
