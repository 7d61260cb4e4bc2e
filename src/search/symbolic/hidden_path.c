/* hidden_path.c - see hidden_path.h.
 *
 * The origin of a datum is its number in a table of values. Each guess narrows their ranges,
 * and is remembered. The same operation on the same operands gives the same value. So a guard
 * that is evaluated again gets the same answer, and `i < N` protects a later `a[i]`.
 */
#include "search/symbolic/hidden_path.h"

#include "base/bits.h"

#include <assert.h>

enum {
  /* An inner state forgets what the guesses have shown, but each guess may double the paths. */
  GUESSES_BEFORE_INNER = 8,
  MAX_GUESSES = 32,
  MAX_RESULTS = 256, /* of operations */
  /* A visible cell that is given one of more values joins the class. Among fewer, the path
   * guesses. */
  MAX_SPILLED = 4,
  ANY_OUTCOME = STEPPER_LESS | STEPPER_EQUAL | STEPPER_GREATER
};

/* Two data. Each is named by its origin, or else by its value. */
struct operands {
  uint64_t a, b;
};

struct value {
  struct interval range;
  struct hidden_group *group; /* whose cell had it when the path began; or NULL */
};

struct content { /* of a hidden cell */
  struct stepper_datum datum;
  bool is_listed, is_written;
};

struct hidden_path {
  struct follower follower;
  struct hiding *hiding;
  struct content *of; /* by cell */
  uint32_t *listed, n_listed;
  struct value *value; /* by origin, from 1 on */
  uint32_t n_values, n_results, n_comparisons, guesses_left;
  struct result {
    struct operands operands;
    uint32_t operation, origin;
  } result[MAX_RESULTS];
  struct comparison {
    struct operands operands;
    unsigned outcomes; /* that are still possible */
  } comparison[MAX_GUESSES];
  enum stepper_end end; /* of a path that is abandoned */
  jmp_buf abandon;
};

static struct hidden_path *self(struct stepper_path *path) {
  return (struct hidden_path *)path;
}

static struct stepper_path *outer(struct hidden_path *p) {
  return follower_outer(&p->follower);
}

[[noreturn]] static void abandon(struct hidden_path *p, enum stepper_end end) {
  p->end = end;
  longjmp(p->abandon, 1);
}

static uint32_t guess(struct hidden_path *p, int64_t n) {
  if (n > HIDING_MAX_VALUES || p->guesses_left == 0)
    abandon(p, TS_FAILED);
  p->guesses_left--;
  p->follower.has_guessed = true;
  p->follower.path.wants_inner_state = p->guesses_left <= MAX_GUESSES - GUESSES_BEFORE_INNER;
  return outer(p)->choose(outer(p), (uint32_t)n);
}

/* ---- values ---- */

static struct interval range_of(const struct hidden_path *p, struct stepper_datum d) {
  return d.origin == 0 ? (struct interval){d.low, d.high} : p->value[d.origin].range;
}

static struct stepper_datum datum_of(const struct hidden_path *p, uint32_t origin) {
  const struct interval r = p->value[origin].range;
  return (struct stepper_datum){(int32_t)r.low, (int32_t)r.high, origin};
}

static struct stepper_datum new_value(struct hidden_path *p, struct value value) {
  p->value[++p->n_values] = value;
  return datum_of(p, p->n_values);
}

/* No real state gives guesses that contradict each other. */
static void narrow(struct hidden_path *p, struct stepper_datum d, struct interval to) {
  const struct interval old = range_of(p, d);
  const struct interval r = {MAX_OF(old.low, to.low), MIN_OF(old.high, to.high)};
  if (r.low > r.high)
    abandon(p, TS_BLOCKED);
  if (d.origin != 0)
    p->value[d.origin].range = r;
}

static uint64_t name_of(struct stepper_datum d) {
  return d.origin != 0 ? (uint64_t)d.origin << 32 : (uint32_t)d.low;
}

static bool are_operands(struct operands x, struct stepper_datum a, struct stepper_datum b) {
  return x.a == name_of(a) && x.b == name_of(b);
}

static int32_t resolve(struct stepper_path *path, struct stepper_datum d) {
  struct hidden_path *p = self(path);
  const struct interval r = range_of(p, d);
  const int64_t value = r.low + (r.low == r.high ? 0 : guess(p, r.high - r.low + 1));
  narrow(p, d, (struct interval){value, value});
  return (int32_t)value;
}

static struct stepper_datum combine(struct stepper_path *path, uint32_t operation,
                                    struct stepper_datum a, struct stepper_datum b, int32_t low,
                                    int32_t high) {
  struct hidden_path *p = self(path);
  for (const struct result *r = p->result; r < p->result + p->n_results; r++)
    if (r->operation == operation && are_operands(r->operands, a, b)) {
      narrow(p, datum_of(p, r->origin), (struct interval){low, high});
      return datum_of(p, r->origin);
    }
  if (p->n_results == MAX_RESULTS)
    abandon(p, TS_FAILED);
  const struct stepper_datum d = new_value(p, (struct value){{low, high}, NULL});
  p->result[p->n_results++] = (struct result){{name_of(a), name_of(b)}, operation, d.origin};
  return d;
}

/* ---- comparisons ---- */

static unsigned mirrored(unsigned outcomes) {
  return (outcomes & STEPPER_EQUAL) | (outcomes & STEPPER_LESS ? STEPPER_GREATER : 0u) |
         (outcomes & STEPPER_GREATER ? STEPPER_LESS : 0u);
}

static unsigned possible_outcomes(const struct hidden_path *p, struct stepper_datum a,
                                  struct stepper_datum b) {
  const struct interval x = range_of(p, a), y = range_of(p, b);
  if (name_of(a) == name_of(b))
    return STEPPER_EQUAL;
  unsigned outcomes = (x.low < y.high ? STEPPER_LESS : 0u) |
                      (x.high > y.low ? STEPPER_GREATER : 0u) |
                      (x.low <= y.high && y.low <= x.high ? STEPPER_EQUAL : 0u);
  for (const struct comparison *c = p->comparison; c < p->comparison + p->n_comparisons; c++)
    outcomes &= are_operands(c->operands, a, b)   ? c->outcomes
                : are_operands(c->operands, b, a) ? mirrored(c->outcomes)
                                                  : ANY_OUTCOME;
  return outcomes;
}

/* Narrows `a` to what these outcomes of comparing it with `b` allow. */
static void assume(struct hidden_path *p, struct stepper_datum a, struct stepper_datum b,
                   unsigned outcomes) {
  const struct interval other = range_of(p, b);
  const int64_t gap = outcomes & STEPPER_EQUAL ? 0 : 1;
  struct interval r = range_of(p, a);
  const bool excludes_one = gap == 1 && other.low == other.high;
  if (!(outcomes & STEPPER_GREATER) || (excludes_one && r.high == other.high))
    r.high = other.high - gap;
  if (!(outcomes & STEPPER_LESS) || (excludes_one && r.low == other.low))
    r.low = other.low + gap;
  narrow(p, a, r);
}

static void note_limit(const struct hidden_path *p, struct stepper_datum a,
                       struct stepper_datum b) {
  struct hidden_group *g = a.origin == 0 ? NULL : p->value[a.origin].group;
  if (g != NULL && b.origin == 0)
    g->limit = MAX_OF(g->limit, b.low);
}

static bool compare(struct stepper_path *path, struct stepper_datum a, struct stepper_datum b,
                    unsigned outcomes) {
  struct hidden_path *p = self(path);
  const unsigned possible = possible_outcomes(p, a, b);
  note_limit(p, a, b);
  note_limit(p, b, a);
  if (possible == 0)
    abandon(p, TS_BLOCKED);
  if ((possible & outcomes) == 0 || (possible & ~outcomes) == 0)
    return (possible & outcomes) != 0;
  const bool holds = guess(p, 2) == 0;
  const unsigned left = possible & (holds ? outcomes : ~outcomes);
  p->comparison[p->n_comparisons++] = (struct comparison){{name_of(a), name_of(b)}, left};
  assume(p, a, b, left);
  assume(p, b, a, mirrored(left));
  return holds;
}

/* ---- cells ---- */

static bool hides(const struct stepper_path *path, uint32_t cell) {
  return hiding_hides(((const struct hidden_path *)path)->hiding, cell);
}

static void hold(struct hidden_path *p, uint32_t cell, struct stepper_datum d,
                 bool is_written) {
  if (!p->of[cell].is_listed)
    p->listed[p->n_listed++] = cell;
  p->of[cell] = (struct content){d, true, is_written};
}

static struct stepper_datum get(struct stepper_path *path, uint32_t cell) {
  struct hidden_path *p = self(path);
  struct hidden_group *g = p->hiding->of_cell[cell];
  if (!hides(path, cell))
    return stepper_known(outer(p)->read(outer(p), cell));
  if (!p->of[cell].is_listed)
    hold(p, cell, new_value(p, (struct value){g->range, g}), false);
  const struct stepper_datum d = p->of[cell].datum;
  return d.origin == 0 ? d : datum_of(p, d.origin);
}

static void put(struct stepper_path *path, uint32_t cell, struct stepper_datum d) {
  struct hidden_path *p = self(path);
  const struct interval r = range_of(p, d);
  if (hides(path, cell)) {
    hold(p, cell, d, true);
  } else if (r.high - r.low < MAX_SPILLED || p->hiding->of_cell[cell] == NULL) {
    outer(p)->write(outer(p), cell, resolve(path, d));
  } else {
    hiding_note_flow(p->hiding, p->hiding->of_cell[cell]);
    abandon(p, TS_BLOCKED);
  }
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  return resolve(path, get(path, cell));
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  if (!hides(path, cell))
    return outer(self(path))->is_at_least(outer(self(path)), cell, bound);
  if (bound <= INT32_MIN || bound > INT32_MAX)
    return bound <= INT32_MIN;
  return compare(path, get(path, cell), stepper_known((int32_t)bound),
                 STEPPER_EQUAL | STEPPER_GREATER);
}

static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  put(path, cell, stepper_known(value));
}

static void add(struct stepper_path *path, uint32_t cell, int32_t amount) {
  assert(!hides(path, cell));
  outer(self(path))->add(outer(self(path)), cell, amount);
}

static int32_t total(struct stepper_path *path, const struct stepper_term *term, uint32_t n) {
  struct stepper_path *recorder = outer(self(path));
  bool is_visible = recorder->total != NULL;
  for (const struct stepper_term *t = term; t < term + n; t++)
    is_visible &= !hides(path, t->cell);
  return is_visible ? recorder->total(recorder, term, n) : stepper_add_terms(path, term, n);
}

/* ---- paths ---- */

static enum stepper_end follow(struct follower *follower, struct path_request request) {
  struct hidden_path *p = (struct hidden_path *)follower;
  while (p->n_listed > 0)
    p->of[p->listed[--p->n_listed]].is_listed = false;
  p->n_values = 0;
  p->n_results = 0;
  p->n_comparisons = 0;
  p->guesses_left = request.leaf == NULL ? MAX_GUESSES : 0;
  if (setjmp(p->abandon) != 0)
    return p->end;
  const enum stepper_end end = follower_run(follower, request);
  for (uint32_t i = 0; i < p->n_listed && end == TS_PASSED; i++) {
    const uint32_t cell = p->listed[i];
    if (p->of[cell].is_written)
      hiding_note_values(p->hiding, p->hiding->of_cell[cell], range_of(p, p->of[cell].datum));
  }
  return end;
}

static struct follower *open_follower(struct state_view *view, struct arena *arena) {
  struct hidden_path *p = ARENA_NEW(arena, struct hidden_path);
  p->hiding = (struct hiding *)view;
  const uint32_t n_cells = stepper_cells(p->hiding->stepper);
  const struct stepper_path path = {.read = read_cell,
                                    .is_at_least = is_at_least,
                                    .write = write_cell,
                                    .add = add,
                                    .total = total,
                                    .get = get,
                                    .put = put,
                                    .resolve = resolve,
                                    .hides = hides,
                                    .combine = combine,
                                    .compare = compare};
  p->follower = follower_make(path, p->hiding->stepper, follow);
  p->of = ARENA_ARRAY(arena, n_cells, struct content);
  p->listed = ARENA_ARRAY(arena, n_cells, uint32_t);
  p->value = ARENA_ARRAY(arena, n_cells + (size_t)MAX_RESULTS + 1, struct value);
  return &p->follower;
}

struct state_view *hidden_path_view(struct hiding *h) {
  h->view.open_follower = open_follower;
  return &h->view;
}
