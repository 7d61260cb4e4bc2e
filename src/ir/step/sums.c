/* sums.c - evaluates long sums without reading their terms one by one. See interpreter.h.
 *
 * A term that depends on a single cell is tabulated, by evaluating it on a path of its own for
 * each range of that cell that it tells apart.
 */
#include "ir/step/interpreter.h"

enum {
  MIN_TERMS = 6,        /* fewer have few combinations */
  MAX_TERMS = 256,      /* of one call; they are kept on the stack */
  MAX_WEIGHT = INT8_MAX /* the cost of a total grows with the partial sums that it can have */
};

struct probe {
  struct stepper_path path;
  uint32_t cell;
  bool reads_others;
  int32_t value, high; /* of the cell; the largest one that gives the same answers */
};

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  struct probe *p = (struct probe *)path;
  p->reads_others |= p->cell != TS_NONE && p->cell != cell;
  p->cell = cell;
  if (p->value < bound && bound <= p->high)
    p->high = (int32_t)(bound - 1);
  return p->value >= bound;
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  const int32_t value = ((struct probe *)path)->value;
  is_at_least(path, cell, value + (int64_t)1);
  return value;
}

/* Other kinds rely on the cells being a state of the model. */
static bool may_probe(const struct ir_expr *x) {
  return x == NULL ||
         ((!ir_is_special(x->kind) || x->kind == IR_CHECKED || x->kind == IR_LOCATED ||
           x->kind == IR_LENGTH || x->kind == IR_FOREIGN || x->kind == IR_SELF) &&
          may_probe(x->a) && may_probe(x->b) && (x->kind != IR_COND || may_probe(x->c)));
}

/* False unless the table has the term's value on the interpreter's path. */
static bool tabulate(struct interpreter *in, const struct ir_expr *x, int32_t sign,
                     struct stepper_term *t) {
  struct probe p = {{.read = read_cell, .is_at_least = is_at_least}, TS_NONE, .high = -1};
  struct interpreter trial = *in;
  trial.path = &p.path;
  for (t->n = 0; t->n < STEPPER_PIECES && p.high < INT32_MAX; t->n++) {
    p.value = p.high + 1;
    p.high = INT32_MAX;
    const int32_t value = in->m->value(&trial, x);
    if (trial.has_failed || p.reads_others || p.cell == TS_NONE || value < -MAX_WEIGHT ||
        value > MAX_WEIGHT)
      break;
    t->cell = p.cell;
    t->high[t->n] = p.high;
    t->value[t->n] = (int8_t)(sign * value);
  }
  return t->n > 1 && step_is_at_least(in, t->cell, 0) &&
         !step_is_at_least(in, t->cell, t->high[t->n - 1] + (int64_t)1);
}

struct terms {
  uint32_t n, rest; /* the sum of those without a table */
  struct stepper_term at[MAX_TERMS];
};

static bool is_sum(const struct ir_expr *x) {
  return x->kind == IR_ADD || x->kind == IR_SUB;
}

static void collect(struct interpreter *in, const struct ir_expr *x, int32_t sign,
                    struct terms *t) {
  if (is_sum(x)) {
    collect(in, x->a, sign, t);
    collect(in, x->b, x->kind == IR_SUB ? -sign : sign, t);
  } else if (t->n < MAX_TERMS && may_probe(x) && tabulate(in, x, sign, &t->at[t->n])) {
    t->n++;
  } else {
    t->rest += (uint32_t)sign * (uint32_t)in->m->value(in, x);
  }
}

static uint32_t count_terms(const struct ir_expr *x) {
  return is_sum(x) ? count_terms(x->a) + count_terms(x->b) : 1;
}

bool step_is_long_sum(const struct interpreter *in, const struct ir_expr *x) {
  return in->path->total != NULL && !in->is_summing && count_terms(x) >= MIN_TERMS;
}

int32_t step_long_sum(struct interpreter *in, const struct ir_expr *x) {
  struct terms t;
  t.n = t.rest = 0;
  in->is_summing = true;
  collect(in, x, 1, &t);
  in->is_summing = false;
  return (int32_t)(t.rest + (uint32_t)in->path->total(in->path, t.at, t.n));
}
