/* confirm.c - helpers shared by the code that undoes actions: reporting predecessors,
 * enumerating unknowns, and confirming a candidate by firing it forward.
 *
 * Undoing does not check everything that could block an action or make it fail, hence the
 * confirmation.
 */
#include "ir/backward/walk.h"

#include "base/bits.h"

#include <string.h>

/* The first w->skip predecessors were delivered in an earlier batch and are only counted, as
 * are all if there is no batch. `changed` has all bits set: any component of the state may
 * differ. */
void undo_found(struct walk *w) {
  if (w->only != NULL &&
      (w->only->action != w->event.action || w->only->choice != w->event.choice))
    return;
  if (w->boxes != NULL) {
    undo_add_box(w);
    return;
  }
  if (w->skip > 0) {
    w->skip--;
    w->n++;
    return;
  }
  struct ts_batch *out = w->out;
  if (out != NULL && out->n == out->capacity) {
    w->full = true;
    return;
  }
  w->n++;
  if (out == NULL)
    return;
  memcpy(out->rows + out->n * out->stride, w->row.at, ts_stride(w->u->shape));
  out->edge[out->n++] =
      (struct ts_edge){.event = w->event, .length = w->source_length, .changed = UINT64_MAX};
}

void undo_enumerate(struct walk *w, const struct ir_expr *e, undo_resume *resume, uint32_t k,
                    uint32_t argument) {
  const uint32_t slot = partial_find_unknown(&w->row, e), mark = w->row.n_changes;
  if (slot == TS_NONE) /* a model error */
    return;
  const struct values *values = bounds_ever(w->u->bounds, slot);
  if (!undo_may_try(w, values))
    return;
  for (int64_t v = INT64_MIN; !undo_is_stopped(w) && values_next(values, &v);) {
    partial_set(&w->row, slot, (int32_t)v);
    resume(w, k, argument);
    partial_rollback(&w->row, mark);
  }
}

/* ---- live processes ---- */

uint32_t undo_n_live(const struct walk *w) {
  const struct ir_model *m = w->u->model;
  return m->live_varies ? (uint32_t)partial_value(&w->row, m->live_slot) : m->n_active;
}

/* True if the process slot holds this instance's template, or can hold no other. */
static bool has_tag(const struct walk *w, uint32_t process) {
  const struct flat_instance *s = &w->u->instances->flat->instance[process];
  const struct ir_slot *slot = &w->u->model->slot[s->number];
  return slot->tag_slot == TS_NONE ||
         partial_value(&w->row, slot->tag_slot) == (int32_t)s->instance->process->index + 1;
}

bool undo_is_live(const struct walk *w, uint32_t process) {
  return w->u->instances->flat->instance[process].number < undo_n_live(w) &&
         has_tag(w, process);
}

/* ---- firing forward ---- */

/* The row's length in bytes: it ends with the last live process. */
static uint32_t length_of(const struct walk *w) {
  const struct ir_model *m = w->u->model;
  if (!m->live_varies)
    return w->length;
  const uint32_t live = undo_n_live(w);
  return live == 0 ? m->slot[0].offset : m->slot[live - 1].offset + m->slot[live - 1].bytes;
}

static bool leads_here(const struct walk *w, const struct ts_edge *edge, const uint8_t *row) {
  return edge->kind != TS_MODEL_ERROR && edge->length == w->length &&
         memcmp(row, w->after, w->length) == 0;
}

void undo_fire(struct walk *w) {
  struct ts_edge edge = {0};
  memset(w->fired, 0, ts_stride(w->u->shape));
  if (ts_fire(w->ts, w->row.at, w->source_length, w->event, &edge, w->fired) &&
      leads_here(w, &edge, w->fired))
    undo_found(w);
}

/* Fires every event that starts with w->action, and reports those that lead to the state. */
static void fire_chains(struct walk *w) {
  struct ts_edge edge[UNDO_MAX_FIRED];
  struct ts_batch batch = {.edge = edge, .rows = w->fired, .stride = ts_stride(w->u->shape)};
  struct ts_event cursor = {w->action, 0};
  const uint64_t max = TS_MAX_BYTES / batch.stride;
  batch.capacity = (uint32_t)MIN_OF(max, UNDO_MAX_FIRED);
  bits_clear(w->others, w->action);
  for (int32_t more = TS_MORE; more == TS_MORE && !undo_is_stopped(w);) {
    batch.n = 0;
    memset(w->fired, 0, batch.capacity * batch.stride);
    more = ts_code(w->ts)->successors(w->ts, w->row.at, w->source_length, &cursor, w->others,
                                      &batch);
    for (uint32_t i = 0; i < batch.n && !undo_is_stopped(w); i++) {
      w->event = edge[i].event;
      if (leads_here(w, &edge[i], w->fired + i * batch.stride))
        undo_found(w);
    }
  }
  bits_set(w->others, w->action);
}

/* ---- duplicate detection ---- */

static uint64_t hash_of(const uint64_t *record, uint32_t n) {
  uint64_t hash = 0;
  for (uint32_t i = 0; i < n; i++) {
    hash = (hash ^ record[i]) * UINT64_C(0x9E3779B97F4A7C15);
    hash ^= hash >> 29;
  }
  return hash;
}

/* The tag is the action or process that the row is tried for. */
bool undo_is_new(struct walk *w, uint32_t tag) {
  struct undo_seen *seen = w->seen;
  const uint32_t bytes = ts_stride(w->u->shape), words = BITS_WORDS(w->u->shape->n_slots);
  const uint32_t size = 1 + bytes / 8 + words;
  if ((seen->n + 1) * size > UNDO_SEEN_WORDS || 2 * seen->n >= UNDO_SEEN_BUCKETS) {
    w->gave_up = true;
    return false;
  }
  uint64_t *record = &seen->record[seen->n * size];
  record[0] = tag;
  memcpy(record + 1, w->row.at, bytes);
  memcpy(record + 1 + bytes / 8, w->row.unknown, words * sizeof *record);
  uint64_t at = hash_of(record, size);
  for (;; at++) {
    uint32_t *bucket = &seen->bucket[at % UNDO_SEEN_BUCKETS];
    if (*bucket == 0) {
      *bucket = ++seen->n;
      return true;
    }
    if (memcmp(&seen->record[(*bucket - 1) * size], record, size * sizeof *record) == 0)
      return false;
  }
}

/* An action that may continue, as in an atomic sequence, can have several events; all are
 * fired, but only once per row. */
void undo_fire_instances(struct walk *w) {
  w->source_length = length_of(w);
  if (w->u->instances->may_continue[w->action]) {
    if (undo_is_new(w, w->action))
      fire_chains(w);
    return;
  }
  undo_fire(w);
}
