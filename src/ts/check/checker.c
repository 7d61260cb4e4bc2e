/* checker.c - helpers of the self-checks. See checker.h. */
#include "ts/check/checker.h"

#include "base/bits.h"
#include "ts/claim.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <xxhash.h>

bool check_complain(struct check *check, const struct ts_event *event, const char *format,
                    ...) {
  if (check->complaint[0] != '\0')
    return false;
  int n = 0;
  if (event != NULL) {
    const struct ts_action *action = &check->shape->action[event->action];
    n = snprintf(check->complaint, CHECK_LENGTH / 2,
                 "action %u (%s), choice %u: ", event->action,
                 action->n_movers > 0 ? action->mover[0].text : "no mover", event->choice);
    n = n < CHECK_LENGTH / 2 ? n : CHECK_LENGTH / 2 - 1;
  }
  va_list arguments;
  va_start(arguments, format);
  /* NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): it was begun one line above */
  vsnprintf(check->complaint + n, CHECK_LENGTH - (size_t)n, format, arguments);
  va_end(arguments);
  return false;
}

const char *check_slot_name(const struct check *check, uint32_t slot, char name[160]) {
  ts_slot_name(check->shape, slot, name, 160);
  return name;
}

bool check_fill(struct check *check, struct list *list, const uint8_t *state, uint32_t length,
                const uint64_t *skip) {
  if (list_fill(list, check->inner, check->inner_code, state, length, skip))
    return true;
  if (check->poll.is_stopped)
    return false;
  if (list->batch.n < list->batch.capacity)
    check_complain(check, NULL, "a batch of %u events is said to be full, but has room for %u",
                   list->batch.n, list->batch.capacity);
  else
    check->untested++;
  return false;
}

void check_append_state(const struct ts_shape *shape, const uint8_t *state, char *text,
                        size_t size) {
  enum { NAME = 48, VALUE = NAME + 24 };
  size_t n = strlen(text);
  if (n + VALUE < size)
    n += (size_t)snprintf(text + n, size - n, "; in the state");
  for (uint32_t i = 0; i < shape->n_slots && n + VALUE < size; i++) {
    char name[NAME];
    if (!ts_slot_exists(shape, i, state))
      continue;
    ts_slot_name(shape, i, name, sizeof name);
    n += (size_t)snprintf(text + n, size - n, " %s=%lld", name,
                          (long long)ts_value(&shape->slot[i], state));
  }
}

void check_describe(const struct ts_shape *shape, const char *what, uint32_t action,
                    const uint8_t *state, char text[CHECK_SENTENCE]) {
  const struct ts_mover *m = action == TS_NONE || shape->action[action].n_movers == 0
                                 ? NULL
                                 : shape->action[action].mover;
  if (action == TS_NONE)
    snprintf(text, CHECK_SENTENCE, "%s", what);
  else if (m == NULL)
    snprintf(text, CHECK_SENTENCE, "%s action %u", what, action);
  else if (m->position.file == NULL)
    snprintf(text, CHECK_SENTENCE, "%s '%.80s'", what, m->text);
  else
    snprintf(text, CHECK_SENTENCE, "%s '%.80s' (%.180s:%u)", what, m->text, m->position.file,
             m->position.line);
  if (state != NULL)
    check_append_state(shape, state, text, CHECK_SENTENCE);
}

static bool is_same_statement(const struct ts_statement *a, const struct ts_statement *b) {
  return a->from == b->from && a->to == b->to && strcmp(a->text, b->text) == 0;
}

/* A receive from an unordered channel has an entry for each position of its message, and a
 * renaming changes that position. So any of these consecutive entries counts. */
static bool is_reached(const struct ts_notes *notes, const uint8_t *reached, uint32_t i) {
  const struct ts_statement *s = notes->statement;
  uint32_t k = i;
  while (k > 0 && is_same_statement(&s[k - 1], &s[i]))
    k--;
  for (; k < notes->n_statements && is_same_statement(&s[k], &s[i]); k++)
    if (reached[k])
      return true;
  return false;
}

/* A reduced search may keep an ended process, and so never execute its end. */
bool check_find_unreached(const struct ts_notes *notes, const uint8_t *executed,
                          const uint8_t *reached, char text[CHECK_SENTENCE]) {
  for (uint32_t i = 0; i < notes->n_statements; i++) {
    const struct ts_statement *s = &notes->statement[i];
    if (!executed[i] || s->is_end || is_reached(notes, reached, i))
      continue;
    snprintf(text, CHECK_SENTENCE, "the search has missed the statement '%.80s' (%.180s:%u)",
             s->text, s->position.file == NULL ? "" : s->position.file, s->position.line);
    return true;
  }
  return false;
}

/* The numbers of these faults differ between the variants of a model. */
static uint64_t add_label(uint64_t hash, uint64_t value, uint32_t fault) {
  const uint64_t label = 2 * value + (fault != TS_NONE ? 1 : 0);
  return XXH3_64bits_withSeed(&label, sizeof label, hash);
}

/* Standing still shows little of what such a property reads, since `unchanged` is then true. */
uint64_t check_step_labels(const struct ts *ts, const struct claim *claim,
                           const uint8_t *state) {
  const struct ts_code *code = ts_code(ts);
  uint64_t row[TS_MAX_BYTES / 8];
  uint32_t to_fault, from_fault;
  if (!claim->is_of_steps || ts->memory != NULL || ts->shape->renamings != NULL)
    return 0;
  uint8_t *initial = memset(row, 0, ts_stride(ts->shape));
  code->initial(ts, 0, initial);
  const bool to = code->allows(ts, initial, state, claim->first_atom, &to_fault);
  const bool from = code->allows(ts, state, initial, claim->first_atom, &from_fault);
  return add_label(add_label(0, to, to_fault), from, from_fault);
}

uint64_t check_labels(const struct ts *ts, const uint8_t *state, uint32_t length) {
  const struct ts_code *code = ts_code(ts);
  uint64_t hash = 0;
  for (uint32_t i = 0; i < ts->shape->n_properties; i++) {
    uint32_t fault = TS_NONE;
    i = code->violated(ts, state, length, i, &fault);
    hash = add_label(hash, i, fault);
  }
  for (uint32_t i = 0; i < ts->shape->n_atoms; i++) {
    uint32_t fault = TS_NONE;
    const uint64_t value = code->letter(ts, state, length, i, 1, &fault);
    hash = add_label(hash, value, fault);
  }
  for (uint32_t i = 0; i < ts->shape->n_claims; i++)
    if (ts->shape->claim[i].is_of_steps)
      hash = add_label(hash, check_step_labels(ts, &ts->shape->claim[i], state), TS_NONE);
  return hash;
}

bool check_is_limit(const struct ts_shape *shape, const struct ts_edge *edge) {
  const struct ts_fault *fault = &shape->fault[edge->fault];
  return edge->fault + 1 == shape->no_slot_fault || fault->is_limit || fault->is_capacity;
}

bool check_actions_open(struct check_actions *a, const struct ts_shape *shape,
                        struct budget *budget) {
  *a = (struct check_actions){.bytes = BITS_WORDS(shape->n_actions + 1) * sizeof *a->skip};
  a->skip = budget_alloc(budget, BUDGET_OTHER, a->bytes);
  if (a->skip != NULL)
    memset(a->skip, 0xFF, a->bytes);
  return a->skip != NULL;
}

void check_actions_close(struct check_actions *a, struct budget *budget) {
  budget_free(budget, BUDGET_OTHER, a->skip, a->bytes);
}

const uint64_t *check_only(struct check_actions *a, struct ts_range actions) {
  for (uint32_t i = 0; i < a->kept.n; i++)
    bits_set(a->skip, a->kept.first + i);
  for (uint32_t i = 0; i < actions.n; i++)
    bits_clear(a->skip, actions.first + i);
  a->kept = actions;
  return a->skip;
}
