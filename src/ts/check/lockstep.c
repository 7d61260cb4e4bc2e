/* lockstep.c - looks for each event of the full model among those of the reduced one. See
 * lockstep.h.
 *
 * An event is *covered* if the reduced model has one of the same action with the same
 * successor, up to data that has no effect. It is also covered if a process that it has moved
 * is then at a local location, and every run of its local steps leads to such a successor.
 */
#include "ts/check/lockstep.h"

#include "ts/check/checker.h"

enum { LIST = 8 };

struct lockstep {
  struct lockstep_models m;
  const struct ts_shape *shape;
  struct budget *budget;
  struct list reduced; /* the successors of the counterpart, cleared */
  uint32_t first, end; /* the range of `reduced` for the action that is being covered */
  struct list stack, next;
  struct list rows; /* two, for a cleared state and for the top of the stack */
  struct check_actions only;
};

struct lockstep *lockstep_open(const struct lockstep_models *m, struct budget *budget) {
  struct lockstep *l = budget_alloc(budget, BUDGET_OTHER, sizeof *l);
  if (l == NULL)
    return NULL;
  *l = (struct lockstep){.m = *m, .shape = m->full->shape, .budget = budget};
  if (list_open(&l->reduced, l->shape, LIST, budget) &&
      list_open(&l->stack, l->shape, LIST, budget) &&
      list_open(&l->next, l->shape, 2, budget) && list_open(&l->rows, l->shape, 2, budget) &&
      check_actions_open(&l->only, l->shape, budget))
    return l;
  lockstep_close(l);
  return NULL;
}

void lockstep_close(struct lockstep *l) {
  if (l == NULL)
    return;
  list_free(&l->reduced);
  list_free(&l->stack);
  list_free(&l->next);
  list_free(&l->rows);
  check_actions_close(&l->only, l->budget);
  budget_free(l->budget, BUDGET_OTHER, l, sizeof *l);
}

/* The counterpart of a state of the full model; valid until the next call. */
static const uint8_t *cleared(const struct lockstep *l, const uint8_t *state, uint32_t length) {
  ts_copy(l->shape, l->rows.batch.rows, state, length);
  facts_clear(l->shape, l->m.facts, l->rows.batch.rows);
  return l->rows.batch.rows;
}

bool lockstep_begins_alike(struct lockstep *l, uint32_t which, const uint8_t *state,
                           uint32_t length) {
  uint8_t *own = memset(l->rows.batch.rows + l->rows.batch.stride, 0, l->rows.batch.stride);
  const uint32_t own_length = ts_code(l->m.reduced)->initial(l->m.reduced, which, own);
  facts_clear(l->shape, l->m.facts, own);
  return own_length == length && memcmp(own, cleared(l, state, length), length) == 0;
}

/* ---- covering one event ---- */

/* An event reports only its first fault, so any fault matches any other. A merged event may
 * also end in one after a state that the full model passes. */
static bool is_matched(const struct lockstep *l, const struct ts_edge *edge,
                       const uint8_t *row) {
  const uint8_t *state = edge->kind == TS_FINE ? cleared(l, row, edge->length) : NULL;
  list_poll_stops(l->reduced.poll, (l->end - l->first) / 8);
  for (uint32_t i = l->first; i < l->end; i++) {
    const struct ts_edge *other = &l->reduced.batch.edge[i];
    if (state == NULL ? other->kind != TS_FINE
                      : other->kind != TS_MODEL_ERROR && other->length == edge->length &&
                            memcmp(list_row(&l->reduced, i), state, edge->length) == 0)
      return true;
  }
  return false;
}

static bool push(struct list *stack, const struct ts_edge *edge, const uint8_t *row) {
  struct ts_batch *b = &stack->batch;
  if (b->n == b->capacity && !list_grow(stack))
    return false;
  memcpy(b->rows + b->n * b->stride, row, b->stride);
  b->edge[b->n++] = *edge;
  return true;
}

/* False if some run of the process's local steps from this successor ends without a match. */
static bool is_covered_by(struct lockstep *l, const struct ts_local *q,
                          const struct ts_edge *edge, const uint8_t *row) {
  struct ts_batch *stack = &l->stack.batch;
  uint8_t *state = l->rows.batch.rows + l->rows.batch.stride;
  stack->n = 0;
  bool fine = push(&l->stack, edge, row);
  while (fine && stack->n > 0) {
    const uint32_t length = stack->edge[--stack->n].length;
    memcpy(state, list_row(&l->stack, stack->n), stack->stride);
    const struct ts_range actions = facts_local_actions(l->shape, q, state);
    if (actions.n == 0)
      return false;
    l->m.passes(l->m.context, q, state, length);
    fine = list_fill(&l->next, l->m.full, ts_code(l->m.full), state, length,
                     check_only(&l->only, actions));
    if (fine && l->next.batch.n == 0)
      return false;
    for (uint32_t i = 0; fine && i < l->next.batch.n; i++) {
      const struct ts_edge *step = &l->next.batch.edge[i];
      if (is_matched(l, step, list_row(&l->next, i)))
        continue;
      if (step->kind != TS_FINE)
        return false;
      fine = push(&l->stack, step, list_row(&l->next, i));
    }
  }
  return true;
}

/* The event's own process is tried first, and then those that a rendezvous may have moved. */
static bool is_covered(struct lockstep *l, const uint8_t *state, const struct ts_edge *edge,
                       const uint8_t *row) {
  const struct ts_facts *f = l->m.facts;
  if (is_matched(l, edge, row))
    return true;
  for (uint32_t pass = 0; pass < 2 && edge->kind == TS_FINE; pass++)
    for (const struct ts_local *q = f->local.at; q != NULL && q < f->local.at + f->local.n;
         q++) {
      const bool is_own = edge->event.action - q->first_action < q->first[q->n_locations];
      if ((pass == 0 ? is_own
                     : !is_own && facts_location(l->shape, &q->process, state) !=
                                      facts_location(l->shape, &q->process, row)) &&
          is_covered_by(l, q, edge, row))
        return true;
    }
  return false;
}

/* ---- a state ---- */

static struct lockstep_result compare_events(struct lockstep *l, const uint8_t *state,
                                             const struct list *full) {
  const struct ts_batch *own = &l->reduced.batch;
  const bool *removes = l->m.facts->removes;
  struct lockstep_result r = {.action = TS_NONE};
  l->first = 0;
  l->end = 0;
  for (uint32_t i = 0; i < full->batch.n && !full->poll->is_stopped; i++) {
    const struct ts_edge *edge = &full->batch.edge[i];
    const uint32_t action = edge->event.action;
    if (i == 0 || action != edge[-1].event.action) {
      if (l->end < own->n && own->edge[l->end].event.action < action)
        break;
      for (l->first = l->end; l->end < own->n && own->edge[l->end].event.action == action;)
        l->end++;
    }
    if (l->first == l->end && removes != NULL && removes[action])
      r.omits_removal = true;
    else if (!is_covered(l, state, edge, list_row(full, i)))
      return (struct lockstep_result){"the reduced model lacks an outcome of", action, false};
  }
  const bool may_time_out =
      r.omits_removal && full->batch.n == 1 && l->m.facts->omits_before_timeouts;
  if (l->end < own->n && !may_time_out && !full->poll->is_stopped)
    return (struct lockstep_result){"only the reduced model can execute",
                                    own->edge[l->end].event.action, false};
  return r;
}

struct lockstep_result lockstep_test(struct lockstep *l, const uint8_t *state, uint32_t length,
                                     const struct list *successors) {
  const struct ts *full = l->m.full, *reduced = l->m.reduced;
  const uint8_t *own = cleared(l, state, length);
  struct ts_batch *batch = &l->reduced.batch;
  l->reduced.poll = successors->poll;
  l->next.poll = successors->poll;
  if (check_labels(full, state, length) != check_labels(reduced, own, length) ||
      (successors->batch.n == 0 &&
       ts_is_valid_end(full, state, length) != ts_is_valid_end(reduced, own, length)))
    return (struct lockstep_result){"a property has another value in the reduced model",
                                    TS_NONE, false};
  if (!list_fill(&l->reduced, reduced, ts_code(reduced), own, length, NULL))
    return (struct lockstep_result){.action = TS_NONE};
  for (uint32_t i = 0; i < batch->n; i++)
    if (batch->edge[i].kind != TS_MODEL_ERROR)
      facts_clear(l->shape, l->m.facts, batch->rows + i * batch->stride);
  return compare_events(l, state, successors);
}
