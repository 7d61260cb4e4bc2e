/* sleep.c - sleep sets, without splitting states.
 *
 * The generic algorithm of Bosnacki, Elkind, Genest, Peled, "On commutativity based edge lean
 * search", section 5. The actions in a state's sleep set are not fired there. A successor by
 * action a inherits those actions independent of a that were asleep or were fired before a. Two
 * of the paper's remove functions are implemented:
 *   - sleep:1 removes nothing (Godefroid and Wolper, CAV 1991), and so fires the same events
 *     as tnf.c. It can miss states only if an event leads back to the stack.
 *   - sleep:2 removes the actions that lead to the stack (Godefroid, Holzmann and Pirottin,
 *     "State-space caching revisited"). It misses no state, but needs the targets of sleeping
 *     events, so these are fired and then dropped before the store is consulted.
 *
 * The reduction saves events and stack depth, but no states. That matters most with state
 * caching, where each skipped event can save a revisit. It needs depth-first search, whose
 * stack it mirrors in `path`, and fires actions in a fixed order.
 */
#include "search/reduce/reduce.h"

#include "base/array.h"
#include "search/stack/on_stack.h"
#include "store/arrays/save.h"
#include "ts/independence.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

/* `found_cycle` means that an event led back to the stack. */
struct reduction {
  struct independence *independence;
  struct budget *budget;
  uint32_t words;
  bool removes, found_cycle, out_of_memory;
  struct path path;
  uint64_t *set;     /* SETS bitmaps of actions for each state on the path */
  uint64_t capacity; /* the capacity of `set`, in states */
};

/* The sets of a state: the actions that are asleep in it, those that its successors may
 * inherit, and those that they must not inherit because they lead to the stack. */
enum { ASLEEP, INHERITABLE, REMOVED, SETS };

static uint64_t *set_of(struct reduction *r, uint64_t depth, uint32_t which) {
  return r->set + (depth * SETS + which) * r->words;
}

static uint32_t sets_bytes(const struct reduction *r) {
  return SETS * r->words * (uint32_t)sizeof *r->set;
}

static void sleep_close(struct reduction *r) {
  independence_close(r->independence);
  path_free(&r->path);
  array_free(r->budget, BUDGET_OPEN, r->set, r->capacity * sets_bytes(r));
  budget_free(r->budget, BUDGET_OTHER, r, sizeof *r);
}

static struct reduction *sleep_open(const struct reduction_config *config) {
  struct reduction *r = budget_alloc(config->budget, BUDGET_OTHER, sizeof *r);
  if (r == NULL)
    return NULL;
  r->budget = config->budget;
  r->path.budget = config->budget;
  r->words = BITS_WORDS(config->shape->n_actions);
  if (r->words == 0)
    r->words = 1; /* avoids empty arrays in a model without actions */
  r->removes = config->parameter != 1;
  r->independence = independence_open(config->shape, config->rank, config->budget);
  if (r->independence != NULL)
    return r;
  sleep_close(r);
  return NULL;
}

/* Computes the sets of the state just pushed from those of its parent, which fired `action`. */
static void inherit(struct reduction *r, uint64_t depth, uint32_t action) {
  uint64_t *asleep = set_of(r, depth, ASLEEP);
  memset(asleep, 0, SETS * r->words * sizeof *asleep);
  if (depth == 0)
    return;
  const uint64_t *independent = independence_of(r->independence, action);
  const uint64_t *smaller = independence_before(r->independence, action);
  if (independent == NULL)
    return;
  const uint64_t *slept = set_of(r, depth - 1, ASLEEP),
                 *inheritable = set_of(r, depth - 1, INHERITABLE);
  const uint64_t *removed = set_of(r, depth - 1, REMOVED);
  for (uint32_t w = 0; w < r->words; w++)
    asleep[w] = inheritable[w] & ~removed[w] & ((slept[w] & independent[w]) | smaller[w]);
  assert(!bits_test(asleep, action)); /* it would lose its own second execution */
  if (!r->removes)
    memcpy(set_of(r, depth, INHERITABLE), asleep, r->words * sizeof *asleep);
}

static bool push(struct reduction *r, const struct open *open) {
  if (r->path.n == r->capacity) {
    uint64_t *set = array_grow(r->budget, BUDGET_OPEN, r->set, &r->capacity, sets_bytes(r));
    if (set == NULL)
      return false;
    r->set = set;
  }
  if (!path_push(&r->path, open->raw))
    return false;
  inherit(r, r->path.n - 1, open->by.action);
  return true;
}

/* Brings the path in line with the depth-first stack, pushing the state if it is fired for the
 * first time, and returns its sleep set. With sleep:2 (r->removes) nothing is skipped here;
 * sleep_fired() drops the rows. */
static const uint64_t *sleep_skip(struct reduction *r, const struct open *open) {
  bool begins = open_is_unfired(open);
  uint64_t keep = open->depth + (begins ? 0 : 1);
  while (r->path.n > keep)
    path_pop(&r->path);
  if (r->out_of_memory)
    return NULL;
  assert(r->path.n == keep && (!begins || open->hashed));
  if (begins && !push(r, open)) {
    r->out_of_memory = true;
    return NULL;
  }
  return r->removes ? NULL : set_of(r, open->depth, ASLEEP);
}

/* Detects events that lead to the stack, and for sleep:2 drops the rows of sleeping actions. An
 * action becomes inheritable only when all its events have been fired. */
static void sleep_fired(struct reduction *r, const struct open *open, uint32_t from,
                        bool done) {
  struct rows *rows = open->into;
  uint32_t kept = from;
  if (r->out_of_memory || rows->batch.n == from)
    return;
  uint64_t *asleep = set_of(r, open->depth, ASLEEP),
           *inheritable = set_of(r, open->depth, INHERITABLE);
  uint64_t *removed = set_of(r, open->depth, REMOVED);
  for (uint32_t i = from; i < rows->batch.n; i++) {
    uint32_t a = rows->batch.edge[i].event.action;
    bool on_stack = (r->removes || !r->found_cycle) && path_has(&r->path, rows->raw[i]);
    r->found_cycle |= on_stack;
    if (on_stack && r->removes)
      bits_set(removed, a);
    if (done || a != open->cursor.action)
      bits_set(inheritable, a);
    if (!r->removes || !bits_test(asleep, a))
      rows_move(rows, kept++, i);
  }
  rows->batch.n = kept;
}

static bool sleep_serialize(struct reduction *r, struct sink *sink) {
  void *set = r->set;
  sink_section(sink, "sleep");
  sink_pass(sink, &r->found_cycle, sizeof r->found_cycle);
  if (!path_serialize(&r->path, sink))
    return false;
  if (!sink_is_reading(sink)) {
    array_save(sink, r->set, r->capacity, r->path.n, sets_bytes(r));
    return true;
  }
  bool ok =
      array_load(sink, r->budget, BUDGET_OPEN, &set, &r->capacity, r->path.n, sets_bytes(r));
  r->set = set;
  return ok;
}

static bool sleep_may_lose(const struct reduction *r) {
  return r->found_cycle && !r->removes;
}

static bool sleep_failed(const struct reduction *r) {
  return r->out_of_memory;
}

const struct reduction_kind reduction_sleep = {
    .name = "sleep",
    .summary = "sleep sets, for --order dfs",
    .traits = REDUCTION_PATH | REDUCTION_ORDERED | REDUCTION_OBSERVES | REDUCTION_MAY_LOSE |
              REDUCTION_ALLOCATES | REDUCTION_WITH_POR,
    .min_parameter = 1,
    .max_parameter = 2,
    .exact_from = 2,
    .open = sleep_open,
    .close = sleep_close,
    .skip = sleep_skip,
    .serialize = sleep_serialize,
    .fired = sleep_fired,
    .may_lose = sleep_may_lose,
    .failed = sleep_failed,
};
