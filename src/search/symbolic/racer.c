/* racer.c - see racer.h. */
#include "search/symbolic/racer.h"

#include "search/symbolic/audit.h"
#include "search/symbolic/economy.h"
#include "search/symbolic/saving.h"
#include "search/symbolic/sift.h"

#include <string.h>

enum {
  STEP_WORK = 1 << 17,
  COUNT_FACTOR = 32,    /* work between two counts, per node that the last one met */
  INLINE_LEVELS = 1500, /* the stack of a worker in Chromium holds about 2,500 */
  /* After the first time, the set is sifted when its nodes or the work have grown by these
     factors. */
  FIRST_SIFTING = 1 << 18,
  NODES_GROWTH = 2,
  WORK_GROWTH = 4,
  /* Sifting gets this part of the work since the last time, divided by 1 plus the times in a
     row that it has failed. */
  SIFTING_PART = 3,
  SHORT_PART = 2, /* with less than this part of the race's memory left, racers make room */
  CROWDED_POLL_WORK = 128
};
/* A new space has to learn the paths and close the set again. */
static const double MIN_GAIN = 1.25;

/* ---- the lock ---- */

void racer_unlock(struct racer *x) {
  assert(x->step == STEP_RUNNING && !x->is_unlocked);
  x->is_unlocked = true;
  pthread_mutex_unlock(&x->race->lock);
}

static bool runs_alone(const struct racer *x) {
  for (const struct racer *y = x->race->racer; y < x->race->racer + RACERS; y++)
    if (y != x && y->step == STEP_RUNNING)
      return false;
  return true;
}

/* Steps that run side by side advance the report's work only as far as the furthest of them. */
void racer_spend(struct racer *x, uint64_t work) {
  struct symbolic_report *report = &x->race->report;
  x->work += work;
  x->time = (runs_alone(x) ? report->work : x->time) + work;
  report->work = MAX_OF(x->time, report->work);
}

static void charge(struct racer *x) {
  if (x->space == NULL)
    return;
  racer_spend(x, x->space->d.work - x->run.charged);
  x->run.charged = x->space->d.work;
}

enum dd_status racer_lock(struct racer *x, enum dd_status status) {
  pthread_mutex_lock(&x->race->lock);
  assert(x->step == STEP_RUNNING && x->is_unlocked);
  x->is_unlocked = false;
  charge(x);
  x->saves &= status == DD_FINE || status == DD_STOPPED || status == DD_POSTPONED;
  return x->state == RACER_LEAVING ? DD_STOPPED : status;
}

void racer_poll(void *racer) {
  struct racer *x = racer;
  racer_lock(x, DD_FINE);
  economy_update(x->race, x);
  x->race->poll(x->race->context, x);
  const bool is_dismissed = x->state == RACER_LEAVING;
  racer_unlock(x);
  if (is_dismissed)
    dd_leave(&x->space->d, DD_STOPPED);
  if (x->race->options->is_crowded || x->race->options->is_eager)
    x->space->d.next_poll = x->space->d.work + CROWDED_POLL_WORK;
}

/* ---- opening ---- */

void racer_take_supports(struct racer *x) {
  const struct supports *shared = &x->race->supports;
  const uint32_t n = stepper_cells(shared->stepper);
  x->supports = *shared;
  x->supports.is_variable = memcpy(ARENA_ARRAY(x->arena, n, bool), shared->is_variable, n);
}

static bool has_shared_supports(const struct racer *x) {
  return memcmp(x->supports.is_variable, x->race->supports.is_variable,
                stepper_cells(x->supports.stepper)) == 0;
}

enum dd_status racer_make_order(struct racer *x, enum order_kind kind) {
  struct race *r = x->race;
  struct orders orders = {&x->supports, &x->stop, x->arena,
                          has_shared_supports(x) ? r->shortest : NULL};
  uint32_t n;
  racer_unlock(x);
  const uint32_t *cell = order_make(&orders, kind, &n);
  if (racer_lock(x, DD_FINE) != DD_FINE)
    return DD_STOPPED;
  if (r->shortest == NULL && has_shared_supports(x))
    r->shortest = orders.shortest;
  x->cell = cell;
  x->n_levels = n;
  return DD_FINE;
}

/* Without the lock. The counters go on from those of the closed space that it overwrites. */
static enum dd_status open_space(struct racer *x, struct state_view *view,
                                 struct layers *start) {
  const struct race *r = x->race;
  struct space *s = x->space;
  const struct diagrams d = {.budget = r->budget,
                             .n_levels = x->n_levels,
                             .max_edges = r->options->is_tentative ? RACER_WIDE : DD_MAX,
                             .stop = &x->stop,
                             .collects_always = r->options->collects_always,
                             .is_eager = r->options->is_eager,
                             .poll = racer_poll,
                             .poller = x,
                             .stays_readable = r->options->saves && !racer_is_coarse(x),
                             .work = s->d.work,
                             .made = s->d.made,
                             .collections = s->d.collections};
  *s = (struct space){.ts = r->ts,
                      .options = r->options,
                      .d = d,
                      .learner = {.stepper = r->ts->stepper,
                                  .initial = x->supports.initial,
                                  .cell = x->cell,
                                  .is_variable = x->supports.is_variable,
                                  .usage = r->usage,
                                  .n_labels = x->n_labels,
                                  .view = view},
                      .start = start,
                      .omits_signatures = atomic_load(&r->is_frugal)};
  return space_open(s);
}

enum dd_status racer_open(struct racer *x, struct layers *start) {
  assert(x->space == NULL);
  if (x->n_levels > (x->race->options->is_inline ? INLINE_LEVELS : DD_MAX))
    return DD_TOO_WIDE;
  x->space = budget_alloc(x->race->budget, BUDGET_STORE, sizeof *x->space);
  if (x->space == NULL)
    return DD_NO_MEMORY;
  struct state_view *view = racer_is_coarse(x) ? racer_coarse(x)->view : NULL;
  racer_unlock(x);
  return racer_lock(x, open_space(x, view, start));
}

/* ---- counting ---- */

/* The count outlives its racer. The logarithms of two large counts may be equal, so they cannot
 * show that the final one is larger. */
void racer_report(struct racer *x) {
  struct race *r = x->race;
  struct space *s = x->space;
  if (racer_is_coarse(x) || (r->winner != NULL && r->winner != x) ||
      (!space_is_complete(s) && (r->is_count_final || s->count.log2 < r->count.log2)))
    return;
  r->best = x;
  r->is_count_final = space_is_complete(s);
  space_describe(s, &r->report.stats);
  r->report.stats.sets.order = racer_index(x);
  r->report.stats.sets.reorderings = x->run.n_reorderings;
  r->count.log2 = s->count.log2;
  if (s->count.digits == NULL)
    return;
  count_free(r->budget, &r->count);
  r->report.digits = s->count.digits;
  r->count.digits = s->count.digits;
  r->count.bytes = s->count.bytes;
  s->count.digits = NULL;
}

enum dd_status racer_count(struct racer *x) {
  racer_unlock(x);
  const enum dd_status status = racer_lock(x, space_count(x->space));
  if (status == DD_FINE) {
    x->run.counted = x->space->d.work;
    x->run.is_complete = space_is_complete(x->space);
    racer_report(x);
  }
  return status;
}

/* ---- shrinking ---- */

enum dd_status racer_shrink(struct racer *x) {
  racer_unlock(x);
  return racer_lock(x, dd_shrink(&x->space->d));
}

enum dd_status racer_make_room(struct racer *x) {
  const struct budget *budget = x->race->budget;
  const bool is_short = budget_left(budget) < budget_limit(budget) / SHORT_PART;
  return is_short || x->race->options->collects_always ? racer_shrink(x) : DD_FINE;
}

/* ---- reordering ---- */

static bool is_sifting_due(const struct racer *x) {
  const struct space *s = x->space;
  const uint64_t work = s->d.work, last = x->run.sifted.work;
  if (s->reached == DD_EMPTY || space_is_complete(s) || s->count.log2 <= x->run.sifted.log2)
    return false;
  return x->race->options->reorders_always ||
         (work >= FIRST_SIFTING && work >= last + last / 2 &&
          (s->count.nodes >= NODES_GROWTH * x->run.sifted.nodes || work >= WORK_GROWTH * last));
}

/* `cell` gets the order of the layers. */
static enum dd_status move_to_new_space(struct racer *x, struct layers *set, uint32_t *cell) {
  struct race *r = x->race;
  if (!atomic_load(&r->is_frugal))
    saving_save(x); /* it has no sets until the new space is open */
  for (uint32_t i = 0; i < set->n; i++)
    cell[i] = set->at[i].cell;
  x->cell = cell;
  x->run.counted = 0;
  x->run.sifted.failures = 0;
  x->run.n_reorderings++;
  r->best = r->best == x ? NULL : r->best;
  struct state_view *view = x->space->learner.view;
  racer_unlock(x);
  space_close(x->space);
  return racer_lock(x, open_space(x, view, set));
}

static enum dd_status reorder(struct racer *x) {
  if (racer_make_room(x) == DD_STOPPED)
    return DD_STOPPED;
  struct space *s = x->space;
  const bool is_forced = x->race->options->reorders_always;
  uint32_t *cell = ARENA_ARRAY(x->arena, s->d.n_levels, uint32_t);
  const uint64_t share =
      (s->d.work - x->run.sifted.work) / SIFTING_PART / (1 + x->run.sifted.failures);
  struct sifting job = {.d = &s->d,
                        .supports = &x->supports,
                        .cell = s->learner.cell,
                        .set = s->reached,
                        .work = share + s->d.n_levels * (uint64_t)2,
                        .shuffles = is_forced};
  const uint64_t failures = x->run.sifted.failures;
  x->run.sifted.failures =
      2 * failures + 1; /* if it is saved meanwhile, it gets half the share */
  racer_unlock(x);
  enum dd_status status = racer_lock(x, sift_set(&job));
  x->run.sifted.failures = status == DD_STOPPED ? x->run.sifted.failures : failures + 1;
  if (status == DD_FINE && job.gain > (is_forced ? 0 : MIN_GAIN))
    status = move_to_new_space(x, &job.layers, cell);
  layers_free(&job.layers, x->race->budget);
  if (status == DD_FINE && x->run.counted == 0)
    status = racer_count(x);
  x->run.sifted.work = s->d.work;
  x->run.sifted.nodes = s->count.nodes;
  x->run.sifted.log2 = s->count.log2;
  return status;
}

/* ---- searching ---- */

enum dd_status racer_saturate(struct racer *x, uint64_t limit) {
  struct space *s = x->space;
  const bool is_brief = symbolic_has_short_laps(x->race->options);
  const uint64_t until = s->d.work + (is_brief ? 1 + s->d.work / 32 : STEP_WORK);
  racer_unlock(x);
  const enum dd_status status = racer_lock(x, space_continue(s, MIN_OF(until, limit)));
  const bool is_due =
      is_brief || space_is_complete(s) || s->learner.has_new_fault || s->d.work >= limit ||
      s->d.work - x->run.counted >= COUNT_FACTOR * (uint64_t)s->count.nodes + s->d.work / 64;
  return status == DD_FINE && is_due ? racer_count(x) : status;
}

enum dd_status racer_advance(struct racer *x, uint64_t limit) {
  return is_sifting_due(x) ? reorder(x) : racer_saturate(x, limit);
}

/* ---- leaving ---- */

static void enter_next_state(struct racer *x) {
  memset(&x->laps, 0, sizeof x->laps);
  memset(&x->run, 0, sizeof x->run);
  x->state = x->next_state;
  x->saves = false;
  if (x->state == RACER_OUT || !x->resumes)
    saving_discard(x);
  atomic_store(&x->stop, false);
}

/* `stop` also interrupts a garbage collection, which leaves the space unusable. The answers
 * need the winner's, so unless the caller stops the race, that racer goes on to its next poll.
 */
void racer_dismiss(struct racer *x, enum racer_state next) {
  assert(next == RACER_OUT || next == RACER_NEW || next == RACER_YIELDED);
  assert(next == RACER_OUT || x != x->race->winner);
  x->next_state = next;
  if (x->step == STEP_NONE && (x->space == NULL || x->state == RACER_OUT)) {
    enter_next_state(x);
  } else {
    x->state = RACER_LEAVING;
    atomic_store(&x->stop, x != x->race->winner || x->race->report.end == SYMBOLIC_STOPPED);
  }
}

static void free_space(struct space *s, struct budget *budget) {
  space_close(s);
  budget_free(budget, BUDGET_STORE, s, sizeof *s);
}

/* The profile gets its sample once the exact racers have ended by themselves. */
static bool gives_sample(const struct racer *x) {
  const struct race *r = x->race;
  const enum symbolic_end end = r->exact_end != SYMBOLIC_RUNNING ? r->exact_end : r->report.end;
  return x == r->best && r->options->profile != NULL && end != SYMBOLIC_RUNNING &&
         end != SYMBOLIC_STOPPED;
}

/* The winner keeps its space for symbolic_contains(). */
void racer_leave(struct racer *x) {
  assert(x->state == RACER_LEAVING);
  struct race *r = x->race;
  struct space *s = x->space;
  const bool is_readable = s != NULL && !s->d.is_moving;
  const bool samples = is_readable && gives_sample(x);
  const bool keeps = is_readable && x == r->winner;
  assert(keeps || x != r->winner || r->report.end == SYMBOLIC_STOPPED);
  if (x->saves)
    saving_save(x);
  charge(x);
  r->best = r->best == x ? NULL : r->best;
  if (x == r->winner && !keeps) {
    r->report.reached = NULL;
    r->report.endless = NULL;
  }
  racer_unlock(x);
  if (samples)
    symbolic_sample(s);
  if (s != NULL && !keeps)
    free_space(s, r->budget);
  pthread_mutex_lock(&r->lock); /* racer_lock() would read the space */
  x->is_unlocked = false;
  x->space = keeps ? s : NULL;
  r->n_closed += s != NULL ? 1 : 0;
  enter_next_state(x);
}

void racer_close(struct racer *x) {
  assert(x->step == STEP_NONE);
  if (x->space != NULL)
    free_space(x->space, x->race->budget);
  x->space = NULL;
}

void racers_end(struct race *r, enum symbolic_end end) {
  const bool gives_up =
      end == SYMBOLIC_POOR || end == SYMBOLIC_TOO_WIDE || end == SYMBOLIC_NO_MEMORY;
  assert(end != SYMBOLIC_RUNNING && r->report.end == SYMBOLIC_RUNNING);
  assert(!gives_up || r->exact_end == SYMBOLIC_RUNNING);
  if (gives_up)
    r->exact_end = end;
  else
    r->report.end = end;
  for (uint32_t i = 0; i < (gives_up ? ORDER_KINDS : RACERS); i++)
    racer_dismiss(&r->racer[i], RACER_OUT);
}
