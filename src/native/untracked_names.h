/* untracked_names.h - names the variables of users' C code that have changed, for the report.
 */
#ifndef CAIRN_NATIVE_UNTRACKED_NAMES_H
#define CAIRN_NATIVE_UNTRACKED_NAMES_H

#include "native/untracked_chunks.h"

enum { C_NAMES_MOST = 8, C_NAME_BYTES = 80 };

struct c_change {
  const struct c_chunks *chunks;
  const struct users_code *code;
  const void *own_errno; /* as in struct imports */
  bool has_new_blocks, is_thread_local;
};

/* A list in words, such as "'count', the heap". Empty if no name is known. */
struct c_names {
  char text[(C_NAMES_MOST + 3) * (C_NAME_BYTES + 4)];
};

struct c_names untracked_names_of(struct c_change);

#endif
