/* net.h - a place/transition net, and an overview of how it becomes a transition system.
 *
 * The front end (lang/pnml) delivers nets with their colours unfolded. They bypass the IR: a
 * net has thousands of uniform actions, which tables represent better than generated code.
 * net_open() lays out a marking in a state vector and returns a ts whose code is a table
 * interpreter, compiled into Cairn.
 *
 *   trim.c      removes dead transitions and constant places
 *   conserve.c  finds sets of places whose token count is constant or never grows
 *   farkas.c    bounds the places of small nets by weighted sums
 *   layout.c    assigns places to slots of the state vector
 *   tables.c    builds the interpreter's tables
 *   fire.c      the interpreter: enabled transitions and their successors
 *   final.c     final markings
 *   pump.c      firing sequences that prove a place unbounded
 *   terminal.c  soundness, liveness and reversibility
 *   backward.c  the predecessors of a marking
 *   stepper.c   transitions for the symbolic engine, and in conditions.c terms
 *   decide/     answers questions without a search of all markings, and audits that; CTL
 *
 * A read arc is represented by an input and an output arc, and a capacity by an inhibitor arc
 * to each transition that adds tokens. A reset empties its place after the inputs are taken.
 * None of these, nor priorities, lets a place hold more than the input and output arcs alone
 * would, so bounds that are derived from those stay valid.
 */
#ifndef CAIRN_NET_NET_H
#define CAIRN_NET_NET_H

#include "ts/ts.h"

#include "base/arena.h"

struct net_arc {
  uint32_t place, weight;
};

struct net_place {
  const char *name;
  uint32_t group; /* the declared place that it was unfolded from */
  uint32_t initial;
  uint32_t capacity;    /* 0: none */
  uint32_t nested_unit; /* 0: none */
};

struct net_transition {
  const char *name;
  uint32_t group;    /* the declared transition that it was unfolded from */
  uint32_t priority; /* it fires only if no transition of a higher priority could */
};

/* A place or transition as declared in the file, with all its colours. */
struct net_group {
  const char *id, *name;
  struct ts_position position;
  uint32_t first, n;     /* its unfolded places or transitions, which are consecutive */
  uint64_t constant;     /* for a place: total tokens in its dropped (constant) places */
  uint64_t max_constant; /* the maximum in one dropped place */
};

/* Arcs, with one row per transition. A row is sorted by place and has no place twice. */
struct net_arcs {
  uint32_t *start; /* n_transitions + 1 */
  struct net_arc *at;
};

struct net_dropped { /* a constant place that net_trim() removed */
  const char *name;
  uint32_t tokens;
};

struct net_final { /* a marking in which the net may stop */
  uint32_t n;
  const struct net_arc *at; /* place groups and their tokens; all others are empty */
};

struct net {
  struct arena *arena;
  const char *name; /* file name */
  uint64_t hash;    /* covers the text and the claims */
  uint32_t n_places, n_transitions, n_place_groups, n_transition_groups;
  struct net_place *place;
  struct net_transition *transition;
  struct net_group *place_group, *transition_group;
  struct net_arcs in, out;
  struct net_arcs inhibitor;            /* the place must hold fewer tokens than the weight */
  struct net_arcs reset;                /* weights are unused */
  bool has_priorities;                  /* not all priorities are equal */
  bool places_by_id, transitions_by_id; /* unfolded names are built from ids, not from names */
  /* The units that the file declares (NUPN) are numbered from 1. Each should hold at most one
   * token, but nothing relies on that. */
  uint32_t n_nested_units;
  uint32_t n_finals;
  const struct net_final *final;
  struct ts_position unmodelled_at;
  const char *unmodelled; /* an ignored feature of the file, such as "a data guard"; or NULL */
  struct net_dropped *dropped; /* by net_trim() */
  uint32_t n_dropped;
  const uint32_t *original; /* in a part of another net: each transition's number there */
};

/* The arc between a transition and a place, or NULL. */
static inline const struct net_arc *net_arc_at(const struct net_arcs *arcs, uint32_t transition,
                                               uint32_t place) {
  for (uint32_t i = arcs->start[transition]; i < arcs->start[transition + 1]; i++)
    if (arcs->at[i].place == place)
      return &arcs->at[i];
  return NULL;
}

/* The weight of that arc, or 0 if there is none. */
static inline uint32_t net_weight(const struct net_arcs *arcs, uint32_t transition,
                                  uint32_t place) {
  const struct net_arc *arc = net_arc_at(arcs, transition, place);
  return arc == NULL ? 0 : arc->weight;
}

static inline uint32_t net_count_arcs(const struct net *net, const struct net_arcs *arcs) {
  return arcs->start[net->n_transitions];
}

/* The name under which reports show a declared transition. */
static inline const char *net_transition_name(const struct net *net, uint32_t group) {
  const struct net_group *g = &net->transition_group[group];
  return net->transitions_by_id ? g->id : g->name;
}

/* Removes transitions that can never fire and places that never change; the tokens of the
 * latter are recorded in their groups. Renumbers places and transitions, and sets the ranges of
 * the groups. */
void net_trim(struct net *);

/* A copy of a trimmed net that net_keep() may change. */
struct net *net_copy(const struct net *, struct arena *);
/* Keeps only the given places and transitions, in the same way. number[place] becomes its new
 * number, or TS_NONE. */
void net_keep(struct net *, const bool *place, const bool *transition, uint32_t *number);

#endif
