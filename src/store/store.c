/* store.c - the list of stores, and the functions that each trait requires. See store.h. */
#include "store/store.h"

#include "base/interface.h"

#define STORE(kind) extern const struct store_kind store_##kind;
#include "store/kinds.def"
#undef STORE

const struct store_kind *const store_kinds[] = {
#define STORE(kind) &store_##kind,
#include "store/kinds.def"
#undef STORE
    NULL};

/* Each function of a store, with the trait that requires it; 0: every store has it. */
static const struct interface_function functions[] = {
    INTERFACE(store_kind, open, 0),
    INTERFACE(store_kind, close, 0),
    INTERFACE(store_kind, begin, 0),
    INTERFACE(store_kind, end, 0),
    INTERFACE(store_kind, put, 0),
    INTERFACE(store_kind, find, 0),
    INTERFACE(store_kind, prefetch, 0),
    INTERFACE(store_kind, usage, 0),
    INTERFACE(store_kind, check, 0),
    INTERFACE(store_kind, guess, STORE_GUESSES),
    INTERFACE(store_kind, confirm, STORE_GUESSES),
    INTERFACE(store_kind, get, STORE_GETS),
    INTERFACE(store_kind, remove, STORE_REMOVES),
    INTERFACE(store_kind, shed, STORE_REBUILDS),
    INTERFACE(store_kind, bits, STORE_KEEPS_BITS),
    INTERFACE(store_kind, set_bits, STORE_KEEPS_BITS),
    INTERFACE(store_kind, each, STORE_DRAINS),
    INTERFACE(store_kind, release, STORE_DRAINS),
    INTERFACE(store_kind, list, STORE_LISTS),
    INTERFACE(store_kind, save, STORE_SAVES),
    INTERFACE(store_kind, load, STORE_SAVES),
    INTERFACE(store_kind, deferral, STORE_DEFERS),
};

const char *store_broken(const struct store_kind *kind) {
  return interface_mismatch(kind, kind->has, functions, COUNT_OF(functions));
}

const struct store_kind *store_by_name(const char *name) {
  for (uint32_t i = 0; store_kinds[i] != NULL; i++)
    if (interface_has_name(store_kinds[i]->name, name, ":,"))
      return store_kinds[i];
  return NULL;
}

uint32_t store_position(const struct store_kind *kind) {
  const struct store_kind *listed = store_by_name(kind->name);
  for (uint32_t i = 0; store_kinds[i] != NULL; i++)
    if (store_kinds[i] == listed)
      return i;
  return 0;
}
