/* fire.c - the interpreter of Petri nets: finds the enabled transitions and computes their
 * successors.
 *
 * A net has thousands of uniform transitions, and code with a guard for each would be slow to
 * compile and to run, so tables are used instead (see fire.h). A state costs one read of each
 * watching slot, a candidate action a few four-byte guards, and an event a copy of the state
 * and a few byte additions.
 */
#include "net/fire.h"

#include "base/bits.h"

#include <string.h>

static inline uint32_t load(const uint8_t *at, uint32_t bytes) {
  uint16_t two;
  uint32_t four;
  if (bytes == 1)
    return *at;
  if (bytes == 2) {
    memcpy(&two, at, sizeof two);
    return two;
  }
  memcpy(&four, at, sizeof four);
  return four;
}

static inline void store(uint8_t *at, uint32_t bytes, uint32_t value) {
  uint16_t two = (uint16_t)value;
  if (bytes == 2)
    memcpy(at, &two, sizeof two);
  else if (bytes == 1)
    *at = (uint8_t)value;
  else
    memcpy(at, &value, sizeof value);
}

static bool wide_guards_hold(const struct fire *f, const struct fire_action *a,
                             const uint8_t *state) {
  const struct fire_wide *guard = f->wide_guard + a->wide_guard;
  for (uint32_t i = 0; i < a->n_wide_guards; i++) {
    uint32_t value = load(state + guard[i].offset, guard[i].bytes);
    if (value < guard[i].low || value > guard[i].max)
      return false;
  }
  return true;
}

/* Tests all guards except that of the watched slot. A one-byte guard is low <= value <= low +
 * span, in one comparison, since a smaller value wraps around. */
static inline bool guards_hold(const struct fire *f, const struct fire_action *a,
                               const uint8_t *state) {
  const struct fire_guard *guard = f->guard + a->guard;
  for (uint32_t i = 0; i < a->n_guards; i++)
    if ((uint8_t)(state[guard[i].offset] - guard[i].low) > guard[i].span)
      return false;
  return a->n_wide_guards == 0 || wide_guards_hold(f, a, state);
}

/* ---- one event ---- */

/* Common sizes are constants, so that the compiler inlines the copy. */
static inline void copy(uint8_t *to, const uint8_t *from, uint32_t bytes) {
  switch (bytes) {
  case 8:
    memcpy(to, from, 8);
    return;
  case 16:
    memcpy(to, from, 16);
    return;
  case 24:
    memcpy(to, from, 24);
    return;
  case 32:
    memcpy(to, from, 32);
    return;
  default:
    memcpy(to, from, bytes);
  }
}

/* Applies the effects on slots of 2 or 4 bytes, and the resets. `max` is a mask here: 0 for a
 * reset, and otherwise all ones. */
static void apply_wide_effects(const struct fire *f, const struct fire_action *a,
                               uint8_t *row) {
  const struct fire_wide *effect = f->wide_effect + a->wide_effect;
  for (uint32_t i = 0; i < a->n_wide_effects; i++) {
    uint8_t *at = row + effect[i].offset;
    store(at, effect[i].bytes, (load(at, effect[i].bytes) & effect[i].max) + effect[i].by);
  }
}

/* The first counter that the action would overflow, or NULL. */
static const struct fire_limit *first_overflow(const struct fire *f,
                                               const struct fire_action *a,
                                               const uint8_t *state) {
  const struct fire_limit *limit = f->limit + a->limit;
  for (uint32_t i = 0; i < a->n_limits; i++)
    if (limit[i].always_fails || load(state + limit[i].offset, limit[i].bytes) > limit[i].max)
      return &limit[i];
  return NULL;
}

/* Appends the successor of an enabled action to the batch. An overflow is a model error. */
static inline void emit(const struct fire *f, uint32_t action, const uint8_t *state,
                        struct ts_batch *out) {
  const struct fire_action *a = &f->action[action];
  uint8_t *row = out->rows + out->n * out->stride;
  struct ts_edge *edge = &out->edge[out->n++];
  copy(row, state, f->bytes);
  const struct fire_effect *effect = f->effect + a->effect;
  for (uint32_t i = 0; i < a->n_effects; i++)
    row[effect[i].offset] = (uint8_t)(row[effect[i].offset] + effect[i].by);
  *edge = (struct ts_edge){
      .event = {action, 0}, .length = f->bytes, .kind = TS_FINE, .changed = a->changed};
  if (__builtin_expect((a->n_wide_effects | a->n_limits) != 0, 0)) {
    const struct fire_limit *limit = first_overflow(f, a, state);
    apply_wide_effects(f, a, row);
    if (limit != NULL) {
      edge->kind = TS_MODEL_ERROR;
      edge->fault = limit->fault;
    }
  }
}

/* ---- all events ---- */

/* The arguments of one pass over the actions of a state. */
struct firing {
  const struct fire *f;
  const uint8_t *state;
  const uint64_t *skip;
  struct ts_batch *out; /* NULL: actions are only counted or visited */
  uint32_t *counted;
  const struct fire_visitor *visitor; /* or NULL */
  uint32_t from;                      /* earlier actions are skipped */
};

static uint32_t count_range(const struct firing *w, uint32_t a, uint32_t b) {
  const struct fire *f = w->f;
  for (uint32_t i = a; i < b; i++) {
    const struct fire_action *action = &f->action[i];
    *w->counted +=
        guards_hold(f, action, w->state) &&
                (action->n_limits == 0 || first_overflow(f, action, w->state) == NULL) &&
                (w->skip == NULL || !bits_test(w->skip, i))
            ? 1
            : 0;
  }
  return b;
}

static uint32_t visit_range(const struct firing *w, uint32_t a, uint32_t b) {
  for (uint32_t i = a; i < b; i++)
    if (guards_hold(w->f, &w->f->action[i], w->state))
      w->visitor->visit(w->visitor->context, i);
  return b;
}

/* Fires the enabled actions in [a, b), whose watch holds. Returns the first that did not fit
 * into the batch, or b. */
static inline uint32_t fire_range(const struct firing *w, uint32_t a, uint32_t b) {
  if (w->out == NULL)
    return w->visitor != NULL ? visit_range(w, a, b) : count_range(w, a, b);
  for (uint32_t i = MAX_OF(w->from, a); i < b; i++) {
    if (!guards_hold(w->f, &w->f->action[i], w->state) ||
        (w->skip != NULL && bits_test(w->skip, i)))
      continue;
    if (w->out->n == w->out->capacity)
      return i;
    emit(w->f, i, w->state, w->out);
  }
  return b;
}

/* The first of n units that watches action `from` or a later one. States of large nets have
 * more successors than fit into a batch, and this saves a resumed call from scanning all slots
 * again. */
static uint32_t first_unit(const struct fire *f, const struct fire_unit *unit, uint32_t n,
                           uint32_t from) {
  uint32_t low = 0;
  while (low < n) {
    uint32_t middle = low + (n - low) / 2;
    if (f->range[unit[middle].first + unit[middle].values] > from)
      n = middle;
    else
      low = middle + 1;
  }
  return low;
}

/* Like first_unit(), for the words of one-byte counters. */
static uint32_t first_word(const struct fire *f, uint32_t from) {
  uint32_t low = 0, n = f->n_words;
  while (low < n) {
    uint32_t middle = low + (n - low) / 2;
    if (f->counter[8 * middle + 8] > from)
      n = middle;
    else
      low = middle + 1;
  }
  return low;
}

/* Fires the actions that these slots select. Returns the first that did not fit, or TS_NONE. */
static uint32_t fire_units(const struct firing *w, const struct fire_unit *unit, uint32_t n) {
  const uint32_t *range = w->f->range;
  for (uint32_t i = 0; i < n; i++) {
    uint32_t value = load(w->state + unit[i].offset, unit[i].bytes);
    if (unit[i].is_counter)
      value = value > 0;
    uint32_t a = range[unit[i].first + value], b = range[unit[i].first + value + 1];
    if (a < b && (a = fire_range(w, a, b)) < b)
      return a;
  }
  return TS_NONE;
}

/* fire_units(), specialised for one-byte units. */
static uint32_t fire_small_units(const struct firing *w) {
  const struct fire *f = w->f;
  uint32_t i = w->from == 0 ? 0 : first_unit(f, f->unit, f->n_units, w->from);
  for (; i < f->n_units; i++) {
    const uint32_t *range = f->range + f->unit[i].first + w->state[f->unit[i].offset];
    uint32_t a = range[0], b = range[1];
    if (a < b && (a = fire_range(w, a, b)) < b)
      return a;
  }
  return TS_NONE;
}

/* Like fire_units(), for one-byte counters; tests eight at a time for being non-zero. Adding
 * 0x7F to a byte's low seven bits carries into its top bit unless they are 0, and f->mask keeps
 * the top bits of the watching bytes. */
static uint32_t fire_counters(const struct firing *w) {
  const struct fire *f = w->f;
  const uint64_t low = UINT64_C(0x7F7F7F7F7F7F7F7F);
  const uint8_t *state = w->state + f->counter_offset;
  for (uint32_t i = w->from == 0 ? 0 : first_word(f, w->from); i < f->n_words; i++) {
    uint64_t word;
    memcpy(&word, state + 8 * i, sizeof word);
    uint64_t set = (((word & low) + low) | word) & f->mask[i];
    for (; set != 0; set &= set - 1) {
      const uint32_t *range = f->counter + 8 * i + (uint32_t)__builtin_ctzll(set) / 8;
      uint32_t a = fire_range(w, range[0], range[1]);
      if (a < range[1])
        return a;
    }
  }
  return TS_NONE;
}

/* Fires all enabled actions. Returns the first that did not fit, or TS_NONE. */
static inline uint32_t fire_all(const struct firing *w) {
  const struct fire *f = w->f;
  uint32_t always = fire_range(w, 0, f->n_always), left = TS_NONE;
  if (always < f->n_always)
    left = always;
  if (left == TS_NONE && f->n_wide > 0)
    left = fire_units(w, f->wide, f->n_wide);
  if (left == TS_NONE)
    left = fire_small_units(w);
  if (left == TS_NONE)
    left = fire_counters(w);
  return left;
}

uint32_t fire_count(const struct fire *f, const uint8_t *state, const uint64_t *skip) {
  uint32_t n = 0;
  struct firing w = {.f = f, .state = state, .skip = skip, .counted = &n};
  fire_all(&w);
  return n;
}

/* Whether all guards of an action hold, including the watch, whose guard is stored just before
 * the others. Ignores priorities. */
static bool has_tokens(const struct fire *f, uint32_t action, const uint8_t *state) {
  struct fire_action a = f->action[action];
  if (a.watching == FIRE_BYTE) {
    a.guard--;
    a.n_guards++;
  } else if (a.watching == FIRE_WIDE) {
    a.wide_guard--;
    a.n_wide_guards++;
  }
  return guards_hold(f, &a, state);
}

/* The position in f->ranked of the first action that has its tokens, or n_actions. */
static uint32_t first_ranked(const struct fire *f, const uint8_t *state) {
  uint32_t i = 0;
  while (i < f->n_actions && !has_tokens(f, f->ranked[i].action, state))
    i++;
  return i;
}

/* Like fire_all(), with priorities. Actions of equal priority keep their usual order. */
__attribute__((noinline)) static uint32_t fire_highest(struct firing w) {
  const struct fire *f = w.f;
  const uint32_t first = first_ranked(f, w.state);
  for (uint32_t i = first;
       i < f->n_actions && f->ranked[i].priority == f->ranked[first].priority; i++) {
    const uint32_t action = f->ranked[i].action;
    if (has_tokens(f, action, w.state) && fire_range(&w, action, action + 1) == action)
      return action;
  }
  return TS_NONE;
}

int32_t fire_successors(const struct fire *f, const uint8_t *state, struct ts_event *cursor,
                        const uint64_t *skip, struct ts_batch *out) {
  struct firing w = {.f = f, .state = state, .skip = skip, .out = out, .from = cursor->action};
  if (cursor->choice > 0) /* every action has one outcome */
    w.from++;
  uint32_t left = f->ranked == NULL ? fire_all(&w) : fire_highest(w);
  if (left == TS_NONE)
    return TS_DONE;
  *cursor = (struct ts_event){left, 0};
  return TS_MORE;
}

void fire_visit(const struct fire *f, const uint8_t *state, struct fire_visitor visitor) {
  const struct firing w = {.f = f, .state = state, .visitor = &visitor};
  if (f->ranked == NULL)
    fire_all(&w);
  else
    fire_highest(w);
}

/* Each unit contributes its largest range, and each counter all the actions it watches. f->unit
 * follows f->wide in one array. */
uint32_t fire_max_enabled(const struct fire *f) {
  uint64_t most = f->n_always + f->counter[8 * f->n_words] - f->counter[0];
  for (uint32_t i = 0; i < f->n_wide + f->n_units; i++) {
    const struct fire_unit *unit = &f->wide[i];
    uint32_t best = 0;
    for (uint32_t v = 0; v < unit->values; v++) {
      uint32_t n = f->range[unit->first + v + 1] - f->range[unit->first + v];
      best = MAX_OF(n, best);
    }
    most += best;
  }
  return (uint32_t)MIN_OF(most, TS_NONE);
}

bool fire_enabled(const struct fire *f, uint32_t action, const uint8_t *state) {
  if (!has_tokens(f, action, state))
    return false;
  return f->ranked == NULL || f->ranked[first_ranked(f, state)].priority ==
                                  f->net->transition[f->transition[action]].priority;
}

bool fire_apply(const struct fire *f, uint32_t action, const uint8_t *state, uint8_t *row) {
  struct ts_edge edge;
  struct ts_batch one = {.edge = &edge, .capacity = 1};
  one.rows = row;
  emit(f, action, state, &one);
  return edge.kind == TS_FINE;
}

/* Subtracts the effects modulo the slot size, just as they were added, so the predecessor is
 * unique. The guards may not notice if the subtraction wraps, but such a state is unreachable.
 */
bool fire_predecessor(const struct fire *f, uint32_t action, const uint8_t *state,
                      uint8_t *row) {
  const struct fire_action *a = &f->action[action];
  const struct fire_effect *effect = f->effect + a->effect;
  const struct fire_wide *wide = f->wide_effect + a->wide_effect;
  copy(row, state, f->bytes);
  for (uint32_t i = 0; i < a->n_effects; i++)
    row[effect[i].offset] = (uint8_t)(row[effect[i].offset] - effect[i].by);
  for (uint32_t i = 0; i < a->n_wide_effects; i++) {
    uint8_t *at = row + wide[i].offset;
    store(at, wide[i].bytes, load(at, wide[i].bytes) - wide[i].by);
  }
  return fire_enabled(f, action, row);
}

/* A batch of capacity 0 reports that it is full at the first event. */
bool fire_any(const struct fire *f, const uint8_t *state) {
  struct ts_batch none = {.n = 0};
  struct ts_event cursor = {0, 0};
  return fire_successors(f, state, &cursor, NULL, &none) != TS_DONE;
}
