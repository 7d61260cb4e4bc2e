/* layout.c - assigns the places of a net to slots. See layout.h.
 *
 * Units are found first, starting from the initially marked places. Each remaining place gets a
 * counter that is as wide as its bound requires.
 */
#include "net/layout.h"

#include "net/conserve.h"
#include "net/farkas.h"

#include "base/system/sort.h"

#include <string.h>

struct layout_builder {
  const struct net *net;
  const struct changes *change;
  struct conserve *search;
  struct net_layout *layout;
  struct net_slot *slot; /* in the order in which they were found */
  uint32_t n;
  bool *taken; /* [place]: has a slot */
  uint32_t bits;
};

/* ---- units ---- */

static int ascending(const void *left, const void *right) {
  uint32_t a = *(const uint32_t *)left, b = *(const uint32_t *)right;
  return a < b ? -1 : a > b;
}

/* Sorts the places, so that the unit's values do not depend on the order of discovery. */
static void make_unit(struct layout_builder *l, const uint32_t *place, uint32_t n) {
  uint32_t *sorted = ARENA_ARRAY(l->net->arena, n, uint32_t);
  memcpy(sorted, place, n * sizeof *sorted);
  sort_items(sorted, n, sizeof *sorted, ascending);
  struct net_slot *slot = &l->slot[l->n];
  *slot = (struct net_slot){.bytes = n <= 256 ? 1 : 2,
                            .is_unit = true,
                            .is_bounded = true,
                            .max = n - 1,
                            .n_places = n,
                            .place = sorted};
  for (uint32_t i = 0; i < n; i++) {
    l->taken[sorted[i]] = true;
    l->layout->encoding[sorted[i]] = (struct net_encoding){l->n, i};
    l->layout->bound[sorted[i]] = (struct net_bound){sorted[0], 1};
    if (l->net->place[sorted[i]].initial > 0)
      slot->initial = i;
  }
  l->n++;
}

/* Sets `taken` for the places that must not join a unit: a reset would break the unit's
 * invariant, and an inhibitor arc needs a counter to compare with. */
static void reserve_special(struct layout_builder *l, bool taken) {
  const struct net *net = l->net;
  for (uint32_t k = 0; k < net_count_arcs(net, &net->inhibitor); k++)
    l->taken[net->inhibitor.at[k].place] = taken;
  for (uint32_t k = 0; k < net_count_arcs(net, &net->reset); k++)
    l->taken[net->reset.at[k].place] = taken;
}

/* Searches, from each place with one initial token, for a set whose token count is always 1;
 * one number then replaces a counter for each of its places. */
static void find_units(struct layout_builder *l) {
  struct conserve_goal goal = {.exact = true, .max_tokens = 1, .excluded = l->taken};
  for (uint32_t i = 0; i < l->net->n_places; i++) {
    const uint32_t *place = NULL;
    uint64_t tokens = 0;
    if (l->taken[i] || l->net->place[i].initial != 1)
      continue;
    arena_poll(l->net->arena);
    uint32_t n = conserve_find(l->search, i, &goal, &place, &tokens);
    if (n > 1 && tokens == 1)
      make_unit(l, place, n);
  }
}

/* ---- counters ---- */

/* Returns a bound for each place outside the units, or UINT32_MAX where none is found. A set
 * whose token count never grows bounds all its places at once; sets with few tokens are tried
 * first. In small nets, weighted sums are used as well. */
static uint32_t *find_bounds(struct layout_builder *l) {
  static const uint64_t round[] = {1, 255, 65535, INT32_MAX};
  const struct net *net = l->net;
  uint32_t *bound = ARENA_ARRAY(net->arena, net->n_places, uint32_t);
  memset(bound, 0xFF, net->n_places * sizeof *bound);
  for (uint32_t r = 0; r < COUNT_OF(round); r++) {
    conserve_reset_work(l->search);
    for (uint32_t i = 0; i < net->n_places; i++) {
      struct conserve_goal goal = {.exact = false, .max_tokens = round[r]};
      const uint32_t *set = NULL;
      uint64_t tokens = 0;
      if (l->taken[i] || bound[i] != UINT32_MAX)
        continue;
      arena_poll(net->arena);
      uint32_t n = conserve_find(l->search, i, &goal, &set, &tokens);
      for (uint32_t k = 0; k < n; k++) {
        if (!l->taken[set[k]] && bound[set[k]] == UINT32_MAX)
          l->layout->bound[set[k]] = (struct net_bound){i, (uint32_t)tokens};
        if (bound[set[k]] > tokens)
          bound[set[k]] = (uint32_t)tokens;
      }
    }
  }
  for (uint32_t i = 0; i < net->n_places; i++)
    if (net->place[i].capacity > 0 && net->place[i].capacity < bound[i])
      bound[i] = net->place[i].capacity;
  bool safe = true;
  for (uint32_t i = 0; i < net->n_places; i++)
    safe = safe && (l->taken[i] || bound[i] <= 1);
  if (!safe && farkas_is_small(net))
    farkas_bounds(net, l->change, bound);
  return bound;
}

/* A counter without a proven bound (UINT32_MAX) gets l->bits bits, or 32 if its initial tokens
 * need more. */
static void make_counter(struct layout_builder *l, uint32_t place, uint32_t bound) {
  uint32_t initial = l->net->place[place].initial;
  bool is_bounded = bound != UINT32_MAX;
  uint32_t capacity = l->bits == 8 ? 255 : l->bits == 16 ? 65535 : UINT32_MAX;
  uint32_t max = is_bounded ? bound : initial > capacity ? UINT32_MAX : capacity;
  uint32_t *own = ARENA_ARRAY(l->net->arena, 1, uint32_t);
  *own = place;
  l->taken[place] = true;
  l->layout->encoding[place] = (struct net_encoding){l->n, 0};
  l->slot[l->n++] = (struct net_slot){.bytes = max <= 255     ? 1
                                               : max <= 65535 ? 2
                                                              : 4,
                                      .is_bounded = is_bounded,
                                      .max = max,
                                      .n_places = 1,
                                      .place = own,
                                      .initial = initial};
}

/* ---- order and offsets ---- */

/* The order in the vector: slots of 4 bytes, of 2 bytes, one-byte units, one-byte counters.
 * This aligns every slot, and lets the one-byte counters be scanned many at a time. */
static uint32_t slot_class(const struct net_slot *slot) {
  return slot->bytes == 4 ? 0 : slot->bytes == 2 ? 1 : slot->is_unit ? 2 : 3;
}

/* Sorts the slots stably by slot_class(), assigns their offsets and renumbers them. */
static void assign_offsets(struct layout_builder *l) {
  struct net_layout *layout = l->layout;
  uint32_t *number = ARENA_ARRAY(l->net->arena, l->n, uint32_t);
  uint32_t n = 0, offset = 0;
  layout->slot = ARENA_ARRAY(l->net->arena, l->n, struct net_slot);
  for (uint32_t want = 0; want < 4; want++) {
    if (want == 2)
      layout->unit_begin = offset;
    if (want == 3)
      layout->counter_begin = offset;
    for (uint32_t i = 0; i < l->n; i++) {
      if (slot_class(&l->slot[i]) != want)
        continue;
      number[i] = n;
      layout->slot[n] = l->slot[i];
      layout->slot[n++].offset = offset;
      offset += l->slot[i].bytes;
    }
  }
  layout->counter_end = offset;
  layout->n_slots = n;
  layout->bytes = (offset + 7) & ~7u;
  for (uint32_t i = 0; i < l->net->n_places; i++)
    layout->encoding[i].slot = number[layout->encoding[i].slot];
}

/* ---- the layout ---- */

static void find_slots(struct layout_builder *l) {
  struct changes change;
  change_make(&change, l->net);
  l->change = &change;
  l->search = conserve_open(l->net, &change);
  for (uint32_t i = 0; i < l->net->n_places; i++)
    l->layout->bound[i] = (struct net_bound){i, UINT32_MAX};
  reserve_special(l, true);
  find_units(l);
  reserve_special(l, false);
  const uint32_t *bound = find_bounds(l);
  for (uint32_t i = 0; i < l->net->n_places; i++)
    if (!l->taken[i])
      make_counter(l, i, bound[i]);
  l->change = NULL;
}

/* Gives the slots the order that find_slots() would. */
static void copy_slots(struct layout_builder *l, const struct net_layout *like) {
  for (uint32_t i = 0; i < like->n_slots; i++)
    if (like->slot[i].is_unit)
      make_unit(l, like->slot[i].place, like->slot[i].n_places);
  for (uint32_t i = 0; i < l->net->n_places; i++) {
    const struct net_slot *slot = &like->slot[like->encoding[i].slot];
    l->layout->bound[i] = like->bound[i];
    if (!slot->is_unit)
      make_counter(l, i, slot->is_bounded ? slot->max : UINT32_MAX);
  }
}

struct net_layout *net_layout(const struct net *net, uint32_t bits,
                              const struct net_layout *like, const char **why) {
  struct arena *arena = net->arena;
  struct layout_builder l = {.net = net, .bits = bits};
  l.layout = ARENA_NEW(arena, struct net_layout);
  l.layout->encoding = ARENA_ARRAY(arena, net->n_places, struct net_encoding);
  l.slot = ARENA_ARRAY(arena, net->n_places, struct net_slot);
  l.taken = ARENA_ARRAY(arena, net->n_places, bool);
  l.layout->bound = ARENA_ARRAY(arena, net->n_places, struct net_bound);
  if (like != NULL)
    copy_slots(&l, like);
  else
    find_slots(&l);
  assign_offsets(&l);
  if (l.layout->bytes <= TS_MAX_BYTES)
    return l.layout;
  *why =
      arena_printf(arena,
                   "a marking would take %u bytes, and at most %u are supported: the net has "
                   "too many places",
                   l.layout->bytes, TS_MAX_BYTES);
  return NULL;
}

uint64_t net_group_tokens(const struct net_layout *layout, const struct net_group *group,
                          const uint8_t *state) {
  uint64_t tokens = group->constant;
  for (uint32_t i = 0; i < group->n; i++)
    tokens += net_tokens(layout, group->first + i, state);
  return tokens;
}

uint32_t net_tokens(const struct net_layout *layout, uint32_t place, const uint8_t *state) {
  struct net_encoding spot = layout->encoding[place];
  const struct net_slot *slot = &layout->slot[spot.slot];
  const uint8_t *at = state + slot->offset;
  uint32_t value = at[0];
  if (slot->bytes > 1)
    value |= (uint32_t)at[1] << 8;
  if (slot->bytes > 2)
    value |= (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
  return slot->is_unit ? value == spot.value : value;
}
