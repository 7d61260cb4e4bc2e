/* independence.c - computes the independence relation from read and write sets, one bitmap row
 * for each action.
 *
 * The sets are inverted once, to list the readers and writers of each item (a slot, or a group
 * of slots). An action's row starts with all bits set. Then the actions are removed that read
 * or write what it writes, or write what it reads. Two items overlap if they share a slot, so
 * groups are also compared with slots and with each other.
 *
 * With 20,000 actions, the two bitmaps of one row take 5 KB. Only the rows grow with the square
 * of the number of actions, so they are cached in a fixed fraction of the budget. The oldest
 * row is evicted for a new one, and recomputed when it is needed again.
 */
#include "ts/independence.h"

#include "ts/sets.h"

#include "base/adjacency.h"
#include "base/bits.h"

#include <string.h>

#define MIN_ROWS        64u /* this many rows are cached, however long they are */
#define BUDGET_FRACTION 32u /* more rows may take up to 1/32 of the budget */

struct inverted { /* for each item, the actions whose set contains it */
  uint32_t *start, *item;
  size_t start_bytes, item_bytes;
};

struct independence {
  const struct ts_shape *shape;
  const uint32_t *rank; /* by action: its position in the caller's order; NULL: its number */
  struct budget *budget;
  uint32_t words; /* the length of one bitmap; a row has two */
  struct inverted readers, writers;
  /* By action, or NULL: the bitmap of the independent actions, followed by the bitmap of those
   * of lower rank. */
  uint64_t **row;
  uint32_t *kept; /* a ring of the cached actions; the oldest is at n_evicted % n_kept */
  uint32_t n_kept, n_evicted, max_rows;
};

static uint32_t n_items(const struct ts_shape *shape) {
  return shape->n_slots + shape->n_groups;
}

/* Inverts the read or write sets. False if the budget is exhausted. */
static bool invert(struct independence *ind, const struct ts_rows *rows,
                   struct inverted *inverted) {
  const struct ts_shape *shape = ind->shape;
  uint32_t n = rows->start == NULL ? 0 : shape->n_actions, end = n > 0 ? rows->start[n] : 0;
  inverted->start_bytes = (n_items(shape) + (size_t)3) * sizeof *inverted->start;
  inverted->item_bytes = (end + (size_t)1) * sizeof *inverted->item;
  inverted->start = budget_alloc(ind->budget, BUDGET_OTHER, inverted->start_bytes);
  inverted->item = budget_alloc(ind->budget, BUDGET_OTHER, inverted->item_bytes);
  if (inverted->start == NULL || inverted->item == NULL)
    return false;
  adjacency_reverse(n, rows->start, rows->item, n_items(shape), inverted->start,
                    inverted->item);
  return true;
}

static size_t row_bytes(const struct independence *ind) {
  return 2 * ind->words * sizeof(uint64_t);
}

static uint32_t row_limit(const struct independence *ind) {
  uint64_t max = budget_limit(ind->budget) / BUDGET_FRACTION / (row_bytes(ind) + 1);
  max = MAX_OF(MIN_ROWS, max);
  return (uint32_t)MIN_OF(max, ind->shape->n_actions);
}

struct independence *independence_open(const struct ts_shape *shape, const uint32_t *rank,
                                       struct budget *budget) {
  struct independence *ind = budget_alloc(budget, BUDGET_OTHER, sizeof *ind);
  if (ind == NULL)
    return NULL;
  ind->shape = shape;
  ind->rank = rank;
  ind->budget = budget;
  ind->words = BITS_WORDS(shape->n_actions);
  ind->max_rows = row_limit(ind);
  ind->row =
      budget_alloc(budget, BUDGET_OTHER, (shape->n_actions + (size_t)1) * sizeof *ind->row);
  ind->kept =
      budget_alloc(budget, BUDGET_OTHER, (ind->max_rows + (size_t)1) * sizeof *ind->kept);
  if (ind->row != NULL && ind->kept != NULL && invert(ind, &shape->reads, &ind->readers) &&
      invert(ind, &shape->writes, &ind->writers))
    return ind;
  independence_close(ind);
  return NULL;
}

static void free_inverted(struct independence *ind, struct inverted *inverted) {
  budget_free(ind->budget, BUDGET_OTHER, inverted->start, inverted->start_bytes);
  budget_free(ind->budget, BUDGET_OTHER, inverted->item, inverted->item_bytes);
}

void independence_close(struct independence *ind) {
  if (ind == NULL)
    return;
  for (uint32_t a = 0; ind->row != NULL && a < ind->shape->n_actions; a++)
    budget_free(ind->budget, BUDGET_OTHER, ind->row[a], row_bytes(ind));
  budget_free(ind->budget, BUDGET_OTHER, ind->row,
              (ind->shape->n_actions + (size_t)1) * sizeof *ind->row);
  budget_free(ind->budget, BUDGET_OTHER, ind->kept,
              (ind->max_rows + (size_t)1) * sizeof *ind->kept);
  free_inverted(ind, &ind->readers);
  free_inverted(ind, &ind->writers);
  budget_free(ind->budget, BUDGET_OTHER, ind, sizeof *ind);
}

/* ---- rows ---- */

/* Clears in the row the actions whose set contains this very item. */
static void remove_users(uint64_t *row, const struct inverted *inverted, uint32_t item) {
  for (uint32_t i = inverted->start[item]; i < inverted->start[item + 1]; i++)
    row[inverted->item[i] >> 6] &= ~(UINT64_C(1) << (inverted->item[i] & 63));
}

static bool is_used(const struct inverted *inverted, uint32_t item) {
  return inverted->start[item] < inverted->start[item + 1];
}

static bool group_overlaps(const struct ts_shape *shape, uint32_t group, uint32_t item) {
  return item < shape->n_slots ? sets_group_contains(shape, group, item)
                               : sets_groups_overlap(shape, group, item - shape->n_slots);
}

/* Removes from the row all actions whose set shares a slot with `item`. */
static void remove_overlapping(const struct independence *ind, uint64_t *row,
                               const struct inverted *inverted, uint32_t item) {
  const struct ts_shape *shape = ind->shape;
  if (item < shape->n_slots) {
    remove_users(row, inverted, item);
  } else {
    uint32_t g = item - shape->n_slots;
    for (uint32_t k = shape->group_start[g]; k < shape->group_start[g + 1]; k++)
      for (uint32_t i = 0; i < shape->group[k].n; i++)
        remove_users(row, inverted, shape->group[k].first + i);
  }
  for (uint32_t g = 0; g < shape->n_groups; g++)
    if (is_used(inverted, shape->n_slots + g) && group_overlaps(shape, g, item))
      remove_users(row, inverted, shape->n_slots + g);
}

/* Copies to `smaller` those actions of `row` that have a lower rank than `action`. */
static void add_smaller(const struct independence *ind, uint32_t action, const uint64_t *row,
                        uint64_t *smaller) {
  uint32_t word = action >> 6;
  if (ind->rank == NULL) {
    memcpy(smaller, row, word * sizeof *row);
    smaller[word] = row[word] & bits_lowest(action & 63);
    return;
  }
  for (uint32_t a = 0; a < ind->shape->n_actions; a++)
    if (bits_test(row, a) && ind->rank[a] < ind->rank[action])
      bits_set(smaller, a);
}

static void fill_row(const struct independence *ind, uint32_t action, uint64_t *row) {
  const struct ts_shape *shape = ind->shape;
  const struct ts_rows *reads = &shape->reads, *writes = &shape->writes;
  if (reads->start == NULL || writes->start == NULL)
    return; /* no sets are known, so no action is independent */
  memset(row, 0xFF, ind->words * sizeof *row);
  if (shape->n_actions % 64 != 0)
    row[ind->words - 1] = bits_lowest(shape->n_actions % 64);
  bits_clear(row, action);
  for (uint32_t i = writes->start[action]; i < writes->start[action + 1]; i++) {
    remove_overlapping(ind, row, &ind->readers, writes->item[i]);
    remove_overlapping(ind, row, &ind->writers, writes->item[i]);
  }
  for (uint32_t i = reads->start[action]; i < reads->start[action + 1]; i++)
    remove_overlapping(ind, row, &ind->writers, reads->item[i]);
  add_smaller(ind, action, row, row + ind->words);
}

/* Returns a zeroed row for the action: a new one, or the oldest if the cache is full. NULL if
 * the budget is exhausted. */
static uint64_t *allocate_row(struct independence *ind, uint32_t action) {
  uint64_t *row = NULL;
  if (ind->n_kept < ind->max_rows)
    row = budget_alloc(ind->budget, BUDGET_OTHER, row_bytes(ind));
  if (row != NULL) {
    ind->kept[ind->n_kept++] = action;
    return row;
  }
  if (ind->n_kept < MIN_ROWS)
    return NULL;
  uint32_t *oldest = &ind->kept[ind->n_evicted++ % ind->n_kept];
  row = ind->row[*oldest];
  ind->row[*oldest] = NULL;
  *oldest = action;
  memset(row, 0, row_bytes(ind));
  return row;
}

const uint64_t *independence_of(struct independence *ind, uint32_t action) {
  if (ind->row[action] != NULL)
    return ind->row[action];
  uint64_t *row = allocate_row(ind, action);
  if (row != NULL)
    fill_row(ind, action, row);
  ind->row[action] = row;
  return row;
}

const uint64_t *independence_before(struct independence *ind, uint32_t action) {
  if (__builtin_expect(ind->row[action] == NULL, 0) && independence_of(ind, action) == NULL)
    return NULL;
  return ind->row[action] + ind->words;
}
