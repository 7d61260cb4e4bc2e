/* products.c - see products.h. */
#include "search/symbolic/products.h"

#include "base/hash_chain.h"

static uint64_t key_of(const struct claim *c, enum search_fairness fairness, bool is_audited) {
  const uint64_t facts[] = {fairness,
                            is_audited,
                            c->initial,
                            c->n_marks,
                            c->first_atom,
                            c->n_atoms,
                            c->ignores_finite_runs};
  uint64_t key = c->n_states;
  for (size_t i = 0; i < COUNT_OF(facts); i++)
    key = hash_chain(key, facts[i]);
  for (const struct claim_edge *e = c->edge; e < c->edge + c->first[c->n_states]; e++) {
    key = hash_chain(hash_chain(key, (uint64_t)e->from << 32 | e->to), e->marks);
    key = hash_chain(key, e->n_cubes);
    for (uint32_t i = 0; i < e->n_cubes; i++)
      key = hash_chain(hash_chain(key, e->cube[i].positive), e->cube[i].negative);
  }
  for (uint32_t i = 0; i < c->n_pairs; i++)
    key = hash_chain(key, key_of(&c->premise[i], fairness, is_audited));
  return key;
}

static struct product_progress *add(struct products *all, struct arena *arena, uint32_t n) {
  struct product_progress *p = ARENA_NEW(arena, struct product_progress);
  p->reached = ARENA_ARRAY(arena, n, dd);
  p->expanded = ARENA_ARRAY(arena, n, dd);
  p->candidates = ARENA_ARRAY(arena, n, dd);
  p->one_way = ARENA_ARRAY(arena, n, struct one_way);
  p->n = n;
  p->next = all->first;
  all->first = p;
  return p;
}

struct product_progress *products_take(struct products *all, const struct graph *g,
                                       const struct claim *claim,
                                       enum search_fairness fairness) {
  assert(g->is_open);
  const uint64_t key = key_of(claim, fairness, g->is_audited);
  for (struct product_progress *p = all->first; p != NULL; p = p->next)
    if (p->key == key && p->n == claim->n_states)
      return p;
  struct product_progress *p = add(all, g->d->arena, claim->n_states);
  p->key = key;
  for (uint32_t q = 0; q < p->n; q++)
    p->candidates[q] = g->stored;
  return p;
}

void products_remove(struct products *all, const struct product_progress *p) {
  struct product_progress **link = &all->first;
  while (*link != p)
    link = &(*link)->next;
  *link = p->next;
}

static bool is_wanted(const struct product_progress *p, const struct symbolic_options *o,
                      const atomic_bool *is_withdrawn) {
  for (uint32_t i = 0; i < o->n_questions; i++)
    if (o->question[i].kind == SYMBOLIC_CLAIM && !atomic_load(&is_withdrawn[i]) &&
        p->key == key_of(o->question[i].claim, o->fairness, o->is_audited))
      return true;
  return false;
}

void products_prune(struct products *all, const struct symbolic_options *o,
                    const atomic_bool *is_withdrawn) {
  for (const struct product_progress *p = all->first; p != NULL; p = p->next)
    if (!is_wanted(p, o, is_withdrawn))
      products_remove(all, p);
}

void products_roots(const struct products *all, struct diagrams *d) {
  for (struct product_progress *p = all->first; p != NULL; p = p->next)
    for (uint32_t q = 0; q < p->n; q++) {
      dd_root(d, DD_SET, &p->reached[q]);
      dd_root(d, DD_SET, &p->expanded[q]);
      dd_root(d, DD_SET, &p->candidates[q]);
      dd_root(d, DD_SET, &p->one_way[q].states);
      dd_root(d, DD_RELATION, &p->one_way[q].steps);
    }
}

static void archive_product(struct product_progress *p, struct archive *a) {
  archive_bytes(a, &p->key, sizeof p->key);
  for (uint32_t q = 0; q < p->n; q++) {
    archive_diagram(a, DD_SET, 0, &p->reached[q]);
    archive_diagram(a, DD_SET, 0, &p->expanded[q]);
    archive_diagram(a, DD_SET, 0, &p->candidates[q]);
    archive_diagram(a, DD_SET, 0, &p->one_way[q].states);
    archive_diagram(a, DD_RELATION, 0, &p->one_way[q].steps);
  }
}

/* Each begins with its number of states, and 0 ends them. */
void products_archive(struct products *all, struct archive *a) {
  assert(!a->is_loading || all->first == NULL);
  for (struct product_progress *p = all->first; p != NULL; p = p->next) {
    archive_number(a, p->n, UINT32_MAX);
    archive_product(p, a);
  }
  for (uint32_t n; (n = archive_number(a, 0, UINT32_MAX)) > 0;)
    archive_product(add(all, a->d->arena, n), a);
}
