/* unsound.h - the searches that the writers of older checkpoints may have got wrong. */
#ifndef CAIRN_DRIVER_CHECKPOINT_UNSOUND_H
#define CAIRN_DRIVER_CHECKPOINT_UNSOUND_H

#include "driver/load/loaded.h"

/* The feature for which the writer of this checkpoint format could miss errors in a search of
 * the compiled model, or NULL. Up to each format, these are:
 *
 *   17  POR with a claim, in any language
 *   17  POR on a model with `xr` or `xs`
 *   17  any search of a model with `provided`
 *   17  any search of a model with `enabled()` or `pc_value()`
 *   17  any search of a model in which an initial value of an initial process, an argument of
 *       a print or the value of `_ = e` may be a model error
 *   19  POR with a guard that computes with an index, such as `a[i] == i + 5`
 *   23  POR with a receive from a variable channel, or with a guard that may fail and
 *       divides, reads `a[a[0]]` or folds to a constant
 *   23  POR with `else` or `unless` beside a send, in a model with rendezvous
 *   23  POR with `run` of a process that ends
 *   23  POR or merging with `run` of a process that begins with a receive, or whose initial
 *       values read arrays, channels or other processes
 *   23  dead variable reduction with an initial value that reads an initialised variable
 *   23  any reduction with `enabled()`, `pc_value()` or `_p`; symmetry reduction with a group
 *       that is no longer found
 *   23  any reduction with a never claim whose conditions may be model errors
 *   23  any search with a variable index in `xr` or `xs`, with priorities only in an option,
 *       or with a choice in a `d_step` whose options are all `false`
 *   25  POR with `run` and a rendezvous send in one atomic sequence
 *   25  merging, if a process above the lowest priority has a rendezvous send; violated
 *       properties are searched again too
 *   27  dead variable reduction in a synchronous system with globals, which it no longer resets
 */
const char *unsound_feature(uint32_t format, const struct loaded *, bool has_claim,
                            bool uses_por);

/* The same for the versions that did not test the memory of embedded C (c_memory.h), or NULL.
 * They also differ in c_state and in hidden globals (`separates_c` in ir/legacy.h). */
const char *unsound_embedded(const struct loaded *);

#endif
