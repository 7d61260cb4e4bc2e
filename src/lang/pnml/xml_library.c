/* xml_library.c - loads libxml2 with dlopen(). See xml_library.h. */
#include "lang/pnml/xml_library.h"

#include "base/machine.h"
#include "base/system/object.h"

#include <dlfcn.h>

/* `library` is a struct of function pointers in the order of XML_LIBRARY_FUNCTIONS. The handle
 * is never closed: the C++ library that libxml2 may load cannot be unloaded anyway. */
const char *xml_library_load(struct xml_library *library, struct arena *arena) {
  const uint64_t before = machine_own_memory();
  void *handle = object_open_library("libxml2", LIBXML_VERSION >= 21400 ? ".16" : ".2",
                                     RTLD_NOW | RTLD_LOCAL);
  if (handle == NULL)
    return dlerror();
  const uint64_t after = machine_own_memory();
  if (after > before && !budget_claim(arena_budget(arena), BUDGET_OTHER, after - before))
    arena_fail(arena);
  static const char *const name[] = {
#define XML_LIBRARY_NAME_OF(name) #name,
      XML_LIBRARY_FUNCTIONS(XML_LIBRARY_NAME_OF)};
  void **function = (void **)library;
  for (size_t i = 0; i < COUNT_OF(name); i++) {
    function[i] = dlsym(handle, name[i]);
    if (function[i] == NULL)
      return dlerror();
  }
  return NULL;
}
