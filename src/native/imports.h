/* imports.h - whether embedded C has external state, judged by the names that it imports. */
#ifndef CAIRN_NATIVE_IMPORTS_H
#define CAIRN_NATIVE_IMPORTS_H

#include "native/compile/users.h"

#include "ts/memory.h"

/* The strings of the environment, which the code can write to, as strtok_r(getenv(..)) does.
 * They get their values back when the model's arena is closed. */
struct environment {
  struct environment_string {
    char *text;
    const char *saved;
    size_t bytes;
  } *at;
  uint32_t n, capacity;
};

struct imports {
  struct ts_external *external; /* in the model's arena; NULL: the code has no such state */
  bool has_libraries;           /* shared libraries were loaded with the code */
  int *own_errno; /* the code's errno between its calls; NULL if it does not use errno */
  struct environment *environment; /* NULL if it does not call getenv */
  bool has_foreign_heap; /* its blocks may lie anywhere, so any state may point to one */
};

/* Call once for each load of the code. */
struct imports imports_examine(const struct ir_model *, const struct users_code *);

#endif
