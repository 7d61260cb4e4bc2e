/* label.c - unions of cubes. See label.h.
 *
 * The basic operation tests whether a union covers a cube, by splitting the cube on an atom
 * that the union depends on. Results are minimised as in two-level logic: each cube is widened
 * as far as the label allows, and then cubes that the others cover are dropped.
 */
#include "lang/ltl/label.h"

#include "base/system/sort.h"

#include <string.h>

static const struct label_cube any = {0, 0};
const struct label label_true = {&any, 1};

bool label_has(struct label l, uint64_t letter) {
  for (uint32_t i = 0; i < l.n; i++)
    if (label_cube_has(l.at[i], letter))
      return true;
  return false;
}

bool label_meet(struct label a, struct label b) {
  for (uint32_t i = 0; i < a.n; i++)
    for (uint32_t k = 0; k < b.n; k++)
      if (label_cubes_meet(a.at[i], b.at[k]))
        return true;
  return false;
}

/* True if every letter of c is in l. Two kinds of literals need no split, because the letters
 * without them are the harder case: those that alone complete a cube, and those whose negation
 * no cube has. The recursion depth is at most the number of atoms. */
static bool covered(struct label_cube c, struct label l) {
  struct label_cube open = any, alone = any; /* literals that cubes of l have and c does not */
  uint64_t first = 0;
  for (uint32_t i = 0; i < l.n; i++)
    if (label_cube_within(c, l.at[i]))
      return true;
  for (uint32_t i = 0; i < l.n; i++) {
    if (!label_cubes_meet(c, l.at[i]))
      continue;
    const uint64_t yes = l.at[i].yes & ~c.yes, no = l.at[i].no & ~c.no, atoms = yes | no;
    open = (struct label_cube){open.yes | yes, open.no | no};
    if ((atoms & (atoms - 1)) == 0)
      alone = (struct label_cube){alone.yes | yes, alone.no | no};
    first = first == 0 ? atoms : first;
  }
  if ((open.yes & open.no) == 0 || (alone.yes & alone.no) != 0)
    return (alone.yes & alone.no) != 0;
  const struct label_cube harder = {c.yes | alone.no | (open.no & ~open.yes),
                                    c.no | alone.yes | (open.yes & ~open.no)};
  if (!label_cube_within(c, harder))
    return covered(harder, l);
  const uint64_t bit = first & -first;
  return covered((struct label_cube){c.yes | bit, c.no}, l) &&
         covered((struct label_cube){c.yes, c.no | bit}, l);
}

bool label_within(struct label a, struct label b) {
  for (uint32_t i = 0; i < a.n; i++)
    if (!covered(a.at[i], b))
      return false;
  return true;
}

bool label_is_true(struct label l) {
  return covered(any, l);
}

struct label label_of_cube(struct arena *arena, struct label_cube c) {
  struct label_cube *at = ARENA_NEW(arena, struct label_cube);
  *at = c;
  return (struct label){at, 1};
}

/* Drops each literal of c without which it still lies within l. */
static struct label_cube widen(struct label_cube c, struct label l) {
  for (uint64_t left = c.yes | c.no; left != 0; left &= left - 1) {
    const uint64_t bit = left & -left;
    const struct label_cube wider = {c.yes & ~bit, c.no & ~bit};
    if (covered(wider, l))
      c = wider;
  }
  return c;
}

static int by_bits(const void *a, const void *b) {
  const struct label_cube *x = a;
  const struct label_cube *y = b;
  if (x->yes != y->yes)
    return x->yes > y->yes ? 1 : -1;
  return (x->no > y->no) - (x->no < y->no);
}

static struct label minimise(struct arena *arena, struct label l) {
  struct label_cube *at = ARENA_ARRAY(arena, l.n + 1u, struct label_cube);
  uint32_t n = 0;
  for (uint32_t i = 0; i < l.n; i++) {
    if (l.n > LABEL_CUBES)
      arena_poll(arena);
    const struct label_cube c = widen(l.at[i], l);
    uint32_t k = 0;
    while (k < n && !label_cube_within(c, at[k]))
      k++;
    if (k == n)
      at[n++] = c;
  }
  for (uint32_t i = n; i-- > 0 && n > 1;) {
    const struct label_cube c = at[i];
    at[i] = at[n - 1];
    if (covered(c, (struct label){at, n - 1}))
      n--;
    else
      at[i] = c;
  }
  if (n > 1)
    sort_items(at, n, sizeof *at, by_bits);
  return (struct label){at, n};
}

struct label label_or(struct arena *arena, struct label a, struct label b) {
  struct label_cube *at = ARENA_ARRAY(arena, a.n + b.n + 1u, struct label_cube);
  if (a.n > 0)
    memcpy(at, a.at, a.n * sizeof *at);
  if (b.n > 0)
    memcpy(at + a.n, b.at, b.n * sizeof *at);
  return minimise(arena, (struct label){at, a.n + b.n});
}

struct label label_and(struct arena *arena, struct label a, struct label b) {
  struct label_cube *at = ARENA_ARRAY(arena, (size_t)a.n * b.n + 1, struct label_cube);
  uint32_t n = 0;
  for (uint32_t i = 0; i < a.n; i++)
    for (uint32_t k = 0; k < b.n; k++)
      if (label_cubes_meet(a.at[i], b.at[k]))
        at[n++] = (struct label_cube){a.at[i].yes | b.at[k].yes, a.at[i].no | b.at[k].no};
  return minimise(arena, (struct label){at, n});
}

/* Writes c minus d as disjoint cubes, one for each literal that only d has, and returns their
 * number. */
static uint32_t cube_minus(struct label_cube c, struct label_cube d, struct label_cube *out) {
  uint32_t n = 0;
  if (!label_cubes_meet(c, d)) {
    out[n++] = c;
    return n;
  }
  for (uint64_t left = (d.yes | d.no) & ~(c.yes | c.no); left != 0; left &= left - 1) {
    const uint64_t bit = left & -left;
    struct label_cube fragment = c;
    if ((d.yes & bit) != 0) {
      fragment.no |= bit;
      c.yes |= bit;
    } else {
      fragment.yes |= bit;
      c.no |= bit;
    }
    out[n++] = fragment;
  }
  return n;
}

/* The cubes of b are subtracted one by one, alternating between two buffers, which have
 * capacity for the up to 64 cubes of one more cube_minus(). If it gives up, an edge that is
 * being pruned only keeps redundant letters. */
struct label label_minus(struct arena *arena, struct label a, struct label b) {
  struct label_cube buffer[2][LABEL_CUBES + 64] = {0};
  if (a.n > LABEL_CUBES)
    return a;
  uint32_t n = a.n;
  if (n > 0)
    memcpy(buffer[0], a.at, n * sizeof *a.at);
  for (uint32_t k = 0; k < b.n; k++) {
    uint32_t m = 0;
    for (uint32_t i = 0; i < n; i++) {
      m += cube_minus(buffer[k & 1][i], b.at[k], buffer[~k & 1] + m);
      if (m > LABEL_CUBES)
        return a;
    }
    n = m;
  }
  return minimise(arena, (struct label){buffer[b.n & 1], n});
}

int label_compare(struct label a, struct label b) {
  if (a.n != b.n)
    return a.n > b.n ? 1 : -1;
  for (uint32_t i = 0; i < a.n; i++) {
    const int order = by_bits(&a.at[i], &b.at[i]);
    if (order != 0)
      return order;
  }
  return 0;
}
