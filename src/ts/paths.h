/* paths.h - events that are named by their inner steps, and a decorator that fires them.
 *
 * The choice of an event counts the paths through its atomic sequence. That number differs
 * between a reduced model and the full one, where it may be too large to reach. The steps are
 * the same in both.
 */
#ifndef CAIRN_TS_PATHS_H
#define CAIRN_TS_PATHS_H

#include "ts/ts.h"

#include "base/arena.h"

struct ts_path {
  uint32_t first, n; /* its steps in ts_paths.action; n > 0 */
  uint32_t choice;   /* selects among the events that have these steps */
};

struct ts_paths {
  struct ts_path *at;
  uint32_t *action;
  uint32_t n;
};

/* The steps of the last path must be the last. */
struct ts_paths paths_copy(struct ts_paths, struct arena *);

/* Fires the first event with the steps of `path`, from choice path->choice on, into the next
 * row of the batch, which must be free. `is_alone` is as in struct ts_guide. False if there is
 * no such event, or the batch's tick() stopped the search for it. */
bool paths_fire(const struct ts *, const uint8_t *state, uint32_t length,
                const struct ts_paths *, const struct ts_path *path, bool is_alone,
                struct ts_batch *);

/* The choice that selects path i in the decorator. */
static inline uint64_t paths_choice(uint32_t i) {
  return 2 * (uint64_t)i + 1;
}

/* Wraps a model, and doubles the choices of its events. A cursor with an odd choice yields just
 * the event of that path; no other cursor does. The model and the paths must outlive the
 * result. NULL if the budget is exhausted. */
struct ts *paths_open(const struct ts *, const struct ts_paths *, struct budget *);
void paths_close(struct ts *);

#endif
