/* run_table.c - a run as a table. See run_table.h.
 *
 * No rows are stored. One replay measures them and another prints them, so the memory does not
 * depend on the length of the run.
 */
#include "report/trail/run_table.h"

#include "report/format/number.h"
#include "report/format/style.h"

#include "base/clean.h"
#include "base/source.h"
#include "base/terminal.h"
#include "base/utf8.h"
#include "ts/describe/wording.h"

#include <string.h>

enum field { STEP, PROCESS, LINE, STATEMENT, FIELDS };

#define FIELD_BYTES 200u

struct row {
  char field[FIELDS][FIELD_BYTES];
  uint32_t first, last; /* steps */
  uint32_t n_leading;   /* the bytes of the statements before the first that acts */
  bool has_cells;
};

/* Turns steps into rows, and passes these and the notes below them to a view. */
struct builder {
  struct run_table *table;
  struct steps *steps;
  const struct search_trail *trail; /* NULL: only `step` */
  const struct search_walk *step;
  struct budget *budget;
  void (*row)(struct builder *, const struct row *);
  void (*note)(struct builder *, const char *style, const char *text); /* may be NULL */
  struct row fold; /* the steps that are folded so far; `last` is 0 if there are none */
};

struct run_table *run_table_open(struct arena *arena, uint32_t n_columns, run_table_cell *cell,
                                 void *context) {
  struct run_table *t = ARENA_NEW(arena, struct run_table);
  *t = (struct run_table){.column = ARENA_ARRAY(arena, n_columns, struct run_table_column),
                          .arena = arena,
                          .n_columns = n_columns,
                          .cell = cell,
                          .context = context};
  return t;
}

/* ---- rows ---- */

static void append(char field[FIELD_BYTES], const char *text) {
  size_t n = strlen(field);
  for (; *text != '\0' && (n + 5 < FIELD_BYTES || !utf8_begins(*text)) && n + 1 < FIELD_BYTES;
       text++)
    field[n++] = *text;
  field[n] = '\0';
}

static void set_place(const struct ts_shape *shape, const struct ts_mover *m, struct row *row) {
  const char *file = m->position.file;
  append(row->field[PROCESS], steps_mover(shape, m));
  if (file != NULL && m->position.line > 0 && strcmp(file, shape->name) == 0)
    snprintf(row->field[LINE], FIELD_BYTES, "%u", m->position.line);
  else if (file != NULL && m->position.line > 0)
    snprintf(row->field[LINE], FIELD_BYTES, "%.150s:%u", source_base_name(file),
             m->position.line);
}

/* True if inner step i changes a variable, or sends or receives. */
static bool acts(const struct details *d, uint32_t i) {
  for (uint32_t slot = 0; d->rank[i] == DETAILS_CHOICE && slot < d->ts->shape->n_slots; slot++)
    if (d->changer[slot] == i + 1)
      return true;
  return d->transfer[i].kind != TS_NO_TRANSFER ||
         (d->rank[i] > DETAILS_TEST && d->rank[i] < DETAILS_CHOICE);
}

/* Describes the step that steps->details has read, by its failing statement if it has one. Else
 * the place is that of its first statement. */
static void describe(const struct steps *steps, const struct search_walk *walk,
                     struct row *row) {
  const struct ts_shape *shape = steps->ts->shape;
  struct details *d = steps->details;
  const struct ts_mover *culprit = details_culprit(d, walk->edge), *last = NULL;
  char text[VALUE_TEXT], *all = row->field[STATEMENT];
  if (wording_event(shape, walk->edge->event, walk->before, text, sizeof text)) {
    append(all, text);
    return;
  }
  uint32_t begin = 0;
  const struct ts_call *last_action = NULL;
  while (begin < d->n_steps && !acts(d, begin))
    begin++;
  begin = begin == d->n_steps || culprit != NULL ? 0 : begin;
  details_abridge(d, steps->inside, false);
  for (uint32_t i = 0; i < d->n_steps; i++)
    for (uint32_t k = 0; k < shape->action[d->action[i]].n_movers; k++) {
      const struct ts_mover *m = &shape->action[d->action[i]].mover[k];
      if (culprit != NULL ? m != culprit || last != NULL
                          : d->rank[i] != DETAILS_SHOWN && (i != begin || i == 0))
        continue;
      const struct ts_call *action = culprit != NULL ? NULL : details_action(d, i);
      struct ts_mover call = *m;
      if (action != NULL && action == last_action && last != NULL && m->owner == last->owner)
        continue;
      last_action = action;
      call.position = action != NULL ? action->position : m->position;
      if (last == NULL)
        set_place(shape, &call, row);
      const bool is_other =
          last != NULL && strcmp(steps_mover(shape, m), steps_mover(shape, last)) != 0;
      last = m;
      if (i == begin && k == 0 && strlen(all) > FIELD_BYTES / 2)
        strcpy(all, "…");
      if (i == begin && k == 0)
        row->n_leading = (uint32_t)strlen(all);
      snprintf(text, sizeof text, " | %s: ", steps_mover(shape, m));
      append(all, is_other ? text : *all != '\0' ? "; " : "");
      steps_mover_text(shape, m,
                       action != NULL ? action->action : details_statement(d, walk->edge, i, m),
                       text, sizeof text);
      append(all, text);
    }
}

static void begin_row(const struct builder *b, const struct search_walk *walk,
                      struct row *row) {
  *row = (struct row){.first = walk->n, .last = walk->n};
  if (walk->edge != NULL)
    describe(b->steps, walk, row);
  else if (walk->n == 0)
    append(row->field[STATEMENT], "initial state");
}

static void end_row(struct builder *b, struct row *row) {
  if (row->first == row->last) {
    snprintf(row->field[STEP], FIELD_BYTES, "%u", row->first);
  } else {
    *row = (struct row){.first = row->first, .last = row->last, .has_cells = row->has_cells};
    snprintf(row->field[STEP], FIELD_BYTES, "%u-%u", row->first, row->last);
    snprintf(row->field[STATEMENT], FIELD_BYTES, "… %s steps",
             number_grouped(row->last - row->first + 1).at);
  }
  b->row(b, row);
  for (uint32_t i = 0; i < b->table->n_columns; i++)
    b->table->column[i].is_changed = false;
}

static void end_fold(struct builder *b) {
  if (b->fold.last > 0)
    end_row(b, &b->fold);
  b->fold.last = 0;
}

static bool differs(const struct run_table *t, const uint8_t *state, uint32_t length) {
  for (uint32_t i = 0; i < t->n_columns; i++)
    if (strcmp(t->cell(t->context, i, state, length, t->is_brief), t->column[i].text) != 0)
      return true;
  return false;
}

static void read_cells(struct run_table *t, const uint8_t *state, uint32_t length,
                       bool is_first) {
  for (uint32_t i = 0; i < t->n_columns; i++) {
    struct run_table_column *c = &t->column[i];
    const char *text = t->cell(t->context, i, state, length, t->is_brief);
    const size_t size = strlen(text) + 1;
    c->is_changed = !is_first && (c->is_changed || strcmp(text, c->text) != 0);
    if (size > c->capacity)
      c->text = arena_alloc(t->arena, c->capacity = 2 * size);
    memcpy(c->text, text, size);
  }
}

/* Columns show the memory, so a note tells of their delayed stores and old values. */
static bool is_delay_in_column(const struct run_table *t, const struct details *d,
                               const struct ts_mark *mark) {
  struct value_name name = details_cell_name(d->ts->shape, mark->slot);
  name.at[strcspn(name.at, "[.")] = '\0';
  for (uint32_t i = 0; mark->kind != TS_MARK_COMMIT && i < t->n_columns; i++)
    if (strstr(t->column[i].heading, name.at) != NULL)
      return true;
  return false;
}

/* Returns how many notes the step has, and passes them on if `is_shown`. */
static uint32_t add_notes(struct builder *b, const struct search_walk *walk, bool is_shown) {
  const struct ts_shape *shape = b->steps->ts->shape;
  const struct details *d = b->steps->details;
  const struct remarks *remarks = &b->table->remarks;
  const struct ts_edge *edge = walk->edge;
  const bool fails = edge != NULL && edge->kind != TS_FINE && edge->fault < shape->n_faults;
  char text[DETAILS_TEXT];
  uint32_t n = d->n_wraps + fails;
  is_shown = is_shown && b->note != NULL;
  for (uint32_t i = remarks_from(remarks, walk->n);
       i < remarks->n && remarks->at[i].step == walk->n; i++, n++) {
    snprintf(text, sizeof text, "= %s", remarks->at[i].text);
    if (is_shown)
      b->note(b, STYLE_DIM, text);
  }
  for (const struct ts_mark *mark = d->mark; mark < d->mark + d->n_marks; mark++) {
    if (!is_delay_in_column(b->table, d, mark))
      continue;
    n++;
    details_mark_text(d, mark, text);
    if (is_shown)
      b->note(b, STYLE_DIM, text);
  }
  for (uint32_t i = 0; is_shown && i < d->n_wraps; i++) {
    details_wrap_text(&d->wrap[i], text);
    b->note(b, STYLE_WARN, text);
  }
  if (is_shown && fails && (!b->steps->omits_last_fault || walk->n != b->steps->n_events)) {
    snprintf(text, sizeof text, "%s: %s", steps_fault_kind(&shape->fault[edge->fault], edge),
             shape->fault[edge->fault].message);
    b->note(b, STYLE_BAD, text);
  }
  return n;
}

/* The state whose values the row shows, or NULL. In a sequence that fails, it is the state at
 * the failing statement. */
static const uint8_t *state_of(const struct builder *b, const struct search_walk *walk,
                               uint32_t *length) {
  const struct details *d = b->steps->details;
  const struct ts_edge *edge = walk->edge;
  const bool is_error = edge != NULL && edge->kind == TS_MODEL_ERROR;
  *length = walk->length;
  if (edge == NULL || edge->kind == TS_FINE || b->steps->inside == NULL || d->is_obscure ||
      (d->failed == TS_NONE && !is_error) || details_blames_claim(d->ts->shape, edge->fault))
    return is_error ? NULL : walk->state;
  if (b->table->failing == NULL)
    b->table->failing = arena_alloc(b->table->arena, ts_stride(d->ts->shape) + 8u);
  *length = is_error ? walk->before_length : walk->length;
  return details_failing_state(d, b->table->failing) ? b->table->failing : NULL;
}

static void add_step(struct builder *b, const struct search_walk *walk) {
  struct run_table *t = b->table;
  struct details *d = b->steps->details;
  const struct ts_edge *edge = walk->edge;
  uint32_t length;
  if (edge == NULL)
    details_read_initial(d, walk->state);
  else
    details_read(d, b->steps->inside, walk->before, walk->before_length, edge->event);
  const uint8_t *state = state_of(b, walk, &length);
  t->before = edge == NULL ? NULL : walk->before;
  const bool only_counts = edge != NULL && b->trail != NULL && details_folds(d, walk);
  const bool changes =
      state != NULL && (edge == NULL || (!only_counts && differs(t, state, length)));
  const bool is_shown = edge == NULL || b->trail == NULL || walk->n == b->trail->n_events ||
                        walk->n == t->error_step || add_notes(b, walk, false) > 0 ||
                        (changes && filter_passes(t->filter, d, edge, walk->state));
  if (is_shown)
    end_fold(b);
  if (changes)
    read_cells(t, state, length, edge == NULL);
  if (b->fold.last == 0)
    begin_row(b, walk, &b->fold);
  b->fold.last = walk->n;
  b->fold.has_cells |= changes || is_shown;
  if (!is_shown)
    return;
  end_row(b, &b->fold);
  b->fold.last = 0;
  add_notes(b, walk, true);
}

static void mark_cycle(struct builder *b, uint32_t n) {
  const struct search_trail *trail = b->trail;
  const bool begins = n == trail->n_events - trail->n_cycle;
  if (trail->n_cycle == 0 || (!begins && n < trail->n_events))
    return;
  end_fold(b);
  const struct steps_cycle_text repeat = steps_cycle_text(n, trail->n_cycle);
  if (b->note != NULL && b->table->grows)
    b->note(b, STYLE_BAD,
            begins ? "the sequence that repeats begins here"
                   : "and again, with more tokens each time");
  else if (b->note != NULL)
    b->note(b, STYLE_BAD, begins ? "the cycle begins here" : repeat.at);
}

static void build(struct builder *b) {
  struct steps *steps = b->steps;
  struct search_walk walk;
  if (b->step != NULL) {
    b->table->before = NULL;
    if (b->step->edge != NULL)
      read_cells(b->table, b->step->before, b->step->before_length, true);
    add_step(b, b->step);
    return;
  }
  for (search_walk_open(&walk, steps->ts, b->trail, b->budget);
       !ferror(steps->out) && search_walk_next(&walk);) {
    add_step(b, &walk);
    mark_cycle(b, walk.n);
    if (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR) {
      ts_copy(steps->ts->shape, steps->previous, walk.state, walk.length);
      steps->previous_length = walk.length;
    }
  }
  search_walk_close(&walk);
  end_fold(b);
}

/* ---- text ---- */

#define GAP             2  /* before a cell; its second half holds the mark of a change */
#define MIN_STATEMENT   9  /* a narrower column of statements is left out */
#define USUAL_STATEMENT 24 /* it gets this much if no terminal forbids that */
#define LONG_HEADING    16 /* a longer one may give way to a key */

struct printer {
  struct builder builder; /* must be first */
  int needed[FIELDS], width[FIELDS];
  uint32_t from, to; /* the columns of this part */
  int blanks;        /* that are due before the next text on this line */
};

static void measure_row(struct builder *b, const struct row *row) {
  struct printer *p = (struct printer *)b;
  for (enum field f = 0; f < FIELDS; f++)
    p->needed[f] = MAX_OF(p->needed[f], utf8_width(row->field[f]));
  for (uint32_t i = 0; row->has_cells && i < b->table->n_columns; i++) {
    struct run_table_column *c = &b->table->column[i];
    c->width = MAX_OF(c->width, utf8_width(c->text));
  }
}

/* Prints the text in a field of this width, which cuts it if necessary. */
static void put(struct printer *p, const char *style, const char *text, int width) {
  FILE *out = p->builder.steps->out;
  const bool color = p->builder.steps->color && style != NULL;
  const int own = utf8_width(text);
  size_t n = strlen(text);
  for (int left = own; own > width && left >= width && n > 0;)
    left -= utf8_begins(text[--n]) ? 1 : 0;
  if (own > 0) {
    fprintf(out, "%*s%s", p->blanks, "", style_on(color, style));
    clean_print(out, text, n, "");
    fprintf(out, "%s%s", own > width ? "…" : "", style_off(color));
    p->blanks = 0;
  }
  p->blanks += MAX_OF(width - own, 0);
}

static void end_line(struct printer *p) {
  fputc('\n', p->builder.steps->out);
  p->blanks = 0;
}

/* Numbers are aligned to the right. Leading guards give way to what the step does. */
static void put_fields(struct printer *p, const struct row *row, const char *style) {
  for (enum field f = 0; f < FIELDS; f++) {
    const char *text = row->field[f];
    const int spare = f == STEP || f == LINE ? p->width[f] - utf8_width(text) : 0;
    if (p->width[f] == 0)
      continue;
    char rest[FIELD_BYTES] = "…";
    if (f == STATEMENT && row->n_leading > 0 && utf8_width(text) > p->width[f]) {
      append(rest, text + row->n_leading);
      text = rest;
    }
    p->blanks += (f == STEP ? 0 : GAP) + spare;
    put(p, style, text, p->width[f] - spare);
  }
}

static void print_row(struct builder *b, const struct row *row) {
  struct printer *p = (struct printer *)b;
  put_fields(p, row, row->has_cells ? NULL : STYLE_DIM);
  if (!row->has_cells && row->first < row->last && p->width[STATEMENT] == 0) {
    p->blanks = GAP;
    put(p, STYLE_DIM, row->field[STATEMENT], FIELD_BYTES);
  }
  for (uint32_t i = p->from; row->has_cells && i < p->to; i++) {
    const struct run_table_column *c = &b->table->column[i];
    p->blanks += GAP - 1;
    put(p, STYLE_WARN, c->is_changed ? "*" : "", 1);
    put(p, c->is_changed ? STYLE_WARN : NULL, c->text, c->width);
  }
  end_line(p);
}

static void print_note(struct builder *b, const char *style, const char *text) {
  struct printer *p = (struct printer *)b;
  p->blanks = p->width[STEP] + GAP;
  put(p, style, text, DETAILS_TEXT);
  end_line(p);
}

static void print_heading(struct printer *p) {
  static const struct row names = {.field = {"step", "process", "line", "statement"}};
  const struct run_table_column *column = p->builder.table->column;
  char key[16];
  for (uint32_t i = p->from; i < p->to; i++)
    if (column[i].has_key) {
      snprintf(key, sizeof key, "(%u) ", i + 1);
      put(p, STYLE_NAME, key, utf8_width(key));
      put(p, NULL, column[i].heading, utf8_width(column[i].heading));
      end_line(p);
    }
  put_fields(p, &names, STYLE_DIM);
  for (uint32_t i = p->from; i < p->to; i++) {
    snprintf(key, sizeof key, "(%u)", i + 1);
    p->blanks += GAP;
    put(p, STYLE_NAME, column[i].has_key ? key : column[i].heading, column[i].width);
  }
  end_line(p);
}

/* Replays the run to set the widths of the columns, and of the fields before the statement.
 * Returns the room that these fields leave. */
static int lay_out(struct printer *p) {
  static const int name[] = {[STEP] = 4, [PROCESS] = 7, [LINE] = 4};
  struct run_table *t = p->builder.table;
  int room = p->builder.steps->columns + GAP, all = 0;
  for (uint32_t i = 0; i < t->n_columns; i++)
    t->column[i].width = 0;
  p->builder.row = measure_row;
  build(&p->builder);
  for (enum field f = 0; f < STATEMENT; f++) {
    p->width[f] = p->needed[f] == 0 ? 0 : MAX_OF(p->needed[f], name[f]);
    room -= p->width[f] == 0 ? 0 : p->width[f] + GAP;
  }
  for (const struct run_table_column *c = t->column; c < t->column + t->n_columns; c++)
    all += GAP + MAX_OF(c->width, utf8_width(c->heading));
  for (struct run_table_column *c = t->column; c < t->column + t->n_columns; c++) {
    const int heading = utf8_width(c->heading), key = t->n_columns < 10 ? 3 : 5;
    c->has_key = all + GAP + USUAL_STATEMENT > room && heading > MAX_OF(c->width, LONG_HEADING);
    c->width = MAX_OF(c->width, c->has_key ? key : heading);
  }
  return room;
}

/* On a terminal that is too narrow, the cells become brief. Then the statements yield, unless
 * nothing else identifies a step. As a last resort, the table is printed in parts. */
static void print(struct printer *p) {
  struct builder *b = &p->builder;
  struct run_table *t = b->table;
  const bool is_terminal = terminal_columns(b->steps->out) > 0;
  const int room = lay_out(p) - GAP;
  int spare = room - MIN_STATEMENT;
  for (uint32_t i = 0; i < t->n_columns; i++)
    spare -= GAP + t->column[i].width;
  t->is_brief = is_terminal && spare < 0;
  if (t->is_brief)
    lay_out(p);
  b->row = print_row;
  b->note = print_note;
  const int least = !is_terminal || p->width[LINE] == 0 ? USUAL_STATEMENT : 0;
  const int kept = MIN_OF(least, MAX_OF(p->needed[STATEMENT], MIN_STATEMENT));
  for (p->from = 0; p->from < t->n_columns; p->from = p->to) {
    int left = room;
    for (p->to = p->from; p->to < t->n_columns; left -= GAP + t->column[p->to++].width)
      if (is_terminal && p->to > p->from &&
          t->column[p->to].width > left - kept - (kept > 0) * GAP)
        break;
    left = MIN_OF(MAX_OF(left, kept), MAX_OF(p->needed[STATEMENT], MIN_STATEMENT));
    p->width[STATEMENT] = left < MIN_STATEMENT ? 0 : left;
    if (p->from > 0)
      end_line(p);
    print_heading(p);
    build(b);
  }
  t->is_brief = false;
}

void run_table_print(struct run_table *t, struct steps *steps, const struct search_trail *trail,
                     struct budget *budget) {
  print(&(struct printer){
      .builder = {.table = t, .steps = steps, .trail = trail, .budget = budget}});
}

void run_table_print_step(struct run_table *t, struct steps *steps,
                          const struct search_walk *step) {
  print(&(struct printer){.builder = {.table = t, .steps = steps, .step = step}});
}

/* ---- JSON ---- */

struct writer {
  struct builder builder; /* must be first */
  struct json *json;
};

static void write_row(struct builder *b, const struct row *row) {
  static const char *const key[] = {
      [PROCESS] = "process", [LINE] = "place", [STATEMENT] = "statement"};
  const struct run_table *t = b->table;
  struct json *json = ((struct writer *)b)->json;
  json_open_object(json, NULL, true);
  json_put_unsigned(json, "first", row->first);
  json_put_unsigned(json, "last", row->last);
  for (enum field f = PROCESS; f < FIELDS; f++)
    json_put_string(json, key[f], row->field[f]);
  json_open_array(json, "cells", true);
  for (uint32_t i = 0; row->has_cells && i < t->n_columns; i++)
    json_put_string(json, NULL, t->column[i].text);
  json_close_array(json);
  json_open_array(json, "changed", true);
  for (uint32_t i = 0; i < t->n_columns; i++)
    if (t->column[i].is_changed)
      json_put_unsigned(json, NULL, i);
  json_close_array(json);
  json_close_object(json);
}

void run_table_write_json(struct run_table *t, const struct ts *ts,
                          const struct search_trail *trail, struct budget *budget,
                          struct json *json) {
  struct steps steps;
  if (t == NULL)
    return;
  if (!steps_open(&steps, ts, json->file, budget))
    arena_fail(t->arena);
  struct writer w = {
      {.table = t, .steps = &steps, .trail = trail, .budget = budget, .row = write_row}, json};
  json_open_object(json, "table", false);
  json_open_array(json, "columns", true);
  for (uint32_t i = 0; i < t->n_columns; i++)
    json_put_string(json, NULL, t->column[i].heading);
  json_close_array(json);
  json_open_array(json, "rows", false);
  build(&w.builder);
  json_close_array(json);
  json_close_object(json);
  steps_close(&steps, budget);
}
