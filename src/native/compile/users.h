/* users.h - compiles and loads C code that a user wrote. */
#ifndef CAIRN_NATIVE_COMPILE_USERS_H
#define CAIRN_NATIVE_COMPILE_USERS_H

#include "native/compile/instant.h"
#include "native/compile/load.h"
#include "native/native.h"

struct users_code {
  struct instant_code tcc;
  struct load_code cc;
};

/* The text that precedes all user code (users.inc). */
extern const char users_prologue[];

/* Compiles user code, once and for all. NATIVE_AUTO uses the system compiler if there is one
 * and it can run, and otherwise libtcc. On failure, returns false and appends a sentence to
 * *why. */
bool users_build(struct users_code *, const struct unit *, enum native_compiler,
                 struct budget *, struct reason *why);
void users_free(struct users_code *, struct budget *);
const void *users_symbol(const struct users_code *);

/* Turns the reason for a failure into a message for the user, in the arena. For a compile
 * error, this is the compiler's message and *line is its line number. Otherwise *line is 0. */
const char *users_sentence(struct arena *, const struct reason *, uint32_t *line);

/* The folder of a file. Unlike dirname(), this is safe in threads on every system. */
const char *users_folder(struct arena *, const char *path);

/* Prints a #line directive. */
void users_put_line(struct text *, const char *path, uint32_t line);

#endif
