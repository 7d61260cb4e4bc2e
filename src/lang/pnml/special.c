/* special.c - read, inhibitor and reset arcs, and capacities. See special.h.
 *
 * A read arc becomes an input and an output arc. A capacity becomes an inhibitor arc to each
 * transition that adds tokens.
 *
 * All arcs of a transition test the marking before it fires. A capacity limits the marking
 * after it, as in PIPE, so a transition may take a token from a full place and put it back.
 */
#include "lang/pnml/special.h"

#include "base/system/sort.h"

struct link { /* all arcs between a transition and a place */
  uint32_t place, takes, puts, reads;
  uint32_t inhibitor; /* the inhibitor's weight; UINT32_MAX: none */
  bool resets;
};

/* A table of arcs under construction. Transition t has those from start[t] to before start[t +
 * 1]. */
struct rows {
  uint32_t *start;
  struct net_arc *at;
  uint32_t n, capacity;
};

struct arc_builder {
  struct net *net;
  struct {
    struct link *at;
    /* cppcheck-suppress unusedStructMember ; ARENA_PUSH uses the capacity */
    uint32_t n, capacity;
  } link;            /* of the current transition */
  uint32_t *link_of; /* [place]: its index in `link`, valid if that entry names the place */
  struct rows in, out, inhibitor, reset;
};

/* The current transition's link with a place, created on first use. */
static struct link *link_with(struct arc_builder *a, uint32_t place) {
  const uint32_t i = a->link_of[place];
  if (i < a->link.n && a->link.at[i].place == place)
    return &a->link.at[i];
  a->link_of[place] = a->link.n;
  struct link *link = ARENA_PUSH(a->net->arena, &a->link);
  *link = (struct link){.place = place, .inhibitor = UINT32_MAX};
  return link;
}

static int by_place(const void *left, const void *right) {
  const struct link *a = left, *b = right;
  return a->place < b->place ? -1 : a->place > b->place;
}

/* Collects the normal and special arcs of transition t into links, sorted by place. Of several
 * read or inhibitor arcs at one place, the strictest counts. */
static void gather(struct arc_builder *a, uint32_t t,
                   const struct symmetric_transition *coloured, const uint32_t *number) {
  const struct net_arcs *in = &a->net->in, *out = &a->net->out;
  a->link.n = 0;
  for (uint32_t k = in->start[t]; k < in->start[t + 1]; k++)
    link_with(a, in->at[k].place)->takes = in->at[k].weight;
  for (uint32_t k = out->start[t]; k < out->start[t + 1]; k++)
    link_with(a, out->at[k].place)->puts = out->at[k].weight;
  for (uint32_t k = 0; k < coloured->special.n; k++) {
    const struct symmetric_special *arc = &coloured->special.at[k];
    struct link *link = link_with(a, number[arc->place]);
    link->resets |= arc->kind == SYMMETRIC_RESET;
    if (arc->kind == SYMMETRIC_READ && arc->weight > link->reads)
      link->reads = arc->weight;
    if (arc->kind == SYMMETRIC_INHIBITOR && arc->weight < link->inhibitor)
      link->inhibitor = arc->weight;
  }
  if (a->link.n > 1)
    sort_items(a->link.at, a->link.n, sizeof *a->link.at, by_place);
}

static void add_arc(struct arc_builder *a, struct rows *rows, uint32_t place, uint32_t weight) {
  *ARENA_PUSH(a->net->arena, rows) = (struct net_arc){place, weight};
}

/* Emits the arcs of a link. A read arc raises the input and output weights. An inhibitor of
 * weight w blocks the transition if the place has at least w tokens, so a capacity becomes the
 * weight capacity - adds + 1, or 0 if the added tokens can never fit. */
static void add_link(struct arc_builder *a, struct link link) {
  const int64_t capacity = a->net->place[link.place].capacity;
  const int64_t adds = (int64_t)link.puts - (link.resets ? 0 : link.takes);
  const uint32_t extra = link.reads > link.takes ? link.reads - link.takes : 0;
  if (capacity > 0 && adds > capacity)
    link.inhibitor = 0;
  else if (capacity > 0 && adds > 0 && !link.resets && capacity - adds + 1 < link.inhibitor)
    link.inhibitor = (uint32_t)(capacity - adds + 1);
  link.takes += extra;
  link.puts += link.resets ? 0 : extra;
  if (link.takes > 0)
    add_arc(a, &a->in, link.place, link.takes);
  if (link.puts > 0)
    add_arc(a, &a->out, link.place, link.puts);
  if (link.inhibitor != UINT32_MAX)
    add_arc(a, &a->inhibitor, link.place, link.inhibitor);
  if (link.resets)
    add_arc(a, &a->reset, link.place, 0);
}

/* is_revised is set for every net with special arcs or capacities. Without it, only the tables
 * of inhibitor and reset arcs are made, and they stay empty. */
void special_add(struct net *net, const struct symmetric_net *coloured,
                 const uint32_t *number) {
  struct arc_builder a = {.net = net};
  struct rows *const rows[] = {&a.inhibitor, &a.reset, &a.in, &a.out};
  struct net_arcs *const arcs[] = {&net->inhibitor, &net->reset, &net->in, &net->out};
  const uint32_t n = coloured->is_revised ? 4 : 2; /* otherwise no arc changes */
  for (uint32_t i = 0; i < n; i++)
    rows[i]->start = ARENA_ARRAY(net->arena, net->n_transitions + (size_t)1, uint32_t);
  a.link_of = ARENA_ARRAY(net->arena, net->n_places, uint32_t);
  for (uint32_t t = 0; t < net->n_transitions && coloured->is_revised; t++) {
    gather(&a, t, &coloured->transition[net->transition[t].group], number);
    for (uint32_t k = 0; k < a.link.n; k++)
      add_link(&a, a.link.at[k]);
    for (uint32_t i = 0; i < n; i++)
      rows[i]->start[t + 1] = rows[i]->n;
  }
  for (uint32_t i = 0; i < n; i++)
    *arcs[i] = (struct net_arcs){rows[i]->start, rows[i]->at};
}
