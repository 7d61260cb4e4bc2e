/* obstacle.c - finds the statement that keeps similar processes from being symmetric, and says
 * what is wrong with it. See group.h.
 *
 * The nodes and properties are put in a list, with corresponding nodes of similar processes
 * together. A binary search finds the first entry after which no two of those processes have
 * the same colour. Its text then suggests the cause. Nothing here affects a verdict.
 */
#include "ir/symmetry/obstacle.h"

#include "ir/model/atomic.h"
#include "ir/model/channel_family.h"
#include "ir/model/visit.h"

enum {
  LOOK_AHEAD = 4
}; /* options written out for each process are asymmetric only for a while */

enum { MIN_COPY = 3 }; /* edges; smaller proctypes look alike by chance */

enum { MAX_CONFLICTING = 3 }; /* items that are read beside the culprit */

struct diagnosis {
  struct machine *machine;
  struct network *network;
  uint32_t *leader; /* by process: the first one that is similar */
  uint32_t *size;   /* by leader: how many are */
  bool has_family;
  bool is_own; /* as in struct preserved */
  struct items item;
};

/* ---- the items that are not code ---- */

void obstacle_list_properties(const struct network *n, struct preserved preserved,
                              struct items *items) {
  for (uint32_t i = 0; i < n->model->n_properties; i++)
    *ARENA_PUSH(n->arena, items) = (struct item){.kind = ITEM_PROPERTY, .index = i};
  for (uint32_t i = 0; i < n->model->claims.n; i++) {
    if (preserved.has_claim[i] && preserved.is_own)
      *ARENA_PUSH(n->arena, items) = (struct item){.kind = ITEM_FAIRNESS, .index = i};
    if (preserved.has_claim[i])
      *ARENA_PUSH(n->arena, items) = (struct item){.kind = ITEM_CLAIM, .index = i};
  }
}

void obstacle_encode(struct encoding *e, struct item item, bool is_own) {
  if (item.kind == ITEM_SHOWN)
    encoding_add_shown(e);
  if (item.kind == ITEM_PROPERTY)
    encoding_add_property(e, &e->network->model->property[item.index]);
  if (item.kind == ITEM_FAIRNESS)
    encoding_add_fairness(e, item.index);
  if (item.kind == ITEM_CLAIM)
    (is_own ? encoding_add_own_claim : encoding_add_claim)(e, item.index);
}

struct ts_obstacle obstacle_blame(const struct ir_model *m, struct item item,
                                  const char *what) {
  if (item.kind == ITEM_SHOWN)
    return (struct ts_obstacle){arena_printf(m->arena, "the shown values tell %s apart", what),
                                {0}};
  if (item.kind == ITEM_PROPERTY)
    return (struct ts_obstacle){arena_printf(m->arena, "an invariant tells %s apart", what),
                                ir_position(m->property[item.index].span)};
  if (item.kind == ITEM_FAIRNESS)
    return (struct ts_obstacle){arena_printf(m->arena, "fairness tells %s apart", what), {0}};
  const struct claim *claim = &m->claims.at[item.index];
  return (struct ts_obstacle){
      arena_printf(m->arena, "%s tells %s apart", claim->description, what), claim->position};
}

/* ---- the search ---- */

static void add_nodes(struct diagnosis *d, uint32_t leader) {
  const struct network *n = d->network;
  for (uint32_t l = 0; l < n->actor[leader].process->n_locations; l++) {
    bool is_covered = false;
    for (uint32_t i = leader; i < n->n_actors; i++)
      is_covered |= d->leader[i] == leader && n->actor[i].node[l].is_covered;
    if (is_covered)
      *ARENA_PUSH(n->arena, &d->item) =
          (struct item){.kind = ITEM_CODE, .index = leader, .location = l};
  }
}

static bool is_single(const struct network *n, uint32_t process) {
  for (uint32_t i = 0; i < n->n_actors; i++)
    if (i != process && n->actor[i].process == n->actor[process].process)
      return false;
  return true;
}

/* True of instances of one proctype, and of what may be copies of one text. */
static bool is_similar(const struct network *n, uint32_t a, uint32_t b) {
  const struct ir_process *p = n->actor[a].process, *q = n->actor[b].process;
  if (p == q || !network_is_alike(p, q) || !is_single(n, a) || !is_single(n, b))
    return p == q;
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *x = &p->edge[i], *y = &q->edge[i];
    if (x->from != y->from || x->to != y->to || x->sync != y->sync ||
        (x->guard == NULL) != (y->guard == NULL) ||
        (x->operation == NULL) != (y->operation == NULL))
      return false;
  }
  return p->n_edges >= MIN_COPY;
}

static void list_items(struct diagnosis *d, struct preserved preserved) {
  const struct network *n = d->network;
  for (uint32_t i = 0; i < n->n_actors; i++) {
    while (!is_similar(n, i, d->leader[i]))
      d->leader[i]++;
    d->has_family |= d->size[d->leader[i]]++ > 0;
  }
  for (uint32_t pass = 0; pass < 2; pass++)
    for (uint32_t i = 0; i < n->n_actors; i++)
      if (pass == 0 ? d->size[i] > 1 : d->size[i] == 1)
        add_nodes(d, i);
  if (n->model->monitor != NULL)
    *ARENA_PUSH(n->arena, &d->item) = (struct item){.kind = ITEM_SHOWN};
  obstacle_list_properties(n, preserved, &d->item);
}

static void encode_item(const struct diagnosis *d, struct encoding *e, struct item item) {
  const struct network *n = d->network;
  for (uint32_t i = 0; i < n->n_actors && item.kind == ITEM_CODE; i++)
    if (d->leader[i] == item.index && n->actor[i].node[item.location].is_covered)
      encoding_add_node(e, i, item.location);
  if (item.kind != ITEM_CODE)
    obstacle_encode(e, item, d->is_own);
}

/* True if two similar processes have the same colour with only the first `count` items, and
 * those in conflict. */
static bool is_symmetric(struct diagnosis *d, uint32_t count) {
  const struct network *n = d->network;
  struct encoding e;
  encoding_open(&e, d->machine, true);
  for (uint32_t i = 0; i < d->item.n; i++)
    if (i < count || d->item.at[i].is_in_conflict)
      encode_item(d, &e, d->item.at[i]);
  graph_close(&e.graph);
  const struct colouring colour = graph_colour(&e.graph, NULL, NULL, 0);
  for (uint32_t i = 0; i < n->n_actors; i++)
    for (uint32_t k = 0; k < i; k++)
      if (d->leader[i] == d->leader[k] && colour.of[i] == colour.of[k])
        return true;
  return false;
}

/* The index of the item that ends the symmetry. All items together must do so. */
static uint32_t find_culprit(struct diagnosis *d) {
  uint32_t good = 0;
  for (;;) {
    uint32_t bad = d->item.n;
    while (bad - good > 1) {
      const uint32_t middle = (good + bad) / 2;
      if (is_symmetric(d, middle))
        good = middle;
      else
        bad = middle;
    }
    const uint32_t found = good, stride = 1 + (d->item.n - bad) / (2 * LOOK_AHEAD);
    for (uint32_t i = 1; i <= LOOK_AHEAD && bad + i * stride < d->item.n && good == found; i++)
      good = is_symmetric(d, bad + i * stride) ? bad + i * stride : good;
    if (good == found)
      return found;
  }
}

/* The earlier item with which the culprit conflicts, as a use of an id does with a scan over
 * the ids. The culprit itself if it needs no other. A call with the result gives the next one.
 */
static uint32_t find_conflicting(struct diagnosis *d, uint32_t culprit) {
  uint32_t good = 0, bad = culprit;
  d->item.at[culprit].is_in_conflict = true;
  if (culprit == 0 || !is_symmetric(d, 0))
    return culprit;
  while (bad - good > 1) {
    const uint32_t middle = (good + bad) / 2;
    if (is_symmetric(d, middle))
      good = middle;
    else
      bad = middle;
  }
  return good;
}

/* ---- the cause ---- */

/* Later causes are more specific. */
enum cause {
  CAUSE_NONE,
  CAUSE_OFFSET,
  CAUSE_ASSIGNED,
  CAUSE_CONSTANT,
  CAUSE_INDEX,
  CAUSE_COPIES,
  CAUSE_COUNTER, /* a statement uses an id that another one counts */
  CAUSE_ARITHMETIC,
  CAUSE_COUNTED,
  CAUSE_SCAN,
  CAUSE_SEQUENCE,
  CAUSE_BROADCAST,
  CAUSE_RANGE,
  CAUSE_BITS,
  CAUSE_ORDER,
  CAUSE_SORTED
};

struct reading {
  const struct network *network;
  bool *is_id, *is_counted, *is_by_id, *is_index; /* by variable of the shape */
  uint64_t *id_fields; /* by family of channels: bit i % 64 if field i holds ids */
  bool has_grown;
  bool reads_wide; /* a statement reads an id from a variable with too many values to list */
  enum cause cause;
  struct span span;
  const struct ir_process *process; /* the owner of the edge */
  const struct ir_edge *edge;       /* is being read */
};

static bool is_variable(const struct ir_expr *e) {
  return e != NULL && (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) &&
         !e->variable->is_const;
}

/* True if the value of an expression may be an id, or is computed from one. */
static bool has_id(const struct reading *r, const struct ir_expr *e) {
  if (e == NULL || ir_is_vast(e) || ir_is_comparison(e->kind) || e->kind == IR_AND ||
      e->kind == IR_OR)
    return false;
  if (is_variable(e))
    return r->is_id[e->variable->variable];
  return e->kind == IR_SELF || has_id(r, e->a) || has_id(r, e->b);
}

static void mark(struct reading *r, bool *set, const struct ir_expr *e) {
  e = e != NULL && e->is_restored ? e->a : e;
  if (e != NULL && is_variable(e) && !set[e->variable->variable]) {
    r->has_grown = true;
    set[e->variable->variable] = true;
  }
}

/* The i of i + 1 or i - 1; any other expression itself. */
static const struct ir_expr *without_offset(const struct ir_expr *e) {
  const bool has_constant = e->b != NULL && e->b->kind == IR_CONST;
  return has_constant && (e->kind == IR_ADD || e->kind == IR_SUB) ? e->a : e;
}

static void spread_in(void *context, struct ir_expr *e) {
  struct reading *r = context;
  if (e->kind == IR_ELEMENT || e->kind == IR_CHECKED)
    mark(r, r->is_index, without_offset(e->a));
  if ((e->kind == IR_EQ || e->kind == IR_NE) && (has_id(r, e->a) || has_id(r, e->b))) {
    mark(r, r->is_id, e->a);
    mark(r, r->is_id, e->b);
  }
  if (e->kind == IR_ELEMENT && has_id(r, e->a))
    mark(r, r->is_by_id, e);
  if (e->kind == IR_ELEMENT && is_variable(e) && r->is_by_id[e->variable->variable])
    mark(r, r->is_id, without_offset(e->a));
}

static bool counts(const struct ir_effect *e) {
  return e->kind == IR_ASSIGN && is_variable(e->target) &&
         (e->value->kind == IR_ADD || e->value->kind == IR_SUB) &&
         ir_is_read(e->value, e->target->variable);
}

/* A sum such as 10 * time + id is no id. */
static bool mixes(const struct ir_expr *e) {
  return e->kind == IR_ADD && e->a->kind == IR_MUL && e->b->kind != IR_CONST;
}

static void spread_by(struct reading *r, const struct ir_effect *effect, uint32_t count) {
  for (uint32_t i = 0; i < count; i++) {
    const struct ir_effect *e = &effect[i];
    if (e->kind == IR_ASSIGN && has_id(r, e->value) && !mixes(e->value))
      mark(r, r->is_id, e->target);
    if (e->kind == IR_ASSIGN && has_id(r, e->target))
      mark(r, r->is_id, e->value);
    if (counts(e))
      mark(r, r->is_counted, e->target);
  }
}

static void spread_through_channel(struct reading *r, const struct ir_edge *edge) {
  const struct ir_operation o = ir_edge_operation(edge);
  if (o.n_values == 0)
    return;
  const struct channel_families families = channel_families_of(r->network->model, edge);
  for (uint32_t i = 0; i < o.n_values; i++)
    for (uint32_t k = 0; k < 2; k++) {
      uint64_t *fields = &r->id_fields[o.is_send ? families.sends[k] : families.receives[k]];
      const uint64_t bit = UINT64_C(1) << i % 64;
      if (o.is_send && has_id(r, o.value[i])) {
        r->has_grown |= (*fields & bit) == 0;
        *fields |= bit;
      } else if (!o.is_send && (*fields & bit) != 0) {
        mark(r, r->is_id, o.value[i]->kind == IR_MATCH ? o.value[i]->a : o.value[i]);
      }
    }
}

static bool differ(const struct ir_expr *a, const struct ir_expr *b) {
  return a != NULL && b != NULL && a->kind == IR_CONST && b->kind == IR_CONST &&
         a->value != b->value;
}

/* Marks what meets a constant in `a` that is another one in its copy `b`. */
static void compare_copies(struct reading *r, const struct ir_expr *a,
                           const struct ir_expr *b) {
  if (a == NULL || b == NULL || a->kind != b->kind || ir_is_vast(a))
    return;
  if (a->kind == IR_ELEMENT && differ(a->a, b->a))
    mark(r, r->is_by_id, a);
  if (ir_is_comparison(a->kind) && (differ(a->a, b->a) || differ(a->b, b->b))) {
    mark(r, r->is_id, a->a);
    mark(r, r->is_id, a->b);
  }
  compare_copies(r, a->a, b->a);
  compare_copies(r, a->b, b->b);
}

static void compare_edges(struct reading *r, const struct ir_edge *a, const struct ir_edge *b) {
  const struct ir_operation x = ir_edge_operation(a), y = ir_edge_operation(b);
  for (uint32_t i = 0; x.is_send && i < x.n_values && i < y.n_values; i++)
    if (differ(x.value[i], y.value[i]))
      r->id_fields[channel_families_of(r->network->model, a).sends[0]] |= UINT64_C(1) << i % 64;
  compare_copies(r, a->guard, b->guard);
  for (uint32_t i = 0; i < a->n_effects && i < b->n_effects; i++) {
    compare_copies(r, a->effect[i].target, b->effect[i].target);
    compare_copies(r, a->effect[i].value, b->effect[i].value);
    if (differ(a->effect[i].value, b->effect[i].value))
      mark(r, r->is_id, a->effect[i].target);
  }
}

/* Guesses which variables hold ids: whatever meets _pid, or a parameter or constant that
 * differs between similar processes. */
static void find_ids(struct reading *r) {
  const struct network *n = r->network;
  for (uint32_t i = 1; i < n->n_actors; i++) {
    const struct actor *a = &n->actor[i], *b = a - 1;
    for (uint32_t k = 0; a->process != b->process && network_is_alike(a->process, b->process) &&
                         k < a->process->n_edges;
         k++) {
      compare_edges(r, &a->process->edge[k], &b->process->edge[k]);
      compare_edges(r, &b->process->edge[k], &a->process->edge[k]);
    }
    for (uint32_t k = 0; a->process == b->process && a->argument != NULL &&
                         b->argument != NULL && k < a->process->n_parameters;
         k++)
      if (a->argument[k].value != b->argument[k].value && !a->process->variable[k]->is_const)
        r->is_id[a->process->variable[k]->variable] = true;
  }
  do {
    r->has_grown = false;
    for (uint32_t i = 0; i < n->n_actors; i++) {
      const struct ir_process *p = n->actor[i].process;
      if (i > 0 && p == n->actor[i - 1].process)
        continue;
      ir_visit_process(p, &(struct ir_visitor){spread_in, r});
      spread_by(r, p->start, p->n_starts);
      for (uint32_t k = 0; k < p->n_edges; k++) {
        spread_by(r, p->edge[k].effect, p->edge[k].n_effects);
        spread_through_channel(r, &p->edge[k]);
      }
    }
  } while (r->has_grown);
}

static void suspect(struct reading *r, enum cause cause, struct span span) {
  if (cause <= r->cause)
    return;
  r->cause = cause;
  r->span = span.source != NULL ? span : r->span;
}

static bool is_counted(const struct ir_expr *e, const void *reading) {
  return is_variable(e) && ((const struct reading *)reading)->is_counted[e->variable->variable];
}

static bool is_counter(const struct reading *r, const struct ir_expr *e) {
  return is_counted(e, r) && has_id(r, e);
}

static bool is_wide_id(const struct reading *r, const struct ir_expr *e) {
  return is_variable(e) && has_id(r, e) &&
         r->network->terms.cell[e->variable->first_slot].values.is_any;
}

/* Where an id has too many values, even its harmless uses are asymmetric. The statement that
 * makes those values is to blame. */
static void find_counting(struct reading *r) {
  const struct network *n = r->network;
  for (const struct actor *a = n->actor; a < n->actor + n->n_actors; a++)
    for (const struct ir_edge *e = a->process->edge; e < a->process->edge + a->process->n_edges;
         e++)
      for (uint32_t i = 0; i < e->n_effects; i++)
        if (counts(&e->effect[i]) && is_wide_id(r, e->effect[i].target))
          suspect(r, CAUSE_COUNTED, e->span);
}

/* The next statement of the process that counts the variable, or else the one being read. */
static struct span counting_of(const struct reading *r, const struct ir_variable *v) {
  const struct ir_process *p = r->process;
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = &p->edge[((uint32_t)(r->edge - p->edge) + i) % p->n_edges];
    for (uint32_t k = 0; k < e->n_effects; k++)
      if (counts(&e->effect[k]) && e->effect[k].target->variable == v)
        return e->effect[k].span;
  }
  return r->edge->span;
}

/* The effects that clear dead variables are not the author's. */
static void read_effects(struct reading *r, const struct ir_edge *edge) {
  edge = ir_original_edge(r->process, (uint32_t)(edge - r->process->edge));
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ir_effect *e = &edge->effect[i];
    if (e->kind == IR_ASSIGN && has_id(r, e->target) &&
        (counts(e) || e->value->kind == IR_CONST))
      suspect(r, counts(e) ? CAUSE_SCAN : CAUSE_ASSIGNED, edge->span);
  }
}

static void read_expr(void *context, struct ir_expr *e) {
  struct reading *r = context;
  r->reads_wide |= is_wide_id(r, e);
  const bool a = has_id(r, e->a), b = has_id(r, e->b);
  const bool has_constant =
      (e->a != NULL && e->a->kind == IR_CONST) || (e->b != NULL && e->b->kind == IR_CONST);
  if (is_counter(r, e) && r->cause < CAUSE_COUNTER)
    suspect(r, CAUSE_COUNTER, counting_of(r, e->variable));
  if (e->kind == IR_ELEMENT && is_variable(e) && r->is_by_id[e->variable->variable] &&
      has_constant)
    suspect(r, CAUSE_INDEX, e->span);
  if ((!a && !b) || e->is_restored || e->kind == IR_ELEMENT)
    return;
  if (ir_is_order(e->kind) && !is_counter(r, e->a) && !is_counter(r, e->b))
    suspect(r, CAUSE_ORDER, e->span);
  if ((e->kind == IR_SHL || e->kind == IR_SHR) && b)
    suspect(r, CAUSE_BITS, e->span);
  if (ir_arity(e->kind) == 2 && !ir_operator_is(e->kind, IR_BOOLEAN))
    suspect(r, without_offset(e) == e ? CAUSE_ARITHMETIC : CAUSE_OFFSET, e->span);
  if ((e->kind == IR_EQ || e->kind == IR_NE) && has_constant)
    suspect(r, CAUSE_CONSTANT, e->span);
}

static void read_step(struct reading *r, const struct actor *a, const struct step *s) {
  for (uint32_t i = 0; i < s->executes.n; i++) {
    const struct ir_edge *e = a->edge[s->executes.at[i].key];
    const struct ir_process one = {.n_edges = 1, .edge = e};
    const enum cause before = r->cause;
    r->process = a->process;
    r->edge = e;
    read_effects(r, e);
    ir_visit_process(&one, &(struct ir_visitor){read_expr, r});
    if (r->cause == CAUSE_SCAN && before < CAUSE_SCAN && s->executes.n > 2 &&
        (a->process->location[e->to].flags & IR_IN_DSTEP))
      r->cause = CAUSE_SEQUENCE;
    if (a->first_edge[e->from + 1] - a->first_edge[e->from] > 1 && r->cause == CAUSE_INDEX &&
        (a->process->location[e->from].flags & IR_IN_DSTEP))
      suspect(r, CAUSE_SEQUENCE, e->span);
  }
  const struct ir_edge *first =
      ir_original_edge(a->process, (uint32_t)(a->edge[s->edge] - a->process->edge));
  if (first->operation != NULL && ir_any_subexpr(first->operation->channel, is_counted, r))
    suspect(r,
            first->operation->is_send && atomic_continues(a->process, first) ? CAUSE_BROADCAST
                                                                             : CAUSE_SCAN,
            first->span);
  if (s->flags & STEP_SORTED)
    suspect(r, CAUSE_SORTED, a->edge[s->edge]->span);
  if (s->faults[PHASE_EFFECT].of[FAULT_ERROR] == TERM_TRUE ||
      s->faults[PHASE_GUARD].of[FAULT_ERROR] == TERM_TRUE)
    suspect(r, CAUSE_RANGE, a->edge[s->edge]->span);
}

static void read_node(const struct diagnosis *d, struct reading *r, struct item item) {
  const struct network *n = d->network;
  for (uint32_t i = item.index; i < n->n_actors; i++) {
    const struct actor *a = &n->actor[i];
    const struct node *node = &a->node[item.location];
    if (d->leader[i] != item.index || !node->is_covered)
      continue;
    if (r->span.source == NULL)
      r->span = node->n_steps > 0 ? a->edge[a->step.at[node->first_step].edge]->span
                                  : a->process->span;
    if (a->process != n->actor[item.index].process)
      suspect(r, CAUSE_COPIES, r->span);
    for (uint32_t k = 0; k < node->n_steps; k++)
      read_step(r, a, &a->step.at[node->first_step + k]);
  }
}

static struct reading open_reading(const struct network *n) {
  const size_t size = n->shape->n_variables + (size_t)1;
  bool *flags = ARENA_ARRAY(n->arena, 4 * size, bool);
  struct reading r = {.network = n,
                      .is_id = flags,
                      .is_counted = flags + size,
                      .is_by_id = flags + 2 * size,
                      .is_index = flags + 3 * size,
                      .id_fields =
                          ARENA_ARRAY(n->arena, channel_families_count(n->model), uint64_t)};
  find_ids(&r);
  return r;
}

static bool is_scanning(const struct reading *r, const struct ir_effect *e) {
  return counts(e) && (has_id(r, e->target) || r->is_index[e->target->variable->variable]);
}

static const struct ir_edge *scan_of(const struct reading *r, struct item item) {
  const struct actor *a = &r->network->actor[item.index];
  const struct node *node = &a->node[item.location];
  for (uint32_t k = 0; k < node->n_steps; k++) {
    const struct bindings *executes = &a->step.at[node->first_step + k].executes;
    for (uint32_t i = 0; i < executes->n; i++) {
      const struct ir_edge *edge = a->edge[executes->at[i].key];
      for (uint32_t j = 0; j < edge->n_effects; j++)
        if (is_scanning(r, &edge->effect[j]))
          return edge;
    }
  }
  return NULL;
}

/* A loop over the ids conflicts with each harmless use of them, and the later of the two would
 * be the culprit. So these loops come after all other nodes. */
static void defer_scans(struct diagnosis *d, const struct reading *r) {
  struct item *scans = ARENA_ARRAY(d->network->arena, d->item.n + 1, struct item);
  uint32_t n_scans = 0, n = 0;
  for (uint32_t i = 0; i < d->item.n && d->item.at[i].kind == ITEM_CODE; i++) {
    struct item item = d->item.at[i];
    item.scan = scan_of(r, item);
    if (item.scan != NULL)
      scans[n_scans++] = item;
    else
      d->item.at[n++] = item;
  }
  for (uint32_t i = 0; i < n_scans; i++)
    d->item.at[n + i] = scans[i];
}

static struct ts_obstacle describe_node(struct diagnosis *d, struct reading r,
                                        uint32_t culprit) {
  static const char *const text[] = {
      [CAUSE_NONE] = "the processes are treated differently",
      [CAUSE_OFFSET] = "ids are used in arithmetic",
      [CAUSE_ASSIGNED] = "an id is set to a constant",
      [CAUSE_CONSTANT] = "an id is compared with a constant",
      [CAUSE_INDEX] = "an array of the processes has a constant index",
      [CAUSE_COPIES] = "the copies of a process differ in more than their ids",
      [CAUSE_COUNTER] = "a loop visits the ids in a fixed order",
      [CAUSE_ARITHMETIC] = "ids are used in arithmetic",
      [CAUSE_COUNTED] = "a variable that holds ids is counted up or down",
      [CAUSE_SCAN] = "a loop visits the ids in a fixed order",
      [CAUSE_SEQUENCE] = "a d_step tries the ids in a fixed order",
      [CAUSE_BROADCAST] =
          "a loop over the ids may block at a send, or sends twice to one channel",
      [CAUSE_RANGE] = "a statement raises an error for some ids",
      [CAUSE_BITS] = "ids select the bits of a mask",
      [CAUSE_ORDER] = "ids are compared with <, <=, > or >=",
      [CAUSE_SORTED] = "a sorted send orders messages by id"};
  const struct ir_edge *scan = d->item.at[culprit].scan;
  read_node(d, &r, d->item.at[culprit]);
  if (scan != NULL && r.cause < CAUSE_CONSTANT)
    suspect(&r, CAUSE_SCAN, scan->span);
  for (uint32_t i = 0;
       i < MAX_CONFLICTING && r.cause < CAUSE_SCAN && !d->item.at[culprit].is_in_conflict;
       i++) {
    culprit = find_conflicting(d, culprit);
    read_node(d, &r, d->item.at[culprit]);
  }
  if (r.reads_wide && r.cause != CAUSE_COUNTER)
    find_counting(&r);
  return (struct ts_obstacle){text[r.cause], ir_position(r.span)};
}

struct ts_obstacle group_obstacle(struct machine *machine, struct preserved preserved) {
  struct network *n = machine->network;
  struct diagnosis d = {.machine = machine,
                        .network = n,
                        .is_own = preserved.is_own,
                        .leader = ARENA_ARRAY(n->arena, n->n_actors, uint32_t),
                        .size = ARENA_ARRAY(n->arena, n->n_actors, uint32_t)};
  list_items(&d, preserved);
  if (!d.has_family)
    return (struct ts_obstacle){0};
  if (is_symmetric(&d, d.item.n))
    return (struct ts_obstacle){"the processes can neither be swapped nor rotated", {0}};
  if (n->joined != TS_NONE && !is_symmetric(&d, 0))
    return n->join;
  const struct reading reading = open_reading(n);
  defer_scans(&d, &reading);
  const uint32_t culprit = find_culprit(&d);
  const struct item item = d.item.at[culprit];
  if (item.kind == ITEM_CODE)
    return describe_node(&d, reading, culprit);
  return obstacle_blame(n->model, item, "the processes");
}
