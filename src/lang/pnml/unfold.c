/* unfold.c - unfolds a symmetric (coloured) Petri net to a place/transition net, without
 * enumerating all bindings.
 *
 * The colours that each place may hold are a fixed point, computed like the semi-naive
 * evaluation of Datalog. When a colour becomes active, it is matched with each input arc of its
 * place. The remaining variables are bound by joins with the colours that are already active,
 * and by the guard (joins.c). Each resulting binding becomes a transition and makes its output
 * colours possible. A binding is thus found once, when the last colour that it needs becomes
 * active, and most bindings that can never be enabled are never seen. Token counts are ignored;
 * net_trim() later removes more.
 *
 * Transitions without variables, as in a place/transition net, need no join: they count the
 * colours that they still wait for.
 */
#include "lang/pnml/unfold.h"

#include "lang/pnml/instances.h"
#include "lang/pnml/joins.h"

#include "base/clock.h"

/* Links a plan to the place of its first atom, so that each newly active colour there is
 * matched with that atom. */
struct watcher {
  uint32_t transition;
  const struct joins *plan;
  struct watcher *next;
};

/* a transition without variables that waits for a colour; `next` is an index plus 1, or 0 */
struct waiter {
  uint32_t transition, next;
};

struct unfolding {
  const struct symmetric_net *net;
  struct instances build;
  struct colours colours;
  struct joins_transition *transition;
  struct watcher **watcher; /* [place] */
  struct {
    struct waiter *at;
    uint32_t n, capacity;
  } waiter;
  struct {
    uint32_t *at; /* [colour]: first waiter + 1 */
    uint32_t n, capacity;
  } first_waiter;
  uint32_t *n_missing; /* [transition]: colours not yet active */
  uint32_t current;    /* the colour that has just become active */
  uint32_t binding[SYMMETRIC_CELLS];
  uint32_t tries; /* partial bindings, counted for polling */
};

/* ---- values ---- */

/* The value of a cell for comparisons: an integer's own value, or the index of a constant. */
static int64_t comparable_value(const struct symmetric_cell *cell, const uint32_t *binding) {
  const struct symmetric_sort *sort = cell->part != NULL ? cell->part : cell->sort;
  return sort->first + instances_value(cell, binding);
}

/* Evaluates a guard under a binding. */
static bool holds(const struct symmetric_condition *c, const uint32_t *binding) {
  if (c->kind >= SYMMETRIC_EQ) {
    bool equal = true;
    for (uint32_t i = 0; i < c->n_cells; i++)
      equal = equal &&
              comparable_value(&c->left[i], binding) == comparable_value(&c->right[i], binding);
    if (c->kind == SYMMETRIC_EQ || c->kind == SYMMETRIC_NE)
      return equal == (c->kind == SYMMETRIC_EQ);
    int64_t left = comparable_value(c->left, binding),
            right = comparable_value(c->right, binding);
    return c->kind == SYMMETRIC_LT   ? left < right
           : c->kind == SYMMETRIC_LE ? left <= right
           : c->kind == SYMMETRIC_GT ? left > right
                                     : left >= right;
  }
  switch (c->kind) {
  case SYMMETRIC_AND:
    return holds(c->a, binding) && holds(c->b, binding);
  case SYMMETRIC_OR:
    return holds(c->a, binding) || holds(c->b, binding);
  case SYMMETRIC_IMPLY:
    return !holds(c->a, binding) || holds(c->b, binding);
  case SYMMETRIC_NOT:
    return !holds(c->a, binding);
  default:
    return c->kind == SYMMETRIC_TRUE;
  }
}

/* ---- joining ---- */

/* Matches an atom with a colour. Binds the variables not yet in the bit set *bound, and adds
 * them to it. A cell is a variable plus `shift`, modulo the size of its sort, so the shift is
 * subtracted. */
static bool match(struct unfolding *u, const struct joins_atom *atom, const uint32_t *colour,
                  uint64_t *bound) {
  uint32_t n = u->net->place[atom->place].sort->n_cells;
  for (uint32_t i = 0; i < n; i++) {
    const struct symmetric_cell *cell = &atom->cell[i];
    if (cell->kind == SYMMETRIC_CONST) {
      if (colour[i] != cell->value)
        return false;
      continue;
    }
    uint32_t values = cell->sort->n_values;
    uint32_t value = (colour[i] + values - cell->shift) % values;
    if (*bound >> cell->value & 1) {
      if (u->binding[cell->value] != value)
        return false;
    } else {
      u->binding[cell->value] = value;
      *bound |= UINT64_C(1) << cell->value;
    }
  }
  return true;
}

/* Solves the step's equation for its variable. False if the solution is outside its sort. */
static bool assign(struct unfolding *u, const struct joins_step *step) {
  const struct symmetric_condition *c = step->condition;
  const struct symmetric_cell *target = step->is_left ? c->left : c->right;
  int64_t value =
      comparable_value(step->is_left ? c->right : c->left, u->binding) - target->sort->first;
  uint32_t n = target->sort->n_values;
  if (value < 0 || value >= n)
    return false;
  u->binding[step->variable] = ((uint32_t)value + n - target->shift) % n;
  return true;
}

static void run_plan(struct unfolding *u, uint32_t t, const struct joins *plan, uint32_t at,
                     uint64_t bound);

/* Executes a JOIN step: continues the plan for each active colour that matches its atom. */
static void join(struct unfolding *u, uint32_t t, const struct joins *plan, uint32_t at,
                 uint64_t bound) {
  const struct joins_step *step = &plan->at[at];
  const struct joins_atom *atom = &u->transition[t].atom.at[step->atom];
  uint32_t wanted[SYMMETRIC_CELLS] = {0}, n = u->net->place[atom->place].sort->n_cells;
  for (uint32_t i = 0; i < n; i++)
    if (atom->cell[i].kind == SYMMETRIC_CONST || (bound >> atom->cell[i].value & 1))
      wanted[i] = instances_value(&atom->cell[i], u->binding);
  for (uint32_t k = colours_first(&u->colours, atom->place, step->index, wanted);
       k != COLOURS_NONE; k = colours_next(&u->colours, atom->place, step->index, k, wanted)) {
    uint32_t number = colours_at(&u->colours, atom->place, step->index, k);
    /* A binding that uses the new colour twice is found by its first atom alone. */
    if (number == u->current && step->atom < plan->start && plan->start != JOINS_NO_ATOM)
      continue;
    uint64_t more = bound;
    if (match(u, atom, u->colours.all.at[number].cell, &more))
      run_plan(u, t, plan, at + 1, more);
  }
}

/* Executes the plan from step `at` on, and adds an instance for each complete binding. This can
 * take long without allocating, so arena_poll() regularly jumps out if loading must stop. */
static void run_plan(struct unfolding *u, uint32_t t, const struct joins *plan, uint32_t at,
                     uint64_t bound) {
  if (++u->tries % 1024 == 0) {
    clock_spend(CLOCK_TICK_NANOSECONDS);
    arena_poll(u->net->arena);
  }
  for (; at < plan->n; at++) {
    const struct joins_step *step = &plan->at[at];
    if (step->kind == JOINS_JOIN) {
      join(u, t, plan, at, bound);
      return;
    }
    if (step->kind == JOINS_EACH) {
      uint32_t n = u->net->transition[t].cell[step->variable]->n_values;
      for (uint32_t i = 0; i < n; i++) {
        u->binding[step->variable] = i;
        run_plan(u, t, plan, at + 1, bound | UINT64_C(1) << step->variable);
      }
      return;
    }
    if (step->kind == JOINS_CHECK ? !holds(step->condition, u->binding) : !assign(u, step))
      return;
    if (step->kind == JOINS_ASSIGN)
      bound |= UINT64_C(1) << step->variable;
  }
  instances_transition(&u->build, &u->colours, t, u->binding);
}

/* ---- activating a colour ---- */

/* Makes a colour active, and adds the instances for which it was the last one missing. */
static void activate(struct unfolding *u, uint32_t number) {
  colours_activate(&u->colours, number);
  u->current = number;
  uint32_t place = u->colours.all.at[number].place;
  for (const struct watcher *w = u->watcher[place]; w != NULL; w = w->next) {
    uint64_t bound = 0;
    if (match(u, &u->transition[w->transition].atom.at[w->plan->start],
              u->colours.all.at[number].cell, &bound))
      run_plan(u, w->transition, w->plan, 0, bound);
  }
  uint32_t k = number < u->first_waiter.n ? u->first_waiter.at[number] : 0;
  for (; k != 0; k = u->waiter.at[k - 1].next) {
    uint32_t t = u->waiter.at[k - 1].transition;
    if (--u->n_missing[t] == 0)
      instances_transition(&u->build, &u->colours, t, u->binding);
  }
}

/* ---- preparation ---- */

static bool holds_all(const struct unfolding *u, const struct joins_transition *t) {
  for (uint32_t i = 0; i < t->conjunct.n; i++)
    if (!holds(t->conjunct.at[i], u->binding))
      return false;
  return true;
}

/* Makes transition t, which has no variables, wait for the one colour that the atom denotes. */
static void wait_for(struct unfolding *u, uint32_t t, const struct joins_atom *atom) {
  uint32_t cell[SYMMETRIC_CELLS], n = u->net->place[atom->place].sort->n_cells;
  for (uint32_t i = 0; i < n; i++)
    cell[i] = atom->cell[i].value;
  uint32_t number = colours_number(&u->colours, atom->place, cell);
  while (u->first_waiter.n <= number)
    *ARENA_PUSH(u->net->arena, &u->first_waiter) = 0;
  *ARENA_PUSH(u->net->arena, &u->waiter) = (struct waiter){t, u->first_waiter.at[number]};
  u->first_waiter.at[number] = u->waiter.n;
  u->n_missing[t]++;
}

/* Registers transition t with what it depends on: as a waiter for single colours if it has no
 * variables, and otherwise as a watcher of each input place, with a join plan for each atom. */
static void prepare(struct unfolding *u, uint32_t t) {
  struct joins_transition *transition = &u->transition[t];
  struct arena *arena = u->net->arena;
  joins_open(transition, arena, &u->net->transition[t]);
  if (u->net->transition[t].n_cells == 0) {
    if (holds_all(u, transition))
      for (uint32_t i = 0; i < transition->atom.n; i++)
        wait_for(u, t, &transition->atom.at[i]);
    return;
  }
  for (uint32_t i = 0; i < transition->atom.n; i++) {
    struct joins *plan = ARENA_NEW(arena, struct joins);
    struct watcher *watcher = ARENA_NEW(arena, struct watcher);
    joins_make(plan, transition, &u->colours, i);
    uint32_t place = transition->atom.at[i].place;
    *watcher = (struct watcher){t, plan, u->watcher[place]};
    u->watcher[place] = watcher;
  }
}

/* Instantiates transition t if it has no atoms, and so waits for no colour. */
static void run_free(struct unfolding *u, uint32_t t) {
  const struct joins_transition *transition = &u->transition[t];
  if (transition->atom.n > 0)
    return;
  if (u->net->transition[t].n_cells == 0) {
    if (holds_all(u, transition))
      instances_transition(&u->build, &u->colours, t, u->binding);
    return;
  }
  struct joins plan;
  joins_make(&plan, transition, &u->colours, JOINS_NO_ATOM);
  run_plan(u, t, &plan, 0, 0);
}

/* The queue grows while it is read: the initial marking and each new instance append the
 * colours that they make possible. */
struct net *unfold(const struct symmetric_net *net, struct diag *diag) {
  struct arena *arena = net->arena;
  struct unfolding *u = ARENA_NEW(arena, struct unfolding);
  u->net = net;
  u->current = COLOURS_NONE;
  instances_open(&u->build, net, diag);
  colours_open(&u->colours, net);
  u->transition = ARENA_ARRAY(arena, net->n_transitions, struct joins_transition);
  u->watcher = ARENA_ARRAY(arena, net->n_places, struct watcher *);
  u->n_missing = ARENA_ARRAY(arena, net->n_transitions, uint32_t);
  for (uint32_t t = 0; t < net->n_transitions; t++)
    prepare(u, t);
  instances_initial(&u->build, &u->colours);
  for (uint32_t t = 0; t < net->n_transitions; t++)
    run_free(u, t);
  for (uint32_t i = 0; i < u->colours.queue.n && !u->build.failed; i++)
    activate(u, u->colours.queue.at[i]);
  return instances_net(&u->build, &u->colours);
}
