/* expressions.c - resolves the names of places and transitions, and constructs terms
 * (net/marking.h).
 *
 * A scope has a table for each kind of name, since a name may denote a declared node or a
 * single unfolded one. Ids are entered first, and so take precedence over display names.
 */
#include "lang/pnml/expressions.h"

#include <string.h>

static void add_names(struct names *names, const struct net_group *group, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    names_add(names, group[i].id, i);
  for (uint32_t i = 0; i < n; i++)
    names_add(names, group[i].name, i);
}

void net_scope_open(struct net_scope *a, const struct net *net, struct diag *diag) {
  *a = (struct net_scope){.arena = net->arena, .net = net, .diag = diag};
  a->place.arena = net->arena;
  a->dropped.arena = net->arena;
  a->place_group.arena = net->arena;
  a->transition.arena = net->arena;
  a->transition_group.arena = net->arena;
  add_names(&a->place_group, net->place_group, net->n_place_groups);
  add_names(&a->transition_group, net->transition_group, net->n_transition_groups);
  for (uint32_t i = 0; i < net->n_places; i++)
    names_add(&a->place, net->place[i].name, i);
  for (uint32_t i = 0; i < net->n_dropped; i++)
    names_add(&a->dropped, net->dropped[i].name, i);
  for (uint32_t i = 0; i < net->n_transitions; i++)
    names_add(&a->transition, net->transition[i].name, i);
}

bool net_scope_is_ambiguous(const struct net_scope *a, bool is_place, const char *name) {
  const struct net_group *group = is_place ? a->net->place_group : a->net->transition_group;
  const uint32_t n = is_place ? a->net->n_place_groups : a->net->n_transition_groups;
  const uint32_t first = names_find(is_place ? &a->place_group : &a->transition_group, name);
  if (first == NAMES_NONE || strcmp(group[first].id, name) == 0)
    return false;
  for (uint32_t i = first + 1; i < n; i++)
    if (strcmp(group[i].name, name) == 0)
      return true;
  return false;
}

static struct net_term *make(struct net_scope *a, enum net_term_kind kind) {
  return net_term_make(a->arena, kind, NULL, NULL);
}

const struct net_term *net_scope_constant(struct net_scope *a, int64_t value) {
  struct net_term *term = make(a, NET_CONST);
  term->value = value;
  return term;
}

const struct net_term *net_scope_binary(struct net_scope *a, enum net_term_kind kind,
                                        const struct net_term *left,
                                        const struct net_term *right) {
  return net_term_make(a->arena, kind, left, right);
}

/* A term over n consecutive places or transitions. */
static struct net_term *make_range_term(struct net_scope *a, enum net_term_kind kind,
                                        uint32_t first, uint32_t n) {
  struct net_term *term = make(a, kind);
  uint32_t *item = ARENA_ARRAY(a->arena, n, uint32_t);
  for (uint32_t i = 0; i < n; i++)
    item[i] = first + i;
  term->item = item;
  term->n = n;
  return term;
}

/* A group's `constant` counts the tokens of its dropped places. */
const struct net_term *net_scope_tokens(struct net_scope *a, const char *name) {
  uint32_t i = names_find(&a->place_group, name);
  if (i != NAMES_NONE) {
    const struct net_group *group = &a->net->place_group[i];
    struct net_term *term = make_range_term(a, NET_TOKENS, group->first, group->n);
    term->value = (int64_t)group->constant;
    return term;
  }
  i = names_find(&a->place, name);
  if (i != NAMES_NONE)
    return make_range_term(a, NET_TOKENS, i, 1);
  i = names_find(&a->dropped, name);
  return i == NAMES_NONE ? NULL : net_scope_constant(a, a->net->dropped[i].tokens);
}

const struct net_term *net_scope_fireable(struct net_scope *a, const char *name) {
  uint32_t i = names_find(&a->transition_group, name);
  if (i != NAMES_NONE) {
    const struct net_group *group = &a->net->transition_group[i];
    return make_range_term(a, NET_FIREABLE, group->first, group->n);
  }
  i = names_find(&a->transition, name);
  return i == NAMES_NONE ? NULL : make_range_term(a, NET_FIREABLE, i, 1);
}
