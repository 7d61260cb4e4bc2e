/* origin.h - finds the text from which a range of expanded tokens came.
 *
 * The first token of an expansion also begins what it replaces, which is a macro call or a
 * parameter, and the last token ends that. After `#define INC(v) v++`, the statement INC(x)
 * thus begins at `x`, `v` and `INC`, and ends at `++` and `)`. Two of these pairs enclose a
 * whole text: `v++` and `INC(x)`.
 */
#ifndef CAIRN_LANG_PROMELA_TEXT_ORIGIN_H
#define CAIRN_LANG_PROMELA_TEXT_ORIGIN_H

#include "lang/promela/text/token.h"

enum origin_side {
  ORIGIN_BEGIN,
  ORIGIN_END,
  ORIGIN_BEFORE_END /* only separators follow, which the parser may never see */
};

/* Notes that a token has that side of `replaced`. Does nothing if the arena is NULL. */
void origin_inherit(struct arena *, struct promela_token *,
                    const struct promela_token *replaced, enum origin_side);
/* Likewise, if `replaced` is the first or last token of a macro call. */
void origin_inherit_call(struct arena *, struct promela_token *,
                         const struct promela_token *replaced, enum origin_side);

/* Where the token itself is written. */
static inline struct span origin_spelling(const struct promela_token *token) {
  return token->position.spelled.source != NULL ? token->position.spelled
                                                : token->position.span;
}

/* A text that expands to the tokens from `first` to `last`: the one in which `anchor` is
 * written, or else the outermost. `anchor` may be NULL. It has no source if there is none. */
struct span origin_find(struct arena *, const struct promela_token *first,
                        const struct promela_token *last, const struct promela_token *anchor);
/* Likewise, the outermost text that is one call of a macro. It may also expand to separators
 * after `last`. */
struct span origin_find_call(struct arena *, const struct promela_token *first,
                             const struct promela_token *last);

/* Reads the tokens of such a text as they are written, from an offset on. */
struct promela_lexer origin_lexer(struct arena *, const struct source *, uint32_t at);

#endif
