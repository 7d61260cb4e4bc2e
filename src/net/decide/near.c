/* near.c - short depth-first searches for a path or a lasso. See near.h.
 *
 * A random walk in a net with many independent parts seldom returns to a marking. So a search
 * tries transitions in a random order, which it keeps for a while: one part then moves until it
 * closes a cycle or stops. Only cycles that close on the stack are seen, so an exhaustive
 * search answers NEAR_NO only if it has met no cycle, or no accepting (marked) edge.
 */
#include "net/decide/near.h"

#include "net/decide/distance.h"

#include "base/bits.h"
#include "base/pair_map.h"

#include <string.h>
#include <xxhash.h>

enum { NODE_WORK = 24, MAX_SHIFT = 10 };

struct move {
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
  uint32_t marks;      /* marked moves on the stack up to this frame */
  uint32_t first_move; /* where its moves begin in near.move */
  uint64_t order;      /* seeds the order of its actions */
  uint32_t rank, action, moves_left;
};

struct local_search {
  const struct near_question *question;
  uint32_t number;
  uint64_t end, order;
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
  uint64_t patience; /* a mask: the order changes once in about so many steps */
  uint32_t n_ranks;  /* a power of two, at least the number of actions */
  uint32_t shift;    /* a nested search gets its caller's work, shifted right by this */
  uint8_t *row;
  struct hash_table marking_index;
  struct pair_map visit_index;
  LIST(const uint8_t *) marking;
  LIST(struct visit) visit;
  LIST(bool) is_refuted; /* [search] */
  LIST(struct frame) frame;
  LIST(struct move) move;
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
  p->shift = 1 + (uint32_t)(bits_next_random(&p->random) % MAX_SHIFT);
  p->n_ranks = 1u << bits_for(fire->n_actions);
  p->row = arena_alloc(arena, fire->bytes + 8);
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
  *ARENA_PUSH(p->arena, &p->move) = (struct move){state, is_marked};
}

/* Advances to the next enabled action, or in a dead marking once to TS_NONE. An odd stride
 * visits every rank. */
static bool next_action(struct near *p, struct frame *f) {
  const bool is_first = f->rank == 0;
  const uint32_t offset = (uint32_t)(f->order >> 32), stride = (uint32_t)f->order | 1;
  while (f->rank < p->n_ranks) {
    f->action = (offset + f->rank++ * stride) & (p->n_ranks - 1);
    if (f->action >= p->fire->n_actions)
      continue;
    p->work += p->fire->ranked != NULL ? 1 + p->fire->n_actions / 8 : 1;
    if (fire_enabled(p->fire, f->action, p->marking.at[f->node.marking]))
      return true;
  }
  f->action = TS_NONE;
  return is_first;
}

/* ---- the search ---- */

/* A node that an earlier search has left undecided is entered again. True for a witness. */
static bool arrive(struct near *p, struct local_search *s, struct near_node node,
                   uint32_t marks) {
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
  const uint64_t drawn = bits_next_random(&p->random);
  s->order = drawn & p->patience ? s->order : bits_next_random(&p->random);
  p->visit.at[visit] = (struct visit){s->number, p->frame.n, false};
  *ARENA_PUSH(p->arena, &p->frame) = (struct frame){
      .node = node, .visit = visit, .marks = marks, .first_move = p->move.n, .order = s->order};
  const enum near_truth truth = s->question->enter(s->question, node);
  s->is_partial |= truth == NEAR_MAYBE;
  return truth == NEAR_YES;
}

/* Takes the next step from the top of the stack, or pops that. One order in four does not begin
 * with the first move. True for a witness. */
static bool advance(struct near *p, struct local_search *s) {
  struct frame *f = &p->frame.at[p->frame.n - 1];
  const uint32_t n = p->move.n - f->first_move;
  s->is_partial |= n > 0 && p->work >= s->end;
  if (n == 0 || p->work >= s->end || (f->moves_left == 0 && !next_action(p, f))) {
    p->move.n = f->first_move;
    p->frame.n--;
    return false;
  }
  const uint32_t tried = f->moves_left == 0 ? 0 : n - f->moves_left;
  const uint64_t first = f->order >> 62 ? 0 : f->order >> 40;
  const struct move move = p->move.at[f->first_move + (first + tried) % n];
  f->moves_left = n - tried - 1;
  s->has_mark |= move.is_marked;
  if (f->action != TS_NONE &&
      !fire_apply(p->fire, f->action, p->marking.at[f->node.marking], p->row)) {
    s->is_partial = true;
    return false;
  }
  const uint32_t marking = f->action == TS_NONE ? f->node.marking : number_of(p, p->row);
  return arrive(p, s, (struct near_node){marking, move.state},
                f->marks + (move.is_marked ? 1 : 0));
}

enum near_truth near_seek(struct near_question *question, struct near_node start) {
  struct near *p = question->near;
  question->inner_work = question->work >> p->shift;
  struct local_search s = {.question = question,
                           .number = p->is_refuted.n,
                           .end = p->work + question->work,
                           .order = bits_next_random(&p->random)};
  const uint32_t first_frame = p->frame.n, first_move = p->move.n;
  *ARENA_PUSH(p->arena, &p->is_refuted) = false;
  bool is_found = arrive(p, &s, start, 0);
  while (!is_found && p->frame.n > first_frame)
    is_found = advance(p, &s);
  while (p->frame.n > first_frame)
    p->visit.at[p->frame.at[--p->frame.n].visit].leads_to_witness = true;
  p->move.n = first_move;
  p->is_refuted.at[s.number] = !is_found && !s.is_partial && !(s.has_cycle && s.has_mark);
  return is_found ? NEAR_YES : p->is_refuted.at[s.number] ? NEAR_NO : NEAR_MAYBE;
}
