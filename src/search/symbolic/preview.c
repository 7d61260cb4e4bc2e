/* preview.c - see preview.h. */
#include "search/symbolic/preview.h"

#include "search/symbolic/sets.h"

struct preview {
  struct space *space;
  const bool *is_hidden;
  double factor;
};

static void hide(void *preview) {
  const struct preview *p = preview;
  struct space *s = p->space;
  dd relation = DD_FULL;
  for (uint32_t level = s->d.n_levels; level-- > 0;) {
    struct dd_arc to_zero = {INT32_MIN, INT32_MAX, .sets = true, .child = relation};
    if (p->is_hidden[s->learner.cell[level]])
      relation = dd_node(&s->d, DD_RELATION, level, &to_zero, 1);
  }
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

double preview_hiding(struct space *s, const bool *is_hidden) {
  struct preview p = {.space = s, .is_hidden = is_hidden};
  if (dd_run(&s->d, hide, &p) == DD_FINE)
    dd_run(&s->d, compare_sizes, &p);
  s->images = DD_EMPTY;
  return p.factor;
}
