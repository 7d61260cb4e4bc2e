/* driver.c - one verification, in the six stages of docs/architecture.md. Each stage has its
 * own file, which state.h names. */
#include "driver/driver.h"

#include "driver/state.h"

struct driver *driver_run(const struct driver_request *request) {
  if (passes_are_needed(request)) /* each pass is a run of its own */
    return passes_run(request, driver_run);
  struct driver *const d = driver_open(request);
  if (d == NULL)
    return NULL;
  const struct guard_stop outer = driver_guard_time(d);

  if (driver_is_follower(d)) {
    follow_run(d);
  } else if (setjmp(d->out_of_memory) != 0) {
    driver_abandon(d);
  } else if (driver_load(d) && driver_plan(d) && driver_search(d)) {
    driver_judge(d);
    driver_examine(d);
    driver_report(d);
  }

  driver_end(d);
  guard_stop_by(outer);
  return d;
}
