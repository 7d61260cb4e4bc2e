/* work.c - numbers the parts of a batch of rows, and turns numbers back into states.
 *
 * A column holds one position's numbers for all rows. See parts.h.
 *
 * A batch is processed by tree position, children first, not by row. Where a row's part equals
 * that of the previous row, as most do among the successors of one state, so does its number,
 * and no lookup is needed. This is the incremental insertion of Laarman, van de Pol, Weber
 * ("Parallel recursive state compression for free", SPIN 2011, section 3) with a sibling in
 * place of the parent, so it need not know where rows come from. The slots of the other rows
 * are prefetched before they are looked up. The last row's parts are kept for the next batch,
 * so a position at which no row differs costs only one test: its column is already filled.
 */
#include "store/parts/parts.h"

#include <assert.h>
#include <string.h>

#define WORK_INLINE static inline __attribute__((always_inline))
#define PARTS_LARGE (256u << 10) /* tables above this size are prefetched */

/* The state of a column of ids between batches. FILLED: every entry holds the last row's
 * number. MIXED: only the first entry does. NONE: the last row has no number. Entry 0 of a
 * column is for the row before the batch, and entry i + 1 for row i.
 *
 * parts_number() relies on these values. FILLED is 0, so that one test finds the columns that
 * need no work. NONE is bit 0, the bit of row 0 in `differs`, and so forces a lookup of that
 * row.
 */
enum { COLUMN_FILLED = 0, COLUMN_NONE = 1, COLUMN_MIXED = 2 };

/* Forgets the numbers of the previous row. */
static void forget_row(struct parts_work *w) {
  memset(w->column, COLUMN_NONE, w->parts->positions);
  memset(w->older, UINT8_MAX, w->parts->positions * sizeof *w->older); /* NODES_NONE */
}

bool parts_begin(struct parts_work *w, struct parts *p) {
  size_t positions = p->positions, leaves = p->leaves, stride = p->cut.stride;
  *w = (struct parts_work){.parts = p};
  w->size = positions * (sizeof *w->differs + (PARTS_COLUMN + 2) * sizeof *w->id + 1) +
            leaves * (PARTS_BATCH + 2) * sizeof *w->key + stride;
  w->block = budget_alloc(p->budget, BUDGET_STORE, w->size);
  if (!w->block)
    return false;
  p->work_bytes += w->size;
  w->key = w->block;
  w->differs = w->key + leaves * PARTS_BATCH;
  w->before.leaf = w->differs + positions;
  w->leaf = w->before.leaf + leaves;
  w->before.row = (uint8_t *)(w->leaf + leaves);
  w->id = (uint32_t *)(void *)(w->before.row + stride);
  w->down = w->id + positions * PARTS_COLUMN;
  w->older = w->down + positions;
  w->column = (uint8_t *)(w->older + positions);
  forget_row(w);
  return true;
}

void parts_end(struct parts_work *w) {
  assert(w->parts->work_bytes >= w->size);
  w->parts->work_bytes -= w->size;
  budget_free(w->parts->budget, BUDGET_STORE, w->block, w->size);
  *w = (struct parts_work){0};
}

void parts_cut(struct parts_work *w, const struct ts_batch *batch, uint32_t from, uint32_t n) {
  cut_rows(&w->parts->cut, &w->before, batch, from, n, w->key, w->differs);
}

/* The keys of the rows at one position: a leaf's bits, or the numbers of its two children. */
struct keys {
  const uint64_t *leaf;
  const uint32_t *left, *right;
};

static inline struct keys keys_of(const struct parts_work *w, uint32_t k) {
  const struct parts_position *position = &w->parts->position[k];
  if (k < w->parts->leaves)
    return (struct keys){.leaf = w->key + k * PARTS_BATCH};
  return (struct keys){.left = w->id + position->left * PARTS_COLUMN + 1,
                       .right = w->id + position->right * PARTS_COLUMN + 1};
}

/* Here and below, `inner` says that the position is not a leaf. It should be a constant. */
WORK_INLINE uint64_t key_at(const struct keys *keys, uint32_t i, bool inner) {
  return inner ? keys->left[i] | (uint64_t)keys->right[i] << 32 : keys->leaf[i];
}

/* Prefetches what the lookups of the rows in the bit set `rows` will read. */
static void prefetch_rows(const struct nodes *nodes, struct keys keys, uint64_t rows,
                          bool inner) {
  uint64_t hash[PARTS_BATCH];
  uint32_t n = 0;
  for (; rows; rows &= rows - 1) {
    uint32_t i = (uint32_t)__builtin_ctzll(rows);
    hash[n] = nodes_hash(nodes, key_at(&keys, i, inner));
    nodes_prefetch(nodes, hash[n++]);
  }
  for (uint32_t i = 0; i < n; i++)
    nodes_prefetch_key(nodes, hash[i]);
}

/* Writes a number to id[from .. to), and to up to 8 entries after that, for which PARTS_COLUMN
 * allows. */
static inline void put_number(uint32_t *id, uint32_t from, uint32_t to, uint32_t number) {
  do {
    for (uint32_t i = 0; i < 8; i++)
      id[from + i] = number;
    from += 8;
  } while (from < to);
}

/* Numbers the parts of n rows at position k. Returns n, or the number of rows done before
 * memory ran out. When a part changes between siblings, it usually changes back to the parent's
 * value in the next row, so the last value but one is tried before the table.
 *
 * The table's struct is copied, so that the compiler knows that storing numbers does not change
 * it.
 */
WORK_INLINE uint32_t number_rows(struct parts_work *w, uint32_t k, uint32_t n, bool add,
                                 bool inner) {
  struct parts *p = w->parts;
  struct nodes *table = &p->position[k].nodes, nodes = *table;
  struct keys keys = keys_of(w, k);
  uint32_t *id = w->id + k * PARTS_COLUMN, row = 0, older = w->older[k];
  uint32_t last = w->column[k] == COLUMN_NONE ? NODES_NONE : id[0];
  uint64_t last_key = last == NODES_NONE ? 0 : nodes.key[last];
  uint64_t older_key = older == NODES_NONE ? 0 : nodes.key[older];
  for (uint64_t rows = w->differs[k]; rows; rows &= rows - 1) {
    uint32_t i = (uint32_t)__builtin_ctzll(rows), found = older;
    uint64_t key = key_at(&keys, i, inner);
    put_number(id, row, i + 1, last);
    if (key != older_key || older == NODES_NONE) {
      uint64_t hash = nodes_hash(&nodes, key);
      found = nodes_find(&nodes, key, hash);
      if (found == NODES_NONE && add) {
        found = nodes_add(table, p->budget, BUDGET_STORE, key, hash);
        if (found == NODES_NONE)
          return i;
        nodes = *table;
      }
    }
    older = last;
    older_key = last_key;
    last = found;
    last_key = key;
    row = i + 1;
  }
  put_number(id, row, n + 1, last);
  id[0] = last;
  w->older[k] = older;
  w->column[k] = last == NODES_NONE ? COLUMN_NONE : COLUMN_MIXED;
  return n;
}

static uint32_t number_leaf(struct parts_work *w, uint32_t k, uint32_t n, bool add) {
  return number_rows(w, k, n, add, false);
}

static uint32_t number_inner(struct parts_work *w, uint32_t k, uint32_t n, bool add) {
  return number_rows(w, k, n, add, true);
}

static uint32_t number_part(struct parts_work *w, uint32_t k, uint32_t n, bool add) {
  const struct nodes *nodes = &w->parts->position[k].nodes;
  if (nodes_reserved(nodes) > PARTS_LARGE)
    prefetch_rows(nodes, keys_of(w, k), w->differs[k], k >= w->parts->leaves);
  return (k < w->parts->leaves ? number_leaf : number_inner)(w, k, n, add);
}

/* Fills the column with the previous row's number, when no row differs at this position. */
static void fill_column(struct parts_work *w, uint32_t k) {
  uint32_t *id = w->id + k * PARTS_COLUMN;
  put_number(id, 0, PARTS_BATCH + 1, id[0]);
  w->column[k] = COLUMN_FILLED;
}

uint32_t parts_number(struct parts_work *w, uint32_t n, bool add) {
  assert(n <= PARTS_BATCH);
  const struct parts *p = w->parts;
  uint64_t *differs = w->differs;
  uint32_t cut = n;
  for (uint32_t k = 0; k < p->positions && n > 0; k++) {
    const struct parts_position *position = &p->position[k];
    if (k >= p->leaves)
      differs[k] = differs[position->left] | differs[position->right];
    if ((differs[k] | w->column[k]) == 0)
      continue;
    differs[k] |= w->column[k] & COLUMN_NONE;
    differs[k] &= UINT64_MAX >> (64 - n);
    if (differs[k] == 0)
      fill_column(w, k);
    else
      n = number_part(w, k, n, add);
  }
  if (n < cut)
    forget_row(w); /* the last row that was cut has no numbers */
  return n;
}

bool parts_assemble(const struct parts_work *w) {
  const struct parts *p = w->parts;
  uint32_t *down = w->down, leaves = p->leaves;
  for (uint32_t k = p->positions; k-- > leaves;) {
    const struct parts_position *position = &p->position[k];
    if (!nodes_has(&position->nodes, down[k]))
      return false;
    uint64_t pair = position->nodes.key[down[k]];
    down[position->left] = (uint32_t)pair;
    down[position->right] = (uint32_t)(pair >> 32);
  }
  for (uint32_t k = 0; k < leaves; k++) {
    const struct nodes *nodes = &p->position[k].nodes;
    if (!nodes_has(nodes, down[k]))
      return false;
    w->leaf[k] = nodes->key[down[k]];
  }
  return true;
}

void parts_assemble_leaf(const struct parts_work *w, uint64_t leaf) {
  assert(w->parts->leaves == 1);
  w->leaf[0] = leaf;
}

uint32_t parts_unrow(const struct parts_work *w, uint8_t *row) {
  const struct parts *p = w->parts;
  cut_join(&p->cut, w->leaf, row);
  uint64_t length = w->leaf[0] & p->cut.length_mask; /* a packed state starts with this */
  return pack_finish(p->pack, (const uint8_t *)&length, row);
}

/* For each position, a bitmap of the parts that some state uses. */
struct parts_marks {
  struct parts_work *work;
  uint64_t **live;
};

void parts_mark(struct parts_marks *marks) {
  const struct parts_work *w = marks->work;
  if (!parts_assemble(w))
    return;
  for (uint32_t k = 0; k < w->parts->positions; k++)
    marks->live[k][w->down[k] / 64] |= UINT64_C(1) << (w->down[k] % 64);
}

/* The tree store needs this after it has removed states, since their parts stay in the tables.
 */
bool parts_sweep(struct parts_work *w, void (*each)(void *context, struct parts_marks *),
                 void *context) {
  struct parts *p = w->parts;
  size_t size = p->positions * sizeof(uint64_t *);
  for (uint32_t k = 0; k < p->positions; k++)
    size += p->position[k].nodes.n / 64 * 8 + 8;
  uint64_t **live = budget_alloc(p->budget, BUDGET_STORE, size);
  if (!live)
    return false;
  uint64_t *at = (uint64_t *)(live + p->positions);
  for (uint32_t k = 0; k < p->positions; k++) {
    live[k] = at;
    at += p->position[k].nodes.n / 64 + 1;
  }
  struct parts_marks marks = {w, live};
  each(context, &marks);
  bool done = true;
  for (uint32_t k = 0; k < p->positions; k++)
    done = nodes_sweep(&p->position[k].nodes, p->budget, BUDGET_STORE, live[k]) && done;
  forget_row(w);
  budget_free(p->budget, BUDGET_STORE, live, size);
  return done;
}

size_t parts_check_bytes(const struct parts *p) {
  return p->cut.stride;
}

const char *parts_check_row(const struct parts_work *w, uint8_t *row) {
  const struct parts *p = w->parts;
  uint32_t length = parts_unrow(w, row);
  for (uint32_t k = 0; k < p->leaves; k++) {
    if (cut_leaf(&p->cut, k, row, length, false) != w->leaf[k])
      return "parts: a leaf of a state is not what its row makes";
  }
  return NULL;
}
