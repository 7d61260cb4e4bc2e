/* bindings.h - the matches of --bind in a log, and the numbers that they may stand for.
 *
 * A *pattern* is a line of the log in which each match is replaced by its index between two
 * newlines. A *binding* gives numbers to some matches. It is itself a number, and equal
 * bindings have the same one. If memory runs out, the functions jump to the arena's guard.
 */
#ifndef CAIRN_CLI_CONFORM_BINDINGS_H
#define CAIRN_CLI_CONFORM_BINDINGS_H

#include "driver/lines/lines.h"

enum { BINDING_EMPTY = 0 };

/* It is closed with the arena. Each expression has numbers of its own. */
struct bindings *bindings_open(struct arena *, const struct patterns *);

/* Sets *text to the pattern of a line. False if a digit or a match follows a match, so that the
 * end of its number would be unknown; *text is then that match. Valid until the next call. */
bool bindings_mark(struct bindings *, const char *line, const char **text);

/* True if a line of the model, or its beginning, can be the pattern. For a whole line, this
 * respects and extends *binding, which is undefined after a failure. */
bool bindings_match(struct bindings *, uint32_t *binding, const char *pattern, const char *text,
                    bool is_whole);

/* The pattern with the numbers of a binding. An unbound match becomes `other`, or if that is
 * NULL its own text. Valid until the next call. */
const char *bindings_expand(struct bindings *, uint32_t binding, const char *pattern,
                            const char *other);

/* The distinct matches so far, in the order of their appearance. */
uint32_t bindings_count(const struct bindings *);
const char *bindings_text(const struct bindings *, uint32_t match);
/* The index of the expression that has found it. */
uint32_t bindings_expression(const struct bindings *, uint32_t match);
/* The digits of its number, or NULL if it is unbound. */
const char *bindings_number(const struct bindings *, uint32_t binding, uint32_t match);

#endif
