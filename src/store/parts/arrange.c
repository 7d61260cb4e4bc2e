/* arrange.c - orders units by hierarchical clustering.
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
#include "store/parts/arrange.h"

#include "base/system/sort.h"

#include <math.h>
#include <string.h>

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
  return shared > 0 ? shared : 0;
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
  a->n = n < max ? n : max;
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
    for (uint32_t j = 0; j < i; j++)
      a->linkage[i * a->n + j] = a->linkage[j * a->n + i] = dependence(a, i, j);
  }
  for (uint32_t x = 0, y = 0; nearest(a, &x, &y);)
    join(a, x, y);
  uint32_t n = 0; /* cluster 0 has absorbed all others */
  for (uint32_t i = 0; i != UINT32_MAX && a->n > 0; i = a->next[i])
    order[n++] = a->ranked[i].unit;
}

uint32_t arrange_units(const struct vary *v, uint32_t *order, uint32_t max) {
  uint32_t rows = v->n_rows < ARRANGE_ROWS ? v->n_rows : ARRANGE_ROWS, n = 0;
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
