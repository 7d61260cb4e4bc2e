/* join_check.c - compares the events of a state with and without the joining of paths through
 * atomic sequences (--check join). See join_check.h.
 *
 * Each path through an atomic sequence is an event. With --reduce join, paths that meet in the
 * same state continue as one, which should remove only duplicates.
 *
 * Each list must have every event of the other, with the same action, successor, fault and
 * movers. The exception is a failed assertion where a sequence never ends: only one is reported
 * there, so the other list just needs some fault of that action. Both must also execute the
 * same statements, and agree on whether a sequence never ends.
 *
 * The test is simple rather than fast.
 */
#include "ts/check/join_check.h"

#include "ts/check/checker.h"
#include "ts/forward.h"
#include "ts/list.h"
#include "ts/movers.h"

#include <stdio.h>
#include <string.h>

enum { LIST = 32, LENGTH = 640 };

struct side { /* the model with or without joining */
  const struct ts *ts;
  struct movers *movers;
  struct list list;
  uint8_t *marks; /* by statement: 1 if executed; then the same for sequences that never end */
};

struct join_check {
  struct forward forward;
  struct forward joining;
  struct side all, joined;
  struct budget *budget;
  struct list_poll poll;
  size_t n_marks; /* the number of `reached` marks, and of `endless` ones */
  struct join_check_report report;
  char complaint[LENGTH];
};

static int32_t joining_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                  struct ts_event *cursor, const uint64_t *skip,
                                  struct ts_batch *out) {
  const struct ts *inner = ((const struct forward *)forward_of(ts))->inner;
  out->joins = 1;
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

static bool fill(const struct join_check *c, struct side *s, const uint8_t *state,
                 uint32_t length) {
  memset(s->marks, 0, 2 * c->n_marks);
  s->list.batch.reached = s->marks;
  s->list.batch.endless = s->marks + c->n_marks;
  return list_fill(&s->list, s->ts, ts_code(s->ts), state, length, NULL);
}

static bool is_endless(const struct join_check *c, const struct side *s) {
  return memchr(s->marks + c->n_marks, 1, c->n_marks) != NULL;
}

static void add_mover(void *set, const struct ts_mover *mover) {
  *(uint64_t *)set |= UINT64_C(1) << mover->component % 64;
}

static uint64_t movers_in(const struct side *s, uint32_t i, const uint8_t *state,
                          uint32_t length) {
  uint64_t set = 0;
  movers_of_event(s->movers, state, length, s->list.batch.edge[i].event, add_mover, &set);
  return set;
}

/* True if `other` has a counterpart of event i of `own`. */
static bool has_event(const struct side *own, uint32_t i, const struct side *other,
                      bool endless, const uint8_t *state, uint32_t length) {
  const struct ts_edge *a = &own->list.batch.edge[i];
  const uint64_t movers = movers_in(own, i, state, length);
  for (uint32_t k = 0; k < other->list.batch.n; k++) {
    const struct ts_edge *b = &other->list.batch.edge[k];
    if (b->event.action != a->event.action)
      continue;
    if (endless && a->kind != TS_FINE && b->kind != TS_FINE)
      return true;
    if (a->kind == b->kind && (a->kind == TS_FINE || a->fault == b->fault) &&
        a->length == b->length &&
        memcmp(list_row(&own->list, i), list_row(&other->list, k), a->length) == 0 &&
        movers == movers_in(other, k, state, length))
      return true;
  }
  return false;
}

/* Complains if `other` lacks an event of `own`. */
static void compare(struct join_check *c, const struct side *own, const struct side *other,
                    const char *verb, const uint8_t *state, uint32_t length) {
  const bool endless = is_endless(c, own);
  for (uint32_t i = 0; i < own->list.batch.n && c->complaint[0] == '\0'; i++) {
    if (list_poll_stops(&c->poll, other->list.batch.n))
      return;
    if (!has_event(own, i, other, endless, state, length))
      snprintf(c->complaint, LENGTH, "joining paths %s an event of action %u", verb,
               own->list.batch.edge[i].event.action);
  }
}

static void check_state(struct join_check *c, const uint8_t *state, uint32_t length) {
  if (!fill(c, &c->all, state, length) || !fill(c, &c->joined, state, length)) {
    c->report.untested += c->poll.is_stopped ? 0 : 1;
    return;
  }
  c->report.events += c->all.list.batch.n;
  c->report.joined += c->joined.list.batch.n;
  if (memcmp(c->all.marks, c->joined.marks, c->n_marks) != 0)
    snprintf(c->complaint, LENGTH, "joining paths changes which statements are reached");
  else if (is_endless(c, &c->all) != is_endless(c, &c->joined))
    snprintf(c->complaint, LENGTH, "joining paths changes whether a sequence ends");
  compare(c, &c->all, &c->joined, "loses", state, length);
  compare(c, &c->joined, &c->all, "adds", state, length);
  if (c->complaint[0] != '\0')
    check_append_state(c->forward.inner->shape, state, c->complaint, LENGTH);
}

/* The model's successors(), preceded by the test in the first call for a state. */
static int32_t check_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  struct join_check *c = forward_of(ts);
  const struct ts *inner = c->forward.inner;
  if (cursor->action == 0 && cursor->choice == 0 && c->complaint[0] == '\0') {
    list_poll_begin(&c->poll, out);
    check_state(c, state, length);
  }
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

static bool open_side(struct join_check *c, struct side *s, const struct ts *ts) {
  s->ts = ts;
  s->movers = movers_open(ts, c->budget);
  s->marks = budget_alloc(c->budget, BUDGET_OTHER, 2 * c->n_marks);
  const bool fine = list_open(&s->list, ts->shape, LIST, c->budget);
  s->list.poll = &c->poll;
  return fine && s->movers != NULL && s->marks != NULL;
}

static void close_side(const struct join_check *c, struct side *s) {
  movers_close(s->movers);
  budget_free(c->budget, BUDGET_OTHER, s->marks, s->marks == NULL ? 0 : 2 * c->n_marks);
  list_free(&s->list);
}

struct ts *join_check_open(const struct ts *inner, struct budget *budget) {
  struct join_check *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  forward_open(&c->forward, inner);
  forward_open(&c->joining, inner);
  c->forward.ts.is_serial = true;
  c->forward.code.successors = check_successors;
  c->joining.code.successors = joining_successors;
  c->budget = budget;
  c->n_marks = ts_notes(inner->shape)->n_statements + (size_t)1;
  const bool fine = open_side(c, &c->all, inner);
  if (open_side(c, &c->joined, &c->joining.ts) && fine)
    return &c->forward.ts;
  join_check_close(&c->forward.ts);
  return NULL;
}

struct join_check_report join_check_report(const struct ts *ts) {
  const struct join_check *c = forward_of(ts);
  struct join_check_report report = c->report;
  report.complaint = c->complaint[0] == '\0' ? NULL : c->complaint;
  return report;
}

void join_check_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct join_check *c = forward_of(ts);
  close_side(c, &c->all);
  close_side(c, &c->joined);
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}
