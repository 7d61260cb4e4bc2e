/* generalised.c - builds the transition-based generalised Büchi automaton (Gastin and Oddoux
 * 2001, section 4).
 *
 * A state is a set of states of the alternating automaton, all of which must accept the rest of
 * the word. Its edges are the product of their moves. An edge has the mark of a promise f if f
 * is not in its target, or if the edge fulfils f and f is in the target only because another
 * member requires it again.
 *
 * Suspension (Babiak and others 2012, section 4.2): an alternating member, such as [] <> p, has
 * the same truth value at every position, so it can idle while the set has a member that is
 * bound to disappear. In an accepting run, every member other than a release disappears, and it
 * returns only if a release leads to it. So if no release in the set reaches it, the delay is
 * finite: otherwise infinitely many of the members that appear meanwhile would descend from one
 * release, which stays in the set. Releases of the form [] <> f do not count here. They are
 * suspended too, and since they choose when to require f, they can leave the others enough
 * time.
 */
#include "lang/ltl/generalised.h"

#include "base/bits.h"
#include "base/hash_table.h"

#include <string.h>
#include <xxhash.h>

struct build {
  const struct alternating *a;
  struct arena *arena;
  bool suspend;
  const uint64_t **set; /* [state]: its set of alternating states */
  uint32_t n;
  struct hash_table index; /* finds states by their set */
  uint64_t *reached;
  struct buchi_edges edges;
};

/* Up to this many members [] <> f may fulfil their promises on the same edge, which takes an
 * edge for each subset of them. */
#define GENERALISED_TOGETHER 6u

/* Returns the state for a set, adding it if it is new, or GENERALISED_STATES if there are too
 * many. */
static uint32_t state_of(struct build *b, const uint64_t *set) {
  const size_t bytes = b->a->words * sizeof *set;
  const uint64_t hash = XXH3_64bits(set, bytes);
  for (struct hash_probe p = hash_table_probe(&b->index, hash); hash_table_next(&p);)
    if (memcmp(b->set[p.number], set, bytes) == 0)
      return p.number;
  if (b->n == GENERALISED_STATES)
    return GENERALISED_STATES;
  b->set[b->n] = set;
  hash_table_add(b->arena, &b->index, hash, b->n);
  return b->n++;
}

/* ---- moves of a set ---- */

static bool is_always_eventually(const struct alternating *a, uint32_t q) {
  return a->mark[q] != ALTERNATING_UNMARKED && a->state[q]->op == CORE_RELEASE;
}

static bool is_alternating(const struct core *f) {
  return (f->traits & CORE_ALTERNATING) == CORE_ALTERNATING;
}

/* True if the set has a member that is bound to disappear, so that alternating ones may be
 * suspended. b->reached collects the states that the set's releases can bring back. */
static bool may_suspend(struct build *b, const uint64_t *set) {
  const struct alternating *a = b->a;
  if (!b->suspend)
    return false;
  memset(b->reached, 0, a->words * sizeof *b->reached);
  for (uint32_t q = 0; q < a->n; q++)
    for (uint32_t w = 0; bits_test(set, q) && w < a->words; w++)
      if (a->state[q]->op == CORE_RELEASE && !is_always_eventually(a, q))
        b->reached[w] |= a->reach[q][w];
  for (uint32_t q = 0; q < a->n; q++)
    if (bits_test(set, q) && a->state[q]->op != CORE_RELEASE && !is_alternating(a->state[q]) &&
        !bits_test(b->reached, q))
      return true;
  return false;
}

/* The only move of a suspended state: a self-loop on every letter. */
static struct alternating_moves idle_moves(struct build *b, uint32_t q) {
  struct alternating_moves moves = {0};
  uint64_t *set = ARENA_ARRAY(b->arena, b->a->words, uint64_t);
  bits_set(set, q);
  *ARENA_PUSH(b->arena, &moves) = (struct alternating_move){.target = set};
  return moves;
}

static uint32_t count_always_eventually(const struct alternating *a, const uint64_t *set) {
  uint32_t n = 0;
  for (uint32_t q = 0; q < a->n; q++)
    if (bits_test(set, q) && is_always_eventually(a, q))
      n++;
  return n;
}

/* Sets *out to the product of the members' moves. With `suspended`, alternating members only
 * idle; with `postponed`, members [] <> f do. Returns false if there are too many moves. */
static bool join_members(struct build *b, const uint64_t *set, bool suspended, bool postponed,
                         struct alternating_moves *out) {
  const struct alternating *a = b->a;
  *out = (struct alternating_moves){0};
  *ARENA_PUSH(b->arena, out) =
      (struct alternating_move){.target = ARENA_ARRAY(b->arena, a->words, uint64_t)};
  for (uint32_t q = 0; q < a->n; q++) {
    if (!bits_test(set, q))
      continue;
    struct alternating_moves product;
    struct alternating_moves own = a->moves[q];
    if ((suspended && is_alternating(a->state[q])) || (postponed && is_always_eventually(a, q)))
      own = idle_moves(b, q);
    if (!alternating_product(a, out, &own, &product))
      return false;
    *out = product;
  }
  return true;
}

/* Many members [] <> f would need a move for each subset of them. Each may idle for any finite
 * time, so it suffices that one at a time fulfils its promise. */
static bool one_at_a_time(struct build *b, const uint64_t *set, struct alternating_moves *out) {
  struct alternating_moves all;
  if (!join_members(b, set, false, true, &all))
    return false;
  *out = (struct alternating_moves){0};
  for (uint32_t q = 0; q < b->a->n; q++) {
    struct alternating_moves with;
    if (!bits_test(set, q) || !is_always_eventually(b->a, q))
      continue;
    if (!alternating_product(b->a, &all, &b->a->moves[q], &with))
      return false;
    for (uint32_t i = 0; i < with.n; i++)
      *ARENA_PUSH(b->arena, out) = with.at[i];
  }
  return out->n <= GENERALISED_EDGES;
}

static bool moves_of(struct build *b, const uint64_t *set, struct alternating_moves *out) {
  const bool suspended = may_suspend(b, set);
  if (!suspended && count_always_eventually(b->a, set) > GENERALISED_TOGETHER)
    return one_at_a_time(b, set, out);
  return join_members(b, set, suspended, false, out);
}

/* ---- marks ---- */

/* True if the move leaves no promise of state q pending: q is not in its target, the move
 * fulfils q, or it includes a move of q that does. */
static bool has_mark(const struct alternating *a, uint32_t q,
                     const struct alternating_move *move) {
  if (!bits_test(move->target, q) || (move->fulfilled >> a->mark[q] & 1) != 0)
    return true;
  for (uint32_t i = 0; i < a->moves[q].n; i++) {
    const struct alternating_move *m = &a->moves[q].at[i];
    if (m->fulfilled != 0 && label_cube_within(move->cube, m->cube) &&
        alternating_subset(a, m->target, move->target))
      return true;
  }
  return false;
}

static uint64_t marks_of(const struct alternating *a, const struct alternating_move *move) {
  uint64_t marks = 0;
  for (uint32_t q = 0; q < a->n; q++)
    if (a->mark[q] != ALTERNATING_UNMARKED && has_mark(a, q, move))
      marks |= UINT64_C(1) << a->mark[q];
  return marks;
}

/* Drops each move that another subsumes, by reading all its letters, having all its marks and
 * leaving no more obligations. Of equal moves, one is kept. */
static void drop_subsumed(const struct alternating *a, struct alternating_moves *moves) {
  uint32_t kept = 0;
  for (uint32_t i = 0; i < moves->n; i++) {
    const struct alternating_move *x = &moves->at[i];
    bool needed = true;
    if (moves->n > ALTERNATING_MANY)
      arena_poll(a->arena);
    for (uint32_t k = 0; k < moves->n && needed; k++) {
      const struct alternating_move *y = &moves->at[k];
      const bool within = label_cube_within(x->cube, y->cube) &&
                          alternating_subset(a, y->target, x->target) &&
                          (x->fulfilled & ~y->fulfilled) == 0;
      const bool equal = within && label_cube_within(y->cube, x->cube) &&
                         alternating_subset(a, x->target, y->target) &&
                         x->fulfilled == y->fulfilled;
      needed = k == i || !within || (equal && i < k);
    }
    if (needed)
      moves->at[kept++] = *x;
  }
  moves->n = kept;
}

/* Adds the edges of a state, and their targets if they are new. False if a limit is
 * exceeded. */
static bool expand(struct build *b, uint32_t state) {
  struct alternating_moves moves;
  if (!moves_of(b, b->set[state], &moves))
    return false;
  for (uint32_t i = 0; i < moves.n; i++)
    moves.at[i].fulfilled = marks_of(b->a, &moves.at[i]); /* now the edge's marks */
  drop_subsumed(b->a, &moves);
  for (uint32_t i = 0; i < moves.n; i++) {
    const uint32_t to = state_of(b, moves.at[i].target);
    if (to == GENERALISED_STATES || b->edges.n == GENERALISED_EDGES)
      return false;
    *ARENA_PUSH(b->arena, &b->edges) = (struct buchi_edge){
        state, to, moves.at[i].fulfilled, label_of_cube(b->arena, moves.at[i].cube)};
  }
  return true;
}

struct buchi *generalised_of(const struct alternating *a, bool suspend, const char **why) {
  struct build b = {.a = a, .arena = a->arena, .suspend = suspend};
  b.set = ARENA_ARRAY(b.arena, GENERALISED_STATES, const uint64_t *);
  b.reached = ARENA_ARRAY(b.arena, a->words, uint64_t);
  state_of(&b, a->initial);
  for (uint32_t i = 0; i < b.n; i++)
    if (!expand(&b, i)) {
      *why = "it has more than 4096 states or 65536 edges";
      return NULL;
    }
  const struct buchi like = {.arena = b.arena, .n_marks = a->n_marks};
  return buchi_make(&like, b.n, 0, &b.edges);
}
