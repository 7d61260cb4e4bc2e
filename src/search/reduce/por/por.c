/* por.c - partial order reduction: offers persistent sets by three strategies.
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
#include "search/reduce/por/local_steps.h"
#include "search/reduce/por/process_view.h"
#include "search/reduce/por/stubborn.h"

#include "base/bits.h"

#include <string.h>

enum {
  CHOICES = 4,   /* the most process sets kept for one state */
  LOOKS_FIND = 8 /* the cost of dependencies_bounds(), in steps examined */
};

struct choice {
  uint32_t events;
  uint64_t set; /* of process bits (process_view.h) */
};

/* The processes that a set must include along with one process. */
struct need {
  uint32_t stamp;  /* of the state for which the next three members are valid */
  uint64_t steps;  /* the processes that are certainly needed */
  uint64_t most;   /* those that may be needed */
  uint64_t open;   /* the steps that cause the difference (dependencies.h) */
  uint64_t closed; /* the closure of this process, once computed */
};

struct reduction {
  struct ts_shape view;             /* the shape, with slots numbered as in its control */
  const struct ts_shape *shape;     /* points to `renumbered` */
  const struct ts_control *control; /* NULL: no facts are known, and nothing is reduced */
  struct budget *budget;
  struct related *related;
  struct conflict *conflict;
  struct stubborn *stubborn;
  struct needs *needs;
  uint32_t n_stubborn;    /* sets found in this state */
  uint32_t words;         /* of a set of actions */
  uint64_t *rest;         /* by process: the actions in which it takes no part */
  struct present present; /* the processes of the current state */
  struct seen seen;
  struct recall recall;
  bool has_looked; /* `view` was read from the current state */
  struct need need[PRESENT_SEATS];
  uint64_t *leave;       /* the actions to skip, as last returned */
  const uint32_t *guess; /* the processes that have only local steps */
  uint32_t n_guesses;
  uint32_t next; /* the next of them to offer */
  struct choice choice[CHOICES];
  uint32_t n_choices;
  uint64_t work; /* steps and processes examined */
  bool has_sets, has_all_sets, has_stubborn;
};

/* ---- opening ---- */

static void *room(struct reduction *r, size_t n, size_t size) {
  return budget_alloc(r->budget, BUDGET_OTHER, (n + 1) * size);
}

static void give_back(struct reduction *r, void *at, size_t n, size_t size) {
  budget_free(r->budget, BUDGET_OTHER, at, (n + 1) * size);
}

static void close_rooms(struct reduction *r) {
  const struct ts_control *c = r->control;
  give_back(r, r->rest, (size_t)c->n_processes * r->words, sizeof *r->rest);
  give_back(r, r->leave, r->words, sizeof *r->leave);
}

static bool open_rooms(struct reduction *r) {
  const struct ts_control *c = r->control;
  r->rest = room(r, (size_t)c->n_processes * r->words, sizeof *r->rest);
  r->leave = room(r, r->words, sizeof *r->leave);
  return r->rest != NULL && r->leave != NULL;
}

static void por_close(struct reduction *r) {
  if (r->control != NULL)
    close_rooms(r);
  needs_close(r->needs);
  present_close(&r->present);
  recall_close(&r->recall);
  seen_close(&r->seen);
  stubborn_close(r->stubborn);
  conflict_close(r->conflict);
  related_close(r->related);
  budget_free(r->budget, BUDGET_OTHER, r, sizeof *r);
}

static struct reduction *por_open(const struct reduction_config *config) {
  struct reduction *r = budget_alloc(config->budget, BUDGET_OTHER, sizeof *r);
  if (r == NULL)
    return NULL;
  r->view = *config->shape;
  r->shape = &r->view;
  r->control = config->shape->control;
  r->budget = config->budget;
  r->words = BITS_WORDS(config->shape->n_actions);
  if (r->control == NULL)
    return r;
  r->view.slot += r->control->first_slot;
  r->related = related_open(r->shape, r->budget);
  if (r->related != NULL && accord_make(r->related))
    r->conflict = coarse_sets_open(r->related, r->budget);
  if (r->conflict != NULL)
    r->stubborn = stubborn_open(r->related, r->conflict, r->budget);
  if (r->conflict != NULL && r->stubborn != NULL && open_rooms(r) &&
      present_open(&r->present, r->conflict, r->budget) &&
      seen_open(&r->seen, r->shape, r->budget) &&
      recall_open(&r->recall, r->shape, &r->seen, r->budget))
    r->needs = needs_open(r->conflict, &r->seen, r->present.enabled, r->budget);
  if (r->needs != NULL) {
    alone_actions(r->shape, r->rest, r->words);
    return r;
  }
  por_close(r);
  return NULL;
}

/* ---- a state ---- */

/* Reads the view on demand, since a hit in the choice cache does not need it. */
static void look_around(struct reduction *r) {
  if (!r->has_looked)
    present_look(&r->present, r->seen.row);
  r->has_looked = true;
}

static uint64_t por_look(struct reduction *r, const uint8_t *row, uint32_t length) {
  if (r->control == NULL)
    return 0;
  r->has_sets = r->has_stubborn = r->has_looked = false;
  r->next = 0;
  present_begin(&r->present);
  r->seen.row = row;
  r->seen.stamp = r->present.stamp;
  recall_look(&r->recall, length);
  r->guess = recall_guesses(&r->recall, &r->n_guesses);
  if (r->guess == NULL) {
    look_around(r);
    r->guess = r->present.guess;
    r->n_guesses = r->present.n_guesses;
    recall_keep_guesses(&r->recall, r->guess, r->n_guesses);
  }
  return r->present.is_still ? 1 : r->control->n_processes;
}

static const uint64_t *por_guess(struct reduction *r) {
  if (r->next == r->n_guesses)
    return NULL;
  return r->rest + (size_t)r->guess[r->next++] * r->words;
}

static void por_sees(struct reduction *r, const struct ts_edge *edge, uint32_t n) {
  if (r->control == NULL)
    return;
  look_around(r);
  present_sees(&r->present, edge, n);
}

static const struct reduction_choice *por_recall(struct reduction *r, enum search_grade grade,
                                                 const struct ts_edge *edge, uint32_t n) {
  static const struct reduction_choice none = {false, 0, 0};
  return r->control == NULL ? &none : recall_find(&r->recall, grade, edge, n);
}

static void por_keep(struct reduction *r, enum search_grade grade,
                     const struct reduction_choice *choice) {
  if (r->control != NULL)
    recall_keep(&r->recall, grade, choice);
}

/* ---- choosing a set ---- */

static struct needs_of needs_at(const struct reduction *r, uint32_t seat) {
  uint32_t process = r->present.who[seat];
  return (struct needs_of){r->present.location[process], r->present.process[process].steps};
}

/* The bounds on what the process with this bit needs, without evaluating any guard. */
static struct need *need_of(struct reduction *r, uint32_t seat) {
  struct need *need = &r->need[seat];
  if (need->stamp == r->present.stamp)
    return need;
  struct needs_known known = needs_find(r->needs, needs_at(r, seat));
  r->work += LOOKS_FIND;
  need->stamp = r->present.stamp;
  need->steps = present_at(&r->present, known.least);
  need->most = present_at(&r->present, known.most);
  need->open = known.open;
  return need;
}

/* Evaluates guards and indices to make a process's bounds exact, and returns the result. */
static uint64_t settle_need(struct reduction *r, uint32_t seat) {
  struct need *need = &r->need[seat];
  const uint64_t *more =
      needs_settle(r->needs, needs_at(r, seat), need->open, r->present.at, &r->work);
  need->steps |= present_at(&r->present, more);
  need->most = need->steps;
  return need->steps;
}

/* The closure of one process, or 0 if it contains all processes or one in `failed`, whose
 * closures are known to be useless. The processes in `closed` have known closures, which any
 * set that contains them must include. Guards are evaluated last, because most sets have become
 * too large by then. */
static uint64_t close_set(struct reduction *r, uint32_t seat, uint64_t full, uint64_t closed) {
  uint64_t set = UINT64_C(1) << seat, todo = set, open = 0;
  for (;;) {
    while (todo != 0) {
      uint32_t k = (uint32_t)__builtin_ctzll(todo);
      bool known = closed >> k & 1;
      struct need *need = known ? &r->need[k] : need_of(r, k);
      uint64_t fresh = (known ? need->closed : need->steps) & ~set;
      set |= fresh;
      if ((set & full) != 0 || set == r->present.all)
        return 0;
      todo = known ? todo & ~need->closed : (todo | fresh) & ~(UINT64_C(1) << k);
      open |= (uint64_t)(!known && need->most != need->steps) << k;
    }
    while (todo == 0 && open != 0) {
      uint32_t k = (uint32_t)__builtin_ctzll(open);
      open &= open - 1;
      if ((r->need[k].most & ~set) != 0)
        todo = settle_need(r, k) & ~set;
    }
    if (todo == 0)
      return set;
    set |= todo;
    if ((set & full) != 0 || set == r->present.all)
      return 0;
  }
}

static uint32_t count_events(const struct reduction *r, uint64_t set) {
  uint32_t count = 0;
  for (set &= r->present.active; set != 0; set &= set - 1)
    count += r->present.process[r->present.who[__builtin_ctzll(set)]].count;
  return count;
}

/* The actions in which no process of the set takes part. */
static const uint64_t *leave_rest(struct reduction *r, uint64_t set) {
  const uint64_t *one = r->rest + (size_t)r->present.who[__builtin_ctzll(set)] * r->words;
  if ((set & (set - 1)) == 0)
    return one;
  memcpy(r->leave, one, r->words * sizeof *r->leave);
  for (set &= set - 1; set != 0; set &= set - 1) {
    const uint64_t *next = r->rest + (size_t)r->present.who[__builtin_ctzll(set)] * r->words;
    for (uint32_t w = 0; w < r->words; w++)
      r->leave[w] &= next[w];
  }
  return r->leave;
}

/* Inserts a set among the best ones, which are sorted by their number of events, unless it is
 * there already. */
static void note_set(struct reduction *r, uint64_t set, uint32_t events) {
  uint32_t at = r->n_choices;
  for (uint32_t i = 0; i < r->n_choices; i++)
    if (r->choice[i].set == set)
      return;
  for (; at > 0 && r->choice[at - 1].events > events; at--)
    if (at < CHOICES)
      r->choice[at] = r->choice[at - 1];
  if (at < CHOICES)
    r->choice[at] = (struct choice){events, set};
  r->n_choices += r->n_choices < CHOICES;
}

/* Finds the best closures of the processes that have an event. With `best_only`, it skips a
 * process whose own events are no fewer than those of the best set so far. */
static void find_sets(struct reduction *r, bool one) {
  uint64_t full = r->present.bar, closed = 0;
  r->n_choices = 0;
  r->has_sets = true;
  r->has_all_sets = !one;
  if (!present_has_seats(&r->present))
    return;
  uint32_t all =
      count_events(r, r->present.active); /* a rendezvous counts twice, as it does in sets */
  uint32_t least = all;
  for (uint64_t rest = r->present.active; rest != 0; rest &= rest - 1) {
    uint32_t i = (uint32_t)__builtin_ctzll(rest);
    if (one && r->present.process[r->present.who[i]].count >= least)
      continue;
    uint64_t set = close_set(r, i, full, closed);
    uint32_t events = set == 0 ? all : count_events(r, set);
    r->need[i].closed = set;
    *(set == 0 ? &full : &closed) |= UINT64_C(1) << i;
    if (events < all)
      note_set(r, set, events);
    least = events < least ? events : least;
  }
}

/* The actions to skip for the `which`-th local process that has an event, or NULL. */
static const uint64_t *guessed(const struct reduction *r, uint32_t which) {
  for (uint32_t i = 0; i < r->n_guesses; i++) {
    uint32_t p = r->guess[i];
    if (r->present.process[p].count > 0 && which-- == 0)
      return r->rest + (size_t)p * r->words;
  }
  return NULL;
}

/* The actions to skip for stubborn set number `which`, or NULL. */
static const uint64_t *stubborn_set(struct reduction *r, uint32_t which, uint64_t *work) {
  const struct present *p = &r->present;
  if (!r->has_stubborn) {
    const uint32_t *there = present_list(&r->present);
    struct stubborn_state state = {&r->seen,   p->location, there,      p->n_there,
                                   p->enabled, p->stamp,    p->is_still};
    r->n_stubborn = stubborn_find(r->stubborn, &state, work);
  }
  r->has_stubborn = true;
  if (which >= r->n_stubborn)
    return NULL;
  memset(r->leave, 0xFF, r->words * sizeof *r->leave);
  stubborn_keep(r->stubborn, which, r->leave);
  return r->leave;
}

static const uint64_t *por_choose(struct reduction *r, enum search_grade grade, uint32_t which,
                                  uint64_t *work) {
  if (grade == SEARCH_GRADE_ALONE)
    return guessed(r, which);
  if (r->control == NULL)
    return NULL;
  if (grade == SEARCH_GRADE_STUBBORN)
    return stubborn_set(r, which, work);
  r->work = 0;
  if (!r->has_sets || (which > 0 && !r->has_all_sets))
    find_sets(r, which == 0);
  *work += r->work;
  if (which >= r->n_choices)
    return NULL;
  return leave_rest(r, r->choice[which].set);
}

/* ---- the remaining functions ---- */

static const uint64_t *por_skip(struct reduction *r, const struct open *open) {
  (void)r;
  (void)open;
  return NULL;
}

/* Nothing to save: what it keeps between states does not affect any choice. */
static bool por_pass(struct reduction *r, struct sink *sink) {
  (void)r;
  return sink_is_fine(sink);
}

const struct reduction_kind reduction_por = {
    .name = "por",
    .summary =
        "partial order reduction: visits fewer states and preserves deadlocks and errors",
    .traits = REDUCTION_CHOOSES,
    .open = por_open,
    .close = por_close,
    .skip = por_skip,
    .look = por_look,
    .guess = por_guess,
    .sees = por_sees,
    .choose = por_choose,
    .recall = por_recall,
    .keep = por_keep,
    .pass = por_pass,
};
