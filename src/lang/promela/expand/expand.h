/* expand.h - writes a model as plain Promela that Spin accepts, for `cairn expand`.
 *
 * The parser has already unrolled binders and `let`s, so this is mostly a printer of the syntax
 * tree. It rewrites what remains: arrays of several dimensions (declarations.c), a `where` on a
 * channel operation and unordered channels (channels.c), `initially` (processes.c),
 * formulas that Spin cannot read (formulas.c), marks of fairness (fairness.c) and properties of
 * steps (steps.c). The result has the same states as the model, and one more before
 * `initially`. Only the ghost for marked options adds others.
 */
#ifndef CAIRN_LANG_PROMELA_EXPAND_EXPAND_H
#define CAIRN_LANG_PROMELA_EXPAND_EXPAND_H

#include "base/diag.h"
#include "lang/promela/parse/ast.h"

/* The text, in the model's arena. The model must have been lowered, and still have its tree.
 * Returns NULL after reporting what plain Promela cannot say. */
const char *expand_model(const struct promela_model *, struct diag *);

#endif
