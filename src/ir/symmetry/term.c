/* term.c - the store of terms, and the terms that depend on at most one cell. See term.h. */
#include "ir/symmetry/term.h"

#include "base/system/sort.h"

#include <string.h>

enum {
  MAX_INSERTED = 8,
  MAX_HEIGHT = 2000 /* passes recurse over terms, with a few hundred bytes of stack a level */
};

void terms_spend(struct terms *t, uint64_t work) {
  t->work -= (int64_t)work;
  if (t->work < 0)
    longjmp(*t->exhausted, 1);
}

void term_push(struct terms *t, uint32_t id) {
  *ARENA_PUSH(t->arena, &t->stack) = id;
}

static int compare_ids(const void *a, const void *b) {
  const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
  return (x > y) - (x < y);
}

/* Usually only a few operands have been added to sorted ones, and these are inserted. */
void term_sort(struct terms *t, uint32_t mark) {
  uint32_t *at = t->stack.at, inserted = 0;
  for (uint32_t i = mark + 1; i < t->stack.n; i++) {
    const uint32_t id = at[i];
    uint32_t k = i;
    if (at[i - 1] > id && inserted++ == MAX_INSERTED) {
      sort_items(at + mark, t->stack.n - mark, sizeof *at, compare_ids);
      return;
    }
    for (; k > mark && at[k - 1] > id; k--)
      at[k] = at[k - 1];
    at[k] = id;
  }
}

/* ---- the store ---- */

static uint32_t hash_of(const struct term *x) {
  uint64_t hash = (uint64_t)(uint32_t)x->value << 16 | (uint64_t)x->kind << 8 | x->op;
  for (uint32_t i = 0; i <= x->n; i++) {
    hash = (hash ^ (i < x->n ? x->arg[i] : 0)) * UINT64_C(0x9E3779B97F4A7C15);
    hash ^= hash >> 32;
  }
  return (uint32_t)hash;
}

static bool is_same(const struct term *a, const struct term *b) {
  return a->kind == b->kind && a->op == b->op && a->value == b->value && a->n == b->n &&
         (a->n == 0 || memcmp(a->arg, b->arg, a->n * sizeof *a->arg) == 0);
}

static uint16_t height_of(const struct terms *t, const struct term *x) {
  uint16_t height = 0;
  for (uint32_t i = 0; i < x->n && x->kind != TERM_TABLE; i++)
    if (t->term.at[x->arg[i]].height >= height)
      height = t->term.at[x->arg[i]].height + 1;
  return height;
}

uint32_t term_make(struct terms *t, struct term head, uint32_t mark) {
  head.n = t->stack.n - mark;
  head.arg = head.n == 0 ? NULL : t->stack.at + mark;
  head.negation = TERM_NONE;
  t->stack.n = mark;
  terms_spend(t, 2 + head.n / 2);
  const uint32_t hash = hash_of(&head);
  for (struct hash_probe p = hash_table_probe(&t->index, hash); hash_table_next(&p);)
    if (is_same(&t->term.at[p.number], &head))
      return p.number;
  head.height = height_of(t, &head);
  terms_spend(t, head.height > MAX_HEIGHT ? (uint64_t)t->work + 1 : 8);
  if (head.n > 0)
    head.arg =
        memcpy(ARENA_ARRAY(t->arena, head.n, uint32_t), head.arg, head.n * sizeof *head.arg);
  *ARENA_PUSH(t->arena, &t->term) = head;
  hash_table_add(t->arena, &t->index, hash, t->term.n - 1);
  return t->term.n - 1;
}

static uint32_t make_const(struct terms *t, int32_t value) {
  return term_make(t,
                   (struct term){.kind = TERM_CONST, .value = value, .range = {value, value}},
                   t->stack.n);
}

uint32_t term_const(struct terms *t, int32_t value) {
  return value == 0 ? TERM_FALSE : value == 1 ? TERM_TRUE : make_const(t, value);
}

void terms_open(struct terms *t) {
  *ARENA_PUSH(t->arena, &t->term) = (struct term){0};
  t->joined = ARENA_ARRAY(t->arena, TERMS_JOINED, struct joined);
  make_const(t, 0);
  make_const(t, 1);
}

uint32_t term_old(struct terms *t, uint32_t a) {
  const uint32_t mark = t->stack.n;
  if (term_is_const(t, a))
    return a;
  term_push(t, a);
  return term_make(
      t, (struct term){.kind = TERM_OPERATOR, .op = IR_OLD, .range = term_at(t, a).range},
      mark);
}

uint32_t term_before(const struct terms *t, uint32_t a) {
  return term_is_const(t, a)              ? a
         : term_is_operator(t, a, IR_OLD) ? term_at(t, a).arg[0]
                                          : TERM_NONE;
}

/* ---- functions of one cell ---- */

uint32_t value_list_find(const struct value_list *list, int32_t value) {
  uint32_t low = 0, high = list->n;
  while (low < high) {
    const uint32_t middle = (low + high) / 2;
    if (list->at[middle] < value)
      low = middle + 1;
    else
      high = middle;
  }
  return low < list->n && list->at[low] == value ? low : TS_NONE;
}

uint32_t term_table(struct terms *t, uint32_t cell, uint32_t mark) {
  struct ir_range range = {INT32_MAX, INT32_MIN};
  for (uint32_t i = mark; i < t->stack.n; i++) {
    const int32_t value = (int32_t)t->stack.at[i];
    range.low = MIN_OF(value, range.low);
    range.high = MAX_OF(value, range.high);
  }
  if (range.low < range.high)
    return term_make(
        t, (struct term){.kind = TERM_TABLE, .value = (int32_t)cell, .range = range}, mark);
  t->stack.n = mark;
  return term_const(t, range.low == range.high ? range.low : 0);
}

uint32_t term_cell(struct terms *t, uint32_t cell) {
  const struct cell *c = &t->cell[cell];
  const uint32_t mark = t->stack.n;
  if (c->values.is_any || !(t->has_tables || c->is_constant))
    return term_make(
        t, (struct term){.kind = TERM_CELL, .value = (int32_t)cell, .range = c->range}, mark);
  for (uint32_t i = 0; i < c->values.n; i++)
    term_push(t, (uint32_t)c->values.at[i]);
  return term_table(t, cell, mark);
}

static int32_t entry_of(const struct term *x, uint32_t i) {
  return x->kind == TERM_CONST ? x->value : (int32_t)x->arg[i];
}

/* An undefined result is a model error, so any value will do. */
static int32_t fold(enum ir_expr_kind op, int32_t a, int32_t b) {
  int32_t value = 0;
  return ir_fold(op, a, b, &value) ? value : 0;
}

uint32_t term_tabulate(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  const struct term x = term_at(t, a), y = term_at(t, b);
  if (x.kind == TERM_CONST && y.kind == TERM_CONST)
    return term_const(t, fold(op, x.value, y.value));
  if (term_before(t, a) != TERM_NONE && term_before(t, b) != TERM_NONE) {
    const uint32_t old = term_tabulate(t, op, term_before(t, a), term_before(t, b));
    return old == TERM_NONE ? TERM_NONE : term_old(t, old);
  }
  const struct term *table = x.kind == TERM_TABLE ? &x : &y, *other = table == &x ? &y : &x;
  if (table->kind != TERM_TABLE ||
      (other->kind != TERM_CONST && (other->kind != TERM_TABLE || x.value != y.value)))
    return TERM_NONE;
  const uint32_t mark = t->stack.n;
  terms_spend(t, table->n);
  for (uint32_t i = 0; i < table->n; i++)
    term_push(t, (uint32_t)fold(op, entry_of(&x, i), entry_of(&y, i)));
  return term_table(t, (uint32_t)table->value, mark);
}
