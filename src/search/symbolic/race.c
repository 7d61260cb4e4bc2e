/* race.c - see race.h. */
#include "search/symbolic/race.h"

#include "ts/starts.h"

#include "search/symbolic/agenda.h"
#include "search/symbolic/answering.h"
#include "search/symbolic/coarse.h"
#include "search/symbolic/economy.h"
#include "search/symbolic/racer.h"
#include "search/symbolic/ranking.h"
#include "search/symbolic/saving.h"

#include "base/array.h"
#include "ts/samples.h"

#include <math.h>
#include <string.h>

enum {
  SHRINKING_PART = 4,     /* shrinking must free this part of the race's memory */
  STALL_COLLECTIONS = 512 /* see detect_stall() */
};

/* The exact racers that are in the race, or will be after a restart. */
static uint32_t count_live(const struct race *r) {
  uint32_t n = 0;
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    n += (x->state == RACER_LEAVING ? x->next_state : x->state) != RACER_OUT ? 1 : 0;
  return n;
}

static bool is_any_leaving(const struct race *r) {
  for (const struct racer *x = r->racer; x < r->racer + RACERS; x++)
    if (x->state == RACER_LEAVING)
      return true;
  return false;
}

/* True if it presents its set, or that is complete. */
static bool may_win_soon(const struct racer *x) {
  return x->state == RACER_PRESENTING || (x->state == RACER_SEARCHING && x->run.is_complete);
}

static bool has_finalist(const struct race *r) {
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (may_win_soon(x))
      return true;
  return false;
}

static void begin_laps(struct race *r) {
  for (enum order_kind k = 0; k < ORDER_KINDS; k++)
    racer_dismiss(&r->racer[k],
                  r->options->order == 0 || r->options->order == k + 1 ? RACER_NEW : RACER_OUT);
  r->shortest = NULL;
  r->lap = RANKING_FIRST_LAP;
}

/* ---- the steps of an exact racer ---- */

/* The cells in which the initial states differ need levels, even if no step writes them. */
static const bool *find_chosen(const struct ts *ts, const int32_t *first, struct arena *arena) {
  bool *is_chosen = ARENA_ARRAY(arena, stepper_cells(ts->stepper), bool);
  uint8_t *row = arena_alloc(arena, ts_stride(ts->shape) + 8u);
  int32_t *cells = ARENA_ARRAY(arena, stepper_cells(ts->stepper), int32_t);
  const uint32_t *slot = ts->shape->start_slot;
  for (uint32_t i = 0; slot != NULL && i < ts->shape->starts->n_cells; i++)
    if (slot[i] != TS_NONE)
      is_chosen[slot[i]] = true;
  for (uint32_t which = 1; slot == NULL && which < ts->shape->n_initial; which++) {
    ts_code(ts)->initial(ts, which, memset(row, 0, ts_stride(ts->shape)));
    stepper_encode(ts->stepper, row, cells);
    for (uint32_t i = 0; i < stepper_cells(ts->stepper); i++)
      is_chosen[i] |= cells[i] != first[i];
  }
  return is_chosen;
}

/* A model whose initial values fail has that error as its first property. */
static enum dd_status prepare(struct racer *x) {
  struct race *r = x->race;
  const struct ts *ts = r->ts;
  uint8_t *row = arena_alloc(x->arena, ts_stride(ts->shape) + 8u);
  int32_t *initial = ARENA_ARRAY(x->arena, stepper_cells(ts->stepper), int32_t);
  const uint32_t length = ts_code(ts)->initial(ts, 0, row);
  uint32_t fault;
  r->report.stats.stored = 1;
  r->report.stats.peak.stored = 1;
  if (!r->options->ignores_properties &&
      ts_code(ts)->violated(ts, row, length, 0, &fault) < ts->shape->n_properties) {
    agenda_fail_all(r,
                    (struct symbolic_answer){.verdict = SYMBOLIC_FAILS, .is_shortest = true});
    return DD_FINE;
  }
  stepper_encode(ts->stepper, row, initial);
  struct supports supports = {.stepper = ts->stepper,
                              .initial = initial,
                              .is_chosen = find_chosen(ts, initial, x->arena),
                              .ts = ts->shape->starts != NULL ? ts : NULL};
  racer_unlock(x);
  supports_find(&supports, NULL, &x->stop, x->arena);
  if (racer_lock(x, DD_FINE) != DD_FINE)
    return DD_STOPPED;
  r->supports = supports;
  r->usage = ARENA_ARRAY(x->arena, stepper_cells(ts->stepper), struct cell_usage);
  for (struct racer *y = r->racer + ORDER_KINDS; y < r->racer + RACERS; y++)
    y->state = r->options->abstracts && ts->shape->n_initial == 1 ? RACER_NEW : RACER_OUT;
  begin_laps(r);
  saving_adopt(r, x->arena);
  return DD_FINE;
}

static bool repeats_order(const struct racer *x) {
  const struct race *r = x->race;
  for (const struct racer *y = r->racer; y < r->racer + ORDER_KINDS; y++)
    if (y->laps.first_order != NULL && !r->options->is_crowded &&
        memcmp(y->laps.first_order, x->cell, x->n_levels * sizeof *x->cell) == 0)
      return true;
  return false;
}

static enum dd_status resume(struct racer *x) {
  saving_restore_order(x);
  enum dd_status status = racer_open(x, NULL);
  if (status != DD_FINE)
    return status;
  racer_unlock(x);
  status = racer_lock(x, saving_restore_sets(x));
  if (status != DD_FINE)
    return status;
  saving_restore_standing(x);
  x->state = RACER_SEARCHING;
  return racer_count(x);
}

static enum dd_status enter(struct racer *x) {
  racer_take_supports(x);
  if (x->resumes)
    return resume(x);
  enum dd_status status = racer_make_order(x, (enum order_kind)racer_index(x));
  if (status != DD_FINE)
    return status;
  if (repeats_order(x)) {
    racer_dismiss(x, RACER_OUT);
    return DD_FINE;
  }
  x->laps.first_order = x->cell;
  status = racer_open(x, NULL);
  if (status == DD_FINE)
    x->state = RACER_SEARCHING;
  return status;
}

/* A ring cannot be cut short, so its score is corrected for the work beyond the lap. */
static enum dd_status widen(struct racer *x) {
  const enum dd_status status = agenda_widen(x);
  const uint64_t work = x->space->d.work;
  x->run.counted = work;
  for (; work >= ranking_lap(x); x->laps.n++)
    x->laps.score[x->laps.n] =
        (double)x->space->route.n_rings / 2 - log2((double)work / (double)ranking_lap(x));
  return status;
}

/* Each garbage collection empties the cache. In a heap that cannot grow, a search may thus
 * recompute the same results for hours. True if it has had many such collections, and has
 * doubled its work, without finding a state. The collections are then counted afresh. */
static bool detect_stall(struct racer *x) {
  struct space *s = x->space;
  if (s->count.log2 > x->run.grown.log2) {
    x->run.grown.log2 = s->count.log2;
    x->run.grown.work = s->d.work;
    s->d.forced_collections = 0;
  }
  if (s->d.forced_collections < STALL_COLLECTIONS || s->d.work < 2 * x->run.grown.work)
    return false;
  s->d.forced_collections = 0;
  return !space_is_complete(s);
}

static bool should_give_up(const struct racer *x) {
  return x->race->options->is_tentative && ranking_should_give_up(x) && !has_finalist(x->race);
}

static enum dd_status search(struct racer *x) {
  struct race *r = x->race;
  const struct space *s = x->space;
  const uint64_t lap = ranking_lap(x);
  if (x == ranking_favourite(r))
    coarse_assess(x);
  if (x->state == RACER_LEAVING)
    return DD_STOPPED;
  if (should_give_up(x)) {
    racers_end(r, SYMBOLIC_POOR);
    return DD_FINE;
  }
  if (r->options->is_tentative)
    x->space->d.max_edges = x == ranking_favourite(r) && ranking_is_outpaced(x)
                                ? RACER_WIDE_IF_OUTPACED
                                : RACER_WIDE;
  enum dd_status status = racer_advance(x, lap);
  if (status == DD_FINE && detect_stall(x))
    return DD_NO_MEMORY;
  if (status == DD_FINE && x->run.counted >= lap && count_live(r) > 1)
    status = racer_make_room(x);
  if (status != DD_FINE)
    return status;
  while (x->run.counted >= ranking_lap(x))
    x->laps.score[x->laps.n++] = s->count.log2;
  r->lap = MAX_OF(lap, r->lap);
  const bool has_led = x->run.counted >= lap && x == ranking_favourite(r);
  if (has_led || space_is_complete(s) || s->learner.has_new_fault)
    x->state = RACER_PRESENTING;
  return DD_FINE;
}

static enum dd_status present(struct racer *x) {
  const enum dd_status status = agenda_examine(x);
  if (status == DD_FINE && space_is_complete(x->space))
    racer_report(x);
  if (x == x->race->winner && x->state != RACER_LEAVING)
    answering_begin(x);
  return status;
}

/* ---- its failures ---- */

/* A path has changed a cell that has no level. No order has one, so all begin again. */
static void restart(struct racer *x) {
  struct race *r = x->race;
  supports_mark_written(&r->supports, x->arena);
  for (uint32_t i = 0; i < stepper_cells(r->ts->stepper); i++)
    r->supports.is_variable[i] |= x->supports.is_variable[i];
  for (struct racer *y = r->racer; y < r->racer + ORDER_KINDS; y++)
    y->resumes = false;
  begin_laps(r);
}

/* A wide counter is wide in most orders. But a racer that only had a spare core does not decide
 * for the others, and none does for one that may win soon. */
static void take_too_wide(struct racer *x) {
  struct race *r = x->race;
  if (x->space != NULL && racer_count(x) == DD_STOPPED)
    return;
  const bool is_alone = x->is_spare || (!may_win_soon(x) && has_finalist(r));
  if (is_alone && count_live(r) > 1)
    racer_dismiss(x, RACER_OUT);
  else
    racers_end(r, SYMBOLIC_TOO_WIDE);
}

/* Garbage may have grown one array so far that another cannot grow. False unless it has found
 * states since the last time, and frees enough. */
static bool shrink(struct racer *x) {
  const struct budget *budget = x->race->budget;
  const uint64_t before = budget_used_all(budget);
  if (x->space->count.log2 <= x->run.shrunk_log2)
    return false;
  x->run.shrunk_log2 = x->space->count.log2;
  return racer_shrink(x) == DD_FINE &&
         budget_used_all(budget) < before - before / SHRINKING_PART;
}

/* The extras (economy.h) go first, then the coarse racers, and then the worst; the last one
 * shrinks its diagrams. The step is tried again once that has freed memory, or at once if
 * another racer has done so since the step began. A space that has not been counted may be half
 * open, and cannot go on. */
static void take_no_memory(struct racer *x, uint64_t n_closed) {
  struct race *r = x->race;
  struct racer *coarse = &r->racer[RACER_RANGES], *worst = ranking_worst(r);
  coarse = coarse->space != NULL ? coarse : &r->racer[RACER_HIDING];
  const bool is_relieved = economy_relieve(x);
  if (x->run.counted == 0)
    racer_dismiss(x, is_relieved ? RACER_NEW : RACER_OUT);
  else if (is_relieved || r->n_closed > n_closed || is_any_leaving(r))
    return;
  else if (coarse->space != NULL)
    racer_dismiss(coarse, RACER_YIELDED);
  else if (worst != NULL && worst != x)
    racer_dismiss(worst, RACER_OUT);
  else if ((x != ranking_favourite(r) || !shrink(x)) && x->state != RACER_LEAVING)
    racer_dismiss(x, RACER_OUT);
}

static void compete(struct racer *x) {
  struct race *r = x->race;
  const uint64_t n_closed = r->n_closed;
  const enum racer_state state = x->state;
  const enum dd_status status = state == RACER_PREPARING       ? prepare(x)
                                : state == RACER_NEW           ? enter(x)
                                : state == RACER_PRESENTING    ? present(x)
                                : r->options->is_breadth_first ? widen(x)
                                                               : search(x);
  assert(status != DD_STOPPED || x->state == RACER_LEAVING);
  if (x->state == RACER_LEAVING)
    return;
  if (status == DD_CANCELLED)
    restart(x);
  else if (status == DD_TOO_WIDE)
    take_too_wide(x);
  else if (status == DD_NO_MEMORY)
    take_no_memory(x, n_closed);
  if (state == RACER_PRESENTING && x->state == RACER_PRESENTING)
    x->state = RACER_SEARCHING;
}

/* ---- any step ---- */

/* After its arena has failed, a racer's own data are not to be trusted. Nor is the answer that
 * an exact one was about to give. */
static void take_arena_failure(struct racer *x) {
  struct race *r = x->race;
  if (x->is_unlocked)
    racer_lock(x, DD_NO_MEMORY);
  if (x->state != RACER_LEAVING && !racer_is_coarse(x) && (x == r->examiner || x == r->winner))
    racers_end(r, SYMBOLIC_NO_MEMORY);
  racer_dismiss(x, RACER_OUT);
}

static void work(struct racer *x) {
  jmp_buf out_of_memory;
  if (x->arena == NULL)
    x->arena = arena_open(x->race->budget, BUDGET_STORE);
  if (x->arena == NULL) {
    take_arena_failure(x);
    return;
  }
  arena_guard(x->arena, &out_of_memory);
  if (setjmp(out_of_memory) != 0)
    take_arena_failure(x);
  else if (racer_is_coarse(x))
    coarse_step(x);
  else if (x->race->winner != NULL)
    answering_step(x);
  else
    compete(x);
}

/* If the exact racers give up, the race ends only with the last step of a coarse one. */
static void end_if_idle(struct race *r) {
  if (r->report.end != SYMBOLIC_RUNNING || r->exact_end == SYMBOLIC_RUNNING ||
      is_any_leaving(r))
    return;
  for (const struct racer *x = r->racer + ORDER_KINDS; x < r->racer + RACERS; x++)
    if (x->step != STEP_NONE || x->state == RACER_PRESENTING || coarse_is_due(x))
      return;
  r->report.end = r->exact_end;
  for (struct racer *x = r->racer + ORDER_KINDS; x < r->racer + RACERS; x++)
    racer_dismiss(x, RACER_OUT);
}

void race_give_core(struct racer *x, uint64_t time) {
  struct race *r = x->race;
  assert(x->step != STEP_RUNNING && x->rank.class != RANK_NONE);
  if (x->step == STEP_NONE) {
    assert(!racer_examines(x) || r->examiner == NULL);
    r->examiner = racer_examines(x) ? x : r->examiner;
    x->is_spare = x->rank.class == RANK_SPARE;
  }
  x->step = STEP_RUNNING;
  x->time = MAX_OF(time, x->time);
}

void race_step(struct racer *x) {
  struct race *r = x->race;
  if (x->state != RACER_LEAVING)
    work(x);
  assert(!x->is_unlocked);
  r->examiner = r->examiner == x ? NULL : r->examiner;
  x->question = TS_NONE;
  if (r->report.end == SYMBOLIC_RUNNING && r->exact_end == SYMBOLIC_RUNNING &&
      count_live(r) == 0)
    racers_end(r, SYMBOLIC_NO_MEMORY);
  for (struct racer *y = r->racer + ORDER_KINDS; y < r->racer + RACERS; y++)
    if (y != x)
      coarse_follow_others(y, !racer_is_coarse(x));
  if (x->state == RACER_LEAVING)
    (racer_is_coarse(x) ? coarse_leave : racer_leave)(x);
  x->step = STEP_NONE;
  end_if_idle(r);
}

void race_open(struct race *r) {
  for (struct racer *x = r->racer; x < r->racer + RACERS; x++) {
    x->race = r;
    x->question = TS_NONE;
    x->resumes =
        r->options->snapshots != NULL && !racer_is_coarse(x); /* until saving_adopt() */
  }
  r->racer->state = RACER_PREPARING;
  r->cores = 1;
  r->most_cores = 1;
  r->report.stats.sets.is_used = true;
}

/* A space may use the order that another racer's arena holds, so the arenas go last. */
void race_close(struct race *r) {
  for (struct racer *x = r->racer; x < r->racer + RACERS; x++)
    racer_close(x);
  for (uint32_t i = 0; i < COARSE_PROOFS; i++)
    samples_close(r->proof[i].samples, r->budget);
  for (struct racer *x = r->racer; x < r->racer + RACERS; x++)
    arena_close(x->arena);
  for (uint32_t i = 0; i < r->options->n_questions; i++)
    if (r->path_capacity[i] > 0)
      array_free(r->budget, BUDGET_STORE, r->answer[i].path.event,
                 r->path_capacity[i] * sizeof(struct ts_event));
  samples_close(r->report.samples, r->budget);
  layers_free(&r->late.copy, r->budget);
  count_free(r->budget, &r->count);
}
