/* survey.c - a bounded breadth-first search, whose result is also its queue. See survey.h. */
#include "ts/survey.h"

#include <string.h>

bool survey_next(struct ts_events *e) {
  while ((e->n_left > 0 || e->n_fired < SURVEY_EVENTS) && ts_events_next(e))
    if (e->edge->kind != TS_MODEL_ERROR)
      return true;
  return false;
}

/* The hash is made odd because 0 marks a free slot. Its high half selects the first slot. */
bool survey_mark(struct survey_seen *seen, const uint8_t *state, uint32_t length) {
  const uint64_t hash = hash_finish(hash_raw(seen->hash, state, length)) | 1;
  const uint64_t mask = seen->n_slots - 1;
  uint64_t at = hash >> 32 & mask;
  while (seen->slot[at] != 0 && seen->slot[at] != hash)
    at = (at + 1) & mask;
  const bool is_new = seen->slot[at] == 0;
  seen->slot[at] = hash;
  return is_new;
}

bool survey_add(struct survey *s, const uint8_t *state, const struct ts_edge *edge) {
  struct ts_batch *states = s->states;
  if (states->n == s->limit || !survey_mark(&s->seen, state, edge->length))
    return false;
  memcpy(states->rows + states->n * states->stride, state, states->stride);
  states->edge[states->n++] = *edge;
  return true;
}

bool survey_continues(const struct survey *s) {
  return s->states->n < s->limit &&
         (s->fired.tick == NULL || s->fired.tick(s->fired.context) == 0);
}

void survey_search(struct survey *s) {
  const struct ts_batch *states = s->states;
  for (uint32_t which = 0; which < s->ts->shape->n_initial && states->n < s->limit; which++) {
    uint8_t *row = memset(s->fired.rows, 0, states->stride);
    survey_add(s, row, &(struct ts_edge){.length = ts_code(s->ts)->initial(s->ts, which, row)});
  }
  for (uint32_t i = 0; i < states->n && survey_continues(s); i++) {
    struct ts_events e = ts_events_of(s->ts, states->rows + i * states->stride,
                                      states->edge[i].length, &s->fired);
    while (states->n < s->limit && survey_next(&e))
      survey_add(s, e.row, e.edge);
  }
}
