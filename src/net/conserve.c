/* conserve.c - a backtracking search for P-invariants and sub-invariants with weights 0 and 1.
 *
 * The total token count of such a set is constant (an exact set) or never grows. It bounds its
 * places, so that a marking can be stored in few bytes.
 *
 * The set starts with one place. A transition that puts more tokens into the set than it takes
 * is unbalanced, and one of its input places must join. For an exact set, a transition that
 * takes more than it puts is unbalanced too, and one of its output places must join. Several
 * candidates are tried in turn, within a limit on the work. A set is returned only if all
 * transitions are balanced, so it is an invariant by construction.
 *
 * Practical nets consist mostly of small state machines, which are such sets. This search
 * therefore finds cheaply what general methods (Farkas) find with exponential work.
 */
#include "net/conserve.h"

/* Work limit of one search, in arcs visited. */
#define CONSERVE_WORK       20000u
/* Work limit of all searches until conserve_reset_work(): about a fifth of a second. */
#define CONSERVE_TOTAL_WORK 15000000u
/* Maximum size of a set. */
#define CONSERVE_MAX_PLACES 65536u

struct choice {              /* a backtracking point: a transition with further candidates */
  uint32_t transition, next; /* the next candidate to try */
  uint32_t n_set, n_open;
};

struct conserve {
  const struct net *net;
  const struct changes *change;
  const struct conserve_goal *goal;
  bool *in_set;           /* [place] */
  uint64_t *takes, *puts; /* [transition]: tokens taken from the set, and put into it */
  uint32_t n_unbalanced;  /* transitions */
  uint32_t *set, n_set;
  uint32_t *open, n_open; /* stack of transitions to check */
  struct choice *choice;
  uint32_t n_choices;
  uint64_t tokens;
  uint32_t work;
  uint64_t all_work;
  /* [place]: the work of a search for a sub-invariant that failed without reaching max_tokens.
   * With a higher limit it would fail alike, so it is only charged again. */
  uint32_t *wasted;
  bool has_reached_max;
};

struct conserve *conserve_open(const struct net *net, const struct changes *change) {
  struct arena *arena = net->arena;
  struct conserve *c = ARENA_NEW(arena, struct conserve);
  uint32_t arcs = change->start[net->n_transitions];
  *c = (struct conserve){.net = net, .change = change};
  c->in_set = ARENA_ARRAY(arena, net->n_places, bool);
  c->takes = ARENA_ARRAY(arena, net->n_transitions, uint64_t);
  c->puts = ARENA_ARRAY(arena, net->n_transitions, uint64_t);
  c->wasted = ARENA_ARRAY(arena, net->n_places, uint32_t);
  c->set = ARENA_ARRAY(arena, net->n_places, uint32_t);
  /* Each place of the set pushes its transitions, and at most one that is still unbalanced. */
  c->open = ARENA_ARRAY(arena, (size_t)arcs + net->n_places, uint32_t);
  c->choice = ARENA_ARRAY(arena, net->n_places, struct choice);
  return c;
}

/* Whether a place may join the set. Exact sets are sought only with a single token, so that one
 * number can say where it is. A transition may then take and put at most one token, since it
 * could never fire otherwise. */
static bool can_join(struct conserve *c, uint32_t place) {
  c->has_reached_max |=
      !c->in_set[place] && c->tokens + c->net->place[place].initial > c->goal->max_tokens;
  if (c->in_set[place] || (c->goal->excluded != NULL && c->goal->excluded[place]) ||
      c->n_set == CONSERVE_MAX_PLACES ||
      c->tokens + c->net->place[place].initial > c->goal->max_tokens)
    return false;
  if (!c->goal->exact)
    return true;
  for (uint32_t k = c->change->place_start[place]; k < c->change->place_start[place + 1]; k++) {
    const struct change *change = &c->change->by_place[k];
    c->work++;
    if (change->by > 1 || change->by < -1 ||
        (change->by > 0 ? c->puts : c->takes)[change->transition] != 0)
      return false;
  }
  return true;
}

static bool is_unbalanced(const struct conserve *c, uint32_t t) {
  return c->puts[t] > c->takes[t] || (c->goal->exact && c->puts[t] < c->takes[t]);
}

/* Updates a transition's balance when the entry's place joins (`add`) or leaves the set. */
static void count_change(struct conserve *c, const struct change *change, bool add) {
  uint32_t t = change->transition;
  if (is_unbalanced(c, t))
    c->n_unbalanced--;
  if (change->by > 0)
    c->puts[t] += (uint64_t)(add ? change->by : -change->by);
  else
    c->takes[t] += (uint64_t)(add ? -change->by : change->by);
  if (is_unbalanced(c, t))
    c->n_unbalanced++;
  c->work++;
}

static void add(struct conserve *c, uint32_t place) {
  c->in_set[place] = true;
  c->set[c->n_set++] = place;
  c->tokens += c->net->place[place].initial;
  for (uint32_t k = c->change->place_start[place]; k < c->change->place_start[place + 1]; k++) {
    count_change(c, &c->change->by_place[k], true);
    c->open[c->n_open++] = c->change->by_place[k].transition;
  }
}

/* Removes the places that joined last, until n_set remain. */
static void shrink_set(struct conserve *c, uint32_t n_set) {
  while (c->n_set > n_set) {
    uint32_t place = c->set[--c->n_set];
    c->in_set[place] = false;
    c->tokens -= c->net->place[place].initial;
    for (uint32_t k = c->change->place_start[place]; k < c->change->place_start[place + 1]; k++)
      count_change(c, &c->change->by_place[k], false);
  }
}

/* The first place, from entry `from` of the transition's row on, that may help to balance it;
 * *at is its entry. TS_NONE if there is none. */
static uint32_t candidate(struct conserve *c, uint32_t t, uint32_t from, uint32_t *at) {
  bool needs_take = c->puts[t] > c->takes[t];
  for (uint32_t k = c->change->start[t] + from; k < c->change->start[t + 1]; k++) {
    const struct change *change = &c->change->at[k];
    c->work++;
    if ((change->by < 0) == needs_take && can_join(c, change->place)) {
      *at = k - c->change->start[t];
      return change->place;
    }
  }
  return TS_NONE;
}

/* Returns to the last choice that has another candidate, and adds that. False if none has. */
static bool backtrack(struct conserve *c) {
  while (c->n_choices > 0) {
    struct choice *last = &c->choice[c->n_choices - 1];
    shrink_set(c, last->n_set);
    c->n_open = last->n_open;
    uint32_t at = 0, place = candidate(c, last->transition, last->next, &at);
    if (place != TS_NONE) {
      last->next = at + 1;
      add(c, place);
      return true;
    }
    c->n_choices--;
  }
  return false;
}

/* Adds a place to balance a transition, or backtracks if there is none. Untried candidates are
 * recorded as a choice. False if the search has failed. */
static bool balance(struct conserve *c, uint32_t t) {
  uint32_t at = 0, other = 0, place = candidate(c, t, 0, &at);
  if (place == TS_NONE)
    return backtrack(c);
  if (candidate(c, t, at + 1, &other) != TS_NONE)
    c->choice[c->n_choices++] = (struct choice){t, at + 1, c->n_set, c->n_open};
  add(c, place);
  return true;
}

/* Finds an unbalanced transition by scanning the set. Backtracking restores the height of the
 * `open` stack but not its contents, so the stack may be empty while n_unbalanced is not 0. */
static uint32_t find_unbalanced(struct conserve *c) {
  for (uint32_t i = 0; i < c->n_set; i++)
    for (uint32_t k = c->change->place_start[c->set[i]];
         k < c->change->place_start[c->set[i] + 1]; k++) {
      c->work++;
      if (is_unbalanced(c, c->change->by_place[k].transition))
        return c->change->by_place[k].transition;
    }
  return TS_NONE;
}

/* Grows the set from one place until all transitions are balanced. False if that fails. */
static bool search(struct conserve *c, uint32_t place) {
  if (c->all_work > CONSERVE_TOTAL_WORK || !can_join(c, place))
    return false;
  add(c, place);
  while (c->work < CONSERVE_WORK) {
    if (c->n_unbalanced == 0)
      return true;
    uint32_t t = c->n_open > 0 ? c->open[--c->n_open] : find_unbalanced(c);
    if (t == TS_NONE || (is_unbalanced(c, t) && !balance(c, t)))
      return false;
    if (t != TS_NONE && is_unbalanced(c, t))
      c->open[c->n_open++] = t;
  }
  return false;
}

void conserve_reset_work(struct conserve *c) {
  c->all_work = 0;
}

uint32_t conserve_find(struct conserve *c, uint32_t place, const struct conserve_goal *goal,
                       const uint32_t **place_out, uint64_t *tokens) {
  c->goal = goal;
  c->n_choices = 0;
  c->n_open = 0;
  c->has_reached_max = false;
  const bool is_plain = !goal->exact && goal->excluded == NULL;
  c->work = is_plain ? c->wasted[place] : 0;
  const bool found = c->work == 0 && search(c, place);
  if (is_plain && !found && !c->has_reached_max)
    c->wasted[place] = c->work;
  uint32_t n = found ? c->n_set : 0;
  c->all_work += c->work;
  *tokens = c->tokens;
  shrink_set(c, 0);
  *place_out = c->set;
  return n;
}
