/* channel_family.c - groups channels by their declaration. See channel_family.h. */
#include "ir/model/channel_family.h"

enum { COMPUTED = 0 };

static uint32_t family_of(const struct ir_model *m, const struct ir_edge *edge) {
  if (edge->operation == NULL)
    return edge->channel->index + 1;
  const struct ir_expr *e = edge->operation->channel;
  e = e->kind == IR_EXCLUSIVE ? e->a : e;
  const bool is_table =
      e->kind == IR_ELEMENT && e->variable->is_const && e->variable->initial != NULL;
  const int32_t number = e->kind == IR_CONST ? e->value
                         : is_table          ? e->variable->initial[0]
                                             : 0;
  if (number <= 0 || (uint32_t)number > m->n_channels)
    return COMPUTED;
  uint32_t first = 0;
  while (m->channel[first]->handle != m->channel[number - 1]->handle)
    first++;
  return first + 1;
}

struct channel_families channel_families_of(const struct ir_model *m,
                                            const struct ir_edge *edge) {
  const uint32_t own = family_of(m, edge), all = m->n_channels + 1;
  return (struct channel_families){{own, all}, {own, own == COMPUTED ? all : COMPUTED}};
}
