/* predecessors.c - computes the events that lead into a state, by an interpreter or by calling
 * compiled code.
 *
 * An action is undone on one row, a small step (small_steps.h) at a time, last first. Undoing a
 * store makes its slot an *unknown*, and the stored value constrains the step that computed it.
 * If that step's expression is known, the two are compared. If it depends on an unknown through
 * invertible operations such as addition, it is solved. Otherwise the unknown takes each value
 * that its slot can ever have (bounds.h). The branches of this search are disjoint, so no state
 * is found twice.
 *
 * Before the first step, the guards fill unknowns in the same way, and the remaining ones take
 * each value that is possible at the current locations. If the action may cause a model error,
 * each candidate is then fired forward, and counts only if it leads to the state. States that
 * the bounds prove unreachable are left out. Too many values make the result unknown, as does a
 * full rollback log.
 */
#include "ir/backward/predecessors.h"

#include "ir/backward/walk.h"

#include "base/bits.h"

#include <string.h>

/* ---- calls of compiled code ---- */

/* Lists predecessors by calling compiled code (native/emit/backward/predecessors.c).
 *
 * Its rows are reported through the same functions as the interpreter's, so batches, cursors
 * and limits behave alike. In a model with instances each row is fired forward, because only
 * that gives the numbers of its events.
 */

/* Called by the compiled code for each row. Returns nonzero to stop it. */
static int32_t found(void *context, uint8_t *row, uint32_t action) {
  struct walk *w = context;
  uint8_t *const state = w->row.at;
  if (!undo_may_fire(w))
    return 1;
  w->row.at = row;
  w->action = action;
  w->event = (struct ts_event){action, 0};
  if (w->u->instances != NULL)
    undo_fire_instances(w);
  else
    undo_found(w);
  w->row.at = state;
  return undo_is_stopped(w);
}

/* Lists the predecessors through an action by calling compiled code. The compiled code
 * returns TS_NONE if it did not finish; unless a full batch was the cause, the result is
 * then unknown. */
static void undo_list_compiled(struct walk *w, uint32_t action) {
  const struct ts_lister lister = {found, w};
  if (ts_code(w->ts)->list_compiled(w->row.at, action, &lister) == TS_NONE && !w->full)
    w->gave_up = true;
}

/* ---- undoing ---- */

/* Undoes steps k-1 down to 0. Then w->then, if set, goes on with the event's earlier steps. */
static void undo_steps(struct walk *w, uint32_t k);

static bool is_of(const struct ir_expr *e, const void *variable) {
  return (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) && e->variable == variable;
}

static bool mentions(const struct ir_expr *e, const struct ir_variable *v) {
  return ir_any_subexpr(e, is_of, v);
}

/* Continues only if the index of store k selected `element` before the store. */
static void check_index(struct walk *w, uint32_t k, uint32_t element) {
  const struct ir_expr *index = w->steps->at[k].expr->a;
  const struct ir_value value = partial_evaluate(&w->row, index);
  if (!value.known)
    undo_enumerate(w, index, check_index, k, element);
  else if (value.value == (int32_t)element)
    undo_steps(w, k);
}

/* Moves the slot's value into the step's temporary, and makes the slot unknown. */
static void undo_store_to(struct walk *w, uint32_t k, uint32_t slot) {
  const struct small_step *step = &w->steps->at[k];
  struct temporary *t = &w->temporary[step->temporary];
  const uint32_t mark = w->row.n_changes;
  t->known = !partial_is_unknown(&w->row, slot);
  t->value = t->known ? partial_value(&w->row, slot) : 0;
  t->type = step->expr->variable->type;
  partial_set_unknown(&w->row, slot);
  if (step->expr->kind == IR_VARIABLE)
    undo_steps(w, k);
  else
    check_index(w, k, slot - step->expr->variable->first_slot);
  partial_rollback(&w->row, mark);
}

static void undo_store(struct walk *w, uint32_t k, uint32_t) {
  const struct ir_expr *target = w->steps->at[k].expr;
  const struct ir_variable *v = target->variable;
  if (target->kind == IR_VARIABLE) {
    undo_store_to(w, k, v->first_slot);
  } else if (mentions(target->a, v)) { /* the store may have changed its own index */
    for (uint32_t i = 0; i < v->length && !undo_is_stopped(w); i++)
      undo_store_to(w, k, v->first_slot + i);
  } else {
    const struct ir_value index = partial_evaluate(&w->row, target->a);
    if (!index.known)
      undo_enumerate(w, target->a, undo_store, k, 0);
    else if (index.value >= 0 && (uint32_t)index.value < v->length)
      undo_store_to(w, k, v->first_slot + (uint32_t)index.value);
  }
}

/* Requires the step's expression to yield its temporary, if that is known. An opaque one
 * depends on more than the slots, and is left to the firing. */
static void undo_evaluate(struct walk *w, uint32_t k, uint32_t) {
  const struct small_step *step = &w->steps->at[k];
  const struct temporary *t = &w->temporary[step->temporary];
  const struct ir_value value = t->known ? partial_evaluate(&w->row, step->expr) : ir_unknown;
  uint32_t bits = ir_type_bits(step->type), slot;
  int32_t only;
  if (!t->known || (!value.known && step->is_opaque)) {
    undo_steps(w, k);
  } else if (value.known) {
    if (values_truncate_one(values_truncate_one(value.value, step->type), t->type) == t->value)
      undo_steps(w, k);
  } else {
    bits = MIN_OF(ir_type_bits(t->type), bits);
    if (!partial_solve(&w->row, step->expr, (uint32_t)t->value, bits, &slot, &only)) {
      undo_enumerate(w, step->expr, undo_evaluate, k, 0);
    } else if (values_contain(bounds_ever(w->u->bounds, slot), only)) {
      const uint32_t mark = w->row.n_changes;
      partial_set(&w->row, slot, only);
      undo_evaluate(w, k, 0);
      partial_rollback(&w->row, mark);
    }
  }
}

static void undo_move(struct walk *w, uint32_t k) {
  const struct small_step *step = &w->steps->at[k];
  const uint32_t slot = step->process->location_slot, mark = w->row.n_changes;
  if (partial_value(&w->row, slot) != (int32_t)step->edge->to)
    return;
  if (step->edge->from != step->edge->to)
    partial_set(&w->row, slot, (int32_t)step->edge->from);
  undo_steps(w, k);
  partial_rollback(&w->row, mark);
}

/* Undoes a buffered DVE send: the last message moves into the temporaries. */
static void undo_put(struct walk *w, uint32_t k) {
  const struct small_step *step = &w->steps->at[k];
  const struct ir_channel *c = step->channel;
  const uint32_t count = (uint32_t)partial_value(&w->row, c->count_slot),
                 mark = w->row.n_changes;
  if (count == 0)
    return;
  partial_set(&w->row, c->count_slot, (int32_t)count - 1);
  for (uint32_t i = 0; i < step->n; i++) {
    const uint32_t slot = ir_channel_cell(c, count - 1, i).slot;
    w->temporary[step->temporary + i] =
        (struct temporary){partial_value(&w->row, slot), true, NULL};
    partial_set(&w->row, slot, 0);
  }
  undo_steps(w, k);
  partial_rollback(&w->row, mark);
}

/* Restores the first message, from field i on, with each value that agrees with what the
 * receive stored. */
static void undo_taken(struct walk *w, uint32_t k, uint32_t i) {
  static const struct temporary lost = {0, false, NULL};
  const struct small_step *step = &w->steps->at[k];
  const struct ir_channel *c = step->channel;
  if (i == c->n_fields) {
    undo_steps(w, k);
    return;
  }
  const struct temporary *t = i < step->n ? &w->temporary[step->temporary + i] : &lost;
  const uint32_t slot = ir_channel_cell(c, 0, i).slot, mark = w->row.n_changes;
  const struct values *values = bounds_ever(w->u->bounds, slot);
  if (t->known && ir_type_bits(c->field[i]) <= ir_type_bits(t->type)) {
    const int32_t only = values_truncate_one(t->value, c->field[i]);
    if (values_truncate_one(only, t->type) != t->value || !values_contain(values, only))
      return;
    partial_set(&w->row, slot, only);
    undo_taken(w, k, i + 1);
    partial_rollback(&w->row, mark);
    return;
  }
  if (!undo_may_try(w, values))
    return;
  for (int64_t v = INT64_MIN; !undo_is_stopped(w) && values_next(values, &v);) {
    if (t->known && values_truncate_one((int32_t)v, t->type) != t->value)
      continue;
    partial_set(&w->row, slot, (int32_t)v);
    undo_taken(w, k, i + 1);
    partial_rollback(&w->row, mark);
  }
}

/* Undoes a buffered DVE receive: makes space at the front, and restores the message. */
static void undo_take(struct walk *w, uint32_t k) {
  const struct ir_channel *c = w->steps->at[k].channel;
  const uint32_t count = (uint32_t)partial_value(&w->row, c->count_slot),
                 mark = w->row.n_changes;
  if (count == c->capacity)
    return;
  partial_set(&w->row, c->count_slot, (int32_t)count + 1);
  for (uint32_t i = 0; i < c->n_fields; i++)
    for (uint32_t m = count; m > 0; m--)
      partial_set(&w->row, ir_channel_cell(c, m, i).slot,
                  partial_value(&w->row, ir_channel_cell(c, m - 1, i).slot));
  undo_taken(w, k, 0);
  partial_rollback(&w->row, mark);
}

static void undo_steps(struct walk *w, uint32_t k) {
  if (undo_is_stopped(w))
    return;
  if (k-- == 0) {
    if (w->then == NULL)
      undo_event_start(w);
    else
      w->then(w);
    return;
  }
  switch (w->steps->at[k].kind) {
  case SMALL_EVALUATE:
    undo_evaluate(w, k, 0);
    return;
  case SMALL_STORE:
    undo_store(w, k, 0);
    return;
  case SMALL_MOVE:
    undo_move(w, k);
    return;
  case SMALL_PUT:
    undo_put(w, k);
    return;
  case SMALL_OPERATE:
    undo_channel_op(w, k, 0);
    return;
  case SMALL_RUN:
    undo_run(w, k);
    return;
  case SMALL_END:
    undo_end(w, k);
    return;
  default:
    undo_take(w, k);
    return;
  }
}

/* A value that is never stored, as in a rendezvous whose receiver ignores it, stays unknown. */
static void forget_temporaries(struct walk *w) {
  for (uint32_t i = 0; i < w->steps->n_temporaries; i++)
    w->temporary[i].known = false;
}

/* Limits are per action, so splitting a list into batches does not change it. An action without
 * moves is the joint step of a synchronous system. */
static void undo_action(struct walk *w, uint32_t action) {
  const struct ir_action *a = &w->u->actions->at[action];
  w->n_candidates = 0;
  w->filled = 0;
  w->tried = 0;
  if (w->u->lists && w->u->compiled[action] && w->out != NULL) {
    undo_list_compiled(w, action);
    return;
  }
  if (w->u->instances != NULL) {
    undo_last(w, action);
    return;
  }
  if (a->n_moves == 0) {
    undo_joint_step(w, action);
    return;
  }
  for (uint32_t i = 1; i < a->n_moves; i++)
    if (partial_value(&w->row, a->move[i].process->location_slot) !=
        (int32_t)a->move[i].edge->to)
      return;
  w->action = action;
  w->steps = &w->u->steps[action];
  if (w->steps->is_incomplete || w->steps->n_temporaries > UNDO_MAX_TEMPORARIES) {
    w->gave_up = true;
    return;
  }
  forget_temporaries(w);
  undo_steps(w, w->steps->n);
}

/* ---- all actions ---- */

struct buffers {
  uint64_t row[TS_MAX_BYTES / 8], fired[TS_MAX_BYTES / 8], unknown[TS_MAX_BYTES / 64];
  struct partial_change change[PARTIAL_CHANGES];
  struct temporary temporary[UNDO_EVENT_TEMPORARIES];
  uint8_t now[TS_MAX_BYTES];
  struct undo_seen seen;
  uint64_t others[IR_MAX_ACTIONS / 64];
};

/* Hidden variables are zeroed after each event, so their last values are unknown. */
static void begin_instances(struct walk *w, struct buffers *buffers) {
  const struct undo_instances *s = w->u->instances;
  for (uint32_t i = 0; i < s->n_hidden; i++)
    partial_set_unknown(&w->row, s->hidden[i]);
  if (!s->any_chains)
    return;
  w->seen = &buffers->seen;
  w->others = buffers->others;
  w->seen->n = 0;
  memset(w->seen->bucket, 0, sizeof w->seen->bucket);
  memset(w->others, 0xFF, BITS_WORDS(w->u->actions->n) * sizeof *w->others);
}

static struct walk walk_from(const struct undo *u, const struct ts *ts, const uint8_t *state,
                             uint32_t length, struct ts_batch *out, struct buffers *buffers) {
  struct walk w = {
      .u = u,
      .ts = ts,
      .after = state,
      .length = length,
      .row = {u->shape, (uint8_t *)buffers->row, buffers->unknown, buffers->change, 0, false},
      .fired = (uint8_t *)buffers->fired,
      .now = buffers->now,
      .temporary = buffers->temporary,
      .all_temporaries = buffers->temporary,
      .out = out,
      .undo_steps = undo_steps,
      .source_length = length};
  ts_copy(u->shape, w.row.at, state, length);
  memset(buffers->unknown, 0, BITS_WORDS(u->shape->n_slots) * sizeof *buffers->unknown);
  if (u->instances != NULL)
    begin_instances(&w, buffers);
  /* Only the interpreter reads w.now, the state's values for look-ups in the pair table. */
  if (u->pairs != NULL && (!u->lists || u->has_rest || out == NULL))
    pairs_read(u->pairs, &w.row, w.now);
  return w;
}

/* The location of the process, as in undo_location(). */
static uint32_t location_of(const struct walk *w, uint32_t process) {
  return w->u->instances != NULL
             ? undo_location(w, process)
             : (uint32_t)partial_value(&w->row, w->u->model->process[process]->location_slot);
}

/* undo_count_interpreted() for a model with instances. */
static uint32_t count_with_instances(const struct undo *u, const struct ts *ts,
                                     const uint8_t *state, uint32_t length) {
  struct buffers buffers;
  struct walk w;
  bool begun = false;
  for (uint32_t p = 0; p < u->model->n_processes; p++) {
    const uint32_t *first = &u->rest_start[u->first[p]];
    if (first[0] == u->rest_start[u->first[p + 1]])
      continue;
    if (!begun)
      w = walk_from(u, ts, state, length, NULL, &buffers);
    begun = true;
    const uint32_t at = undo_location(&w, p);
    const uint32_t *start = at == TS_NONE ? NULL : &u->rest_start[u->first[p] + at];
    for (uint32_t i = at == TS_NONE ? 0 : start[0]; at != TS_NONE && i < start[1]; i++) {
      undo_action(&w, u->rest[i]);
      if (w.gave_up || w.row.overflowed)
        return TS_NONE;
    }
  }
  return begun ? w.n : 0;
}

/* The cursor holds an index into u->order and the number of predecessors to skip there. */
int32_t undo_predecessors(const struct undo *u, const struct ts *ts, const uint8_t *state,
                          uint32_t length, struct ts_event *cursor, struct ts_batch *out) {
  struct buffers buffers;
  struct walk w = walk_from(u, ts, state, length, out, &buffers);
  /* With chains, the duplicate set is shared by all actions, so a resumed list must be
   * recomputed from its beginning. */
  const bool is_one_list = u->instances != NULL && u->instances->any_chains;
  w.skip = cursor->choice;
  for (uint32_t p = 0; p < u->model->n_processes; p++) {
    if (u->model->process[p]->is_property)
      continue;
    const uint32_t at = location_of(&w, p);
    if (at == TS_NONE)
      continue;
    const uint32_t *start = &u->start[u->first[p] + at];
    for (uint32_t i = start[0]; i < start[1]; i++) {
      if (i < cursor->action)
        continue;
      if (!is_one_list) {
        w.n = 0;
        w.skip = i == cursor->action ? cursor->choice : 0;
      }
      undo_action(&w, u->order[i]);
      if (w.gave_up || w.row.overflowed)
        return TS_UNKNOWN;
      if (w.full) {
        *cursor = (struct ts_event){is_one_list ? 0 : i, w.n};
        return TS_MORE;
      }
    }
  }
  return TS_DONE;
}

int32_t undo_all_predecessors(const struct undo *u, const struct ts *ts, const uint8_t *state,
                              uint32_t length, struct ts_event *cursor, struct ts_batch *out) {
  return undo_predecessors(u->unfiltered, ts, state, length, cursor, out);
}

uint32_t undo_count_interpreted(const struct undo *u, const struct ts *ts, const uint8_t *state,
                                uint32_t length) {
  struct buffers buffers;
  struct walk w;
  uint32_t n = 0;
  bool begun = false;
  if (u->instances != NULL)
    return u->has_rest ? count_with_instances(u, ts, state, length) : 0;
  for (uint32_t p = 0; u->has_rest && p < u->model->n_processes; p++) {
    const struct ir_process *process = u->model->process[p];
    const uint32_t *first = &u->rest_start[u->first[p]];
    if (process->is_property || first[0] == u->rest_start[u->first[p + 1]])
      continue;
    const uint32_t at = (uint32_t)ts_value(&u->shape->slot[process->location_slot], state);
    const uint32_t *start = &u->rest_start[u->first[p] + at];
    for (uint32_t i = start[0]; i < start[1]; i++) {
      if (!begun)
        w = walk_from(u, ts, state, length, NULL, &buffers);
      begun = true;
      undo_action(&w, u->rest[i]);
      if (w.gave_up || w.row.overflowed)
        return TS_NONE;
      n = w.n;
    }
  }
  return n;
}

bool undo_n_sources(const struct undo *u, const struct ts *ts, const uint8_t *state,
                    uint32_t length, bool all, uint64_t *states, uint64_t *events) {
  struct buffers buffers;
  struct boxes boxes;
  if (u->instances != NULL || u->model->synchronous)
    return false;
  struct walk w = walk_from(all ? u->unfiltered : u, ts, state, length, NULL, &buffers);
  boxes_open(&boxes, u->shape);
  w.boxes = &boxes;
  for (uint32_t p = 0; p < u->model->n_processes; p++) {
    const uint32_t *start = &u->start[u->first[p]];
    if (u->model->process[p]->is_property)
      continue;
    start += location_of(&w, p);
    for (uint32_t i = start[0]; i < start[1]; i++) {
      undo_action(&w, u->order[i]);
      if (w.gave_up || w.row.overflowed)
        return false;
    }
  }
  return boxes_count(&boxes, states, events);
}

/* undo_event() for a model with instances, where the last step of the event is not known. */
static uint32_t undo_one(struct walk *w, const struct ts_event *event) {
  const struct undo *u = w->u;
  w->only = event;
  for (uint32_t p = 0; p < u->model->n_processes; p++) {
    const uint32_t at = undo_location(w, p);
    for (uint32_t i = at == TS_NONE ? 0 : u->start[u->first[p] + at];
         at != TS_NONE && i < u->start[u->first[p] + at + 1]; i++) {
      if (!u->instances->may_continue[event->action] && u->order[i] != event->action)
        continue;
      undo_action(w, u->order[i]);
      if (w->gave_up || w->row.overflowed || w->full)
        return TS_NONE;
    }
  }
  return w->n == 0 ? 0 : w->out->edge[0].length;
}

uint32_t undo_event(const struct undo *u, const struct ts *ts, const uint8_t *state,
                    uint32_t length, struct ts_event event, uint8_t *row) {
  struct buffers buffers;
  struct ts_edge edge;
  struct ts_batch one = {.rows = row, .edge = &edge, .capacity = 1};
  one.stride = ts_stride(u->shape);
  struct walk w = walk_from(u, ts, state, length, &one, &buffers);
  if (u->instances != NULL)
    return undo_one(&w, &event);
  const struct ir_move *move = u->actions->at[event.action].move;
  if (u->model->synchronous
          ? event.action + 1 != u->actions->n /* an edge never fires alone */
          : partial_value(&w.row, move->process->location_slot) != (int32_t)move->edge->to)
    return 0;
  w.only = &event;
  undo_action(&w, event.action);
  return w.gave_up || w.row.overflowed || w.full ? TS_NONE : w.n == 0 ? 0 : length;
}
