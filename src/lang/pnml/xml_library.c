/* xml_library.c - loads libxml2 with dlopen(). See xml_library.h. */
#include "lang/pnml/xml_library.h"

#include "base/machine.h"
#include "base/system/object.h"

#include <dlfcn.h>

/* libxml2 2.14 changed its soname, but neither the functions that xml.c calls nor the positions
 * of the members that it uses. The library that matches the headers is preferred, unless MPI or
 * a client of libcairn has loaded the other: the two would call each other's functions. */
static void *open_library(struct arena *arena, const char **why) {
  const bool is_new = LIBXML_VERSION >= 21400;
  const char *matching = is_new ? ".16" : ".2", *other = is_new ? ".2" : ".16";
  void *handle = object_open_library("libxml2", other, RTLD_NOW | RTLD_LOCAL | RTLD_NOLOAD);
  if (handle == NULL)
    handle = object_open_library("libxml2", matching, RTLD_NOW | RTLD_LOCAL);
  if (handle != NULL)
    return handle;
  const char *error = dlerror();
  *why = arena_printf(arena, "%s", error != NULL ? error : "not found");
  return object_open_library("libxml2", other, RTLD_NOW | RTLD_LOCAL);
}

/* `library` is a struct of function pointers in the order of XML_LIBRARY_FUNCTIONS. The handle
 * is never closed: the C++ library that libxml2 may load cannot be unloaded anyway. */
const char *xml_library_load(struct xml_library *library, struct arena *arena) {
  const uint64_t before = machine_own_memory();
  const char *why = NULL;
  void *handle = open_library(arena, &why);
  if (handle == NULL)
    return why;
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
