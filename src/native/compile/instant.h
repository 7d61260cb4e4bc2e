/* instant.h - compiles C to machine code in memory with libtcc, within milliseconds. */
#ifndef CAIRN_NATIVE_COMPILE_INSTANT_H
#define CAIRN_NATIVE_COMPILE_INSTANT_H

#include "native/compile/reason.h"
#include "native/compile/unit.h"

#include "base/budget.h"

#include <stddef.h>

struct instant_code {
  void *memory; /* covers the variables; not writable, except for user code */
  size_t bytes;
  const void *symbol; /* address of the unit's exported structure */
};

/* False if Cairn was built without libtcc, or that is retired. */
bool instant_exists(void);
/* Ends the use of libtcc in this process, after a failure that may have damaged its state. */
void instant_retire(void);
/* Compiles a unit. On failure, returns false and appends a sentence to *why. A warning counts
 * as a failure, except in user code. */
bool instant_build(const struct unit *, struct budget *, struct instant_code *,
                   struct reason *why);
void instant_free(struct instant_code *, struct budget *);

#endif
