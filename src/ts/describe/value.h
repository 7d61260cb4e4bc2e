/* value.h - the values in a state, and their names and texts in the model's language.
 *
 * An array is shown element by element, and a buffered channel as a whole: c = [<1, red>, <2,
 * green>]. A channel variable that still names its own channel is omitted, since the channel is
 * shown under that name. The places of a net that share a slot are shown one by one.
 */
#ifndef CAIRN_TS_DESCRIBE_VALUE_H
#define CAIRN_TS_DESCRIBE_VALUE_H

#include "ts/ts.h"

#define VALUE_NAME 200u
#define VALUE_TEXT 600u

/* What reports for people say of a process that has executed its last statement. */
#define VALUE_ENDED "has ended"

/* It is valid as long as its state. */
struct value {
  const struct ts_shape *shape;
  const uint8_t *state;
  const struct ts_variable *variable;
  const struct ts_scope *scope;
  const struct ts_channel *channel; /* if the value is the contents of one, and else NULL */
  int64_t number;                   /* for a channel, its length; for a place, its tokens */
  bool is_own_channel;              /* a variable whose value is the channel of the same name */
  bool has_ended;                   /* the location of a process that has ended */
  uint32_t place;                   /* 1 + the index of the place in its slot, or 0 */
  uint32_t slot;                    /* the first one */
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

/* True if the value is another one in the state `other`. */
bool value_differs(const struct value *, const uint8_t *other);

/* Field f of message i of a buffered channel. The oldest message is 0. */
static inline int64_t value_field(const struct ts_shape *shape, const struct ts_channel *c,
                                  uint32_t i, uint32_t f, const uint8_t *state) {
  return ts_value(&shape->slot[c->cells[f] + i], state);
}

/* ---- formatting ---- */

struct value_name {
  char at[VALUE_NAME];
};

struct value_text {
  char at[VALUE_TEXT];
};

struct value_name value_name(const struct value *);
struct value_text value_text(const struct value *);

/* The name of a number in the field, or of the channel that has it in the state; or its digits.
 */
struct value_text value_number(const struct ts_shape *, const struct ts_field *, int64_t number,
                               const uint8_t *state);

/* Other forms of a name with its scope, such as "P[0]:n:43[1]". */
const char *value_local_name(const struct ts_scope *, const char *);       /* n:43[1] */
struct value_name value_plain_name(const struct ts_scope *, const char *); /* P[0]:n[1] */
struct value_name value_label(const struct ts_scope *, const char *); /* P[0]:n[1] (line 43) */

#endif
