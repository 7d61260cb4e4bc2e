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

/* Makes it a view, and returns that. A path with too many guesses, or a test with any, makes
 * the abstraction stale and is blocked. */
struct state_view *abstract_path_view(struct abstraction *);

#endif
