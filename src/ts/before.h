/* before.h - lists and counts the predecessors of a state. */
#ifndef CAIRN_TS_BEFORE_H
#define CAIRN_TS_BEFORE_H

#include "ts/list.h"

enum before_kind {
  BEFORE_COUNTED, /* those that ts_code.predecessors() lists */
  BEFORE_ALL      /* all that the variable types allow */
};
/* UNKNOWN means that the model cannot compute the predecessors of this state. */
enum before_answer { BEFORE_TOLD, BEFORE_NOT_TOLD, BEFORE_SPENT };

/* Replaces the contents of a list with the predecessors of a state: an edge for each incoming
 * event, with its source state as the row. The model must support predecessors. */
enum before_answer before_fill(struct list *, const struct ts *, const uint8_t *state,
                               uint32_t length, enum before_kind);

/* Like predecessors_list(), but stops when the list is full. False if the predecessors cannot
 * be computed; the list is then empty. */
bool before_some(struct list *, const struct ts *, const uint8_t *state, uint32_t length,
                 enum before_kind);

struct before_numbers {
  uint64_t states, events; /* two events may come from the same state */
  bool listed;
};

/* Counts the distinct predecessor states and the incoming events. If the model cannot count
 * them directly, they are all put into the list, and out->listed is set. */
enum before_answer before_count(struct list *, const struct ts *, const uint8_t *state,
                                uint32_t length, enum before_kind, struct before_numbers *out);

#endif
