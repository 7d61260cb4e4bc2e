/* steps.c - the steps of a run as text. See steps.h. */
#include "report/trail/steps.h"

#include "report/format/number.h"
#include "report/format/style.h"

#include "base/clean.h"
#include "base/terminal.h"
#include "ts/describe/value.h"
#include "ts/describe/wording.h"

#include <string.h>

/* Buffer size for a source position. */
#define STEPS_POSITION_SIZE 300
/* Longer positions and process names do not widen their columns. */
#define STEPS_MAX_POSITION  40
#define STEPS_MAX_NAME      24

#define STEPS_COLUMNS 96 /* where there is no terminal */
/* On a terminal, the name of the only file is repeated if it takes at most this part of a line.
 */
#define FILE_PART     6

/* ---- values ---- */

/* So many equal elements of an array are listed as one. */
#define MIN_FOLDED       5u
/* The model's text gives the initial state, so a counterexample shows only this much of it. */
#define INITIAL_ELEMENTS 16u /* of each array */
#define INITIAL_LINES    8u

struct list {
  const struct steps *steps;
  const char *label; /* printed before the first item; or NULL */
  int indent, column;
  uint32_t n_full; /* lines */
};

/* Adds one item, on a new line where it or the comma after it would pass the margin. */
static void list_add(struct list *list, const char *name, const char *text) {
  FILE *out = list->steps->out;
  bool color = list->steps->color;
  int width = (int)(strlen(name) + strlen(text));
  if (list->column == 0) {
    fprintf(out, "%*s%s", list->indent, "", list->label == NULL ? "" : list->label);
    list->indent += list->label == NULL ? 0 : (int)strlen(list->label);
    list->column = list->indent;
  } else if (list->column + width + 3 > list->steps->columns) {
    fprintf(out, ",\n%*s", list->indent, "");
    list->n_full++;
    list->column = list->indent;
  } else {
    fputs(", ", out);
    list->column += 2;
  }
  fprintf(out, "%s%s%s%s", style_on(color, STYLE_NAME), name, style_off(color), text);
  list->column += width;
}

static void list_end(struct list *list) {
  if (list->column > 0)
    fputc('\n', list->steps->out);
}

void steps_propositions(const struct steps *steps, const char *label,
                        struct propositions values, uint64_t which) {
  struct list list = {.steps = steps, .label = label, .indent = steps_indent(steps)};
  for (uint32_t i = 0; i < propositions_count(steps->ts); i++)
    if ((which >> i & 1) != 0)
      list_add(&list, propositions_label(steps->ts, i),
               (values.undefined >> i & 1) != 0 ? " is undefined"
               : (values.holds >> i & 1) != 0   ? " is true"
                                                : " is false");
  list_end(&list);
}

/* Slot 0 of a product is the state of the claim. */
static uint32_t first_shown(const struct ts_shape *shape) {
  return shape->product_of != NULL;
}

/* Prints the model's own text for a state, unless it equals that for `before` (or NULL). */
static void print_custom_state(const struct steps *steps, const uint8_t *before,
                               const uint8_t *state) {
  char text[WORDING_STATE], old[WORDING_STATE];
  if (!wording_state(steps->ts->shape, state, text, sizeof text) ||
      (before != NULL && wording_state(steps->ts->shape, before, old, sizeof old) &&
       strcmp(text, old) == 0))
    return;
  for (const char *line = text, *end; *line != '\0'; line = end + 1) {
    end = strchr(line, '\n');
    fprintf(steps->out, "%*s%.*s\n", end == line ? 0 : steps_indent(steps), "",
            (int)(end - line), line);
  }
}

/* True for a local of a call in which its process is known not to be. */
static bool is_out_of_scope(const struct ts_waiters *all, const struct ts_variable *v) {
  if (all == NULL || v->call == NULL)
    return false;
  for (uint32_t j = 0; j < all->n; j++) {
    const struct ts_waiter *w = &all->at[j];
    for (uint32_t i = 0; i < w->n_blocked; i++)
      for (const struct ts_call *call = w->blocked[i].call; call != NULL; call = call->outer)
        if (call == v->call && v->scope.owner == w->owner)
          return false;
  }
  return true;
}

/* The number that most elements of an array hold, if that is worth saying once; else 0. The
 * first loop is Boyer and Moore's majority vote. */
static int64_t usual_number(const struct ts_shape *shape, const struct ts_variable *v,
                            const uint8_t *state) {
  if (v->n_slots < MIN_FOLDED || v->channel > 0 || v->is_channel ||
      !ts_slot_exists(shape, v->first_slot, state))
    return 0;
  const struct ts_slot *slot = &shape->slot[v->first_slot];
  int64_t usual = 0;
  uint32_t lead = 0, n = 0;
  for (uint32_t i = 0; i < v->n_slots; i++) {
    usual = lead == 0 ? ts_value(&slot[i], state) : usual;
    lead = ts_value(&slot[i], state) == usual ? lead + 1 : lead - 1;
  }
  for (uint32_t i = 0; i < v->n_slots; i++)
    if (ts_value(&slot[i], state) == usual)
      n++;
  return n >= MIN_FOLDED && n > v->n_slots / 2 ? usual : 0;
}

/* A state that is being listed. */
struct listing {
  struct list list;
  const uint8_t *state;
  bool is_selection; /* the filter names variables */
  bool shows_all, is_limited;
  bool zero, empty, stale; /* values of these kinds were left out */
  uint32_t n_cut;          /* values beyond the limits */
};

static void list_assigned(struct listing *l, const struct value *value, const char *prefix,
                          const char *own) {
  char name[VALUE_NAME + 16], text[VALUE_TEXT + 8];
  if (l->is_limited && l->list.n_full >= INITIAL_LINES) {
    l->n_cut++;
    return;
  }
  snprintf(name, sizeof name, "%s%s", prefix, value_label(value->scope, own).at);
  snprintf(text, sizeof text, " = %s", value_text(value).at);
  list_add(&l->list, name, value->has_ended ? " " VALUE_ENDED : text);
}

/* Lists the values of the variable at the cursor, and moves that past them. */
static void list_variable(struct listing *l, struct value_cursor *at) {
  const struct steps *steps = l->list.steps;
  const struct ts_shape *shape = steps->ts->shape;
  const uint32_t index = shape->slot[at->slot].variable;
  const struct ts_variable *v = &shape->variable[index];
  const int64_t usual = l->shows_all ? 0 : usual_number(shape, v, l->state);
  struct value value, folded = {0};
  uint32_t n = 0;
  for (; at->slot < shape->n_slots && shape->slot[at->slot].variable == index;
       value_advance(shape, at)) {
    if (!value_read_at(shape, *at, l->state, &value) || value.is_own_channel ||
        (value.variable->is_internal && !l->shows_all) ||
        !filter_selects(steps->filter, FILTER_VARIABLE, value_name(&value).at))
      continue;
    const bool is_chosen = l->is_limited && !v->is_array && value.channel == NULL &&
                           ts_value(&shape->slot[at->slot], steps->any_initial) != 0;
    if (!l->shows_all && usual == 0 && (!v->is_location || v->is_unit) && value.number == 0 &&
        !is_chosen) {
      l->zero |= value.channel == NULL;
      l->empty |= value.channel != NULL;
    } else if (!l->is_selection && is_out_of_scope(steps->waiters, v)) {
      l->stale = true;
    } else if (usual != 0 && value.number == usual) {
      folded = value;
    } else if (n++ >= INITIAL_ELEMENTS && l->is_limited) {
      l->n_cut++;
    } else {
      list_assigned(l, &value, "", value_name(&value).at);
    }
  }
  if (folded.variable == NULL)
    return;
  char name[VALUE_NAME];
  snprintf(name, sizeof name, "%s%s", v->element != NULL ? v->element : v->name,
           v->element != NULL ? "" : "[]");
  list_assigned(l, &folded,
                n == 0                                  ? "all "
                : n > INITIAL_ELEMENTS && l->is_limited ? "most "
                                                        : "all other ",
                name);
}

static void print_state(const struct steps *steps, const uint8_t *state, bool full,
                        bool is_initial) {
  const struct ts_shape *shape = steps->ts->shape;
  struct listing l = {.list = {.steps = steps, .indent = steps_indent(steps)}, .state = state};
  l.is_selection = steps->filter != NULL && steps->filter->names[FILTER_VARIABLE].n > 0;
  l.shows_all = full || l.is_selection;
  l.is_limited = is_initial && !l.shows_all;
  print_custom_state(steps, NULL, state);
  for (struct value_cursor at = {first_shown(shape), 0}; at.slot < shape->n_slots;)
    list_variable(&l, &at);
  if (l.n_cut > 0)
    list_add(&l.list, number_grouped(l.n_cut).at, " more that cairn trail --full shows");
  if (l.stale)
    list_add(&l.list, "", "locals of finished inlines not shown");
  if (l.zero || l.empty)
    list_add(&l.list, "",
             l.zero && l.empty ? "all others 0 or []"
             : l.zero          ? "all others 0"
                               : "all others []");
  list_end(&l.list);
}

void steps_state(const struct steps *steps, const uint8_t *state, bool full) {
  print_state(steps, state, full, false);
}

/* The same with steps->full, but a long list is cut. A scalar is also listed if it is 0, unless
 * it is so in all initial states. Overwrites steps->previous. */
static void steps_initial_state(const struct steps *steps, const uint8_t *state) {
  const struct ts *ts = steps->ts;
  memset(steps->any_initial, 0, ts_stride(ts->shape));
  for (uint32_t i = 0; ts->shape->n_initial > 1 && i < ts->shape->n_initial; i++) {
    memset(steps->previous, 0, ts_stride(ts->shape));
    for (uint32_t k = ts_code(ts)->initial(ts, i, steps->previous); k-- > 0;)
      steps->any_initial[k] |= steps->previous[k];
  }
  print_state(steps, state, steps->full, true);
}

/* True if the variable is the location of one of the movers. */
static bool is_mover_location(const struct ts_shape *shape, const struct ts_variable *v,
                              const uint32_t *action, uint32_t n) {
  if (!v->is_location)
    return false;
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t m = 0; m < shape->action[action[i]].n_movers; m++)
      if (shape->action[action[i]].mover[m].component == v->component)
        return true;
  return false;
}

/* Lists the processes that the step started or removed. A variable with `exists_max` 0 exists
 * in every state. */
static void list_process_changes(struct list *list, const uint8_t *before,
                                 const uint8_t *after) {
  const struct ts_shape *shape = list->steps->ts->shape;
  for (uint32_t i = 0; i < shape->n_variables; i++) {
    const struct ts_variable *v = &shape->variable[i];
    if (!v->is_location || v->exists_max == 0)
      continue;
    const bool was = ts_slot_exists(shape, v->first_slot, before);
    const bool is = ts_slot_exists(shape, v->first_slot, after);
    if (was != is && filter_selects(list->steps->filter, FILTER_VARIABLE, v->name))
      list_add(list, v->name, is ? " starts" : " is removed");
  }
}

/* Lists the values that differ, except the movers' own locations, which their statements
 * show. */
static void steps_changes(const struct steps *steps, const uint8_t *before,
                          const uint8_t *after, const uint32_t *action, uint32_t n) {
  const struct ts_shape *shape = steps->ts->shape;
  struct list list = {.steps = steps, .indent = steps_indent(steps)};
  print_custom_state(steps, before, after);
  list_process_changes(&list, before, after);
  for (struct value_cursor at = {first_shown(shape), 0};
       value_find_change(shape, &at, before, after); value_advance(shape, &at)) {
    struct value old, new;
    char text[2 * VALUE_TEXT + 16];
    if (!value_read_at(shape, at, after, &new) ||
        (new.variable->is_internal && steps->filter == NULL) || !value_differs(&new, before) ||
        is_mover_location(shape, new.variable, action, n) ||
        !filter_selects(steps->filter, FILTER_VARIABLE, value_name(&new).at))
      continue;
    bool was_there = value_read_at(shape, at, before, &old);
    if ((new.is_own_channel && (!was_there || old.number == 0)) ||
        (!was_there && new.variable->is_location))
      continue;
    snprintf(text, sizeof text, ": %s -> %s",
             was_there             ? value_text(&old).at
             : new.channel != NULL ? "[]"
                                   : "0",
             value_text(&new).at);
    list_add(&list, value_label(new.scope, value_name(&new).at).at,
             new.has_ended ? " " VALUE_ENDED : text);
  }
  list_end(&list);
}

/* ---- steps ---- */

int steps_columns(FILE *out) {
  const uint32_t columns = terminal_columns(out);
  return columns == 0 ? STEPS_COLUMNS : (int)columns;
}

void steps_gap(const struct steps *steps) {
  if (terminal_columns(steps->out) == 0)
    fputc('\n', steps->out);
}

/* Finds the longest folder that contains the files of all statements. */
static void find_folder(struct steps *steps) {
  const struct ts_shape *shape = steps->ts->shape;
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++) {
      const char *file = shape->action[a].mover[m].position.file;
      if (file == NULL || file == steps->folder)
        continue;
      size_t n = steps->folder == NULL ? strlen(file) : steps->folder_length;
      const char *known = steps->folder == NULL ? file : steps->folder;
      while (n > 0 && (known[n - 1] != '/' || strncmp(file, known, n) != 0))
        n--;
      steps->folder = file;
      steps->folder_length = n > 1 ? n : 0;
    }
}

const char *steps_file(const struct steps *steps, const char *file) {
  const size_t n = steps->folder_length;
  return file != NULL && n > 0 && strncmp(file, steps->folder, n) == 0 ? file + n : file;
}

static const char *find_only_file(const struct steps *steps) {
  const struct ts_shape *shape = steps->ts->shape;
  if (steps->folder == NULL || terminal_columns(steps->out) == 0 ||
      (int)strlen(steps_file(steps, steps->folder)) <= steps->columns / FILE_PART)
    return NULL;
  for (uint32_t j = 0; j < shape->n_actions; j++) {
    const struct ts_action *a = &shape->action[j];
    for (uint32_t i = 0; i < a->n_movers; i++) {
      const struct ts_mover *m = &a->mover[i];
      if (m->position.file != NULL && strcmp(m->position.file, steps->folder) != 0)
        return NULL;
    }
  }
  return steps->folder;
}

void steps_print_place(const struct steps *steps, const struct ts_position *position) {
  if (steps->only_file != NULL && strcmp(position->file, steps->only_file) == 0)
    fprintf(steps->out, "line %u", position->line);
  else
    fprintf(steps->out, "%s:%u", position->file, position->line);
}

static int position_text(const struct steps *steps, const struct ts_mover *m, char *text,
                         size_t size) {
  struct ts_mover shown = *m;
  shown.position.file = steps_file(steps, m->position.file);
  if (steps->only_file == NULL || m->position.file == NULL)
    return steps_position_text(&shown, text, size);
  char without_file[STEPS_POSITION_SIZE];
  shown.position.file = "";
  steps_position_text(&shown, without_file, sizeof without_file);
  return snprintf(text, size, "line %s", without_file + strlen(":"));
}

bool steps_open(struct steps *steps, const struct ts *ts, FILE *out, struct budget *budget) {
  const struct ts_shape *shape = ts->shape;
  *steps =
      (struct steps){.ts = ts, .out = out, .columns = steps_columns(out), .number_width = 4};
  find_folder(steps);
  steps->only_file = find_only_file(steps);
  for (uint32_t a = 0; a < shape->n_actions; a++)
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++) {
      const struct ts_mover *mover = &shape->action[a].mover[m];
      char position[STEPS_POSITION_SIZE];
      int name = (int)strlen(steps_mover(shape, mover));
      int where = position_text(steps, mover, position, sizeof position);
      if (name > steps->process_width && name <= STEPS_MAX_NAME)
        steps->process_width = name;
      if (where > steps->position_width && where <= STEPS_MAX_POSITION)
        steps->position_width = where;
    }
  steps->previous = budget_alloc(budget, BUDGET_OTHER, ts_stride(shape) + 8u);
  steps->any_initial = budget_alloc(budget, BUDGET_OTHER, ts_stride(shape) + 8u);
  steps->details = details_open(ts, budget);
  if (steps->previous == NULL || steps->any_initial == NULL || steps->details == NULL) {
    steps_close(steps, budget);
    return false;
  }
  if (ts_notes(shape)->n_statements > 0) {
    steps->inside = budget_alloc(budget, BUDGET_OTHER, sizeof *steps->inside);
    if (steps->inside == NULL || !inside_open(steps->inside, ts, budget))
      return false;
  }
  return true;
}

void steps_close(struct steps *steps, struct budget *budget) {
  if (steps->previous != NULL)
    budget_free(budget, BUDGET_OTHER, steps->previous, ts_stride(steps->ts->shape) + 8u);
  if (steps->any_initial != NULL)
    budget_free(budget, BUDGET_OTHER, steps->any_initial, ts_stride(steps->ts->shape) + 8u);
  if (steps->inside != NULL) {
    inside_close(steps->inside);
    budget_free(budget, BUDGET_OTHER, steps->inside, sizeof *steps->inside);
  }
  details_close(steps->details);
  steps->details = NULL;
  steps->previous = steps->any_initial = NULL;
  steps->inside = NULL;
}

/* Prints one mover's line. The process and position are omitted if they repeat those of `last`,
 * which is NULL on the first line of a step. */
static void print_mover(const struct steps *steps, const char *statement, const char *number,
                        const struct ts_mover *m, const struct ts_mover *last,
                        bool follows_gap) {
  const struct ts_shape *shape = steps->ts->shape;
  char position[STEPS_POSITION_SIZE], before[STEPS_POSITION_SIZE] = "", text[600];
  const char *name = steps_mover(shape, m);
  position_text(steps, m, position, sizeof position);
  steps_mover_text(shape, m, statement, text, sizeof text);
  if (last != NULL && strcmp(name, steps_mover(shape, last)) == 0) {
    name = "";
    position_text(steps, last, before, sizeof before);
    if (strcmp(position, before) == 0)
      position[0] = '\0';
  }
  fprintf(steps->out, "%*s  %-*s  %s%-*s%s  %s%s\n", steps->number_width, number,
          steps->process_width, name, style_on(steps->color, STYLE_DIM), steps->position_width,
          position, style_off(steps->color), follows_gap ? "… " : "", text);
}

static void print_fault(const struct steps *steps, uint64_t number,
                        const struct ts_edge *edge) {
  const struct ts_shape *shape = steps->ts->shape;
  if (edge->kind == TS_FINE || edge->fault >= shape->n_faults)
    return;
  const struct ts_fault *fault = &shape->fault[edge->fault];
  if (!steps->omits_last_fault || number != steps->n_events) {
    fprintf(steps->out, "%*s%s%s: %s%s", steps_indent(steps), "",
            style_on(steps->color, STYLE_BAD), steps_fault_kind(fault, edge), fault->message,
            style_off(steps->color));
    if (fault->position.file != NULL)
      fprintf(steps->out, " (%s:%u)", fault->position.file, fault->position.line);
    fputc('\n', steps->out);
  }
  const struct ts_mover *culprit = details_culprit(steps->details, edge);
  if (culprit != NULL)
    steps_print_calls(culprit->call, steps_indent(steps), steps->out);
}

static void print_custom_event(const struct steps *steps, uint64_t number, const char *text) {
  fprintf(steps->out, "%*llu  %s\n", steps->number_width, (unsigned long long)number, text);
}

/* Prints the messages and prints of inner step i, each line with its own prefix. */
static void print_notes(const struct steps *steps, uint32_t i) {
  for (struct inside_note note = {0}; inside_next(steps->inside, i, &note);) {
    const char *text = inside_text(steps->inside, &note, ", ");
    if (note.kind != TS_TRACE_PRINT) {
      fprintf(steps->out, "%*s%s %c%s%s%s\n", steps_indent(steps), "",
              inside_channel_name(&note).at, note.kind == TS_TRACE_SEND ? '!' : '?',
              note.n_values == 0 ? "" : " ", text,
              steps->details->transfer[i].kind == TS_LOSE ? " (lost: the channel is full)"
                                                          : "");
      continue;
    }
    do {
      const size_t n = strcspn(text, "\n");
      fprintf(steps->out, "%*s> ", steps_indent(steps), "");
      clean_print(steps->out, text, n, "\t");
      fputc('\n', steps->out);
      text += n + (text[n] != '\0' ? 1 : 0);
    } while (*text != '\0');
  }
}

/* Prints what inner step i prints, continuing the line that *is_open says has no end yet. False
 * if it prints nothing. */
static bool continue_output(const struct steps *steps, uint32_t i, bool *is_open) {
  bool has_printed = false;
  for (struct inside_note note = {0}; inside_next(steps->inside, i, &note);)
    for (const char *at = note.kind == TS_TRACE_PRINT ? inside_text(steps->inside, &note, "")
                                                      : "";
         *at != '\0';) {
      const size_t n = MIN_OF(strcspn(at, "\n") + 1, strlen(at));
      if (!*is_open)
        fprintf(steps->out, "%*s> ", steps_indent(steps), "");
      clean_print(steps->out, at, n, "\t\n");
      at += n;
      *is_open = at[-1] != '\n';
      has_printed = true;
    }
  return has_printed;
}

/* Prints the call of the action that inner step i is part of, unless *named stands for it
 * already. True if it has. */
static bool print_action(const struct steps *steps, uint32_t i, const char *label,
                         struct ts_mover *named, const struct ts_mover *last) {
  const struct ts_call *action = details_action(steps->details, i);
  const struct ts_mover *m = steps->ts->shape->action[steps->details->action[i]].mover;
  if (action == NULL || (named->call == action && named->owner == m->owner))
    return false;
  struct ts_mover call = *m;
  call.call = action;
  call.position = action->position;
  print_mover(steps, action->action, label, &call, last, false);
  *named = call;
  return true;
}

/* In an abridged step, the output of a print statement stands for it. */
static void print_movers(const struct steps *steps, uint64_t number, const struct ts_edge *edge,
                         const uint32_t *action, uint32_t n) {
  const struct ts_shape *shape = steps->ts->shape;
  const struct ts_mover *last = NULL;
  char text[24];
  struct ts_mover named = {0};
  snprintf(text, sizeof text, "%llu", (unsigned long long)number);
  const char *label = text;
  bool is_open = false, follows_gap = false;
  const uint32_t n_left_out = details_abridge(steps->details, steps->inside, steps->full);
  for (uint32_t i = 0; i < n; i++) {
    const bool joins = n_left_out > 0 && i < steps->inside->n_steps;
    const bool is_hidden = steps->details->rank[i] != DETAILS_SHOWN;
    follows_gap |= is_hidden && details_is_written(steps->details, i);
    if (is_hidden || (joins && last != NULL && continue_output(steps, i, &is_open)))
      continue;
    fputs(is_open ? "\n" : "", steps->out);
    is_open = false;
    if (print_action(steps, i, label, &named, last)) {
      last = &named;
      label = "";
    }
    for (uint32_t m = 0; m < shape->action[action[i]].n_movers; m++) {
      const struct ts_mover *mover = &shape->action[action[i]].mover[m];
      print_mover(steps, details_statement(steps->details, edge, i, mover), label, mover, last,
                  follows_gap);
      follows_gap = false;
      last = mover;
      label = "";
    }
    if (!(joins && continue_output(steps, i, &is_open)))
      print_notes(steps, i);
  }
  fputs(is_open ? "\n" : "", steps->out);
  if (*label != '\0')
    fprintf(steps->out, "%*s\n", steps->number_width, label);
  if (n_left_out > 0)
    fprintf(steps->out, "%*s… %s statement%s left out; cairn trail --full shows all\n",
            steps_indent(steps), "", number_grouped(n_left_out).at, n_left_out == 1 ? "" : "s");
}

/* Prints the wraps in steps->details. */
static void print_wraps(const struct steps *steps) {
  const struct details *d = steps->details;
  char text[DETAILS_TEXT];
  for (uint32_t i = 0; i < d->n_wraps; i++) {
    details_wrap_text(&d->wrap[i], text);
    fprintf(steps->out, "%*s%s%s%s\n", steps_indent(steps), "",
            style_on(steps->color, STYLE_WARN), text, style_off(steps->color));
  }
  if (d->n_unlisted > 0)
    fprintf(steps->out, "%*sand %s more\n", steps_indent(steps), "",
            number_grouped(d->n_unlisted).at);
}

/* Likewise its marks of weak memory. */
static void print_marks(const struct steps *steps) {
  const struct details *d = steps->details;
  char text[DETAILS_TEXT];
  for (uint32_t i = 0; i < d->n_marks; i++) {
    details_mark_text(d, &d->mark[i], text);
    fprintf(
        steps->out, "%*s%s%s%s\n", steps_indent(steps), "",
        style_on(steps->color, d->mark[i].kind == TS_MARK_OLD_VALUE ? STYLE_WARN : STYLE_DIM),
        text, style_off(steps->color));
  }
}

static void print_remarks(const struct steps *steps, uint64_t number) {
  const struct remarks *remarks = &steps->remarks;
  for (uint32_t i = remarks_from(remarks, number);
       i < remarks->n && remarks->at[i].step == number; i++)
    fprintf(steps->out, "%*s= %s\n", steps_indent(steps), "", remarks->at[i].text);
}

/* Prints the step that steps->details has read. `after` is NULL if it has no successor. */
static void print_step(const struct steps *steps, uint64_t number, const struct ts_edge *edge,
                       const uint8_t *after) {
  const uint8_t *before = steps->details->before;
  const uint32_t *action = steps->details->action, n = steps->details->n_steps;
  char text[VALUE_TEXT];
  if (wording_event(steps->ts->shape, edge->event, before, text, sizeof text))
    print_custom_event(steps, number, text);
  else
    print_movers(steps, number, edge, action, n);
  print_remarks(steps, number);
  print_wraps(steps);
  print_marks(steps);
  print_fault(steps, number, edge);
  if (after == NULL)
    return;
  if (steps->full)
    steps_state(steps, after, true);
  else
    steps_changes(steps, before, after, action, n);
}

void steps_step(const struct steps *steps, uint64_t number, const struct ts_edge *edge,
                const uint8_t *before, uint32_t before_length, const uint8_t *after) {
  details_read(steps->details, steps->inside, before, before_length, edge->event);
  print_step(steps, number, edge, after);
}

void steps_output(const struct steps *steps, struct ts_event event, const uint8_t *before,
                  uint32_t length) {
  const char *text = steps->inside == NULL
                         ? NULL
                         : inside_output(steps->inside, steps->ts, before, length, event);
  fputs(text == NULL ? "" : text, steps->out);
}

/* Marks the beginning or end of a lasso's cycle, if it is at step n. With `grows`, it is a
 * sequence of a Petri net that adds tokens each time. */
static void print_cycle(const struct steps *steps, uint32_t n) {
  const uint32_t begins = steps->n_events - steps->n_cycle;
  if (steps->n_cycle == 0)
    return;
  if (steps->grows && (n == begins || n == steps->n_events))
    fprintf(steps->out, "%*s%s%s%s\n", steps_indent(steps), "",
            style_on(steps->color, STYLE_BAD),
            n == begins ? "the sequence that repeats begins here"
                        : "and again, with more tokens each time",
            style_off(steps->color));
  else if (n == begins)
    fprintf(steps->out, "%*s%sthe cycle begins here%s\n", steps_indent(steps), "",
            style_on(steps->color, STYLE_BAD), style_off(steps->color));
  else if (n == steps->n_events)
    fprintf(steps->out, "%*s%s%s%s\n", steps_indent(steps), "",
            style_on(steps->color, STYLE_BAD), steps_cycle_text(n, steps->n_cycle).at,
            style_off(steps->color));
}

/* Prints the propositions that changed since they were last printed; all of them in the first
 * state, after omitted steps and with `full`. */
static void print_propositions(struct steps *steps, uint32_t n, const uint8_t *state,
                               uint32_t length) {
  const struct propositions values = propositions_read(steps->ts, state, length);
  const bool all = n == 0 || steps->full || n == steps->skip_to;
  const uint64_t which = all ? UINT64_MAX : propositions_changed(steps->values, values);
  steps_propositions(steps, "propositions: ", values,
                     steps->full ? which : which & ~steps->unblamed);
  steps->values = values;
}

/* True if the step that steps->details has read only counts in a select, whose last step will
 * show the result. A filter may ask for the values on the way. */
static bool is_folded(const struct steps *steps, const struct search_walk *walk) {
  const struct remarks *remarks = &steps->remarks;
  const uint32_t remark = remarks_from(remarks, walk->n);
  return !steps->is_unfolded && details_folds(steps->details, walk) &&
         (steps->filter == NULL || steps->filter->names[FILTER_VARIABLE].n == 0) &&
         (remark == remarks->n || remarks->at[remark].step != walk->n);
}

/* Prints a step unless it is left out or filtered, in which case its wraps are counted. Returns
 * whether it was printed. */
static bool replay_event(struct steps *steps, const struct search_walk *walk,
                         const uint8_t *after) {
  const struct details *d = steps->details;
  const struct ts_edge *edge = walk->edge;
  const uint32_t n = walk->n;
  const bool is_skipped = n >= steps->skip_from && n < steps->skip_to;
  if (n == steps->skip_from && n < steps->skip_to)
    fprintf(steps->out, "%*s  … %s steps left out …\n", steps->number_width, "",
            number_grouped(steps->skip_to - steps->skip_from).at);
  if (!is_skipped) {
    details_read(steps->details, steps->inside, steps->previous, steps->previous_length,
                 edge->event);
  } else if (!details_skim(steps->details, steps->inside, steps->previous,
                           steps->previous_length, edge->event)) {
    steps->n_unsearched++;
    return false;
  }
  if (!is_skipped && !is_folded(steps, walk) && filter_passes(steps->filter, d, edge, after)) {
    print_step(steps, n, edge, after);
    steps->n_shown++;
    return true;
  }
  if (steps->n_hidden_wraps == 0 && d->n_wraps > 0) {
    steps->hidden_step = n;
    steps->hidden_wrap = d->wrap[0];
  }
  steps->n_hidden_wraps += details_count_wraps(d);
  return false;
}

void steps_print_hidden(const struct steps *steps) {
  const int indent = steps->number_width + 2;
  char text[DETAILS_TEXT];
  if (steps->filter != NULL)
    fprintf(steps->out, "%*s%s of %s steps shown\n", indent, "",
            number_grouped(steps->n_shown).at, number_grouped(steps->n_events).at);
  if (steps->n_unsearched > 0)
    fprintf(steps->out,
            "%*ssteps %u to %u were not searched for wraps; cairn trail does that\n", indent,
            "", steps->skip_to - steps->n_unsearched, steps->skip_to - 1);
  if (steps->n_hidden_wraps == 0)
    return;
  details_wrap_text(&steps->hidden_wrap, text);
  fprintf(steps->out, "%*s%sin step %u, not shown, %s%s\n", indent, "",
          style_on(steps->color, STYLE_WARN), steps->hidden_step, text,
          style_off(steps->color));
  if (steps->n_hidden_wraps > steps->hidden_wrap.count)
    fprintf(steps->out, "%*s%s values wrap around in the steps not shown\n", indent, "",
            number_grouped(steps->n_hidden_wraps).at);
}

static void print_walked(struct steps *steps, const struct search_walk *walk) {
  const uint8_t *after =
      walk->edge != NULL && walk->edge->kind == TS_MODEL_ERROR ? NULL : walk->state;
  if (walk->edge == NULL) {
    fprintf(steps->out, "%*u  initial state\n", steps->number_width, 0);
    details_read_initial(steps->details, walk->state);
    print_wraps(steps);
    steps_initial_state(steps, walk->state);
    print_remarks(steps, 0);
  }
  const bool is_shown = walk->edge == NULL || replay_event(steps, walk, after);
  if (after != NULL) {
    if (is_shown)
      print_propositions(steps, walk->n, walk->state, walk->length);
    ts_copy(steps->ts->shape, steps->previous, walk->state, walk->length);
    steps->previous_length = walk->length;
  }
  print_cycle(steps, walk->n);
}

bool steps_replay(struct steps *steps, const struct search_trail *trail,
                  struct budget *budget) {
  struct search_walk walk;
  for (search_walk_open(&walk, steps->ts, trail, budget); search_walk_next(&walk);) {
    print_walked(steps, &walk);
    if (ferror(steps->out))
      break;
  }
  return search_walk_close(&walk);
}
