/* forget.c - the list of forgetting methods, and the functions that each trait requires. */
#include "search/forget/forget.h"

#include "base/interface.h"

#define FORGET(kind) extern const struct forget_kind forget_##kind;
#include "search/forget/kinds.def"
#undef FORGET

const struct forget_kind *const forget_kinds[] = {
#define FORGET(kind) &forget_##kind,
#include "search/forget/kinds.def"
#undef FORGET
    NULL};

static const struct interface_function functions[] = {
    INTERFACE(forget_kind, bits, 0),
    INTERFACE(forget_kind, open, 0),
    INTERFACE(forget_kind, close, 0),
    INTERFACE(forget_kind, serialize, 0),
    INTERFACE(forget_kind, added, FORGET_CLASSES),
    INTERFACE(forget_kind, resume, FORGET_CLASSES),
    INTERFACE(forget_kind, report, FORGET_CLASSES | FORGET_COUNTS | FORGET_BACKWARD),
    INTERFACE(forget_kind, drop, FORGET_EVICTS),
    INTERFACE(forget_kind, answered, FORGET_ONCE),
    INTERFACE(forget_kind, met, FORGET_ONCE),
    INTERFACE(forget_kind, begun, FORGET_BACKWARD),
    INTERFACE(forget_kind, tree_built, FORGET_BACKWARD),
    INTERFACE(forget_kind, closed, FORGET_ONCE),
    INTERFACE(forget_kind, prefetch, FORGET_COUNTS),
    INTERFACE(forget_kind, adopt, FORGET_ADOPTS),
};

const char *forget_broken(const struct forget_kind *kind) {
  return interface_mismatch(kind, kind->traits, functions, COUNT_OF(functions));
}

const struct forget_kind *forget_by_name(const char *name) {
  for (uint32_t i = 0; forget_kinds[i] != NULL; i++)
    if (interface_has_name(forget_kinds[i]->name, name, ":,"))
      return forget_kinds[i];
  return NULL;
}
