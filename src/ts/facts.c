/* facts.c - looks up the facts that apply to a state. See facts.h. */
#include "ts/facts.h"

#include "base/bits.h"

uint32_t facts_location(const struct ts_shape *shape, const struct ts_instance *p,
                        const uint8_t *state) {
  const struct ts_slot *slot = shape->slot;
  if ((p->live_slot != TS_NONE && ts_value(&slot[p->live_slot], state) <= p->number) ||
      (p->tag_slot != TS_NONE && ts_value(&slot[p->tag_slot], state) != p->tag))
    return TS_NONE;
  return p->location_slot == TS_NONE ? 0 : (uint32_t)ts_value(&slot[p->location_slot], state);
}

struct ts_range facts_local_actions(const struct ts_shape *shape, const struct ts_local *q,
                                    const uint8_t *state) {
  const uint32_t l = facts_location(shape, &q->process, state);
  if (l >= q->n_locations || !q->is_local[l])
    return (struct ts_range){0, 0};
  return (struct ts_range){q->first_action + q->first[l], q->first[l + 1] - q->first[l]};
}

/* Sets slots to random values that fit them, or to zero if `random` is NULL. */
static void overwrite(const struct ts_slot *slot, uint32_t n, uint8_t *state,
                      uint64_t *random) {
  for (const struct ts_slot *end = slot + n; slot < end; slot++) {
    uint32_t word = 0;
    if (random != NULL) {
      word = (uint32_t)(bits_next_random(random) >> 20 & bits_lowest(slot->bits));
      if (slot->is_signed && slot->bits > 0 && slot->bits < 32 && word >> (slot->bits - 1))
        word |= UINT32_MAX << slot->bits;
    }
    if (slot->bytes == 1)
      state[slot->offset] = (uint8_t)word;
    else
      ts_write(state + slot->offset, slot->bytes, word);
  }
}

static bool overwrite_all(const struct ts_shape *shape, const struct ts_facts *f,
                          uint8_t *state, uint64_t *random) {
  bool any = false;
  for (uint32_t i = 0; i < f->dead.n; i++) {
    const struct ts_dead *d = &f->dead.at[i];
    const uint32_t location = facts_location(shape, &d->process, state);
    const uint32_t l = MIN_OF(location, d->n_locations);
    for (uint32_t k = d->start[l]; k < d->start[l + 1]; k++) {
      const uint32_t first = d->slots[k].first + (d->slots[k].is_own ? d->shift : 0);
      overwrite(&shape->slot[first], d->slots[k].n, state, random);
      any = true;
    }
  }
  for (uint32_t i = 0; i < f->inert.n; i++)
    if (ts_slot_exists(shape, f->inert.at[i].first, state)) {
      overwrite(&shape->slot[f->inert.at[i].first], f->inert.at[i].n, state, random);
      any = true;
    }
  return any;
}

static void write_constants(const struct ts_shape *shape, const struct ts_facts *f,
                            uint8_t *state, bool as_zero) {
  for (uint32_t i = 0; i < f->n_constants; i++) {
    const struct ts_constant *c = &f->constant[i];
    const struct ts_slot *slot = &shape->slot[c->slot];
    if (ts_slot_exists(shape, c->slot, state))
      ts_write(state + slot->offset, slot->bytes, as_zero ? 0 : (uint32_t)c->value);
  }
}

bool facts_scramble(const struct ts_shape *shape, const struct ts_facts *f, uint8_t *state,
                    uint64_t *random) {
  return overwrite_all(shape, f, state, random);
}

void facts_clear(const struct ts_shape *shape, const struct ts_facts *f, uint8_t *state) {
  overwrite_all(shape, f, state, NULL);
  write_constants(shape, f, state, true);
}

bool facts_has_constants(const struct ts_shape *shape, const struct ts_facts *f,
                         const uint8_t *state) {
  for (uint32_t i = 0; i < f->n_constants; i++) {
    const struct ts_constant *c = &f->constant[i];
    if (ts_slot_exists(shape, c->slot, state) &&
        ts_value(&shape->slot[c->slot], state) != c->value)
      return false;
  }
  return true;
}

bool facts_may_miss_argument(const struct ts_shape *shape, const struct ts_facts *f,
                             const uint8_t *state, const struct ts_batch *successors) {
  bool may_start = false;
  for (uint32_t i = 0; i < f->n_constants && !may_start; i++)
    may_start =
        f->constant[i].is_parameter && !ts_slot_exists(shape, f->constant[i].slot, state);
  for (uint32_t i = 0; i < successors->n && may_start; i++) {
    const struct ts_edge *e = &successors->edge[i];
    /* A new process can print in the same event only after a rendezvous. */
    if (e->kind == TS_MODEL_ERROR
            ? !shape->fault[e->fault].is_rejection ||
                  shape->action[e->event.action].mover->may_meet
            : !facts_has_constants(shape, f, successors->rows + i * successors->stride))
      return true;
  }
  return false;
}

void facts_restore(const struct ts_shape *shape, const struct ts_facts *f, uint8_t *state) {
  write_constants(shape, f, state, false);
}
