/* trim.c - removes a Petri net's transitions that can never fire and places that never change,
 * before the search.
 *
 * A place may be marked if it is marked initially or is an output of a live transition. A
 * transition is live, meaning that it may fire, if all its input places may be marked. A
 * worklist finds this fixed point in linear time. A place that no live transition changes is
 * constant, so each of its arcs is either always satisfied or disables its transition for good.
 * Each of these two analyses can improve the other, so they alternate; the result is sound
 * after any round. Inhibitor arcs are assumed to let a transition fire unless their place is
 * constant.
 */
#include "net/net.h"

#include <assert.h>
#include <string.h>

/* Maximum number of rounds. Each takes linear time, and few nets need three. */
#define TRIM_ROUNDS 20

struct trim {
  struct net *net;
  bool *live, *marked; /* [transition], [place]: may fire, may hold tokens */
  bool *changes;       /* [place] */
  /* lists of input arcs by place; [transition]: inputs not yet marked */
  uint32_t *first, *next, *n_missing;
  uint32_t *queue;
};

/* ---- what may fire ---- */

/* Links the input arcs of each place into a list: first[place], then next[arc], until
 * TS_NONE. */
static void index_inputs(struct trim *t) {
  const struct net *net = t->net;
  memset(t->first, 0xFF, net->n_places * sizeof *t->first);
  for (uint32_t i = 0; i < net->n_transitions; i++)
    for (uint32_t k = net->in.start[i]; k < net->in.start[i + 1]; k++) {
      t->next[k] = t->first[net->in.at[k].place];
      t->first[net->in.at[k].place] = k;
    }
}

/* Notes that a place may hold tokens, and queues it the first time. *n is the queue's
 * length. */
static void mark(struct trim *t, uint32_t place, uint32_t *n) {
  if (!t->marked[place])
    t->queue[(*n)++] = place;
  t->marked[place] = true;
}

static void fire(struct trim *t, uint32_t transition, uint32_t *n) {
  const struct net *net = t->net;
  t->live[transition] = true;
  for (uint32_t k = net->out.start[transition]; k < net->out.start[transition + 1]; k++)
    mark(t, net->out.at[k].place, n);
}

/* Computes `live` and `marked` without the disabled transitions. `owner` has the transition of
 * each input arc. */
static void find_live(struct trim *t, const bool *disabled, const uint32_t *owner) {
  const struct net *net = t->net;
  uint32_t n = 0;
  memset(t->live, 0, net->n_transitions * sizeof *t->live);
  memset(t->marked, 0, net->n_places * sizeof *t->marked);
  for (uint32_t i = 0; i < net->n_places; i++)
    if (net->place[i].initial > 0)
      mark(t, i, &n);
  for (uint32_t i = 0; i < net->n_transitions; i++) {
    t->n_missing[i] = net->in.start[i + 1] - net->in.start[i];
    if (t->n_missing[i] == 0 && !disabled[i])
      fire(t, i, &n);
  }
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = t->first[t->queue[i]]; k != TS_NONE; k = t->next[k])
      if (--t->n_missing[owner[k]] == 0 && !disabled[owner[k]])
        fire(t, owner[k], &n);
}

/* ---- what changes ---- */

/* Marks the places that a transition changes, by merging its sorted rows of arcs. */
static void note_changes(struct trim *t, uint32_t transition) {
  const struct net *net = t->net;
  uint32_t a = net->in.start[transition], a_end = net->in.start[transition + 1];
  uint32_t b = net->out.start[transition], b_end = net->out.start[transition + 1];
  while (a < a_end || b < b_end) {
    uint32_t in = a < a_end ? net->in.at[a].place : TS_NONE;
    uint32_t out = b < b_end ? net->out.at[b].place : TS_NONE;
    uint32_t place = MIN_OF(in, out);
    uint32_t takes = in == place ? net->in.at[a++].weight : 0;
    uint32_t puts = out == place ? net->out.at[b++].weight : 0;
    if (takes != puts)
      t->changes[place] = true;
  }
  for (uint32_t k = net->reset.start[transition]; k < net->reset.start[transition + 1]; k++)
    t->changes[net->reset.at[k].place] = true;
}

/* Disables the live transitions that need more tokens in a constant place than it has, or
 * fewer. True if there were any. */
static bool disable_blocked(struct trim *t, bool *disabled) {
  const struct net *net = t->net;
  bool any = false;
  memset(t->changes, 0, net->n_places * sizeof *t->changes);
  for (uint32_t i = 0; i < net->n_transitions; i++)
    if (t->live[i])
      note_changes(t, i);
  for (uint32_t i = 0; i < net->n_transitions; i++)
    for (uint32_t k = net->in.start[i]; t->live[i] && k < net->in.start[i + 1]; k++) {
      const struct net_arc *arc = &net->in.at[k];
      if (!t->changes[arc->place] && net->place[arc->place].initial < arc->weight) {
        disabled[i] = true;
        any = true;
      }
    }
  for (uint32_t i = 0; i < net->n_transitions; i++)
    for (uint32_t k = net->inhibitor.start[i]; t->live[i] && k < net->inhibitor.start[i + 1];
         k++) {
      const struct net_arc *arc = &net->inhibitor.at[k];
      if ((t->changes[arc->place] ? 0 : net->place[arc->place].initial) >= arc->weight) {
        any = true;
        disabled[i] = true;
      }
    }
  return any;
}

/* ---- compacting the net ---- */

/* Drops the constant places, and adds their tokens to their group. net->dropped lists them,
 * because expressions may still name them. number[place] becomes the new index, or TS_NONE. */
static void keep_places(struct net *net, const bool *is_kept, uint32_t *number) {
  uint32_t n = 0;
  net->dropped = ARENA_ARRAY(net->arena, net->n_places, struct net_dropped);
  for (uint32_t i = 0; i < net->n_places; i++) {
    struct net_place place = net->place[i];
    struct net_group *group = &net->place_group[place.group];
    number[i] = TS_NONE;
    if (is_kept[i]) {
      if (group->n++ == 0)
        group->first = n;
      number[i] = n;
      net->place[n++] = place;
      continue;
    }
    net->dropped[net->n_dropped++] = (struct net_dropped){place.name, place.initial};
    group->constant += place.initial;
    group->max_constant = MAX_OF(group->max_constant, place.initial);
  }
  net->n_places = n;
}

/* Keeps the arcs between live transitions and kept places, which get their new numbers. */
static void keep_arcs(const struct net *net, const bool *live, struct net_arcs *arcs,
                      const uint32_t *number) {
  uint32_t n = 0, kept = 0;
  for (uint32_t i = 0; i < net->n_transitions; i++) {
    uint32_t from = arcs->start[i], to = arcs->start[i + 1];
    if (!live[i])
      continue;
    arcs->start[kept++] = n; /* overwrites only entries already read: kept <= i */
    for (uint32_t k = from; k < to; k++)
      if (number[arcs->at[k].place] != TS_NONE)
        arcs->at[n++] = (struct net_arc){number[arcs->at[k].place], arcs->at[k].weight};
  }
  arcs->start[kept] = n;
}

/* Keeps the live transitions, and records the range that each declared transition has among
 * them. */
static void keep_transitions(struct net *net, const bool *live) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < net->n_transitions; i++) {
    if (!live[i])
      continue;
    struct net_group *group = &net->transition_group[net->transition[i].group];
    if (group->n++ == 0)
      group->first = n;
    net->transition[n++] = net->transition[i];
    net->has_priorities |= net->transition[i].priority != net->transition[0].priority;
  }
  net->n_transitions = n;
}

void net_keep(struct net *net, const bool *place, const bool *transition, uint32_t *number) {
  keep_places(net, place, number);
  keep_arcs(net, transition, &net->in, number);
  keep_arcs(net, transition, &net->out, number);
  keep_arcs(net, transition, &net->inhibitor, number);
  keep_arcs(net, transition, &net->reset, number);
  keep_transitions(net, transition);
}

static void *copy_array(struct arena *arena, const void *from, size_t n, size_t size) {
  void *to = arena_array(arena, n, size);
  return n == 0 ? to : memcpy(to, from, n * size);
}

/* The groups are empty, as they are before a net is trimmed. */
static struct net_group *copy_groups(struct arena *arena, const struct net_group *from,
                                     uint32_t n) {
  struct net_group *group = copy_array(arena, from, n, sizeof *from);
  for (uint32_t i = 0; i < n; i++) {
    group[i].first = 0;
    group[i].n = 0;
  }
  return group;
}

struct net *net_copy(const struct net *from, struct arena *arena) {
  struct net *net = copy_array(arena, from, 1, sizeof *from);
  struct net_arcs *const arcs[] = {&net->in, &net->out, &net->inhibitor, &net->reset};
  net->arena = arena;
  net->n_dropped = 0;
  net->place = copy_array(arena, from->place, from->n_places, sizeof *from->place);
  net->transition =
      copy_array(arena, from->transition, from->n_transitions, sizeof *from->transition);
  net->place_group = copy_groups(arena, from->place_group, from->n_place_groups);
  net->transition_group = copy_groups(arena, from->transition_group, from->n_transition_groups);
  for (size_t i = 0; i < COUNT_OF(arcs); i++) {
    arcs[i]->at =
        copy_array(arena, arcs[i]->at, net_count_arcs(net, arcs[i]), sizeof *arcs[i]->at);
    arcs[i]->start = copy_array(arena, arcs[i]->start, net->n_transitions + (size_t)1,
                                sizeof *arcs[i]->start);
  }
  return net;
}

#ifndef NDEBUG
/* True if each row has places of the net, ascending, as struct net_arcs promises. */
static bool are_rows_sorted(const struct net *net, const struct net_arcs *arcs) {
  for (uint32_t t = 0; t < net->n_transitions; t++)
    for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++)
      if (arcs->at[k].place >= net->n_places ||
          (k > arcs->start[t] && arcs->at[k - 1].place >= arcs->at[k].place))
        return false;
  return true;
}

static bool has_proper_arcs(const struct net *net) {
  return are_rows_sorted(net, &net->in) && are_rows_sorted(net, &net->out) &&
         are_rows_sorted(net, &net->inhibitor) && are_rows_sorted(net, &net->reset);
}
#endif

void net_trim(struct net *net) {
  assert(has_proper_arcs(net)); /* checks the unfolding */
  struct arena *arena = net->arena;
  uint32_t arcs = net->in.start[net->n_transitions];
  struct trim t = {.net = net};
  t.live = ARENA_ARRAY(arena, net->n_transitions, bool);
  t.marked = ARENA_ARRAY(arena, net->n_places, bool);
  t.changes = ARENA_ARRAY(arena, net->n_places, bool);
  t.first = ARENA_ARRAY(arena, net->n_places, uint32_t);
  t.queue = ARENA_ARRAY(arena, net->n_places, uint32_t);
  t.n_missing = ARENA_ARRAY(arena, net->n_transitions, uint32_t);
  t.next = ARENA_ARRAY(arena, arcs, uint32_t);
  bool *disabled = ARENA_ARRAY(arena, net->n_transitions, bool);
  uint32_t *owner = ARENA_ARRAY(arena, arcs, uint32_t);
  for (uint32_t i = 0; i < net->n_transitions; i++)
    for (uint32_t k = net->in.start[i]; k < net->in.start[i + 1]; k++)
      owner[k] = i;
  index_inputs(&t);
  find_live(&t, disabled, owner);
  for (uint32_t round = 0; disable_blocked(&t, disabled) && round < TRIM_ROUNDS; round++)
    find_live(&t, disabled, owner);
  for (uint32_t i = 0; i < net->n_transitions; i++)
    t.live[i] = t.live[i] && !disabled[i];
  net_keep(net, t.changes, t.live, ARENA_ARRAY(arena, net->n_places, uint32_t));
  assert(has_proper_arcs(net));
}
