/* race.c - schedules the portfolio. See race.h.
 *
 * A racer runs in *laps*, each of which doubles its total work. The *favourite* is the one that
 * has found the most states. Any other gets about 1/h of the favourite's work, where its
 * *handicap* h grows with how far it was behind its best rival at equal work. With h = 24, it
 * runs its first lap, to work 1, before the favourite goes from 16 to 32.
 *
 * A racer that has not run yet has a handicap too, so the first order runs alone for a while.
 * Handicaps are bounded, so no order starves while memory lasts. The order of the laps depends
 * only on counts, and is reproducible.
 */
#include "search/symbolic/race.h"

#include "search/symbolic/agenda.h"
#include "search/symbolic/audit.h"
#include "search/symbolic/coarse.h"
#include "search/symbolic/racer.h"

#include "base/array.h"
#include "ts/samples.h"

#include <math.h>

enum {
  FIRST_LAP = 1 << 18,
  /* The handicap of a racer that has as many states as its best rival had after the same lap.
   * Otherwise it is multiplied by the square of the ratio of their states. */
  HANDICAP = 24,
  MAX_HANDICAP = 64,
  RING_PART = 4, /* divides FIRST_LAP and HANDICAP in a breadth-first race, which is short */
  FORCED_PART = 256, /* divides the laps, when tests force reordering */
  /* After this lap, a favourite is poor if it exceeds WORK_PER_STATE. The others then get a
   * lower handicap. If none overtakes it, a tentative race ends: it is unlikely to finish. But
   * it goes on while a state costs the explicit search even more. */
  JUDGED_LAP = 1 << 23,
  WORK_PER_STATE = 16,
  POOR_HANDICAP = 12,
  STALLED_WORK = 128 /* per state, as on a wide counter: the others then run their first laps */
};

static uint32_t count_racers(const struct race *r) {
  uint32_t n = 0;
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    n += !r->racer[k].has_lost;
  return n;
}

static void begin_laps(struct race *r) {
  for (enum order_kind k = 0; k < ORDER_KINDS; k++) {
    racer_drop(r, &r->racer[k]);
    r->racer[k] =
        (struct racer){.has_lost = r->options->order != 0 && r->options->order != k + 1};
  }
  r->orders = (struct orders){&r->supports, &r->stop, r->arena, NULL};
  r->lap = FIRST_LAP;
}

/* ---- whose turn it is ---- */

/* The work at the end of its current lap. */
static uint64_t lap_of(const struct race *r, const struct racer *x) {
  const uint64_t part = r->options->is_breadth_first  ? RING_PART
                        : r->options->reorders_always ? FORCED_PART
                                                      : 1;
  return FIRST_LAP / part << x->n_laps;
}

static double score_of(const struct racer *x) {
  return x->n_laps == 0 ? -INFINITY : x->score[x->n_laps - 1];
}

/* The favourite, or else the running racer with the lowest score. */
static struct racer *extreme(struct race *r, bool is_best) {
  struct racer *found = NULL;
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (x->space != NULL && (found == NULL || (score_of(x) > score_of(found)) == is_best))
      found = x;
  return found;
}

static double handicap_of(const struct race *r, const struct racer *x) {
  const double even = r->options->is_breadth_first ? HANDICAP / (double)RING_PART : HANDICAP;
  double best = -INFINITY;
  if (x->n_laps == 0)
    return even;
  for (const struct racer *y = r->racer; y < r->racer + ORDER_KINDS; y++)
    if (y != x && !y->has_lost)
      best = fmax(best, y->n_laps < x->n_laps ? score_of(y) : y->score[x->n_laps - 1]);
  return even * exp2(2 * (best - score_of(x)));
}

static double work_per_state(const struct race *r, const struct racer *x) {
  return x == NULL || x->n_laps == 0 || r->options->is_breadth_first
             ? 0
             : (double)lap_of(r, x) / 2 / exp2(score_of(x));
}

static bool is_poor(const struct race *r, const struct racer *x) {
  return x != NULL && lap_of(r, x) > JUDGED_LAP && work_per_state(r, x) > WORK_PER_STATE;
}

static struct racer *next_racer(struct race *r) {
  struct racer *favourite = extreme(r, true), *next = favourite;
  const double most = is_poor(r, favourite) ? POOR_HANDICAP : MAX_HANDICAP;
  double soonest = favourite == NULL ? INFINITY : (double)lap_of(r, favourite);
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++) {
    const double due = x->n_laps == 0 && work_per_state(r, favourite) > STALLED_WORK
                           ? 0
                           : (double)lap_of(r, x) * fmin(most, handicap_of(r, x));
    if (x != favourite && !x->has_lost && due < soonest) {
      soonest = due;
      next = x;
    }
  }
  return next;
}

/* ---- one turn ---- */

/* A ring cannot be cut short, so its score is corrected for the work beyond the lap. */
static enum dd_status widen(struct race *r, struct racer *x) {
  const enum dd_status status = agenda_widen(r, x->space);
  for (x->counted = x->space->d.work; x->counted >= lap_of(r, x); x->n_laps++)
    x->score[x->n_laps] =
        (double)x->space->route.n_rings / 2 - log2((double)x->counted / (double)lap_of(r, x));
  return status;
}

static enum dd_status advance(struct race *r, struct racer *racer) {
  struct space *s = racer->space;
  const uint64_t lap = lap_of(r, racer);
  enum dd_status status = racer_advance(r, racer, lap);
  if (status != DD_FINE)
    return status;
  while (racer->counted >= lap_of(r, racer))
    racer->score[racer->n_laps++] = s->count.log2;
  const bool has_led = racer->counted >= lap && racer == extreme(r, true);
  r->lap = lap > r->lap ? lap : r->lap;
  if (has_led || space_is_complete(s) || s->learner.has_new_fault)
    status = agenda_examine(r, s);
  if (status == DD_FINE && space_is_complete(s))
    racer_report(r, racer);
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS && r->allowance > 0; x++)
    if (x != racer)
      racer_drop(r, x);
  s->d.max_edges = r->allowance > 0 ? DD_MAX : s->d.max_edges;
  return status;
}

/* A racer that fails leaves its memory to the others. A new variable restarts them all. */
static void take_status(struct race *r, struct racer *racer, enum dd_status status) {
  if (status == DD_CANCELLED) {
    supports_mark_written(&r->supports, r->arena);
    begin_laps(r);
  } else if (status == DD_STOPPED) {
    r->report.end = SYMBOLIC_STOPPED;
    if (r->best != NULL && r->best->d.is_moving)
      r->report.reached = NULL;
  } else if (status == DD_NO_MEMORY && racer->counted > 0 && r->coarse.racer.space != NULL) {
    coarse_yield(r);
  } else if (status == DD_TOO_WIDE || count_racers(r) == 1) {
    if (status == DD_TOO_WIDE && racer->space != NULL && space_count(racer->space) == DD_FINE)
      racer_report(r, racer);
    r->report.end = status == DD_TOO_WIDE ? SYMBOLIC_TOO_WIDE : SYMBOLIC_NO_MEMORY;
  } else {
    struct racer *worst =
        racer->space == NULL || racer->counted == 0 ? racer : extreme(r, false);
    racer_drop(r, worst);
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
  r->usage = ARENA_ARRAY(r->arena, stepper_cells(ts->stepper), struct cell_usage);
  coarse_open(r);
  begin_laps(r);
}

static void step(struct race *r) {
  struct racer *racer = next_racer(r);
  if (r->options->is_tentative && r->allowance == 0 && racer == extreme(r, true) &&
      is_poor(r, racer) && work_per_state(r, racer) > (double)atomic_load(&r->rival_work)) {
    r->report.end = SYMBOLIC_POOR;
    return;
  }
  const enum dd_status status = r->allowance > 0               ? agenda_continue(r)
                                : racer->space == NULL         ? racer_enter(r, racer)
                                : r->options->is_breadth_first ? widen(r, racer)
                                                               : advance(r, racer);
  if (status != DD_FINE && status != DD_POSTPONED)
    take_status(r, racer, status);
  if (count_racers(r) == 0)
    r->report.end = r->report.end == SYMBOLIC_RUNNING ? SYMBOLIC_NO_MEMORY : r->report.end;
}

/* Samples the exact racers' states once they have ended, and frees them if memory is short. */
static void wind_up(struct race *r, enum symbolic_end end) {
  if (end != SYMBOLIC_RUNNING && end != SYMBOLIC_STOPPED && r->best != NULL &&
      r->options->profile != NULL)
    symbolic_sample(r->best);
  for (enum order_kind k = 0; k < ORDER_KINDS && end == SYMBOLIC_NO_MEMORY; k++)
    racer_drop(r, &r->racer[k]);
}

/* If the exact racers give up, the race ends only with the coarse one's last turn. */
static void take_turn(struct race *r) {
  if (coarse_step(r))
    return;
  if (r->exact_end != SYMBOLIC_RUNNING) {
    r->report.end = r->exact_end;
    return;
  }
  step(r);
  const enum symbolic_end end = r->report.end;
  if (end == SYMBOLIC_POOR || end == SYMBOLIC_TOO_WIDE || end == SYMBOLIC_NO_MEMORY) {
    wind_up(r, end);
    r->exact_end = end;
    r->report.end = SYMBOLIC_RUNNING;
  }
}

void race_step(struct race *r) {
  jmp_buf out_of_memory;
  arena_guard(r->arena, &out_of_memory);
  if (setjmp(out_of_memory) != 0)
    r->report.end = SYMBOLIC_NO_MEMORY;
  else if (atomic_load(&r->stop))
    r->report.end = SYMBOLIC_STOPPED;
  else
    (r->lap == 0 ? prepare : take_turn)(r);
  race_count_work(r);
  if (r->exact_end == SYMBOLIC_RUNNING)
    wind_up(r, r->report.end);
  r->report.reached = r->best == NULL ? NULL : r->report.reached;
  r->report.endless = r->best == NULL ? NULL : r->report.endless;
}

void race_close(struct race *r) {
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    racer_drop(r, &r->racer[k]);
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    if (r->path_capacity[i] > 0)
      array_free(r->budget, BUDGET_STORE, r->answer[i].path.event,
                 r->path_capacity[i] * sizeof(struct ts_event));
  coarse_close(r);
  samples_close(r->report.samples, r->budget);
  count_free(r->budget, &r->count);
}
