/* marking.c - evaluates terms over a marking of a Petri net, by recursion on the tree. */
#include "net/marking.h"

#include "net/final.h"
#include "net/fire.h"

struct net_term *net_term_make(struct arena *arena, enum net_term_kind kind,
                               const struct net_term *a, const struct net_term *b) {
  struct net_term *term = ARENA_NEW(arena, struct net_term);
  *term = (struct net_term){.kind = kind, .a = a, .b = b};
  return term;
}

void net_chain_add(struct net_chain *c, const struct net_term *operand) {
  uint32_t i = 0;
  for (; c->n >> i & 1; i++)
    operand = net_term_make(c->arena, c->kind, c->part[i], operand);
  c->part[i] = operand;
  c->n++;
}

const struct net_term *net_chain_end(const struct net_chain *c) {
  const struct net_term *all = NULL;
  for (uint32_t i = 0; i < COUNT_OF(c->part); i++)
    if (c->n >> i & 1)
      all = all == NULL ? c->part[i] : net_term_make(c->arena, c->kind, c->part[i], all);
  return all;
}

/* ---- what a term reads ---- */

bool net_term_is_global(const struct net_term *term) {
  for (; term != NULL; term = term->a)
    if ((term->kind >= NET_BOUNDED && term->kind <= NET_PROPER) || net_term_is_global(term->b))
      return true;
  return false;
}

static void read_arcs(const struct net_arcs *arcs, uint32_t t, bool *read) {
  for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++)
    read[arcs->at[k].place] = true;
}

/* True if the term tests a transition. */
static bool read_items(const struct net *net, const struct net_term *term, bool *read) {
  bool tests = false;
  for (; term != NULL; term = term->a) {
    for (uint32_t i = 0; i < term->n && term->kind == NET_TOKENS; i++)
      read[term->item[i]] = true;
    for (uint32_t i = 0; i < term->n && term->kind == NET_FIREABLE; i++) {
      read_arcs(&net->in, term->item[i], read);
      read_arcs(&net->inhibitor, term->item[i], read);
    }
    tests |= read_items(net, term->b, read) || term->kind == NET_FIREABLE;
  }
  return tests;
}

/* With priorities, any place may decide whether a transition is enabled. */
void net_term_reads(const struct net *net, const struct net_term *term, bool *read) {
  if ((read_items(net, term, read) && net->has_priorities) || net_term_is_global(term))
    for (uint32_t p = 0; p < net->n_places; p++)
      read[p] = true;
}

/* ---- values ---- */

static int64_t count_tokens(const struct fire *f, const struct net_term *term,
                            const uint8_t *state) {
  uint64_t sum = (uint64_t)term->value;
  for (uint32_t i = 0; i < term->n; i++)
    sum += net_tokens(f->layout, term->item[i], state);
  return (int64_t)sum;
}

static bool any_enabled(const struct fire *f, const struct net_term *term,
                        const uint8_t *state) {
  for (uint32_t i = 0; i < term->n; i++)
    if (f->number[term->item[i]] != TS_NONE && fire_enabled(f, f->number[term->item[i]], state))
      return true;
  return false;
}

/* True if no place holds more than `bound` tokens. That includes the constant places that
 * trim.c removed (max_constant). */
static bool is_bounded(const struct fire *f, int64_t bound, const uint8_t *state) {
  for (uint32_t i = 0; i < f->net->n_place_groups; i++)
    if (f->net->place_group[i].max_constant > (uint64_t)bound)
      return false;
  for (uint32_t i = 0; i < f->layout->n_slots; i++) {
    const struct net_slot *slot = &f->layout->slot[i];
    if (slot->is_unit
            ? bound < 1
            : slot->max > bound && net_tokens(f->layout, slot->place[0], state) > bound)
      return false;
  }
  return true;
}

static int64_t binary(enum net_term_kind kind, int64_t a, int64_t b) {
  switch (kind) {
  case NET_ADD:
    return (int64_t)((uint64_t)a + (uint64_t)b);
  case NET_SUB:
    return (int64_t)((uint64_t)a - (uint64_t)b);
  case NET_MUL:
    return (int64_t)((uint64_t)a * (uint64_t)b);
  case NET_LT:
    return a < b;
  case NET_LE:
    return a <= b;
  case NET_EQ:
    return a == b;
  default:
    return a != b;
  }
}

int64_t net_evaluate(const struct fire *f, const struct net_term *term, const uint8_t *state) {
  switch (term->kind) {
  case NET_CONST:
    return term->value;
  case NET_TOKENS:
    return count_tokens(f, term, state);
  case NET_FIREABLE:
    return any_enabled(f, term, state);
  case NET_DEAD:
    return !fire_any(f, state);
  case NET_PROPER:
    return !final_is_exceeded(f->net, f->layout, state);
  case NET_BOUNDED:
    return is_bounded(f, term->value, state);
  case NET_NEG:
    return (int64_t)(0 - (uint64_t)net_evaluate(f, term->a, state));
  case NET_NOT:
    return net_evaluate(f, term->a, state) == 0;
  case NET_AND:
    return net_evaluate(f, term->a, state) != 0 && net_evaluate(f, term->b, state) != 0;
  case NET_OR:
    return net_evaluate(f, term->a, state) != 0 || net_evaluate(f, term->b, state) != 0;
  default:
    return binary(term->kind, net_evaluate(f, term->a, state), net_evaluate(f, term->b, state));
  }
}
