/* tables.c - numbers the faults, truncations and constant arrays that the code refers to.
 *
 * A fault or truncation gets one number per construct of the model, however often its code is
 * printed (a receiver's effects appear in each of its handshakes). A constant array becomes a
 * table on first use, because an unused table would raise a warning.
 *
 * Faults are numbered nowhere else; the interpreter looks them up (numbering.h). Trails store
 * the numbers, so the order in which checks are first printed, and which are omitted, must
 * stay.
 */
#include "native/emit/emit.h"

#include <string.h>

uint32_t emit_number(struct emit *e, const void *key, enum step_use use, uint32_t next) {
  const uint32_t known = pair_map_find(&e->numbering.numbers, (uintptr_t)key, use);
  if (known != PAIR_MAP_NONE)
    return known;
  pair_map_add(e->arena, &e->numbering.numbers, (uintptr_t)key, use, next);
  return next;
}

uint32_t emit_fault(struct emit *e, const void *key, enum step_use use, struct span span,
                    const char *message) {
  uint32_t number = emit_number(e, key, use, e->faults.n);
  if (number == e->faults.n)
    *ARENA_PUSH(e->arena, &e->faults) =
        (struct ts_fault){.message = arena_text(e->arena, message, strlen(message)),
                          .position = ir_position(span),
                          .has_successor = !(e->model->legacy.unrevised & IR_REVISION_2)};
  return number;
}

uint32_t emit_truncation(struct emit *e, const void *key, struct span span) {
  uint32_t number = emit_number(e, key, STEP_TRUNCATION, e->truncations.n);
  if (number == e->truncations.n)
    *ARENA_PUSH(e->arena, &e->truncations) = ir_position(span);
  return number;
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
  uint32_t number = emit_number(e, v, STEP_TABLE, e->n_tables);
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
