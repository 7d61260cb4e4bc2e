/* quotient.c - the transition system of a model's representatives. See quotient.h.
 *
 * An event is still one of the model, fired in the representative. Only its successor is
 * renamed, so it may change slots beyond the action's write set. The initial state stays as it
 * is if renamings do not apply to it. The decorator keeps no data between calls.
 */
#include "ts/quotient.h"

#include "base/guard.h"
#include "ts/control.h"
#include "ts/events.h"
#include "ts/forward.h"
#include "ts/list.h"
#include "ts/representative.h"

#include <string.h>

enum { MAX_SETUP = 4096 /* events that are followed in search of a symmetric start */ };

struct quotient {
  struct forward forward;
  const struct ts_group *group;
  struct ts_shape shape;
  struct ts_control control;
  struct budget *budget;
  size_t bytes;
  uint32_t orbit[]; /* for `control` */
};

static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  const struct quotient *q = forward_of(ts);
  const uint32_t length = ts_code(q->forward.inner)->initial(q->forward.inner, which, row);
  symmetry_represent(q->group, NULL, row, length, NULL, NULL);
  return length;
}

static void rename_rows(const struct ts_group *group, const uint8_t *state,
                        struct ts_batch *out, uint32_t first) {
  struct ts_origin origin;
  symmetry_open_origin(&origin, group, state, out->n - first);
  for (uint32_t i = first; i < out->n; i++) {
    struct ts_edge *edge = &out->edge[i];
    if (edge->kind != TS_MODEL_ERROR)
      edge->changed |= symmetry_represent(group, &origin, out->rows + i * out->stride,
                                          edge->length, NULL, NULL);
  }
  if (out->effort != NULL)
    out->effort->iterations += (uint64_t)QUOTIENT_EFFORT * (out->n - first);
}

static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  const struct quotient *q = forward_of(ts);
  const struct ts *inner = q->forward.inner;
  const uint32_t first = out->n;
  const int32_t status = ts_code(inner)->successors(inner, state, length, cursor, skip, out);
  if (status != TS_STOPPED && !out->keeps_names)
    rename_rows(q->group, state, out, first);
  return status;
}

/* Numbers the steps of partial order reduction so that those which a renaming maps to each
 * other have the same number, which is that of one of them. */
static void find_orbits(struct quotient *q, const struct ts_control *c) {
  const struct ts_group *g = q->group;
  uint32_t first[TS_MAX_MEMBERS] = {0}; /* by process: its first step */
  for (uint32_t i = 0; i < c->n_steps; i++)
    q->orbit[i] = i;
  for (uint32_t pass = 0; pass < 2; pass++)
    for (const struct ts_process *p = c->process; p < c->process + c->n_processes; p++)
      for (uint32_t i = 0; i < g->n_processes; i++) {
        if (g->process[i].location_slot != p->location_slot)
          continue;
        first[i] = c->first_step[p->first];
        for (uint32_t k = 0; first[i] + k < c->first_step[p->first + p->n_locations]; k++) {
          const uint32_t orbit = g->process[i].orbit[k];
          q->orbit[first[i] + k] = first[orbit % TS_MAX_MEMBERS] + orbit / TS_MAX_MEMBERS;
        }
      }
  q->control = *c;
  q->control.orbit = q->orbit;
  q->shape.control = &q->control;
}

struct ts *quotient_open(const struct ts *inner, const struct ts_group *group,
                         struct budget *budget) {
  const struct ts_control *control = inner->shape->control;
  const size_t bytes =
      sizeof(struct quotient) + (control == NULL ? 0 : control->n_steps) * sizeof(uint32_t);
  struct quotient *q = budget_alloc(budget, BUDGET_OTHER, bytes);
  if (q == NULL)
    return NULL;
  forward_open(&q->forward, inner);
  struct ts_code *code = &q->forward.code;
  code->initial = initial;
  code->successors = successors;
  code->undo = NULL;
  code->predecessors = NULL;
  code->all_predecessors = NULL;
  code->n_predecessors = NULL;
  code->n_compiled = NULL;
  code->n_sources = NULL;
  code->list_compiled = NULL;
  q->group = group;
  q->budget = budget;
  q->bytes = bytes;
  q->shape = *inner->shape;
  q->shape.renamings = group;
  q->shape.words = (struct ts_rows){NULL, NULL};
  q->forward.ts.shape = &q->shape;
  if (control != NULL)
    find_orbits(q, control);
  return &q->forward.ts;
}

void quotient_close(struct ts *ts) {
  struct quotient *q = ts == NULL ? NULL : forward_of(ts);
  if (q != NULL)
    budget_free(q->budget, BUDGET_OTHER, q, q->bytes);
}

/* ---- reached statements ---- */

static bool is_fixed(const struct ts_group *g, const uint8_t *state, uint32_t length,
                     uint8_t *scratch) {
  for (const struct ts_class *c = g->class; c < g->class + g->n_classes; c++)
    for (uint32_t k = 0; k + 1 < c->n; k++) {
      memcpy(scratch, state, length);
      symmetry_rename(&c->renaming[k], scratch, length);
      if (memcmp(scratch, state, length) != 0)
        return false;
    }
  return true;
}

/* True if all runs begin with the same events, up to a state that no renaming changes. Every
 * renaming of a state that is reachable from there is then reachable too. Marks the statements
 * of these events in `reached`. */
static bool has_symmetric_start(const struct ts *model, const struct ts_group *group,
                                uint8_t *reached, struct budget *budget) {
  uint64_t row[TS_MAX_BYTES / 8] = {0};
  uint8_t *state = (uint8_t *)row;
  uint32_t length = ts_code(model)->initial(model, 0, state);
  struct list list;
  bool is_single = list_open(&list, model->shape, 2, budget) && model->shape->n_initial == 1;
  list.batch.reached = reached;
  list.batch.tick = guard_tick;
  for (uint32_t i = 0; is_single && !symmetry_applies(group, state); i++) {
    struct ts_events events = ts_events_of(model, state, length, &list.batch);
    is_single = i < MAX_SETUP && ts_events_next_batch(&events) && events.status == TS_DONE &&
                list.batch.n == 1 && list.batch.edge->kind != TS_MODEL_ERROR;
    if (is_single) {
      length = list.batch.edge->length;
      memcpy(state, list.batch.rows, ts_stride(model->shape));
    }
  }
  const bool is_symmetric = is_single && is_fixed(group, state, length, list.batch.rows);
  list_free(&list);
  return is_symmetric;
}

bool quotient_is_exact(const struct ts *model, const struct ts_group *g,
                       struct budget *budget) {
  if (g->n_implications == 0 || g->overstates_reached)
    return g->n_implications == 0;
  const size_t bytes = model->shape->notes->n_statements;
  uint8_t *early = budget_alloc(budget, BUDGET_OTHER, bytes);
  bool is_exact = early != NULL && has_symmetric_start(model, g, early, budget);
  /* A statement that runs before renamings apply says nothing about its copies. */
  for (uint32_t i = 0; is_exact && i < g->n_implications; i++)
    is_exact = !early[g->implication[i].given] || early[g->implication[i].then];
  budget_free(budget, BUDGET_OTHER, early, bytes);
  return is_exact;
}

bool quotient_complete_reached(const struct ts *ts, uint8_t *reached) {
  const struct quotient *q = forward_of(ts);
  const struct ts_group *g = q->group;
  bool is_used = false;
  for (bool again = true; again;) {
    again = false;
    for (uint32_t i = 0; i < g->n_implications; i++) {
      const struct ts_implication one = g->implication[i];
      is_used |= reached[one.given] != 0;
      again |= reached[one.given] && !reached[one.then];
      reached[one.then] |= reached[one.given];
    }
  }
  return !is_used || quotient_is_exact(q->forward.inner, g, q->budget);
}
