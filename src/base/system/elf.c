/* elf.c - shared objects on Linux and most other systems. See object.h. */
#include "base/system/object.h"

#include "base/machine.h"

#include <dlfcn.h>
#include <link.h>
#include <stdio.h>
#include <string.h>

bool object_has_magic(const char *bytes) {
  return memcmp(bytes, ELFMAG, SELFMAG) == 0;
}

const char *object_link_flag(bool is_user_code) {
  return is_user_code ? "-Wl,-Bsymbolic" : "-nostdlib";
}

void *object_open_library(const char *name, const char *version, int mode) {
  char file[100];
  snprintf(file, sizeof file, "%s.so%s", name, version);
  return dlopen(file, mode);
}

/* Linker symbols for the start and end of the program (or of the library that contains this
 * file), including its constants and variables. */
extern char __ehdr_start[] __attribute__((visibility("hidden")));
extern char _end[] __attribute__((visibility("hidden")));

uint64_t machine_program_bytes(void) {
  return (uintptr_t)_end - (uintptr_t)__ehdr_start;
}

typedef ElfW(Ehdr) elf_header;
typedef ElfW(Phdr) elf_segment;
typedef ElfW(Dyn) elf_dynamic;

/* The dynamic loader refuses a position-independent executable by one flag. */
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
bool object_make_library(char *image, size_t size, bool *is_dynamic) {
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

uintptr_t object_base(void *handle) {
  struct link_map *map = NULL;
  return dlinfo(handle, RTLD_DI_LINKMAP, (void *)&map) == 0 ? map->l_addr : 0;
}
