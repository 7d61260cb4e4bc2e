/* lift.h - turns a trail through representatives (ts/quotient.h) into a run of the model. */
#ifndef CAIRN_DRIVER_ATTEMPT_LIFT_H
#define CAIRN_DRIVER_ATTEMPT_LIFT_H

#include "search/search.h"
#include "ts/symmetry.h"

/* A removal that goes before event `at`. In a product, it takes the claim's edge `edge`, and
 * the event then takes edge `then`. */
struct lift_insertion {
  uint32_t at, edge, then;
};

struct lift {
  /* Set by the caller; all others begin as zero. */
  struct budget *budget;
  const struct ts *ts;          /* the model that was searched, or its product; no quotient */
  const struct ts_group *group; /* NULL if no state was renamed */
  const struct search_error *found; /* may be NULL if the trail shows only one error */
  /* The result of lift_trail(). */
  struct search_trail trail;
  uint64_t capacity;
  /* The errors of the run's last event and last state, which may concern another copy of a
   * process than the error that was found. They have no trails. */
  struct search_error of_event, of_state;
  /* The removals of ended processes that the search left out. In a model with `timeout`, the
   * first n_inserted go between the events. The others take the place of the first stutter
   * steps of a product, and otherwise follow the trail. */
  uint32_t n_removals, removal[TS_MAX_MEMBERS];
  uint32_t n_inserted;
  struct lift_insertion insertion[TS_MAX_MEMBERS];
  uint32_t scale;         /* a choice modulo this is the claim's edge */
  uint32_t first_stutter; /* an index into the trail, or TS_NONE */
};

enum lift_status { LIFT_FINE, LIFT_NO_MEMORY, LIFT_BROKEN };

enum lift_status lift_trail(struct lift *, const struct search_trail *found);
/* Puts the removals into a copy of the trail, which must have space for them. */
void lift_add_removals(const struct lift *, struct search_trail *);
/* The error that the lifted trail shows, given the one that was found. */
struct search_error lift_error(const struct lift *, const struct search_error *found);
void lift_close(struct lift *);

#endif
