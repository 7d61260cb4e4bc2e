/* symmetry.c - renames states. See symmetry.h. */
#include "ts/symmetry.h"

#include <assert.h>
#include <string.h>

bool symmetry_applies(const struct ts_group *g, const uint8_t *state) {
  const uint32_t live = g->live.bytes > 0 ? state[g->live.offset] : g->n_processes;
  if (live < g->min_live || live > g->n_processes)
    return false;
  for (uint32_t i = 0; i < live; i++) {
    const struct ts_replica *p = &g->process[i];
    if (p->is_covered != NULL && !p->is_covered[symmetry_read(p->location, state)])
      return false;
  }
  return true;
}

double symmetry_order(const struct ts_group *g) {
  double order = 1;
  for (uint32_t i = 0; i < g->n_classes; i++)
    for (uint32_t k = g->class[i].is_ring ? g->class[i].n : 2; k <= g->class[i].n; k++)
      order *= k;
  return order;
}

uint32_t symmetry_first_state(const struct ts_group *g, const struct claim *claim) {
  if (g == NULL || !g->parts.move_state)
    return TS_NONE;
  uint32_t i = 0;
  while (i + 1 < TS_AUTOMATA && g->parts.automaton[i].first != claim->first)
    i++;
  assert(g->parts.automaton[i].first == claim->first);
  return g->parts.automaton[i].first_state;
}

bool symmetry_moves_goals(const struct ts_group *g, bool is_fair_to_processes) {
  return g != NULL && (g->parts.move_pair || g->parts.move_condition ||
                       (is_fair_to_processes && g->parts.move_fair_process));
}

/* ---- renaming ---- */

static inline void apply_move(const struct ts_move *m, const uint8_t *old, uint8_t *state) {
  int32_t value = symmetry_read(m->from, old);
  const uint32_t index = (uint32_t)value - (uint32_t)m->low;
  if (m->known != NULL && m->known[symmetry_read(m->condition, state)] != TS_NOT_KNOWN)
    value = (int32_t)m->known[symmetry_read(m->condition, state)];
  else if (index < m->n && (m->known != NULL || m->condition.bytes == 0 ||
                            m->index < (uint32_t)symmetry_read(m->condition, old)))
    value = m->map[index];
  if (m->from.bytes == 1)
    state[m->to] = (uint8_t)value;
  else
    ts_write(state + m->to, m->from.bytes, (uint32_t)value);
}

/* Most copies are a few bytes, for which a call of memcpy() would dominate. */
static inline void apply_copy(const struct ts_copy *c, const uint8_t *old, uint8_t *state) {
  const uint8_t *from = old + c->from;
  uint8_t *to = state + c->to;
  const uint32_t n = c->bytes;
  if (n > 16) {
    memcpy(to, from, n);
  } else if (n >= 8) {
    memcpy(to, from, 8);
    memcpy(to + n - 8, from + n - 8, 8);
  } else if (n >= 4) {
    memcpy(to, from, 4);
    memcpy(to + n - 4, from + n - 4, 4);
  } else {
    to[0] = from[0];
    to[n / 2] = from[n / 2];
    to[n - 1] = from[n - 1];
  }
}

static struct ts_place bag_cell(const struct ts_bag *bag, uint32_t message, uint32_t field) {
  struct ts_place cell = bag->field[field];
  cell.offset += message * cell.bytes;
  return cell;
}

/* Swaps a message with the one before it if that is greater. False if it is not. */
static bool sink_message(const struct ts_bag *bag, uint32_t i, uint8_t *state) {
  uint32_t f = 0;
  while (f < bag->n_fields && symmetry_read(bag_cell(bag, i - 1, f), state) ==
                                  symmetry_read(bag_cell(bag, i, f), state))
    f++;
  if (f == bag->n_fields ||
      symmetry_read(bag_cell(bag, i - 1, f), state) < symmetry_read(bag_cell(bag, i, f), state))
    return false;
  for (; f < bag->n_fields; f++) {
    const struct ts_place a = bag_cell(bag, i - 1, f), b = bag_cell(bag, i, f);
    const int32_t greater = symmetry_read(a, state);
    ts_write(state + a.offset, a.bytes, (uint32_t)symmetry_read(b, state));
    ts_write(state + b.offset, b.bytes, (uint32_t)greater);
  }
  return true;
}

static void sort_bag(const struct ts_bag *bag, uint8_t *state) {
  const uint32_t n = (uint32_t)symmetry_read(bag->count, state);
  for (uint32_t i = 1; i < n; i++) {
    uint32_t k = i;
    while (k > 0 && sink_message(bag, k, state))
      k--;
  }
}

void symmetry_rename(const struct ts_renaming *r, uint8_t *state, uint32_t length) {
  uint8_t old[TS_MAX_BYTES];
  memcpy(old, state, length);
  for (uint32_t i = 0; i < r->n_copies; i++)
    apply_copy(&r->copy[i], old, state);
  for (uint32_t i = 0; i < r->n_moves; i++)
    apply_move(&r->move[i], old, state);
  for (uint32_t i = 0; i < r->n_bags; i++)
    sort_bag(&r->bag[i], state);
}
