/* tables.c - looks up the numbers of faults, truncations and prints, and prints constant
 * arrays.
 *
 * ir/model/faults.h assigns those numbers, so the order of printing does not affect them. A
 * constant array becomes a table on first use, because an unused table would raise a warning.
 */
#include "native/emit/emit.h"

#include <stdio.h>
#include <stdlib.h>

uint32_t emit_number(const struct emit *e, const void *construct, enum ir_numbered what) {
  const uint32_t number = ir_number_of(&e->numbering.faults, construct, what);
  if (number == PAIR_MAP_NONE) {
    fprintf(stderr, "internal error: %s:%d: a construct without a number\n", __FILE__,
            __LINE__);
    abort();
  }
  return number;
}

/* Predecessors evaluate specialised copies of expressions, which are no part of the model. */
uint32_t emit_operand_fault(struct emit *e, const struct ir_expr *x) {
  if (e->is_backward)
    ir_add_operand_fault(&e->numbering.faults, x);
  return emit_number(e, x, IR_FAULT);
}

uint32_t emit_define(struct emit *e, const void *key, uint32_t next) {
  const uint32_t known = pair_map_find(&e->defined, (uintptr_t)key, 0);
  if (known != PAIR_MAP_NONE)
    return known;
  pair_map_add(e->arena, &e->defined, (uintptr_t)key, 0, next);
  return next;
}

static const char *table_type(const struct ir_variable *v) {
  uint32_t bytes = ir_type_bytes(v->type);
  if (bytes == 4)
    return "int32_t";
  if (bytes == 2)
    return v->type->is_signed ? "int16_t" : "uint16_t";
  return v->type->is_signed ? "int8_t" : "uint8_t";
}

uint32_t emit_table(struct emit *e, const struct ir_variable *v) {
  uint32_t number = emit_define(e, v, e->n_tables);
  if (number != e->n_tables)
    return number;
  e->n_tables++;
  text_printf(&e->tables, "static const __attribute__((unused)) %s table_%u[%u] = {",
              table_type(v), number, v->length);
  for (uint32_t i = 0; i < v->length; i++) {
    int32_t value = v->initial ? v->initial[i] : 0;
    text_puts(&e->tables, i % 16 ? " " : "\n  ");
    if (value == INT32_MIN)
      text_puts(&e->tables, "(-2147483647 - 1),");
    else
      text_printf(&e->tables, "%d,", (int)value);
  }
  text_puts(&e->tables, "\n};\n");
  return number;
}
