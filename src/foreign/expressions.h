/* expressions.h - compiles the command line's expressions over the states of a model written in
 * C.
 *
 * They are C expressions over the model's variables and labels, as in `--invariant 'head - tail
 * <= 4'` or the atoms of `--ltl '[] (full -> <> !full)'`.
 */
#ifndef CAIRN_FOREIGN_EXPRESSIONS_H
#define CAIRN_FOREIGN_EXPRESSIONS_H

#include <cairn/model.h>

#include "foreign/program.h"
#include "ts/ts.h"

#define FOREIGN_EXPRS_ABI 1u

/* One function per expression. The generated code declares the same layout. */
struct foreign_exprs {
  uint32_t abi, n;
  int64_t (*const *value)(const struct cairn_model *, const unsigned char *state);
};

/* Compiles n expressions; the code lives as long as the arena. On failure, returns NULL with a
 * message in *why and the index of the faulty expression, or TS_NONE, in *number. */
const struct foreign_exprs *foreign_exprs_open(struct arena *, const struct cairn_model *,
                                               const char *const *expression, uint32_t n,
                                               enum native_compiler, const char **why,
                                               uint32_t *number);

#endif
