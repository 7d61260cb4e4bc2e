/* preview.c - see preview.h. */
#include "search/symbolic/preview.h"

#include "search/symbolic/sets.h"

enum { WORK_PART = 8 }; /* of the space's work so far, after which no further rule is applied */

struct preview {
  struct space *space;
  const struct dead_rules *rules;
  const bool *is_hidden;
  uint32_t n_applied;
  uint64_t until;
  double factor;
};

static const struct dd_arc ZERO = {INT32_MIN, INT32_MAX, .sets = true, .child = DD_FULL};

static dd above(struct diagrams *d, uint32_t level, struct dd_arc arc, dd child) {
  arc.child = child;
  return dd_node(d, DD_RELATION, level, &arc, 1);
}

/* Sets the rule's cell to 0 where the key is in this range, and accepts no other state. */
static dd zeroing_in(const struct learner *l, const struct dead_rule *rule,
                     struct dd_arc range) {
  const uint32_t level = l->level[rule->cell];
  if (rule->key == TS_NONE)
    return above(l->d, level, ZERO, DD_FULL);
  const uint32_t key = l->level[rule->key];
  return key < level ? above(l->d, key, range, above(l->d, level, ZERO, DD_FULL))
                     : above(l->d, level, ZERO, above(l->d, key, range, DD_FULL));
}

static dd relation_of(const struct learner *l, const struct dead_rule *rule) {
  dd all = DD_EMPTY;
  for (int32_t low = 0, high = 0; low < DEAD_VALUES; low = high + 1) {
    for (high = low; dead_has_all(rule->table, dead_span_of(low, high + 1));)
      high++;
    if (dead_has_all(rule->table, dead_span_of(low, high)))
      all = relation_union(l->d, all,
                           zeroing_in(l, rule, (struct dd_arc){.low = low, .high = high}));
  }
  return all;
}

static void apply_rules(void *preview) {
  struct preview *p = preview;
  struct space *s = p->space;
  for (; p->n_applied < p->rules->n && s->d.work < p->until; p->n_applied++) {
    const dd relation = relation_of(&s->learner, &p->rules->rule[p->n_applied]);
    const dd zeroed = set_image(&s->d, s->images, relation);
    s->images = set_union(&s->d, set_without(&s->d, s->images, relation), zeroed);
    s->d.has_advanced = true;
  }
}

static void hide(void *preview) {
  const struct preview *p = preview;
  struct space *s = p->space;
  dd relation = DD_FULL;
  for (uint32_t level = s->d.n_levels; level-- > 0;)
    if (p->is_hidden[s->learner.cell[level]])
      relation = above(&s->d, level, ZERO, relation);
  s->images = set_image(&s->d, s->reached, relation);
}

static void compare_sizes(void *preview) {
  struct preview *p = preview;
  struct space *s = p->space;
  struct count count = {0};
  if (count_states(&s->d, s->images, &count))
    p->factor = (s->count.nodes + 1.0) / (count.nodes + 1.0);
  count_free(s->d.budget, &count);
}

static double measure(struct preview *p, void (*map)(void *preview)) {
  struct space *s = p->space;
  p->until = s->d.work + s->d.work / WORK_PART;
  s->images = s->reached;
  if (dd_run(&s->d, map, p) == DD_FINE)
    dd_run(&s->d, compare_sizes, p);
  s->images = DD_EMPTY;
  return p->factor;
}

double preview_zeroing(struct space *s, const struct dead_rules *rules) {
  return measure(&(struct preview){.space = s, .rules = rules}, apply_rules);
}

double preview_hiding(struct space *s, const bool *is_hidden) {
  return measure(&(struct preview){.space = s, .is_hidden = is_hidden}, hide);
}
