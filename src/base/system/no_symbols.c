/* no_symbols.c - the part of object.h that needs symbol tables, for systems without ELF.
 *
 * Nothing is replaced or reported. On macOS, the linker records which library has each name.
 */
#include "base/system/object.h"

int object_own_names_flag(void) {
  return 0;
}

bool object_bind(void *) {
  return true;
}

const void *object_substitute(const char *) {
  return NULL;
}

void object_substitute_in(void *, size_t) {
}

size_t object_variable_at(struct object_file, const void *, uintptr_t *, char *, size_t) {
  return 0;
}

void object_thread_blocks(const void *, object_module *, void *) {
}

const uint8_t *object_thread_block(size_t) {
  return NULL;
}

int64_t object_heap_blocks(void) {
  return 0;
}

bool object_imports(void *, object_name *, void *, struct object_traits *) {
  return false;
}
