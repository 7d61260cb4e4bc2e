/* names.c - the names of verdicts, guarantees, errors and limits, and the classification of
 * errors.
 *
 * The names are those of the machine-readable output.
 */
#include "search/search.h"

#include "base/system/system.h"

#include <assert.h>

const char *search_verdict_name(enum search_verdict verdict) {
  static const char *const name[] = {"verified", "violated", "inconclusive"};
  return name[verdict];
}

const char *search_guarantee_name(enum search_guarantee guarantee) {
  static const char *const name[] = {"exact", "probable", "partial"};
  return name[guarantee];
}

const char *search_error_name(enum search_error_kind kind) {
  static const char *const name[] = {
      [SEARCH_NO_ERROR] = "none",
      [SEARCH_ASSERTION] = "assertion",
      [SEARCH_DEADLOCK] = "deadlock",
      [SEARCH_INVARIANT] = "invariant",
      [SEARCH_MODEL_ERROR] = "model-error",
      [SEARCH_INVALID_END] = "invalid-end-state",
      [SEARCH_CLAIM] = "claim-violated",
      [SEARCH_ACCEPTANCE] = "acceptance-cycle",
      [SEARCH_NONPROGRESS] = "nonprogress-cycle",
      [SEARCH_EXCLUSIVE] = "exclusive-channel",
      [SEARCH_UNBOUNDED] = "unbounded",
      [SEARCH_UNSOUND] = "unsound",
      [SEARCH_NOT_LIVE] = "not-live",
      [SEARCH_NOT_REVERSIBLE] = "not-reversible",
  };
  assert(kind < COUNT_OF(name) && name[kind] != NULL);
  return name[kind];
}

enum search_error_kind search_property_error(const struct ts_property *property) {
  static const enum search_error_kind kind[] = {[TS_PROPERTY_ASSERTION] = SEARCH_ASSERTION,
                                                [TS_PROPERTY_INVARIANT] = SEARCH_INVARIANT,
                                                [TS_PROPERTY_CLAIM] = SEARCH_CLAIM,
                                                [TS_PROPERTY_FORMULA] = SEARCH_CLAIM,
                                                [TS_PROPERTY_OBSERVED] = SEARCH_CLAIM};
  return kind[property->kind];
}

/* The index is TS_FLAWS * node + flaw, where the node is the part of the net that the flaw
 * concerns. */
enum search_error_kind search_flaw_error(uint32_t index) {
  static const enum search_error_kind kind[TS_FLAWS] = {[TS_UNBOUNDED] = SEARCH_UNBOUNDED,
                                                        [TS_NO_COMPLETION] = SEARCH_UNSOUND,
                                                        [TS_NEVER_FIRES] = SEARCH_UNSOUND,
                                                        [TS_NOT_LIVE] = SEARCH_NOT_LIVE,
                                                        [TS_NOT_REVERSIBLE] =
                                                            SEARCH_NOT_REVERSIBLE};
  return kind[index % TS_FLAWS];
}

/* The kind of the edge mostly tells a model error from an assertion. The fault overrides it: a
 * model error may have a successor, and an assertion in an endless event has none. */
enum search_error_kind search_fault_error(const struct ts_shape *shape,
                                          const struct ts_edge *edge) {
  const struct ts_fault none = {0};
  const struct ts_fault *fault =
      edge->fault < shape->n_faults ? &shape->fault[edge->fault] : &none;
  if (fault->is_rejection)
    return SEARCH_CLAIM;
  if ((edge->kind == TS_MODEL_ERROR || fault->has_successor) && !fault->is_assertion)
    return fault->is_exclusive ? SEARCH_EXCLUSIVE : SEARCH_MODEL_ERROR;
  return fault->is_trace ? SEARCH_CLAIM : SEARCH_ASSERTION;
}

bool search_is_rejection(const struct ts_shape *shape, const struct search_error *error) {
  if (error->kind != SEARCH_CLAIM)
    return false;
  return error->in_last_event
             ? error->index < shape->n_faults && shape->fault[error->index].is_rejection
             : error->index < shape->n_properties &&
                   shape->property[error->index].kind == TS_PROPERTY_OBSERVED;
}

const char *search_limit_text(enum search_limit limit) {
  static const char *const text[] = {
      [SEARCH_NO_LIMIT] = "no limit was reached",
      [SEARCH_MEMORY] = "the memory budget was reached",
      [SEARCH_TIME] = "the time limit was reached",
      [SEARCH_MAX_STATES] = "the limit on stored states was reached",
      [SEARCH_MAX_DEPTH] = "the depth limit left states out",
      [SEARCH_INTERRUPTED] = "the search was interrupted",
      [SEARCH_TREE] = "the tree of open states no longer fits the cache",
      [SEARCH_MAX_VISITS] = "the limit on visits was reached",
      [SEARCH_PROCESS_SLOTS] = "more processes live than there are places for",
      [SEARCH_REVISITS] = "states were visited too often",
      [SEARCH_UNREADABLE] = "the search to be resumed could not be read",
      [SEARCH_ANSWERED] = "all questions were answered",
      [SEARCH_CYCLE] = "an event led back to the stack, where this reduction may lose states",
      [SEARCH_ABANDONED] = "the search gave way to another one",
      [SEARCH_MAX_ERRORS] = "the limit on errors was reached",
      [SEARCH_STEP_LIMIT] = "a step exceeds a limit of Cairn",
      [SEARCH_TOO_WIDE] =
          SYSTEM_IS_BROWSER
              ? "the symbolic engine's limit of 1,500 variables, or 65,535 values, was reached"
              : "the symbolic engine's limit of 65,535 variables, or values of one, was "
                "reached",
      [SEARCH_FAILED_FAST] = "--fail-fast stopped the search",
      [SEARCH_SMALL_BUFFERS] = "the buffers are too small",
  };
  assert(limit < COUNT_OF(text) && text[limit] != NULL);
  return text[limit];
}

const char *search_strategy_name(enum por_strategy strategy) {
  static const char *const names[POR_STRATEGIES] = {"alone", "chosen", "stubborn"};
  return names[strategy];
}
