/* no_symbols.c - the part of object.h that needs symbol tables, for systems without ELF.
 *
 * Nothing is replaced or reported. On macOS, the linker records which library has each name.
 */
#include "base/system/object.h"

int object_own_names_flag(void) {
  return 0;
}

bool object_bind(void *handle) {
  (void)handle;
  return true;
}

const void *object_substitute(const char *name) {
  (void)name;
  return NULL;
}

void object_substitute_in(void *memory, size_t bytes) {
  (void)memory, (void)bytes;
}

size_t object_variable_at(struct object_file model, const void *address, uintptr_t *begin,
                          char *name, size_t size) {
  (void)model, (void)address, (void)begin, (void)name, (void)size;
  return 0;
}

void object_thread_blocks(const void *symbol, object_module *report, void *context) {
  (void)symbol, (void)report, (void)context;
}

const uint8_t *object_thread_block(size_t module) {
  (void)module;
  return NULL;
}

int64_t object_heap_blocks(void) {
  return 0;
}

bool object_imports(void *handle, object_name *report, void *context,
                    struct object_traits *traits) {
  (void)handle, (void)report, (void)context, (void)traits;
  return false;
}
