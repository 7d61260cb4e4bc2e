/* preview.c - see preview.h. */
#include "search/symbolic/preview.h"

#include "search/symbolic/sets.h"

enum { WORK_PART = 8 }; /* of the space's work so far, after which no further rule is applied */

struct preview {
  struct space *space;
  const struct dead_rules *rules;
  const bool *is_hidden;
  uint32_t n_passes;
  uint64_t until;
  struct preview_gain gain;
};

static const struct dd_arc ZERO = {INT32_MIN, INT32_MAX, .sets = true, .child = DD_FULL};

static dd above(struct diagrams *d, uint32_t level, struct dd_arc arc, dd child) {
  arc.child = child;
  return dd_node(d, DD_RELATION, level, &arc, 1);
}

static bool applies(const struct dead_rule *rule, uint32_t key, int32_t value) {
  return rule->key == key && dead_has_all(rule->table, dead_span_of(value, value));
}

/* Accepts the states whose key is in this range, in which the same rules apply throughout, and
 * sets their cells to 0. */
static dd zeroing_in(const struct preview *p, uint32_t key, struct dd_arc range) {
  const struct dead_rules *rules = p->rules;
  struct diagrams *d = &p->space->d;
  dd relation = DD_FULL;
  for (uint32_t level = d->n_levels; level-- > 0;) {
    const uint32_t cell = p->space->learner.cell[level];
    if (cell == key)
      relation = above(d, level, range, relation);
    for (uint32_t i = rules->first[cell]; i < rules->first[cell + 1]; i++)
      if (applies(&rules->rule[i], key, range.low))
        relation = above(d, level, ZERO, relation);
  }
  return relation;
}

/* True if the same rules apply under this value of the key as under the one before. */
static bool is_like_previous(const struct dead_rules *rules, uint32_t key, int32_t value) {
  for (uint32_t i = rules->first_keyed[key]; i < rules->first_keyed[key + 1]; i++) {
    const struct dead_rule *rule = &rules->rule[rules->keyed[i]];
    if (applies(rule, key, value) != applies(rule, key, value - 1))
      return false;
  }
  return true;
}

/* Applies all rules that have this key. */
static dd relation_of(const struct preview *p, uint32_t key) {
  dd all = DD_EMPTY;
  int32_t low = INT32_MIN;
  for (int32_t value = 0; value <= DEAD_VALUES; value++) {
    if (is_like_previous(p->rules, key, value))
      continue;
    all = relation_union(&p->space->d, all,
                         zeroing_in(p, key, (struct dd_arc){.low = low, .high = value - 1}));
    low = value;
  }
  return relation_union(&p->space->d, all,
                        zeroing_in(p, key, (struct dd_arc){.low = low, .high = INT32_MAX}));
}

/* Each pass over the diagram applies the rules of one key, beginning with those that have none.
 */
static void apply_rules(void *preview) {
  struct preview *p = preview;
  struct space *s = p->space;
  const uint32_t *first_keyed = p->rules->first_keyed;
  for (; p->n_passes <= s->d.n_levels && s->d.work < p->until; p->n_passes++) {
    const uint32_t key = p->n_passes == 0 ? TS_NONE : s->learner.cell[p->n_passes - 1];
    if (key != TS_NONE && first_keyed[key] == first_keyed[key + 1])
      continue;
    const dd relation =
        key == TS_NONE ? zeroing_in(p, key, (struct dd_arc){0}) : relation_of(p, key);
    s->images = set_image(&s->d, s->images, relation);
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
    p->gain = (struct preview_gain){.factor = (s->count.nodes + 1.0) / (count.nodes + 1.0),
                                    .merged = s->count.log2 - count.log2};
  count_free(s->d.budget, &count);
}

static struct preview_gain measure(struct preview *p, void (*map)(void *preview)) {
  struct space *s = p->space;
  p->until = s->d.work + s->d.work / WORK_PART;
  s->images = s->reached;
  if (dd_run(&s->d, map, p) == DD_FINE)
    dd_run(&s->d, compare_sizes, p);
  s->images = DD_EMPTY;
  return p->gain;
}

struct preview_gain preview_zeroing(struct space *s, const struct dead_rules *rules) {
  return measure(&(struct preview){.space = s, .rules = rules}, apply_rules);
}

double preview_hiding(struct space *s, const bool *is_hidden) {
  return measure(&(struct preview){.space = s, .is_hidden = is_hidden}, hide).factor;
}
