/* relative.h - compares or builds the tuple of a row, starting from its parent's tuple.
 *
 * If the parent is known, only the components that the event changed are examined; the others
 * have the parent's numbers. The tops that each bit of an edge's `changed` mask covers are
 * precomputed.
 *
 * In this file `s` is w->tables. It is passed separately because inlining callers know its
 * address as a constant offset.
 */
#ifndef CAIRN_STORE_PARTS_RELATIVE_H
#define CAIRN_STORE_PARTS_RELATIVE_H

#include "store/parts/single.h"
#include "store/parts/tuples.h"
#include "store/store.h"

enum { RELATIVE_BITS = 64 }; /* of an edge's `changed` mask */

/* The tops in [from, to). */
struct relative_range {
  uint32_t from, to;
};

/* What all workers share. */
struct relative_tables {
  struct parts parts;
  struct tuples tuples;
  uint64_t always; /* components that count as changed in every row */
  struct relative_range affected[RELATIVE_BITS]; /* tops by bit of an edge's mask */
  size_t n_affected;                             /* the total length of these ranges */
};

/* Per-worker data for the current row. `bits` is its edge's mask, and `changed` lists the tops
 * that may differ from the parent's, whose new numbers go to `number`. Of the working tuples,
 * `from` is the parent's, `tuple` the row's, and `stored` and `differs` are scratch. */
struct relative {
  struct relative_tables *tables;
  struct parts_work parts;
  uint64_t bits;
  bool all; /* no parent, so all tops may differ; `bits` is then 0 */
  uint32_t n_changed;
  uint32_t *changed, *number;
  uint64_t base_id; /* the state whose tuple is in `from`; STORE_NONE: it is all zeros */
  uint64_t *from, *tuple, *stored, *differs;
  uint8_t *width;
  void *block;
  size_t size; /* the size of `block` */
};

/* The struct must be zeroed. False if the budget is exhausted; there is then nothing to
 * close. */
[[nodiscard]] bool relative_open(struct relative_tables *, const struct store_config *);
void relative_close(struct relative_tables *);

/* False if the budget is exhausted; there is then nothing to end. */
[[nodiscard]] bool relative_begin(struct relative *, struct relative_tables *);
void relative_end(struct relative *);

/* Starts an epoch whose fields fit the numbers of the current row, and rebuilds its tuple.
 * False if memory ran out. */
[[nodiscard]] bool relative_widen(struct relative *);

/* A description of the first broken invariant, or NULL. */
const char *relative_check(const struct relative *);

/* Loads the tuple of this state into w->from, or zeros for STORE_NONE. */
static inline void relative_set_base(const struct relative_tables *s, struct relative *w,
                                     uint64_t id) {
  if (id == w->base_id)
    return;
  const struct tuples *tuples = &s->tuples;
  w->base_id = id;
  if (id != STORE_NONE)
    tuples_load(tuples, id, w->from);
  else
    memset(w->from, 0, (tuples->words + 1) * sizeof *w->from);
}

/* Makes row i the current row: loads its parent's tuple and notes what may have changed. */
static inline struct single relative_select(const struct relative_tables *s, struct relative *w,
                                            const struct rows *rows, uint32_t i) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  uint64_t parent = rows->has_parents ? rows->parent[i] : STORE_NONE;
  w->all = parent >= s->tuples.n;
  w->bits = w->all ? 0 : edge->changed | s->always;
  relative_set_base(s, w, w->all ? STORE_NONE : parent);
  return (struct single){rows_at(rows, i), edge->length};
}

/* The tops that the lowest of these bits covers, or all tops. */
static inline struct relative_range relative_tops(const struct relative_tables *s, bool all,
                                                  uint64_t bits) {
  return all ? (struct relative_range){0, s->parts.tops} : s->affected[__builtin_ctzll(bits)];
}

/* Lists the tops at which the current row may differ from its parent. */
static inline void relative_list(const struct relative_tables *s, struct relative *w) {
  uint32_t n = 0, *changed = w->changed;
  uint64_t bits = w->bits;
  for (bool all = w->all; all || bits; bits &= bits - 1, all = false) {
    struct relative_range range = relative_tops(s, all, bits);
    for (uint32_t k = range.from; k < range.to; k++)
      changed[n++] = k;
  }
  w->n_changed = n;
}

/* relative_matches() for tuples that fit in registers. */
CUT_INLINE bool relative_matches_pair(const struct relative_tables *s, const struct relative *w,
                                      const struct single *row, uint64_t id, bool simd) {
  const struct tuples_field *field = s->tuples.field;
  const struct tuples_ones *ones = s->tuples.ones;
  tuples_pair stored = tuples_load_pair(&s->tuples, id, w->stored);
  tuples_pair differs = stored ^ tuples_as_pair(w->from);
  uint32_t *down = w->parts.down;
  uint64_t bits = w->bits;
  for (bool all = w->all; all || bits; bits &= bits - 1, all = false) {
    struct relative_range range = relative_tops(s, all, bits);
    for (uint32_t k = range.from; k < range.to; k++) {
      differs &= ~tuples_as_pair(ones[k].word);
      if (!single_matches(&s->parts, down, row, k, tuples_pair_get(stored, field[k]), simd))
        return false;
    }
  }
  return differs == 0;
}

/* relative_matches() for tuples of any length. */
CUT_INLINE bool relative_matches_long(const struct relative_tables *s, const struct relative *w,
                                      const struct single *row, uint64_t id, bool simd) {
  const struct tuples *t = &s->tuples;
  const struct tuples_field *field = t->field;
  uint64_t *stored = w->stored, *differs = w->differs, *base = w->from, all_words = 0;
  uint32_t *down = w->parts.down, words = t->words;
  uint64_t bits = w->bits;
  tuples_load(t, id, stored);
  for (uint32_t i = 0; i < words; i++)
    differs[i] = stored[i] ^ base[i];
  for (bool all = w->all; all || bits; bits &= bits - 1, all = false) {
    struct relative_range range = relative_tops(s, all, bits);
    for (uint32_t k = range.from; k < range.to; k++) {
      tuples_clear(differs, field[k]);
      if (!single_matches(&s->parts, down, row, k, tuples_get(stored, field[k]), simd))
        return false;
    }
  }
  for (uint32_t i = 0; i < words; i++)
    all_words |= differs[i];
  return all_words == 0;
}

/* Whether the current row equals the stored state `id`. */
CUT_INLINE bool relative_matches(const struct relative_tables *s, const struct relative *w,
                                 const struct single *row, uint64_t id, bool simd) {
  return s->tuples.words <= TUPLES_PAIR ? relative_matches_pair(s, w, row, id, simd)
                                        : relative_matches_long(s, w, row, id, simd);
}

enum relative_result { RELATIVE_FITS, RELATIVE_WIDE, RELATIVE_NONE };

/* Numbers the changed parts of the current row, inserting new ones if `add`, and builds
 * w->tuple. The tuple is valid only for RELATIVE_FITS. RELATIVE_WIDE: all parts have numbers,
 * but one does not fit its field. RELATIVE_NONE: a part is unknown or, with `add`, memory ran
 * out. */
CUT_INLINE enum relative_result relative_number(struct relative_tables *s, struct relative *w,
                                                const struct single *row, bool add, bool simd) {
  enum relative_result result = RELATIVE_FITS;
  uint64_t *tuple = w->tuple, *base = w->from;
  uint32_t *changed = w->changed, *down = w->parts.down, *numbers = w->number;
  relative_list(s, w);
  for (uint32_t i = 0; i < s->tuples.words; i++)
    tuple[i] = base[i];
  for (uint32_t i = 0, n = w->n_changed; i < n; i++) {
    uint32_t k = changed[i], number = single_number(&s->parts, down, row, k, add, simd);
    struct tuples_field field = s->tuples.field[k];
    if (number == NODES_NONE)
      return RELATIVE_NONE;
    numbers[k] = number;
    if ((uint64_t)number >> field.width != 0)
      result = RELATIVE_WIDE;
    if (result == RELATIVE_FITS) {
      tuples_clear(tuple, field);
      tuples_set(tuple, field, number);
    }
  }
  return result;
}

/* Collects the leaves of a state in parts.leaf. False if one of its parts does not exist. */
static inline bool relative_assemble(const struct relative *w, uint64_t id) {
  const struct relative_tables *s = w->tables;
  tuples_numbers(&s->tuples, id, s->parts.top, w->parts.down);
  return parts_assemble(&w->parts);
}

#endif
