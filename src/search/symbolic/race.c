/* race.c - see race.h.
 *
 * The racers run one after the other until each has done the work of the lap, which then
 * doubles. Those that have found the fewest states drop out. All decisions rest on counts, so a
 * race repeats exactly.
 */
#include "search/symbolic/race.h"

#include "search/symbolic/agenda.h"
#include "search/symbolic/audit.h"

#include "base/array.h"
#include "ts/samples.h"

#include <math.h>
#include <string.h>

enum {
  FIRST_LAP = 1 << 19,
  FIRST_RING_LAP = 1 << 16, /* of a breadth-first race, which has about a second */
  STEP_WORK = 1 << 19,
  COUNT_FACTOR = 32, /* work between two counts, per node that the last one met */
  /* A level with more values than this is a wide counter, on which each new value costs a copy
   * of all others. An explicit search does better. */
  TENTATIVE_EDGES = 4096,
  /* From this lap on, a tentative race ends unless it has found this many states for each node
   * that it has made. Below that, hardly any model finishes. */
  JUDGED_LAP = FIRST_LAP << 3,
  STATES_PER_NODE = 3
};

/* The racers that remain after each lap. */
static const uint32_t survivors[] = {4, 4, 2, 2, 1};

static void drop(struct race *r, struct racer *racer) {
  racer->has_lost = true;
  if (racer->space == NULL)
    return;
  r->best = r->best == racer->space ? NULL : r->best;
  r->closed_work += racer->space->d.work;
  space_close(racer->space);
  budget_free(r->budget, BUDGET_STORE, racer->space, sizeof *racer->space);
  racer->space = NULL;
}

static uint32_t count_racers(const struct race *r) {
  uint32_t n = 0;
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    n += !r->racer[k].has_lost;
  return n;
}

static uint64_t first_lap(const struct race *r) {
  return r->options->is_breadth_first ? FIRST_RING_LAP : FIRST_LAP;
}

static void begin_laps(struct race *r) {
  for (enum order_kind k = 0; k < ORDER_KINDS; k++) {
    drop(r, &r->racer[k]);
    r->racer[k] =
        (struct racer){.has_lost = r->options->order != 0 && r->options->order != k + 1};
  }
  r->orders = (struct orders){&r->supports, &r->stop, r->arena, NULL};
  r->lap = first_lap(r);
}

/* ---- racers ---- */

static bool repeats_order(const struct race *r, const uint32_t *cell, uint32_t n) {
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    if (r->racer[k].space != NULL &&
        memcmp(r->racer[k].space->learner.cell, cell, n * sizeof *cell) == 0)
      return true;
  return false;
}

static enum dd_status enter(struct race *r, struct racer *racer) {
  uint32_t n;
  const uint32_t *cell = order_make(&r->orders, (enum order_kind)(racer - r->racer), &n);
  racer->has_lost = repeats_order(r, cell, n);
  if (n > DD_MAX || racer->has_lost)
    return n > DD_MAX ? DD_TOO_WIDE : DD_FINE;
  struct space *s = racer->space = budget_alloc(r->budget, BUDGET_STORE, sizeof *s);
  if (s == NULL)
    return DD_NO_MEMORY;
  *s = (struct space){.ts = r->ts,
                      .options = r->options,
                      .d = {.budget = r->budget,
                            .n_levels = n,
                            .max_edges = r->options->is_tentative ? TENTATIVE_EDGES : DD_MAX,
                            .stop = &r->stop,
                            .collects_always = r->options->collects_always},
                      .learner = {.stepper = r->ts->stepper,
                                  .initial = r->supports.initial,
                                  .cell = cell,
                                  .is_variable = r->supports.is_variable}};
  return space_open(s);
}

/* The report keeps the largest count, which outlives its racer. */
static void keep_count(struct race *r, struct space *s, uint32_t order) {
  if (s->count.log2 < r->count.log2 && !space_is_complete(s))
    return;
  r->best = s;
  space_describe(s, &r->report.stats);
  r->report.stats.sets.order = order;
  r->count.log2 = s->count.log2;
  if (s->count.digits == NULL)
    return;
  count_free(r->budget, &r->count);
  r->report.digits = r->count.digits = s->count.digits;
  r->count.bytes = s->count.bytes;
  s->count.digits = NULL;
}

static enum dd_status advance(struct race *r, struct racer *racer) {
  struct space *s = racer->space;
  const uint32_t order = (uint32_t)(racer - r->racer);
  if (r->options->is_breadth_first) {
    const enum dd_status widened = agenda_widen(r, s);
    racer->counted = s->d.work;
    return widened;
  }
  enum dd_status status =
      space_continue(s, s->d.work + STEP_WORK < r->lap ? s->d.work + STEP_WORK : r->lap);
  const bool has_news = space_is_complete(s) || s->learner.has_new_fault;
  if (status != DD_FINE ||
      (!has_news && s->d.work < r->lap &&
       s->d.work - racer->counted < COUNT_FACTOR * (uint64_t)s->count.nodes + s->d.work / 64))
    return status;
  status = space_count(s);
  if (status != DD_FINE)
    return status;
  racer->counted = s->d.work;
  keep_count(r, s, order);
  if (has_news)
    status = agenda_examine(r, s);
  if (status == DD_FINE && space_is_complete(s))
    keep_count(r, s, order);
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS && r->allowance > 0; x++)
    if (x != racer)
      drop(r, x);
  s->d.max_edges = r->allowance > 0 ? DD_MAX : s->d.max_edges;
  return status;
}

/* The racer that has found the fewest states, or the most. */
static struct racer *extreme(struct race *r, bool is_best) {
  struct racer *found = NULL;
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (x->space != NULL &&
        (found == NULL || (x->space->count.log2 > found->space->count.log2) == is_best))
      found = x;
  return found;
}

static enum dd_status end_lap(struct race *r, struct space *best) {
  const uint32_t lap = (uint32_t)__builtin_ctzll(r->lap / first_lap(r));
  const uint32_t last = sizeof survivors / sizeof *survivors - 1;
  while (count_racers(r) > survivors[lap < last ? lap : last])
    drop(r, extreme(r, false));
  const enum dd_status status =
      r->options->is_breadth_first ? DD_FINE : agenda_examine(r, best);
  if (r->options->is_tentative && r->lap >= JUDGED_LAP && r->report.end == SYMBOLIC_RUNNING &&
      best->count.log2 < log2(STATES_PER_NODE * (double)best->d.made))
    r->report.end = SYMBOLIC_POOR;
  r->lap *= 2;
  return status;
}

/* A racer that fails leaves its memory to the others. A new variable restarts them all. */
static void take_status(struct race *r, struct racer *racer, enum dd_status status) {
  if (status == DD_CANCELLED) {
    begin_laps(r);
  } else if (status == DD_STOPPED) {
    r->report.end = SYMBOLIC_STOPPED;
    if (r->best != NULL && r->best->d.is_moving)
      r->report.reached = NULL;
  } else if (status == DD_TOO_WIDE || count_racers(r) == 1) {
    r->report.end = status == DD_TOO_WIDE ? SYMBOLIC_TOO_WIDE : SYMBOLIC_NO_MEMORY;
    if (status == DD_TOO_WIDE && racer->space != NULL && space_count(racer->space) == DD_FINE)
      keep_count(r, racer->space, (uint32_t)(racer - r->racer));
  } else {
    struct racer *worst =
        racer->space == NULL || racer->counted == 0 ? racer : extreme(r, false);
    drop(r, worst);
  }
}

/* A model whose initial values fail has that error as its first property. */
static void prepare(struct race *r) {
  const struct ts *ts = r->ts;
  uint8_t *row = arena_alloc(r->arena, ts_stride(ts->shape) + 8u);
  int32_t *initial = ARENA_ARRAY(r->arena, stepper_cells(ts->stepper), int32_t);
  const uint32_t length = ts_code(ts)->initial(ts, 0, row);
  uint32_t fault;
  r->report.stats.sets.is_used = true;
  r->report.stats.stored = r->report.stats.peak.stored = 1;
  if (!r->options->ignores_properties &&
      ts_code(ts)->violated(ts, row, length, 0, &fault) < ts->shape->n_properties) {
    agenda_fail_all(r,
                    (struct symbolic_answer){.verdict = SYMBOLIC_FAILS, .is_shortest = true});
    return;
  }
  stepper_encode(ts->stepper, row, initial);
  r->supports = (struct supports){.stepper = ts->stepper, .initial = initial};
  supports_find(&r->supports, &r->stop, r->arena);
  begin_laps(r);
}

static void step(struct race *r) {
  struct racer *racer = r->racer;
  while (racer < r->racer + ORDER_KINDS &&
         (racer->has_lost || (racer->space != NULL && racer->counted >= r->lap)))
    racer++;
  const bool is_lap_over = racer == r->racer + ORDER_KINDS;
  racer = is_lap_over ? extreme(r, true) : racer;
  const enum dd_status status = r->allowance > 0       ? agenda_continue(r)
                                : is_lap_over          ? end_lap(r, racer->space)
                                : racer->space == NULL ? enter(r, racer)
                                                       : advance(r, racer);
  if (status != DD_FINE)
    take_status(r, racer, status);
}

void race_step(struct race *r) {
  jmp_buf out_of_memory;
  arena_guard(r->arena, &out_of_memory);
  if (setjmp(out_of_memory) != 0)
    r->report.end = SYMBOLIC_NO_MEMORY;
  else if (atomic_load(&r->stop))
    r->report.end = SYMBOLIC_STOPPED;
  else
    (r->lap == 0 ? prepare : step)(r);
  r->report.work = r->closed_work;
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    r->report.work += r->racer[k].space == NULL ? 0 : r->racer[k].space->d.work;
  if (r->report.end != SYMBOLIC_RUNNING && r->report.end != SYMBOLIC_STOPPED &&
      r->best != NULL && r->options->profile != NULL)
    symbolic_sample(r->best);
  for (enum order_kind k = 0; k < ORDER_KINDS && r->report.end == SYMBOLIC_NO_MEMORY; k++)
    drop(r, &r->racer[k]);
  r->report.reached = r->best == NULL ? NULL : r->report.reached;
  r->report.endless = r->best == NULL ? NULL : r->report.endless;
}

void race_close(struct race *r) {
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    drop(r, &r->racer[k]);
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    if (r->path_capacity[i] > 0)
      array_free(r->budget, BUDGET_STORE, r->answer[i].path.event,
                 r->path_capacity[i] * sizeof(struct ts_event));
  samples_close(r->report.samples, r->budget);
  count_free(r->budget, &r->count);
}
