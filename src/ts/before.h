/* before.h - lists and counts the predecessors of a state. */
#ifndef CAIRN_TS_BEFORE_H
#define CAIRN_TS_BEFORE_H

#include "ts/list.h"

enum predecessors_kind {
  PREDECESSORS_FILTERED, /* the predecessors that ts_code.predecessors() lists */
  PREDECESSORS_ALL       /* all that the variable types allow */
};
/* UNKNOWN means that the model cannot compute the predecessors of this state. */
enum predecessors_status { PREDECESSORS_OK, PREDECESSORS_UNKNOWN, PREDECESSORS_NO_MEMORY };

/* Replaces the contents of a list with the predecessors of a state: an edge for each incoming
 * event, with its source state as the row. The model must support predecessors. */
enum predecessors_status predecessors_list(struct list *, const struct ts *,
                                           const uint8_t *state, uint32_t length,
                                           enum predecessors_kind);

/* Like predecessors_list(), but stops when the list is full. False if the predecessors cannot
 * be computed; the list is then empty. */
bool predecessors_list_some(struct list *, const struct ts *, const uint8_t *state,
                            uint32_t length, enum predecessors_kind);

struct predecessors_totals {
  uint64_t states, events; /* two events may come from the same state */
  bool listed;
};

/* Counts the distinct predecessor states and the incoming events. If the model cannot count
 * them directly, they are all put into the list, and out->listed is set. */
enum predecessors_status predecessors_count(struct list *, const struct ts *,
                                            const uint8_t *state, uint32_t length,
                                            enum predecessors_kind,
                                            struct predecessors_totals *out);

#endif
