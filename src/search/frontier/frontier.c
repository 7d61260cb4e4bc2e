/* frontier.c - the list of orders, and the functions that each trait requires. */
#include "search/frontier/frontier.h"

#include "base/interface.h"

#define ORDER(kind) extern const struct frontier_kind frontier_##kind;
#include "search/frontier/kinds.def"
#undef ORDER

const struct frontier_kind *const frontier_kinds[] = {
#define ORDER(kind) &frontier_##kind,
#include "search/frontier/kinds.def"
#undef ORDER
    NULL};

/* The last column is the trait with which an order must have the function; 0 means always. */
static const struct interface_function functions[] = {
    INTERFACE(frontier_kind, open, 0),
    INTERFACE(frontier_kind, close, 0),
    INTERFACE(frontier_kind, ready, 0),
    INTERFACE(frontier_kind, settled, 0),
    INTERFACE(frontier_kind, next, 0),
    INTERFACE(frontier_kind, push, 0),
    INTERFACE(frontier_kind, add, 0),
    INTERFACE(frontier_kind, can_save, 0),
    INTERFACE(frontier_kind, serialize, 0),
    INTERFACE(frontier_kind, report, 0),
    INTERFACE(frontier_kind, likely, FRONTIER_AHEAD),
    INTERFACE(frontier_kind, soon, FRONTIER_AHEAD),
    INTERFACE(frontier_kind, idle, FRONTIER_NUMBERED),
    INTERFACE(frontier_kind, first_open, FRONTIER_NUMBERED),
    INTERFACE(frontier_kind, path, FRONTIER_PATH),
    INTERFACE(frontier_kind, add_gain, FRONTIER_BY_GAIN),
    INTERFACE(frontier_kind, migrate, FRONTIER_MIGRATES),
    INTERFACE(frontier_kind, migrated, FRONTIER_MIGRATES),
    INTERFACE(frontier_kind, use, FRONTIER_MIGRATES),
    INTERFACE(frontier_kind, widths, FRONTIER_LEVELS),
    INTERFACE(frontier_kind, next_level, FRONTIER_LEVELS),
    INTERFACE(frontier_kind, hand_over, FRONTIER_LEVELS),
};

const char *frontier_broken(const struct frontier_kind *kind) {
  return interface_mismatch(kind, kind->traits, functions, COUNT_OF(functions));
}

const struct frontier_kind *frontier_by_name(const char *name) {
  for (uint32_t i = 0; frontier_kinds[i] != NULL; i++)
    if (strcmp(frontier_kinds[i]->name, name) == 0)
      return frontier_kinds[i];
  for (uint32_t i = 0; frontier_kinds[i] != NULL; i++)
    if (interface_has_name(frontier_kinds[i]->name, name, ":"))
      return frontier_kinds[i];
  return NULL;
}
