/* workflow.c - reduction rules that preserve soundness. See workflow.h, and
 * src/search/PROOFS.md for the argument.
 *
 * Fusion removes a place that starts and ends empty, if it is the only input of all its
 * consumers. Each pair of a producer and a consumer becomes one transition. A transition that
 * only tests for a token in a place that starts empty is removed, and so is one of two places
 * or transitions with the same arcs.
 *
 * The rules reduce a net that is composed of sequences, choices, parallel branches and loops to
 * one transition. A transition of the net under reduction is called a step here. The first
 * steps are the original transitions, and a fusion appends new ones.
 */
#include "net/decide/workflow.h"

#include <string.h>

enum {
  MAX_PAIRS = 64, /* bounds a fusion, unless its pairs are fewer than the steps they replace */
  MAX_LENGTH = 1 << 20, /* original transitions in a step; also bounds its weights */
  MAX_WORK = 1 << 27
};

struct list {
  uint32_t *at;
  uint32_t n, capacity;
};

struct row {
  struct net_arc *at; /* sorted by place */
  uint32_t n;
};

struct step {
  struct row in, out;
  uint32_t first, second; /* the steps that it fuses; TS_NONE in an original transition */
  uint32_t length;
  struct list implies; /* removed steps that can fire if this one can */
  bool is_removed;
};

struct workflow_place {
  struct list producers, consumers; /* may include removed steps */
  bool is_final, is_removed;
};

struct workflow {
  const struct net *original;
  struct net *reduced;
  struct arena *arena;
  struct {
    struct step *at;
    uint32_t n, capacity;
  } step;
  struct workflow_place *place;
  struct list kept; /* the step of each transition of the reduced net */
  uint32_t *stack;
  uint64_t work;
};

static void push(struct workflow *w, struct list *list, uint32_t value) {
  *ARENA_PUSH(w->arena, list) = value;
}

static void add_step(struct workflow *w, struct step step) {
  for (uint32_t k = 0; k < step.in.n; k++)
    push(w, &w->place[step.in.at[k].place].consumers, w->step.n);
  for (uint32_t k = 0; k < step.out.n; k++)
    push(w, &w->place[step.out.at[k].place].producers, w->step.n);
  w->work += 16 * (uint64_t)(step.in.n + step.out.n);
  *ARENA_PUSH(w->arena, &w->step) = step;
}

static void drop_removed(struct workflow *w, struct list *list) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < list->n; i++)
    if (!w->step.at[list->at[i]].is_removed)
      list->at[n++] = list->at[i];
  w->work += list->n;
  list->n = n;
}

static uint32_t weight_in(struct row row, uint32_t place) {
  for (uint32_t k = 0; k < row.n; k++)
    if (row.at[k].place == place)
      return row.at[k].weight;
  return 0;
}

static bool is_single(struct row row, uint32_t place) {
  return row.n == 1 && row.at[0].place == place && row.at[0].weight == 1;
}

static bool are_equal(struct row a, struct row b) {
  return a.n == b.n && (a.n == 0 || memcmp(a.at, b.at, a.n * sizeof *a.at) == 0);
}

/* The sum of two rows, without the arcs of one place. */
static struct row merge(struct workflow *w, struct row a, struct row b, uint32_t without) {
  struct row sum = {ARENA_ARRAY(w->arena, (size_t)a.n + b.n, struct net_arc), 0};
  for (uint32_t i = 0, k = 0; i < a.n || k < b.n;) {
    struct net_arc arc =
        k == b.n || (i < a.n && a.at[i].place <= b.at[k].place) ? a.at[i++] : b.at[k++];
    if (k < b.n && b.at[k].place == arc.place)
      arc.weight += b.at[k++].weight;
    if (arc.place != without)
      sum.at[sum.n++] = arc;
  }
  return sum;
}

/* ---- the rules ---- */

static bool remove_self_loops(struct workflow *w, uint32_t p) {
  struct workflow_place *place = &w->place[p];
  bool any = false;
  for (uint32_t i = 0; i < place->consumers.n && w->original->place[p].initial == 0; i++) {
    struct step *loop = &w->step.at[place->consumers.at[i]];
    if (!is_single(loop->in, p) || !is_single(loop->out, p))
      continue;
    loop->is_removed = true;
    any = true;
    for (uint32_t k = 0; k < place->producers.n; k++, w->work++)
      if (!w->step.at[place->producers.at[k]].is_removed)
        push(w, &w->step.at[place->producers.at[k]].implies, place->consumers.at[i]);
  }
  return any;
}

static bool is_small(const struct step *step) {
  for (uint32_t k = 0; k < step->out.n; k++)
    if (step->out.at[k].weight > MAX_LENGTH)
      return false;
  return step->length <= MAX_LENGTH;
}

static bool may_fuse(struct workflow *w, uint32_t p) {
  const struct workflow_place *place = &w->place[p];
  const uint64_t producers = place->producers.n, consumers = place->consumers.n;
  if (place->is_final || w->original->place[p].initial > 0 || producers == 0 ||
      consumers == 0 ||
      (producers * consumers > producers + consumers && producers * consumers > MAX_PAIRS))
    return false;
  for (uint32_t i = 0; i < consumers; i++) {
    const struct step *step = &w->step.at[place->consumers.at[i]];
    if (!is_single(step->in, p) || step->out.n == 0 || weight_in(step->out, p) > 0 ||
        !is_small(step))
      return false;
  }
  for (uint32_t i = 0; i < producers; i++) {
    const struct step *step = &w->step.at[place->producers.at[i]];
    w->work += step->out.n;
    if (weight_in(step->out, p) != 1 || !is_small(step))
      return false;
  }
  return true;
}

/* Adds the step, unless one with the same arcs exists, which then stands for it too. */
static void add_unless_duplicate(struct workflow *w, struct step step) {
  const struct list *others = &w->place[step.out.at[0].place].producers;
  for (uint32_t i = 0; i < others->n && !step.is_removed; i++, w->work++) {
    struct step *other = &w->step.at[others->at[i]];
    step.is_removed =
        !other->is_removed && are_equal(other->in, step.in) && are_equal(other->out, step.out);
    if (step.is_removed)
      push(w, &other->implies, w->step.n);
  }
  add_step(w, step);
}

static void fuse(struct workflow *w, uint32_t p) {
  const struct list producers = w->place[p].producers, consumers = w->place[p].consumers;
  w->place[p].is_removed = true;
  for (uint32_t i = 0; i < producers.n; i++)
    for (uint32_t k = 0; k < consumers.n; k++) {
      struct step *first = &w->step.at[producers.at[i]], *second = &w->step.at[consumers.at[k]];
      first->is_removed = true;
      second->is_removed = true;
      add_unless_duplicate(w, (struct step){.in = first->in,
                                            .out = merge(w, first->out, second->out, p),
                                            .first = producers.at[i],
                                            .second = consumers.at[k],
                                            .length = first->length + second->length});
    }
}

/* True if the places always hold equally many tokens. */
static bool are_twins(struct workflow *w, uint32_t p, uint32_t q) {
  const struct list *const list[] = {&w->place[p].producers, &w->place[p].consumers,
                                     &w->place[q].producers, &w->place[q].consumers};
  if (q == p || w->original->place[p].initial != w->original->place[q].initial)
    return false;
  for (uint32_t l = 0; l < 4; l++)
    for (uint32_t i = 0; i < list[l]->n; i++) {
      const struct step *step = &w->step.at[list[l]->at[i]];
      w->work += step->in.n + step->out.n;
      if (!step->is_removed && (weight_in(step->in, p) != weight_in(step->in, q) ||
                                weight_in(step->out, p) != weight_in(step->out, q)))
        return false;
    }
  return true;
}

/* Removes the place if another input of its first consumer is its twin. Neither may belong to
 * the final marking. */
static bool remove_twin(struct workflow *w, uint32_t p) {
  struct workflow_place *place = &w->place[p];
  if (place->is_final || place->consumers.n == 0)
    return false;
  const struct row in = w->step.at[place->consumers.at[0]].in;
  for (uint32_t k = 0; k < in.n && !place->is_removed && w->work < MAX_WORK; k++)
    place->is_removed = !w->place[in.at[k].place].is_final && are_twins(w, p, in.at[k].place);
  for (uint32_t side = 0; side < 2 && place->is_removed; side++) {
    const struct list *list = side == 0 ? &place->consumers : &place->producers;
    for (uint32_t i = 0; i < list->n; i++) {
      struct row *row = side == 0 ? &w->step.at[list->at[i]].in : &w->step.at[list->at[i]].out;
      *row = merge(w, *row, (struct row){0}, p);
    }
  }
  return place->is_removed;
}

static bool apply_rules(struct workflow *w, uint32_t p) {
  drop_removed(w, &w->place[p].producers);
  drop_removed(w, &w->place[p].consumers);
  if (remove_self_loops(w, p))
    return true;
  if (!may_fuse(w, p))
    return remove_twin(w, p);
  fuse(w, p);
  return true;
}

/* ---- the reduced net ---- */

static struct net_arcs arcs_of(struct workflow *w, bool is_input) {
  struct net_arcs arcs = {.start = ARENA_ARRAY(w->arena, w->kept.n + (size_t)1, uint32_t)};
  for (uint32_t t = 0; t < w->kept.n; t++) {
    const struct step *step = &w->step.at[w->kept.at[t]];
    arcs.start[t + 1] = arcs.start[t] + (is_input ? step->in : step->out).n;
  }
  arcs.at = ARENA_ARRAY(w->arena, arcs.start[w->kept.n], struct net_arc);
  for (uint32_t t = 0; t < w->kept.n; t++) {
    const struct step *step = &w->step.at[w->kept.at[t]];
    for (uint32_t k = arcs.start[t]; k < arcs.start[t + 1]; k++)
      arcs.at[k] = (is_input ? step->in : step->out).at[k - arcs.start[t]];
  }
  return arcs;
}

static void make_net(struct workflow *w) {
  struct net *net = net_copy(w->original, w->arena);
  w->reduced = net;
  for (uint32_t i = 0; i < w->step.n; i++)
    if (!w->step.at[i].is_removed)
      push(w, &w->kept, i);
  const uint32_t n = w->kept.n;
  net->n_transitions = n;
  net->n_transition_groups = n;
  bool *keeps_place = ARENA_ARRAY(w->arena, net->n_places, bool);
  bool *keeps_transition = ARENA_ARRAY(w->arena, n, bool);
  net->transition = ARENA_ARRAY(w->arena, n, struct net_transition);
  net->transition_group = ARENA_ARRAY(w->arena, n, struct net_group);
  for (uint32_t t = 0; t < n; t++) {
    net->transition[t] = (struct net_transition){.name = "", .group = t};
    net->transition_group[t] = (struct net_group){.id = "", .name = ""};
    keeps_transition[t] = true;
  }
  for (uint32_t p = 0; p < net->n_places; p++) {
    keeps_place[p] = !w->place[p].is_removed;
    if (!keeps_place[p])
      net->place[p].initial = 0; /* or net_keep() would count them as constant */
  }
  net->in = arcs_of(w, true);
  net->out = arcs_of(w, false);
  net->inhibitor.start = ARENA_ARRAY(w->arena, n + (size_t)1, uint32_t);
  net->reset.start = ARENA_ARRAY(w->arena, n + (size_t)1, uint32_t);
  net_keep(net, keeps_place, keeps_transition, ARENA_ARRAY(w->arena, net->n_places, uint32_t));
}

static bool is_ordinary(const struct net *net) {
  for (uint32_t p = 0; p < net->n_places; p++)
    if (net->place[p].capacity > 0)
      return false;
  return net->n_finals == 1 && !net->has_priorities &&
         net_count_arcs(net, &net->inhibitor) + net_count_arcs(net, &net->reset) == 0;
}

static struct row row_of(const struct net_arcs *arcs, uint32_t t) {
  const uint32_t n = arcs->start[t + 1] - arcs->start[t];
  return (struct row){n == 0 ? NULL : &arcs->at[arcs->start[t]], n};
}

struct workflow *workflow_reduce(const struct net *net, struct arena *arena) {
  if (!is_ordinary(net))
    return NULL;
  struct workflow *w = ARENA_NEW(arena, struct workflow);
  *w = (struct workflow){.original = net,
                         .arena = arena,
                         .place = ARENA_ARRAY(arena, net->n_places, struct workflow_place)};
  for (uint32_t i = 0; i < net->final->n; i++) {
    const struct net_group *group = &net->place_group[net->final->at[i].place];
    for (uint32_t k = 0; k < group->n; k++)
      w->place[group->first + k].is_final = true;
  }
  for (uint32_t t = 0; t < net->n_transitions; t++)
    add_step(w, (struct step){.in = row_of(&net->in, t),
                              .out = row_of(&net->out, t),
                              .first = TS_NONE,
                              .second = TS_NONE,
                              .length = 1,
                              .is_removed = false});
  uint64_t applied = 0;
  for (uint64_t before = UINT64_MAX; before != applied;) {
    before = applied;
    for (uint32_t p = 0; p < net->n_places && w->work++ < MAX_WORK; p++)
      if (!w->place[p].is_removed && apply_rules(w, p))
        applied++;
  }
  if (applied == 0)
    return NULL;
  make_net(w);
  w->stack = ARENA_ARRAY(arena, w->step.n + (size_t)1, uint32_t);
  return w;
}

const struct net *workflow_net(const struct workflow *w) {
  return w->reduced;
}

uint32_t workflow_expand(const struct workflow *w, uint32_t transition, uint32_t *run) {
  uint32_t n = 0, depth = 0;
  if (run == NULL)
    return w->step.at[w->kept.at[transition]].length;
  for (w->stack[depth++] = w->kept.at[transition]; depth > 0;) {
    const uint32_t i = w->stack[--depth];
    if (w->step.at[i].first == TS_NONE) {
      run[n++] = i;
    } else {
      w->stack[depth++] = w->step.at[i].second;
      w->stack[depth++] = w->step.at[i].first;
    }
  }
  return n;
}

static void reach(const struct workflow *w, bool *can_fire, uint32_t step, uint32_t *n) {
  if (step != TS_NONE && !can_fire[step]) {
    can_fire[step] = true;
    w->stack[(*n)++] = step;
  }
}

void workflow_live_groups(const struct workflow *w, const bool *is_enabled, bool *is_live) {
  bool *can_fire = ARENA_ARRAY(w->arena, w->step.n, bool);
  uint32_t n = 0;
  for (uint32_t t = 0; t < w->kept.n; t++)
    reach(w, can_fire, is_enabled[t] ? w->kept.at[t] : TS_NONE, &n);
  for (uint32_t i = 0; i < n; i++) {
    const struct step *step = &w->step.at[w->stack[i]];
    reach(w, can_fire, step->first, &n);
    reach(w, can_fire, step->second, &n);
    for (uint32_t k = 0; k < step->implies.n; k++)
      reach(w, can_fire, step->implies.at[k], &n);
  }
  for (uint32_t t = 0; t < w->original->n_transitions; t++)
    is_live[w->original->transition[t].group] |= can_fire[t];
}
