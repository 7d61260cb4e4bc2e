/* abstract_path.c - see abstract_path.h.
 *
 * For each abstract cell that it meets, a path keeps the interval of its possible values. A
 * guess narrows that, so that later answers agree with it. For a message in a buffer, the
 * interval belongs to its first field, and has the numbers of the possible messages.
 */
#include "search/symbolic/abstract_path.h"

#include <assert.h>

enum {
  MAX_ANSWERS = 64, /* the most answers that one guess may have */
  /* Of all guesses of a path. This also ends a loop that would count within a range forever. */
  MAX_COMBINATIONS = 1 << 16
};

struct knowledge {
  struct interval value;
  bool is_listed, is_valid, is_written;
};

struct abstract_path {
  struct follower follower;
  struct stepper_path *outer;
  struct abstraction *abstraction;
  struct knowledge *of; /* by cell */
  uint32_t *listed, n_listed;
  uint64_t combinations, max_combinations;
  jmp_buf abandon;
};

static struct abstract_path *self(struct stepper_path *path) {
  return (struct abstract_path *)path;
}

static const struct abstract_cell *cell_of(const struct abstract_path *p, uint32_t cell) {
  return &p->abstraction->cell[cell];
}

/* One of n answers about the cell. There is none if the only messages of a buffer are new. */
static uint32_t guess(struct abstract_path *p, uint32_t cell, int64_t n) {
  if (n == 0 && p->abstraction->is_stale)
    longjmp(p->abandon, 1);
  p->combinations *= (uint64_t)n;
  if (n == 0 || n > MAX_ANSWERS || p->combinations > p->max_combinations) {
    abstraction_refine(p->abstraction, cell);
    longjmp(p->abandon, 1);
  }
  p->follower.has_guessed |= n > 1;
  return n == 1 ? 0 : p->outer->choose(p->outer, (uint32_t)n);
}

/* ---- intervals ---- */

static void assume(struct abstract_path *p, uint32_t cell, struct interval value) {
  struct knowledge *k = &p->of[cell];
  if (!k->is_listed)
    p->listed[p->n_listed++] = cell;
  k->is_listed = true;
  k->is_valid = true;
  k->value = value;
}

static struct interval *interval_of(struct abstract_path *p, uint32_t cell) {
  const struct abstract_cell *c = cell_of(p, cell);
  const struct abstract_buffer *b = c->buffer;
  if (p->of[cell].is_valid)
    return &p->of[cell].value;
  if (b == NULL)
    assume(p, cell, abstraction_range(c->counter, p->outer->read(p->outer, cell)));
  else if (c->field == TS_NONE)
    assume(p, cell, (struct interval){0, b->n_messages == 0 ? 0 : b->channel->capacity});
  else
    assume(p, cell, (struct interval){0, b->n_messages - INT64_C(1)});
  return &p->of[cell].value;
}

static int32_t guess_value(struct abstract_path *p, uint32_t cell) {
  struct interval *r = interval_of(p, cell);
  r->high = r->low += guess(p, cell, r->high - r->low + 1);
  return (int32_t)r->low;
}

/* ---- cells ---- */

static bool is_message(const struct abstract_cell *c) {
  return c->buffer != NULL && c->field != TS_NONE;
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  struct abstract_path *p = self(path);
  const struct abstract_cell *c = cell_of(p, cell);
  if (!c->is_abstract)
    return p->outer->read(p->outer, cell);
  if (!is_message(c))
    return guess_value(p, cell);
  const int32_t i = guess_value(p, c->buffer->channel->cells[0] + c->position);
  return abstraction_message(c->buffer, (uint32_t)i)[c->field];
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  struct abstract_path *p = self(path);
  const struct abstract_cell *c = cell_of(p, cell);
  if (!c->is_abstract ||
      (c->buffer == NULL && abstraction_add_cut(p->abstraction, cell, bound) &&
       !p->of[cell].is_valid))
    return p->outer->is_at_least(p->outer, cell, bound);
  if (is_message(c))
    return read_cell(path, cell) >= bound;
  struct interval *r = interval_of(p, cell);
  if (bound > r->low && bound <= r->high)
    *r = guess(p, cell, 2) == 0 ? (struct interval){r->low, bound - 1}
                                : (struct interval){bound, r->high};
  return bound <= r->low;
}

/* The stepper writes to a message only when it removes the process that owns the buffer. */
static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  struct abstract_path *p = self(path);
  if (!cell_of(p, cell)->is_abstract) {
    p->outer->write(p->outer, cell, value);
  } else if (!is_message(cell_of(p, cell))) {
    assume(p, cell, (struct interval){value, value});
    p->of[cell].is_written = true;
  }
}

static void add(struct stepper_path *path, uint32_t cell, int32_t amount) {
  struct abstract_path *p = self(path);
  if (!cell_of(p, cell)->is_abstract) {
    p->outer->add(p->outer, cell, amount);
    return;
  }
  struct interval *r = interval_of(p, cell);
  *r = (struct interval){r->low + amount, r->high + amount};
  p->of[cell].is_written = true;
}

/* A total of abstract cells is added up term by term. */
static int32_t total(struct stepper_path *path, const struct stepper_term *term, uint32_t n) {
  struct abstract_path *p = self(path);
  bool is_abstract = false;
  for (const struct stepper_term *t = term; t < term + n; t++)
    is_abstract |= cell_of(p, t->cell)->is_abstract;
  return is_abstract ? stepper_add_terms(path, term, n) : p->outer->total(p->outer, term, n);
}

/* ---- buffers ---- */

/* Updates the first message of a buffer that keeps it, before its length changes. */
static void move_front(struct abstract_path *p, const struct ts_channel *c,
                       const int32_t *message, bool is_first) {
  struct stepper_path *path = &p->follower.path;
  const bool has_others = is_at_least(path, c->count, message != NULL ? 1 : 2);
  if (has_others && (!is_first || (message != NULL && guess(p, c->count, 2) == 0)))
    return;
  for (uint32_t f = 0; f < c->n_fields; f++)
    write_cell(path, c->cells[f],
               message != NULL ? message[f]
               : has_others    ? read_cell(path, c->cells[f] + 1)
                               : 0);
}

static bool transfer(struct stepper_path *path, uint32_t cell, const int32_t *message,
                     bool is_first) {
  struct abstract_path *p = self(path);
  struct abstract_buffer *b = cell_of(p, cell)->buffer;
  if (b == NULL || b->kept == KEEPS_ALL)
    return false;
  if (message != NULL)
    abstraction_add_message(p->abstraction, b, message);
  if (b->kept == KEEPS_FRONT)
    move_front(p, b->channel, message, is_first);
  add(path, cell, message != NULL ? 1 : -1);
  for (uint32_t i = 0; i < p->n_listed; i++) /* the messages may have moved */
    if (p->listed[i] != cell && cell_of(p, p->listed[i])->buffer == b)
      p->of[p->listed[i]].is_valid = false;
  return true;
}

/* ---- paths ---- */

/* Gives the outer path one of the ranges in which a counter may be now. */
static void write_range(struct abstract_path *p, uint32_t cell) {
  const struct abstract_counter *c = cell_of(p, cell)->counter;
  const struct interval value = p->of[cell].value;
  int32_t image[ABSTRACTION_CUTS + 1] = {(int32_t)abstraction_range(c, value.low).low};
  uint32_t n = 1;
  assert(value.low >= INT32_MIN && value.high <= INT32_MAX);
  for (uint32_t i = 0; i < c->n_cuts; i++)
    if (c->cut[i] > value.low && c->cut[i] <= value.high)
      image[n++] = c->cut[i];
  p->outer->write(p->outer, cell, image[guess(p, cell, n)]);
}

static enum stepper_end follow(struct follower *follower, struct path_request request) {
  struct abstract_path *p = (struct abstract_path *)follower;
  while (p->n_listed > 0)
    p->of[p->listed[--p->n_listed]] = (struct knowledge){.is_listed = false};
  p->outer = follower_outer(follower);
  p->combinations = 1;
  p->max_combinations = request.leaf == NULL ? MAX_COMBINATIONS : 1;
  if (setjmp(p->abandon) != 0)
    return TS_BLOCKED;
  const enum stepper_end end = follower_run(follower, request);
  for (uint32_t i = 0; i < p->n_listed && end == TS_PASSED; i++)
    if (p->of[p->listed[i]].is_written && cell_of(p, p->listed[i])->buffer == NULL)
      write_range(p, p->listed[i]);
  return end;
}

static struct follower *open_follower(struct state_view *view, struct arena *arena) {
  struct abstraction *a = (struct abstraction *)view;
  struct abstract_path *p = ARENA_NEW(arena, struct abstract_path);
  const struct stepper_path path = {.read = read_cell,
                                    .is_at_least = is_at_least,
                                    .write = write_cell,
                                    .add = add,
                                    .total = total,
                                    .transfer = transfer};
  p->follower = follower_make(path, a->stepper, follow);
  p->abstraction = a;
  p->of = ARENA_ARRAY(arena, stepper_cells(a->stepper), struct knowledge);
  p->listed = ARENA_ARRAY(arena, stepper_cells(a->stepper), uint32_t);
  return &p->follower;
}

struct state_view *abstract_path_view(struct abstraction *a) {
  a->view.open_follower = open_follower;
  return &a->view;
}
