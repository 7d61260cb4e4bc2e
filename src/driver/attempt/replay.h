/* replay.h - translates the counterexample of a reduced model into one of the full model. */
#ifndef CAIRN_DRIVER_ATTEMPT_REPLAY_H
#define CAIRN_DRIVER_ATTEMPT_REPLAY_H

#include "driver/attempt/lift.h"
#include "driver/attempt/system.h"
#include "driver/load/variants.h"

#include "search/search.h"
#include "ts/paths.h"

struct replay {
  /* Set by the caller; all others begin as zero. */
  struct variants *variants;
  const struct variant *searched;
  uint32_t claim;                   /* index into the shape's claims; TS_NONE: safety */
  const struct search_error *found; /* the error that the trail must show, or NULL */
  bool unmerges;       /* merging is undone too; only without a claim and symmetry */
  double samples_from; /* the time from which unmerged_replay() only samples; 0: a limit does */
  /* If set, it may replace each state of the searched trail by an equivalent one. */
  void (*normalise)(void *context, uint8_t *state);
  void *context;
  /* The result of replay_translate(). */
  struct variant *variant; /* one of `full` */
  struct system system;    /* the trail replays in it; the caller may take it over */
  struct search_trail trail;
  size_t trail_bytes;
  struct ts_paths paths; /* the events that are named by their steps; n is 0: none */
  /* Private. */
  struct variant *full[2]; /* without and with joining; NULL until it is needed */
  struct claim automaton;
  uint64_t path_capacity, action_capacity;
  uint32_t n_actions;
  struct lift lift;
  struct search_error error; /* after replay_swap(): the one that the result does not hold */
  struct ts_edge last;       /* the last edge of the searched trail */
};

/* A failure means nothing if guard_is_overdue(). */
enum replay_status { REPLAY_FINE, REPLAY_NO_MEMORY, REPLAY_BROKEN };

/* True if the searched variant's events or values may differ from those of the full model. */
bool replay_is_needed(const struct replay *);
/* Starts the system compiler if a trail of this length would take long to replay. */
void replay_prepare(struct replay *, uint32_t n_events);
/* Translates a trail of `ts`, the searched variant or its product with the claim. */
enum replay_status replay_translate(struct replay *, const struct ts *ts,
                                    const struct search_trail *);
/* Exchanges the replay's trail, and the error that it shows, with those of a search's result.
 */
void replay_swap(struct replay *, struct search_result *);
/* Passes the compiled full models to a replay that has none, so that it need not load them. */
void replay_hand_over(struct replay *from, struct replay *to);
void replay_close(struct replay *);

#endif
