/* abstract_path.h - follows paths (ts/stepper.h) from abstract states (abstraction.h).
 *
 * It stands between the stepper and an outer path, which sees only abstract states. Where the
 * state does not answer a question of the stepper, the path *guesses*: it lets the outer one
 * choose among the possible answers. So each path from a real state is one from its image, for
 * some guesses, and leads to the image of its successor.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ABSTRACT_PATH_H
#define CAIRN_SEARCH_SYMBOLIC_ABSTRACT_PATH_H

#include "search/symbolic/abstraction.h"

/* Decorates follow() and test() of the abstraction's stepper, for one thread; it has no other
 * members. A path with too many
 * guesses, or a test with any, makes the abstraction stale and is blocked. */
const struct ts_stepper *abstract_path_stepper(struct abstraction *, struct arena *);
/* True if the current path of such a stepper has, so far. */
bool abstract_path_has_guessed(const struct ts_stepper *);

#endif
