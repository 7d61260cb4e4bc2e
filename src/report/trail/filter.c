/* filter.c - selects the steps and variables of a run that a view shows. See filter.h.
 *
 * Full names are those that reports print: "P[1]" or ":init:[0]" for a process, and "a[2].f",
 * "P[1]:x" or "P.x" for a variable.
 */
#include "report/trail/filter.h"

#include <string.h>

/* An error message lists at most this many bytes of names. */
#define FILTER_LIST 380u

/* ---- names ---- */

/* True if `name` begins with the pattern, up to the end of one of its parts. The pattern may
 * omit any index. */
static bool begins_with(const char *name, const char *pattern) {
  if (*pattern == '\0')
    return false;
  while (*pattern != '\0') {
    if (*name == '[' && *pattern != '[' && strchr(name, ']') != NULL)
      name = strchr(name, ']') + 1;
    else if (*name++ != *pattern++)
      return false;
  }
  return *name == '\0' || strchr("[.:<", *name) != NULL;
}

static bool matches(enum filter_kind kind, const char *name, const char *pattern) {
  if (begins_with(name, pattern))
    return true;
  if (kind == FILTER_PROCESS)
    return strncmp(name, ":init:", 6) == 0 && strncmp(pattern, "init", 4) == 0 &&
           (strcmp(pattern, "init") == 0 || strcmp(name + 6, pattern + 4) == 0);
  for (const char *at = name; (at = strpbrk(at, ".:")) != NULL;)
    if (begins_with(++at, pattern))
      return true;
  return false;
}

bool filter_selects(const struct filter *f, enum filter_kind kind, const char *name) {
  if (f == NULL || f->names[kind].n == 0)
    return true;
  for (uint32_t i = 0; i < f->names[kind].n; i++)
    if (matches(kind, name, f->names[kind].at[i]))
      return true;
  return false;
}

typedef void name_visit(void *context, const char *name);

/* Visits the full names in the model, some of them repeatedly. */
static void each_name(const struct ts_shape *shape, enum filter_kind kind, name_visit *visit,
                      void *context) {
  const char *last = "";
  for (uint32_t i = 0; kind == FILTER_VARIABLE && i < ts_notes(shape)->n_channels; i++)
    if (ts_notes(shape)->channel[i].capacity == 0)
      visit(context, ts_notes(shape)->channel[i].name);
  for (uint32_t a = 0; kind == FILTER_PROCESS && a < shape->n_actions; a++)
    for (uint32_t m = 0; m < shape->action[a].n_movers; m++) {
      const char *name = steps_mover(shape, &shape->action[a].mover[m]);
      if (*name != '\0' && strcmp(name, last) != 0)
        visit(context, last = name);
    }
  const uint32_t first = shape->product_of != NULL ? 1 : 0;
  for (uint32_t i = first; kind == FILTER_VARIABLE && i < shape->n_slots; i++) {
    const struct ts_variable *v = &shape->variable[shape->slot[i].variable];
    char name[VALUE_NAME];
    if (v->is_hidden)
      continue;
    if (v->is_unit) {
      for (uint32_t k = 0; k < v->n_values; k++)
        visit(context, v->values[k]);
    } else if (v->channel == 0) {
      ts_slot_name(shape, i, name, sizeof name);
      visit(context, name);
    } else if (ts_notes(shape)->channel[v->channel - 1].first == i) {
      visit(context, ts_notes(shape)->channel[v->channel - 1].name);
    }
  }
}

/* ---- unknown names ---- */

struct lookup {
  struct arena *arena;
  enum filter_kind kind;
  const char *pattern;
  bool is_found, is_cut;
  struct {
    const char **at;
    uint32_t n, capacity;
  } valid; /* names without indices, unless the pattern has one and they fit the rest of it */
  size_t length;
};

static void look_up(void *context, const char *name) {
  struct lookup *l = context;
  l->is_found |= matches(l->kind, name, l->pattern);
}

/* Copies a name without its indices. */
static void strip_indices(const char *name, char plain[VALUE_NAME]) {
  size_t n = 0;
  while (*name != '\0' && n + 1 < VALUE_NAME) {
    if (*name == '[' && strchr(name, ']') != NULL)
      name = strchr(name, ']') + 1;
    else
      plain[n++] = *name++;
  }
  plain[n] = '\0';
}

static void collect(void *context, const char *name) {
  struct lookup *l = context;
  char plain[VALUE_NAME];
  strip_indices(l->pattern, plain);
  if (!matches(l->kind, name, plain)) {
    strip_indices(name, plain);
    name = plain;
  }
  for (uint32_t i = 0; i < l->valid.n; i++)
    if (strcmp(l->valid.at[i], name) == 0)
      return;
  l->length += strlen(name) + 2;
  l->is_cut |= l->length > FILTER_LIST;
  if (!l->is_cut)
    *ARENA_PUSH(l->arena, &l->valid) = arena_text(l->arena, name, strlen(name));
}

static const char *unknown_name(struct lookup *l, const struct ts_shape *shape) {
  const char *what = l->kind == FILTER_PROCESS ? "process" : "variable", *list = "";
  each_name(shape, l->kind, collect, l);
  if (l->valid.n == 0)
    return arena_printf(l->arena, "unknown %s '%.60s'; this model has none", what, l->pattern);
  for (uint32_t i = 0; i < l->valid.n; i++)
    list = arena_printf(l->arena, "%s%s%s", list, i > 0 ? ", " : "", l->valid.at[i]);
  return arena_printf(l->arena, "unknown %s '%.60s'; choose from %s%s", what, l->pattern, list,
                      l->is_cut ? ", and others that cairn info lists" : "");
}

const char *filter_refusal(const struct filter *f, const struct ts_shape *shape,
                           struct arena *arena) {
  for (enum filter_kind kind = 0; kind < FILTER_KINDS; kind++)
    for (uint32_t i = 0; i < f->names[kind].n; i++) {
      struct lookup l = {.arena = arena, .kind = kind, .pattern = f->names[kind].at[i]};
      each_name(shape, kind, look_up, &l);
      if (!l.is_found)
        return unknown_name(&l, shape);
    }
  return NULL;
}

/* ---- steps ---- */

static bool has_mover(const struct filter *f, const struct details *d) {
  const struct ts_shape *shape = d->ts->shape;
  for (uint32_t i = 0; i < d->n_steps; i++) {
    const struct ts_action *action = &shape->action[d->action[i]];
    for (uint32_t m = 0; m < action->n_movers; m++)
      if (filter_selects(f, FILTER_PROCESS, steps_mover(shape, &action->mover[m])))
        return true;
  }
  return false;
}

/* A variable that wraps around to its old value counts as changed, and so does a channel that
 * is used. */
static bool has_change(const struct filter *f, const struct details *d, const uint8_t *after) {
  const struct ts_shape *shape = d->ts->shape;
  for (uint32_t i = 0; i < d->n_steps; i++)
    if (details_channel(d, i) != NULL &&
        filter_selects(f, FILTER_VARIABLE, details_channel(d, i)))
      return true;
  for (uint32_t i = 0; i < d->n_wraps; i++)
    if (filter_selects(f, FILTER_VARIABLE, d->wrap[i].target))
      return true;
  for (struct value_cursor at = {shape->product_of != NULL, 0};
       value_find_change(shape, &at, d->before, after); value_advance(shape, &at)) {
    struct value value;
    if (value_read_at(shape, at, after, &value) && !value.is_own_channel &&
        value_differs(&value, d->before) &&
        filter_selects(f, FILTER_VARIABLE, value_name(&value).at))
      return true;
  }
  return false;
}

bool filter_passes(const struct filter *f, const struct details *d, const struct ts_edge *edge,
                   const uint8_t *after) {
  if (f == NULL || edge->kind != TS_FINE)
    return true;
  return (!f->only_messages || d->has_messages) &&
         (f->names[FILTER_PROCESS].n == 0 || has_mover(f, d)) &&
         (f->names[FILTER_VARIABLE].n == 0 || has_change(f, d, after));
}

/* ---- JSON ---- */

struct listing {
  const struct filter *filter;
  enum filter_kind kind;
  struct json *json;
};

static void write_name(void *context, const char *name) {
  const struct listing *l = context;
  if (filter_selects(l->filter, l->kind, name))
    json_put_string(l->json, NULL, name);
}

void filter_write_json(const struct filter *f, const struct ts_shape *shape,
                       struct json *json) {
  static const char *const key[] = {"processes", "variables"};
  json_open_object(json, "filter", false);
  json_put_bool(json, "messages", f != NULL && f->only_messages);
  for (enum filter_kind kind = 0; kind < FILTER_KINDS; kind++) {
    if (f == NULL || f->names[kind].n == 0) {
      json_put_null(json, key[kind]);
      continue;
    }
    json_open_array(json, key[kind], true);
    each_name(shape, kind, write_name, &(struct listing){f, kind, json});
    json_close_array(json);
  }
  json_close_object(json);
}
