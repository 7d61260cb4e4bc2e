/* fire.h - the tables from which a net is interpreted.
 *
 * An action is a transition, renumbered so that the candidates in a state form a few ranges.
 * Each action is watched by one slot, which must have a certain value (a unit) or be non-zero
 * (a counter) for the action to be enabled. Actions are sorted by that slot and then by the
 * value. Each slot of a state thus selects one range, and actions outside these ranges are
 * never tested. The watched slot is that of the input place which, judging by the layout, is
 * marked least often.
 */
#ifndef CAIRN_NET_FIRE_H
#define CAIRN_NET_FIRE_H

#include "net/layout.h"

struct fire_guard { /* tests a slot of one byte: low <= value <= low + span */
  uint16_t offset;
  uint8_t low, span;
};

struct fire_effect { /* on a slot of one byte: += by, modulo 256 */
  uint16_t offset;
  uint8_t by;
};

struct fire_wide { /* a guard or effect on a slot of 2 or 4 bytes, or a reset of any slot */
  uint32_t offset, bytes;
  uint32_t low, max; /* guard: low <= value <= max; effect: (value & max) + by */
  uint32_t by;
};

struct fire_limit { /* overflow check of a counter: before firing, it may hold at most `max` */
  uint32_t offset, bytes, max, fault;
  bool always_fails; /* the action adds more than the slot can hold, even if it is empty */
};

enum fire_watching { FIRE_UNWATCHED, FIRE_BYTE, FIRE_WIDE };

struct fire_action {
  uint64_t changed; /* components */
  uint32_t guard, effect;
  uint32_t wide_guard, wide_effect, limit; /* its first entry in each table */
  uint32_t n_guards, n_effects;
  uint16_t n_wide_guards, n_wide_effects, n_limits; /* mostly none */
  /* enum fire_watching: the watched slot's guard precedes the first one in that table */
  uint16_t watching;
};

/* value v selects the actions from range[first + v] up to range[first + v + 1] */
struct fire_unit {
  uint32_t offset, bytes, first, values;
  bool is_counter; /* a counter of 2 or 4 bytes: all values above 0 count as 1 */
};

struct fire_ranked {
  uint32_t action, priority;
};

struct fire {
  const struct net *net;
  const struct net_layout *layout;
  uint32_t n_actions, n_always; /* the first n_always have no input place */
  const struct fire_action *action;
  const struct fire_guard *guard;
  const struct fire_effect *effect;
  const struct fire_wide *wide_guard, *wide_effect;
  const struct fire_limit *limit;
  const uint32_t *range;
  uint32_t n_wide, n_units; /* watching slots: those of 2 and 4 bytes, then one-byte units */
  const struct fire_unit *wide, *unit;
  /* One-byte counters are scanned a word at a time. mask[i] has the highest bit of each
   * watching byte of word i. Byte k of these words watches the actions from counter[k] up to
   * counter[k + 1]. */
  uint32_t counter_offset, n_words;
  const uint64_t *mask;
  const uint32_t *counter;
  /* [action], and its inverse. TS_NONE: no marking that the layout can hold enables the
   * transition. One that overflows a counter may, so proofs have facts of their own. */
  const uint32_t *transition, *number;
  const int64_t *growth; /* [action]: tokens produced minus tokens consumed */
  uint32_t bytes;        /* the size of a state */
  const struct fire_ranked
      *ranked; /* all actions, highest priority first; NULL: no priorities */
};

/* Builds the tables in the net's arena. `component_words` is the size of a component in 8-byte
 * words, and fault[slot] the index of the slot's overflow fault. */
struct fire *fire_make(const struct net *, const struct net_layout *, uint32_t component_words,
                       const uint32_t *fault);

/* Whether an action is enabled, and none of a higher priority is. */
bool fire_enabled(const struct fire *, uint32_t action, const uint8_t *state);

/* Writes to `row` the state after an enabled action. False if a counter overflows. */
bool fire_apply(const struct fire *, uint32_t action, const uint8_t *state, uint8_t *row);

/* Writes to `row` the only state from which the action can have led to `state`. False if the
 * action is not enabled there. Not for nets with reset arcs. */
bool fire_predecessor(const struct fire *, uint32_t action, const uint8_t *state, uint8_t *row);

/* Counts the enabled actions that overflow no counter and are not in the bitmap `skip` (or
 * NULL). Not for nets with priorities. */
uint32_t fire_count(const struct fire *, const uint8_t *state, const uint64_t *skip);

struct fire_visitor {
  void (*visit)(void *context, uint32_t action);
  void *context;
};

/* Visits the actions for which fire_enabled() is true. */
void fire_visit(const struct fire *, const uint8_t *state, struct fire_visitor);

/* An upper bound on the number of actions enabled in one state; TS_NONE if unknown. */
uint32_t fire_max_enabled(const struct fire *);

/* Whether any action is enabled. */
bool fire_any(const struct fire *, const uint8_t *state);

/* The successors of a state, as ts_code.successors(). */
int32_t fire_successors(const struct fire *, const uint8_t *state, struct ts_event *cursor,
                        const uint64_t *skip, struct ts_batch *out);

#endif
