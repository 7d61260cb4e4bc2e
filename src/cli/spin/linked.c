/* linked.c - `cairn spin`: lets embedded C use the files that were compiled together with
 * pan.c.
 *
 * Their functions and variables are in the executable pan, which has replaced itself by Cairn.
 * It passes "-linked DESCRIPTOR,NAME=OFFSET,...": its own file, and where in it the names of
 * the embedded C are (pan_c.c). Cairn loads that file as a library, and the embedded C is
 * linked against the resulting addresses. Each call loads another copy, with fresh variables.
 */
#include "cli/spin/spin.h"

#include "cli/common/supervisor.h"
#include "options/errors.h"

#include "base/system/object.h"
#include "native/compile/load.h"

#include <dlfcn.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* The address at which the file is loaded, or 0. It stays loaded, and the copy stays open,
 * since the loader knows a library by its path. */
static uintptr_t load(struct arena *arena, int file, bool *is_dynamic) {
  struct stat info;
  int copy;
  if (fstat(file, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size >= INT_MAX)
    return 0;
  const size_t size = (size_t)info.st_size;
  char *image = arena_alloc(arena, size + 1);
  if (pread(file, image, size, 0) != info.st_size ||
      !object_make_library(image, size, is_dynamic))
    return 0;
  const struct text object = {
      .at = image, .length = size, .budget = arena_budget(arena), .purpose = BUDGET_CODE};
  supervisor_begin();
  void *library = load_library(&object, LOAD_PROGRAM, &copy);
  return library != NULL ? object_base(library) : 0;
}

/* True if -link names a file, which then may define the same names. */
static bool links_files(const struct spin *s) {
  static const char option[] = "--link=";
  for (uint32_t i = 0; i < s->model_options.n; i++)
    if (strncmp(s->model_options.at[i], option, sizeof option - 1) == 0 &&
        s->model_options.at[i][sizeof option - 1] != '-')
      return true;
  return false;
}

/* A name that pan defines cannot be used. If no library has it either, the compiler reports any
 * use. Otherwise the library's definition would be taken in silence. A static pan contains the
 * C library itself, so its names tell nothing. False after a message. */
static bool do_without(const char *name, bool is_dynamic) {
  if (dlsym(RTLD_DEFAULT, name) == NULL)
    return true;
  if (is_dynamic) {
    fail_with(SPIN_FAILED,
              "pan defines '%.60s', but cannot be loaded for embedded C: compile it with "
              "-fPIE -pie and without thread-local variables, or name the file with -link",
              name);
    return false;
  }
  printf("warning: embedded C does not get '%s' from pan: if a file of yours defines it, name "
         "that with -link\n",
         name);
  return true;
}

/* An absolute address needs a dynamic relocation, so each name is exported. The loader would
 * then prefer a library's definition, so the references are redirected to a name with a prefix.
 */
bool spin_take_linked(struct spin *s) {
  char *at = NULL;
  if (!spin_has(s, SPIN_LINKED))
    return true;
  const unsigned long file = strtoul(s->set[SPIN_LINKED], &at, 10);
  s->linked.n = 0;
  const bool has_files = links_files(s);
  bool is_dynamic = false;
  const uintptr_t base =
      file > INT_MAX || has_files ? 0 : load(s->arena, (int)file, &is_dynamic);
  const char *option = NULL;
  for (const char *equals; *at == ',' && (equals = strchr(at, '=')) != NULL;) {
    const char *name = arena_text(s->arena, at + 1, (size_t)(equals - at - 1));
    const unsigned long long address = base + strtoull(equals + 1, &at, 10);
    if (base == 0 && !do_without(name, is_dynamic))
      return false;
    option = arena_printf(
        s->arena, "%s,--wrap=%s,--defsym=__wrap_%s=%#llx,--export-dynamic-symbol=__wrap_%s",
        option == NULL ? "--link=-Wl" : option, name, name, address, name);
  }
  if (base != 0 && option != NULL)
    spin_add(s, &s->linked, "%s", option);
  else
    s->set[SPIN_LINKED] = NULL;
  return true;
}
