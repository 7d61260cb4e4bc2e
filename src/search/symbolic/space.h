/* space.h - a *space*: the diagrams, transition relation and reached set of a symbolic search
 * under one variable order. It is *complete* once saturation has reached its fixed point. */
#ifndef CAIRN_SEARCH_SYMBOLIC_SPACE_H
#define CAIRN_SEARCH_SYMBOLIC_SPACE_H

#include "search/symbolic/bad_steps.h"
#include "search/symbolic/count.h"
#include "search/symbolic/graph.h"
#include "search/symbolic/layers.h"
#include "search/symbolic/products.h"
#include "search/symbolic/route.h"
#include "search/symbolic/task.h"

struct space {
  /* Set before space_open(), as are the caller's members of these two. */
  const struct ts *ts;
  const struct symbolic_options *options;
  struct diagrams d;
  struct learner learner;
  struct layers *start; /* reachable states, with the initial one, to begin with; or NULL */
  bool omits_signatures;
  /* Set by space_open() and later calls. */
  struct saturation saturation;
  struct questions questions;
  struct bad_steps bad_steps;
  struct route route;
  struct oracle oracle;
  struct graph graph;       /* for the late questions */
  struct products products; /* the progress on the claims that are in work */
  dd failing;               /* the states that violate one of the claims in `products` */
  dd reached, deadlocks;    /* as of the last space_count() and space_conclude() */
  dd images;                /* scratch of preview.h */
  struct count count;       /* the size of `reached` */
  uint64_t n_deadlocks, until;
  bool is_audited; /* its complete set has passed the audit, or needs none */
  int32_t *state;  /* scratch */
  dd *start_parts; /* likewise, by node of the model's set of initial states */
};

/* It must be closed in any case, and must not move. */
enum dd_status space_open(struct space *);
void space_close(struct space *);

/* Saturates, as saturation_continue() does. */
enum dd_status space_continue(struct space *, uint64_t work);
static inline bool space_is_complete(const struct space *s) {
  return s->saturation.depth == 0;
}
/* Updates `reached`, and counts it if memory allows. */
enum dd_status space_count(struct space *);
/* After that, for a complete space: finds and counts its deadlocks. */
enum dd_status space_conclude(struct space *);
/* The callback of an archive. Loading needs a space that has just been opened, with the same
 * order and labels. */
void space_archive(void *space, struct archive *);
/* The labels (learn.h) that these questions need. */
uint32_t space_count_labels(const struct ts_stepper *, const struct symbolic_options *);
void space_describe(const struct space *, struct search_stats *);

#endif
