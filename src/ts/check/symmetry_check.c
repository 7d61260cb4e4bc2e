/* symmetry_check.c - tests that renaming a state and firing its events commute. See
 * symmetry_check.h.
 *
 * Renaming a state before or after taking its events must give the same set of states, and the
 * same kinds of fault. Both states must also agree on the properties, on being a valid
 * end, and on the claim's moves. Under a claim with cycles, corresponding events must take and
 * enable corresponding goals of fairness.
 *
 * A search expands only representatives, but reaches them through other renamings of a state.
 * So the renamings are tested on the expanded state, and then along a random product of them.
 */
#include "ts/check/symmetry_check.h"

#include "base/bits.h"
#include "ts/check/checker.h"
#include "ts/fairness.h"
#include "ts/forward.h"
#include "ts/list.h"
#include "ts/product/claim_steps.h"
#include "ts/product/invariant.h"
#include "ts/symmetry_goals.h"

#include <stdio.h>
#include <string.h>

enum { LIST = 4, LENGTH = 900 };

struct symmetry_check {
  struct forward forward;
  const struct ts_group *group;
  const struct claim *claim;
  struct budget *budget;
  struct list own, renamed; /* the successors of s and of g(s) */
  struct list states;       /* rows for s, g(s) and a successor */
  struct list_poll poll;
  struct movers *movers; /* NULL unless the renamings are to respect fairness */
  uint64_t random;
  struct symmetry_check_report report;
  char complaint[LENGTH];
};

/* The events of a state, and the images of its parts; NULL for the state that was renamed to.
 */
struct side {
  const struct list *events;
  const uint8_t *state;
  uint32_t length;
  const uint32_t *image;
};

static uint64_t goals_of(const struct symmetry_check *c, struct side s, uint32_t i) {
  const struct symmetry_event event = {c->movers, c->forward.inner->shape, s.state, s.length,
                                       s.events->batch.edge[i].event};
  return symmetry_hash_goals(c->group, event, s.image);
}

/* True if each event of one side has a counterpart in the other. */
static bool is_included(struct symmetry_check *c, struct side one, struct side other,
                        bool compares_goals) {
  const struct list *a = one.events, *b = other.events;
  for (uint32_t i = 0; i < a->batch.n && !list_poll_stops(&c->poll, b->batch.n); i++) {
    const struct ts_edge *x = &a->batch.edge[i];
    bool is_found = false;
    for (uint32_t k = 0; k < b->batch.n && !is_found; k++) {
      const struct ts_edge *y = &b->batch.edge[k];
      is_found =
          x->kind == y->kind &&
          (x->kind == TS_MODEL_ERROR ||
           (x->length == y->length && memcmp(list_row(a, i), list_row(b, k), x->length) == 0));
      is_found = is_found && (!compares_goals || x->kind == TS_MODEL_ERROR ||
                              goals_of(c, one, i) == goals_of(c, other, k));
    }
    if (!is_found)
      return false;
  }
  return true;
}

static uint32_t count_violated(const struct ts *ts, const uint8_t *state, uint32_t length) {
  uint32_t count = 0, fault = TS_NONE;
  for (uint32_t i = 0; i < ts->shape->n_properties; i++) {
    i = ts_code(ts)->violated(ts, state, length, i, &fault);
    count += i < ts->shape->n_properties ? 1 : 0;
  }
  return count;
}

/* True if the formulas that the group of safety exchanges all hold in the state. */
static bool keeps_exchanged(const struct ts *ts, const uint8_t *state, uint32_t length) {
  const bool *is_exchanged = ts->shape->symmetry->is_exchanged;
  for (uint32_t i = 0; is_exchanged != NULL && i < ts->shape->n_claims; i++)
    if (is_exchanged[i] && invariant_wait(ts, &ts->shape->claim[i], state, length) == TS_NONE)
      return false;
  return true;
}

/* A state of a claim, and what it reads in a state of the model. */
struct reader {
  const struct claim *claim, *reading; /* the latter as from claim_reading_at() */
  uint32_t at, fault;
  uint64_t letter;
  const uint32_t *image; /* NULL, or the renaming of the states, as parts from `first` on */
  uint32_t first;
};

static uint32_t state_after(const struct reader *r, uint32_t state) {
  return r->image == NULL ? state : r->image[r->first + state] - r->first;
}

static void move_reader(const struct symmetry_check *c, struct reader *r, uint32_t at,
                        const uint8_t *state, uint32_t length) {
  const struct claim *reading = claim_reading_at(r->claim, at);
  if (reading != r->reading)
    r->letter = claim_letter(c->forward.inner, reading, state, length, &r->fault);
  r->reading = reading;
  r->at = at;
}

/* True if b can do whatever a can, where the targets of both are replaced by their images. */
static bool has_moves(const struct reader *a, const struct reader *b) {
  const struct claim *own = a->claim, *other = b->claim;
  for (uint32_t i = own->first[a->at]; i < own->first[a->at + 1]; i++) {
    const struct claim_edge *x = &own->edge[i];
    bool is_found = !product_edge_enabled(x, a->letter);
    for (uint32_t k = other->first[b->at]; k < other->first[b->at + 1] && !is_found; k++) {
      const struct claim_edge *y = &other->edge[k];
      is_found = state_after(b, y->to) == state_after(a, x->to) && y->marks == x->marks &&
                 y->fault == x->fault && y->change == x->change &&
                 (own->is_error == NULL || other->is_error[y->to] == own->is_error[x->to]) &&
                 product_edge_enabled(y, b->letter);
    }
    if (!is_found)
      return false;
  }
  return true;
}

/* True if each state of a does in the first of c->states what its image does in the second. */
static bool has_same_moves(const struct symmetry_check *c, struct reader a, struct reader b,
                           uint32_t length) {
  const struct ts_batch *rows = &c->states.batch;
  for (uint32_t q = 0; q < a.claim->n_states; q++) {
    move_reader(c, &a, q, rows->rows, length);
    move_reader(c, &b, state_after(&a, q), rows->rows + rows->stride, length);
    if ((a.fault != TS_NONE) != (b.fault != TS_NONE) ||
        (a.fault == TS_NONE && !(has_moves(&a, &b) && has_moves(&b, &a))))
      return false;
  }
  return true;
}

/* Tests the claim and its pairs like that. */
static bool keeps_claim(const struct symmetry_check *c, const struct ts_renaming *r,
                        uint32_t length) {
  const struct ts_parts *parts = &c->group->parts;
  const struct claim *claim = c->claim;
  if (claim == NULL)
    return true;
  for (uint32_t i = 0; i < claim->n_pairs; i++) {
    const uint32_t k =
        parts->move_pair ? r->part[parts->first_pair + i] - parts->first_pair : i;
    const struct reader own = {.claim = &claim->premise[i]},
                        image = {.claim = &claim->premise[k]};
    if (!has_same_moves(c, own, image, length))
      return false;
  }
  const uint32_t first = symmetry_first_state(c->group, claim);
  const struct reader own = {
      .claim = claim, .image = first == TS_NONE ? NULL : r->part, .first = first};
  return has_same_moves(c, own, (struct reader){.claim = claim}, length);
}

/* True if no weak condition is mapped to a strong one. */
static bool keeps_strength(const struct symmetry_check *c, const struct ts_renaming *r) {
  const struct ts_fairness *stated = c->forward.inner->shape->fairness;
  const uint32_t first = c->group->parts.first_condition;
  for (uint32_t i = first; i < c->group->parts.first_pair; i++)
    if (stated->condition[i - first].is_strong !=
        stated->condition[r->part[i] - first].is_strong)
      return false;
  return true;
}

/* True if the renaming keeps the value of a property of steps on each event in c->own. */
static bool keeps_steps(struct symmetry_check *c, const struct claim *claim,
                        const struct ts_renaming *r, uint32_t length) {
  const struct ts *ts = c->forward.inner;
  const struct ts_batch *own = &c->own.batch;
  uint8_t *state = c->states.batch.rows, *image = state + own->stride;
  uint8_t *next = image + own->stride;
  for (uint32_t i = 0; claim->is_of_steps && i < own->n; i++) {
    uint32_t fault;
    if (own->edge[i].kind == TS_MODEL_ERROR || own->edge[i].length < length)
      continue;
    memcpy(next, list_row(&c->own, i), own->stride);
    const bool holds = ts_code(ts)->allows(ts, state, next, claim->first_atom, &fault);
    symmetry_rename(r, next, own->edge[i].length);
    if (holds != (ts_code(ts)->allows(ts, image, next, claim->first_atom, &fault) != 0))
      return false;
  }
  return true;
}

/* Tests the search's own claim, and those that may ride on it since they have its group. */
static bool keeps_all_steps(struct symmetry_check *c, const struct ts_renaming *r,
                            uint32_t length) {
  const struct ts_shape *shape = c->forward.inner->shape;
  for (uint32_t i = 0; i < shape->n_claims; i++) {
    const struct ts_group *own = shape->symmetry->group[i];
    if ((own == c->group || own->without_data == c->group) &&
        !keeps_steps(c, &shape->claim[i], r, length))
      return false;
  }
  return true;
}

/* The youngest of the joined processes is another one in the renamed state, so only the length
 * that its removal leaves is compared. */
static void forget_removals(struct ts_batch *b, uint32_t length) {
  for (uint32_t i = 0; i < b->n; i++)
    if (b->edge[i].kind != TS_MODEL_ERROR && b->edge[i].length < length)
      memset(b->rows + i * b->stride, 0, b->stride);
}

/* What the renaming fails to preserve, or NULL. The lists hold the successors. */
static const char *difference(struct symmetry_check *c, const struct ts_renaming *r,
                              const uint8_t *state, const uint8_t *image, uint32_t length) {
  const struct ts *ts = c->forward.inner;
  struct ts_batch *own = &c->own.batch;
  const struct ts_symmetry *s = ts->shape->symmetry;
  const bool is_joining = s->joined != TS_NONE;
  if (!keeps_all_steps(c, r, length))
    return "a property of steps";
  for (uint32_t i = 0; i < own->n; i++) {
    uint8_t *row = own->rows + i * own->stride;
    if (own->edge[i].kind == TS_MODEL_ERROR || (is_joining && own->edge[i].length < length))
      continue;
    if (!symmetry_applies(c->group, row))
      return "the set of states to which it applies";
    symmetry_rename(r, row, own->edge[i].length);
  }
  if (is_joining) {
    forget_removals(own, length);
    forget_removals(&c->renamed.batch, length);
  }
  const struct side a = {&c->own, state, length, r->part},
                    b = {&c->renamed, image, length, NULL};
  const bool compares_goals = c->movers != NULL;
  if (!is_included(c, a, b, compares_goals) || !is_included(c, b, a, compares_goals))
    return is_included(c, a, b, false) && is_included(c, b, a, false)
               ? "the conditions of fairness"
               : "the successors";
  if (!keeps_strength(c, r))
    return "the conditions of fairness";
  if (count_violated(ts, state, length) != count_violated(ts, image, length) ||
      (c->claim == NULL &&
       keeps_exchanged(ts, state, length) != keeps_exchanged(ts, image, length)))
    return "the properties";
  if (own->n == 0 && ts_is_valid_end(ts, state, length) != ts_is_valid_end(ts, image, length))
    return "a valid end";
  return keeps_claim(c, r, length) ? NULL : "the moves of the claim";
}

/* Tests renaming k of a class on the first row of c->states, and leaves the image in the
 * second. */
static void test(struct symmetry_check *c, const struct ts_class *class, uint32_t k,
                 uint32_t length) {
  const struct ts *ts = c->forward.inner;
  uint8_t *state = c->states.batch.rows, *image = state + c->states.batch.stride;
  memcpy(image, state, c->states.batch.stride);
  symmetry_rename(&class->renaming[k], image, length);
  if (c->complaint[0] != '\0')
    return;
  if (!list_fill(&c->own, ts, ts_code(ts), state, length, NULL) ||
      !list_fill(&c->renamed, ts, ts_code(ts), image, length, NULL)) {
    c->report.untested += c->poll.is_stopped ? 0 : 1;
    return;
  }
  const char *what = difference(c, &class->renaming[k], state, image, length);
  c->report.tested++;
  if (what == NULL)
    return;
  snprintf(c->complaint, LENGTH, "renaming %s to %s does not preserve %s",
           c->group->name[class->first + (class->is_ring ? 0 : k)],
           c->group->name[class->first + k + 1], what);
  check_append_state(ts->shape, state, c->complaint, LENGTH);
}

void symmetry_check_test(struct ts *ts, const uint8_t *state, uint32_t length,
                         const struct ts_batch *batch) {
  struct symmetry_check *c = forward_of(ts);
  const struct ts_group *g = c->group;
  struct ts_batch *rows = &c->states.batch;
  if (c->complaint[0] != '\0' || !symmetry_applies(g, state))
    return;
  list_poll_begin(&c->poll, batch);
  ts_copy(c->forward.inner->shape, rows->rows, state, length);
  for (const struct ts_class *class = g->class; class < g->class + g->n_classes; class++)
    for (uint32_t k = 0; k + 1 < class->n; k++)
      test(c, class, k, length);
  for (const struct ts_class *class = g->class; class < g->class + g->n_classes; class++)
    for (uint32_t i = 0; class->n > 1 && i < (class->is_ring ? 2 : class->n); i++) {
      test(c, class, (uint32_t)(bits_next_random(&c->random) % (class->n - 1)), length);
      memcpy(rows->rows, rows->rows + rows->stride, rows->stride);
    }
}

/* The model's successors(), preceded by the test in the first call for a state. */
static int32_t check_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  struct symmetry_check *c = forward_of(ts);
  const struct ts *inner = c->forward.inner;
  if (cursor->action == 0 && cursor->choice == 0)
    symmetry_check_test(&c->forward.ts, state, length, out);
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

struct ts *symmetry_check_open(const struct ts *inner, const struct ts_group *group,
                               const struct claim *claim, struct budget *budget) {
  struct symmetry_check *c = budget_alloc(budget, BUDGET_OTHER, sizeof *c);
  if (c == NULL)
    return NULL;
  forward_open(&c->forward, inner);
  c->forward.ts.is_serial = true;
  c->forward.code.successors = check_successors;
  c->group = group;
  c->claim = claim;
  c->budget = budget;
  bool fine = list_open(&c->own, inner->shape, LIST, budget);
  fine &= list_open(&c->renamed, inner->shape, LIST, budget);
  fine &= list_open(&c->states, inner->shape, 3, budget);
  if (claim != NULL && group->parts.respect_fairness)
    fine &= (c->movers = movers_open(inner, budget)) != NULL;
  c->own.poll = &c->poll;
  c->renamed.poll = &c->poll;
  if (fine)
    return &c->forward.ts;
  symmetry_check_close(&c->forward.ts);
  return NULL;
}

struct symmetry_check_report symmetry_check_report(const struct ts *ts) {
  const struct symmetry_check *c = forward_of(ts);
  struct symmetry_check_report report = c->report;
  report.complaint = c->complaint[0] == '\0' ? NULL : c->complaint;
  return report;
}

void symmetry_check_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct symmetry_check *c = forward_of(ts);
  movers_close(c->movers);
  list_free(&c->own);
  list_free(&c->renamed);
  list_free(&c->states);
  budget_free(c->budget, BUDGET_OTHER, c, sizeof *c);
}
