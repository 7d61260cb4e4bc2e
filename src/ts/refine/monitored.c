/* monitored.c - lets a monitor read the ends of steps and the shown values. See monitored.h. */
#include "ts/refine/monitored.h"

#include "ts/forward.h"

#include <assert.h>
#include <string.h>

/* Both numbers of the monitor have this value in an initial state that it has rejected. */
enum { REJECTED = -1 };

struct monitored {
  struct forward forward;
  struct ts_shape shape;
  struct ts_notes notes;
  uint32_t offset;  /* of the monitor's state */
  uint64_t changed; /* the bit of its component */
  uint32_t n_values;
  uint32_t rejection; /* the fault */
};

static int32_t *state_in(const struct monitored *m, uint8_t *row) {
  return (int32_t *)(void *)(row + m->offset);
}

static bool is_rejected(const struct monitored *m, const uint8_t *state) {
  int32_t first;
  memcpy(&first, state + m->offset, sizeof first);
  return first == REJECTED;
}

void monitored_values(const struct ts *ts, const uint8_t *state, uint32_t length, uint32_t n,
                      int32_t *value) {
  const struct ts_code *code = ts_code(ts);
  for (uint32_t i = 0; i < n; i++)
    value[i] = code->measure(ts, state, length, ts->shape->n_measures - n + i);
}

/* A measure that raises a model error is 0. The search reports that error, since an invariant
 * evaluates the same expressions, and so such values are not rejected. */
static bool accepts_values(const struct monitored *m, uint8_t *row, uint32_t length,
                           const int32_t *value) {
  const struct ts *inner = m->forward.inner;
  uint32_t fault = TS_NONE;
  if (inner->monitor->read(inner->monitor->context, state_in(m, row), MONITORED_VALUES, value,
                           m->n_values, 0))
    return true;
  ts_code(inner)->violated(inner, row, length, 0, &fault);
  return fault != TS_NONE;
}

/* `before` has the values in the source of the event. */
static bool accepts(const struct monitored *m, struct ts_edge *edge, uint8_t *row,
                    const int32_t *before) {
  const struct ts *inner = m->forward.inner;
  int32_t value[MONITORED_MAX_VALUES];
  if (state_in(m, row)[1] != 0 &&
      !inner->monitor->read(inner->monitor->context, state_in(m, row), MONITORED_END_OF_STEP,
                            NULL, 0, 0))
    return false;
  monitored_values(inner, row, edge->length, m->n_values, value);
  if (m->n_values == 0 || memcmp(value, before, m->n_values * sizeof *value) == 0)
    return true;
  edge->changed |= m->changed;
  return accepts_values(m, row, edge->length, value);
}

/* A rejected event keeps its row, from which a report reads the values. */
static int32_t observing_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                    struct ts_event *cursor, const uint64_t *skip,
                                    struct ts_batch *out) {
  const struct monitored *m = forward_of(ts);
  const struct ts *inner = m->forward.inner;
  const uint32_t from = out->n;
  int32_t before[MONITORED_MAX_VALUES];
  if (is_rejected(m, state))
    return TS_DONE;
  const int32_t status = ts_code(inner)->successors(inner, state, length, cursor, skip, out);
  if (status == TS_STOPPED || out->n == from)
    return status;
  monitored_values(inner, state, length, m->n_values, before);
  for (uint32_t i = from; i < out->n; i++) {
    struct ts_edge *edge = &out->edge[i];
    if (edge->kind != TS_MODEL_ERROR &&
        !accepts(m, edge, out->rows + i * out->stride, before)) {
      edge->kind = TS_MODEL_ERROR;
      edge->fault = m->rejection;
    }
  }
  return status;
}

static int32_t plain_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event *cursor, const uint64_t *skip,
                                struct ts_batch *out) {
  const struct ts *inner = ((const struct forward *)forward_of(ts))->inner;
  return ts_code(inner)->successors(inner, state, length, cursor, skip, out);
}

static uint32_t initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  const struct monitored *m = forward_of(ts);
  const struct ts *inner = m->forward.inner;
  const uint32_t length = ts_code(inner)->initial(inner, which, row);
  int32_t value[MONITORED_MAX_VALUES];
  monitored_values(inner, row, length, m->n_values, value);
  if (m->n_values > 0 && !accepts_values(m, row, length, value))
    state_in(m, row)[0] = state_in(m, row)[1] = REJECTED;
  return length;
}

uint32_t monitored_rejected_starts(const struct ts *ts, uint8_t *row) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < ts->shape->n_initial; i++) {
    initial(ts, i, memset(row, 0, ts_stride(ts->shape)));
    n += is_rejected(forward_of(ts), row);
  }
  return n;
}

/* ---- the shape ---- */

static void name_rejections(struct monitored *m, const char *message, struct arena *arena) {
  struct ts_shape *shape = &m->shape;
  struct ts_fault *fault = ARENA_ARRAY(arena, shape->n_faults + 1, struct ts_fault);
  struct ts_property *property = ARENA_ARRAY(arena, shape->n_properties, struct ts_property);
  for (uint32_t i = 0; i < shape->n_faults; i++)
    fault[i] = shape->fault[i];
  m->rejection = shape->n_faults++;
  fault[m->rejection].is_rejection = true;
  for (uint32_t i = 0; i < shape->n_faults; i++)
    if (fault[i].is_rejection) {
      fault[i].message = message;
      fault[i].key = "a rejected observation";
    }
  for (uint32_t i = 0; i < shape->n_properties; i++)
    property[i] = (struct ts_property){.kind = TS_PROPERTY_OBSERVED, .text = message};
  shape->fault = fault;
  shape->property = property;
}

/* The sets with the monitor's two slots added to each. */
static struct ts_rows with_monitor(struct ts_rows sets, uint32_t n, uint32_t first_slot,
                                   struct arena *arena) {
  uint32_t *start = ARENA_ARRAY(arena, n + 1, uint32_t);
  uint32_t *item = ARENA_ARRAY(arena, sets.start[n] + 2 * (size_t)n, uint32_t), at = 0;
  for (uint32_t a = 0; a < n; a++) {
    uint32_t i = sets.start[a];
    while (i < sets.start[a + 1] && sets.item[i] < first_slot)
      item[at++] = sets.item[i++];
    item[at++] = first_slot;
    item[at++] = first_slot + 1;
    for (; i < sets.start[a + 1]; i++)
      if (sets.item[i] != first_slot && sets.item[i] != first_slot + 1)
        item[at++] = sets.item[i];
    start[a + 1] = at;
  }
  return (struct ts_rows){start, item};
}

/* Adds a group of all slots, and makes it the read set of each action. */
static void read_everything(struct ts_shape *shape, struct arena *arena) {
  const uint32_t n = shape->n_groups, n_ranges = n == 0 ? 0 : shape->group_start[n];
  uint32_t *group_start = ARENA_ARRAY(arena, n + 2, uint32_t);
  struct ts_range *group = ARENA_ARRAY(arena, n_ranges + 1, struct ts_range);
  uint32_t *start = ARENA_ARRAY(arena, shape->n_actions + 1, uint32_t);
  uint32_t *item = ARENA_ARRAY(arena, shape->n_actions + 1, uint32_t);
  for (uint32_t g = 1; g <= n; g++)
    group_start[g] = shape->group_start[g];
  for (uint32_t i = 0; i < n_ranges; i++)
    group[i] = shape->group[i];
  group[n_ranges] = (struct ts_range){0, shape->n_slots};
  group_start[n + 1] = n_ranges + 1;
  for (uint32_t a = 0; a <= shape->n_actions; a++) {
    start[a] = a;
    item[a] = shape->n_slots + n;
  }
  shape->n_groups++;
  shape->group_start = group_start;
  shape->group = group;
  shape->reads = (struct ts_rows){start, item};
}

/* The model's own analyses do not know which events change a shown value, or what the values
 * depend on. So any may move the monitor, and no two are independent. */
static void make_all_dependent(struct ts_shape *shape, uint32_t first_slot,
                               struct arena *arena) {
  read_everything(shape, arena);
  shape->writes = with_monitor(shape->writes, shape->n_actions, first_slot, arena);
  shape->words = (struct ts_rows){0};
  shape->control = NULL;
}

/* If the monitor reads only whole lines, the stepper still describes every event. */
struct ts *monitored_open(const struct ts *inner, struct monitored_options o,
                          struct arena *arena) {
  struct monitored *m = ARENA_NEW(arena, struct monitored);
  const struct ts_slot *slot = &inner->shape->slot[o.first_slot];
  const bool observes_steps = o.n_values > 0 || o.has_open_lines;
  assert(o.n_values <= MONITORED_MAX_VALUES);
  forward_open(&m->forward, inner);
  m->offset = slot->offset;
  m->changed = UINT64_C(1) << MIN_OF(inner->shape->variable[slot->variable].component, 63);
  m->n_values = o.n_values;
  m->notes = *ts_notes(inner->shape);
  m->notes.observations = o.observations;
  m->shape = *inner->shape;
  m->shape.notes = &m->notes;
  name_rejections(m, o.message, arena);
  if (o.n_values > 0)
    make_all_dependent(&m->shape, o.first_slot, arena);
  m->forward.code.initial = initial;
  m->forward.code.successors = observes_steps ? observing_successors : plain_successors;
  m->forward.ts.shape = &m->shape;
  m->forward.ts.stepper = observes_steps ? NULL : inner->stepper;
  m->forward.ts.is_serial = false;
  return &m->forward.ts;
}
