/* sequence.c - computes the rows of a message sequence chart. sequence_text.c and
 * sequence_svg.c draw them.
 *
 * There is a row for each step, and a column for each process that moves. A rendezvous is an
 * arrow from the sender to the receiver. A buffered message gets a number when it is sent, and
 * an arrow from the sender's column when it is received. A receive is matched with the earliest
 * unreceived message that has the same channel and values.
 *
 * The chart shows a run, which is replayed from its trail, and a pen is the set of callbacks
 * that draws it. An event is one transition, and may be an atomic sequence of several actions
 * (edges of processes). A mover is a process that takes part in an action. `inside` finds an
 * event's actions and their notes: the sends, receives and prints. A mark is an arrow between
 * two columns, or a label in one.
 */
#include "report/trail/sequence.h"

#include "report/trail/sequence_pen.h"
#include "report/trail/steps.h"
#include "ts/describe/wording.h"

#include <string.h>

/* Further processes are not shown. */
#define SEQUENCE_MAX_COLUMNS 64u

struct message { /* a message that was sent */
  const char *channel, *text;
  uint32_t column, step, number;
  bool is_received;
};

struct sequence {
  const struct ts *ts;
  struct arena *arena;
  struct sequence_pen pen;
  struct inside *inside; /* or NULL */
  uint8_t *previous;
  uint32_t length, step;
  bool is_drawing; /* false in the first pass, which only finds the columns */
  uint32_t n_columns;
  const char *name[SEQUENCE_MAX_COLUMNS]; /* of the processes, by column */
  struct sequence_row row;                /* the row being built */
  uint32_t mover;      /* the column of the moving process, for draw_note() */
  uint32_t n_buffered; /* buffered messages so far, which gives their numbers */
  struct {
    struct message *at;
    uint32_t n, capacity;
  } sent;
};

/* ---- rows ---- */

/* Adds a mark to the row. Two are enough, since a rendezvous becomes a single arrow. */
static void mark(struct sequence *s, uint32_t from, uint32_t to, const char *text) {
  if (s->row.n < sizeof s->row.mark / sizeof s->row.mark[0])
    s->row.mark[s->row.n++] = (struct sequence_mark){from, to, text};
}

static void mark_local(struct sequence *s, uint32_t column, const char *text) {
  mark(s, column, column, text);
}

static void end_row(struct sequence *s) {
  s->row.step = s->step;
  s->pen.row(&s->pen, &s->row);
  s->row.n = 0;
}

/* ---- columns ---- */

/* The mover's column, which the first pass creates; TS_NONE if it is not shown. Columns go by
 * name, because models in C have no components for their processes. */
static uint32_t column_of(struct sequence *s, const struct ts_mover *m) {
  const char *name = steps_mover(s->ts->shape, m);
  if (*name == '\0')
    return TS_NONE;
  for (uint32_t i = 0; i < s->n_columns; i++)
    if (s->name[i] == name || strcmp(s->name[i], name) == 0)
      return i;
  if (s->is_drawing || s->n_columns == SEQUENCE_MAX_COLUMNS)
    return TS_NONE;
  s->name[s->n_columns] = name;
  return s->n_columns++;
}

/* ---- steps ---- */

static void draw_send(struct sequence *s, const struct inside_note *note) {
  struct message *m = ARENA_PUSH(s->arena, &s->sent);
  *m = (struct message){.channel = arena_text(s->arena, note->channel, strlen(note->channel)),
                        .text = arena_text(s->arena, note->text, strlen(note->text)),
                        .column = s->mover,
                        .step = s->step,
                        .number = ++s->n_buffered};
  mark_local(s, s->mover, arena_printf(s->arena, "%s!%s  #%u", m->channel, m->text, m->number));
}

/* The pending send was half of a rendezvous: takes back its mark and its number. */
static void undo_send(struct sequence *s) {
  s->row.n = 0;
  s->n_buffered--;
}

static void draw_receive(struct sequence *s, const struct inside_note *note) {
  const char *label = arena_printf(s->arena, "%s: %s", note->channel, note->text);
  for (uint32_t i = 0; i < s->sent.n; i++) {
    struct message *m = &s->sent.at[i];
    if (m->is_received || strcmp(m->channel, note->channel) != 0 ||
        strcmp(m->text, note->text) != 0)
      continue;
    m->is_received = true;
    if (m->step != s->step)
      label = arena_printf(s->arena, "#%u %s", m->number, label);
    else
      undo_send(s);
    if (m->column == s->mover)
      mark_local(s, s->mover, label);
    else
      mark(s, m->column, s->mover, label);
    return;
  }
  mark_local(s, s->mover, label);
}

struct event_drawing {
  struct sequence *s;
  bool is_shown;   /* the current action was drawn as a message */
  bool is_pending; /* the row holds a send that may turn out to be half of a rendezvous */
};

/* Draws a send or receive. A send's row stays open, since a receive in the same step makes it a
 * rendezvous. */
static void draw_note(void *context, const struct inside_note *note) {
  struct event_drawing *drawing = context;
  struct sequence *s = drawing->s;
  if (note->kind == INSIDE_PRINT)
    return;
  drawing->is_shown = true;
  if (note->kind == INSIDE_SEND) {
    if (drawing->is_pending)
      end_row(s);
    draw_send(s, note);
    drawing->is_pending = true;
    return;
  }
  if (drawing->is_pending && (s->sent.n == 0 || s->sent.at[s->sent.n - 1].step != s->step ||
                              strcmp(s->sent.at[s->sent.n - 1].channel, note->channel) != 0))
    end_row(s);
  draw_receive(s, note);
  end_row(s);
  drawing->is_pending = false;
}

/* The label of a rendezvous in a language that does not trace messages (DVE): the action's sync
 * clause, or else its whole text. */
static const char *rendezvous_text(struct sequence *s, const char *text) {
  const char *sync = text == NULL ? NULL : strstr(text, "sync ");
  if (sync == NULL)
    return text == NULL ? "" : text;
  return arena_printf(s->arena, "%.*s", (int)strcspn(sync + 5, ";"), sync + 5);
}

/* Draws action number `inner` of an event: as a rendezvous, as its messages, or else as its
 * statement. */
static void draw_action(struct sequence *s, const struct ts_action *action, uint32_t inner,
                        struct event_drawing *drawing) {
  const struct ts_mover *m = action->mover;
  drawing->is_shown = false;
  s->mover = action->n_movers > 0 ? column_of(s, &m[0]) : TS_NONE;
  if (s->mover == TS_NONE)
    return;
  if (action->n_movers == 2 && column_of(s, &m[1]) != TS_NONE) {
    mark(s, s->mover, column_of(s, &m[1]), rendezvous_text(s, m[0].text));
    end_row(s);
    return;
  }
  if (s->inside != NULL && inner < s->inside->n_steps)
    inside_each(s->inside, s->ts->shape, inner, draw_note, drawing);
  if (drawing->is_shown)
    return;
  if (drawing->is_pending)
    end_row(s);
  drawing->is_pending = false;
  mark_local(s, s->mover, steps_statement(s->ts->shape, &m[0]));
  end_row(s);
}

static void find_columns(struct sequence *s, const struct ts_action *action) {
  for (uint32_t m = 0; m < action->n_movers; m++)
    column_of(s, &action->mover[m]);
}

/* Draws an event with the model's own text for it. False if there is none. */
static bool draw_custom_event(struct sequence *s, struct ts_event event) {
  const struct ts_action *action = &s->ts->shape->action[event.action];
  char text[256];
  if (!s->is_drawing || !wording_event(s->ts->shape, event, s->previous, text, sizeof text))
    return false;
  s->mover = action->n_movers > 0 ? column_of(s, &action->mover[0]) : TS_NONE;
  if (s->mover != TS_NONE) {
    mark_local(s, s->mover, arena_text(s->arena, text, strlen(text)));
    end_row(s);
  }
  return true;
}

static void draw_event(struct sequence *s, struct ts_event event) {
  const struct ts_shape *shape = s->ts->shape;
  uint32_t action[STEPS_INNER];
  struct event_drawing drawing = {.s = s};
  if (draw_custom_event(s, event))
    return;
  const uint32_t n = steps_inner(s->ts, s->inside, s->previous, s->length, event, action);
  for (uint32_t i = 0; i < n; i++)
    if (s->is_drawing)
      draw_action(s, &shape->action[action[i]], i, &drawing);
    else
      find_columns(s, &shape->action[action[i]]);
  if (drawing.is_pending)
    end_row(s);
}

static bool replay_step(void *context, uint32_t n, const struct ts_edge *edge,
                        const uint8_t *state, uint32_t length) {
  struct sequence *s = context;
  s->step = n;
  if (edge != NULL)
    draw_event(s, edge->event);
  if (edge == NULL || edge->kind != TS_MODEL_ERROR) {
    ts_copy(s->ts->shape, s->previous, state, length);
    s->length = length;
  }
  return !ferror(s->pen.out);
}

/* Replays the trail twice: first to find the columns, then to draw. */
static void draw(struct sequence *s, const struct search_trail *trail, struct budget *budget) {
  search_replay(s->ts, trail, budget, replay_step, s);
  s->is_drawing = true;
  s->pen.n_columns = s->n_columns;
  s->pen.name = s->name;
  s->pen.begin(&s->pen);
  search_replay(s->ts, trail, budget, replay_step, s);
  s->pen.end(&s->pen);
}

void sequence_draw(const struct ts *ts, const struct search_trail *trail, struct budget *budget,
                   struct arena *arena, const struct sequence_pen *pen) {
  struct sequence *s = ARENA_NEW(arena, struct sequence);
  struct inside inside;
  *s = (struct sequence){.ts = ts, .arena = arena, .pen = *pen};
  s->previous = arena_alloc(arena, ts_stride(ts->shape) + 8u);
  if (ts_notes(ts->shape)->n_statements > 0 && inside_open(&inside, ts, budget))
    s->inside = &inside;
  draw(s, trail, budget);
  if (s->inside != NULL)
    inside_close(s->inside);
}
