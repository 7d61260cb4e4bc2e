/* plan.h - the searches that answer a request: one task for safety, and one for each claim. */
#ifndef CAIRN_DRIVER_PLAN_H
#define CAIRN_DRIVER_PLAN_H

#include "driver/methods/methods.h"

#include "net/query.h"

struct plan_task {
  uint32_t claim;  /* of the shape; TS_NONE: safety */
  bool is_implied; /* the safety search behind a formula or an invariant; the last task */
  bool covers;     /* set by plan_begin(): a complete search meets every safety error */
};

struct plan {
  /* What is asked, filled in by the caller. */
  const struct options *o;
  struct loaded *loaded;
  const char *const *invariant;
  uint32_t n_invariants;
  struct net_queries queries; /* n is 0: none were given */
  /* From methods_read(), then adjusted to the current task. */
  struct methods methods;
  struct search_options search;
  const char *order; /* its name, for reports */
  /* From plan_choose(). */
  struct plan_task *task;
  uint32_t n_tasks;
  bool omits_claims; /* the methods can only check safety */
};

/* Lists the tasks for the compiled model. Returns why the request is refused, or NULL. */
const char *plan_choose(struct plan *);
/* Sets the methods for a task. Returns its claim as the engine needs it, or NULL for safety. */
const struct claim *plan_begin(struct plan *, struct plan_task *);
/* Why the tasks cannot verify all that was asked, or NULL. */
const char *plan_omission(const struct plan *);

#endif
