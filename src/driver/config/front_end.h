/* front_end.h - the options of a command as the front end takes them. Lists are in the arena.
 */
#ifndef CAIRN_DRIVER_CONFIG_FRONT_END_H
#define CAIRN_DRIVER_CONFIG_FRONT_END_H

#include "driver/config/config.h"

#include "ir/weak/weak.h"
#include "lang/lang.h"

/* Sets the members that options decide, and leaves the others. */
void front_end_language(const struct options *, const struct config *, struct arena *,
                        struct language_options *);
struct weak_options front_end_weak(const struct options *, struct arena *);

/* For a value of --vary with one size, such as N=7..7, the length of N=7; otherwise 0. */
size_t front_end_single_size(const char *text);

#endif
