/* zeroing.c - see zeroing.h. */
#include "search/symbolic/zeroing.h"

#include "search/symbolic/dead_learning.h"
#include "search/symbolic/preview.h"
#include "search/symbolic/racer.h"
#include "search/symbolic/ranking.h"

enum {
  /* The favourite's work at which it guesses: about two seconds. One that was resumed with more
   * than twice as much does not give that up. */
  START_WORK = 1 << 24,
  /* The rules are dropped after more refutations, or once refuted rules have wasted more work.
   */
  MAX_REFUTATIONS = 16,
  MAX_WASTED = 1 << 25
};

static const double MIN_FACTOR = 1.25; /* by which the rules must shrink the diagram */

struct guess {
  struct zeroing *zeroing;
  struct space *space;
  const struct dead_refutation *refutation; /* or NULL */
  struct dead_rules *rules;
  double merged; /* as in struct zeroing */
};

/* These steps make no nodes, so they are not repeated. */
static void propose(void *guess) {
  struct guess *g = guess;
  arena_guard(g->zeroing->arena, g->space->d.leave);
  g->zeroing->learning = dead_learning_open(g->space, g->zeroing->arena);
  g->rules = dead_learning_propose(g->zeroing->learning, g->space);
}

static void settle(void *guess) {
  struct guess *g = guess;
  struct dead_learning *l = g->zeroing->learning;
  arena_guard(g->zeroing->arena, g->space->d.leave);
  g->rules = g->refutation == NULL ? dead_learning_confirm(l, g->space)
                                   : dead_learning_correct(l, g->space, *g->refutation);
}

static bool pays(struct guess *g) {
  struct space *s = g->space;
  if (dd_run(&s->d, propose, g) != DD_FINE || g->rules == NULL)
    return false;
  if (s->options->forces_zeroing)
    return true;
  const struct preview_gain gain = preview_zeroing(s, g->rules);
  g->merged = gain.merged;
  return gain.factor >= MIN_FACTOR;
}

/* NULL if there are no rules that pay, or after any failure. */
static struct dead_rules *guess(struct racer *x, const struct dead_refutation *refutation) {
  struct guess g = {&x->race->zeroing, x->space, refutation, NULL, x->race->zeroing.merged};
  racer_unlock(x);
  const bool has_rules = space_count(x->space) == DD_FINE && (refutation != NULL || pays(&g)) &&
                         dd_run(&x->space->d, settle, &g) == DD_FINE;
  if (racer_lock(x, DD_FINE) != DD_FINE || !has_rules)
    return NULL;
  x->race->zeroing.merged = g.merged;
  return g.rules;
}

/* The new search takes over the order, which sifting may have improved. */
static void adopt(struct racer *x, struct dead_rules *rules) {
  struct zeroing *z = &x->race->zeroing;
  z->rules = rules;
  z->began = x->race->report.work;
  z->cell = x->cell;
  z->n_levels = x->n_levels;
  if (rules != NULL)
    dead_path_view(rules);
}

/* The rules know nothing of what a property reads after a step. */
static bool asks_about_steps(const struct symbolic_options *o) {
  for (uint32_t i = 0; i < o->n_questions; i++)
    if (o->question[i].claim != NULL && o->question[i].claim->is_of_steps)
      return true;
  return false;
}

static bool is_due(const struct racer *x, bool is_last_chance) {
  const struct race *r = x->race;
  const uint64_t work = x->space->d.work;
  if (!r->options->zeroes || r->zeroing.has_guessed || r->error_lap != 0 ||
      r->ts->shape->n_initial > 1 || asks_about_steps(r->options))
    return false;
  return r->options->forces_zeroing ||
         ((work >= START_WORK || is_last_chance) && work < 2 * (uint64_t)START_WORK &&
          x == ranking_favourite(r) && !x->run.is_complete && !atomic_load(&r->is_frugal));
}

bool zeroing_begin(struct racer *x, bool is_last_chance) {
  struct race *r = x->race;
  struct zeroing *z = &r->zeroing;
  if (!is_due(x, is_last_chance))
    return false;
  z->has_guessed = true;
  z->arena = arena_open(r->budget, BUDGET_STORE);
  struct dead_rules *rules = z->arena == NULL ? NULL : guess(x, NULL);
  if (rules != NULL && r->error_lap == 0) {
    adopt(x, rules);
    return true;
  }
  z->has_guessed = x->state != RACER_LEAVING;
  arena_close(z->arena);
  z->arena = NULL;
  z->learning = NULL;
  return false;
}

bool zeroing_correct(struct racer *x) {
  struct race *r = x->race;
  struct zeroing *z = &r->zeroing;
  const struct dead_refutation *refutation =
      z->rules == NULL || x->space == NULL ? NULL
                                           : dead_path_refutation(x->space->learner.follower);
  if (refutation == NULL)
    return false;
  for (struct racer *y = r->racer; y < r->racer + ORDER_KINDS; y++)
    if (y != x)
      racer_dismiss(y, RACER_OUT);
  z->wasted += r->report.work - z->began;
  const bool may_correct =
      z->learning != NULL && z->n_refutations++ < MAX_REFUTATIONS && z->wasted < MAX_WASTED;
  adopt(x, may_correct ? guess(x, refutation) : NULL);
  return true;
}
