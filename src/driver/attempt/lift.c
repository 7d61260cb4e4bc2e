/* lift.c - follows a trail of representatives in the model itself. See lift.h.
 *
 * Two states advance together: the representative, and a real state of which it is a renaming.
 * For each event of the first, the second takes an event whose successor, renamed in the same
 * way, is the same. In a lasso, it must also take and enable the same goals of fairness. A
 * cycle of representatives may end with the processes in each other's places, and is then
 * repeated until the real state recurs.
 *
 * If the model waits on _nr_pr for symmetric processes to end, they are removed from the state
 * (`joined` in ts/symmetry.h). Their last frames then complete the real state, so that it can
 * still be renamed and compared.
 */
#include "driver/attempt/lift.h"

#include "base/array.h"
#include "base/bits.h"
#include "base/guard.h"
#include "ts/events.h"
#include "ts/list.h"
#include "ts/product/claim_steps.h"
#include "ts/product/product.h"
#include "ts/product/shape.h"
#include "ts/symmetry_goals.h"

#include <string.h>

enum { ROWS = 16, MAX_EVENTS = 1 << 26 };

/* Rows of walk.states. */
enum { STORED, REAL, NEXT_STORED, SCRATCH, CYCLE_START, COMPLETED, N_STATES };

struct walk {
  struct lift *lift;
  const struct ts *ts, *model;
  struct list states, successors;
  struct movers *movers; /* NULL unless the search may have assumed fairness */
  uint32_t *image;       /* with `movers`, by real part: which it is in the representative */
  uint32_t length;       /* the real state and its representative have the same */
  uint32_t longest;      /* the greatest length so far, which row COMPLETED has */
  uint32_t prefix;       /* bytes before the model's state */
  uint8_t who[TS_MAX_MEMBERS]; /* by member of the representative: which real one it is */
  bool has_failed;             /* the last event was a model error */
  uint32_t n_stutters;
};

static uint8_t *row_of(const struct walk *w, uint32_t which) {
  return w->states.batch.rows + which * w->states.batch.stride;
}

static void copy_row(const struct walk *w, uint32_t to, const uint8_t *from) {
  memcpy(row_of(w, to), from, w->states.batch.stride);
}

static bool is_renamed(const struct walk *w) {
  for (uint32_t i = 0; w->lift->group != NULL && i < w->lift->group->n_members; i++)
    if (w->who[i] != i)
      return true;
  return false;
}

/* Call whenever both states are new, unless by a stutter step, which renames nothing. */
static void represent(struct walk *w) {
  const struct ts_group *g = w->lift->group;
  const struct claim *claim = w->ts->shape->product_of;
  memcpy(row_of(w, COMPLETED), row_of(w, REAL), w->length);
  w->longest = MAX_OF(w->length, w->longest);
  if (g != NULL && claim != NULL)
    ts_product_represent(g, claim, NULL, row_of(w, STORED), w->length, w->who);
  else if (g != NULL)
    symmetry_represent(g, NULL, row_of(w, STORED), w->length, NULL, w->who);
  if (g == NULL || w->movers == NULL)
    return;
  for (uint32_t i = 0; i < g->parts.first_pair; i++)
    w->image[i] = i;
  symmetry_arrange_parts(g, w->image, g->parts.first_pair, w->who);
}

static uint64_t marks_of(const struct walk *w, uint32_t which, const struct ts_edge *edge) {
  const struct ts_code *code = ts_code(w->ts);
  return code->marks == NULL || edge->kind == TS_MODEL_ERROR
             ? 0
             : code->marks(w->ts, row_of(w, which), w->length, edge->event);
}

/* Two events may have the same successor, and yet not be equally fair. */
static bool is_as_fair(const struct walk *w, struct ts_event stored, struct ts_event real) {
  const struct symmetry_event a = {w->movers, w->ts->shape, row_of(w, STORED), w->length,
                                   stored};
  const struct symmetry_event b = {w->movers, w->ts->shape, row_of(w, REAL), w->length, real};
  return w->movers == NULL || symmetry_hash_goals(w->lift->group, a, NULL) ==
                                  symmetry_hash_goals(w->lift->group, b, w->image);
}

/* A successor of the real state, renamed like the representative. */
static const uint8_t *arranged(const struct walk *w, const uint8_t *row, uint32_t length) {
  const struct ts_group *g = w->lift->group;
  uint8_t *state = row_of(w, SCRATCH) + w->prefix;
  copy_row(w, SCRATCH, row_of(w, COMPLETED));
  memcpy(row_of(w, SCRATCH), row, length);
  if (length < w->longest)
    state[g->live.offset] = (uint8_t)g->n_processes;
  symmetry_arrange(g, state, w->longest - w->prefix, w->who);
  if (length < w->longest)
    state[g->live.offset] = row[w->prefix + g->live.offset];
  if (w->prefix > 0)
    ts_product_arrange_claim(g, w->ts->shape->product_of, row_of(w, SCRATCH), w->who);
  return row_of(w, SCRATCH);
}

/* How well an event of the real state fits the stored one, from worst to best. */
enum fit { FIT_NONE, FIT_OTHER_ERROR, FIT_SAME_ERROR, FIT_EXACT };

static enum fit fit_of(const struct walk *w, const struct ts_edge *stored,
                       const struct ts_edge *edge, const uint8_t *row) {
  const struct ts_shape *shape = w->ts->shape;
  const uint32_t own_faults = w->model->shape->n_faults; /* those of the claim follow */
  if (edge->kind != stored->kind)
    return FIT_NONE;
  if (edge->kind != TS_MODEL_ERROR &&
      (edge->length != stored->length ||
       marks_of(w, REAL, edge) != marks_of(w, STORED, stored) ||
       memcmp(arranged(w, row, edge->length), row_of(w, NEXT_STORED), edge->length) != 0 ||
       !is_as_fair(w, stored->event, edge->event)))
    return FIT_NONE;
  if (edge->kind == TS_FINE || edge->fault == stored->fault)
    return FIT_EXACT;
  if (edge->fault >= own_faults || stored->fault >= own_faults ||
      shape->fault[edge->fault].is_limit)
    return FIT_NONE;
  return search_fault_error(shape, edge) == search_fault_error(shape, stored) ? FIT_SAME_ERROR
                                                                              : FIT_OTHER_ERROR;
}

/* Finds the event of the real state that fits best. False if none does. */
static bool find_event(struct walk *w, const struct ts_edge *stored, struct ts_event *event) {
  struct ts_events events =
      ts_events_of(w->ts, row_of(w, REAL), w->length, &w->successors.batch);
  enum fit best = FIT_NONE;
  while (best != FIT_EXACT && ts_events_next(&events)) {
    const enum fit fit = fit_of(w, stored, events.edge, events.row);
    if (fit > best) {
      best = fit;
      *event = events.edge->event;
    }
  }
  return best != FIT_NONE;
}

static bool append(struct lift *l, struct ts_event event) {
  if (l->trail.n_events == l->capacity) {
    struct ts_event *at =
        l->capacity >= MAX_EVENTS
            ? NULL
            : array_grow(l->budget, BUDGET_OTHER, l->trail.event, &l->capacity, sizeof *at);
    if (at == NULL)
      return false;
    l->trail.event = at;
  }
  l->trail.event[l->trail.n_events++] = event;
  return true;
}

/* Lists the next removal that is pending in the real state. False if there is none. */
static bool find_removal(struct walk *w) {
  const struct ts_symmetry *s = w->model->shape->symmetry;
  const uint8_t *state = row_of(w, REAL) + w->prefix;
  struct lift *l = w->lift;
  const uint32_t live = s->removals == NULL ? 0 : (uint32_t)symmetry_read(s->live, state);
  if (live < s->keeps_from || live <= l->n_removals)
    return false;
  const struct ts_removals *p = &s->removals[live - 1 - l->n_removals];
  const uint32_t action = p->action[symmetry_read(p->location, state)];
  if (action == TS_NONE || (p->is_provided != NULL && !p->is_provided(p->clause, state)))
    return false;
  l->removal[l->n_removals++] = action;
  return true;
}

/* Puts the pending removals before an event, which may need them for a `timeout`. They repeat a
 * letter, which the claim reads in a loop before or after its edge. */
static void insert_removals(struct walk *w, struct ts_event event) {
  struct lift *l = w->lift;
  const struct claim *claim = w->ts->shape->product_of;
  uint32_t at = 0, edge = event.choice % l->scale, fault = TS_NONE;
  uint64_t letter = 0;
  if (claim != NULL) {
    at = ts_product_state(row_of(w, REAL));
    letter = claim_letter_at(w->model, claim, at, row_of(w, REAL) + w->prefix,
                             w->length - w->prefix, &fault);
  }
  while (fault == TS_NONE && find_removal(w)) {
    uint32_t own = claim == NULL ? 0 : product_loop(claim, at, letter);
    if (own == TS_NONE) {
      own = edge;
      at = claim->edge[claim->first[at] + edge].to;
      edge = product_loop(claim, at, letter);
    }
    l->insertion[l->n_inserted++] = (struct lift_insertion){l->trail.n_events, own, edge};
  }
}

static enum lift_status follow(struct walk *w, const struct ts_event *event, uint32_t n) {
  struct lift *l = w->lift;
  for (uint32_t i = 0; i < n; i++) {
    struct ts_event real = event[i];
    struct ts_edge stored, edge;
    if (w->has_failed || guard_ends_replay(i) ||
        !ts_fire_traced(w->ts, row_of(w, STORED), w->length, event[i], &stored,
                        row_of(w, NEXT_STORED), NULL) ||
        (is_renamed(w) && !find_event(w, &stored, &real)) ||
        !ts_fire_traced(w->ts, row_of(w, REAL), w->length, real, &edge, row_of(w, SCRATCH),
                        NULL))
      return LIFT_BROKEN;
    w->has_failed = edge.kind == TS_MODEL_ERROR;
    if (real.action == w->model->shape->n_actions && !w->has_failed && w->n_stutters++ == 0)
      l->first_stutter = l->trail.n_events;
    if (real.action < w->model->shape->n_actions && w->model->shape->symmetry->precede_timeouts)
      insert_removals(w, real);
    if (!append(l, real))
      return LIFT_NO_MEMORY;
    l->of_event = (struct search_error){0};
    if (edge.kind != TS_FINE)
      l->of_event = (struct search_error){.kind = search_fault_error(w->ts->shape, &edge),
                                          .index = edge.fault};
    if (w->has_failed)
      continue;
    copy_row(w, REAL, row_of(w, SCRATCH));
    copy_row(w, STORED, row_of(w, NEXT_STORED));
    w->length = edge.length;
    if (real.action < w->model->shape->n_actions)
      represent(w);
  }
  return LIFT_FINE;
}

/* ---- the end of the run ---- */

static void find_violation(struct walk *w) {
  const struct ts_shape *shape = w->ts->shape;
  uint32_t fault = TS_NONE;
  const struct search_error *found = w->lift->found;
  const uint32_t first = found != NULL && found->index < shape->n_properties ? found->index : 0;
  uint32_t index = ts_code(w->ts)->violated(w->ts, row_of(w, REAL), w->length, first, &fault);
  if (first > 0 && index != first) {
    fault = TS_NONE;
    index = ts_code(w->ts)->violated(w->ts, row_of(w, REAL), w->length, 0, &fault);
  }
  if (index < shape->n_properties)
    w->lift->of_state = (struct search_error){
        .kind = fault != TS_NONE ? SEARCH_MODEL_ERROR
                                 : search_property_error(&shape->property[index]),
        .index = fault != TS_NONE ? fault : index};
}

/* True if the error that the run is to show is a deadlock. */
static bool is_deadlocked(struct walk *w) {
  if (w->lift->found != NULL)
    return w->lift->found->kind == SEARCH_DEADLOCK ||
           w->lift->found->kind == SEARCH_INVALID_END;
  struct ts_events events =
      ts_events_of(w->ts, row_of(w, REAL), w->length, &w->successors.batch);
  return w->ts == w->model && w->lift->of_event.kind == SEARCH_NO_ERROR &&
         w->lift->of_state.kind == SEARCH_NO_ERROR &&
         !ts_is_valid_end(w->ts, row_of(w, REAL), w->length) && !ts_events_next(&events) &&
         !ts_events_are_stopped(&events);
}

/* Lists the removals that are pending in the last state, which has no other event. */
static void find_removals(struct walk *w) {
  while (find_removal(w))
    continue;
}

/* True if the removals all come before the cycle. */
static bool precede_cycle(const struct walk *w, const struct search_trail *found) {
  const struct lift *l = w->lift;
  if (l->n_inserted > 0 &&
      l->insertion[l->n_inserted - 1].at >= l->trail.n_events - l->trail.n_cycle)
    return false;
  return w->n_stutters == 0 || w->n_stutters >= l->n_removals - l->n_inserted + found->n_cycle;
}

static enum lift_status follow_cycle(struct walk *w, const struct search_trail *found) {
  struct lift *l = w->lift;
  const struct ts_event *cycle = found->event + (found->n_events - found->n_cycle);
  const uint32_t begin = l->trail.n_events;
  enum lift_status status;
  copy_row(w, CYCLE_START, row_of(w, REAL));
  do
    status = follow(w, cycle, found->n_cycle);
  while (status == LIFT_FINE &&
         memcmp(row_of(w, CYCLE_START), row_of(w, REAL), w->length) != 0);
  l->trail.n_cycle = l->trail.n_events - begin;
  if (w->n_stutters > 0)
    find_removals(w);
  while (status == LIFT_FINE && !precede_cycle(w, found))
    status = follow(w, cycle, found->n_cycle);
  return status;
}

static enum lift_status walk_trail(struct walk *w, const struct search_trail *found) {
  struct lift *l = w->lift;
  if (l->group != NULL)
    symmetry_identity(l->group, w->who);
  memset(row_of(w, REAL), 0, w->states.batch.stride);
  w->length = ts_code(w->ts)->initial(w->ts, found->initial, row_of(w, REAL));
  copy_row(w, STORED, row_of(w, REAL));
  represent(w);
  const enum lift_status status = follow(w, found->event, found->n_events - found->n_cycle);
  if (status != LIFT_FINE || w->has_failed)
    return status;
  if (found->n_cycle > 0)
    return follow_cycle(w, found);
  find_violation(w);
  if (w->n_stutters > 0 || is_deadlocked(w))
    find_removals(w);
  if (w->n_stutters > 0 && l->n_removals > l->n_inserted + w->n_stutters)
    l->n_removals = l->n_inserted + w->n_stutters;
  return LIFT_FINE;
}

enum lift_status lift_trail(struct lift *l, const struct search_trail *found) {
  const bool is_product = l->ts->shape->product_of != NULL;
  struct walk w = {.lift = l,
                   .ts = l->ts,
                   .model = is_product ? ts_product_model(l->ts) : l->ts,
                   .prefix = is_product ? PRODUCT_BYTES : 0};
  l->trail.initial = found->initial;
  l->first_stutter = TS_NONE;
  l->scale = is_product ? product_max_edges(l->ts->shape->product_of) : 1;
  bool fine = list_open(&w.states, l->ts->shape, N_STATES, l->budget);
  fine &= list_open(&w.successors, l->ts->shape, ROWS, l->budget);
  w.successors.batch.tick = guard_tick_overdue;
  const size_t image_bytes =
      l->group == NULL ? 0 : l->group->parts.first_pair * sizeof *w.image;
  if (found->n_cycle > 0 && l->group != NULL &&
      (l->group->parts.respect_fairness || !l->group->parts.move_fair_process)) {
    w.movers = movers_open(l->ts, l->budget);
    w.image = budget_alloc(l->budget, BUDGET_OTHER, image_bytes);
    fine &= w.movers != NULL && w.image != NULL;
  }
  const enum lift_status status = fine ? walk_trail(&w, found) : LIFT_NO_MEMORY;
  movers_close(w.movers);
  budget_free(l->budget, BUDGET_OTHER, w.image, image_bytes);
  list_free(&w.states);
  list_free(&w.successors);
  return status;
}

/* A stutter step and a removal both have the model's choice 0, so the claim's edge stays. */
void lift_add_removals(const struct lift *l, struct search_trail *trail) {
  for (uint32_t i = 0; i < l->n_inserted; i++) {
    const struct lift_insertion one = l->insertion[i];
    struct ts_event *event = &trail->event[one.at + i];
    memmove(event + 1, event, (trail->n_events++ - one.at - i) * sizeof *event);
    event[0] = (struct ts_event){l->removal[i], one.edge};
    event[1].choice += one.then - event[1].choice % l->scale;
  }
  for (uint32_t i = l->n_inserted; i < l->n_removals; i++)
    if (l->first_stutter != TS_NONE)
      trail->event[l->first_stutter + i].action = l->removal[i];
    else
      trail->event[trail->n_events++] = (struct ts_event){l->removal[i], 0};
}

struct search_error lift_error(const struct lift *l, const struct search_error *found) {
  const struct search_error *own = found->in_last_event ? &l->of_event : &l->of_state;
  struct search_error error = *found;
  if (found->index != TS_NONE && own->kind != SEARCH_NO_ERROR) {
    error.kind = own->kind;
    error.index = own->index;
  }
  return error;
}

void lift_close(struct lift *l) {
  if (l->trail.event != NULL)
    array_free(l->budget, BUDGET_OTHER, l->trail.event, l->capacity * sizeof *l->trail.event);
  l->trail.event = NULL;
}
