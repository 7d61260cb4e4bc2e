/* fair_check.c - tests that the events of reduced sets hide no weakly fair run.
 *
 * This is the part of --check por that applies under weak fairness. A run that starves a
 * process is fair if that process is disabled again and again. The reduction moves an event of
 * a reduced set, a *chosen* event, ahead of others, which could remove those states. So a
 * chosen event may enable a disabled process only in a harmless way
 * (src/search/reduce/PROOFS.md).
 *
 * It must not be enabled by a rendezvous. Nor by an action that another process can disable, or
 * by a timeout beside such an action. The two halves of that may show in different states, so
 * the check records for each action whether a chosen event has woken a process by it, and
 * whether some event has disabled it. ts_control serves only to find timeouts and their
 * locations.
 *
 * No process that is exempt from fairness may move in a chosen event.
 */
#include "ts/check/fair_check.h"

#include "ts/control.h"
#include "ts/movers.h"

#include "base/bits.h"

#include <string.h>

struct action_record {
  uint32_t woken_by; /* 1 + a chosen action that enabled its process by it; 0: none has */
  bool is_unstable;  /* an event of other processes has disabled it */
  uint64_t stamp;    /* identifies the last successor in which it was enabled */
};

struct fair_check {
  const struct ts *ts;
  struct budget *budget;
  struct movers *movers;
  struct list before, after; /* the events of the state, and of one successor */
  struct action_record *action;
  uint64_t *enabled, *moved; /* the processes of all events of the state, and of one */
  uint64_t stamp;
  struct commutation_fault *fault;
};

static size_t action_bytes(const struct ts *ts) {
  return (ts->shape->n_actions + (size_t)1) * sizeof(struct action_record);
}

static size_t set_bytes(const struct ts *ts) {
  return BITS_WORDS(ts->shape->n_components + 1) * sizeof(uint64_t);
}

struct fair_check *fair_check_open(const struct ts *ts, struct list_poll *poll,
                                   struct budget *budget) {
  struct fair_check *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  *c = (struct fair_check){.ts = ts, .budget = budget, .movers = movers_open(ts, budget)};
  c->action = budget_alloc(budget, BUDGET_OTHER, action_bytes(ts));
  c->enabled = budget_alloc(budget, BUDGET_OTHER, set_bytes(ts));
  c->moved = budget_alloc(budget, BUDGET_OTHER, set_bytes(ts));
  if (c->movers == NULL || c->action == NULL || c->enabled == NULL || c->moved == NULL ||
      !list_open(&c->before, ts->shape, 4, budget) ||
      !list_open(&c->after, ts->shape, 4, budget)) {
    fair_check_close(c);
    return NULL;
  }
  c->before.poll = poll;
  c->after.poll = poll;
  return c;
}

void fair_check_close(struct fair_check *c) {
  if (c == NULL)
    return;
  list_free(&c->before);
  list_free(&c->after);
  movers_close(c->movers);
  budget_free(c->budget, BUDGET_OTHER, c->action, action_bytes(c->ts));
  budget_free(c->budget, BUDGET_OTHER, c->enabled, set_bytes(c->ts));
  budget_free(c->budget, BUDGET_OTHER, c->moved, set_bytes(c->ts));
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}

/* ---- sets of processes, as bitmaps by component ---- */

/* Compares the movers of one event with a set. */
struct overlap {
  const uint64_t *set;
  uint32_t first; /* mover, or TS_NONE */
  bool is_several, has_member, has_other, has_exempt;
};

static void add_mover(void *set, const struct ts_mover *mover) {
  bits_set(set, mover->component);
}

static void compare_mover(void *overlap, const struct ts_mover *mover) {
  struct overlap *o = overlap;
  const uint32_t component = mover->component;
  o->first = o->first == TS_NONE ? component : o->first;
  o->is_several |= component != o->first;
  o->has_exempt |= mover->is_exempt;
  o->has_member |= bits_test(o->set, component);
  o->has_other |= !bits_test(o->set, component);
}

static struct overlap overlap_of(const struct fair_check *c, const uint8_t *state,
                                 uint32_t length, struct ts_event event, const uint64_t *set) {
  struct overlap o = {.set = set, .first = TS_NONE};
  movers_of_event(c->movers, state, length, event, compare_mover, &o);
  return o;
}

/* ---- records ---- */

static const struct ts_step *step_of(const struct fair_check *c, uint32_t action) {
  const struct ts_control *control = c->ts->shape->control;
  return &control->step[control->action_steps.item[control->action_steps.start[action]]];
}

static void complain(const struct fair_check *c, uint32_t chosen, uint32_t enabled) {
  if (c->fault->what == NULL)
    *c->fault = (struct commutation_fault){
        "may hide a weakly fair run: that step enables a process that waits at", chosen,
        enabled};
}

static void judge(const struct fair_check *c, uint32_t action) {
  if (c->action[action].woken_by != 0 && c->action[action].is_unstable)
    complain(c, c->action[action].woken_by - 1, action);
}

/* A timeout stands for all actions of its location. */
static void record_woken(struct fair_check *c, uint32_t chosen, uint32_t action) {
  const struct ts_step *step = step_of(c, action);
  const bool is_timeout = (step->flags & TS_STEP_TIMEOUT) != 0;
  const uint32_t end = is_timeout ? c->ts->shape->n_actions : action + 1;
  for (uint32_t a = is_timeout ? 0 : action; a < end; a++)
    if (step_of(c, a)->from == step->from) {
      c->action[a].woken_by = chosen + 1;
      judge(c, a);
    }
}

/* Records the processes that event i of the state, a chosen one, enables. */
static void find_woken(struct fair_check *c, uint32_t i) {
  const struct ts_edge *chosen = &c->before.batch.edge[i];
  for (uint32_t k = 0; k < c->after.batch.n; k++) {
    const struct ts_edge *e = &c->after.batch.edge[k];
    const struct overlap movers =
        overlap_of(c, list_row(&c->before, i), chosen->length, e->event, c->enabled);
    if (movers.has_other && !movers.is_several)
      record_woken(c, chosen->event.action, e->event.action);
    else if (movers.has_other)
      complain(c, chosen->event.action, e->event.action);
  }
}

/* Records the actions of other processes that event i of the state disables. */
static void find_unstable(struct fair_check *c, const uint8_t *state, uint32_t length,
                          uint32_t i) {
  memset(c->moved, 0, set_bytes(c->ts));
  movers_of_event(c->movers, state, length, c->before.batch.edge[i].event, add_mover, c->moved);
  c->stamp++;
  for (uint32_t k = 0; k < c->after.batch.n; k++)
    c->action[c->after.batch.edge[k].event.action].stamp = c->stamp;
  for (uint32_t k = 0; k < c->before.batch.n; k++) {
    const struct ts_edge *e = &c->before.batch.edge[k];
    const uint32_t a = e->event.action;
    if (c->action[a].stamp == c->stamp || c->action[a].is_unstable || e->kind != TS_FINE ||
        (step_of(c, a)->flags & TS_STEP_TIMEOUT))
      continue;
    const struct overlap movers = overlap_of(c, state, length, e->event, c->moved);
    c->action[a].is_unstable = movers.has_other && !movers.has_member;
    judge(c, a);
  }
}

bool fair_check_state(struct fair_check *c, const uint8_t *state, uint32_t length,
                      const uint64_t *set, struct commutation_fault *fault) {
  const struct ts_code *code = ts_code(c->ts);
  memset(c->enabled, 0, set_bytes(c->ts));
  c->fault = fault;
  if (!list_fill(&c->before, c->ts, code, state, length, NULL))
    return false;
  for (uint32_t i = 0; i < c->before.batch.n; i++)
    movers_of_event(c->movers, state, length, c->before.batch.edge[i].event, add_mover,
                    c->enabled);
  for (uint32_t i = 0; i < c->before.batch.n; i++) {
    const struct ts_edge *e = &c->before.batch.edge[i];
    if (e->kind != TS_FINE)
      continue;
    if (!list_fill(&c->after, c->ts, code, list_row(&c->before, i), e->length, NULL))
      return false;
    find_unstable(c, state, length, i);
    if (set == NULL || !bits_test(set, e->event.action))
      continue;
    if (overlap_of(c, state, length, e->event, c->enabled).has_exempt && fault->what == NULL)
      *fault = (struct commutation_fault){
          "may hide a weakly fair run: its process is exempt from fairness", e->event.action,
          TS_NONE};
    find_woken(c, i);
  }
  return true;
}
