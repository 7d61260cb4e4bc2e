/* preview.h - estimates what hiding data (hiding.h) would save. */
#ifndef CAIRN_SEARCH_SYMBOLIC_PREVIEW_H
#define CAIRN_SEARCH_SYMBOLIC_PREVIEW_H

#include "search/symbolic/space.h"

/* The factor by which the diagram of the reached states shrinks without the hidden cells, or 0
 * after a failure. `is_hidden` is by cell. The space must have been counted. */
double preview_hiding(struct space *, const bool *is_hidden);

#endif
