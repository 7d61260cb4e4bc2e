/* rewrite.c - simplifies LTL formulas by rewriting and by syntactic implication, before their
 * translation to automata.
 *
 * Bottom-up, each operator is rebuilt over its simplified operands, by the rules of Somenzi and
 * Bloem 2000 (section 3), Etessami and Holzmann 2000 (section 3) and Babiak and others 2012
 * (section 3.1). The aim is a small automaton, not a short formula. Alternating subformulas
 * such as [] <> p have the same truth value at every position, so they are moved out of
 * temporal operators.
 *
 * Rules are written only for and, next and until. Or and release are rebuilt through their
 * negations, which gives each rule its dual.
 *
 * Unlike the core_* constructors, the make_* functions here apply the rules.
 */
#include "lang/ltl/rewrite.h"

#include "lang/ltl/core.h"

#include "base/pair_map.h"

/* After this many steps the rules for until and and are no longer applied. This bounds the time
 * for pathological formulas. */
#define REWRITE_STEPS 100000u

/* The largest conjunction whose operands are compared pairwise. */
#define REWRITE_COMPARED 64u

struct rewrite {
  struct core_set *set;
  struct arena *arena;
  struct implies *implies;
  const struct core **simplified; /* the simplified form, indexed by id */
  uint32_t n_simplified;
  uint32_t steps;
};

struct list {
  const struct core **at;
  uint32_t n, capacity;
};

static const struct core *make_and(struct rewrite *r, const struct list *of);
static const struct core *make_next(struct rewrite *r, const struct core *a);
static const struct core *make_until(struct rewrite *r, const struct core *a,
                                     const struct core *b);

/* ---- implication ---- */

/* A sound but incomplete syntactic test of implication between formulas.
 *
 * The rules recurse on both formulas, and the answer for each pair of subformulas is cached.
 * Once the cache is full, new pairs are answered "not proved".
 */

struct implies;

/* The capacity of the cache, which also bounds the work. */
#define IMPLIES_PAIRS 200000u

struct implies {
  struct arena *arena;
  struct pair_map answers; /* by the ids of both formulas */
};

static struct implies *implies_open(struct arena *arena) {
  struct implies *i = ARENA_NEW(arena, struct implies);
  i->arena = arena;
  return i;
}

static bool implies(struct implies *i, const struct core *a, const struct core *b);

static bool any_implies(struct implies *i, const struct core *a, const struct core *b) {
  for (uint32_t k = 0; k < a->n; k++)
    if (implies(i, a->operand[k], b))
      return true;
  return false;
}

static bool all_imply(struct implies *i, const struct core *a, const struct core *b) {
  for (uint32_t k = 0; k < a->n; k++)
    if (!implies(i, a->operand[k], b))
      return false;
  return true;
}

static bool implies_any(struct implies *i, const struct core *a, const struct core *b) {
  for (uint32_t k = 0; k < b->n; k++)
    if (implies(i, a, b->operand[k]))
      return true;
  return false;
}

static bool implies_all(struct implies *i, const struct core *a, const struct core *b) {
  for (uint32_t k = 0; k < b->n; k++)
    if (!implies(i, a, b->operand[k]))
      return false;
  return true;
}

/* For formulas with the same temporal operator (CORE_NEXT and those after it), which is
 * monotonic: each operand of a implies the corresponding one of b. */
static bool by_operands(struct implies *i, const struct core *a, const struct core *b) {
  for (uint32_t k = 0; k < a->n; k++)
    if (!implies(i, a->operand[k], b->operand[k]))
      return false;
  return true;
}

/* The rules that decompose a. */
static bool from_left(struct implies *i, const struct core *a, const struct core *b) {
  switch (a->op) {
  case CORE_AND:
    return any_implies(i, a, b);
  case CORE_UNTIL:
    return ((b->traits & CORE_EVENTUAL) != 0 && implies(i, a->operand[1], b)) ||
           all_imply(i, a, b);
  case CORE_RELEASE:
    return implies(i, a->operand[1], b);
  case CORE_NEXT:
    return (b->traits & CORE_EVENTUAL) != 0 && implies(i, a->operand[0], b);
  default:
    return false;
  }
}

/* The rules that decompose b. */
static bool from_right(struct implies *i, const struct core *a, const struct core *b) {
  switch (b->op) {
  case CORE_OR:
    return implies_any(i, a, b);
  case CORE_UNTIL:
    return implies(i, a, b->operand[1]);
  case CORE_RELEASE:
    return ((a->traits & CORE_UNIVERSAL) != 0 && implies(i, a, b->operand[1])) ||
           implies_all(i, a, b);
  case CORE_NEXT:
    return (a->traits & CORE_UNIVERSAL) != 0 && implies(i, a, b->operand[0]);
  default:
    return false;
  }
}

static bool decide(struct implies *i, const struct core *a, const struct core *b) {
  if (a->op == CORE_OR)
    return all_imply(i, a, b);
  if (b->op == CORE_AND)
    return implies_all(i, a, b);
  if (a->op == b->op && a->op >= CORE_NEXT && by_operands(i, a, b))
    return true;
  return from_left(i, a, b) || from_right(i, a, b);
}

/* If true, every word that satisfies a satisfies b. False means that this was not proved. */
static bool implies(struct implies *i, const struct core *a, const struct core *b) {
  if (a == b || a->op == CORE_FALSE || b->op == CORE_TRUE)
    return true;
  if (a->op == CORE_TRUE || b->op == CORE_FALSE ||
      (a->op == CORE_LITERAL && b->op == CORE_LITERAL))
    return false;
  const uint32_t known = pair_map_find(&i->answers, a->id, b->id);
  if (known != PAIR_MAP_NONE)
    return known != 0;
  if (i->answers.n >= IMPLIES_PAIRS)
    return false;
  const bool answer = decide(i, a, b);
  pair_map_add(i->arena, &i->answers, a->id, b->id, answer);
  return answer;
}

/* ---- building formulas ---- */

static void push(struct rewrite *r, struct list *list, const struct core *f) {
  *ARENA_PUSH(r->arena, list) = f;
}

static const struct core *negation(struct rewrite *r, const struct core *f) {
  return core_negation(r->set, f);
}

static const struct core *constant(struct rewrite *r, bool value) {
  return core_constant(r->set, value);
}

/* True if f has all these traits. */
static bool has(const struct core *f, uint32_t traits) {
  return (f->traits & traits) == traits;
}

static const struct core *and_of(struct rewrite *r, const struct core *a,
                                 const struct core *b) {
  struct list list = {0};
  push(r, &list, a);
  push(r, &list, b);
  return make_and(r, &list);
}

static const struct core *make_or(struct rewrite *r, const struct list *of) {
  struct list list = {0};
  for (uint32_t i = 0; i < of->n; i++)
    push(r, &list, negation(r, of->at[i]));
  return negation(r, make_and(r, &list));
}

static const struct core *make_release(struct rewrite *r, const struct core *a,
                                       const struct core *b) {
  return negation(r, make_until(r, negation(r, a), negation(r, b)));
}

/* Splits the operands of f (or f itself, if it is not an `op`) into those with one of the
 * traits in `any` and the others. CORE_ALTERNATING requires both of its traits. */
static void partition(struct rewrite *r, const struct core *f, enum core_op op, uint32_t any,
                      struct list *with, struct list *without) {
  const uint32_t n = f->op == op ? f->n : 1;
  for (uint32_t i = 0; i < n; i++) {
    const struct core *x = f->op == op ? f->operand[i] : f;
    const bool fits = any == CORE_ALTERNATING ? has(x, any) : (x->traits & any) != 0;
    push(r, fits ? with : without, x);
  }
}

/* ---- next ---- */

/* X f is f if f is alternating. Alternating operands of an and or an or are moved out of the
 * X. */
static const struct core *make_next(struct rewrite *r, const struct core *a) {
  if (has(a, CORE_ALTERNATING))
    return a;
  struct list out = {0};
  struct list in = {0};
  if (a->op != CORE_AND && a->op != CORE_OR)
    return core_next(r->set, a);
  partition(r, a, a->op, CORE_ALTERNATING, &out, &in);
  if (out.n == 0)
    return core_next(r->set, a);
  push(r, &out, core_next(r->set, core_many(r->set, a->op, in.n, in.at)));
  return a->op == CORE_AND ? make_and(r, &out) : make_or(r, &out);
}

/* ---- until ---- */

/* Simplifies the a of a U b. It matters only while b is false, so conjuncts that !b implies and
 * disjuncts that imply b can be dropped. */
static const struct core *simplify_until_left(struct rewrite *r, const struct core *a,
                                              const struct core *b) {
  if (implies(r->implies, a, b))
    return constant(r, false);
  if (implies(r->implies, negation(r, a), b))
    return constant(r, true);
  if (a->op != CORE_AND && a->op != CORE_OR)
    return a;
  struct list kept = {0};
  for (uint32_t i = 0; i < a->n; i++) {
    const struct core *x = a->operand[i];
    if (!implies(r->implies, a->op == CORE_AND ? negation(r, x) : x, b))
      push(r, &kept, x);
  }
  return kept.n == a->n ? a : core_many(r->set, a->op, kept.n, kept.at);
}

/* Rewrites <> b for a disjunction b. Eventual disjuncts are moved out, universal ones get their
 * own <> (both can then merge with similar formulas), and <> (c U d) becomes <> d. Returns NULL
 * if nothing changes. */
static const struct core *eventually_or(struct rewrite *r, const struct core *b) {
  struct list out = {0};
  struct list in = {0};
  bool changed = false;
  for (uint32_t i = 0; i < b->n; i++) {
    const struct core *x = b->operand[i];
    const bool apart = (x->traits & CORE_ALTERNATING) != 0;
    changed = changed || apart || x->op == CORE_UNTIL;
    if (apart)
      push(r, &out, make_until(r, constant(r, true), x));
    else
      push(r, &in, x->op == CORE_UNTIL ? x->operand[1] : x);
  }
  if (!changed)
    return NULL;
  if (in.n > 0)
    push(r, &out, make_until(r, constant(r, true), make_or(r, &in)));
  return make_or(r, &out);
}

/* <> [] (x || u) is <> [] x || <> u if u is universal. Returns NULL if b has another form. */
static const struct core *eventually_always(struct rewrite *r, const struct core *b) {
  struct list out = {0};
  struct list in = {0};
  if (!core_is_always(b) || b->operand[1]->op != CORE_OR)
    return NULL;
  partition(r, b->operand[1], CORE_OR, CORE_UNIVERSAL, &out, &in);
  if (out.n == 0)
    return NULL;
  for (uint32_t i = 0; i < out.n; i++)
    out.at[i] = make_until(r, constant(r, true), out.at[i]);
  if (in.n > 0)
    push(
        r, &out,
        make_until(r, constant(r, true), make_release(r, constant(r, false), make_or(r, &in))));
  return make_or(r, &out);
}

/* The rules specific to <> b. Returns NULL if none applies. */
static const struct core *eventually_rules(struct rewrite *r, const struct core *b) {
  if (b->op == CORE_UNTIL)
    return make_until(r, constant(r, true), b->operand[1]);
  if (b->op == CORE_NEXT)
    return make_next(r, make_until(r, constant(r, true), b->operand[0]));
  if (b->op == CORE_OR)
    return eventually_or(r, b);
  return eventually_always(r, b);
}

/* The general rules for a U b. Returns NULL if none applies. */
static const struct core *until_rules(struct rewrite *r, const struct core *a,
                                      const struct core *b) {
  struct list out = {0};
  struct list in = {0};
  if (b->op == CORE_AND) { /* a U (x && s), s alternating, is (a U x) && s */
    partition(r, b, CORE_AND, CORE_ALTERNATING, &out, &in);
    if (out.n > 0) {
      push(r, &out, make_until(r, a, core_many(r->set, CORE_AND, in.n, in.at)));
      return make_and(r, &out);
    }
  }
  if (b->op == CORE_OR) { /* a U (x || e), e eventual, is (a U x) || e */
    partition(r, b, CORE_OR, CORE_EVENTUAL, &out, &in);
    if (out.n > 0) {
      push(r, &out, make_until(r, a, core_many(r->set, CORE_OR, in.n, in.at)));
      return make_or(r, &out);
    }
  }
  if (b->op == CORE_UNTIL && implies(r->implies, a, b->operand[0]))
    return b;
  if (a->op == CORE_NEXT && b->op == CORE_NEXT)
    return make_next(r, make_until(r, a->operand[0], b->operand[0]));
  if (a->op == CORE_UNTIL && a->operand[1] == b)
    return a;
  if (a->op == CORE_UNTIL && implies(r->implies, a->operand[0], b))
    return make_until(r, a->operand[1], b);
  return NULL;
}

static const struct core *make_until(struct rewrite *r, const struct core *a,
                                     const struct core *b) {
  if (r->steps++ > REWRITE_STEPS)
    return core_pair(r->set, CORE_UNTIL, a, b);
  if (has(b, CORE_EVENTUAL))
    return b;
  a = simplify_until_left(r, a, b);
  const struct core *simpler = NULL;
  if (a->op == CORE_FALSE)
    return b;
  if (a->op == CORE_TRUE)
    simpler = eventually_rules(r, b);
  if (simpler == NULL)
    simpler = until_rules(r, a, b);
  return simpler != NULL ? simpler : core_pair(r->set, CORE_UNTIL, a, b);
}

/* ---- and ---- */

/* <> c && (c R d) is d U (c && d). Returns NULL if x and y are not such a pair. */
static const struct core *strong_release(struct rewrite *r, const struct core *x,
                                         const struct core *y) {
  if (y->op == CORE_UNTIL)
    return strong_release(r, y, x);
  if (!core_is_eventually(x) || y->op != CORE_RELEASE || x->operand[1] != y->operand[0])
    return NULL;
  return make_until(r, y->operand[1], and_of(r, x->operand[1], y->operand[1]));
}

/* Merges two conjuncts into one: X a && X b, (a U c) && (b U c), (c R a) && (c R b), and <> a
 * && <> b for universal a and b. [] a && [] b stay apart if either is eventual, because [] <> p
 * translates better alone. Returns NULL if they cannot be merged. */
static const struct core *merge(struct rewrite *r, const struct core *x, const struct core *y) {
  if (x->op != y->op)
    return strong_release(r, x, y);
  if (x->op == CORE_NEXT)
    return make_next(r, and_of(r, x->operand[0], y->operand[0]));
  if (x->op == CORE_UNTIL && x->operand[1] == y->operand[1])
    return make_until(r, and_of(r, x->operand[0], y->operand[0]), x->operand[1]);
  if (core_is_eventually(x) && core_is_eventually(y) && has(x->operand[1], CORE_UNIVERSAL) &&
      has(y->operand[1], CORE_UNIVERSAL))
    return make_until(r, x->operand[0], and_of(r, x->operand[1], y->operand[1]));
  if (x->op == CORE_RELEASE && x->operand[0] == y->operand[0] &&
      !(core_is_always(x) && ((x->traits | y->traits) & CORE_EVENTUAL) != 0))
    return make_release(r, x->operand[0], and_of(r, x->operand[1], y->operand[1]));
  return NULL;
}

static bool merge_some(struct rewrite *r, struct list *of) {
  for (uint32_t i = 0; i < of->n; i++)
    for (uint32_t k = i + 1; k < of->n; k++) {
      const struct core *one = merge(r, of->at[i], of->at[k]);
      if (one != NULL) {
        of->at[i] = one;
        of->at[k] = of->at[--of->n];
        return true;
      }
    }
  return false;
}

/* Returns x without the disjuncts that contradict y, or false if all of x does. */
static const struct core *excluding(struct rewrite *r, const struct core *x,
                                    const struct core *y) {
  if (implies(r->implies, y, negation(r, x)))
    return constant(r, false);
  if (x->op != CORE_OR)
    return x;
  struct list kept = {0};
  for (uint32_t i = 0; i < x->n; i++)
    if (!implies(r->implies, y, negation(r, x->operand[i])))
      push(r, &kept, x->operand[i]);
  return kept.n == x->n ? x : core_many(r->set, CORE_OR, kept.n, kept.at);
}

/* Drops one conjunct that another implies, or the disjuncts of one that contradict another.
 * Returns true if the list changed. */
static bool compare_some(struct rewrite *r, struct list *of) {
  for (uint32_t i = 0; i < of->n; i++)
    for (uint32_t k = 0; k < of->n; k++) {
      if (i == k)
        continue;
      if (implies(r->implies, of->at[i], of->at[k])) {
        of->at[k] = of->at[--of->n];
        return true;
      }
      const struct core *rest = excluding(r, of->at[k], of->at[i]);
      if (rest != of->at[k]) {
        of->at[k] = rest;
        return true;
      }
    }
  return false;
}

static const struct core *make_and(struct rewrite *r, const struct list *of) {
  const struct core *f = core_many(r->set, CORE_AND, of->n, of->at);
  while (f->op == CORE_AND && f->n <= REWRITE_COMPARED && r->steps++ <= REWRITE_STEPS) {
    struct list list = {0};
    for (uint32_t i = 0; i < f->n; i++)
      push(r, &list, f->operand[i]);
    if (!merge_some(r, &list) && !compare_some(r, &list))
      break;
    f = core_many(r->set, CORE_AND, list.n, list.at);
  }
  return f;
}

/* ---- whole formulas ---- */

static const struct core *simplify(struct rewrite *r, const struct core *f);

static const struct core *rebuild(struct rewrite *r, const struct core *f) {
  struct list of = {ARENA_ARRAY(r->arena, f->n + 2u, const struct core *), f->n, f->n + 2u};
  for (uint32_t i = 0; i < f->n; i++)
    of.at[i] = simplify(r, f->operand[i]);
  switch (f->op) {
  case CORE_AND:
    return make_and(r, &of);
  case CORE_OR:
    return make_or(r, &of);
  case CORE_NEXT:
    return make_next(r, of.at[0]);
  case CORE_UNTIL:
    return make_until(r, of.at[0], of.at[1]);
  case CORE_RELEASE:
    return make_release(r, of.at[0], of.at[1]);
  default:
    return f;
  }
}

static const struct core *simplify(struct rewrite *r, const struct core *f) {
  if (f->id >= r->n_simplified)
    return rebuild(r, f);
  if (r->simplified[f->id] == NULL)
    r->simplified[f->id] = rebuild(r, f);
  return r->simplified[f->id];
}

const struct core *rewrite_simplify(struct core_set *set, const struct core *f) {
  struct rewrite r = {.set = set, .arena = core_arena(set)};
  r.implies = implies_open(r.arena);
  for (int round = 0; round < 4; round++) { /* one rule's result may enable another */
    r.n_simplified = core_count(set);
    r.simplified = ARENA_ARRAY(r.arena, r.n_simplified, const struct core *);
    const struct core *simpler = simplify(&r, f);
    if (simpler == f)
      break;
    f = simpler;
  }
  return f;
}
