/* slice.c - the cone of influence of a term. See slice.h.
 *
 * The slice has the places that the term reads, the transitions that change a place of the
 * slice, and the places that decide whether those are enabled. Its runs are runs of the net,
 * and each run of the net becomes one of the slice if the other transitions are deleted. So
 * both reach the same values of the term. With priorities, any transition may disable any
 * other, and the slice is the whole net.
 */
#include "net/decide/slice.h"

#include "base/adjacency.h"

#include <string.h>

static void add_changer(struct net_arcs *rows, uint32_t place, uint32_t t) {
  if (rows->at == NULL)
    adjacency_count(rows->start, place);
  else
    rows->at[adjacency_place(rows->start, place)] = (struct net_arc){t, 0};
}

/* Counts the entries if the rows have no array yet, and otherwise fills it. */
static void add_changers(struct net_arcs *rows, const struct net *net) {
  for (uint32_t t = 0; t < net->n_transitions; t++) {
    for (uint32_t k = net->in.start[t]; k < net->in.start[t + 1]; k++)
      if (net->in.at[k].weight > net_weight(&net->out, t, net->in.at[k].place))
        add_changer(rows, net->in.at[k].place, t);
    for (uint32_t k = net->out.start[t]; k < net->out.start[t + 1]; k++)
      if (net->out.at[k].weight > net_weight(&net->in, t, net->out.at[k].place))
        add_changer(rows, net->out.at[k].place, t);
    for (uint32_t k = net->reset.start[t]; k < net->reset.start[t + 1]; k++)
      add_changer(rows, net->reset.at[k].place, t);
  }
}

void slice_open(struct slice *s, const struct net *net, struct arena *arena) {
  *s = (struct slice){.net = net,
                      .changers.start = ARENA_ARRAY(arena, net->n_places + (size_t)2, uint32_t),
                      .place = ARENA_ARRAY(arena, net->n_places, bool),
                      .rank = ARENA_ARRAY(arena, net->n_transitions, uint32_t),
                      .queue = ARENA_ARRAY(arena, net->n_transitions, uint32_t)};
  add_changers(&s->changers, net);
  const size_t n = adjacency_sum(s->changers.start, net->n_places);
  s->changers.at = ARENA_ARRAY(arena, n + 1, struct net_arc);
  add_changers(&s->changers, net);
}

static void add_transition(struct slice *s, uint32_t t, uint32_t rank) {
  if (s->rank[t] == TS_NONE) {
    s->rank[t] = rank;
    s->queue[s->n_transitions++] = t;
  }
}

static void add_place(struct slice *s, uint32_t place, uint32_t rank) {
  s->place[place] = true;
  for (uint32_t k = s->changers.start[place]; k < s->changers.start[place + 1]; k++)
    add_transition(s, s->changers.at[k].place, rank);
}

static void add_guards(struct slice *s, const struct net_arcs *arcs, uint32_t t) {
  for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++)
    if (!s->place[arcs->at[k].place])
      add_place(s, arcs->at[k].place, s->rank[t] + 1);
}

/* The transitions whose enabledness the term tests must exist in the slice, even if they change
 * nothing there. */
static void add_tested(struct slice *s, const struct net_term *term) {
  for (; term != NULL; term = term->a) {
    for (uint32_t i = 0; term->kind == NET_FIREABLE && i < term->n; i++)
      add_transition(s, term->item[i], 0);
    add_tested(s, term->b);
  }
}

void slice_find(struct slice *s, const struct net_term *term) {
  const struct net *net = s->net;
  memset(s->place, 0, net->n_places * sizeof *s->place);
  memset(s->rank, 0xFF, net->n_transitions * sizeof *s->rank);
  s->n_read = 0;
  s->n_transitions = 0;
  net_term_reads(net, term, s->place);
  for (uint32_t p = 0; p < net->n_places; p++)
    if (s->place[p]) {
      s->n_read++;
      add_place(s, p, 0);
    }
  add_tested(s, term);
  for (uint32_t i = 0; i < s->n_transitions; i++) {
    add_guards(s, &net->in, s->queue[i]);
    add_guards(s, &net->inhibitor, s->queue[i]);
  }
  if (!net->has_priorities && !net_term_is_global(term))
    return;
  memset(s->place, true, net->n_places * sizeof *s->place);
  for (uint32_t t = 0, rank = s->n_transitions; t < net->n_transitions; t++)
    add_transition(s, t, rank);
}

bool slice_is_deadlock(const struct net_query *query) {
  return query->kind == NET_POSSIBLE && query->term->kind == NET_DEAD;
}

bool slice_is_useful(struct slice *s, const struct net_model *model,
                     const struct net_query *query) {
  slice_find(s, query->term);
  return s->n_transitions < s->net->n_transitions ||
         (model->shape->control != NULL &&
          (s->n_read < s->net->n_places || slice_is_deadlock(query)));
}

/* ---- the model ---- */

/* A copy of the term with the new numbers of its places and transitions. */
static const struct net_term *renumber(struct arena *arena, const struct net_term *term,
                                       const uint32_t *place, const uint32_t *transition) {
  if (term == NULL)
    return NULL;
  struct net_term *copy = ARENA_NEW(arena, struct net_term);
  uint32_t *item = ARENA_ARRAY(arena, term->n, uint32_t);
  for (uint32_t i = 0; i < term->n; i++)
    item[i] = (term->kind == NET_TOKENS ? place : transition)[term->item[i]];
  *copy = (struct net_term){term->kind,
                            term->value,
                            term->n,
                            item,
                            renumber(arena, term->a, place, transition),
                            renumber(arena, term->b, place, transition)};
  return copy;
}

static const struct net_term *invariant_of(struct arena *arena, enum net_query_kind kind,
                                           const struct net_term *term) {
  static const struct net_term largest = {.kind = NET_CONST, .value = INT64_MAX};
  return kind == NET_ALWAYS  ? term
         : kind == NET_BOUND ? net_term_make(arena, NET_LE, term, &largest)
                             : net_term_make(arena, NET_NOT, term, NULL);
}

const struct net_term *slice_term(const struct net_query *query,
                                  const struct net_model *slice) {
  return query->kind == NET_ALWAYS ? slice->property->holds : slice->property->holds->a;
}

/* The contest counts a dead marking as a deadlock even if it is final. */
struct net_model *slice_model(const struct net_model *whole, const struct net_query *query,
                              uint32_t bits, const char **why) {
  const struct net *net = whole->net;
  struct arena *arena = net->arena, *scratch = arena_open_nested(arena);
  struct slice s;
  slice_open(&s, net, scratch);
  slice_find(&s, query->term);
  bool *is_kept = ARENA_ARRAY(scratch, net->n_transitions, bool);
  uint32_t *place = ARENA_ARRAY(scratch, net->n_places, uint32_t);
  uint32_t *transition = ARENA_ARRAY(scratch, net->n_transitions, uint32_t);
  uint32_t *original = ARENA_ARRAY(arena, s.n_transitions, uint32_t);
  for (uint32_t t = 0, n = 0; t < net->n_transitions; t++) {
    is_kept[t] = s.rank[t] != TS_NONE;
    transition[t] = n;
    if (is_kept[t])
      original[n++] = t;
  }
  struct net *part = net_copy(net, arena);
  net_keep(part, s.place, is_kept, place);
  part->n_finals = 0;
  part->original = original;
  struct net_property *property = ARENA_NEW(arena, struct net_property);
  *property = (struct net_property){
      query->id,
      invariant_of(arena, query->kind, renumber(arena, query->term, place, transition))};
  arena_close(scratch);
  const struct net_options options = {.counter_bits = bits > 0 ? bits : whole->counter_bits,
                                      .n_properties = !slice_is_deadlock(query),
                                      .property = property};
  return net_open(part, &options, why);
}
