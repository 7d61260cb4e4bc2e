/* recorder.c - see recorder.h. */
#include "ts/recorder.h"

#include <stdckdint.h>

static const struct recorder_access untouched = {.low = INT32_MIN, .high = INT32_MAX};

static struct recorder_access *touch(struct recorder *r, uint32_t cell) {
  struct recorder_access *a = &r->access[cell];
  if (!a->is_touched)
    r->touched[r->n_touched++] = cell;
  a->is_touched = true;
  return a;
}

static int32_t sample(struct recorder *r, uint32_t cell, int64_t bound) {
  return r->sample == NULL ? r->cells[cell] : r->sample(r, cell, bound);
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  struct recorder *r = (struct recorder *)path;
  struct recorder_access *a = &r->access[cell];
  if (a->is_set || !r->is_variable[cell])
    return recorder_result(a, r->cells[cell]);
  if (a->low != a->high) {
    a->high = sample(r, cell, RECORDER_EXACT);
    a->low = a->high;
  }
  return recorder_result(touch(r, cell), a->low);
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  struct recorder *r = (struct recorder *)path;
  struct recorder_access *a = &r->access[cell];
  if (a->is_set || !r->is_variable[cell])
    return recorder_result(a, r->cells[cell]) >= bound;
  bound -= a->by;
  if (bound <= a->low || bound > a->high)
    return bound <= a->low;
  const bool reaches = sample(r, cell, bound) >= bound;
  touch(r, cell);
  if (reaches)
    a->low = (int32_t)bound;
  else
    a->high = (int32_t)(bound - 1);
  return reaches;
}

static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  struct recorder_access *a = touch((struct recorder *)path, cell);
  a->is_set = true;
  a->by = value;
}

/* Increments whose sum does not fit in 32 bits need the value itself. */
static void add(struct stepper_path *path, uint32_t cell, int32_t amount) {
  struct recorder_access *a = touch((struct recorder *)path, cell);
  int32_t sum;
  if (ckd_add(&sum, a->by, amount))
    write_cell(path, cell, (int32_t)((uint32_t)read_cell(path, cell) + (uint32_t)amount));
  else
    a->by = sum;
}

void recorder_open(struct recorder *r, const struct ts_stepper *stepper, struct arena *arena) {
  const uint32_t n = stepper_cells(stepper);
  r->path.read = read_cell;
  r->path.is_at_least = is_at_least;
  r->path.write = write_cell;
  r->path.add = add;
  r->access = ARENA_ARRAY(arena, n, struct recorder_access);
  r->touched = ARENA_ARRAY(arena, n, uint32_t);
  for (uint32_t i = 0; i < n; i++)
    r->access[i] = untouched;
}

void recorder_clear(struct recorder *r) {
  while (r->n_touched > 0)
    r->access[r->touched[--r->n_touched]] = untouched;
}
