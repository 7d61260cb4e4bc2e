/* survey.h - a bounded breadth-first search, for callers that need some typical states.
 *
 * It allocates nothing, compares states only by hash, and ignores model errors. Walks in
 * another order can use its parts: the events of a state, and the set of seen states.
 */
#ifndef CAIRN_TS_SURVEY_H
#define CAIRN_TS_SURVEY_H

#include "ts/events.h"
#include "ts/hash.h"

/* A state can have billions of events. No further batch is fired after this many. */
enum { SURVEY_EVENTS = 4096 };

/* Like ts_events_next(), but within that limit, and only for the events with a successor. */
bool survey_next(struct ts_events *);

struct survey_seen {
  const struct hash *hash;
  uint64_t *slot;   /* all zero at first */
  uint64_t n_slots; /* a power of two, and more than the states that will be marked */
};

/* Marks a state as seen. False if one with the same hash was seen before. */
bool survey_mark(struct survey_seen *, const uint8_t *state, uint32_t length);

struct survey {
  const struct ts *ts;
  struct ts_batch *states; /* in order of discovery, each with the edge that led to it */
  uint32_t limit;          /* on states->n; may be raised up to the capacity */
  struct ts_batch fired;   /* scratch with the same stride; its tick may end the search */
  struct survey_seen seen;
};

/* Appends a state. False if it was seen, or the limit is reached. */
bool survey_add(struct survey *, const uint8_t *state, const struct ts_edge *);
/* False once the limit is reached or the tick asks to stop. */
bool survey_continues(const struct survey *);
/* Adds the initial states and those that they reach, while the survey continues. */
void survey_search(struct survey *);

#endif
