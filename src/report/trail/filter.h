/* filter.h - selects the steps and variables of a run that a view shows.
 *
 * A step is shown if it passes every kind of test that the filter has. A NULL filter passes
 * everything.
 */
#ifndef CAIRN_REPORT_TRAIL_FILTER_H
#define CAIRN_REPORT_TRAIL_FILTER_H

#include "report/trail/details.h"

#include "base/arena.h"

enum filter_kind { FILTER_PROCESS, FILTER_VARIABLE, FILTER_KINDS };

struct filter {
  bool only_messages;
  /* What the user wrote. A name may omit indices, fields and the owner of a local variable. */
  struct {
    const char *const *at;
    uint32_t n;
  } names[FILTER_KINDS];
};

/* NULL if each name selects something in the model. Otherwise an error message that lists the
 * valid names, in the arena. */
const char *filter_refusal(const struct filter *, const struct ts_shape *, struct arena *);

/* True if the process or variable, by its full name, is shown. */
bool filter_selects(const struct filter *, enum filter_kind, const char *name);

/* True if the event that `details` has read is shown. `after` is its successor, or NULL. An
 * event with a fault is always shown. */
bool filter_passes(const struct filter *, const struct details *, const struct ts_edge *,
                   const uint8_t *after);

/* Writes the object "filter", with the full names that it selects, or null for all. */
void filter_write_json(const struct filter *, const struct ts_shape *, struct json *);

#endif
