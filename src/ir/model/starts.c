/* starts.c - finds the cells of the table of initial states. See starts.h. */
#include "ir/ir.h"

uint32_t ir_start_slot(const struct ir_start_cell *c) {
  if (c->variable != NULL)
    return c->variable->first_slot + c->index;
  return c->field == TS_NONE ? c->channel->count_slot
                             : ir_channel_cell(c->channel, c->index, c->field).slot;
}

uint32_t ir_start_cell_of(const struct ir_starts *s, const struct ir_variable *v,
                          uint32_t element) {
  for (uint32_t i = 0; i < s->n_cells; i++)
    if (s->cell[i].variable == v && s->cell[i].index == element)
      return i;
  return TS_NONE;
}
