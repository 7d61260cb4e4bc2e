/* premises.c - finds the fairness premises of a formula. See premises.h.
 *
 * The negated formula is taken apart at its conjunctions. A part is a premise if rewriting
 * (rewrite.h) turns it into Streett pairs. Such a part has the same value at every position of
 * a run, so it can also be moved out of an enclosing [], <> or X.
 *
 * The last part in the text is the conclusion, even if it has the form of a premise, as in
 * `<> [] p`. It is translated, and a pass is not vacuous because no run meets it. Nor is it for
 * the other alternatives of a conclusion such as `<> [] p || <> [] q`, although the search
 * takes their negations as premises.
 */
#include "lang/ltl/premises.h"

#include "lang/ltl/claim.h"
#include "lang/ltl/core.h"
#include "lang/ltl/on_lasso.h"
#include "lang/ltl/rewrite.h"
#include "lang/ltl/short_circuit.h"
#include "lang/ltl/translate.h"

#include "base/bits.h"

enum {
  MAX_CUBES = 1024, /* bounds a trigger or a response */
  MAX_PAIRS = 256,  /* bounds one part of a formula */
  MAX_LISTED = 5,   /* premises that premises_translate() takes */
  MAX_DOUBLING = 6, /* see cost_of() */
  MAX_REDUCED = 9,  /* up to this cost, a formula is translated whole on trial */
  MAX_TRIED = 256   /* and up to this one, it is tested for being a tautology */
};

/* [] <> trigger -> [] <> response */
struct pair {
  const struct core *trigger, *response;
};

struct pairs {
  struct pair *at;
  uint32_t n, capacity;
};

/* What a part of a formula is written as. The last part of a CONCLUSION is the conclusion. */
enum role { CONCLUSION, ALTERNATIVE, ASSUMPTION };

struct finder {
  struct arena *arena;
  struct {
    struct claim *at;
    uint32_t n, capacity;
  } premises;                  /* each first_atom is an index in `atoms` */
  struct premises_atoms atoms; /* the atoms of all premises */
  bool is_full;                /* one was left out for the limit */
  uint32_t n_triggers;         /* those that are not `true` */
};

/* ---- Streett pairs ---- */

static bool is_propositional(const struct core *f) {
  return (f->traits & CORE_PROPOSITIONAL) != 0;
}

static bool add_pair(struct core_set *set, struct pairs *pairs, struct pair pair) {
  *ARENA_PUSH(core_arena(set), pairs) = pair;
  return pairs->n <= MAX_PAIRS;
}

static bool add_pairs(struct core_set *, const struct core *, struct pairs *);

/* A pair is <> [] !trigger || [] <> response, so a disjunction of two is a pair again if at
 * most one has a trigger. */
static bool add_either(struct core_set *set, struct pair a, struct pair b, struct pairs *out) {
  const struct core *responses[] = {a.response, b.response};
  return (a.trigger->op == CORE_TRUE || b.trigger->op == CORE_TRUE) &&
         add_pair(set, out,
                  (struct pair){a.trigger->op == CORE_TRUE ? b.trigger : a.trigger,
                                core_many(set, CORE_OR, 2, responses)});
}

/* Distributes a disjunction over the pairs of its operands. */
static bool add_disjunction(struct core_set *set, const struct core *f, struct pairs *out) {
  struct pairs so_far = {0};
  add_pair(set, &so_far, (struct pair){core_constant(set, true), core_constant(set, false)});
  for (uint32_t i = 0; i < f->n; i++) {
    struct pairs own = {0}, both = {0};
    if (!add_pairs(set, f->operand[i], &own))
      return false;
    for (uint32_t k = 0; k < so_far.n * own.n; k++)
      if (!add_either(set, so_far.at[k / own.n], own.at[k % own.n], &both))
        return false;
    so_far = both;
  }
  for (uint32_t i = 0; i < so_far.n; i++)
    if (!add_pair(set, out, so_far.at[i]))
      return false;
  return true;
}

/* Appends pairs whose conjunction is f. False if f has another form. */
static bool add_pairs(struct core_set *set, const struct core *f, struct pairs *out) {
  if (f->op == CORE_OR)
    return add_disjunction(set, f, out);
  const bool is_always = core_is_always(f);
  const struct core *inner = is_always || core_is_eventually(f) ? f->operand[1] : f;
  if (inner->op == CORE_AND && (is_always || inner == f)) {
    for (uint32_t i = 0; i < inner->n; i++) {
      const struct core *part = inner->operand[i];
      if (is_always && (part->traits & CORE_UNIVERSAL) == 0)
        part = core_pair(set, CORE_RELEASE, f->operand[0], part);
      if (!add_pairs(set, part, out))
        return false;
    }
    return true;
  }
  if (is_always && core_is_eventually(inner) && is_propositional(inner->operand[1]))
    return add_pair(set, out, (struct pair){core_constant(set, true), inner->operand[1]});
  if (core_is_eventually(f) && core_is_always(inner) && is_propositional(inner->operand[1]))
    return add_pair(
        set, out,
        (struct pair){core_negation(set, inner->operand[1]), core_constant(set, false)});
  return false;
}

/* ---- premises as claims ---- */

/* Sets *label to the letters that satisfy a propositional formula. False if that takes too many
 * cubes. */
static bool label_of(struct arena *arena, const struct core *f, struct label *label) {
  const uint64_t bit = UINT64_C(1) << f->atom;
  *label = f->op == CORE_TRUE || f->op == CORE_AND ? label_true : (struct label){0};
  if (f->op == CORE_LITERAL)
    *label = label_of_cube(arena, f->negated ? (struct label_cube){0, bit}
                                             : (struct label_cube){bit, 0});
  for (uint32_t i = 0; i < f->n; i++) {
    struct label own;
    if (!label_of(arena, f->operand[i], &own) ||
        (f->op == CORE_AND ? label->n * own.n : label->n + own.n) > MAX_CUBES)
      return false;
    *label = f->op == CORE_AND ? label_and(arena, *label, own) : label_or(arena, *label, own);
  }
  return true;
}

/* Completes a premise whose atoms and formula are set. */
static bool make_premise(struct arena *arena, struct pair pair, struct claim *premise) {
  static const uint32_t first[] = {0, 2};
  struct claim_edge *edge = ARENA_ARRAY(arena, 2, struct claim_edge);
  struct label trigger, response;
  if (!label_of(arena, pair.trigger, &trigger) || !label_of(arena, pair.response, &response))
    return false;
  edge[CLAIM_TRIGGER] =
      (struct claim_edge){.cube = ltl_claim_cubes(arena, trigger), .n_cubes = trigger.n};
  edge[CLAIM_RESPONSE] = (struct claim_edge){
      .marks = 1, .cube = ltl_claim_cubes(arena, response), .n_cubes = response.n};
  premise->n_states = 1;
  premise->edge = edge;
  premise->first = first;
  short_circuit_prepare(premise);
  return true;
}

/* A copy of f in which each atom has its index in `atoms`, to which new ones are added. NULL if
 * there are more than LTL_ATOMS. */
static const struct ltl_node *renumbered(struct arena *arena, const struct ltl_node *f,
                                         struct premises_atoms *atoms) {
  struct ltl_node copy = *f;
  if (f->op == LTL_ATOM) {
    for (copy.atom = 0; copy.atom < atoms->n && atoms->at[copy.atom] != f->atom;)
      copy.atom++;
    if (copy.atom == atoms->n)
      *ARENA_PUSH(arena, atoms) = f->atom;
  }
  copy.a = f->a == NULL ? NULL : renumbered(arena, f->a, atoms);
  copy.b = f->b == NULL || atoms->n > LTL_ATOMS ? NULL : renumbered(arena, f->b, atoms);
  if (atoms->n > LTL_ATOMS)
    return NULL;
  struct ltl_node *node = ARENA_NEW(arena, struct ltl_node);
  *node = copy;
  return node;
}

static void append_atoms(struct arena *arena, struct premises_atoms *to,
                         struct premises_atoms from) {
  for (uint32_t i = 0; i < from.n; i++)
    *ARENA_PUSH(arena, to) = from.at[i];
}

/* Adds the premises that f or its negation consists of. False if it has another form. A mere
 * <> [] p is left to the translation, which needs only one more state for all of these. */
static bool take_premises(struct finder *d, const struct ltl_node *f, bool is_negated,
                          enum role role) {
  struct premises_atoms atoms = {0};
  struct pairs pairs = {0};
  struct claim premise = {.formula = renumbered(d->arena, f, &atoms),
                          .is_assumed = role == ASSUMPTION || !is_negated};
  if (premise.formula == NULL)
    return false;
  struct core_set *set = core_open(d->arena);
  if (!add_pairs(set, rewrite_simplify(set, core_of(set, premise.formula, is_negated)),
                 &pairs) ||
      (pairs.n == 1 && pairs.at[0].response->op == CORE_FALSE))
    return false;
  if (d->premises.n + pairs.n > CLAIM_PREMISES) {
    d->is_full = true;
    return false;
  }
  premise.first_atom = d->atoms.n;
  premise.n_atoms = atoms.n;
  for (uint32_t i = 0; i < pairs.n; i++) {
    if (!make_premise(d->arena, pairs.at[i], &premise)) {
      d->premises.n -= i;
      return false;
    }
    *ARENA_PUSH(d->arena, &d->premises) = premise;
  }
  for (uint32_t i = 0; i < pairs.n; i++)
    d->n_triggers += pairs.at[i].trigger->op != CORE_TRUE;
  append_atoms(d->arena, &d->atoms, atoms);
  return true;
}

/* ---- taking a formula apart ---- */

static bool is_conjunction(const struct ltl_node *f, bool is_negated) {
  return is_negated ? f->op == LTL_OR || f->op == LTL_IMPLIES : f->op == LTL_AND;
}

static const struct ltl_node *with_operands(struct arena *arena, const struct ltl_node *f,
                                            const struct ltl_node *a,
                                            const struct ltl_node *b) {
  return a == f->a && b == f->b ? f : ltl_node_make(arena, f->op, a, b, f->span);
}

/* Takes the premises out of f, or out of its negation, and returns what is left of f; NULL if
 * nothing is. In `c || !(p)`, c counts as the last part. */
static const struct ltl_node *strip(struct finder *d, const struct ltl_node *f, bool is_negated,
                                    enum role role) {
  if (f->op == LTL_NOT) {
    const struct ltl_node *a = strip(d, f->a, !is_negated, role);
    return a == NULL ? NULL : with_operands(d->arena, f, a, NULL);
  }
  if (!ltl_is_temporal(f))
    return f;
  if (is_conjunction(f, is_negated)) {
    const bool is_reversed = f->op == LTL_OR && f->b->op == LTL_NOT && f->a->op != LTL_NOT;
    const enum role other = f->op != LTL_OR || role == ASSUMPTION ? ASSUMPTION : ALTERNATIVE;
    const enum role last = role == CONCLUSION || f->op == LTL_IMPLIES ? role : other;
    const struct ltl_node *a =
        strip(d, f->a, is_negated && f->op != LTL_IMPLIES, is_reversed ? last : other);
    const struct ltl_node *b = strip(d, f->b, is_negated, is_reversed ? other : last);
    if (b == NULL && a != NULL && f->op == LTL_IMPLIES)
      return ltl_node_make(d->arena, LTL_NOT, a, NULL, a->span);
    return a == NULL ? b : b == NULL ? a : with_operands(d->arena, f, a, b);
  }
  if (role != CONCLUSION && take_premises(d, f, is_negated, role))
    return NULL;
  if (f->b != NULL)
    return f;
  const struct ltl_node *a = strip(d, f->a, is_negated, role);
  return a == NULL ? NULL : with_operands(d->arena, f, a, NULL);
}

/* ---- the interface ---- */

static void attach_premises(struct finder *d, const struct ltl_node *formula,
                            struct claim *claim, uint32_t first_atom) {
  struct claim_whole *whole = ARENA_NEW(d->arena, struct claim_whole);
  *whole = (struct claim_whole){formula, claim->first_atom, claim->n_atoms, ltl_on_lasso};
  for (uint32_t i = 0; i < d->premises.n; i++)
    d->premises.at[i].first_atom += first_atom;
  claim->premise = d->premises.at;
  claim->n_premises = d->premises.n;
  claim->whole = whole;
}

/* The factor by which the premises multiply the edges of the translation, or some number above
 * MAX_TRIED. One with a trigger triples them. Another doubles them, but the translation awaits
 * more than MAX_DOUBLING of these in turn. */
static uint32_t cost_of(const struct finder *d) {
  const uint32_t n = MIN_OF(d->premises.n, d->n_triggers + MAX_DOUBLING);
  uint32_t cost = 1;
  for (uint32_t i = 0; i < n && cost <= MAX_TRIED; i++)
    cost *= i < d->n_triggers ? 3 : 2;
  return cost;
}

/* It leaves out the simulations and the degeneralisation, which take most of the time. */
static bool is_tautology(struct arena *arena, const struct ltl_node *formula) {
  const struct translate_options o = {.negated = true,
                                      .steps = TRANSLATE_REWRITE | TRANSLATE_SUSPEND |
                                               TRANSLATE_CLEAN,
                                      .acceptance = TRANSLATE_GENERALISED};
  const char *why = NULL;
  const struct buchi *b = translate(arena, formula, &o, &why);
  return b != NULL && b->n_edges == 0;
}

/* True if the translation of the whole formula is cheap, and needs no search for cycles. That
 * of a tautology, for one, is empty, and so suits every method and shows the pass to be
 * vacuous. */
static bool is_better_whole(const struct finder *d, const struct ltl_node *formula) {
  struct claim whole = {0};
  const char *why = NULL;
  const uint32_t cost = cost_of(d);
  return (cost <= MAX_REDUCED || (cost <= MAX_TRIED && is_tautology(d->arena, formula))) &&
         ltl_claim_make(d->arena, formula, &whole, &why) && !whole.has_cycles;
}

/* One premise `[] <> p` is translated, since that costs no more than the search for it would,
 * and every method can take the result. */
bool premises_make_claim(struct arena *arena, const struct ltl_node *formula,
                         enum premises_use use, struct claim *claim,
                         struct premises_atoms *copies, const char **why) {
  struct finder d = {.arena = arena};
  const struct ltl_node *rest =
      use == PREMISES_IGNORED ? formula : strip(&d, formula, true, CONCLUSION);
  const bool is_wide = claim->n_atoms > LTL_ATOMS;
  const bool has_pairs =
      use == PREMISES_AS_PAIRS && d.premises.n > 0 &&
      (is_wide || ((d.premises.n > 1 || d.n_triggers > 0) && !is_better_whole(&d, formula)));
  claim->is_denied_pairs = use == PREMISES_TRANSLATED && d.premises.n > 1;
  *copies = (struct premises_atoms){0};
  if (is_wide)
    rest = has_pairs ? renumbered(arena, rest, copies) : NULL;
  *why = "it has more than 64 different conditions";
  if (rest != NULL && d.premises.n > 0)
    attach_premises(&d, formula, claim, claim->first_atom + claim->n_atoms + copies->n);
  if (rest != NULL && is_wide) {
    claim->first_atom += claim->n_atoms;
    claim->n_atoms = copies->n;
    claim->formula = rest;
  }
  claim->n_pairs = has_pairs ? d.premises.n : 0;
  if (rest != NULL && ltl_claim_make(arena, has_pairs ? rest : formula, claim, why)) {
    append_atoms(arena, copies, d.atoms);
    return true;
  }
  if (d.is_full)
    *why = arena_printf(arena, "it has more than %u fairness premises", CLAIM_PREMISES);
  *copies = (struct premises_atoms){0};
  return false;
}

bool premises_translate(struct arena *arena, const struct claim *claim, struct claim *whole) {
  const char *why = NULL;
  *whole = *claim;
  whole->n_pairs = 0;
  if (claim->too_large != NULL)
    return false;
  return claim->n_pairs == 0 ||
         (claim->n_pairs <= MAX_LISTED && claim->whole->n_atoms <= LTL_ATOMS &&
          ltl_claim_make(arena, claim->whole->formula, whole, &why));
}
