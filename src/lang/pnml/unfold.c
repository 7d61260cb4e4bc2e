/* unfold.c - unfolds a symmetric (coloured) Petri net to a place/transition net, without
 * enumerating all bindings.
 *
 * The colours that each place may hold are a fixed point, computed like the semi-naive
 * evaluation of Datalog. When a colour becomes active, it is matched with each input arc of its
 * place. The remaining variables are bound by joins with the colours that are already active,
 * and by the guard, as a join plan says. Each resulting binding becomes a transition and makes
 * its output colours possible. A binding is thus found once, when the last colour that it needs
 * becomes active, and most bindings that can never be enabled are never seen. Token counts are
 * ignored; net_trim() later removes more.
 *
 * Transitions without variables, as in a place/transition net, need no join: they count the
 * colours that they still wait for.
 */
#include "lang/pnml/unfold.h"

#include "lang/pnml/colours.h"
#include "lang/pnml/instances.h"
#include "lang/pnml/symmetric.h"

#include "base/clock.h"

/* A row of an input arc that requires at least one token. */
struct joins_atom {
  uint32_t place;
  const struct symmetric_cell *cell;
};

enum joins_kind {
  JOINS_JOIN,   /* match `atom` with each colour that `index` finds */
  JOINS_CHECK,  /* continue only if `condition` holds */
  JOINS_ASSIGN, /* bind `variable` by an equation of the guard whose other side is known */
  JOINS_EACH    /* try all values of cell `variable` */
};

struct joins_step {
  enum joins_kind kind;
  uint32_t atom, index, variable;
  const struct symmetric_condition *condition;
  bool is_left; /* ASSIGN: the variable is on the left */
};

struct joins {
  uint32_t start; /* an atom; or JOINS_NO_ATOM */
  struct joins_step *at;
  uint32_t n, capacity;
};

#define JOINS_NO_ATOM 0xFFFFFFFFu

struct joins_transition {
  const struct symmetric_transition *transition;
  struct {
    struct joins_atom *at;
    uint32_t n, capacity;
  } atom;
  struct { /* the conjuncts of the guard */
    const struct symmetric_condition **at;
    uint32_t n, capacity;
  } conjunct;
};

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

/* ---- join plans ---- */

/* Plans the order in which the variables of a transition are bound.
 *
 * Bindings are found as in a database join, from the possible colours of the input places and
 * from the guard. A plan starts with one row of an input arc, matched with one colour, and
 * lists the remaining steps; each step uses the variables bound so far. There is one plan for
 * each row that the newest colour may match.
 *
 * Each conjunct is checked as soon as its variables are bound. The next step is an assignment
 * from an equation if there is one, or else a join with the row that has the fewest unknown
 * cells. Only variables that nothing else binds are enumerated.
 */

/* Adds the atoms of an input arc: the rows for which the place must have a token, and which can
 * therefore bind variables. An arc with a subtraction has none. Rows with `all`, or with a cell
 * that maps its value to a class of a partition (`part`), do not determine a colour, so they
 * bind nothing. */
static void add_atoms(struct joins_transition *t, struct arena *arena,
                      const struct symmetric_arc *arc, uint32_t n_cells) {
  for (uint32_t i = 0; i < arc->sum.n; i++)
    if (arc->sum.at[i].count < 0)
      return;
  for (uint32_t i = 0; i < arc->sum.n; i++) {
    const struct symmetric_row *row = &arc->sum.at[i];
    bool binds = row->count > 0;
    for (uint32_t k = 0; k < n_cells; k++)
      binds = binds && row->cell[k].kind != SYMMETRIC_ALL && row->cell[k].part == NULL;
    if (binds)
      *ARENA_PUSH(arena, &t->atom) = (struct joins_atom){arc->place, row->cell};
  }
}

static void add_conjuncts(struct joins_transition *t, struct arena *arena,
                          const struct symmetric_condition *condition) {
  while (condition->kind == SYMMETRIC_AND) {
    add_conjuncts(t, arena, condition->b);
    condition = condition->a;
  }
  *ARENA_PUSH(arena, &t->conjunct) = condition;
}

/* Collects the atoms and conjuncts of a transition. */
static void joins_open(struct joins_transition *t, struct arena *arena,
                       const struct symmetric_transition *transition) {
  *t = (struct joins_transition){.transition = transition};
  for (uint32_t i = 0; i < transition->in.n; i++)
    add_atoms(t, arena, &transition->in.at[i], transition->in.at[i].sum.sort->n_cells);
  if (transition->condition != NULL)
    add_conjuncts(t, arena, transition->condition);
}

/* ---- join plans: choosing steps ---- */

/* The state while one plan is written. `bound` is the bit set of the variable cells that its
 * steps bind so far. `joined` and `checked` mark the atoms and conjuncts that have a step. */
struct planner {
  struct joins *plan;
  const struct joins_transition *t;
  struct colours *colours;
  uint64_t bound;
  bool *joined, *checked;
};

/* The bit set of the variable cells in an atom. */
static uint64_t variables_of(const struct planner *p, const struct joins_atom *atom) {
  uint32_t n = p->colours->net->place[atom->place].sort->n_cells;
  uint64_t variables = 0;
  for (uint32_t i = 0; i < n; i++)
    if (atom->cell[i].kind == SYMMETRIC_VARIABLE)
      variables |= UINT64_C(1) << atom->cell[i].value;
  return variables;
}

/* The cells of an atom whose values are known. */
static uint64_t known_cells(const struct planner *p, const struct joins_atom *atom) {
  uint32_t n = p->colours->net->place[atom->place].sort->n_cells;
  uint64_t known = 0;
  for (uint32_t i = 0; i < n; i++)
    if (atom->cell[i].kind == SYMMETRIC_CONST || (p->bound >> atom->cell[i].value & 1))
      known |= UINT64_C(1) << i;
  return known;
}

static struct joins_step *add_step(struct planner *p, enum joins_kind kind) {
  struct joins_step *step = ARENA_PUSH(p->colours->arena, p->plan);
  step->kind = kind;
  return step;
}

/* Adds a check for each remaining conjunct whose variable cells are all bound. */
static void add_checks(struct planner *p) {
  for (uint32_t i = 0; i < p->t->conjunct.n; i++)
    if (!p->checked[i] && (p->t->conjunct.at[i]->uses & ~p->bound) == 0) {
      p->checked[i] = true;
      add_step(p, JOINS_CHECK)->condition = p->t->conjunct.at[i];
    }
}

static bool is_known(const struct planner *p, const struct symmetric_cell *cell) {
  return cell->kind == SYMMETRIC_CONST || (p->bound >> cell->value & 1);
}

static bool can_assign(const struct planner *p, const struct symmetric_cell *target,
                       const struct symmetric_cell *known) {
  return !is_known(p, target) && target->part == NULL && is_known(p, known);
}

/* Adds a step that solves an equation of the guard between an unbound variable and a known
 * value. False if there is none. */
static bool add_assignment(struct planner *p) {
  for (uint32_t i = 0; i < p->t->conjunct.n; i++) {
    const struct symmetric_condition *c = p->t->conjunct.at[i];
    if (p->checked[i] || c->kind != SYMMETRIC_EQ || c->n_cells != 1)
      continue;
    bool left = can_assign(p, c->left, c->right);
    if (!left && !can_assign(p, c->right, c->left))
      continue;
    struct joins_step *step = add_step(p, JOINS_ASSIGN);
    step->condition = c;
    step->is_left = left;
    step->variable = left ? c->left->value : c->right->value;
    p->bound |= UINT64_C(1) << step->variable;
    p->checked[i] = true;
    return true;
  }
  return false;
}

/* Joins the best remaining atom, or returns false if none is left. A fully bound atom is best,
 * since it only filters. Otherwise the score favours few matches: having any known cell
 * outweighs ten unbound variables, and the number of known cells breaks ties. The step's
 * `index` looks up the place's colours by those known cells. */
static bool add_join(struct planner *p) {
  uint32_t best = JOINS_NO_ATOM;
  int32_t best_score = INT32_MIN;
  for (uint32_t i = 0; i < p->t->atom.n; i++) {
    const struct joins_atom *atom = &p->t->atom.at[i];
    if (p->joined[i])
      continue;
    int32_t known = __builtin_popcountll(known_cells(p, atom));
    int32_t unknown = __builtin_popcountll(variables_of(p, atom) & ~p->bound);
    int32_t score = unknown == 0 ? INT32_MAX : known - 100 * unknown + (known > 0 ? 1000 : 0);
    if (best == JOINS_NO_ATOM || score > best_score) {
      best = i;
      best_score = score;
    }
  }
  if (best == JOINS_NO_ATOM)
    return false;
  const struct joins_atom *atom = &p->t->atom.at[best];
  struct joins_step *step = add_step(p, JOINS_JOIN);
  step->atom = best;
  step->index = colours_index(p->colours, atom->place, known_cells(p, atom));
  p->joined[best] = true;
  p->bound |= variables_of(p, atom);
  return true;
}

/* Enumerates the unbound variable cell with the fewest values. False if all are bound. */
static bool add_each(struct planner *p) {
  const struct symmetric_transition *transition = p->t->transition;
  uint32_t best = COLOURS_NONE;
  for (uint32_t i = 0; i < transition->n_cells; i++)
    if (!(p->bound >> i & 1) && (best == COLOURS_NONE || transition->cell[i]->n_values <
                                                             transition->cell[best]->n_values))
      best = i;
  if (best == COLOURS_NONE)
    return false;
  add_step(p, JOINS_EACH)->variable = best;
  p->bound |= UINT64_C(1) << best;
  return true;
}

/* Builds the plan that starts with atom `start` (or JOINS_NO_ATOM), and creates its indices. */
static void joins_make(struct joins *plan, const struct joins_transition *t,
                       struct colours *colours, uint32_t start) {
  *plan = (struct joins){.start = start};
  struct planner p = {.plan = plan, .t = t, .colours = colours};
  p.joined = ARENA_ARRAY(colours->arena, t->atom.n, bool);
  p.checked = ARENA_ARRAY(colours->arena, t->conjunct.n, bool);
  if (start != JOINS_NO_ATOM) {
    p.joined[start] = true;
    p.bound = variables_of(&p, &t->atom.at[start]);
  }
  do
    add_checks(&p);
  while (add_assignment(&p) || add_join(&p) || add_each(&p));
}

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
  u->tries++;
  if (u->tries % 1024 == 0) {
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
    u->n_missing[t]--;
    if (u->n_missing[t] == 0)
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
