/* reduce.c - the list of reductions, and the functions that each trait requires. */
#include "search/reduce/reduce.h"

#include "base/interface.h"

#define REDUCTION(kind) extern const struct reduction_kind reduction_##kind;
#include "search/reduce/kinds.def"
#undef REDUCTION

const struct reduction_kind *const reduction_kinds[] = {
#define REDUCTION(kind) &reduction_##kind,
#include "search/reduce/kinds.def"
#undef REDUCTION
    NULL};

static const struct interface_function functions[] = {
    INTERFACE(reduction_kind, open, 0),
    INTERFACE(reduction_kind, close, 0),
    INTERFACE(reduction_kind, skip, 0),
    INTERFACE(reduction_kind, serialize, 0),
    INTERFACE(reduction_kind, fired, REDUCTION_OBSERVES),
    INTERFACE(reduction_kind, may_lose, REDUCTION_MAY_LOSE),
    INTERFACE(reduction_kind, failed, REDUCTION_ALLOCATES),
    INTERFACE(reduction_kind, enter_state, REDUCTION_CHOOSES),
    INTERFACE(reduction_kind, next_local, REDUCTION_CHOOSES),
    INTERFACE(reduction_kind, add_enabled, REDUCTION_CHOOSES),
    INTERFACE(reduction_kind, choose, REDUCTION_CHOOSES),
    INTERFACE(reduction_kind, cached_choice, REDUCTION_CHOOSES),
    INTERFACE(reduction_kind, cache_choice, REDUCTION_CHOOSES),
};

const char *reduction_broken(const struct reduction_kind *kind) {
  return interface_mismatch(kind, kind->traits, functions, COUNT_OF(functions));
}
