/* events.h - numbers events in the order of their first use.
 *
 * An event takes eight bytes, but few of a model's possible events occur, and most have choice
 * 0. A backedge therefore stores the event's number, which needs only a few bits.
 */
#ifndef CAIRN_STORE_BACK_EVENTS_H
#define CAIRN_STORE_BACK_EVENTS_H

#include "ts/abi.h"

#include "base/budget.h"
#include "base/sink.h"

struct events {
  struct budget *budget;
  struct ts_event *event; /* by number */
  uint64_t n, capacity;
  uint32_t *slot; /* hash table of number + 1, 0: free; at most half full */
  uint64_t slots;
};

/* Allocates nothing. */
void events_init(struct events *, struct budget *);
void events_free(struct events *);

/* Finds the number of an event, or assigns a new one. False if memory ran out. */
[[nodiscard]] bool events_number(struct events *, struct ts_event, uint32_t *number);

/* Bytes taken from the budget. */
uint64_t events_reserved(const struct events *);

/* See arrays/save.h. */
void events_save(const struct events *, struct sink *);
[[nodiscard]] bool events_load(struct events *, struct sink *);

#endif
