/* object.h - what depends on the format of shared objects: elf.c or macho.c. */
#ifndef CAIRN_BASE_SYSTEM_OBJECT_H
#define CAIRN_BASE_SYSTEM_OBJECT_H

#include <stddef.h>
#include <stdint.h>

/* For the text of pan.c: where a program in ELF opens its own file. */
#define OBJECT_ELF_SELF "/proc/self/exe"

/* Whether a file that begins with these four bytes is in this format. */
bool object_has_magic(const char *bytes);

/* The compiler's flag for linking a model. Generated code needs no library. In user code, a
 * variable takes precedence over a library function of the same name. */
const char *object_link_flag(bool is_user_code);

/* dlopen() for an installed library, such as "libz3". `version` is "" or a suffix like ".4". */
void *object_open_library(const char *name, const char *version, int mode);

/* User code is bound as in a program of its own: its definitions and those of its libraries
 * precede all others. If they lack NAME but have cairn_default_NAME, that is used. Calls that
 * would end the process go to guard_end_process(). The flag for dlopen() gives constructors
 * their own definitions, where the system can. object_bind() must follow, and does the rest. It
 * returns false if the system refuses that. */
int object_own_names_flag(void);
[[nodiscard]] bool object_bind(void *handle);
/* The function that replaces the C library's of this name, or NULL. */
const void *object_substitute(const char *name);
/* Makes the same replacements in code that libtcc has linked, by the functions' addresses. */
void object_substitute_in(void *memory, size_t bytes);

/* A loaded object whose file may have no name any more. */
struct object_file {
  const void *symbol; /* any address in the object */
  int fd;             /* its file, open for reading, or -1 */
};

/* Writes the name of the variable at this address, which may be static, and returns its size
 * and in *begin its address. The variable may be in `model` or in any other loaded object.
 * Returns 0 if the object's file does not tell. */
size_t object_variable_at(struct object_file model, const void *address, uintptr_t *begin,
                          char *name, size_t size);

/* Reports the variables of the loaded object that contains `symbol`, and those of its own
 * libraries (see below), as regions to add and to remove again. */
typedef void object_region(void *context, const void *at, size_t bytes, int add);
void object_variables(const void *symbol, object_region *, void *context);

/* Reports those of the same objects that have thread-local variables, and the size of these.
 * object_thread_block() is where the calling thread has them. */
typedef void object_module(void *context, size_t module, size_t bytes);
void object_thread_blocks(const void *symbol, object_module *, void *context);
const uint8_t *object_thread_block(size_t module);

/* The heap blocks that user code has allocated on this thread, less those that it has freed. */
int64_t object_heap_blocks(void);

struct object_traits {
  bool has_libraries;                       /* libraries that it needs were loaded with it */
  bool has_constructors, has_thread_locals; /* in the object or in those libraries */
};

/* Reports the names that an object from dlopen() and its own libraries take from elsewhere.
 * False if this system does not tell. */
typedef void object_name(void *context, const char *name);
bool object_imports(void *handle, object_name *, void *context, struct object_traits *);

/* Changes the image of an executable so that dlopen() accepts it; false if that is impossible.
 * Sets *is_dynamic, which the caller must have cleared, if it uses shared libraries.
 * object_base() is then its address, or 0. */
bool object_make_library(char *image, size_t size, bool *is_dynamic);
uintptr_t object_base(void *handle);

#endif
