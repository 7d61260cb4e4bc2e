/* expr.c - translates expressions of the model to C, with the run-time checks of their
 * operands.
 *
 * Values are int32_t. Overflow must wrap, so arithmetic whose range may exceed 32 bits is
 * unsigned. An expression with only one possible value becomes a constant. Checks become
 * statements before the expression, in evaluation order. If the right operand of a
 * short-circuit operator has checks, they go inside an `if` on the left operand. The lower*()
 * functions return the nesting depth (`height`) of their text, and deep text goes into a
 * temporary, so that no compiler has to nest hundreds of parentheses. The kinds that only
 * models with instances have are printed by emit.special, which calls back for their operands.
 */
#include "native/emit/emit.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* With `bare`, the text is printed without its outer parentheses. */
static uint32_t lower(struct emit *, const struct emit_context *, const struct ir_expr *,
                      bool bare);
static uint32_t lower_truth(struct emit *, const struct emit_context *, const struct ir_expr *,
                            bool bare);

static void put(struct emit *e, const char *text) {
  text_puts(&e->expr, text);
}

static void put_number(struct emit *e, int32_t value) {
  if (value == INT32_MIN)
    put(e, "(-2147483647 - 1)");
  else
    text_printf(&e->expr, value < 0 ? "(%d)" : "%d", (int)value);
}

/* ---- checks of operands ---- */

/* Run-time checks of array indices, divisors and shift counts.
 *
 * The operand has just been appended to `expr`, at `from`. If its range requires a check, these
 * functions print one, replace the operand by a temporary or a constant, and return true.
 *
 * A check that always fails leaves a harmless constant as the operand, so that the text still
 * compiles.
 */

static const char *spilled(const struct emit *e, size_t from) {
  return e->expr.at && from < e->expr.length ? e->expr.at + from : "0";
}

static void check_fault(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        const char *condition) {
  emit_check(e, in, emit_operand_fault(e, x), "%s", condition);
}

/* Checks the index of an array element against the bounds. */
static bool emit_check_index(struct emit *e, const struct emit_context *in,
                             const struct ir_expr *x, size_t from) {
  if (!ir_node_may_fail(x))
    return false;
  struct ir_range r = ir_range(x->a);
  int64_t n = x->variable->length;
  char condition[64];
  if (r.low >= n || r.high < 0) {
    emit_drop(e, from);
    check_fault(e, in, x, "1");
    text_puts(&e->expr, "0");
    return true;
  }
  emit_spill(e, from);
  if (r.low >= 0)
    snprintf(condition, sizeof condition, "%s >= %lld", spilled(e, from), (long long)n);
  else if (r.high < n)
    snprintf(condition, sizeof condition, "%s < 0", spilled(e, from));
  else
    snprintf(condition, sizeof condition, "(uint32_t)%s >= %lldu", spilled(e, from),
             (long long)n);
  check_fault(e, in, x, condition);
  return true;
}

/* Checks the right operand of an operator. */
static bool emit_check_operand(struct emit *e, const struct emit_context *in,
                               const struct ir_expr *x, size_t from) {
  const struct ir_failure *f = ir_operators[x->kind].failure;
  if (!ir_node_may_fail(x))
    return false;
  if (ir_fails_for_all(x->kind, ir_range(x->b))) {
    emit_drop(e, from);
    check_fault(e, in, x, "1");
    text_puts(&e->expr, "1");
    return true;
  }
  char condition[64];
  emit_spill(e, from);
  if (f->is_inside && f->low == f->high)
    snprintf(condition, sizeof condition, "%s == %d", spilled(e, from), (int)f->low);
  else
    snprintf(condition, sizeof condition, "(uint32_t)%s%s %s %uu", spilled(e, from),
             f->low == 0 ? "" : arena_printf(e->arena, " - %uu", (uint32_t)f->low),
             f->is_inside ? "<=" : ">", (uint32_t)f->high - (uint32_t)f->low);
  check_fault(e, in, x, condition);
  return true;
}

/* ---- the state vector ---- */

/* A variable's offset. In models with instances, locals are relative to a frame. */
static void emit_variable_offset(struct emit *e, const struct emit_context *in,
                                 const struct ir_variable *v) {
  if (e->by_offset) {
    text_printf(&e->expr, "%u", v->offset);
    return;
  }
  if (v->owner && e->has_frames)
    text_printf(&e->expr, "%s + ", in->frame);
  emit_variable_ref(e, &e->expr, v);
}

/* An IR_AT: whether a process is at a control location. */
static void emit_location_test(struct emit *e, const struct emit_context *in,
                               const struct ir_expr *x) {
  const struct ir_process *p = x->process;
  text_puts(&e->expr, "(");
  emit_cell(&e->expr, emit_base(e, in, p->location_slot), p->location_bytes, false);
  if (e->by_offset)
    text_printf(&e->expr, "%u", p->location_offset);
  else
    emit_location_name(&e->expr, p);
  text_puts(&e->expr, emit_cell_end(p->location_bytes, false));
  text_printf(&e->expr, " == %u)", x->location);
}

/* An IR_COUNT: the number of messages in a channel. A rendezvous channel counts as empty. */
static void emit_message_count(struct emit *e, const struct emit_context *in,
                               const struct ir_expr *x) {
  const struct ir_channel *c = x->channel;
  if (!c->capacity) {
    text_puts(&e->expr, "0");
    return;
  }
  emit_cell(&e->expr, emit_base(e, in, c->count_slot), c->count_bytes, false);
  if (e->by_offset)
    text_printf(&e->expr, "%u", c->count_offset);
  else
    emit_count_name(&e->expr, c);
  text_puts(&e->expr, emit_cell_end(c->count_bytes, false));
}

/* ---- references ---- */

static uint32_t lower_index(struct emit *e, const struct emit_context *in,
                            const struct ir_expr *x) {
  size_t from = e->expr.length;
  uint32_t height = lower(e, in, x->a, false);
  return emit_check_index(e, in, x, from) ? 0 : height;
}

void emit_index(struct emit *e, const struct emit_context *in,
                const struct ir_expr *reference) {
  lower_index(e, in, reference);
}

/* Appends a read of a variable or array element. A constant becomes a literal, and a constant
 * array a table. */
static uint32_t lower_variable(struct emit *e, const struct emit_context *in,
                               const struct ir_expr *x) {
  const struct ir_variable *v = x->variable;
  uint32_t bytes = ir_type_bytes(v->type);
  uint32_t height = 0;
  if (!v->length || (v->is_const && x->kind == IR_VARIABLE)) {
    put_number(e, v->length && v->initial ? v->initial[0] : 0);
    return 0;
  }
  if (v->is_const) {
    text_printf(&e->expr, "table_%u[", emit_table(e, v));
    height = lower_index(e, in, x);
    put(e, "]");
    return 1 + height;
  }
  if (emit_register(e, in, &e->expr, v))
    return 0;
  bool is_signed = v->type->is_signed;
  struct emit_context own = *in; /* the index uses the frame of the evaluating process */
  own.frame = in->own_frame;
  emit_cell(&e->expr, emit_base(e, in, v->first_slot), bytes, is_signed);
  emit_variable_offset(e, in, v);
  if (x->kind == IR_ELEMENT) {
    text_printf(&e->expr, bytes > 1 ? " + %u * " : " + ", bytes);
    height = lower_index(e, &own, x);
  }
  put(e, emit_cell_end(bytes, is_signed));
  return 1 + height;
}

/* ---- operators ---- */

/* True if the value is always 0 or 1. */
static bool is_truth(const struct ir_expr *x) {
  switch (x->kind) {
  case IR_AT:
  case IR_LOCATED:
  case IR_ENABLED:
  case IR_STUCK:
  case IR_NONPROGRESS:
  case IR_ACCEPTED:
  case IR_POLL:
  case IR_ELSE:
  case IR_TIMEOUT:
    return true;
  default:
    return ir_operator_is(x->kind, IR_BOOLEAN);
  }
}

static bool is_single(struct ir_range r) {
  return r.low == r.high;
}

static uint32_t lower_unary(struct emit *e, const struct emit_context *in,
                            const struct ir_expr *x) {
  uint32_t height;
  switch (x->kind) {
  case IR_NOT:
    if (is_truth(x->a)) {
      put(e, "!");
      return 1 + lower(e, in, x->a, false);
    }
    height = lower(e, in, x->a, false);
    put(e, " == 0");
    return 1 + height;
  case IR_NEG:
    put(e, ir_wraps(x) ? "(int32_t)(0u - (uint32_t)" : "-");
    height = lower(e, in, x->a, false);
    put(e, ir_wraps(x) ? ")" : "");
    return 1 + height;
  default:
    put(e, ir_operators[x->kind].spelling);
    return 1 + lower(e, in, x->a, false);
  }
}

/* Appends the right operand, with a check if it needs one. */
static uint32_t lower_checked(struct emit *e, const struct emit_context *in,
                              const struct ir_expr *x) {
  size_t from = e->expr.length;
  uint32_t height = lower(e, in, x->b, false);
  return emit_check_operand(e, in, x, from) ? 0 : height;
}

/* INT32_MIN / -1 traps on common machines. */
static bool may_trap(const struct ir_expr *x) {
  struct ir_range b = ir_range(x->b);
  return ir_range(x->a).low == INT32_MIN && b.low <= -1 && b.high >= -1;
}

/* The C function that computes an operator; NULL if C's own operator does. One that C lacks is
 * defined on first use. */
static const char *function_of(struct emit *e, const struct ir_expr *x) {
  const struct ir_operator *op = &ir_operators[x->kind];
  if ((x->kind == IR_DIV || x->kind == IR_MOD) && may_trap(x)) {
    e->helpers |= x->kind == IR_DIV ? EMIT_DIVIDE : EMIT_MODULO;
    return x->kind == IR_DIV ? "divide" : "modulo";
  }
  if (op->facts & IR_IN_C)
    return NULL;
  const char *name = arena_printf(e->arena, "operator_%s", op->name);
  const uint32_t end = (uint32_t)e->tables.length;
  if (emit_define(e, op, end) == end)
    text_printf(&e->tables, "static __attribute__((unused)) int32_t %s(int32_t a%s) { %s }\n",
                name, op->arity == 2 ? ", int32_t b" : "", op->code);
  return name;
}

static uint32_t lower_call(struct emit *e, const struct emit_context *in,
                           const struct ir_expr *x, const char *function) {
  text_printf(&e->expr, "%s(", function);
  uint32_t height = lower(e, in, x->a, false);
  if (x->b != NULL) {
    put(e, ", ");
    height = MAX_OF(height, lower_checked(e, in, x));
  }
  put(e, ")");
  return 1 + height;
}

/* C does not define the left shift of a negative number, so that is unsigned too. */
static uint32_t lower_binary(struct emit *e, const struct emit_context *in,
                             const struct ir_expr *x) {
  const bool wraps = ir_is_total(x->kind) && ir_wraps(x);
  const bool is_unsigned = wraps || x->kind == IR_SHL;
  put(e, is_unsigned ? "(int32_t)((uint32_t)" : "");
  uint32_t height = lower(e, in, x->a, false);
  text_printf(&e->expr, wraps ? " %s (uint32_t)" : " %s ", ir_operators[x->kind].spelling);
  height = MAX_OF(height, lower_checked(e, in, x));
  put(e, is_unsigned ? ")" : "");
  return 1 + height;
}

/* ---- short-circuit operators ---- */

/* Text positions for a ? b : c. If b or c printed statements, those must run only in their
 * branch, so branch() prints: int32_t t; if (a) { … t = b; } else { … t = c; } */
struct branches {
  size_t a, b, b_end, c, c_end; /* positions in `expr` */
  size_t a_end;
  size_t for_b, for_c; /* where the statements of b and c start in `out` */
};

static const char *substring(struct emit *e, const struct text *t, size_t from, size_t to) {
  return arena_text(e->arena, t->at + from, to - from);
}

/* Replaces the text of a ? b : c by a temporary that such an `if` statement sets. */
static uint32_t branch(struct emit *e, const struct branches *at) {
  if (e->out->failed || e->expr.failed)
    return 0;
  uint32_t t = e->temps++;
  const char *a = substring(e, &e->expr, at->a, at->a_end);
  const char *b = substring(e, &e->expr, at->b, at->b_end);
  const char *c = substring(e, &e->expr, at->c, at->c_end);
  const char *for_b = substring(e, e->out, at->for_b, at->for_c);
  const char *for_c = substring(e, e->out, at->for_c, e->out->length);
  emit_drop(e, at->a);
  e->out->length = at->for_b;
  emit_line(e, "int32_t t%u;", t);
  emit_line(e, "if (%s) {", a);
  text_puts(e->out, for_b);
  emit_line(e, "  t%u = %s;", t, b);
  emit_line(e, "} else {");
  text_puts(e->out, for_c);
  emit_line(e, "  t%u = %s;", t, c);
  emit_line(e, "}");
  text_printf(&e->expr, "t%u", t);
  return 0;
}

/* a && b is a ? b : 0; a || b is a ? 1 : b; a imply b is a ? b : 1. */
static uint32_t lower_lazy(struct emit *e, const struct emit_context *in,
                           const struct ir_expr *x) {
  struct branches at = {.a = e->expr.length};
  bool or = x->kind == IR_OR;
  put(e, x->kind == IR_IMPLY ? "!" : "");
  size_t operand = e->expr.length;
  uint32_t height = lower_truth(e, in, x->a, false);
  at.a_end = e->expr.length;
  at.for_b = at.for_c = e->out->length;
  put(e, x->kind == IR_AND ? " && " : " || ");
  size_t right = e->expr.length;
  e->depth++;
  height = 1 + MAX_OF(height, lower_truth(e, in, x->b, false));
  e->depth--;
  if (e->out->length == at.for_b)
    return height;
  size_t right_end = e->expr.length;
  put(e, x->kind == IR_AND ? "0" : "1");
  at.b = or ? right_end : right;
  at.b_end = or ? e->expr.length : right_end;
  at.c = or ? right : right_end;
  at.c_end = or ? right_end : e->expr.length;
  at.for_c = or ? at.for_b : e->out->length;
  size_t start = at.a;
  at.a = operand;
  height = branch(e, &at);
  /* Remove the "!" of an implication: the branches test the operand itself. */
  if (start != operand && !e->expr.failed) {
    memmove(e->expr.at + start, e->expr.at + operand, e->expr.length - operand + 1);
    e->expr.length -= operand - start;
  }
  return height;
}

static uint32_t lower_condition(struct emit *e, const struct emit_context *in,
                                const struct ir_expr *x) {
  struct branches at = {.a = e->expr.length};
  uint32_t height = lower_truth(e, in, x->a, false);
  at.a_end = e->expr.length;
  at.for_b = e->out->length;
  put(e, " ? ");
  at.b = e->expr.length;
  e->depth++;
  height = MAX_OF(height, lower(e, in, x->b, false));
  at.b_end = e->expr.length;
  at.for_c = e->out->length;
  put(e, " : ");
  at.c = e->expr.length;
  height = MAX_OF(height, lower(e, in, x->c, false));
  e->depth--;
  at.c_end = e->expr.length;
  return e->out->length == at.for_b ? 1 + height : branch(e, &at);
}

/* ---- all kinds ---- */

static uint32_t lower_operator(struct emit *e, const struct emit_context *in,
                               const struct ir_expr *x) {
  if (ir_operator_is(x->kind, IR_LAZY))
    return x->kind == IR_COND ? lower_condition(e, in, x) : lower_lazy(e, in, x);
  const char *function = function_of(e, x);
  if (function != NULL)
    return lower_call(e, in, x, function);
  return ir_arity(x->kind) == 1 ? lower_unary(e, in, x) : lower_binary(e, in, x);
}

static uint32_t lower_leaf(struct emit *e, const struct emit_context *in,
                           const struct ir_expr *x) {
  switch (x->kind) {
  case IR_CONST:
    put_number(e, x->value);
    return 0;
  case IR_AT:
    emit_location_test(e, in, x);
    return 1;
  case IR_COUNT:
    emit_message_count(e, in, x);
    return 0;
  default:
    return lower_variable(e, in, x);
  }
}

static uint32_t lower(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                      bool bare) {
  size_t start = e->expr.length, statements = e->out->length;
  uint32_t height;
  if (x->kind == IR_OVER)
    return lower(e, in, x->a, bare);
  if (ir_is_special(x->kind) || x->kind == IR_SHARED) {
    height = e->special(e, in, x);
  } else if (!ir_is_operator(x->kind)) {
    height = lower_leaf(e, in, x);
  } else {
    put(e, bare ? "" : "(");
    height = lower_operator(e, in, x);
    put(e, bare ? "" : ")");
  }
  struct ir_range r = ir_range(x);
  if (is_single(r) && e->out->length == statements) {
    emit_drop(e, start);
    put_number(e, r.low);
    return 0;
  }
  if (height > IR_MAX_HEIGHT) {
    emit_spill(e, start);
    return 0;
  }
  return height;
}

/* Like lower(), but converts the value to 0 or 1. */
static uint32_t lower_truth(struct emit *e, const struct emit_context *in,
                            const struct ir_expr *x, bool bare) {
  if (is_truth(x))
    return lower(e, in, x, bare);
  struct ir_range r = ir_range(x);
  size_t start = e->expr.length, statements = e->out->length;
  put(e, bare ? "" : "(");
  uint32_t height = lower(e, in, x, false);
  put(e, bare ? " != 0" : " != 0)");
  if ((r.low > 0 || r.high < 0 || is_single(r)) && e->out->length == statements) {
    emit_drop(e, start);
    put(e, r.low > 0 || r.high < 0 ? "1" : "0");
    return 0;
  }
  return height + 1;
}

void emit_operand(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  lower(e, in, x, false);
}

void emit_bare(struct emit *e, const struct emit_context *in, const struct ir_expr *x) {
  lower(e, in, x, true);
}

void emit_truth(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                bool bare) {
  lower_truth(e, in, x, bare);
}

void emit_spill_operand(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        char *name, size_t size) {
  size_t from = e->expr.length;
  lower(e, in, x, false);
  emit_spill(e, from);
  snprintf(name, size, "%s", e->expr.failed ? "0" : e->expr.at + from);
  emit_drop(e, from);
}

/* Prints the guard and discards the text, since only printing shows whether it has checks. */
enum emit_decided emit_decide(struct emit *e, const struct emit_context *in,
                              const struct ir_expr *x) {
  if (!x)
    return EMIT_ALWAYS;
  struct ir_range r = ir_range(x);
  if (r.low <= 0 && r.high >= 0 && !is_single(r))
    return EMIT_DEPENDS;
  size_t from = e->expr.length, statements = e->out->length;
  uint32_t temps = e->temps;
  lower_truth(e, in, x, true);
  bool pure = e->out->length == statements;
  emit_drop(e, from);
  if (!e->out->failed)
    e->out->length = statements;
  e->temps = temps;
  assert(e->has_frames || e->out->failed || e->expr.failed ||
         ir_is_never(x) == (pure && r.low == 0));
  return !pure ? EMIT_DEPENDS : is_single(r) && r.low == 0 ? EMIT_NEVER : EMIT_ALWAYS;
}
