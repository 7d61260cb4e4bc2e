/* promela.h - the Promela front end: from text to a checked syntax tree.
 *
 * The preprocessor (text/preprocess.h) first runs over the whole text. Implied semicolons are
 * inserted and inlines expanded on demand (text/stream.c), while the parser (parse/parser.h)
 * reads.
 */
#ifndef CAIRN_LANG_PROMELA_PROMELA_H
#define CAIRN_LANG_PROMELA_PROMELA_H

#include "base/diag.h"
#include "lang/promela/parse/ast.h"

struct language_options;
struct symbols;

/* Reads a model with the given options (lang.h). #include paths are relative to the including
 * file. Returns NULL after reporting errors; warnings may be reported in either case. */
struct promela_model *promela_read(struct arena *, struct diag *, const struct source *,
                                   const struct language_options *);

/* True if a text of the command line has a quantifier or calls a `let`. */
bool promela_has_forms(struct promela_model *, const struct source *);

/* Parses a command-line condition, such as an invariant, over the model's globals and remote
 * references. Returns NULL after reporting an error. */
struct promela_expr *promela_read_condition(struct promela_model *, struct diag *,
                                            const struct source *);

/* Likewise for a formula. */
struct promela_expr *promela_read_formula(struct promela_model *, struct diag *,
                                          const struct source *);

/* A text of the command line with the model's macros expanded. NULL if that fails, or the model
 * has none. */
const struct source *promela_expand(struct promela_model *, const struct source *);

/* See struct language. */
void promela_index(struct arena *, const struct source *, const struct language_options *,
                   struct symbols *);
/* Like promela_read_condition(), but allows `old` and `unchanged`. */
struct promela_expr *promela_read_step(struct promela_model *, struct diag *,
                                       const struct source *);

#endif
