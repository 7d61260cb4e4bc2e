/* hidden_path.h - follows paths (ts/stepper.h) from states whose data are partly hidden
 * (hiding.h).
 *
 * A hidden cell gives a value of which only the range is known. Such values are copied and
 * computed with, and the path *guesses* only where the stepper compares one or needs it
 * exactly: it lets the recorder choose among the possible answers. So each path from a real
 * state is one from its image, for some guesses, and leads to the image of its successor.
 *
 * A path fails if it needs too many guesses, and a test if it needs any.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_HIDDEN_PATH_H
#define CAIRN_SEARCH_SYMBOLIC_HIDDEN_PATH_H

#include "search/symbolic/hiding.h"

/* Makes it a view, and returns that. */
struct state_view *hidden_path_view(struct hiding *);

#endif
