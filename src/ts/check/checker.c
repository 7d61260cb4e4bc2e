/* checker.c - helpers of the self-check that record complaints and list successors.
 *
 * The self-check (--self-check, self_check.c) tests a model's next-state function and its
 * declared read and write sets during a search. A complaint is the message that describes the
 * first failed test.
 *
 * `struct check` holds the model under test (`inner`) and the complaint. An event is a
 * transition: an action with one of its outcomes (the choice). An action's movers are the
 * processes' statements in it, and a slot is one number in the state vector.
 */
#include "ts/check/checker.h"

#include <stdarg.h>
#include <stdio.h>

/* Records a complaint about an event, or NULL, unless there is one already. Always returns
 * false. */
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

/* Lists a state's successors, except by the actions in `skip`. False if the search asked to
 * stop, if the model wrongly said that the batch was full, or if memory ran out, which is
 * counted. */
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

/* Appends the values of a state's variables to `text`, as far as they fit. */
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
