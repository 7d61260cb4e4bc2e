/* phase.c - cutting the preparation of a model short. See phase.h.
 *
 * Between phase_begin() and phase_end(), long loops poll phase_must_end(). Once the grace
 * period is over, a deadline or a signal makes it true. Outside a phase nothing is cut, so
 * results can still be reported. Each thread has its own phase.
 *
 * A phase is a stretch of work before the search, such as parsing and compiling a model.
 * guard_must_stop() is the thread's stop condition.
 */
#include "base/phase.h"

#include "base/clock.h"
#include "base/guard.h"

static _Thread_local struct {
  bool is_active, is_cut;
  double grace_ends;
} phase;

/* Begins a phase that a deadline or a signal cannot cut in its first `grace` seconds. */
void phase_begin(double grace) {
  phase.is_active = true;
  phase.is_cut = false;
  phase.grace_ends = clock_now() + grace;
}

bool phase_must_end(void) {
  if (phase.is_active && !phase.is_cut)
    phase.is_cut = clock_now() >= phase.grace_ends && guard_must_stop();
  return phase.is_cut;
}

/* Marks the phase as cut short, even in its grace period, because some work was abandoned. */
void phase_cut(void) {
  phase.is_cut = phase.is_active;
}

/* Ends the phase. True if it was cut short. */
bool phase_end(void) {
  const bool was_cut = phase.is_cut;
  phase.is_active = phase.is_cut = false;
  return was_cut;
}
