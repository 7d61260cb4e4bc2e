/* questions.c - evaluates conditions on sets. See questions.h.
 *
 * Only the leaves of a condition are learned. Its connectives become operations on sets, since
 * the paths through a conjunction of disjunctions would multiply.
 */
#include "search/symbolic/questions.h"

#include "search/symbolic/sets.h"
#include "search/symbolic/sums.h"

#include "ts/product/invariant.h"

static dd false_part(struct diagrams *d, dd set, struct truth t) {
  return set_minus(d, set_minus(d, set, t.holds), t.undefined);
}

struct truth questions_evaluate(struct questions *q, const struct ts_condition *c, dd set) {
  struct learner *l = q->learner;
  const struct ts_condition *x = c->operand;
  struct truth all = {DD_EMPTY, DD_EMPTY};
  if (set == DD_EMPTY)
    return all;
  if (c->kind == TS_LEAF)
    all.holds = learn_condition(l, set, c, &all.undefined);
  if (c->kind == TS_SUM)
    all.holds = sums_not_positive(l, set, c->subject);
  if (c->kind == TS_OR && l->stepper->is_static) {
    all.holds = learn_leaves(l, set, &x);
    set = x == NULL ? DD_EMPTY : set_minus(l->d, set, all.holds);
  }
  for (; x != NULL && set != DD_EMPTY; x = x->next) {
    const struct truth t = questions_evaluate(q, x, set);
    all.undefined = set_union(l->d, all.undefined, t.undefined);
    all.holds = c->kind == TS_OR ? set_union(l->d, all.holds, t.holds) : DD_EMPTY;
    set = c->kind == TS_AND ? t.holds : false_part(l->d, set, t);
  }
  if (c->kind == TS_AND || c->kind == TS_NOT)
    all.holds = set;
  return all;
}

static struct truth truth_of(struct questions *q, enum ts_condition_of of, uint32_t index,
                             dd set) {
  const struct ts_stepper *stepper = q->learner->stepper;
  struct arena *arena = q->learner->d->arena;
  const uint32_t atoms = stepper->shape->n_properties, ends = atoms + stepper->shape->n_atoms;
  if (q->condition == NULL)
    q->condition = ARENA_ARRAY(arena, ends + 1u, struct ts_condition *);
  struct ts_condition **c = &q->condition[index + (of == TS_OF_PROPERTY ? 0
                                                   : of == TS_OF_ATOM   ? atoms
                                                                        : ends)];
  if (*c == NULL)
    *c = stepper->condition(stepper, of, index, arena);
  return questions_evaluate(q, *c, set);
}

dd questions_stored(struct questions *q, dd set) {
  struct learner *l = q->learner;
  relations_update(l->d, &l->relations);
  return set_within(l->d, set, learned(l, LEARNED_STORED), DD_EMPTY);
}

dd questions_violating(struct questions *q, dd set) {
  struct learner *l = q->learner;
  const uint32_t n = q->ignores_properties ? 0 : l->stepper->shape->n_properties;
  dd found = DD_EMPTY;
  set = n == 0 ? DD_EMPTY : questions_stored(q, set);
  for (uint32_t i = 0; i < n && found == DD_EMPTY; i++)
    found = set_minus(l->d, set, truth_of(q, TS_OF_PROPERTY, i, set).holds);
  return found;
}

dd questions_faulty(struct questions *q, dd set, dd stuck) {
  struct learner *l = q->learner;
  relations_update(l->d, &l->relations);
  return set_union(l->d, set_within(l->d, set, learned(l, LEARNED_FAULTY), DD_EMPTY),
                   set_within(l->d, stuck, learned(l, LEARNED_TIMEOUT_FAULTY), DD_EMPTY));
}

dd questions_deadlocks(struct questions *q, dd set) {
  struct learner *l = q->learner;
  set = set_without(l->d, set, learned(l, LEARNED_ENABLED));
  set = questions_stored(q, set_without(l->d, set, learned(l, LEARNED_TIMEOUT_ENABLED)));
  return set_minus(l->d, set, truth_of(q, TS_OF_VALID_END, 0, set).holds);
}

/* ---- claims ---- */

void questions_atoms(struct questions *q, dd set, const struct claim *claim,
                     struct truth *atom) {
  for (uint32_t i = 0; i < claim->n_atoms; i++)
    atom[i] = truth_of(q, TS_OF_ATOM, claim->first_atom + i, set);
}

dd questions_enabling(struct diagrams *d, dd set, const struct claim_edge *e,
                      const struct truth *atom) {
  dd all = DD_EMPTY;
  for (const struct claim_cube *cube = e->cube; cube < e->cube + e->n_cubes; cube++) {
    dd left = set;
    for (uint32_t i = 0; i < 64 && left != DD_EMPTY; i++) {
      left = cube->positive >> i & 1 ? set_intersection(d, left, atom[i].holds) : left;
      left = cube->negative >> i & 1 ? set_minus(d, left, atom[i].holds) : left;
    }
    all = set_union(d, all, left);
  }
  return all;
}

/* Whether an atom is read depends on the letter, so those are tried one by one. */
dd questions_undefined(struct diagrams *d, const struct claim *claim, uint32_t at,
                       const struct truth *atom) {
  dd all = DD_EMPTY;
  for (uint32_t i = 0; i < claim->n_atoms; i++)
    for (dd left = atom[i].undefined; left != DD_EMPTY;) {
      dd same = left;
      uint64_t letter = 0;
      for (uint32_t k = 0; k < claim->n_atoms && claim->guarded != 0; k++) {
        const dd holds = set_intersection(d, same, atom[k].holds);
        same = holds != DD_EMPTY ? holds : same;
        letter |= (uint64_t)(holds != DD_EMPTY) << k;
      }
      if (claim->guarded == 0 || claim_atoms_read(claim, at, letter) >> i & 1)
        all = set_union(d, all, same);
      left = set_minus(d, left, same);
    }
  return all;
}

dd questions_unsafe(struct questions *q, dd set, const struct claim *claim) {
  struct diagrams *d = q->learner->d;
  struct truth atom[64] = {{DD_EMPTY, DD_EMPTY}};
  set = questions_stored(q, set);
  dd blocked = set;
  questions_atoms(q, set, claim, atom);
  /* In the condition of a test for vacuity, an undefined atom counts as false. */
  dd unsafe =
      claim->condition != NULL ? DD_EMPTY : questions_undefined(d, claim, claim->initial, atom);
  for (const struct claim_edge *e = claim->edge + claim->first[claim->initial];
       e < claim->edge + claim->first[claim->initial + 1]; e++) {
    const dd enabled = questions_enabling(d, set, e, atom);
    if (invariant_edge_waits(claim, e))
      blocked = set_minus(d, blocked, enabled);
    else
      unsafe = set_union(d, unsafe, enabled);
  }
  return unsafe != DD_EMPTY ? unsafe : blocked;
}
