/* sampler.h - takes random walks with the stepper (ts/stepper.h), through inner states too.
 *
 * A walk tries random processes with random choices, and so may take `timeout` although some
 * step is executable. What it finds can guide the engine, but proves nothing.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_SAMPLER_H
#define CAIRN_SEARCH_SYMBOLIC_SAMPLER_H

#include "search/symbolic/task.h"
#include "search/symbolic/view.h"

#include <stdatomic.h>

/* It is the first member of its user's data. */
struct sampler {
  struct recorder recorder; /* has the latest path */
  /* Set by the caller, who may change them between two paths. */
  struct follower *follower;
  const atomic_bool *stop;
  /* Called after each path of a process, when the cells have its successor, if any. */
  void (*visit)(struct sampler *, enum stepper_end);
  uint64_t until; /* the work at which all walks end */
  /* Set by sampler_open() and later calls. */
  struct arena *arena;
  int32_t *cells;
  uint32_t process, action; /* of the latest path; its first action, or TS_NONE */
  uint64_t random, work;
  /* Private. */
  struct ts_condition **condition; /* the properties and the atoms, as needed */
  jmp_buf out_of_work;
};

/* A unit of the diagrams' work takes as long as this many of a walk. */
enum { SAMPLER_WORK_RATIO = 4 };

/* The recorder sees only the cells for which `is_variable` is true. */
void sampler_open(struct sampler *, const bool *is_variable, struct arena *);
/* True if there is work left, and it has not been stopped. */
bool sampler_goes_on(const struct sampler *);
/* Takes at most this many steps from the state, which may be its own cells. Returns their
 * number. */
uint64_t sampler_walk(struct sampler *, const int32_t *from, uint64_t steps);
/* The length of walk number k from the initial state. They vary widely. */
uint64_t sampler_length(uint32_t k);
/* Evaluates the model's properties and the atoms of the claims in its cells, unless that is an
 * inner state. Clears `holds`, by question, for safety and the invariants that are violated
 * there. */
void sampler_test(struct sampler *, const struct symbolic_options *, bool *holds);

#endif
