/* sequence.c - computes a message sequence chart from a run. A *pen* (sequence_pen.h) draws it
 * in one output format.
 *
 * There is a row for each statement, and a column for each process that moves. A rendezvous is
 * one row. A buffered message has a number, a row for its send and one for its receipt. To pair
 * them, each channel is mirrored by a queue of the rows of its sends, and details.h says where
 * in the buffer each statement puts or takes its message. If it cannot, as after embedded C, a
 * send appends and a receive takes the first message with the same values.
 *
 * A lasso ends with the same buffers with which its cycle began. A message that is left at the
 * end therefore shares the fate of the one that had its position at the beginning.
 */
#include "report/trail/sequence.h"

#include "report/trail/sequence_pen.h"
#include "report/trail/steps_label.h"
#include "ts/describe/wording.h"

#include "base/system/sort.h"

#include <string.h>

struct message {
  uint32_t row, number; /* the row of its send, and the message's number */
  const int32_t *value;
  uint32_t n_values;
};

struct queue {
  struct message *at;
  uint32_t n, capacity;
};

struct sequence {
  const struct ts *ts;
  const struct search_trail *trail;
  const struct filter *filter;
  struct arena *arena;
  struct inside *inside; /* may be NULL */
  struct details *details;
  uint8_t *previous;
  uint32_t length, step;
  bool passes;                    /* the filter passes the current step */
  bool has_fault;                 /* the current step has one, and so is shown in full */
  const char *channel;            /* the channel that the current statement uses, or NULL */
  uint32_t n_buffered;            /* buffered messages so far, which gives their numbers */
  struct queue *queue, *at_cycle; /* by channel: now, and when the cycle began */
  struct {
    const char **at;
    uint32_t n, capacity;
  } names;
  struct {
    struct sequence_row *at;
    uint32_t n, capacity;
  } rows;
  struct {
    bool *at;
    uint32_t n, capacity;
  } is_shown; /* by row */
};

/* ---- rows and columns ---- */

/* The column of a process, created on first use. Columns go by name, because models in C have
 * no components for their processes. */
static uint32_t column_named(struct sequence *s, const char *name) {
  for (uint32_t i = 0; i < s->names.n; i++)
    if (s->names.at[i] == name || strcmp(s->names.at[i], name) == 0)
      return i;
  *ARENA_PUSH(s->arena, &s->names) = name;
  return s->names.n - 1;
}

/* TS_NONE if the action has no such mover, or that has no name. */
static uint32_t column_of(struct sequence *s, const struct ts_action *action, uint32_t mover) {
  const char *name =
      mover < action->n_movers ? steps_mover(s->ts->shape, &action->mover[mover]) : "";
  return *name == '\0' ? TS_NONE : column_named(s, name);
}

static bool is_selected(const struct sequence *s, uint32_t column) {
  return filter_selects(s->filter, FILTER_PROCESS, s->names.at[column]);
}

/* The pointer is valid until the next row is added. */
static struct sequence_row *add_row(struct sequence *s, enum sequence_kind kind,
                                    uint32_t column, const char *text) {
  const bool is_noise = kind == SEQUENCE_LOCAL && s->filter != NULL && s->filter->only_messages;
  *ARENA_PUSH(s->arena, &s->is_shown) =
      column == TS_NONE || s->has_fault || (s->passes && !is_noise && is_selected(s, column));
  struct sequence_row *row = ARENA_PUSH(s->arena, &s->rows);
  *row = (struct sequence_row){.kind = kind,
                               .step = s->step,
                               .column = column,
                               .to = TS_NONE,
                               .partner = TS_NONE,
                               .text = text,
                               .tail = "",
                               .channel = column == TS_NONE ? NULL : s->channel};
  return row;
}

/* Completes the rendezvous in the last row. */
static void meet(struct sequence *s, uint32_t to) {
  s->rows.at[s->rows.n - 1].to = to;
  s->is_shown.at[s->rows.n - 1] |= s->passes && is_selected(s, to);
}

/* ---- messages ---- */

/* A send or receive of one statement. */
struct operation {
  struct sequence *s;
  struct ts_transfer transfer;
  uint32_t column;
  const char *text;        /* the values; NULL if the statement has no message */
  struct inside_note note; /* zero if the model does not trace its steps */
};

static const struct ts_channel *channel_of(const struct operation *op) {
  return &ts_notes(op->s->ts->shape)->channel[op->transfer.channel];
}

static void add_send(struct sequence *s, const struct operation *op) {
  struct queue *q = &s->queue[op->transfer.channel];
  int32_t *value = ARENA_ARRAY(s->arena, op->note.n_values, int32_t);
  for (uint32_t i = 0; i < op->note.n_values; i++)
    value[i] = op->note.value[i];
  const struct message m = {s->rows.n, ++s->n_buffered, value, op->note.n_values};
  const char *tail = arena_printf(s->arena, " #%u", m.number);
  struct sequence_row *row =
      add_row(s, SEQUENCE_SEND, op->column,
              arena_printf(s->arena, "%s!%s %s", channel_of(op)->name, op->text, tail));
  row->tail = tail;
  if (op->transfer.kind == TS_LOSE || q->n >= channel_of(op)->capacity) {
    row->fate = SEQUENCE_LOST;
    row->remark = "lost: the channel is full";
    return;
  }
  row->fate = SEQUENCE_UNRECEIVED;
  row->remark = "never received";
  const uint32_t at = MIN_OF(op->transfer.position, q->n);
  (void)ARENA_PUSH(s->arena, q);
  memmove(q->at + at + 1, q->at + at, (q->n - 1 - at) * sizeof *q->at);
  q->at[at] = m;
}

static bool has_values(const struct message *m, const struct inside_note *note) {
  return m->n_values == note->n_values &&
         (m->n_values == 0 ||
          memcmp(m->value, note->value, m->n_values * sizeof *m->value) == 0);
}

static void add_receive(struct sequence *s, const struct operation *op) {
  struct queue *q = &s->queue[op->transfer.channel];
  const char *label = arena_printf(s->arena, "%s: %s", channel_of(op)->name, op->text);
  uint32_t at = op->transfer.position;
  if (at >= q->n || !has_values(&q->at[at], &op->note))
    for (at = 0; at < q->n && !has_values(&q->at[at], &op->note);)
      at++;
  at = at < q->n ? at : op->transfer.position;
  if (at >= q->n) {
    add_row(s, SEQUENCE_RECEIVE, op->column, label);
    return;
  }
  const struct message m = q->at[at];
  struct sequence_row *row = add_row(s, SEQUENCE_RECEIVE, op->column,
                                     arena_printf(s->arena, "#%u %s", m.number, label));
  if (op->transfer.kind == TS_PEEK) {
    row->remark = "stays in the channel";
    return;
  }
  struct sequence_row *send = &s->rows.at[m.row];
  row->partner = m.row;
  row->to = send->column;
  send->partner = s->rows.n - 1;
  send->to = op->column;
  send->fate = SEQUENCE_PAIRED;
  send->remark = NULL;
  memmove(q->at + at, q->at + at + 1, (--q->n - at) * sizeof *q->at);
}

/* The receive of a rendezvous directly follows its send. */
static void add_operation(struct sequence *s, const struct operation *op) {
  const bool sends = op->transfer.kind == TS_SEND || op->transfer.kind == TS_LOSE;
  const struct ts_channel *c = channel_of(op);
  if (c->capacity > 0)
    (sends ? add_send : add_receive)(s, op);
  else if (sends)
    add_row(s, SEQUENCE_RENDEZVOUS, op->column,
            arena_printf(s->arena, "%s: %s", c->name, op->text));
  else if (s->rows.n > 0 && s->rows.at[s->rows.n - 1].kind == SEQUENCE_RENDEZVOUS)
    meet(s, op->column);
}

/* Takes the channel and the values from the trace of the compiled code. */
static void read_note(struct operation *op, const struct inside_note *note) {
  const struct ts_channel *all = ts_notes(op->s->ts->shape)->channel;
  const uint32_t index = note->channel == NULL ? TS_NONE : (uint32_t)(note->channel - all);
  if (op->transfer.channel == TS_NONE)
    op->transfer.channel = index;
  if (op->transfer.kind == TS_NO_TRANSFER)
    op->transfer = (struct ts_transfer){note->kind == TS_TRACE_SEND ? TS_SEND : TS_RECEIVE,
                                        index, TS_NONE};
  op->note = *note;
  op->text = inside_text(op->s->inside, note, ", ");
}

/* The messages in a channel are gone when its process ends. */
static void drop_destroyed(struct sequence *s, const uint8_t *state) {
  const struct ts_shape *shape = s->ts->shape;
  for (uint32_t i = 0; i < ts_notes(shape)->n_channels; i++)
    if (s->queue[i].n > 0 && !ts_slot_exists(shape, ts_notes(shape)->channel[i].count, state))
      s->queue[i].n = 0;
}

/* ---- steps ---- */

/* A column is narrow, so a select keeps only what follows its bounds. */
static const char *statement_of(struct sequence *s, const struct ts_edge *edge, uint32_t i) {
  const struct details *d = s->details;
  const char *text =
      details_statement(s->details, edge, i, s->ts->shape->action[d->action[i]].mover);
  return d->select[i].slot != 0 ? arena_printf(s->arena, "select%s", strrchr(text, ':')) : text;
}

/* Adds inner step i: as a rendezvous, as its message, or else as its statement. */
static void add_action(struct sequence *s, const struct ts_edge *edge, uint32_t i) {
  const struct details *d = s->details;
  const struct ts_action *action = &s->ts->shape->action[d->action[i]];
  struct operation op = {.s = s, .transfer = d->transfer[i], .column = column_of(s, action, 0)};
  if (op.column == TS_NONE)
    return;
  s->channel = details_channel(d, i);
  const uint32_t to = action->n_movers == 2 ? column_of(s, action, 1) : TS_NONE;
  if (to != TS_NONE) {
    add_row(s, SEQUENCE_RENDEZVOUS, op.column, action->mover->sync);
    meet(s, to);
    return;
  }
  for (struct inside_note note = {0}; inside_next(s->inside, i, &note);)
    if (note.kind != TS_TRACE_PRINT)
      read_note(&op, &note);
  if ((s->inside == NULL || i >= s->inside->n_steps) && op.transfer.kind != TS_NO_TRANSFER)
    op.text = d->message;
  if (op.text != NULL && op.transfer.channel != TS_NONE)
    add_operation(s, &op);
  else if (d->rank[i] == DETAILS_SHOWN ||
           (s->has_fault && d->failed == TS_NONE && i + 1 == d->n_steps))
    add_row(s, SEQUENCE_LOCAL, op.column, statement_of(s, edge, i));
}

static void add_event(struct sequence *s, const struct search_walk *walk,
                      const uint8_t *after) {
  const struct ts_edge *edge = walk->edge;
  char text[256];
  details_read(s->details, s->inside, s->previous, s->length, edge->event);
  if (details_folds(s->details, walk) &&
      (s->filter == NULL || s->filter->names[FILTER_VARIABLE].n == 0))
    return;
  s->passes = filter_passes(s->filter, s->details, edge, after);
  s->has_fault = edge->kind != TS_FINE;
  s->channel = NULL;
  if (wording_event(s->ts->shape, edge->event, s->previous, text, sizeof text)) {
    const uint32_t column = column_of(s, &s->ts->shape->action[edge->event.action], 0);
    if (column != TS_NONE)
      add_row(s, SEQUENCE_LOCAL, column, arena_text(s->arena, text, strlen(text)));
    return;
  }
  details_abridge(s->details, s->inside, false);
  for (uint32_t i = 0; i < s->details->n_steps; i++)
    add_action(s, edge, i);
}

/* Wraps are shown under any filter. */
static void add_wraps(struct sequence *s) {
  for (uint32_t i = 0; i < s->details->n_wraps; i++) {
    char text[DETAILS_TEXT];
    details_wrap_text(&s->details->wrap[i], text);
    add_row(s, SEQUENCE_WRAP, TS_NONE, arena_text(s->arena, text, strlen(text)));
  }
}

static void add_fault(struct sequence *s, const struct ts_edge *edge) {
  const struct ts_shape *shape = s->ts->shape;
  if (edge == NULL || edge->kind == TS_FINE || edge->fault >= shape->n_faults)
    return;
  const struct ts_fault *fault = &shape->fault[edge->fault];
  const char *text =
      arena_printf(s->arena, "%s: %s", steps_fault_kind(fault, edge), fault->message);
  if (fault->position.file != NULL)
    text =
        arena_printf(s->arena, "%s (%s:%u)", text, fault->position.file, fault->position.line);
  add_row(s, SEQUENCE_ERROR, TS_NONE, text);
}

/* ---- lassos ---- */

static void begin_cycle(struct sequence *s) {
  add_row(s, SEQUENCE_CYCLE, TS_NONE, "the cycle begins here");
  for (uint32_t i = 0; i < ts_notes(s->ts->shape)->n_channels; i++)
    for (uint32_t k = 0; k < s->queue[i].n; k++)
      *ARENA_PUSH(s->arena, &s->at_cycle[i]) = s->queue[i].at[k];
}

/* The row that receives the message at a position of the final queue, in one of the later
 * iterations of the cycle; TS_NONE if none does. */
static uint32_t later_receipt(const struct sequence *s, uint32_t channel, uint32_t position) {
  const struct queue *first = &s->at_cycle[channel], *last = &s->queue[channel];
  for (uint32_t round = 0; round < last->n && position < first->n; round++) {
    const uint32_t send = first->at[position].row;
    if (s->rows.at[send].partner != TS_NONE)
      return s->rows.at[send].partner;
    for (position = 0; position < last->n && last->at[position].row != send;)
      position++;
  }
  return TS_NONE;
}

static void end_cycle(struct sequence *s) {
  for (uint32_t i = 0; i < ts_notes(s->ts->shape)->n_channels; i++)
    for (uint32_t k = 0; k < s->queue[i].n; k++) {
      const uint32_t receipt = later_receipt(s, i, k);
      struct sequence_row *send = &s->rows.at[s->queue[i].at[k].row];
      if (receipt == TS_NONE)
        continue;
      send->fate = SEQUENCE_LATER;
      send->to = s->rows.at[receipt].column;
      send->remark =
          arena_printf(s->arena, "received when step %u repeats", s->rows.at[receipt].step);
    }
  add_row(
      s, SEQUENCE_CYCLE, TS_NONE,
      arena_printf(s->arena, "%s", steps_cycle_text(s->trail->n_events, s->trail->n_cycle).at));
}

/* ---- the chart ---- */

static void add_step(struct sequence *s, const struct search_walk *walk) {
  const uint8_t *after =
      walk->edge != NULL && walk->edge->kind == TS_MODEL_ERROR ? NULL : walk->state;
  s->step = walk->n;
  if (walk->edge != NULL)
    add_event(s, walk, after);
  else
    details_read_initial(s->details, walk->state);
  add_wraps(s);
  add_fault(s, walk->edge);
  if (after != NULL) {
    drop_destroyed(s, walk->state);
    ts_copy(s->ts->shape, s->previous, walk->state, walk->length);
    s->length = walk->length;
  }
  if (s->trail->n_cycle > 0 && walk->n == s->trail->n_events - s->trail->n_cycle)
    begin_cycle(s);
  if (s->trail->n_cycle > 0 && walk->n == s->trail->n_events)
    end_cycle(s);
}

/* Removes the rows that are not shown, and the columns that only they use. A message that loses
 * one end names the process there. */
static void apply_filter(struct sequence *s) {
  const char **name = s->names.at;
  uint32_t *index = ARENA_ARRAY(s->arena, s->rows.n, uint32_t), n = 0;
  for (uint32_t i = 0; i < s->rows.n; i++)
    index[i] = s->is_shown.at[i] ? n++ : TS_NONE;
  memset(&s->names, 0, sizeof s->names);
  for (uint32_t i = 0; i < s->rows.n; i++) {
    struct sequence_row row = s->rows.at[i];
    if (index[i] == TS_NONE)
      continue;
    const bool is_loose = row.partner != TS_NONE && index[row.partner] == TS_NONE;
    if (is_loose)
      row.remark = arena_printf(s->arena, "%s %s", row.kind == SEQUENCE_SEND ? "to" : "from",
                                name[row.to]);
    if (is_loose || (row.fate == SEQUENCE_LATER &&
                     !filter_selects(s->filter, FILTER_PROCESS, name[row.to])))
      row.to = TS_NONE;
    row.partner = row.partner == TS_NONE ? TS_NONE : index[row.partner];
    row.column = row.column == TS_NONE ? TS_NONE : column_named(s, name[row.column]);
    row.to = row.to == TS_NONE ? TS_NONE : column_named(s, name[row.to]);
    s->rows.at[index[i]] = row;
  }
  s->rows.n = n;
}

struct rank {
  uint64_t key;
  uint32_t column;
};

static int by_key(const void *a, const void *b) {
  const uint64_t x = ((const struct rank *)a)->key, y = ((const struct rank *)b)->key;
  return (x > y) - (x < y);
}

/* Orders processes as the model does: by their component, which in Promela follows the pid, and
 * otherwise by their first action. */
static uint64_t key_of(const struct ts_shape *shape, const char *name) {
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++)
      if (strcmp(steps_mover(shape, &shape->action[a].mover[m]), name) == 0)
        return (uint64_t)shape->action[a].mover[m].component << 32 | a;
  return UINT64_MAX;
}

static void sort_columns(struct sequence *s) {
  const uint32_t n = s->names.n;
  struct rank *rank = ARENA_ARRAY(s->arena, n + 1u, struct rank);
  uint32_t *column = ARENA_ARRAY(s->arena, n + 1u, uint32_t);
  const char **name = ARENA_ARRAY(s->arena, n + 1u, const char *);
  for (uint32_t i = 0; i < n; i++)
    rank[i] = (struct rank){key_of(s->ts->shape, s->names.at[i]), i};
  sort_items(rank, n, sizeof *rank, by_key);
  for (uint32_t i = 0; i < n; i++) {
    column[rank[i].column] = i;
    name[i] = s->names.at[rank[i].column];
  }
  s->names.at = name;
  for (uint32_t i = 0; i < s->rows.n; i++) {
    struct sequence_row *row = &s->rows.at[i];
    row->column = row->column == TS_NONE ? TS_NONE : column[row->column];
    row->to = row->to == TS_NONE ? TS_NONE : column[row->to];
  }
}

static void close_sequence(void *context) {
  struct sequence *s = context;
  details_close(s->details);
  if (s->inside != NULL)
    inside_close(s->inside);
}

void sequence_draw(const struct ts *ts, const struct search_trail *trail, struct budget *budget,
                   struct arena *outer, const struct sequence_pen *pen) {
  struct arena *arena = arena_open_nested(outer);
  struct sequence *s = ARENA_NEW(arena, struct sequence);
  struct inside *inside = ARENA_NEW(arena, struct inside);
  *s = (struct sequence){.ts = ts, .trail = trail, .filter = pen->filter, .arena = arena};
  s->previous = arena_alloc(arena, ts_stride(ts->shape) + 8u);
  s->queue = ARENA_ARRAY(arena, ts_notes(ts->shape)->n_channels, struct queue);
  s->at_cycle = ARENA_ARRAY(arena, ts_notes(ts->shape)->n_channels, struct queue);
  arena_at_close(arena, close_sequence, s);
  s->details = details_open(ts, budget);
  if (ts_notes(ts->shape)->n_statements > 0)
    s->inside = inside;
  if (s->details == NULL || (s->inside != NULL && !inside_open(inside, ts, budget)))
    arena_fail(arena);
  struct search_walk walk;
  for (search_walk_open(&walk, ts, trail, budget); search_walk_next(&walk);)
    add_step(s, &walk);
  search_walk_close(&walk);
  if (pen->ending != NULL)
    add_row(s, pen->is_witness ? SEQUENCE_GOAL : SEQUENCE_ERROR, TS_NONE, pen->ending);
  if (s->filter != NULL)
    apply_filter(s);
  sort_columns(s);
  pen->draw(pen,
            &(struct sequence_chart){arena, s->names.n, s->rows.n, s->names.at, s->rows.at});
  arena_close(arena);
}
