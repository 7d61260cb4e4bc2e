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

struct abstract_path;

struct abstract_path *abstract_path_open(struct abstraction *, struct stepper_path *outer,
                                         struct arena *);
/* As in struct ts_stepper. A path with too many guesses, or a test with any, makes the
 * abstraction stale and is blocked. */
enum stepper_end abstract_path_follow(struct abstract_path *, uint32_t process, bool timeout);
enum stepper_end abstract_path_test(struct abstract_path *, const struct ts_condition *leaf);
/* True if the current path has, so far. */
bool abstract_path_has_guessed(const struct abstract_path *);

#endif
