/* pairs_query.c - checks a partial state against the table of compatible pairs.
 *
 * The table (pairs.c) lists the values that two slots, or numbers in the state vector, may have
 * at the same time. A state with any other pair is unreachable, and need not be counted as a
 * predecessor. In a partial state, some slots are still unknown.
 *
 * The table covers only *tracked* slots, those with few values. The row of a value is the bit
 * set of the values that may occur with it; value i of tracked slot t has bit first[t] + i. The
 * partial state logs its changes. Callers fill `now` once with pairs_read(), and each query
 * applies the logged changes to it and then takes them back.
 */
#include "ir/values/pairs.h"

/* The index of a tracked slot's value among its possible values; `number` counts the tracked
 * slots. PAIRS_UNKNOWN and PAIRS_NO_VALUE (impossible) are both above PAIRS_VALUES, which
 * bounds the real indices. Below, now[number] holds this result for each tracked slot. */
static uint8_t read_one(const struct pairs *p, const struct partial_state *state,
                        uint32_t number) {
  const uint32_t slot = p->slot[number];
  return partial_is_unknown(state, slot)
             ? PAIRS_UNKNOWN
             : (uint8_t)pairs_index(p, number, partial_value(state, slot));
}

void pairs_read(const struct pairs *p, const struct partial_state *state, uint8_t *now) {
  for (uint32_t i = 0; i < p->n; i++)
    now[i] = read_one(p, state, i);
}

/* True if the value of this tracked slot may occur with those of all known slots. */
static bool is_compatible(const struct pairs *p, const uint8_t *now, uint32_t number) {
  if (now[number] == PAIRS_UNKNOWN)
    return true;
  if (now[number] == PAIRS_NO_VALUE)
    return false;
  const uint64_t *with = pairs_row(p, number, now[number]);
  for (uint32_t t = 0; t < p->n; t++)
    if (now[t] < PAIRS_VALUES && !bits_test(with, p->first[t] + now[t]))
      return false;
  return true;
}

/* Updates `now` for the logged changes, and saves the old indices in `before`. */
static void read_changes(const struct pairs *p, const struct partial_state *state, uint8_t *now,
                         uint8_t *before) {
  for (uint32_t i = 0; i < state->n_changes; i++) {
    const uint32_t number = p->number[state->change[i].slot];
    before[i] = number == TS_NONE ? PAIRS_NO_VALUE : now[number];
    if (number != TS_NONE)
      now[number] = read_one(p, state, number);
  }
}

static void restore_indices(const struct pairs *p, const struct partial_state *state,
                            uint8_t *now, const uint8_t *before) {
  for (uint32_t i = state->n_changes; i-- > 0;)
    if (p->number[state->change[i].slot] != TS_NONE)
      now[p->number[state->change[i].slot]] = before[i];
}

/* True if each changed slot is compatible with all known slots. */
bool pairs_allow(const struct pairs *p, const struct partial_state *state, uint8_t *now) {
  uint8_t before[PARTIAL_CHANGES];
  bool allow = true;
  read_changes(p, state, now, before);
  for (uint32_t i = 0; allow && i < state->n_changes; i++) {
    const uint32_t number = p->number[state->change[i].slot];
    allow = number == TS_NONE || is_compatible(p, now, number);
  }
  restore_indices(p, state, now, before);
  return allow;
}

/* A bit for each index of `slot` that is compatible with all known slots. The slot must be
 * tracked. pairs_with() extracts its bits from the row of a known value. */
uint64_t pairs_candidates(const struct pairs *p, const struct partial_state *state,
                          uint8_t *now, uint32_t slot) {
  uint8_t before[PARTIAL_CHANGES];
  uint64_t candidates = UINT64_MAX;
  read_changes(p, state, now, before);
  for (uint32_t t = 0; t < p->n && candidates != 0; t++)
    if (now[t] < PAIRS_VALUES)
      candidates &= pairs_with(p, t, now[t], p->number[slot]);
  restore_indices(p, state, now, before);
  return candidates;
}

/* True if the value is among those that pairs_candidates() returned for the slot. */
bool pairs_is_candidate(const struct pairs *p, uint64_t candidates, uint32_t slot,
                        int32_t value) {
  const uint32_t index = pairs_index(p, p->number[slot], value);
  return index < PAIRS_VALUES && (candidates >> index & 1);
}
