/* near.c - short depth-first searches for a path or a lasso. See near.h.
 *
 * A random walk in a net with many independent parts seldom returns to a marking. So a search
 * prefers transitions by random priorities, which it keeps for a while: one part then moves
 * until it closes a cycle or stops. Only cycles that close on the stack are seen, so "no" also
 * needs a graph without cycles, or without marked moves.
 */
#include "net/decide/near.h"

#include "net/decide/distance.h"

#include "base/bits.h"
#include "base/pair_map.h"

#include <string.h>
#include <xxhash.h>

enum { BATCH = 32, NODE_WORK = 24, STEP_WORK = 2 };

struct step {
  uint32_t action; /* TS_NONE: a dead marking repeats */
  uint32_t state;
  bool is_marked;
};

struct visit { /* what is known of a node, for one key */
  uint32_t search, frame;
  bool leads_to_witness;
};

struct frame {
  struct near_node node;
  uint32_t visit;
  uint32_t first_step; /* its untried steps are from here on */
  uint32_t marks;      /* on the stack up to it */
};

struct seeker {
  const struct near_question *question;
  uint32_t number, first_frame;
  uint64_t end, bias;
  bool is_partial, has_cycle, has_mark;
};

#define LIST(type)                                                                             \
  struct {                                                                                     \
    type *at;                                                                                  \
    uint32_t n, capacity;                                                                      \
  }

struct near {
  const struct fire *fire;
  struct arena *arena;
  uint64_t work, random;
  uint64_t patience; /* a mask: priorities change once in about so many steps */
  uint8_t *rows;
  struct hash_table marking_index;
  struct pair_map visit_index;
  LIST(const uint8_t *) marking;
  LIST(struct visit) visit;
  LIST(bool) is_refuted; /* [search] */
  LIST(struct frame) frame;
  LIST(struct step) step, move;
};

/* ---- markings ---- */

static uint32_t number_of(struct near *p, const uint8_t *row) {
  const uint32_t bytes = p->fire->bytes;
  const uint64_t hash = XXH3_64bits(row, bytes);
  p->work += NODE_WORK + bytes / 16;
  for (struct hash_probe at = hash_table_probe(&p->marking_index, hash); hash_table_next(&at);)
    if (memcmp(p->marking.at[at.number], row, bytes) == 0)
      return at.number;
  hash_table_add(p->arena, &p->marking_index, hash, p->marking.n);
  *ARENA_PUSH(p->arena, &p->marking) = memcpy(arena_alloc(p->arena, bytes + 8), row, bytes);
  return p->marking.n - 1;
}

struct near *near_open(const struct fire *fire, const uint8_t *initial, uint64_t seed,
                       struct arena *arena) {
  struct near *p = ARENA_NEW(arena, struct near);
  *p = (struct near){.fire = fire, .arena = arena, .random = seed};
  p->patience = bits_lowest(2 * (uint32_t)(bits_next_random(&p->random) % 6));
  p->rows = arena_array(arena, BATCH, fire->bytes + (size_t)8);
  p->work = fire->bytes / 8;
  number_of(p, initial);
  return p;
}

uint64_t near_work(const struct near *p) {
  return p->work;
}

bool near_evaluate(struct near *p, const struct net_term *term, uint32_t marking) {
  p->work += 1 + distance_cost(p->fire->net, term) / 2;
  return net_evaluate(p->fire, term, p->marking.at[marking]) != 0;
}

/* ---- steps ---- */

void near_allow(struct near *p, uint32_t state, bool is_marked) {
  *ARENA_PUSH(p->arena, &p->move) = (struct step){TS_NONE, state, is_marked};
}

static void add_steps(struct near *p, uint32_t action) {
  for (uint32_t i = 0; i < p->move.n; i++)
    *ARENA_PUSH(p->arena, &p->step) =
        (struct step){action, p->move.at[i].state, p->move.at[i].is_marked};
  p->work += STEP_WORK * p->move.n + p->fire->bytes / 128;
}

/* Lists each pair of an action and a move. The one to try first comes last. */
static void expand(struct near *p, struct seeker *s, uint32_t marking) {
  struct ts_edge edge[BATCH];
  struct ts_batch batch = {
      .edge = edge, .rows = p->rows, .stride = p->fire->bytes, .capacity = BATCH};
  struct ts_event cursor = {0, 0};
  const uint64_t drawn = bits_next_random(&p->random);
  const uint32_t first = p->step.n;
  uint32_t best = first;
  uint64_t least = UINT64_MAX;
  s->bias = drawn & p->patience ? s->bias : drawn;
  p->work += p->fire->n_actions / 8;
  for (int32_t more = 1; more != 0; batch.n = 0) {
    more = fire_successors(p->fire, p->marking.at[marking], &cursor, NULL, &batch);
    for (uint32_t k = 0; k < batch.n; k++) {
      uint64_t seed = s->bias + edge[k].event.action;
      const uint64_t rank = bits_next_random(&seed);
      best = rank < least ? p->step.n : best;
      least = rank < least ? rank : least;
      add_steps(p, edge[k].event.action);
    }
  }
  if (p->step.n == first)
    add_steps(p, TS_NONE);
  best += s->bias >> 62 ? 0 : (uint32_t)(s->bias >> 32) % p->move.n;
  const struct step chosen = p->step.at[best];
  p->step.at[best] = p->step.at[p->step.n - 1];
  p->step.at[p->step.n - 1] = chosen;
}

/* ---- the search ---- */

/* A node that an earlier search has left undecided is entered again. True for a witness. */
static bool arrive(struct near *p, struct seeker *s, struct near_node node, uint32_t marks) {
  const uint64_t key = (uintptr_t)s->question->key,
                 id = (uint64_t)node.state << 32 | node.marking;
  uint32_t visit = pair_map_find(&p->visit_index, key, id);
  p->work += NODE_WORK;
  if (visit == PAIR_MAP_NONE) {
    pair_map_add(p->arena, &p->visit_index, key, id, visit = p->visit.n);
    (void)ARENA_PUSH(p->arena, &p->visit);
  } else {
    const struct visit v = p->visit.at[visit];
    const bool closes = v.frame < p->frame.n && p->frame.at[v.frame].visit == visit;
    s->has_cycle |= closes;
    if (v.leads_to_witness || v.search == s->number || p->is_refuted.at[v.search])
      return v.leads_to_witness || (closes && marks > p->frame.at[v.frame].marks);
  }
  p->visit.at[visit] = (struct visit){s->number, p->frame.n, false};
  *ARENA_PUSH(p->arena, &p->frame) = (struct frame){node, visit, p->step.n, marks};
  const enum near_truth truth = s->question->enter(s->question, node);
  const bool may_leave = truth != NEAR_YES && p->move.n > 0;
  s->is_partial |= truth == NEAR_MAYBE || (may_leave && p->work >= s->end);
  if (may_leave && p->work < s->end)
    expand(p, s, node.marking);
  p->move.n = 0;
  return truth == NEAR_YES;
}

/* Takes the next step from the top of the stack, or pops that. True for a witness. */
static bool advance(struct near *p, struct seeker *s) {
  const struct frame top = p->frame.at[p->frame.n - 1];
  if (p->step.n == top.first_step) {
    p->frame.n--;
    return false;
  }
  const struct step step = p->step.at[--p->step.n];
  struct near_node node = {top.node.marking, step.state};
  if (p->work >= s->end ||
      (step.action != TS_NONE &&
       !fire_apply(p->fire, step.action, p->marking.at[node.marking], p->rows))) {
    s->is_partial = true;
    return false;
  }
  if (step.action != TS_NONE)
    node.marking = number_of(p, p->rows);
  s->has_mark |= step.is_marked;
  return arrive(p, s, node, top.marks + step.is_marked);
}

enum near_truth near_seek(struct near *p, const struct near_question *question,
                          struct near_node start) {
  struct seeker s = {.question = question,
                     .number = p->is_refuted.n,
                     .first_frame = p->frame.n,
                     .end = p->work + question->work,
                     .bias = bits_next_random(&p->random)};
  const uint32_t first_step = p->step.n;
  *ARENA_PUSH(p->arena, &p->is_refuted) = false;
  bool is_found = arrive(p, &s, start, 0);
  while (!is_found && p->frame.n > s.first_frame)
    is_found = advance(p, &s);
  while (p->frame.n > s.first_frame)
    p->visit.at[p->frame.at[--p->frame.n].visit].leads_to_witness = true;
  p->step.n = first_step;
  p->is_refuted.at[s.number] = !is_found && !s.is_partial && !(s.has_cycle && s.has_mark);
  return is_found ? NEAR_YES : p->is_refuted.at[s.number] ? NEAR_NO : NEAR_MAYBE;
}
