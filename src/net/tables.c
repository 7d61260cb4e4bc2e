/* tables.c - builds the tables from which a Petri net is interpreted (fire.h), given the net
 * and its layout.
 *
 * A transition's arcs are combined into one access per slot. The access whose condition holds
 * least often becomes the watch, and the actions are sorted by it.
 *
 * Each action gets a range in the tables of guards, effects and limits (overflow checks). Slots
 * of 2 or 4 bytes are *wide* and have tables of their own.
 */
#include "net/fire.h"

#include "base/system/sort.h"

#include <string.h>

/* A transition's condition on one slot (low <= value <= max) and its effect on it. */
struct slot_access {
  uint32_t slot, low, max;
  uint32_t by;          /* added, modulo the slot size */
  bool is_input, grows; /* it has an input arc; the value increases */
  bool is_capped;       /* `max` comes from an inhibitor arc */
  bool is_reset;        /* `by` is added to 0 */
};

struct action_key { /* the sort key of an action */
  uint64_t key;
  uint32_t transition, watch; /* watch: unused */
};

struct tables {
  const struct net *net;
  const struct net_layout *layout;
  const uint32_t *fault;
  uint32_t component_words;
  struct fire *fire;
  struct action_key *order;
  struct {
    struct slot_access *at;
    uint32_t n, capacity;
  } access; /* the accesses of the current transition */
  /* [slot]: its index in `access`, valid if that entry names the slot */
  uint32_t *access_of_slot;
  struct {
    struct fire_guard *at;
    uint32_t n, capacity;
  } guard;
  struct {
    struct fire_effect *at;
    uint32_t n, capacity;
  } effect;
  struct {
    struct fire_wide *at;
    uint32_t n, capacity;
  } wide_guard, wide_effect;
  struct {
    struct fire_limit *at;
    uint32_t n, capacity;
  } limit;
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } range;
};

/* ---- the accesses of a transition ---- */

/* The current transition's access to a slot, which is created on first use. */
static struct slot_access *access_of(struct tables *t, uint32_t slot) {
  uint32_t i = t->access_of_slot[slot];
  if (i < t->access.n && t->access.at[i].slot == slot)
    return &t->access.at[i];
  t->access_of_slot[slot] = t->access.n;
  struct slot_access *access = ARENA_PUSH(t->net->arena, &t->access);
  *access = (struct slot_access){.slot = slot, .max = UINT32_MAX};
  return access;
}

/* False if the transition can never be enabled: it needs two tokens from a unit, or more than a
 * place can hold. */
static bool add_input(struct tables *t, const struct net_arc *arc) {
  struct net_encoding spot = t->layout->encoding[arc->place];
  const struct net_slot *slot = &t->layout->slot[spot.slot];
  struct slot_access *access = access_of(t, spot.slot);
  if (slot->is_unit) {
    if (arc->weight > 1 || access->is_input)
      return false;
    access->low = spot.value;
    access->max = spot.value;
    access->by -= spot.value;
  } else {
    if (arc->weight > slot->max)
      return false;
    access->low = arc->weight;
    access->max = slot->max;
    access->by -= arc->weight;
  }
  access->is_input = true;
  return true;
}

static void add_output(struct tables *t, const struct net_arc *arc) {
  struct net_encoding spot = t->layout->encoding[arc->place];
  bool is_unit = t->layout->slot[spot.slot].is_unit;
  access_of(t, spot.slot)->by += is_unit ? spot.value : arc->weight;
}

/* The arc's place always has a counter. False if the transition can never be enabled. */
static bool add_inhibitor(struct tables *t, const struct net_arc *arc) {
  const uint32_t slot = t->layout->encoding[arc->place].slot;
  if (arc->weight > t->layout->slot[slot].max)
    return true;
  struct slot_access *access = access_of(t, slot);
  access->is_capped = true;
  access->max = arc->weight - 1;
  return arc->weight > access->low;
}

/* Fills t->access for a transition. False if it can never be enabled. `by` is in two's
 * complement, so it is an increase if it is below 2^31. */
static bool collect_accesses(struct tables *t, uint32_t transition) {
  const struct net *net = t->net;
  t->access.n = 0;
  for (uint32_t i = net->in.start[transition]; i < net->in.start[transition + 1]; i++)
    if (!add_input(t, &net->in.at[i]))
      return false;
  for (uint32_t i = net->inhibitor.start[transition]; i < net->inhibitor.start[transition + 1];
       i++)
    if (!add_inhibitor(t, &net->inhibitor.at[i]))
      return false;
  for (uint32_t i = net->reset.start[transition]; i < net->reset.start[transition + 1]; i++) {
    struct slot_access *access = access_of(t, t->layout->encoding[net->reset.at[i].place].slot);
    access->is_reset = true;
    access->by = 0;
  }
  for (uint32_t i = net->out.start[transition]; i < net->out.start[transition + 1]; i++)
    add_output(t, &net->out.at[i]);
  for (uint32_t i = 0; i < t->access.n; i++)
    t->access.at[i].grows = t->access.at[i].by != 0 && t->access.at[i].by < 1u << 31;
  return true;
}

/* ---- choosing the watch ---- */

/* Estimates how often the slot satisfies an input arc, in thousandths. */
static uint32_t marked_permille(const struct net_slot *slot) {
  if (slot->is_unit)
    return 1000 / slot->n_places;
  if (slot->initial > 0)
    return slot->max == 1 ? 600 : 800;
  return slot->max == 1 ? 400 : 500;
}

/* Sorts the inputs by how seldom they are satisfied; 2000 puts all other accesses last. */
static int by_selectivity(const void *left, const void *right, void *context) {
  const struct tables *t = context;
  const struct slot_access *a = left, *b = right;
  uint32_t of_a = a->is_input ? marked_permille(&t->layout->slot[a->slot]) : 2000;
  uint32_t of_b = b->is_input ? marked_permille(&t->layout->slot[b->slot]) : 2000;
  if (of_a != of_b)
    return of_a < of_b ? -1 : 1;
  return a->slot < b->slot ? -1 : a->slot > b->slot;
}

static void sort_accesses(struct tables *t) {
  if (t->access.n > 1)
    sort_with(t->access.at, t->access.n, sizeof *t->access.at, by_selectivity, t);
}

static int by_key(const void *left, const void *right) {
  const struct action_key *a = left, *b = right;
  if (a->key != b->key)
    return a->key < b->key ? -1 : 1;
  return a->transition < b->transition ? -1 : a->transition > b->transition;
}

/* Sorts the transitions that can be enabled by watching slot, then by value: a key has the slot
 * plus 1 in its high half, and the value, 1 for a counter, in its low half. Those without an
 * input place have key 0 and come first. */
static void order_actions(struct tables *t) {
  struct fire *f = t->fire;
  t->order = ARENA_ARRAY(t->net->arena, t->net->n_transitions, struct action_key);
  for (uint32_t i = 0; i < t->net->n_transitions; i++) {
    if (!collect_accesses(t, i))
      continue;
    struct action_key *order = &t->order[f->n_actions++];
    order->transition = i;
    sort_accesses(t);
    const struct slot_access *first = t->access.n > 0 ? &t->access.at[0] : NULL;
    if (first == NULL || !first->is_input) {
      f->n_always++;
      continue;
    }
    bool is_unit = t->layout->slot[first->slot].is_unit;
    order->key = (uint64_t)(first->slot + 1) << 32 | (is_unit ? first->low : 1);
  }
  if (f->n_actions > 1)
    sort_items(t->order, f->n_actions, sizeof *t->order, by_key);
}

/* ---- actions ---- */

/* The watch's guard is stored first, and the action's own range of guards begins after it. */
static void add_guard(struct tables *t, struct fire_action *a, const struct slot_access *access,
                      bool is_watch) {
  const struct net_slot *slot = &t->layout->slot[access->slot];
  if (slot->bytes > 1) {
    *ARENA_PUSH(t->net->arena, &t->wide_guard) =
        (struct fire_wide){slot->offset, slot->bytes, access->low, access->max, 0};
    if (!is_watch)
      a->n_wide_guards++;
    if (is_watch)
      a->wide_guard++;
  } else {
    uint32_t span = slot->is_unit ? 0 : (access->is_capped ? access->max : 255) - access->low;
    *ARENA_PUSH(t->net->arena, &t->guard) =
        (struct fire_guard){(uint16_t)slot->offset, (uint8_t)access->low, (uint8_t)span};
    if (!is_watch)
      a->n_guards++;
    if (is_watch)
      a->guard++;
  }
}

/* Adds the change of a slot and, for a growing counter without a proven bound, an overflow
 * check: it may hold `most` tokens before firing, and with `never` it overflows even if empty.
 * In a wide effect, `max` masks the old value, so 0 resets it. */
static void add_effect(struct tables *t, struct fire_action *a,
                       const struct slot_access *access) {
  const struct net_slot *slot = &t->layout->slot[access->slot];
  uint32_t component = slot->offset / 8 / t->component_words;
  if (access->by == 0 && !access->is_reset)
    return;
  a->changed |= UINT64_C(1) << MIN_OF(component, 63);
  if (slot->bytes > 1 || access->is_reset) {
    *ARENA_PUSH(t->net->arena, &t->wide_effect) =
        (struct fire_wide){.offset = slot->offset,
                           .bytes = slot->bytes,
                           .max = access->is_reset ? 0 : UINT32_MAX,
                           .by = access->by};
    a->n_wide_effects++;
  } else {
    *ARENA_PUSH(t->net->arena, &t->effect) =
        (struct fire_effect){(uint16_t)slot->offset, (uint8_t)access->by};
    a->n_effects++;
  }
  if (!slot->is_bounded && access->grows) {
    bool never = access->by > slot->max;
    uint32_t most = never ? 0 : slot->max - (access->is_reset ? 0 : access->by);
    *ARENA_PUSH(t->net->arena, &t->limit) =
        (struct fire_limit){slot->offset, slot->bytes, most, t->fault[access->slot], never};
    a->n_limits++;
  }
}

/* The first access is the watch. For a counter, the watch only tests for non-zero, so a
 * stricter condition is added again as an ordinary guard. */
static void add_action(struct tables *t, struct fire_action *a,
                       const struct action_key *order) {
  collect_accesses(t, order->transition);
  sort_accesses(t);
  *a = (struct fire_action){.guard = t->guard.n,
                            .effect = t->effect.n,
                            .wide_guard = t->wide_guard.n,
                            .wide_effect = t->wide_effect.n,
                            .limit = t->limit.n};
  for (uint32_t i = 0; i < t->access.n; i++) {
    const struct slot_access *access = &t->access.at[i];
    if (!access->is_input && !access->is_capped)
      continue;
    if (i == 0 && access->is_input) {
      a->watching = t->layout->slot[access->slot].bytes > 1 ? FIRE_WIDE : FIRE_BYTE;
      add_guard(t, a, access, true);
      if (t->layout->slot[access->slot].is_unit || (access->low <= 1 && !access->is_capped))
        continue;
    }
    add_guard(t, a, access, false);
  }
  for (uint32_t i = 0; i < t->access.n; i++)
    add_effect(t, a, &t->access.at[i]);
}

/* ---- ranges ---- */

/* Appends the start of the slot's range of actions for each value, and the end of the last
 * range. *at is the slot's first action, and is advanced past its last. */
static void add_ranges(struct tables *t, uint32_t slot, uint32_t values, uint32_t *at) {
  const struct fire *f = t->fire;
  for (uint32_t v = 0; v <= values; v++) {
    *ARENA_PUSH(t->net->arena, &t->range) = *at;
    uint64_t key = (uint64_t)(slot + 1) << 32 | v;
    while (v < values && *at < f->n_actions && t->order[*at].key == key)
      (*at)++;
  }
}

/* True if action number `at` is watched by this slot. */
static bool watches(const struct tables *t, uint32_t slot, uint32_t at) {
  return at < t->fire->n_actions && t->order[at].key >> 32 == slot + 1;
}

/* Builds the ranges for units and wide counters. A counter has two: empty and non-empty. */
static void range_units(struct tables *t, uint32_t *at) {
  struct fire *f = t->fire;
  struct fire_unit *unit = ARENA_ARRAY(t->net->arena, t->layout->n_slots, struct fire_unit);
  uint32_t n = 0;
  for (uint32_t i = 0; i < t->layout->n_slots; i++) {
    const struct net_slot *slot = &t->layout->slot[i];
    if (slot->bytes == 1 && !slot->is_unit)
      break; /* only one-byte counters follow */
    if (!watches(t, i, *at))
      continue;
    if (slot->bytes > 1)
      f->n_wide++;
    uint32_t values = slot->is_unit ? slot->n_places : 2;
    unit[n++] =
        (struct fire_unit){slot->offset, slot->bytes, t->range.n, values, !slot->is_unit};
    add_ranges(t, i, values, at);
  }
  f->wide = unit;
  f->unit = unit + f->n_wide;
  f->n_units = n - f->n_wide;
  f->range = t->range.at;
}

/* Builds the ranges for the one-byte counters, which the interpreter scans in aligned 8-byte
 * words. */
static void range_counters(struct tables *t, uint32_t *at) {
  struct fire *f = t->fire;
  const struct net_layout *layout = t->layout;
  f->counter_offset = layout->counter_begin & ~7u;
  f->n_words = (layout->counter_end - f->counter_offset + 7) / 8;
  uint64_t *mask = ARENA_ARRAY(t->net->arena, f->n_words, uint64_t);
  uint32_t *counter = ARENA_ARRAY(t->net->arena, (size_t)8 * f->n_words + 1, uint32_t);
  uint32_t slot = layout->n_slots - (layout->counter_end - layout->counter_begin);
  for (uint32_t k = 0; k < 8 * f->n_words; k++) {
    uint32_t offset = f->counter_offset + k;
    counter[k] = *at;
    if (offset < layout->counter_begin || offset >= layout->counter_end)
      continue;
    if (watches(t, slot, *at))
      mask[k / 8] |= UINT64_C(0x80) << 8 * (k % 8);
    while (watches(t, slot, *at))
      (*at)++;
    slot++;
  }
  counter[8 * f->n_words] = *at;
  f->mask = mask;
  f->counter = counter;
}

/* Gives each table an unused first element, so that none is a null pointer. */
static void begin_tables(struct tables *t) {
  struct arena *arena = t->net->arena;
  *ARENA_PUSH(arena, &t->guard) = (struct fire_guard){.span = 255};
  *ARENA_PUSH(arena, &t->effect) = (struct fire_effect){.by = 0};
  *ARENA_PUSH(arena, &t->wide_guard) = (struct fire_wide){.max = UINT32_MAX};
  *ARENA_PUSH(arena, &t->wide_effect) = (struct fire_wide){.by = 0};
  *ARENA_PUSH(arena, &t->limit) = (struct fire_limit){.max = UINT32_MAX};
  *ARENA_PUSH(arena, &t->range) = 0;
}

static int by_priority(const void *left, const void *right) {
  const struct fire_ranked *a = left, *b = right;
  if (a->priority != b->priority)
    return a->priority > b->priority ? -1 : 1;
  return a->action < b->action ? -1 : a->action > b->action;
}

/* Lists the actions by priority, highest first. */
static void rank_actions(struct fire *f) {
  struct fire_ranked *ranked = ARENA_ARRAY(f->net->arena, f->n_actions, struct fire_ranked);
  for (uint32_t i = 0; i < f->n_actions; i++)
    ranked[i] = (struct fire_ranked){i, f->net->transition[f->transition[i]].priority};
  sort_items(ranked, f->n_actions, sizeof *ranked, by_priority);
  f->ranked = ranked;
}

static const int64_t *find_growth(const struct fire *f) {
  const struct net *net = f->net;
  int64_t *growth = ARENA_ARRAY(net->arena, f->n_actions, int64_t);
  for (uint32_t i = 0; i < f->n_actions; i++) {
    const uint32_t t = f->transition[i];
    for (uint32_t k = net->in.start[t]; k < net->in.start[t + 1]; k++)
      growth[i] -= net->in.at[k].weight;
    for (uint32_t k = net->out.start[t]; k < net->out.start[t + 1]; k++)
      growth[i] += net->out.at[k].weight;
  }
  return growth;
}

struct fire *fire_make(const struct net *net, const struct net_layout *layout,
                       uint32_t component_words, const uint32_t *fault) {
  struct arena *arena = net->arena;
  struct tables *t = ARENA_NEW(arena, struct tables);
  struct fire *f = ARENA_NEW(arena, struct fire);
  *t = (struct tables){.net = net,
                       .layout = layout,
                       .fault = fault,
                       .component_words = component_words,
                       .fire = f};
  f->net = net;
  f->layout = layout;
  f->bytes = layout->bytes;
  t->access_of_slot = ARENA_ARRAY(arena, layout->n_slots, uint32_t);
  begin_tables(t);
  order_actions(t);
  struct fire_action *action = ARENA_ARRAY(arena, f->n_actions, struct fire_action);
  uint32_t *transition = ARENA_ARRAY(arena, f->n_actions, uint32_t);
  uint32_t *number = ARENA_ARRAY(arena, net->n_transitions, uint32_t);
  memset(number, 0xFF, net->n_transitions * sizeof *number);
  for (uint32_t i = 0; i < f->n_actions; i++) {
    add_action(t, &action[i], &t->order[i]);
    transition[i] = t->order[i].transition;
    number[transition[i]] = i;
  }
  uint32_t at = f->n_always;
  range_units(t, &at);
  range_counters(t, &at);
  f->action = action;
  f->guard = t->guard.at;
  f->effect = t->effect.at;
  f->wide_guard = t->wide_guard.at;
  f->wide_effect = t->wide_effect.at;
  f->limit = t->limit.at;
  f->transition = transition;
  f->number = number;
  f->growth = find_growth(f);
  if (net->has_priorities && f->n_actions > 0)
    rank_actions(f);
  return f;
}
