/* bad_steps.c - see bad_steps.h.
 *
 * A *branch* is a first action with a sequence of later choices. It has at most one event in
 * each state, so the value of a condition after that event is a function of the state before
 * it. Such a function is learned like any leaf (learn.h): its test follows the branch on an
 * *overlay*, which keeps the writes to itself, and then evaluates the condition there.
 *
 * Connectives become operations on sets, as in questions.c. A part of the property that reads
 * nothing which the branch writes has the value that it has for standing still.
 */
#include "search/symbolic/bad_steps.h"

#include "search/symbolic/sets.h"

#include "base/bits.h"
#include "ts/sets.h"

#include <assert.h>
#include <stdckdint.h>
#include <string.h>

/* The limits for one first action. */
enum { MAX_BRANCHES = 4096, MAX_CHOICES = 1024, MAX_INNER_STATES = 1024 };

struct branch { /* it takes `option` at the position where its parent takes 0 */
  uint32_t parent, position, option;
  dd set; /* includes the states in which it has an event */
};

struct cell_set {
  bool *has; /* by cell */
  uint32_t *at, n;
};

struct step_search {
  struct stepper_path path; /* the overlay */
  struct stepper_path *source;
  struct bad_steps *owner;
  const struct ts_stepper *stepper;
  struct ts_condition **property; /* by atom; as needed */
  struct {
    struct branch *at;
    uint32_t n, capacity;
  } branch;
  /* The current branch. */
  uint32_t action, n_fixed;
  bool timeout;
  uint32_t choice[MAX_CHOICES];
  uint32_t width[MAX_CHOICES]; /* from n_fixed on: the most alternatives that a path had */
  struct cell_set changed;     /* what it writes in any state */
  /* The current path. */
  uint32_t n_chosen;
  bool is_astray; /* a fixed choice was not offered */
  struct cell_set written;
  struct recorder_access *access; /* by cell: `is_set` and `by` */
};

struct step_leaf {
  struct ts_condition leaf;
  struct step_search *search;
  const struct ts_condition *after; /* what it tests after the event; NULL: that there is one */
};

static void cell_set_add(struct cell_set *s, uint32_t cell) {
  if (!s->has[cell])
    s->at[s->n++] = cell;
  s->has[cell] = true;
}

static void cell_set_clear(struct cell_set *s) {
  while (s->n > 0)
    s->has[s->at[--s->n]] = false;
}

/* ---- the overlay ---- */

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  const struct step_search *s = (const struct step_search *)path;
  const struct recorder_access *a = &s->access[cell];
  return recorder_result(a, a->is_set ? 0 : s->source->read(s->source, cell));
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  const struct step_search *s = (const struct step_search *)path;
  const struct recorder_access *a = &s->access[cell];
  return a->is_set ? a->by >= bound : s->source->is_at_least(s->source, cell, bound - a->by);
}

static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  struct step_search *s = (struct step_search *)path;
  cell_set_add(&s->written, cell);
  s->access[cell] = (struct recorder_access){.is_set = true, .by = value};
}

static void add(struct stepper_path *path, uint32_t cell, int32_t amount) {
  struct step_search *s = (struct step_search *)path;
  int32_t sum;
  cell_set_add(&s->written, cell);
  if (ckd_add(&sum, s->access[cell].by, amount))
    write_cell(path, cell, (int32_t)((uint32_t)read_cell(path, cell) + (uint32_t)amount));
  else
    s->access[cell].by = sum;
}

/* The source adds up each run of terms whose cells are not written. */
static int32_t total(struct stepper_path *path, const struct stepper_term *term, uint32_t n) {
  const struct step_search *s = (const struct step_search *)path;
  int32_t sum = 0;
  for (uint32_t i = 0, first = 0; i <= n; i++) {
    if (i < n && !s->written.has[term[i].cell])
      continue;
    sum += s->source->total(s->source, term + first, i - first);
    sum += i < n ? stepper_add_terms(path, term + i, 1) : 0;
    first = i + 1;
  }
  return sum;
}

static uint32_t choose(struct stepper_path *path, uint32_t n) {
  struct step_search *s = (struct step_search *)path;
  const uint32_t position = s->n_chosen++;
  if (position < s->n_fixed) {
    s->is_astray |= s->choice[position] >= n;
    return s->is_astray ? 0 : s->choice[position];
  }
  if (position >= MAX_CHOICES)
    s->owner->has_given_up = true;
  else if (!s->is_astray)
    s->width[position] = MAX_OF(n, s->width[position]);
  return 0;
}

static void execute(struct stepper_path *path, uint32_t, uint32_t) {
  dd_spend(((const struct step_search *)path)->owner->questions->learner->d, 1);
}

/* ---- leaves ---- */

/* True if the branch has an event, whose successor the overlay then shows. One with a fault is
 * an error of the model, which the search finds. */
static bool follow(struct step_search *s, struct stepper_path *source) {
  const struct ts_stepper *stepper = s->stepper;
  const struct recorder_access *control = &s->access[stepper_control_cell(stepper)];
  for (uint32_t i = 0; i < s->written.n; i++)
    s->access[s->written.at[i]] = (struct recorder_access){0};
  cell_set_clear(&s->written);
  s->source = source;
  s->n_chosen = 0;
  s->is_astray = false;
  enum stepper_end end = stepper->begin(stepper, s->action, s->timeout, &s->path);
  for (uint32_t n = 0; end == TS_PASSED && control->by != 0; n++) {
    s->owner->has_given_up |= n == MAX_INNER_STATES;
    if (s->is_astray || s->owner->has_given_up)
      return false;
    end = stepper->follow(stepper, (uint32_t)control->by - 1, false, &s->path);
  }
  return end == TS_PASSED && !s->is_astray && s->n_chosen >= s->n_fixed;
}

/* Without `after`, TS_FAILED says that there is no event, but a further choice. */
static enum stepper_end test(const struct ts_condition *leaf, struct stepper_path *source) {
  const struct step_leaf *own = (const struct step_leaf *)leaf;
  struct step_search *s = own->search;
  if (s->owner->has_given_up || !follow(s, source))
    return own->after == NULL && !s->owner->has_given_up && !s->is_astray &&
                   s->n_chosen > s->n_fixed
               ? TS_FAILED
               : TS_BLOCKED;
  if (own->after != NULL)
    return s->stepper->test_step(s->stepper, own->after, source, &s->path, s->written.has);
  for (uint32_t i = 0; i < s->written.n; i++)
    cell_set_add(&s->changed, s->written.at[i]);
  return TS_PASSED;
}

static struct truth learn(struct step_search *s, const struct ts_condition *after, dd set) {
  const struct step_leaf leaf = {{.kind = TS_LEAF, .test = test}, s, after};
  struct truth t;
  t.holds = learn_condition(s->owner->questions->learner, set, &leaf.leaf, &t.undefined);
  return t;
}

/* ---- one branch ---- */

static bool may_change(const struct step_search *s, const struct ts_condition *c) {
  return s->stepper->may_change(s->stepper, c, s->changed.has);
}

/* The value of a part of the property, in states in which the branch has an event. */
static struct truth evaluate(struct step_search *s, const struct ts_condition *c, dd set) {
  struct diagrams *d = s->owner->questions->learner->d;
  struct truth all = {DD_EMPTY, DD_EMPTY};
  if (!may_change(s, c))
    return questions_evaluate(s->owner->questions, c, set);
  if (c->kind == TS_LEAF)
    return learn(s, c, set);
  for (const struct ts_condition *x = c->operand; x != NULL && set != DD_EMPTY; x = x->next) {
    const struct truth t = evaluate(s, x, set);
    all.undefined = set_union(d, all.undefined, t.undefined);
    all.holds = c->kind == TS_OR ? set_union(d, all.holds, t.holds) : DD_EMPTY;
    set = c->kind == TS_AND ? t.holds : set_minus(d, set_minus(d, set, t.holds), t.undefined);
  }
  all.holds = c->kind == TS_OR ? all.holds : set;
  return all;
}

/* Each conjunct holds for standing still, so only those that may change are evaluated. */
static dd violating(struct step_search *s, const struct ts_condition *c, dd set) {
  dd found = DD_EMPTY;
  if (set == DD_EMPTY || !may_change(s, c))
    return DD_EMPTY;
  if (c->kind != TS_AND)
    return set_minus(s->owner->questions->learner->d, set, evaluate(s, c, set).holds);
  for (const struct ts_condition *x = c->operand; x != NULL && found == DD_EMPTY; x = x->next)
    found = violating(s, x, set);
  return found;
}

static void select_branch(struct step_search *s, const struct branch *b) {
  s->n_fixed = b->parent == TS_NONE ? 0 : b->position + 1;
  memset(s->choice, 0, s->n_fixed * sizeof *s->choice);
  memset(s->width, 0, sizeof s->width);
  cell_set_clear(&s->changed);
  for (; b->parent != TS_NONE; b = &s->branch.at[b->parent])
    s->choice[b->position] = b->option;
}

/* Also appends the branches that leave this one at a later choice. */
static dd search_branch(struct step_search *s, uint32_t i,
                        const struct ts_condition *property) {
  struct diagrams *d = s->owner->questions->learner->d;
  select_branch(s, &s->branch.at[i]);
  const struct truth event = learn(s, NULL, s->branch.at[i].set);
  const dd choosing = set_union(d, event.holds, event.undefined);
  for (uint32_t position = s->n_fixed; position < MAX_CHOICES && s->width[position] > 0;
       position++)
    for (uint32_t option = 1; option < s->width[position]; option++)
      *ARENA_PUSH(d->arena, &s->branch) = (struct branch){i, position, option, choosing};
  s->owner->has_given_up |= s->branch.n > MAX_BRANCHES;
  const dd found = violating(s, property, event.holds);
  return s->owner->has_given_up ? DD_EMPTY : found;
}

/* ---- all branches ---- */

/* The write set of an action covers all events that begin with it. */
static bool may_matter(struct step_search *s, const struct ts_condition *property) {
  const struct ts_shape *shape = s->stepper->shape;
  struct sets_walk walk;
  struct ts_range range;
  cell_set_clear(&s->changed);
  for (sets_begin(&walk, shape, &shape->writes, s->action); sets_next(&walk, &range);)
    for (uint32_t i = 0; i < range.n; i++)
      cell_set_add(&s->changed, range.first + i);
  dd_spend(s->owner->questions->learner->d, 1 + s->changed.n / 16);
  return may_change(s, property);
}

static dd search_action(struct step_search *s, dd set, const struct ts_condition *property) {
  dd found = DD_EMPTY;
  s->branch.n = 0;
  *ARENA_PUSH(s->owner->questions->learner->d->arena, &s->branch) =
      (struct branch){.parent = TS_NONE, .set = set};
  for (uint32_t i = 0;
       i < s->branch.n && set != DD_EMPTY && found == DD_EMPTY && !s->owner->has_given_up; i++)
    found = search_branch(s, i, property);
  return found;
}

static struct step_search *open_search(struct bad_steps *b) {
  const struct learner *l = b->questions->learner;
  struct arena *arena = l->d->arena;
  const uint32_t n = stepper_cells(l->stepper);
  struct step_search *s = ARENA_NEW(arena, struct step_search);
  s->path = (struct stepper_path){.read = read_cell,
                                  .is_at_least = is_at_least,
                                  .write = write_cell,
                                  .add = add,
                                  .choose = choose,
                                  .execute = execute,
                                  .total = total};
  s->owner = b;
  s->stepper = l->stepper;
  s->property = ARENA_ARRAY(arena, l->stepper->shape->n_atoms, struct ts_condition *);
  s->changed =
      (struct cell_set){ARENA_ARRAY(arena, n, bool), ARENA_ARRAY(arena, n, uint32_t), 0};
  s->written =
      (struct cell_set){ARENA_ARRAY(arena, n, bool), ARENA_ARRAY(arena, n, uint32_t), 0};
  s->access = ARENA_ARRAY(arena, n, struct recorder_access);
  return s;
}

dd bad_steps_find(struct bad_steps *b, dd set, dd stuck, const struct claim *claim) {
  const struct learner *l = b->questions->learner;
  assert(l->view == NULL);
  if (b->own == NULL)
    b->own = open_search(b);
  struct step_search *s = b->own;
  struct ts_condition **property = &s->property[claim->first_atom];
  if (*property == NULL)
    *property = s->stepper->condition(s->stepper, TS_OF_ATOM, claim->first_atom, l->d->arena);
  set = questions_stored(b->questions, set);
  stuck = set_intersection(l->d, set, stuck);
  dd found = DD_EMPTY;
  for (s->action = 0; s->action < s->stepper->shape->n_actions && found == DD_EMPTY;
       s->action++) {
    if (!may_matter(s, *property))
      continue;
    for (int timeout = 0; timeout < 2 && found == DD_EMPTY; timeout++) {
      s->timeout = timeout != 0;
      found = search_action(s, s->timeout ? stuck : set, *property);
    }
  }
  return found;
}
