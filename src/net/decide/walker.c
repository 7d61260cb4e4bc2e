/* walker.c - random walks that look for markings which decide queries. See walker.h.
 *
 * A walk stores no markings. It keeps the set of enabled transitions up to date by testing only
 * those that depend on a place which has changed. No way of choosing among them suits all nets,
 * so each walk draws a strategy. Lengths follow the Luby sequence, which spends equal effort on
 * each power of two.
 */
#include "net/decide/walker.h"

#include "net/decide/distance.h"
#include "net/decide/slice.h"

#include "base/adjacency.h"
#include "base/bits.h"

#include <string.h>

enum {
  MIN_LENGTH = 128,
  MAX_LENGTH = 1 << 20,
  STEP_WORK = 8,
  CANDIDATES = 24, /* transitions that a guided step compares */
  TOURNAMENT = 6
};

enum strategy {
  UNIFORM,
  NEWEST,   /* a transition that has just become enabled, which follows one token */
  REPEATED, /* the same transition for as long as it is enabled, which piles tokens up */
  BIASED,   /* by priorities that are drawn for the walk */
  RAREST,   /* a transition that all walks have fired least */
  GUIDED,   /* by the distance to the goal; drawn as often as all the others together */
  COUNTED
};

struct enabled_set {
  uint32_t *member, n;
  uint32_t *index; /* [transition]: in `member`, or TS_NONE */
};

struct walker {
  struct net_queries *queries;
  const struct net *net;
  const struct fire *fire;
  struct arena *arena;
  struct net_arcs readers; /* one row per place; `place` is a transition that it can disable */
  struct enabled_set enabled, initial;
  struct slice slice;
  uint8_t *state, *next;
  uint32_t *fired, *left; /* [transition]: in all walks; what a COUNTED walk has yet to fire */
  bool *was_enabled;      /* [transition group] */
  bool has_news;          /* a group is enabled for the first time */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } path;
  uint64_t random, bias, work;
  uint64_t luby_u, luby_v;
  const struct goal *goal;
  uint64_t goal_cost, distance;
};

static uint32_t draw(struct walker *w, uint32_t n) {
  return (uint32_t)((bits_next_random(&w->random) >> 32) * n >> 32);
}

/* ---- the enabled transitions ---- */

static void retest(struct walker *w, uint32_t t) {
  struct enabled_set *set = &w->enabled;
  const uint32_t action = w->fire->number[t], index = set->index[t];
  const bool is_enabled = action != TS_NONE && fire_enabled(w->fire, action, w->state);
  w->work += w->net->has_priorities ? 1 + w->net->n_transitions / 8 : 1;
  if (is_enabled && index == TS_NONE) {
    set->index[t] = set->n;
    set->member[set->n++] = t;
    w->has_news |= !w->was_enabled[w->net->transition[t].group];
    w->was_enabled[w->net->transition[t].group] = true;
  } else if (!is_enabled && index != TS_NONE) {
    set->member[index] = set->member[--set->n];
    set->index[set->member[index]] = index;
    set->index[t] = TS_NONE;
  }
}

static void retest_all(struct walker *w) {
  for (uint32_t t = 0; t < w->net->n_transitions; t++)
    retest(w, t);
}

/* After t has fired; w->next is the marking before that. */
static void retest_readers(struct walker *w, const struct net_arcs *arcs, uint32_t t) {
  const struct net_layout *layout = w->fire->layout;
  for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++) {
    const uint32_t p = arcs->at[k].place;
    if (net_tokens(layout, p, w->state) != net_tokens(layout, p, w->next))
      for (uint32_t i = w->readers.start[p]; i < w->readers.start[p + 1]; i++)
        retest(w, w->readers.at[i].place);
  }
}

/* False if a counter overflows. */
static bool step(struct walker *w, uint32_t t) {
  uint8_t *before = w->state;
  if (!fire_apply(w->fire, w->fire->number[t], before, w->next))
    return false;
  w->state = w->next;
  w->next = before;
  w->fired[t]++;
  w->work += STEP_WORK + w->fire->bytes / 64;
  *ARENA_PUSH(w->arena, &w->path) = t;
  if (w->net->has_priorities) {
    retest_all(w);
  } else {
    retest_readers(w, &w->net->in, t);
    retest_readers(w, &w->net->reset, t);
    retest_readers(w, &w->net->out, t);
  }
  return true;
}

static void copy_set(struct enabled_set *to, const struct enabled_set *from) {
  for (uint32_t i = 0; i < to->n; i++)
    to->index[to->member[i]] = TS_NONE;
  for (to->n = 0; to->n < from->n; to->n++) {
    to->member[to->n] = from->member[to->n];
    to->index[to->member[to->n]] = to->n;
  }
}

/* ---- strategies ---- */

/* Of a bound's goal: smaller for a larger sum, and never 0. */
static uint64_t distance_of(struct walker *w, const uint8_t *state) {
  w->work += w->goal_cost;
  return w->goal->sum != NULL
             ? (uint64_t)INT64_MAX - (uint64_t)net_evaluate(w->fire, w->goal->sum, state)
             : distance_to(w->fire, w->goal->term, true, state);
}

/* Prefers the least distance afterwards, and then transitions close to the goal in the net.
 * Sets w->distance. */
static uint32_t choose_guided(struct walker *w) {
  const struct enabled_set *set = &w->enabled;
  const uint32_t n = draw(w, 16) == 0 ? 1 : MIN_OF(set->n, CANDIDATES);
  uint64_t least = UINT64_MAX, nearest = 0;
  uint32_t best = TS_NONE;
  for (uint32_t i = 0; i < n; i++) {
    const uint32_t t = set->member[n == set->n ? i : draw(w, set->n)];
    const uint64_t rank = (w->bias & 1                   ? 4 * (uint64_t)w->slice.rank[t]
                           : w->slice.rank[t] == TS_NONE ? TS_NONE
                                                         : 0) +
                          draw(w, 12);
    uint64_t distance = w->distance;
    w->work += 2 + (w->slice.rank[t] == 0 ? w->fire->bytes / 64 : 0);
    if (w->slice.rank[t] == 0 && fire_apply(w->fire, w->fire->number[t], w->state, w->next))
      distance = distance_of(w, w->next);
    if (best == TS_NONE || distance < least || (distance == least && rank < nearest)) {
      best = t;
      least = distance;
      nearest = rank;
    }
  }
  w->distance = least;
  return best;
}

static uint32_t choose_counted(struct walker *w) {
  const struct enabled_set *set = &w->enabled;
  const uint32_t first = w->bias & 1 ? draw(w, set->n) : set->n - 1;
  for (uint32_t i = 0; i < set->n; i++, w->work++) {
    const uint32_t t = set->member[(first + set->n - i) % set->n];
    if (w->left[t] > 0) {
      w->left[t]--;
      return t;
    }
  }
  return TS_NONE;
}

/* The best of a few transitions. */
static uint32_t choose_by_key(struct walker *w, enum strategy strategy) {
  uint64_t least = 0;
  uint32_t best = TS_NONE;
  for (uint32_t i = 0; i < (uint32_t)TOURNAMENT << (w->bias & 3); i++, w->work++) {
    const uint32_t t = w->enabled.member[draw(w, w->enabled.n)];
    uint64_t seed = w->bias + (w->bias & 4 ? t : w->net->transition[t].group);
    const uint64_t key = strategy == RAREST ? w->fired[t] : bits_next_random(&seed);
    if (best == TS_NONE || key < least) {
      best = t;
      least = key;
    }
  }
  return best;
}

/* An enabled transition, or TS_NONE if the walk ends. */
static uint32_t choose(struct walker *w, enum strategy strategy) {
  const struct enabled_set *set = &w->enabled;
  const uint32_t last = w->path.n > 0 ? w->path.at[w->path.n - 1] : TS_NONE;
  if (set->n == 0)
    return TS_NONE;
  if (strategy >= GUIDED)
    return strategy == GUIDED ? choose_guided(w) : choose_counted(w);
  if (strategy >= BIASED)
    return choose_by_key(w, strategy);
  if (strategy == NEWEST && draw(w, 8) > 0)
    return set->member[set->n - 1 - draw(w, MIN_OF(set->n, 3))];
  if (strategy == REPEATED && last != TS_NONE && set->index[last] != TS_NONE &&
      draw(w, 1024) > 0)
    return last;
  return set->member[draw(w, set->n)];
}

/* ---- walks ---- */

/* Knuth's formula for the Luby sequence 1, 1, 2, 1, 1, 2, 4, and so on. */
static uint64_t next_length(struct walker *w) {
  const uint64_t length = w->luby_v * (MIN_LENGTH + w->net->n_places / 4);
  const bool restarts = (w->luby_u & (0 - w->luby_u)) == w->luby_v;
  if (restarts)
    w->luby_u++;
  w->luby_v = restarts ? 1 : 2 * w->luby_v;
  return MIN_OF(length, MAX_LENGTH);
}

static enum strategy begin(struct walker *w, const struct goal *goal, const uint32_t *counts) {
  const struct net *net = w->net;
  const uint32_t drawn = draw(w, 2 * GUIDED);
  w->goal = goal;
  w->goal_cost = distance_cost(net, goal->term);
  w->bias = bits_next_random(&w->random);
  w->path.n = 0;
  w->work = STEP_WORK + w->initial.n + w->goal_cost;
  memcpy(w->state, w->queries->initial, w->fire->bytes);
  copy_set(&w->enabled, &w->initial);
  w->distance = distance_of(w, w->state);
  if (counts != NULL) {
    memcpy(w->left, counts, net->n_transitions * sizeof *counts);
    return COUNTED;
  }
  if (drawn < GUIDED || net_term_is_global(goal->term))
    return (enum strategy)(drawn % GUIDED);
  slice_find(&w->slice, goal->term);
  w->work += net->n_places + net_count_arcs(net, &net->in);
  return GUIDED;
}

/* Evaluating the queries may cost far more than a step. It is done whenever the steps since
 * the last time have cost as much, and in markings that are known to matter. */
struct net_walk walker_run(struct walker *w, const struct goal *goal, const uint32_t *counts,
                           uint64_t work) {
  struct net_queries *q = w->queries;
  const enum strategy strategy = begin(w, goal, counts);
  const uint64_t length = counts != NULL ? MAX_LENGTH : next_length(w),
                 cost = distance_cost_of_open(q);
  const uint32_t n_open = q->known->n_open;
  uint64_t due = 0, record = w->distance;
  for (bool goes_on = true; q->known->n_open == n_open;) {
    if (!goes_on || w->work >= due || w->has_news || w->distance == 0 ||
        (goal->sum != NULL && w->distance < record)) {
      net_queries_visit(q, w->state);
      record = MIN_OF(w->distance, record);
      w->has_news = false;
      w->work += cost;
      due = w->work + cost / 2;
    }
    if (!goes_on || q->known->n_open < n_open || (w->distance == 0 && strategy == GUIDED))
      break;
    const uint32_t t = w->path.n < length && w->work < work ? choose(w, strategy) : TS_NONE;
    goes_on = t != TS_NONE && step(w, t);
    if (strategy != GUIDED && w->distance == 0)
      w->distance++;
  }
  return (struct net_walk){w->path.at, w->path.n, w->work};
}

static void index_readers(struct walker *w) {
  const struct net *net = w->net;
  const struct net_arcs *const arcs[] = {&net->in, &net->inhibitor};
  uint32_t *start = ARENA_ARRAY(w->arena, net->n_places + (size_t)2, uint32_t);
  w->readers.start = start;
  for (uint32_t a = 0; a < 2; a++)
    for (uint32_t k = 0; k < net_count_arcs(net, arcs[a]); k++)
      adjacency_count(start, arcs[a]->at[k].place);
  w->readers.at = ARENA_ARRAY(w->arena, adjacency_sum(start, net->n_places), struct net_arc);
  for (uint32_t a = 0; a < 2; a++)
    for (uint32_t t = 0; t < net->n_transitions; t++)
      for (uint32_t k = arcs[a]->start[t]; k < arcs[a]->start[t + 1]; k++)
        w->readers.at[adjacency_place(start, arcs[a]->at[k].place)].place = t;
}

static void open_set(struct walker *w, struct enabled_set *set) {
  set->member = ARENA_ARRAY(w->arena, w->net->n_transitions, uint32_t);
  set->index = ARENA_ARRAY(w->arena, w->net->n_transitions, uint32_t);
  memset(set->index, 0xFF, w->net->n_transitions * sizeof *set->index);
}

struct walker *walker_open(struct net_queries *q, uint64_t seed, struct arena *arena) {
  const struct net *net = q->model->net;
  const size_t bytes = q->model->layout->bytes;
  struct walker *w = ARENA_NEW(arena, struct walker);
  *w = (struct walker){.queries = q,
                       .net = net,
                       .fire = q->model->fire,
                       .arena = arena,
                       .state = arena_alloc(arena, bytes + 8),
                       .next = arena_alloc(arena, bytes + 8),
                       .fired = ARENA_ARRAY(arena, net->n_transitions, uint32_t),
                       .left = ARENA_ARRAY(arena, net->n_transitions, uint32_t),
                       .was_enabled = ARENA_ARRAY(arena, net->n_transition_groups, bool),
                       .random = seed,
                       .luby_u = 1,
                       .luby_v = 1};
  index_readers(w);
  slice_open(&w->slice, net, arena);
  open_set(w, &w->enabled);
  open_set(w, &w->initial);
  memcpy(w->state, q->initial, bytes);
  retest_all(w);
  copy_set(&w->initial, &w->enabled);
  return w;
}
