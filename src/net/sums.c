/* sums.c - rules out predecessors in which a weighted token sum is too large or too small.
 *
 * A weighted sum that no transition increases never exceeds its initial value (farkas.c finds
 * such sums). If a marking's sum is less than d below that value, its predecessor by a
 * transition that subtracts d is therefore unreachable. The same holds, mirrored, for sums that
 * no transition decreases, which are found in the reversed net. Constant sums rule nothing out.
 */
#include "net/sums.h"

#include "net/farkas.h"

#include "base/bits.h"
#include "base/system/sort.h"

enum { SUMS_MAX = 32, SUMS_TERMS = 512 };

struct term { /* a place and its weight, or an action and by how much it changes the sum */
  uint32_t index;
  int64_t amount;
};

struct sum {
  struct term *place, *action; /* actions are sorted by amount, largest first */
  uint32_t n_places, n_actions;
  int64_t initial;
  bool rises; /* or else it falls */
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
  for (uint32_t i = 0; i < net->n_places; i++)
    if (weight[i] > INT32_MAX || (all += weight[i]) > INT32_MAX)
      return false;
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

const struct net_sums *net_sums_make(const struct net *net, const struct net *reversed,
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

void net_sums_rule_out(const struct net_sums *sums, const uint8_t *state, uint64_t *skip) {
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
