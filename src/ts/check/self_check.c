/* self_check.c - the decorator of --self-check, and its tests of write sets, read sets and
 * predecessors. See self_check.h.
 *
 * As in LTSmin's dependency checker, the declared read and write sets are compared with what
 * the model does when it runs. Writes are tested directly: every difference between a state and
 * its successor must have been declared. Reads of compiled code cannot be observed, so states
 * are altered to detect them, and real_sets.c watches the model's stepper.
 *
 * The alterations are pseudo-random with a fixed seed, so a complaint is reproducible. One lock
 * protects everything, since speed does not matter here.
 */
#include "ts/check/self_check.h"

#include "ts/check/checker.h"
#include "ts/sets.h"

#include "base/bits.h"

#include <inttypes.h>
#include <string.h>

#define CHECK_LIST 32 /* initial capacity of the successor lists */
#define CHECK_SEED 1

static bool same_edge(const struct ts_edge *a, const struct ts_edge *b) {
  return check_compare(a->event, b->event) == 0 && a->kind == b->kind &&
         (a->kind == TS_FINE || a->fault == b->fault) &&
         (a->kind == TS_MODEL_ERROR || (a->length == b->length && a->changed == b->changed));
}

/* ---- predecessors ---- */

/* Tests a model's predecessor functions against its successors.
 *
 * For each successor of a state, all predecessors are listed. The state must be among them,
 * with the event that was fired. Each predecessor must lead to the successor by its event. The
 * length of the list must equal the model's counts, where those can be computed.
 */

/* Checks that predecessor i in check->other really leads to row `to` of check->original. */
static bool leads_to(struct check *check, uint32_t i, uint32_t to) {
  const struct ts_edge *back = &check->other.batch.edge[i];
  const struct ts_edge *edge = &check->original.batch.edge[to];
  struct ts_edge fired = {0};
  memset(check->row, 0, check->stride);
  if (ts_fire(check->inner, list_row(&check->other, i), back->length, back->event, &fired,
              check->row) &&
      fired.kind != TS_MODEL_ERROR && fired.length == edge->length &&
      memcmp(check->row, list_row(&check->original, to), edge->length) == 0)
    return true;
  return check_complain(check, &back->event,
                        "backward it comes from a state that does not "
                        "lead there");
}

/* Checks all predecessors of the state's successor number `to`, which check->other receives. If
 * the model cannot compute them, there is nothing to test. */
static bool check_list(struct check *check, const uint8_t *state, uint32_t length,
                       uint32_t to) {
  const struct ts_edge *edge = &check->original.batch.edge[to];
  const uint8_t *row = list_row(&check->original, to);
  struct ts_batch *batch = &check->other.batch;
  struct ts_event cursor = {0, 0};
  uint32_t found = 0, n = 0;
  for (int32_t more = TS_MORE; more == TS_MORE;) {
    batch->n = 0;
    more = check->inner_code->predecessors(check->inner, row, edge->length, &cursor, batch);
    if (more == TS_UNKNOWN)
      return true;
    for (uint32_t i = 0; i < batch->n; i++, n++) {
      const struct ts_edge *back = &batch->edge[i];
      found += check_compare(back->event, edge->event) == 0 && back->length == length &&
                       memcmp(list_row(&check->other, i), state, length) == 0
                   ? 1
                   : 0;
      if (!leads_to(check, i, to))
        return false;
    }
  }
  if (found != 1)
    return check_complain(check, &edge->event, "backward it is found %u times", found);
  uint64_t states = 0, events = 0;
  if (check->inner_code->n_sources != NULL &&
      check->inner_code->n_sources(check->inner, row, edge->length, 0, &states, &events) != 0 &&
      (events != n || states > events))
    return check_complain(check, &edge->event,
                          "after it %u events lead back, and %" PRIu64
                          " are found with what is multiplied",
                          n, events);
  const uint32_t counted = check->inner_code->n_predecessors(check->inner, row, edge->length);
  return n == counted || counted == TS_NONE ||
         check_complain(check, &edge->event, "after it %u events lead back, and %u are counted",
                        n, counted);
}

/* Undoing the event that led to successor `to` must give the state, unless undo() cannot
 * compute the result. */
static bool check_undo(struct check *check, const uint8_t *state, uint32_t length,
                       uint32_t to) {
  const struct ts_edge *edge = &check->original.batch.edge[to];
  const uint8_t *row = list_row(&check->original, to);
  memset(check->row, 0, check->stride);
  uint32_t before =
      check->inner_code->undo(check->inner, row, edge->length, edge->event, check->row);
  return before == TS_NONE || (before == length && memcmp(check->row, state, length) == 0) ||
         check_complain(check, &edge->event, "undone it leads to another state");
}

/* Tests that the state is a predecessor of each of its successors, if the model computes
 * predecessors. Otherwise like check_reads(). */
static bool check_backward(struct check *check, const uint8_t *state, uint32_t length) {
  for (uint32_t i = 0; i < check->original.batch.n && check->inner_code->undo != NULL; i++)
    if (check->original.batch.edge[i].kind != TS_MODEL_ERROR &&
        !check_undo(check, state, length, i))
      return false;
  for (uint32_t i = 0; i < check->original.batch.n && check->inner_code->predecessors != NULL;
       i++)
    if (check->original.batch.edge[i].kind != TS_MODEL_ERROR &&
        !check_list(check, state, length, i))
      return false;
  return true;
}

/* ---- read sets ---- */

/* Tests that actions read nothing outside their read sets.
 *
 * Reductions rely on these sets, so one that is too small could
 * give a wrong verdict.
 *
 * Reads cannot be observed from outside. So the state is altered outside an action's read set,
 * using values that occurred in other states, and the action must behave the same in both.
 * There are two kinds of alteration: one slot is changed and all actions are compared, or all
 * slots that one action does not read are taken from another state.
 *
 * The comparison has to allow for writes. A slot that the event changed in the original state
 * must get the same value in the altered one. Any other slot either keeps its altered value, or
 * gets its original one, because the event may have written the value that the slot already
 * had.
 */

#define CHECK_SLOTS 6 /* slots altered one by one at each expansion */
#define CHECK_MIXES 4 /* actions tested in a mixed state at each expansion */

static uint32_t pick(struct check *check, uint32_t n) {
  return (uint32_t)(bits_next_random(&check->random) % n);
}

/* Compares the effect of event i in the original state with that of event j in
 * check->altered. */
static bool check_effect(struct check *check, const uint8_t *state, uint32_t i, uint32_t j) {
  const struct ts_edge *edge = &check->original.batch.edge[i];
  const struct ts_edge *their = &check->other.batch.edge[j];
  char name[160];
  if (edge->kind != their->kind || (edge->kind != TS_FINE && edge->fault != their->fault))
    return check_complain(check, &edge->event,
                          "its fault depends on what is not in the read set");
  if (edge->kind == TS_MODEL_ERROR)
    return true;
  const uint8_t *row = list_row(&check->original, i), *other = list_row(&check->other, j);
  for (uint32_t s = 0; s < check->shape->n_slots; s++) {
    const struct ts_slot *slot = &check->shape->slot[s];
    if (check_same(other, row, slot) ||
        (check_same(row, state, slot) && check_same(other, check->altered, slot)) ||
        (!ts_slot_exists(check->shape, s, row) && !ts_slot_exists(check->shape, s, other)))
      continue;
    return check_complain(check, &edge->event,
                          "what it does to %s depends on what is not in the read set",
                          check_slot_name(check, s, name));
  }
  return true;
}

/* Complains about an event that is enabled in only one of the two states. */
static bool complain_enabled(struct check *check, struct ts_event event, uint32_t slot) {
  char name[160] = "what another state has there";
  if (slot != TS_NONE)
    check_slot_name(check, slot, name);
  return check_complain(check, &event,
                        "%s decides whether it is enabled, but is not in the read set", name);
}

/* Compares the successors of the original and the altered state: those by `action`, or if that
 * is TS_NONE, those by all actions that do not read `slot`. */
static bool compare_lists(struct check *check, const uint8_t *state, uint32_t action,
                          uint32_t slot) {
  const struct ts_batch *here = &check->original.batch, *there = &check->other.batch;
  uint32_t i = 0, j = 0;
  while (i < here->n || j < there->n) {
    int order = i == here->n    ? 1
                : j == there->n ? -1
                                : check_compare(here->edge[i].event, there->edge[j].event);
    struct ts_event event = order <= 0 ? here->edge[i].event : there->edge[j].event;
    if (event.action >= check->shape->n_actions)
      return check_complain(check, NULL, "an event names action %u, which there is not",
                            event.action);
    bool matters = action == TS_NONE
                       ? !sets_contain(check->shape, &check->shape->reads, event.action, slot)
                       : event.action == action;
    if (matters && order != 0)
      return complain_enabled(check, event, slot);
    if (matters && !check_effect(check, state, i, j))
      return false;
    i += order <= 0 ? 1 : 0;
    j += order >= 0 ? 1 : 0;
  }
  return true;
}

/* Gives the next slot in turn a different value from a sampled state, if there is one, and
 * compares all actions. */
static bool check_one_slot(struct check *check, const uint8_t *state, uint32_t length) {
  const struct ts_shape *shape = check->shape;
  uint32_t s = check->next_slot++ % shape->n_slots;
  const struct ts_slot *slot = &shape->slot[s];
  uint32_t first = pick(check, CHECK_SEEN);
  for (uint32_t k = 0; k < CHECK_SEEN; k++) {
    uint32_t which = (first + k) % CHECK_SEEN;
    const uint8_t *other = check->seen + which * check->stride;
    if (check->seen_length[which] < slot->offset + slot->bytes ||
        length < slot->offset + slot->bytes || check_same(other, state, slot) ||
        check->is_structural[s] || !ts_slot_exists(shape, s, state) ||
        !ts_slot_exists(shape, s, other))
      continue;
    memcpy(check->altered, state, check->stride);
    memcpy(check->altered + slot->offset, other + slot->offset, slot->bytes);
    return check_fill(check, &check->other, check->altered, length, NULL) &&
           compare_lists(check, state, TS_NONE, s);
  }
  return true;
}

/* True if the same variables exist in `state` and in sampled state number `which`. */
static bool same_structure(const struct check *check, const uint8_t *state, uint32_t which) {
  const uint8_t *other = check->seen + which * check->stride;
  for (uint32_t i = 0; i < check->shape->n_slots; i++)
    if (check->is_structural[i] && !check_same(state, other, &check->shape->slot[i]))
      return false;
  return true;
}

/* Tests one action in a sampled state into which its read set is copied from `state`. */
static bool check_mix(struct check *check, const uint8_t *state, uint32_t length,
                      uint32_t action) {
  const struct ts_shape *shape = check->shape;
  uint32_t which = pick(check, CHECK_SEEN);
  if (check->seen_length[which] != length || !same_structure(check, state, which))
    return true;
  memcpy(check->altered, check->seen + which * check->stride, check->stride);
  struct sets_walk walk;
  struct ts_range range;
  for (sets_begin(&walk, shape, &shape->reads, action); sets_next(&walk, &range);)
    for (uint32_t i = range.first; i < range.first + range.n; i++)
      memcpy(check->altered + shape->slot[i].offset, state + shape->slot[i].offset,
             shape->slot[i].bytes);
  memset(check->skip, 0xFF, BITS_WORDS(shape->n_actions) * sizeof *check->skip);
  bits_clear(check->skip, action);
  return check_fill(check, &check->other, check->altered, length, check->skip) &&
         compare_lists(check, state, action, TS_NONE);
}

/* Tests that actions behave the same when slots outside their read sets are altered. The
 * state's successors must be in check->original. False after a complaint, or if memory ran
 * out. The mixed states alternate between enabled and arbitrary actions, because the read
 * set of a disabled action may be too small as well. */
static bool check_reads(struct check *check, const uint8_t *state, uint32_t length) {
  const struct ts_batch *here = &check->original.batch;
  for (uint32_t i = 0; i < CHECK_SLOTS; i++)
    if (!check_one_slot(check, state, length))
      return false;
  for (uint32_t i = 0; i < CHECK_MIXES; i++) {
    uint32_t action = i % 2 == 0 && here->n > 0 ? here->edge[pick(check, here->n)].event.action
                                                : pick(check, check->shape->n_actions);
    if (!check_mix(check, state, length, action))
      return false;
  }
  return true;
}

/* Offers a state to the sample, in which every state seen so far is equally likely to be.
 * Reservoir sampling. */
static void check_sample(struct check *check, const uint8_t *state, uint32_t length) {
  uint32_t which = check->n_seen < CHECK_SEEN ? check->n_seen : pick(check, check->n_seen + 1);
  if (check->n_seen < UINT32_MAX - 1)
    check->n_seen++;
  if (which >= CHECK_SEEN)
    return;
  memcpy(check->seen + which * check->stride, state, check->stride);
  check->seen_length[which] = length;
}

/* ---- one state, one successor ---- */

/* True if the value fits into the slot's bits. */
static bool fits(const struct ts_slot *slot, int64_t value) {
  if (!slot->is_signed)
    return value >> slot->bits == 0;
  if (slot->bits == 0)
    return value == 0;
  int64_t half = INT64_C(1) << (slot->bits - 1);
  return value >= -half && value < half;
}

/* Checks the length, that unused bytes are zero, and that packing would truncate no value. */
static bool check_state(struct check *check, const struct ts_event *event, const uint8_t *row,
                        uint32_t length) {
  const struct ts_shape *shape = check->shape;
  char name[160];
  if (length > shape->max_bytes || (shape->fixed_length && length != shape->max_bytes))
    return check_complain(check, event, "the state has %u bytes", length);
  for (uint32_t i = 0; i < check->stride; i++)
    if (row[i] != 0 && (i >= length || !check->covered[i]))
      return check_complain(check, event, "byte %u belongs to nothing and is not zero", i);
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    if (!ts_slot_exists(shape, i, row))
      continue;
    int64_t value = ts_value(&shape->slot[i], row);
    if (!fits(&shape->slot[i], value))
      return check_complain(
          check, event, "%s has the value %lld, which its %u bits do not hold",
          check_slot_name(check, i, name), (long long)value, shape->slot[i].bits);
  }
  return true;
}

/* True if the slot lies within the 8-byte words that the shape lists as changed by an
 * action. */
static bool is_listed(const struct ts_rows *words, uint32_t action,
                      const struct ts_slot *slot) {
  bool all = true;
  for (uint32_t word = slot->offset / 8; word <= (slot->offset + slot->bytes - 1) / 8; word++) {
    bool one = false;
    for (uint32_t i = words->start[action]; i < words->start[action + 1]; i++)
      one = one || words->item[i] == word;
    all = all && one;
  }
  return all;
}

/* Each slot that changed must be in the write set, in a component marked as changed, and in a
 * listed word. */
static bool check_writes(struct check *check, const uint8_t *state, const struct ts_edge *edge,
                         const uint8_t *row) {
  const struct ts_shape *shape = check->shape;
  char name[160];
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_slot *slot = &shape->slot[i];
    if (check_same(state, row, slot) ||
        (!ts_slot_exists(shape, i, state) && !ts_slot_exists(shape, i, row)))
      continue;
    if (!sets_contain(shape, &shape->writes, edge->event.action, i))
      return check_complain(check, &edge->event, "%s changes, but is not in the write set",
                            check_slot_name(check, i, name));
    uint32_t component = shape->variable[slot->variable].component;
    if ((edge->changed >> MIN_OF(component, 63) & 1) == 0)
      return check_complain(check, &edge->event,
                            "%s changes, but component %u is not marked as changed",
                            check_slot_name(check, i, name), component);
    if (shape->words.start != NULL && !is_listed(&shape->words, edge->event.action, slot))
      return check_complain(check, &edge->event, "%s changes, but word %u is not listed",
                            check_slot_name(check, i, name), slot->offset / 8);
  }
  return true;
}

/* Checks successor i: that its edge is well formed, and its state and writes are as
 * declared. */
static bool check_successor(struct check *check, const uint8_t *state, uint32_t i) {
  const struct ts_shape *shape = check->shape;
  const struct ts_edge *edge = &check->original.batch.edge[i];
  if (edge->event.action >= shape->n_actions)
    return check_complain(check, NULL, "an event names action %u, which there is not",
                          edge->event.action);
  if (i > 0 && check_compare(edge[-1].event, edge->event) >= 0)
    return check_complain(check, &edge->event, "events do not ascend");
  if (edge->kind > TS_MODEL_ERROR)
    return check_complain(check, &edge->event, "unknown kind of fault %u", edge->kind);
  if (edge->kind != TS_FINE && edge->fault >= shape->n_faults)
    return check_complain(check, &edge->event, "fault %u, which there is not", edge->fault);
  if (edge->kind == TS_MODEL_ERROR)
    return true;
  const uint8_t *row = list_row(&check->original, i);
  return check_state(check, &edge->event, row, edge->length) &&
         check_writes(check, state, edge, row);
}

/* ---- consistency between calls ---- */

/* Fires event i alone through the cursor, and checks the row and the cursor afterwards. */
static bool check_single(struct check *check, const uint8_t *state, uint32_t length,
                         uint32_t i) {
  const struct ts_batch *all = &check->original.batch;
  const struct ts_edge *edge = &all->edge[i];
  struct ts_edge fired = {0};
  struct ts_batch one = {
      .edge = &fired, .rows = check->row, .stride = check->stride, .capacity = 1};
  struct ts_event cursor = edge->event;
  if (list_poll_stops(&check->poll, 1 + i)) /* the earlier events may be computed again */
    return false;
  int32_t more =
      check->inner_code->successors(check->inner, state, length, &cursor, NULL, &one);
  if (one.n != 1 || !same_edge(&fired, edge) ||
      (edge->kind != TS_MODEL_ERROR &&
       memcmp(check->row, list_row(&check->original, i), check->stride) != 0))
    return check_complain(check, &edge->event,
                          "fired alone, it is not the same as among the others");
  bool last = i + 1 == all->n;
  if (more ? check_compare(cursor, edge->event) <= 0 ||
                 (!last && check_compare(cursor, edge[1].event) > 0)
           : !last)
    return check_complain(check, &edge->event, "the cursor after it is wrong");
  return true;
}

/* Compares rows [from, out->n) of one call with the complete list. They must be the events from
 * `begin` on that are not skipped; `more` says that the call stopped at a full batch. */
static bool check_call(struct check *check, struct ts_event begin, const uint64_t *skip,
                       const struct ts_batch *out, uint32_t from, bool more) {
  const struct ts_batch *all = &check->original.batch;
  for (uint32_t i = 0; i < all->n; i++) {
    const struct ts_edge *edge = &all->edge[i];
    if (check_compare(edge->event, begin) < 0 ||
        (skip != NULL && bits_test(skip, edge->event.action)))
      continue;
    if (from == out->n)
      return more ||
             check_complain(check, &edge->event, "one call gives it, another one does not");
    const uint8_t *row = out->rows + from * out->stride;
    if (!same_edge(edge, &out->edge[from]) ||
        (edge->kind != TS_MODEL_ERROR &&
         memcmp(row, list_row(&check->original, i), check->stride) != 0))
      return check_complain(check, &edge->event, "two calls give different successors");
    from++;
  }
  if (from == out->n)
    return true;
  return check_complain(check, NULL,
                        "a call gives more events than another one, or skipped ones");
}

/* Checks a call that skips a random set of actions. */
static bool check_skip(struct check *check, const uint8_t *state, uint32_t length) {
  for (uint32_t i = 0; i < BITS_WORDS(check->shape->n_actions); i++)
    check->skip[i] = bits_next_random(&check->random);
  if (!check_fill(check, &check->other, state, length, check->skip))
    return false;
  return check_call(check, (struct ts_event){0, 0}, check->skip, &check->other.batch, 0, false);
}

/* ---- the decorated functions ---- */

/* Casts away const, since the decorator updates its private data. */
static struct check *check_of(const struct ts *ts) {
  return (struct check *)(uintptr_t)ts->self;
}

/* The tests that run once for each expansion, on the successors in check->original. */
static bool check_expansion(struct check *check, const uint8_t *state, uint32_t length) {
  const struct ts_shape *shape = check->shape;
  uint32_t n = check->original.batch.n;
  if (shape->max_events != TS_NONE && n > shape->max_events)
    return check_complain(check, NULL, "%u events in one state, but %u are said to be the most",
                          n, shape->max_events);
  for (uint32_t i = 0; i < n; i++)
    if (!check_successor(check, state, i))
      return false;
  for (uint32_t i = 0; i < n; i++)
    if (!check_single(check, state, length, i))
      return false;
  /* A product has predecessors and narrow read sets only for a goal. They are the system's,
   * whose own search tests them, and do not hold in states where the goal raises an error. */
  const bool is_system = shape->product_of == NULL;
  if (is_system && !check_backward(check, state, length))
    return false;
  if (shape->n_actions == 0 || shape->n_slots == 0)
    return true;
  if (!check_skip(check, state, length) || (is_system && !check_reads(check, state, length)) ||
      !check_real_sets(check, state, length))
    return false;
  check_sample(check, state, length);
  return true;
}

/* Calls the model, and compares its answer with the complete list of successors, unless it was
 * stopped (status 2). The other tests run only in the first call for a state, with cursor {0,
 * 0}. */
static int32_t check_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  struct check *check = check_of(ts);
  struct ts_event begin = *cursor;
  uint32_t from = out->n;
  const struct ts_code *code = ts_code(check->inner);
  int32_t more = code->successors(check->inner, state, length, cursor, skip, out);
  if (out->joins) /* join_check.c asks for other events on purpose */
    return more;
  pthread_mutex_lock(&check->mutex);
  check->inner_code = code;
  list_poll_begin(&check->poll, out);
  check->original.poll = &check->poll;
  check->other.poll = &check->poll;
  if (more != TS_STOPPED && check->complaint[0] == '\0' &&
      check_state(check, NULL, state, length) &&
      check_fill(check, &check->original, state, length, NULL) &&
      check_call(check, begin, skip, out, from, more != TS_DONE) && begin.action == 0 &&
      begin.choice == 0)
    check_expansion(check, state, length);
  pthread_mutex_unlock(&check->mutex);
  return more;
}

static uint32_t check_initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  struct check *check = check_of(ts);
  uint32_t length = ts_code(check->inner)->initial(check->inner, which, row);
  pthread_mutex_lock(&check->mutex);
  check_state(check, NULL, row, length);
  pthread_mutex_unlock(&check->mutex);
  return length;
}

/* Finds the first violated property, twice, since the answer must not vary. */
static uint32_t check_violated(const struct ts *ts, const uint8_t *state, uint32_t length,
                               uint32_t from, uint32_t *fault) {
  struct check *check = check_of(ts);
  const struct ts_code *code = ts_code(check->inner);
  uint32_t first = code->violated(check->inner, state, length, from, fault);
  uint32_t second_fault = TS_NONE;
  uint32_t second = code->violated(check->inner, state, length, from, &second_fault);
  pthread_mutex_lock(&check->mutex);
  if (first != second || *fault != second_fault)
    check_complain(check, NULL, "two calls find different properties violated");
  if (first > check->shape->n_properties || first < from)
    check_complain(check, NULL, "property %u is said to be violated, which there is not",
                   first);
  pthread_mutex_unlock(&check->mutex);
  return first;
}

/* This and the following functions only forward to the model. */
static uint32_t check_steps(const struct ts *ts, const uint8_t *state, uint32_t length,
                            struct ts_event event, uint32_t *action, uint32_t capacity) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->steps(check->inner, state, length, event, action, capacity);
}

static int32_t check_measure(const struct ts *ts, const uint8_t *state, uint32_t length,
                             uint32_t which) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->measure(check->inner, state, length, which);
}

static uint64_t check_letter(const struct ts *ts, const uint8_t *state, uint32_t length,
                             uint32_t first, uint32_t n, uint32_t *fault) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->letter(check->inner, state, length, first, n, fault);
}

static int32_t check_allows(const struct ts *ts, const uint8_t *before, const uint8_t *after,
                            uint32_t atom, uint32_t *fault) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->allows(check->inner, before, after, atom, fault);
}

static uint32_t check_change(const struct ts *ts, uint8_t *state, uint32_t length,
                             uint32_t which) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->change(check->inner, state, length, which);
}

static uint64_t check_marks(const struct ts *ts, const uint8_t *state, uint32_t length,
                            struct ts_event event) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->marks(check->inner, state, length, event);
}

static int32_t check_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                  struct ts_event *cursor, struct ts_batch *out) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->predecessors(check->inner, state, length, cursor, out);
}

static int32_t check_all_predecessors(const struct ts *ts, const uint8_t *state,
                                      uint32_t length, struct ts_event *cursor,
                                      struct ts_batch *out) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->all_predecessors(check->inner, state, length, cursor, out);
}

static uint32_t check_n_predecessors(const struct ts *ts, const uint8_t *state,
                                     uint32_t length) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->n_predecessors(check->inner, state, length);
}

static int32_t check_n_sources(const struct ts *ts, const uint8_t *state, uint32_t length,
                               int32_t all, uint64_t *states, uint64_t *events) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->n_sources(check->inner, state, length, all, states, events);
}

static int32_t check_ends(const struct ts *ts, const uint8_t *state, uint32_t length) {
  struct check *check = check_of(ts);
  return ts_code(check->inner)->ends(check->inner, state, length);
}

/* ---- opening ---- */

static size_t skip_bytes(const struct ts_shape *shape) {
  return BITS_WORDS(shape->n_actions) * sizeof(uint64_t);
}

static bool allocate_buffers(struct check *check) {
  const struct ts_shape *shape = check->shape;
  struct budget *budget = check->budget;
  check->altered = budget_alloc(budget, BUDGET_OTHER, check->stride);
  check->row = budget_alloc(budget, BUDGET_OTHER, check->stride);
  check->covered = budget_alloc(budget, BUDGET_OTHER, check->stride);
  check->is_structural = budget_alloc(budget, BUDGET_OTHER, shape->n_slots + (size_t)1);
  check->seen = budget_alloc(budget, BUDGET_OTHER, CHECK_SEEN * check->stride);
  check->skip = budget_alloc(budget, BUDGET_OTHER, skip_bytes(shape));
  return check->altered != NULL && check->row != NULL && check->covered != NULL &&
         check->is_structural != NULL && check->seen != NULL && check->skip != NULL &&
         list_open(&check->original, shape, CHECK_LIST, budget) &&
         list_open(&check->other, shape, CHECK_LIST, budget) && check_real_sets_open(check);
}

struct ts *ts_check_open(const struct ts *inner, struct budget *budget) {
  struct check *check = budget_alloc(budget, BUDGET_OTHER, sizeof *check);
  if (check == NULL)
    return NULL;
  const struct ts_shape *shape = inner->shape;
  check->inner = inner;
  check->shape = shape;
  check->budget = budget;
  check->stride = ts_stride(shape);
  check->random = CHECK_SEED;
  pthread_mutex_init(&check->mutex, NULL);
  check->code =
      (struct ts_code){.abi = TS_ABI,
                       .initial = check_initial,
                       .successors = check_successors,
                       .violated = check_violated,
                       .steps = ts_code(inner)->steps == NULL ? NULL : check_steps,
                       .ends = ts_code(inner)->ends == NULL ? NULL : check_ends,
                       .measure = ts_code(inner)->measure == NULL ? NULL : check_measure,
                       .letter = ts_code(inner)->letter == NULL ? NULL : check_letter,
                       .allows = ts_code(inner)->allows == NULL ? NULL : check_allows,
                       .change = ts_code(inner)->change == NULL ? NULL : check_change,
                       .marks = ts_code(inner)->marks == NULL ? NULL : check_marks};
  if (ts_code(inner)->n_sources != NULL)
    check->code.n_sources = check_n_sources;
  if (ts_code(inner)->predecessors != NULL) {
    check->code.predecessors = check_predecessors;
    check->code.n_predecessors = check_n_predecessors;
    check->code.all_predecessors = check_all_predecessors;
  }
  check->ts.shape = shape;
  check->ts.self = check;
  check->ts.stateful = inner->stateful;
  check->ts.memory = inner->memory;
  check->ts.is_serial = true;
  atomic_init(&check->ts.code, &check->code);
  if (!allocate_buffers(check)) {
    ts_check_close(&check->ts);
    return NULL;
  }
  for (uint32_t i = 0; i < shape->n_slots; i++)
    memset(check->covered + shape->slot[i].offset, 1, shape->slot[i].bytes);
  for (uint32_t i = 0; i < shape->n_variables; i++)
    if (shape->variable[i].exists_max != 0)
      check->is_structural[shape->variable[i].exists_slot] = 1;
  return &check->ts;
}

const char *ts_check_complaint(const struct ts *ts) {
  const struct check *check = check_of(ts);
  return check->complaint[0] != '\0' ? check->complaint : NULL;
}

uint64_t ts_check_untested(const struct ts *ts) {
  return check_of(ts)->untested;
}

void ts_check_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct check *check = check_of(ts);
  struct budget *budget = check->budget;
  check_real_sets_close(check);
  list_free(&check->original);
  list_free(&check->other);
  budget_free(budget, BUDGET_OTHER, check->altered, check->stride);
  budget_free(budget, BUDGET_OTHER, check->row, check->stride);
  budget_free(budget, BUDGET_OTHER, check->covered, check->stride);
  budget_free(budget, BUDGET_OTHER, check->is_structural, check->shape->n_slots + (size_t)1);
  budget_free(budget, BUDGET_OTHER, check->seen, CHECK_SEEN * check->stride);
  budget_free(budget, BUDGET_OTHER, check->skip, skip_bytes(check->shape));
  pthread_mutex_destroy(&check->mutex);
  budget_free(budget, BUDGET_OTHER, check, sizeof *check);
}
