/* inside.h - the steps inside one event, with the messages and prints of each.
 *
 * An event may be a whole atomic sequence. It is fired again with tracing on (struct ts_trace),
 * and its steps are found by following the trace's links back from the last one. Buffers are
 * reused, so this is cheap enough for a search or a decorator, with one `inside` for each
 * thread. Slicing may remove the values that only prints read.
 */
#ifndef CAIRN_TS_DESCRIBE_INSIDE_H
#define CAIRN_TS_DESCRIBE_INSIDE_H

#include "ts/describe/value.h"

#include "base/budget.h"

struct inside {
  struct budget *budget;
  const struct ts_shape *shape;
  const uint8_t *before; /* the source state, which the caller owns */
  uint8_t *row;          /* the successor */
  struct ts_edge edge;   /* leads to `row` */
  uint32_t stride;
  struct ts_trace trace;
  uint32_t *step; /* the offsets of the step records in the trace, in order */
  uint32_t n_steps;
  uint64_t capacity;
  char *text; /* the latest result of inside_text() or inside_output() */
  uint64_t text_length, text_capacity;
  bool is_cut;      /* memory ran out for `text` */
  bool shows_nulls; /* set by the caller: a printed null is written as \0, and ends nothing */
};

/* False if the budget is exhausted. */
[[nodiscard]] bool inside_open(struct inside *, const struct ts *, struct budget *);
void inside_close(struct inside *);

/* Fires the event and collects its steps. False if the model does not trace steps or memory ran
 * out; the caller then treats the event's action as its only step. */
[[nodiscard]] bool inside_read(struct inside *, const struct ts *, const uint8_t *state,
                               uint32_t length, struct ts_event);

/* The action of step i. */
uint32_t inside_action(const struct inside *, uint32_t i);

/* A message that is sent or received in a step, or a print statement with its arguments. */
struct inside_note {
  enum ts_trace_kind kind;
  uint32_t number; /* the channel's number in the state, or the index in ts_notes.print */
  const struct ts_channel
      *channel;         /* NULL for a print, or if it exists only within the event */
  const uint8_t *state; /* the state in which `channel` exists */
  uint32_t n_values;
  const int32_t *value;
  uint32_t unknown; /* a bit for each argument that failed; the top one also stands for all
                       later ones */
  uint32_t next;    /* the offset of the following record */
};

/* Advances to the next note of step i, or from a zeroed note to the first. False if there is
 * none, also if the step was not read or `inside` is NULL. */
bool inside_next(const struct inside *, uint32_t i, struct inside_note *);

/* The printed text, or the fields of a message with separators. Valid until the next text. */
const char *inside_text(struct inside *, const struct inside_note *, const char *separator);
/* The name of a message's channel, or else "channel 3". */
struct value_name inside_channel_name(const struct inside_note *);

/* What a print with this format makes of the note's arguments. Valid until the next text. */
const char *inside_format(struct inside *, const char *format, const struct inside_note *);
/* True if the text of this format ends with a newline, whatever the arguments are. That
 * assumes `shows_nulls`. */
bool inside_ends_line(const char *format);

/* Reads an event and returns all that it prints, which is valid until the next text. NULL if
 * inside_read() fails or memory ran out. */
const char *inside_output(struct inside *, const struct ts *, const uint8_t *state,
                          uint32_t length, struct ts_event);

#endif
