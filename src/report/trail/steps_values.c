/* steps_values.c - states, changes and propositions as wrapped lists. See steps.h. */
#include "report/trail/steps.h"

#include "report/format/number.h"
#include "report/format/style.h"
#include "ts/describe/value.h"
#include "ts/describe/wording.h"

#include <string.h>

/* So many equal elements of an array are listed as one. */
#define MIN_FOLDED       5u
/* The model's text gives the initial state, so a counterexample shows only this much of it. */
#define INITIAL_ELEMENTS 16u /* of each array */
#define INITIAL_LINES    8u

struct list {
  const struct steps *steps;
  const char *label; /* before the first item, or NULL */
  int indent, column;
  uint32_t n_full; /* lines */
};

/* Adds one item, on a new line where it would pass the margin. */
static void list_add(struct list *list, const char *name, const char *text) {
  FILE *out = list->steps->out;
  bool color = list->steps->color;
  int width = (int)(strlen(name) + strlen(text));
  if (list->column == 0) {
    fprintf(out, "%*s%s", list->indent, "", list->label == NULL ? "" : list->label);
    list->indent += list->label == NULL ? 0 : (int)strlen(list->label);
    list->column = list->indent;
  } else if (list->column + width + 2 > list->steps->columns) {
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
  for (const struct ts_waiter *w = all->at; w < all->at + all->n; w++)
    for (uint32_t i = 0; i < w->n_blocked; i++)
      for (const struct ts_call *call = w->blocked[i].call; call != NULL; call = call->outer)
        if (call == v->call && v->scope.owner == w->owner)
          return false;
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
  bool zero, empty, stale; /* such values were left out */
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
    if (!l->shows_all && usual == 0 && (!v->is_location || v->is_unit) && value.number == 0) {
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

void steps_initial_state(const struct steps *steps, const uint8_t *state) {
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

void steps_changes(const struct steps *steps, const uint8_t *before, const uint8_t *after,
                   const uint32_t *action, uint32_t n) {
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
