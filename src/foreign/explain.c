/* explain.c - explains deadlocks and failed invariants of a model written in C.
 *
 * The model's `explain` function describes a deadlock. For an invariant of the command line,
 * the values of the names in its text are shown.
 */
#include "foreign/foreign.h"

#include "base/ascii.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- deadlocks ---- */

/* The model's function may crash and be abandoned, so its reports go into preallocated
 * buffers. */
#define MAX_ENTRIES 64u /* statements */
#define ENTRY_NAME  80u
#define ENTRY_TEXT  240u

struct stuck_entry {
  char process[ENTRY_NAME], statement[ENTRY_TEXT], needs[ENTRY_TEXT];
  uint32_t line;
  bool is_at_end;
};

struct explain_call {
  struct cairn_stuck stuck; /* first, because the model passes it back */
  const struct foreign *f;
  const uint8_t *state;
  struct stuck_entry *entry;
  uint32_t n, more;
};

static void copy_printable(char *to, size_t size, const char *text) {
  snprintf(to, size, "%s", text == NULL ? "" : text);
  for (; *to != '\0'; to++)
    if ((unsigned char)*to < 32 || *to == 127)
      *to = ' ';
}

/* The callback by which the model reports one blocked statement and what it needs. */
static void on_stuck(struct cairn_stuck *stuck, const char *process, uint32_t line,
                     const char *statement, const char *needs, int is_at_end) {
  struct explain_call *t = (struct explain_call *)(void *)stuck;
  if (t->n == MAX_ENTRIES) {
    t->more++;
    return;
  }
  struct stuck_entry *entry = &t->entry[t->n++];
  copy_printable(entry->process, sizeof entry->process, process);
  copy_printable(entry->statement, sizeof entry->statement, statement);
  copy_printable(entry->needs, sizeof entry->needs, needs);
  entry->line = line;
  entry->is_at_end = is_at_end != 0;
}

static void explain(void *context) {
  struct explain_call *t = context;
  t->f->model->explain(t->state, &t->stuck);
}

static struct ts_position position_of(const struct foreign *f, uint32_t line) {
  const struct ts_position nowhere = {0}, there = {f->shape.name, line, 1};
  return line == 0 ? nowhere : there;
}

/* Groups consecutive entries with the same process name into one waiting process. */
static void gather(const struct explain_call *t, struct arena *arena, struct ts_waiters *out) {
  struct ts_waiter *list = ARENA_ARRAY(arena, t->n, struct ts_waiter), *last = NULL;
  struct ts_blocked *need = ARENA_ARRAY(arena, t->n, struct ts_blocked);
  out->at = list;
  for (uint32_t i = 0; i < t->n; i++) {
    const struct stuck_entry *entry = &t->entry[i];
    const struct ts_position position = position_of(t->f, entry->line);
    if (last == NULL || strcmp(last->process, entry->process) != 0) {
      last = &list[out->n++];
      *last =
          (struct ts_waiter){.process = entry->process, .position = position, .blocked = need};
    }
    last->is_at_end |= entry->is_at_end;
    if (*entry->statement == '\0' && *entry->needs == '\0')
      continue;
    *need++ = (struct ts_blocked){
        .statement = entry->statement,
        .sentence =
            *entry->needs == '\0' ? "" : arena_printf(arena, "it needs %s", entry->needs),
        .position = position};
    last->n_blocked++;
  }
  if (last != NULL)
    last->n_more = t->more;
}

void foreign_waiters(const struct ts_explain *x, const uint8_t *state, struct arena *arena,
                     struct ts_waiters *out) {
  struct explain_call t = {.stuck = {on_stuck}, .f = x->model, .state = state};
  t.entry = ARENA_ARRAY(arena, MAX_ENTRIES, struct stuck_entry);
  foreign_call(t.f, explain, &t);
  if (t.n > 0)
    gather(&t, arena, out);
}

/* ---- values ---- */

#define MAX_ELEMENTS 8u

/* Formats "name = value". `index` is the text after the name: a constant index there selects
 * one element of an array, and otherwise the first elements are shown. */
static const char *values_of(const struct foreign *f, const struct ts_variable *v,
                             const char *index, const uint8_t *state, struct arena *arena) {
  char text[200];
  if (!v->is_array) {
    foreign_print_value(&f->shape, v->first_slot, state, text, sizeof text);
    return arena_printf(arena, "%s = %s", v->name, text);
  }
  const bool is_one = index[0] == '[' && ascii_is_digit(index[1]);
  const unsigned long one = is_one ? strtoul(index + 1, NULL, 0) : 0;
  if (is_one && one < v->n_slots) {
    foreign_print_value(&f->shape, v->first_slot + (uint32_t)one, state, text, sizeof text);
    return arena_printf(arena, "%s[%lu] = %s", v->name, one, text);
  }
  const char *all = arena_printf(arena, "%s = {", v->name);
  for (uint32_t k = 0; k < v->n_slots && k < MAX_ELEMENTS; k++) {
    foreign_print_value(&f->shape, v->first_slot + k, state, text, sizeof text);
    all = arena_printf(arena, "%s%s%s", all, k > 0 ? ", " : "", text);
  }
  return arena_printf(arena, "%s%s}", all, v->n_slots > MAX_ELEMENTS ? ", …" : "");
}

static bool is_named(const char *name, const char *at, size_t length) {
  return strlen(name) == length && strncmp(name, at, length) == 0;
}

/* Formats the variable or label with this name, or returns NULL. Undeclared bytes of the state
 * are skipped. */
static const char *value_named(const struct foreign *f, const char *at, size_t length,
                               const uint8_t *state, struct arena *arena) {
  for (uint32_t i = 0; i < f->shape.n_variables; i++) {
    const struct ts_variable *v = &f->shape.variable[i];
    if (f->number[i] != TS_NONE && is_named(v->name, at, length))
      return values_of(f, v, at + length, state, arena);
  }
  for (uint32_t i = 0; i < f->model->n_labels; i++)
    if (is_named(f->model->label[i].name, at, length))
      return arena_printf(arena, "%s = %d", f->model->label[i].name,
                          foreign_label(f, i, state));
  return NULL;
}

static bool is_listed(const char *all, const char *one) {
  const size_t n = strlen(one);
  for (const char *at = all; at != NULL && (at = strstr(at, one)) != NULL; at++)
    if ((at == all || at[-1] == ' ') && (at[n] == '\0' || at[n] == ','))
      return true;
  return false;
}

/* The model's own invariants are functions, so the variables that they read are unknown. */
const char *foreign_values(const struct ts_explain *x, uint32_t property, const uint8_t *state,
                           struct arena *arena) {
  const struct foreign *f = x->model;
  const char *all = NULL;
  if (property < f->model->n_invariants)
    return NULL;
  for (const char *at = f->shape.property[property].text; *at != '\0';) {
    const size_t length = ascii_word_length(at);
    const char *one =
        length == 0 || ascii_is_digit(*at) ? NULL : value_named(f, at, length, state, arena);
    if (one != NULL && !is_listed(all, one))
      all = all == NULL ? one : arena_printf(arena, "%s, %s", all, one);
    at += length == 0 ? 1 : length;
  }
  return all;
}
