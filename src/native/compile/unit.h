/* unit.h - a translation unit to be compiled, and its origin. */
#ifndef CAIRN_NATIVE_COMPILE_UNIT_H
#define CAIRN_NATIVE_COMPILE_UNIT_H

#include <stdint.h>

#define UNIT_MAX_ARGUMENTS 256u

/* The compiled unit exports one structure, whose first word is a version. */
struct unit {
  const char *text;
  const char *symbol; /* name of the structure */
  uint32_t abi;       /* the version that it must have */
  uint32_t flags;     /* bits of the first word that are not part of the version */
  /* User code gets the system's headers and C library, may have writable variables, and its
   * diagnostics are shown to the user. Generated code needs no library and keeps no state, and
   * an error in it is an internal error. */
  bool is_user_code;
  const char *folder[2];       /* user code: include directories, up to the first NULL */
  const char *const *argument; /* user code: more arguments for cc, such as libraries */
  uint32_t n_arguments;        /* at most UNIT_MAX_ARGUMENTS */
};

static inline bool unit_accepts_version(const struct unit *unit, const void *symbol) {
  return (*(const uint32_t *)symbol & ~unit->flags) == unit->abi;
}

#endif
