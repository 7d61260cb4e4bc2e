/* buffers.c - store buffers, for total and partial store order.
 *
 * A process has a queue of delayed values for each cell that it stores, with the newest first.
 * It loads its own newest value if there is one. An arrival commits the oldest value of a
 * queue. Under TSO, one more queue lists the cells in the order of their stores, and only the
 * first may be committed. Unused entries are zero.
 *
 * A data flow analysis bounds the queues at each location, so that no code is generated for
 * entries that cannot be in use. rewrite_edge() follows the same rules as that analysis, in the
 * same order, so that `now` always bounds the queues at the effect that is being added.
 */
#include "ir/weak/claims.h"
#include "ir/weak/fairness.h"
#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

#include <string.h>

/* Bounds on the delayed stores at one point of a process. */
struct pending {
  uint32_t total;
  struct pending_cell {
    uint32_t n;
    struct span origin; /* the stores' statement; the variable's span if there may be several */
  } *cell;
};

/* The queues of one variable's cells. Each member has the shape of that variable. */
struct queues {
  uint32_t depth;
  struct ir_variable *count;
  struct ir_variable **value; /* by age */
};

struct buffers {
  struct weak *weak;
  struct weak_process *process;
  uint32_t bound;
  bool is_ordered;             /* TSO */
  const bool *empties;         /* by edge: it commits the whole buffer */
  bool has_committed;          /* the edge that is being built */
  struct pending *at;          /* by location */
  struct pending now, largest; /* in the edge that is being built; the maximum over all edges */
  struct queues *queues;       /* by global */
  struct ir_variable *order;   /* 1 + the cell of each store, the oldest first */
  struct ir_variable *index, *is_full; /* scratch */
  struct ir_variable *had_stores; /* scratch: earlier events left stores; only with claims */
  struct weak_watch watch;        /* without a phase unless liveness is checked */
  uint32_t *offer;                /* by location: that of offer_commit() before it, or 0 */
  struct weak_edges out;
};

/* ---- the analysis ---- */

static struct pending new_pending(const struct weak *w) {
  return (struct pending){0, ARENA_ARRAY(w->arena, w->cells.n + 1, struct pending_cell)};
}

static void set_now(struct buffers *b, const struct pending *from) {
  static const struct pending_cell none = {0};
  b->now.total = from == NULL ? 0 : from->total;
  for (uint32_t c = 0; c < b->weak->cells.n; c++)
    b->now.cell[c] = from == NULL ? none : from->cell[c];
}

/* True if that changes the origin. */
static bool add_origin(const struct weak *w, struct pending *to, uint32_t c, struct span span) {
  const struct span before = to->cell[c].origin;
  const bool is_same = before.source == span.source && before.begin == span.begin;
  to->cell[c].origin = to->cell[c].n == 0 || is_same ? span : w->cells.at[c].variable->span;
  return to->cell[c].origin.source != before.source || to->cell[c].origin.begin != before.begin;
}

/* Raises `to` to `now`. True if that changes it. */
static bool join_now(const struct buffers *b, struct pending *to) {
  bool has_changed = b->now.total > to->total;
  to->total = has_changed ? b->now.total : to->total;
  for (uint32_t c = 0; c < b->weak->cells.n; c++) {
    if (b->now.cell[c].n > 0)
      has_changed |= add_origin(b->weak, to, c, b->now.cell[c].origin);
    if (b->now.cell[c].n > to->cell[c].n) {
      to->cell[c].n = b->now.cell[c].n;
      has_changed = true;
    }
  }
  return has_changed;
}

static void count_store(struct buffers *b, const struct ir_effect *store) {
  const struct ts_range cells = weak_cells(b->weak, store->target);
  b->now.total = MIN_OF(b->now.total + 1, b->bound);
  for (uint32_t c = cells.first; c < cells.first + cells.n; c++) {
    add_origin(b->weak, &b->now, c, store->span);
    b->now.cell[c].n = MIN_OF(b->now.cell[c].n + 1, b->bound);
  }
}

/* By edge. Under PSO, a locked instruction commits only its own cells. */
static const bool *find_emptying(const struct buffers *b) {
  struct weak *w = b->weak;
  bool *empties = ARENA_ARRAY(w->arena, b->process->edges.n + 1, bool);
  for (uint32_t i = 0; i < b->process->edges.n; i++) {
    const struct weak_edge *e = &b->process->edges.at[i];
    empties[i] = e->is_fence || e->is_channel_fence || weak_may_hand_over(w, &e->edge) ||
                 weak_has_fencing_effect(w, &e->edge) ||
                 (weak_is_locked(w, b->process, i) && (b->is_ordered || !weak_revised(w)));
  }
  return empties;
}

static bool delays_store(const struct weak *w, const struct weak_edge *e) {
  for (uint32_t k = 0; k < e->edge.n_effects; k++)
    if (weak_delays(w, e, k))
      return true;
  return false;
}

/* Arrivals only shorten the queues, so they need not be considered. */
static void analyse(struct buffers *b) {
  struct weak *w = b->weak;
  const struct weak_process *p = b->process;
  b->at = ARENA_ARRAY(w->arena, p->locations.n, struct pending);
  for (uint32_t i = 0; i < p->locations.n; i++)
    b->at[i] = new_pending(w);
  b->empties = find_emptying(b);
  b->now = new_pending(w);
  b->largest = new_pending(w);
  for (bool again = true; again;) {
    again = false;
    arena_poll(w->arena);
    for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++) {
      set_now(b, b->empties[e - p->edges.at] ? NULL : &b->at[e->edge.from]);
      for (uint32_t i = 0; i < e->edge.n_effects; i++)
        if (weak_delays(w, e, i))
          count_store(b, &e->edge.effect[i]);
      again |= join_now(b, &b->at[e->edge.to]);
      join_now(b, &b->largest);
    }
  }
}

/* The bound on the queue of any cell that a reference may denote. */
static uint32_t depth_of(const struct buffers *b, const struct pending *pending,
                         const struct ir_expr *reference) {
  const struct ts_range cells = weak_cells(b->weak, reference);
  uint32_t depth = 0;
  for (uint32_t c = cells.first; c < cells.first + cells.n; c++)
    depth = MAX_OF(pending->cell[c].n, depth);
  return depth;
}

/* ---- variables ---- */

static void add_queues(struct buffers *b, struct ir_variable *v) {
  struct weak *w = b->weak;
  struct ir_process *owner = b->process->process;
  struct queues *q = &b->queues[v->position];
  q->depth = depth_of(b, &b->largest, &(struct ir_expr){.kind = IR_VARIABLE, .variable = v});
  if (q->depth == 0)
    return;
  q->count = weak_new_copy(w, owner, v, "delayed", weak_counter_type(w, q->depth));
  q->value = ARENA_ARRAY(w->arena, q->depth, struct ir_variable *);
  for (uint32_t age = 0; age < q->depth; age++)
    q->value[age] = weak_new_copy(w, owner, v, arena_printf(w->arena, "store%u", age), NULL);
  *ARENA_PUSH(w->arena, &owner->buffers) = (struct ir_buffer){v, q->count, q->value[0]};
}

static const struct queues *queues_of(const struct buffers *b, uint32_t cell) {
  return &b->queues[b->weak->cells.at[cell].variable->position];
}

static struct ir_expr *count_of(const struct buffers *b, uint32_t cell) {
  return weak_element(b->weak, queues_of(b, cell)->count, b->weak->cells.at[cell].index);
}

static struct ir_expr *value_of(const struct buffers *b, uint32_t cell, uint32_t age) {
  return weak_element(b->weak, queues_of(b, cell)->value[age], b->weak->cells.at[cell].index);
}

static struct ir_expr *memory_of(const struct buffers *b, uint32_t cell) {
  return weak_element(b->weak, b->weak->cells.at[cell].variable, b->weak->cells.at[cell].index);
}

static void add_variables(struct buffers *b, struct ir_variable *phases) {
  struct weak *w = b->weak;
  struct ir_process *owner = b->process->process;
  b->queues = ARENA_ARRAY(w->arena, w->n_globals, struct queues);
  for (uint32_t c = 0; c < w->cells.n; c++)
    if (w->cells.at[c].index == 0)
      add_queues(b, w->cells.at[c].variable);
  if (b->is_ordered)
    b->order = owner->order =
        weak_new_counter(w, owner, "_order", w->cells.n, b->largest.total);
  if (w->has_claims)
    b->had_stores = weak_new_counter(w, owner, "_had_stores", 1, 0);
  if (phases == NULL)
    return;
  b->watch.n_queues = b->is_ordered ? 1 : w->cells.n;
  b->watch.length = ARENA_ARRAY(w->arena, b->watch.n_queues, struct ir_expr *);
  for (uint32_t c = 0; c < b->watch.n_queues; c++)
    if (b->is_ordered || b->largest.cell[c].n > 0)
      b->watch.length[c] = b->is_ordered ? weak_element(w, b->order, 0) : count_of(b, c);
  b->watch.phase = weak_at(w, phases, weak_node(w, (struct ir_expr){.kind = IR_SELF}));
  weak_watch_open(w, &b->watch, owner);
}

/* ---- loads ---- */

static struct ir_expr *load_own_store(void *buffers, const struct weak_load *load) {
  struct buffers *b = buffers;
  struct weak *w = b->weak;
  struct ir_expr *reference = load->source;
  if (depth_of(b, &b->now, reference) == 0)
    return reference;
  const struct queues *q = &b->queues[reference->variable->position];
  return weak_load_if(w, weak_at(w, q->count, reference->a),
                      weak_at(w, q->value[0], reference->a), reference);
}

/* Whether a load from memory misses a store depends on the other processes (explain/marks.c).
 */
static void mark_loads(struct weak_builder *e, const struct weak_loads *loads) {
  struct weak *w = e->weak;
  for (uint32_t i = 0; i < loads->n; i++) {
    const struct weak_load *load = &loads->at[i];
    if (weak_role(w, load->source) != TS_DELAYED)
      continue;
    struct ir_expr *is_from_memory =
        load->value->is_load ? weak_with(w, IR_EQ, load->value->a, 0) : NULL;
    weak_mark_load(e,
                   (struct ir_mark){.condition = weak_and(w, load->condition, is_from_memory),
                                    .reference = load->source,
                                    .value = load->value},
                   load->effect == NULL);
  }
}

/* ---- commits ---- */

static void clear_if(struct weak_builder *e, struct ir_expr *condition,
                     struct ir_expr *target) {
  struct weak *w = e->weak;
  weak_assign(e, target, weak_if(w, condition, weak_number(w, 0), weak_node(w, *target)));
}

/* Commits all stores of a cell at once, if the condition holds or is NULL. */
static void commit_cell(struct buffers *b, struct weak_builder *e, uint32_t c,
                        struct ir_expr *condition) {
  struct weak *w = b->weak;
  for (uint32_t age = b->now.cell[c].n; age-- > 0;)
    weak_mark(e, (struct ir_mark){.kind = TS_MARK_COMMIT,
                                  .condition = weak_and(
                                      w, condition, weak_with(w, IR_GT, count_of(b, c), age)),
                                  .reference = memory_of(b, c),
                                  .value = value_of(b, c, age),
                                  .entry = b->is_ordered ? c + 1 : 0});
  weak_assign(
      e, memory_of(b, c),
      weak_if(w, weak_and(w, condition, count_of(b, c)), value_of(b, c, 0), memory_of(b, c)));
  for (uint32_t age = 0; age < b->now.cell[c].n; age++)
    clear_if(e, condition, value_of(b, c, age));
  clear_if(e, condition, count_of(b, c));
}

/* Likewise for the whole buffer. */
static void commit_all(struct buffers *b, struct weak_builder *e, struct ir_expr *condition) {
  for (uint32_t c = 0; c < b->weak->cells.n; c++)
    if (b->now.cell[c].n > 0)
      commit_cell(b, e, c, condition);
  for (uint32_t i = 0; b->is_ordered && i < b->now.total; i++)
    clear_if(e, condition, weak_element(b->weak, b->order, i));
}

/* For a condition that the commits may falsify. The caller clears its copy in `is_full`. */
static void commit_all_if(struct buffers *b, struct weak_builder *e,
                          struct ir_expr *condition) {
  struct weak *w = b->weak;
  if (b->is_full == NULL)
    b->is_full = weak_new_counter(w, b->process->process, "_is_full", 1, 0);
  weak_assign(e, weak_element(w, b->is_full, 0), condition);
  commit_all(b, e, weak_element(w, b->is_full, 0));
}

static void commit_oldest(struct buffers *b, struct weak_builder *e, uint32_t c) {
  struct weak *w = b->weak;
  const uint32_t depth = b->now.cell[c].n;
  struct ir_expr *oldest = value_of(b, c, 0);
  for (uint32_t age = 1; age < depth; age++)
    oldest =
        weak_if(w, weak_with(w, IR_EQ, count_of(b, c), age + 1), value_of(b, c, age), oldest);
  weak_mark(e, (struct ir_mark){
                   .kind = TS_MARK_COMMIT, .reference = memory_of(b, c), .value = oldest});
  weak_assign(e, memory_of(b, c), oldest);
  for (uint32_t age = 0; age < depth; age++)
    clear_if(e, age + 1 == depth ? NULL : weak_with(w, IR_EQ, count_of(b, c), age + 1),
             value_of(b, c, age));
  weak_assign(e, count_of(b, c), weak_with(w, IR_SUB, count_of(b, c), 1));
  for (uint32_t i = 0; b->is_ordered && i < b->now.total; i++)
    weak_assign(e, weak_element(w, b->order, i),
                i + 1 < b->now.total ? weak_element(w, b->order, i + 1) : weak_number(w, 0));
}

/* ---- stores ---- */

static bool may_read_memory(const struct ir_expr *x, const void *weak) {
  return weak_role(weak, x) == TS_DELAYED;
}

/* Stops at a full buffer or queue, or commits it. `index` is that of the store's target. */
static void make_room(struct buffers *b, struct weak_builder *e, const struct ir_effect *store,
                      struct ir_expr *index) {
  struct weak *w = b->weak;
  const uint32_t most = b->is_ordered ? b->now.total : depth_of(b, &b->now, store->target);
  if (most < b->bound)
    return;
  /* There is room while `used` is below `limit`. */
  struct ir_expr *used = weak_at(w, b->queues[store->target->variable->position].count, index);
  uint32_t limit = b->bound;
  if (b->is_ordered) { /* the last entry of the order must be free */
    used = weak_element(w, b->order, b->bound - 1);
    limit = 1;
  }
  if (w->options->when_full != TS_FULL_COMMITS) {
    weak_update(e, used, weak_below(w, used, limit, store->span)); /* only for the check */
    return;
  }
  w->notes->lacks_runs = true;
  commit_all_if(b, e, weak_with(w, IR_GE, used, limit));
  if (w->was_full != NULL) {
    struct ir_expr *was_full = weak_element(w, w->was_full, 0);
    weak_update(e, was_full, weak_binary(w, IR_OR, was_full, weak_element(w, b->is_full, 0)));
  }
  weak_set(e, weak_element(w, b->is_full, 0), 0);
}

/* Puts the cell into the first free entry of the order. */
static void append_to_order(struct buffers *b, struct weak_builder *e, struct ir_expr *cell) {
  struct weak *w = b->weak;
  for (uint32_t i = b->now.total; i-- > 0;) {
    struct ir_expr *is_first_free =
        weak_and(w, weak_with(w, IR_EQ, weak_element(w, b->order, i), 0),
                 i == 0 ? NULL : weak_element(w, b->order, i - 1));
    weak_assign(
        e, weak_element(w, b->order, i),
        weak_if(w, is_first_free, weak_with(w, IR_ADD, cell, 1), weak_element(w, b->order, i)));
  }
}

/* The stored value is evaluated after older ones have moved up. That leaves the newest and the
 * count as they were, and so changes no load. An index that reads memory is evaluated once,
 * since the store may change it. */
static void delay_store(struct buffers *b, struct weak_builder *e, struct ir_effect store) {
  struct weak *w = b->weak;
  struct ir_variable *v = store.target->variable;
  const struct queues *q = &b->queues[v->position];
  struct ir_expr *index = v->is_array ? store.target->a : weak_number(w, 0);
  const bool keeps_index = ir_any_subexpr(index, may_read_memory, w);
  if (keeps_index) {
    static const struct ir_type int_type = {.name = "int", .bits = 32, .is_signed = true};
    if (b->index == NULL)
      b->index = weak_new_scratch(w, b->process->process,
                                  &(struct ir_variable){.name = "_index", .type = &int_type});
    weak_assign(e, weak_element(w, b->index, 0), index);
    index = weak_node(
        w, (struct ir_expr){.kind = IR_VARIABLE, .variable = b->index, .span = index->span});
  }
  make_room(b, e, &store, index);
  count_store(b, &store);
  for (uint32_t age = depth_of(b, &b->now, store.target); age-- > 1;)
    weak_assign(e, weak_at(w, q->value[age], index), weak_at(w, q->value[age - 1], index));
  store.target = weak_at(w, q->value[0], index);
  weak_keep(e, store);
  weak_mark(e, (struct ir_mark){.kind = TS_MARK_DELAY,
                                .reference = weak_at(w, v, index),
                                .value = weak_at(w, q->value[0], index)});
  weak_assign(e, weak_at(w, q->count, index),
              weak_with(w, IR_ADD, weak_at(w, q->count, index), 1));
  struct ir_expr *cell = weak_with(w, IR_ADD, index, w->global[v->position].first_cell);
  if (b->is_ordered)
    append_to_order(b, e, cell);
  if (b->watch.phase != NULL)
    weak_watch_progress(e, &b->watch, cell);
  if (keeps_index)
    weak_set(e, weak_element(w, b->index, 0), 0);
}

/* ---- edges ---- */

/* The sender of a rendezvous can have no effects, so it waits for its buffer instead of
 * emptying it. That would show where waiting enables an `else` or ends an atomic sequence. */
static bool check_rendezvous(const struct buffers *b, const struct ir_edge *send) {
  const struct weak_process *p = b->process;
  bool may_wait = p->is_stored[send->from];
  for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++)
    if (e->edge.from == send->from && e->edge.guard != NULL && e->edge.guard->kind == IR_ELSE)
      may_wait = false;
  if (may_wait)
    return true;
  diag_error(b->weak->diag, send->span,
             "--memory-model cannot treat a rendezvous beside 'else' or inside an atomic "
             "sequence, while a store may be delayed");
  diag_hint(b->weak->diag, "call fence() before it");
  return false;
}

/* Waiting would make a fence of a buffered send, although this reading doubts that. */
static bool check_doubted_send(struct weak *w, const struct weak_edge *send) {
  if (send->is_channel_fence || w->reading == TS_READ_USUAL)
    return true;
  diag_error(w->diag, send->edge.span,
             "this reading needs to know whether a send is a rendezvous");
  diag_hint(
      w->diag,
      "name a global channel, or add --locked LINE if the send is a fence in the real program");
  return false;
}

/* Of the stores to one variable, or with NULL of all. */
static struct ir_expr *is_empty(const struct buffers *b, const struct pending *pending,
                                const struct ir_variable *only) {
  struct weak *w = b->weak;
  struct ir_expr *all = NULL;
  for (uint32_t c = 0; c < w->cells.n; c++)
    if (pending->cell[c].n > 0 && (only == NULL || w->cells.at[c].variable == only))
      all = weak_and(w, all, weak_with(w, IR_EQ, count_of(b, c), 0));
  return all;
}

/* `now` must allow a delayed store. */
static struct ir_expr *has_stores(const struct buffers *b) {
  return weak_with(b->weak, IR_EQ, is_empty(b, &b->now, NULL), 0);
}

/* True if the event may end with this edge, or with a rendezvous right after it. */
static bool may_end_event(const struct buffers *b, const struct ir_edge *edge) {
  const struct weak_process *p = b->process;
  bool ends = !weak_is_held(p, edge);
  for (uint32_t i = 0; i < p->edges.n && !ends; i++)
    ends = p->edges.at[i].edge.from == edge->to &&
           weak_may_hand_over(b->weak, &p->edges.at[i].edge);
  return ends;
}

/* True if a claim could tell an event that ends with this edge, and then the commits of its
 * stores, from the same event under sequential consistency. A lone store shows only when it is
 * committed, but not if something else changes with it. */
static bool may_show_commit(const struct buffers *b, const struct ir_edge *e, bool delays) {
  const struct weak_process *p = b->process;
  if (!b->weak->has_claims || (b->now.total == 0 && !delays) || weak_is_held(p, e))
    return false;
  const bool ends_sequence = !p->is_stored[e->from];
  const bool changes_more = e->operation != NULL || e->n_effects > 1 || weak_is_observed(p, e);
  return ends_sequence || (delays && (changes_more || b->weak->counts_steps));
}

/* For the first edge of an event that has more edges. offer_commit() reads the result. */
static void note_earlier_stores(const struct buffers *b, struct weak_builder *e) {
  if (b->had_stores != NULL && b->now.total > 0)
    weak_assign(e, weak_element(b->weak, b->had_stores, 0), has_stores(b));
}

/* For an edge that commits the whole buffer, and is not the first of its event. The order of
 * the event's commits then shows in no state. If an earlier event has set `was_full`, the
 * claims have already stopped. */
static void forget_earlier_stores(const struct buffers *b, struct weak_builder *e) {
  struct weak *w = b->weak;
  if (b->had_stores != NULL)
    weak_set(e, weak_element(w, b->had_stores, 0), 0);
  if (w->was_full != NULL)
    weak_set(e, weak_element(w, w->was_full, 0), 0);
}

/* Lets the event go on to a choice, which may commit the whole buffer at once if all its stores
 * are of this event. Changes `now`. */
static void offer_commit(struct buffers *b, struct ir_edge *e) {
  struct weak *w = b->weak;
  if (b->offer[e->to] == 0) {
    const uint32_t at = weak_add_location(w, b->process, e->to, 0);
    b->offer[e->to] = at;
    struct weak_builder commits = {
        .weak = w, .edge = weak_implicit_edge(at, e->to, "all stores arrive at once")};
    struct weak_builder stays = {.weak = w,
                                 .edge = weak_implicit_edge(at, e->to, "stores stay delayed")};
    weak_set(&stays, weak_element(w, b->had_stores, 0), 0);
    weak_finish(&stays, &b->out);
    set_now(b, &b->at[e->to]);
    commits.edge.guard =
        weak_and(w, weak_with(w, IR_EQ, weak_element(w, b->had_stores, 0), 0), has_stores(b));
    commit_all(b, &commits, NULL);
    forget_earlier_stores(b, &commits);
    if (b->watch.phase != NULL)
      weak_watch_settle(&commits, &b->watch);
    weak_finish(&commits, &b->out);
  }
  e->to = b->offer[e->to];
  e->flags |= IR_KEEPS_CONTROL;
}

/* Stops the claims if the condition holds, which says that the edge is about to commit a store
 * of an earlier event. They keep the run in which that store arrives just before. */
static void note_forced(struct weak_builder *e, struct ir_expr *condition) {
  struct weak *w = e->weak;
  if (!weak_claims_see_commits(w) || !weak_revised(w))
    return;
  if (w->was_forced == NULL)
    w->was_forced = weak_new_counter(w, NULL, "_was_forced", 1, 0);
  struct ir_expr *was_forced = weak_element(w, w->was_forced, 0);
  weak_update(e, was_forced, weak_binary(w, IR_OR, was_forced, condition));
}

static void empty_buffer(struct buffers *b, struct weak_builder *e, bool begins_event) {
  if (b->had_stores != NULL)
    note_forced(e, begins_event ? has_stores(b) : weak_element(b->weak, b->had_stores, 0));
  commit_all(b, e, NULL);
  set_now(b, NULL);
  if (!begins_event)
    forget_earlier_stores(b, e);
  b->has_committed = true;
}

/* Commits the cell of a locked access, if the condition holds or is NULL. Under TSO, that takes
 * the whole buffer. */
static void commit_locked(struct buffers *b, struct weak_builder *e,
                          const struct weak_edge *original, const struct ir_expr *reference,
                          struct ir_expr *condition) {
  struct weak *w = b->weak;
  const struct ts_range cells = weak_cells(w, reference);
  const bool is_fence =
      b->is_ordered && weak_is_sure_memory(w, reference) && !original->continues_exchange;
  for (uint32_t c = cells.first; c < cells.first + cells.n && !is_fence; c++) {
    if (b->now.cell[c].n == 0)
      continue;
    struct ir_expr *is_meant = weak_and(
        w, condition, cells.n == 1 ? NULL : weak_with(w, IR_EQ, reference->a, c - cells.first));
    if (!original->follows_store ||
        !weak_may_have_stored_variable(w, b->process, original->edge.from, reference->variable))
      note_forced(e, weak_and(w, is_meant, count_of(b, c)));
    if (b->is_ordered) {
      commit_all_if(b, e, weak_and(w, is_meant, weak_with(w, IR_NE, count_of(b, c), 0)));
      weak_set(e, weak_element(w, b->is_full, 0), 0);
    } else {
      commit_cell(b, e, c, is_meant);
    }
    b->has_committed = true;
  }
}

static void follow_loads(struct buffers *b, struct weak_builder *e,
                         const struct weak_edge *original, const struct weak_loads *loads) {
  mark_loads(e, loads);
  for (const struct weak_load *l = loads->at; l != NULL && l < loads->at + loads->n; l++)
    if (l->is_locked && weak_is_program_load(l) &&
        (!l->is_inherited || l->edge->exchanged.n > 0))
      commit_locked(b, e, original, l->source, l->condition);
}

static void rewrite_effects(struct buffers *b, struct weak_builder *e,
                            struct weak_reader *reader, const struct weak_edge *original) {
  for (uint32_t k = 0; k < original->edge.n_effects; k++) {
    const struct ir_effect effect = weak_read_effect(reader, original, k);
    follow_loads(b, e, original, &reader->loads);
    if (weak_locks(b->weak, original, original->edge.effect[k].target))
      commit_locked(b, e, original, effect.target, NULL);
    if (weak_delays(b->weak, original, k))
      delay_store(b, e, effect);
    else
      weak_keep(e, effect);
  }
}

static bool rewrite_edge(struct buffers *b, uint32_t i) {
  struct weak *w = b->weak;
  const struct weak_process *p = b->process;
  const struct weak_edge *original = &p->edges.at[i];
  struct weak_reader reader = {.weak = w, .replace = load_own_store, .context = b};
  set_now(b, &b->at[original->edge.from]);
  struct weak_builder e = {.weak = w, .edge = weak_read_conditions(&reader, p, i)};
  if (weak_may_hand_over(w, &e.edge)) {
    mark_loads(&e, &reader.loads);
    e.edge.guard = weak_and(w, is_empty(b, &b->now, NULL), e.edge.guard);
    weak_finish(&e, &b->out);
    return b->now.total == 0 ||
           (check_rendezvous(b, &original->edge) && check_doubted_send(w, original));
  }
  if (original->needs_empty_buffer)
    e.edge.guard = is_empty(b, &b->now, original->tested);
  const bool begins_event = p->is_stored == NULL || p->is_stored[e.edge.from];
  b->has_committed = false;
  if (b->empties[i] && b->now.total > 0)
    empty_buffer(b, &e, begins_event);
  follow_loads(b, &e, original, &reader.loads);
  const bool delays = delays_store(w, original);
  const bool offers = may_show_commit(b, &original->edge, delays);
  if (begins_event && (offers || weak_is_held(p, &original->edge)))
    note_earlier_stores(b, &e);
  rewrite_effects(b, &e, &reader, original);
  /* An edge inside a sequence answers for the earlier ones of its event. */
  if (b->watch.phase != NULL && (b->has_committed || delays || !begins_event) &&
      may_end_event(b, &e.edge))
    weak_watch_settle(&e, &b->watch);
  if (offers)
    offer_commit(b, &e.edge);
  weak_finish(&e, &b->out);
  return true;
}

/* Adds the commits of the stores that `pending` allows, at a location, and leading to another.
 */
static bool add_arrivals(struct buffers *b, const struct pending *pending, uint32_t from,
                         uint32_t to) {
  struct weak *w = b->weak;
  set_now(b, pending);
  for (uint32_t c = 0; c < w->cells.n; c++) {
    struct weak_builder e = {.weak = w};
    if (pending->cell[c].n == 0)
      continue;
    if (!weak_begin_arrival(w, b->process, from, &e.edge))
      return false;
    e.edge.to = to;
    e.edge.flags = to == from ? 0 : IR_KEEPS_CONTROL;
    e.edge.span = pending->cell[c].origin;
    e.edge.shown = arena_printf(w->arena, "commit %s", weak_cell_name(w, c));
    e.edge.guard = b->is_ordered ? weak_with(w, IR_EQ, weak_element(w, b->order, 0), c + 1)
                                 : weak_with(w, IR_NE, count_of(b, c), 0);
    commit_oldest(b, &e, c);
    /* This makes the phase follow the length of the buffer, so that it adds few states. */
    if (b->watch.phase != NULL && b->is_ordered)
      weak_watch_progress(&e, &b->watch, weak_number(w, 0));
    if (b->watch.phase != NULL)
      weak_watch_settle(&e, &b->watch);
    weak_finish(&e, &b->out);
  }
  return true;
}

/* A process may be removed only once its buffer is empty, and the reductions expect nothing but
 * that removal at its end. So it waits at another location, and whatever leads to the end first
 * passes a test of the buffer, within the same event. */
static bool drain_before(struct buffers *b, uint32_t end) {
  struct weak *w = b->weak;
  struct weak_process *p = b->process;
  const uint32_t test = weak_add_location(w, p, end, IR_IN_DSTEP);
  const uint32_t waiting = weak_add_location(w, p, end, p->locations.at[end].flags);
  for (struct weak_edge *e = b->out.at; e < b->out.at + b->out.n; e++)
    if (e->edge.to == end && e->edge.from != end && !weak_may_hand_over(w, &e->edge)) {
      e->edge.to = test;
      e->edge.flags |= IR_KEEPS_CONTROL;
    }
  struct weak_builder ends = {.weak = w,
                              .edge = weak_implicit_edge(test, end, "all stores have arrived")};
  ends.edge.guard = is_empty(b, &b->at[end], NULL);
  weak_finish(&ends, &b->out);
  ARENA_PUSH(w->arena, &b->out)->edge = weak_implicit_edge(test, waiting, "a store is delayed");
  return add_arrivals(b, &b->at[end], waiting, test);
}

/* A process that delays no store keeps its graph, and only gets the marks of its loads. */
static bool rewrite_process(struct weak *w, struct weak_process *p,
                            struct ir_variable *phases) {
  struct buffers b = {.weak = w,
                      .process = p,
                      .bound = w->options->bound,
                      .is_ordered = w->options->model == TS_TSO};
  analyse(&b);
  if (b.largest.total > 0) {
    if (!weak_separate_sequences(w, p))
      return false;
    analyse(&b); /* for the added locations */
    add_variables(&b, phases);
  }
  const uint32_t n = p->locations.n;
  b.offer = ARENA_ARRAY(w->arena, n, uint32_t);
  for (uint32_t i = 0; i < p->edges.n; i++)
    if (!rewrite_edge(&b, i))
      return false;
  for (uint32_t i = 0; i < n; i++)
    if (b.at[i].total > 0 && p->is_stored[i] &&
        !(weak_is_end(p, i) ? drain_before(&b, i) : add_arrivals(&b, &b.at[i], i, i)))
      return false;
  p->edges = b.out;
  return true;
}

bool weak_add_buffers(struct weak *w) {
  if (w->options->when_full == TS_FULL_COMMITS && weak_claims_see_commits(w))
    w->was_full = weak_new_counter(w, NULL, "_was_full", 1, 0);
  struct ir_variable *phases =
      w->checks_liveness ? weak_new_counter(w, NULL, "_phase", 2, w->model->max_slots) : NULL;
  for (struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    if (!p->is_direct && p->process->max_instances > 0 && !rewrite_process(w, p, phases))
      return false;
  return weak_restrict_claims(w, phases);
}
