/* program.h - compiles a user's C text, or loads a shared object, into this process. */
#ifndef CAIRN_FOREIGN_PROGRAM_H
#define CAIRN_FOREIGN_PROGRAM_H

#include "base/arena.h"
#include "native/native.h"

struct users_code;

struct program_request {
  const struct users_code **code; /* gets the loaded code, unless it is NULL */
  const char *path;               /* the text's file, for messages and #include */
  const char *text;               /* C, or the bytes of a shared object */
  size_t length;
  bool is_object;
  const char *symbol;        /* names the exported structure, whose first word is its version */
  uint32_t abi;              /* the version that it must have */
  uint32_t flags;            /* bits of that word that are not part of the version */
  const char *const *define; /* "NAME" or "NAME=VALUE" */
  uint32_t n_defines;
  enum native_compiler compiler; /* NATIVE_AUTO: cc, or libtcc if there is no cc */
};

/* Returns the exported structure; it and the code live as long as the arena. On failure,
 * returns NULL with a message in *why, in the arena. For a compile error, that is the
 * compiler's message, and *line is its line number; otherwise *line is 0. */
const void *program_open(struct arena *, const struct program_request *, const char **why,
                         uint32_t *line);

#endif
