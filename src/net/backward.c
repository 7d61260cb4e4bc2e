/* backward.c - computes predecessors by firing the reversed net, and rules out some by weighted
 * token sums.
 *
 * A transition leads from M' to M exactly if M has the tokens of its output arcs, and M' is M
 * minus those, plus the tokens of its input arcs; it is then enabled in M'. So the predecessors
 * of M are its successors in the net with all arcs reversed, and the same interpreter computes
 * them.
 *
 * Many predecessors are unreachable. Constant token sums (units) exclude none of them, because
 * a transition preserves such a sum in both directions. Sums that can only fall, or only rise,
 * do exclude some. A predecessor that exceeds a place's bound is unreachable, too, and is
 * omitted. So is one that overflows a counter without a proven bound, which the search cannot
 * have stored.
 *
 * Transitions that the layout shows never to be enabled are omitted. Rows come in the order of
 * the reversed net's actions, but events carry the forward action numbers.
 *
 * Each unreachable predecessor that is counted keeps its marking in memory under --forget
 * pseudo-root.
 */
#include "net/backward.h"

#include "net/farkas.h"
#include "net/fire.h"

#include "base/bits.h"
#include "base/system/sort.h"

#include <string.h>

struct net_backward {
  struct net reversed;
  const struct fire *fire;
  const uint32_t *action;      /* [reversed action]: the forward one; TS_NONE: never enabled */
  uint64_t *never;             /* bitmap of the never enabled ones, or NULL if there are none */
  const struct net_sums *sums; /* exclude further predecessors; or NULL */
};

/* ---- weighted token sums ---- */

/* Rules out predecessors in which a weighted token sum is too large or too small.
 *
 * A weighted sum that no transition increases never exceeds its initial value (farkas.c finds
 * such sums). If a marking's sum is less than d below that value, its predecessor by a
 * transition that subtracts d is therefore unreachable. The same holds, mirrored, for sums that
 * no transition decreases, which are found in the reversed net. Constant sums rule nothing out.
 */

struct net_sums;

enum { SUMS_WORDS = 16 }; /* words of an action bitmap; nets with more actions get no sums */

enum { SUMS_MAX = 32, SUMS_TERMS = 512 };

struct term { /* a place and its weight, or an action and by how much it changes the sum */
  uint32_t index;
  int64_t amount;
};

struct sum {
  struct term *place, *action; /* actions are sorted by amount, largest first */
  uint32_t n_places, n_actions;
  int64_t initial;
  bool rises; /* the sum can only rise; if false, only fall */
};

struct net_sums {
  const struct net_layout *layout;
  const struct fire *backward;
  struct sum *sum;
  uint32_t n, n_terms;
};

static int largest_first(const void *a, const void *b) {
  const struct term *x = a, *y = b;
  return (x->amount < y->amount) - (x->amount > y->amount);
}

/* Whether the weights are small enough that the sum cannot overflow. */
static bool cannot_overflow(const struct net *net, const int64_t *weight) {
  int64_t all = 0;
  for (uint32_t i = 0; i < net->n_places; i++) {
    if (weight[i] > INT32_MAX || all + weight[i] > INT32_MAX)
      return false;
    all += weight[i];
  }
  return true;
}

/* Lists the non-zero entries of a vector. */
static struct term *add_terms(struct arena *arena, const int64_t *amount, uint32_t n,
                              uint32_t *n_terms) {
  struct term *term = ARENA_ARRAY(arena, n, struct term);
  *n_terms = 0;
  for (uint32_t i = 0; i < n; i++)
    if (amount[i] != 0)
      term[(*n_terms)++] = (struct term){i, amount[i]};
  return term;
}

/* Keeps a sum in sparse form, unless it could overflow, exceeds the limit on terms, or is
 * changed by no action. */
static void add_sum(struct net_sums *sums, const struct net *net, const struct farkas_sum *from,
                    const struct fire *backward, bool rises) {
  struct sum *sum = &sums->sum[sums->n];
  if (!cannot_overflow(net, from->weight))
    return;
  *sum = (struct sum){.rises = rises};
  sum->place = add_terms(net->arena, from->weight, net->n_places, &sum->n_places);
  sum->action = add_terms(net->arena, from->by, net->n_transitions, &sum->n_actions);
  if (sums->n_terms + sum->n_places > SUMS_TERMS)
    return;
  for (uint32_t i = 0; i < sum->n_places; i++)
    sum->initial += sum->place[i].amount * net->place[sum->place[i].index].initial;
  uint32_t kept = 0;
  for (uint32_t i = 0; i < sum->n_actions; i++) {
    uint32_t action = backward->number[sum->action[i].index];
    if (action != TS_NONE)
      sum->action[kept++] = (struct term){action, -sum->action[i].amount};
  }
  sum->n_actions = kept;
  if (kept == 0)
    return;
  sort_items(sum->action, kept, sizeof *sum->action, largest_first);
  sums->n_terms += sum->n_places;
  sums->n++;
}

static void add_sums(struct net_sums *sums, const struct net *net, const struct fire *backward,
                     bool rises) {
  struct farkas_sum found[SUMS_MAX];
  uint32_t n = farkas_sums(net, found, SUMS_MAX);
  for (uint32_t i = 0; i < n && sums->n < 2 * SUMS_MAX; i++)
    add_sum(sums, net, &found[i], backward, rises);
}

/* Finds the sums, in the net's arena. `reversed` is the net with its arcs reversed, and
 * `backward` has its actions. Returns NULL if no useful sum is found. */
static const struct net_sums *net_sums_make(const struct net *net, const struct net *reversed,
                                            const struct net_layout *layout,
                                            const struct fire *backward) {
  if (!farkas_is_small(net) || backward->n_actions > 64 * SUMS_WORDS)
    return NULL;
  struct net_sums *sums = ARENA_NEW(net->arena, struct net_sums);
  sums->layout = layout;
  sums->backward = backward;
  sums->sum = ARENA_ARRAY(net->arena, 2 * SUMS_MAX, struct sum);
  add_sums(sums, net, backward, false);
  add_sums(sums, reversed, backward, true);
  return sums->n == 0 ? NULL : sums;
}

/* False if all actions that change the sum are skipped or disabled. This is tested only where
 * they are few, so that it is cheaper than evaluating the sum. */
static bool is_relevant(const struct net_sums *sums, const struct sum *sum,
                        const uint8_t *state, const uint64_t *skip) {
  bool any = 2 * sum->n_actions > sum->n_places;
  for (uint32_t k = 0; k < sum->n_actions && !any; k++)
    any = !bits_test(skip, sum->action[k].index) &&
          fire_enabled(sums->backward, sum->action[k].index, state);
  return any;
}

/* Adds to `skip` the actions that lead from this reachable marking back to an unreachable
 * one. */
static void net_sums_rule_out(const struct net_sums *sums, const uint8_t *state,
                              uint64_t *skip) {
  for (uint32_t i = 0; i < sums->n; i++) {
    const struct sum *sum = &sums->sum[i];
    if (!is_relevant(sums, sum, state, skip))
      continue;
    int64_t now = 0;
    for (uint32_t k = 0; k < sum->n_places; k++)
      now += sum->place[k].amount * net_tokens(sums->layout, sum->place[k].index, state);
    const int64_t distance = sum->rises ? now - sum->initial : sum->initial - now;
    for (uint32_t k = 0; k < sum->n_actions && sum->action[k].amount > distance; k++)
      bits_set(skip, sum->action[k].index);
  }
}

/* ---- the reversed net ---- */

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
      reversed->at[k] = (struct net_arc){place, (uint32_t)MAX_OF(weight, 0)};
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
