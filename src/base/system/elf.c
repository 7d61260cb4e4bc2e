/* elf.c - shared objects on Linux and most other systems. See object.h. */
#include "base/system/object.h"

#include "base/machine.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <link.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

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

static bool read_at(int fd, void *to, size_t bytes, uint64_t offset) {
  return pread(fd, to, bytes, (off_t)offset) == (ssize_t)bytes;
}

/* Looks for the variable at this offset in one table of symbols. */
static bool find_variable(int fd, const ElfW(Shdr) * table, uintptr_t offset, ElfW(Sym) * out) {
  for (size_t at = 0;
       at < table->sh_size && read_at(fd, out, sizeof *out, table->sh_offset + at);
       at += sizeof *out)
    if (ELF64_ST_TYPE(out->st_info) == STT_OBJECT && offset - out->st_value < out->st_size)
      return true;
  return false;
}

/* A new descriptor for the file of the object that `info` describes, or -1. */
static int open_file_of(const Dl_info *info, struct object_file model) {
  Dl_info own;
  if (dladdr(model.symbol, &own) != 0 && own.dli_fbase == info->dli_fbase)
    return fcntl(model.fd, F_DUPFD_CLOEXEC, 0);
  return open(info->dli_fname, O_RDONLY | O_CLOEXEC);
}

/* The loader does not map the table of static names, so it is read from the file. */
size_t object_variable_at(struct object_file model, const void *address, uintptr_t *begin,
                          char *name, size_t size) {
  Dl_info info;
  elf_header header;
  ElfW(Shdr) table, names;
  ElfW(Sym) symbol = {0};
  const int fd = dladdr(address, &info) == 0 ? -1 : open_file_of(&info, model);
  if (fd < 0)
    return 0;
  bool is_found = false;
  const size_t n = read_at(fd, &header, sizeof header, 0) ? header.e_shnum : 0;
  memset(name, 0, size);
  for (size_t i = 0; i < n && !is_found; i++)
    is_found =
        read_at(fd, &table, sizeof table, header.e_shoff + i * sizeof table) &&
        (table.sh_type == SHT_SYMTAB || table.sh_type == SHT_DYNSYM) &&
        find_variable(fd, &table, (uintptr_t)address - (uintptr_t)info.dli_fbase, &symbol) &&
        read_at(fd, &names, sizeof names, header.e_shoff + table.sh_link * sizeof names) &&
        pread(fd, name, size - 1, (off_t)(names.sh_offset + symbol.st_name)) > 0;
  close(fd);
  *begin = (uintptr_t)info.dli_fbase + symbol.st_value;
  return is_found ? symbol.st_size : 0;
}

uintptr_t object_base(void *handle) {
  struct link_map *map = NULL;
  return dlinfo(handle, RTLD_DI_LINKMAP, (void *)&map) == 0 ? map->l_addr : 0;
}
