/* audit.c - tests what proofs, slices and reduction rules assume. See audit.h.
 *
 * A walk is replayed by the interpreter, beside the sum m0 + C x of the state equation. Marking
 * and sum are compared after the first firings of each transition, and at the end.
 */
#include "net/decide/audit.h"

#include "net/decide/distance.h"
#include "net/decide/slice.h"
#include "net/final.h"

#include "base/bits.h"

#include <string.h>

enum {
  PLACE_COST = 8, /* the cost of testing a marking, for each place */
  STEP_COST = 30,
  BYTES_PER_COST = 8,      /* bytes of a marking that one unit of cost copies */
  MARKED_WORDS = 32 << 10, /* room for the markings on which traps are tested */
  SEED = 1
};

struct guided_walks { /* walks towards a term */
  struct net_queries queries;
  struct net_query query;
  struct walker *walker; /* NULL: not opened yet */
};

struct replay {
  const struct net_model *model;
  uint8_t *state, *next;
};

struct net_audit {
  const struct net_facts *facts;
  const struct net *net;
  const struct net_model *model;
  struct arena *arena;
  struct net_audit_counts counts;
  struct guided_walks wide;
  struct replay replay, other; /* a run in the net; one in a slice or the reduced net */
  bool *has_fired;             /* [transition] */
  uint8_t *tests;              /* [transition]: of the marking after it, on walks */
  int64_t *sum;                /* [place] */
  uint64_t *set_tokens;        /* [net_bound.set] */
  uint64_t *marked;            /* by tested marking: a bit for each place */
  uint32_t words, n_marked, max_marked;
  uint64_t random;
};

static const struct net_term never = {.kind = NET_CONST};

struct net_audit *net_audit_open(const struct net_facts *facts, const struct net_model *model,
                                 struct arena *arena) {
  const struct net *net = facts->net;
  const size_t bytes = sizeof(uint32_t) * net->n_places + 16; /* of any layout */
  const uint32_t words = net->n_places / 64 + 1;
  const uint64_t novel = (uint64_t)2 * NET_SAMPLED_FIRINGS * net->n_transitions;
  const uint32_t kept = (uint32_t)MIN_OF(novel, MARKED_WORDS / words);
  struct net_audit *a = ARENA_NEW(arena, struct net_audit);
  *a =
      (struct net_audit){.facts = facts,
                         .net = net,
                         .model = model,
                         .arena = arena,
                         .replay = {NULL, arena_alloc(arena, bytes), arena_alloc(arena, bytes)},
                         .other = {NULL, arena_alloc(arena, bytes), arena_alloc(arena, bytes)},
                         .has_fired = ARENA_ARRAY(arena, net->n_transitions, bool),
                         .tests = ARENA_ARRAY(arena, net->n_transitions, uint8_t),
                         .sum = ARENA_ARRAY(arena, net->n_places, int64_t),
                         .set_tokens = ARENA_ARRAY(arena, net->n_places, uint64_t),
                         .marked = ARENA_ARRAY(arena, (size_t)kept * words, uint64_t),
                         .words = words,
                         .max_marked = kept,
                         .random = SEED};
  return a;
}

struct net_audit_counts net_audit_take_counts(struct net_audit *a) {
  const struct net_audit_counts counts = a->counts;
  a->counts = (struct net_audit_counts){0};
  return counts;
}

/* ---- runs ---- */

static void replay_begin(struct replay *r, const struct net_model *model) {
  r->model = model;
  memset(r->state, 0, model->layout->bytes);
  ts_code(&model->ts)->initial(&model->ts, 0, r->state);
}

static bool is_enabled(const struct replay *r, uint32_t t) {
  const struct fire *f = r->model->fire;
  return f->number[t] != TS_NONE && fire_enabled(f, f->number[t], r->state);
}

/* Fires an enabled transition. False if a counter overflows. */
static bool replay_step(struct net_audit *a, struct replay *r, uint32_t t) {
  uint8_t *before = r->state;
  a->counts.cost += STEP_COST + r->model->layout->bytes / BYTES_PER_COST;
  if (!fire_apply(r->model->fire, r->model->fire->number[t], before, r->next))
    return false;
  if (r == &a->replay)
    a->counts.walked++;
  r->state = r->next;
  r->next = before;
  return true;
}

static void guided_walks_open(struct guided_walks *p, const struct net_model *model,
                              struct arena *arena) {
  p->query = (struct net_query){.kind = NET_POSSIBLE, .term = &never};
  net_queries_begin(&p->queries, model, &p->query, 1);
  p->walker = walker_open(&p->queries, SEED, arena);
}

/* Makes one walk, which ends when the audit's cost is `end`, or where the term holds. */
static struct net_walk walk_towards(struct net_audit *a, struct guided_walks *p,
                                    const struct net_term *term, uint64_t end) {
  net_queries_withdraw(&p->queries, 0);
  net_queries_reopen(&p->queries);
  p->query.term = term;
  const struct net_walk walk = walker_run(p->walker, &(struct goal){.term = term}, NULL,
                                          (end - a->counts.cost) / WALKER_NANOSECONDS / 2);
  a->counts.cost += WALKER_NANOSECONDS * walk.work;
  return walk;
}

/* With wide counters, a marking may be too long. */
static struct guided_walks *wide(struct net_audit *a) {
  const struct net_model *m = a->model, *wider = NULL;
  const char *why = NULL;
  if (a->wide.walker != NULL)
    return &a->wide;
  for (uint32_t bits = 32; m->shape->n_faults > 0 && bits > m->counter_bits && wider == NULL;
       bits /= 2)
    wider = net_widen(m, bits, &why);
  guided_walks_open(&a->wide, wider != NULL ? wider : m, a->arena);
  return &a->wide;
}

/* ---- the facts ---- */

static const char *test_fired(struct net_audit *a, uint32_t t) {
  a->has_fired[t] = true;
  return !a->facts->is_dead[t]
             ? NULL
             : arena_printf(a->arena, "transition %s fires, but a proof takes it for dead",
                            a->net->transition[t].name);
}

/* Adds a place's tokens to its set. Returns what they contradict, or NULL. */
static const char *test_place(struct net_audit *a, uint32_t p, uint32_t tokens, bool has_sum) {
  const struct net_layout *layout = a->facts->layout;
  const struct net_slot *slot = &layout->slot[layout->encoding[p].slot];
  a->set_tokens[layout->bound[p].set] += tokens;
  if (has_sum && (a->facts->is_reset[p] ? tokens > a->sum[p] : tokens != a->sum[p]))
    return "the state equation";
  return slot->is_bounded && !slot->is_unit && tokens > slot->max ? "its bound" : NULL;
}

static bool keeps_invariant(const struct net_audit *a, uint32_t p) {
  const struct net_layout *layout = a->facts->layout;
  const struct net_bound *bound = &layout->bound[p];
  return layout->slot[layout->encoding[p].slot].is_unit
             ? a->set_tokens[bound->set] == bound->tokens
             : a->set_tokens[bound->set] <= bound->tokens;
}

/* Tests a marking, and with `has_sum` compares it with a->sum. */
static const char *test_marking(struct net_audit *a, struct net_sample s, bool has_sum) {
  const uint32_t n = a->net->n_places;
  uint64_t *marked =
      a->n_marked < a->max_marked ? a->marked + (size_t)a->words * a->n_marked++ : NULL;
  const char *broken = NULL;
  uint32_t p = 0;
  a->counts.cost += (uint64_t)PLACE_COST * n;
  memset(a->set_tokens, 0, n * sizeof *a->set_tokens);
  for (; p < n && broken == NULL; p++) {
    const uint32_t tokens = net_tokens(s.layout, p, s.state);
    if (tokens > 0 && marked != NULL)
      bits_set(marked, p);
    broken = test_place(a, p, tokens, has_sum);
  }
  for (p = broken == NULL ? 0 : p; p < n && broken == NULL; p++)
    broken = keeps_invariant(a, p) ? NULL : "a place invariant";
  return broken == NULL ? NULL
                        : arena_printf(a->arena, "after transition %s, place %s contradicts %s",
                                       a->net->transition[s.transition].name,
                                       a->net->place[p - 1].name, broken);
}

const char *net_audit_samples(struct net_audit *a, struct net_samples *s, uint64_t cost) {
  const uint64_t end = a->counts.cost + cost;
  const char *complaint = NULL;
  for (uint32_t t = 0; t < a->net->n_transitions && complaint == NULL; t++)
    complaint = s->firings[t] > 0 ? test_fired(a, t) : NULL;
  for (; s->n > 0 && complaint == NULL && a->counts.cost < end; a->counts.sampled++)
    complaint = test_marking(a, s->at[--s->n], false);
  s->n = 0;
  s->used = 0;
  return complaint;
}

/* Replays the walk, and then the transition `last` unless that is TS_NONE. */
static const char *test_run(struct net_audit *a, const struct net_model *model,
                            struct net_walk walk, uint32_t last, uint64_t end) {
  const struct changes *c = &a->facts->changes;
  const char *complaint = last == TS_NONE ? NULL : test_fired(a, last);
  uint32_t n = 0;
  for (uint32_t i = 0; i < walk.n && complaint == NULL; i++) {
    complaint = test_fired(a, walk.transition[i]);
    n = a->tests[walk.transition[i]] < NET_SAMPLED_FIRINGS ? i + 1 : n;
  }
  n = last == TS_NONE ? n : walk.n + 1;
  if (n == 0 || complaint != NULL || a->counts.cost >= end)
    return complaint;
  replay_begin(&a->replay, model);
  for (uint32_t p = 0; p < a->net->n_places; p++)
    a->sum[p] = a->net->place[p].initial;
  for (uint32_t i = 0; i < n && complaint == NULL && a->counts.cost < end; i++) {
    const uint32_t t = i < walk.n ? walk.transition[i] : last;
    if (!replay_step(a, &a->replay, t))
      break;
    for (uint32_t k = c->start[t]; k < c->start[t + 1]; k++)
      a->sum[c->at[k].place] += c->at[k].by;
    if (a->tests[t] < NET_SAMPLED_FIRINGS || i + 1 == n)
      complaint = test_marking(a, (struct net_sample){model->layout, a->replay.state, t}, true);
    if (a->tests[t] < NET_SAMPLED_FIRINGS)
      a->tests[t]++;
  }
  return complaint;
}

const char *net_audit_walk(struct net_audit *a, struct net_walk walk, uint64_t cost) {
  return test_run(a, a->model, walk, TS_NONE, a->counts.cost + cost);
}

/* An untested transition, or TS_NONE. Every other time it is one that is said to be dead. */
static uint32_t choose_untested(struct net_audit *a) {
  const uint32_t n = a->net->n_transitions;
  const uint64_t drawn = bits_next_random(&a->random);
  uint32_t found = TS_NONE;
  for (uint32_t i = 0, t = n == 0 ? 0 : (uint32_t)(drawn >> 32) % n; i < n; i++) {
    t = t + 1 < n ? t + 1 : 0;
    if (a->tests[t] == 0 && (a->facts->is_dead[t] || drawn & 1))
      return t;
    found = found == TS_NONE && a->tests[t] == 0 ? t : found;
    a->counts.cost++;
  }
  return found;
}

const char *net_audit_transitions(struct net_audit *a, uint64_t cost) {
  const uint64_t end = a->counts.cost + cost;
  const char *complaint = NULL;
  while (complaint == NULL) {
    const uint32_t t = choose_untested(a);
    if (t == TS_NONE || a->counts.cost >= end)
      break;
    const struct net_term enabled = {.kind = NET_FIREABLE, .n = 1, .item = &t};
    struct guided_walks *p = wide(a);
    const struct net_walk walk = walk_towards(a, p, &enabled, end);
    complaint =
        test_run(a, p->queries.model, walk, p->query.answer == NET_TRUE ? t : TS_NONE, end);
  }
  return complaint;
}

const char *net_audit_trap(struct net_audit *a, const uint64_t *trap) {
  for (uint32_t i = 0; i < a->n_marked; i++) {
    const uint64_t *marked = a->marked + (size_t)i * a->words;
    uint32_t w = 0;
    while (w < a->words && (marked[w] & trap[w]) == 0)
      w++;
    if (w == a->words)
      return "a set of places that a proof takes for a trap loses its last token";
  }
  return NULL;
}

const char *net_audit_unreachable(struct net_audit *a, const struct net_term *term,
                                  uint64_t cost) {
  for (const uint64_t end = a->counts.cost + cost; a->counts.cost < end;) {
    const struct net_walk walk = walk_towards(a, wide(a), term, end);
    a->counts.walked += walk.n;
    if (a->wide.query.answer == NET_TRUE)
      return arena_printf(a->arena, "%u steps reach a marking that is said to be unreachable",
                          walk.n);
  }
  return NULL;
}

/* ---- slices ---- */

/* The number of a transition in the slice, or TS_NONE. */
static uint32_t number_in(const struct net *slice, uint32_t t) {
  uint32_t low = 0, high = slice->n_transitions;
  while (low < high) {
    const uint32_t middle = low + (high - low) / 2;
    if (slice->original[middle] < t)
      low = middle + 1;
    else
      high = middle;
  }
  return low < slice->n_transitions && slice->original[low] == t ? low : TS_NONE;
}

const char *net_audit_slice(struct net_audit *a, const struct net_query *query,
                            const struct net_model *slice, uint64_t cost) {
  const struct net_term *own = slice_term(query, slice);
  const struct net_model *whole = wide(a)->queries.model;
  const uint64_t term_cost = WALKER_NANOSECONDS * distance_cost(a->net, query->term);
  for (const uint64_t end = a->counts.cost + cost; a->counts.cost < end;) {
    const struct net_walk walk = walk_towards(a, &a->wide, &never, end);
    replay_begin(&a->replay, whole);
    replay_begin(&a->other, slice);
    for (uint32_t i = 0; i < walk.n && a->counts.cost < end; i++) {
      const uint32_t t = walk.transition[i], in_slice = number_in(slice->net, t);
      const bool follows = in_slice == TS_NONE || is_enabled(&a->other, in_slice);
      if (follows && in_slice != TS_NONE && !replay_step(a, &a->other, in_slice))
        break;
      replay_step(a, &a->replay, t);
      a->counts.cost += term_cost;
      if (!follows || net_evaluate(whole->fire, query->term, a->replay.state) !=
                          net_evaluate(slice->fire, own, a->other.state))
        return arena_printf(a->arena, "the slice of %s does not follow transition %s",
                            query->id, a->net->transition[t].name);
    }
  }
  return NULL;
}

/* ---- reduction rules ---- */

/* The reduced net keeps the order of the places, and the strings that name them. */
static bool have_same_marking(struct net_audit *a) {
  const struct net_model *whole = a->replay.model, *part = a->other.model;
  a->counts.cost += (uint64_t)PLACE_COST * a->net->n_places;
  for (uint32_t p = 0, q = 0; p < a->net->n_places && q < part->net->n_places; p++) {
    if (a->net->place[p].name != part->net->place[q].name)
      continue;
    if (net_tokens(whole->layout, p, a->replay.state) !=
        net_tokens(part->layout, q, a->other.state))
      return false;
    q++;
  }
  return final_is_reached(a->net, whole->layout, a->replay.state) ==
             final_is_reached(part->net, part->layout, a->other.state) &&
         final_is_exceeded(a->net, whole->layout, a->replay.state) ==
             final_is_exceeded(part->net, part->layout, a->other.state);
}

/* Fires what each transition of the walk stands for, until a counter overflows. False if the
 * nets disagree; `run` then has that expansion. */
static bool follows_walk(struct net_audit *a, const struct workflow *w, struct net_walk walk,
                         uint32_t *run, uint64_t end) {
  for (uint32_t i = 0; i < walk.n && a->counts.cost < end; i++) {
    const uint32_t n = workflow_expand(w, walk.transition[i], run);
    replay_step(a, &a->other, walk.transition[i]);
    for (uint32_t k = 0; k < n; k++) {
      if (!is_enabled(&a->replay, run[k]))
        return false;
      if (!replay_step(a, &a->replay, run[k]))
        return true;
    }
    if (!have_same_marking(a))
      return false;
  }
  return true;
}

const char *net_audit_rules(struct net_audit *a, const struct workflow *w,
                            const struct net_model *reduced, uint64_t cost) {
  struct guided_walks p;
  uint32_t longest = 0;
  for (uint32_t t = 0; t < reduced->net->n_transitions; t++)
    longest = MAX_OF(longest, workflow_expand(w, t, NULL));
  uint32_t *run = ARENA_ARRAY(reduced->net->arena, longest, uint32_t);
  guided_walks_open(&p, reduced, reduced->net->arena);
  for (const uint64_t end = a->counts.cost + cost; a->counts.cost < end;) {
    const struct net_walk walk = walk_towards(a, &p, &never, end);
    replay_begin(&a->replay, wide(a)->queries.model);
    replay_begin(&a->other, reduced);
    if (!follows_walk(a, w, walk, run, end))
      return arena_printf(a->arena,
                          "the net does not follow the step of the reduced net that "
                          "begins with transition %s",
                          a->net->transition[run[0]].name);
  }
  return NULL;
}

const char *net_audit_dead(struct net_audit *a, uint32_t group) {
  const struct net_group *g = &a->net->transition_group[group];
  for (uint32_t t = g->first; t < g->first + g->n; t++)
    if (a->has_fired[t])
      return arena_printf(a->arena, "transition %s fires, but not in the reduced net",
                          a->net->transition[t].name);
  return NULL;
}
