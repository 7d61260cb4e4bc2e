/* backward.c - computes predecessors by firing the reversed net.
 *
 * A transition leads from M' to M exactly if M has the tokens of its output arcs, and M' is M
 * minus those, plus the tokens of its input arcs; it is then enabled in M'. So the predecessors
 * of M are its successors in the net with all arcs reversed, and the same interpreter computes
 * them.
 *
 * Many predecessors are unreachable. Constant token sums (units) exclude none of them, because
 * a transition preserves such a sum in both directions. Sums that can only fall, or only rise,
 * do exclude some (sums.c). A predecessor that exceeds a place's bound is unreachable, too, and
 * is omitted. So is one that overflows a counter without a proven bound, which the search
 * cannot have stored.
 *
 * Transitions that the layout shows never to be enabled are omitted. Rows come in the order of
 * the reversed net's actions, but events carry the forward action numbers.
 *
 * Each unreachable predecessor that is counted keeps its marking in memory under --forget
 * pseudo-root.
 */
#include "net/backward.h"

#include "net/sums.h"

#include "base/bits.h"

#include <string.h>

struct net_backward {
  struct net reversed;
  const struct fire *fire;
  const uint32_t *action;      /* [reversed action]: the forward one; TS_NONE: never enabled */
  uint64_t *never;             /* bitmap of the never enabled ones, or NULL if there are none */
  const struct net_sums *sums; /* exclude further predecessors; or NULL */
};

/* A copy of the layout in which every counter is checked for overflow, because the proven
 * bounds hold only in the forward direction. */
static const struct net_layout *without_bounds(const struct net *net,
                                               const struct net_layout *layout) {
  struct net_layout *copy = ARENA_NEW(net->arena, struct net_layout);
  struct net_slot *slot = ARENA_ARRAY(net->arena, layout->n_slots, struct net_slot);
  for (uint32_t i = 0; i < layout->n_slots; i++) {
    slot[i] = layout->slot[i];
    slot[i].is_bounded = slot[i].is_unit;
  }
  *copy = *layout;
  copy->slot = slot;
  return copy;
}

/* Fewer than w tokens before a transition means fewer than w plus its change after it. */
static void reverse_inhibitors(const struct net *net, struct net_arcs *reversed) {
  reversed->at = ARENA_ARRAY(net->arena, net_count_arcs(net, &net->inhibitor), struct net_arc);
  for (uint32_t t = 0; t < net->n_transitions; t++)
    for (uint32_t k = net->inhibitor.start[t]; k < net->inhibitor.start[t + 1]; k++) {
      const uint32_t place = net->inhibitor.at[k].place;
      const int64_t weight = (int64_t)net->inhibitor.at[k].weight +
                             net_weight(&net->out, t, place) - net_weight(&net->in, t, place);
      reversed->at[k] = (struct net_arc){place, weight < 0 ? 0 : (uint32_t)weight};
    }
}

const struct net_backward *net_backward_make(const struct net *net,
                                             const struct net_layout *layout,
                                             uint32_t component_words, const uint32_t *fault,
                                             const struct fire *forward) {
  struct net_backward *b = ARENA_NEW(net->arena, struct net_backward);
  b->reversed = *net;
  b->reversed.in = net->out;
  b->reversed.out = net->in;
  reverse_inhibitors(net, &b->reversed.inhibitor);
  b->fire = fire_make(&b->reversed, without_bounds(net, layout), component_words, fault);
  const uint32_t n = b->fire->n_actions;
  uint32_t *action = ARENA_ARRAY(net->arena, n + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < n; i++) {
    action[i] = forward->number[b->fire->transition[i]];
    if (action[i] != TS_NONE)
      continue;
    if (b->never == NULL)
      b->never = ARENA_ARRAY(net->arena, BITS_WORDS(n), uint64_t);
    bits_set(b->never, i);
  }
  b->action = action;
  b->sums = net_sums_make(net, &b->reversed, layout, b->fire);
  return b;
}

/* Returns a bitmap of actions whose predecessor is known to be unreachable: `buffer`, or
 * b->never, which may be NULL. */
static const uint64_t *ruled_out(const struct net_backward *b, const uint8_t *state,
                                 uint64_t buffer[SUMS_WORDS]) {
  if (b->sums == NULL)
    return b->never;
  for (uint32_t i = 0; i < BITS_WORDS(b->fire->n_actions); i++)
    buffer[i] = b->never == NULL ? 0 : b->never[i];
  net_sums_rule_out(b->sums, state, buffer);
  return buffer;
}

/* Appends the predecessors for the actions that are not in `skip`, dropping rows that overflow.
 * Returns TS_DONE or TS_MORE. */
static int32_t list_predecessors(const struct net_backward *b, const uint8_t *state,
                                 struct ts_event *cursor, const uint64_t *skip,
                                 struct ts_batch *out) {
  uint32_t kept = out->n, from = kept;
  int32_t left = fire_successors(b->fire, state, cursor, skip, out);
  for (uint32_t i = from; i < out->n; i++) {
    if (out->edge[i].kind == TS_MODEL_ERROR)
      continue;
    if (kept < i)
      memcpy(out->rows + kept * out->stride, out->rows + i * out->stride, out->stride);
    out->edge[kept] = out->edge[i];
    out->edge[kept++].event.action = b->action[out->edge[i].event.action];
  }
  out->n = kept;
  return left;
}

int32_t net_predecessors(const struct net_backward *b, const uint8_t *state,
                         struct ts_event *cursor, struct ts_batch *out) {
  uint64_t buffer[SUMS_WORDS];
  return list_predecessors(b, state, cursor, ruled_out(b, state, buffer), out);
}

int32_t net_all_predecessors(const struct net_backward *b, const uint8_t *state,
                             struct ts_event *cursor, struct ts_batch *out) {
  return list_predecessors(b, state, cursor, b->never, out);
}

uint32_t net_n_predecessors(const struct net_backward *b, const uint8_t *state) {
  uint64_t buffer[SUMS_WORDS];
  return fire_count(b->fire, state, ruled_out(b, state, buffer));
}

uint32_t net_max_predecessors(const struct net_backward *b) {
  return fire_max_enabled(b->fire);
}
