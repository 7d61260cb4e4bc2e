/* linked.c - `cairn spin`: lets embedded C use the files that were compiled together with
 * pan.c.
 *
 * Their functions and variables are in the executable pan, which has replaced itself by Cairn.
 * It passes "-linked DESCRIPTOR,NAME=OFFSET,...": its own file, and where in it the names of
 * the embedded C are (pan_c.c). Cairn loads that file as a library, and the embedded C is
 * linked against the resulting addresses.
 *
 * The dynamic loader refuses a position-independent executable by one flag, so a copy without
 * that flag is loaded.
 */
#include "cli/spin/spin.h"

#include "options/errors.h"

#include <dlfcn.h>
#include <limits.h>
#include <link.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

typedef ElfW(Ehdr) elf_header;
typedef ElfW(Phdr) elf_segment;
typedef ElfW(Dyn) elf_dynamic;

static void clear_flag_in(char *entries, size_t bytes) {
  elf_dynamic entry;
  for (size_t at = 0; at + sizeof entry <= bytes; at += sizeof entry) {
    memcpy(&entry, entries + at, sizeof entry);
    if (entry.d_tag == DT_FLAGS_1)
      entry.d_un.d_val &= ~(size_t)DF_1_PIE;
    memcpy(entries + at, &entry, sizeof entry);
  }
}

/* False if the image cannot be a library: its addresses are fixed, it is linked statically, or
 * its code expects its thread-local variables at the place that is the main program's. */
static bool make_library(char *image, size_t size, bool *is_dynamic) {
  elf_header header;
  elf_segment segment;
  bool has_tls = false;
  if (size < sizeof header)
    return false;
  memcpy(&header, image, sizeof header);
  if (memcmp(header.e_ident, ELFMAG, SELFMAG) != 0 || header.e_phoff > size ||
      header.e_phnum > (size - header.e_phoff) / sizeof segment)
    return false;
  for (size_t i = 0; i < header.e_phnum; i++) {
    memcpy(&segment, image + header.e_phoff + i * sizeof segment, sizeof segment);
    *is_dynamic |= segment.p_type == PT_INTERP;
    has_tls |= segment.p_type == PT_TLS;
    if (segment.p_type == PT_DYNAMIC && segment.p_offset <= size &&
        segment.p_filesz <= size - segment.p_offset)
      clear_flag_in(image + segment.p_offset, segment.p_filesz);
  }
  return *is_dynamic && !has_tls && header.e_type == ET_DYN;
}

/* The address at which the file is loaded, or 0. It stays loaded, and the copy stays open,
 * since the loader knows a library by its path. */
static uintptr_t load(struct arena *arena, int file, bool *is_dynamic) {
  struct stat info;
  struct link_map *map = NULL;
  if (fstat(file, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size >= INT_MAX)
    return 0;
  const size_t size = (size_t)info.st_size;
  char *image = arena_alloc(arena, size + 1);
  if (pread(file, image, size, 0) != info.st_size || !make_library(image, size, is_dynamic))
    return 0;
  const int copy = memfd_create("pan", MFD_CLOEXEC);
  void *library = copy < 0 || write(copy, image, size) != info.st_size
                      ? NULL
                      : dlopen(arena_printf(arena, "/proc/self/fd/%d", copy), RTLD_NOW);
  return library != NULL && dlinfo(library, RTLD_DI_LINKMAP, (void *)&map) == 0 ? map->l_addr
                                                                                : 0;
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
  if (is_dynamic)
    return !fail_with(
        SPIN_FAILED,
        "pan defines '%.60s', but cannot be loaded for embedded C: compile it with "
        "-fPIE -pie and without thread-local variables, or name the file with -link",
        name);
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
    if (base != 0 && dlsym(RTLD_DEFAULT, name) != NULL) /* see native/compile/users.inc */
      spin_add(s, &s->model_options, "--link=-Dcairn_linked_%s", name);
    option = arena_printf(
        s->arena, "%s,--wrap=%s,--defsym=__wrap_%s=%#llx,--export-dynamic-symbol=__wrap_%s",
        option == NULL ? "--link=-Wl" : option, name, name, address, name);
  }
  if (base != 0 && option != NULL)
    spin_add(s, &s->model_options, "%s", option);
  else
    s->set[SPIN_LINKED] = NULL;
  return true;
}
