/* events.h - the events among which a simulation chooses, for `cairn sim` and `cairn spin`.
 */
#ifndef CAIRN_CLI_SIM_EVENTS_H
#define CAIRN_CLI_SIM_EVENTS_H

#include "cli/common/expand.h"
#include "driver/load/loaded.h"

/* The most statements of a drawn event (ts/drawn.h). A claim must not see the states inside a
 * sequence, so a run with a claim ends at its limit. */
enum { SIM_DRAWN_STEPS = 1000, SIM_DRAWN_STEPS_WITH_CLAIM = 1000000 };

struct sim_events {
  const struct ts *model;         /* the system to simulate, or to build a product on */
  struct expand expand;           /* the events of the state that was listed last */
  bool are_drawn;                 /* each takes a random path through its atomic sequence */
  const struct ts_channel *input; /* STDIN, or NULL */
  struct ts *drawn;               /* NULL if the language has no atomic sequences */
  /* Private: */
  struct {
    struct sim_reader *at;
    uint32_t n, capacity;
  } readers;
  uint8_t *endless;
  uint32_t ticks;
};

struct sim_events_config {
  const struct ts *model; /* the loaded model, or a decorator of it */
  uint64_t seed;
  uint32_t max_choice; /* the highest choice of the events that the caller fires by itself */
  bool has_claim;
};

/* Sets `model`. Then call expand_open() on `expand`, with that system or its product. False if
 * memory ran out. */
bool sim_events_open(struct sim_events *, struct loaded *, struct sim_events_config);
/* A zeroed struct may be closed. */
void sim_events_close(struct sim_events *);

/* Fills expand.batch with the events of a state. `holder` is what sim_events_holder() returned
 * for the event that led to it, or TS_NONE. False if memory ran out. */
bool sim_events_list(struct sim_events *, const uint8_t *state, uint32_t length,
                     uint32_t holder, uint64_t *random);
/* Replaces the events just listed by drawn ones. `drawn` must not be NULL. */
bool sim_events_draw(struct sim_events *, const uint8_t *state, uint32_t length,
                     uint32_t holder, uint64_t *random);
/* The component of the process that keeps control after listed event i, or TS_NONE. */
uint32_t sim_events_holder(const struct sim_events *, uint32_t i);

#endif
