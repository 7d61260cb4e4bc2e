/* channel_kinds.c - groups channels by their layout. See channel_kinds.h. */
#include "ir/model/channel_kinds.h"

static bool same_layout(const struct ir_channel *a, const struct ir_channel *b) {
  if (a->capacity != b->capacity || a->n_fields != b->n_fields ||
      a->is_unordered != b->is_unordered)
    return false;
  for (uint32_t f = 0; f < a->n_fields; f++) {
    const struct ir_type *x = a->field[f], *y = b->field[f];
    if (x != y && (!x || !y || x->bits != y->bits || x->is_signed != y->is_signed))
      return false;
  }
  return true;
}

struct channel_kinds kinds_find(const struct ir_model *m) {
  const size_t most = m->n_channels + (size_t)1;
  struct channel_kinds kinds = {.model = m,
                                .at = ARENA_ARRAY(m->arena, most, const struct ir_channel *),
                                .global =
                                    ARENA_ARRAY(m->arena, most, const struct ir_channel *),
                                .of = ARENA_ARRAY(m->arena, most, uint32_t)};
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    uint32_t k = 0;
    kinds.max_fields = MAX_OF(kinds.max_fields, c->n_fields);
    if (c->capacity > 0 && c->owner && !c->owner->n_instances) /* its cells have no layout */
      continue;
    while (k < kinds.n && !same_layout(kinds.at[k], c))
      k++;
    if (k == kinds.n)
      kinds.at[kinds.n++] = c;
    kinds.of[i] = k;
    if (c->owner == NULL)
      kinds.global[++kinds.n_globals] = c;
    kinds.has_locals |= c->owner && c->owner->n_instances;
    kinds.has_rendezvous |= c->capacity == 0;
  }
  return kinds;
}

uint32_t kinds_constant(const struct channel_kinds *kinds, const struct ir_expr *x) {
  const uint32_t number = (uint32_t)ir_fixed_channel(kinds->model, x);
  return number <= kinds->n_globals ? number : 0;
}

static const struct ir_channel *channel_of(const struct channel_kinds *kinds,
                                           const struct ir_operation *o) {
  return kinds->global[kinds_constant(kinds, o->channel)];
}

/* A receive with `keep` leaves the message, so it takes no part in a rendezvous. */
bool kinds_may_receive(const struct channel_kinds *kinds, const struct ir_edge *e) {
  if (e->operation == NULL || e->operation->is_send || e->operation->keep)
    return false;
  const struct ir_channel *c = channel_of(kinds, e->operation);
  return c != NULL ? c->capacity == 0 : kinds->has_rendezvous;
}

bool kinds_has_receive(const struct channel_kinds *kinds, const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (kinds_may_receive(kinds, &p->edge[i]))
      return true;
  return false;
}

bool kinds_may_initiate(const struct channel_kinds *kinds, const struct ir_edge *e) {
  if (e->operation == NULL || !ir_awaits_offer(kinds->model, e->operation))
    return true;
  const struct ir_channel *c = channel_of(kinds, e->operation);
  return c == NULL || c->capacity > 0;
}

bool kinds_may_differ(const struct channel_kinds *kinds, const struct ir_operation *o) {
  const struct ir_channel *c = channel_of(kinds, o);
  for (uint32_t k = 0; c == NULL && k < kinds->n; k++)
    if (kinds->at[k]->capacity == 0 && kinds->at[k]->n_fields != o->n_values)
      return true;
  return c != NULL && c->n_fields != o->n_values;
}

struct ir_range kinds_offered(const struct channel_kinds *kinds, const struct ir_operation *o,
                              uint32_t i, bool *always) {
  const struct ir_channel *c = channel_of(kinds, o);
  struct ir_range all = {INT32_MAX, INT32_MIN};
  *always = true;
  for (uint32_t k = 0; k < kinds->n; k++) {
    const struct ir_channel *one = c ? c : kinds->at[k];
    if (one->capacity)
      continue;
    *always &= i < one->n_fields;
    struct ir_range r = {0, 0};
    if (i < one->n_fields)
      r = ir_type_range(one->field[i]);
    all.low = MIN_OF(r.low, all.low);
    all.high = MAX_OF(r.high, all.high);
  }
  return all;
}
