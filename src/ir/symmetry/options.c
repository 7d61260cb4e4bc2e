/* options.c - finds the option or property that keeps the values of a range from being
 * interchangeable. See group.h.
 *
 * As in obstacle.c, the model is put in a list, and a binary search finds the first item that
 * ends the symmetry. Here an item is an option with all its copies, those that have copies
 * first, and the symmetry lasts while two steps of a node have the same colour. Nothing here
 * affects a verdict.
 */
#include "ir/symmetry/obstacle.h"

struct listing {
  struct machine *machine;
  struct network *network;
  bool is_own; /* as in struct preserved */
  struct items item;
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
        *ARENA_PUSH(n->arena, &l->item) =
            (struct item){.kind = ITEM_CODE, .index = i, .step = k};
    }
  }
}

static void encode_item(const struct listing *l, struct encoding *e, struct item item) {
  const struct network *n = l->network;
  for (uint32_t k = item.step; item.kind == ITEM_CODE && k != TS_NONE;
       k = next_copy(&n->actor[item.index], item.step, k))
    encoding_add_step(e, item.index, k);
  if (item.kind != ITEM_CODE)
    obstacle_encode(e, item, l->is_own);
}

static bool is_symmetric(const struct listing *l, uint32_t count) {
  struct encoding e;
  encoding_open(&e, l->machine, true);
  for (uint32_t i = 0; i < count; i++)
    encode_item(l, &e, l->item.at[i]);
  graph_close(&e.graph);
  const struct colouring colour = graph_colour(&e.graph, NULL, NULL, 0);
  return families_are_chosen(&e, &colour);
}

static struct ts_obstacle describe(const struct network *n, struct item item) {
  if (item.kind != ITEM_CODE)
    return obstacle_blame(n->model, item, "the values of a range");
  const struct actor *a = &n->actor[item.index];
  return (struct ts_obstacle){"a step treats the values of a range differently",
                              ir_position(a->edge[a->step.at[item.step].edge]->span)};
}

struct ts_obstacle group_data_obstacle(struct machine *machine, struct preserved preserved) {
  struct network *n = machine->network;
  struct listing l = {.machine = machine, .network = n, .is_own = preserved.is_own};
  list_options(&l, true);
  if (l.item.n == 0)
    return (struct ts_obstacle){0};
  list_options(&l, false);
  *ARENA_PUSH(n->arena, &l.item) = (struct item){.kind = ITEM_SHOWN};
  obstacle_list_properties(n, preserved, &l.item);
  if (is_symmetric(&l, l.item.n))
    return (struct ts_obstacle){"no variable's values or elements can be swapped or rotated",
                                {0}};
  uint32_t good = 0;
  for (uint32_t bad = l.item.n; bad - good > 1;) {
    const uint32_t middle = (good + bad) / 2;
    if (is_symmetric(&l, middle))
      good = middle;
    else
      bad = middle;
  }
  return describe(n, l.item.at[good]);
}
