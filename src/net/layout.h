/* layout.h - how a marking is encoded in the state vector.
 *
 * A slot is a unit or a counter. A unit is a set of places that together hold exactly one token
 * in every marking, like the control locations of a sequential process; its value says which
 * place is marked. Every other place has a counter. (Nested-unit nets declare their units; here
 * they are inferred.) A philosopher with five places thus takes one byte, which also selects
 * the transitions that may be enabled.
 */
#ifndef CAIRN_NET_LAYOUT_H
#define CAIRN_NET_LAYOUT_H

#include "net/net.h"

struct net_slot {
  uint32_t offset;
  uint8_t bytes; /* 1, 2 or 4 */
  bool is_unit;
  bool is_bounded;   /* for a counter: `max` is a proven bound, not just the slot's capacity */
  uint32_t max;      /* largest value */
  uint32_t n_places; /* 1 for a counter */
  const uint32_t *place; /* for a unit: the marked place for each value */
  uint32_t initial;
};

struct net_encoding {   /* where a place is stored */
  uint32_t slot, value; /* value: that of the unit when this place is marked */
};

/* A place invariant: the places with the same `set` never hold more than `tokens` together.
 * UINT32_MAX: no bound is known. A unit is one set. */
struct net_bound {
  uint32_t set, tokens; /* a set is named by one of its places */
};

struct net_layout {
  uint32_t n_slots, bytes; /* bytes: a multiple of 8 */
  struct net_slot *slot;   /* by offset: 4 bytes, 2 bytes, one-byte units, one-byte counters */
  struct net_encoding *encoding; /* [place] */
  struct net_bound *bound;       /* [place] */
  /* The offsets at which the one-byte units begin, and the one-byte counters begin and end. */
  uint32_t unit_begin, counter_begin, counter_end;
};

/* Computes the layout in the net's arena. Counters without a proven bound get `bits` bits: 8,
 * 16 or 32. `like` is NULL, or a layout of the same net, which saves the search for invariants.
 * Returns NULL, with a message in *why, if the vector would be too long. */
struct net_layout *net_layout(const struct net *, uint32_t bits, const struct net_layout *like,
                              const char **why);

/* Tokens of a place in a state. */
uint32_t net_tokens(const struct net_layout *, uint32_t place, const uint8_t *state);
/* The tokens of a declared place, summed over its colours. */
uint64_t net_group_tokens(const struct net_layout *, const struct net_group *,
                          const uint8_t *state);

#endif
