/* explain.c - explains deadlocks, failed invariants, overflows and flaws (enum ts_flaw) of a
 * Petri net.
 *
 * In a dead marking, most of a net's thousands of transitions lack nearly all their tokens.
 * Only those that the fewest places block are listed, since they are the likeliest to show the
 * cause.
 */
#include "net/explain.h"

#include "ts/describe/explain.h"

#include "base/system/sort.h"

#include <stdio.h>
#include <string.h>

#define EXPLAIN_TRANSITIONS 12u /* transitions that are listed */
#define EXPLAIN_PLACES      4u  /* places listed for each */

struct blocked {
  uint32_t transition, places; /* how many places have too few tokens, or too many */
};

static uint32_t count_blocking(const struct net_explainer *m, uint32_t t,
                               const uint8_t *state) {
  const struct net_arcs *in = &m->net->in;
  uint32_t n = 0;
  for (uint32_t i = in->start[t]; i < in->start[t + 1]; i++)
    if (net_tokens(m->layout, in->at[i].place, state) < in->at[i].weight)
      n++;
  const struct net_arcs *below = &m->net->inhibitor;
  for (uint32_t i = below->start[t]; i < below->start[t + 1]; i++)
    if (net_tokens(m->layout, below->at[i].place, state) >= below->at[i].weight)
      n++;
  return n;
}

static int by_blocking_places(const void *a, const void *b) {
  const struct blocked *x = a, *y = b;
  if (x->places != y->places)
    return x->places < y->places ? -1 : 1;
  return x->transition < y->transition ? -1 : 1;
}

/* Describes what an inhibitor arc, or the capacity that it encodes, requires. A transition that
 * adds n tokens to a place of capacity c needs fewer than c + 1 - n there. */
static const char *limit_text(const struct net *net, uint32_t t, const struct net_arc *arc,
                              struct arena *arena) {
  const struct net_place *place = &net->place[arc->place];
  const int64_t adds =
      (int64_t)net_weight(&net->out, t, arc->place) - net_weight(&net->in, t, arc->place);
  if (place->capacity > 0 && adds > 0 && arc->weight + adds == place->capacity + 1)
    return arena_printf(arena, "room for %lld in %s of capacity %u", (long long)adds,
                        place->name, place->capacity);
  return arc->weight == 1
             ? arena_printf(arena, "no token in %s", place->name)
             : arena_printf(arena, "fewer than %u tokens in %s", arc->weight, place->name);
}

/* The places that disable a transition, as `sentence` of struct ts_blocked. */
struct blocking {
  struct arena *arena;
  const char *sentence;
  uint32_t n;
};

static void add_place(struct blocking *b, const char *needs, const char *place, uint32_t has) {
  const char *separator = b->n > 0 ? "; " : "";
  if (b->n++ >= EXPLAIN_PLACES)
    return;
  b->sentence = has == 0
                    ? arena_printf(b->arena, "%s%s%s is empty", b->sentence, separator, place)
                    : arena_printf(b->arena, "%s%sit needs %s, which has %u", b->sentence,
                                   separator, needs, has);
}

static struct blocking blocking_places(const struct net_explainer *m, uint32_t t,
                                       const uint8_t *state, struct arena *arena) {
  const struct net_arcs *in = &m->net->in, *below = &m->net->inhibitor;
  struct blocking b = {arena, "", 0};
  for (uint32_t i = in->start[t]; i < in->start[t + 1]; i++) {
    const struct net_arc *a = &in->at[i];
    const uint32_t has = net_tokens(m->layout, a->place, state);
    const char *place = m->net->place[a->place].name;
    if (has < a->weight)
      add_place(
          &b,
          arena_printf(arena, "%u token%s in %s", a->weight, a->weight == 1 ? "" : "s", place),
          place, has);
  }
  for (uint32_t i = below->start[t]; i < below->start[t + 1]; i++) {
    const struct net_arc *a = &below->at[i];
    const uint32_t has = net_tokens(m->layout, a->place, state);
    if (has >= a->weight)
      add_place(&b, limit_text(m->net, t, a, arena), m->net->place[a->place].name, has);
  }
  if (b.n > EXPLAIN_PLACES)
    b.sentence = arena_printf(arena, "%s; and %u more", b.sentence, b.n - EXPLAIN_PLACES);
  return b;
}

/* Explains a dead marking: the net appears as one process, whose blocked statements are the
 * transitions that are nearest to being enabled. */
static void waiters(const struct ts_explain *x, const uint8_t *state, struct arena *arena,
                    struct ts_waiters *out) {
  const struct net_explainer *m = x->model;
  const struct net *net = m->net;
  if (net->n_transitions == 0)
    return;
  struct blocked *blocked = ARENA_ARRAY(arena, net->n_transitions, struct blocked);
  for (uint32_t t = 0; t < net->n_transitions; t++)
    blocked[t] = (struct blocked){t, count_blocking(m, t, state)};
  sort_items(blocked, net->n_transitions, sizeof *blocked, by_blocking_places);
  const uint32_t n = MIN_OF(net->n_transitions, EXPLAIN_TRANSITIONS);
  struct ts_blocked *need = ARENA_ARRAY(arena, n, struct ts_blocked);
  for (uint32_t i = 0; i < n; i++) {
    const struct net_transition *t = &net->transition[blocked[i].transition];
    const struct blocking b = blocking_places(m, blocked[i].transition, state, arena);
    need[i] = (struct ts_blocked){.statement = t->name,
                                  .sentence = b.sentence,
                                  .position = net->transition_group[t->group].position};
  }
  struct ts_waiter *all = ARENA_NEW(arena, struct ts_waiter);
  *all = (struct ts_waiter){.process = "",
                            .position = need[0].position,
                            .n_blocked = n,
                            .n_more = net->n_transitions - n,
                            .blocked = need};
  *out = (struct ts_waiters){.n = 1, .at = all};
}

/* ---- conditions ---- */

struct tokens {
  const struct net_explainer *model;
  const uint8_t *state;
  struct arena *arena;
  const char *text;
  uint32_t n;
};

/* Appends "fork<1> = 1, …" for the places that a term reads. Of a sum over several places, only
 * the marked ones are shown. NET_PROPER fails if tokens remain beside those of a final marking,
 * so all marked groups are shown. */
static void add_tokens(struct tokens *t, const struct net_term *term) {
  enum { MOST = 12 };
  if (term == NULL)
    return;
  for (uint32_t i = 0; term->kind == NET_TOKENS && i < term->n && t->n < MOST; i++) {
    const uint32_t has = net_tokens(t->model->layout, term->item[i], t->state);
    if (has == 0 && term->n > 1)
      continue;
    t->text = arena_printf(t->arena, "%s%s%s = %u", t->text, t->n > 0 ? ", " : "",
                           t->model->net->place[term->item[i]].name, has);
    t->n++;
  }
  const struct net *net = t->model->net;
  for (uint32_t i = 0; term->kind == NET_PROPER && i < net->n_place_groups && t->n < MOST;
       i++) {
    const struct net_group *group = &net->place_group[i];
    const uint64_t has = net_group_tokens(t->model->layout, group, t->state);
    if (has > 0)
      t->text =
          arena_printf(t->arena, "%s%s%s = %llu", t->text, t->n++ > 0 ? ", " : "",
                       net->places_by_id ? group->id : group->name, (unsigned long long)has);
  }
  add_tokens(t, term->a);
  add_tokens(t, term->b);
}

/* The token counts that show why invariant i fails in this marking, or NULL. */
static const char *property(const struct ts_explain *x, uint32_t i, const uint8_t *state,
                            struct arena *arena) {
  const struct net_explainer *m = x->model;
  struct tokens t = {m, state, arena, "", 0};
  if (i >= x->shape->n_properties)
    return NULL;
  add_tokens(&t, m->property[i].holds);
  return t.n == 0 ? NULL : t.text;
}

static void add_read(const struct net_layout *layout, uint32_t place, struct ts_reads *out) {
  const struct net_encoding at = layout->encoding[place];
  ts_reads_add(out, at.slot, layout->slot[at.slot].is_unit ? at.value : 0);
}

static void add_reads(const struct net_explainer *m, const struct net_term *term,
                      struct ts_reads *out) {
  if (term == NULL)
    return;
  for (uint32_t i = 0; term->kind == NET_TOKENS && i < term->n; i++)
    add_read(m->layout, term->item[i], out);
  for (uint32_t i = 0; term->kind == NET_FIREABLE && i < 2 * term->n; i++) {
    const struct net_arcs *arcs = i % 2 == 0 ? &m->net->in : &m->net->inhibitor;
    const uint32_t t = term->item[i / 2];
    for (uint32_t k = arcs->start[t]; k < arcs->start[t + 1]; k++)
      add_read(m->layout, arcs->at[k].place, out);
  }
  add_reads(m, term->a, out);
  add_reads(m, term->b, out);
}

static void reads(const struct ts_explain *x, bool is_property, uint32_t i, const uint8_t *,
                  struct arena *, struct ts_reads *out) {
  const struct net_explainer *m = x->model;
  add_reads(m, is_property ? m->property[i].holds : (*m->atom)[i].holds, out);
}

/* ---- overflows and flaws ---- */

/* Describes an overflow, as in "q has 255 tokens, and t puts 1 there". `part` lists the actions
 * up to the fault, the last of which overflowed. */
static const char *fault(const struct ts_explain *x, const uint8_t *before,
                         const struct ts_event_prefix *part, struct arena *arena) {
  const struct net_explainer *m = x->model;
  const uint32_t t = m->transition[part->action[part->n - 1]];
  const struct net_arcs *out = &m->net->out;
  for (uint32_t i = out->start[t]; i < out->start[t + 1]; i++) {
    const uint32_t place = out->at[i].place, puts = out->at[i].weight;
    const uint32_t takes = net_weight(&m->net->in, t, place);
    const uint64_t has = net_tokens(m->layout, place, before);
    const struct net_slot *slot = &m->layout->slot[m->layout->encoding[place].slot];
    const uint64_t keeps = net_arc_at(&m->net->reset, t, place) != NULL ? 0 : has - takes;
    if (slot->is_bounded || slot->n_places > 1 || keeps + puts <= slot->max)
      continue;
    const char *taken = takes == 0 ? "" : arena_printf(arena, "takes %u and ", takes);
    return arena_printf(arena, "%s has %llu tokens, and %s %sputs %u there",
                        m->net->place[place].name, (unsigned long long)has,
                        m->net->transition[t].name, taken, puts);
  }
  return NULL;
}

/* An error index is TS_FLAWS times the place or declared transition concerned, plus the kind of
 * flaw. */
static void flaw(const struct ts_explain *x, uint32_t index, char *text, size_t size) {
  const struct net *net = ((const struct net_explainer *)x->model)->net;
  const uint32_t node = index / TS_FLAWS;
  switch (index % TS_FLAWS) {
  case TS_UNBOUNDED:
    snprintf(text, size, "place %s is unbounded", net->place[node].name);
    break;
  case TS_NO_COMPLETION:
    snprintf(text, size, "not sound: no option to complete: the final marking is out of reach");
    break;
  case TS_NEVER_FIRES:
    snprintf(text, size, "not sound: transition %s is dead", net_transition_name(net, node));
    break;
  case TS_NOT_LIVE:
    snprintf(text, size, "not live: transition %s is dead", net_transition_name(net, node));
    break;
  default:
    snprintf(text, size, "not reversible: the initial marking is out of reach");
  }
}

const struct ts_explain *net_explain(const struct net_explainer *m,
                                     const struct ts_shape *shape) {
  struct ts_explain *explain = ARENA_NEW(m->net->arena, struct ts_explain);
  *explain = (struct ts_explain){.model = m,
                                 .shape = shape,
                                 .waiters = waiters,
                                 .property = property,
                                 .reads = reads,
                                 .fault = fault,
                                 .flaw = flaw};
  return explain;
}

/* An unfolded name is that of its group, or the id in its place, followed by the binding. */
const char *const *net_labels(const struct net *net, const uint32_t *transition,
                              uint32_t n_actions) {
  if (!net->transitions_by_id)
    return NULL;
  const char **label = ARENA_ARRAY(net->arena, n_actions, const char *);
  for (uint32_t i = 0; i < n_actions; i++) {
    const struct net_transition *t = &net->transition[transition[i]];
    const struct net_group *group = &net->transition_group[t->group];
    label[i] = arena_printf(net->arena, "net: %s%s", group->name,
                            t->name + strnlen(t->name, strlen(group->id)));
  }
  return label;
}
