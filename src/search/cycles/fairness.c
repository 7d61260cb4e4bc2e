/* fairness.c - whether a component has a cycle that is fair and meets the claim's pairs. See
 * fairness.h.
 *
 * ts/movers.h defines when a process moves and when it is enabled. An exempt process counts as
 * never enabled. Goals belong to process slots: if the instance in a slot changes on a cycle,
 * each instance that is not exempt ends there, and so moves.
 *
 * Weak fairness: no condition stays enabled forever without being taken. A cycle through the
 * whole component is the best candidate, so it suffices that each is taken by some event of the
 * component or is disabled in some state. Enlarging a component never makes it unfair.
 *
 * Strong fairness and pairs: if a goal is not met within the component, no state that makes it
 * due is on a fair cycle. Those states are removed, and the rest is decomposed into components
 * again (Emerson and Lei 1987).
 *
 * Symmetry: each arc renames the goals, so a component has no one set of them. Each state gets
 * its own, in its own names, by spreading those of all states along the arcs. See "Symmetry
 * under fairness" in src/ir/PROOFS.md.
 */
#include "search/cycles/fairness.h"

#include "search/polling.h"
#include "ts/movers.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/cut.h"

#include <string.h>

/* An event that takes several conditions beyond the first word has an arc for each. */
struct arc {
  uint32_t to;
  uint32_t goal;  /* beyond the first word, or 0 */
  uint64_t goals; /* the first word: marks, and the conditions that it takes */
};

enum { CONDITION_WORDS = 1 + BITS_WORDS(TS_MAX_FAIR_CONDITIONS) };

struct fair {
  struct worker *worker;
  const struct ts_fairness *stated; /* NULL if the conditions are processes */
  uint32_t n_marks, n_conditions;
  uint32_t pair_word, words;      /* the word of the first pair; the length of a set of goals */
  uint64_t weak[CONDITION_WORDS]; /* the goals of the weak conditions */
  bool has_strong;
  uint8_t *bit; /* [component of the state vector]: its goal bit, or NO_BIT */
  struct movers *movers;
  struct goal_maps *maps; /* NULL unless the search renames goals */
  uint64_t taken[CONDITION_WORDS], enabled[CONDITION_WORDS]; /* by the last event or state */
  uint64_t cached, cached_enabled; /* a state of the region, and the conditions enabled in it */
  /* The region as a graph, for strong fairness and pairs: */
  uint64_t n;
  struct arc *arc;
  uint64_t n_arcs, arcs_capacity;
  uint32_t *map; /* [arc]: its renaming, if there are `maps` */
  uint64_t maps_capacity;
  uint64_t *first;     /* [state]: its first arc */
  uint64_t *due, *met; /* [state]: sets of goals; each of its events meets the latter */
  uint8_t *outside;
  bool failed; /* memory ran out, so there is no answer */
};

#define NO_BIT 255u

/* ---- goals ---- */

uint32_t fair_processes(const struct ts_shape *shape) {
  uint32_t n = 0;
  for (uint32_t c = 0; c < shape->n_components; c++)
    n += movers_is_fair(shape, c) ? 1 : 0;
  return n;
}

uint32_t fair_conditions(const struct search *s) {
  const struct ts_fairness *stated = ts_assumed_fairness(s->shape);
  return stated != NULL                          ? stated->n_conditions
         : s->options->fairness != SEARCH_UNFAIR ? fair_processes(s->shape)
                                                 : 0;
}

bool fair_is_simple(const struct fair *f) {
  return f->words == 1 && !f->has_strong && f->maps == NULL;
}

struct goal_maps *fair_maps(const struct fair *f) {
  return f->maps;
}

uint64_t fair_goals(const struct fair *f) {
  return bits_lowest(MIN_OF(f->n_marks + f->n_conditions, FAIR_GOALS));
}

uint64_t fair_weak_goals(const struct fair *f) {
  return f->weak[0];
}

static uint64_t all_marks(const struct fair *f) {
  return bits_lowest(f->n_marks);
}

static uint64_t all_conditions(const struct fair *f) {
  return fair_goals(f) & ~all_marks(f);
}

static void add_process(void *context, const struct ts_mover *mover) {
  struct fair *f = context;
  if (!mover->is_exempt && f->bit[mover->component] != NO_BIT)
    f->enabled[0] = f->taken[0] |= UINT64_C(1) << f->bit[mover->component];
}

static void add_stated(void *context, const struct ts_mover *mover) {
  struct fair *f = context;
  for (uint32_t i = 0; i < mover->n_taken; i++)
    bits_set(f->taken, f->n_marks + mover->condition[i]);
  for (uint32_t i = 0; i < mover->n_enabled; i++)
    bits_set(f->enabled, f->n_marks + mover->condition[i]);
}

/* Empties `taken` and `enabled`, and returns the visitor that fills them. */
static movers_visit *begin_visit(struct fair *f) {
  for (uint32_t i = 0; i < f->pair_word; i++)
    f->taken[i] = f->enabled[i] = 0;
  return f->stated != NULL ? add_stated : add_process;
}

/* It leaves all words in the members `taken` and `enabled`. */
struct fair_event fair_event(struct fair *f, const uint8_t *row, uint32_t length,
                             struct ts_event event) {
  movers_visit *visit = begin_visit(f);
  if (f->n_conditions > 0)
    movers_of_event(f->movers, row, length, event, visit, f);
  return (struct fair_event){f->taken[0], f->enabled[0]};
}

uint32_t fair_words(const struct fair *f) {
  return f->words;
}

void fair_event_goals(struct fair *f, const uint8_t *row, uint32_t length,
                      struct ts_event event, uint64_t *met, uint64_t *enabled) {
  const struct ts *ts = f->worker->search->ts;
  (void)fair_event(f, row, length, event);
  met[0] = f->taken[0] | ts_code(ts)->marks(ts, row, length, event);
  for (uint32_t word = 1; word < f->words; word++)
    met[word] = word < f->pair_word ? f->taken[word] : 0;
  bits_unite(f->pair_word, enabled, f->enabled);
}

/* Leaves the conditions that a state enables in the member `enabled`. If that is cut short, the
 * search has stopped, and must accept no cycle. */
static void visit_state(struct fair *f, const uint8_t *row, uint32_t length) {
  movers_visit *visit = begin_visit(f);
  if (f->n_conditions > 0 && !movers_of_state(f->movers, row, length, visit, f))
    f->enabled[0] = all_conditions(f);
}

void fair_add_enabled(struct fair *f, const uint8_t *row, uint32_t length, uint64_t *enabled) {
  visit_state(f, row, length);
  bits_unite(f->pair_word, enabled, f->enabled);
}

/* The parts of fair_state_goals(): the words of marks and conditions, and those of pairs. */
static void set_conditions(const struct fair *f, uint64_t *due, uint64_t *met) {
  for (uint32_t word = 0; word < f->pair_word; word++) {
    met[word] = f->weak[word] & ~due[word];
    due[word] |= f->weak[word];
  }
  due[0] |= all_marks(f);
}

static void set_pairs(const struct fair *f, const uint8_t *row, uint32_t length, uint64_t *due,
                      uint64_t *met) {
  for (uint32_t word = f->pair_word; word < f->words; word++)
    due[word] = met[word] = 0;
  if (f->words > f->pair_word)
    premises_read(f->worker->search->ts, row, length, due + f->pair_word, met + f->pair_word);
}

void fair_state_goals(const struct fair *f, const uint8_t *row, uint32_t length, uint64_t *due,
                      uint64_t *met) {
  set_conditions(f, due, met);
  set_pairs(f, row, length, due, met);
}

uint64_t fair_disabled(struct fair *f, uint64_t i, const uint8_t *row, uint32_t length) {
  if (f->cached != i) {
    visit_state(f, row, length);
    f->cached = i;
    f->cached_enabled = f->enabled[0];
  }
  return all_conditions(f) & ~f->cached_enabled;
}

bool fair_disabled_among(struct fair *f, const struct ts_edge *edge, uint32_t n,
                         uint64_t *disabled) {
  movers_visit *visit = begin_visit(f);
  for (uint32_t i = 0; i < n; i++) {
    if (!movers_are_known(f->movers, edge[i].event.action))
      return false;
    movers_of_action(f->movers, edge[i].event.action, visit, f);
  }
  *disabled = all_conditions(f) & ~f->enabled[0];
  return true;
}

/* The goals that an event meets: its marks, the conditions that it takes, the weak ones that
 * are disabled, and the pairs that its state responds to. */
static void goals_of(void *context, uint64_t i, const uint8_t *row, uint32_t length,
                     const struct ts_edge *edge, uint64_t *met) {
  struct fair *f = context;
  const struct ts *ts = f->worker->search->ts;
  (void)fair_event(f, row, length, edge->event);
  for (uint32_t word = 0; word < f->words; word++)
    met[word] = (word < f->pair_word ? f->taken[word] : 0) |
                (word > 0 ? f->met[i * f->words + word] : 0);
  met[0] |= ts_code(ts)->marks(ts, row, length, edge->event) |
            (f->weak[0] != 0 ? f->weak[0] & fair_disabled(f, i, row, length) : 0);
}

/* ---- weak ---- */

struct collection {
  struct fair *fair;
  uint64_t goals, enabled;
};

static bool collect_event(void *context, uint64_t, uint64_t to, const uint8_t *row,
                          uint32_t length, const struct ts_edge *edge) {
  struct collection *c = context;
  const struct fair_event event = fair_event(c->fair, row, length, edge->event);
  c->enabled |= event.enabled;
  if (to != REGION_NONE)
    c->goals |= event.taken;
  return true;
}

uint64_t fair_collect(struct fair *f, struct region *r, uint64_t from, uint64_t to,
                      uint64_t goals) {
  for (uint64_t i = from; i < to && goals != fair_goals(f); i++) {
    struct collection c = {.fair = f};
    if (!region_expand(r, i, collect_event, &c))
      break;
    goals |= c.goals | (all_conditions(f) & ~c.enabled);
  }
  return goals;
}

/* ---- the region as a graph ---- */

static bool push_arc(struct fair *f, struct arc arc, uint32_t map) {
  struct budget *budget = f->worker->search->budget;
  if (f->n_arcs == f->arcs_capacity) {
    struct arc *more =
        array_grow(budget, BUDGET_OTHER, f->arc, &f->arcs_capacity, sizeof *more);
    if (more == NULL)
      return false;
    f->arc = more;
  }
  if (f->maps != NULL && f->n_arcs == f->maps_capacity) {
    uint32_t *more = array_grow(budget, BUDGET_OTHER, f->map, &f->maps_capacity, sizeof *more);
    if (more == NULL)
      return false;
    f->map = more;
  }
  if (f->maps != NULL)
    f->map[f->n_arcs] = map;
  f->arc[f->n_arcs++] = arc;
  return true;
}

/* It collects the conditions that the state enables in its `due`. */
static bool add_arc(void *context, uint64_t from, uint64_t to, const uint8_t *row,
                    uint32_t length, const struct ts_edge *edge) {
  const struct region *r = context;
  struct fair *f = r->goal_context;
  uint64_t met[FAIR_WORDS];
  fair_event_goals(f, row, length, edge->event, met, f->due + from * f->words);
  if (to == REGION_NONE)
    return true;
  assert(to <= UINT32_MAX);
  struct arc arc = {(uint32_t)to, 0, met[0]};
  for (uint32_t word = 1; word < f->pair_word; word++)
    for (uint64_t rest = f->taken[word]; rest != 0; rest &= rest - 1) {
      if (arc.goal != 0 && !push_arc(f, arc, r->map))
        return false;
      arc.goal = 64 * word + (uint32_t)__builtin_ctzll(rest);
    }
  return push_arc(f, arc, r->map);
}

static size_t goals_bytes(const struct fair *f, uint64_t n) {
  return (n + 1) * f->words * sizeof(uint64_t);
}

/* Fills in the pairs of each state. False if the region is stopped or memory ran out. */
static bool read_states(struct fair *f, struct region *r) {
  struct budget *budget = f->worker->search->budget;
  f->n = r->n;
  f->due = budget_alloc(budget, BUDGET_OTHER, goals_bytes(f, f->n));
  f->met = budget_alloc(budget, BUDGET_OTHER, goals_bytes(f, f->n));
  if (f->due == NULL || f->met == NULL)
    return false;
  memset(f->due, 0, goals_bytes(f, f->n));
  memset(f->met, 0, goals_bytes(f, f->n));
  for (uint64_t i = 0; i < f->n && f->words > f->pair_word && !r->stopped; i++) {
    const uint32_t length = region_load(r, i);
    set_pairs(f, r->row, length, f->due + i * f->words, f->met + i * f->words);
  }
  return !r->stopped;
}

/* Builds the region's arcs, and fills in the marks and conditions of each state. False if the
 * region is stopped or memory ran out. */
static bool make_graph(struct fair *f, struct region *r) {
  struct budget *budget = f->worker->search->budget;
  f->n_arcs = 0;
  f->first = budget_alloc(budget, BUDGET_OTHER, (f->n + 1) * sizeof *f->first);
  f->outside = budget_alloc(budget, BUDGET_OTHER, f->n + 1);
  if (f->first == NULL || f->outside == NULL)
    return false;
  memset(f->outside, 0, f->n + 1);
  for (uint64_t i = 0; i < f->n; i++) {
    f->first[i] = f->n_arcs;
    if (!region_expand(r, i, add_arc, r))
      return false;
    set_conditions(f, f->due + i * f->words, f->met + i * f->words);
  }
  f->first[f->n] = f->n_arcs;
  return true;
}

void fair_release(struct fair *f, struct region *r) {
  struct budget *budget = f->worker->search->budget;
  budget_free(budget, BUDGET_OTHER, f->first, (f->n + 1) * sizeof *f->first);
  budget_free(budget, BUDGET_OTHER, f->due, goals_bytes(f, f->n));
  budget_free(budget, BUDGET_OTHER, f->met, goals_bytes(f, f->n));
  budget_free(budget, BUDGET_OTHER, f->outside, f->n + 1);
  array_free(budget, BUDGET_OTHER, f->arc, f->arcs_capacity * sizeof *f->arc);
  array_free(budget, BUDGET_OTHER, f->map, f->maps_capacity * sizeof *f->map);
  if (f->maps != NULL)
    goal_maps_trim(f->maps);
  f->arc = NULL;
  f->map = NULL;
  f->arcs_capacity = f->maps_capacity = 0;
  f->first = f->due = f->met = NULL;
  f->outside = NULL;
  r->goals = NULL;
  r->outside = NULL;
}

/* ---- decomposition ---- */

static uint64_t first_of(const void *context, uint64_t state) {
  const struct fair *f = context;
  return f->first[state];
}

static uint64_t to_of(const void *context, uint64_t arc) {
  const struct fair *f = context;
  return f->arc[arc].to;
}

/* True if the second set of goals includes the first. */
static bool is_met(const struct fair *f, const uint64_t *due, const uint64_t *met) {
  for (uint32_t i = 0; i < f->words; i++)
    if ((due[i] & ~met[i]) != 0)
      return false;
  return true;
}

/* The goals that are due and met within each sub-component. One without an arc meets no mark.
 * There is a set for each sub-component or, if goals are renamed, for each state. */
struct summary {
  uint64_t *due, *met;
};

/* Where the sets for a state begin. p->part[i] is its sub-component, or 0 if it was removed. */
static uint64_t set_of(const struct fair *f, const struct scc_cut *p, uint64_t i) {
  return (f->maps != NULL ? i : p->part[i]) * f->words;
}

/* The states with goals that have yet to cross their arcs. */
struct spreading {
  uint64_t *fresh; /* [state]: those goals; a state that has some is in the queue */
  uint32_t *queue; /* a ring with space for all states */
  uint64_t taken, added;
};

/* Adds goals to the set of state i, and queues those that are new there. */
static void bring(const struct fair *f, struct spreading *s, uint64_t *set, uint32_t i,
                  const uint64_t *goals) {
  uint64_t *fresh = s->fresh + (uint64_t)i * f->words, waiting = 0, added = 0;
  for (uint32_t word = 0; word < f->words; word++) {
    const uint64_t more = goals[word] & ~set[word];
    waiting |= fresh[word];
    added |= more;
    fresh[word] |= more;
    set[word] |= more;
  }
  if (waiting == 0 && added != 0)
    s->queue[s->added++ % f->n] = i;
}

/* Carries the goals of each state along the arcs within its sub-component, until no state gets
 * a new one. Each goal crosses an arc at most once. Those that every state has, `common`, need
 * not. False if memory ran out or the search must end. */
static bool spread(struct fair *f, const struct scc_cut *p, uint64_t *sets,
                   const uint64_t *common) {
  const size_t bytes = goals_bytes(f, f->n) + f->n * sizeof(uint32_t);
  struct spreading s = {.fresh = budget_alloc(p->budget, BUDGET_OTHER, bytes)};
  uint64_t goals[FAIR_WORDS], image[FAIR_WORDS];
  if (s.fresh == NULL)
    return false;
  s.queue = (uint32_t *)(s.fresh + (f->n + 1) * f->words);
  for (uint32_t i = 0; i < f->n; i++) {
    uint64_t *set = sets + set_of(f, p, i);
    memcpy(goals, set, f->words * sizeof *set);
    memcpy(set, common, f->words * sizeof *set);
    bring(f, &s, set, i, goals);
  }
  while (s.taken < s.added && !f->worker->search->stop) {
    const uint64_t i = s.queue[s.taken++ % f->n];
    memcpy(goals, s.fresh + i * f->words, f->words * sizeof *goals);
    memset(s.fresh + i * f->words, 0, f->words * sizeof *goals);
    for (uint64_t a = f->first[i]; a < f->first[i + 1]; a++)
      if (p->part[f->arc[a].to] == p->part[i]) {
        goal_maps_apply(f->maps, f->map[a], goals, image);
        bring(f, &s, sets + set_of(f, p, f->arc[a].to), f->arc[a].to, image);
      }
    if (++f->worker->clock.work >= f->worker->clock.next)
      worker_check_limits(f->worker);
  }
  budget_free(p->budget, BUDGET_OTHER, s.fresh, bytes);
  return s.taken == s.added;
}

/* The sets must be empty. Fails like spread(). */
static bool summarise(struct fair *f, const struct scc_cut *p, struct summary of) {
  for (uint64_t i = 0; i < f->n; i++) {
    const uint64_t at = set_of(f, p, i);
    if (p->part[i] == 0)
      continue;
    bits_unite(f->words, of.due + at, f->due + i * f->words);
    bits_unite(f->words, of.met + at, f->met + i * f->words);
    for (uint64_t a = f->first[i]; a < f->first[i + 1]; a++)
      if (p->part[f->arc[a].to] == p->part[i]) {
        of.met[at] |= f->arc[a].goals;
        if (f->arc[a].goal != 0)
          bits_set(of.met + at, f->arc[a].goal);
      }
  }
  if (f->maps == NULL)
    return true;
  uint64_t none[FAIR_WORDS] = {0}, always_due[FAIR_WORDS] = {all_marks(f)};
  bits_unite(f->pair_word, always_due, f->weak);
  return spread(f, p, of.met, none) && spread(f, p, of.due, always_due);
}

/* A state of a sub-component with a fair accepting cycle, or REGION_NONE. */
static uint64_t fair_state(const struct fair *f, const struct scc_cut *p, struct summary of) {
  for (uint64_t i = 0; i < f->n; i++)
    if (p->part[i] != 0 && is_met(f, of.due + set_of(f, p, i), of.met + set_of(f, p, i)))
      return i;
  return REGION_NONE;
}

/* Removes the states that are on no fair cycle of their sub-component, and merges the others
 * into part 1. False if none remain. */
static bool remove_unfair(const struct fair *f, struct scc_cut *p, struct summary of) {
  bool any = false;
  for (uint64_t i = 0; i < f->n; i++) {
    p->part[i] = p->part[i] != 0 && is_met(f, f->due + i * f->words, of.met + set_of(f, p, i));
    any |= p->part[i] != 0;
  }
  p->parts = 1;
  return any;
}

/* Each round takes linear time, and leaves one goal fewer due in every part that remains. */
static bool find_part(struct fair *f, struct scc_cut *p, struct fair_cycle *cycle) {
  for (;;) {
    const size_t bytes = goals_bytes(f, f->maps != NULL ? f->n : p->parts);
    uint64_t *sets = budget_alloc(p->budget, BUDGET_OTHER, 2 * bytes);
    f->failed = sets == NULL;
    if (f->failed)
      return false;
    const struct summary of = {sets, sets + bytes / sizeof *sets};
    f->failed = !summarise(f, p, of);
    cycle->start = f->failed ? REGION_NONE : fair_state(f, p, of);
    const bool found = cycle->start != REGION_NONE;
    if (found)
      memcpy(cycle->goals, of.due + set_of(f, p, cycle->start), f->words * sizeof *sets);
    const bool continues = !f->failed && !found && remove_unfair(f, p, of);
    budget_free(p->budget, BUDGET_OTHER, sets, 2 * bytes);
    f->failed |= continues && !cut_into_sccs(p, 1);
    if (!continues || f->failed)
      return found;
  }
}

/* True if the graph has a fair accepting cycle. All states but those of its
 * sub-component are then marked `outside`. */
static bool decompose(struct fair *f, struct fair_cycle *cycle) {
  struct budget *budget = f->worker->search->budget;
  struct scc_cut p = {
      .budget = budget, .n = f->n, .parts = 1, .context = f, .first = first_of, .to = to_of};
  p.part = budget_alloc(budget, BUDGET_OTHER, (f->n + 1) * sizeof *p.part);
  f->failed = p.part == NULL;
  if (f->failed)
    return false;
  for (uint64_t i = 0; i < f->n; i++)
    p.part[i] = 1;
  const bool found = find_part(f, &p, cycle);
  for (uint64_t i = 0; found && i < f->n; i++)
    f->outside[i] = p.part[i] != p.part[cycle->start];
  budget_free(budget, BUDGET_OTHER, p.part, (f->n + 1) * sizeof *p.part);
  return found;
}

/* ---- interface ---- */

/* Unless goals are renamed, the pairs alone often decide, which saves building the graph: if
 * the region meets all that it triggers, or if each state triggers one that it does not meet.
 */
static bool has_fair_cycle(struct fair *f, struct region *r, struct fair_cycle *cycle) {
  uint64_t met[FAIR_WORDS] = {fair_goals(f)}, n_kept = 0;
  f->failed = !read_states(f, r);
  if (f->failed)
    return false;
  for (uint64_t i = 0; i < f->n; i++) {
    bits_unite(f->words, cycle->goals, f->due + i * f->words);
    bits_unite(f->words, met, f->met + i * f->words);
  }
  for (uint64_t i = 0; i < f->n; i++)
    n_kept += is_met(f, f->due + i * f->words, met) ? 1 : 0;
  if (f->maps == NULL &&
      (n_kept == 0 || (n_kept == f->n && !f->has_strong && f->pair_word == 1)))
    return n_kept > 0;
  f->failed = !make_graph(f, r);
  return !f->failed && decompose(f, cycle);
}

bool fair_find_cycle(struct fair *f, struct region *r, struct fair_cycle *cycle) {
  *cycle = (struct fair_cycle){.goals = {fair_goals(f)}, .words = f->words};
  f->cached = REGION_NONE;
  f->failed = false;
  r->goal_context = f;
  assert(r->maps == f->maps);
  const bool found = fair_is_simple(f) || has_fair_cycle(f, r, cycle);
  r->stopped |= f->failed;
  if (!found)
    return false;
  r->goals = goals_of;
  r->outside = f->outside;
  return true;
}

void fair_close(struct fair *f) {
  if (f == NULL)
    return;
  struct budget *budget = f->worker->search->budget;
  const struct ts_shape *shape = f->worker->search->shape;
  budget_free(budget, BUDGET_OTHER, f->bit, shape->n_components + (size_t)1);
  movers_close(f->movers);
  goal_maps_close(f->maps);
  budget_free(budget, BUDGET_OTHER, f, sizeof *f);
}

static void add_condition(struct fair *f, bool is_strong) {
  f->has_strong |= is_strong;
  if (!is_strong)
    bits_set(f->weak, f->n_marks + f->n_conditions);
  f->n_conditions++;
}

/* False if memory ran out. */
static bool open_maps(struct fair *f, const struct ts_group *g) {
  const struct ts_parts *parts = &g->parts;
  f->maps = goal_maps_open(g, f->words, f->worker->search->budget);
  if (f->maps == NULL)
    return false;
  for (uint32_t i = 0; i < g->n_processes; i++) {
    const uint8_t bit = f->bit[1 + g->process[i].component]; /* after the claim's component */
    if (bit != NO_BIT)
      goal_maps_link(f->maps, bit, i);
  }
  for (uint32_t i = parts->first_condition; i < parts->first_pair; i++)
    goal_maps_link(f->maps, f->n_marks + i - parts->first_condition, i);
  for (uint32_t i = parts->first_pair; i < parts->first_state; i++)
    goal_maps_link(f->maps, 64 * f->pair_word + i - parts->first_pair, i);
  return true;
}

struct fair *fair_open(struct worker *w, int32_t (*tick)(void *)) {
  struct budget *budget = w->search->budget;
  const struct ts_shape *shape = w->search->shape;
  const enum search_fairness kind = w->search->options->fairness;
  struct fair *f = budget_alloc(budget, BUDGET_OTHER, sizeof *f);
  if (f == NULL)
    return NULL;
  *f = (struct fair){.worker = w,
                     .stated = ts_assumed_fairness(shape),
                     .n_marks = shape->n_marks,
                     .cached = REGION_NONE};
  assert(shape->n_marks > 0 && (f->stated == NULL || kind == SEARCH_UNFAIR));
  f->bit = budget_alloc(budget, BUDGET_OTHER, shape->n_components + (size_t)1);
  f->movers = movers_open(w->search->ts, budget);
  if (f->bit == NULL || f->movers == NULL) {
    fair_close(f);
    return NULL;
  }
  movers_allow_stop(f->movers, tick, w);
  for (uint32_t c = 0; c < shape->n_components; c++) {
    const uint32_t goal = f->n_marks + f->n_conditions;
    const bool has_goal =
        kind != SEARCH_UNFAIR && movers_is_fair(shape, c) && goal < FAIR_GOALS;
    f->bit[c] = has_goal ? (uint8_t)goal : NO_BIT;
    if (has_goal)
      add_condition(f, kind == SEARCH_STRONG);
  }
  for (uint32_t i = 0; f->stated != NULL && i < f->stated->n_conditions; i++)
    add_condition(f, f->stated->condition[i].is_strong);
  f->pair_word = BITS_WORDS(f->n_marks + f->n_conditions);
  f->words = f->pair_word + BITS_WORDS(search_n_pairs(w->search));
  if (!search_renames_goals(w->search) || open_maps(f, shape->renamings))
    return f;
  fair_close(f);
  return NULL;
}
