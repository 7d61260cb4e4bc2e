/* views.c - views and old values, for strong release/acquire.
 *
 * The model's own variable holds the newest value of a cell, which has the *age* 0. Older
 * values are kept up to the bound. A *view* gives an age for each cell, and a process loads
 * exactly the values in its own view. A store appends a value, together with the view of its
 * process. An arrival lets a process *acquire* a newer value: its view becomes the minimum of
 * the two. The fences share one more view.
 *
 * All views are rows of one table: first those of the processes, then that of the fences, and
 * those of each cell's values by age. Where they are needed, those of the channels, of the
 * strong variables and of ended processes follow. At the end of an event, whatever no process
 * can still load is erased, so that equivalent states are equal. Scratch variables are 0
 * whenever no function here is using them.
 */
#include "ir/weak/claims.h"
#include "ir/weak/dropped.h"
#include "ir/weak/fairness.h"
#include "ir/weak/graph.h"
#include "ir/weak/loads.h"
#include "ir/weak/needs.h"

#include <string.h>

struct views {
  struct weak *weak;
  uint32_t bound, n_cells, n_processes, n_channels, n_rows;
  struct ir_variable *age;      /* by row and cell */
  struct ir_variable *need;     /* by process and cell */
  struct ir_variable *depth;    /* by cell: the old values that some process may still load */
  struct ir_variable ***old;    /* by global, and then by age - 1 */
  struct weak_dropped *dropped; /* by global; NULL unless old values are merged */
  uint32_t first_channel;       /* the row of channel 1; 0: channels have none */
  uint32_t *strong_row;         /* by global; under the old rules, that of the fences */
  uint32_t first_ended; /* the row of the earlier processes in slot 0; 0: there are none */
  struct ir_variable **previous;         /* by global: scratch */
  struct ir_variable *cell, *row, *kept; /* scratch */
  struct weak_needs needs;
  struct weak_watch watch; /* without a phase unless liveness is checked */
  /* for the template that is being rewritten: */
  struct weak_process *process;
  uint32_t *eraser; /* by location: the one that erases before it, or 0 */
  struct {
    struct ir_variable **at;
    uint32_t n, capacity;
  } saved;          /* scratch, for the rows of channels */
  uint32_t n_saved; /* by the edge that is being built */
  struct weak_edges out;
};

/* ---- the tables ---- */

static struct ir_expr *own_row(const struct views *v) {
  return weak_node(v->weak, (struct ir_expr){.kind = IR_SELF});
}

static struct ir_expr *fence_row(const struct views *v) {
  return weak_number(v->weak, v->n_processes);
}

/* The view of a value can be acquired only while some process has an older one, so the oldest
 * has no row. */
static struct ir_expr *value_row(const struct views *v, struct ir_expr *cell, uint32_t age) {
  return weak_with(v->weak, IR_ADD, weak_with(v->weak, IR_MUL, cell, v->bound),
                   v->n_processes + 1 + age);
}

static struct ir_expr *entry(const struct views *v, struct ir_variable *table,
                             struct ir_expr *row, struct ir_expr *cell) {
  struct weak *w = v->weak;
  return weak_at(w, table, weak_binary(w, IR_ADD, weak_with(w, IR_MUL, row, v->n_cells), cell));
}

static struct ir_expr *age_at(const struct views *v, struct ir_expr *row, uint32_t cell) {
  return entry(v, v->age, row, weak_number(v->weak, cell));
}

static struct ir_expr *scratch(const struct views *v, struct ir_variable *variable) {
  return weak_element(v->weak, variable, 0);
}

/* The cell of a reference. An index that is out of range is a model error. */
static struct ir_expr *cell_of(const struct views *v, const struct ir_expr *reference) {
  struct weak *w = v->weak;
  const struct ts_range cells = weak_cells(w, reference);
  if (reference->kind != IR_ELEMENT ||
      (reference->a->kind == IR_CONST &&
       (uint32_t)reference->a->value < reference->variable->length))
    return weak_number(w, cells.first);
  struct ir_expr *index = weak_node(w, (struct ir_expr){.kind = IR_CHECKED,
                                                        .value = (int32_t)cells.n,
                                                        .span = reference->span,
                                                        .a = reference->a});
  return weak_with(w, IR_ADD, index, cells.first);
}

static void add_history(struct views *v, const struct ir_variable *of) {
  struct weak *w = v->weak;
  struct ir_variable **old = ARENA_ARRAY(w->arena, v->bound, struct ir_variable *);
  for (uint32_t i = 0; i < v->bound; i++)
    old[i] = weak_new_copy(w, NULL, of, arena_printf(w->arena, "old%u", i + 1), NULL);
  v->old[of->position] = old;
  if (v->dropped != NULL)
    v->dropped[of->position] = weak_dropped_open(w, of);
  v->previous[of->position] = weak_new_scratch(w, NULL, of);
}

static void add_variables(struct views *v) {
  struct weak *w = v->weak;
  const struct ir_model *m = w->model;
  v->age = weak_new_counter(w, NULL, "_age", v->bound, v->n_rows * v->n_cells);
  v->need = weak_new_counter(w, NULL, "_need", NEEDS_VIEW, v->n_processes * v->n_cells);
  v->depth = weak_new_counter(w, NULL, "_depth", v->bound, v->n_cells);
  v->cell = weak_new_counter(w, NULL, "_cell", v->n_cells, 0);
  v->row = weak_new_counter(w, NULL, "_row", v->n_rows, 0);
  v->kept = weak_new_counter(w, NULL, "_kept", v->bound, 0);
  v->old = ARENA_ARRAY(w->arena, w->n_globals, struct ir_variable **);
  w->notes->adds_runs = w->options->when_full == TS_FULL_MERGES && weak_may_merge(w);
  if (w->notes->adds_runs)
    v->dropped = ARENA_ARRAY(w->arena, w->n_globals, struct weak_dropped);
  v->previous = ARENA_ARRAY(w->arena, w->n_globals, struct ir_variable *);
  for (uint32_t c = 0; c < v->n_cells; c++)
    if (w->cells.at[c].index == 0)
      add_history(v, w->cells.at[c].variable);
  int32_t *initial = ARENA_ARRAY(w->arena, v->need->length, int32_t);
  for (uint32_t i = 0; i < m->n_active; i++)
    for (uint32_t c = 0; c < v->n_cells; c++)
      initial[i * v->n_cells + c] =
          weak_needs_at(&v->needs, m->active[i], m->active[i]->initial)[c];
  v->need->initial = initial;
  if (!w->checks_liveness)
    return;
  v->watch.n_queues = v->n_cells;
  v->watch.length = ARENA_ARRAY(w->arena, v->n_cells, struct ir_expr *);
  for (uint32_t c = 0; c < v->n_cells; c++)
    v->watch.length[c] = weak_element(w, v->depth, c);
  v->watch.phase = weak_element(w, weak_new_counter(w, NULL, "_phase", 2, 1), 0);
  weak_watch_open(w, &v->watch, NULL);
}

/* ---- acquiring ---- */

static struct ir_expr *minimum(struct weak *w, struct ir_expr *a, struct ir_expr *b) {
  return weak_if(w, weak_binary(w, IR_LT, a, b), a, b);
}

/* Lets one view acquire another, if the condition holds or is NULL. */
static void acquire(const struct views *v, struct weak_builder *e, struct ir_expr *to,
                    struct ir_expr *from, struct ir_expr *condition) {
  struct weak *w = v->weak;
  if (condition != NULL) { /* which the first assignment may falsify */
    weak_assign(e, scratch(v, v->row), weak_if(w, condition, from, to));
    from = scratch(v, v->row);
  }
  for (uint32_t c = 0; c < v->n_cells; c++)
    weak_assign(e, age_at(v, to, c), minimum(w, age_at(v, from, c), age_at(v, to, c)));
  if (condition != NULL)
    weak_set(e, scratch(v, v->row), 0);
}

/* A NULL source is the view of init, which has the newest values. */
static void copy_view(const struct views *v, struct weak_builder *e, struct ir_expr *to,
                      struct ir_expr *from) {
  for (uint32_t c = 0; c < v->n_cells; c++)
    weak_assign(e, age_at(v, to, c),
                from == NULL ? weak_number(v->weak, 0) : age_at(v, from, c));
}

static void fence(const struct views *v, struct weak_builder *e) {
  if (!v->process->is_direct)
    acquire(v, e, own_row(v), fence_row(v), NULL);
  copy_view(v, e, fence_row(v), v->process->is_direct ? NULL : own_row(v));
}

static bool is_test_of_channel(const struct ir_expr *x, const void *) {
  return x->kind == IR_LENGTH || x->kind == IR_FREE_SPACE || x->kind == IR_POLL;
}

/* A computed row is saved, if the condition holds or is NULL, since acquiring may change the
 * expression's value. */
static struct ir_expr *channel_row(struct views *v, struct weak_builder *e,
                                   struct ir_expr *channel, struct ir_expr *condition) {
  struct weak *w = v->weak;
  channel = channel->kind == IR_EXCLUSIVE ? channel->a : channel;
  struct ir_expr *row = weak_with(w, IR_ADD, channel, v->first_channel - 1);
  if (row->kind == IR_CONST)
    return row;
  if (v->n_saved == v->saved.n)
    *ARENA_PUSH(w->arena, &v->saved) = weak_new_counter(
        w, NULL, arena_printf(w->arena, "_channel%u", v->n_saved), v->n_rows, 0);
  weak_assign(e, scratch(v, v->saved.at[v->n_saved]),
              weak_if(w, condition, row, weak_number(w, 0)));
  return scratch(v, v->saved.at[v->n_saved++]);
}

/* NULL if the edge has no operation with a view. Unless `channel` is TS_NONE, this restricts
 * the edge to the channel with that number, or with 0 to invalid ones. */
static struct ir_expr *operation_row(struct views *v, struct weak_builder *e,
                                     uint32_t channel) {
  struct weak *w = v->weak;
  const struct ir_operation *o = e->edge.operation;
  if (o == NULL || v->first_channel == 0)
    return NULL;
  if (channel == TS_NONE)
    return channel_row(v, e, o->channel, NULL);
  /* A copy, since the node identifies the fault of an invalid channel. */
  struct ir_expr *number =
      weak_node(w, o->channel->kind == IR_EXCLUSIVE ? *o->channel->a : *o->channel);
  struct ir_expr *valid_number =
      weak_if(w, weak_with(w, IR_LE, number, v->n_channels), number, weak_number(w, 0));
  e->edge.guard = weak_and(w, e->edge.guard, weak_with(w, IR_EQ, valid_number, channel));
  return channel == 0 ? NULL : weak_number(w, v->first_channel + channel - 1);
}

/* A send releases the view of its process, and a receive acquires those of all sends. One that
 * is a fence also releases, for those who test the channel. */
static void use_channel(const struct views *v, struct weak_builder *e, struct ir_expr *row,
                        bool is_fence) {
  if (!e->edge.operation->is_send && !v->process->is_direct)
    acquire(v, e, own_row(v), row, NULL);
  if (!e->edge.operation->is_send && !is_fence)
    return;
  if (v->process->is_direct)
    copy_view(v, e, row, NULL);
  else
    acquire(v, e, row, own_row(v), NULL);
}

static void follow_strong_store(const struct views *v, struct weak_builder *e,
                                uint32_t global) {
  fence(v, e);
  if (v->strong_row[global] != v->n_processes)
    copy_view(v, e, weak_number(v->weak, v->strong_row[global]), fence_row(v));
}

/* ---- loads ---- */

static struct ir_expr *load_from_view(void *views, const struct weak_load *load) {
  const struct views *v = views;
  struct weak *w = v->weak;
  struct ir_expr *reference = load->source;
  if ((load->is_locked && load->locked_if == NULL) || v->process->is_direct)
    return reference;
  struct ir_variable **old = v->old[reference->variable->position];
  struct ir_expr *age = entry(v, v->age, own_row(v), cell_of(v, reference));
  struct ir_expr *value = weak_at(w, old[0], reference->a);
  for (uint32_t i = 1; i < v->bound; i++)
    value =
        weak_if(w, weak_with(w, IR_EQ, age, i + 1), weak_at(w, old[i], reference->a), value);
  struct ir_expr *is_plain = load->is_locked ? weak_with(w, IR_EQ, load->locked_if, 0) : NULL;
  return weak_load_if(w, weak_and(w, age, is_plain), value, reference);
}

/* Waiting for other processes to end is joining them. Process i is gone if _nr_pr <= i. */
static void acquire_ended(const struct views *v, struct weak_builder *e) {
  struct weak *w = v->weak;
  for (uint32_t i = 0; i < v->n_processes; i++) {
    struct ir_expr *is_gone =
        weak_with(w, IR_LE, weak_node(w, (struct ir_expr){.kind = IR_LIVE}), i);
    acquire(v, e, own_row(v), weak_number(w, i), is_gone);
    if (v->first_ended != 0)
      acquire(v, e, own_row(v), weak_number(w, v->first_ended + i), is_gone);
  }
}

/* A timeout takes so long that every store arrives. */
static void follow_load(const struct views *v, struct weak_builder *e,
                        const struct weak_load *load, struct ir_expr *row_of_channel) {
  struct weak *w = v->weak;
  const enum ts_weak_role role = weak_role(w, load->source);
  if (role == TS_DELAYED && load->value->is_load)
    weak_mark_load(e,
                   (struct ir_mark){.condition = load->condition,
                                    .reference = load->source,
                                    .value = load->value},
                   load->effect == NULL);
  if (!weak_is_program_load(load))
    return;
  if (role == TS_DELAYED && load->is_locked) {
    struct ir_expr *cell = cell_of(v, load->source);
    acquire(v, e, own_row(v), value_row(v, cell, 0),
            weak_and(w, weak_and(w, load->condition, entry(v, v->age, own_row(v), cell)),
                     load->locked_if));
  } else if (row_of_channel != NULL) {
    acquire(v, e, own_row(v), row_of_channel, load->condition);
  } else if (role == TS_STRONG) {
    acquire(v, e, own_row(v), weak_number(w, v->strong_row[weak_global_of(load->source)]),
            load->condition);
  } else if (weak_is_channel_load(load)) { /* under the old rules */
    acquire(v, e, own_row(v), fence_row(v), load->condition);
  } else if (load->source->kind == IR_LIVE) {
    acquire_ended(v, e);
  } else if (load->source->kind == IR_TIMEOUT && !load->is_inherited) {
    struct ir_expr *has_expired = weak_and(w, load->condition, load->source);
    for (uint32_t c = 0; c < v->n_cells; c++)
      weak_assign(e, age_at(v, own_row(v), c),
                  weak_if(w, has_expired, weak_number(w, 0), age_at(v, own_row(v), c)));
  }
}

static void follow_loads(struct views *v, struct weak_builder *e,
                         const struct weak_loads *loads) {
  if (v->process->is_direct)
    return;
  struct ir_expr **row = ARENA_ARRAY(v->weak->arena, loads->n + 1, struct ir_expr *);
  for (uint32_t i = 0; i < loads->n && v->first_channel != 0; i++) {
    const struct weak_load *l = &loads->at[i];
    if (weak_is_channel_load(l) && weak_is_program_load(l))
      row[i] = channel_row(
          v, e, l->source->kind == IR_POLL ? l->source->operation->channel : l->source->a,
          l->condition);
  }
  for (uint32_t i = 0; i < loads->n; i++)
    follow_load(v, e, &loads->at[i], row[i]);
}

/* ---- stores ---- */

/* Stops if another process may still load the oldest value, or lets it acquire the next. */
static void make_room(const struct views *v, struct weak_builder *e, struct ir_expr *cell,
                      struct span span) {
  struct weak *w = v->weak;
  for (uint32_t i = 0; i < v->n_processes; i++) {
    struct ir_expr *row = weak_number(w, i), *age = entry(v, v->age, row, cell);
    struct ir_expr *may_load =
        weak_and(w, weak_with(w, IR_NE, own_row(v), i),
                 weak_with(w, IR_EQ, entry(v, v->need, row, cell), NEEDS_VIEW));
    if (w->options->when_full != TS_FULL_COMMITS)
      weak_update(e, age, weak_if(w, may_load, weak_below(w, age, v->bound, span), age));
    else
      acquire(v, e, row, value_row(v, cell, v->bound - 1),
              weak_and(w, may_load, weak_with(w, IR_EQ, age, v->bound)));
  }
  w->notes->lacks_runs = w->options->when_full == TS_FULL_COMMITS;
}

/* Makes all values of the cell older by one, and gives the newest the view of the process. An
 * age stays at the bound. After make_room(), no process loads the cell from such a view, and
 * acquiring it changes no view that is still loaded from. If values are merged, that age stands
 * for all older ones. */
static void append_view(const struct views *v, struct weak_builder *e, struct ir_expr *cell) {
  struct weak *w = v->weak;
  for (uint32_t age = v->bound; age-- > 1;)
    copy_view(v, e, value_row(v, cell, age), value_row(v, cell, age - 1));
  for (uint32_t i = 0; i < v->n_rows; i++) {
    struct ir_expr *age = entry(v, v->age, weak_number(w, i), cell);
    weak_update(
        e, age,
        weak_if(w, weak_with(w, IR_LT, age, v->bound), weak_with(w, IR_ADD, age, 1), age));
  }
  weak_set(e, entry(v, v->age, own_row(v), cell), 0);
  copy_view(v, e, value_row(v, cell, 0), own_row(v));
}

/* Lets the view of the cell's newest value have nothing but that value. */
static void release_nothing(const struct views *v, struct weak_builder *e,
                            struct ir_expr *cell) {
  for (uint32_t c = 0; c < v->n_cells; c++)
    weak_set(e, age_at(v, value_row(v, cell, 0), c), v->bound);
  weak_set(e, entry(v, v->age, value_row(v, cell, 0), cell), 0);
}

/* The author's assignment comes before all changes of the tables, which its loads read. */
static void append_store(const struct views *v, struct weak_builder *e,
                         struct ir_effect store) {
  struct weak *w = v->weak;
  struct ir_variable *of = store.target->variable, **old = v->old[of->position];
  struct ir_variable *previous = v->previous[of->position];
  struct ir_expr *cell = cell_of(v, store.target);
  const bool is_computed = cell->kind != IR_CONST;
  const uint32_t first = w->global[of->position].first_cell;
  weak_assign(e, scratch(v, previous), weak_node(w, *store.target));
  if (is_computed) {
    weak_assign(e, scratch(v, v->cell), cell);
    cell = scratch(v, v->cell);
  }
  struct ir_expr *index = is_computed ? weak_with(w, IR_SUB, cell, first)
                                      : weak_number(w, (uint32_t)cell->value - first);
  weak_keep(e, store);
  weak_mark(e, (struct ir_mark){.kind = TS_MARK_DELAY,
                                .reference = weak_at(w, of, index),
                                .value = weak_at(w, of, index)});
  if (v->dropped == NULL)
    make_room(v, e, cell, store.span);
  for (uint32_t i = v->bound; i-- > 0;)
    weak_assign(e, weak_at(w, old[i], index),
                i == 0 ? scratch(v, previous) : weak_at(w, old[i - 1], index));
  if (v->dropped != NULL)
    weak_dropped_add(e, &v->dropped[of->position], index, weak_at(w, old[v->bound - 1], index),
                     scratch(v, v->kept));
  append_view(v, e, cell);
  if (!weak_is_sure_memory(w, store.target))
    release_nothing(v, e, cell);
  if (v->watch.phase != NULL)
    weak_watch_progress(e, &v->watch, cell);
  weak_set(e, scratch(v, previous), 0);
  if (is_computed)
    weak_set(e, scratch(v, v->cell), 0);
}

/* ---- erasing ---- */

/* The next three functions are one round of a loop over `cell`. */

/* Raises `kept` to the age that each process with this need has. For a locked step it matters
 * only whether that is 0. */
static void keep_ages(const struct views *v, struct weak_builder *e, enum need need) {
  struct weak *w = v->weak;
  struct ir_expr *cell = scratch(v, v->cell), *kept = scratch(v, v->kept);
  for (uint32_t i = 0; i < v->n_processes; i++) {
    struct ir_expr *row = weak_number(w, i), *age = entry(v, v->age, row, cell);
    struct ir_expr *wanted = need == NEEDS_VIEW ? age : weak_with(w, IR_NE, age, 0);
    struct ir_expr *has_need = weak_with(w, IR_EQ, entry(v, v->need, row, cell), need);
    struct ir_expr *raises = weak_and(w, has_need, weak_binary(w, IR_GT, wanted, kept));
    weak_update(e, kept, weak_if(w, raises, wanted, kept));
  }
}

/* No view is older than `kept` afterwards, and the views of the values from that age on are 0.
 */
static void erase_beyond_kept(const struct views *v, struct weak_builder *e) {
  struct weak *w = v->weak;
  struct ir_expr *cell = scratch(v, v->cell), *kept = scratch(v, v->kept);
  for (uint32_t i = 0; i < v->n_rows; i++) {
    struct ir_expr *age = entry(v, v->age, weak_number(w, i), cell);
    weak_update(e, age, minimum(w, age, kept));
  }
  for (uint32_t age = 0; age < v->bound; age++)
    for (uint32_t c = 0; c < v->n_cells; c++) {
      struct ir_expr *seen = age_at(v, value_row(v, cell, age), c);
      weak_update(e, seen, weak_if(w, weak_with(w, IR_GT, kept, age), seen, weak_number(w, 0)));
    }
}

static void erase_views(const struct views *v, struct weak_builder *e) {
  struct weak *w = v->weak;
  struct ir_expr *cell = scratch(v, v->cell);
  keep_ages(v, e, NEEDS_VIEW);
  weak_assign(e, weak_at(w, v->depth, cell), scratch(v, v->kept));
  keep_ages(v, e, NEEDS_NEWEST);
  erase_beyond_kept(v, e);
  weak_set(e, scratch(v, v->kept), 0);
  weak_update(e, cell, weak_with(w, IR_ADD, cell, 1));
}

/* Follows that loop. */
static void erase_values(const struct views *v, struct weak_builder *e) {
  struct weak *w = v->weak;
  weak_set(e, scratch(v, v->cell), 0);
  for (uint32_t c = 0; c < v->n_cells; c++) {
    const struct weak_cell *cell = &w->cells.at[c];
    if (v->dropped != NULL)
      weak_dropped_keep_if(e, &v->dropped[cell->variable->position], cell->index,
                           weak_with(w, IR_EQ, weak_element(w, v->depth, c), v->bound));
    for (uint32_t i = 0; i < v->bound; i++) {
      struct ir_expr *value = weak_element(w, v->old[cell->variable->position][i], cell->index);
      weak_update(e, value,
                  weak_if(w, weak_with(w, IR_GT, weak_element(w, v->depth, c), i), value,
                          weak_number(w, 0)));
    }
  }
  if (v->watch.phase != NULL)
    weak_watch_settle(e, &v->watch);
}

/* Finishes an edge that ends an event, and leads it through the loop that erases. */
static void finish_with_erasing(struct views *v, struct weak_builder *e) {
  struct weak *w = v->weak;
  const uint32_t to = e->edge.to;
  if (v->eraser[to] == 0) {
    const uint32_t at = weak_add_location(w, v->process, to, IR_IN_DSTEP);
    v->eraser[to] = at;
    struct weak_builder round = {.weak = w,
                                 .edge = weak_implicit_edge(at, at, "views are erased")};
    struct weak_builder last = {.weak = w,
                                .edge = weak_implicit_edge(at, to, "old values are erased")};
    round.edge.guard = weak_with(w, IR_LT, scratch(v, v->cell), v->n_cells);
    round.edge.flags = IR_KEEPS_CONTROL;
    erase_views(v, &round);
    erase_values(v, &last);
    weak_finish(&round, &v->out);
    weak_finish(&last, &v->out);
  }
  e->edge.to = v->eraser[to];
  e->edge.flags |= IR_KEEPS_CONTROL;
  weak_finish(e, &v->out);
}

/* ---- edges ---- */

/* The child gets the next free number. */
static void prepare_child(const struct views *v, struct weak_builder *e,
                          const struct ir_process *child) {
  struct weak *w = v->weak;
  struct ir_expr *row = weak_node(w, (struct ir_expr){.kind = IR_LIVE});
  if (v->first_ended != 0)
    acquire(v, e, weak_with(w, IR_ADD, row, v->first_ended), row, NULL);
  copy_view(v, e, row, v->process->is_direct ? NULL : own_row(v));
  for (uint32_t c = 0; c < v->n_cells; c++)
    weak_set(e, entry(v, v->need, row, weak_number(w, c)),
             weak_needs_at(&v->needs, child, child->initial)[c]);
}

/* The view of an ended process becomes the oldest, like those of unused process slots. */
static void update_needs(const struct views *v, struct weak_builder *e) {
  struct weak *w = v->weak;
  const struct weak_process *p = v->process;
  const uint8_t *before = weak_needs_at(&v->needs, p->process, e->edge.from);
  const uint8_t *after = weak_needs_at(&v->needs, p->process, e->edge.to);
  const bool forgets = weak_is_end(p, e->edge.to) && !v->needs.joins_ended && !p->is_direct;
  for (uint32_t c = 0; c < v->n_cells && !(e->edge.flags & IR_ENDS); c++) {
    if (after[c] != before[c])
      weak_set(e, entry(v, v->need, own_row(v), weak_number(w, c)), after[c]);
    if (forgets)
      weak_set(e, age_at(v, own_row(v), c), v->bound);
  }
}

/* `channel` is as for operation_row(). */
static void rewrite_for_channel(struct views *v, uint32_t i, uint32_t channel) {
  struct weak *w = v->weak;
  const struct weak_process *p = v->process;
  const struct weak_edge *original = &p->edges.at[i];
  struct weak_reader reader = {.weak = w, .replace = load_from_view, .context = v};
  struct weak_builder e = {.weak = w, .edge = weak_read_conditions(&reader, p, i)};
  struct ir_expr *row = operation_row(v, &e, channel);
  follow_loads(v, &e, &reader.loads);
  if (original->is_fence || original->is_channel_fence)
    fence(v, &e);
  if (row != NULL)
    use_channel(v, &e, row, original->is_channel_fence);
  for (uint32_t k = 0; k < original->edge.n_effects; k++) {
    const struct ir_effect effect = weak_read_effect(&reader, original, k);
    follow_loads(v, &e, &reader.loads);
    if (effect.kind == IR_RUN)
      prepare_child(v, &e, effect.process);
    if (weak_role(w, effect.target) == TS_DELAYED && !p->is_direct && !original->is_set_up)
      append_store(v, &e, effect);
    else
      weak_keep(&e, effect);
    if (weak_role(w, effect.target) == TS_STRONG)
      follow_strong_store(v, &e, weak_global_of(effect.target));
  }
  while (v->n_saved > 0)
    weak_set(&e, scratch(v, v->saved.at[--v->n_saved]), 0);
  update_needs(v, &e);
  /* Only added effects change the tables. An edge inside a sequence answers for the earlier
   * ones of its event. */
  const bool has_added_effects = e.effects.n > original->edge.n_effects;
  if (!weak_is_held(p, &e.edge) && (has_added_effects || !p->is_stored[e.edge.from]))
    finish_with_erasing(v, &e);
  else
    weak_finish(&e, &v->out);
}

/* Effects run after the operation, when they can no longer find the channel of c[len(c[0])]!1.
 * Such an edge gets a copy for each channel. */
static void rewrite_edge(struct views *v, uint32_t i) {
  const struct ir_operation *o = v->process->edges.at[i].edge.operation;
  if (o == NULL || v->first_channel == 0 ||
      !ir_any_subexpr(o->channel, is_test_of_channel, NULL))
    rewrite_for_channel(v, i, TS_NONE);
  else
    for (uint32_t channel = 0; channel <= v->n_channels; channel++)
      rewrite_for_channel(v, i, channel);
}

/* `condition` is a further guard, or NULL. */
static bool add_arrival(struct views *v, uint32_t location, uint32_t c, uint32_t age,
                        struct ir_expr *condition) {
  struct weak *w = v->weak;
  const struct weak_cell *cell = &w->cells.at[c];
  struct ir_variable *holder =
      age == 0 ? cell->variable : v->old[cell->variable->position][age - 1];
  struct weak_builder e = {.weak = w};
  if (!weak_begin_arrival(w, v->process, location, &e.edge))
    return false;
  e.edge.span = v->process->locations.at[location].span;
  e.edge.shown = arena_printf(w->arena, "catch up on %s", weak_cell_name(w, c));
  e.edge.guard = weak_and(w, weak_with(w, IR_GT, age_at(v, own_row(v), c), age), condition);
  weak_mark(&e, (struct ir_mark){.kind = TS_MARK_COMMIT,
                                 .reference = weak_element(w, cell->variable, cell->index),
                                 .value = weak_element(w, holder, cell->index)});
  acquire(v, &e, own_row(v), value_row(v, weak_number(w, c), age), NULL);
  finish_with_erasing(v, &e);
  return true;
}

/* Lets a process whose view is at the bound choose any merged value as the oldest. */
static bool add_choices(struct views *v, uint32_t location, uint32_t c) {
  struct weak *w = v->weak;
  const struct weak_cell *cell = &w->cells.at[c];
  const uint32_t global = cell->variable->position;
  for (uint32_t k = 0; k < v->dropped[global].capacity; k++) {
    struct weak_builder e = {.weak = w};
    if (!weak_begin_arrival(w, v->process, location, &e.edge))
      return false;
    e.edge.span = v->process->locations.at[location].span;
    e.edge.shown = arena_printf(w->arena, "see another old value of %s", weak_cell_name(w, c));
    e.edge.guard = weak_with(w, IR_EQ, age_at(v, own_row(v), c), v->bound);
    weak_dropped_choose(&e, &v->dropped[global], cell->index, k,
                        weak_element(w, v->old[global][v->bound - 1], cell->index));
    weak_finish(&e, &v->out);
  }
  return true;
}

/* It suffices to acquire a value just before it is loaded. For fairness, a process must also be
 * able to catch up on a cell that it might load later, but never does. */
static bool add_arrivals(struct views *v, uint32_t location, const uint8_t *next) {
  struct weak *w = v->weak;
  const uint8_t *later = weak_needs_at(&v->needs, v->process->process, location);
  for (uint32_t c = 0; c < v->n_cells; c++) {
    for (uint32_t age = 0; next[c] == NEEDS_VIEW && age < v->bound; age++)
      if (!add_arrival(v, location, c, age, NULL))
        return false;
    if (next[c] == NEEDS_VIEW && v->dropped != NULL && !add_choices(v, location, c))
      return false;
    if (next[c] != NEEDS_VIEW && later[c] == NEEDS_VIEW && v->watch.phase != NULL &&
        !add_arrival(v, location, c, 0,
                     weak_with(w, IR_EQ, weak_watch_awaited(w, &v->watch), c)))
      return false;
  }
  return true;
}

static bool rewrite_process(struct views *v, struct weak_process *p) {
  const uint32_t n = p->locations.n;
  const uint8_t *next = weak_next_loads(&v->needs, p);
  v->process = p;
  v->eraser = ARENA_ARRAY(v->weak->arena, n, uint32_t);
  v->out = (struct weak_edges){0};
  for (uint32_t i = 0; i < p->edges.n; i++)
    rewrite_edge(v, i);
  for (uint32_t i = 0; i < n; i++)
    if (p->is_stored[i] && !add_arrivals(v, i, next + (size_t)i * v->n_cells))
      return false;
  p->edges = v->out;
  return true;
}

/* Initialisers read the newest values, which only the children of init are sure to have. */
static bool check_children(struct weak *w, const struct weak_process *p) {
  for (uint32_t i = 0; i < p->edges.n && !p->is_direct; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    for (uint32_t k = 0; k < e->n_effects; k++) {
      if (e->effect[k].kind != IR_RUN || p->edges.at[i].is_set_up)
        continue;
      const struct weak_loads loads = weak_start_loads(w, e->effect[k].process);
      for (uint32_t j = 0; j < loads.n; j++)
        if (weak_role(w, loads.at[j].source) == TS_DELAYED) {
          diag_error(w->diag, loads.at[j].source->span,
                     "under --memory-model ra, an initial value can load from memory only in a "
                     "process that init starts");
          diag_hint(w->diag, "assign the variable in a statement instead");
          return false;
        }
    }
  }
  return true;
}

/* The sender of a rendezvous can have no effects, and so no fence. */
static bool check_sends(struct weak *w, const struct weak_process *p) {
  for (uint32_t i = 0; i < p->edges.n; i++)
    if (weak_may_hand_over(w, &p->edges.at[i].edge)) {
      diag_error(w->diag, p->edges.at[i].edge.span,
                 "--memory-model ra cannot treat a rendezvous");
      diag_hint(w->diag, "use a channel with a buffer");
      return false;
    }
  return true;
}

static bool has_unfenced_channel(const struct weak *w) {
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; i < p->edges.n && p->process->max_instances > 0; i++)
      if (p->edges.at[i].edge.operation != NULL && !p->edges.at[i].is_channel_fence)
        return true;
  return false;
}

static bool tests_channel(struct weak *w) {
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; i < p->edges.n && !p->is_direct; i++) {
      const struct weak_loads loads = weak_edge_loads(w, p, i);
      for (uint32_t k = 0; k < loads.n; k++)
        if (weak_is_channel_load(&loads.at[k]))
          return true;
    }
  return false;
}

static bool may_reuse_slots(const struct weak *w) {
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++)
      if (e->edge.n_effects > 0 && e->edge.effect->kind == IR_RUN && !e->is_set_up)
        return true;
  return false;
}

/* A local channel exists once for each instance. */
static uint32_t count_channels(const struct ir_model *m) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < m->n_channels; i++)
    n += m->channel[i]->owner == NULL ? 1 : m->channel[i]->owner->max_instances;
  return n;
}

bool weak_add_views(struct weak *w) {
  const uint32_t n = w->model->n_processes;
  struct views v = {.weak = w,
                    .bound = w->options->bound,
                    .n_cells = w->cells.n,
                    .n_processes = w->model->max_slots};
  v.n_rows = v.n_processes + 1 + v.n_cells * v.bound;
  v.strong_row = ARENA_ARRAY(w->arena, w->n_globals, uint32_t);
  for (uint32_t i = 0; i < w->n_globals; i++)
    if (w->global[i].role[w->reading] == TS_STRONG)
      v.strong_row[i] = weak_revised(w) ? v.n_rows++ : v.n_processes;
  if (has_unfenced_channel(w) || (tests_channel(w) && weak_revised(w))) {
    v.first_channel = v.n_rows;
    v.n_channels = count_channels(w->model);
    v.n_rows += v.n_channels;
  }
  for (uint32_t i = 0; i < n; i++)
    if (!check_children(w, &w->process[i]) || !check_sends(w, &w->process[i]) ||
        !weak_separate_sequences(w, &w->process[i]))
      return false;
  v.needs = weak_find_needs(w);
  if (v.needs.joins_ended && may_reuse_slots(w) && weak_revised(w)) {
    v.first_ended = v.n_rows;
    v.n_rows += v.n_processes;
  }
  add_variables(&v);
  for (uint32_t i = 0; i < n; i++)
    if (w->model->process[i]->max_instances > 0 && !rewrite_process(&v, &w->process[i]))
      return false;
  return v.watch.phase == NULL || weak_restrict_claims(w, v.watch.phase->variable);
}
