/* open_trail.h - from a trail file to a confirmed run of its model. Every command that reads a
 * trail opens it here. */
#ifndef CAIRN_CLI_TRAIL_OPEN_TRAIL_H
#define CAIRN_CLI_TRAIL_OPEN_TRAIL_H

#include "driver/load/loader.h"

#include "report/trail/trailfile.h"

struct open_trail {
  struct loaded *loaded;
  const char *path;
  struct trailfile file; /* file.error.trail is the run */
  /* The system whose events the run names: `product`, `guided` or loaded->ts, whichever is the
   * first that exists. ts_product_system() gives the model's part of a product state. */
  const struct ts *ts;
  struct ts *product; /* the model with the trail's claim, or NULL */
  struct ts *guided;  /* the model, if the trail names events by their steps; or NULL */
  bool is_edited;     /* the model is not the one for which the trail was written */
  /* Private: */
  bool shows_part;         /* see open_trail_or_show() */
  struct claim claim;      /* the claim that the trail names */
  uint32_t n_claims_tried; /* claims with the name that the trail gives */
  struct options merged; /* the user's options, plus those from the file that were not given */
  uint8_t *state;        /* the last one of the replay */
  uint32_t length;
  uint32_t n_events;
  struct ts_edge edge; /* the last one */
};

/* Call this after loaded_start(), in place of loaded_parse() and loaded_compile(). It reads the
 * trail at `path` (NULL: the model's default trail), loads the model with the trail's options,
 * and checks that the run leads to its error. Prints a note if the model was edited. False
 * after a message, with loaded->status set. The struct must not move afterwards. */
bool open_trail(struct open_trail *, struct loaded *, const char *path);

/* Like open_trail(). If an edit has made the run impossible, it first prints the steps that
 * remain possible, and the reason, to standard output. */
bool open_trail_or_show(struct open_trail *, struct loaded *, const char *path);

/* Seeks a run with the statements and the error of a trail, in another model that is already
 * compiled. True if there is one; it is then in `file`. */
bool open_trail_follow(struct open_trail *, struct loaded *, const struct trailfile *);

/* Call this before loaded_close(), also after a failure. A zeroed struct may be closed. */
void open_trail_close(struct open_trail *);

#endif
