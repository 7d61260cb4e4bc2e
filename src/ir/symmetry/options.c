/* options.c - finds the option or property that keeps the values of a range from being
 * interchangeable. See group.h.
 *
 * As in obstacle.c, the model is put in a list, and a binary search finds the first entry that
 * ends the symmetry. Here an entry is an option with all its copies, those that have copies
 * first, and the symmetry lasts while two steps of a node have the same colour. Nothing here
 * affects a verdict.
 */
#include "ir/symmetry/group.h"

enum entry_kind { ENTRY_OPTION, ENTRY_SHOWN, ENTRY_PROPERTY, ENTRY_FAIRNESS, ENTRY_CLAIM };

struct entry {
  enum entry_kind kind;
  uint32_t index; /* of the process, the property or the claim */
  uint32_t step;  /* the first copy of the option */
};

struct listing {
  struct machine *machine;
  struct network *network;
  bool is_own; /* as in struct preserved */
  struct {
    struct entry *at;
    uint32_t n, capacity;
  } entry;
};

/* The loop of a `select` gives one edge several steps. */
static bool are_copies(const struct actor *a, uint32_t i, uint32_t k) {
  const struct step *x = &a->step.at[i], *y = &a->step.at[k];
  return x->from == y->from &&
         (x->edge == y->edge || network_are_copies(a->edge[x->edge], a->edge[y->edge]));
}

/* The next copy of a step after step k, or TS_NONE. */
static uint32_t next_copy(const struct actor *a, uint32_t step, uint32_t k) {
  const struct node *node = &a->node[a->step.at[step].from];
  while (++k < node->first_step + node->n_steps)
    if (are_copies(a, step, k))
      return k;
  return TS_NONE;
}

static void list_options(struct listing *l, bool with_copies) {
  struct network *n = l->network;
  for (uint32_t i = 0; i < n->n_actors; i++) {
    const struct actor *a = &n->actor[i];
    for (uint32_t k = 0; k < a->step.n; k++) {
      const struct node *node = &a->node[a->step.at[k].from];
      uint32_t first = node->first_step;
      terms_spend(&n->terms, 1 + node->n_steps / 4);
      while (!are_copies(a, first, k))
        first++;
      if (node->is_covered && first == k && (next_copy(a, k, k) != TS_NONE) == with_copies)
        *ARENA_PUSH(n->arena, &l->entry) = (struct entry){ENTRY_OPTION, i, k};
    }
  }
}

static void encode_entry(const struct listing *l, struct encoding *e, struct entry entry) {
  const struct network *n = l->network;
  for (uint32_t k = entry.step; entry.kind == ENTRY_OPTION && k != TS_NONE;
       k = next_copy(&n->actor[entry.index], entry.step, k))
    encoding_add_step(e, entry.index, k);
  if (entry.kind == ENTRY_SHOWN)
    encoding_add_shown(e);
  if (entry.kind == ENTRY_PROPERTY)
    encoding_add_property(e, &n->model->property[entry.index]);
  if (entry.kind == ENTRY_FAIRNESS)
    encoding_add_fairness(e, entry.index);
  if (entry.kind == ENTRY_CLAIM)
    (l->is_own ? encoding_add_own_claim : encoding_add_claim)(e, entry.index);
}

static bool is_symmetric(const struct listing *l, uint32_t count) {
  struct encoding e;
  encoding_open(&e, l->machine, true);
  for (uint32_t i = 0; i < count; i++)
    encode_entry(l, &e, l->entry.at[i]);
  graph_close(&e.graph);
  const struct colouring colour = graph_colour(&e.graph, NULL, NULL, 0);
  return families_are_chosen(&e, &colour);
}

static struct ts_obstacle describe(const struct network *n, struct entry entry) {
  const struct ir_model *m = n->model;
  switch (entry.kind) {
  case ENTRY_OPTION: {
    const struct actor *a = &n->actor[entry.index];
    return (struct ts_obstacle){"a step treats the values of a range differently",
                                ir_position(a->edge[a->step.at[entry.step].edge]->span)};
  }
  case ENTRY_SHOWN:
    return (struct ts_obstacle){"the shown values tell the values of a range apart", {0}};
  case ENTRY_PROPERTY:
    return (struct ts_obstacle){"an invariant tells the values of a range apart",
                                ir_position(m->property[entry.index].span)};
  case ENTRY_FAIRNESS:
    return (struct ts_obstacle){"fairness tells the values of a range apart", {0}};
  default:
    return (struct ts_obstacle){arena_printf(m->arena, "%s tells the values of a range apart",
                                             m->claims.at[entry.index].description),
                                m->claims.at[entry.index].position};
  }
}

struct ts_obstacle group_data_obstacle(struct machine *machine, struct preserved preserved) {
  struct network *n = machine->network;
  struct listing l = {.machine = machine, .network = n, .is_own = preserved.is_own};
  list_options(&l, true);
  if (l.entry.n == 0)
    return (struct ts_obstacle){0};
  list_options(&l, false);
  *ARENA_PUSH(n->arena, &l.entry) = (struct entry){.kind = ENTRY_SHOWN};
  for (uint32_t i = 0; i < n->model->n_properties; i++)
    *ARENA_PUSH(n->arena, &l.entry) = (struct entry){.kind = ENTRY_PROPERTY, .index = i};
  for (uint32_t i = 0; i < n->model->claims.n; i++) {
    if (preserved.has_claim[i] && preserved.is_own)
      *ARENA_PUSH(n->arena, &l.entry) = (struct entry){.kind = ENTRY_FAIRNESS, .index = i};
    if (preserved.has_claim[i])
      *ARENA_PUSH(n->arena, &l.entry) = (struct entry){.kind = ENTRY_CLAIM, .index = i};
  }
  if (is_symmetric(&l, l.entry.n))
    return (struct ts_obstacle){"no variable's values or elements can be swapped or rotated",
                                {0}};
  uint32_t good = 0;
  for (uint32_t bad = l.entry.n; bad - good > 1;) {
    const uint32_t middle = (good + bad) / 2;
    if (is_symmetric(&l, middle))
      good = middle;
    else
      bad = middle;
  }
  return describe(n, l.entry.at[good]);
}
