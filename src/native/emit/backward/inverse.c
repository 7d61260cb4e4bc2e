/* inverse.c - inverts an expression of a single unknown with a lookup table.
 *
 * Timers are often updated by an expression that cannot be solved, such as `(t - 1) | ((t ==
 * 255) * 255)`. If the unknown has few values, the generator evaluates the expression for each,
 * and emits a table from each result to the values that give it.
 */
#include "native/emit/backward/predecessors.h"

#include "ir/model/static_value.h"

#include <stdio.h>

enum { RESULTS = 256, MAX_VALUES = 256 };

/* True if the reference is certainly the unknown `at`, as opposed to having it in its index,
 * e->a. */
static bool is_the_unknown(const struct pred_gen *b, const struct ir_expr *e,
                           const struct pred_slot *at) {
  bool certain = false;
  return (e->kind == IR_VARIABLE || pred_unknown_in(b, e->a, &certain) == NULL) &&
         pred_unknown_in(b, e, &certain) == at && certain;
}

/* True if `at` is the only variable that the expression reads, apart from constant ones. */
static bool reads_only(const struct pred_gen *b, const struct ir_expr *e,
                       const struct pred_slot *at) {
  if (e == NULL || e->kind == IR_CONST)
    return true;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return e->variable->is_const ? reads_only(b, e->a, at) : is_the_unknown(b, e, at);
  return ir_is_operator(e->kind) && reads_only(b, e->a, at) && reads_only(b, e->b, at) &&
         reads_only(b, ir_third(e), at);
}

/* The callback of value_of(), which gives every variable the value being tried. */
static struct ir_value leaf(const void *context, const struct ir_expr *) {
  return value_known(*(const int32_t *)context);
}

/* The values that give result i are list[start[i]] to list[start[i + 1] - 1]. */
struct inverse {
  uint32_t start[RESULTS + 1];
  int32_t list[MAX_VALUES];
};

/* Evaluates e for each value of the unknown, truncates the result to the types `first` and
 * `second`, and sorts the values by the result's low byte, with a counting sort. A value
 * without a result is dropped. */
static struct inverse invert(const struct values *values, const struct ir_expr *e,
                             const struct ir_type *first, const struct ir_type *second) {
  struct inverse found = {{0}, {0}};
  int32_t from[MAX_VALUES];
  uint8_t result[MAX_VALUES];
  uint32_t n = 0;
  for (int64_t v = INT64_MIN; values_next(values, &v);) {
    from[n] = (int32_t)v;
    const struct ir_value value = value_of(e, leaf, &from[n]);
    result[n] = (uint8_t)values_truncate_one(values_truncate_one(value.value, first), second);
    if (value.known)
      found.start[result[n]]++;
    if (value.known)
      n++;
  }
  /* start[i] becomes the end of the values of result i */
  for (uint32_t i = 1; i <= RESULTS; i++)
    found.start[i] += found.start[i - 1];
  while (n-- > 0)
    found.list[--found.start[result[n]]] = from[n];
  return found;
}

/* Prints `start` as the table comes_N, and `list` as list_N, with a final 0 so that it is never
 * empty. */
static void print(struct pred_gen *b, const struct inverse *inverse, uint32_t table) {
  struct text *out = &b->e->tables;
  const uint32_t n = inverse->start[RESULTS];
  text_printf(out, "static const uint16_t comes_%u[%u] = {", table, RESULTS + 1);
  for (uint32_t i = 0; i <= RESULTS; i++)
    text_printf(out, "%u,", inverse->start[i]);
  text_printf(out, "};\nstatic const int32_t list_%u[%u] = {", table, n + 1);
  for (uint32_t i = 0; i < n; i++)
    text_printf(out, "%d,", (int)inverse->list[i]);
  text_puts(out, "0};\n");
  b->entries += RESULTS + n;
}

/* The method needs a stored byte, and an expression that cannot cause a model error.
 *
 * The table covers the values that the unknown has at any time, since the assignment may be in
 * the middle of an action. Half of the limit on b->entries is left for pairs.c, whose tables
 * reject unreachable predecessors. */
bool pred_invert(struct pred_gen *b, const struct ir_expr *e, const struct ir_type *first,
                 const struct pred_temporary *t) {
  bool certain = false;
  struct pred_slot *at = pred_unknown_in(b, e, &certain);
  if (at == NULL || !certain || t->type == NULL || t->type->bits > 8 || !reads_only(b, e, at) ||
      small_steps_may_fail(e)) /* `(1 / x) && 0` has no value if x is 0 */
    return false;
  const struct values values = pred_values(b, at, true);
  if (values_count(&values) > MAX_VALUES || b->entries > PRED_MAX_ENTRIES / 2)
    return false;
  const struct inverse inverse = invert(&values, e, first, t->type);
  const uint32_t name = b->names++, table = b->sets++;
  print(b, &inverse, table);
  emit_line(
      b->e,
      "for (uint32_t k%u = comes_%u[(uint8_t)%s]; k%u < comes_%u[(uint8_t)%s + 1]; k%u++) {",
      name, table, t->text, name, table, t->text, name);
  pred_open_loop(b);
  struct pred_text value;
  snprintf(value.at, sizeof value.at, "list_%u[k%u]", table, name);
  pred_set(b, at, value.at);
  return true;
}
