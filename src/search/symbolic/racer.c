/* racer.c - see racer.h. */
#include "search/symbolic/racer.h"

#include "search/symbolic/sift.h"

#include <string.h>

enum {
  STEP_WORK = 1 << 17,
  COUNT_FACTOR = 32, /* work between two counts, per node that the last one met */
  /* A level with more values than this is a wide counter, on which each new value costs a copy
   * of all others. An explicit search does better. */
  TENTATIVE_EDGES = 4096,
  INLINE_LEVELS = 1500, /* the stack of a worker in Chromium holds about 2,500 */
  /* After the first time, the set is sifted when its nodes or the work have grown by these
     factors. */
  FIRST_SIFTING = 1 << 18,
  NODES_GROWTH = 2,
  WORK_GROWTH = 4,
  /* Sifting gets this part of the work since the last time, divided by 1 plus the times in a
     row that it has failed. */
  SIFTING_PART = 3
};
/* A new space has to learn the paths and close the set again. */
static const double MIN_GAIN = 1.25;

static void poll_race(void *race) {
  struct race *r = race;
  race_count_work(r);
  r->check_in(r->context);
}

static void close_space(struct race *r, struct space *s) {
  r->best = r->best == s ? NULL : r->best;
  space_close(s);
}

void racer_drop(struct race *r, struct racer *racer) {
  racer->has_lost = true;
  if (racer->space == NULL)
    return;
  r->closed_work += racer->space->d.work;
  close_space(r, racer->space);
  budget_free(r->budget, BUDGET_STORE, racer->space, sizeof *racer->space);
  racer->space = NULL;
}

static bool is_coarse(const struct race *r, const struct space *s) {
  return s == r->coarse.racer.space;
}

static const struct supports *supports_of(const struct race *r, const struct space *s) {
  return is_coarse(r, s) ? &r->coarse.supports : &r->supports;
}

/* The counters go on from those of the closed space that it overwrites. */
static enum dd_status open_space(struct race *r, struct space *s, const uint32_t *cell,
                                 uint32_t n, struct layers *start) {
  const struct diagrams d = {.budget = r->budget,
                             .n_levels = n,
                             .max_edges = r->options->is_tentative ? TENTATIVE_EDGES : DD_MAX,
                             .stop = &r->stop,
                             .collects_always = r->options->collects_always,
                             .poll = poll_race,
                             .poller = r,
                             .work = s->d.work,
                             .made = s->d.made,
                             .collections = s->d.collections};
  *s =
      (struct space){.ts = r->ts,
                     .options = r->options,
                     .d = d,
                     .learner = {.stepper = r->ts->stepper,
                                 .initial = r->supports.initial,
                                 .cell = cell,
                                 .is_variable = supports_of(r, s)->is_variable,
                                 .usage = r->usage,
                                 .abstraction = is_coarse(r, s) ? r->coarse.abstraction : NULL},
                     .start = start};
  return space_open(s);
}

enum dd_status racer_open(struct race *r, struct racer *racer, const uint32_t *cell,
                          uint32_t n) {
  if (n > (r->options->is_inline ? INLINE_LEVELS : DD_MAX))
    return DD_TOO_WIDE;
  racer->first_order = cell;
  racer->space = budget_alloc(r->budget, BUDGET_STORE, sizeof *racer->space);
  return racer->space == NULL ? DD_NO_MEMORY : open_space(r, racer->space, cell, n, NULL);
}

enum dd_status racer_enter(struct race *r, struct racer *racer) {
  uint32_t n;
  const uint32_t *cell = order_make(&r->orders, (enum order_kind)(racer - r->racer), &n);
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    racer->has_lost |=
        x->first_order != NULL && memcmp(x->first_order, cell, n * sizeof *cell) == 0;
  return racer->has_lost ? DD_FINE : racer_open(r, racer, cell, n);
}

/* The count outlives its racer. */
void racer_report(struct race *r, const struct racer *racer) {
  struct space *s = racer->space;
  if (is_coarse(r, s) || (s->count.log2 < r->count.log2 && !space_is_complete(s)))
    return;
  r->best = s;
  space_describe(s, &r->report.stats);
  r->report.stats.sets.order = (uint32_t)(racer - r->racer);
  r->report.stats.sets.reorderings = racer->n_reorderings;
  r->count.log2 = s->count.log2;
  if (s->count.digits == NULL)
    return;
  count_free(r->budget, &r->count);
  r->report.digits = r->count.digits = s->count.digits;
  r->count.bytes = s->count.bytes;
  s->count.digits = NULL;
}

static enum dd_status count(struct race *r, struct racer *racer) {
  const enum dd_status status = space_count(racer->space);
  if (status == DD_FINE) {
    racer->counted = racer->space->d.work;
    racer_report(r, racer);
  }
  return status;
}

/* ---- reordering ---- */

static bool is_sifting_due(const struct race *r, const struct racer *racer) {
  const struct space *s = racer->space;
  const uint64_t work = s->d.work, last = racer->sifted.work;
  if (s->reached == DD_EMPTY || space_is_complete(s) || s->count.log2 <= racer->sifted.log2)
    return false;
  return r->options->reorders_always ||
         (work >= FIRST_SIFTING && work >= last + last / 2 &&
          (s->count.nodes >= NODES_GROWTH * racer->sifted.nodes || work >= WORK_GROWTH * last));
}

static enum dd_status reorder(struct race *r, struct racer *racer) {
  struct space *s = racer->space;
  const bool is_forced = r->options->reorders_always;
  uint32_t *cell = ARENA_ARRAY(r->arena, s->d.n_levels, uint32_t);
  const uint64_t share =
      (s->d.work - racer->sifted.work) / SIFTING_PART / (1 + racer->sifted.failures);
  struct sifting job = {&s->d,
                        supports_of(r, s),
                        s->learner.cell,
                        s->reached,
                        .work = share + s->d.n_levels * (uint64_t)2,
                        .shuffles = is_forced};
  enum dd_status status = sift_set(&job);
  racer->sifted.failures++;
  if (job.gain > (is_forced ? 0 : MIN_GAIN)) {
    for (uint32_t i = 0; i < job.layers.n; i++)
      cell[i] = job.layers.at[i].cell;
    close_space(r, s);
    racer->counted = racer->sifted.failures = 0;
    racer->n_reorderings++;
    status = open_space(r, s, cell, job.layers.n, &job.layers);
  }
  layers_free(&job.layers, r->budget);
  if (status == DD_FINE && racer->counted == 0)
    status = count(r, racer);
  racer->sifted.work = s->d.work;
  racer->sifted.nodes = s->count.nodes;
  racer->sifted.log2 = s->count.log2;
  return status;
}

enum dd_status racer_advance(struct race *r, struct racer *racer, uint64_t limit) {
  struct space *s = racer->space;
  if (is_sifting_due(r, racer))
    return reorder(r, racer);
  const bool is_forced = r->options->reorders_always;
  const uint64_t until = s->d.work + (is_forced ? 1 + s->d.work / 32 : STEP_WORK);
  const enum dd_status status = space_continue(s, until < limit ? until : limit);
  const bool is_due =
      is_forced || space_is_complete(s) || s->learner.has_new_fault || s->d.work >= limit ||
      s->d.work - racer->counted >= COUNT_FACTOR * (uint64_t)s->count.nodes + s->d.work / 64;
  return status == DD_FINE && is_due ? count(r, racer) : status;
}
