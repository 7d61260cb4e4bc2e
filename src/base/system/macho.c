/* macho.c - shared objects on macOS. See object.h. */
#include "base/system/object.h"

#include "base/bits.h"
#include "base/machine.h"

#include <dlfcn.h>
#include <mach-o/loader.h>
#include <stdio.h>
#include <string.h>

/* A file for one 64-bit processor, or for several. */
bool object_has_magic(const char *bytes) {
  return memcmp(bytes, "\xCF\xFA\xED\xFE", 4) == 0 || memcmp(bytes, "\xCA\xFE\xBA\xBE", 4) == 0;
}

/* The linker insists on libSystem, and binds an object's own names to it unasked. */
const char *object_link_flag(bool is_user_code) {
  return is_user_code ? "-Wl,-undefined,dynamic_lookup" : "-lSystem";
}

/* The loader would search the working directory, and not Homebrew's folders. */
void *object_open_library(const char *name, const char *version, int mode) {
  static const char *const folder[] = {"/usr/lib/", "/opt/homebrew/lib/", "/usr/local/lib/"};
  void *handle = NULL;
  for (size_t i = 0; i < COUNT_OF(folder) && handle == NULL; i++) {
    char path[100];
    snprintf(path, sizeof path, "%s%s%s.dylib", folder[i], name, version);
    handle = dlopen(path, mode);
  }
  return handle;
}

/* Reports the sections of one segment, or with NULL of all. It omits the loader's tables, which
 * may change at the first call of a function. The text segment comes first, with the header. */
static void list_sections(const void *symbol, const char *name, object_region *report,
                          void *context) {
  Dl_info info;
  if (dladdr(symbol, &info) == 0)
    return;
  const struct mach_header_64 *header = info.dli_fbase;
  const char *command = (const char *)(header + 1);
  uintptr_t slide = 0;
  for (uint32_t i = 0; i < header->ncmds; i++) {
    const struct segment_command_64 *segment = (const void *)command;
    command += segment->cmdsize;
    if (segment->cmd != LC_SEGMENT_64)
      continue;
    if (strcmp(segment->segname, SEG_TEXT) == 0)
      slide = (uintptr_t)header - segment->vmaddr;
    const struct section_64 *section = (const void *)(segment + 1);
    for (uint32_t k = 0; k < segment->nsects; k++)
      if ((name == NULL || strcmp(segment->segname, name) == 0) &&
          (section[k].flags & SECTION_TYPE) <= S_CSTRING_LITERALS)
        report(context, (const void *)(slide + section[k].addr), section[k].size, 1);
  }
}

void object_variables(const void *symbol, object_region *report, void *context) {
  list_sections(symbol, SEG_DATA, report, context);
}

static void count_bytes(void *sum, const void *, size_t bytes, int) {
  *(uint64_t *)sum += bytes;
}

uint64_t machine_program_bytes(void) {
  uint64_t sum = 0;
  list_sections((const void *)count_bytes, NULL, count_bytes, &sum);
  return sum;
}

bool object_make_library(char *, size_t, bool *is_dynamic) {
  *is_dynamic = true;
  return false;
}

uintptr_t object_base(void *) {
  return 0;
}
