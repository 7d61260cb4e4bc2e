/* halves.c - splits a state into two halves that each have few distinct values.
 *
 * The tree store keeps a state as a pair of numbers, for its front and back half, and has a
 * table entry for each distinct half. Let D1 and D2 be the numbers of distinct halves among N
 * states. A state costs its share of the tables, about 2 * 14 bytes per entry (the half and its
 * parts), plus two numbers in the root table, less the bits that its position there implies:
 *
 *      28 (D1 + D2) / N + (log2 D1 + log2 D2) / 8 - a constant.
 *
 * If one process owns elements of several global arrays, no single cut of the state vector does
 * well. The halves would be fork[0..7] phase[0..3] and phase[4..7] with all processes, and both
 * would have as many values as there are states. So each unit (vary.h) may go to either half,
 * wherever it is in the vector.
 *
 * The input is a sample of P states, from a breadth-first search and then a random walk, of
 * which n are examined. If d of these n halves are distinct, the number D among all P follows
 * from d = D (1 - exp(-n / D)), assuming equal frequencies. D is taken to be a power of the
 * number of states: D = N^a with a = log D / log P. Putting this into the formula for N = 2^23
 * makes the cost of a half a function of d, which is tabulated.
 *
 * The search is that of Fiduccia and Mattheyses ("A linear-time heuristic for improving network
 * partitions", 1982) without uphill moves: a unit changes sides if that lowers the cost, until
 * none does. It starts once from the single cut, and once from the best cut of an order in
 * which dependent units are adjacent, and takes the better result. The single cut stays if the
 * saving is negligible, or unless the more varied half also has a fifth fewer values in the
 * second half of the sample. Without that test, models with thousands of levels (brp,
 * train-gate), whose first states are not representative, take half as much memory again.
 *
 */
#include "store/parts/halves.h"

#include "store/parts/vary.h"

#include "base/system/sort.h"

#include <math.h>
#include <string.h>

enum {
  HALVES_ROWS = 2048,
  HALVES_UNITS = 128, /* the most units that are arranged */
  HALVES_PASSES = 6,
  HALVES_TRIES = 6000 /* limit on moves tried, for shapes with thousands of units */
};

/* HALVES_STEP is the least saving for which a unit changes sides, and HALVES_LATE the "fifth
 * fewer values" that the second half of the sample must show. */
static const double HALVES_BITS = 23;       /* log2 of the assumed number of states */
static const double HALVES_ENTRY = 28;      /* bytes per distinct half */
static const double HALVES_MIN_GAIN = 0.05; /* bytes per state */
static const double HALVES_STEP = 1e-3;
static const double HALVES_LATE = 0.8;

struct halves {
  struct vary vary;
  double *cost;           /* [n_rows + 1]: by the number of distinct halves */
  uint64_t *front, *back; /* [n_rows]: the hash sum of each half */
  uint8_t *side, *trial;  /* [n_units]: best and trial split; 1: front half */
  uint32_t *order, *rank; /* [n_units]: units; each unit's index there, or UINT32_MAX */
  uint32_t tries;
};

/* ---- ordering the units ---- */

/* Orders the varying units of a sample so that dependent ones are adjacent.
 *
 * Tree compression uses the order to split states into two halves (halves.c). Each half has a
 * table of its distinct values, which stays small if dependent units (vary.h) share a half.
 *
 * The dependence of two units is their mutual information in the sample,
 *
 *      I(a, b) = H(a) + H(b) - H(a, b),
 *
 * less the bias that independent units would show in so few rows, (|a| - 1)(|b| - 1) / (2 n ln
 * 2) bits (Miller, "Note on the bias of information estimates", 1955). The two clusters with
 * the highest mean dependence are merged repeatedly (average linkage: Sokal and Michener,
 * 1958), and the units of a cluster stay adjacent. So an array element ends up next to the
 * process that uses it, however far apart they are in the state vector, and whether or not the
 * model's text shows the connection.
 *
 * H is entropy, |a| the number of values of a, and n the number of rows.
 */

enum { ARRANGE_ROWS = 512, ARRANGE_SLOTS = 2 * ARRANGE_ROWS };

struct ranked {
  uint32_t unit, values;
  double entropy;
};

struct arrange {
  const struct vary *vary;
  uint32_t n, rows, step;         /* units chosen; rows used, which are `step` apart */
  struct ranked *ranked;          /* [n] */
  uint16_t *id;                   /* [n * rows]: each row's value of each unit, numbered */
  double *linkage;                /* [n * n]: summed dependence between two clusters */
  uint32_t *size, *next, *last;   /* per cluster: its size, and its linked list of units */
  double gain[ARRANGE_ROWS + 1];  /* c log2 c - (c - 1) log2 (c - 1) */
  uint32_t key[ARRANGE_SLOTS];    /* a hash table of values: value + 1; 0: free */
  uint16_t count[ARRANGE_SLOTS];  /* how often each occurred */
  uint16_t number[ARRANGE_SLOTS]; /* the number that it was given */
};

/* The slot that holds this key, or the free one where it belongs. */
static uint32_t find(const struct arrange *a, uint32_t key) {
  uint32_t at = key * 0x9E3779B1u >> 16;
  for (at %= ARRANGE_SLOTS; a->key[at] != 0 && a->key[at] != key;)
    at = (at + 1) % ARRANGE_SLOTS;
  return at;
}

static void clear(struct arrange *a) {
  memset(a->key, 0, sizeof a->key);
  memset(a->count, 0, sizeof a->count);
}

/* Computes a unit's entropy and number of values. Unless `id` is NULL, it receives the number
 * of each row's value. The gains add up to the sum of c log2 c over the values' counts c, and
 * the entropy of n rows is log2 n minus that sum divided by n. */
static struct ranked rank_unit(struct arrange *a, uint32_t unit, uint16_t *id) {
  struct ranked ranked = {.unit = unit};
  double sum = 0;
  clear(a);
  for (uint32_t r = 0; r < a->rows; r++) {
    uint32_t value = vary_value(a->vary, &a->vary->unit[unit], r * a->step);
    /* Key 0 means free, so the largest value is counted together with the value 0. */
    uint32_t at = find(a, value + 1 == 0 ? 1 : value + 1);
    if (a->key[at] == 0) {
      a->key[at] = value + 1 == 0 ? 1 : value + 1;
      a->number[at] = (uint16_t)ranked.values++;
    }
    sum += a->gain[++a->count[at]];
    if (id != NULL)
      id[r] = a->number[at];
  }
  ranked.entropy = log2(a->rows) - sum / a->rows;
  return ranked;
}

/* The bias-corrected mutual information of the ranked units i and j. */
static double dependence(struct arrange *a, uint32_t i, uint32_t j) {
  const struct ranked *x = &a->ranked[i], *y = &a->ranked[j];
  const uint16_t *p = a->id + i * a->rows, *q = a->id + j * a->rows;
  double sum = 0;
  clear(a);
  for (uint32_t r = 0; r < a->rows; r++) {
    uint32_t key = (uint32_t)p[r] << 16 | (q[r] + 1u), at = find(a, key);
    a->key[at] = key;
    sum += a->gain[++a->count[at]];
  }
  double chance = (double)(x->values - 1) * (y->values - 1) / (2 * a->rows * M_LN2);
  double shared = x->entropy + y->entropy - (log2(a->rows) - sum / a->rows) - chance;
  return MAX_OF(shared, 0);
}

static int by_entropy(const void *a, const void *b) {
  const struct ranked *x = a, *y = b;
  if (x->entropy != y->entropy)
    return x->entropy < y->entropy ? 1 : -1;
  return x->unit < y->unit ? -1 : x->unit > y->unit;
}

static int by_unit(const void *a, const void *b) {
  const struct ranked *x = a, *y = b;
  return x->unit < y->unit ? -1 : x->unit > y->unit;
}

/* Selects up to `max` units with the highest entropy, and sorts them by offset. */
static void choose_units(struct arrange *a, uint32_t max, struct ranked *ranked) {
  uint32_t n = 0;
  for (uint32_t u = 0; u < a->vary->n_units; u++)
    if (a->vary->unit[u].varies)
      ranked[n++] = rank_unit(a, u, NULL);
  sort_items(ranked, n, sizeof *ranked, by_entropy);
  a->n = MIN_OF(n, max);
  sort_items(ranked, a->n, sizeof *ranked, by_unit);
  a->ranked = ranked;
}

/* Finds the two clusters with the highest mean dependence. False if only one is left. */
static bool nearest(const struct arrange *a, uint32_t *x, uint32_t *y) {
  double best = -1;
  for (uint32_t i = 0; i < a->n; i++)
    for (uint32_t j = 0; j < i && a->size[i] > 0; j++) {
      if (a->size[j] == 0)
        continue;
      double mean = a->linkage[i * a->n + j] / ((double)a->size[i] * a->size[j]);
      if (mean > best) {
        best = mean;
        *x = j;
        *y = i;
      }
    }
  return best >= 0;
}

/* Merges cluster y into x. A cluster has the number of its first unit; size 0 means merged. */
static void join(struct arrange *a, uint32_t x, uint32_t y) {
  a->next[a->last[x]] = y;
  a->last[x] = a->last[y];
  a->size[x] += a->size[y];
  a->size[y] = 0;
  for (uint32_t k = 0; k < a->n; k++) {
    a->linkage[x * a->n + k] += a->linkage[y * a->n + k];
    a->linkage[k * a->n + x] = a->linkage[x * a->n + k];
  }
}

/* Merges the clusters until one is left, and writes its list of units to `order`. */
static void cluster(struct arrange *a, uint32_t *order) {
  for (uint32_t i = 0; i < a->n; i++) {
    rank_unit(a, a->ranked[i].unit, a->id + i * a->rows);
    a->size[i] = 1;
    a->next[i] = UINT32_MAX;
    a->last[i] = i;
    for (uint32_t j = 0; j < i; j++) {
      a->linkage[j * a->n + i] = dependence(a, i, j);
      a->linkage[i * a->n + j] = a->linkage[j * a->n + i];
    }
  }
  for (uint32_t x = 0, y = 0; nearest(a, &x, &y);)
    join(a, x, y);
  uint32_t n = 0; /* cluster 0 has absorbed all others */
  for (uint32_t i = 0; i != UINT32_MAX && a->n > 0; i = a->next[i])
    order[n++] = a->ranked[i].unit;
}

/* Writes up to `max` varying units, those with the highest entropy, to `order`. Returns their
 * number, which is 0 if the budget is exhausted. */
static uint32_t arrange_units(const struct vary *v, uint32_t *order, uint32_t max) {
  uint32_t rows = MIN_OF(v->n_rows, ARRANGE_ROWS), n = 0;
  size_t size = sizeof(struct arrange) + max * (size_t)max * sizeof(double) +
                v->n_units * sizeof(struct ranked) + 3 * max * sizeof(uint32_t) +
                max * (size_t)rows * sizeof(uint16_t);
  struct arrange *a = budget_alloc(v->budget, BUDGET_OTHER, size);
  if (a == NULL)
    return 0;
  a->vary = v;
  a->rows = rows;
  a->step = rows == 0 ? 0 : v->n_rows / rows;
  for (uint32_t c = 1; c <= ARRANGE_ROWS; c++)
    a->gain[c] = c * log2(c) - (c > 1 ? (c - 1) * log2(c - 1) : 0);
  a->linkage = (double *)(a + 1);
  struct ranked *ranked = (struct ranked *)(a->linkage + max * (size_t)max);
  a->size = (uint32_t *)(ranked + v->n_units);
  a->next = a->size + max;
  a->last = a->next + max;
  a->id = (uint16_t *)(a->last + max);
  choose_units(a, max, ranked);
  cluster(a, order);
  n = a->n;
  budget_free(v->budget, BUDGET_OTHER, a, size);
  return n;
}

/* ---- the split ---- */

/* The bytes per state that a half costs if it has this many values among `pool` states. */
static double cost_of(double distinct, double pool) {
  double share = log(distinct) / log(pool);
  share = MIN_OF(share, 1);
  return HALVES_ENTRY * exp2(HALVES_BITS * (share - 1)) + share * HALVES_BITS / 8;
}

/* Solves d = D (1 - exp(-n / D)) for D, between `least` and `most`. For d = n there is no
 * finite solution, so half a repetition is assumed. */
static double estimate_distinct(uint32_t d, uint32_t n, double least, double most) {
  double seen = d == n ? d - 0.5 : d, number = least;
  while (number < most && number * (1 - exp(-(double)n / number)) < seen)
    number *= 1.01;
  return number;
}

static void fill_costs(struct halves *h) {
  double pool = h->vary.sample->n, number = 1;
  for (uint32_t d = 1; d <= h->vary.n_rows; d++) {
    number = estimate_distinct(d, h->vary.n_rows, number, pool);
    h->cost[d] = cost_of(number, pool);
  }
}

/* The bytes per state of the split that h->front and h->back describe. */
static double cost_now(const struct halves *h) {
  uint32_t rows = h->vary.n_rows;
  return h->cost[vary_count(&h->vary, h->front, rows)] +
         h->cost[vary_count(&h->vary, h->back, rows)];
}

static void compute_sums(struct halves *h, const uint8_t *side) {
  memset(h->front, 0, h->vary.n_rows * sizeof *h->front);
  memset(h->back, 0, h->vary.n_rows * sizeof *h->back);
  for (uint32_t u = 0; u < h->vary.n_units; u++)
    if (h->vary.unit[u].varies)
      vary_flip(&h->vary, u, side[u] ? h->front : h->back);
}

static void change_side(struct halves *h, uint32_t unit, uint8_t *side) {
  vary_flip(&h->vary, unit, h->front);
  vary_flip(&h->vary, unit, h->back);
  side[unit] ^= 1;
}

/* Moves units until no move lowers the cost or a limit is reached. Returns the cost. */
static double refine(struct halves *h, uint8_t *side) {
  compute_sums(h, side);
  double cost = cost_now(h);
  bool moved = true;
  for (uint32_t pass = 0; pass < HALVES_PASSES && moved; pass++) {
    moved = false;
    for (uint32_t u = 0; u < h->vary.n_units && h->tries > 0; u++) {
      if (!h->vary.unit[u].varies)
        continue;
      h->tries--;
      change_side(h, u, side);
      double now = cost_now(h);
      if (now < cost - HALVES_STEP) {
        cost = now;
        moved = true;
      } else {
        change_side(h, u, side);
      }
    }
  }
  return cost;
}

/* Estimates the values of the more varied half from the second half of the sample. */
static double late_distinct(struct halves *h, const uint8_t *side) {
  uint32_t rows = h->vary.n_rows / 2;
  compute_sums(h, side);
  uint32_t front = vary_count(&h->vary, h->front + rows, rows);
  uint32_t back = vary_count(&h->vary, h->back + rows, rows);
  return estimate_distinct(MAX_OF(front, back), rows, 1, 1e9);
}

/* Whether a unit is in the order and belongs to this component (UINT32_MAX: any). */
static bool fits(const struct halves *h, uint32_t unit, uint32_t component) {
  const struct vary *v = &h->vary;
  return unit < v->n_units && h->rank[unit] != UINT32_MAX &&
         (component == UINT32_MAX || v->unit[unit].component == component);
}

/* The unit of the order that is closest to this one in the vector, preferably in the same
 * component. If unit - d wraps around, fits() rejects it. */
static uint32_t neighbour(const struct halves *h, uint32_t unit) {
  uint32_t component = h->vary.unit[unit].component;
  for (uint32_t round = 0; round < 2; round++, component = UINT32_MAX)
    for (uint32_t d = 0; d < h->vary.n_units; d++) {
      if (fits(h, unit - d, component))
        return unit - d;
      if (fits(h, unit + d, component))
        return unit + d;
    }
  return unit;
}

/* Splits the order of n units where that is cheapest. The other units follow their
 * neighbours. */
static void cut_order(struct halves *h, uint32_t n, uint8_t *side) {
  struct vary *v = &h->vary;
  double best = 1e300;
  uint32_t front = 1;
  memset(side, 0, v->n_units);
  memset(h->rank, 0xFF, v->n_units * sizeof *h->rank);
  for (uint32_t i = 0; i < n; i++)
    h->rank[h->order[i]] = i;
  compute_sums(h, side);
  for (uint32_t i = 0; i + 1 < n; i++) {
    change_side(h, h->order[i], side);
    double cost = cost_now(h);
    if (cost < best) {
      best = cost;
      front = i + 1;
    }
  }
  for (uint32_t u = 0; u < v->n_units; u++) {
    side[u] = h->rank[neighbour(h, u)] < front;
  }
}

static bool open_halves(struct halves *h, const struct ts_shape *shape,
                        const struct ts_batch *sample, struct budget *budget, size_t *size) {
  if (!vary_open(&h->vary, shape, sample, HALVES_ROWS, budget))
    return false;
  size_t rows = h->vary.n_rows, units = h->vary.n_units;
  *size = (rows + 1) * sizeof *h->cost + 2 * rows * sizeof *h->front +
          units * (2 * sizeof *h->order + 2);
  h->cost = budget_alloc(budget, BUDGET_OTHER, *size);
  if (h->cost == NULL) {
    vary_close(&h->vary);
    return false;
  }
  h->front = (void *)(h->cost + rows + 1);
  h->back = h->front + rows;
  h->order = (uint32_t *)(h->back + rows);
  h->rank = h->order + units;
  h->side = (uint8_t *)(h->rank + units);
  h->trial = h->side + units;
  fill_costs(h);
  return true;
}

static uint64_t mask_of(const struct vary_unit *unit) {
  return (uint64_t)unit->mask << unit->offset % 8 * 8;
}

/* Derives the sides from a mask. A unit is in the front half if any of its bits is. */
static void sides_of(const struct halves *h, const uint64_t *front, uint8_t *side) {
  for (uint32_t u = 0; u < h->vary.n_units; u++) {
    const struct vary_unit *unit = &h->vary.unit[u];
    side[u] = (front[unit->offset / 8] & mask_of(unit)) != 0;
  }
}

static bool has_both(const struct halves *h, const uint8_t *side) {
  uint32_t in_front = 0;
  for (uint32_t u = 0; u < h->vary.n_units; u++)
    in_front += side[u];
  return in_front > 0 && in_front < h->vary.n_units;
}

/* Puts the best split into h->side. False if the given one is good enough. */
static bool choose(struct halves *h, const uint64_t *front) {
  struct vary *v = &h->vary;
  bool chosen = false;
  sides_of(h, front, h->trial);
  double late = HALVES_LATE * late_distinct(h, h->trial);
  compute_sums(h, h->trial);
  double least = cost_now(h) - HALVES_MIN_GAIN;
  for (uint32_t start = 0; start < 2; start++) {
    if (start == 1) {
      uint32_t most = MIN_OF(v->n_units, HALVES_UNITS);
      uint32_t n = arrange_units(v, h->order, most);
      if (n < 2)
        break;
      cut_order(h, n, h->trial);
    }
    h->tries = HALVES_TRIES;
    double cost = refine(h, h->trial);
    if (cost >= least || !has_both(h, h->trial) || late_distinct(h, h->trial) > late)
      continue;
    least = cost;
    chosen = true;
    memcpy(h->side, h->trial, v->n_units);
  }
  return chosen;
}

bool halves_choose(const struct ts_shape *shape, const struct ts_batch *sample,
                   struct budget *budget, uint64_t *front) {
  struct halves h = {.cost = NULL};
  size_t size;
  if (sample->n < HALVES_MIN_SAMPLE || !open_halves(&h, shape, sample, budget, &size))
    return false;
  bool chosen = choose(&h, front);
  if (chosen) {
    memset(front, 0, ts_stride(shape));
    for (uint32_t u = 0; u < h.vary.n_units; u++)
      if (h.side[u])
        front[h.vary.unit[u].offset / 8] |= mask_of(&h.vary.unit[u]);
  }
  budget_free(budget, BUDGET_OTHER, h.cost, size);
  vary_close(&h.vary);
  return chosen;
}
