/* imports.h - whether embedded C has external state, judged by the names that it imports. */
#ifndef CAIRN_NATIVE_IMPORTS_H
#define CAIRN_NATIVE_IMPORTS_H

#include "native/compile/users.h"

#include "ts/memory.h"

struct imports {
  struct ts_external *external; /* in the model's arena; NULL: the code has no such state */
  bool has_libraries;           /* that were loaded with it */
};

/* Call once for each load of the code. */
struct imports imports_examine(const struct ir_model *, const struct users_code *);

#endif
