/* control.c - the accesses and guards of a Petri net's transitions, for partial order
 * reduction.
 *
 * In the terms of ts/control.h, each transition is a process with a single location, and each
 * place is an item. Transitions that consume tokens of a place conflict with each other and
 * with those that only test it. Producers commute with each other and with consumers wherever
 * both are enabled. If the place may overflow, however, a producer writes it, because the order
 * then decides which transition fails.
 *
 * A transition has a guard for each input place, which only a producer can make true. An
 * inhibitor arc reads its place, and only removing tokens can make its guard true. A reset arc
 * writes its place.
 */
#include "net/control.h"

#include "ts/reductions.h"

/* The reduction keeps bits for each pair of transitions. */
enum { MAX_TRANSITIONS = 4096 };

struct control_builder {
  const struct net *net;
  const struct net_layout *layout;
  const struct fire *fire;
  struct ts_access *access, *guard_access;
  struct ts_guard *guard;
  struct ts_term *term;
  uint32_t *first_access, *first_guard, n_accesses, n_guards;
  uint32_t first_own; /* the first access of the current transition */
};

/* The access kinds of a transition that takes and puts so many tokens at a place. They are
 * those of channels: a consumer receives (TS_RECEIVE), and a transition that returns its tokens
 * tests for presence (TS_NEMPTY). */
static unsigned access_kinds(const struct control_builder *m, uint32_t place, uint32_t takes,
                             uint32_t puts) {
  const struct net_slot *slot = &m->layout->slot[m->layout->encoding[place].slot];
  unsigned kinds = takes > 0 ? TS_NEMPTY : 0;
  if (puts > takes)
    kinds |= slot->is_bounded ? TS_COMMUTING : TS_READ | TS_WRITE;
  else if (takes > puts)
    kinds = TS_RECEIVE;
  return kinds;
}

static void add_access(struct control_builder *m, uint32_t place, uint32_t takes,
                       uint32_t puts) {
  m->access[m->n_accesses++] =
      (struct ts_access){.item = place,
                         .kinds = (uint16_t)access_kinds(m, place, takes, puts),
                         .guard = (uint16_t)(takes > 0 ? TS_READ : 0)};
}

/* Adds the guard that the place holds at least `weight` tokens, as three postfix terms. */
static void add_guard(struct control_builder *m, uint32_t place, uint32_t weight) {
  struct net_encoding spot = m->layout->encoding[place];
  bool is_unit = m->layout->slot[spot.slot].is_unit;
  uint32_t i = m->n_guards++;
  struct ts_term *term = m->term + 3 * (size_t)i;
  term[0] = (struct ts_term){TS_TERM_SLOT, (int32_t)spot.slot, 0};
  term[1] = (struct ts_term){TS_TERM_CONST, (int32_t)(is_unit ? spot.value : weight), 0};
  term[2] = (struct ts_term){is_unit ? TS_TERM_EQ : TS_TERM_GE, 0, 0};
  m->guard[i] = (struct ts_guard){3 * i, 3, i, 1};
  m->guard_access[i] = (struct ts_access){.item = place, .kinds = TS_WRITE | TS_COMMUTING};
}

/* Adds access kinds to the current transition's access to a place, creating it if needed. */
static void merge_access(struct control_builder *m, uint32_t place, unsigned kinds,
                         unsigned guard) {
  uint32_t i = m->first_own;
  while (i < m->n_accesses && m->access[i].item != place)
    i++;
  if (i == m->n_accesses)
    m->n_accesses++;
  m->access[i].item = place;
  m->access[i].kinds |= (uint16_t)kinds;
  m->access[i].guard |= (uint16_t)guard;
}

/* Adds the inhibitor and reset arcs. An inhibitor's guard is that of an input, with its
 * comparison turned into "less than". */
static void add_special_arcs(struct control_builder *m, uint32_t t) {
  const struct net_arcs *below = &m->net->inhibitor, *reset = &m->net->reset;
  for (uint32_t i = below->start[t]; i < below->start[t + 1]; i++) {
    merge_access(m, below->at[i].place, TS_READ, TS_READ);
    add_guard(m, below->at[i].place, below->at[i].weight);
    m->term[3 * (size_t)m->n_guards - 1].kind = TS_TERM_LT;
    m->guard_access[m->n_guards - 1].kinds = TS_WRITE | TS_RECEIVE;
  }
  for (uint32_t i = reset->start[t]; i < reset->start[t + 1]; i++)
    merge_access(m, reset->at[i].place, TS_READ | TS_WRITE, 0);
}

static void add_transition(struct control_builder *m, uint32_t t) {
  m->first_own = m->n_accesses;
  const struct net_arcs *in = &m->net->in, *out = &m->net->out;
  for (uint32_t i = in->start[t]; i < in->start[t + 1]; i++) {
    uint32_t place = in->at[i].place;
    add_access(m, place, in->at[i].weight, net_weight(out, t, place));
    add_guard(m, place, in->at[i].weight);
  }
  for (uint32_t i = out->start[t]; i < out->start[t + 1]; i++)
    if (net_weight(in, t, out->at[i].place) == 0)
      add_access(m, out->at[i].place, 0, out->at[i].weight);
  add_special_arcs(m, t);
}

static void allocate_arrays(struct control_builder *m, uint32_t n) {
  struct arena *arena = m->net->arena;
  const struct net *net = m->net;
  const size_t in =
      (size_t)net_count_arcs(net, &net->in) + net_count_arcs(net, &net->inhibitor);
  const size_t out = (size_t)net_count_arcs(net, &net->out) + net_count_arcs(net, &net->reset);
  m->access = ARENA_ARRAY(arena, in + out + 1, struct ts_access);
  m->guard_access = ARENA_ARRAY(arena, in + 1, struct ts_access);
  m->guard = ARENA_ARRAY(arena, in + 1, struct ts_guard);
  m->term = ARENA_ARRAY(arena, 3 * in + 1, struct ts_term);
  m->first_access = ARENA_ARRAY(arena, n + (size_t)1, uint32_t);
  m->first_guard = ARENA_ARRAY(arena, n + (size_t)1, uint32_t);
}

/* One process, location and step for each action. Action i has just step i, and no step starts
 * a process. */
static void add_processes(const struct net *net, struct ts_control *c, uint32_t n) {
  struct ts_process *process = ARENA_ARRAY(net->arena, n, struct ts_process);
  struct ts_step *step = ARENA_ARRAY(net->arena, n, struct ts_step);
  uint32_t *number = ARENA_ARRAY(net->arena, n + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < n; i++) {
    process[i] = (struct ts_process){.location_slot = TS_NONE,
                                     .first = i,
                                     .n_locations = 1,
                                     .initial = i,
                                     .live_slot = TS_NONE,
                                     .tag_slot = TS_NONE};
    step[i] = (struct ts_step){.process = i, .from = i, .to = i};
    number[i] = i;
  }
  number[n] = n;
  c->n_processes = n;
  c->n_locations = n;
  c->n_steps = n;
  c->process = process;
  c->step = step;
  c->first_step = number;
  c->action_steps = (struct ts_rows){number, number};
  c->starts = (struct ts_rows){ARENA_ARRAY(net->arena, n + (size_t)1, uint32_t), number};
}

/* The places that the invariants read are visible. */
static void watch_properties(const struct net *net, struct ts_control *c,
                             const struct net_property *property, uint32_t n_properties) {
  const uint32_t n = n_properties > 0 ? net->n_places : 0;
  struct ts_access *watched = ARENA_ARRAY(net->arena, n, struct ts_access);
  bool *read = ARENA_ARRAY(net->arena, n, bool);
  for (uint32_t i = 0; i < n_properties; i++)
    net_term_reads(net, property[i].holds, read);
  for (uint32_t i = 0; i < n; i++)
    if (read[i])
      watched[c->n_visible++] = (struct ts_access){.item = i, .kinds = TS_READ};
  c->visible = watched;
}

uint32_t net_features(const struct net *net, const struct fire *fire) {
  return (net->has_priorities ? 1u << FEATURE_NET_PRIORITIES : 0) |
         (fire->n_actions > MAX_TRANSITIONS ? 1u << FEATURE_LARGE_NET : 0);
}

const struct ts_control *net_control(const struct net *net, const struct net_layout *layout,
                                     const struct fire *fire,
                                     const struct net_property *property,
                                     uint32_t n_properties) {
  struct control_builder m = {.net = net, .layout = layout, .fire = fire};
  struct ts_control *c;
  if (fire->n_actions == 0 ||
      ts_excluding(net_features(net, fire), REDUCE_POR) != MODEL_FEATURES)
    return NULL;
  c = ARENA_NEW(net->arena, struct ts_control);
  allocate_arrays(&m, fire->n_actions);
  for (uint32_t i = 0; i < fire->n_actions; i++) {
    add_transition(&m, fire->transition[i]);
    m.first_access[i + 1] = m.n_accesses;
    m.first_guard[i + 1] = m.n_guards;
  }
  add_processes(net, c, fire->n_actions);
  c->n_items = net->n_places;
  c->first_access = m.first_access;
  c->access = m.access;
  c->first_guard = m.first_guard;
  c->guard = m.guard;
  c->guard_access = m.guard_access;
  c->term = m.term;
  watch_properties(net, c, property, n_properties);
  return c;
}
