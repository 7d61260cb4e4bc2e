/* parts.h - splits states into parts and numbers the parts, for the compressing stores.
 *
 * The packed state is cut into leaves of up to 64 bits, and binary trees are built over runs of
 * adjacent leaves. Each position in a tree has its own table (nodes.h) that numbers the values
 * seen there: bit strings at a leaf, and pairs of the children's numbers at an inner position.
 * A part is what lies below one position, and the root of a tree is called a top. The numbers
 * at all tops identify the state. parts.c builds the trees, and work.c fills the tables.
 */
#ifndef CAIRN_STORE_PARTS_PARTS_H
#define CAIRN_STORE_PARTS_PARTS_H

#include "store/parts/boundaries.h"
#include "store/parts/cut.h"
#include "store/parts/nodes.h"
#include "store/store.h"

#include "base/sink.h"
#include "ts/pack.h"

#define PARTS_BATCH  CUT_ROWS
#define PARTS_COLUMN (PARTS_BATCH + 9) /* the previous row, a batch, and 8 for overrun */

struct parts_position {
  struct nodes nodes;
  uint32_t left, right; /* inner: the children's positions; leaf: first bit, and width */
};

/* The positions of the tree below a top. */
struct parts_span {
  uint32_t leaf, leaf_end; /* its leaves: [leaf, leaf_end) */
  uint32_t inner; /* its inner positions run from here to the top, unless that is a leaf */
};

struct parts {
  struct budget *budget;
  struct pack *pack;
  struct cut cut;
  uint32_t bits;              /* the width of a packed state, including its length */
  uint32_t leaves, positions; /* leaves are numbered first, and children before parents */
  uint32_t tops;
  struct parts_position *position;
  uint32_t *top;           /* [tops]: the position of each top */
  struct parts_span *span; /* [tops] */
  void *block;
  size_t size;         /* the size of `block` */
  uint64_t work_bytes; /* the memory of all workers */
};

/* Per-worker data. For the current batch, `key` has a column of PARTS_BATCH values per leaf,
 * filled as cut_rows() says, and `id` has a column of PARTS_COLUMN numbers per position. `down`
 * and `leaf` describe a single state. */
struct parts_work {
  struct parts *parts;
  struct cut_previous before;
  uint64_t *key;
  uint32_t *id;
  uint64_t *differs; /* [positions]: bit i: row i differs there from the previous row */
  uint32_t *older;   /* [positions]: the number that preceded the current one */
  uint8_t *column;   /* [positions]: the state of each column of `id`; see work.c */
  uint32_t *down;    /* [positions]: the numbers of one state's parts */
  uint64_t *leaf;    /* [leaves]: the leaves of one state */
  void *block;
  size_t size; /* the size of `block` */
};

/* False if the budget is exhausted; there is then nothing to close. */
[[nodiscard]] bool parts_open(struct parts *, const struct store_config *, enum parts_form);
void parts_close(struct parts *);

/* False if the budget is exhausted; there is then nothing to end. */
[[nodiscard]] bool parts_begin(struct parts_work *, struct parts *);
void parts_end(struct parts_work *);

/* Bytes taken from the budget, and bytes in use, including those of workers. */
uint64_t parts_reserved(const struct parts *);
uint64_t parts_used(const struct parts *);

/* Cuts rows [from, from + n) into leaves, with n at most PARTS_BATCH. They become the current
 * batch, numbered from 0. See cut.h. */
void parts_cut(struct parts_work *, const struct ts_batch *, uint32_t from, uint32_t n);
/* Numbers all parts of the n rows that were just cut. Unknown parts are inserted if `add`, and
 * otherwise get NODES_NONE. Returns n, or the number of rows done before memory ran out. */
uint32_t parts_number(struct parts_work *, uint32_t n, bool add);

/* The number at a top for row i of the current batch. */
static inline uint32_t parts_at(const struct parts_work *w, uint32_t top, uint32_t i) {
  return w->id[w->parts->top[top] * PARTS_COLUMN + i + 1];
}

/* Given the numbers at the tops in work->down, writes the state's leaves to work->leaf. False
 * if some part does not exist. */
bool parts_assemble(const struct parts_work *);
/* Sets work->leaf for a state that is a single leaf. */
void parts_assemble_leaf(const struct parts_work *, uint64_t leaf);
/* Unpacks work->leaf into a row and returns its length. */
uint32_t parts_unrow(const struct parts_work *, uint8_t *row);

/* Frees unused parts by mark and sweep. For every state, `each` must put the numbers at its
 * tops into work->down and call parts_mark(). False if memory ran out. There must be no other
 * worker. */
struct parts_marks;
[[nodiscard]] bool parts_sweep(struct parts_work *,
                               void (*each)(void *context, struct parts_marks *),
                               void *context);
void parts_mark(struct parts_marks *);

/* See arrays/save.h. */
void parts_save(const struct parts *, struct sink *);
[[nodiscard]] bool parts_load(struct parts *, struct sink *);

/* A description of the first broken invariant of the tables, or NULL. */
const char *parts_check(const struct parts *);
/* Checks that the state in work->leaf survives unpacking and cutting. `row` is a buffer of
 * parts_check_bytes(). */
const char *parts_check_row(const struct parts_work *, uint8_t *row);
size_t parts_check_bytes(const struct parts *);

#endif
