/* phase.c - cutting the preparation of a model short. See phase.h. */
#include "base/phase.h"

#include "base/clock.h"
#include "base/guard.h"

static thread_local struct {
  bool is_active, is_cut;
  double grace_ends;
} phase;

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

void phase_cut(void) {
  phase.is_cut = phase.is_active;
}

bool phase_end(void) {
  const bool was_cut = phase.is_cut;
  phase.is_active = false;
  phase.is_cut = false;
  return was_cut;
}
