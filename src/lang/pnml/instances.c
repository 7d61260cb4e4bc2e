/* instances.c - evaluates inscriptions under a binding, translates special arcs and capacities,
 * and builds the unfolded net.
 *
 * Each instance becomes one transition of the result, and each colour of each place one place.
 *
 * Each row of an inscription yields colours with token counts. The counts of one colour are
 * added, and a colour whose total is not positive is dropped.
 */
#include "lang/pnml/instances.h"

#include "lang/pnml/names.h"
#include "lang/pnml/symmetric.h"

#include "base/system/sort.h"

#include <inttypes.h>
#include <string.h>

/* The maximum number of unfolded places, and of transitions. */
#define INSTANCES_MAX (1u << 26)

void instances_open(struct instances *b, const struct symmetric_net *net, struct diag *diag) {
  *b = (struct instances){.net = net, .diag = diag};
}

uint32_t instances_value(const struct symmetric_cell *cell, const uint32_t *binding) {
  uint32_t value = cell->value;
  if (cell->kind == SYMMETRIC_VARIABLE)
    value = (binding[cell->value] + cell->shift) % cell->sort->n_values;
  return cell->part != NULL ? cell->part->part[value] : value;
}

/* ---- special arcs and capacities ---- */

/* Translates read, inhibitor and reset arcs and capacities to the arcs of net/net.h.
 *
 * A read arc becomes an input and an output arc. A capacity becomes an inhibitor arc to each
 * transition that adds tokens.
 *
 * All arcs of a transition test the marking before it fires. A capacity limits the marking
 * after it, as in PIPE, so a transition may take a token from a full place and put it back.
 */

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
  } link;            /* the links of the current transition */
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

static int links_by_place(const void *left, const void *right) {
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
    sort_items(a->link.at, a->link.n, sizeof *a->link.at, links_by_place);
}

static void push_net_arc(struct arc_builder *a, struct rows *rows, uint32_t place,
                         uint32_t weight) {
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
    push_net_arc(a, &a->in, link.place, link.takes);
  if (link.puts > 0)
    push_net_arc(a, &a->out, link.place, link.puts);
  if (link.inhibitor != UINT32_MAX)
    push_net_arc(a, &a->inhibitor, link.place, link.inhibitor);
  if (link.resets)
    push_net_arc(a, &a->reset, link.place, 0);
}

/* Adds them to an unfolded net that already has its ordinary arcs. `number` maps each
 * declared place with special arcs to its place in the unfolded net. is_revised is set for
 * every net with special arcs or capacities. Without it, only the tables of inhibitor and
 * reset arcs are made, and they stay empty. */
static void special_add(struct net *net, const struct symmetric_net *coloured,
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

/* ---- sums under a binding ---- */

/* Appends to b->arc. */
static void add_arc(struct instances *b, struct colours *c, uint32_t place,
                    const uint32_t *cell, int64_t weight) {
  *ARENA_PUSH(b->net->arena, &b->arc) =
      (struct instances_arc){colours_number(c, place, cell), weight};
}

/* Adds the arcs of one row. Cells that are `all` run through every combination of values. */
static void add_row(struct instances *b, struct colours *c, uint32_t place,
                    const struct symmetric_row *row, const uint32_t *binding) {
  uint32_t n = b->net->place[place].sort->n_cells, cell[SYMMETRIC_CELLS];
  for (uint32_t i = 0; i < n; i++)
    cell[i] = row->cell[i].kind == SYMMETRIC_ALL ? 0 : instances_value(&row->cell[i], binding);
  for (bool more = true; more && !b->failed;) {
    add_arc(b, c, place, cell, row->count);
    more = false;
    for (uint32_t i = n; i > 0 && !more; i--) {
      if (row->cell[i - 1].kind != SYMMETRIC_ALL)
        continue;
      more = ++cell[i - 1] < row->cell[i - 1].sort->n_values;
      if (!more)
        cell[i - 1] = 0;
    }
    b->failed = c->all.n > INSTANCES_MAX;
  }
}

static int by_colour(const void *left, const void *right) {
  const struct instances_arc *a = left, *b = right;
  return a->colour < b->colour ? -1 : a->colour > b->colour;
}

/* Merges the arcs of equal colour from `from` on, and drops those without a positive weight. */
static void merge(struct instances *b, uint32_t from) {
  struct instances_arc *arc = b->arc.at;
  if (b->arc.n > from + 1)
    sort_items(arc + from, b->arc.n - from, sizeof *arc, by_colour);
  uint32_t n = from;
  for (uint32_t i = from; i < b->arc.n;) {
    struct instances_arc sum = arc[i];
    for (i++; i < b->arc.n && arc[i].colour == sum.colour; i++)
      sum.weight += arc[i].weight;
    if (sum.weight > 0)
      arc[n++] = sum;
  }
  b->arc.n = n;
}

/* Evaluates the input or output arcs under a binding. The result is in the arena. */
static const struct instances_arc *evaluate(struct instances *b, struct colours *c,
                                            const struct symmetric_arcs *arcs,
                                            const uint32_t *binding, uint32_t *n) {
  b->arc.n = 0;
  for (uint32_t i = 0; i < arcs->n; i++) {
    uint32_t from = b->arc.n;
    for (uint32_t k = 0; k < arcs->at[i].sum.n; k++)
      add_row(b, c, arcs->at[i].place, &arcs->at[i].sum.at[k], binding);
    merge(b, from);
  }
  merge(b, 0);
  *n = b->arc.n;
  struct instances_arc *copy = ARENA_ARRAY(b->net->arena, b->arc.n, struct instances_arc);
  if (b->arc.n > 0)
    memcpy(copy, b->arc.at, b->arc.n * sizeof *copy);
  return copy;
}

void instances_initial(struct instances *b, struct colours *c) {
  for (uint32_t i = 0; i < b->net->n_places; i++) {
    const struct symmetric_place *place = &b->net->place[i];
    b->arc.n = 0;
    for (uint32_t k = 0; k < place->initial.n; k++)
      add_row(b, c, i, &place->initial.at[k], NULL);
    merge(b, 0);
    for (uint32_t k = 0; k < b->arc.n; k++) {
      c->all.at[b->arc.at[k].colour].initial = b->arc.at[k].weight;
      colours_mark(c, b->arc.at[k].colour);
    }
  }
}

void instances_transition(struct instances *b, struct colours *c, uint32_t transition,
                          const uint32_t *binding) {
  const struct symmetric_transition *t = &b->net->transition[transition];
  struct instances_instance instance = {.transition = transition};
  if (b->failed || b->instance.n == INSTANCES_MAX) {
    b->failed = true;
    return;
  }
  if (t->n_cells > 0) {
    uint32_t *copy = ARENA_ARRAY(b->net->arena, t->n_cells, uint32_t);
    memcpy(copy, binding, t->n_cells * sizeof *copy);
    instance.binding = copy;
  }
  instance.in = evaluate(b, c, &t->in, binding, &instance.n_in);
  instance.out = evaluate(b, c, &t->out, binding, &instance.n_out);
  for (uint32_t i = 0; i < instance.n_out; i++)
    colours_mark(c, instance.out[i].colour);
  *ARENA_PUSH(b->net->arena, &b->instance) = instance;
}

/* ---- names ---- */

/* Appends the name of a value, truncating at `size`. */
static void append_value(char *text, size_t size, const struct symmetric_sort *sort,
                         uint32_t value) {
  size_t used = strlen(text);
  if (sort->value != NULL)
    snprintf(text + used, size - used, "%s", sort->value[value]);
  else
    snprintf(text + used, size - used, "%" PRId64, sort->first + value);
}

static void append_text(char *text, size_t size, const char *more) {
  size_t used = strlen(text);
  snprintf(text + used, size - used, "%s", more);
}

/* "eat<3>", "at<2,left>" */
static const char *place_name(const struct instances *b, const char *name,
                              const struct symmetric_sort *sort, const uint32_t *cell) {
  char text[1000];
  if (sort->n_cells == 0)
    return name;
  snprintf(text, sizeof text, "%s", name);
  for (uint32_t i = 0; i < sort->n_cells; i++) {
    append_text(text, sizeof text, i == 0 ? "<" : ",");
    append_value(text, sizeof text, sort->cell[i], cell[i]);
  }
  append_text(text, sizeof text, ">");
  return arena_text(b->net->arena, text, strlen(text));
}

/* "take<x=3,y=left>" */
static const char *transition_name(const struct instances *b, const char *name,
                                   const struct instances_instance *instance) {
  const struct symmetric_transition *t = &b->net->transition[instance->transition];
  char text[1000];
  if (t->use.n == 0)
    return name;
  snprintf(text, sizeof text, "%s", name);
  for (uint32_t i = 0; i < t->use.n; i++) {
    const struct symmetric_use *use = &t->use.at[i];
    uint32_t n = use->variable->sort->n_cells;
    append_text(text, sizeof text, i == 0 ? "<" : ",");
    append_text(text, sizeof text, use->variable->name);
    for (uint32_t k = 0; k < n; k++) {
      append_text(text, sizeof text, k > 0 ? "," : n > 1 ? "=<" : "=");
      append_value(text, sizeof text, use->variable->sort->cell[k],
                   instance->binding[use->first + k]);
    }
    append_text(text, sizeof text, n > 1 ? ">" : "");
  }
  append_text(text, sizeof text, ">");
  return arena_text(b->net->arena, text, strlen(text));
}

/* Unfolded nodes are named after the declared names if those are unique, else after the ids. */
static bool place_names_differ(const struct symmetric_net *net) {
  struct names seen = {.arena = net->arena};
  for (uint32_t i = 0; i < net->n_places; i++)
    if (!names_add(&seen, net->place[i].name, i))
      return false;
  return true;
}

static bool transition_names_differ(const struct symmetric_net *net) {
  struct names seen = {.arena = net->arena};
  for (uint32_t i = 0; i < net->n_transitions; i++)
    if (!names_add(&seen, net->transition[i].name, i))
      return false;
  return true;
}

/* ---- order ---- */

static int compare_rows(const uint32_t *a, const uint32_t *b, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    if (a[i] != b[i])
      return a[i] < b[i] ? -1 : 1;
  return 0;
}

static int by_place(const void *left, const void *right, void *context) {
  const struct colours *c = context;
  const struct colour *a = &c->all.at[*(const uint32_t *)left];
  const struct colour *b = &c->all.at[*(const uint32_t *)right];
  if (a->place != b->place)
    return a->place < b->place ? -1 : 1;
  return compare_rows(a->cell, b->cell, c->net->place[a->place].sort->n_cells);
}

static int by_transition(const void *left, const void *right, void *context) {
  const struct instances *build = context;
  const struct instances_instance *a = left, *b = right;
  if (a->transition != b->transition)
    return a->transition < b->transition ? -1 : 1;
  return compare_rows(a->binding, b->binding, build->net->transition[a->transition].n_cells);
}

/* ---- the net ---- */

static bool too_large(struct instances *b, struct span span, const char *what,
                      const char *name) {
  diag_error(b->diag, span, "%s '%s': there are more than %d tokens", what, name, INT32_MAX);
  return false;
}

/* Creates the places in sorted order, and sets number[colour] to each colour's place. */
static bool make_places(struct instances *b, struct colours *c, struct net *net,
                        uint32_t *number) {
  struct arena *arena = b->net->arena;
  bool by_name = place_names_differ(b->net), fine = true;
  uint32_t *order = ARENA_ARRAY(arena, c->all.n, uint32_t);
  for (uint32_t i = 0; i < c->all.n; i++)
    order[i] = i;
  if (c->all.n > 1)
    sort_with(order, c->all.n, sizeof *order, by_place, c);
  net->n_places = c->all.n;
  net->places_by_id = !by_name;
  net->place = ARENA_ARRAY(arena, c->all.n, struct net_place);
  for (uint32_t i = 0; i < c->all.n; i++) {
    const struct colour *colour = &c->all.at[order[i]];
    const struct symmetric_place *place = &b->net->place[colour->place];
    number[order[i]] = i;
    if (colour->initial > INT32_MAX)
      fine = too_large(b, place->span, "place", place->name);
    net->place[i] = (struct net_place){
        .name = place_name(b, by_name ? place->name : place->id, place->sort, colour->cell),
        .group = colour->place,
        .initial = (uint32_t)colour->initial,
        .capacity = place->capacity,
        .nested_unit = place->nested_unit};
  }
  return fine;
}

static int by_number(const void *left, const void *right) {
  const struct net_arc *a = left, *b = right;
  return a->place < b->place ? -1 : a->place > b->place;
}

/* Builds the input or output arcs. Those of transition i are start[i] to start[i + 1] - 1,
 * sorted by place. */
static bool make_arcs(struct instances *b, struct net *net, bool out, const uint32_t *number) {
  struct net_arcs *arcs = out ? &net->out : &net->in;
  bool fine = true;
  uint64_t total = 0;
  for (uint32_t i = 0; i < b->instance.n; i++)
    total += out ? b->instance.at[i].n_out : b->instance.at[i].n_in;
  if (total > UINT32_MAX)
    arena_fail(b->net->arena);
  arcs->start = ARENA_ARRAY(b->net->arena, (size_t)b->instance.n + 1, uint32_t);
  arcs->at = ARENA_ARRAY(b->net->arena, total, struct net_arc);
  uint32_t n = 0;
  for (uint32_t i = 0; i < b->instance.n; i++) {
    const struct instances_instance *instance = &b->instance.at[i];
    const struct symmetric_transition *t = &b->net->transition[instance->transition];
    uint32_t degree = out ? instance->n_out : instance->n_in;
    const struct instances_arc *arc = out ? instance->out : instance->in;
    for (uint32_t k = 0; k < degree; k++) {
      if (arc[k].weight > INT32_MAX)
        fine = too_large(b, t->span, "an arc of transition", t->name);
      arcs->at[n + k] = (struct net_arc){number[arc[k].colour], (uint32_t)arc[k].weight};
    }
    if (degree > 1)
      sort_items(arcs->at + n, degree, sizeof *arcs->at, by_number);
    n += degree;
    arcs->start[i + 1] = n;
  }
  return fine;
}

static void make_transitions(struct instances *b, struct net *net) {
  bool by_name = transition_names_differ(b->net);
  net->n_transitions = b->instance.n;
  net->transitions_by_id = !by_name;
  net->transition = ARENA_ARRAY(b->net->arena, b->instance.n, struct net_transition);
  for (uint32_t i = 0; i < b->instance.n; i++) {
    const struct instances_instance *instance = &b->instance.at[i];
    const struct symmetric_transition *t = &b->net->transition[instance->transition];
    net->transition[i] =
        (struct net_transition){.name = transition_name(b, by_name ? t->name : t->id, instance),
                                .group = instance->transition,
                                .priority = t->priority};
  }
}

static struct ts_position position_of(struct span span) {
  return (struct ts_position){.file = span.source->shown,
                              .line = source_line(span.source, span.begin),
                              .column = source_column(span.source, span.begin)};
}

static void make_groups(struct instances *b, struct net *net) {
  struct arena *arena = b->net->arena;
  net->n_place_groups = b->net->n_places;
  net->n_transition_groups = b->net->n_transitions;
  net->place_group = ARENA_ARRAY(arena, net->n_place_groups, struct net_group);
  net->transition_group = ARENA_ARRAY(arena, net->n_transition_groups, struct net_group);
  for (uint32_t i = 0; i < net->n_place_groups; i++) {
    const struct symmetric_place *place = &b->net->place[i];
    net->place_group[i] = (struct net_group){
        .id = place->id, .name = place->name, .position = position_of(place->span)};
  }
  for (uint32_t i = 0; i < net->n_transition_groups; i++) {
    const struct symmetric_transition *t = &b->net->transition[i];
    net->transition_group[i] =
        (struct net_group){.id = t->id, .name = t->name, .position = position_of(t->span)};
  }
}

/* Returns, by declared place, the colour of each place with special (read, inhibitor or reset)
 * arcs. Such a place has only one colour, which is created here if the place can never get a
 * token. */
static uint32_t *special_colours(const struct instances *b, struct colours *c) {
  const uint32_t none[1] = {0};
  uint32_t *colour = ARENA_ARRAY(b->net->arena, b->net->n_places, uint32_t);
  for (uint32_t t = 0; t < b->net->n_transitions; t++)
    for (uint32_t k = 0; k < b->net->transition[t].special.n; k++) {
      const uint32_t place = b->net->transition[t].special.at[k].place;
      colour[place] = colours_number(c, place, none);
    }
  return colour;
}

/* Final markings name declared places and so need no renumbering. */
struct net *instances_net(struct instances *b, struct colours *c) {
  struct arena *arena = b->net->arena;
  if (b->failed) {
    diag_error(b->diag, (struct span){b->net->source, 0, 0},
               "the net is too large: unfolded, it has more than %u places or transitions",
               INSTANCES_MAX);
    return NULL;
  }
  struct net *net = ARENA_NEW(arena, struct net);
  net->arena = arena;
  net->name = b->net->name;
  uint32_t *special = special_colours(b, c);
  uint32_t *number = ARENA_ARRAY(arena, c->all.n, uint32_t);
  bool fine = make_places(b, c, net, number);
  if (b->instance.n > 1)
    sort_with(b->instance.at, b->instance.n, sizeof *b->instance.at, by_transition, b);
  make_transitions(b, net);
  fine = make_arcs(b, net, false, number) && fine;
  fine = make_arcs(b, net, true, number) && fine;
  make_groups(b, net);
  for (uint32_t i = 0; i < b->net->n_places && c->all.n > 0; i++)
    special[i] = number[special[i]];
  special_add(net, b->net, special);
  net->n_nested_units = b->net->n_nested_units;
  net->n_finals = b->net->final.n;
  net->final = b->net->final.at;
  net->unmodelled = b->net->unmodelled;
  if (net->unmodelled != NULL)
    net->unmodelled_at = position_of(b->net->unmodelled_at);
  return fine ? net : NULL;
}
