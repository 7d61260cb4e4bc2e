/* positions.c - sizes and positions in the state vector, and positions in the source text.
 *
 * Both layouts (layout.c and frames.c), the read and write sets and the generated code share
 * these functions, so that they agree.
 */
#include "ir/ir.h"

#include "ts/ts.h"

uint32_t ir_type_bytes(const struct ir_type *type) {
  if (!type)
    return 4;
  return type->bits <= 8 ? 1 : type->bits <= 16 ? 2 : 4;
}

struct ts_position ir_position(struct span span) {
  struct ts_position position = {NULL, 0, 0};
  if (span.source) {
    position.file = span.source->shown;
    position.line = source_line(span.source, span.begin);
    position.column = source_column(span.source, span.begin);
  }
  return position;
}

/* A channel is stored as one column per field, widest first, with a cell for each message that
 * fits. The message count follows the columns that are at least as wide as it is. */
void ir_arrange_columns(struct arena *arena, struct ir_channel *c) {
  struct ir_cell *column = ARENA_ARRAY(arena, c->n_fields, struct ir_cell), next = {0, 0};
  for (uint32_t bytes = 4; bytes > 0; bytes /= 2)
    for (uint32_t f = 0; f < c->n_fields; f++)
      if (ir_type_bytes(c->field[f]) == bytes) {
        column[f] = next;
        next = (struct ir_cell){next.offset + bytes * c->capacity, next.slot + c->capacity};
      }
  c->column = column;
}

struct ir_cell ir_channel_cell(const struct ir_channel *c, uint32_t message, uint32_t field) {
  const uint32_t bytes = ir_type_bytes(c->field[field]);
  struct ir_cell cell = {c->data_offset + c->column[field].offset + message * bytes,
                         c->data_slot + c->column[field].slot + message};
  if (c->count_bytes > bytes) {
    cell.offset += c->count_bytes;
    cell.slot++;
  }
  return cell;
}
