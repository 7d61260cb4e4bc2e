/* edge_lean.c - edge-lean search: commuting events are fired in one order only.
 *
 * Bosnacki, Elkind, Genest, Peled, "On commutativity based edge lean search", section 3. A
 * state discovered by action b skips every independent action a < b, because a followed by b
 * leads from the parent to the same state. Only b has to be remembered; for a state that was
 * deleted and found again, the latest one counts. src/search/reduce/PROOFS.md proves that no
 * state is missed, in any search order and even if states are deleted.
 *
 * The reduction saves transitions, not states.
 */
#include "search/reduce/reduce.h"

#include "ts/independence.h"

struct reduction {
  struct independence *independence;
  struct budget *budget;
};

static void lean_close(struct reduction *r) {
  independence_close(r->independence);
  budget_free(r->budget, BUDGET_OTHER, r, sizeof *r);
}

static struct reduction *lean_open(const struct reduction_config *config) {
  struct reduction *r = budget_alloc(config->budget, BUDGET_OTHER, sizeof *r);
  if (r == NULL)
    return NULL;
  r->budget = config->budget;
  r->independence = independence_open(config->shape, config->rank, config->budget);
  if (r->independence != NULL)
    return r;
  lean_close(r);
  return NULL;
}

/* Skips nothing in an initial state, or if partial order reduction reduced the parent, which
 * may have postponed the very actions that would be skipped. */
static const uint64_t *lean_skip(struct reduction *r, const struct open *open) {
  return open->by.action == TS_NONE || open->by_reduced
             ? NULL
             : independence_before(r->independence, open->by.action);
}

/* Nothing to save: the action that discovered a state is kept with the open state. */
static bool lean_serialize(struct reduction *, struct sink *sink) {
  return sink_is_ok(sink);
}

const struct reduction_kind reduction_edge_lean = {
    .name = "edge-lean",
    .summary = "edge-lean search: take independent transitions in one order only, which saves "
               "transitions but no states",
    .traits = REDUCTION_WITH_POR,
    .open = lean_open,
    .close = lean_close,
    .skip = lean_skip,
    .serialize = lean_serialize,
};
