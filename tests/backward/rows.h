/* rows.h - all rows that the types of a small model have room for, by number. */
#ifndef CAIRN_TESTS_BACKWARD_ROWS_H
#define CAIRN_TESTS_BACKWARD_ROWS_H

#include "ir/ir.h"
#include "ts/ts.h"

struct digit { /* the values of a slot */
  uint32_t slot;
  int64_t low;
  uint64_t n;
};

struct rows {
  const struct ts_shape *shape;
  const struct ir_model *model; /* NULL: it has no instances */
  struct digit *digit;          /* by slot; to be freed */
  bool is_wide;                 /* some slot has more than eight bits */
};

/* How many there are; 0: more than `most`. The model may be NULL. */
uint64_t rows_open(struct rows *, const struct ts *, const struct ir_model *, uint64_t most);
/* False: no state has that number. */
bool rows_write(const struct rows *, uint64_t number, uint8_t *row);
/* UINT64_MAX: the types have no room for it. */
uint64_t rows_number(const struct rows *, const uint8_t *row);
/* A bit for each of the first 64 slots that is there in the row of that number. */
uint64_t rows_there(const struct rows *, uint64_t number);
uint32_t rows_length(const struct rows *, const uint8_t *row);

#endif
