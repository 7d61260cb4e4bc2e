/* sharing.c - chooses the tasks that ride on another's search, and tests their invariants in
 * its states. See sharing.h.
 *
 * The claim of a formula `[] p` waits in its initial state while p holds. So it needs no
 * product with the system, and one search can check safety and all such formulas at once.
 *
 * A rider is refuted by the first state in which its claim does not simply wait
 * (ts/product/invariant.h). That is no verdict yet, and does not affect the search: the path to
 * the state is kept as the rider's witness, and the rider no longer shares a search.
 *
 * The symmetry group of safety may exchange riders. A representative then stands for states
 * that refute others than it does, so they ride only all together, and are refuted together.
 */
#include "driver/job/sharing.h"

#include "base/bits.h"
#include "base/clock.h"
#include "search/frontier/frontier.h"
#include "ts/control.h"
#include "ts/product/invariant.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"
#include "ts/symmetry.h"

#include <math.h>

/* ---- who rides ---- */

/* Sharing is one of the automatic reductions. A witness needs the search's paths, and a small
 * search in one of its pauses. */
static bool is_allowed(const struct plan *p) {
  const bool is_wanted =
      p->config->methods.reductions.is_given ? p->search.reduce.automatic : p->is_automatic;
  return is_wanted && p->n_tasks > 1 && loaded_is_compiled(p->loaded) &&
         !p->loaded->how.legacy.is_basic && !p->config->limits.keeps_going &&
         !p->config->methods.no_parents && plan_allows_nesting(p) &&
         p->loaded->ts->memory == NULL;
}

static bool is_candidate(const struct plan *plan, uint32_t task) {
  const struct claim *claim = plan_claim(plan, &plan->task[task]);
  return claim != NULL && invariant_is(plan->loaded->ts->shape, claim);
}

/* A formula can be the carrier if its product has all states of the system. Then no claim may
 * have cycles, so that fairness plays no part and all get the same reductions. A first search
 * that reduces (wants_control) has no riders, because they would change the counts of a small
 * model. */
uint64_t sharing_choose(const struct job_tasks *tasks, uint32_t carrier,
                        enum plan_stage stage) {
  const struct plan *plan = tasks->plan;
  const struct claim *own = plan_claim(plan, &plan->task[carrier]);
  uint64_t riders = 0;
  if (!is_allowed(plan) || tasks->at[carrier].effort.is_alone ||
      (stage == PLAN_FIRST && plan->loaded->wants_control) ||
      (own != NULL &&
       (!is_candidate(plan, carrier) || own->has_cycles || !invariant_is_complete(own))))
    return 0;
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED && i + 1 < plan->n_tasks; i++) {
    const uint32_t task = sharing_task(tasks, carrier, i);
    if (is_candidate(plan, task) &&
        (own == NULL || !plan_claim(plan, &plan->task[task])->has_cycles) &&
        (stage != PLAN_FIRST || tasks->at[task].effort.first == 0))
      riders |= UINT64_C(1) << i;
  }
  return sharing_remaining(tasks, carrier, riders);
}

uint64_t sharing_remaining(const struct job_tasks *tasks, uint32_t carrier, uint64_t riders) {
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++) {
    const uint32_t task = sharing_task(tasks, carrier, i);
    if ((riders >> i & 1) && (!tasks_is_open(tasks, task) || tasks->at[task].effort.is_alone))
      riders &= ~(UINT64_C(1) << i);
  }
  return riders;
}

static void set_alone(struct job_tasks *tasks, uint32_t carrier, uint64_t riders) {
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      TASKS_SET(tasks, sharing_task(tasks, carrier, i), is_alone, true);
}

void sharing_dissolve(struct job_tasks *tasks, uint32_t carrier, uint64_t riders) {
  TASKS_SET(tasks, carrier, is_alone, true);
  set_alone(tasks, carrier, riders);
}

/* The least of three tries, since the thread may be interrupted. */
static double seconds_to_test(const struct riders *r, uint32_t i, const uint8_t *state,
                              uint32_t length) {
  double least = INFINITY;
  for (uint32_t k = 0; k < 3; k++) {
    const double began = clock_now();
    (void)invariant_wait(r->model, r->claim[i], state, length);
    least = fmin(least, clock_now() - began);
  }
  return least;
}

/* The initial state stands for all. The rest of the search counts with its cost, since its time
 * grows with the load of the host, unlike the least of several readings. */
bool sharing_release_slow(struct job_tasks *tasks, const struct attempt *a) {
  static const double SLOW_SECONDS = 2e-5;
  const struct riders *r = &a->riders;
  const struct search_stats *stats = &a->result.stats;
  struct budget *budget = tasks->plan->loaded->budget;
  const size_t bytes = ts_stride(r->model->shape);
  uint8_t *state = budget_alloc(budget, BUDGET_OTHER, bytes);
  const uint32_t length = state == NULL ? 0 : ts_code(r->model)->initial(r->model, 0, state);
  const uint64_t cost = search_cost(a->system.ts->shape, stats, a->result.work);
  double all = 1e-9 * (double)cost / (double)(stats->stored + 1), most = 0; /* for a state */
  uint32_t slowest = 0;
  for (uint32_t i = 0; state != NULL && i < SEARCH_MAX_OBSERVED; i++) {
    const double seconds =
        r->observer.watched >> i & 1 ? seconds_to_test(r, i, state, length) : 0;
    all += seconds;
    if (seconds > most) {
      most = seconds;
      slowest = i;
    }
  }
  budget_free(budget, BUDGET_OTHER, state, bytes);
  if (most <= fmax(SLOW_SECONDS, all / 2))
    return false;
  set_alone(tasks, attempt_task(a), UINT64_C(1) << slowest);
  return true;
}

/* ---- during the search ---- */

/* As ts_symmetry.is_exchanged; NULL also if the attempt renames nothing. */
static const bool *exchanged_claims(const struct attempt *a) {
  return a->system.base->shape->renamings == NULL
             ? NULL
             : a->variant->loaded->ts->shape->symmetry->is_exchanged;
}

/* The watched riders that this state refutes. */
static uint64_t find_refuted(const void *attempt, uint64_t watched, const uint8_t *state,
                             uint32_t length) {
  const struct riders *r = &((const struct attempt *)attempt)->riders;
  const uint8_t *own = r->is_of_product ? ts_product_system(state) : state;
  uint64_t refuted = 0;
  for (uint64_t rest = watched & r->exchanged ? watched | r->exchanged : watched; rest != 0;
       rest &= rest - 1) {
    const int i = __builtin_ctzll(rest);
    if (invariant_wait(r->model, r->claim[i], own, length - (uint32_t)(own - state)) == TS_NONE)
      refuted |= UINT64_C(1) << i;
  }
  return (refuted & r->exchanged ? refuted | r->exchanged : refuted) & watched;
}

/* Likewise for properties of steps, which need the successors before they are renamed. */
static uint64_t find_refuted_by_events(const void *attempt, uint64_t watched,
                                       const uint8_t *state, uint32_t length,
                                       const struct ts_batch *all, uint32_t from) {
  const struct attempt *a = attempt;
  const struct riders *r = &a->riders;
  const uint32_t prefix = r->is_of_product ? PRODUCT_BYTES : 0;
  const bool is_usable = all != NULL && a->system.base->shape->renamings == NULL;
  struct ts_batch own;
  uint64_t refuted = 0;
  if (is_usable)
    own = (struct ts_batch){.edge = all->edge + from,
                            .rows = all->rows + from * all->stride + prefix,
                            .stride = all->stride,
                            .n = all->n - from};
  for (; watched != 0; watched &= watched - 1) {
    const int i = __builtin_ctzll(watched);
    if (!invariant_allows(r->model, r->claim[i], state + prefix, length - prefix,
                          is_usable ? &own : NULL))
      refuted |= UINT64_C(1) << i;
  }
  return refuted;
}

/* NULL if memory ran out. */
static struct sharing_witness *new_witness(struct budget *budget,
                                           const struct search_trail *trail) {
  struct sharing_witness *w = budget_alloc(budget, BUDGET_OTHER, witness_bytes(trail));
  if (w == NULL)
    return NULL;
  w->trail = (struct search_trail){trail->initial, trail->n_events, trail->n_cycle, w->event};
  for (uint32_t i = 0; i < trail->n_events; i++)
    w->event[i] = trail->event[i];
  return w;
}

struct sharing_witness *sharing_add_witness(struct job_tasks *tasks, uint32_t task,
                                            const struct search_trail *trail) {
  tasks_set_witness(tasks, task, new_witness(tasks->plan->loaded->budget, trail));
  return tasks->at[task].witness;
}

/* A witness is a trail of the model alone: dividing a choice by `scale` removes the part that
 * selects the edge of the carrier's claim. NULL if memory ran out. */
static struct sharing_witness *witness_of(const struct attempt *a,
                                          const struct search_trail *trail,
                                          const struct search_stats *stats) {
  const struct claim *claim = a->system.base->shape->product_of;
  const uint32_t scale = claim == NULL ? 1 : product_max_edges(claim);
  struct sharing_witness *w = new_witness(a->plan->loaded->budget, trail);
  if (w == NULL)
    return NULL;
  w->key = a->variant->key;
  w->stage = a->stage;
  w->shortens = a->search.shortens || !(a->search.order.kind->traits & FRONTIER_SHORTEST);
  w->stats = *stats;
  for (uint32_t i = 0; i < trail->n_events; i++)
    w->event[i].choice /= scale;
  return w;
}

void sharing_collect(struct job_tasks *tasks, struct attempt *a) {
  struct riders *r = &a->riders;
  for (; r->refuted != 0; r->refuted &= r->refuted - 1) {
    const uint32_t i = (uint32_t)__builtin_ctzll(r->refuted);
    const uint32_t task = sharing_task(tasks, attempt_task(a), i);
    TASKS_SET(tasks, task, is_alone, true);
    if (!tasks->at[task].is_done && tasks->at[task].witness == NULL)
      tasks_set_witness(tasks, task, r->witness[i]);
    else
      witness_free(tasks->plan->loaded->budget, r->witness[i]);
    r->witness[i] = NULL;
  }
}

/* A rider that a first search refutes makes its own, which finds a shortest counterexample just
 * as soon, unless that search has gone on in a pause. So does one that has another group. */
static void note_refuted(void *attempt, uint32_t i, const struct search_trail *trail,
                         const struct search_stats *stats) {
  struct attempt *a = attempt;
  struct riders *r = &a->riders;
  r->refuted |= UINT64_C(1) << i;
  if ((a->stage != PLAN_FIRST || a->role != ATTEMPT_LEADING) && !a->only_proves &&
      trail->initial != TS_NONE && r->witness[i] == NULL && exchanged_claims(a) == NULL)
    r->witness[i] = witness_of(a, trail, stats);
  if (a->role != ATTEMPT_NESTED) /* a checkpoint must know of it */
    sharing_collect(r->tasks, a);
}

/* Sets r->exchanged, and returns the riders that the attempt's group does not preserve. */
static uint64_t find_exchanged(const struct attempt *a, struct riders *r) {
  const struct ts_shape *shape = a->variant->loaded->ts->shape;
  const bool *is_exchanged = exchanged_claims(a);
  uint32_t n = 0;
  if (is_exchanged == NULL)
    return 0;
  if (a->system.product != NULL)
    return r->all;
  for (uint32_t i = 0; i < shape->n_claims; i++)
    if (is_exchanged[i])
      n++;
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if ((r->all >> i & 1) && is_exchanged[r->claim[i] - shape->claim])
      r->exchanged |= UINT64_C(1) << i;
  return bits_count(r->exchanged) == n ? 0 : r->exchanged;
}

static uint64_t riders_of_steps(const struct riders *r) {
  uint64_t found = 0;
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if ((r->all >> i & 1) && r->claim[i]->is_of_steps)
      found |= UINT64_C(1) << i;
  return found;
}

/* The riders that cannot share a renaming search, since they or their carrier are properties of
 * steps with a group of their own. */
static uint64_t find_parted(const struct attempt *a, const struct riders *r) {
  const struct ts_shape *shape = a->system.base->shape;
  if (shape->renamings == NULL || !a->variant->loaded->ts->shape->symmetry->parts_steps)
    return 0;
  return shape->product_of != NULL && shape->product_of->is_of_steps ? r->all
                                                                     : riders_of_steps(r);
}

bool sharing_attach(struct job_tasks *tasks, struct attempt *a, uint64_t all,
                    uint64_t watched) {
  const struct loaded *l = a->variant->loaded;
  const uint32_t carrier = attempt_task(a);
  struct riders *r = &a->riders;
  uint32_t n = 0;
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if ((all >> i & 1) && is_candidate(tasks->plan, sharing_task(tasks, carrier, i))) {
      r->listed[n++] = r->claim[i] =
          &l->ts->shape->claim[tasks->plan->task[sharing_task(tasks, carrier, i)].claim];
      r->all |= UINT64_C(1) << i;
    }
  if (n == 0)
    return true;
  r->model = l->ts;
  r->is_of_product = a->system.product != NULL;
  r->tasks = tasks;
  const uint64_t lost = find_exchanged(a, r) | find_parted(a, r);
  set_alone(tasks, carrier, lost);
  r->observer = (struct search_observer){.watched = watched & r->all & ~lost,
                                         .test = find_refuted,
                                         .of_events = riders_of_steps(r),
                                         .test_events = find_refuted_by_events,
                                         .report = note_refuted,
                                         .context = a};
  a->search.observer = &r->observer;
  return attempt_show_claims(a, r->listed, n);
}
