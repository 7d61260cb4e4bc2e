/* hiding_trial.c - see hiding_trial.h. */
#include "search/symbolic/hiding_trial.h"

#include "search/symbolic/sampler.h"

#include "base/bits.h"

#include <string.h>

enum {
  /* A trial ends after this much work without a change of the view, or MAX_WORK in all. */
  QUIET_WORK = 1 << 19,
  MAX_WORK = 1 << 21,
  FORCED_PART = 256 /* divides both in tests, so that the search has to find the rest */
};

struct trial {
  struct sampler sampler;
  struct hiding *hiding;
  const struct symbolic_options *options;
  bool *holds;
  bool wants_safety;
  uint64_t quiet_work, max_work;
};

static bool is_any_wanted(const struct trial *t) {
  for (uint32_t i = t->wants_safety ? 0 : 1; i < t->options->n_questions; i++)
    if (t->holds[i])
      return true;
  return false;
}

/* A group that joins a class keeps its value in the sampler's cells, which no path reads again.
 */
static void visit(struct sampler *w, enum stepper_end end) {
  struct trial *t = (struct trial *)w;
  if (hiding_update(t->hiding, false))
    w->until = MIN_OF(w->work + t->quiet_work, t->max_work);
  if (end == TS_PASSED)
    sampler_test(w, t->options, t->holds);
  if (end == TS_FAILED || !t->holds[0])
    memset(t->holds, false, t->options->n_questions);
  if (!is_any_wanted(t))
    w->until = 0;
}

uint64_t hiding_try(struct hiding *h, const struct symbolic_options *options, bool *holds,
                    const atomic_bool *stop) {
  const uint32_t n_cells = stepper_cells(h->stepper),
                 part = options->forces_hiding ? FORCED_PART : 1;
  struct arena *arena = arena_open_nested(h->arena);
  struct trial t = {.sampler = {.follower = view_follower(&h->view, h->stepper, arena),
                                .stop = stop,
                                .visit = visit,
                                .until = QUIET_WORK / part},
                    .hiding = h,
                    .options = options,
                    .holds = holds,
                    .wants_safety = holds[0],
                    .quiet_work = QUIET_WORK / part,
                    .max_work = MAX_WORK / part};
  sampler_open(&t.sampler, memset(ARENA_ARRAY(arena, n_cells, bool), true, n_cells), arena);
  holds[0] = true;
  for (uint32_t k = 0; sampler_goes_on(&t.sampler); k++)
    sampler_walk(&t.sampler, h->initial, sampler_length(k));
  holds[0] &= t.wants_safety;
  arena_close(arena);
  return t.sampler.work / SAMPLER_WORK_RATIO;
}
