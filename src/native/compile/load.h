/* load.h - loads a shared object from bytes in memory. */
#ifndef CAIRN_NATIVE_COMPILE_LOAD_H
#define CAIRN_NATIVE_COMPILE_LOAD_H

#include "native/compile/reason.h"
#include "native/compile/unit.h"

#include "base/text.h"

struct load_code {
  void *handle;
  int fd; /* kept open while loaded, see load.c */
  size_t bytes;
  const void *symbol; /* address of the unit's exported structure */
};

/* Nothing is loaded. */
#define LOAD_NONE ((struct load_code){.fd = -1})

/* The last two are bound by object_bind(). A program copies variables of the C library while it
 * is loaded, and must get those that are in use, so it has no object_own_names_flag(). */
enum load_kind { LOAD_GENERATED, LOAD_USER_CODE, LOAD_PROGRAM };

/* As dlopen(). *fd is -1, or the object's file, which must stay open while it is loaded. */
void *load_library(const struct text *object, enum load_kind, int *fd);

/* Loads the object, looks up the unit's symbol and checks its version. On failure, returns
 * false and appends a sentence to *why. */
bool load_object(const struct text *object, const struct unit *, struct budget *,
                 struct load_code *, struct reason *why);
void load_free(struct load_code *, struct budget *);

#endif
