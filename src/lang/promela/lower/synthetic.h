/* synthetic.h - the simple statements that for, select and declarations expand to. */
#ifndef CAIRN_LANG_PROMELA_LOWER_SYNTHETIC_H
#define CAIRN_LANG_PROMELA_LOWER_SYNTHETIC_H

#include "base/arena.h"
#include "lang/promela/parse/ast.h"

/* A skip at the position of `like`, which may be NULL. */
struct promela_stmt *synthetic_skip(struct arena *, const struct promela_stmt *like);
/* A break out of `loop`. */
struct promela_stmt *synthetic_break(struct arena *, const struct promela_stmt *loop);
/* The assignment of one value to the target of a select. */
struct promela_stmt *synthetic_choice(struct arena *, const struct promela_stmt *select,
                                      int32_t value);
/* A DECLARE of one variable of `like`. */
struct promela_stmt *synthetic_declaration(struct arena *, const struct promela_stmt *like,
                                           struct promela_variable *);

/* The statements that a FOR, FOR_IN or SELECT loop expands to, each with its own display text.
 * A loop over a channel receives each message and sends it back, and adds a counter to the
 * proctype's variables; `receive` and `resend` are NULL otherwise. `otherwise`, the else that
 * leaves the loop, is NULL for a SELECT. */
struct synthetic_for {
  struct promela_stmt *start, *condition, *receive, *resend, *increment, *otherwise;
};
struct synthetic_for synthetic_for(struct arena *, struct promela_proctype *,
                                   const struct promela_stmt *);

#endif
