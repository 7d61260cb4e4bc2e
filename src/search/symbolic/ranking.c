/* ranking.c - see ranking.h. */
#include "search/symbolic/ranking.h"

#include "search/symbolic/answering.h"
#include "search/symbolic/coarse.h"

#include <math.h>

enum {
  /* The penalty of a racer that has as many states as its best rival had after the same lap.
   * Otherwise it is multiplied by the square of the ratio of their states. */
  PENALTY = 24,
  MAX_PENALTY = 64,
  RING_PART = 4,     /* divides the laps and PENALTY in a breadth-first race, which is short */
  FORCED_PART = 256, /* divides the laps, when tests ask for short ones */
  /* After this lap, a favourite is poor if it exceeds WORK_PER_STATE. The others then get a
   * lower penalty. If none overtakes it, a tentative race ends: it is unlikely to finish. But
   * it goes on while a state costs the explicit search even more. */
  JUDGED_LAP = 1 << 23,
  EARLY_PART = 8, /* of that lap, from which a racer is compared with the explicit search */
  WORK_PER_STATE = 16,
  POOR_PENALTY = 12,
  STALLED_WORK =
      128, /* per state, as on a wide counter: the others then run their first laps */
  /* Spare steps end once the race uses this part of its memory, or the job has this part left.
   */
  SPARE_PART = 4,
  LEFT_PART = 2
};

/* ---- the exact racers ---- */

static uint64_t first_lap(const struct symbolic_options *o) {
  const uint64_t part = o->is_breadth_first          ? RING_PART
                        : symbolic_has_short_laps(o) ? FORCED_PART
                                                     : 1;
  return RANKING_FIRST_LAP / part;
}

uint64_t ranking_lap(const struct racer *x) {
  return first_lap(x->race->options) << x->laps.n;
}

static double score_of(const struct racer *x) {
  return x->laps.n == 0 ? -INFINITY : x->laps.score[x->laps.n - 1];
}

static bool competes(const struct racer *x) {
  return x->state == RACER_NEW || racer_is_searching(x);
}

const struct racer *ranking_favourite(const struct race *r) {
  const struct racer *found = NULL;
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (racer_is_searching(x) && (found == NULL || score_of(x) > score_of(found)))
      found = x;
  return found;
}

struct racer *ranking_worst(struct race *r) {
  struct racer *found = NULL;
  for (struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++)
    if (x->state == RACER_SEARCHING && !x->run.is_complete &&
        (found == NULL || score_of(x) <= score_of(found)))
      found = x;
  return found;
}

static double penalty_of(const struct racer *x) {
  const struct race *r = x->race;
  const double even = r->options->is_breadth_first ? PENALTY / (double)RING_PART : PENALTY;
  double best = -INFINITY;
  if (x->laps.n == 0)
    return even;
  for (const struct racer *y = r->racer; y < r->racer + ORDER_KINDS; y++)
    if (y != x && competes(y))
      best = fmax(best, y->laps.n < x->laps.n ? score_of(y) : y->laps.score[x->laps.n - 1]);
  return even * exp2(2 * (best - score_of(x)));
}

static double work_per_state(const struct racer *x) {
  if (x == NULL || x->laps.n == 0 || x->race->options->is_breadth_first)
    return 0;
  return (double)ranking_lap(x) / 2 / exp2(score_of(x));
}

static bool is_poor(const struct racer *x) {
  return x != NULL && ranking_lap(x) > JUDGED_LAP && work_per_state(x) > WORK_PER_STATE;
}

/* The favourite's work at which another racer should have completed its lap. */
static double due_of(const struct racer *x, const struct racer *favourite) {
  if (x->state == RACER_NEW && x->resumes) /* its standing is not known yet */
    return 0;
  if (x->laps.n == 0 && work_per_state(favourite) > STALLED_WORK)
    return 0;
  return (double)ranking_lap(x) *
         fmin(is_poor(favourite) ? POOR_PENALTY : MAX_PENALTY, penalty_of(x));
}

/* Whose turn it is on one core. */
static const struct racer *next_racer(const struct race *r, const struct racer *favourite) {
  const struct racer *next = favourite;
  double soonest = favourite == NULL ? INFINITY : (double)ranking_lap(favourite);
  for (const struct racer *x = r->racer; x < r->racer + ORDER_KINDS; x++) {
    const double due = x != favourite && competes(x) ? due_of(x, favourite) : INFINITY;
    if (due < soonest) {
      soonest = due;
      next = x;
    }
  }
  return next;
}

bool ranking_is_outpaced(const struct racer *x) {
  const uint64_t rival = atomic_load(&x->race->rival_work);
  return rival > 0 && ranking_lap(x) > JUDGED_LAP / EARLY_PART &&
         work_per_state(x) > (double)rival;
}

bool ranking_should_give_up(const struct racer *x) {
  const struct race *r = x->race;
  return x == ranking_favourite(r) && is_poor(x) && x == next_racer(r, x) &&
         work_per_state(x) > (double)atomic_load(&r->rival_work);
}

/* ---- ranks ---- */

struct standings {
  const struct racer *favourite, *next;
  const struct racer *forced_winner; /* chosen by a test; or NULL */
  bool has_cores, has_memory;        /* there are enough of them for spare steps */
  bool is_clearing; /* some racer is leaving, and no step may begin before it has */
};

static const struct racer *find_forced_winner(const struct race *r) {
  const struct racer *x = r->options->winner == 0 ? NULL : &r->racer[r->options->winner - 1];
  return x != NULL && competes(x) && (!racer_is_coarse(x) || coarse_is_due(x)) ? x : NULL;
}

static struct standings survey(const struct race *r, uint32_t cores) {
  struct standings s = {.favourite = ranking_favourite(r),
                        .forced_winner = find_forced_winner(r),
                        .has_cores = cores > 1};
  s.next = s.forced_winner != NULL ? s.forced_winner : next_racer(r, s.favourite);
  s.has_memory = r->options->is_crowded ||
                 (budget_used_all(r->budget) < budget_limit(r->budget) / SPARE_PART &&
                  budget_left(r->whole) > budget_limit(r->whole) / LEFT_PART);
  for (const struct racer *x = r->racer; x < r->racer + RACERS; x++)
    s.is_clearing |= x->state == RACER_LEAVING;
  return s;
}

static bool may_begin(const struct racer *x, const struct standings *s) {
  if (s->is_clearing || x->state == RACER_OUT || x->state == RACER_WAITING ||
      x->state == RACER_YIELDED)
    return false;
  return !racer_examines(x) ||
         (x->race->examiner == NULL && (s->forced_winner == NULL || s->forced_winner == x));
}

/* As due_of(), for any racer; INFINITY if it should take no spare step. */
static double spare_due_of(const struct racer *x, const struct standings *s) {
  if (racer_is_coarse(x))
    return coarse_spare_due(x);
  if (x->state == RACER_COPYING || x->state == RACER_HELPING)
    return answering_needs(x) ? (double)racer_index(x) : INFINITY;
  return due_of(x, s->favourite);
}

static struct rank rank_of(const struct racer *x, const struct standings *s) {
  const bool has_begun = x->step != STEP_NONE;
  if (x->state == RACER_LEAVING)
    return (struct rank){.class = RANK_LEAVING};
  if (!has_begun && !may_begin(x, s))
    return (struct rank){.class = RANK_NONE};
  if (x->state == RACER_PREPARING || x->state == RACER_PRESENTING || x->state == RACER_WON)
    return (struct rank){.class = RANK_ANSWERING};
  if (s->has_cores && x == s->favourite)
    return (struct rank){.class = RANK_FAVOURITE};
  if (has_begun && !x->is_spare)
    return (struct rank){.class = RANK_BEGUN};
  if (racer_is_coarse(x) && coarse_is_due(x))
    return (struct rank){.class = RANK_COARSE};
  if (x == s->next)
    return (struct rank){.class = RANK_DUE};
  const double due = s->has_cores && s->has_memory ? spare_due_of(x, s) : INFINITY;
  return (struct rank){due < INFINITY ? RANK_SPARE
                       : has_begun    ? RANK_SUSPENDED
                                      : RANK_NONE,
                       due};
}

/* The first lap has one core, so that a small model needs no more threads, and its results
 * repeat. */
static uint32_t usable(const struct race *r, uint32_t cores) {
  return r->report.work >= (r->options->is_crowded ? 1 : first_lap(r->options)) ? cores : 1;
}

uint32_t ranking_update(struct race *r) {
  const uint32_t cores = usable(r, r->cores);
  const struct standings s = survey(r, cores);
  for (struct racer *x = r->racer; x < r->racer + RACERS; x++)
    x->rank = rank_of(x, &s);
  return cores;
}

uint32_t ranking_count_ready(const struct race *r) {
  const uint32_t cores = usable(r, RACERS);
  struct standings s = survey(r, cores);
  uint32_t n = 0;
  s.is_clearing = false; /* which is soon over */
  for (const struct racer *x = r->racer; x < r->racer + RACERS; x++)
    n += x->state != RACER_LEAVING && rank_of(x, &s).class <= RANK_SPARE ? 1 : 0;
  return MIN_OF(n, cores);
}
