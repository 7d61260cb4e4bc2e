/* por.c - partial order reduction: offers persistent sets by three strategies.
 *
 * A persistent set is a subset of the enabled transitions that suffices in a state, like Spin's
 * ample set. A step is visible if it may affect the property.
 *
 * Local steps (local_steps.h): if no step at a process's location conflicts with anything, its
 * steps suffice, and those of the other processes are not even evaluated. This is the static
 * reduction of Holzmann and Peled, "An improvement in formal verification" (1994).
 *
 * Process sets, in this file: the steps of some processes are persistent if one of them is
 * enabled and the other processes cannot reach a step that conflicts with or enables one
 * (Godefroid, "Partial-order methods for the verification of concurrent systems", LNCS 1032,
 * 1996, section 4). A set is the closure of one process under these dependencies (conflict.h).
 * Every process with an enabled step is tried; the set with the fewest events wins, and the
 * first among equals. A visible step depends on a pseudo-process that no set may contain.
 *
 * Stubborn sets (stubborn.h) are the same closure over single steps.
 *
 * A choice depends on the state alone, so it can be repeated when a counterexample is rebuilt.
 * choose.c applies the sets and enforces the proviso.
 */
#include "search/reduce/reduce.h"

#include "search/reduce/por/accord.h"
#include "search/reduce/por/choice_cache.h"
#include "search/reduce/por/coarse_sets.h"
#include "search/reduce/por/dependencies.h"
#include "search/reduce/por/fair_steps.h"
#include "search/reduce/por/local_steps.h"
#include "search/reduce/por/process_view.h"
#include "search/reduce/por/stubborn.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

enum {
  CHOICES = 4,    /* the most process sets kept for one state */
  COST_BOUNDS = 8 /* the cost of dependencies_bounds(), in steps examined */
};

struct choice {
  uint32_t events;
  uint64_t set; /* process bits (process_view.h) */
};

/* The processes that a set must include along with one process. */
struct need {
  uint32_t stamp;     /* identifies the state for which the next three members are valid */
  uint64_t lower;     /* the processes that are certainly needed */
  uint64_t upper;     /* the processes that may be needed */
  uint64_t undecided; /* the steps that cause the difference (dependencies.h) */
  uint64_t closure;   /* the closure of this process, once computed */
};

struct reduction {
  struct ts_shape renumbered;       /* the shape, with slots numbered as in its control */
  const struct ts_shape *shape;     /* points to `renumbered` */
  const struct ts_control *control; /* NULL: no facts are known, and nothing is reduced */
  struct ts_control fair;           /* under fairness, `control` points to this copy */
  struct ts_step *fair_step;        /* the steps of `fair` */
  struct budget *budget;
  struct relations *relations;
  struct conflict *conflict;
  struct stubborn *stubborn;
  struct dependencies *dependencies;
  uint32_t n_stubborn;      /* sets found in this state */
  uint32_t words;           /* the length of a set of actions */
  uint64_t *others;         /* by process: the actions in which it takes no part */
  struct process_view view; /* the processes of the current state */
  struct guard_cache guards;
  struct choice_cache cache;
  bool has_facts; /* the facts of `control` hold in the current state */
  bool has_view;  /* `view` was read from the current state */
  struct need need[PROCESS_BITS];
  uint64_t *skip;        /* the actions to skip, as last returned */
  const uint32_t *local; /* the processes that have only local steps */
  uint32_t n_local;
  uint32_t next; /* the next of them to offer */
  struct choice choice[CHOICES];
  uint32_t n_choices;
  uint64_t work; /* steps and processes examined */
  bool has_sets, has_all_sets, has_stubborn;
};

/* ---- opening ---- */

static void *alloc_array(struct reduction *r, size_t n, size_t size) {
  return budget_alloc(r->budget, BUDGET_OTHER, (n + 1) * size);
}

static void free_array(struct reduction *r, void *at, size_t n, size_t size) {
  budget_free(r->budget, BUDGET_OTHER, at, (n + 1) * size);
}

static void close_arrays(struct reduction *r) {
  const struct ts_control *c = r->control;
  free_array(r, r->others, (size_t)c->n_processes * r->words, sizeof *r->others);
  free_array(r, r->skip, r->words, sizeof *r->skip);
  free_array(r, r->fair_step, c->n_steps, sizeof *r->fair_step);
}

static bool open_arrays(struct reduction *r) {
  const struct ts_control *c = r->control;
  r->others = alloc_array(r, (size_t)c->n_processes * r->words, sizeof *r->others);
  r->skip = alloc_array(r, r->words, sizeof *r->skip);
  return r->others != NULL && r->skip != NULL;
}

static void por_close(struct reduction *r) {
  if (r->control != NULL)
    close_arrays(r);
  dependencies_close(r->dependencies);
  process_view_close(&r->view);
  choice_cache_close(&r->cache);
  guard_cache_close(&r->guards);
  stubborn_close(r->stubborn);
  conflict_close(r->conflict);
  relations_close(r->relations);
  budget_free(r->budget, BUDGET_OTHER, r, sizeof *r);
}

/* Replaces the facts by a copy that bars more steps from reduced sets (fair_steps.h). */
static bool respect_fairness(struct reduction *r) {
  const struct ts_control *c = r->control;
  r->fair_step = alloc_array(r, c->n_steps, sizeof *r->fair_step);
  if (r->fair_step == NULL)
    return false;
  for (uint32_t s = 0; s < c->n_steps; s++)
    r->fair_step[s] = c->step[s];
  r->fair = *c;
  r->fair.step = r->fair_step;
  r->renumbered.control = &r->fair;
  r->control = &r->fair;
  return fair_steps_mark(r->shape, r->fair_step, r->budget);
}

/* Runs the static analyses. */
static struct reduction *por_open(const struct reduction_config *config) {
  struct reduction *r = budget_alloc(config->budget, BUDGET_OTHER, sizeof *r);
  if (r == NULL)
    return NULL;
  r->renumbered = *config->shape;
  r->shape = &r->renumbered;
  r->control = config->shape->control;
  r->budget = config->budget;
  r->words = BITS_WORDS(config->shape->n_actions);
  if (r->control == NULL)
    return r;
  r->renumbered.slot += r->control->first_slot;
  if (!config->is_fair || respect_fairness(r))
    r->relations = relations_open(r->shape, r->budget);
  if (r->relations != NULL && accord_make(r->relations))
    r->conflict = coarse_sets_open(r->relations, r->budget);
  if (r->conflict != NULL)
    r->stubborn = stubborn_open(r->relations, r->conflict, r->budget);
  if (r->conflict != NULL && r->stubborn != NULL && open_arrays(r) &&
      process_view_open(&r->view, r->conflict, r->budget) &&
      guard_cache_open(&r->guards, r->shape, r->budget) &&
      choice_cache_open(&r->cache, r->shape, &r->guards, r->budget))
    r->dependencies = dependencies_open(r->conflict, &r->guards, r->view.enabled, r->budget);
  if (r->dependencies != NULL) {
    local_steps_other_actions(r->shape, r->others, r->words);
    return r;
  }
  por_close(r);
  return NULL;
}

/* ---- a state ---- */

/* Reads the view on demand, since a hit in the choice cache does not need it. */
static void ensure_view(struct reduction *r) {
  if (!r->has_view)
    process_view_read(&r->view, r->guards.row);
  r->has_view = true;
}

/* Also lists the processes that have only local steps. Each state gets a new stamp, which
 * outdates all cached values; they are cleared only when it wraps around. */
static uint64_t por_enter_state(struct reduction *r, const uint8_t *row, uint32_t length) {
  r->has_sets = false;
  r->has_stubborn = false;
  r->has_view = false;
  r->next = 0;
  r->n_local = 0;
  r->has_facts = r->control != NULL &&
                 (!r->control->has_priorities || ts_control_applies(r->shape, r->control, row));
  if (!r->has_facts)
    return 0;
  if (process_view_begin(&r->view)) {
    memset(r->guards.evaluated, 0, r->guards.n_guards * sizeof *r->guards.evaluated);
    memset(r->need, 0, sizeof r->need);
  }
  r->guards.row = row;
  r->guards.stamp = r->view.stamp;
  choice_cache_begin(&r->cache, length);
  r->local = choice_cache_local(&r->cache, &r->n_local);
  if (r->local == NULL) {
    ensure_view(r);
    r->local = r->view.local;
    r->n_local = r->view.n_local;
    choice_cache_add_local(&r->cache, r->local, r->n_local);
  }
  return r->view.is_static ? 1 : r->control->n_processes;
}

static const uint64_t *por_guess(struct reduction *r) {
  if (r->next == r->n_local)
    return NULL;
  return r->others + (size_t)r->local[r->next++] * r->words;
}

static void por_add_enabled(struct reduction *r, const struct ts_edge *edge, uint32_t n) {
  if (!r->has_facts)
    return;
  ensure_view(r);
  process_view_add_events(&r->view, edge, n);
}

static const struct reduction_choice *por_cached_choice(struct reduction *r,
                                                        enum por_strategy strategy,
                                                        const struct ts_edge *edge,
                                                        uint32_t n) {
  static const struct reduction_choice none = {false, 0, 0};
  return !r->has_facts ? &none : choice_cache_find(&r->cache, strategy, edge, n);
}

static void por_cache_choice(struct reduction *r, enum por_strategy strategy,
                             const struct reduction_choice *choice) {
  if (r->has_facts)
    choice_cache_add(&r->cache, strategy, choice);
}

/* ---- choosing a set ---- */

static struct dependency_key key_of(const struct reduction *r, uint32_t bit) {
  uint32_t process = r->view.process_of[bit];
  return (struct dependency_key){r->view.location[process], r->view.process[process].steps};
}

/* The bounds on what the process with this bit needs, without evaluating any guard. */
static struct need *need_of(struct reduction *r, uint32_t bit) {
  struct need *need = &r->need[bit];
  if (need->stamp == r->view.stamp)
    return need;
  struct dependency_bounds bounds = dependencies_bounds(r->dependencies, key_of(r, bit));
  r->work += COST_BOUNDS;
  need->stamp = r->view.stamp;
  need->lower = process_view_at(&r->view, bounds.lower);
  need->upper = process_view_at(&r->view, bounds.upper);
  need->undecided = bounds.undecided;
  assert((need->lower & ~need->upper) == 0);
  return need;
}

/* Evaluates guards and indices to make a process's bounds exact, and returns the result. */
static uint64_t resolve_need(struct reduction *r, uint32_t bit) {
  struct need *need = &r->need[bit];
  const uint64_t *more = dependencies_resolve(r->dependencies, key_of(r, bit), need->undecided,
                                              r->view.occupied, &r->work);
  need->lower |= process_view_at(&r->view, more);
  need->upper = need->lower;
  return need->lower;
}

/* The closure of one process, or 0 if it contains all processes or one in `failed`, whose
 * closures are known to be useless. The processes in `closed` have known closures, which any
 * set that contains them must include. Guards are evaluated last, because most sets have become
 * too large by then. */
static uint64_t close_set(struct reduction *r, uint32_t bit, uint64_t failed, uint64_t closed) {
  uint64_t set = UINT64_C(1) << bit, todo = set, undecided = 0;
  for (;;) {
    while (todo != 0) {
      uint32_t k = (uint32_t)__builtin_ctzll(todo);
      bool known = closed >> k & 1;
      struct need *need = known ? &r->need[k] : need_of(r, k);
      uint64_t fresh = (known ? need->closure : need->lower) & ~set;
      set |= fresh;
      if ((set & failed) != 0 || set == r->view.all)
        return 0;
      todo = known ? todo & ~need->closure : (todo | fresh) & ~(UINT64_C(1) << k);
      undecided |= (uint64_t)(!known && need->upper != need->lower) << k;
    }
    while (todo == 0 && undecided != 0) {
      uint32_t k = (uint32_t)__builtin_ctzll(undecided);
      undecided &= undecided - 1;
      if ((r->need[k].upper & ~set) != 0)
        todo = resolve_need(r, k) & ~set;
    }
    if (todo == 0)
      return set;
    set |= todo;
    if ((set & failed) != 0 || set == r->view.all)
      return 0;
  }
}

static uint32_t count_events(const struct reduction *r, uint64_t set) {
  uint32_t count = 0;
  for (set &= r->view.active; set != 0; set &= set - 1)
    count += r->view.process[r->view.process_of[__builtin_ctzll(set)]].count;
  return count;
}

/* The actions in which no process of the set takes part. */
static const uint64_t *other_actions(struct reduction *r, uint64_t set) {
  assert((set & r->view.active) != 0 && (set & r->view.visible) == 0);
  const uint64_t *one = r->others + (size_t)r->view.process_of[__builtin_ctzll(set)] * r->words;
  if ((set & (set - 1)) == 0)
    return one;
  memcpy(r->skip, one, r->words * sizeof *r->skip);
  for (set &= set - 1; set != 0; set &= set - 1) {
    const uint64_t *next =
        r->others + (size_t)r->view.process_of[__builtin_ctzll(set)] * r->words;
    for (uint32_t w = 0; w < r->words; w++)
      r->skip[w] &= next[w];
  }
  return r->skip;
}

/* Inserts a set among the best ones, which are sorted by their number of events, unless it is
 * there already. */
static void insert_set(struct reduction *r, uint64_t set, uint32_t events) {
  uint32_t at = r->n_choices;
  for (uint32_t i = 0; i < r->n_choices; i++)
    if (r->choice[i].set == set)
      return;
  for (; at > 0 && r->choice[at - 1].events > events; at--)
    if (at < CHOICES)
      r->choice[at] = r->choice[at - 1];
  if (at < CHOICES)
    r->choice[at] = (struct choice){events, set};
  r->n_choices += r->n_choices < CHOICES ? 1 : 0;
}

/* Finds the best closures of the processes that have an event. With `best_only`, it skips a
 * process whose own events are no fewer than those of the best set so far. */
static void find_sets(struct reduction *r, bool best_only) {
  uint64_t failed = r->view.visible, closed = 0;
  r->n_choices = 0;
  r->has_sets = true;
  r->has_all_sets = !best_only;
  if (!process_view_has_bits(&r->view))
    return;
  uint32_t all =
      count_events(r, r->view.active); /* a rendezvous counts twice, as it does in sets */
  uint32_t fewest = all;
  for (uint64_t rest = r->view.active; rest != 0; rest &= rest - 1) {
    uint32_t i = (uint32_t)__builtin_ctzll(rest);
    if (best_only && r->view.process[r->view.process_of[i]].count >= fewest)
      continue;
    uint64_t set = close_set(r, i, failed, closed);
    /* A set contains its process, no visible step, and nothing whose closure has failed. */
    assert(set == 0 || ((set >> i & 1) && (set & failed) == 0));
    uint32_t events = set == 0 ? all : count_events(r, set);
    r->need[i].closure = set;
    if (set == 0)
      failed |= UINT64_C(1) << i;
    else
      closed |= UINT64_C(1) << i;
    if (events < all)
      insert_set(r, set, events);
    fewest = MIN_OF(events, fewest);
  }
}

/* The actions to skip for the `which`-th local process that has an event, or NULL. */
static const uint64_t *local_set(const struct reduction *r, uint32_t which) {
  for (uint32_t i = 0; i < r->n_local; i++) {
    uint32_t p = r->local[i];
    if (r->view.process[p].count > 0 && which-- == 0)
      return r->others + (size_t)p * r->words;
  }
  return NULL;
}

/* The actions to skip for stubborn set number `which`, or NULL. */
static const uint64_t *stubborn_set(struct reduction *r, uint32_t which, uint64_t *work) {
  const struct process_view *p = &r->view;
  if (!r->has_stubborn) {
    const uint32_t *live = process_view_live(&r->view);
    struct stubborn_state state = {&r->guards, p->location, live,        p->n_live,
                                   p->enabled, p->stamp,    p->is_static};
    r->n_stubborn = stubborn_find(r->stubborn, &state, work);
  }
  r->has_stubborn = true;
  if (which >= r->n_stubborn)
    return NULL;
  memset(r->skip, 0xFF, r->words * sizeof *r->skip);
  stubborn_keep(r->stubborn, which, r->skip);
  return r->skip;
}

/* For process sets, only the best is computed until another is asked for. */
static const uint64_t *por_choose(struct reduction *r, enum por_strategy strategy,
                                  uint32_t which, uint64_t *work) {
  if (strategy == POR_LOCAL)
    return local_set(r, which);
  if (!r->has_facts)
    return NULL;
  if (strategy == POR_STUBBORN)
    return stubborn_set(r, which, work);
  r->work = 0;
  if (!r->has_sets || (which > 0 && !r->has_all_sets))
    find_sets(r, which == 0);
  *work += r->work;
  if (which >= r->n_choices)
    return NULL;
  return other_actions(r, r->choice[which].set);
}

/* ---- the remaining functions ---- */

static const uint64_t *por_skip(struct reduction *, const struct open *) {
  return NULL;
}

/* Nothing to save: what it keeps between states does not affect any choice. */
static bool por_serialize(struct reduction *, struct sink *sink) {
  return sink_is_ok(sink);
}

const struct reduction_kind reduction_por = {
    .name = "por",
    .summary = "partial order reduction: explore independent steps in one order instead of "
               "all; preserves deadlocks and errors",
    .traits = REDUCTION_CHOOSES,
    .open = por_open,
    .close = por_close,
    .skip = por_skip,
    .enter_state = por_enter_state,
    .next_local = por_guess,
    .add_enabled = por_add_enabled,
    .choose = por_choose,
    .cached_choice = por_cached_choice,
    .cache_choice = por_cache_choice,
    .serialize = por_serialize,
};
