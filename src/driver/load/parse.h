/* parse.h - runs a language's front end on a model and on the properties of the command
 * line. */
#ifndef CAIRN_DRIVER_LOAD_PARSE_H
#define CAIRN_DRIVER_LOAD_PARSE_H

#include "driver/load/loaded.h"

/* Sets l->model, or l->ts if the language builds that itself. False after errors, which are in
 * l->diag, or in *unreadable if they concern a file as a whole. The arena must be guarded. */
bool parse_model(struct loaded *l, const char *const *invariant, uint32_t n,
                 const char **unreadable);

#endif
