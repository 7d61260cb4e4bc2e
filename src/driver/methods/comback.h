/* comback.h - parses the settings after `--store comback:`. */
#ifndef CAIRN_DRIVER_METHODS_COMBACK_H
#define CAIRN_DRIVER_METHODS_COMBACK_H

#include "base/arena.h"

#include "search/search.h"

/* Parses "NAME:WORD+WORD=N" into the store's options. Returns an error message, or NULL. Text
 * with nothing or a number after the colon is ignored. */
const char *comback_read_options(struct arena *, const char *text,
                                 struct search_store_options *);

#endif
