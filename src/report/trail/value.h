/* value.h - the values in a state, written as in the model's language.
 *
 * An array is shown element by element, and a buffered channel as a whole: c = [<1, red>, <2,
 * green>]. A channel variable that still names its own channel is omitted, since the channel is
 * shown under that name. The places of a net that share a slot are shown one by one.
 */
#ifndef CAIRN_REPORT_VALUE_H
#define CAIRN_REPORT_VALUE_H

#include "ts/ts.h"

#define VALUE_NAME 200u
#define VALUE_TEXT 600u

/* What reports for people say of a process that has executed its last statement. */
#define VALUE_ENDED "has ended"

struct value {
  char name[VALUE_NAME], text[VALUE_TEXT];
  bool is_zero;        /* 0, or a channel without messages */
  bool is_own_channel; /* a variable whose value is the channel of the same name */
  bool is_channel;
  bool has_ended;   /* the location of a process that has ended */
  bool is_internal; /* the number of processes, the type of one, or the counter of a loop */
  uint32_t place;   /* 1 + the index of the place in its slot, or 0 */
  uint32_t n_slots; /* slots covered, starting at the one that was read */
};

/* Reads the value that starts at `slot`. False if the slot is hidden, absent from this state,
 * or part of a value that starts at an earlier slot. */
bool value_read(const struct ts_shape *, uint32_t slot, const uint8_t *state, struct value *);

/* A slot, or one of the places that share it. */
struct value_cursor {
  uint32_t slot, place;
};

void value_advance(const struct ts_shape *, struct value_cursor *);
/* Moves the cursor on to the first value that may differ between the states, or exist in only
 * one of them. False if there is none. It formats nothing. */
bool value_find_change(const struct ts_shape *, struct value_cursor *, const uint8_t *before,
                       const uint8_t *after);
/* Like value_read(), but gives the tokens of a place instead of its whole slot. */
bool value_read_at(const struct ts_shape *, struct value_cursor, const uint8_t *state,
                   struct value *);

/* A name as people see it: "P[0]:n (line 43)" for the "P[0]:n:43" of an inner block. The result
 * is `name` or `label`. */
const char *value_label(const struct ts_shape *, const char *name, char label[VALUE_NAME]);

/* True if any slot of the value differs between the two states. */
bool value_differs(const struct ts_shape *, const struct value *, uint32_t slot,
                   const uint8_t *before, const uint8_t *after);

/* Formats a number as the language would: by its name in the field, if it has one, or by the
 * name of the channel that has this number in the state. */
void value_number(const struct ts_shape *, const struct ts_field *, int64_t number,
                  const uint8_t *state, char *text, size_t size);

#endif
